/** The dashboard's search on pages that are hard to get from a real node. */
import { expect, test } from "vitest";

import type { RecordFilter } from "../../../src/dashboard/data/record-text.ts";
import { RecordSearch } from "../../../src/dashboard/data/search.ts";

const sizes = { startOffset: 0, endOffset: 30_000, bytes: 0, retentionBytes: 0, retentionMs: 0 };
const log = { name: "t", id: 1, ...sizes };
const criteria = { contains: "a", key: "", since: "", until: "" };
const { signal } = new AbortController();
const timestamp = "2026-01-31T12:00:00.000Z";

/** A page of 5000 records that all match. */
function pageFrom(place: string | number | undefined, startOffset = 0): string {
  const from = typeof place === "number" ? place : startOffset;
  const messages = Array.from({ length: 5000 }, (_, at) => ({
    offset: from + at,
    message: "a",
    timestamp,
  }));
  return JSON.stringify({ messages, from, next: from + 5000, to: log.endOffset });
}

test("rests when it is full, and goes on with the next record once it is emptied", async () => {
  const search = new RecordSearch([log], criteria, async (_, { from }) => pageFrom(from));
  await search.run(signal, () => undefined);
  expect([search.isFull, search.isDone, search.searched, search.total]).toEqual([
    true,
    false,
    10_000,
    30_000,
  ]);
  search.dropMatches();
  await search.run(signal, () => undefined);
  expect([search.matches[0]?.record.offset, search.matchCount]).toEqual([10_000, 20_000]);
});

test("goes on at the start of the log if retention overtakes it", async () => {
  let startOffset = 0;
  const search = new RecordSearch([log], criteria, async (_, { from }) => {
    if (from === 5000) throw Object.assign(new Error("Trimmed."), { code: "offset-trimmed" });
    return pageFrom(from, startOffset);
  });
  await search.run(signal, () => (startOffset = 25_000));
  expect([search.isDone, search.total]).toEqual([true, 10_000]);
});

test("never takes an unfiltered page for matches", async () => {
  const page = JSON.stringify({ messages: [{ offset: 0, message: "b", timestamp }], next: 1 });
  const search = new RecordSearch([log], criteria, async () => page);
  await expect(search.run(signal, () => undefined)).rejects.toThrow("progress");
  expect(search.matches).toEqual([]);
});

test("writes each match on one line, as the node sent it", async () => {
  const record = `{"offset":0,"message":{"a":[1.0,{"b":"}\\"{"}]},"timestamp":"${timestamp}"}`;
  const page = `{"messages":[${record.replace("1.0,", "1.0,\n")}],"from":0,"next":1,"to":1}`;
  const search = new RecordSearch([log], criteria, async () => page);
  await search.run(signal, () => undefined);
  expect(search.lines()).toEqual([`${record.replace("1.0,", "1.0, ")}\n`]);
});

test("drops erased matches, and reads only around them, and only after an erasure", async () => {
  let offsets = [1, 2, 20_000];
  const asked: unknown[] = [];
  const read = async (_: unknown, range: Readonly<Record<string, string | number>>) => {
    const [from, to] = [Number(range["from"]) || 0, Number(range["to"]) || log.endOffset];
    asked.push([from, to]);
    const messages = offsets
      .filter((offset) => offset >= from && offset < to)
      .map((offset) => ({ offset, keyBytes: "/w==", message: "a", timestamp }));
    // A page has room for one record.
    const next = messages[1]?.offset ?? to;
    return JSON.stringify({ messages: messages.slice(0, 1), from, next, to });
  };
  const none = async (): Promise<RecordFilter> => (records) => records;
  const search = new RecordSearch([log], criteria, read);
  await search.run(signal, () => undefined);
  asked.length = 0;
  await search.dropErased(async () => log, read, none);
  expect(asked).toEqual([]);
  await search.dropErased(async () => ({ ...log, erasing: 1 }), read, none);
  expect(search.matchCount).toBe(3);
  asked.length = 0;
  offsets = [2, 20_000];
  await search.dropErased(async () => ({ ...log, erasing: 1 }), read, none);
  expect(asked.flat()).toEqual([1, 3, 20_000, 20_001]);
  expect([search.matchCount, search.lines().length]).toEqual([2, 2]);
  // This erasure has begun and ended between two checks.
  offsets = [2];
  await search.dropErased(async () => ({ ...log, purgeCount: 1 }), read, none);
  expect(search.matches.map(({ record }) => record.offset)).toEqual([2]);
  asked.length = 0;
  await search.dropErased(async () => ({ ...log, purgeCount: 1 }), read, none);
  expect(asked).toEqual([]);
});
