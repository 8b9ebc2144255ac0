/** What a node report says about the data directory of one surviving node. */
import { expect, test } from "vitest";

import { verdictLines } from "../../../src/cli/proglog-node/recover-lines.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { compare, nodeReportOf } from "../../../src/restore/surviving-nodes.ts";
import { encodeAppends, encodeCommand, encodeParts } from "../../../src/state-machine/command.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { writeAll } from "../../../src/storage/disk/disk.ts";
import { frameKinds, stampSlot } from "../../../src/storage/frame.ts";
import { noFormation } from "../../../src/storage/identity.ts";
import { findRaftLog } from "../../../src/storage/raft-log/raft-log-recovery.ts";
import { append, configurationEntry, openLog } from "../storage/raft-log/raft-log-fixture.ts";
import { manualClock, quickDisk } from "../storage/simulated.ts";

const identity = {
  nodeId: "a",
  clusterId: "c",
  isFounding: false,
  hasLog: true,
  hasCheckpoint: true,
  hasLeft: false,
  formation: noFormation,
};

function members(...ids: string[]) {
  return ids.map((id) => ({ id, name: `name of ${id}`, rpcAddr: `${id}:1`, httpAddr: `${id}:2` }));
}

function records(index: number, term: number, count: number) {
  const contents = Array.from({ length: count }, () => ({ value: Buffer.from("x") }));
  const frame = encodeAppends([{ log: 0, records: encodeRecords(contents), count }], 1000);
  stampSlot(frame, index, term);
  return { index, term, frame };
}

const older = { voters: members("a", "b"), learners: [] };
const newer = { voters: members("b", "c"), learners: members("a") };

const checkpoint: Checkpoint = {
  ...emptyCheckpoint,
  appliedIndex: 2,
  appliedTerm: 1,
  configurationIndex: 1,
  configuration: JSON.stringify(older),
  startOffset: 3,
  endOffset: 7,
};

test("a node report counts everything after the checkpoint, in entries and in records", async () => {
  const disk = quickDisk();
  const { log } = await openLog(disk, { fileBytes: 8192 });
  // The log has several files, and begins with an entry that the checkpoint covers.
  const large = Array.from({ length: 6 }, (_, nth) => records(4 + nth, 2, 300));
  const frames = [
    records(2, 1, 50),
    records(3, 2, 5),
    ...large,
    configurationEntry(10, 2, JSON.stringify(newer)),
  ];
  await append(log, { hardState: { term: 9, vote: "b" }, frames });
  await log.close();
  const held = { identity, checkpoint, raft: await findRaftLog(disk, "raft") };
  expect(held.raft.files.length).toBeGreaterThan(1);
  const report = await nodeReportOf(
    "/a",
    { disk, clock: manualClock() },
    { held, faults: [], lines: [] },
  );
  expect(report).toEqual({
    directory: "/a",
    nodeId: "a",
    clusterId: "c",
    name: "name of a",
    role: "learner",
    term: 9,
    lastIndex: 10,
    lastTerm: 2,
    commitIndex: 2,
    startOffset: 3,
    endOffset: 7,
    endOffsetMax: 7 + 5 + 6 * 300,
    logs: [],
    ...newer,
    damage: [],
  });
});

test("a node report relies on the checkpoint if a snapshot has replaced the log, or there is no log", async () => {
  const disk = quickDisk();
  const { log } = await openLog(disk);
  await append(log, { hardState: { term: 1, vote: "" }, frames: [records(1, 1, 50)] });
  await log.close();
  const whole = { commitIndex: 2, lastIndex: 2, lastTerm: 1, endOffsetMax: 7, term: 1, ...older };
  for (const raft of [await findRaftLog(disk, "raft"), undefined]) {
    const held = { identity, checkpoint, raft };
    const report = await nodeReportOf(
      "/a",
      { disk, clock: manualClock() },
      { held, faults: [], lines: [] },
    );
    expect(report).toMatchObject({ ...whole, role: "voter", damage: [] });
  }
});

test("a node report reports missing entries between the checkpoint and the log only once", async () => {
  const disk = quickDisk();
  const { log } = await openLog(disk);
  await append(log, { hardState: { term: 1, vote: "" }, frames: [records(5, 1, 50)] });
  await log.close();
  const held = { identity, checkpoint, raft: await findRaftLog(disk, "raft") };
  const first = await nodeReportOf(
    "/a",
    { disk, clock: manualClock() },
    { held, faults: [], lines: [] },
  );
  expect(first?.damage).toHaveLength(1);
  const faults = [...(first?.damage ?? [])];
  const again = await nodeReportOf(
    "/a",
    { disk, clock: manualClock() },
    { held, faults, lines: [] },
  );
  expect(again?.damage).toEqual(first?.damage);
});

test("a node report counts the partitions that a topic has gained", async () => {
  const disk = quickDisk();
  const { log } = await openLog(disk);
  const paid = { log: 3, records: encodeRecords([{ value: Buffer.from("x") }]), count: 1 };
  const frames = [
    encodeCommand(frameKinds.logs, { create: [{ name: "orders" }] }, 1000),
    encodeCommand(frameKinds.logs, { change: [{ log: 1, partitions: 2 }] }, 1000),
    encodeCommand(frameKinds.logs, { create: [{ name: "payments" }] }, 1000),
    encodeParts([{ log: 3, appends: [paid] }], 1000),
  ].map((frame, at) => ({ index: 3 + at, term: 1, frame }));
  for (const { frame, index, term } of frames) stampSlot(frame, index, term);
  await append(log, { hardState: { term: 1, vote: "" }, frames });
  await log.close();
  const held = { identity, checkpoint, raft: await findRaftLog(disk, "raft") };
  const report = await nodeReportOf(
    "/a",
    { disk, clock: manualClock() },
    { held, faults: [], lines: [] },
  );
  expect(report?.logs).toMatchObject([{ id: 1 }, { id: 2 }, { name: "payments", endOffsetMax: 1 }]);
});

test("a node report counts the entries before the damage in a Raft log", async () => {
  const disk = quickDisk();
  const { log } = await openLog(disk, { fileBytes: 8192 });
  const frames = Array.from({ length: 6 }, (_, nth) => records(3 + nth, 1, 300));
  await append(log, { hardState: { term: 1, vote: "" }, frames });
  await log.close();
  const { files } = await findRaftLog(disk, "raft");
  await writeAll(await disk.open(files.at(-1)?.path ?? ""), 0, Buffer.alloc(64, 0xaa));
  const held = { identity, checkpoint, raft: undefined };
  const report = await nodeReportOf(
    "/a",
    { disk, clock: manualClock() },
    { held, faults: [], lines: [] },
  );
  const { lastIndex = 0 } = files.at(-2) ?? {};
  expect(report).toMatchObject({ lastIndex, endOffsetMax: 7 + (lastIndex - 2) * 300 });
});

test.each([true, false])("the verdict names the bucket if it has a backup: %s", async (isKept) => {
  const disk = quickDisk();
  await (await openLog(disk)).log.close();
  const journal = isKept && { journal: { startIndex: 1, shippedIndex: 1 } };
  const bucket = { address: "s3://name", bases: [], cleanIndex: 0, ...journal };
  const raft = await findRaftLog(disk, "raft");
  const held = { identity, checkpoint: { ...checkpoint, bucket }, raft };
  const report = await nodeReportOf(
    "/a",
    { disk, clock: manualClock() },
    { held, faults: [], lines: [] },
  );
  const text = verdictLines(compare(report ? [report] : [])).join();
  expect(text.includes("bucket check s3://name --cluster c")).toBe(isKept);
});
