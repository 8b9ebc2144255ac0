/**
 * Calls that wait for space in a producer's buffer. They keep their order, and their number is
 * limited.
 */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

import { expect, test } from "vitest";

import { ProduceCall } from "../../../../src/client/grpc/produce/produce-call.ts";
import { turns } from "../manual-clock.ts";
import { backlogOf } from "./backlogs.ts";

function call(text = "x"): ProduceCall {
  return new ProduceCall([{ value: Buffer.from(text) }]);
}

test("refuses a call if 65 536 others wait for room, and accepts one when another has left", () => {
  const backlog = backlogOf({ bufferedBytesMax: call().size, whenFull: "wait" });
  backlog.add(call());
  const waiting = Array.from({ length: 65_536 }, () => call());
  for (const each of waiting) backlog.add(each);
  expect(() => backlog.add(call())).toThrow("buffer is full");
  for (const each of waiting.slice(0, 1)) backlog.remove(each);
  backlog.add(call());
  expect(() => backlog.add(call())).toThrow("buffer is full");
});

test("a small call never overtakes a large one that waits for room", () => {
  const [first, large, small] = [call(), call("x".repeat(30)), call()];
  const backlog = backlogOf({ bufferedBytesMax: large.size, whenFull: "wait" });
  const second = call();
  for (const each of [first, second, large, small]) backlog.add(each);
  backlog.remove(first);
  expect(backlog.first).toBe(second);
  backlog.remove(second);
  expect(backlog.first).toBe(large);
  backlog.remove(large);
  expect(backlog.first).toBe(small);
});

test("a program should wait once 4096 calls have no answer, but more are accepted", () => {
  const backlog = backlogOf({ bufferedBytesMax: 2 ** 20, whenFull: "reject" });
  for (let count = 0; count < 4096; count += 1) {
    expect(backlog.isFull).toBe(false);
    backlog.add(call());
  }
  let wakes = 0;
  backlog.onRoom(() => (wakes += 1));
  backlog.add(call());
  expect(backlog.isFull).toBe(true);
  const frame = backlog.take({ batchBytesMax: 2 ** 20, batchRecordsMax: 2 });
  expect([frame.length, backlog.isFull, wakes]).toEqual([2, true, 0]);
  backlog.release(frame);
  expect([backlog.isFull, wakes]).toEqual([false, 1]);
});

test("a call that was settled in the buffer isn't sent, and calls that are put back come first", () => {
  const backlog = backlogOf({ bufferedBytesMax: 1000, whenFull: "wait" });
  const calls = Array.from({ length: 5 }, () => call());
  for (const each of calls) backlog.add(each);
  const [first, second, third, fourth, fifth] = calls;
  const limits = { batchBytesMax: 1000, batchRecordsMax: 2 };
  if (second !== undefined) backlog.remove(second);
  const taken = backlog.take(limits);
  expect(taken).toEqual([first, third]);
  backlog.putBack(taken);
  expect(backlog.all).toEqual([first, third, fourth, fifth]);
  expect([backlog.take(limits), backlog.take(limits)]).toEqual([
    [first, third],
    [fourth, fifth],
  ]);
  expect(backlog.isEmpty).toBe(true);
});

test.each([
  ["fewer records than a frame may have", ["x", "x"], false],
  ["as many records as a frame may have", ["x", "x", "x"], true],
  ["one byte less than a frame may have", ["x".repeat(94)], false],
  ["as many bytes as a frame may have", ["x".repeat(95)], true],
] as const)("calls with %s may wait for others only if there is room", (_, texts, isFull) => {
  const backlog = backlogOf({ bufferedBytesMax: 1000, whenFull: "wait" });
  for (const text of texts) backlog.add(call(text));
  const limits = { batchBytesMax: 100, batchRecordsMax: 3 };
  expect(backlog.fills(limits)).toBe(isFull);
  // A call that can't share a frame has nothing to wait for.
  const alone = call();
  alone.isAlone = true;
  backlog.add(alone);
  expect(backlog.fills({ batchBytesMax: 1000, batchRecordsMax: 1000 })).toBe(true);
});

test("a call that is put back while it is queued breaks an invariant", () => {
  const backlog = backlogOf({ bufferedBytesMax: 1000, whenFull: "wait" });
  backlog.add(call());
  expect(() => backlog.putBack(backlog.all)).toThrow("a call is in one place");
});

test("calls that are given up before they are sent don't stay in memory", async () => {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  const backlog = backlogOf({ bufferedBytesMax: 2 ** 30, whenFull: "wait" });
  backlog.add(call());
  const dropped: WeakRef<object>[] = [];
  for (let count = 0; count < 1000; count += 1) {
    const each = call();
    backlog.add(each);
    backlog.remove(each);
    dropped.push(new WeakRef(each));
  }
  await turns();
  collect();
  const left = dropped.filter((each) => each.deref() !== undefined);
  // The last ones are forgotten together with later ones.
  expect(left.length).toBeLessThan(100);
});

test.each([
  ["exactly as many bytes as it may have", ["a", "b", "c", "d"], 18, [3, 1]],
  ["no call that exceeds its bytes by one", ["a", "b", "c", "d"], 17, [2, 2]],
  ["no call before or after one that must travel alone", ["a", "alone", "b", "c"], 99, [1, 1, 2]],
  ["no call from a held one on", ["a", "held", "b"], 99, [1]],
] as const)("a frame takes %s", (_, texts, batchBytesMax, counts) => {
  const backlog = backlogOf({ bufferedBytesMax: 1000, whenFull: "wait" });
  // After a large call, the next ones are encoded in one buffer.
  const large = call("x".repeat(500));
  backlog.add(large);
  backlog.remove(large);
  for (const text of texts) {
    backlog.add(Object.assign(call(text), { isAlone: text === "alone", isHeld: text === "held" }));
  }
  const frames = texts.map(() => backlog.take({ batchBytesMax, batchRecordsMax: 99 }).length);
  expect(frames.filter((count) => count > 0)).toEqual(counts);
});

test("all callers that wait for room are woken once, except those who have left", () => {
  const only = call();
  const backlog = backlogOf({ bufferedBytesMax: only.size, whenFull: "wait" });
  const woken: string[] = [];
  backlog.add(only);
  const forgets = ["a", "b", "c"].map((name) => backlog.onRoom(() => woken.push(name)));
  forgets[1]?.();
  backlog.remove(only);
  expect(woken).toEqual(["a", "c"]);
  backlog.close();
  expect(woken).toEqual(["a", "c"]);
});
