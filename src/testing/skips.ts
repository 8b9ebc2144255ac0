/**
 * Skips time in a test. While nothing happens, all machines sleep together until just before the
 * next thing is due. Nodes already cope with that, because a laptop sleeps too (ADR-0036).
 *
 * In a sleep, the monotonic clocks stand still, and so do heartbeats, leases and long polls. Only
 * the cluster's time and due timers (common/clock.ts) move on. Between sleeps, everything runs.
 *
 * Invariant: a sleep never passes the time at which a due timer has something to do.
 * Tested in `test/unit/testing/skips.test.ts`: "keeps the order and the times of what is due".
 */
import type { VirtualTime } from "./virtual-time.ts";

/** How often a skip checks whether the machines can sleep. */
const lookMs = 1000;
/** A sleep ends this long before something is due, so that the check of retention comes first. */
const leadMs = 2000;
/** A node can't tell a shorter sleep from a jump of its wall clock. */
const sleepMsMin = 2000;
/** The time for what follows an entry, a call or a due timer, such as a consumer's next claim. */
const afterWorkMs = 10_000;
/** The time for what follows a fault. By default, the leases of lost clients end within it. */
const afterFaultMs = 60_000;

/**
 * Lets `ms` of virtual time pass, and lets the machines sleep whenever they can.
 *
 * @param progress Returns something else whenever a node applies an entry or changes its role.
 */
export async function skip(time: VirtualTime, ms: number, progress: () => string): Promise<void> {
  const { simulation, clock } = time;
  let seen = progress();
  let workMs = simulation.nowMs;
  const look = (): void => {
    timer = clock.setTimer(lookMs, look);
    const { nowMs, dueTimers } = simulation;
    const leftMs = dueTimers.values().reduce((least, one) => Math.min(least, one.leftMs()), ms);
    const sleepMs = Math.floor(leftMs - leadMs);
    const before = seen;
    seen = progress();
    // A call's timeout follows the monotonic clock, so a sleep would make it late.
    if (seen !== before || time.isCallAwaited || sleepMs < sleepMsMin) workMs = nowMs;
    if (nowMs - workMs >= afterWorkMs && time.calmMs >= afterFaultMs) simulation.sleep(sleepMs);
  };
  let timer = clock.setTimer(lookMs, look);
  await time.advance(ms).finally(() => timer.cancel());
}
