/**
 * Lets an admin call wait out an election or a slow leader. Most clients don't retry such a call,
 * so a late answer is better than an error.
 */
import { sleep } from "../common/clock.ts";
import type { Clock } from "../common/clock.ts";
import type { ReplicatedLogs } from "../service/logs/replicated-logs.ts";
import { waitFor } from "../service/waiting.ts";

export interface LeaderWaitParts {
  readonly services: { readonly logs: Pick<ReplicatedLogs, "confirm"> };
  readonly clock: Clock;
}

const waitMsMax = 5000;
const retryMs = 50;

/**
 * Waits until a leader has confirmed that this node knows all acknowledged changes.
 *
 * @returns False if the time is up or the signal has aborted.
 */
export async function waitForLeader(
  { services, clock }: LeaderWaitParts,
  signal: AbortSignal,
): Promise<boolean> {
  const deadlineMs = clock.now() + waitMsMax;
  while (clock.now() < deadlineMs && !signal.aborted) {
    const limits = { timeoutMs: deadlineMs - clock.now(), signal };
    const end = await waitFor(clock, services.logs.confirm(), limits).catch(() => "failed");
    if (end !== "failed") return end === "done";
    await sleep(clock, retryMs);
  }
  return false;
}
