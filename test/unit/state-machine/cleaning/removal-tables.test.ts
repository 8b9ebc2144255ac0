/** The tables of the bucket and of cleaning: late changes, and when an erasure is done. */
import { expect, test, vi } from "vitest";

import { BucketTable } from "../../../../src/state-machine/bucket/table.ts";
import type { BucketChange } from "../../../../src/state-machine/bucket/table.ts";
import { CleaningTable } from "../../../../src/state-machine/cleaning/table.ts";
import type { RewriteChange } from "../../../../src/state-machine/cleaning/table.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";

/** Entry 50 is being applied. Log 2 is compacted, and log 3 is gone. */
function open(given: Partial<Checkpoint> = {}) {
  const saved = { ...emptyCheckpoint, ...given };
  const logs = {
    has: (log: number) => log < 3,
    seal: vi.fn(),
    store: vi.fn(() => true),
    evict: vi.fn(() => true),
    rewrite: vi.fn(() => true),
    takeRetired: () => ["c", "a"],
  };
  const table = { settingsOf: (log: number) => ({ compact: log === 2, tombstoneMs: 5 }) };
  const parts = { logs, table, queues: { removed: vi.fn() }, index: () => 50, onClean: vi.fn() };
  const bucket = new BucketTable(saved, parts);
  return { ...parts, bucket, cleaning: new CleaningTable(saved, { ...parts, bucket }) };
}

const at = (index: number) => ({ index, atMs: 1 });
const base = (index: number) => ({ ...at(index), term: 1 });
const state = {
  address: "here",
  sources: ["there"],
  journal: { startIndex: 5, shippedIndex: 30 },
  bases: [base(10), base(20)],
  cleanIndex: 8,
  notes: { keepMs: 1, gapIndex: 2 },
};

test.each<[BucketChange, object]>([
  [{ type: "attach", address: "other" }, {}],
  [{ type: "barrier" }, {}],
  [{ type: "journal", isKept: true }, { journal: { startIndex: 50, shippedIndex: 50 } }],
  [
    { type: "journal", isKept: false },
    { journal: undefined, bases: [] },
  ],
  [{ type: "shipped", index: 29 }, {}],
  [{ type: "shipped", index: 31 }, { journal: { startIndex: 5, shippedIndex: 31 } }],
  [{ type: "based", base: base(19) }, {}],
  [{ type: "based", base: base(20) }, {}],
  [{ type: "based", base: base(21) }, { bases: [10, 20, 21].map(base) }],
  [{ type: "expired", index: 10 }, {}],
  [{ type: "expired", index: 11 }, { bases: [base(20)] }],
  [{ type: "swept", cleanIndex: 7 }, { sweptMs: 99 }],
  [
    { type: "swept", cleanIndex: 9 },
    { sweptMs: 99, cleanIndex: 9 },
  ],
  [{ type: "noted", notes: { keepMs: 3 } }, { notes: { keepMs: 3, gapIndex: 2 } }],
  [{ type: "forked" }, { isForked: true }],
  [{ type: "copied" }, { sources: undefined }],
])("%j changes only %j", (change, changed) => {
  const { bucket, onClean } = open({ bucket: state });
  bucket.apply(change, 99);
  expect(bucket.capture().bucket).toEqual({ ...state, ...changed });
  expect(onClean).toHaveBeenCalledTimes(Number("cleanIndex" in changed));
});

test.each([undefined, { bases: [], cleanIndex: 3, sources: ["there"] }])(
  "a new bucket keeps %j, and has no backup without a journal",
  (before) => {
    const { bucket } = open({ bucket: before });
    bucket.apply({ type: "attach", address: "here" }, 1);
    bucket.apply({ type: "shipped", index: 60 }, 1);
    bucket.apply({ type: "based", base: base(60) }, 1);
    expect(bucket.state).toEqual({ address: "here", bases: [], cleanIndex: 50, ...before });
  },
);

test("a change names its object, and a compacted or deleted log isn't evicted", () => {
  const { bucket, logs } = open({ bucket: state });
  const id = { log: 1, baseOffset: 0 };
  const evict = (log: number) => bucket.apply({ type: "evict", id: { ...id, log }, name: "a" }, 1);
  expect([1, 2, 3].map(evict)).toEqual([true, false, false]);
  bucket.apply({ type: "lost", id, name: "a" }, 1);
  expect(logs.evict.mock.calls).toEqual([[id, "a"]]);
  expect(logs.store.mock.calls).toEqual([[id, "a", undefined]]);
});

test("an object is retired until it's deleted", () => {
  const { bucket } = open({ bucket: state, retired: [{ name: "b", ...at(3) }] });
  bucket.retire(1);
  bucket.apply({ type: "deleted", names: ["c"] }, 2);
  expect(bucket.capture().retired).toEqual([
    { name: "a", ...at(50) },
    { name: "b", ...at(3) },
  ]);
});

const begun = { log: 1, offset: 7, ...at(5) };
const purged = { ...begun, removed: at(10), purged: at(20) };

test.each([
  [10, undefined, "pending"],
  [11, undefined, "values-removed"],
  [20, 30, "values-removed"],
  [21, undefined, "done"],
  [21, 19, "values-removed"],
  [21, 20, "done"],
])(
  "with disks wiped at %i and a bucket clean at %s, an erasure is %s",
  (index, cleanIndex, end) => {
    const bucket = cleanIndex === undefined ? undefined : { bases: [], cleanIndex };
    const { cleaning } = open({ bucket, erasures: [purged] });
    expect(cleaning.unfinishedCount).toBe(1);
    cleaning.apply({ type: "wipe" }, 1);
    cleaning.apply({ type: "wiped", index }, 1);
    cleaning.apply({ type: "wiped", index: 1 }, 1);
    expect([cleaning.stateOf(purged), cleaning.stateOf(begun)]).toEqual([end, "pending"]);
    expect(cleaning.unfinishedCount).toBe(Number(end !== "done"));
    cleaning.dropLog(1);
    expect([cleaning.unfinishedCount, cleaning.erasedLogs()]).toEqual([0, []]);
  },
);

test.each(["removed", "purged"] as const)("%s counts once, and asks for a later wipe", (type) => {
  const { cleaning } = open({ erasures: [purged], wipes: { index: 4, doneIndex: 2 } });
  for (const offset of [8, 9]) cleaning.begin(1, offset, 1);
  for (const atMs of [1, 2]) cleaning.apply({ type, log: 1, offsets: [6, 7, 8] }, atMs);
  cleaning.apply({ type: "wiped", index: 4 }, 3);
  expect(cleaning.capture()).toEqual({
    compactions: [],
    erasures: [
      purged,
      { log: 1, offset: 8, ...at(50), [type]: at(50) },
      { log: 1, offset: 9, ...at(50) },
    ],
    wipes: { index: 4, doneIndex: 4, wantedMs: 1 },
  });
  cleaning.apply({ type: "wipe" }, 4);
  expect(cleaning.wipes).toEqual({ index: 50, doneIndex: 4 });
});

test("only the oldest of the erasures that are done are forgotten", () => {
  const done = Array.from({ length: 10_000 }, (_, nth) => ({
    ...purged,
    offset: 9 + nth,
    index: 7,
  }));
  const erasures = [
    begun,
    { ...purged, offset: 8, purged: at(35) },
    ...done,
    { ...purged, log: 2 },
  ];
  const { cleaning } = open({ erasures, wipes: { index: 40, doneIndex: 30 } });
  cleaning.apply({ type: "wiped", index: 40 }, 1);
  expect([cleaning.erasedLogs(), cleaning.erasuresOf(1).size]).toEqual([[1], 10_002]);
  expect(cleaning.capture().erasures).toHaveLength(10_002);
});

const rewrite: RewriteChange = {
  type: "rewrite",
  log: 2,
  inputs: [
    [100, 0],
    [200, 0],
  ],
  runs: [1, 2],
  result: { generation: 1, bytes: 1, checksum: 1 },
  settings: { compact: true, tombstoneMs: 5 },
};

test("a rewrite for other settings, other segments or a deleted log has no effect", () => {
  const { cleaning, logs, queues } = open();
  const apply = (other: object) => cleaning.apply({ ...rewrite, purgedOffset: 9, ...other }, 1);
  const others = [
    { log: 1 },
    { log: 3, settings: {} },
    { settings: { compact: true, tombstoneMs: 4 } },
  ];
  expect(others.map(apply)).toEqual([false, false, false]);
  expect(logs.rewrite).not.toHaveBeenCalled();
  logs.rewrite.mockReturnValue(false);
  expect(apply({})).toBe(false);
  expect([queues.removed.mock.calls, cleaning.capture().compactions]).toEqual([[], []]);
});

test("each purge counts, and the purged offset never falls", () => {
  const { cleaning, queues, logs } = open();
  for (const purgedOffset of [undefined, 9, 4]) cleaning.apply({ ...rewrite, purgedOffset }, 1);
  expect(logs.rewrite).toHaveBeenCalledWith(2, { ...rewrite, index: 50 });
  expect(queues.removed.mock.calls).toEqual(
    [true, false, false].map((areJobs) => [2, { baseOffset: 100, runs: [1, 2], areJobs }]),
  );
  const passed = { log: 2, offset: 30, tombstoneOffset: 20, passes: [] };
  cleaning.apply({ type: "passed", ...passed }, 1);
  expect(open(cleaning.capture()).cleaning.compactionOf(2)).toEqual({
    ...passed,
    purgedOffset: 9,
    purgeCount: 2,
  });
  cleaning.dropLog(2);
  expect(cleaning.capture().compactions).toEqual([]);
});

test("the cached lists of erasures follow each change", () => {
  const { cleaning } = open();
  const firsts = () =>
    Object.fromEntries(Array.from(cleaning.firstsOf(1), ([name, row]) => [name, row.offset]));
  expect([firsts(), cleaning.capture().erasures]).toEqual([{}, []]);
  for (const offset of [3, 5, 7]) cleaning.begin(1, offset, 0);
  expect([firsts(), cleaning.erasuresFrom(1, 4, 1)]).toMatchObject([
    { pending: 3 },
    [{ offset: 5 }],
  ]);
  cleaning.apply({ type: "removed", log: 1, offsets: [3] }, 0);
  expect(cleaning.firstsOf(1).get("pending")).toHaveProperty("removed");
  cleaning.apply({ type: "wiped", index: 60 }, 0);
  expect(firsts()).toEqual({ "values-removed": 3, pending: 5 });
  const { erasures } = cleaning.capture();
  expect(erasures).toHaveLength(3);
  cleaning.dropLog(2);
  expect(cleaning.capture().erasures).toBe(erasures);
  cleaning.dropLog(1);
  expect([firsts(), cleaning.capture().erasures]).toEqual([{}, []]);
});
