/**
 * The dashboard in a real browser: creating, changing and deleting, topics and groups, and the
 * search. One node with an access file and a port for Kafka's clients serves all tests.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import type { Kafka } from "kafkajs";
import type { Locator, Page } from "playwright-core";
import {
  afterAll,
  afterEach,
  beforeAll,
  beforeEach,
  describe,
  expect,
  onTestFinished,
  test,
} from "vitest";

import type { Right } from "../../../src/security/access.ts";
import { openBrowser, whyNoBrowser } from "../../support/browser.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { skipWithout } from "../../support/needs.ts";
import { accessContent, bearer, tokenOf } from "../../support/security/tokens.ts";
import { brokersOf, kafkaJs } from "../kafka/kafka-cluster.ts";
import { contrastFaults } from "./contrast.ts";
import { DashboardFixture, hostile, hostileShown } from "./fixture.ts";

const shop = { name: "shop", right: "admin", token: "shop-token-for-tests", logs: ["shop-*"] };
const group = `click stats/${hostile}`;
const groupView = `groups/${encodeURIComponent(group)}`;

let cluster: TestCluster;
let stage: DashboardFixture;
let page: Page;
let kafka: Kafka;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  if (whyNoBrowser !== undefined) return;
  cluster = new TestCluster();
  const file = join(cluster.directory, "access.json");
  writeFileSync(file, JSON.stringify({ tokens: [...accessContent.tokens, shop] }));
  const kafkaAddr = `127.0.0.1:${await freePort()}`;
  const node = await cluster.prepare(["--access-file", file, "--kafka-addr", kafkaAddr]);
  node.start();
  stage = new DashboardFixture(await openBrowser(), node.httpUrl, bearer("admin"));
  ({ page } = stage);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await stage.makeQueue("mails");
  const sasl = { mechanism: "plain", username: "any", password: tokenOf("admin") } as const;
  kafka = kafkaJs(brokersOf(cluster), { sasl, clientId: "<img src=x>" });
  await makeTopic("clicks", 6);
  await stage.send("POST", `groups/-/reset?name=${encodeURIComponent(group)}`, {
    topic: "clicks",
    to: "earliest",
  });
});

beforeEach((context) => skipWithout(context, "browser", whyNoBrowser));

afterEach(async () => page?.unrouteAll({ behavior: "ignoreErrors" }));

afterAll(async () => {
  await stage?.browser.close();
  await cluster?.close();
});

/** Creates a topic with 120 records in each partition. */
async function makeTopic(topic: string, numPartitions: number): Promise<void> {
  const admin = kafka.admin();
  await admin.connect();
  const configEntries = [{ name: "retention.ms", value: "604800000" }];
  await admin.createTopics({ topics: [{ topic, numPartitions, configEntries }] });
  await admin.disconnect();
  for (let partition = 0; partition < numPartitions; partition += 1) {
    const messages = Array.from({ length: 120 }, (_, at) => `click ${partition}.${at}`);
    await stage.send("POST", `logs/${topic}~${partition}/data`, { messages });
  }
}

/** Opens a view with the token of a right, or with the token for the shop's logs. */
async function openAs(right: Right | "shop", view: string): Promise<void> {
  const token = right === "shop" ? shop.token : tokenOf(right);
  await page.goto(`${stage.url}/livez`);
  await page.evaluate(`sessionStorage.setItem("proglog-token", "${token}")`);
  await stage.open(view);
}

const field = (label: string): Locator => page.getByLabel(label, { exact: true });
const submit = async (): Promise<void> => page.locator("dialog [type=submit]").press("Enter");

async function statusOf(path: string): Promise<number> {
  return (await ask(`${stage.url}/${path}`, { headers: bearer("admin") })).status;
}

/** Waits for the next whole second, and returns it as a field for a time takes it. */
async function nextSecond(): Promise<string> {
  const secondMs = 1000 * Math.ceil((Date.now() + 1) / 1000);
  await until("the next second", async () => (Date.now() >= secondMs ? true : undefined));
  const localMs = secondMs - new Date(secondMs).getTimezoneOffset() * 60_000;
  return new Date(localMs).toISOString().slice(0, 19).replace(/:00$/, "");
}

/** Checks that text has stayed text, and that the view fits a phone and has contrast and names. */
async function expectSound(): Promise<void> {
  expect(await page.locator(":is(main, dialog) :is(img, script)").count()).toBe(0);
  await stage.expectFit(320);
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    expect(await page.evaluate(contrastFaults), colorScheme).toEqual([]);
  }
  const unnamed = /^ *- '?(button|textbox|spinbutton|combobox|link|table|progressbar)(?! ")\b/m;
  expect(await page.locator("body").ariaSnapshot()).not.toMatch(unnamed);
  stage.expectQuiet();
}

/** Checks that the question deletes only after its name has been typed. */
async function confirm(name: string, path: string): Promise<void> {
  await field(`Type ${name} to confirm`).fill(name.slice(1));
  await page.keyboard.press("Enter");
  await expectSound();
  expect(await statusOf(path)).toBe(200);
  await field(`Type ${name} to confirm`).fill(name);
  await stage.press(page.locator("dialog [type=submit]"));
  await stage.shows("#result", /^Deleted the/);
  expect(await statusOf(path)).toBe(404);
}

describe("logs and queues", () => {
  test("a log is created, changed, and deleted after its name has been typed", async () => {
    await openAs("shop", "");
    await stage.press(stage.button("Create a log"));
    await field("Name").fill(hostile);
    await field("Retention by age").fill("1.5");
    await field("Retention by age: unit").selectOption("h");
    await submit();
    await stage.shows("dialog [role=alert]", /may not use the log "<\/code><script>/);
    await expectSound();
    await field("Name").fill("shop-1");
    await submit();
    await stage.shows("h1", /^shop-1$/);
    expect(await stage.send("GET", "logs/shop-1")).toMatchObject({ retentionMs: 5_400_000 });

    await stage.press(stage.link("Settings"));
    await stage.press(stage.button("Change the settings"));
    await field("Retention by size").fill("0.0001");
    await submit();
    await stage.shows("dialog [role=alert]", /^Retention by size must be 0, or from 1 MiB to/);
    await field("Retention by size").fill("2");
    await field("Index by key").selectOption("on");
    // The form must not undo what somebody else changes while it is open.
    await stage.send("PUT", "logs/shop-1", { retentionMs: 86_400_000 });
    await submit();
    await stage.shows("#settings", /age\s+1 day\s[^]*size\s+2 GiB\s+Index by key\s+on/);

    await stage.press(stage.button("Delete the log"));
    await confirm("shop-1", "logs/shop-1");
    await stage.shows("h1", /^Logs$/);
  });

  test("a partition is trimmed, and only with force while a group needs it", async () => {
    await makeTopic("views", 2);
    await stage.send("POST", "groups/counter/reset", { topic: "views", to: "earliest" });
    await openAs("admin", "logs/views?tab=settings");
    await stage.press(stage.button("Trim"));
    await page.locator("dialog [name=partition]").selectOption({ label: "1" });
    await field("Offset").fill("100");
    await field("Type views to confirm").fill("views");
    await submit();
    await stage.shows("dialog [role=alert]", /the Kafka group "counter" is at offset 0/);
    await expectSound();
    await page.locator("dialog [name=force]").selectOption("yes");
    await submit();
    await stage.shows("#result", /^The log views~1 now starts at offset 100\./);
    expect(await stage.send("GET", "logs/views")).toMatchObject({ startOffset: 0 });
    await stage.send("DELETE", "logs/views");
  });

  test("creating never changes a log, and changing never creates one", async () => {
    await stage.makeLog("brief");
    await openAs("admin", "");
    await stage.press(stage.button("Create a log"));
    await field("Name").fill("brief");
    await field("Retention by age").fill("1");
    await submit();
    await stage.shows("dialog [role=alert]", /^The log brief already exists\. Nothing was changed/);
    expect(await stage.send("GET", "logs/brief")).toMatchObject({ retentionMs: 0 });
    await stage.visit("logs/brief?tab=settings");
    await stage.press(stage.button("Change the settings"));
    await field("Retention by age").fill("1");
    await stage.send("DELETE", "logs/brief");
    await submit();
    await stage.shows("dialog [role=alert]", /no log "brief"\. Nothing was changed/);
    expect(await statusOf("logs/brief")).toBe(404);
  });

  test("a queue is created, changed, and deleted after its name has been typed", async () => {
    const path = "logs/mails/queues/audit";
    await openAs("write", "queues");
    await stage.press(stage.button("Create a queue"));
    await field("Log").fill("clicks");
    await stage.shows("dialog .notice", /only the records of partition 0\..* has 6 partitions/);
    await expectSound();
    await field("Log").fill("mails");
    await field("Name").fill("audit");
    await page.locator("[name=from]").selectOption("offset");
    await field("Offset").fill("3");
    await field("Attempts").fill("8");
    await submit();
    await stage.shows("h1", /^audit$/);
    const created = await stage.send("GET", path);
    expect([created.attempts, Number(created.waiting) + Number(created.delayed)]).toEqual([8, 5]);

    await stage.press(stage.link("Settings"));
    await stage.press(stage.button("Change the settings"));
    await field("Lease").fill("30");
    await field("Concurrency limit").fill("4");
    await field("Order").selectOption("none");
    await submit();
    await stage.shows("#settings", /Attempts\s+8[^]*30 s[^]*Order\s+none[^]*Concurrency limit\s+4/);

    await stage.press(stage.button("Delete the queue"));
    await confirm("audit", path);
    await stage.shows("h1", /^mails$/);
  });

  test("a queue lists retries and planned jobs apart, and has its log's schedules", async () => {
    const path = "logs/letters/queues/senders";
    await stage.makeLog("letters", ["fails"]);
    await stage.send("POST", "logs/letters/data", { message: "later", delayMs: 3_600_000 });
    await stage.send("PUT", "logs/letters/schedules/yearly", { cron: "@yearly", message: "x" });
    await stage.send("PUT", path, { backoffMs: 600_000 });
    const taking = { worker: "w", max: 2, waitMs: 1000, holding: [] };
    const { lease } = await until("a job", async () => {
      return (await stage.send("POST", `${path}/take`, taking)).jobs[0];
    });
    await stage.send("POST", `${path}/settle`, {
      worker: "w",
      failed: [{ lease, error: hostile }],
    });
    await openAs("write", `${path}?tab=delayed`);
    expect(await stage.shows("#retries tbody", hostileShown)).not.toContain("later");
    expect(await stage.shows("#jobs tbody", /later/)).not.toContain("fails");
    await expectSound();
    await stage.agree("Run all retries");
    await stage.shows("#result", /^1 job will run now/);
    expect(await stage.send("GET", path)).toMatchObject({ waiting: 1, delayed: 1 });
    await stage.press(stage.link("Schedules"));
    await stage.shows("#schedules tbody", /^yearly\s+@yearly/);
  });

  test("says that an index is still being built, or jobs are still being counted", async () => {
    await page.route(/\/logs\/mails(\/queues\/senders)?$/, async (route) => {
      const response = await route.fetch();
      const json = { ...(await response.json()), keys: true, indexedOffset: 3, counting: true };
      await route.fulfill({ response, json });
    });
    await openAs("read", "logs/mails?tab=settings");
    await stage.shows("#indexing", /still building the index.*offset 3 of 8\.$/);
    await stage.shows("#settings", /has to index 5 records/);
    await stage.visit("logs/mails/queues/senders");
    await stage.shows("#counting", /still counting/);
  });

  test("every button is refused without its right, and says why", async () => {
    const refused = [
      ["write", "", /^Logs/, ["Create a log"]],
      ["write", "logs/mails?tab=settings", /^mails/, ["Change the settings", "Delete the log"]],
      [
        "write",
        "topics/clicks?tab=settings",
        /^clicks/,
        ["Change the settings", "Delete the topic"],
      ],
      ["read", "queues", /^Queues/, ["Create a queue"]],
      ["read", "logs/mails?tab=queues", /^mails/, ["Create a queue"]],
      [
        "read",
        "logs/mails/queues/senders?tab=settings",
        /^senders/,
        ["Change the settings", "Delete the queue"],
      ],
      ["read", groupView, /^click/, ["Reset in clicks"]],
    ] as const;
    for (const [at, [right, view, title, names]] of refused.entries()) {
      await (refused[at - 1]?.[0] === right ? stage.visit(view) : openAs(right, view));
      await stage.shows("h1", title);
      for (const name of names) {
        const button = stage.button(name).and(page.getByTitle(`The token of ${right}s may`));
        expect(await button.isDisabled()).toBe(true);
        await button.press("Enter");
        await stage.shows("#result", /^The token of \w+ may \w+, but not/);
        expect(await page.locator("dialog").count()).toBe(0);
      }
    }
  });
});

describe("topics and groups", () => {
  test("a topic is one row with one alarm, and a partition says that it is one", async () => {
    await openAs("read", "?search=click");
    await stage.shows("tbody", /^clicks\s+6 partitions\s+Consumer behind\s+\S+\s+720\s[^]*\s720$/);
    expect(await stage.texts("tbody tr")).toEqual([expect.stringMatching(hostileShown)]);
    await expectSound();
    await stage.press(stage.link("clicks"));
    await stage.shows(
      ".tiles",
      /Records\s+720[^]*Partitions\s+6\s+Consumer groups\s+1\s+Largest lag\s+720/,
    );
    expect(await stage.texts("tbody tr")).toHaveLength(6);
    await expectSound();
    await stage.press(stage.link("Partition 0"));
    await stage.shows(
      ".partition",
      /^Partition 0 of 6 of the topic clicks\. This page covers only/,
    );
    await stage.press(stage.link("Cursors 1"));
    await stage.shows("tbody th", hostileShown);
    await expectSound();
    await stage.visit("groups");
    await stage.shows("tbody", /^click stats\/[^]*Kafka group[^]*billing\s+Cursor/);
    await expectSound();
    await page.getByLabel("Filter groups and cursors").fill("click");
    await stage.shows(
      "tbody",
      /^click stats\/[^]*Consumer behind\s+empty\s+0 members\s+720\s.*behind\s+clicks$/,
    );
    await expectSound();
  });

  test("a topic's changes and queues say which partitions they cover", async () => {
    await makeTopic("views", 3);
    await stage.send("PUT", "logs/views~0/queues/counters", {});
    await openAs("admin", "queues?search=views");
    await stage.shows("tbody", /Queue misses partitions/);
    await stage.press(stage.link("counters"));
    await stage.shows(".partition", /^Partition 0 of 3 .*doesn't read the other partitions/);
    await stage.visit("topics/views?tab=settings");
    await stage.shows("main", /retention\.ms\s+604800000/);
    await stage.press(stage.button("Change the settings"));
    await stage.shows("dialog", /each of the 3 partitions of the topic views/);
    await expectSound();
    await field("Index by key").selectOption("on");
    await submit();
    await stage.shows("#result", /^Changed the settings of all 3 partitions of views/);
    expect(await stage.send("GET", "logs/views~2")).toMatchObject({ keys: true });
    await stage.visit("logs/views~1?tab=settings");
    await stage.shows("h1", /^views~1$/);
    await stage.press(stage.button("Delete the topic"));
    await stage.shows("dialog", /deletes all 3 partitions with 360 records/);
    await confirm("views", "logs/views~2");
  });

  test("a group shows its members, and is reset for a whole topic once they are gone", async () => {
    const consumer = kafka.consumer({ groupId: group, maxWaitTimeInMs: 100 });
    onTestFinished(async () => consumer.disconnect());
    await consumer.connect();
    await consumer.subscribe({ topic: "clicks" });
    await consumer.run({ autoCommit: false, eachBatch: async () => undefined });
    await openAs("write", `${groupView}?tab=members`);
    await stage.shows("h1", hostileShown);
    await stage.shows("tbody", /^<img src=x>[^]*\s720\s+clicks: 0, 1, 2, 3, 4, 5$/);
    await stage.shows(".tiles", /^State\s+stable\s+Members\s+1\s/);
    await expectSound();
    await stage.press(page.locator(".tabs a").first());
    expect(await page.getByTitle("The group has members").isDisabled()).toBe(true);
    await expectSound();
    await consumer.disconnect();

    const time = await nextSecond();
    await stage.send("POST", "logs/clicks~4/data", { message: "late" });
    for (const [to, lag] of Object.entries({ latest: 0, time: 1, earliest: 721 })) {
      await stage.press(stage.button("Reset in clicks"));
      await page.locator("[name=to]").selectOption(to);
      if (to === "time") await page.getByLabel(/^Time \(/).fill(time);
      if (to === "time") await expectSound();
      await submit();
      await stage.shows("#result", new RegExp(`^Reset 6 partitions of clicks. The lag is ${lag} `));
      await stage.shows(".tiles", new RegExp(`Lag\\s+${lag}\\s`));
    }
  });
});

describe("the search", () => {
  async function search(criteria: Readonly<Record<string, string>>): Promise<void> {
    for (const name of ["contains", "key", "since", "until"]) {
      await page.locator(`[name=${name}]`).fill(criteria[name] ?? "");
    }
    await stage.press(stage.button("Search"));
  }

  test("finds text, keys and times in a whole topic, and downloads the matches", async () => {
    await makeTopic("orders", 3);
    const since = await nextSecond();
    await stage.send("POST", "logs/orders~2/data", { message: hostile, key: "ann" });
    const headers = { ...bearer("admin"), "content-type": "application/json" };
    const body = '{"message":{"id":9007199254740993},"key":"ann","headers":{"a":"b"}}';
    const before = await nextSecond();
    await ask(`${stage.url}/logs/orders~1/data`, { method: "POST", headers, body });

    await openAs("read", "topics/orders?tab=search");
    await search({ contains: "nowhere" });
    await stage.shows("#progress", /^None of 362 records in all 3 partitions matches\.$/);
    await search({ contains: ".119" });
    await stage.shows("#matches tbody", /^119\s[^]*click 0\.119[^]*click 1\.119[^]*click 2\.119$/);
    await search({ since, until: before });
    await stage.shows("#progress", /^1 of 1 record in all 3 partitions matches/);
    await search({ key: "ann" });
    await stage.shows("#progress", /^2 of 362 records/);
    await page.reload();
    await stage.press(stage.link("Read offset 120 of partition 2"));
    await stage.shows("#record pre", hostileShown);
    await expectSound();

    const [file] = await Promise.all([
      page.waitForEvent("download"),
      stage.press(stage.button("Download 2 records")),
    ]);
    const saved = join(cluster.directory, file.suggestedFilename());
    await file.saveAs(saved);
    expect(readFileSync(saved, "utf8")).toMatch(/^\{"partition":2,.*\n\{"partition":1,.*\n$/);
    await stage.makeLog("copy");
    const words = ["produce", "--records", "--log", "copy", "--server", cluster.node(0).rpcAddr];
    execFileSync(process.execPath, ["bin/proglog.js", ...words], {
      input: readFileSync(saved),
      stdio: "pipe",
      env: { ...cleanEnvironment(), PROGLOG_TOKEN: tokenOf("write") },
    });
    const copy = await ask(`${stage.url}/logs/copy/data`, { headers });
    expect(copy.text).toContain('{"id":9007199254740993}');
    expect(copy.body).toMatchObject({
      messages: [
        { message: hostile, key: "ann" },
        { key: "ann", headers: { a: "b" } },
      ],
    });
  });

  test("shows how far it has come, and goes on after a stop and after a failure", async () => {
    let third: "held" | "failed" | "served" = "held";
    await page.route(/scan=true/, async (route) => {
      const url = new URL(route.request().url());
      url.searchParams.set("limit", "40");
      if (url.searchParams.get("from") !== "80" || third === "served") {
        await route.continue({ url: url.href });
      } else if (third === "failed")
        await route.fulfill({ status: 503, json: { detail: hostile } });
    });
    await openAs("read", "logs/clicks~1?tab=search&contains=click");
    await stage.shows(
      "#progress",
      /^Searched 80 of 120 records in partition 1\. 80 found so far\.$/,
    );
    await stage.press(stage.button("Stop"));
    await stage.shows("#progress", /^Stopped after 80 of 120 records/);
    third = "failed";
    await stage.press(stage.button("Continue"));
    await stage.shows("#matches [role=alert]", hostileShown);
    await expectSound();
    third = "served";
    await stage.press(stage.button("Continue"));
    await stage.shows("#progress", /^120 of 120 records in partition 1 match\.$/);
  });

  test("finds a key without an index, and only in logs that the user may read", async () => {
    await openAs("read", "logs/mails?key=ann");
    await stage.press(stage.link("Search without an index"));
    await stage.shows("#progress", /^None of 8 records matches\.$/);
    await openAs("shop", "topics/clicks?tab=search&contains=click");
    await stage.shows("main", /may not use the log "clicks"/);
    expect(await page.locator("#matches").count()).toBe(0);
  });
});

describe("late answers move no button or link", () => {
  const queue = "logs/steady/queues/senders";
  beforeAll(async () => {
    if (whyNoBrowser !== undefined) return;
    await stage.send("PUT", "logs/steady-events", { keys: true });
    await stage.makeLog("steady");
    await stage.send("PUT", queue, { events: "steady-events" });
    await stage.makeQueue("steady");
    // Without the permission to write, the pages have a further notice.
    await openAs("read", "no/such/page");
  });
  const views = [
    "",
    "queues",
    "schedules",
    "groups",
    "cluster",
    groupView,
    "topics/clicks",
    "logs/steady?record=1",
    "logs/steady?tab=removal",
    "logs/steady?tab=cursors",
    queue,
    `${queue}?tab=delayed`,
    `${queue}/jobs/0`,
  ];
  test.each(views)("in view %#", async (view) => {
    expect(await stage.movedIn(view), view).toEqual([]);
  });
});
