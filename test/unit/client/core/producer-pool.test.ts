/**
 * While an append waits for copies, no other append uses its producer. Later appends use the
 * producer again.
 */
import { expect, test } from "vitest";

import { IdleProducers } from "../../../../src/client/core/appends/producer-pool.ts";

test("a producer is idle again after a call that failed", async () => {
  let made = 0;
  const producers = new IdleProducers(() => ({ nth: made++ }), 2);
  for (let nth = 0; nth < 5; nth += 1) {
    await expect(producers.run(async () => Promise.reject(new Error("no")))).rejects.toThrow("no");
  }
  expect(made).toBe(1);
});

test("a call gets a producer on which no call is under way, if there is one", async () => {
  const names = ["one", "two"];
  const producers = new IdleProducers(() => names.shift(), 2);
  const ends: (() => void)[] = [];
  const used: (string | undefined)[] = [];
  const start = async (): Promise<void> =>
    producers.run(async (producer) => {
      used.push(producer);
      await new Promise<void>((resolve) => ends.push(resolve));
    });
  const calls = [start(), start(), start()];
  expect(used).toEqual(["one", "two", "one"]);
  // One of the two calls on the first producer ends, and then the only one on the second.
  for (const nth of [0, 1]) {
    ends[nth]?.();
    await calls[nth];
  }
  const last = start();
  expect(used.at(-1)).toBe("two");
  for (const end of ends) end();
  await Promise.all([...calls, last]);
});
