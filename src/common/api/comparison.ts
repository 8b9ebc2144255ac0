/**
 * The messages of the consistency check, in which members compare their state (ADR-0056).
 * Only nodes make this call.
 */

/** Checksums by name. */
export type Checksums = Readonly<Record<string, number>>;

/** Asks a member to keep its state as of an entry, which it may not have applied yet. */
export interface StateRequest {
  readonly index: number;
  readonly wantsTables: boolean;
  readonly wantsLogs: boolean;
  /** The caller has found a difference. The member then makes a comparison of its own. */
  readonly isAlarm: boolean;
}

export interface StateAnswer {
  readonly id: string;
  readonly clusterId: string;
  /** The newest disk format of its release. Checksums of different releases mean nothing. */
  readonly format: number;
  readonly appliedIndex: number;
  /** True if it had applied a later entry before it was asked. */
  readonly hasPassed: boolean;
  /** True if it knows of a difference. */
  readonly isAlarmed: boolean;
  /** True if it has stopped serving. */
  readonly isOutvoted: boolean;
  /** Both are empty unless they were wanted, and are ready. The logs are named by their numbers. */
  readonly tables: Checksums;
  readonly logs: Checksums;
}
