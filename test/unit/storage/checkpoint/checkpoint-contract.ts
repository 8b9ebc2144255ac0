/**
 * Contract tests for the checkpoint port. The real store and its simulated version pass the same
 * tests.
 */
import { afterEach, beforeEach, describe, expect, test } from "vitest";

import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type {
  Checkpoint,
  CheckpointStore,
  NamedLogs,
} from "../../../../src/storage/checkpoint/checkpoint.ts";
import { compareProducers } from "../../../../src/storage/checkpoint/rows.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

/** Where checkpoints are stored, and how to remove it afterwards. */
export interface CheckpointLocation {
  open(): Promise<CheckpointStore>;
  dispose(): Promise<void>;
}

/** A checkpoint with this many segments, of which the last is active. */
export function checkpointWith(segmentCount: number, appliedIndex = segmentCount): Checkpoint {
  const segments = Array.from({ length: segmentCount }, (_, at) => ({
    log: 0,
    baseOffset: at * 100,
    endOffset: at * 100 + (at === segmentCount - 1 ? appliedIndex % 100 : 100),
    bytes: 5000 + at,
    checksum: 0xf0000000 + at,
  }));
  return {
    ...emptyCheckpoint,
    appliedIndex,
    appliedTerm: 3,
    configurationIndex: 1,
    configuration: '{"voters":[],"learners":[{"name":"ä"}]}',
    endOffset: segments.at(-1)?.endOffset ?? 0,
    timestampMs: 1_700_000_000_000,
    segmentBytes: 16_384,
    clusterId: "cluster",
    segments,
  };
}

/** Named logs with these numbers. Each has three segments, and a cursor with the same number. */
export function namedWith(
  numbers: readonly number[],
): Pick<Checkpoint, "cursors"> & { named: NamedLogs } {
  const logs = numbers.map((log) => ({
    row: { log, name: `log-${log}`, retentionBytes: 5, retentionMs: 6, keys: true },
    state: {
      segments: [9, 90, 900].map((baseOffset) => {
        return { log, baseOffset, endOffset: 10 * baseOffset, bytes: 5000, checksum: 7 };
      }),
      startOffset: 12,
      endOffset: 9000,
    },
  }));
  const cursors = numbers.map((log) => {
    return { cursor: log, log, name: "reader", offset: 20, epoch: 2, holder: "me", movedMs: 9 };
  });
  const defaultRetention = { retentionMs: 8 };
  return {
    named: { nextLog: 200, position: 40_000, defaultRetention, logs, nextCursor: 300 },
    cursors,
  };
}

/** Each puts fields into one value of a checkpoint. */
const checkpointsWithFields = {
  checkpoint: (fields: object): Checkpoint => ({ ...checkpointWith(1), ...fields }),
  log(fields: object): Checkpoint {
    const { named } = namedWith([1]);
    const logs = named.logs.map(({ row, state }) => ({ row: { ...row, ...fields }, state }));
    return { ...checkpointWith(1), named: { ...named, logs } };
  },
  cursor(fields: object): Checkpoint {
    const { named, cursors } = namedWith([1]);
    return { ...checkpointWith(1), named, cursors: cursors.map((row) => ({ ...row, ...fields })) };
  },
};

/** Declares the contract tests. */
export function checkpointContract(
  name: string,
  makePlace: () => Promise<CheckpointLocation>,
): void {
  describe(`${name} as a checkpoint store`, () => {
    let place: CheckpointLocation;

    beforeEach(async () => {
      place = await makePlace();
    });

    afterEach(async () => {
      await place.dispose();
    });

    async function reopened(): Promise<Checkpoint | undefined> {
      const store = await place.open();
      const found = await store.load();
      await store.close();
      return found;
    }

    test("returns producers in order, even if some have the same offset", async () => {
      const at = (offset: number) => [{ sequence: 1, offset, count: 0, timestampMs: 9 }];
      const producers = [
        { id: "p/zed", appends: at(6) },
        { id: "p/abe", appends: at(7) },
        // The order of their bytes differs from that of their code units.
        { id: "p/\u{1f600}", appends: at(7) },
        { id: "p/\uffee", appends: at(7) },
      ].sort(compareProducers);
      const store = await place.open();
      await store.save({ ...checkpointWith(2), producers });
      await store.close();
      expect((await reopened())?.producers.map(({ id }) => id)).toEqual(
        producers.map(({ id }) => id),
      );
    });

    test("keeps exactly the producers of the last checkpoint, however they change", async () => {
      const producer = (id: string, offset: number) => ({
        id,
        appends: [{ sequence: 1, offset, count: 1, timestampMs: 9 }],
      });
      const [one, two, three] = [producer("one", 1), producer("two", 2), producer("three", 3)];
      const changed = producer("one", 4);
      let store = await place.open();
      for (const producers of [[one, two], [two], [two, three, changed], [three, changed], []]) {
        await store.save({ ...checkpointWith(2), producers });
        expect((await store.load())?.producers).toEqual(producers);
        const isReopened = producers.length === 1;
        if (!isReopened) continue;
        await store.close();
        store = await place.open();
        expect((await store.load())?.producers).toEqual(producers);
      }
      await store.save({ ...checkpointWith(2), producers: [two, three] });
      await store.close();
      expect((await reopened())?.producers).toEqual([two, three]);
    });

    test("is empty at first", async () => {
      expect(await reopened()).toBeUndefined();
    });

    test("returns the last checkpoint, at once and after it is opened again", async () => {
      const store = await place.open();
      for (const checkpoint of [checkpointWith(0), checkpointWith(1), checkpointWith(30, 77)]) {
        await store.save(checkpoint);
        expect(await store.load()).toEqual(checkpoint);
      }
      await store.close();
      expect(await reopened()).toEqual(checkpointWith(30, 77));
    });

    test("drops the segments of an older checkpoint", async () => {
      const store = await place.open();
      await store.save(checkpointWith(20));
      const few = { ...checkpointWith(20), segments: checkpointWith(20).segments.slice(12) };
      await store.save(few);
      expect(await store.load()).toEqual(few);
      await store.close();
      expect(await reopened()).toEqual(few);
    });

    test("keeps the settings of a named log that are changed while the log rests", async () => {
      const store = await place.open();
      const state = { segments: [], startOffset: 0, endOffset: 0 };
      const common = { nextLog: 2, position: 0, defaultRetention: {}, nextCursor: 1, cursors: [] };
      for (const retentionMs of [5, 0]) {
        const row = { log: 1, name: "a", retentionBytes: 0, retentionMs };
        await store.save({ ...checkpointWith(2), named: { ...common, logs: [{ row, state }] } });
      }
      await store.close();
      expect((await reopened())?.named?.logs[0]?.row.retentionMs).toBe(0);
    });

    test.each([
      ["checkpoint", { formerClusterId: "old" }, {}],
      ["checkpoint", { raftFile: 3 }, { raftFile: undefined }],
      ["log", { compact: true }, {}],
      ["log", { compact: true }, { partitions: 2 }],
      ["log", { config: { a: "1" } }, { config: { a: "2" } }],
      ["cursor", { usedMs: 0 }, {}],
    ] as const)("saves a %s that only changes from %j to %j, or back", async (kind, one, other) => {
      const make = checkpointsWithFields[kind];
      for (const [before, after] of [
        [one, other],
        [other, one],
      ] as const) {
        const store = await place.open();
        await store.save(make(before));
        await store.save(make(after));
        await store.close();
        expect(await reopened()).toEqual(make(after));
      }
    });

    test("keeps exactly the named logs and cursors of the last checkpoint, however they change", async () => {
      const logs = [1, 2, 3].map((log) =>
        [0, 100].map((startOffset) => {
          const endOffset = startOffset + 50;
          const ref = { log, baseOffset: startOffset, endOffset, bytes: 5000, checksum: 7 };
          const row = { log, name: `log-${log}`, retentionBytes: 0, retentionMs: startOffset };
          return { row, state: { segments: [ref], startOffset, endOffset } };
        }),
      );
      const cursors = [1, 2, 3].map((cursor) =>
        [0, 1].map((offset) => {
          const common = { log: 0, epoch: 0, holder: "", movedMs: 9 };
          return { ...common, cursor, name: `cursor-${cursor}`, offset };
        }),
      );
      const random = new SeededRandom(1);
      /** Each item is missing, or there in one of its states. */
      const some = <Item>(items: readonly (readonly Item[])[]): Item[] =>
        items.flatMap((states) => {
          const at = Math.floor(random.next() * (states.length + 1));
          return states.slice(at, at + 1);
        });
      const common = { nextLog: 4, position: 0, defaultRetention: {}, nextCursor: 4 };
      for (let round = 0; round < 10; round += 1) {
        const store = await place.open();
        let checkpoint = checkpointWith(2);
        for (let save = 0; save < 3; save += 1) {
          checkpoint = {
            ...checkpointWith(2),
            named: { ...common, logs: some(logs) },
            cursors: some(cursors),
          };
          await store.save(checkpoint);
        }
        await store.close();
        expect(await reopened()).toEqual(checkpoint);
      }
    });

    test("returns named logs, their segments and cursors in the order of their numbers", async () => {
      const checkpoint = { ...checkpointWith(2), ...namedWith([2, 10, 100]) };
      const store = await place.open();
      await store.save(checkpoint);
      await store.close();
      expect(await reopened()).toEqual(checkpoint);
    });

    test("keeps the records that a named log gets while its settings stay the same", async () => {
      const { named } = namedWith([1]);
      const logs = named.logs.map(({ row, state }) => {
        const segments = state.segments.map((ref) => ({ ...ref, bytes: 6000 }));
        return { row, state: { ...state, segments, startOffset: 13 } };
      });
      const store = await place.open();
      await store.save({ ...checkpointWith(2), named });
      await store.save({ ...checkpointWith(2), named: { ...named, logs } });
      await store.close();
      expect((await reopened())?.named?.logs).toEqual(logs);
    });

    test("can save a checkpoint without loading the last one", async () => {
      const store = await place.open();
      await store.save(checkpointWith(9));
      await store.close();
      const again = await place.open();
      await again.save(checkpointWith(4));
      await again.close();
      expect(await reopened()).toEqual(checkpointWith(4));
    });

    test("returns segments in the order of their offsets", async () => {
      const store = await place.open();
      const checkpoint = checkpointWith(15);
      const widely = checkpoint.segments.map((ref) => ({
        ...ref,
        baseOffset: ref.baseOffset * 10 ** 9,
      }));
      await store.save({ ...checkpoint, segments: widely });
      await store.close();
      expect((await reopened())?.segments).toEqual(widely);
    });
  });
}
