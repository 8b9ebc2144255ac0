/**
 * Leases: a worker's right to run one attempt of a job. Only the leader's memory has them.
 *
 * The text of a lease has all that a new leader needs to take it over from the worker that shows
 * it. Callers must treat the text as opaque.
 */
import type { JobRules } from "../../common/api/job-options.js";
import type { AttemptFacts, JobStep } from "../../state-machine/queues/queue-table.js";
import type { MachineState } from "../../state-machine/state-machine.js";
import type { KeyId } from "./job-keys.js";

export interface LeaseName extends JobStep {
  /** Of the job's key. */
  readonly hash: number;
  /** Its leader's term plus `leaseTermFloor`, and the lease's number in that term. */
  readonly term: number;
  readonly serial: number;
}

/**
 * What leases add to a term, so that they differ from those of a lost cluster. It is 0 in a
 * cluster that was restored before format 5, whose older members add nothing.
 */
export function leaseTermFloor({ restored }: MachineState): number {
  return restored?.fromClusterId === undefined ? 0 : restored.leaderEpoch;
}

export function leaseText({ queue, offset, attempt, hash, term, serial }: LeaseName): string {
  return [queue, offset, attempt, hash >>> 0, term, serial]
    .map((part) => part.toString(36))
    .join(".");
}

/** @returns undefined if the text isn't that of a lease. */
export function parseLease(text: string): LeaseName | undefined {
  if (!/^[0-9a-z]{1,10}(\.[0-9a-z]{1,10}){5}$/.test(text)) return undefined;
  const parts = text.split(".").map((part) => Number.parseInt(part, 36));
  const [queue = 0, offset = 0, attempt = 0, hash = 0, term = 0, serial = 0] = parts;
  return { queue, offset, attempt, hash: hash | 0, term, serial };
}

export function isNewer(one: LeaseName, other: LeaseName): boolean {
  return (one.term - other.term || one.serial - other.serial) > 0;
}

/** What a job's record says, once it has been read. */
export interface ReadJob {
  readonly offset: number;
  /** The job's own options. */
  rules?: JobRules;
  origin?: Pick<AttemptFacts, "key" | "addedAtMs">;
}

/** A lease in force. */
export interface Lease extends LeaseName, ReadJob {
  readonly text: string;
  readonly worker: Worker;
  /** undefined if an earlier leader gave the lease, because its text has only the hash. */
  readonly key: KeyId | undefined;
  /** By the monotonic clock. */
  untilMs: number;
  /** True if other jobs stood before this one in its answer, until the worker lists it. */
  wasBehindOthers?: boolean;
  /** True if it went to a call that was too old for a last attempt. */
  wasCallOld?: boolean;
  /** True until the answer with this lease is ready. Until then, its job can't have started. */
  isUnsent?: boolean;
  /** By the cluster's time. Missing if an earlier leader gave the lease. */
  startedAtMs?: number;
  /** True if only a note tells of it, because its worker was lost together with the leader. */
  isLost?: boolean;
  /**
   * Set if the job is finished while its handler may still run. The lease then only holds up the
   * key. It's `cancelled` until an answer has told the worker, and `told` after that.
   */
  over?: "finished" | "cancelled" | "told" | undefined;
  /** Resolves when the entry that ends the lease is applied, if there is such an entry. */
  settling?: Promise<unknown> | undefined;
}

/** A worker, as the leader knows it. */
export interface Worker {
  readonly id: string;
  /** The same for workers that crash together: what follows `@` in the id, or else the name. */
  readonly process: string;
  /** By their text. */
  readonly leases: Map<string, Lease>;
  /** Resolves when the worker's row is committed, so that every later leader waits for it. */
  joined: Promise<void> | undefined;
  heardMs: number;
  /** While an entry lowers the lease in the worker's row: the new value. Otherwise, Infinity. */
  leaseMsMax: number;
  /** Changes whenever the worker gets jobs. */
  turn: string;
}
