/**
 * The messages between the nodes of one Raft group, and the entries of the log.
 *
 * Messages may be lost, duplicated, delayed and reordered. Each carries its sender's term. These
 * types are plain data; the transport decides how they are encoded.
 */

/** A node's identity: a UUID, never reused. */
export type NodeId = string;

/**
 * A member in the configuration. Its addresses may be outdated. Handshakes report the current ones.
 */
export interface Member {
  readonly id: NodeId;
  readonly name: string;
  readonly rpcAddr: string;
  readonly httpAddr: string;
  /** A learner with this flag becomes a voter only if somebody asks for its promotion. */
  readonly isStandby?: true;
}

/** The members. No id is in both lists. */
export interface Configuration {
  readonly voters: readonly Member[];
  readonly learners: readonly Member[];
}

/**
 * - `noop`: the first entry of a new leader.
 * - `configuration`: the members of the cluster from this entry on (thesis §4.1).
 * - `command`: data for the state machine.
 */
export type EntryKind = "noop" | "configuration" | "command";

/** One entry of the Raft log. The core passes `data` on without reading it. */
export interface Entry {
  /** Number of the entry in the log, from 1. */
  readonly index: number;
  readonly term: number;
  readonly kind: EntryKind;
  /** Present if and only if `kind` is `configuration`. */
  readonly configuration?: Configuration;
  /** Opaque to the core. */
  readonly data: Buffer;
}

/**
 * Term and vote. They must be durable before any message that depends on them is sent (Raft, figure
 * 2).
 */
export interface HardState {
  readonly term: number;
  readonly vote: NodeId | null;
}

/**
 * Whether a node could serve as the leader, or why not (fitness.ts). The order matches the encoding
 * on the wire.
 */
export const fitnesses = [
  "fit",
  "disk-full",
  "writes-stuck",
  "reads-stuck",
  "applying-stuck",
  /** The sender runs a newer release, and is unfit for a reason that this release doesn't know. */
  "unfit",
] as const;
export type Fitness = (typeof fitnesses)[number];

interface Addressed {
  readonly from: NodeId;
  readonly to: NodeId;
  /**
   * The sender's term. In a pre-vote request, and in a response that grants it, it is the term of
   * the planned campaign.
   */
  readonly term: number;
}

/**
 * Asks for a vote (Raft §5.2, §5.4.1). With `preVote`, it is a pre-vote, which changes no state
 * (thesis §9.6).
 */
export interface VoteRequest extends Addressed {
  readonly type: "voteRequest";
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly preVote: boolean;
  /**
   * True if the sender is the target of a leadership transfer. Stickiness then doesn't apply
   * (thesis §4.2.3).
   */
  readonly transfer: boolean;
  /** Set if the sender is unfit, and so can't replace a failing leader (fitness.ts). */
  readonly isUnfit?: true;
}

interface WithSpareBytes {
  /**
   * The sender's free disk space beyond its reserve (disk-space.ts). The host adds this field when
   * it sends the message.
   */
  readonly spareBytes?: number;
}

export interface VoteResponse extends Addressed, WithSpareBytes {
  readonly type: "voteResponse";
  readonly granted: boolean;
  readonly preVote: boolean;
  /**
   * How many leaders in a row have recently stepped down because of slow commits (slow-commits.ts).
   */
  readonly slowLeaders?: number;
}

/** Appends entries (Raft §5.3). Without entries, it is a heartbeat or a probe. */
export interface AppendEntriesRequest extends Addressed {
  readonly type: "appendRequest";
  /**
   * Set on an empty append that checks whether earlier entries have arrived. The transport must not
   * let it overtake them. This flag isn't sent over the wire.
   */
  readonly followsEntries?: true;
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly entries: readonly Entry[];
  readonly commitIndex: number;
  /**
   * The number of the leader's latest round of heartbeats for ReadIndex (thesis §6.4). The follower
   * echoes it in its response.
   */
  readonly round: number;
  /** The leader can't serve, so a fit majority may replace it (fitness.ts). */
  readonly isFailing?: true;
}

export interface AppendEntriesResponse extends Addressed, WithSpareBytes {
  readonly type: "appendResponse";
  readonly rejected: boolean;
  /**
   * If accepted: the highest index that is durable on the follower and matches the leader's log. If
   * rejected: the prevIndex of the request.
   */
  readonly index: number;
  /**
   * If rejected: the term of the conflicting entry, or 0 if the follower's log ends before
   * prevIndex.
   */
  readonly conflictTerm: number;
  /**
   * If rejected: the index of the follower's first entry of `conflictTerm`, or the index after the
   * follower's last entry if `conflictTerm` is 0.
   */
  readonly conflictIndex: number;
  readonly round: number;
  /** The follower's fitness (fitness.ts). */
  readonly fitness?: Fitness;
}

/** Offers a snapshot, because the log no longer has the entries that are needed (Raft §7). */
export interface SnapshotOffer extends Addressed {
  readonly type: "snapshotOffer";
  readonly index: number;
  readonly snapshotTerm: number;
  readonly round: number;
}

export interface SnapshotResponse extends Addressed {
  readonly type: "snapshotResponse";
  readonly rejected: boolean;
  /** Highest index that is durable on the follower and known to match the leader's log. */
  readonly index: number;
  readonly round: number;
}

/** A follower asks its leader for a ReadIndex (thesis §6.4). */
export interface ReadIndexRequest extends Addressed {
  readonly type: "readIndexRequest";
  /** Chosen by the sender. The sender must never use an id twice, even after a restart. */
  readonly readId: number;
}

export interface ReadIndexResponse extends Addressed {
  readonly type: "readIndexResponse";
  readonly readId: number;
  readonly index: number;
  readonly rejected: boolean;
}

/** The leader asks the target of a transfer to campaign at once (thesis §3.10). */
export interface TimeoutNow extends Addressed {
  readonly type: "timeoutNow";
}

export type Message =
  | VoteRequest
  | VoteResponse
  | AppendEntriesRequest
  | AppendEntriesResponse
  | SnapshotOffer
  | SnapshotResponse
  | ReadIndexRequest
  | ReadIndexResponse
  | TimeoutNow;
