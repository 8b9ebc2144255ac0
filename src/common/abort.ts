/**
 * Listens to abort signals, combines them, and ends waits at a signal or a deadline. The work that
 * is waited for goes on, unless it has the signal too.
 *
 * Programs often pass one signal to all their calls, and Node.js warns of a leak if a signal has
 * more than ten listeners. So all callers of `onAbort` share one listener.
 */
import { ProglogError } from "./errors.ts";
import { SmallSet } from "./small-map.ts";

interface Watch {
  readonly runs: SmallSet<() => void>;
  readonly listener: () => void;
}

const watches = new WeakMap<AbortSignal, Watch>();
const spares: CallAbort[] = [];
const sparesMax = 256;
const ownRuns = Symbol("runs");
type OwnSignal = AbortSignal & { [ownRuns]?: Watch["runs"] };

/**
 * The controller for a frequent call. It runs the functions of `onAbort` itself, because adding and
 * removing a listener is slow. Its signal is an ordinary one.
 */
export class CallAbort {
  readonly #controller = new AbortController();
  readonly #runs = new SmallSet<() => void>();
  readonly signal: AbortSignal = this.#controller.signal;

  /** Creating a signal is a tenth of a small call's cost, so this reuses one if it can. */
  static take(): CallAbort {
    return spares.pop() ?? new CallAbort();
  }

  /** Call this once, when a taken controller's call has ended. Its signal may still abort later. */
  release(): void {
    const isClean = this.#runs.size === 0 && !this.signal.aborted;
    if (isClean && spares.length < sparesMax) spares.push(this);
  }

  constructor() {
    (this.signal as OwnSignal)[ownRuns] = this.#runs;
  }

  abort(reason?: unknown): void {
    if (this.signal.aborted) return;
    this.#controller.abort(reason);
    runAll(this.#runs);
  }
}

/** One of these functions may unregister another, which then doesn't run. */
function runAll(runs: Watch["runs"]): void {
  for (const run of [...runs]) if (runs.delete(run)) run();
}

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
  const own = (signal as OwnSignal)[ownRuns];
  if (own !== undefined) {
    own.add(run);
    return () => void own.delete(run);
  }
  const { runs, listener } = watches.get(signal) ?? watch(signal);
  if (runs.size === 0) signal.addEventListener("abort", listener, { once: true });
  runs.add(run);
  return () => {
    runs.delete(run);
    if (runs.size === 0) signal.removeEventListener("abort", listener);
  };
}

function watch(signal: AbortSignal): Watch {
  const runs = new SmallSet<() => void>();
  const made = { runs, listener: () => runAll(runs) };
  watches.set(signal, made);
  return made;
}

/**
 * Aborts a controller when the first of some signals does, or has, with the same reason.
 *
 * @returns A function that stops listening to the signals.
 */
export function forwardAbort(sources: readonly AbortSignal[], to: AbortController): () => void {
  if (sources.length === 0) return () => undefined;
  const abort = (): void => to.abort(sources.find(({ aborted }) => aborted)?.reason);
  const forgets = sources.map((source) => onAbort(source, abort));
  if (sources.some(({ aborted }) => aborted)) abort();
  return () => {
    for (const forget of forgets) forget();
  };
}

/** The usual `AbortError`. A new one, with its stack, would cost more than a small call. */
let endReason: unknown;

export interface LinkedAbort {
  /** Aborts when the first of its sources does, with the same reason. */
  readonly signal: AbortSignal;
  /** Aborts the signal and stops listening to the sources. */
  end(): void;
}

/**
 * Combines several signals into one, without leaving listeners on them afterwards. Some platforms
 * that the HTTP client runs on don't have `AbortSignal.any` yet.
 *
 * @throws ProglogError `invalid-request` if one of the arguments isn't a signal.
 */
export function linkedAbort(...given: readonly (AbortSignal | undefined)[]): LinkedAbort {
  const sources = given.map(signalOf).filter((source) => source !== undefined);
  const controller = new AbortController();
  const forget = forwardAbort(sources, controller);
  const end = (): void => {
    forget();
    if (controller.signal.aborted) return;
    controller.abort(endReason);
    endReason = controller.signal.reason;
  };
  return { signal: controller.signal, end };
}

/** Waits for a promise, or rejects with the signal's reason if the signal aborts first. */
export function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    const forget = onAbort(signal, abort);
    if (signal.aborted) abort();
    // Even after an abort, or a later rejection would end the process as unhandled.
    promise.then(resolve, reject).then(forget, forget);
  });
}

interface TimeLimit {
  /** A `Clock`. Its file imports this one. */
  readonly clock: { setTimer(delayMs: number, fire: () => void): { cancel(): void } };
  readonly timeoutMs: number;
  readonly timeoutError: () => Error;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs work with a signal that aborts after a time, or when the given signal does. It then rejects
 * at once, even if the work doesn't.
 */
export async function withTimeout<T>(
  { clock, timeoutMs, timeoutError, signal }: TimeLimit,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  signal?.throwIfAborted();
  const limit = new AbortController();
  const timer = clock.setTimer(timeoutMs, () => limit.abort(timeoutError()));
  const forget = forwardAbort(signal ? [signal] : [], limit);
  try {
    return await unlessAborted(work(limit.signal), limit.signal);
  } finally {
    timer.cancel();
    forget();
  }
}
