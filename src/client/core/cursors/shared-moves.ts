/**
 * Sends shared appends. A shared append is one atomic append that combines consecutive calls of a
 * consumer which don't have the same producer: appends to several logs, atomic appends and cursor
 * commits (ADR-0070). Meanwhile, each call stays queued in its own producer, with its timeout and
 * its signal.
 *
 * This is only an optimization. If the shared append is certainly not applied, the first call is
 * sent separately, with the usual retries and errors. The other calls are then combined again, half
 * as many at a time.
 */
import type { CursorMove } from "../../../common/api/log-description.ts";
import { present } from "../../../common/assert.ts";
import type { Outcome, ProglogError } from "../../../common/errors.ts";
import type { Calls } from "../calls/calls.ts";
import type { OffsetRange, Sharing } from "../writes/cursor-moves.ts";
import { Run } from "../writes/offers.ts";

/** After this many failures in a row, assume that shared appends are blocked, as by a proxy. */
const failuresMax = 3;
/** Refusals that an append with fewer calls may avoid. */
const avoidable: ReadonlySet<string> = new Set([
  "record-too-large",
  "invalid-request",
  "unknown-log",
  "overloaded",
]);

export class SharedMoves implements Sharing {
  readonly #calls: Calls;
  readonly #moveOf: (range: OffsetRange) => Promise<CursorMove>;
  #countMax = Infinity;
  #failures = 0;
  #hasWorked = false;

  constructor(calls: Calls, moveOf: (range: OffsetRange) => Promise<CursorMove>) {
    this.#calls = calls;
    this.#moveOf = moveOf;
  }

  /**
   * True if the last shared append was applied. Only then does the back-pressure estimate for
   * `ready()` assume that later calls will be combined too.
   */
  get hasWorked(): boolean {
    return this.#hasWorked;
  }

  /** Starts collecting offers. Returns undefined while shared appends are assumed to be blocked. */
  newRun(): Run | undefined {
    return this.#calls.features.has("sharedMoves") ? new Run(this.#countMax) : undefined;
  }

  /**
   * Sends a shared append, and settles its calls. If the outcome is `not_applied`, the calls stay
   * queued in their producers instead. Never rejects.
   */
  async send(run: Run, range: OffsetRange, ended: Promise<unknown>): Promise<Outcome> {
    const { outcome, error } = await run.send(async (joined) => {
      const cursor = await this.#moveOf(range);
      const send = present(this.#calls.sendShared, "a client has atomic appends");
      return send({ cursor, ended, ...joined });
    });
    if (error !== undefined) this.#failed(error, run.offers.length);
    else {
      this.#hasWorked = true;
      this.#failures = 0;
      this.#countMax *= 2;
    }
    return outcome;
  }

  #failed({ code, retryable }: ProglogError, count: number): void {
    this.#hasWorked = false;
    this.#countMax = Math.max(2, Math.ceil(count / 2));
    const isDenied = code === "permission-denied" && !retryable;
    if (count <= 2 || !(avoidable.has(code) || isDenied)) this.#failures += 1;
    // With `not-found`, a proxy has said that it blocks the method.
    if (code === "not-found" || this.#failures >= failuresMax)
      this.#calls.features.refused("sharedMoves");
  }
}
