/** The table's indexes of dead and blocked jobs agree with its rows, whatever changes them. */
import { expect, test } from "vitest";

import { queueDefaults } from "../../../../src/common/api/queues/settings.ts";
import { present } from "../../../../src/common/assert.ts";
import { randomInteger } from "../../../../src/common/random.ts";
import type { QueueChange } from "../../../../src/state-machine/queues/table.ts";
import { isBlocked, QueueTable } from "../../../../src/state-machine/queues/table.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { ParkedJob } from "../../../../src/storage/checkpoint/rows.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

const queue = 1;
const span = 900;
const settings = { ...queueDefaults, order: "strict" } as const;
const hashOf = (offset: number): number => (offset % 3) + 1;
const dead = (offset: number): ParkedJob => {
  return { offset, state: "dead", atMs: 5, attempts: 1, hash: hashOf(offset), error: "bad" };
};

function open(format: number, saved = emptyCheckpoint) {
  const bounds = { startOffset: 0, endOffset: 100_000 };
  const table = new QueueTable(
    saved,
    () => bounds,
    () => format,
  );
  table.apply({ type: "create", log: 1, name: "q", settings, from: 0 }, 0);
  const own = () => present(table.get(queue), "the queue exists");
  const apply = (change: QueueChange) =>
    table.apply({ rewinds: own().rewound?.count, ...change } as QueueChange, 9).count;
  const parked = () => table.capture().jobPages.flatMap((row) => row.parked);
  return { table, bounds, own, apply, parked };
}

type Scene = ReturnType<typeof open>;

function expectIndexes({ table, own, parked }: Scene): void {
  const { jobs } = own();
  const { chains } = jobs;
  const all = parked();
  const deadJobs = all.filter(({ state }) => state === "dead");
  const behind = all.filter(({ state }) => state === "behind");
  const headOf = ({ after }: ParkedJob) =>
    deadJobs.find(({ offset, chain }) => after === offset || after === chain);
  const released = behind.filter((job) => headOf(job) === undefined);
  expect(behind.filter((job) => !isBlocked(own(), job))).toEqual(released);
  expect(behind.filter((job) => (headOf(job)?.offset ?? 0) >= job.offset)).toEqual([]);
  expect(chains).toMatchObject({ jobCount: behind.length, releasedCount: released.length });
  expect(chains.released).toEqual(new Set(released.map(({ after }) => after)));
  const counts = deadJobs.map((head) => behind.filter((job) => headOf(job) === head).length);
  expect(deadJobs.map((head) => chains.countBehind(head))).toEqual(counts);
  expect(chains.firstDead(1)).toBe(deadJobs.find(({ hash }) => hash === 1)?.offset);
  const pagesOf = (some: ParkedJob[]) => [...new Set(some.map(({ offset }) => offset >> 8))];
  expect(jobs.pagesWith("behind")).toEqual(pagesOf(behind));
  expect(jobs.pagesWith("timed")).toEqual(pagesOf(all.filter(({ state }) => state === "waiting")));
  expect(jobs.deadCount).toBe(deadJobs.length);
  expect(table).toMatchObject({
    parkedCount: all.length,
    behindCount: behind.length,
    pageCount: table.capture().jobPages.filter(({ closed }) => closed.some(Boolean)).length,
  });
}

function changeAtRandom({ table, bounds, apply, parked }: Scene, random: SeededRandom): void {
  const pick = <Item>(items: Item[]) => items[randomInteger(random, items.length)];
  const offset = bounds.startOffset + randomInteger(random, span - bounds.startOffset);
  const head = pick(parked().filter(({ state }) => state === "dead"))?.offset ?? span;
  const first = parked().find(({ after = -1 }) => after >= 0 && after % 3 === offset % 3)?.offset;
  const choice = random.next();
  if (choice < 0.25) {
    const job = dead(choice < 0.15 ? (first ?? offset) : offset);
    apply({ type: "fail", queue, jobs: [[1, job]] });
  } else if (choice < 0.6) {
    const offsets = Array.from({ length: 60 }, (_, nth) => head + 3 * (1 + nth * (offset % 4)));
    const jobs = offsets.filter((one) => one < span).map((one) => [one, head] as const);
    apply({ type: "block", queue, jobs });
  } else if (choice < 0.82)
    apply({ type: choice < 0.76 ? "drop" : "run", queue, isDead: true, offsets: [head] });
  else if (choice < 0.9) apply({ type: "done", queue, offsets: [first ?? offset] });
  else if (choice < 0.93) table.trimmed(1, (bounds.startOffset += 10));
  else apply({ type: "rewind", queue, from: offset, ...(choice < 0.95 && { skip: true }) });
}

test.for([12, 13])("random changes in format %i, also across checkpoints", (format) => {
  const random = new SeededRandom(format);
  const scene = open(format);
  let hasTakenOver = false;
  for (let step = 0; step < 600; step += 1) {
    changeAtRandom(scene, random);
    expectIndexes(scene);
    hasTakenOver ||= scene.parked().some(({ chain }) => chain !== undefined);
    if (step % 10 > 0) continue;
    const text = JSON.stringify({ ...emptyCheckpoint, ...scene.table.capture() });
    expectIndexes(open(format, JSON.parse(text) as Checkpoint));
  }
  expect(hasTakenOver).toBe(format === 13);
});

test.for([
  [0, undefined, 0],
  [300, undefined, 299],
  [20_000, undefined, 19_999],
  [20_000, true, 13_333],
  [30_000, true, 20_000],
] as const)(
  "a rewind of very many blocked and released jobs to %i (skip: %s)",
  ([from, skip, count]) => {
    const scene = open(13);
    const { apply } = scene;
    apply({ type: "park", queue, jobs: [0, 1, 2, 29_997].map(dead) });
    const offsets = Array.from({ length: 29_997 }, (_, nth) => nth + 3);
    apply({ type: "block", queue, jobs: offsets.map((offset) => [offset, offset % 3]) });
    apply({ type: "drop", queue, isDead: true, offsets: [1] });
    scene.table.capture();
    apply({ type: "rewind", queue, from, ...(skip && { skip }) });
    expect(scene.table.parkedCount).toBe(count);
    expectIndexes(scene);
  },
);

test("a search for the first held job sees a dead job that was retried after an earlier search", () => {
  const { own, apply } = open(13);
  apply({ type: "park", queue, jobs: [dead(0), dead(300)] });
  apply({ type: "rewind", queue, from: 800, skip: true });
  const firstAfter = (diedByMs: number, keepsKeyed = false) =>
    own().jobs.firstKeptAfter({ diedByMs, below: span, keepsKeyed });
  expect([firstAfter(5), firstAfter(4), firstAfter(5), firstAfter(5, true)]).toEqual([
    800, 0, 800, 0,
  ]);
  firstAfter(5);
  apply({ type: "run", queue, isDead: true, offsets: [300] });
  expect(firstAfter(5)).toBe(300);
});
