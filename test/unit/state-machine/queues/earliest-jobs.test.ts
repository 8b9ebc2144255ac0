/** What a new leader needs to know of a page of parked jobs. */
import { expect, test } from "vitest";

import { JobPages } from "../../../../src/state-machine/queues/job-pages.ts";

test.each([0, 2 ** 31 - 1, -(2 ** 31)])("finds each level's earliest job with hash %i", (hash) => {
  const jobs = [
    { level: 0, atMs: 7 },
    { level: 0, atMs: 5 },
    { level: -1, atMs: 8 },
    { level: 1, atMs: 6 },
    { level: 1, atMs: 9 },
  ];
  const delayed = jobs.flatMap(({ level, atMs }, at) => [at, atMs, hash + level * 2 ** 32]);
  const parked = [{ offset: 9, state: "retry", atMs: 99, attempts: 1, hash } as const];
  const pages = new JobPages(1, 0);
  pages.load({ queue: 1, page: 0, closed: [], parked, delayed });
  expect(pages.earliestIn(0).map(({ offset }) => offset)).toEqual([9, 1, 2, 3]);
});
