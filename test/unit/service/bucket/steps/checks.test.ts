/** How a leader finds bad objects, and what it notes about each kind. */
import { describe, expect, test, vi } from "vitest";

import { FailedReads } from "../../../../../src/service/bucket/failed-reads.ts";
import { ForeignObjects } from "../../../../../src/service/bucket/foreign-objects.ts";
import { ObjectRepair } from "../../../../../src/service/bucket/object-repair.ts";
import { ReadBack } from "../../../../../src/service/bucket/read-back.ts";
import { scanBucket } from "../../../../../src/service/bucket/scan.ts";
import { readRange, verify } from "../../../../../src/service/bucket/verify-object.ts";
import { baseName } from "../../../../../src/storage/bucket/objects.ts";
import type { BucketNotes } from "../../../../../src/storage/checkpoint/checkpoint.ts";
import {
  entriesName,
  evictedAt,
  localAt,
  nameAt,
  newBase,
  nowMs,
  oldBase,
  startTerm,
  writerIds,
} from "./term-fixture.ts";
import type { Given } from "./term-fixture.ts";

const name = nameAt(0);
const retired = [{ name, index: 70, atMs: 0 }];

async function start(given: Given = {}) {
  const term = await startTerm(given);
  const objectRepair = new ObjectRepair(term.parts);
  const found = () => ({ ...term.notes.now, writers: undefined });
  return { ...term, objectRepair, found, readBack: new ReadBack({ ...term.parts, objectRepair }) };
}

test.each([0, 7, 8, 9, 16])("any flip or cut in an object with %i bytes is found", async (size) => {
  const { parts, plant, store } = await start();
  const object = { name, bytes: size + 4 };
  for (let at = 0; at < object.bytes; at += 1) {
    plant(name, Buffer.alloc(size));
    expect(await verify(parts, object)).toBe("intact");
    store.flip(`c/${name}`, at);
    expect(await verify(parts, object)).toBe("damaged");
    store.plant(`c/${name}`, Buffer.alloc(at));
    expect(await verify(parts, { name, bytes: at })).toBe("damaged");
    expect(await readRange(parts, name, { position: 0, bytes: at + 1 })).toBe("damaged");
  }
});

test.each([
  [3, "intact"],
  [4, "unreadable"],
])("after %i failed reads, an object is %s", async (count, verdict) => {
  const { parts, plant, store, wait } = await start();
  plant(name, Buffer.alloc(1));
  let left = count;
  store.onRequest = ({ keys }) => (keys[0] === `c/${name}` && (left -= 1) >= 0 ? "down" : "ok");
  expect(await wait(verify(parts, { name, bytes: 5 }))).toBe(verdict);
  store.onRequest = () => "down";
  await expect(wait(verify(parts, { name, bytes: 5 }))).rejects.toThrow("down");
});

test.each<[string, string, Given, BucketNotes]>([
  ["expired journal", entriesName(11, 20), {}, {}],
  ["journal", entriesName(11, 21), {}, { gapIndex: 21 }],
  ["journal before a gap", entriesName(11, 21), { notes: { gapIndex: 30 } }, { gapIndex: 30 }],
  ["a base", baseName(newBase, 0), {}, { gapIndex: 61 }],
  ["a local segment", name, { segments: [localAt(0)] }, { replacedIndex: 101 }],
  ["an evicted segment", name, { segments: [evictedAt(0)] }, { damaged: [name] }],
  [
    "a second one",
    name,
    { segments: [evictedAt(0), evictedAt(1)], notes: { damaged: [nameAt(1)] } },
    { damaged: [nameAt(1), name] },
  ],
  [
    "one after a trim",
    nameAt(1),
    { segments: [evictedAt(1)], retired, notes: { damaged: [name] } },
    { damaged: [nameAt(1)], gapIndex: 70 },
  ],
  ["a retired object", name, { retired }, { gapIndex: 70 }],
  [
    "a replaced object",
    name,
    { retired, segments: [localAt(0, { index: 71 })] },
    { replacedIndex: 70 },
  ],
  ["an orphan", name, {}, {}],
])("damage in %s is noted as far as it matters", async (_, object, given, noted) => {
  for (const verdict of ["damaged", "unreadable"] as const) {
    const { objectRepair, found } = await start(given);
    await objectRepair.judge(object, verdict);
    expect(found()).toEqual(noted);
  }
});

test.each<[string, string, Given, BucketNotes]>([
  ["a base", baseName(newBase, 0), {}, { gapIndex: 61 }],
  ["entries", "", { objects: [entriesName(22, 30), entriesName(41, 80)] }, { gapIndex: 40 }],
  ["a retired object", name, { retired }, { gapIndex: 70 }],
  ["an evicted segment", name, { segments: [evictedAt(0)] }, { missing: [name] }],
  ["an inherited one", name, { segments: [evictedAt(0)], state: { sources: ["b"] } }, {}],
  [
    "a local one",
    name,
    { segments: [localAt(0)], state: { sources: ["b"] } },
    { replacedIndex: 102 },
  ],
])("a listing without %s is noted as far as it matters", async (_, object, given, noted) => {
  const { objectRepair, found, store, parts } = await start({
    objects: [entriesName(21, 80)],
    ...given,
  });
  parts.journal.index = 80;
  store.lose(`c/${object}`);
  await objectRepair.afterScan(await scanBucket(parts));
  expect(found()).toEqual({ missing: [], ...noted });
});

test("an object that was put back or has left its log no longer counts as lost", async () => {
  const damaged = [name, nameAt(1), nameAt(2)];
  const { objectRepair, found, store, parts } = await start({
    retired,
    segments: [evictedAt(1), evictedAt(2)],
    notes: { damaged },
  });
  expect(objectRepair.lost).toEqual(damaged.slice(1));
  store.flip(`c/${nameAt(2)}`);
  await objectRepair.afterScan(await scanBucket(parts));
  await objectRepair.round();
  expect(found()).toMatchObject({ damaged: [nameAt(2)], gapIndex: 70 });
});

test("a suspect is still checked after an outage", async () => {
  const { objectRepair, store } = await start({ segments: [evictedAt(0), evictedAt(1)] });
  store.flip(`c/${name}`);
  objectRepair.suspect([name, nameAt(1)]);
  store.faults.set("*", "down");
  await expect(objectRepair.round()).rejects.toThrow("down");
  store.faults.clear();
  await objectRepair.round();
  expect(objectRepair.lost).toEqual([name]);
});

test("a failed read makes a suspect only if the same range fails again", async () => {
  const reads = new FailedReads();
  for (const one of "abc") reads.failed(one, { position: 5, bytes: 1 });
  reads.succeeded("a", { position: 5, bytes: 1 });
  reads.succeeded("c", { position: 0, bytes: 1 });
  const get = vi.fn().mockRejectedValue(new Error("down")).mockResolvedValueOnce("");
  for (let count = 0; count < 3; count += 1) await reads.retry(get);
  expect([reads.take(), reads.take()]).toEqual([["c"], []]);
});

test("foreign objects are remembered, with the furthest entry that they reach", async () => {
  const objects = [entriesName(21, 45, 2), entriesName(22, 30, 2)];
  const { parts, notes } = await start({ objects });
  const strangers = new ForeignObjects(parts);
  await strangers.note(await scanBucket(parts));
  expect(notes.now.strangers).toEqual({ count: 2, names: objects, isForeign: true });
  expect([strangers.foreignIndex, notes.originOf(objects[0] ?? "")]).toEqual([45, "foreign"]);
});

describe("a read-back", () => {
  const reading = { beganMs: 7, index: 60, fromIndex: 20, after: "" };
  async function readAll({ readBack, wait }: Awaited<ReturnType<typeof start>>): Promise<void> {
    for (let hasMore = true; hasMore;) hasMore = await wait(readBack.step());
  }

  test("reads exactly what restores between its two entries need", async () => {
    const needed = [entriesName(11, 21), entriesName(60, 70)];
    const term = await start({
      notes: { reading },
      objects: [
        ...needed,
        entriesName(11, 20),
        entriesName(61, 70),
        baseName({ index: 60, term: 1 }, 0),
      ],
      retired: [20, 21].map((index) => ({ name: nameAt(index), index, atMs: 0 })),
      segments: [
        localAt(0, { index: 60 }),
        localAt(1, { index: 61 }),
        localAt(2, { writer: writerIds.former, index: 99 }),
      ],
    });
    const judge = vi.spyOn(term.objectRepair, "judge");
    await readAll(term);
    expect(judge.mock.calls.map(([object]) => object)).toEqual([
      ...[oldBase, newBase].flatMap((base) => [baseName(base, 0), baseName(base, "end")]),
      ...needed,
      nameAt(0, { index: 60 }),
      nameAt(2, { writer: writerIds.former, index: 99 }),
      nameAt(21),
    ]);
  });

  test("misses the last part of a base, and waits for a new base", async () => {
    const term = await start({ notes: { reading } });
    term.plant(baseName(newBase, "end"), Buffer.from('{"partCount":2}'));
    await readAll(term);
    expect(term.found()).toEqual({ reading, gapIndex: 61 });
  });

  test.each<[BucketNotes, number | undefined]>([
    [{ gapIndex: 20, replacedIndex: 20 }, 7],
    [{ gapIndex: 21 }, undefined],
    [{ replacedIndex: 21 }, undefined],
    [{ missing: [name] }, undefined],
    [{ strangers: { count: 1, names: [], isForeign: true } }, undefined],
  ])("that ends with %j calls the backup whole as of %s", async (notes, wholeMs) => {
    const term = await start({
      segments: [evictedAt(0)],
      notes: { ...notes, reading: { ...reading, index: 20, after: "z" } },
    });
    await readAll(term);
    expect(term.found()).toEqual({
      ...notes,
      reading: null,
      read: { beganMs: 7, index: 20 },
      wholeMs,
    });
  });

  test.each([
    [30, 30],
    [70, 60],
  ])("after one up to entry %i starts at %i", async (index, fromIndex) => {
    const { readBack, parts, notes } = await start({ notes: { read: { beganMs: 0, index } } });
    for (let count = 0; count < 2; count += 1) await readBack.afterScan(await scanBucket(parts));
    expect(notes.now.reading).toEqual({ beganMs: nowMs, index: 100, fromIndex, after: "" });
  });
});
