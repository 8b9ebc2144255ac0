/** A group's consumers get their records from reads that the node filters and shares. */
import { expect, test, vi } from "vitest";

import { groupWorld, range } from "./group-world.js";

/** Two consumers that have handled 100 records. */
async function pair(...given: Parameters<typeof groupWorld>) {
  const world = await groupWorld(...given);
  const { cluster, log, produce, join, sizes, cursor, offsets } = world;
  join();
  join();
  await cluster.until(async () => (await sizes().catch(() => []))?.join() === "128,128");
  await produce(100);
  await cluster.until(async () => (await cursor()).lag === 0);
  expect(offsets()).toEqual(range(0, 100));
  const readAgain = async (): Promise<number[]> => {
    await log.setCursor("trips", "earliest", { reset: true });
    await cluster.until(async () => (await cursor()).lag === 0, { timeoutMs: 30_000 });
    return offsets();
  };
  return { ...world, readAgain };
}

test("consumers leave a node that has the whole log, but whose reads hang", async () => {
  const { cluster, admin, readAgain } = await pair({}, 3);
  const { id } = await admin.createLog("positions");
  // Without a fault, the cluster would rest, and the consumers would check their streams late.
  cluster.node("n1").skewClock({ rate: 1.001 });
  for (const name of ["n1", "n2", "n3"]) {
    await cluster.advance(10_000);
    const records = cluster.node(name).life?.core.replica.logs.at(id) ?? expect.unreachable();
    const hanging = vi.spyOn(records, "read").mockReturnValue(new Promise(() => undefined));
    expect(await readAgain()).toEqual(range(0, 100));
    hanging.mockRestore();
  }
});

test("a group doesn't get erased records from a read that it has just shared", async () => {
  const { log, readAgain } = await pair({ keys: true });
  await log.erase("car-7");
  // This keeps the node's copy of the read in use.
  while ((await log.erasures())[0]?.state === "pending") await readAgain();
  const got = (await readAgain()).filter((offset) => offset < 100);
  expect(got).toEqual(range(0, 100).filter((offset) => offset % 50 !== 7));
});
