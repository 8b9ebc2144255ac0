/** The compression thread starts and ends by itself, and the pool replaces it however it fails. */
import { once } from "node:events";
import type { Worker } from "node:worker_threads";

import { expect, onTestFinished, test, vi } from "vitest";

import {
  compressAtOnce,
  compressInPool,
} from "../../../../src/storage/commit-log/compressed-file.ts";
import { CompressionThread } from "../../../../src/storage/commit-log/compression-thread.ts";
import { startHelperThread } from "../../../../src/storage/helper-thread.ts";
import { ManualClock, turns } from "../../client/manual-clock.ts";

const text = Buffer.from(Array.from({ length: 40_000 }, (_, at) => at * at).join());
const blocks = [32_768, 131_072, 1].map((size, at) => text.subarray(at, at + size));
const expected = await compressAtOnce(blocks);
/** Brotli's stream marks the end of a block differently. */
const fromPool = await compressInPool(blocks);

/** @param breakFirst Changes the program of the first thread. */
function start(breakFirst = (program: string) => program) {
  const clock = new ManualClock();
  const threads: Worker[] = [];
  const counts = { starts: 0, answers: 0 };
  const { compress } = new CompressionThread(clock, (program, options) => {
    counts.starts += 1;
    const thread = startHelperThread(counts.starts === 1 ? breakFirst(program) : program, options);
    threads.push(thread.on("message", () => (counts.answers += 1)));
    return thread;
  });
  onTestFinished(() => threads.forEach((thread) => void thread.terminate()));
  return { clock, compress, counts, first: () => threads[0] ?? expect.unreachable() };
}

test("concurrent calls share one thread, and each gets its own blocks", async () => {
  const { compress, counts } = start();
  const results = await Promise.all([blocks, [], blocks.slice(1)].map(compress));
  expect(results).toEqual([expected, [], expected.slice(1)]);
  expect(counts).toEqual({ starts: 1, answers: 3 });
});

test("the thread starts on demand, ends when idle, and starts again", async () => {
  const { clock, compress, counts, first } = start();
  expect(counts.starts).toBe(0);
  for (const _ of [1, 2]) {
    await compress(blocks);
    await clock.advance(9000);
  }
  await Promise.all([once(first(), "exit"), clock.advance(1000)]);
  expect(await compress(blocks)).toEqual(expected);
  expect(counts).toEqual({ starts: 2, answers: 3 });
});

test.each<[string, (program: string) => string]>([
  ["can't start", () => expect.unreachable()],
  ["throws", () => "throw new Error()"],
  ["exits", () => "process.exit()"],
  ["compresses wrongly", (program) => program.replace("Sync(plain,", "Sync(plain.subarray(1),")],
])("if the thread %s, the pool takes over for a minute", async (_, breakFirst) => {
  const { clock, compress, counts } = start(breakFirst);
  expect(await Promise.all([blocks, blocks].map(compress))).toEqual([fromPool, fromPool]);
  expect(counts).toEqual({ starts: 1, answers: 0 });
  await clock.advance(60_000);
  expect(await compress(blocks)).toEqual(expected);
  expect(counts).toEqual({ starts: 2, answers: 1 });
});

test("a thread that hangs is replaced, and its late answer is ignored", async () => {
  const { clock, compress, first } = start(() => "setInterval(() => {}, 1000)");
  const overdue = compress(blocks);
  await turns();
  const listeners = first().listeners("message") as ((answer: object) => void)[];
  await clock.advance(30_000);
  expect(await overdue).toEqual(fromPool);
  await clock.advance(60_000);
  const next = compress(blocks);
  await turns();
  for (const listener of listeners) listener({ bytes: new Uint8Array(3), sizes: [1, 1, 1] });
  expect(await next).toEqual(expected);
});

test("the thread keeps the process alive only while it works", async () => {
  const { compress, first } = start();
  await compress(blocks);
  const calls: string[] = [];
  for (const name of ["ref", "unref"] as const)
    vi.spyOn(first(), name).mockImplementation(() => void calls.push(name));
  await compress(blocks);
  expect(calls).toEqual(["ref", "unref"]);
});
