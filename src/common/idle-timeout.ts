/**
 * An idle timeout for large messages. It measures the time without data, so it doesn't abort a
 * message that is still arriving over a slow link.
 */
import type { Clock, Timer } from "./clock.ts";

/** Fewer bytes than this may be only pings and headers. */
export const dataBytesMin = 1024;

export interface IdleTimeout {
  readonly timeoutMs: number;
  /** Counts the bytes that have arrived so far. */
  readonly receivedBytes: () => number;
  /** The timer fires at this time of the monotonic clock, even if data still arrives. */
  readonly deadlineMs?: number;
}

/** Fires after the first period of `timeoutMs` in which no data has arrived. */
export function setIdleTimer(clock: Clock, limit: IdleTimeout, fire: () => void): Timer {
  const { timeoutMs, receivedBytes, deadlineMs = Infinity } = limit;
  const wait = (): Timer => {
    const before = receivedBytes();
    return clock.setTimer(Math.max(1, Math.min(timeoutMs, deadlineMs - clock.now())), () => {
      if (receivedBytes() - before >= dataBytesMin && clock.now() < deadlineMs) timer = wait();
      else fire();
    });
  };
  let timer = wait();
  return { cancel: () => timer.cancel() };
}
