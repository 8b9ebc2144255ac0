/**
 * Warns once if a client has never reached a server. Its calls keep retrying until their timeouts,
 * so a program with a wrong address would otherwise be silent for half a minute.
 */
import type { Clock } from "../../common/clock.js";

/** Counts from the first failure, so that a program that blocks its event loop gets no warning. */
const quietMs = 2000;

export class UnreachedWarning {
  readonly #clock: Clock;
  readonly #warn: (message: string) => void;
  #firstFailureMs: number | undefined;
  #isSettled = false;

  constructor(clock: Clock, warn: (message: string) => void) {
    this.#clock = clock;
    this.#warn = warn;
  }

  noteAnswer(): void {
    this.#isSettled = true;
  }

  /** @param problem Returns sentences that name the addresses, and the cause if it's known. */
  noteFailure(problem: () => string): void {
    if (this.#isSettled) return;
    const nowMs = this.#clock.now();
    this.#firstFailureMs ??= nowMs;
    if (nowMs - this.#firstFailureMs < quietMs) return;
    this.#isSettled = true;
    const advice = "Check that the nodes are running there, and aren't overloaded.";
    this.#warn(`${problem()} ${advice} The client keeps trying.`);
  }
}
