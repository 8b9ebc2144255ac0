/** A cluster that is slow, or stalls, gets no more work, and the client refuses no more calls. */
import { expect, onTestFinished, test, vi } from "vitest";

import { BusySignal } from "../../../../src/common/busy-signal.ts";
import type { ProglogError } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { SimulatedChannels } from "../../../../src/testing/simulated/channel.ts";

async function start(nodes: number) {
  const cluster = await TestCluster.start({ nodes, seed: 1 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client({ onWarning: () => undefined });
  await client.createLog("a", { keys: true });
  const log = client.log("a");
  const options = { timeoutMs: 1000 };
  let count = 0;
  const calls = {
    produce: async () => log.produce("x".repeat(5000), options),
    update: async () => log.stream(`k${count++}`).update(() => "x", options),
    last: async () => log.stream("k").last(options),
    atomic: async () => client.produceAtomic([{ log, records: ["x"] }], options),
    keyed: async () =>
      client.produceAtomic([{ log, records: ["x"] }], {
        idempotencyKey: `k${count++}`,
        ...options,
      }),
    large: async () => client.produceAtomic([{ log, records: Array(400).fill("x") }], options),
  };
  /** Starts 100 calls a second. @returns The errors. */
  const offer = async (call: () => Promise<unknown>, seconds: number) => {
    const results = [];
    for (let nth = 0; nth < 100 * seconds; nth += 1) {
      results.push(call().then(none, (error: unknown) => [error as ProglogError]));
      await cluster.advance(10);
    }
    return (await Promise.all(results)).flat();
  };
  return { cluster, client, log, calls, offer };
}

const none = (): ProglogError[] => [];

/** Counts the calls and consumers of all clients from now on. */
function countCalls(): Record<string, number> {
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
      consumeBatches: (request) => (note("consumer"), node.consumeBatches(request)),
      read: async (...asked) => (note("read"), node.read(...asked)),
      call: async (name, ...rest) => (note(name), node.call(name, ...rest)),
    };
  });
  return counts;
}

test.each([
  ["produce", 120],
  ["update", 200],
] as const)("%s succeeds after each write to the disk has come to take %i ms", async (kind, ms) => {
  const { cluster, calls, offer } = await start(1);
  await offer(calls[kind], 1.5);
  cluster.node("n1").slowDisk({ ms });
  expect(await offer(calls[kind], 4)).toEqual([]);
});

test("reads succeed on a link that takes most of their timeout", async () => {
  const { cluster, calls, offer } = await start(3);
  await offer(calls.last, 1.5);
  cluster.network({ delayMs: [140, 150] });
  expect(await offer(calls.last, 3)).toEqual([]);
});

test.each([1, 3])("a stalled leader of %i nodes turns no read into a consumer", async (nodes) => {
  const { cluster, calls, offer } = await start(nodes);
  await calls.last();
  const counts = countCalls();
  const leader = cluster.leader();
  leader?.pause();
  cluster.clock.setTimer(450, () => leader?.resume());
  expect(await offer(calls.last, 1)).toEqual([]);
  expect(counts).not.toHaveProperty("consumer");
  expect(counts["readKey"]).toBe(100);
  expect(counts).not.toHaveProperty("read");
});

test("a read moves on from a follower that hangs, without a consumer", async () => {
  const { cluster, calls, offer } = await start(3);
  await calls.last();
  const counts = countCalls();
  cluster.followers()[0]?.pause();
  expect(await offer(calls.last, 1)).toEqual([]);
  expect(counts).not.toHaveProperty("consumer");
});

test("the first reads of a log share one lookup", async () => {
  const { log } = await start(1);
  const counts = countCalls();
  await Promise.all(Array.from({ length: 100 }, async (_, nth) => log.stream(`k${nth}`).last()));
  expect(counts).toMatchObject({ findLog: 1, readKey: 100 });
});

test("appends beyond the capacity fail unsent, and the others keep their order", async () => {
  const { cluster, log, offer } = await start(1);
  cluster.node("n1").slowDisk({ ms: 50 });
  const producer = log.producer({ batchRecordsMax: 2, appendsInFlightMax: 1 });
  const stored: number[] = [];
  let count = 0;
  const append = async (nth = count++) => {
    await producer.produce(`${nth}`, { timeoutMs: 1000 });
    stored.push(nth);
  };
  const errors = await offer(async () => append(), 5);
  expect(stored.length).toBeGreaterThan(80);
  const refused = errors.filter(({ outcome }) => outcome === "not_applied");
  expect(refused.length).toBeGreaterThan(0.98 * errors.length);
  // Only the disk is slow, so no node has said that it's busy.
  expect(refused[0]).toMatchObject({ code: "unavailable", retryable: true });
  expect(refused[0]?.message).toContain("too little of its timeout was left");
  const found = [];
  for await (const record of log.consume()) found.push(Number(record.text()));
  expect(found.filter((nth) => stored.includes(nth))).toEqual(stored);
  expect(found.length - stored.length).toBeLessThanOrEqual(errors.length - refused.length);
});

test("at a busy node, appends that fail unsent are overloaded", async () => {
  const marks = vi.spyOn(BusySignal.prototype, "marks").mockReturnValue(true);
  onTestFinished(() => marks.mockRestore());
  const { cluster, log, offer } = await start(1);
  cluster.node("n1").slowDisk({ ms: 50 });
  const producer = log.producer({ batchRecordsMax: 2, appendsInFlightMax: 1 });
  const errors = await offer(async () => producer.produce("x", { timeoutMs: 1000 }), 2);
  const refused = errors.filter(({ outcome }) => outcome === "not_applied");
  expect(new Set(refused.map(({ code }) => code))).toEqual(new Set(["overloaded"]));
});

// The large calls share appends in pairs.
test.each(["keyed", "large"] as const)(
  "%s atomic appends that have waited too long for a producer fail unsent",
  async (kind) => {
    const { cluster, calls } = await start(1);
    await calls.atomic();
    // A call waits for the commit under way and for its own, which take 280 ms together.
    cluster.node("n1").slowDisk({ ms: 70 });
    const results = await Promise.allSettled(Array.from({ length: 1000 }, calls[kind]));
    const errors = results.flatMap((one) => (one.status === "rejected" ? [one.reason] : []));
    expect(errors.length).toBeGreaterThan(100);
    expect(errors.filter(({ outcome }) => outcome !== "not_applied")).toEqual([]);
  },
);
