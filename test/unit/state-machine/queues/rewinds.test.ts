/** What a rewind does to the table, in formats 12 and 13. */
import { expect, test } from "vitest";

import { deadJobsHoldMs, queueDefaults } from "../../../../src/common/api/queues/settings.ts";
import { present } from "../../../../src/common/assert.ts";
import type { QueueChange } from "../../../../src/state-machine/queues/table.ts";
import { QueueTable, unlimitedMs } from "../../../../src/state-machine/queues/table.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { ParkedJob } from "../../../../src/storage/checkpoint/rows.ts";

const queue = 1;
const nowMs = 1000;
const settings = { ...queueDefaults, order: "strict" } as const;

function job(offset: number, state: ParkedJob["state"], atMs = nowMs): ParkedJob {
  return { offset, state, atMs, attempts: Number(state === "retry" || state === "dead"), hash: 7 };
}

function open(format = 13) {
  const disk = { format };
  const bounds = { startOffset: 0, endOffset: 100_000 };
  const table = new QueueTable(
    emptyCheckpoint,
    () => bounds,
    () => disk.format,
  );
  table.apply({ type: "create", log: 1, name: "q", settings, from: 0 }, 0);
  const own = () => present(table.get(queue), "the queue exists");
  const apply = (change: QueueChange) =>
    table.apply({ rewinds: own().rewound?.count, ...change } as QueueChange, nowMs).count;
  const stateOf = (offset: number) =>
    own().jobs.isOpen(offset)
      ? "open"
      : (own().jobs.parked(offset)?.state ?? table.outcomeOf(own(), offset));
  const states = () => Array.from({ length: 14 }, (_, offset) => stateOf(offset)).join(" ");
  const rewind = (from: number, skip?: true) =>
    apply({ type: "rewind", queue, from, ...(skip && { skip }) });
  return { disk, table, own, apply, stateOf, states, rewind };
}

/** A job in each state. Job 10 is released, because job 9 was dropped. */
function mixed(format?: number) {
  const scene = open(format);
  const jobs = [job(2, "waiting"), job(3, "delayed"), job(4, "delayed", 1001), job(5, "retry")];
  jobs.push(job(6, "retry", 1001), job(7, "dead"), job(9, "dead"), job(12, "dead"));
  scene.apply({ type: "park", queue, jobs });
  scene.apply({ type: "done", queue, offsets: [1, 13] });
  scene.apply({ type: "block", queue, jobs: [[8, 7] as const, [10, 9] as const] });
  scene.apply({ type: "drop", queue, isDead: true, offsets: [9] });
  return scene;
}

test("a rewind leaves each earlier job as it is", () => {
  const { own, apply, states, rewind, table } = mixed();
  apply({ type: "join", queue, worker: "w", name: "host" });
  apply({ type: "note", queue, worker: "w", noted: [[0, "a"] as const, [14, "b"] as const] });
  apply({ type: "levels", queue, floors: [3, 50] });
  rewind(12);
  expect(states()).toBe(
    "open done waiting delayed delayed retry retry dead behind failed behind open open open",
  );
  expect(own()).toMatchObject({ done: 0, skipped: 0, levelFloors: [3, 12] });
  expect([...own().noted.keys()]).toEqual([0]);
  expect(own().jobs).toMatchObject({ floor: 0, closedCount: 10, parkedCount: 8, deadCount: 1 });
  expect(table.parkedCount).toBe(8);
});

test("with skip, it finishes and counts the jobs that show as waiting, and none is lost", () => {
  const { own, states, rewind } = mixed();
  rewind(12, true);
  expect(states()).toBe(
    "skipped done skipped skipped delayed skipped retry dead behind failed skipped skipped open open",
  );
  expect([own().skipped, own().rewound?.skipped, own().jobs.floor]).toEqual([6, 6, 12]);
});

test("very many skipped jobs have no outcome, and don't look done", () => {
  const { own, stateOf, rewind } = open();
  rewind(50_000, true);
  expect([own().skipped, stateOf(0), stateOf(49_999)]).toEqual([50_000, "unknown", "unknown"]);
});

test("format 12 always skips, keeps due jobs, and counts nothing", () => {
  const { own, states, rewind } = mixed(12);
  rewind(12);
  expect(states()).toBe(
    "unknown unknown unknown delayed delayed retry retry dead behind failed unknown unknown open open",
  );
  expect(own().skipped).toBe(0);
  expect(own().rewound).toEqual({ count: 1, atMs: nowMs, from: 12, earlier: [] });
});

test("a step is void only if a later rewind has covered its job, or was in format 12", () => {
  const { disk, table, rewind } = open(12);
  const faultsOf = (rewinds?: number) =>
    [5, 15, 25].map((offset) => table.faultOf({ queue, offset, attempt: 1, rewinds }) ?? "-");
  rewind(3);
  disk.format = 13;
  rewind(10);
  rewind(20);
  expect(faultsOf()).toEqual(["lease-lost", "lease-lost", "lease-lost"]);
  expect(faultsOf(1)).toEqual(["-", "lease-lost", "lease-lost"]);
  expect(faultsOf(2)).toEqual(["-", "-", "lease-lost"]);
  expect(faultsOf(3)).toEqual(["-", "-", "-"]);

  for (let from = 100; from < 200; from += 1) rewind(from);
  expect(faultsOf(1)[1]).toBe("lease-lost");
  expect(faultsOf(3)).toEqual(["-", "-", "-"]);
});

test.for([
  [deadJobsHoldMs, unlimitedMs, 1],
  [deadJobsHoldMs + 1, deadJobsHoldMs + 1, 0],
])("format 13 turns a deadMs of %i into %i", ([deadMs = 0, expected, changeCount]) => {
  const { table, own, apply } = open();
  apply({ type: "set", queue, settings: { deadMs } });
  table.capture();
  let count = 0;
  own().onChange = () => void (count += 1);
  table.keepDeadJobs();
  expect([table.capture().queues[0]?.settings.deadMs, count]).toEqual([expected, changeCount]);
});
