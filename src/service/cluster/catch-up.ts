/**
 * Tracks whether this node has caught up, and decides when lookups of logs and cursors must wait.
 *
 * A node starts with the state of its last checkpoint. It applies the rest of its Raft log only
 * once a leader has said that those entries are committed. Until then, it knows less than it has
 * acknowledged, and a few entries may hold millions of records.
 */
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Replica } from "../../replica/replica.ts";
import type { DiskSpaceError } from "../../replica/snapshot/snapshot-receiver.ts";
import { waitForCall } from "../waiting.ts";

/** A leader has caught up if fewer committed entries than this wait to be applied. */
const leaderBehindMax = 1000;
/**
 * In election timeouts: how far a follower may be behind its leader, and how long a node that has
 * just started expects a leader.
 */
const graceTimeouts = 5;
const mebibyte = 1024 * 1024;

export interface CatchUpParts {
  readonly replica: Replica;
  readonly clock: Clock;
  readonly electionTimeoutMs: number;
  /** Waits until this node has everything that was acknowledged before the call. */
  readonly confirm: () => Promise<void>;
  /** Set while the snapshot that this node needs doesn't fit on its disk. */
  readonly shortage?: () => DiskSpaceError | undefined;
}

export class CatchUp {
  readonly #parts: CatchUpParts;
  readonly #graceMs: number;
  readonly #startMs: number;
  /** The last index of the Raft log at startup. */
  readonly #foundIndex: number;
  #wasDone = false;
  /** Undefined while this node knows a leader. */
  #leaderlessSinceMs: number | undefined;

  constructor(parts: CatchUpParts) {
    this.#parts = parts;
    this.#graceMs = graceTimeouts * parts.electionTimeoutMs;
    this.#startMs = parts.clock.now();
    this.#foundIndex = parts.replica.status().lastIndex;
    // The replica calls back before it has noted the leader's commit index in the same message.
    const note = (): void => {
      if (!this.#wasDone) queueMicrotask(() => (this.#wasDone ||= this.isDone));
    };
    parts.replica.onApplied(note);
    parts.replica.onChange(() => {
      this.#noteLeader();
      note();
    });
    this.#noteLeader();
  }

  #noteLeader(): void {
    if (this.#hasLeader) this.#leaderlessSinceMs = undefined;
    else this.#leaderlessSinceMs ??= this.#parts.clock.now();
  }

  /** True if this node has caught up at any time since its start. */
  get hasBeenDone(): boolean {
    return this.#wasDone || this.isDone;
  }

  /** The committed entries that this node knows of, and hasn't applied. */
  get entriesLeft(): number {
    const { replica } = this.#parts;
    if (!replica.isLeader) return replica.lag.entries;
    return replica.status().commitIndex - replica.appliedIndex;
  }

  /** True if this node knows a leader, and lacks at most what was committed in the last seconds. */
  get isDone(): boolean {
    const { replica } = this.#parts;
    // Until it commits an entry of its own term, a new leader's commit index may be far too low.
    if (!this.#hasLeader || !replica.hasAppliedInTerm) return false;
    return replica.isLeader ? this.entriesLeft < leaderBehindMax : replica.lag.ms <= this.#graceMs;
  }

  /** Why a lack of disk space keeps this follower from catching up; undefined if it doesn't. */
  get obstacle(): string | undefined {
    const { replica, shortage } = this.#parts;
    if (replica.isLeader) return undefined;
    const isBehind = this.entriesLeft > 0 && !this.isDone;
    const { neededBytes, freeBytes = 0 } = (isBehind ? shortage?.() : undefined) ?? {};
    if (neededBytes !== undefined) {
      const needed = `it needs a snapshot of ${Math.ceil(neededBytes / mebibyte)} MiB`;
      return `${needed}, and its disk has only ${Math.floor(freeBytes / mebibyte)} MiB free`;
    }
    return replica.logs.isFull || (isBehind && replica.disk.isRaftLogFull)
      ? "its disk is full"
      : undefined;
  }

  /**
   * How long this node has lacked committed entries; Infinity if it has since its start. The time
   * without a leader counts too, because the other members may be committing without this node.
   */
  get lagMs(): number {
    const { replica, clock } = this.#parts;
    // A leader may have overwritten uncommitted entries that the node had at startup.
    const foundIndex = Math.min(this.#foundIndex, replica.status().lastIndex);
    if (replica.appliedIndex < foundIndex) return Infinity;
    return Math.max(replica.lag.ms, clock.now() - (this.#leaderlessSinceMs ?? Infinity));
  }

  get #hasLeader(): boolean {
    return this.#parts.replica.status().leaderId !== null;
  }

  /**
   * Waits until this node may describe a log. Without a leader, it describes what it has, because
   * clients need the log's id to read the records that it has.
   *
   * @throws ProglogError `cannot-confirm`
   */
  async beforeLookup(): Promise<void> {
    const { replica, clock, confirm } = this.#parts;
    if (this.isDone) return;
    const timeoutMs = this.#startMs + this.#graceMs - clock.now();
    if (!this.#hasLeader && this.lagMs === Infinity && timeoutMs > 0) {
      const subscribe = (end: () => void): (() => void) =>
        replica.onChange(() => {
          if (this.#hasLeader) end();
        });
      await waitForCall(clock, subscribe, { timeoutMs });
    }
    if (this.#hasLeader) await confirm();
  }

  /**
   * Waits until this node may list logs or cursors. Without a leader, it lists what it has, unless
   * it hasn't caught up since its start.
   *
   * @throws ProglogError `cannot-confirm`
   */
  async beforeList(): Promise<void> {
    await this.beforeLookup();
    if (this.#hasLeader || this.lagMs < Infinity) return;
    const detail =
      "This node has just started, and needs a leader to catch up. Try another node, or retry.";
    throw new ProglogError("cannot-confirm", detail, { retryAfterMs: 1000 });
  }

  /** If this node is the only voter, waits until it has caught up, or makes no progress. */
  async ifAlone(signal: AbortSignal): Promise<void> {
    const { replica, clock } = this.#parts;
    const { id, configuration } = replica.status();
    if (configuration.voters.length !== 1 || configuration.voters[0]?.id !== id) return;
    const limits = { timeoutMs: this.#graceMs, signal };
    while (!replica.isLeader || !replica.hasAppliedInTerm) {
      if ((await waitForCall(clock, (end) => replica.onApplied(end), limits)) !== "done") return;
    }
  }
}
