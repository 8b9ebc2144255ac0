/** Queues with strict order, and rewinds, whose records are only in the bucket. */
import { expect, test } from "vitest";

import { startCold } from "./cold-world.ts";

/** The key `bad` has a dead job and nine blocked ones, each in an evicted segment of its own. */
async function start(settings = {}) {
  const world = await startCold({ keys: true });
  for (let round = 0; round < 10; round += 1) {
    await world.fill(1, "bad");
    await world.fill(2, "good");
  }
  await world.fill(12, "good");
  const client = world.cluster.client();
  const queue = client.log("users").queue("q", { order: "strict", attempts: 1, ...settings });
  const state = { isFixed: false, ran: [] as { key?: string | undefined; offset: number }[] };
  const worker = queue.work(
    ({ key, offset }) => {
      if (key === "bad" && !state.isFixed) throw new Error("no");
      state.ran.push({ key, offset });
    },
    { concurrency: 5, onError: () => undefined },
  );
  await world.run(worker.drained());
  await world.restart();
  await world.cluster.advance(15_000);
  expect(await world.run(queue.status())).toMatchObject({ dead: 1, blocked: 9, done: 32 });
  state.ran.length = 0;
  state.isFixed = true;
  const ranOf = (key: string): number[] =>
    state.ran.filter((job) => job.key === key).map(({ offset }) => offset);
  /** How long a new job of another key waits. */
  const delayMs = async (key: string): Promise<number> => {
    await world.fill(1, key);
    const startMs = world.cluster.nowMs;
    await world.cluster.until(() => ranOf(key).length > 0, { timeoutMs: 60_000 });
    return world.cluster.nowMs - startMs;
  };
  return { world, queue, worker, ranOf, delayMs };
}

const badOffsets = Array.from({ length: 10 }, (_, nth) => 3 * nth);

test.for([
  ["retryDead", {}],
  ["dropDead", {}],
  ["retryDead", { tenantSeparator: "/" }],
] as const)(
  "%s with a slow bucket keeps the order, and delays no other key (%j)",
  async ([call, settings]) => {
    const { world, queue, worker, ranOf, delayMs } = await start(settings);
    world.store.faults.set("*", { delayMs: 300 });
    await world.run(queue[call]());
    // Reading all ten records takes over five seconds.
    for (let nth = 0; nth < 30; nth += 1) {
      expect(await delayMs(`other-${nth}`)).toBeLessThan(2000);
      await world.cluster.advance(300);
    }
    await world.run(worker.drained());
    expect(ranOf("bad")).toEqual(badOffsets.slice(call === "dropDead" ? 1 : 0));
  },
);

test.for(["retryDead", "dropDead"] as const)(
  "other keys go on while the bucket is down, also after %s",
  async (call) => {
    const { world, queue, worker, ranOf, delayMs } = await start();
    await world.fill(1, "bad");
    const heal = world.hang();
    await world.restart();
    expect(await delayMs("other")).toBeLessThan(2000);
    await world.run(queue[call]());
    await world.fill(1, "bad");
    expect(await delayMs("third")).toBeLessThan(2000);
    expect(ranOf("bad")).toEqual([]);
    heal();
    await world.run(worker.drained());
    expect(ranOf("bad")).toEqual([...badOffsets.slice(call === "dropDead" ? 1 : 0), 42, 44]);
  },
);

test("an erasure starts no blocked job, and a rewind doesn't bring them back", async () => {
  const { world, queue, worker, ranOf } = await start();
  world.store.faults.set("*", { delayMs: 300 });
  await world.erase("bad");
  await world.fill(1, "bad");
  await world.untilErased("values-removed");
  await world.run(worker.drained());
  expect(ranOf("bad")).toEqual([43]);
  expect(await world.run(queue.status())).toMatchObject({ dead: 0, blocked: 0, erased: 10 });
  await world.run(queue.rewind(new Date(0)));
  await world.run(worker.drained());
  expect(ranOf("bad")).toEqual([43, 43]);
  expect(ranOf("good")).toHaveLength(32);
});
