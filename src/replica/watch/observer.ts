/**
 * What a replica reports about its own work, for metrics: how long entries, syncs and checkpoints
 * take, and why this node asks for votes or no longer leads.
 */
import type { RoleCause } from "../../raft/index.ts";
import type { EntryTimes } from "../proposals.ts";

/** The replica's loop calls these functions, so they must be quick and never throw. */
export interface ReplicaObserver {
  /** An entry that this node proposed as leader was applied, and its appends are answered. */
  entryApplied(times: EntryTimes, appliedMs: number): void;
  /** The Raft log's disk took this long for a sync. */
  raftLogSynced(ms: number): void;
  /** An attempt to save a checkpoint has ended. `isSaved` is false if it failed. */
  checkpointEnded(ms: number, isSaved: boolean): void;
  /** This node asks for votes, or no longer leads. */
  roleChanged(cause: RoleCause): void;
}
