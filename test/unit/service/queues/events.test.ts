/** The events of a queue, as the leader's service and the state machine make them. */
import { expect, test, vi } from "vitest";

import type { JobEvent } from "../../../../src/common/api/queues/job-events.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { RetryAfter } from "../../../../src/index.ts";
import { named, start } from "./world.ts";

async function withEvents(settings: Parameters<typeof start>[0] = {}, nodes = 1) {
  const world = await start(settings, nodes);
  const client = world.cluster.client();
  for (const name of ["mails", "events"])
    await client.createLog(name, { keys: true, tombstoneMs: 1000 });
  await world.set({ events: "events" });
  const stored = async () => {
    const events = [];
    for await (const record of world.cluster.client().log("events").consume())
      if (record.value.length > 0)
        events.push({ key: record.key, ...(JSON.parse(record.text()) as JobEvent) });
    return events;
  };
  const findings = async () =>
    (await world.run(world.core().cluster.explain())).findings.filter(
      ({ code }) => code === "events-lost",
    );
  const mails = client.log("mails");
  return { ...world, client, stored, findings, mails, queue: mails.queue(named.name) };
}

test("a job's history has each attempt", async () => {
  const { cluster } = await start({}, 3);
  const client = cluster.client();
  const [events, results] = ["events", "results"].map((name) =>
    client.log(name, { create: { keys: true } }),
  );
  const queue = client.log("mails").queue("q", { events, results, backoffMs: 10 });
  const errors = [new Error("refused"), new RetryAfter(50)];
  queue.work(
    () => {
      const error = errors.shift();
      if (error !== undefined) throw error;
      return "sent";
    },
    { name: "w", onError: () => undefined },
  );
  for (const offset of [0, 1]) {
    await queue.add("x", { key: "ada" });
    await queue.job(offset, { waitMs: 10_000 });
  }
  const { timestampMs: addedAtMs } = await client.log("mails").read(0);
  const common = { queue: "q", offset: 0, worker: "w", addedAtMs };
  const history = await queue.history(0);
  expect(history).toMatchObject([
    { ...common, attempt: 1, outcome: "retry", error: "refused" },
    { ...common, attempt: 2, outcome: "postponed" },
    { ...common, attempt: 2, outcome: "done", result: { log: "results", offset: 0 } },
  ]);
  expect(history[2]?.startedAtMs).toBeGreaterThan((history[1]?.endedAtMs ?? Infinity) + 40);
  expect(await queue.history(1)).toMatchObject([{ offset: 1, outcome: "done" }]);
  await expect(queue.history(2)).rejects.toMatchObject({ code: "offset-out-of-range" });
  expect(await queue.set({ events: null })).toMatchObject({ events: null });
  await expect(queue.history(0)).rejects.toThrow("keeps no history");
  await expect(queue.set({ events: results })).rejects.toThrow("different logs");
  await expect(queue.set({ events: "" })).rejects.toThrow("Option events");
});

test("a repeated end has no second event", async () => {
  const world = await withEvents();
  await world.add("a", null);
  await world.take();
  await world.done(0);
  await world.fail(1);
  const { replica } = world.core();
  const parked = replica.state.queues.get(1)?.jobs.parked(1) ?? expect.unreachable();
  const common = { queue: 1, facts: [{}] };
  await world.run(replica.change("queues", { ...common, type: "done", offsets: [0] }));
  await world.run(replica.change("queues", { ...common, type: "fail", jobs: [[1, parked]] }));
  expect(await world.stored()).toMatchObject([{ key: "a" }, { key: "1/1", outcome: "retry" }]);
});

test.each([{ retryMs: 0 }, { giveUp: true }])(
  "a failure with %o has one event, although its number is used again",
  async (failure) => {
    const world = await withEvents({}, 3);
    await world.add("a");
    await world.take();
    await world.fail(0, failure);
    const { replica } = world.core();
    const parked = replica.state.queues.get(1)?.jobs.parked(0) ?? expect.unreachable();
    await world.change("run", "dead");
    const repeat = { type: "fail", queue: 1, jobs: [[1, parked]], facts: [{}] } as const;
    await world.run(replica.change("queues", repeat));
    await world.newLeader();
    expect(await world.fail(0, failure)).toEqual([world.lease(0)]);
    expect(await world.stored()).toHaveLength(1);
    expect(await world.take("a", { holding: [], waitMs: 100 })).toEqual(["0/1"]);
  },
);

test("an expired lease has an event, but a job that is given back or cancelled has none", async () => {
  const world = await withEvents({ attempts: 1 });
  await world.add("a", "b", "c");
  await world.take();
  await world.settle({ release: [world.lease(0)] });
  await world.queue.cancel({ key: "b", state: "any" });
  await world.cluster.advance(11_000);
  expect(await world.stored()).toMatchObject([{ key: "c", outcome: "dead", worker: "a" }]);
});

test("jobs that an earlier leader gave out keep their keys", async () => {
  const world = await withEvents({}, 3);
  await world.add("a", "b", "c");
  await world.take();
  await world.newLeader();
  expect(await world.result(world.lease(0))).toBe(0);
  await world.done(1);
  await world.fail(2);
  expect((await world.stored()).map(({ key }) => key)).toEqual(["a", "b", "c"]);
});

test("jobs that end together keep their own times, and any name of a worker", async () => {
  const world = await withEvents();
  const worker = 'é "1"';
  for (const key of ["ä", "b"]) {
    await world.add(key);
    await world.take("a", { workerName: worker });
    await world.cluster.advance(100);
  }
  await world.done(0, 1);
  const [first, second] = await world.stored();
  expect([first, second]).toMatchObject([{ key: "ä", worker }, { worker }]);
  for (const time of ["addedAtMs", "startedAtMs"] as const)
    expect(second?.[time]).toBeGreaterThan(first?.[time] ?? Infinity);
});

test("the longest key fails no job", async () => {
  const world = await withEvents({ backoffMs: 0 });
  await world.add("k".repeat(65_535));
  await world.take();
  await world.fail(0);
  await world.take();
  expect(await world.result(world.lease(0))).toBe(0);
  expect(await world.queue.history(0)).toMatchObject([{ attempt: 1 }, { attempt: 2 }]);
});

test("a log serves the queues of one other log", async () => {
  const world = await withEvents();
  const { client } = world;
  for (const name of ["other", "free"]) await client.createLog(name, { keys: true });
  const set = async (log: string, events: string) => client.log(log).queue("q").set({ events });
  await expect(set("other", "missing")).rejects.toMatchObject({ code: "unknown-log" });
  await expect(set("other", "default")).rejects.toMatchObject({ code: "keys-not-kept" });
  await expect(set("other", "other")).rejects.toThrow("queue's own");
  await expect(client.createLog("events", { keys: false })).rejects.toThrow("events off");
  const checkRefusals = async () => {
    await expect(set("other", "events")).rejects.toThrow("another log");
    await expect(set("events", "free")).rejects.toThrow("chain");
    await expect(set("other", "mails")).rejects.toThrow("chain");
  };
  await checkRefusals();
  await world.add("a");
  await world.take();
  await world.done(0);
  await world.set({ events: null });
  await checkRefusals();
  await expect(
    client
      .log("events")
      .stream("a")
      .update(() => "x"),
  ).rejects.toThrow("conditions on keys");
  const racing = await Promise.allSettled([set("other", "free"), set("default", "free")]);
  expect(racing.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
});

test("jobs go on while the log is deleted, and events when it's back", async () => {
  const world = await withEvents();
  await world.add("a", "b");
  await world.take();
  await world.client.deleteLog("events");
  expect(await world.done(0)).toEqual([]);
  expect((await world.findings())[0]?.detail).toContain("the log events doesn't exist");
  await expect(world.queue.history(0)).rejects.toMatchObject({ code: "unknown-log" });
  expect(world.client.log("mails")).toBe(world.mails);
  await world.client.createLog("events", { keys: true });
  await world.done(1);
  expect([await world.stored(), await world.findings()]).toMatchObject([[{ key: "b" }], []]);
});

test("on a full disk, events use only a part of the reserve, and jobs go on", async () => {
  const world = await withEvents();
  await world.add("a", "b");
  await world.take();
  const { disk } = world.core().replica;
  vi.spyOn(disk, "refusal").mockReturnValue(new ProglogError("disk-full", "Full."));
  await world.done(0);
  for (let bytes = 2 ** 30; bytes >= 1; bytes /= 2) disk.borrow(bytes);
  await world.done(1);
  expect(await world.status()).toMatchObject({ done: 2 });
  expect(await world.stored()).toMatchObject([{ key: "a" }]);
  expect((await world.findings())[0]?.detail).toContain("1 attempt");
});

test("an erasure covers the events, even if they're off by now, and waits for them", async () => {
  const world = await withEvents();
  await world.client.createLog("events", { tombstoneMs: 20_000 });
  await world.add("ada", "bob");
  await world.take();
  await world.done(0, 1);
  await world.set({ events: null });
  await world.mails.erase("ada");
  const after = async (rounds: number) => {
    for (let round = 0; round < rounds; round += 1) {
      await world.mails.erasures();
      await world.cluster.advance(2000);
    }
    return (await world.mails.erasures())[0];
  };
  expect((await after(5))?.waitsFor.join()).toContain("in the log events");
  expect(await world.stored()).toMatchObject([{ key: "bob" }]);
  expect(await after(15)).toMatchObject({ state: "done" });
});

test("an erasure covers restored events before the queue has appended one", async () => {
  const world = await withEvents();
  await world.client.log("events").produce("{}", { key: "ada" });
  await world.mails.erase("ada");
  await world.cluster.advance(10_000);
  expect(await world.stored()).toEqual([]);
});

test.each([true, false])("an erased job leaves no key behind (events on: %s)", async (isOn) => {
  const world = await withEvents({ order: "none" });
  const { replica } = world.core();
  const { onChange } = replica.state.cleaning;
  await world.add("ada", "ada");
  if (!isOn) await world.set({ events: null });
  // Holds up the removal of the records.
  replica.state.cleaning.onChange = undefined;
  await world.mails.erase("ada");
  await world.set({ events: "events" });
  await world.add("ada");
  await world.take();
  await world.fail(0, { error: "no mail for ada" });
  expect(JSON.stringify(await world.stored())).not.toContain("ada");
  await world.take("a", { waitMs: 100 });
  await world.done(3);
  const change = vi.spyOn(replica, "change");
  onChange?.(1);
  await world.cluster.advance(11_000);
  expect(JSON.stringify(change.mock.calls)).not.toContain('"ada"');
  expect([...replica.state.cleaning.erasuresOf(1).values()][0]).not.toHaveProperty("digest");
  expect((await world.stored()).filter(({ key }) => key === "ada")).toMatchObject([{ offset: 3 }]);
});

test("a long history has pages, and outlasts its job's record", async () => {
  const world = await withEvents();
  await world.add("a");
  for (let nth = 0; nth < 205; nth += 1) {
    await world.take();
    await world.fail(0, { retryMs: 0 });
  }
  await world.client.log("events").produce("{", { key: "a", headers: { "proglog-job": "1/0" } });
  expect(await world.queue.history(0)).toHaveLength(205);
  await world.run(world.core().replica.changeLogs({ trim: [[1, 1]] }));
  expect(await world.queue.history(0)).toHaveLength(205);
});

test("an erasure spares the job whose name is its key", async () => {
  const world = await withEvents({ order: "none" });
  await world.add(null, "1/0", "1/2", null, null);
  await world.take();
  await world.done(0, 1, 2, 3, 4);
  for (const key of ["1/0", "1/2", "1/4", "1/99"]) await world.mails.erase(key);
  await world.client.log("events").erase("1/3");
  await world.cluster.until(async () => (await world.mails.erasures())[3]?.state === "done");
  expect(await world.stored()).toMatchObject([{ offset: 0 }, { offset: 4 }]);
  expect(await world.queue.history(0)).toHaveLength(1);
});

test("restored events catch up on the erasures that they have missed", async () => {
  const world = await withEvents({ order: "none" });
  const { cluster, client, mails } = world;
  await client.createLog("mails", { tombstoneMs: 60_000 });
  const copy = client.log("copy", { create: { keys: true } });
  const runJobs = async (from: number, ...keys: string[]) => {
    await world.add(...keys);
    await world.take("a", { waitMs: 100 });
    await world.done(...keys.map((_, at) => from + at));
    for await (const record of client.log("events").consume({ from }))
      await copy.produce(record.text(), { key: record.key ?? "", headers: record.headers });
  };
  await runJobs(0, "ada", "bob");
  await mails.erase("ada");
  await cluster.advance(1000);
  await runJobs(3, "ada");
  Object.assign(world.core().replica.state, { restored: { position: 0, leaderEpoch: 0 } });
  await world.set({ events: "copy" });
  await cluster.advance(1000);
  const left = [];
  for await (const { offset } of copy.consume()) left.push(offset);
  expect(left).toEqual([1, 2]);
  await cluster.advance(60_000);
  await cluster.until(async () => (await mails.erasures())[0]?.state === "done");
});

test.each(["ada", null])("a result is never an event (key: %s)", async (key) => {
  const world = await withEvents({ backoffMs: 0 });
  const queue = world.mails.queue(named.name, { results: world.client.log("events") });
  await world.add(key);
  await world.take("a", { max: 1 });
  await world.fail(0);
  await world.set({ events: null });
  await queue.work(() => "sent").ready;
  const { record } = await queue.result(0, { waitMs: 10_000 });
  expect(record?.text()).toBe("sent");
  const found = await world.run(
    world.queues().findResult({ log: "events", queueId: 1, job: 0 }, {}),
  );
  expect(found.offset).toBe(record?.offset);
});

test("a job that dies before its first attempt has one event", async () => {
  const world = await withEvents();
  await world.add(
    ...Array.from({ length: 60 }, () => ["ada", { "proglog-run-at": "soon" }] as const),
  );
  const error = expect.stringContaining("proglog-run-at") as unknown;
  expect(await world.queue.history(59)).toMatchObject([{ outcome: "dead", attempt: 1, error }]);
  expect(await world.take("a", { waitMs: 100 })).toEqual([]);
  expect((await world.stored()).map(({ key }) => key)).toEqual(Array(60).fill("ada"));
  await world.change("run", "dead");
  expect(await world.take("a", { waitMs: 100 })).toEqual(["0/1"]);
});

test.each(["ada", null])("a lone event isn't taken for a result (key: %s)", async (key) => {
  const world = await withEvents();
  await world.add(key);
  await world.take();
  await world.done(0);
  await world.set({ events: null });
  const queue = world.mails.queue(named.name, { results: world.client.log("events") });
  expect(await queue.result(0)).not.toHaveProperty("record");
});
