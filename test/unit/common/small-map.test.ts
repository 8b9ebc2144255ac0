/**
 * `SmallMap` must answer as a `Map` does, after any changes. `CallAbort` must abort as an
 * `AbortController` does.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { CallAbort, onAbort } from "../../../src/common/abort.ts";
import { SmallMap } from "../../../src/common/small-map.ts";

test("has the members and the order of a Map", async () => {
  const step = fc.tuple(fc.constantFrom("set", "set", "delete", "clear", "loop"), fc.nat(3));
  const property = fc.property(fc.array(step, { size: "medium" }), (steps) => {
    const maps = [new SmallMap<number, number>(), new Map<number, number>()];
    for (const [at, [what, key]] of steps.entries()) {
      const [few, usual] = maps.map((map) => {
        const seen: unknown[] = [];
        if (what === "set") map.set(key, at);
        if (what === "clear") map.clear();
        if (what === "delete") seen.push(map.delete(key));
        if (what === "loop") for (const one of map) seen.push(one, map.delete(key));
        return [seen, map.size, map.has(0), map.get(1), ...map, ...map.keys(), ...map.values()];
      });
      expect(String(few)).toBe(String(usual));
    }
  });
  await fc.assert(property, { seed: 1 });
});

test.each([AbortController, CallAbort])("%o runs what is registered when it aborts", (Kind) => {
  const controller = new Kind();
  const { signal } = controller;
  const heard: unknown[] = [];
  signal.addEventListener("abort", () => heard.push("listener"));
  onAbort(signal, () => heard.push("forgotten"))();
  onAbort(signal, () => forgetNext());
  const forgetNext = onAbort(signal, () => heard.push("forgotten meanwhile"));
  onAbort(signal, () => heard.push(signal.reason));
  controller.abort("reason");
  onAbort(signal, () => heard.push("too late"));
  controller.abort("again");
  expect(heard).toEqual(["listener", "reason"]);
});
