/** When a request behind a load balancer is given up. */
import { expect, test } from "vitest";

import { serversOf } from "../answers.ts";
import { ManualClock } from "../manual-clock.ts";

/** Returns a function that says after how long a request is given up, if at all. */
function behind(nodes: readonly string[]) {
  const clock = new ManualClock();
  let turn = 0;
  const probe = async () => ({ term: 1, node: nodes[turn++ % nodes.length] });
  const { liveness } = serversOf(clock, { seeds: ["s"], probe, isPinged: false });
  return async (takesMs: number, heldMs = 0): Promise<number | undefined> => {
    const sentMs = clock.now();
    let afterMs: number | undefined;
    const request = { server: "s", kind: "k", patienceMs: 400, heldMs };
    const watch = liveness.watch(request, () => (afterMs = clock.now() - sentMs));
    watch.begin();
    await clock.advance(takesMs);
    watch.close();
    return afterMs;
  };
}

test("a request is given up only if several nodes answer at its address", async () => {
  expect(await behind(["a"])(9000)).toBeUndefined();
  expect(await behind(["a", "b"])(9000)).toBeLessThan(2000);
});

test("a request that the server holds on purpose keeps that time", async () => {
  expect(await behind(["a", "b"])(30_000, 20_000)).toBeGreaterThan(20_000);
});

test("slow requests soon get enough time, until requests are quick again", async () => {
  const send = behind(["a", "b"]);
  for (let nth = 0; nth < 4; nth += 1) await send(5000);
  for (let nth = 0; nth < 5; nth += 1) expect(await send(5000)).toBeUndefined();
  for (let nth = 0; nth < 5; nth += 1) await send(10);
  expect(await send(5000)).toBeLessThan(2000);
});
