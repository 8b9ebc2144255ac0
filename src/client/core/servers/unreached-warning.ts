/**
 * Warns once if a client has never reached a server. Its calls keep retrying until their timeouts,
 * so a program with a wrong address would otherwise be silent for half a minute.
 */
import type { Clock } from "../../../common/clock.ts";

/**
 * The time from the first failure to the warning. It passes in steps, so the time in which a
 * program blocks its own event loop hardly counts.
 */
const quiet = { stepMs: 250, stepCount: 8 };

export class UnreachedWarning {
  readonly #clock: Clock;
  readonly #warn: (message: string) => void;
  /** Undefined until the first failure. */
  #stepsLeft: number | undefined;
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
    if (this.#stepsLeft === undefined) this.#countDown(quiet.stepCount);
    if (this.#stepsLeft !== 0) return;
    this.#isSettled = true;
    const advice = "Check that the nodes are running there, and aren't overloaded.";
    this.#warn(`${problem()} ${advice} The client keeps trying.`);
  }

  #countDown(stepsLeft: number): void {
    this.#stepsLeft = stepsLeft;
    if (stepsLeft === 0 || this.#isSettled) return;
    this.#clock.setTimer(quiet.stepMs, () => this.#countDown(stepsLeft - 1));
  }
}
