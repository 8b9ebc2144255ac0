/**
 * Requests to the core other than appends: changes of the members, of logs and of cursors, and
 * transfers of leadership.
 *
 * Each request gets one answer. Once a request is in the log, it waits until an entry is applied at
 * its index. The request has succeeded if the applied entry is its own, and has failed otherwise.
 * If this node doesn't see which entry is applied there, the outcome is unknown, and the change may
 * still be committed. That happens if a snapshot replaces the entry, the node stops, or no entry is
 * applied at the index in time.
 */
import type { Clock } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import type { Applied } from "../state-machine/state-machine.ts";
import { refusalError } from "./refusals.ts";

/** Called with the entry's result, with "done" after a leadership transfer, or with an error. */
type Answer = (result: Applied | "done" | ProglogError) => void;

interface ProposedChange {
  readonly id: number;
  readonly term: number;
  deadline: number;
}

/** How long a change that is in the log may take to be committed. */
const patienceMs = 10_000;

export class Changes {
  readonly #clock: Clock;
  readonly #answers = new Map<number, Answer>();
  /** Changes that are in the log, by index. */
  readonly #placed = new Map<number, ProposedChange>();
  #lastId = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * @returns An id that no append ever has: ids of appends count up, and ids of changes count down.
   */
  add(answer: Answer): number {
    this.#lastId -= 1;
    this.#answers.set(this.#lastId, answer);
    return this.#lastId;
  }

  finish(id: number, result: Applied | "done" | ProglogError): void {
    const answer = this.#answers.get(id);
    this.#answers.delete(id);
    answer?.(result);
  }

  /** The core has placed the change in the log. */
  accepted(id: number, index: number, term: number): void {
    const before = this.#placed.get(index);
    if (before !== undefined) this.finish(before.id, unknownChange());
    this.#placed.set(index, { id, term, deadline: this.#clock.now() + patienceMs });
  }

  /**
   * Called when an entry was applied. A change that waits at this index is in force if the entry is
   * its own. Otherwise, the change will never take effect.
   */
  applied(index: number, term: number, applied: Applied | "done" = "done"): void {
    const placed = this.#placed.get(index);
    if (placed === undefined) return;
    this.#placed.delete(index);
    this.finish(placed.id, placed.term === term ? applied : refusalError("leadership-lost"));
  }

  /** A snapshot replaced everything up to the index, so the outcome of changes there is unknown. */
  overtaken(index: number): void {
    for (const [placed, { id }] of this.#placed) {
      if (placed > index) continue;
      this.#placed.delete(placed);
      this.finish(id, unknownChange());
    }
  }

  /**
   * The next leader may still commit what is in the log, so changes keep waiting for a short time.
   */
  leadershipLost(graceMs: number): void {
    const deadline = this.#clock.now() + graceMs;
    for (const placed of this.#placed.values()) {
      placed.deadline = Math.min(placed.deadline, deadline);
    }
  }

  expire(): void {
    const now = this.#clock.now();
    for (const [index, { id, deadline }] of this.#placed) {
      if (deadline > now) continue;
      this.#placed.delete(index);
      this.finish(id, unknownChange());
    }
  }

  /** Ends all requests, because the node stops. */
  close(): void {
    for (const { id } of this.#placed.values()) this.finish(id, unknownChange());
    this.#placed.clear();
    // The rest are transfers, and the other node may still take over.
    for (const id of [...this.#answers.keys()]) {
      this.finish(id, refusalError("transfer-unconfirmed"));
    }
  }
}

function unknownChange(): ProglogError {
  const detail =
    "The change wasn't confirmed in time, but may still be applied. Check before you retry.";
  return new ProglogError("outcome-unknown", detail);
}
