/** A group's consumers get their records from reads that the node filters and shares. */
import { expect, onTestFinished, test, vi } from "vitest";

import { BatchReader } from "../../../../src/client/grpc/consume/batch-reader.ts";
import { holeOf } from "../../../../src/common/holes.ts";
import { PulledBatches } from "../../../../src/testing/simulated/pulled-batches.ts";
import { ServedBatches } from "../../../../src/testing/simulated/served-batches.ts";
import { groupWorld, range } from "./group-world.ts";

/** Two consumers that have handled 100 records. */
async function pair(...given: Parameters<typeof groupWorld>) {
  const world = await groupWorld(...given);
  const { cluster, log, produce, join, sizes, cursor, offsets } = world;
  join();
  join();
  await cluster.until(async () => (await sizes().catch(() => []))?.join() === "128,128");
  await produce(100);
  await cluster.until(async () => (await cursor()).lag === 0);
  expect(offsets()).toEqual(range(0, 100));
  const readAgain = async (): Promise<number[]> => {
    await log.setCursor("trips", "earliest", { reset: true });
    await cluster.until(async () => (await cursor()).lag === 0, { timeoutMs: 30_000 });
    return offsets();
  };
  return { ...world, readAgain };
}

test("consumers leave a node that has the whole log, but whose reads hang", async () => {
  const { cluster, admin, readAgain } = await pair({}, 3);
  const { id } = await admin.createLog("positions");
  // Without a fault, the cluster would rest, and the consumers would check their streams late.
  cluster.node("n1").skewClock({ rate: 1.001 });
  for (const name of ["n1", "n2", "n3"]) {
    await cluster.advance(10_000);
    const records = cluster.node(name).life?.core.replica.logs.at(id) ?? expect.unreachable();
    const hanging = vi.spyOn(records, "read").mockReturnValue(new Promise(() => undefined));
    expect(await readAgain()).toEqual(range(0, 100));
    hanging.mockRestore();
  }
});

test("a group doesn't get erased records from a read that it has just shared", async () => {
  const { log, readAgain } = await pair({ keys: true });
  await log.erase("car-7");
  // This keeps the node's copy of the read in use.
  while ((await log.erasures())[0]?.state === "pending") await readAgain();
  const got = (await readAgain()).filter((offset) => offset < 100);
  expect(got).toEqual(range(0, 100).filter((offset) => offset % 50 !== 7));
});

test("the node sends each record to one consumer only", async () => {
  const { readAgain } = await pair();
  const write = vi.spyOn(ServedBatches.prototype, "write");
  onTestFinished(() => write.mockRestore());
  await readAgain();
  expect(write.mock.calls.reduce((sum, [{ count }]) => sum + count, 0)).toBe(100);
});

test("a read by shard fails at a trimmed offset, even if the node has just read it", async () => {
  const { cluster, admin } = await pair();
  const { id } = await admin.createLog("positions");
  const { core } = cluster.node("n1").life ?? expect.unreachable();
  const match = { shards: new Map(range(0, 256).map((shard) => [shard, 0])) };
  const from = { kind: "offset", offset: 0 } as const;
  const stream = core.logs.records(id).stream({ from, follow: true, match });
  // The trim happens after the stream has checked its start.
  const startOffset = vi.spyOn(core.replica.logs.at(id), "startOffset", "get");
  startOffset.mockReturnValueOnce(0).mockReturnValue(50);
  const first = stream.next().catch((error: unknown) => error);
  await cluster.advance(10);
  expect(await first).toMatchObject({ code: "offset-trimmed" });
});

test("a hole in a read by shard counts as a malformed batch", async () => {
  const hole = holeOf(0, 5, 1);
  const next = async () => Promise.resolve({ value: hole });
  const channel = { consumeBatches: () => new PulledBatches(next, () => undefined) };
  const match = { shards: new Map([[1, 0]]) };
  const reader = new BatchReader(channel as never, { match } as never);
  await new Promise<void>((resolve) => {
    const stop = reader.onNext(() => {
      stop();
      resolve();
    });
  });
  expect(() => reader.take()).toThrow("malformed batch");
});
