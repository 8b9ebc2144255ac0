/** How proglog calls a program's callbacks. */
import { expect, onTestFinished, test, vi } from "vitest";

import {
  callSafely,
  EventLoopYielder,
  Listeners,
  printError,
} from "../../../src/common/callbacks.ts";
import { systemClock } from "../../../src/common/system.ts";

function fail(message: string): never {
  throw new Error(message);
}

test("passes on what a function throws or rejects with", async () => {
  const errors: unknown[] = [];
  const calls = [
    () => fail("thrown"),
    async () => fail("rejected"),
    () => ({ then: () => fail("thenable") }),
    () => ({}),
  ];
  for (const call of calls) callSafely(call, (error) => errors.push(error));
  await vi.waitFor(() => expect(errors).toHaveLength(3));
  expect(errors.map(String).sort()).toEqual([
    "Error: rejected",
    "Error: thenable",
    "Error: thrown",
  ]);
});

test("printing doesn't throw, even if the console does", () => {
  const spy = vi.spyOn(console, "error").mockImplementation(() => fail("closed"));
  onTestFinished(() => spy.mockRestore());
  printError("a listener", "why");
  expect(spy).toHaveBeenCalledWith("proglog: an error in a listener:", "why");
});

test("a listener that fails and subscribes again hears of each event once", () => {
  const [heard, errors]: [number[], unknown[]] = [[], []];
  const listeners = new Listeners<[number]>((error) => errors.push(error));
  const subscribe = (): void => {
    const remove = listeners.add((event) => {
      heard.push(event);
      remove();
      subscribe();
      fail("wrong");
    });
  };
  subscribe();
  for (const event of [1, 2]) listeners.tell(event);
  expect([heard, errors.length]).toEqual([[1, 2], 2]);
});

test("a listener that an earlier one has removed isn't called", () => {
  const listeners = new Listeners<[]>(() => undefined);
  const later = vi.fn();
  listeners.add(() => remove());
  const remove = listeners.add(later);
  listeners.tell();
  expect(later).not.toHaveBeenCalled();
});

test("a loop gets a break only after it has run for a while", async () => {
  let nowMs = 0;
  const breaks = new EventLoopYielder({ ...systemClock, now: () => nowMs });
  let hasTurned = false;
  setImmediate(() => (hasTurned = true));
  expect(breaks.take()).toBeUndefined();
  nowMs = 100;
  await breaks.take();
  expect([hasTurned, breaks.take()]).toEqual([true, undefined]);
});
