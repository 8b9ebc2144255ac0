/**
 * Lets many calls listen to the same `AbortSignal` through a single event listener.
 *
 * Programs often pass one signal to all their calls, and Node.js warns of a leak if a signal has
 * more than ten listeners.
 */
import { ProglogError } from "../../common/errors.js";

interface Watch {
  readonly runs: Set<() => void>;
  readonly listener: () => void;
}

const watches = new WeakMap<AbortSignal, Watch>();

/**
 * Checks the option `signal`. `null` means no signal, as for `fetch`.
 *
 * @throws ProglogError `invalid-request` for any other value that isn't a signal, such as an
 *   `AbortController`.
 */
export function signalOf(given: unknown): AbortSignal | undefined {
  if (given === undefined || given === null) return undefined;
  const { aborted, addEventListener } = Object(given) as Partial<AbortSignal>;
  const isSignal = typeof aborted === "boolean" && typeof addEventListener === "function";
  if (isSignal) return given as AbortSignal;
  throw new ProglogError("invalid-request", "Option signal must be an AbortSignal.");
}

/**
 * Runs a function when a signal aborts. Does nothing if the signal has already aborted.
 *
 * @param run Must not throw, and must not be registered for this signal yet.
 * @returns A function that unregisters `run`.
 */
export function onAbort(signal: AbortSignal, run: () => void): () => void {
  const { runs, listener } = watches.get(signal) ?? watch(signal);
  if (runs.size === 0) signal.addEventListener("abort", listener, { once: true });
  runs.add(run);
  return () => {
    runs.delete(run);
    if (runs.size === 0) signal.removeEventListener("abort", listener);
  };
}

function watch(signal: AbortSignal): Watch {
  const runs = new Set<() => void>();
  const listener = (): void => {
    // One of these functions may unregister another, which then doesn't run.
    for (const run of runs) {
      runs.delete(run);
      run();
    }
  };
  const made = { runs, listener };
  watches.set(signal, made);
  return made;
}
