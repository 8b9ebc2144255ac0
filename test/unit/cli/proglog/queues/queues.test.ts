/** `proglog queues`, `schedules` and `produce --delay` on a simulated cluster. */
import { PassThrough } from "node:stream";

import { afterEach, beforeEach, expect, test } from "vitest";

import { runProglog } from "../../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../../src/cli/proglog/exit-codes.ts";
import { GiveUp } from "../../../../../src/index.ts";
import { TestCluster } from "../../../../../src/testing/index.ts";
import { drained } from "../../../../support/drained.ts";
import { surroundingsOf } from "../run-with.ts";
import type { Ended } from "../run-with.ts";

let cluster: TestCluster;

beforeEach(async () => {
  cluster = await TestCluster.start({ nodes: 1 });
  await run("queues set q");
});
afterEach(async () => cluster.close());

async function run(line: string): Promise<Ended> {
  const complaints: string[] = [];
  const stdout = new PassThrough();
  const code = await runProglog(
    line.split(" "),
    surroundingsOf(cluster.client(), complaints, stdout),
  );
  return { code, complaints, printed: drained(stdout) };
}

async function json(line: string): Promise<unknown> {
  const { code, complaints, printed } = await run(`${line} --json`);
  const others = complaints.filter((one) => !one.endsWith("will be refused when it starts."));
  expect({ code, others }).toEqual({ code: exitCodes.done, others: [] });
  return JSON.parse(printed);
}

test("queues are set, listed, paused and deleted", async () => {
  await run("logs create mails");
  await run("produce --log mails a b c");
  const flags = "--attempts 8 --backoff 0 --backoff-max 1m --lease 30s --keep-dead 2d --order none";
  expect(await json(`queues set s --log mails ${flags} --from 1`)).toMatchObject({
    ...{ attempts: 8, backoffMs: 0, backoffMsMax: 60_000, leaseMs: 30_000, deadMs: 172_800_000 },
    ...{ order: "none", waiting: 2 },
  });
  expect(await json("queues")).toMatchObject([{ name: "q" }, { log: "mails", name: "s" }]);
  expect(await json("queues --log mails")).toMatchObject([{ name: "s" }]);
  expect(await json("queues pause q")).toMatchObject({ paused: true });
  expect((await run("queues")).printed).toMatch(/^default +q .* paused$/m);
  expect(await json("queues resume q")).toMatchObject({ paused: false });
  const shown = (await run("queues show s --log mails")).printed;
  expect(shown).toMatch(/^keep-dead +2d$/m);
  expect(shown).toMatch(/^paused +no$/m);
  expect(shown).toMatch(/^workers +none$/m);
  await json("queues delete q");
  expect(await json("queues")).toMatchObject([{ name: "s" }]);
});

test("delayed jobs are listed, run and cancelled", async () => {
  await run("produce --delay 5d --key ann a b");
  await run("produce --delay 5d c d");
  expect((await run("queues delayed q --key ann")).printed).toMatch(/^0 .*\n1 .*\n$/);
  expect(await json("queues delayed q --offset 3")).toMatchObject({ offset: 3, error: null });
  expect(await json("queues retry q --delayed --offset 1,2")).toEqual({ count: 2 });
  expect(await json("queues drop q --delayed --key ann")).toEqual({ count: 1 });
  expect(await json("queues show q")).toMatchObject({ waiting: 2, delayed: 1 });
});

test("dead jobs are shown as text, retried and dropped", async () => {
  const text = "a\u001b[2J\n\u009b\u202eb";
  const client = cluster.client();
  await client.produceBatch([{ value: "x", key: "k\u009b" }, { value: "y" }]);
  let count = 0;
  const fail = (): never => {
    count += 1;
    throw new GiveUp(text);
  };
  const worker = client.queue("q").work(fail, { onError: () => undefined });
  await cluster.until(() => count === 2);
  await worker.close();
  const { printed } = await run("queues dead q");
  expect(printed).toMatch(/^0 [ -~]+\n1 [ -~]+\n$/);
  expect(await json("queues dead q --offset 0")).toMatchObject({ key: "k\u009b", error: text });
  expect(await json("queues retry q --offset 0")).toEqual({ count: 1 });
  expect(await json("queues drop q --all")).toEqual({ count: 1 });
  expect(await json("queues show q")).toMatchObject({ waiting: 1, dead: 0 });
});

test("limits are set, shown and lifted", async () => {
  await run("logs set default --keys");
  const flags = "--active-max 5 --starts-max 100 --starts-per 1m --only newest";
  const settings = { activeMax: 5, startsMax: 100, startsPerMs: 60_000, only: "newest" };
  expect(await json(`queues set q ${flags}`)).toMatchObject(settings);
  expect((await run("queues set q --active-max 0")).printed).toMatch(
    /^only +newest\nactive-max +no limit\nstarts-max +100\nstarts-per +1m$/m,
  );
});

test("waiting and active jobs are listed, looked up and cancelled", async () => {
  await run("produce --key ann a b");
  await run("produce --key bob c");
  await run("produce --key ann --delay 5d d");
  await run("queues set q --active-max 1");
  let signal: AbortSignal | undefined;
  const hold = async (job: { signal: AbortSignal }): Promise<unknown> => {
    ({ signal } = job);
    return new Promise((resolve) => job.signal.addEventListener("abort", resolve));
  };
  const queue = cluster.client().queue("q");
  const worker = queue.work(hold, { name: "w\u202e", onError: () => undefined });
  await cluster.until(() => signal !== undefined);
  await run("queues pause q");
  expect((await run("queues active q")).printed).toMatch(
    /^0 {2}due \S+Z {2}key "ann" {2}attempt 1 {2}worker "w\\u202e"\n$/,
  );
  expect(await json("queues active q")).toMatchObject({ offset: 0, worker: "w\u202e" });
  expect((await run("queues waiting q")).printed).toMatch(/^1 .*\n2 .*\n$/);
  expect((await run("queues job q 0")).printed).toMatch(/^state +active\nattempt +1\ndue /m);
  // The wait is longer than --timeout.
  expect(await json("queues job q 2 --wait 30s")).toMatchObject({ offset: 2, state: "waiting" });
  expect((await run("queues job q 9")).complaints.join()).toContain("(offset-out-of-range)");

  expect((await run("queues drop q --state any --key ")).printed).not.toMatch(/dropped [1-9]/);
  const ending = json("queues job q 2 --wait 1h");
  expect(await json("queues drop q --state waiting --key bob")).toEqual({ count: 1 });
  expect(await ending).toMatchObject({ state: "finished" });
  const { printed } = await run("queues drop q --state any --key ann");
  expect(printed).toBe("dropped 3 unfinished jobs\n");
  await cluster.until(() => signal?.aborted === true);
  await worker.close();
});

test("a new queue is refused if it would repeat the jobs of another one", async () => {
  const queue = cluster.client().queue("q");
  queue.work(() => undefined);
  await queue.job((await queue.add("a")).offset, { waitMs: 1000 });
  expect((await run("queues set renamed")).complaints.join()).toContain('from "latest"');
  expect((await cluster.client().queues()).map(({ name }) => name)).toEqual(["q"]);
  expect((await run("queues set meant --from earliest")).complaints).toEqual([]);
});

test("a job shows its attempts and its result, which can't control the terminal", async () => {
  for (const log of ["events", "results"]) await run(`logs create ${log} --keys`);
  expect((await run("queues history q 0")).complaints.join()).toContain("--events LOG");
  expect((await run("queues set q --events events --backoff 0")).printed).toMatch(
    /^events +events$/m,
  );
  const client = cluster.client();
  const queue = client.queue("q", { results: client.log("results") });
  await queue.add("a");
  const worker = queue.work(
    async ({ attempt }) =>
      attempt > 1 ? "sent\u001b[2J" : Promise.reject(new Error("no\u001b[2J")),
    { name: "mailer", onError: () => {} },
  );
  const result = /^result +sent\\u001b\[2J$/m;
  expect((await run("queues job q 0 --wait 30s")).printed).toMatch(result);
  await worker.close();
  const { printed } = await run("queues history q 0");
  expect(printed).toMatch(/^1 +retry +\S+Z +\S+s +\S+s +mailer +no\\u001b\[2J$/m);
  expect(printed).toMatch(/^2 +done .* offset 0 of the log results$/m);
  expect(await json("queues history q 0")).toMatchObject([{ attempt: 1 }, { attempt: 2 }]);
  expect((await run("queues set q --no-events")).printed).toMatch(/^events +off$/m);
  expect((await run("queues job q 0 --results results")).printed).toMatch(result);
  expect(await json("queues job q 0 --results results")).toMatchObject({ record: { offset: 0 } });
  await run("queues set q --events events");
  await client.deleteLog("results");
  await cluster.advance(1000);
  await run("logs create results");
  await run("produce --log results another");
  expect((await run("queues job q 0")).complaints.join()).toContain("deleted with its log");
});

test("dead jobs are selected by their error, and lists take a limit", async () => {
  await run("produce full gone full");
  const queue = cluster.client().queue("q");
  const worker = queue.work(async (job) => Promise.reject(new GiveUp(job.text())), {
    onError: () => {},
  });
  await queue.job(2, { waitMs: 30_000 });
  await worker.close();
  expect(await json("queues dead q --error gone")).toMatchObject({ offset: 1 });
  expect(await json("queues dead q --limit 1")).toMatchObject({ offset: 0 });
  expect(await json("queues retry q --error full")).toEqual({ count: 2 });
  expect(await json("queues drop q --error gone")).toEqual({ count: 1 });
  expect(await json("queues --limit 0")).toEqual([]);
});

test("a schedule shows its value, and runs now without a change of its plan", async () => {
  for (const name of ["a", "b"])
    await run(`schedules set ${name} go\u0007 --every 1h --header h=1`);
  const { printed } = await run("schedules show a");
  expect(printed).toMatch(/^value +go\\u0007\nheader +h=1$/m);
  expect(await json("schedules run a")).toEqual({ offset: 0 });
  const headers = { h: "1", "proglog-scheduled-at": expect.any(String) };
  expect(await json("consume")).toMatchObject({ message: "go\u0007", key: "a", headers });
  expect((await run("schedules show a")).printed).toBe(printed);
  expect(await json("schedules --limit 1")).toMatchObject([{ name: "a" }]);
  for (const action of ["run", "show"])
    expect((await run(`schedules ${action} c`)).complaints.join()).toContain("(unknown-schedule)");
});

test("the schedules of all logs are listed, unless a log is named", async () => {
  await run("logs create reports");
  await run("schedules set nightly x --every 1h --log reports");
  expect((await run("schedules")).printed).toMatch(/^reports +nightly /m);
  expect(await json("schedules --all")).toMatchObject([{ log: "reports" }]);
  expect(await json("schedules --log default")).toEqual([]);
});

test("schedules set keeps what it isn't given", async () => {
  const set = async (words: string): Promise<unknown> => {
    await json(`schedules set s ${words}`);
    return json("schedules show s");
  };
  const contentOf = (text: string, json: boolean, headers: object): unknown => {
    const message = Buffer.from(text).toString("base64");
    return expect.objectContaining({ key: "k", content: { message, json, headers } });
  };
  await set("[1] --value-json --cron @daily --time-zone Asia/Tokyo --key k --header a=1");
  const hourly = await set("--cron @hourly");
  expect(hourly).toMatchObject({ cron: "@hourly", timeZone: "Asia/Tokyo" });
  expect(hourly).toEqual(contentOf("[1]", true, { a: "1" }));
  expect(await set("--time-zone UTC")).toMatchObject({ cron: "@hourly", timeZone: "UTC" });
  expect(await set("[2] --header b=2")).toEqual(contentOf("[2]", true, { a: "1", b: "2" }));
  expect((await run("schedules set s text")).complaints.join()).toContain("--no-value-json");
  expect(await set("--every 1h")).not.toHaveProperty("cron");
  const plain = await set("text --no-value-json --no-header --header c=3");
  expect(plain).toEqual(contentOf("text", false, { c: "3" }));
  expect(await set("--no-header")).toEqual(contentOf("text", false, {}));
});

test("schedules are set, listed and deleted", async () => {
  const cron = "--cron @daily --time-zone Europe/Berlin";
  const created = await run(`schedules set daily x ${cron}`);
  expect(created.printed).toMatch(/^created daily, which next runs at \S+T2[23]:00:00\S*Z\n$/);
  expect((await run(`schedules set daily y ${cron}`)).printed).toMatch(/^daily next runs at /);
  const poll = 'schedules set poll {"n":1} --value-json --every 1m --key k --header a=1';
  expect(await json(poll)).toMatchObject({ everyMs: 60_000, lastOffset: null, created: true });
  await cluster.advance(90_000);
  expect(await json("consume")).toMatchObject({ message: { n: 1 }, key: "k", headers: { a: "1" } });
  const { printed } = await run("schedules");
  expect(printed).toMatch(/^daily +@daily in Europe\/Berlin +daily +\S+Z +- +- +y$/m);
  expect(printed).toMatch(/^poll +every 1m +k +\S+Z +\S+Z +0 +{"n":1}$/m);
  expect(await json("schedules delete poll")).toEqual({ deleted: "poll" });
  expect((await run("schedules delete poll")).complaints.join()).toContain("(unknown-schedule)");
  expect(await json("schedules")).toMatchObject([{ name: "daily" }]);
});

test.each([
  ["schedules set s x --cron often", "--cron"],
  ["schedules set s x --cron @daily --time-zone Mars/Base", "--time-zone"],
  ["schedules set s x --cron @daily --time-zone ", "--time-zone"],
  ["schedules set s x --every 1s --time-zone UTC", "--time-zone"],
  ["schedules set s x --every 10ms", "--every"],
  ["schedules set s x --every 1s --cron @daily", "--every"],
  ["schedules set s x", "--cron"],
  ["schedules set s --every 1s", "value"],
  ["schedules set s x --every 1s --value-json", "--value-json"],
  ["schedules delete", "name"],
  ["schedules run s x", "value"],
  ["schedules run s --limit 1", "--limit"],
  ["queues drop q --error ", "--error"],
  ["queues drop q --error x --state any", "--error"],
  ["queues retry q --error x --delayed", "--error"],
  ["queues history q", "offset"],
  ["schedules delete s --all", "--all"],
  ["schedules delete s --key k", "--key"],
  ["queues drop q --all --state ", "--state"],
  ["queues drop q --state any", "--all"],
  ["queues drop q --state any --offset ", "--offset"],
  ["queues drop q 7 --state any --all", "after the queue's name"],
  ["queues drop q --state any --delayed --all", "--delayed"],
  ["queues retry q --state any --all", "--state"],
  ["queues job q", "offset"],
  ["queues job q 0 --wait 5", "--wait"],
  ["queues set q --active-max 1.5", "--active-max"],
  ["queues set q --starts-per 0", "--starts-per"],
  ["queues set q --only last", "--only"],
])("%s is refused, and the error says %s", async (line, words) => {
  const complaints = [expect.stringContaining(words)];
  expect(await run(line)).toEqual({ code: exitCodes.usage, complaints, printed: "" });
});

test.each([
  "resume q",
  "set q --active-max 0",
  "set q --attempts 5",
  "retry q --all",
  "drop q --delayed --key k",
])("queues %s says that nothing changed", async (line) => {
  const complaints = [expect.stringContaining("Nothing changed")];
  expect(await run(`queues ${line}`)).toMatchObject({ code: exitCodes.done, complaints });
});

test.each(["show", "pause", "dead", "delete"])("queues %s creates no queue", async (action) => {
  expect((await run(`queues ${action} typo`)).complaints.join()).toContain("(unknown-queue)");
  expect(await json("queues")).toHaveLength(1);
});

test.each([
  ...["queues q", "queues show", "queues list q", "queues drop q", "queues pause q --key k"],
  ...["queues drop q --all --key k", "queues drop q --offset 1,", "queues set q --lease 30"],
  ...["queues set q --order fifo", "queues set n --from soon", "produce --delay 400d x"],
])("%s is a usage error", async (line) => {
  expect(await run(line)).toMatchObject({ code: exitCodes.usage, printed: "" });
});

test("jobs get ids and priorities, and show their progress and their end", async () => {
  await run("logs set default --keys");
  expect(await json("queues set q --priorities")).toMatchObject({ priorities: true });
  const add = "produce x --key k --unique q --priority high --attempts 2 --backoff 1s";
  for (const duplicate of [false, true]) expect(await json(add)).toEqual({ offset: 0, duplicate });
  cluster
    .client()
    .queue("q")
    .work(async (job) => new Promise(() => job.progress([1])));
  await cluster.advance(500);
  expect((await run("queues job q --key k")).printed).toMatch(/priority +high\nprogress +\[1]/);
  await run("queues drop q --state any --all");
  expect((await run("queues finished q")).printed).toMatch(/^0 {2}cancelled .* key "k"\n$/);
  expect((await run("queues job q --key other")).complaints.join()).toContain("no job with");
  expect((await run("produce x y --key k --unique q")).complaints.join()).toContain("one value");
  expect(await json("queues set q --no-priorities")).toMatchObject({ priorities: false });
});

test("the settings for tenants are set, shown and cleared", async () => {
  const flags = "--tenant-separator / --tenant-active-max 5 --tenant-interval 200ms";
  const wanted = { tenantSeparator: "/", tenantActiveMax: 5, tenantIntervalMs: 200 };
  expect(await json(`queues set q ${flags}`)).toMatchObject(wanted);
  expect((await run("queues show q")).printed).toMatch(
    /^tenant-separator +\/\ntenant-active-max +5\ntenant-interval +200ms$/m,
  );
  const off = "--no-tenant-separator --tenant-active-max 0 --tenant-interval 0";
  expect(await json(`queues set q ${off}`)).toMatchObject({ tenantSeparator: null });
});

test("--key-prefix lists, retries and drops one tenant's jobs", async () => {
  const queue = cluster.client().queue("q");
  await queue.addBatch(["a/1", "a/2", "ab/1", "b/1"].map((key) => ({ data: "job", key })));
  const worker = queue.work(async () => Promise.reject(new GiveUp("no")), { onError: () => {} });
  await cluster.until(async () => (await queue.status()).dead === 4);
  await worker.close();
  const listed = (await run("queues dead q --key-prefix a/")).printed;
  expect(listed.match(/\w+\/\d/g)).toEqual(["a/1", "a/2"]);
  expect((await run("queues drop q --key-prefix=")).code).toBe(exitCodes.usage);
  await json("queues retry q --key-prefix a/");
  await json("queues drop q --state any --key-prefix b/");
  expect(await queue.status()).toMatchObject({ waiting: 2, dead: 1 });
});

test("--explain says that jobs wait only for their tenant's limit", async () => {
  await run("queues set q --tenant-separator / --tenant-interval 1m");
  const queue = cluster.client().queue("q");
  await queue.addBatch([1, 2, 3, 4, 5].map((nth) => ({ data: "job", key: `a/${nth}` })));
  queue.work(() => undefined);
  await cluster.clock.sleep(150_000);
  const { printed } = await run("status --explain --json");
  expect(printed).toMatch(/queue-limited.*tenantIntervalMs/s);
  expect(printed).not.toContain("jobs-wait");
});

test("a job's history shows the cause of an error", async () => {
  await run("logs create events --keys");
  await run("queues set q --events events --attempts 1");
  const queue = cluster.client().queue("q");
  const error = new TypeError("fetch failed", { cause: new Error("no such host") });
  queue.work(async () => Promise.reject(error), { onError: () => {} });
  await queue.job((await queue.add("job")).offset, { waitMs: 9000 });
  const { printed } = await run("queues history q 0");
  expect(printed).toContain("fetch failed, caused by Error: no such host");
});

test("blocked jobs are shown with their dead job, explained, dropped and rewound", async () => {
  await run("queues set q --order strict --attempts 1");
  await run("produce --key ann a b c");
  const worker = cluster
    .client()
    .queue("q")
    .work(() => Promise.reject(new Error("no")), { onError: () => undefined });
  await worker.drained();
  await worker.close();
  expect((await run("queues")).printed).toMatch(/^default +q .* 2 blocked$/m);
  expect((await run("queues show q")).printed).toMatch(/^blocked +2 jobs; retry or drop/m);
  expect((await run("queues dead q")).printed).toMatch(/^0 .* blocks 2 jobs +no\n$/);
  expect((await run("queues blocked q")).printed).toMatch(/^1 .* behind dead job 0\n2 .*\n$/);
  expect(await json("queues blocked q --offset 2")).toMatchObject({ blockedBy: 0 });
  const explained = (await run("status --explain")).printed.replace(/\s+/g, " ");
  expect(explained).toContain("Job 0 of q blocks 2.");
  expect(explained).toContain("proglog queues retry q --log default --offset 0");
  expect(await json("queues drop q --state blocked --offset 2")).toEqual({ count: 1 });

  expect(await json("queues rewind q --from -1")).toMatchObject({ waiting: 1, blocked: 1 });
  expect(await json("queues rewind q --from 2000-01-01")).toMatchObject({ waiting: 3, dead: 0 });
  expect(await json("queues set r --from 2000-01-01")).toMatchObject({ waiting: 3 });
  expect((await run("queues rewind q")).code).toBe(exitCodes.usage);
});

test.for(["queues delete s --log mails", "logs delete mails"])(
  "%s needs --force for unfinished jobs, and counts them",
  async (line) => {
    await run("logs create mails");
    await run("queues set s --log mails");
    await run("produce --log mails a b");
    await run("produce --log mails --delay 5d c");
    const jobs = "the unfinished jobs of the queue s: 2 waiting, 1 delayed.";
    const refused = await run(line);
    expect(refused.code).toBe(exitCodes.couldNot);
    expect(refused.complaints.join()).toContain(`${jobs} If that is intended, add --force`);
    expect((await run(`${line} --force`)).complaints).toEqual([`This has dropped ${jobs}`]);
    expect(await json("queues")).toMatchObject([{ name: "q" }]);
  },
);

test("a rewind says where the queue starts, and how many jobs it has skipped", async () => {
  await run("produce a b c");
  const rewind = async (flags: string) =>
    (await run(`queues rewind q --from ${flags}`)).printed.split("\n")[0];
  expect(await rewind("2")).toBe("rewound q to offset 2, and skipped 0 jobs");
  expect(await rewind("2 --skip")).toBe("rewound q to offset 2, and skipped 2 jobs");
  expect(await rewind("latest")).toBe("rewound q to offset 3, and skipped 1 job");
});

test("set says which programs will be refused, and needs --force to delete records", async () => {
  expect((await run("queues set q --attempts 8")).complaints).toEqual([
    "A worker that still has the option attempts: 5 will be refused when it starts.",
  ]);
  expect(await json("queues set q --results out")).toMatchObject({ results: "out" });
  expect(await json("queues set q --no-results")).toMatchObject({ results: null });
  await run("logs create mails --retention-ms 1d");
  await run("produce --log mails a");
  await cluster.advance(5000);
  expect((await run("logs set mails --retention-ms 2s")).complaints.join()).toContain("--force");
  expect((await run("logs set mails --retention-ms 2s --force")).complaints).toEqual([
    "A program that still has retentionMs: 86400000 in its option create will be refused.",
  ]);
});
