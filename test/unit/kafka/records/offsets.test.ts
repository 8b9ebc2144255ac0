/** What the oldest and the newest versions of the APIs that read a partition answer. */
import { expect, test } from "vitest";

import { codes } from "../../../../src/kafka/wire/codes.ts";
import { recordsIn, recordWith } from "../../../support/kafka-batches.ts";
import { RecordNode } from "./record-node.ts";

const about = (partition: object, topic: object = { name: "t" }) => ({
  topics: [{ ...topic, partitions: [{ index: 0, ...partition }] }],
});

test("ListOffsets finds the first record with the highest time that isn't trimmed", async () => {
  const node = await RecordNode.start();
  const highest = async () => node.run(node.ask("ListOffsets", about({ timeMs: -3 })));
  expect(await highest()).toMatchObject({ errorCode: 0, offset: -1, timeMs: -1 });
  for (const [at, timeMs] of [10, 90, 20, 30, 70, 70, 40].entries()) {
    await node.send(at, [recordWith(Buffer.alloc(400_000), { timeMs })]);
  }
  expect(await highest()).toMatchObject({ offset: 1, timeMs: 90 });
  await node.run(node.core.topics.trim(node.log, 2));
  expect(await highest()).toMatchObject({ offset: 4, timeMs: 70 });
  await node.run(node.core.topics.trim(node.log));
  expect(await highest()).toMatchObject({ errorCode: 0, offset: -1 });
});

test("ListOffsets 0 gets its offset in a list", async () => {
  const node = await RecordNode.start();
  await node.send(0, "ab");
  const answer = await node.run(node.ask("ListOffsets", about({ timeMs: -1 }), { version: 0 }));
  expect(answer).toMatchObject({ offsets: [2] });
});

test("every leader epoch ends where the log does, and only the leader says so", async () => {
  const node = await RecordNode.start();
  await node.send(0, "ab");
  const endOf = async (epoch: number) =>
    node.run(node.ask("OffsetForLeaderEpoch", about({ epoch })));
  expect(await endOf(1)).toMatchObject({ errorCode: 0, epoch: 1, endOffset: 2 });
  expect(await endOf(-1)).toMatchObject({ errorCode: 0, epoch: -1, endOffset: -1 });
  node.isLeader = false;
  expect(await endOf(1)).toMatchObject({ errorCode: codes.notLeaderOrFollower });
});

test("Fetch finds a topic by its id, and refuses old formats with a code", async () => {
  const node = await RecordNode.start();
  await node.send(0, "ab");
  const fetch = async (topic: object, version: number) => {
    const limits = { sessionId: 0, waitMs: 0, bytesMin: 1, bytesMax: 1000 };
    const request = { ...limits, ...about({ offset: 0, bytesMax: 1000 }, topic) };
    const { errorCode, records } = await node.run(node.ask("Fetch", request, { version }));
    return [errorCode, recordsIn(records as Buffer).length];
  };
  const idOf = (log: number) => ({ name: "", id: node.core.topics.idOf(log, "t") });
  expect(await fetch(idOf(node.log), 13)).toEqual([0, 2]);
  expect(await fetch(idOf(node.log + 1), 13)).toEqual([codes.unknownTopicId, 0]);
  expect(await fetch({ name: "t" }, 3)).toEqual([codes.unsupportedVersion, 0]);
});
