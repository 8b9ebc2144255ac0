/**
 * What the tests of the dashboard share: a browser, and a server through which they prepare logs
 * and check what the page has done.
 */
import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, expect, onTestFinished } from "vitest";

import { openBrowser, whyNoBrowser } from "../../support/browser.ts";
import type { Browser } from "../../support/browser.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { skipWithout } from "../../support/needs.ts";

/** A text that would run a script or change the page if it became markup. */
export const hostile = `</code><script>document.title="owned"</script><img src=x onerror="document.title='owned'"> \u202egnp.exe`;
/** How the page shows it. */
export const hostileShown = /<\/code><script>document\.title="owned".*<img src=x.*\\u202Egnp\.exe/;

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- the JSON of any route
type Json = any;

/** Runs in the page. It holds back the first answer for each address. */
const watchMoves = `async (view) => {
  const [send, asked, held, places, moved] = [fetch, new Set(), [], new Map(), new Set()];
  const frame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  document.documentElement.style.setProperty("--patience", "1000s");
  window.fetch = (...request) => {
    const answer = send(...request).then(async (one) => {
      // With the body at hand, the page shows an answer by the next frame, even on a busy machine.
      const body = await one.clone().blob();
      const text = await body.text();
      return Object.assign(one, { blob: async () => Object.assign(body, { text: () => text }) });
    });
    if (asked.has(String(request[0]))) return answer;
    asked.add(String(request[0]));
    return new Promise((done) => held.push(() => (done(answer), answer.catch(() => {}))));
  };
  location.hash = "#/" + view;
  for (let idle = 0; idle < 2; ) {
    for (let nth = 0; nth < 2; nth += 1) await frame();
    for (const control of document.querySelectorAll("main :is(a, button, input, summary)")) {
      if (!control.checkVisibility({ opacityProperty: true })) continue;
      const [now, before] = [control.getBoundingClientRect(), places.get(control)];
      const [x, y] = before ? [now.x - before.x, now.y - before.y].map(Math.round) : [0, 0];
      const name = control.textContent || control.name;
      if (Math.abs(x) > 4 || Math.abs(y) > 2) moved.add(name + " by " + [x, y]);
      places.set(control, now);
    }
    idle = held.length > 0 || document.querySelector(".pending") ? 0 : idle + 1;
    await held.pop()?.();
  }
  window.fetch = send;
  return [...moved];
}`;

/** Gives a file's tests one node and one browser, or skips them if there is no browser. */
export function withOneNode(prepare: (stage: DashboardFixture) => unknown): void {
  let cluster: TestCluster;
  let browser: Browser | undefined;
  showLogsOnFailure(() => cluster);
  beforeAll(async () => {
    if (whyNoBrowser !== undefined) return;
    cluster = new TestCluster();
    const node = await cluster.prepare([]);
    node.start();
    browser = await openBrowser();
    await browser.page.emulateMedia({ reducedMotion: "reduce" });
    await prepare(new DashboardFixture(browser, node.httpUrl));
  });
  beforeEach((context) => skipWithout(context, "browser", whyNoBrowser));
  afterAll(async () => {
    await browser?.close();
    await cluster?.close();
  });
}

export class DashboardFixture {
  readonly browser: Browser;
  readonly page: Page;
  /** The node or gateway that serves the page. */
  url: string;
  readonly #headers: Readonly<Record<string, string>>;

  /** @param headers Sent with the test's own requests. */
  constructor(browser: Browser, url: string, headers: Readonly<Record<string, string>> = {}) {
    this.browser = browser;
    this.page = browser.page;
    this.url = url;
    this.#headers = { ...headers, "content-type": "application/json" };
  }

  /** Sends a request without the page. It is repeated while it certainly has no effect. */
  async send(method: string, path: string, body?: object): Promise<Json> {
    const options = { method, headers: this.#headers, ...(body && { body: JSON.stringify(body) }) };
    const answer = await until(path, async () => {
      const answered = await ask(`${this.url}/${path}`, options);
      return answered.status === 503 ? undefined : answered;
    });
    expect(answer.status, answer.text).toBeLessThan(300);
    return answer.body;
  }

  /** Creates a log with these records. */
  async makeLog(name: string, messages: readonly unknown[] = []): Promise<void> {
    await this.send("PUT", `logs/${name}`, {});
    if (messages.length > 0) await this.send("POST", `logs/${name}/data`, { messages });
  }

  /**
   * Creates a log with the queue `senders` and the cursor `billing` at offset 4. The jobs 0 to 3
   * are dead, and 4 to 7 are delayed.
   */
  async makeQueue(log: string, { error = "no such address", workerName = "mailer" } = {}) {
    const queue = `logs/${log}/queues/senders`;
    await this.makeLog(log, ["mail 0", "mail 1", "mail 2", "mail 3"]);
    const later = ["mail 4", "mail 5", "mail 6", "mail 7"];
    await this.send("POST", `logs/${log}/data`, { messages: later, delayMs: 3_600_000 });
    await this.send("PUT", `logs/${log}/cursors/billing`, { offset: 4 });
    await this.send("PUT", queue, { leaseMs: 600_000 });
    const worker = { worker: "w", workerName, max: 4, waitMs: 1000 };
    await until("four jobs to be dead", async () => {
      const { jobs } = await this.send("POST", `${queue}/take`, { ...worker, holding: [] });
      const failed = jobs.map(({ lease }: Json) => ({ lease, error, giveUp: true }));
      await this.send("POST", `${queue}/settle`, { worker: "w", failed });
      return (await this.send("GET", queue)).dead === 4 ? true : undefined;
    });
  }

  /** Keeps a worker in a queue until the test ends. A queue forgets a silent one without jobs. */
  async keepWorker(log: string, workerName = "mailer"): Promise<void> {
    const worker = { worker: "w", workerName, max: 1, waitMs: 0, holding: [] };
    const take = async () => this.send("POST", `logs/${log}/queues/senders/take`, worker);
    const timer = setInterval(() => void take(), 1000);
    onTestFinished(() => clearInterval(timer));
    await take();
  }

  /** Loads the page again, with this view. */
  async open(view: string, url = this.url): Promise<void> {
    await this.page.goto("about:blank");
    this.browser.said.length = 0;
    this.browser.asked.length = 0;
    await this.page.goto(`${url}/#/${view}`);
  }

  /** Shows another view without loading the page again. */
  async visit(view: string): Promise<void> {
    await this.page.evaluate(`location.hash = ${JSON.stringify(`#/${view}`)}`);
  }

  /** Waits until the text of an element matches, and returns it without the spaces in numbers. */
  async shows(selector: string, wanted: RegExp): Promise<string> {
    return until(`${selector} to show ${String(wanted)}`, async () => {
      const [text = ""] = await this.texts(selector);
      if (!wanted.test(text)) throw new Error(`it shows ${text.slice(0, 1000)}`);
      return text;
    });
  }

  /** The texts of all matching elements. */
  async texts(selector: string): Promise<string[]> {
    const texts = await this.page.locator(selector).allInnerTexts();
    return texts.map((text) => text.replaceAll("\u202f", "").trim());
  }

  button(name: string): Locator {
    return this.page.getByRole("button", { name, exact: true });
  }

  link(name: string): Locator {
    return this.page.getByRole("link", { name, exact: true });
  }

  /** Presses a button or a link by keyboard, as soon as it is enabled. */
  async press(control: Locator): Promise<void> {
    await control.and(this.page.locator(":not([aria-disabled=true])")).press("Enter");
  }

  /** Presses a button, and then the one that agrees in its question. */
  async agree(name: string): Promise<void> {
    await this.press(this.button(name));
    await this.page.locator("dialog [type=submit]").press("Enter");
  }

  /** Types a value into the form, and appends it. */
  async append(value: string): Promise<void> {
    await this.page.locator("[name=message]").fill(value);
    await this.press(this.button("Append"));
  }

  /** Checks that the page is no wider than these windows. */
  async expectFit(...widths: readonly number[]): Promise<void> {
    const overflow = `[document.documentElement, ...document.querySelectorAll(".card, .tiles > *, dialog")]
      .filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth)
      .map(({ textContent }) => textContent.slice(0, 40))`;
    for (const width of [...widths, 1280]) {
      await this.page.setViewportSize({ width, height: 900 });
      expect(await this.page.evaluate(overflow), `${this.page.url()} at ${width}`).toEqual([]);
    }
  }

  /** Loads a view with its answers in reverse order, and returns the controls that have moved. */
  async movedIn(view: string): Promise<string[]> {
    await this.visit("no/such/page");
    await this.shows("h1", /no such page/);
    return this.page.evaluate(`(${watchMoves})(${JSON.stringify(view)})`);
  }

  /** Checks that the page has broken no rule, and has asked only its own server. */
  expectQuiet(): void {
    const { said, asked } = this.browser;
    // The browser reports every answer with an error status.
    expect(said.filter((line) => !line.startsWith("Failed to load resource"))).toEqual([]);
    const { origin } = new URL(this.page.url());
    expect(asked.filter((url) => !url.startsWith(origin))).toEqual([]);
  }

  /** Makes every change that the page offers in a log from `makeQueue`, and checks its effect. */
  async changeEverything(log: string): Promise<void> {
    const queue = `logs/${log}/queues/senders`;
    const expectQueue = async (result: RegExp, wanted: object): Promise<void> => {
      await this.shows("#result", result);
      expect(await this.send("GET", queue)).toMatchObject(wanted);
      await this.press(this.button("Dismiss"));
    };
    await this.visit(queue);
    await this.shows("#jobs tbody tr", /mail 0\s+no such address/);
    await this.press(this.button("Pause"));
    await expectQueue(/paused/, { paused: true });
    await this.press(this.button("Retry job 0"));
    await expectQueue(/^1 job will run when the paused queue is resumed/, { dead: 3, waiting: 1 });
    await this.agree("Drop job 1");
    await expectQueue(/^Dropped 1 job\./, { dead: 2, waiting: 1 });
    await this.agree("Retry all dead jobs");
    await expectQueue(/^2 jobs will run/, { dead: 0, waiting: 3 });
    await this.shows("#jobs", /There are no dead jobs/);
    await this.press(this.link("Delayed 4"));
    await this.press(this.button("Run job 5"));
    await expectQueue(/^1 job will run/, { delayed: 3, waiting: 4 });
    await this.agree("Drop all planned jobs");
    await expectQueue(/^Dropped 3 jobs\./, { delayed: 0, waiting: 4 });
    await this.press(this.button("Resume"));
    await expectQueue(/has resumed/, { paused: false });

    await this.visit(`logs/${log}?tab=cursors`);
    await this.press(this.button("Reset billing"));
    await this.page.getByLabel("New offset").fill("1");
    await this.page.keyboard.press("Enter");
    await this.shows("#result", /billing is at offset 1 now\. It was at 4\./);
    await this.shows("tbody tr", /^billing\s+OK\s+1\s+7\s/);

    await this.visit(`logs/${log}?append=1`);
    await this.append("typed in");
    await this.shows("#append [role=status]", /^Appended at offset 8/);
    await this.shows("#records tbody tr", /^8\s.*typed in$/s);
    this.expectQuiet();
  }
}
