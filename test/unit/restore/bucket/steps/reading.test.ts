/** How the commands read a backup: its journal, its histories, and what it lacks. */
import { describe, expect, test } from "vitest";

import type { Entry } from "../../../../../src/raft/index.ts";
import { encodeEntries } from "../../../../../src/replica/entry-frame.ts";
import { catalogOf } from "../../../../../src/restore/bucket/backup-catalog.ts";
import type { BucketCalls } from "../../../../../src/restore/bucket/bucket-calls.ts";
import { checkedBytesMax, objectOf } from "../../../../../src/restore/bucket/bucket-calls.ts";
import { checkBucket } from "../../../../../src/restore/bucket/check-bucket.ts";
import { describeCluster } from "../../../../../src/restore/bucket/describe-cluster.ts";
import { isForeignBase, isInFork } from "../../../../../src/restore/bucket/forks.ts";
import { entriesIn, journalFromEntry } from "../../../../../src/restore/bucket/journal-reader.ts";
import { Lineage } from "../../../../../src/restore/bucket/lineage.ts";
import { journalName } from "../../../../../src/storage/bucket/objects.ts";
import { withParent } from "../../../../../src/storage/bucket/writers.ts";
import type { Parent } from "../../../../../src/storage/bucket/writers.ts";
import { DamageError } from "../../../../../src/storage/damage.ts";
import { SeededRandom } from "../../../../../src/testing/seeded-random.ts";
import {
  changeAt,
  clusterId,
  firstState,
  indexesOf,
  minuteMs,
  recordAt,
  startBackup,
} from "./backup-fixture.ts";

test("a journal gives each entry of its intact objects once, and holes for the others", async () => {
  for (let seed = 0; seed < 150; seed += 1) {
    const random = new SeededRandom(seed);
    const { journal, store, calls } = startBackup();
    const objects = Array.from({ length: 4 }, () => {
      const first = random.integer(3, 9);
      const [last, isIntact] = [first + random.integer(0, 3), random.chance(0.7)];
      const key = journal(first, last);
      if (!isIntact) store.flip(key);
      return { first, last, isIntact };
    });
    const from = random.integer(3, 8);
    const found: number[] = [];
    for await (const piece of journalFromEntry(calls, clusterId, from, () => true)) {
      const indexes =
        piece.kind === "hole"
          ? indexesOf(piece.first, piece.last).map((at) => -at)
          : piece.entries.map(({ index }) => index);
      expect(indexes).not.toEqual([]);
      found.push(...indexes);
    }
    const has = (at: number) =>
      objects.some((one) => one.isIntact && one.first <= at && at <= one.last);
    const all = indexesOf(from, Math.max(...objects.map(({ last }) => last)));
    expect(found, `seed ${seed}`).toEqual(all.map((at) => (has(at) ? at : -at)));
  }
});

test.each([[3], [3, 5], [4, 3], [3, 4, 5]])(
  "an object with other entries than its name says is damaged (%#)",
  async (...indexes) => {
    const { plant, calls } = startBackup();
    plant("a", encodeEntries(indexes.map((index) => recordAt(index))));
    await expect(
      entriesIn(calls, { ...objectOf(clusterId, "a", 1), first: 3, last: 4, term: 1 }),
    ).rejects.toThrow("don't match its name");
  },
);

describe("two histories", () => {
  test.each([{ term: 2 }, { atMs: 1 }, { key: "other" }])(
    "show in one entry with %j",
    async (fields) => {
      const { journal, calls, store } = startBackup();
      store.flip(journal(3, 9));
      journal(4, 5);
      journal(5, 7, recordAt(5, fields));
      const { forks } = await catalogOf(calls, clusterId);
      expect(indexesOf(3, 9).filter((index) => isInFork(forks, index))).toEqual([5]);
    },
  );

  test("differ from where they part to the end of the shorter one", async () => {
    const { journal, calls } = startBackup();
    journal(3, 9);
    journal(4, 6, recordAt(5, { atMs: 1 }));
    journal(7, 8);
    expect((await catalogOf(calls, clusterId)).forks).toMatchObject([{ first: 5, last: 8 }]);
  });

  const [own, other] = ["a".repeat(16), "b".repeat(16)];
  const notesOf = (...ids: string[]) => ({ writers: ids.map((id) => ({ id, index: 3 })) });
  const writerAt = (index: number, ...ids: string[]) =>
    changeAt(index, { type: "noted", notes: notesOf(...ids) });
  const state = {
    ...firstState,
    appliedIndex: 5,
    bucket: { ...firstState.bucket, notes: notesOf(other, own) },
  };
  function follow(lineage: Lineage, parent: Parent, entries: Entry[]): boolean {
    const range = { first: entries[0]?.index ?? 0, last: entries.at(-1)?.index ?? 0, term: 2 };
    return lineage.extendWith(
      { ...objectOf(clusterId, withParent("-0", parent), 1), ...range },
      entries,
    );
  }

  test.each<[string, number, string[], Entry[], number | false]>([
    ["the same parent", 1, [own, other], [recordAt(6)], 6],
    ["no parent", 0, [], [recordAt(6)], 6],
    ["another term", 2, [own], [recordAt(6)], false],
    ["another writer", 1, [other], [recordAt(6)], false],
    ["another term inside", 1, [own], [recordAt(5, { term: 2 }), recordAt(6)], false],
    ["another writer inside", 1, [own], [writerAt(5, own, other), recordAt(6)], false],
    ["the same writer inside", 2, [other], [writerAt(5, own), recordAt(6)], 6],
    ["only earlier entries", 1, [other], [recordAt(5)], 5],
    ["only later entries", 1, [own], [recordAt(7)], 5],
  ])("are told apart at an object with %s", (_, term, writers, entries, reached) => {
    const lineage = new Lineage(state);
    expect(follow(lineage, { term, writers }, entries) && lineage.index).toBe(reached);
  });

  test("are told apart by the newest term and writer", () => {
    const lineage = new Lineage(state);
    expect([
      follow(lineage, { term: 1, writers: [own] }, [writerAt(6, own, other)]),
      follow(lineage, { term: 2, writers: [other] }, [recordAt(7)]),
      follow(lineage, { term: 1, writers: [other] }, [recordAt(8)]),
      follow(lineage, { term: 2, writers: [own] }, [recordAt(8)]),
    ]).toEqual([true, true, false, false]);
  });

  test.each<[string, number, number, Entry[], boolean]>([
    ["notes its writer", 4, 5, [writerAt(4, other, own)], false],
    ["notes another", 4, 4, [writerAt(4, other)], true],
    ["notes none", 4, 5, [], true],
    ["ends before it", 4, 4, [], false],
    ["has a hole", 5, 5, [], false],
  ])("are told apart at a base whose journal %s", async (_, first, last, entries, isForeign) => {
    const { journal, calls } = startBackup(...entries);
    journal(first, last);
    expect(await isForeignBase(calls, new Map(), state)).toBe(isForeign);
  });

  test("are told apart by the only entry after a base", async () => {
    const { plant, calls, random } = startBackup();
    const name = withParent(journalName({ first: 6, last: 6, term: 1 }, random), {
      term: 1,
      writers: [other],
    });
    plant(name, encodeEntries([recordAt(6)]));
    expect(
      await isForeignBase(calls, new Map([[other, { first: 6, last: 6, term: 1 }]]), state),
    ).toBe(true);
  });
});

describe("a check", () => {
  const faultsOf = async (calls: BucketCalls, toEntry = 0) =>
    (await checkBucket(calls, clusterId, { toEntry })).faults.map(({ key }) => key);

  test.each([
    [4, 0],
    [5, 1],
  ])("excuses a hole at entry 5 only by a new start there: %i", async (startIndex, gapCount) => {
    const { base, journal, calls } = startBackup();
    await base(3);
    await base(5, { bucket: { ...firstState.bucket, journal: { startIndex, shippedIndex: 5 } } });
    journal(4, 4);
    journal(6, 7);
    expect(await checkBucket(calls, clusterId)).toMatchObject({
      gapCount,
      lastIndex: 7,
      lastMs: 7 * minuteMs,
    });
    expect(await faultsOf(calls, 7)).toHaveLength(1 - gapCount);
    expect(await faultsOf(calls, 8)).toHaveLength(2 - gapCount);
    const { spans } = await describeCluster(calls, clusterId);
    expect(spans.map(({ fromMs, toMs }) => [fromMs / minuteMs, toMs / minuteMs])).toEqual([
      [3, 4],
      [5, 7],
    ]);
  });

  test.each(["part", "end"] as const)("misses the %s of a recorded base", async (which) => {
    const { base, journal, calls, store } = startBackup();
    await base(3);
    const key = (await base(4))[which];
    store.lose(key);
    journal(4, 5, changeAt(5, { type: "based", base: { index: 4, term: 1, atMs: 0 } }));
    expect(await faultsOf(calls)).toEqual([key]);
  });

  test.each(["never", "before", "after"])(
    "needs the named object once a segment is evicted: %s",
    async (when) => {
      const { base, journal, calls, store } = startBackup();
      await base(9, { oldest: "stored" });
      const { object, segments } = await base(9, {
        oldest: when === "before" ? "evicted" : "stored",
      });
      const id = { log: 0, baseOffset: 0 };
      if (when === "after")
        journal(10, 10, changeAt(10, { type: "evict", id, name: segments[0]?.stored?.name ?? "" }));
      store.lose(object);
      expect(await faultsOf(calls)).toEqual(when === "never" ? [] : [object]);
    },
  );

  test("looks in a former cluster until its objects count as copied", async () => {
    const { base, journal, calls, store } = startBackup();
    const { object } = await base(9, {
      oldest: "evicted",
      bucket: { ...firstState.bucket, sources: ["former"] },
    });
    store.plant(object.replace(clusterId, "former"), store.read(object));
    store.lose(object);
    expect(await faultsOf(calls)).toEqual([]);
    expect(await describeCluster(calls, clusterId)).toMatchObject({
      needs: ["former"],
      missingCount: 1,
    });
    journal(10, 10, changeAt(10, { type: "copied" }));
    expect(await faultsOf(calls)).toEqual([object]);
  });

  test.each([0, checkedBytesMax, checkedBytesMax + 1])("reads all of %i bytes", async (bytes) => {
    const { plant, calls, store } = startBackup();
    const key = plant("a", [Buffer.alloc(bytes)]);
    await calls.check(objectOf(clusterId, "a", bytes + 4));
    store.flip(key, 0);
    await expect(calls.check(objectOf(clusterId, "a", bytes + 4))).rejects.toThrow(DamageError);
  });
});
