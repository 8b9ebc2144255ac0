/**
 * Writes a backup without a cluster, so that a test decides where each object ends. From 3 on, each
 * entry appends one record, and is stamped with its index in minutes.
 */
import { crc32 } from "node:zlib";

import { expect } from "vitest";

import { encodeRecords } from "../../../../../src/common/record.ts";
import type { Entry } from "../../../../../src/raft/index.ts";
import { encodeEntries } from "../../../../../src/replica/entry-frame.ts";
import { BucketCalls } from "../../../../../src/restore/bucket/bucket-calls.ts";
import { sparesDirectory } from "../../../../../src/restore/bucket/missing-files.ts";
import { restoreFromBucket } from "../../../../../src/restore/bucket/restore-from-bucket.ts";
import type { BucketRestoreParts } from "../../../../../src/restore/bucket/restore-from-bucket.ts";
import { Replay } from "../../../../../src/restore/replay.ts";
import type { BucketChange } from "../../../../../src/state-machine/bucket/table.ts";
import { encodeCommand, encodeParts } from "../../../../../src/state-machine/command.ts";
import { BackupWriter } from "../../../../../src/storage/backup-file.ts";
import {
  baseName,
  journalName,
  segmentObjectName,
  withChecksum,
} from "../../../../../src/storage/bucket/objects.ts";
import { buildSegmentObject } from "../../../../../src/storage/bucket/segment-object.ts";
import { checkpointTexts } from "../../../../../src/storage/checkpoint/checkpoint-text.ts";
import {
  emptyCheckpoint,
  formatVersionMax,
} from "../../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../../../src/storage/checkpoint/checkpoint.ts";
import { segmentPath } from "../../../../../src/storage/commit-log/segment.ts";
import type { SegmentRef } from "../../../../../src/storage/commit-log/segment.ts";
import { readWholeFile } from "../../../../../src/storage/disk/disk.ts";
import { frameKinds, stampSlot } from "../../../../../src/storage/frame.ts";
import { readIdentity } from "../../../../../src/storage/identity.ts";
import { narrowKeys } from "../../../../../src/storage/keys/key-width.ts";
import { SeededRandom } from "../../../../../src/testing/seeded-random.ts";
import { SimulatedStore } from "../../../../../src/testing/bucket/simulated-bucket.ts";
import { SimulatedCheckpoints } from "../../../../../src/testing/simulated/checkpoints.ts";
import { manualClock, quickDisk } from "../../../storage/simulated.ts";

export const clusterId = "00000000-0000-4000-8000-00000000000c";
export const minuteMs = 60_000;
export const firstState = {
  ...emptyCheckpoint,
  clusterId,
  appliedIndex: 2,
  appliedTerm: 1,
  segmentBytes: 4096,
  format: formatVersionMax,
  floors: { epoch: 0, position: 0, queue: 0 },
  named: { nextLog: 1, nextCursor: 1, position: 0, logs: [], defaultRetention: { keys: true } },
  bucket: { bases: [], cleanIndex: 0 },
} satisfies Checkpoint;

export function recordAt(
  index: number,
  { erases = false, term = 1, atMs = index * minuteMs, key = `key-${index}`, log = 0 } = {},
): Entry {
  const records = encodeRecords([{ key, value: Buffer.alloc(erases ? 0 : 1500) }]);
  const data = encodeParts(
    [{ log, appends: [{ log, records, count: 1, ...(erases && { erases }) }] }],
    atMs,
  );
  stampSlot(data, index, term);
  return { index, term, kind: "command", data };
}

export function changeAt(index: number, ...changes: BucketChange[]): Entry {
  const data = encodeCommand(frameKinds.bucket, changes, index * minuteMs);
  stampSlot(data, index, 1);
  return { index, term: 1, kind: "command", data };
}

export function indexesOf(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
}

interface BaseOptions extends Partial<Checkpoint> {
  readonly atMs?: number;
  /** Gives the first segment an object. */
  readonly oldest?: "stored" | "evicted";
}

/** @param special They replace the usual entries at their indexes. */
export function startBackup(...special: Entry[]) {
  const [clock, random] = [manualClock(), new SeededRandom(1)];
  const store = new SimulatedStore({ random });
  const ports = { clock, random, bucket: store.view({ caller: "test" }) };
  const entryAt = (index: number, others: Entry[] = []): Entry =>
    [...others, ...special].find((entry) => entry.index === index) ?? recordAt(index);
  const plant = (name: string, contents: Buffer[]): string => {
    store.plant(`${clusterId}/${name}`, Buffer.concat(withChecksum(name, contents)));
    return `${clusterId}/${name}`;
  };
  return {
    ...ports,
    store,
    plant,
    calls: new BucketCalls(ports),
    /** @returns The object's key. */
    journal(first: number, last: number, ...others: Entry[]): string {
      const entries = indexesOf(first, last).map((index) => entryAt(index, others));
      return plant(journalName({ first, last, term: 1 }, random), encodeEntries(entries));
    },
    async base(index: number, { atMs = index * minuteMs, oldest, ...fields }: BaseOptions = {}) {
      const disk = quickDisk();
      const replay = await Replay.open({ disk, clock }, firstState);
      for (const at of indexesOf(3, index)) await replay.apply(entryAt(at));
      const state = await replay.finish().finally(async () => replay.close());
      const segments = [...state.segments];
      const bytesOf = async (ref: SegmentRef) =>
        (await readWholeFile(disk, segmentPath(ref))).subarray(0, ref.bytes);
      const [ref] = segments;
      if (oldest && ref) {
        const name = segmentObjectName(ref, 1, random);
        const { stored, buffers } = await buildSegmentObject({
          name,
          ref,
          plain: await bytesOf(ref),
          keyWidth: narrowKeys,
          compress: undefined,
          pause: async () => undefined,
        });
        plant(name, buffers.slice(0, -1));
        segments[0] = { ...ref, stored, ...(oldest === "evicted" && { isEvicted: true }) };
      }
      const checkpoint = Buffer.from(
        [...checkpointTexts({ ...state, segments, ...fields })].join(""),
      );
      const chunks: Buffer[] = [];
      const writer = new BackupWriter(
        async (bytes) => void chunks.push(bytes),
        random,
        { clusterId, startOffset: 0, takenMs: atMs },
        { kind: "cluster", checkpoint, format: state.format },
      );
      for (const one of segments)
        if (!one.stored && one.bytes > 0) await writer.addSegmentBytes(await bytesOf(one));
      await writer.finish();
      return {
        segments,
        object: `${clusterId}/${segments[0]?.stored?.name ?? ""}`,
        part: plant(baseName({ index, term: 1 }, 0), chunks),
        end: plant(baseName({ index, term: 1 }, "end"), [
          Buffer.from(JSON.stringify({ partCount: 1, atMs })),
        ]),
      };
    },
    /** Also checks that the result outlasts a power cut. */
    async restore(goal: Partial<BucketRestoreParts> = {}) {
      const disk = quickDisk();
      const openCheckpoints = async () => new SimulatedCheckpoints(disk);
      const result = await restoreFromBucket({
        ...ports,
        disk,
        clusterId,
        openCheckpoints,
        nodeName: "n",
        raftLogFileBytes: 8192,
        ...goal,
      });
      const after = disk.crash("lose-unsynced");
      let text = "";
      for (const ref of result.checkpoint.segments.filter(
        (one) => !one.isEvicted && one.bytes > 0,
      )) {
        const bytes = (await readWholeFile(after, segmentPath(ref))).subarray(0, ref.bytes);
        expect(crc32(bytes)).toBe(ref.checksum);
        text += bytes.toString("latin1");
      }
      expect(await readIdentity(after)).toMatchObject({
        clusterId: result.clusterId,
        hasCheckpoint: true,
        hasLog: true,
      });
      expect(await after.list("")).not.toContain(sparesDirectory);
      return { ...result, keys: Array.from(text.matchAll(/key-(\d)/g), ([, at]) => Number(at)) };
    },
  };
}
