/** The real clock runs a turn's deferred steps together. */
import { AsyncLocalStorage } from "node:async_hooks";
import { setImmediate as nextTurn } from "node:timers/promises";

import { expect, onTestFinished, test, vi } from "vitest";

import { CallAbort, onAbort } from "../../../src/common/abort.ts";
import { systemClock } from "../../../src/common/system.ts";
import { currentTurn } from "../../../src/common/turn.ts";

test("all steps of a turn run before their promise callbacks, and after its messages", async () => {
  const order: string[] = [];
  const step = (name: string) => () => {
    order.push(name);
    queueMicrotask(() => order.push(`${name}+`));
  };
  for (const name of ["a", "b"]) systemClock.defer(step(name));
  void currentTurn().arrived.then(step("message"));
  await nextTurn();
  expect(order).toEqual(["message", "message+", "a", "b", "a+", "b+"]);
});

test("a step that another defers waits for the next turn, so I/O comes first", async () => {
  const order: string[] = [];
  systemClock.defer(() => systemClock.defer(() => order.push("second")));
  order.push(await nextTurn("first"));
  await nextTurn();
  expect(order).toEqual(["first", "second"]);
});

test("each step keeps its async context", async () => {
  const storage = new AsyncLocalStorage<number>();
  const seen: unknown[] = [];
  for (const nth of [1, 2])
    storage.run(nth, () => systemClock.defer(() => seen.push(storage.getStore())));
  await nextTurn();
  expect(seen).toEqual([1, 2]);
});

test("a step that is deferred under fake timers blocks no later one", async () => {
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers();
  systemClock.defer(() => undefined);
  vi.useRealTimers();
  const step = vi.fn();
  systemClock.defer(step);
  await nextTurn();
  expect(step).toHaveBeenCalledOnce();
});

test.each([
  ["is clean", () => undefined, true],
  ["has aborted", (one: CallAbort) => one.abort(), false],
  ["has a listener left", (one: CallAbort) => onAbort(one.signal, () => undefined), false],
])("a call's controller is reused only if it's clean: it %s", (_, use, isReused) => {
  const controller = CallAbort.take();
  use(controller);
  controller.release();
  expect(CallAbort.take() === controller).toBe(isReused);
});
