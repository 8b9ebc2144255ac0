/** How many calls a job, a commit and a read of a key take, and what happens if those fail. */
import { expect, onTestFinished, test, vi } from "vitest";

import { LogReads } from "../../../../src/client/grpc/consume/log-reads.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { SimulatedChannels } from "../../../../src/testing/simulated/channel.ts";
import { fail, start } from "../queues/cluster.ts";

type Send = (request: object) => Promise<unknown>;
type Detour = (request: Record<string, unknown>, send: Send) => Promise<unknown>;

/** Counts the calls of all clients from now on. */
function watchCalls(detours: Record<string, Detour> = {}): Record<string, number> {
  const counts: Record<string, number> = {};
  const note = (name: string) => (counts[name] = (counts[name] ?? 0) + 1);
  const to = Reflect.get(SimulatedChannels.prototype, "to");
  const spy = vi.spyOn(SimulatedChannels.prototype, "to");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(function (this: SimulatedChannels, address) {
    const node = to.call(this, address);
    return {
      address,
      produceBatch: () => node.produceBatch(),
      consumeBatches: (request) => (note("loop"), node.consumeBatches(request)),
      read: async (...asked) => (note("read"), node.read(...asked)),
      call: async (name, request, limits) => {
        note(name);
        const send: Send = async (one) => node.call(name, one, limits);
        return (detours[name]?.(request as never, send) ?? send(request)) as never;
      },
    };
  });
  return counts;
}

async function runJobs(takeJobs?: Detour) {
  const { cluster, log, queue, until } = await start();
  await log.produceBatch(["a", "b", "c", "d"]);
  const counts = watchCalls(
    takeJobs && { takeJobs: async (one, send) => (one["done"] ? takeJobs(one, send) : send(one)) },
  );
  const [runs, onError]: [string[], () => void] = [[], vi.fn()];
  queue.work(
    async (job) => {
      runs.push(`${job.text()}${job.attempt}`);
      await cluster.clock.sleep(10);
    },
    { onError },
  );
  await until("done", 4);
  expect(runs.sort()).toEqual(["a1", "b1", "c1", "d1"]);
  expect(onError).not.toHaveBeenCalled();
  return counts;
}

test("a busy producer renews its list of members at one node", async () => {
  const { cluster, log } = await start({}, 3);
  await log.produce("first");
  const counts = watchCalls();
  for (let second = 0; second < 7; second += 1) {
    await cluster.advance(1000);
    await log.produce("more");
  }
  expect(counts["status"]).toBe(1);
});

test("a worker with one slot finishes each job with the call for the next", async () => {
  expect(await runJobs()).not.toHaveProperty("settleJobs");
});

test.each([{ order: "key" }, { activeMax: 1 }] as const)(
  "with %o, that call gets the job that has waited for the finished one",
  async (options) => {
    const { cluster, log, queue, until } = await start(options, 3);
    await log.produceBatch(["a", "b", "c"].map((value) => ({ key: "k", value })));
    cluster.network({ delayMs: [3, 3] });
    const counts: number[] = [];
    watchCalls({
      takeJobs: async (one, send) => {
        const answer = (await send(one)) as { jobs: unknown[] };
        if (one["done"]) counts.push(answer.jobs.length);
        return answer;
      },
    });
    queue.work(async () => cluster.clock.sleep(10));
    await until("done", 3);
    expect(counts.slice(0, 2)).toEqual([1, 1]);
  },
);

test("that call doesn't finish a job that has failed", async () => {
  const { cluster, log, queue } = await start({ attempts: 1 });
  await log.produce("a");
  queue.work(async () => cluster.clock.sleep(10).then(() => fail("No.")), { onError: vi.fn() });
  await cluster.advance(500);
  expect(await queue.status()).toMatchObject({ done: 0, dead: 1 });
});

test("that call tells the worker of a lease that had ended", async () => {
  const { cluster, log, queue } = await start();
  await log.produce("a");
  watchCalls({
    takeJobs: async (one, send) => {
      if (one["done"]) await send({ ...one, done: undefined, holding: [], max: 0 });
      return send(one);
    },
  });
  const onError = vi.fn();
  queue.work(async () => cluster.clock.sleep(10), { onError });
  await cluster.advance(200);
  expect(onError.mock.calls[0]?.[0]).toMatchObject({ code: "lease-lost" });
});

const lost = async () => Promise.reject(new ProglogError("outcome-unknown", "Lost."));

test.each<[string, Detour]>([
  ["the request is lost", lost],
  ["the answer is lost", async (one, send) => send(one).then(lost)],
])("each job runs once if %s", async (_, detour) => {
  const spy = vi.fn(detour);
  expect(await runJobs(spy)).toHaveProperty("settleJobs");
  expect(spy.mock.calls.length).toBeGreaterThan(1);
});

test.each([true, false])(
  "steady commits need no other calls (discovery: %s)",
  async (discovery) => {
    const { cluster, log } = await start();
    await log.produceBatch(Array<string>(11).fill("x"));
    let counts: object | undefined;
    const client = cluster.client({ discovery });
    // Renewals are due at every fifth second of the client's clock, which starts at 2 s.
    await cluster.advance(3000);
    const terms = { cursor: "c", leaseMs: 30_000, limit: 11 };
    for await (const record of client.log("jobs").consume(terms)) {
      await record.commit();
      counts ??= watchCalls();
      await cluster.advance(300);
    }
    // The last call releases the claim.
    expect(counts).toEqual({ changeCursor: 11 });
  },
);

test("an idle loop rarely asks the leader whether there are more records", async () => {
  const { cluster, log } = await start({}, 3);
  log
    .consume({ follow: true })
    .next()
    .catch(() => undefined);
  await cluster.advance(7000);
  const holds = vi.spyOn(LogReads.prototype, "holds");
  onTestFinished(() => holds.mockRestore());
  while (holds.mock.calls.length < 8) await cluster.advance(1000);
  const leader = cluster.leader()?.life?.self.rpcAddr;
  expect(holds.mock.calls.filter(([address]) => address === leader)).toHaveLength(1);
});

test("idle loops of one log share their questions", async () => {
  const { cluster, log } = await start({}, 3);
  for (let count = 0; count < 30; count += 1) {
    log
      .consume({ follow: true })
      .next()
      .catch(() => undefined);
    await cluster.advance(100);
  }
  const counts = watchCalls();
  await cluster.advance(3000);
  expect(counts["read"]).toBeLessThanOrEqual(6);
});

async function keyWith(count: number, bytes = 1) {
  const { client, cluster } = await start();
  const log = client.log("keys", { create: { keys: true } });
  const stream = log.stream("k");
  for (let at = 0; at < count; at += 1) await stream.append("x".repeat(bytes));
  const offsets = async () => (await stream.read()).records.map(({ offset }) => offset);
  return { cluster, stream, offsets, all: Array.from({ length: count }, (_, at) => at) };
}

test.each([
  [0, 1, 0],
  [64, 1, 0],
  [65, 1, 1],
  [5, 5000, 1],
  [2, 20_000, 2],
])("read() and last() of %i records of %i bytes start %i loops", async (count, bytes, loops) => {
  const { stream, offsets, all } = await keyWith(count, bytes);
  const counts = watchCalls();
  expect([await offsets(), (await stream.last())?.offset]).toEqual([all, all.at(-1)]);
  expect([counts["readKey"], counts["loop"] ?? 0]).toEqual([2, loops]);
});

test("a loop reads the key after data-damaged", async () => {
  const { offsets, all } = await keyWith(3);
  const damaged = new ProglogError("data-damaged", "No.");
  const counts = watchCalls({ readKey: async () => Promise.reject(damaged) });
  expect([await offsets(), await offsets()]).toEqual([all, all]);
  expect(counts).toMatchObject({ readKey: 2, loop: 2 });
});

test("a read that is refused as overloaded is sent again, and starts no loop", async () => {
  const { offsets, all } = await keyWith(3);
  const refusal = new ProglogError("overloaded", "No.");
  const counts: Record<string, number> = watchCalls({
    readKey: async (one, send) => (counts["readKey"] === 1 ? Promise.reject(refusal) : send(one)),
  });
  expect(await offsets()).toEqual(all);
  expect(counts).toEqual({ readKey: 2 });
});

test("the loop has all of its time after a slow call", async () => {
  const { stream, cluster } = await keyWith(1);
  watchCalls({ readKey: async () => cluster.clock.sleep(300).then(lost) });
  expect(await stream.last({ timeoutMs: 300 })).toMatchObject({ offset: 0 });
});

test("a long read starts again if its first part was of another history", async () => {
  const { stream } = await keyWith(5, 5000);
  const { records } = await stream.read();
  watchCalls({
    readKey: async (one, send) => {
      const { batches } = (await send(one)) as { batches: object[] };
      return { batches: batches.map((batch) => ({ ...batch, timestampMs: 1 })), isWhole: false };
    },
  });
  expect((await stream.read()).records).toEqual(records);
});
