/** What atomic and conditional appends cost, in syncs and round trips on the simulated clock. */
import { expect, test } from "vitest";

import { startBucketCluster } from "../../../support/bucket-cluster.ts";

/** Everything else takes next to no time. */
const unitMs = 40;

async function start(slow: "sync" | "trip") {
  const options = { bucket: undefined, segmentBytes: 2 ** 20, electionTimeoutMs: 2000 };
  const { cluster, nodes } = await startBucketCluster({ options });
  const client = cluster.client();
  const a = client.log("a", { create: { keys: true } });
  const b = client.log("b", { create: { keys: true } });
  const atomic = async (key: string) =>
    client.produceAtomic(
      [a, b].map((log) => ({ log, records: [{ key, value: "v" }], ifUnchanged: { [key]: null } })),
    );
  const plain = async (key: string) => a.produce("v", { key, ifUnchanged: { [key]: null } });
  await Promise.all([atomic("first"), plain("second")]);
  cluster.network({ delayMs: slow === "trip" ? [unitMs / 2, unitMs / 2] : [0.01, 0.5] });
  for (const { disk } of nodes.values()) {
    disk.onCall = ({ operation }) => ({ delayMs: operation === slow ? unitMs : 0 });
  }
  /** How many units it takes until all calls are answered. */
  const unitsOf = async (length: number, call: (key: string) => Promise<unknown>) => {
    await cluster.advance(10 * unitMs);
    const startMs = cluster.nowMs;
    await Promise.all(Array.from({ length }, async (_, nth) => call(`${nth} of ${length}`)));
    return Math.round((cluster.nowMs - startMs) / unitMs);
  };
  return { atomic, plain, unitsOf };
}

test("an atomic append takes one sync, and 64 at once share theirs", async () => {
  const { atomic, unitsOf } = await start("sync");
  expect(await unitsOf(1, atomic)).toBe(1);
  expect(await unitsOf(64, atomic)).toBeLessThanOrEqual(2);
});

test("an atomic append takes one round trip to the leader, and one from there", async () => {
  const { atomic, unitsOf } = await start("trip");
  expect([await unitsOf(1, atomic), await unitsOf(64, atomic)]).toEqual([2, 2]);
});

test("256 appends with conditions on different keys take at most three syncs", async () => {
  const { plain, unitsOf } = await start("sync");
  expect(await unitsOf(256, plain)).toBeLessThanOrEqual(3);
});
