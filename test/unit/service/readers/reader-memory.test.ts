/** Readers share a limited amount of memory. */
import { expect, test } from "vitest";

import type { ReadOptions } from "../../../../src/service/api.ts";
import { ReaderMemory } from "../../../../src/service/readers/reader-memory.ts";
import { manualClock, settled } from "../../storage/simulated.ts";

const mebibyte = 2 ** 20;

/** Has room for two readers of large records. */
function stage(endOffset = 100) {
  const clock = manualClock();
  const memory = new ReaderMemory(clock, 6 * mebibyte);
  const seen = { reads: 0, cuts: [] as string[] };
  const log = { bounds: () => ({ startOffset: 0, endOffset }) };
  async function* source(records: Buffer) {
    for (let offset = 0; offset < endOffset; offset += 1) {
      seen.reads += 1;
      yield { offset, count: 1, timestampMs: 0, records };
    }
    await new Promise(() => undefined);
  }
  const open = (name: string, bytes = mebibyte, { signal } = new AbortController()) => {
    const reader = { log, signal, cut: () => void seen.cuts.push(name) };
    return memory.stream(reader, { from: { kind: "earliest" }, follow: true }, () =>
      source(Buffer.alloc(bytes)),
    );
  };
  const pass = async (ms: number): Promise<void> => {
    await settled();
    clock.advance(ms);
    await settled();
  };
  return { memory, log, open, pass, seen };
}

test("a reader that takes nothing is cut off only when another needs its memory", async () => {
  const { open, pass, seen } = stage();
  for (const name of ["first", "second"]) {
    await open(name).next();
    await pass(60_000);
  }
  await open("small", 10).next();
  expect(seen.cuts).toEqual([]);
  await Promise.all([open("third").next(), pass(0)]);
  expect(seen.cuts).toEqual(["first"]);
});

test("readers that move keep their memory, and a further one gets overloaded", async () => {
  const { open, pass, seen } = stage();
  const moving = [open("a"), open("b")];
  for (const reader of moving) await reader.next();
  const refused = open("c")
    .next()
    .catch((error: unknown) => error);
  for (let second = 0; second < 5; second += 1) {
    for (const reader of moving) await reader.next();
    await pass(1000);
  }
  expect(await refused).toMatchObject({ code: "overloaded" });
  expect(seen.cuts).toEqual([]);
});

test("of many readers that start at once, few read, and those that leave free their places", async () => {
  const { open, pass, seen } = stage();
  const stop = new AbortController();
  const readers = Array.from({ length: 10 }, () => open("", mebibyte, stop));
  const firsts = Promise.allSettled(readers.map(async (reader) => reader.next()));
  await pass(1000);
  expect(seen.reads).toBe(5);
  stop.abort();
  await firsts;
  for (const reader of readers) await reader.return();
  expect(await open("later").next()).toMatchObject({ done: false });
});

test("readers that wait at the end of the log hold nothing", async () => {
  const { open, seen } = stage(1);
  for (let nth = 0; nth < 10; nth += 1) {
    const reader = open("");
    await reader.next();
    void reader.next();
  }
  expect(seen).toEqual({ reads: 10, cuts: [] });
});

test.each([
  ["a node", undefined, 1],
  ["a gateway, which only guesses that", Promise.resolve(), 0],
])("reads wait for the bucket at %s", async (_, late, localCount) => {
  const { memory, log, open, pass, seen } = stage();
  const reader = { log, signal: new AbortController().signal, cut: () => undefined };
  const hang = async (beforeCold: ReadOptions["beforeCold"]): Promise<never> => {
    await beforeCold?.(late);
    return new Promise(() => undefined);
  };
  for (let nth = 0; nth < 10; nth += 1) {
    void memory.record(reader, 0, hang);
    const range = { from: { kind: "earliest" }, follow: false } as const;
    void memory
      .stream(reader, range, async function* (beforeCold) {
        yield await hang(beforeCold);
      })
      .next();
  }
  void open("local", 10).next();
  await pass(0);
  expect(seen.reads, "local reads that have started").toBe(localCount);
});
