/**
 * Calls the functions that a program has given to proglog, such as listeners and `onError`.
 * Browsers load this file.
 *
 * Invariant: whatever such a function throws or rejects with, and whichever listeners it adds,
 * proglog goes on and the process neither ends nor freezes.
 */
import type { Clock } from "./clock.ts";
import { formatValue } from "./format-value.ts";

/**
 * Calls a function of the program, and doesn't wait for it.
 *
 * @param onFailure Gets what the function throws, or what its promise rejects with. Must not throw.
 */
export function callSafely(call: () => unknown, onFailure: (error: unknown) => void): void {
  try {
    const result = call();
    if (Object(result) === result) Promise.resolve(result).catch(onFailure);
  } catch (error) {
    onFailure(error);
  }
}

/**
 * Prints an error that no function of the program can be told about. Never throws.
 *
 * @param where Ends the sentence "an error in", such as "a table's listener".
 */
export function printError(where: string, error: unknown): void {
  try {
    // eslint-disable-next-line no-console -- nothing else would show the error
    console.error(`proglog: an error in ${where}:`, error);
  } catch {
    // The error can't be shown, or the program's console throws. Nothing else could show it.
  }
}

/** An `onFailure` for a function that is called all the time. It prints only the first error. */
export function printFirstError(where: string): (error: unknown) => void {
  let hasPrinted = false;
  return (error) => {
    if (!hasPrinted) printError(where, error);
    hasPrinted = true;
  };
}

/** Like `String`, which throws for some of the things that a program can throw. */
export function textOfThrown(error: unknown): string {
  try {
    return String(error);
  } catch {
    return formatValue(error);
  }
}

/** The listeners that a program has added for one kind of event. */
export class Listeners<Event extends readonly unknown[]> {
  readonly #all = new Set<(...event: Event) => unknown>();
  readonly #onFailure: (error: unknown) => void;

  /** @param onFailure As for `callSafely`. */
  constructor(onFailure: (error: unknown) => void) {
    this.#onFailure = onFailure;
  }

  /** @returns A function that removes the listener. */
  add(listener: (...event: Event) => unknown): () => void {
    this.#all.add(listener);
    return () => void this.#all.delete(listener);
  }

  /** Calls each listener once. One that is added meanwhile hears only of later events. */
  tell(...event: Event): void {
    // Without the copy, a listener that subscribes again would be called without end.
    for (const listener of [...this.#all]) {
      if (this.#all.has(listener)) callSafely(() => listener(...event), this.#onFailure);
    }
  }
}

/** Resolves in a later turn of the event loop. Awaiting any other promise may not let it turn. */
export function nextTurn(clock: Pick<Clock, "defer">): Promise<void> {
  return new Promise<void>((resolve) => clock.defer(resolve));
}

/** How long a loop may run the program's code before timers and I/O get a turn. */
const stretchMs = 20;

/**
 * Interrupts a loop that runs the program's code for one record after another. Otherwise, many
 * short computations would add up to a long one, during which no lease is renewed.
 */
export class EventLoopYielder {
  readonly #clock: Clock;
  #dueMs: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#dueMs = clock.now() + stretchMs;
  }

  /** Returns a promise to await if it's time for a break, and otherwise undefined. */
  take(): Promise<void> | undefined {
    if (this.#clock.now() < this.#dueMs) return undefined;
    return nextTurn(this.#clock).then(() => void (this.#dueMs = this.#clock.now() + stretchMs));
  }
}

/** Returns a function that gives a warning to the program, and never throws. */
export function warnerOf(
  onWarning: (message: string) => unknown = printWarning,
): (message: string) => void {
  return (message) =>
    callSafely(
      () => onWarning(message),
      (error) => printError("onWarning", error),
    );
}

/** Shows a warning of a client whose program has no `onWarning`. */
export function printWarning(message: string): void {
  // eslint-disable-next-line no-console -- nothing else would show the warning
  console.warn(`proglog: ${message}`);
}

/** Returns undefined if the step throws. Its caller says why that error doesn't matter. */
export function unlessThrown<T>(step: () => T): T | undefined {
  try {
    return step();
  } catch {
    return undefined;
  }
}
