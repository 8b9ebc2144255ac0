/**
 * Exchanges times with the other members for the cluster's time (cluster-time.ts), and warns about
 * wrong clocks. The times travel with Raft's messages, but the core doesn't read them.
 *
 * Timestamps never decrease along the log. If the cluster's time was an hour ahead for a single
 * append, all records of the next hour get the same timestamp. The leader can't tell which time is
 * right, so it logs a warning, and an operator must investigate.
 */
import { setRoutineTimer } from "../../common/clock.ts";
import type { Timer } from "../../common/clock.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Message, NodeId } from "../../raft/index.ts";
import type { TimedMessage } from "../transport.ts";
import { ClusterTime } from "./cluster-time.ts";
import type { ClusterTimeParts } from "./cluster-time.ts";

/** Clocks of healthy machines differ by less than this. */
const apartMsMax = 10_000;
/** How often the node looks at its clock, and tells each peer the time. */
const lookMs = 500;

export interface ClockWatchParts extends ClusterTimeParts {
  readonly logger: Logger;
}

export class ClockWatch {
  readonly time: ClusterTime;
  readonly #parts: ClockWatchParts;
  #timer: Timer | undefined;
  #isAhead = false;
  #isOff = false;
  /** The peers that were told the time since the last look, and in which term. */
  readonly #told = new Map<NodeId, number>();

  constructor(parts: ClockWatchParts) {
    this.#parts = parts;
    this.time = new ClusterTime(parts);
  }

  /**
   * Call this when the members change. The cluster's time may change too, so it's sent to all peers
   * again.
   */
  setOthers(voters: readonly NodeId[], learners: readonly NodeId[]): void {
    this.time.setOthers(voters, learners);
    this.#told.clear();
  }

  /** An outgoing message, with the time if its receiver needs it. */
  timed(message: Message): TimedMessage {
    const { type, to, term } = message;
    if (type === "voteResponse") {
      const clusterMs = this.time.agreedMs();
      return {
        ...message,
        wallMs: this.time.ownMs(),
        ...(clusterMs !== undefined && { clusterMs }),
      };
    }
    const isAppend = type === "appendRequest" || type === "appendResponse";
    if (!isAppend || this.#told.get(to) === term) return message;
    this.#told.set(to, term);
    return { ...message, wallMs: type === "appendRequest" ? this.time.nowMs() : this.time.ownMs() };
  }

  /** Notes the time in an incoming message. @param term This node's term. */
  hear(message: TimedMessage, term: number): void {
    const { type, from, wallMs, clusterMs } = message;
    if (wallMs === undefined || message.term < term) return;
    if (clusterMs !== undefined) this.time.hearAgreed(clusterMs);
    if (type === "appendRequest") this.time.hearLeader(wallMs);
    else this.time.hearMember(from, wallMs);
  }

  /** How far the log is ahead of this leader's time; 0 if the difference is normal. */
  get aheadMs(): number {
    const { isLeader, timestampMs } = this.#parts;
    const aheadMs = timestampMs() - this.time.nowMs();
    return isLeader() && aheadMs > apartMsMax ? aheadMs : 0;
  }

  start(): void {
    this.#timer = setRoutineTimer(this.#parts.clock, lookMs, () => {
      this.#look();
      this.start();
    });
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #look(): void {
    const { clock, logger } = this.#parts;
    this.#told.clear();
    const { aheadMs } = this;
    if (aheadMs > 0 && !this.#isAhead) logger.warn({ aheadMs }, "timestamps-ahead");
    this.#isAhead = aheadMs > 0;
    const offMs = clock.wallNow() - this.time.nowMs();
    const isOff = Math.abs(offMs) > apartMsMax;
    if (isOff && !this.#isOff) logger.warn({ offMs }, "clock-ignored");
    this.#isOff = isOff;
  }
}
