/** Schedules as the leader's service runs them, in virtual time. */
import { expect, test } from "vitest";

import type { PutScheduleRequest } from "../../../../../src/common/api/queues/schedules.ts";
import { hourMs, named, start as startWorld } from "../world.ts";

const { log } = named;

async function start(nodes = 1) {
  const { cluster, core, run, newLeader } = await startWorld({}, nodes);
  const client = cluster.client();
  return {
    cluster,
    core,
    run,
    newLeader,
    put: async (more: Partial<PutScheduleRequest>) =>
      run(core().schedules.put({ log, name: "poll", value: Buffer.from("tick"), ...more })),
    list: async (more = {}) => run(core().schedules.list({ log, ...more })),
    /** The planned time of each record. */
    async planned(): Promise<number[]> {
      const times: number[] = [];
      for await (const { headers } of client.log(log).consume({ follow: false }))
        times.push(Date.parse(headers?.["proglog-scheduled-at"] ?? ""));
      return times;
    },
  };
}

test("each planned time has one record, with the schedule's name as its key", async () => {
  const { cluster, put, planned, list } = await start();
  const { schedule, isNew } = await put({ everyMs: 1000, headers: { a: "b" } });
  await cluster.advance(3500);
  expect([isNew, await planned()]).toEqual([
    true,
    [0, 1000, 2000].map((ms) => schedule.nextMs + ms),
  ]);
  expect(await cluster.client().log(log).read(0)).toMatchObject({
    key: "poll",
    headers: { a: "b" },
  });
  expect((await list()).schedules).toMatchObject([
    { everyMs: 1000, lastOffset: 2, nextMs: schedule.nextMs + 3000 },
  ]);
});

test("a schedule runs after hundreds that were due before it have been deleted", async () => {
  const { cluster, core, run, put, planned } = await start();
  const names = Array.from({ length: 600 }, (_, at) => `gone-${at}`);
  const { schedules } = core();
  const value = Buffer.from("tick");
  await run(
    Promise.all(names.map(async (name) => schedules.put({ log, name, value, everyMs: 5000 }))),
  );
  const { nextMs } = (await put({ everyMs: 6000 })).schedule;
  await run(Promise.all(names.map(async (name) => schedules.delete({ log, name }))));
  await cluster.advance(7000);
  expect(await planned()).toEqual([nextMs]);
});

test("a declaration moves the next run only if its rule is new", async () => {
  const { cluster, core, put } = await start();
  const { nextMs } = (await put({ everyMs: hourMs })).schedule;
  await cluster.advance(5000);
  const index = core().replica.appliedIndex;
  expect(await put({ everyMs: hourMs })).toMatchObject({ isNew: false, schedule: { nextMs } });
  expect(core().replica.appliedIndex).toBe(index);
  expect((await put({ everyMs: hourMs, key: "other" })).schedule).toMatchObject({
    nextMs,
    key: "other",
  });
  expect((await put({ everyMs: 2 * hourMs })).schedule.nextMs).toBeGreaterThan(nextMs + hourMs);
});

test("elections double no run, and one run replaces those of an outage", async () => {
  const { cluster, put, planned, newLeader } = await start(3);
  await put({ everyMs: 100 });
  for (let round = 0; round < 5; round += 1) {
    await cluster.advance(1000 + round);
    await newLeader();
  }
  const before = await planned();
  expect(before.filter((ms, at) => ms <= (before[at - 1] ?? 0))).toEqual([]);
  for (const node of cluster.nodes) node.crash();
  const downMs = cluster.clock.wallNow();
  await cluster.advance(60_000);
  for (const node of cluster.nodes) await node.restart();
  await cluster.advance(3000);
  const missed = (await planned()).filter((ms) => ms > downMs - 1 && ms < downMs + 60_000);
  expect(missed).toHaveLength(1);
});

test("a jump of the clock fires nothing, and a long mistake doesn't put the next run off", async () => {
  const { cluster, put, planned, list } = await start();
  await put({ cron: "0 6 * * *" });
  const [before] = (await list()).schedules;
  cluster.leader()?.skewClock({ stepMs: 240 * hourMs });
  await cluster.advance(50_000);
  expect(await planned()).toEqual([]);
  await cluster.advance(100_000);
  expect(await planned()).toEqual([before?.nextMs]);
  cluster.leader()?.skewClock({ stepMs: 0 });
  await cluster.advance(150_000);
  expect((await list()).schedules).toMatchObject([{ nextMs: (before?.nextMs ?? 0) + 24 * hourMs }]);
});

test("a schedule ends with its deletion, or with its log's", async () => {
  const { cluster, core, run, put, planned } = await start();
  await put({ everyMs: 100 });
  await put({ name: "other", everyMs: hourMs });
  await cluster.advance(250);
  const remove = async () => run(core().schedules.delete({ log, name: "poll" }));
  await remove();
  await expect(remove()).rejects.toMatchObject({ code: "unknown-schedule" });
  await cluster.advance(1000);
  expect(await planned()).toHaveLength(2);
  await run(core().logs.delete(log));
  expect(core().replica.state.schedules.size).toBe(0);
});

test("more schedules than may run at once all run, and are listed in pages", async () => {
  const { cluster, core, run, list, planned } = await start();
  const names = Array.from({ length: 2500 }, (_, at) => `s${at}`);
  await run(
    Promise.all(
      names.map(async (name) =>
        core().schedules.put({ log, name, cron: "1 * * * *", value: Buffer.from("x") }),
      ),
    ),
  );
  await cluster.advance(61_000);
  expect(await planned()).toHaveLength(2500);
  const first = await list();
  const second = await list({ after: first.next, limit: 1 });
  expect([first.schedules.length, second.schedules[0]?.name]).toEqual([1000, names.sort()[1000]]);
});

test("a message that is too large is refused", async () => {
  const { put, list } = await start();
  await expect(put({ everyMs: 100, value: Buffer.alloc(5000) })).rejects.toMatchObject({
    code: "record-too-large",
  });
  expect((await list()).schedules).toEqual([]);
});
