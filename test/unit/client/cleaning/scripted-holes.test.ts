/** Consumers and tables over gRPC, at nodes that send exactly the holes that the test chooses. */
import { expect, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { holeOf, stubAt } from "../../../../src/common/holes.ts";
import { decodeFrom, encodeRecords } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { watch, watchLoop } from "../fetch/manual-http.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { ManualNodes } from "../grpc/manual-nodes.ts";
import { turns } from "../manual-clock.ts";

const billion = 1_000_000_000;
const hole = (from: number, to: number): RecordBatch => holeOf(from, to - from, 0);
const stub = (offset: number): RecordBatch => stubAt(offset, hole(offset, offset + 1));
const row = (offset: number, key: string): RecordBatch => {
  const records = encodeRecords([{ key, value: Buffer.from(String(offset)) }]);
  return { offset, count: 1, timestampMs: 1, records };
};

/** Every single read below the end finds a stub. */
function start(endOffset: number) {
  const nodes = new ManualNodes();
  const log = { id: 0, name: "default", compact: true, endOffset, purgeCount: 0 };
  nodes.calls = () => ({
    findLog: async () => Promise.resolve({ ...log } as never),
    read: async ({ offset }) =>
      offset < log.endOffset
        ? decodeFrom(stub(offset), 0, 0)
        : Promise.reject(refusal("offset-out-of-range", { fields: { endOffset: log.endOffset } })),
  });
  const send = async (...batches: readonly RecordBatch[]): Promise<void> => {
    await turns();
    for (const batch of batches) nodes.reads.emit("data", batch);
    await turns();
  };
  const finish = async (...batches: readonly RecordBatch[]): Promise<void> => {
    await send(...batches);
    await nodes.reads.end("finished");
  };
  return { nodes, log, client: nodes.client(), send, finish };
}

test("a loop crosses a hole of a billion offsets in one step, and yields no stub", async () => {
  const { client, finish } = start(billion + 3);
  const passed: number[] = [];
  const loop = watchLoop(client.consume({ from: 7, onProgress: (to) => void passed.push(to) }));
  await finish(
    hole(0, billion),
    row(billion, "a"),
    hole(billion + 1, billion + 2),
    stub(billion + 2),
  );
  expect(loop).toEqual({ isDone: true, offsets: [billion] });
  expect(passed).toEqual([billion, billion + 2, billion + 3]);
});

test("a loop goes on after a reconnect if its last record was removed meanwhile", async () => {
  const { nodes, client, send } = start(billion + 1);
  const loop = watchLoop(client.consume({ from: 0, follow: true }));
  await send(row(0, "a"), hole(1, billion));
  await nodes.reads.end("broken");
  expect(nodes.reads.request.offset).toBe(billion);
  await send(row(billion, "a"));
  expect(loop).toEqual({ isDone: false, offsets: [0, billion] });
});

test("a loop that has passed only a stub notices that the log is shorter now", async () => {
  const { nodes, log, client, send } = start(5);
  const loop = watchLoop(client.consume({ from: 0, follow: true }));
  await send(hole(0, 4), stub(4));
  log.endOffset = 2;
  await nodes.reads.end("broken");
  await nodes.clock.advance(4000);
  expect(loop.error).toMatchObject({ fields: { replacedOffset: 4 } });
});

test("waitFor of a replaced record ends when the table has the newer one", async () => {
  const { log, client, send, finish } = start(1);
  const opening = watch(client.table());
  await finish(row(0, "a"));
  const table = present(opening.value, "the table is open");
  log.endOffset = 3;
  const waiting = watch(table.waitFor(1).then(() => table.get("a")?.offset));
  await send(hole(1, 2));
  await send(row(2, "a"));
  expect(waiting.value).toBe(2);
});

test("a table keeps its old state until it has loaded the whole log again", async () => {
  const { nodes, log, client, send, finish } = start(3);
  const opening = watch(client.table());
  await finish(row(0, "gone"), row(1, "same"), row(2, "changed"));
  const table = present(opening.value, "the table is open");
  const keys = (): string[] => [...table.entries()].map(([key, { offset }]) => `${key}${offset}`);
  const heard: unknown[] = [];
  table.onChange((key, record) => heard.push([key, record?.offset, table.size]));
  expect(nodes.reads.request).toMatchObject({ offset: 3, purgeCount: 0 });
  Object.assign(log, { endOffset: 7, purgeCount: 1 });
  await nodes.reads.end(refusal("tombstones-purged"));
  await send(hole(0, 1), row(1, "same"), hole(2, 4), row(4, "changed"));
  // More tombstones go during the load.
  log.purgeCount = 2;
  await nodes.reads.end(refusal("tombstones-purged"));
  await nodes.clock.advance(200);
  expect([keys(), heard]).toEqual([["gone0", "same1", "changed2"], []]);
  await finish(
    hole(0, 1),
    row(1, "same"),
    hole(2, 4),
    row(4, "changed"),
    hole(5, 6),
    row(6, "new"),
  );
  expect(keys()).toEqual(["same1", "changed4", "new6"]);
  expect(heard).toEqual([
    ["gone", undefined, 3],
    ["changed", 4, 3],
    ["new", 6, 3],
  ]);
  expect(nodes.reads.request).toMatchObject({ offset: 7, follow: true, purgeCount: 2 });
});

test("compact waits for all partitions, and reports their common progress", async () => {
  const nodes = new ManualNodes();
  const asked: unknown[] = [];
  nodes.calls = () => ({
    findLog: async ({ log }) => Promise.resolve({ id: log.length, partitions: 2 } as never),
    read: async () => Promise.reject(refusal("offset-out-of-range", { fields: { endOffset: 0 } })),
    compactLog: async ({ log, offset }) => {
      const isDone = offset !== undefined;
      asked.push([log, offset]);
      return Promise.resolve({ offset: log.length, isDone, progress: isDone ? 1 : 0, bytes: 10 });
    },
  });
  const shares: number[] = [];
  const log = nodes.client().log("t");
  const result = await log.compact({ onProgress: ({ progress }) => shares.push(progress) });
  expect(result).toEqual({ offset: 1, isDone: true, progress: 1, bytes: 20 });
  expect(shares).toEqual([0, 0.5, 1]);
  expect(asked).toEqual([
    ["t", undefined],
    ["t~1", undefined],
    ["t", 1],
    ["t~1", 3],
  ]);
});
