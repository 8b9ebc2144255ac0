/** The pages of a queue's jobs agree with a plain model, also across checkpoints. */
import { expect, test } from "vitest";

import { randomInteger } from "../../../../src/common/random.ts";
import { JobPages } from "../../../../src/state-machine/queues/job-pages.ts";
import {
  decodeCheckpoint,
  encodeCheckpoint,
} from "../../../../src/storage/checkpoint/checkpoint-text.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { JobPage } from "../../../../src/storage/queues/job-page.ts";
import type { ParkedJob } from "../../../../src/storage/checkpoint/rows.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

const span = 700;

test.each([0, 250, 2 ** 40 + 31])("random changes from offset %i on", (start) => {
  const random = new SeededRandom(start % 1000);
  const offsets = Array.from({ length: span }, (_, at) => start + at);
  const model = new Map<number, ParkedJob | "open">(offsets.map((offset) => [offset, "open"]));
  let pages = new JobPages(1, start);
  let captured = { rows: pages.capture(), text: "[]" };
  for (let step = 1; step <= 1500; step += 1) {
    const left = [...model.keys()];
    const offset = left[randomInteger(random, step % 2 === 0 ? 5 : left.length)];
    if (offset === undefined) continue;
    const choice = random.next();
    if (choice < 0.005) {
      const to = Math.min(left[0] ?? 0, offset) + randomInteger(random, 70);
      const skipped = left.filter((one) => one < to && model.delete(one));
      expect(pages.skipTo(Math.min(to, start + span))).toBe(skipped.length);
    } else if (choice < 0.4) {
      model.delete(offset);
      pages.set(offset, undefined);
    } else {
      const state = choice < 0.6 ? "dead" : "delayed";
      const job = { offset, state, atMs: step, attempts: 0, hash: 0 } as const;
      model.set(offset, job);
      pages.set(offset, job);
    }
    if (step % 20 !== 0) continue;
    expect(JSON.stringify(captured.rows)).toBe(captured.text);
    const rows = pages.capture();
    captured = { rows, text: JSON.stringify(rows) };
    const open = offsets.filter((one) => model.get(one) === "open");
    const parked = [...model.values()].filter((job) => job !== "open");
    const floor = open[0] ?? start + span;
    const loaded = new JobPages(1, pages.floor);
    for (const row of rows) loaded.load(row);
    for (const one of [pages, loaded]) {
      expect(offsets.filter((at) => one.isOpen(at))).toEqual(open);
      expect(one.pageNumbers().flatMap((page) => one.parkedIn(page))).toEqual(parked);
      expect(one).toMatchObject({
        floor,
        closedCount: start + span - floor - open.length,
        parkedCount: parked.length,
        deadCount: parked.filter(({ state }) => state === "dead").length,
        firstKept: Math.min(floor, ...model.keys()),
      });
    }
    const unused = rows.filter(({ page }) => pages.parkedIn(page).length === 0);
    expect(unused.filter(({ closed }) => !closed.some(Boolean))).toEqual([]);
    // Objects for a million delayed jobs would take too much memory.
    expect(rows.flatMap((row) => row.parked)).toHaveLength(pages.deadCount);
    if (step % 100 === 0) pages = loaded;
  }
});

function failed(offset: number): ParkedJob {
  return {
    offset,
    state: offset % 4 === 0 ? "dead" : "retry",
    atMs: 2 ** 41 + offset,
    attempts: offset % 3,
    hash: offset - 2 ** 31,
    ...(offset % 7 > 0 && { error: '"ü😀\ud800\n\\'.repeat(offset % 5) }),
    ...(offset % 2 > 0 && { level: -2 }),
    ...(offset % 3 > 0 && { attemptsMax: 9 }),
    ...(offset % 11 > 4 && { lease: `1.${offset}` }),
  };
}

test("a packed page has the JSON of a plain row, while it fills and empties", () => {
  const pages = new JobPages(1, 0);
  const parked = Array.from({ length: 100 }, (_, offset) => failed(offset));
  for (const job of parked) pages.set(job.offset, job);
  for (const { offset } of parked) {
    const row = {
      queue: 1,
      page: 0,
      closed: Array<number>(8).fill(0),
      parked: parked.slice(offset),
      delayed: [],
    };
    const captured = pages.capture();
    pages.set(offset, undefined);
    expect(JSON.stringify(captured)).toBe(JSON.stringify([row]));
  }
});

test("the count of due jobs follows changes, leases, and a time that falls back", () => {
  const pages = new JobPages(1, 0);
  for (let offset = 0; offset < 40; offset += 1) pages.set(offset, failed(offset));
  const countAt = (ms: number): number => pages.due(2 ** 41 + ms).count;
  expect([0, 1, 3, 4, 5, 99, 2].map(countAt)).toEqual([0, 1, 3, 3, 4, 30, 2]);
  expect(pages.due(2 ** 41 + 2, new Map([[1, {}]]))).toEqual({ count: 1, oldestAtMs: 2 ** 41 + 2 });
  expect(countAt(2)).toBe(2);
  pages.set(2, undefined);
  expect(countAt(2)).toBe(1);
  pages.skipTo(2);
  expect(countAt(2)).toBe(0);
});

test("a snapshot's pages are packed while it's read", () => {
  const parked = Array.from({ length: 20 }, (_, offset) => failed(offset));
  const row = { queue: 1, page: 0, closed: Array<number>(8).fill(0), parked };
  const floors = { epoch: 0, position: 0, queue: 1 };
  const read = decodeCheckpoint(encodeCheckpoint({ ...emptyCheckpoint, floors, jobPages: [row] }));
  expect(read?.jobPages[0]).toBeInstanceOf(JobPage);
  expect(JSON.stringify(read?.jobPages)).toBe(JSON.stringify([row]));
});
