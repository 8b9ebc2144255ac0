/**
 * Decides how long an outdated share waits for the commits of its records. The consumer's own pace
 * sets that time, so a program that keeps committing never loses pending work in a rebalance.
 *
 * A "lagging" commit is one that the loop doesn't wait for: it comes from a stream or a timer, for
 * example. A program that commits only inside its loop can't commit while it waits for a record.
 */
import type { Clock } from "../../../common/clock.ts";

/**
 * The bounds of the two steps of a handover. First, the program gets more records, because it may
 * commit only some. Then it gets none, because its commits may lag behind. The minimums apply until
 * the program has shown its pace, and free the keys of one that never commits.
 */
const bounds = { readingMs: 5000, waitingMs: 10_000, mostMs: 600_000 };
/** How much of the longest pause is remembered after each later commit. */
const fading = 0.9;

export class CommitPace {
  /** True while the program waits for its next record. */
  isWaiting = true;
  readonly #clock: Clock;
  /** Since when the program has had uncommitted records, and hasn't committed any. */
  #sinceMs = 0;
  /** The longest recent pause before a commit. */
  #longestMs = 0;
  #isLagging = false;
  #pendingCount = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Notes that the program gets a record after it has committed all earlier ones. */
  begin(): void {
    this.#sinceMs = this.#clock.now();
  }

  /** Notes a commit, or an append with `after`. @param isLast True for the newest record. */
  note(call: Promise<unknown>, isLast: boolean): void {
    const nowMs = this.#clock.now();
    this.#isLagging = this.isWaiting || !isLast;
    this.#longestMs = Math.max(nowMs - this.#sinceMs, this.#longestMs * fading);
    this.#sinceMs = nowMs;
    this.#pendingCount += 1;
    const end = (): void => {
      this.#pendingCount -= 1;
      this.#sinceMs = this.#clock.now();
    };
    call.then(end, end);
  }

  get #patienceMs(): number {
    return Math.min(bounds.mostMs, 2 * this.#longestMs);
  }

  /** True if further records may lead to a commit. */
  needsMore(outdatedMs: number, idleMs: number): boolean {
    const nowMs = this.#clock.now();
    if (this.isWaiting && nowMs - idleMs >= bounds.readingMs) return false;
    return nowMs - outdatedMs < Math.max(bounds.readingMs, this.#isLagging ? 0 : this.#patienceMs);
  }

  /** True if the program has stopped committing. @param idleMs Since when it has been waiting. */
  hasStopped(idleMs: number): boolean {
    const limitMs = Math.max(bounds.waitingMs, this.#isLagging ? this.#patienceMs : 0);
    const silentMs = this.#clock.now() - Math.max(idleMs, this.#sinceMs);
    return this.#pendingCount === 0 && silentMs >= limitMs;
  }
}
