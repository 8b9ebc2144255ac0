/**
 * The contract between the core and its host: the events that go in and the effects that come out.
 *
 * The host passes one event at a time to `Raft.step`, and carries out all effects of a step in
 * order before it passes in the next event:
 *
 * 1. `persist` effects form one queue. Their writes reach the disk in the order of their tokens.
 *    The host reports `persisted(token)` once all persists up to that token are durable. Several
 *    persists may share one sync.
 * 2. A `send` waits until the persist whose token is in `after` is durable. 0 means at once: a
 *    leader's appends don't wait for the leader's own sync, but votes and acknowledgements do
 *    (Raft, figure 2; thesis §10.2.1).
 * 3. An entry may be applied before it is durable on this node, because a quorum has it on disk. A
 *    checkpoint covers only entries that are durable on this node.
 * 4. A failed persist is fatal. The host reports `ioFailed` and sends nothing more.
 */
import type { Configuration, Entry, HardState, Member, Message, NodeId } from "./message.ts";

/** Why the core refused a request. */
export type Refusal =
  | "not-leader"
  | "transferring"
  | "overloaded"
  | "change-pending"
  | "no-commit-in-term"
  | "already-member"
  | "already-voter"
  | "address-taken"
  | "unknown-member"
  | "not-voter"
  | "no-other-voter"
  | "no-voter-left"
  | "no-live-quorum"
  | "lagging"
  | "is-leader"
  | "transfer-aborted"
  /** The leadership transfer ended after TimeoutNow was sent, so its target may still win. */
  | "transfer-unconfirmed"
  | "superseded"
  | "leadership-lost";

/** A change of the configuration. Only one voter changes at a time (thesis §4.1). */
export type ConfigurationChange =
  | { readonly type: "addLearner"; readonly member: Member }
  | { readonly type: "promote"; readonly id: NodeId }
  /** With `isStandby`, the node stays a learner until somebody asks for its promotion. */
  | { readonly type: "demote"; readonly id: NodeId; readonly isStandby: boolean }
  | { readonly type: "remove"; readonly id: NodeId }
  | { readonly type: "update"; readonly member: Member };

/** A command to append. The host chooses the `id`, and the answer repeats it. */
export interface Proposal {
  readonly id: number;
  readonly data: Buffer;
}

export type Event =
  /**
   * `isFull` is true if this node's free disk space is down to its reserve (disk-space.ts).
   * `readTicks` is how long the disk has been busy with a single read (fitness.ts).
   */
  | { readonly type: "tick"; readonly isFull?: boolean; readonly readTicks?: number }
  /** Leader: appends an entry only to see which members store it. */
  | { readonly type: "appendNoop" }
  | { readonly type: "receive"; readonly message: Message }
  | { readonly type: "propose"; readonly proposals: readonly Proposal[] }
  | {
      readonly type: "changeConfiguration";
      readonly id: number;
      readonly change: ConfigurationChange;
    }
  /**
   * A node never uses a `readId` twice, even after a restart. Otherwise a late answer to a read
   * from before the restart could confirm a new read (rule R-Q2).
   */
  | { readonly type: "read"; readonly readId: number }
  /** Without a `target`, the core picks the voter whose log reaches furthest. */
  | { readonly type: "transfer"; readonly id: number; readonly target?: NodeId }
  /** All persist effects up to this token are durable. */
  | { readonly type: "persisted"; readonly token: number }
  /** The state machine has applied everything up to this index. */
  | { readonly type: "applied"; readonly index: number }
  /** Answer to `load`. The list is empty if the entries are gone or not durable yet. */
  | { readonly type: "loaded"; readonly peer: NodeId; readonly entries: readonly Entry[] }
  /**
   * Answer to `load`: the entries on this node's disk are damaged. Reading them again won't help.
   */
  | { readonly type: "loadFailed"; readonly peer: NodeId }
  /** Messages in flight to the peer are lost. */
  | { readonly type: "unreachable"; readonly peer: NodeId }
  /** The peer's address has refused a connection, so its process has probably ended. */
  | { readonly type: "peerDown"; readonly peer: NodeId }
  /** Answer to `fetchSnapshot`: the snapshot is durable on this node and ready to install. */
  | {
      readonly type: "snapshotFetched";
      readonly index: number;
      readonly term: number;
      readonly configuration: Configuration;
    }
  | { readonly type: "snapshotFailed" }
  /** A checkpoint covers the entries up to this index, so the log may drop them. */
  | { readonly type: "compact"; readonly index: number }
  | { readonly type: "ioFailed" };

/** What must become durable, in this order: hard state, snapshot, truncation, entries. */
export interface Persist {
  readonly type: "persist";
  readonly token: number;
  readonly hardState?: HardState;
  /** The log is truncated from this index on. */
  readonly truncateFrom?: number;
  readonly entries: readonly Entry[];
  /** The fetched snapshot replaces the log up to its index. */
  readonly snapshot?: {
    readonly index: number;
    readonly term: number;
    readonly keepsSuffix: boolean;
  };
}

export type Effect =
  | Persist
  | { readonly type: "send"; readonly message: Message; readonly after: number }
  /** Entries for a slow peer aren't in memory: read them and answer with `loaded`. */
  | {
      readonly type: "load";
      readonly peer: NodeId;
      readonly from: number;
      readonly bytesMax: number;
    }
  /** Everything up to this index is committed. Apply it in order. */
  | { readonly type: "apply"; readonly to: number }
  | { readonly type: "readReady"; readonly readId: number; readonly index: number }
  | { readonly type: "readRejected"; readonly readId: number }
  | {
      readonly type: "accepted";
      readonly id: number;
      readonly index: number;
      readonly term: number;
    }
  | { readonly type: "rejected"; readonly id: number; readonly reason: Refusal }
  /**
   * The transfer with this `id` succeeded: the target was asked to campaign, and this node has
   * stepped down for a newer term. The new leader may not be elected yet.
   */
  | { readonly type: "transferred"; readonly id: number }
  | { readonly type: "fetchSnapshot"; readonly from: NodeId; readonly index: number }
  /**
   * The leader has committed another entry at an index that this node has committed too. The core
   * keeps its own entries, and can't follow that leader. The effect repeats while the leader tries.
   */
  | { readonly type: "committedLost"; readonly index: number }
  /** This configuration is in force from now on. */
  | { readonly type: "configured"; readonly configuration: Configuration; readonly index: number }
  /** The role, the term or the leader has changed. */
  | { readonly type: "stateChanged"; readonly cause: RoleCause | undefined };

/** Why this node asks for votes (the first two causes), or why it no longer leads (the rest). */
export type RoleCause =
  | "leader-silent"
  | "handover"
  | "no-quorum"
  | "disk-full"
  | "disk-stalled"
  | "entries-stalled"
  | "commits-slow"
  | "newer-term"
  | "removed";
