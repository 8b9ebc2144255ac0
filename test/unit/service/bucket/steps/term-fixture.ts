/**
 * A leader's term without a cluster, so that a test can set each index and time exactly. The leader
 * has applied entry 100. Its Raft log has term 1 from entry 10, 2 from 50, and its own, 3, from 90.
 */
import { crc32 } from "node:zlib";

import { vi } from "vitest";

import { present } from "../../../../../src/common/assert.ts";
import { encodeRecords } from "../../../../../src/common/record.ts";
import { finish } from "../../../../../src/common/work-budget.ts";
import type { Steps } from "../../../../../src/common/work-budget.ts";
import { silentLogger } from "../../../../../src/observability/logger.ts";
import type { Replica } from "../../../../../src/replica/replica.ts";
import type { BasesParts } from "../../../../../src/service/bucket/bases.ts";
import { BucketClient } from "../../../../../src/service/bucket/bucket-client.ts";
import { Journal } from "../../../../../src/service/bucket/journal.ts";
import { bucketLimits } from "../../../../../src/service/bucket/limits.ts";
import { Notes } from "../../../../../src/service/bucket/notes.ts";
import { Offloading } from "../../../../../src/service/bucket/offloading.ts";
import { stateOf } from "../../../../../src/service/bucket/term.ts";
import { BucketTable } from "../../../../../src/state-machine/bucket/table.ts";
import type { BucketChange } from "../../../../../src/state-machine/bucket/table.ts";
import { encodeCommand, encodeParts } from "../../../../../src/state-machine/command.ts";
import {
  baseName,
  journalName,
  journalRangeOf,
  segmentObjectName,
  withChecksum,
} from "../../../../../src/storage/bucket/objects.ts";
import { newWriterId, withMark } from "../../../../../src/storage/bucket/writers.ts";
import { emptyCheckpoint } from "../../../../../src/storage/checkpoint/checkpoint.ts";
import type {
  BucketNotes,
  BucketState,
  Checkpoint,
  DefaultRetention,
} from "../../../../../src/storage/checkpoint/checkpoint.ts";
import type { RetiredRow } from "../../../../../src/storage/checkpoint/rows.ts";
import type { StoredRef } from "../../../../../src/storage/commit-log/bucket/remote-segments.ts";
import type { SegmentId, SegmentRef } from "../../../../../src/storage/commit-log/segment.ts";
import { frameKinds, stampSlot } from "../../../../../src/storage/frame.ts";
import { SeededRandom } from "../../../../../src/testing/seeded-random.ts";
import { SimulatedStore } from "../../../../../src/testing/bucket/simulated-bucket.ts";
import { manualClock, settled } from "../../../storage/simulated.ts";

export const nowMs = 1e10;
export const limits = { ...bucketLimits, checkBytes: 8, readBackPauseMs: 1 };
/** The writers of the terms 1 and 2, one of a copy, and one of a former cluster. */
export const writerIds = {
  first: newWriterId("c", new SeededRandom(1)),
  second: newWriterId("c", new SeededRandom(2)),
  copy: newWriterId("c", new SeededRandom(3)),
  former: newWriterId("b", new SeededRandom(4)),
};
export const oldBase = { index: 20, term: 1, atMs: nowMs - 2000 };
export const newBase = { index: 60, term: 2, atMs: nowMs - 1000 };

function termAt(index: number): number | undefined {
  return [10, 50, 90].filter((first) => first <= index).length || undefined;
}

function frameAt(index: number, stampMs = index): Buffer {
  const frame = encodeCommand(frameKinds.bucket, [{ type: "barrier" }], stampMs);
  stampSlot(frame, index, termAt(index) ?? 1);
  return frame;
}

/** The bytes of every segment. */
export const plainBytes = encodeParts(
  [
    {
      log: 0,
      appends: [{ log: 0, count: 1, records: encodeRecords([{ value: Buffer.from("x") }]) }],
    },
  ],
  1,
);

export function entriesName(first: number, last: number, term = termAt(last) ?? 1): string {
  return journalName({ first, last, term }, new SeededRandom(1));
}

/** A sealed segment with one record. The options say who uploaded it, and at which entry. */
export function localAt(
  baseOffset: number,
  { writer = writerIds.second, index = 55, generation = 0 } = {},
): StoredRef {
  const id = { log: 0, baseOffset, generation };
  const name = withMark(segmentObjectName(id, 1, new SeededRandom(1)), { writer, index });
  const sizes = { storeBytes: plainBytes.length, indexBytes: 0, keysBytes: 0 };
  const stored = { name, ...sizes, isCompressed: false, firstMs: 0, lastMs: nowMs - 500 };
  return {
    ...id,
    endOffset: baseOffset + 1,
    bytes: plainBytes.length,
    checksum: crc32(plainBytes),
    stored,
  };
}

export function evictedAt(...given: Parameters<typeof localAt>): StoredRef {
  return { ...localAt(...given), isEvicted: true };
}

export function nameAt(...given: Parameters<typeof localAt>): string {
  return localAt(...given).stored.name;
}

export interface Given {
  readonly state?: Partial<BucketState>;
  readonly notes?: BucketNotes;
  readonly segments?: readonly SegmentRef[];
  readonly retired?: readonly RetiredRow[];
  readonly settings?: DefaultRetention;
  /** The bucket also has the objects that the state names. */
  readonly objects?: readonly string[];
}

/** The default log, as a list of its sealed segments. */
function logsOf(segments: SegmentRef[]) {
  const placeOf = ({ baseOffset, generation = 0 }: SegmentId) =>
    segments.findIndex((ref) => ref.baseOffset === baseOffset && ref.generation === generation);
  const edit = (id: SegmentId, fields: object): boolean => {
    segments[placeOf(id)] = { ...present(segments[placeOf(id)], "the log has it"), ...fields };
    return true;
  };
  const local = () => segments.filter((ref) => ref.isEvicted !== true);
  const log = { findDamage: vi.fn(), evicted: { removeFiles: vi.fn() } };
  return {
    appendedBytes: 0,
    evictedCount: 0,
    replacedCount: 0,
    removal: { hold: () => (): void => undefined },
    all: () => [0],
    at: () => log,
    has: (number: number) => number === 0,
    holds: (id: SegmentId) => placeOf(id) >= 0,
    stateOf: () => ({ segments }),
    boundsOf: () => ({ startOffset: 0 }),
    sealedFrom: (_: number, offset: number) => segments.filter((ref) => ref.baseOffset >= offset),
    localSealedOf: local,
    localBytesOf: () => local().length * plainBytes.length,
    localOffsetOf: () => segments.length - local().length,
    write: async () => undefined,
    readRaw: async () => plainBytes,
    store: (id: SegmentId, _: unknown, stored: unknown) => edit(id, { stored }),
    evict: (id: SegmentId) => edit(id, { isEvicted: true }),
    takeRetired: () => [],
  };
}

export async function startTerm(given: Given = {}) {
  const [clock, random, ending] = [manualClock(), new SeededRandom(9), new AbortController()];
  clock.advance(nowMs);
  const { retired = [], objects = [] } = given;
  const segments = [...(given.segments ?? [])];
  const logs = logsOf(segments);
  const writers = [
    { id: writerIds.first, index: 9 },
    { id: writerIds.second, index: 49 },
  ];
  const saved = {
    bases: [oldBase, newBase],
    journal: { startIndex: 15, shippedIndex: 15 },
    cleanIndex: 0,
    notes: { writers, ...given.notes },
    ...given.state,
  };
  const logTable = { settingsOf: () => ({ retentionBytes: 0, retentionMs: 0, ...given.settings }) };
  const table: BucketTable = new BucketTable(
    { ...emptyCheckpoint, bucket: saved, retired },
    { logs, table: logTable, index: (): number => replica.appliedIndex, onClean: () => undefined },
  );
  const changes: BucketChange[] = [];
  const cleaning = { unfinishedCount: 0, wipes: { index: 0 }, erasuresOf: () => new Map() };
  const lane = { take: () => undefined, run: (steps: Steps<unknown>) => finish(steps) };
  const replica = {
    appliedIndex: 99,
    logs,
    termAt,
    state: { clusterId: "c", bucket: table, logTable, cleaning },
    budget: { lane: () => lane },
    disk: { isLow: false },
    outvotedMembers: { checkSource: async (): Promise<void> => undefined },
    nowMs: () => clock.now(),
    onApplied: () => () => undefined,
    checkpoint: async (): Promise<Checkpoint | undefined> => ({
      ...emptyCheckpoint,
      clusterId: "c",
      appliedIndex: replica.appliedIndex,
      segments,
    }),
    journal: {
      uploadedIndex: 0,
      read: async (last: number) =>
        last < 10
          ? ("gone" as const)
          : { buffers: [frameAt(last)], last, term: termAt(last), bytes: 1 },
    },
    async change(_: string, wanted: BucketChange): Promise<boolean> {
      replica.appliedIndex += 1;
      changes.push(wanted);
      return table.apply(wanted, clock.now());
    },
  };
  const store = new SimulatedStore({ random });
  const bucket = store.view({ caller: "leader" });
  const shared = {
    replica: replica as unknown as Replica,
    clock,
    random,
    limits,
    logger: silentLogger,
    term: 3,
  };
  const notes = new Notes({
    ...shared,
    save: async (fields) => replica.change("", { type: "noted", notes: fields }),
  });
  await notes.addWriter();
  changes.length = 0;
  const parts = {
    ...shared,
    notes,
    access: new BucketClient({ ...shared, bucket, clusterId: () => "c" }),
    signal: ending.signal,
    leading: ending.signal,
    stalls: new Map<string, number>(),
    ownKeepMs: 1e9,
    intervalMs: 100,
    compress: undefined,
    rateLimit: { spend: async () => undefined } as unknown as BasesParts["rateLimit"],
  };
  const plant = (name: string, contents = plainBytes): void =>
    store.plant(`c/${name}`, Buffer.concat(withChecksum(name, [contents])));
  for (const base of saved.bases) {
    plant(baseName(base, 0));
    plant(baseName(base, "end"), Buffer.from('{"partCount":1}'));
  }
  for (const { name } of [...segments.flatMap((ref) => ref.stored ?? []), ...retired]) plant(name);
  for (const name of objects) plant(name, frameAt(journalRangeOf(name)?.last ?? 0));
  return {
    ...{ replica, segments, clock, store, bucket, notes, changes, ending, plant, frameAt },
    parts: { ...parts, journal: new Journal(parts), offloading: new Offloading(parts) },
    state: () => stateOf(parts),
    has: (name: string): boolean => store.bytesOf(`c/${name}`) !== undefined,
    types: () => changes.map(({ type }) => type),
    /** Lets time pass until the work has ended. */
    async wait<Result>(work: Promise<Result>): Promise<Result> {
      const ended = Promise.allSettled([work]);
      while (!(await Promise.race([ended, settled(1).then(() => false)]))) clock.advance(1000);
      return work;
    },
  };
}
