/**
 * The dashboard in a real browser, on three real nodes without an access file.
 *
 * The tests also check the page's console and its requests. A page that works but violates its own
 * policy, or sends requests to another server, is broken.
 */
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";

import type { ClusterStatus } from "../../../src/common/api/cluster-status.ts";
import { openBrowser, whyNoBrowser } from "../../support/browser.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { deadlineMs, until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { skipWithout } from "../../support/needs.ts";
import { contrastFaults } from "./contrast.ts";
import { DashboardFixture, hostile, hostileShown } from "./fixture.ts";

const firstRow = "#records tbody tr";
const appended = "#append [role=status]";

let cluster: TestCluster;
let stage: DashboardFixture;
let page: Page;
let leader: NodeProcess;
/** Serves the page, unless a test says otherwise. */
let follower: NodeProcess;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  if (whyNoBrowser !== undefined) return;
  cluster = await TestCluster.start();
  stage = new DashboardFixture(await openBrowser(), "");
  ({ page } = stage);
});

beforeEach(async (context) => {
  skipWithout(context, "browser", whyNoBrowser);
  leader = await cluster.leader();
  follower = cluster.node(leader === cluster.node(0) ? 1 : 0);
  stage.url = follower.httpUrl;
});

afterEach(async () => page?.unrouteAll({ behavior: "ignoreErrors" }));

afterAll(async () => {
  await stage?.browser.close();
  await cluster?.close();
});

const numbered = (length: number): string[] => Array.from({ length }, (_, at) => `record ${at}`);

/** Changes the node's answers to the page, for what is hard to cause on a real cluster. */
async function rewrite(path: RegExp, change: (body: never) => object): Promise<void> {
  await page.route(path, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: change((await response.json()) as never) });
  });
}

/** A double click, whose first click has its effect before the second comes. */
async function clickTwice(button: string, effect: () => Promise<unknown>): Promise<void> {
  await stage.button(button).click();
  await effect();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await effect();
}

async function jump(kind: string, typed: string): Promise<void> {
  await page.getByLabel("Jump to").selectOption(kind);
  await page.locator(`input[aria-label=${kind}]`).fill(typed);
  await stage.press(stage.button("Go"));
}

describe("the overview", () => {
  test("shows all logs with their totals and rates, and what needs attention first", async () => {
    await stage.makeLog("payments", numbered(500));
    await stage.send("PUT", "logs/payments/cursors/ledger", { offset: 0 });
    await stage.send("PUT", "logs/payments/cursors/audit", { offset: 490 });
    await stage.makeQueue("reminders");
    await stage.open("");
    await stage.shows(
      "tbody",
      /^reminders\s+4 dead jobs[^]*payments\s+Consumer behind\s+\S+\s+500\s.*ledger\s+500\s+default\s+OK/,
    );
    await stage.shows(
      ".tiles",
      /Logs\s+3\s+Records\s+508[^]*attention\s+2[^]*lag\s+514[^]*jobs\s+4/,
    );
    await until("a rate of payments", async () => {
      await stage.send("POST", "logs/payments/data", { message: "more" });
      const rates = await stage.texts("tbody tr:nth-child(2) [data-title='Records/s'], .key b");
      return rates.filter((rate) => /[1-9]/.test(rate)).length === 2 ? true : undefined;
    });
    await stage.press(stage.link("ledger"));
    await stage.shows("tbody", /^ledger\s+Consumer behind\s+0\s+5\d\d\s[^]*audit\s+OK\s+490\s/);
    await stage.keepWorker("reminders");
    await stage.visit("queues");
    await stage.shows("tbody", /^senders\s+reminders\s+4 dead jobs\s+0\s+0\s+4\s+4\s+0\s+1$/);
    stage.expectQuiet();
  });

  test("says that logs need attention while the cluster refuses writes", async () => {
    await rewrite(/\/cluster(\?|$)/, (status: object) => ({ ...status, readOnly: true }));
    await stage.open("");
    await stage.shows(".summary .bad", /^(Need attention\s+)?[1-9]/i);
  });

  test("filters, sorts and pages, and a reload keeps all that", async () => {
    await Promise.all(Array.from({ length: 52 }, async (_, at) => stage.makeLog(`shop-${at}`)));
    // The node's pages are short, so that the dashboard has to ask for several.
    await page.route(/\/logs(\?|$)/, async (route) => {
      const url = new URL(route.request().url());
      url.searchParams.set("limit", "20");
      await route.continue({ url: url.href });
    });
    await stage.open("");
    await page.getByLabel("Filter all logs").fill("SHOP");
    await stage.press(stage.link("Name"));
    await stage.shows("tbody", /^shop-0\s[^]*shop-9\s[^]*shop-10\s/);
    await stage.shows("[aria-sort=ascending]", /^Name/);
    await stage.press(stage.link("Name"));
    await stage.shows("tbody", /^shop-51\s/);
    await stage.press(stage.link("Next"));
    await page.reload();
    await stage.shows("tbody", /^shop-1\s/);
    expect(await stage.texts("tbody th")).toEqual(["shop-1", "shop-0"]);
    await page.getByLabel("Filter all logs").fill("nowhere");
    await stage.shows(".empty", /Nothing matches/);
  });
});

describe("the page of a log", () => {
  test("pages through records, and jumps to an offset, a time and a key", async () => {
    await stage.makeLog("orders", numbered(120));
    await stage.open("logs/orders");
    await stage.shows(firstRow, /record 119$/);
    await stage.press(stage.link("Oldest"));
    await stage.shows("#records tbody", /^0\s[^]*record 49$/);
    await stage.press(stage.link("Newer"));
    await stage.shows("#records tbody", /^50\s[^]*record 99$/);
    await stage.press(stage.link("Older"));
    await stage.shows(firstRow, /record 0$/);

    await jump("Offset", "first");
    await stage.shows(".fault", /whole number/);
    await jump("Offset", "1000");
    await stage.shows("#record", /Can't show this record/);
    await jump("Offset", "77");
    await page.reload();
    await stage.shows(firstRow, /record 77$/);
    for (const [link, offset] of Object.entries({ Next: 78, Newest: 119, Previous: 118 })) {
      await stage.press(stage.link(link));
      await stage.shows("#record pre", new RegExp(`^record ${offset}$`));
    }

    await jump("Key", "order/7 &");
    await stage.shows("#records .notice", /keeps no index by key/);
    await stage.send("PUT", "logs/orders", { keys: true });
    // The form has whole seconds, so the next record must be in a later second than the others.
    const secondMs = 1000 * Math.ceil((Date.now() + 1) / 1000);
    await until("the next second", async () => (Date.now() >= secondMs ? true : undefined));
    const each = [{ key: "order/7 &" }, { key: "order/8" }];
    await stage.send("POST", "logs/orders/data", { messages: ["placed", "other"], each });
    await stage.shows(firstRow, /placed$/);
    await stage.send("POST", "logs/orders/data", { messages: ["paid", "other"], each });
    await stage.shows(firstRow, /paid$/);
    expect(await stage.texts("#records .preview")).toEqual(["paid", "placed"]);
    await stage.press(page.getByRole("link", { name: "Clear key" }));
    await stage.shows(firstRow, /other$/);

    const localMs = secondMs - new Date(secondMs).getTimezoneOffset() * 60_000;
    await jump("Time", new Date(localMs).toISOString().slice(0, 19).replace(/:00$/, ""));
    await stage.shows(firstRow, /^120\s[^]*placed$/);
    await stage.press(stage.link("Settings"));
    await stage.shows(".list", /by age\s+no limit[^]*Index by key\s+on/);
    stage.expectQuiet();
  });

  test("follows the newest hundred records, pauses, and skips trimmed ones", async () => {
    await stage.makeLog("busy", ["é\n".repeat(200_000)]);
    await stage.open("logs/busy");
    await stage.shows(firstRow, /399700 more characters$/);
    await stage.press(stage.button("Pause"));
    await stage.shows("#records .chip", /^Paused$/);
    await stage.send("POST", "logs/busy/data", { messages: numbered(10_000) });
    await stage.shows(".tiles", /End offset\s+10001/);
    expect(await stage.texts(firstRow)).toHaveLength(1);
    await stage.press(stage.button("Resume"));
    await stage.shows(firstRow, /record 9999$/);
    expect(await stage.texts(firstRow)).toHaveLength(100);
    const json = { code: "offset-trimmed", detail: "The log starts later." };
    await page.route(/from=\d/, async (route) => route.fulfill({ status: 410, json }));
    await stage.send("POST", "logs/busy/data", { message: "after the trim" });
    await stage.shows(firstRow, /after the trim$/);
  });

  test("follows again after a pause and a look at older records", async () => {
    await stage.makeLog("paused", numbered(2));
    await stage.open("logs/paused");
    await stage.press(stage.button("Pause"));
    await stage.press(stage.link("Oldest"));
    await stage.shows(firstRow, /record 0$/);
    await stage.press(stage.link("Follow"));
    await stage.shows("#records h2", /^Newest/);
    await stage.shows(firstRow, /record 1$/);
  });

  test("starts at the newest records, and skips none, if only a few fit into a page", async () => {
    await stage.send("PUT", "logs/large", { keys: true });
    // Each character takes six bytes in JSON, so a page has two records.
    const record = { message: "\u0001".repeat(300_000), key: "k" };
    for (let at = 0; at < 6; at += 1) await stage.send("POST", "logs/large/data", record);
    for (const view of ["logs/large?key=k", "logs/large"]) {
      await stage.open(view);
      expect(await stage.shows(`${firstRow} th`, /\d/)).toBe("5");
    }
    await stage.press(stage.link("Older"));
    await stage.shows("#records h2", /^Records/);
    await stage.shows(`${firstRow} th`, /\d/);
    expect(await stage.texts(`${firstRow} th`)).toEqual(["2", "3"]);
    await stage.send("DELETE", "logs/large");
  });

  test("appends once for a double click or a held key, and loses no header", async () => {
    await stage.makeLog("clicks");
    await stage.open("logs/clicks?append=1");
    await page.locator("[name=headers]").fill("a: 1\na: 2");
    await stage.append("one");
    expect(await stage.shows(appended, /\.$/)).toMatch(/only once/);
    await page.locator("[name=headers]").fill("");
    await clickTwice("Append", async () => stage.shows(appended, /^Appended/));
    await page.locator("[name=key]").focus();
    for (let repeat = 0; repeat < 2; repeat += 1) {
      await page.keyboard.down("Enter");
      await stage.shows(appended, /^Appended at offset [1-9]/);
    }
    await page.keyboard.up("Enter");
    expect(await stage.send("GET", "logs/clicks")).toMatchObject({ endOffset: 2 });
  });

  test("never mixes the records of a deleted log and of a new one with its name", async () => {
    await stage.makeLog("twice", ["old 0", "old 1"]);
    await stage.open("logs/twice?append=1");
    await stage.shows(firstRow, /old 1$/);
    await page.locator("[name=message]").fill("for the old log");
    await stage.send("DELETE", "logs/twice");
    await stage.shows("main", /Can't show this log\. There is no log "twice"\.$/m);
    expect(await page.locator(".tiles, #records").count()).toBe(0);
    await stage.makeLog("twice", ["new 0"]);
    expect(await stage.shows("#records tbody", /new 0$/)).not.toContain("old");
    // The form keeps what was typed, and still belongs to the old log.
    expect(await page.locator("[name=message]").inputValue()).toBe("for the old log");
    await stage.shows("#append .note", /created again/);
    expect(await stage.button("Append").isDisabled()).toBe(true);
  });

  test("appends JSON as it was typed, and shows it formatted and as bytes", async () => {
    await stage.open("logs/default");
    await stage.press(stage.link("Append a record"));
    await page.getByLabel("Store as").selectOption("JSON");
    await stage.append('{"a": 9007199254740993');
    await stage.shows(appended, /^This isn't JSON/);
    await page.keyboard.type("}");
    for (const text of ["", "my-key", "source: a form"]) {
      await page.keyboard.press("Tab");
      await page.keyboard.insertText(text);
    }
    await page.keyboard.press("Control+Enter");
    await stage.press(page.locator(`${appended} a`));
    await stage.shows("#record", /Key\s+my-key[^]*Headers\s+source\s+a form/);
    await stage.shows("#record pre", /^\{\n {2}"a": 9007199254740993\n\}$/);
    await stage.press(stage.link("Bytes"));
    await page.reload();
    await stage.shows("#record pre", /^0000 {2}7b 22 61 22 3a 39 30 30 {2}\{"a":900\n0008/);
    expect(await stage.send("GET", "Data?offset=0")).toMatchObject({ key: "my-key" });
    stage.expectQuiet();
  });

  test("shows bytes, and what only Kafka's producers can write", async () => {
    await stage.makeLog("binary");
    const body = Uint8Array.of(255, 0, 65);
    await ask(`${stage.url}/logs/binary/data`, { method: "POST", body });
    await stage.open("logs/binary?record=0");
    await stage.shows(firstRow, /bytes ff 00 41$/);
    await stage.shows("#record pre", /^0000 {2}ff 00 41 +\.\.A$/);
    const headerList = [
      { name: "twice", value: "text" },
      { name: "twice", value: "/wE=", encoding: "base64" },
      { name: "none", value: null },
    ];
    const details = { keyBytes: "wP8=", headerList, isNull: true, producedAtMs: 2 ** 62 };
    await rewrite(/offset=0/, (record: object) => ({ ...record, ...details }));
    await page.reload();
    await stage.shows(
      "#record",
      /time\s+4611\d+ ms since 1970\s+Key\s+bytes c0 ff\s+Value\s+no value\s+Headers\s+twice\s+text\s+twice\s+bytes ff 01\s+none\s+no value/,
    );
  });

  test("formats the start of long JSON, and says that a header is cut", async () => {
    await stage.makeLog("long", [numbered(3000)]);
    await stage.send("POST", "logs/long/data", { message: "", headers: { a: "y".repeat(20_001) } });
    await stage.open("logs/long?record=0&tab=unknown");
    await stage.shows("#record pre", /^\[\n {2}"record 0",\n/);
    await stage.shows("#record", /only a part/);
    await stage.press(stage.link("Next"));
    await stage.shows("#record dd code", /y…$/);
  });

  test("doesn't reset a cursor that a reader holds, and says why", async () => {
    const cursor = "logs/default/cursors/held";
    await stage.send("PUT", cursor, { offset: 0 });
    await stage.send("POST", `${cursor}/claim`, { holder: "worker-7" });
    await stage.open("logs/default?tab=cursors");
    expect(await page.getByTitle("A consumer holds this cursor").isDisabled()).toBe(true);
    await stage.shows("[data-title=Holder]", /^worker-7$/);
    await stage.button("Reset held").press("Enter");
    await stage.shows("#result", /^A consumer holds this cursor/);
  });

  test("appends only once if the answer is lost and the button is pressed again", async () => {
    await stage.makeLog("once");
    await stage.open("logs/once?append=1");
    let losses = 0;
    await page.route(/once\/data\?id=\d+$/, async (route) => {
      losses += 1;
      if (losses > 2) return route.continue();
      const json = { code: "no-leader", detail: "No leader.", outcome: "not_applied" };
      if (losses === 2) return route.fulfill({ status: 503, json });
      await route.fetch();
      return route.abort("connectionreset");
    });
    await stage.append("sent twice");
    await stage.shows(appended, /didn't answer[^]*safe/);
    await stage.press(stage.button("Append"));
    expect(await stage.shows(appended, /^No leader/)).toMatch(/may have been appended/);
    // A slip of the finger that is taken back doesn't make it another record.
    await page.locator("[name=message]").press("x");
    await page.keyboard.press("Backspace");
    await stage.press(stage.button("Append"));
    expect(await stage.shows(appended, /at offset/)).toMatch(/^Already appended at offset 0/);
    expect(await stage.send("GET", "logs/once")).toMatchObject({ endOffset: 1 });
  });
});

test("makes every change on a follower, and asks before a destructive one", async () => {
  await stage.makeQueue("mails");
  await stage.open("logs/mails/queues/senders");
  await stage.press(stage.button("Drop all dead jobs"));
  await stage.shows("dialog", /^Drop all dead jobs\?\s+The queue has 4 dead jobs/);
  // The focus starts on Cancel, and returns to the button.
  await page.keyboard.press("Enter");
  await stage.shows(":focus", /^Drop all$/);
  await stage.press(page.getByLabel("Jobs as a table").locator("summary"));
  await stage.shows("details tbody tr", /^\d\d:\d\d:\d\d\s+0\s+0\s+4\s+4$/);
  await stage.changeEverything("mails");
});

test("shows a job's error on one line, and the rest on request", async () => {
  const error = "fetch failed\n--\nTypeError\ncaused by Error: refused\nat send (mail.js:7:3)";
  await stage.makeQueue("failing", { error });
  await stage.open("logs/failing/queues/senders");
  await stage.shows(".error", /^fetch failed, caused by Error: refused$/);
  await stage.press(page.locator("#jobs summary").first());
  await stage.shows("#jobs details .error", /refused\s+at send \(mail\.js:7:3\)$/);
  await stage.expectFit(320, 1100);
});

test("a double click retries one job, not also the one that takes its place", async () => {
  await stage.makeQueue("hasty");
  await stage.open("logs/hasty/queues/senders");
  await stage.shows("#jobs tbody tr", /mail 0/);
  await clickTwice("Retry job 0", async () => {
    await stage.shows("#jobs tbody tr", /mail [12]/);
    await stage.shows("#result", /will run/);
  });
  expect(await stage.send("GET", "logs/hasty/queues/senders")).toMatchObject({ dead: 3 });
});

test("pages through jobs, and says why a change has failed", async () => {
  const queue = "logs/later/queues/senders";
  await stage.makeLog("later");
  await stage.send("POST", "logs/later/data", { messages: numbered(27), delayMs: 3_600_000 });
  await stage.send("PUT", queue, {});
  await stage.open(`${queue}?tab=delayed`);
  await stage.press(stage.link("Next"));
  await stage.shows("#jobs tbody tr", /record 25/);
  await stage.press(stage.button("Drop job 25"));
  // The question is about the old queue, so it must not change the new one.
  await stage.send("DELETE", queue);
  await stage.send("PUT", queue, {});
  await page.locator("dialog [type=submit]").press("Enter");
  await stage.shows("#result", /Nothing was changed\./);
  expect(await stage.send("GET", queue)).toMatchObject({ delayed: 27 });
});

describe("the page of the cluster", () => {
  test("shows the leader and each member's role, health and lag on every node", async () => {
    for (const node of cluster.nodes) {
      await stage.open("cluster", node.httpUrl);
      await stage.shows("#verdict", new RegExp(`^Healthy\\. ${leader.name} leads`));
      await stage.shows("#server", new RegExp(`^${node.name}$`));
      await stage.shows(".tiles", new RegExp(`^Leader\\s+${leader.name}\\s+Writes\\s+accepted`));
      for (const [at, member] of cluster.nodes.entries()) {
        const role = member === leader ? "leader" : "follower";
        const row = `#members tbody tr:nth-child(${at + 1})`;
        await stage.shows(
          row,
          new RegExp(`^${member.name}[^]*${role}\\s+voter\\s+reachable[^]*\\d`),
        );
        const link = await page.evaluate(`document.querySelector("${row} a")?.href`);
        expect(link).toBe(member === node ? undefined : `${member.httpUrl}/#/cluster`);
      }
      const note = node === leader ? "this node answered" : `See ${leader.name}`;
      await stage.shows(".below", new RegExp(note));
      await expect
        .poll(async () => page.title(), { timeout: deadlineMs })
        .toContain(`${node.name}: Healthy`);
      expect(stage.browser.said).toEqual([]);
      stage.expectQuiet();
    }
  });

  test("plots the rate of appends and, on the leader, their latency", async () => {
    await stage.open("cluster", leader.httpUrl);
    await until("all three to be measured", async () => {
      await stage.send("POST", "Data", { message: "to be measured" });
      const shown = await stage.texts(".key b");
      return shown.filter((text) => /[1-9]/.test(text)).length === 3 ? true : undefined;
    });
    expect(await page.locator(".plot canvas").count()).toBe(2);
    await stage.press(page.getByLabel("Append latency as a table").locator("summary"));
    await stage.shows("details tbody", /^\d\d:\d\d:\d\d\s+[\d.]+ (µs|ms|s)/m);
  });

  test("shows unfit members and standbys, and breaks no word at 1200 px", async () => {
    const name = "3f9c2ab47d10";
    const tags = { zone: "eu-central-1a", region: "eu-central-1", rack: "r12" };
    const states = [{}, { fitness: "applying-stuck" }, { voter: false, isStandby: true }];
    await rewrite(/\/cluster$/, (status: ClusterStatus) => ({
      ...status,
      commitIndex: 1e12,
      endOffset: 1e12,
      leader: { ...status.leader, name },
      members: status.members.map((member, at) => ({ ...member, name, tags, ...states[at] })),
    }));
    await stage.open("cluster");
    await stage.shows("#verdict", /^1 of 3 unfit/);
    await stage.shows("#members", /applying-stuck[^]*standby/);
    await page.setViewportSize({ width: 1200, height: 900 });
    const brokenWords = `[...document.querySelectorAll(".tiles *, #members *")]
      .flatMap(({ childNodes }) => [...childNodes].filter((node) => node instanceof Text))
      .flatMap((node) => [...node.data.matchAll(/[^ ]+/g)].filter(({ 0: word, index }) => {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + word.length);
        return range.getClientRects().length > 1;
      })).flat()`;
    expect(await page.evaluate(brokenWords)).toEqual([]);
    await stage.expectFit(1100, 1200);
  });

  test("fits a phone with the longest names and numbers", async () => {
    const name = "n".repeat(63);
    const named = { name, httpAddr: `${name}.example:5000` };
    const most = Number.MAX_SAFE_INTEGER;
    await rewrite(/\/cluster$/, (status: ClusterStatus) => ({
      ...{ ...status, source: "local", endOffset: most, term: most },
      node: { ...status.node, name },
      leader: { ...status.leader, ...named },
      members: status.members.map((member) => ({ ...member, ...named, lag: most, alive: false })),
    }));
    await stage.open("cluster");
    await stage.shows("#members", /As only n{63}[^]*9007199254740991/);
    await stage.expectFit(360, 768, 900);
  });
});

describe("every page", () => {
  const log = "l".repeat(249);
  const long = `${hostile}${"W".repeat(80)}`;
  /** Each view, and where it shows the hostile text. */
  const views: Readonly<Record<string, readonly string[]>> = {
    "?search=lll": [],
    queues: [],
    cluster: [],
    [`logs/${log}?record=8&from=7&append=1`]: [
      "#record pre",
      "#record dt >> nth=3",
      "#record dd >> nth=1",
    ],
    [`logs/${log}?from=8`]: ["[data-title=Value]"],
    [`logs/${log}?tab=cursors`]: ["[data-title=Holder]"],
    [`logs/${log}/queues/senders`]: [".error"],
    [`logs/${log}/queues/senders?tab=workers`]: ["tbody th"],
  };

  beforeAll(async () => {
    if (whyNoBrowser !== undefined) return;
    stage.url = (await cluster.leader()).httpUrl;
    await stage.makeQueue(log, { error: long, workerName: long });
    const message = `${hostile} \u0007${"W".repeat(5000)}`;
    await stage.send("POST", `logs/${log}/data`, { message, key: long, headers: { [long]: long } });
    await stage.send("PUT", `logs/${log}/cursors/${"c".repeat(249)}`, { offset: 9 });
  });

  test.each(
    Object.entries(views).map(([view, places]) => [view.replace(log, "l"), view, places] as const),
  )(
    "keeps text as text, fits a phone, has contrast and names, and works by keyboard: %s",
    async (name, view, places) => {
      const claim = `logs/${log}/cursors/billing/claim`;
      if (name.endsWith("cursors")) await stage.send("POST", claim, { holder: long });
      if (name.endsWith("workers")) await stage.keepWorker(log, long);
      await stage.open(view);
      await page.locator("tbody tr").first().waitFor();
      for (const place of places) await stage.shows(place, hostileShown);
      expect(await page.locator("main img, main script").count()).toBe(0);
      expect(await page.title()).not.toContain("owned");
      await stage.expectFit(320, 768, 900, 1100);
      for (const colorScheme of ["dark", "light"] as const) {
        await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
        expect(await page.evaluate(contrastFaults), colorScheme).toEqual([]);
      }
      const tree = await page.locator("body").ariaSnapshot();
      const unnamed =
        /^ *- (button|textbox|searchbox|combobox|link|table|img|region|group)(?! ")\b/m;
      expect(tree).not.toMatch(unnamed);
      for (const role of [
        "banner",
        "main",
        "contentinfo",
        "heading",
        "columnheader",
        "rowheader",
      ]) {
        expect(tree).toContain(`- ${role}`);
      }
      await expectKeyboard();
      expect(stage.browser.said).toEqual([]);
      stage.expectQuiet();
    },
  );

  /** Checks that Tab reaches every control, and that each shows its focus. */
  async function expectKeyboard(): Promise<void> {
    await page.evaluate(`{
      window.missed = new Set(document.querySelectorAll("a, button, input, select, textarea, summary"));
      addEventListener("focusin", ({ target }) => {
        if (getComputedStyle(target).outlineStyle !== "none") missed.delete(target);
      });
    }`);
    await page.keyboard.press("Tab");
    await stage.button("Skip to the content").focus();
    const count = Number(await page.evaluate("missed.size"));
    for (let pressed = 0; pressed < count + 2; pressed += 1) await page.keyboard.press("Tab");
    const missed = "[...missed].filter((one) => one.isConnected).map((one) => one.outerHTML)";
    expect(await page.evaluate(missed)).toEqual([]);
  }

  test("shows a hostile address as text", async () => {
    await stage.open(`logs/${encodeURIComponent(hostile)}`);
    await stage.shows("h1", hostileShown);
    await stage.shows(".notice", /Can't show this log/);
    await stage.visit("nowhere/%");
    await stage.shows("h1", /no such page/);
    stage.expectQuiet();
  });

  test("starts with a way past the navigation, and moves nothing if asked not to", async () => {
    const moving = `[...document.querySelectorAll("*")].filter((element) => {
      const { animationName, transitionDuration } = getComputedStyle(element);
      return animationName !== "none" || parseFloat(transitionDuration) > 0;
    }).length`;
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await stage.open("logs/default");
    await stage.shows(firstRow, /\d/);
    for (const key of ["Tab", "Enter", "Tab"]) await page.keyboard.press(key);
    await stage.shows("main :focus", /^Logs/);
    expect(await page.evaluate("document.documentElement.lang")).toBe("en");
    expect(await page.evaluate(moving)).toBeGreaterThan(0);
    await page.emulateMedia({ reducedMotion: "reduce" });
    expect(await page.evaluate(moving)).toBe(0);
  });
});

describe("schedules, and jobs in any state", () => {
  test("schedules are paged, and deleted after a question", async () => {
    await stage.makeLog("planned");
    const path = "logs/planned/schedules";
    const daily = { cron: "0 6 * * *", timeZone: "Europe/Berlin", message: "x", key: hostile };
    await stage.send("PUT", `${path}/daily`, daily);
    await stage.send("PUT", `${path}/poll`, { everyMs: 1000, message: "tick" });
    const yearly = { cron: "@yearly", message: "x" };
    const names = Array.from({ length: 50 }, (_, at) => `yearly-${at + 10}`);
    await Promise.all(names.map(async (name) => stage.send("PUT", `${path}/${name}`, yearly)));
    await stage.open("logs/planned");
    await stage.press(stage.link("Schedules"));
    const rows = "#schedules tbody tr";
    await stage.shows(
      rows,
      /^daily\s+key <\/code><script>.*0 6 \* \* \*\s+Europe\/Berlin\s+20\d\d-/s,
    );
    await stage.shows(`${rows}:nth-child(2)`, /^poll\s+every 1 s\s/);
    await stage.shows(`${rows}:nth-child(2) a`, /^\d+$/);
    expect(await stage.texts(rows)).toHaveLength(50);
    await stage.expectFit(360, 800);
    await stage.agree("Delete poll");
    await stage.shows("#result", /^Deleted the schedule poll\./);
    await stage.shows(`${rows}:nth-child(2)`, /^yearly-10/);
    expect((await stage.send("GET", path)).schedules).toHaveLength(51);
    await stage.press(stage.link("Next"));
    await stage.shows("#schedules tbody", /^yearly-59\s[^y]+yearly\s+UTC[^y]+$/);
    stage.expectQuiet();
  });

  test("a queue shows its limits, and its waiting and active jobs can be dropped", async () => {
    await stage.send("PUT", "logs/limited", { keys: true });
    await stage.send("POST", "logs/limited/data", { messages: numbered(4) });
    const queue = "logs/limited/queues/senders";
    const limits = { activeMax: 1, startsMax: 100, startsPerMs: 60_000, only: "newest" };
    await stage.send("PUT", queue, { ...limits, leaseMs: 600_000 });
    const worker = { worker: "w", workerName: hostile, max: 1, waitMs: 1000 };
    await until("a job", async () => (await stage.send("POST", `${queue}/take`, worker)).jobs[0]);
    await stage.open(`${queue}?tab=settings`);
    await stage.shows("main", /only the newest\s+Concurrency limit\s+1\s+Rate limit\s+100 in 60 s/);
    await stage.press(stage.link("Active 1"));
    await stage.shows("#jobs tbody tr", hostileShown);
    await stage.expectFit(360, 800);
    await stage.agree("Drop job 0");
    await stage.shows("#result", /^Dropped 1 job\./);
    expect(await stage.send("GET", `${queue}/jobs/0`)).toMatchObject({ state: "finished" });
    await stage.press(stage.link("Waiting 3"));
    await stage.shows("#jobs tbody tr", /^1\s.*record 1/s);
    await stage.agree("Drop job 2");
    await stage.shows("#jobs tbody tr:nth-child(2)", /^3\s/);
    await stage.agree("Drop all waiting jobs");
    await stage.shows("#result", /^Dropped 2 jobs\./);
    await stage.shows("#jobs", /There are no waiting jobs/);
    stage.expectQuiet();
  });
});

describe("during a failure", () => {
  test.each(["follower", "gateway"])(
    "a page on a %s makes every change after the leader has died",
    async (kind) => {
      const members = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
      const gateway =
        kind === "gateway" ? await GatewayProcess.start(cluster.directory, members) : undefined;
      try {
        await gateway?.untilReady();
        stage.url = gateway?.httpUrl ?? stage.url;
        await stage.makeQueue(kind);
        await stage.open(`logs/${kind}/queues/senders`);
        await stage.shows("#jobs tbody tr", /mail 0/);
        await leader.kill9();
        const next = new RegExp(`(?!${leader.name})n\\d leads.*reached: ${leader.name}`);
        await stage.shows("#tray .notice", next);
        await stage.shows(".frame > [aria-live]", next);
        await stage.changeEverything(kind);
      } finally {
        await gateway?.close();
        if (!leader.isRunning) leader.restart();
        await cluster.untilVoters(3);
      }
    },
  );

  test("shows that there is no leader, still reads, and recovers without a reload", async () => {
    const others = cluster.nodes.filter((node) => node !== follower);
    await stage.makeLog("alone", ["still there"]);
    await stage.open("cluster");
    await Promise.all(others.map(async (node) => node.kill9()));
    try {
      await stage.shows("#verdict", /^No (leader|quorum)/);
      await stage.shows(".tiles", /Writes\s+refused/);
      await stage.shows("#members", /As only n\d[^]*unreachable[^]*unknown/);
      await stage.visit("?search=alone");
      await stage.shows("tbody", /^alone/);
      await stage.shows("#tray", /^No (leader|quorum).*Can't show the queues/);
      expect(await stage.texts("main .notice")).toHaveLength(1);
      await stage.visit("logs/alone?append=1&record=0");
      await stage.shows("#record pre", /^still there$/);
      await stage.append("refused");
      await stage.shows(appended, /Nothing was appended\.$/);
      expect(await page.evaluate(contrastFaults)).toEqual([]);
    } finally {
      for (const node of others) node.restart();
      await cluster.untilVoters(3);
    }
    await stage.shows("#health", /Healthy$/);
    await stage.press(stage.button("Append"));
    await stage.shows(appended, /^Appended at offset 1/);
    await stage.shows(firstRow, /refused$/);
  });

  test("shows that its node is gone, marks old data, and goes on where it was", async () => {
    await stage.makeLog("gone", ["before the break"]);
    await stage.open("logs/gone?append=1");
    await stage.shows(firstRow, /before the break$/);
    await stage.shows("#append .note", /Ctrl/);
    await follower.kill9();
    try {
      await stage.shows(".banner", /Connection lost\.[^]*shows data from \d\d:\d\d:\d\d/);
      await stage.shows(".stale #health", /^As of/);
      await stage.shows("#records .chip", /^Connecting/);
      await expect.poll(async () => page.title(), { timeout: deadlineMs }).toMatch(/^No answer/);
      await stage.append("never arrives");
      await stage.shows(appended, /^The node didn't answer/);
      expect(await page.evaluate(contrastFaults)).toEqual([]);
      await stage.press(stage.button("Retry now"));
      stage.url = leader.httpUrl;
      await stage.send("POST", "logs/gone/data", { message: "in the break" });
      stage.browser.asked.length = 0;
    } finally {
      follower.restart();
      await cluster.untilVoters(3);
    }
    await stage.shows("#records tbody", /in the break\s[^]*before the break$/);
    await stage.shows("#health", /Healthy$/);
    expect(await page.locator(".banner, .stale").count()).toBe(0);
    expect(stage.browser.asked.filter((url) => url.includes("from=-"))).toEqual([]);
  });
});
