/** Entries that concern several tables, and that a leader's checks can't rule out in advance. */
import { afterEach, describe, expect, test } from "vitest";

import type { QueueSettings } from "../../../../src/common/api/queues/queues.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import {
  encodeAtomic,
  encodeCommand,
  encodeParts,
  encodeSettings,
} from "../../../../src/state-machine/command.ts";
import type { Append } from "../../../../src/state-machine/command.ts";
import type { LogChanges, LogTrim } from "../../../../src/state-machine/log-table.ts";
import { StateMachine } from "../../../../src/state-machine/state-machine.ts";
import { tableKinds } from "../../../../src/state-machine/table.ts";
import type { ChangeOf, TableName } from "../../../../src/state-machine/table.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { closeAll, open } from "../../storage/commit-log/commit-logs-fixture.ts";
import { encodeFormat, encodeLogChanges } from "../commands.ts";

afterEach(closeAll);

const one = { log: 2, records: encodeRecords([{ value: Buffer.from("x") }]), count: 1 };
const queue = {
  type: "create",
  log: 2,
  name: "q",
  settings: {} as QueueSettings,
  from: 2,
} as const;
const producer = { id: "p/a", sequence: 0 };
const cursor = { cursor: 1, from: 0, to: 1, epoch: 0 };
const job = { queue: 1, offset: 2, attempt: 1 };
const schedule = { schedule: 1, fromMs: 10, toMs: 20 };

/** Log 2 is a topic's second partition. It has five records, a cursor, a queue and a schedule. */
async function start() {
  const { logs, clock } = await open();
  const machine = new StateMachine(logs, emptyCheckpoint, clock);
  const apply = (frame: Buffer) =>
    machine.apply({ index: machine.appliedIndex + 1, term: 1, kind: "command", frame });
  const change = <Name extends TableName>(name: Name, wanted: ChangeOf<Name>) =>
    apply(encodeCommand(tableKinds[name], [wanted], 1));
  const changeLogs = (changes: LogChanges) => apply(encodeLogChanges(changes, 7));
  const plain = (...appends: Append[]) => apply(encodeParts([{ log: 2, appends }], 1));
  const atomic = (...parts: Append[]) => {
    const applied = apply(encodeAtomic({ parts }, 1));
    const why = applied.parts?.[0]?.dropped[0]?.why;
    return { ...applied, drop: why?.type === "atomic" ? why.drop : undefined };
  };
  apply(encodeSettings({ clusterId: "c1", segmentBytes: 2048, format: 5 }, 1));
  changeLogs({ create: [{ name: "t", partitions: 2, retentionBytes: 0, retentionMs: 0 }] });
  plain(one, one, one, one, one);
  change("cursors", { type: "create", log: 2, name: "c", offset: 0 });
  change("queues", queue);
  change("schedules", {
    type: "put",
    log: 2,
    name: "s",
    rule: { everyMs: 10 },
    record: "",
    nextMs: 10,
  });
  const state = () => ({ ...machine.capture(), appliedIndex: 0 });
  return { logs, machine, apply, change, changeLogs, plain, atomic, state };
}

describe.each(["plain", "atomic"] as const)("an append of the kind %s", (kind) => {
  const full = {
    ...one,
    producer,
    cursor,
    job,
    schedule,
    expectedOffset: 5,
    erases: true,
  } as const;

  test.each([
    { expectedOffset: 4 },
    { expectedOffset: 6 },
    { cursor: { ...cursor, from: 1 } },
    { job: { ...job, attempt: 2 } },
    { job: { ...job, offset: 1 } },
    { job: { ...job, queue: 2 } },
    { schedule: { ...schedule, fromMs: 9 } },
  ])("with the wrong term %j changes no table", async (wrong) => {
    const { state, [kind]: append } = await start();
    const before = state();
    append({ ...full, ...wrong });
    expect(state()).toEqual(before);
  });

  test("takes each of its steps once", async () => {
    const { state, [kind]: append, machine } = await start();
    append(full);
    const index = machine.appliedIndex;
    append(full);
    expect(state()).toMatchObject({
      cursors: [{ offset: 1 }],
      queues: [{ floor: 3, done: 1 }],
      schedules: [{ nextMs: 20, last: { offset: 5 } }],
      erasures: [{ log: 2, offset: 5, index }],
      named: { position: 6 },
    });
  });
});

test("an atomic append needs all parts to be new and met, but a repeat only to be known", async () => {
  const { atomic, changeLogs, machine } = await start();
  const part = (log: number) => ({ ...one, log, producer });
  const check = { log: 0, records: Buffer.alloc(0), count: 0, expectedOffset: 1 };
  expect(atomic(part(1), check).drop).toMatchObject({ type: "unmet", part: 1 });
  atomic(part(1), part(2));
  expect(machine.capture().producers.map(({ position }) => position)).toEqual([5, 6]);
  expect(atomic(part(0), part(2)).drop).toEqual({ type: "partial", part: 1 });
  expect(atomic(part(2), part(0)).drop).toEqual({ type: "partial", part: 0 });
  changeLogs({ delete: [1] });
  expect(atomic(part(1), part(2), check).drop).toMatchObject({ type: "whole" });
  expect(machine.position).toBe(7);
});

test.each<[LogTrim, number, number]>([
  [[2, 1, 0], 1, 0],
  [[2, 4, 0], 2, 0],
  [[2, 4, 3], 3, 1],
  [[2, 4], 4, 2],
  [[2, 9], 5, 3],
])("the trim %j ends at %i, and skips %i jobs", async (trim, startOffset, skipped) => {
  const { changeLogs, logs, state } = await start();
  expect(changeLogs({ trim: [trim] }).changed).toEqual([2]);
  expect([logs.boundsOf(2).startOffset, state().queues[0]?.skipped]).toEqual([
    startOffset,
    skipped,
  ]);
});

test("a topic has either compaction or queues, whichever comes first", async () => {
  const { change, changeLogs, machine } = await start();
  const compacting = { change: [{ log: 1, compact: true, keys: true }] };
  changeLogs(compacting);
  expect([machine.cleaning.settingsOf(2).compact, machine.logTable.withKeys()]).toEqual([
    false,
    [1, 2],
  ]);
  change("queues", { type: "delete", queue: 1 });
  changeLogs(compacting);
  expect(change("queues", queue).answers).toEqual([{ count: 0 }]);
});

test("a deleted topic leaves no rows, and asks for a wipe", async () => {
  const { changeLogs, plain, state } = await start();
  plain({ ...one, erases: true });
  changeLogs({ delete: [9] });
  expect(state().wipes).toBeUndefined();
  changeLogs({ delete: [9, 1] });
  expect(state()).toMatchObject({
    cursors: [],
    queues: [],
    schedules: [],
    erasures: [],
    wipes: { wantedMs: 7 },
  });
});

test("a format never falls, and a later one keeps the floors and the producers", async () => {
  const { apply, change, plain, state } = await start();
  plain({ ...one, producer: { id: "p/~a", sequence: 0 } });
  change("cursors", { type: "claim", cursor: 1, epoch: 0, holder: "h" });
  change("cursors", { type: "delete", cursor: 1 });
  const before = state();
  for (const format of [6, 4]) apply(encodeFormat(format, 1));
  expect(state()).toEqual({ ...before, format: 6 });
});

test("after an entry has failed, nothing is applied or saved", async () => {
  const { apply, plain, state } = await start();
  for (const step of [() => apply(encodeFormat(999, 1)), () => plain(one), state])
    expect(step).toThrow();
});

test("one part that is too old or void stops a whole atomic append", async () => {
  const { atomic, plain, machine } = await start();
  plain({ log: 2, records: Buffer.alloc(0), count: 0, producer: { ...producer, sequence: 1 } });
  for (const [sequence, type] of ["too-old", "void"].entries()) {
    const parts = [1, 2].map((log) => ({ ...one, log, producer: { ...producer, sequence } }));
    expect(atomic(...parts).drop).toMatchObject({ type: "refused", part: 1, why: { type } });
  }
  expect(machine.position).toBe(5);
});

test("wipes start with format 4, and outcomes and the repair of schedules with 5", async () => {
  const { logs, clock } = await open();
  const schedules = [
    { schedule: 8, log: 0, name: "s", rule: { everyMs: 1 }, record: "", nextMs: 1 },
  ];
  const restored = { position: 0, leaderEpoch: 9 };
  const machine = new StateMachine(logs, { ...emptyCheckpoint, schedules, restored }, clock);
  const apply = (frame: Buffer) =>
    machine.apply({ index: machine.appliedIndex + 1, term: 1, kind: "command", frame });
  const effects = [3, 4, 5].map((format, nth) => {
    apply(encodeFormat(format, 1));
    apply(encodeLogChanges({ create: [{ name: "t", retentionBytes: 0, retentionMs: 0 }] }, 1));
    apply(encodeCommand(tableKinds.queues, [{ ...queue, log: nth + 1 }], 1));
    const knownFrom = machine.queues.get(nth + 1)?.knownFrom;
    apply(encodeLogChanges({ delete: [nth + 1] }, 1));
    return [machine.cleaning.wipes.wantedMs, knownFrom, machine.schedules.lastSchedule];
  });
  expect(effects).toEqual([
    [undefined, undefined, 0],
    [1, undefined, 0],
    [1, 0, 8],
  ]);
  expect(machine.capture()).toMatchObject({ restored, floors: { schedule: 8 } });
});

test("the cleaner hears of each changed partition, and of an erasure", async () => {
  const { changeLogs, plain, machine } = await start();
  const heard: unknown[] = [];
  machine.cleaning.onChange = (log) => void heard.push(log);
  changeLogs({ change: [{ log: 1, keys: true }] });
  plain({ ...one, erases: true });
  expect([heard, machine.cleaning.unfinishedCount]).toEqual([[1, 2, 2], 1]);
});

test("a producer of Kafka may start anywhere only once its log is deleted", async () => {
  const { changeLogs, plain, machine } = await start();
  const gapless = { id: "q/1", sequence: 0 };
  plain({ ...one, producer: gapless });
  expect(machine.standingOf(gapless, 0).mayBeForgotten).toBe(false);
  changeLogs({ delete: [1] });
  expect(machine.standingOf(gapless, 0).mayBeForgotten).toBe(true);
});
