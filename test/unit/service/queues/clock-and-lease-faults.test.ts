/** Queues and retention with wrong clocks, slow disks, old leases and workers that are cut off. */
import { describe, expect, onTestFinished, test, vi } from "vitest";

import { sleep } from "../../../../src/common/clock.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { JobReader } from "../../../../src/service/queues/job-reader.ts";
import { delayed, hourMs, named, start } from "./world.ts";

describe("a wrong clock", () => {
  test.each([
    { nodes: 1, stepMs: 2 * hourMs, forMs: 55_000 },
    { nodes: 1, stepMs: -2 * hourMs, forMs: 55_000 },
    { nodes: 3, stepMs: 2 * hourMs, forMs: 120_000 },
    { nodes: 3, stepMs: -2 * hourMs, forMs: 120_000 },
  ])("of the leader fires, expires and delays nothing: %j", async ({ nodes, stepMs, forMs }) => {
    const settings = { deadMs: hourMs, backoffMs: hourMs, backoffMsMax: hourMs, leaseMs: hourMs };
    const { cluster, core, run, add, take, fail, done, status } = await start(settings, nodes);
    await run(core().logs.put(named.log, { retentionMs: hourMs }));
    await add(null, "retry", "dead", delayed(null, hourMs));
    await take();
    await done(0);
    await fail(1);
    await fail(2, { giveUp: true });
    const leader = cluster.leader();
    leader?.skewClock({ stepMs });
    await cluster.advance(forMs - 5000);
    await add(delayed(null, 2000), delayed(null, hourMs));
    expect(await take("a", { waitMs: 1500 })).toEqual([]);
    expect(await take("a", { waitMs: 1500 })).toEqual(["4/1"]);
    leader?.skewClock({ stepMs: 0 });
    expect(await take("a", { waitMs: 5000 })).toEqual([]);
    expect(await status()).toMatchObject({ delayed: 3, dead: 1 });
    expect(core().replica.logs.stateOf(1).startOffset).toBe(0);
  });

  test("that has left the timestamps ahead doesn't change when new jobs run", async () => {
    const { cluster, add, take, done } = await start({ leaseMs: hourMs });
    cluster.leader()?.skewClock({ stepMs: 2 * hourMs });
    await cluster.advance(70_000);
    await add(null);
    await take();
    await done(0);
    cluster.leader()?.skewClock({ stepMs: 0 });
    await cluster.advance(70_000);
    const runAt = new Date(cluster.clock.wallNow() + 20_000).toISOString();
    await add([null, { "proglog-run-at": runAt }], delayed(null, 10_000));
    // No worker asks meanwhile.
    await cluster.advance(9000);
    expect(await take()).toEqual([]);
    expect(await take("a", { waitMs: 2000 })).toEqual(["2/1"]);
    expect(await take("a", { waitMs: 9000 })).toEqual([]);
    expect(await take("a", { waitMs: 2000 })).toEqual(["1/1"]);
  });
});

test.each([
  { readMs: 100, count: 3 },
  { readMs: 600, count: 1 },
])(
  "a disk that can't read all jobs within a lease gives out some: %j",
  async ({ readMs, count }) => {
    const { cluster, add, take } = await start({ leaseMs: 1000 });
    await add(...Array<null>(20).fill(null));
    const { records } = JobReader.prototype;
    const reading = vi.spyOn(JobReader.prototype, "records");
    onTestFinished(() => reading.mockRestore());
    reading.mockImplementation(async function* (this: JobReader, log, offsets) {
      for (const offset of offsets) {
        await sleep(cluster.clock, readMs);
        yield [];
        yield* records.call(this, log, [offset]);
      }
    });
    const taken = [...(await take("a", { max: 20 })), ...(await take("b", { max: 20 }))];
    expect(taken).toEqual(Array.from({ length: 2 * count }, (_, offset) => `${offset}/1`));
  },
);

describe("after an election", () => {
  test("a queue waits only for its present lease, once no longer one can exist", async () => {
    const { cluster, add, take, done, set, newLeader } = await start({ leaseMs: hourMs }, 3);
    await add("k");
    await take();
    await set({ leaseMs: 5000 });
    await done(0);
    await take("a", { waitMs: 11_000 });
    await add("k");
    expect(await take()).toEqual(["1/1"]);
    await newLeader();
    const electedMs = cluster.nowMs;
    expect(await take("b", { waitMs: 60_000 })).toEqual(["1/1"]);
    expect(cluster.nowMs - electedMs).toBeLessThan(6000);
  });

  test("a queue doesn't wait for an idle worker that fell silent long before", async () => {
    const { cluster, add, take, newLeader } = await start({ leaseMs: hourMs }, 3);
    await take();
    await cluster.advance(11_000);
    await newLeader();
    await add("k");
    expect(await take("b")).toEqual(["0/1"]);
  });
});

test("a job's only attempt doesn't go to a worker that has lost its network", async () => {
  const { cluster } = await start({ attempts: 1 }, 3);
  const [cut, healthy] = [cluster.client(), cluster.client()];
  let runs = 0;
  for (const client of [cut, healthy]) {
    client
      .log(named.log)
      .queue(named.name)
      .work(() => (runs += 1), { onError: () => undefined });
    await cluster.advance(500);
  }
  cluster.partition([cut], [healthy, ...cluster.nodes]);
  await cluster.advance(1000);
  await healthy.log(named.log).produce("pay");
  await cluster.advance(1000);
  expect(runs).toBe(1);
});

test("a leader that is cut off neither grants nor renews a lease", async () => {
  const { cluster, queues, run, add, take, lease } = await start({}, 3);
  await add(null, null);
  await take("a", { max: 1 });
  cluster.partition([cluster.leader() ?? expect.unreachable()], cluster.followers());
  const calls = Promise.allSettled([
    queues().take({ ...named, worker: "a", max: 1 }),
    queues().settle({ ...named, worker: "a", renew: [lease(0)] }),
  ]);
  expect(await run(calls)).toMatchObject([{ status: "rejected" }, { status: "rejected" }]);
});

test("the commit of an earlier round confirms no new lease", async () => {
  const { cluster, core, queues, run, add, take, lease } = await start();
  await add(null, null);
  await take("a", { max: 1 });
  cluster.leader()?.slowDisk({ ms: 200 });
  const finishing = { ...named, worker: "a", done: [lease(0)] };
  const settling = queues().settle(finishing);
  await cluster.advance(10);
  using confirmLead = vi.spyOn(core().logs, "confirmLead");
  expect(await take("a", { ...finishing, max: 1 })).toEqual(["1/1"]);
  expect(confirmLead).toHaveBeenCalledOnce();
  await run(settling);
});

test("the next job of a key waits for the entry that settles the one before", async () => {
  const { cluster, queues, run, add, take, lease } = await start();
  await add("k", "k");
  await take();
  cluster.leader()?.slowDisk({ ms: 200 });
  const settling = queues().settle({ ...named, worker: "a", done: [lease(0)] });
  expect(await take("a", { holding: [] })).toEqual([]);
  await run(settling);
  expect(await take()).toEqual(["1/1"]);
});

/** Takes job 1 with the call that finishes job 0, while the disk pauses. */
async function takeDuringPause(ms: number) {
  const world = await start({ leaseMs: 1000, attempts: 1, startsMax: 20, startsPerMs: 60_000 });
  await world.add(...Array.from({ length: 20 }, () => null));
  await world.take("a", { max: 1 });
  world.cluster.leader()?.slowDisk({ ms });
  const taking = world.queues().take({ ...named, worker: "a", max: 1, done: [world.lease(0)] });
  await world.cluster.advance(50);
  world.cluster.leader()?.healDisk();
  return { world, answer: await world.run(taking) };
}

test("a lease begins again after its answer has waited for the disk", async () => {
  const { world, answer } = await takeDuringPause(800);
  expect(answer.waitedMs).toBeGreaterThanOrEqual(799);
  await world.cluster.advance(800);
  expect(await world.settle({ done: [answer.jobs[0]?.lease ?? ""] })).toEqual([]);
});

test("a lease that ends before it's sent costs neither an attempt nor a start", async () => {
  const { world, answer } = await takeDuringPause(1500);
  expect(answer.jobs).toEqual([]);
  const jobs = await world.take("a", { max: 20, waitMs: 500 });
  expect([jobs[0], jobs.length]).toEqual(["1/1", 19]);
});

describe("calls that share a read", () => {
  /** Lets the queue know both workers, and all its jobs. */
  async function warmUp({ take }: Awaited<ReturnType<typeof start>>): Promise<void> {
    await take("b", { max: 0 });
    while ((await take("a")).length > 0);
    await take("a", { max: 0, holding: [] });
  }

  /** Two workers ask in the same round. */
  async function takeTogether(world: Awaited<ReturnType<typeof start>>, max: number) {
    const calls = ["a", "b"].map(async (worker) => world.queues().take({ ...named, worker, max }));
    const ends = await world.run(Promise.allSettled(calls));
    return ends.map((end) =>
      end.status === "fulfilled" ? end.value.jobs.map(({ record }) => record.offset) : "fails",
    );
  }

  test("a damaged record fails only the call that has it", async () => {
    const world = await start();
    await world.add(null, null);
    await warmUp(world);
    using batches = vi.spyOn(JobReader.prototype, "batches");
    const damage = new ProglogError("data-damaged", "A job's record is damaged.");
    batches.mockRejectedValueOnce(damage).mockRejectedValueOnce(damage);
    expect(await takeTogether(world, 1)).toEqual(["fails", [1]]);
  });

  test("each answer has its own limit of bytes", async () => {
    const world = await start();
    const records = encodeRecords([{ value: Buffer.alloc(600_000) }]);
    for (let count = 0; count < 6; count += 1)
      await world.run(world.core().logs.records(1).produce({ records }));
    await warmUp(world);
    expect(await takeTogether(world, 3)).toEqual([
      [0, 2],
      [1, 3],
    ]);
  });
});
