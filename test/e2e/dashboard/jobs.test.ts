/** The dashboard in a real browser: the jobs of a record or a key, schedules, and time zones. */
import { expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { contrastFaults } from "./contrast.ts";
import { hostile, hostileShown, withOneNode } from "./fixture.ts";
import type { DashboardFixture } from "./fixture.ts";

let stage: DashboardFixture;
withOneNode(async (made) => {
  stage = made;
  const session = await stage.page.context().newCDPSession(stage.page);
  await session.send("Emulation.setTimezoneOverride", { timezoneId: "America/St_Johns" });
});

async function expectSound(): Promise<void> {
  await stage.expectFit(320);
  for (const colorScheme of ["dark", "light"] as const) {
    await stage.page.emulateMedia({ colorScheme });
    expect(await stage.page.evaluate(contrastFaults), colorScheme).toEqual([]);
  }
  stage.expectQuiet();
}

const field = (name: string) => stage.page.locator(`[name=${name}]`);
const submit = async () => stage.press(stage.page.locator("dialog [type=submit]"));

test("a record shows the state of its job in each queue, and its time's zone", async () => {
  await stage.makeQueue("mails", { error: hostile });
  await stage.send("PUT", "logs/mails/queues/archive", { from: "earliest" });
  await stage.open("logs/mails?record=1");
  await stage.shows("#record-jobs", /archive\s+waiting\s+senders\s+dead\s+1 attempt/);
  await stage.shows("#record-jobs", hostileShown);
  await stage.shows("#record time", / UTC-[23]:30$/);
  await expectSound();
  for (const name of ["archive", "senders"])
    await stage.send("DELETE", `logs/mails/queues/${name}/jobs?offsets=1`);
  await stage.shows("#record-jobs", /archive\s+cancelled\s+senders\s+failed/);
});

test("a filter by key limits the lists and the buttons for all jobs", async () => {
  const queue = "logs/keyed/queues/q";
  await stage.makeLog("keyed");
  const each = ["ann", "b&b", "ann", "b&b"].map((key) => ({ key }));
  await stage.send("POST", "logs/keyed/data", { messages: [0, 1, 2, 3], each });
  await stage.send("PUT", queue, {});
  await stage.open(queue);
  await field("key").fill("b&b");
  await stage.press(stage.button("Filter"));
  await stage.shows("#jobs", /no dead jobs with the key b&b/);
  await stage.press(stage.link("Waiting 4"));
  await stage.shows("#jobs tbody tr:nth-child(2)", /^3\s+b&b/);
  await expectSound();
  await stage.agree("Drop all waiting jobs with the key b&b");
  await stage.shows("#result", /^Dropped 2 jobs/);
  await stage.press(stage.link("All keys"));
  await stage.shows("#jobs tbody tr:nth-child(2)", /^2\s+ann/);
});

test("lists a key's jobs in all states, and changes each by its state", async () => {
  const client = new HttpClient({ servers: [stage.url] });
  onTestFinished(async () => client.close());
  const queue = client.log("runs", { create: true }).queue("q", { attempts: 1, order: "none" });
  await queue.addBatch(["bad", "slow"].map((data) => ({ data, key: "run-1" })));
  const handler = async ({ offset }: { offset: number }) =>
    offset === 0 ? Promise.reject(new Error("unreadable")) : new Promise(() => {});
  queue.work(handler, { concurrency: 1, onError: () => {} });
  await queue.add("other", { key: "run-2" });
  await queue.add("timer", { key: "run-1", delayMs: 3_600_000 });
  await queue.add("next", { key: "run-1" });
  await stage.open("logs/runs/queues/q/jobs/0");
  await stage.press(stage.link("Jobs of this key"));
  const rows =
    /^0\s+run-1\s+dead[^]*1\s+run-1\s+active[^]*3\s+run-1\s+delayed[^]*4\s+run-1\s+waiting/;
  await stage.shows("#jobs tbody", rows);
  expect(await stage.page.locator("#jobs tbody tr").count()).toBe(4);
  await expectSound();
  await stage.press(stage.button("Run job 3"));
  await stage.shows("#jobs tbody", /3\s+run-1\s+waiting/);
});

test("one tenant's jobs are listed, retried and dropped, and fit 1280 px", async () => {
  const client = new HttpClient({ servers: [stage.url] });
  onTestFinished(async () => client.close());
  const queue = client.log("hooks", { create: true }).queue("q", { attempts: 1 });
  const tenants = ["acme", "acme", "globex", "initech", "umbrella"];
  const data = "a long value ".repeat(20);
  await queue.addBatch(tenants.map((name, at) => ({ data, key: `${name}/delivery-100${at}` })));
  const worker = queue.work(
    ({ key = "" }) => {
      const cause = new Error(`getaddrinfo ENOTFOUND hooks.${key.split("/")[0]}.example`);
      throw new TypeError("fetch failed", { cause });
    },
    { onError: () => {} },
  );
  await queue.job(4, { waitMs: 30_000 });
  await worker.close();
  await stage.open("queues?search=hooks");
  await stage.press(stage.page.locator("tbody").getByLabel("Show 5 dead jobs"));
  await stage.shows("#errors", /hooks\.umbrella\.example/);
  await stage.shows("#jobs tbody tr", /acme\/delivery-1000/);
  const faults = `[...document.querySelectorAll("#errors a, .job-key code")].filter((one) =>
    one.getClientRects().length > 1 || one.getBoundingClientRect().right > innerWidth).length`;
  expect(await stage.page.evaluate(faults)).toBe(0);
  await expectSound();

  await field("prefix").fill("acme/");
  await stage.press(stage.button("Filter"));
  await stage.agree("Retry all dead jobs with the key prefix acme/");
  await stage.shows("#result", /^2 jobs will run/);
  await queue.add(data, { key: "globex/delivery-2" });
  await stage.press(stage.link("Waiting 3"));
  await stage.agree("Drop all waiting jobs with the key prefix acme/");
  await stage.shows("#result", /^Dropped 2 jobs/);
  expect(await queue.status()).toMatchObject({ waiting: 1, dead: 3 });

  await stage.press(stage.link("Settings"));
  await stage.press(stage.button("Change the settings"));
  await field("tenantSeparator").fill("/");
  await field("tenantActiveMax").fill("5");
  await expectSound();
  await submit();
  await stage.shows("#settings", /Tenant separator\s+\/\s+Concurrency limit per tenant\s+5/);
  await stage.press(stage.button("Change the settings"));
  await field("tenantSeparator").fill("");
  await submit();
  await stage.shows("#settings", /Tenant separator\s+off/);
  expect(await queue.status()).toMatchObject({ tenantSeparator: null, tenantActiveMax: 0 });
});

test("schedules are created and changed, and keep what wasn't edited", async () => {
  const path = "logs/plans/schedules";
  const stored = async (name: string) =>
    (await stage.send("GET", `${path}?schedule=${name}`)).schedules[0];
  const content = { message: "/wA=", json: false, headers: { by: "ann" } };
  await stage.makeLog("plans");
  await stage.send("PUT", `${path}/bytes`, {
    ...content,
    encoding: "base64",
    key: "a\nb",
    cron: "@yearly",
  });
  await stage.open("logs/plans?tab=schedules");
  await stage.press(stage.button("Create a schedule"));
  await field("name").fill("bytes");
  await field("cron").fill("0 9 1 7 *");
  await field("value").fill("no JSON");
  await submit();
  await stage.shows("dialog [role=alert]", /already exists/);
  await field("name").fill("report");
  await submit();
  await stage.shows("dialog [role=alert]", /isn't JSON/);
  await field("value").fill('{"for":"Zoë"}');
  await submit();
  await stage.shows("#result", /^Created.*-07-01 09:00:00.000 UTC-2:30/);

  await stage.press(stage.button("Change report"));
  expect(await field("value").inputValue()).toBe('{"for":"Zoë"}');
  await expectSound();
  await field("value").fill("[1]");
  await submit();
  await stage.shows("#result", /^Changed the schedule report/);
  expect(await stored("report")).toMatchObject({
    timeZone: "America/St_Johns",
    key: "report",
    content: { message: btoa("[1]"), json: true },
  });

  await stage.press(stage.button("Change bytes"));
  await field("value").waitFor();
  await field("kind").selectOption("interval");
  await field("everyMs").fill("2");
  await submit();
  await stage.shows("#schedules tbody tr", /every 2 h/);
  expect(await stored("bytes")).toMatchObject({ everyMs: 7_200_000, key: "a\nb", content });
  await stage.expectFit(800);
  await expectSound();
});

test("a queue shows priorities, progress and finished jobs", async () => {
  const client = new HttpClient({ servers: [stage.url] });
  onTestFinished(async () => client.close());
  const queue = client.log("ranked", { create: true }).queue("q", { priorities: true });
  await queue.addBatch([{ data: "slow", priority: "lowest" }, { data: "quick" }]);
  queue.work(async (job) => job.offset > 0 || new Promise(() => job.progress({ message: "<b>" })));
  await stage.open("logs/ranked/queues/q?tab=active");
  await stage.shows("#jobs", /slow[^]*lowest[^]*{"message":"<b>"}/);
  await expectSound();
  await stage.open("logs/ranked/queues/q?tab=finished");
  await stage.shows("#jobs", /quick\s+done/);
  await expectSound();
});

test("tells what happened to a job, and retries dead ones by their error", async () => {
  const client = new HttpClient({ servers: [stage.url] });
  onTestFinished(async () => client.close());
  const log = client.log<string>("told", { create: true, json: true });
  const results = client.log<string>("answers", { create: { keys: true }, json: true });
  const queue = log.queue("q", { attempts: 2, backoffMs: 0, results });
  await queue.addBatch([hostile, "disk full"].map((data) => ({ data })));
  await log.schedule("digest", { cron: "@yearly" }, "planned");
  await stage.open("logs/told/queues/q");
  await stage.agree("Turn on events");
  await stage.shows("#trends", /No events in the last hour/);
  let isFixed = false;
  queue.work(
    async ({ data }): Promise<string> =>
      isFixed ? `sent ${data}` : Promise.reject(new Error(data)),
    {
      name: "mailer",
      onError: () => {},
    },
  );
  for (const offset of [0, 1]) await queue.job(offset, { waitMs: 30_000 });
  isFixed = true;
  await stage.open("logs/told/queues/q?period=day");
  await stage.shows("#trends", /Done 0\s+Failed 4/);
  await stage.press(stage.link("disk full 1"));
  await expectSound();
  await stage.agree('Retry all dead jobs whose error contains "disk full"');
  await stage.shows("#result", /^1 job will run/);

  await field("job").fill("1");
  await stage.press(stage.button("Open job"));
  await stage.shows("#attempts", /1 retry.*s\s+mailer\s+disk full\s+2 dead.*1 done/s);
  await stage.shows("#job-result pre", /sent disk full/);
  await stage.press(stage.button("Copy and edit"));
  expect(await field("message").inputValue()).toBe('"disk full"');
  await expectSound();
  await field("message").fill('"edited"');
  await submit();
  await stage.shows("#job-result pre", /sent edited/);
  await stage.visit("logs/told/queues/q/jobs/0");
  await stage.shows("#attempts", hostileShown);

  await stage.visit("schedules");
  await stage.press(stage.button("Run now: digest"));
  await stage.shows("#result", /at offset 3/);
  await expectSound();
});

test("says if its plots lack events, adds a job, and turns events off", async () => {
  const client = new HttpClient({ servers: [stage.url] });
  onTestFinished(async () => client.close());
  const events = client.log("busy-events", { create: { keys: true } });
  const log = client.log("busy", { create: true });
  const queue = log.queue("q", { events });
  await queue.status();
  // Any records count towards what the page reads.
  for (let nth = 0; nth < 21; nth += 1) await events.produceBatch(Array<string>(1000).fill("x"));
  await stage.open("logs/busy/queues/q?tab=settings");
  await stage.shows("#trends", /doesn't cover the whole hour/);
  await stage.agree("Turn off events");
  await stage.shows("#events-offer", /With events/);
  await stage.press(stage.button("Add a job"));
  await field("message").fill('{"to": "ada"}');
  await submit();
  await stage.shows("h1", /Job 0/);
  expect((await log.read(0)).json()).toEqual({ to: "ada" });
});

test.each([true, false])(
  "finds the newest dead jobs, and a key's job (index: %s)",
  async (keys) => {
    const [log, queue] = [`logs/many-${keys}`, `logs/many-${keys}/queues/q`];
    const messages = Array.from({ length: 70 }, (_, nth) => nth);
    await stage.send("PUT", log, { keys });
    await stage.send("POST", `${log}/data`, {
      messages,
      each: messages.map((nth) => ({ key: `${nth % 50}` })),
    });
    await stage.send("PUT", queue, { order: "none" });
    const { jobs } = await stage.send("POST", `${queue}/take`, {
      worker: "w",
      max: 60,
      waitMs: 9000,
      holding: [],
    });
    const failed = jobs.map(({ lease }: { lease: string }) => ({
      lease,
      error: "no",
      giveUp: true,
    }));
    await stage.send("POST", `${queue}/settle`, { worker: "w", failed });
    await stage.open(queue);
    await stage.press(stage.button("Newest"));
    await stage.shows("#jobs tbody tr:nth-child(25)", /^59\s/);
    await field("job").fill("nobody");
    await stage.press(stage.button("Open job"));
    await stage.shows("#result", /job has the key nobody/);
    await field("job").fill('"7"');
    await stage.press(stage.button("Open job"));
    await stage.shows("h1", /^Job 57$/);
  },
);

test("a strict queue shows which job blocks which, and is rewound", async () => {
  const client = new HttpClient({ servers: [stage.url] });
  onTestFinished(async () => client.close());
  const queue = client.log("sales", { create: true }).queue("q", { order: "strict", attempts: 1 });
  await queue.addBatch(["a", "b", "c"].map((data) => ({ data, key: "order-1" })));
  const worker = queue.work(() => Promise.reject(new Error("no")), { onError: () => undefined });
  await worker.drained();
  await worker.close();
  await stage.open("logs/sales/queues/q");
  await stage.shows("#jobs tbody", /blocks 2 later jobs/);
  await stage.press(stage.link("Blocked 2"));
  await stage.shows("#jobs tbody tr:nth-child(2)", /drop the dead job 0/);
  await expectSound();

  await stage.press(stage.link("Settings"));
  await stage.press(stage.button("Rewind"));
  await field("from").selectOption("time");
  await field("time").fill("2020-01-01T00:00");
  await submit();
  await stage.shows("#result", /^Rewound the queue q to offset \d+, and skipped \d+ jobs?\./);
  expect(await queue.status()).toMatchObject({ waiting: 3, dead: 0, blocked: 0 });
});
