/**
 * The leader's view of one follower: how far its log reaches, and how much is in flight to it.
 *
 * - `probe`: the leader doesn't know where the logs match. It sends one append and waits for the
 *   answer.
 * - `replicate`: the leader knows where the logs match. It sends a stream of appends, with limits
 *   on their count and bytes.
 * - `snapshot`: the leader's log no longer has the entries that the follower needs. The follower
 *   was offered a snapshot and gets no appends.
 *
 * Invariants: matchIndex < nextIndex. matchIndex starts at 0, never at a guess, and never falls.
 * The messages in flight exceed their limits by at most one message.
 */
import { assert } from "../common/assert.ts";
import type { Fitness } from "./message.ts";

export type ProgressState = "probe" | "replicate" | "snapshot";

export interface InflightLimits {
  readonly countMax: number;
  readonly bytesMax: number;
}

export class Progress {
  state: ProgressState = "probe";
  matchIndex = 0;
  nextIndex: number;
  /** In `probe`: an append was sent. The next one waits for any answer, even one to a heartbeat. */
  probeSent = false;
  /** In `probe`: the entries at nextIndex were sent once, and may still be on their way. */
  hasProbed = false;
  /** The host is reading entries for this peer. */
  loading = false;
  /** In `snapshot`: the index that was offered. */
  offeredIndex = 0;
  /** In `snapshot`: the tick of the last offer. An offer can be lost, so it is repeated. */
  offeredTick = 0;
  /**
   * Tick of the peer's last message in this term, for check-quorum. Until the peer sends a message,
   * this is the tick at which this object was created, so that the peer has time to answer.
   */
  heardTick: number;
  /**
   * True once the peer has answered this leader. Before that, the leader only assumes that the peer
   * is up.
   */
  hasAnswered = false;
  /** The fitness in the peer's last response. Undefined until it has answered. */
  fitness: Fitness | undefined;
  /**
   * The last tick at which the peer acknowledged new entries. It is also updated while the peer has
   * nothing to acknowledge, because it has all entries or is waiting for a snapshot.
   */
  advancedTick: number;
  /** True if entries have been lost on their way since `advancedTick`. */
  hasLostEntries = false;
  /**
   * Tick at which the leader last sent the peer a heartbeat, or an append that serves as one. An
   * append that is queued behind other appends doesn't serve as one, because it may arrive late.
   */
  sentTick = 0;
  /** Tick at which the wait for the next acknowledgement started. */
  ackTick = 0;
  /**
   * Tick at which the peer first refused entries that it had reported as durable. Reset to
   * undefined when the peer accepts an append.
   */
  forgetTick: number | undefined;
  /** Highest commitIndex that was sent to the peer. */
  sentCommit = 0;
  /** Latest read round that the peer has answered. */
  round = 0;
  /**
   * A "lap" measures how fast the peer catches up, like a round in thesis §4.2.1. It starts by
   * recording the leader's last index, and ends when the peer has acknowledged that index.
   */
  #lap = { lastIndex: 0, startTick: -Infinity };
  /** Duration of the last complete lap. */
  #lapTicks = Infinity;
  readonly #limits: InflightLimits;
  #inflight: { readonly lastIndex: number; readonly bytes: number }[] = [];
  #inflightBytes = 0;

  constructor(nextIndex: number, heardTick: number, limits: InflightLimits) {
    this.nextIndex = nextIndex;
    this.heardTick = heardTick;
    this.advancedTick = heardTick;
    this.#limits = limits;
  }

  get inflightCount(): number {
    return this.#inflight.length;
  }

  get inflightBytes(): number {
    return this.#inflightBytes;
  }

  /** True if nothing more may be sent before an answer. */
  get isPaused(): boolean {
    switch (this.state) {
      case "probe":
        return this.probeSent || this.loading;
      case "replicate":
        return (
          this.loading ||
          this.#inflight.length >= this.#limits.countMax ||
          this.#inflightBytes >= this.#limits.bytesMax
        );
      case "snapshot":
        return true;
    }
  }

  /** Notes that the peer has answered, whatever the answer says. */
  answered(tick: number): void {
    this.heardTick = tick;
    this.hasAnswered = true;
  }

  noteAdvance(tick: number): void {
    this.advancedTick = tick;
    this.hasLostEntries = false;
  }

  /** If the peer has finished the current lap, starts a new one at the log's end. */
  noteLap(lastIndex: number, tick: number): void {
    if (this.matchIndex < this.#lap.lastIndex) return;
    this.#lapTicks = tick - this.#lap.startTick;
    this.#lap = { lastIndex, startTick: tick };
  }

  /**
   * True if neither the peer's last catch-up round (`#lap`) nor its current one has taken more than
   * `ticksMax` (thesis §4.2.1). Time is a better measure than the number of missing entries,
   * because on a slow link many entries are always in flight, even to a peer that keeps up.
   */
  keepsUp(ticksMax: number, tick: number): boolean {
    return Math.max(this.#lapTicks, tick - this.#lap.startTick) <= ticksMax;
  }

  /**
   * True if the peer seems to have lost entries: for at least `ticksMin`, it has been rejecting
   * appends at indexes that it had already acknowledged.
   */
  hasForgotten(ticksMin: number, tick: number): boolean {
    return tick - (this.forgetTick ?? tick) >= ticksMin;
  }

  /** Notes a message that was sent. Its last entry is `lastIndex`. */
  sent(lastIndex: number, bytes: number, tick: number): void {
    assert(lastIndex >= this.nextIndex, "a message with entries moves nextIndex");
    if (this.#inflight.length === 0) this.ackTick = tick;
    if (this.state === "probe") {
      this.probeSent = true;
      this.hasProbed = true;
      return;
    }
    this.#inflight.push({ lastIndex, bytes });
    this.#inflightBytes += bytes;
    this.nextIndex = lastIndex + 1;
  }

  /**
   * Notes an acknowledgement.
   *
   * @returns True if matchIndex grew.
   */
  acknowledge(index: number, tick: number): boolean {
    if ((this.#inflight[0]?.lastIndex ?? Infinity) <= index) this.ackTick = tick;
    while (this.#inflight.length > 0 && (this.#inflight[0]?.lastIndex ?? 0) <= index) {
      this.#inflightBytes -= this.#inflight.shift()?.bytes ?? 0;
    }
    this.nextIndex = Math.max(this.nextIndex, index + 1);
    if (index <= this.matchIndex) return false;
    this.matchIndex = index;
    this.noteAdvance(tick);
    return true;
  }

  /** Goes back to one append at a time, starting at `nextIndex`. */
  becomeProbe(nextIndex: number): void {
    this.state = "probe";
    this.hasProbed = false;
    this.probeSent = false;
    this.nextIndex = Math.max(nextIndex, this.matchIndex + 1);
    this.#clearInflight();
  }

  becomeReplicate(): void {
    this.state = "replicate";
    this.probeSent = false;
    this.nextIndex = this.matchIndex + 1;
    this.#clearInflight();
  }

  /**
   * Pauses appends until the peer holds the offered snapshot, or enough entries for appends to
   * continue.
   */
  becomeSnapshot(offeredIndex: number, tick: number): void {
    this.state = "snapshot";
    this.offeredIndex = offeredIndex;
    this.nextIndex = Math.max(this.nextIndex, offeredIndex + 1);
    this.offeredTick = tick;
    this.#clearInflight();
  }

  #clearInflight(): void {
    this.#inflight = [];
    this.#inflightBytes = 0;
  }
}
