/**
 * Settings of a replica. Those without a default follow from the options of the node
 * (src/agent/node-core.ts).
 */
import type { ProducerLimits } from "../state-machine/producers.ts";

export interface ReplicaOptions {
  /** Length of a tick, the core's unit of time. */
  readonly tickMs: number;
  /** Minimum election timeout in ticks, the same as the core's. */
  readonly electionTicks: number;
  /**
   * Maximum bytes of records that are accepted but not answered. Beyond this limit, appends are
   * refused as `overloaded`.
   */
  readonly pendingBytesMax: number;
  readonly entryBytesMax: number;
  /** Maximum number of appends that wait for more copies than a majority. */
  readonly copyWaitsMax: number;
  /** Bytes applied between two checkpoints. */
  readonly checkpointBytes: number;
  /** Bytes of the Raft log before the checkpoint that are kept for slow followers. */
  readonly keepBytes: number;
  /** Maximum bytes of the Raft log that are kept for the bucket's journal. By default, none. */
  readonly heldBytesMax?: number | undefined;
  /**
   * How long a shutdown may spend syncing logs for its final checkpoint. Skipping that checkpoint
   * is safe, and only slows down the next startup.
   */
  readonly closeMsMax: number;
  /** With fewer free bytes than this, writes are refused. */
  readonly diskFreeBytesMin: number;
  /** Time between two checks of the free bytes. */
  readonly diskCheckMs: number;
  /** How long a jump of the wall clock must last before the node believes it. */
  readonly clockPatienceMs: number;
  /** Returns the minimum timestamp for new records. Only `proglog/testing` sets this. */
  readonly stampMsMin?: (() => number) | undefined;
  /** Maximum number of keys that a key index holds in memory before writing them to disk. */
  readonly recentKeysMax: number;
  /** The memory for the newest records of recently used keys. */
  readonly newestRecordBytes: number;
  /**
   * How many producers are remembered. Only the simulator sets this, to the same value on all
   * nodes.
   */
  readonly producers?: ProducerLimits | undefined;
  /** A leader raises the disk format to this one. Only tests set this, to store old data. */
  readonly formatMin?: number | undefined;
}

export const replicaDefaults: Pick<
  ReplicaOptions,
  | "entryBytesMax"
  | "copyWaitsMax"
  | "diskCheckMs"
  | "clockPatienceMs"
  | "recentKeysMax"
  | "closeMsMax"
> = Object.freeze({
  entryBytesMax: 1024 * 1024,
  copyWaitsMax: 1024,
  closeMsMax: 2500,
  diskCheckMs: 1000,
  clockPatienceMs: 65_000,
  recentKeysMax: 32 * 1024,
});
