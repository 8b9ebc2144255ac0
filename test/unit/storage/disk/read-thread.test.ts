/** Small reads go to a thread in batches, and go back to the pool if that doesn't work. */
import { EventEmitter } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test, vi } from "vitest";

import { systemClock } from "../../../../src/common/system.ts";
import { NodeDisk } from "../../../../src/storage/disk/node-disk.ts";
import { ReadThread } from "../../../../src/storage/disk/read-thread.ts";

function scripted() {
  const calls = { postMessage: vi.fn(), ref: vi.fn(), unref: vi.fn() };
  const thread = Object.assign(new EventEmitter(), calls);
  const start = vi.fn((memory: Uint8Array) => (memory.set([1, 2, 3, 4]), thread as never));
  const [deferred, timers] = [new Array<() => void>(), new Set<() => void>()];
  const reads = new ReadThread(
    {
      defer: (run) => deferred.push(run),
      setTimer: (_, fire) => (timers.add(fire), { cancel: () => timers.delete(fire) }),
    },
    start,
  );
  const ends: (number | "pool")[] = [];
  const take = (isPoolFull = true, target = Buffer.alloc(1)) => {
    const done = (isFilled: boolean) => ends.push(isFilled ? target.readUInt8() : "pool");
    return reads.take({ descriptor: 9, position: 5, target, done }, isPoolFull);
  };
  const turn = () => deferred.splice(0).map((run) => run());
  const answer = (count: number) => (thread.emit("message", count), turn());
  const crowd = () => Array.from({ length: 2000 }, () => take());
  const expire = () => [...timers].map((fire) => fire());
  return { thread, start, ends, take, turn, answer, crowd, expire };
}

/** Two reads are on a trip, and a third one waits. */
function underWay() {
  const scene = scripted();
  scene.crowd();
  scene.answer(0);
  expect([scene.take(), scene.take()]).toEqual([true, true]);
  scene.turn();
  scene.take();
  return scene;
}

test("reads that needn't queue start no thread, and nor do large ones", () => {
  const { take, start } = scripted();
  const large = Buffer.alloc(32 * 1024 + 1);
  for (let nth = 0; nth < 2000; nth += 1) take(false);
  for (let nth = 0; nth < 2000; nth += 1) take(true, large);
  expect(start).not.toHaveBeenCalled();
});

test("the pool reads on if no thread can start", () => {
  const { crowd, start } = scripted();
  start.mockImplementation(() => expect.unreachable());
  expect(crowd()).not.toContain(true);
  expect(start).toHaveBeenCalledOnce();
});

test("the reads of a turn share a batch, and an idle thread keeps no process alive", () => {
  const { thread, answer, ends } = underWay();
  answer(2);
  answer(1);
  expect(thread.postMessage.mock.calls.flat()).toEqual([[], [9, 5, 1, 9, 5, 1], [9, 5, 1]]);
  expect(ends).toEqual([1, 2, 1]);
  expect(thread.unref).toHaveBeenCalledTimes(3);
});

test("reads go back to the thread pool if the disk is slow", () => {
  const { answer, ends, take, turn } = underWay();
  answer(1);
  expect(ends).toEqual([1, "pool", "pool"]);
  const taken = [1, 2, 3].map(() => [take(), turn(), answer(0)][0]);
  expect(taken).toEqual([true, true, false]);
});

test("a read that hangs holds up no other, and its late answer is ignored", () => {
  const { answer, ends, take, turn, expire } = underWay();
  expire();
  turn();
  expect(take()).toBe(false);
  answer(2);
  expect(ends).toEqual(["pool", "pool", "pool"]);
  expect(take()).toBe(true);
});

test("a long turn isn't taken for a disk that hangs", () => {
  const { answer, ends, expire } = underWay();
  expire();
  answer(2);
  expect(ends).toEqual([1, 2]);
});

test("a real thread reads what the pool does, up to the end of the file", async () => {
  const directory = mkdtempSync(join(tmpdir(), "proglog-reads-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const all = Buffer.from(Array.from({ length: 2000 }, (_, at) => at % 251));
  writeFileSync(join(directory, "file"), all);
  const real = new ReadThread(systemClock);
  let filledCount = 0;
  const take: typeof real.take = (read, isPoolFull) => {
    const done = (isFilled: boolean) => {
      filledCount += Number(isFilled);
      read.done(isFilled);
    };
    return real.take({ ...read, done }, isPoolFull);
  };
  const help = { now: () => 0, readThread: { take } };
  const file = await new NodeDisk(directory, "read", undefined, help).open("file");
  const isRight = async (at: number) =>
    (await file.read(at, at % 50)).equals(all.subarray(at, at + (at % 50)));
  while (filledCount < 2000)
    expect(await Promise.all([...all.keys()].map(isRight))).not.toContain(false);
  await file.close();
});
