/** A leaving member asks until it's removed, is refused, or runs out of time. */
import { expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { leave } from "../../../src/membership/leaving.ts";
import { Departures } from "../../../src/service/cluster/departures.ts";
import { manualClock, settled } from "../storage/simulated.ts";

const noLeader = new ProglogError("no-leader", "An election is under way.");
const allStop = new ProglogError("unsafe-change", "All are stopping.", { retryable: false });

/** Lets virtual time pass, and runs what waits for it. */
async function pass(clock: ReturnType<typeof manualClock>, ms: number): Promise<void> {
  for (let at = 0; at < ms; at += 50) {
    clock.advance(50);
    await settled(1);
  }
}

test("asks again while there is no leader, and ends once the member is removed", async () => {
  const clock = manualClock();
  let asked = 0;
  const ask = async (): Promise<void> => {
    asked += 1;
    if (asked < 3) throw noLeader;
    return Promise.resolve();
  };
  const left = leave({ clock, patienceMs: 5000, ask });
  await pass(clock, 1000);
  await left;
  expect(asked).toBe(3);
  // A timer that is left over would keep the program running.
  expect(clock.pendingCount).toBe(0);
});

test("ends at once with an answer that no retry can change", async () => {
  const clock = manualClock();
  const ask = async (): Promise<void> => Promise.reject(allStop);
  await expect(leave({ clock, patienceMs: 5000, ask })).rejects.toThrow(allStop);
});

test("ends when its time is up, with the last answer or an unknown outcome", async () => {
  const clock = manualClock();
  const refused = leave({ clock, patienceMs: 500, ask: async () => Promise.reject(noLeader) });
  const hangs = leave({ clock, patienceMs: 500, ask: async () => new Promise(() => undefined) });
  const all = Promise.allSettled([refused, hangs]);
  await pass(clock, 1000);
  expect(await all).toMatchObject([
    { reason: { code: "no-leader", outcome: "not_applied" } },
    { reason: { code: "unavailable", outcome: "unknown" } },
  ]);
});

test("keeps an unknown outcome despite a later refusal", async () => {
  const clock = manualClock();
  const lost = new ProglogError("outcome-unknown", "No answer came.");
  const answers = [lost, allStop];
  const ask = async (): Promise<void> => Promise.reject(answers.shift() ?? allStop);
  const refused = leave({ clock, patienceMs: 5000, ask });
  const result = Promise.allSettled([refused]);
  await pass(clock, 1000);
  const reason = { code: "unsafe-change", outcome: "unknown" };
  expect(await result).toMatchObject([{ reason }]);
});

test("no member leaves if all reachable members want to leave, and an announcement to leave expires", async () => {
  const clock = manualClock();
  const departures = new Departures(clock, { settleMs: 1000, forgetMs: 30_000 });
  const voters = [
    { id: "a", alive: true },
    { id: "b", alive: true },
    { id: "c", alive: false },
  ];
  const more = [...voters, { id: "d", alive: true }];
  const announced = Promise.all([departures.announce("a"), departures.announce("b")]);
  await pass(clock, 1000);
  await announced;
  expect(() => departures.stayers(voters)).toThrow(/all of them stay/);
  expect(departures.stayers(more).map(({ id }) => id)).toEqual(["d"]);
  departures.cancel("b");
  expect(departures.isLeaving("b")).toBe(false);
  expect(departures.stayers(voters).map(({ id }) => id)).toEqual(["b"]);
  await pass(clock, 30_000);
  expect(departures.stayers(voters).map(({ id }) => id)).toEqual(["a", "b"]);
});

test("a repeated announcement doesn't extend the wait, and a member that comes back isn't leaving any more", async () => {
  const clock = manualClock();
  const departures = new Departures(clock, { settleMs: 1000, forgetMs: 30_000 });
  const members = [{ id: "a", alive: true }];
  let settledCount = 0;
  const note = (): void => {
    settledCount += 1;
  };
  void departures.announce("a").then(note);
  await pass(clock, 500);
  void departures.announce("a").then(note);
  await pass(clock, 400);
  expect(settledCount).toBe(0);
  await pass(clock, 200);
  expect(settledCount).toBe(2);
  expect(() => departures.stayers(members)).toThrow(/all of them stay/);
  departures.cancel("a");
  expect(departures.stayers(members)).toEqual(members);
});
