/** Plain and atomic appends that share an entry, from the leader's proposal to its answers. */
import * as fc from "fast-check";
import { afterEach, expect, test } from "vitest";

import type { QueueSettings } from "../../../src/common/api/queues/queues.ts";
import { present } from "../../../src/common/assert.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { Proposals } from "../../../src/replica/proposals.ts";
import {
  decodeConditions,
  decodeParts,
  encodeCommand,
  encodeSettings,
  encodeWrites,
} from "../../../src/state-machine/command.ts";
import type { Append, Write } from "../../../src/state-machine/command.ts";
import { StateMachine } from "../../../src/state-machine/state-machine.ts";
import { tableKinds } from "../../../src/state-machine/table.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { frameKinds, readHeader } from "../../../src/storage/frame.ts";
import { closeAll, open } from "../storage/commit-log/commit-logs-fixture.ts";
import { encodeLogChanges } from "./commands.ts";

afterEach(closeAll);

function appendOf(log: number, texts: readonly string[], terms: Partial<Append> = {}): Append {
  const records = encodeRecords(texts.map((text) => ({ value: Buffer.from(text) })));
  return { log, records, count: texts.length, ...terms };
}

/** Logs 0 to 2 exist, and log 3 is deleted. Log 1 has nine records, a cursor and a queue. */
async function start(format: number) {
  const { logs, clock } = await open();
  const machine = new StateMachine(logs, emptyCheckpoint, clock);
  const limits = { pendingBytesMax: 2 ** 30, entryBytesMax: 2 ** 20 };
  const proposals = new Proposals(
    clock,
    limits,
    () => 5,
    () => format,
  );
  const apply = (frame: Buffer) =>
    machine.apply({ index: machine.appliedIndex + 1, term: 1, kind: "command", frame });
  const kinds: number[] = [];
  /** Proposes the writes in one turn. Returns their answers. */
  const turn = (writes: readonly Write[]): unknown[] => {
    const answers: unknown[] = [];
    for (const [nth, write] of writes.entries()) {
      proposals.add(write, 1000, (result) => {
        answers[nth] = result instanceof ProglogError ? [result.code, result.fields] : result;
      });
    }
    for (const { id, data } of proposals.take()) {
      kinds.push(readHeader(data, 0)?.kind ?? 0);
      proposals.accepted(id, machine.appliedIndex + 1, 1);
      const applied = apply(data);
      proposals.applied(machine.appliedIndex, 1, applied);
    }
    return answers;
  };
  apply(encodeSettings({ clusterId: "c1", segmentBytes: 2 ** 20, format }, 1));
  const create = ["a", "b", "c"].map((name) => ({ name, retentionBytes: 0, retentionMs: 0 }));
  apply(encodeLogChanges({ create, delete: [3] }, 1));
  turn([appendOf(1, [..."123456789"])]);
  apply(encodeCommand(tableKinds.cursors, [{ type: "create", log: 1, name: "c", offset: 0 }], 1));
  const queue = { type: "create", log: 1, name: "q", settings: {} as QueueSettings, from: 0 };
  apply(encodeCommand(tableKinds.queues, [queue], 1));
  kinds.length = 0;
  const state = async () => {
    const bodies = [];
    for (const log of [0, 1, 2]) {
      const batches = logs.at(log).endOffset > 0 ? await logs.at(log).read(0, 2 ** 20) : [];
      bodies.push(Buffer.concat(batches.map(({ records }) => records)).toString("latin1"));
    }
    const { cursors, queues, producers } = machine.capture();
    const remembered = producers.map(({ id, appends }) => JSON.stringify([id, appends])).sort();
    return { bodies, cursors, queues, remembered, position: machine.position };
  };
  return { turn, kinds, state, machine };
}

test("atomic and plain appends, a cursor's move and a job's end share an entry", async () => {
  const { turn, kinds } = await start(13);
  const cursor = { cursor: 1, from: 0, to: 1, epoch: 0 };
  const answers = turn([
    { parts: [appendOf(2, ["a"], { cursor }), appendOf(0, ["b"])] },
    appendOf(0, ["c"]),
    { parts: [appendOf(0, ["refused"]), appendOf(2, ["refused"], { expectedOffset: 0 })] },
    appendOf(2, ["d"], { cursor: { ...cursor, from: 1, to: 2 } }),
    { parts: [appendOf(0, ["e"], { job: { queue: 1, offset: 0, attempt: 1 } }), appendOf(2, [])] },
  ]);
  expect(kinds).toEqual([frameKinds.writes]);
  expect(answers).toMatchObject([
    { parts: [{ offset: 0 }, { offset: 0 }] },
    { offset: 1 },
    ["expected-offset-mismatch", { actualOffset: 1, part: 1 }],
    { offset: 1 },
    { parts: [{ offset: 2 }, undefined] },
  ]);
});

test("with a member of the last release, an atomic append has an entry of its own", async () => {
  const { turn, kinds } = await start(12);
  const pair = { parts: [appendOf(2, ["a"]), appendOf(0, ["b"])] };
  turn([appendOf(0, ["c"]), appendOf(2, ["d"]), pair, pair, appendOf(0, ["e"])]);
  const { records, logRecords, atomicRecords } = frameKinds;
  expect(kinds).toEqual([logRecords, atomicRecords, atomicRecords, records]);
});

test("before format 13, no block names its write, which the last release couldn't read", () => {
  const writes = [0, 2].map((log) => appendOf(log, ["a"], { expectedOffset: 0 }));
  const frame = encodeWrites(writes, { timestampMs: 5, format: 12 });
  const parts = decodeParts(frame, present(readHeader(frame, 0), "it has a header"));
  const blocks = parts.flatMap(({ conditions }) => decodeConditions(conditions));
  expect(blocks.map(({ of }) => of)).toEqual([undefined, undefined]);
});

test("before format 13, a producer's position counts all records of earlier parts", async () => {
  const { turn, machine } = await start(12);
  const producer = { id: "p/a", sequence: 0 };
  turn([appendOf(0, ["a"]), appendOf(2, ["b"], { producer }), appendOf(0, ["c"])]);
  expect(machine.capture().producers).toMatchObject([{ position: 11 }]);
});

const small = fc.nat(3);
const rarely = <Value>(value: fc.Arbitrary<Value>) =>
  fc.oneof({ arbitrary: fc.constant(undefined), weight: 2 }, { arbitrary: value, weight: 1 });
const anyWrite = fc.record({
  isAtomic: fc.boolean(),
  logs: fc.uniqueArray(fc.constantFrom(0, 0, 1, 2, 2, 3), { minLength: 1, maxLength: 3 }),
  counts: fc.array(fc.nat(2), { minLength: 3, maxLength: 3 }),
  expected: fc.array(rarely(small), { minLength: 3, maxLength: 3 }),
  producer: fc.option(fc.record({ id: fc.constantFrom("p/a", "p/b", "k/c"), sequence: small })),
  from: rarely(small),
  job: rarely(small),
});

function writeOf(
  given: typeof anyWrite extends fc.Arbitrary<infer One> ? One : never,
  nth: number,
) {
  const { isAtomic, logs, counts, expected, from, job } = given;
  const named = given.producer?.id === "k/c" ? { id: "k/c", sequence: 0 } : given.producer;
  const parts = logs.map((log, at) => {
    const count = at === logs.length - 1 || !isAtomic ? 1 + (counts[at] ?? 0) : (counts[at] ?? 0);
    return appendOf(log, Array<string>(count).fill(`${nth}.${at}`), {
      expectedOffset: expected[at],
      producer: count > 0 ? (named ?? undefined) : undefined,
      cursor:
        at > 0 || from === undefined ? undefined : { cursor: 1, from, to: from + 1, epoch: 0 },
      job: at > 0 || job === undefined ? undefined : { queue: 1, offset: job, attempt: 1 },
    });
  });
  return isAtomic ? { parts } : present(parts[0], "it has a part");
}

test("writes that share an entry end as they would in an entry each", async () => {
  await fc.assert(
    fc.property(fc.array(anyWrite, { minLength: 2, maxLength: 16, size: "max" }), async (all) => {
      const writes = all.map(writeOf);
      const shared = await start(13);
      const apart = await start(12);
      expect(shared.turn(writes)).toEqual(writes.flatMap((write) => apart.turn([write])));
      expect(shared.kinds).toHaveLength(1);
      expect(await shared.state()).toEqual(await apart.state());
    }),
    { seed: 13, numRuns: 150 },
  );
});
