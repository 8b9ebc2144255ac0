/** A wait for a durable entry ends when the entry is durable, or when it never will be. */
import { expect, test } from "vitest";

import { DurableWaits } from "../../../src/replica/durable-waits.ts";
import { outcomeOf } from "../storage/simulated.ts";

test("a wait ends when its own entry is durable, and the others go on", async () => {
  let durableIndex = 4;
  const waits = new DurableWaits(() => durableIndex);
  expect(await outcomeOf(waits.until(4))).toBe("resolved");
  const [five, seven] = [waits.until(5), waits.until(7)];
  waits.wake();
  expect(await outcomeOf(five)).toBe("pending");
  durableIndex = 5;
  waits.wake();
  expect(await outcomeOf(five)).toBe("resolved");
  expect(await outcomeOf(seven)).toBe("pending");
  durableIndex = 9;
  waits.wake();
  expect(await outcomeOf(seven)).toBe("resolved");
});

test("everything counts as durable only while setAllDurable() says so", async () => {
  const waits = new DurableWaits(() => 0);
  const early = waits.until(1);
  waits.setAllDurable(true);
  expect(await outcomeOf(early)).toBe("resolved");
  waits.setAllDurable(false);
  expect(await outcomeOf(waits.until(1))).toBe("pending");
});

test("closing rejects all waits, even later ones, except for entries that are already durable", async () => {
  const waits = new DurableWaits(() => 4);
  const early = waits.until(5);
  waits.close();
  expect(await outcomeOf(early)).toBeInstanceOf(Error);
  expect(await outcomeOf(waits.until(5))).toBeInstanceOf(Error);
  expect(await outcomeOf(waits.until(4))).toBe("resolved");
});
