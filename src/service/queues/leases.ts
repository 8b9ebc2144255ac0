/**
 * Types and encoding of leases. A lease lets a worker run one attempt of a job, and is kept in the
 * leader's memory.
 *
 * A lease's `text` is the token that the worker holds. It has everything that a new leader needs to
 * adopt the lease. Callers must treat it as opaque.
 */
import type { JobRules } from "../../common/api/queues/job-options.ts";
import type { AttemptFacts, JobStep } from "../../state-machine/queues/table.ts";
import type { MachineState } from "../../state-machine/state-machine.ts";
import type { KeyId } from "./job-keys.ts";
import type { TenantId } from "./tenant-ids.ts";

export interface LeaseName extends JobStep {
  /** The hash of the job's key. */
  readonly hash: number;
  /** Its leader's term plus `leaseTermFloor`, and the lease's number in that term. */
  readonly term: number;
  readonly serial: number;
}

/**
 * A restored cluster adds this to the term in its leases, so that they differ from the original
 * cluster's. It is 0 if the state doesn't name that cluster, because its leases had no floor.
 */
export function leaseTermFloor({ restored }: MachineState): number {
  return restored?.fromClusterId === undefined ? 0 : restored.leaderEpoch;
}

export function leaseText(name: LeaseName): string {
  const { queue, offset, attempt, hash, term, serial, rewinds } = name;
  const parts = [queue, offset, attempt, hash >>> 0, term, serial];
  if (rewinds !== undefined) parts.push(rewinds);
  return parts.map((part) => part.toString(36)).join(".");
}

/** @returns undefined if the text isn't that of a lease. */
export function parseLease(text: string): LeaseName | undefined {
  if (!/^[0-9a-z]{1,10}(\.[0-9a-z]{1,10}){5,6}$/.test(text)) return undefined;
  const parts = text.split(".").map((part) => Number.parseInt(part, 36));
  const [queue = 0, offset = 0, attempt = 0, hash = 0, term = 0, serial = 0, rewinds] = parts;
  return { queue, offset, attempt, hash: hash | 0, term, serial, rewinds };
}

export function isNewer(one: LeaseName, other: LeaseName): boolean {
  const rewinds = (one.rewinds ?? 0) - (other.rewinds ?? 0);
  return (rewinds || one.term - other.term || one.serial - other.serial) > 0;
}

/** The data from a job's record. The optional fields are set once the record has been read. */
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
  /** Set if the queue had tenants when this leader gave the lease. */
  readonly tenant?: TenantId | undefined;
  /** When the lease expires, by the monotonic clock. */
  untilMs: number;
  /** True if other jobs came before this one in its response, until the worker reports it. */
  wasBehindOthers?: boolean;
  /** True if it went to a call that was too old for a last attempt. */
  wasCallOld?: boolean;
  /** True until the answer with this lease is ready. Until then, its job can't have started. */
  isUnsent?: boolean;
  /** By the cluster's time. Missing if an earlier leader gave the lease. */
  startedAtMs?: number;
  /** True once this leader has proposed its note, which the table may not have yet. */
  isNoted?: boolean;
  /** True if it was rebuilt from a note, because its worker was lost together with the leader. */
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
  /** True once the row is committed. */
  hasRow: boolean;
  heardMs: number;
  /** While a change lowers `leaseMs` in the worker's row: the new value. Otherwise, Infinity. */
  leaseMsMax: number;
  /** Changes whenever the worker gets jobs. */
  turn: string;
}
