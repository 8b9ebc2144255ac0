/**
 * Guesses which of a gateway's reads wait for the bucket ("cold" reads), so that they don't count
 * towards the limits for local reads. Members don't report it, so a late answer is the only sign.
 */
import type { Clock } from "../../common/clock.ts";
import type { ReadOptions } from "../../service/api.ts";
import { waitFor } from "../../service/waiting.ts";

const coldAfterMs = 50;
/**
 * Busy members answer everything late. If those reads counted as cold, the gateway would send them
 * ever more. So the threshold grows by this many times the delay of their status.
 */
const busyFactor = 3;
/**
 * The threshold grows by `coldAfterMs` for each `stepBytes` that a read has received, because no
 * limit covers a read's memory while it waits for a cold-read permit.
 */
const stepBytes = 128 * 1024;

interface Members {
  readonly clock: Clock;
  readonly statusDelayMs: number;
}

/** Waits for a member's answer, and calls `beforeCold` if that takes long. */
export async function watchForCold<T>(
  answer: Promise<T>,
  { members, beforeCold }: { readonly members: Members } & Pick<ReadOptions, "beforeCold">,
  receivedBytes = 0,
): Promise<T> {
  if (beforeCold === undefined) return answer;
  const { clock, statusDelayMs } = members;
  const usualMs = coldAfterMs * (1 + Math.floor(receivedBytes / stepBytes));
  const timeoutMs = usualMs + busyFactor * statusDelayMs;
  if ((await waitFor(clock, answer, { timeoutMs })) === "timeout") await beforeCold(answer);
  return answer;
}
