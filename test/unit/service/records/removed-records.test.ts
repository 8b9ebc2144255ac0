/** Duplicate appends and backups of a simulated node whose log has been compacted. */
import { expect, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import { recordWith } from "../../../support/kafka-batches.ts";
import { RecordNode } from "../../kafka/records/record-node.ts";

async function compact(node: RecordNode): Promise<void> {
  await node.run(node.core.logs.put("t", { compact: true }, { force: true }));
  const done = await node.run(node.core.cleaning.compact({ log: "t", waitMs: 30_000 }));
  expect(done.isDone).toBe(true);
}

/** Appends a record for each pair of a key and a value. */
async function append(node: RecordNode, pairs: readonly string[], id?: string) {
  const contents = pairs.map((pair) => ({
    key: pair.charAt(0),
    value: Buffer.from(pair.slice(1)),
  }));
  const producer = id === undefined ? {} : { producer: { id, sequence: 0 } };
  const log = node.core.logs.records(node.log);
  return node.run(log.produce({ records: encodeRecords(contents), ...producer }));
}

function keyed(...values: readonly string[]) {
  return values.map((value) => recordWith(value, { key: Buffer.from("k") }));
}

test.each([[["a1"]], [["b1", "a1"]]])(
  "a repeat of %j gets its first offset after the key a was compacted",
  async (pairs) => {
    const node = await RecordNode.start();
    const first = await append(node, pairs, "p/shop");
    await append(node, ["a2"]);
    await compact(node);
    expect(await append(node, pairs, "p/shop")).toEqual({ ...first, isDuplicate: true });
    expect(await node.text()).toBe(pairs.length === 1 ? "2" : "12");
  },
);

test("a retry of Kafka's producer adds nothing after its records were removed", async () => {
  const node = await RecordNode.start();
  await node.send(0, keyed("a", "b"));
  await node.send(2, keyed("c"));
  await compact(node);
  await node.restart();
  expect([await node.send(0, keyed("a", "b")), await node.text()]).toEqual([0, "c"]);
});

test("other records of Kafka's producer aren't taken for removed ones", async () => {
  const node = await RecordNode.start();
  await node.send(0, keyed("a", "b"));
  await node.send(2, keyed("c"));
  await compact(node);
  expect([await node.send(0, keyed("x")), await node.text()]).toEqual([3, "cx"]);
  // The producer hasn't been seen to lose count, so it still may not leave a gap.
  expect(await node.send(9, keyed("y"))).toBe("outOfOrderSequenceNumber");
});

test("a backup of a cluster with rewritten and empty segments restores whole", async () => {
  const lost = await RecordNode.start();
  await append(lost, ["a1", "b2", "a3"]);
  await compact(lost);
  const { segments } = lost.core.replica.logs.stateOf(lost.log);
  expect(segments.map(({ generation, bytes }) => [generation !== undefined, bytes > 0])).toEqual([
    [true, true],
    [false, false],
  ]);
  const node = await RecordNode.restore(await lost.backup());
  expect(await node.text()).toBe("23");
  expect(await append(node, ["b4"])).toMatchObject({ offset: 3 });
  await compact(node);
  await node.restart();
  expect(await node.text()).toBe("34");
});
