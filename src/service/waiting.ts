/**
 * Functions that wait until something happens. A wait always ends: when the awaited event has
 * happened, when the time is up, or when the caller's signal aborts.
 *
 * Whichever comes first, no timer and no listener stays behind.
 */
import { onAbort } from "../common/abort.ts";
import type { Clock } from "../common/clock.ts";

/** How a wait ended. */
export type WaitEnd = "done" | "timeout" | "aborted";

export interface WaitLimits {
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Waits for one call of a listener.
 *
 * @param subscribe Registers the listener and returns a function that removes it.
 */
export function waitForCall(
  clock: Clock,
  subscribe: (listener: () => void) => () => void,
  limits: WaitLimits,
): Promise<WaitEnd> {
  const { timeoutMs, signal } = limits;
  if (signal?.aborted === true) return Promise.resolve("aborted");
  return new Promise((resolve) => {
    const finish = (end: WaitEnd): void => {
      unsubscribe();
      timer?.cancel();
      forget?.();
      resolve(end);
    };
    const timer =
      timeoutMs === undefined
        ? undefined
        : clock.setTimer(timeoutMs, () => {
            finish("timeout");
          });
    const unsubscribe = subscribe(() => {
      finish("done");
    });
    const forget = signal && onAbort(signal, () => finish("aborted"));
  });
}

/** Waits for a promise, within the limits. If it settles later, its result is ignored. */
export async function waitFor(
  clock: Clock,
  promise: Promise<unknown>,
  limits: WaitLimits,
): Promise<WaitEnd> {
  // An error after the wait has ended is ignored. Otherwise it would be an unhandled rejection.
  promise.catch(() => undefined);
  let failure: unknown;
  let hasFailed = false;
  const end = await waitForCall(
    clock,
    (listener) => {
      promise.then(listener, (error: unknown) => {
        failure = error;
        hasFailed = true;
        listener();
      });
      return () => undefined;
    },
    limits,
  );
  if (hasFailed) throw failure;
  return end;
}
