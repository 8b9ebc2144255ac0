/** What each change does to a job in each state, and what a checkpoint keeps of a queue. */
import { expect, test, vi } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import {
  QueueTable,
  queueCountMax,
  workerCountMax,
} from "../../../../src/state-machine/queues/table.ts";
import type { QueueChange } from "../../../../src/state-machine/queues/table.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { ParkedJob } from "../../../../src/storage/checkpoint/rows.ts";

const settings = {
  attempts: 3,
  backoffMs: 1,
  backoffMsMax: 1,
  leaseMs: 50,
  deadMs: 0,
  order: "key",
  paused: false,
} as const;
const create = { type: "create", log: 1, name: "q", settings, from: 0 } as const;
const queue = 1;
const nowMs = 77;
const offsets = [10, 11, 12, 13, 14, 15];

function job(offset: number, state: ParkedJob["state"], attempts = 0): ParkedJob {
  return { offset, state, attempts, atMs: 100 + offset, hash: -5, level: 2 };
}

/** The logs 1 and 2 have the offsets 10 to 19. */
function open(saved = emptyCheckpoint, keepsOutcomes = true) {
  const bounds = { startOffset: 10, endOffset: 20 };
  const table = new QueueTable(
    saved,
    (log) => (log < 3 ? bounds : undefined),
    () => (keepsOutcomes ? 13 : 4),
  );
  const own = () => present(table.get(queue), "the queue exists");
  const apply = (change: QueueChange) => table.apply(change, nowMs).count;
  const stateOf = (offset: number) =>
    own().jobs.isOpen(offset)
      ? "open"
      : (own().jobs.parked(offset)?.state ?? table.outcomeOf(own(), offset));
  const save = (): Checkpoint => {
    const floors = { epoch: 0, position: 0, ...table.floors() };
    return JSON.parse(JSON.stringify({ ...saved, ...table.capture(), floors })) as Checkpoint;
  };
  const join = (worker: string) => apply({ type: "join", queue, worker, name: "host" });
  return { table, own, apply, save, join, stateOf, states: () => offsets.map(stateOf).join(" ") };
}

/** The jobs are open, waiting, delayed, retry, dead and done. */
function mixed(keepsOutcomes = true) {
  const scene = open(emptyCheckpoint, keepsOutcomes);
  const jobs = [job(11, "waiting"), job(12, "delayed"), job(13, "retry", 1), job(14, "dead", 1)];
  scene.apply(create);
  scene.apply({ type: "park", queue, jobs });
  scene.apply({ type: "done", queue, offsets: [15] });
  return scene;
}

function failing(attempt: number): QueueChange {
  return { type: "fail", queue, jobs: offsets.map((at) => [attempt, job(at, "dead", attempt)]) };
}

const all = { queue, offsets };

test.each<[string, QueueChange, number]>([
  ["done done done done dead done", { type: "done", ...all }, 4],
  ["cancelled cancelled cancelled cancelled failed done", { type: "cancel", ...all }, 5],
  [
    "skipped skipped skipped skipped failed done",
    { type: "cancel", outcome: "skipped", ...all },
    5,
  ],
  ["open cancelled cancelled cancelled dead done", { type: "drop", isDead: false, ...all }, 3],
  ["open waiting delayed retry failed done", { type: "drop", isDead: true, ...all }, 1],
  ["open waiting waiting retry dead done", { type: "run", isDead: false, ...all }, 3],
  ["open waiting delayed retry waiting done", { type: "run", isDead: true, ...all }, 1],
  [
    "delayed waiting delayed retry dead done",
    { type: "park", queue, jobs: offsets.map((at) => job(at, "delayed")) },
    1,
  ],
  ["dead dead dead retry dead done", failing(1), 3],
  ["open waiting delayed dead dead done", failing(2), 1],
  ["open waiting delayed retry dead done", failing(3), 0],
])("change %# leaves the jobs %s, even if it's repeated", (states, change, count) => {
  const scene = mixed();
  const onChange = (scene.own().onChange = vi.fn());
  expect(scene.apply(change)).toBe(count);
  expect(onChange.mock.calls).toEqual(
    Array(count).fill([expect.any(Number), change.type === "cancel"]),
  );
  const restarted = open(scene.save());
  restarted.apply(change);
  expect(restarted.save()).toEqual(scene.save());
  for (const one of [scene, restarted]) {
    const { done, jobs } = one.own();
    expect([one.states(), done]).toEqual([states, states.split("done").length - 1]);
    expect(one.table).toMatchObject({ parkedCount: jobs.parkedCount, pageCount: jobs.pageCount });
  }
});

test("a job that is run keeps its key and level, and only a retry keeps its attempts", () => {
  const { apply, own } = mixed();
  for (const isDead of [false, true]) apply({ type: "run", isDead, ...all });
  for (const one of [job(12, "waiting"), job(13, "retry", 1), job(14, "waiting")])
    expect(own().jobs.parked(one.offset)).toEqual({ ...one, atMs: nowMs });
});

test.each([
  [0, [11]],
  [111, [11]],
  [112, [11, 12]],
  [113, [11, 12, 13]],
  [999, [11, 12, 13]],
])("at %i ms, the jobs %j are due", (atMs, due) => {
  const { jobs } = mixed().own();
  const found = jobs.select({ from: 0, to: 256 }, { state: "waiting" }, atMs);
  expect(found.filter((offset) => !jobs.isOpen(offset))).toEqual(due);
  expect(jobs.due(atMs).count).toBe(due.length);
});

test("a list of parked jobs starts at its offset, and has its pages in order", () => {
  const { apply, own } = mixed();
  apply({ type: "park", queue, jobs: [job(600, "dead"), job(300, "dead")] });
  const found = [14, 256, 512].flatMap((from) =>
    own().jobs.select({ from, to: (from | 255) + 1 }, { state: "any" }, 0),
  );
  expect(found.filter((offset) => !own().jobs.isOpen(offset))).toEqual([14, 300, 600]);
  expect(
    own()
      .jobs.capture()
      .map(({ page }) => page),
  ).toEqual([0, 1, 2]);
});

test.each<[QueueChange, number[]]>([
  [{ type: "unnote", queue, noted: [[10, "old"]] }, [10, 11]],
  [{ type: "unnote", queue, noted: [[10, "new"]] }, [11]],
  [{ type: "leave", queue, worker: "a" }, [10]],
  [{ type: "leave", queue, worker: "b" }, [11]],
  [{ type: "done", queue, offsets: [11] }, [10]],
  [{ type: "fail", queue, jobs: [[1, job(10, "retry", 1)]] }, [11]],
  [{ type: "note", queue, worker: "stranger", noted: [[12, "new"]] }, [10, 11]],
])("after %j, the jobs %j are noted", (change, left) => {
  const { apply, join, own, save } = mixed();
  for (const worker of ["b", "a"]) join(worker);
  apply({
    type: "note",
    queue,
    worker: "a",
    noted: [
      [10, "old"],
      [11, "old"],
    ],
  });
  apply({ type: "note", queue, worker: "b", noted: [[10, "new"]] });
  const restarted = open(save());
  apply(change);
  restarted.apply(change);
  expect([...own().noted.keys()]).toEqual(left);
  expect(restarted.own().noted).toEqual(own().noted);
  expect(restarted.save()).toEqual(save());
});

test("a worker's row has the longest lease that it may hold", () => {
  const { apply, join, save, own } = mixed();
  join("b");
  for (const leaseMs of [90, 20]) apply({ type: "set", queue, settings: { leaseMs } });
  for (const worker of ["a", "b"]) join(worker);
  expect(save().workers.map(({ leaseMs }) => leaseMs)).toEqual([20, 90]);
  expect(own().settings).toEqual({ ...settings, leaseMs: 20 });
});

test("queues and workers end at their limits, but a known worker can join again", () => {
  const { apply, join, table, own } = mixed();
  for (let nth = 0; nth <= workerCountMax; nth += 1) join(`${nth}`);
  for (let nth = 0; nth < queueCountMax; nth += 1) apply({ ...create, name: `${nth}` });
  expect([table.size, own().workers.size, join("0")]).toEqual([queueCountMax, workerCountMax, 1]);
});

test("a queue starts within its log, once, and never with a used number", () => {
  const { apply, table, save } = mixed();
  for (const from of [15, 21]) apply({ ...create, name: `${from}`, from });
  expect([apply(create), apply({ ...create, log: 3 })]).toEqual([0, 0]);
  expect(save().queues.map(({ floor, first }) => [floor, first])).toEqual([
    [10, 10],
    [15, 15],
    [20, 20],
  ]);
  expect([table.firstKept(1), table.firstKept(2)]).toEqual([10, Infinity]);
  apply({ type: "delete", queue });
  expect([table.firstKept(1), table.countOf(1), table.parkedCount]).toEqual([15, 2, 0]);
  expect(table.faultOf({ queue, offset: 10, attempt: 1 })).toBe("unknown-queue");
  table.dropLog(1);
  expect(table.size).toBe(0);
  expect(open(save()).table.apply(create, 0).queue).toBe(4);
});

test.each<[number | "latest", QueueChange[], number]>([
  [0, [], 10],
  [15, [], 15],
  ["latest", [], 20],
  [15, [{ type: "join", queue, worker: "a", name: "" }], 10],
  [15, [{ type: "set", queue, settings: {} }], 10],
  [15, [{ type: "adopt", queue, settings: {}, from: 12 }], 12],
])("a provisional queue that adopts %s after %j starts at %i", (from, before, first) => {
  const scene = open();
  for (const change of [{ ...create, isProvisional: true }, ...before]) scene.apply(change);
  const { apply, own, stateOf } = open(scene.save());
  apply({ type: "adopt", queue, settings: { paused: true }, from });
  expect(own()).toMatchObject({ first, settings: { paused: before.length === 0 } });
  expect([first - 1, first].map(stateOf)).toEqual(["skipped", "open"]);
});

test.each([true, false])("a rewrite ends exactly its unfinished jobs (counted: %s)", (areJobs) => {
  const { table, apply, save } = mixed();
  apply({ type: "done", queue, offsets: [10] });
  expect(table.firstKept(1)).toBe(11);
  table.removed(2, { baseOffset: 10, runs: [0, 9], areJobs });
  table.removed(1, { baseOffset: 8, runs: [1, 3, 2, 3], areJobs });
  table.removed(1, { baseOffset: 18, runs: [0, 1], areJobs });
  const { states, stateOf, own } = open(save());
  expect(states()).toBe("done skipped delayed retry failed done");
  expect([16, 17, 18, 19].map(stateOf)).toEqual(["skipped", "open", "skipped", "open"]);
  expect([own().skipped, own().erased]).toEqual(areJobs ? [4, 4] : [0, undefined]);
});

test("trimmed jobs don't pass for done", () => {
  const { table, states, own } = mixed();
  const onChange = (own().onChange = vi.fn());
  table.trimmed(1, 13);
  expect(states()).toBe("unknown unknown unknown retry dead done");
  expect([own().skipped, table.parkedCount, onChange.mock.calls.length]).toEqual([3, 2, 1]);
});

test("jobs that have ended in an older format don't pass for done", () => {
  const old = mixed(false);
  old.apply({ type: "cancel", queue, offsets: [16] });
  const { apply, stateOf } = open(old.save());
  expect(stateOf(16)).toBe("unknown");
  apply({ type: "done", queue, offsets: [17] });
  expect([16, 17].map(stateOf)).toEqual(["unknown", "done"]);
});

test("a job whose outcome another queue has pushed out doesn't pass for done", () => {
  const { apply, table, stateOf } = mixed();
  apply({ type: "cancel", queue, offsets: [14, 10] });
  apply({ ...create, log: 2 });
  table.removed(2, { baseOffset: 10, runs: [0, 100_247], areJobs: true });
  expect(stateOf(14)).toBe("failed");
  apply({ type: "cancel", queue, offsets: [16] });
  expect([14, 15, 16].map(stateOf)).toEqual(["unknown", "done", "cancelled"]);
  const outcomes = table.capture().outcomes.slice(0, 2);
  expect(outcomes.map(({ page }) => page)).toEqual([1, 2]);
  expect(open({ ...emptyCheckpoint, outcomes }).save().outcomes).toEqual(outcomes);
});

test("a checkpoint has all fields", () => {
  const { apply, save, table, join } = mixed();
  const earlier = [{ atMs: 1, count: 2 }];
  join("a");
  apply({ type: "note", queue, worker: "a", noted: [[10, "lease"]] });
  apply({ type: "reserve", queue, count: 1, earlier });
  apply({ type: "levels", queue, floors: [12] });
  apply({ type: "set", queue, settings: { priorities: true } });
  apply({ type: "cancel", queue, offsets: [16] });
  const { outcomes } = table.capture();
  apply({ type: "cancel", queue, offsets: [17] });
  expect(outcomes[0]?.jobs).toHaveLength(1);
  const row = { queue, log: 1, name: "q", floor: 10, done: 1, skipped: 0, reserved: 1, earlier };
  expect(open(save()).save().queues).toMatchObject([{ ...row, levelFloors: [12] }]);
});

test("a queue that was created with options adopts no others", () => {
  expect(mixed().apply({ type: "adopt", queue, settings: {}, from: "latest" })).toBe(0);
});

test("a captured page never changes, and an empty one goes", () => {
  const { table, apply } = mixed();
  const rows = table.capture();
  const copy = structuredClone(rows);
  apply({ type: "done", ...all });
  table.trimmed(1, 15);
  expect([rows, table.capture().jobPages]).toEqual([copy, []]);
});

test("a change of a queue that is gone has no effect", () => {
  expect(mixed().table.apply({ type: "done", queue: 2, offsets }, 1)).toEqual({ count: 0 });
});

test("errors are cut short only beyond 50 000 parked jobs", () => {
  const { table, apply, own } = mixed();
  const jobs = [16, 17].map((offset) => ({ ...job(offset, "dead"), error: "x".repeat(101) }));
  table.parkedCount = 50_000;
  own().jobs.parkedCount = 10_000;
  apply({ type: "park", queue, jobs });
  expect([16, 17].map((at) => own().jobs.parked(at))).toEqual([
    jobs[0],
    { ...jobs[1], error: "x".repeat(100) },
  ]);
});

test("a queue with few parked jobs keeps its errors, however many the others have", () => {
  const { table, apply, own } = mixed();
  const long = { ...job(16, "dead"), error: "x".repeat(101) };
  table.parkedCount = 1_000_000;
  apply({ type: "park", queue, jobs: [long] });
  expect(own().jobs.parked(16)).toEqual(long);
});

test("a capture reuses the rows of unchanged queues, and misses no change", () => {
  const steps: ((table: QueueTable) => unknown)[] = [
    (table) => table.apply({ ...create, log: 2 }, 0),
    (table) => table.apply({ type: "join", queue, worker: "w", name: "host" }, 0),
    (table) => table.step({ queue, offset: 16, attempt: 1 }),
    (table) => table.removed(1, { baseOffset: 10, runs: [3, 1], areJobs: true }),
    (table) => table.trimmed(1, 12),
    (table) => table.dropLog(1),
  ];
  const { table } = mixed();
  for (const [at, step] of steps.entries()) {
    const before = table.capture();
    expect(table.capture()).toBe(before);
    step(table);
    const uncaptured = mixed().table;
    for (const earlier of steps.slice(0, at + 1)) earlier(uncaptured);
    expect(table.capture()).toEqual(uncaptured.capture());
    expect(table.capture().queues.at(-1) === before.queues.at(-1)).toBe(at > 0);
  }
});

test("a capture shows that another queue has pushed out a queue's outcomes", () => {
  const table = new QueueTable(
    emptyCheckpoint,
    () => ({ startOffset: 0, endOffset: 1e6 }),
    () => 13,
  );
  for (const log of [1, 2]) table.apply({ ...create, log, from: 0 }, 0);
  table.apply({ type: "cancel", queue: 1, offsets: [0] }, 0);
  expect(table.capture().queues[0]?.knownFrom).toBe(0);
  const offsets = Array.from({ length: 100_250 }, (_, offset) => offset);
  table.apply({ type: "cancel", queue: 2, offsets }, 0);
  expect(table.capture().queues[0]?.knownFrom).toBe(1);
});
