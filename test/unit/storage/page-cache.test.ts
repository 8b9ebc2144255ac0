import { expect, test } from "vitest";

import { PageCache } from "../../../src/storage/page-cache.ts";
import type { CachedPages } from "../../../src/storage/page-cache.ts";

test("drops the least recently used page of any file, and reuses a forgotten file's memory", () => {
  const cache = new PageCache(5000);
  const one: CachedPages = new Map();
  const other: CachedPages = new Map();
  const page = Buffer.alloc(2000, 1);
  cache.set(one, 0, page);
  cache.set(other, 0, page);
  expect(cache.get(one, 0)).toEqual(page);
  cache.set(one, 1, page);
  expect([one.size, other.size]).toEqual([2, 0]);
  cache.forget(one);
  for (const position of [0, 1]) cache.set(other, position, page);
  expect([one.size, other.size]).toEqual([0, 2]);
});
