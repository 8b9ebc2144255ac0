/** How many messages a read by key takes between a real node and its client. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";

import { BatchReader } from "../../../../src/client/grpc/consume/batch-reader.ts";
import { hasSoundDeltas } from "../../../../src/common/api/gapped-batch.ts";
import { startNode } from "../../../../src/index.ts";
import type { ConsumeOptions, EmbeddedNode } from "../../../../src/index.ts";

const [batchCount, batchSize] = [4, 1500];
/** Runs of one and of two matches. */
const keyAt = (offset: number): string => ([0, 2, 3].includes(offset % 5) ? "mine" : "other");
const offsets = Array.from({ length: batchCount * batchSize }, (_, offset) => offset);
const mine = offsets.filter((offset) => keyAt(offset) === "mine");

let dataDir: string;
let node: EmbeddedNode;

beforeAll(async () => {
  dataDir = mkdtempSync(join(tmpdir(), "proglog-key-read-"));
  node = await startNode({ dataDir, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  await node.client.createLog("flags", { keys: true });
  for (let at = 0; at < offsets.length; at += batchSize) {
    const part = offsets.slice(at, at + batchSize);
    const records = part.map((offset) => ({ key: keyAt(offset), value: String(offset) }));
    await node.client.log("flags").produceBatch(records);
  }
}, 60_000);

afterAll(async () => {
  await node.close();
  rmSync(dataDir, { recursive: true, force: true });
});

test.each<[ConsumeOptions, number[]]>([
  [{ key: "mine" }, mine],
  [{ keyPrefix: "mi" }, mine],
  [{ key: "mine", from: 1503 }, mine.filter((offset) => offset >= 1503)],
])("a read of %j takes a few messages for each batch, not one for each run", async (ask, want) => {
  const messages = vi.spyOn(BatchReader.prototype, "take");
  const found: [number, string][] = [];
  for await (const record of node.client.log("flags").consume(ask)) {
    found.push([record.offset, record.text()]);
  }
  const messageCount = messages.mock.calls.length;
  messages.mockRestore();
  expect(found).toEqual(want.map((offset) => [offset, String(offset)]));
  // The matches are in about 2400 runs.
  expect(messageCount).toBeLessThan(10 * batchCount);
});

test.each([
  [[0, 2, 3], true],
  [[0, 2], false],
  [[1, 2, 3], false],
  [[0, 2, 2], false],
])("the deltas %j of three records are sound: %s", (deltas, isSound) => {
  const offsetDeltas = Buffer.from(deltas.flatMap((delta) => [0, delta]));
  const batch = { offset: 7, count: 3, timestampMs: 1, records: Buffer.alloc(0), offsetDeltas };
  expect(hasSoundDeltas(batch)).toBe(isSound);
});
