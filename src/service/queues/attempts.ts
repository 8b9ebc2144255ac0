/**
 * The rules for a job's attempts: which `take` call may lease the next one, and whether a failed
 * job is retried or becomes dead. They do no I/O, and change nothing.
 *
 * A job can lose an attempt without having run. A worker starts the jobs of a response in order, so
 * an earlier one may crash it. And a worker whose call has waited for long may have lost its
 * connection.
 *
 * Invariants, which keep such a job from becoming dead: after an expired lease, a last attempt
 * comes first in its answer. A last attempt goes only to a call that has just arrived.
 * A job's only attempt is never given back once it may have started.
 * Tested in `test/unit/service/queues/attempts.test.ts`: "a job that is taken ahead: %s".
 */
import { jobErrorBytesMax } from "../../common/api/queues/job-error.ts";
import type * as api from "../../common/api/queues/queues.ts";
import type { Random } from "../../common/random.ts";
import type { ParkedJob } from "../../storage/checkpoint/rows.ts";
import { crashError, expiryError } from "./crashes.ts";
import { priorityRankOf } from "./job-priorities.ts";
import type { Lease } from "./leases.ts";
import type { TakeCall } from "./take-calls.ts";

export type Failure = Omit<api.Failure, "lease">;

/** The failures that the leader detects itself, without a report from a worker. */
export const expiry: Failure = { error: expiryError };
export const crash: Failure = { error: crashError };

const onlyAttempt = "That was the job's only attempt, so it won't start again by itself.";

/** How long a call counts as new. */
const newCallMs = 250;

/** A job's next attempt. */
export interface Attempt {
  /** From 1. */
  readonly attempt: number;
  readonly attemptsMax: number;
  /** The error of the previous attempt. */
  readonly error: string | undefined;
}

/** The reasons why a leased job might never start on its worker. */
type Risks = Required<Pick<Lease, "wasBehindOthers" | "wasCallOld">>;

/**
 * A worker that doesn't report its leases may not expect an early response. It's treated as having
 * no risks, so it can get any job.
 */
export function risksOf(
  { reportsLeases, sinceMs, leases }: Pick<TakeCall, "reportsLeases" | "sinceMs" | "leases">,
  nowMs: number,
): Risks {
  return {
    wasBehindOthers: reportsLeases && leases.length > 0,
    wasCallOld: reportsLeases && nowMs - sinceMs > newCallMs,
  };
}

/** Returns "yes" if a call may lease this attempt, or else the condition that it doesn't meet. */
export function mayLease(
  { attempt, attemptsMax, error }: Attempt,
  { wasBehindOthers, wasCallOld }: Risks,
): "yes" | "only-first" | "only-to-a-new-call" {
  if (attempt < attemptsMax) return "yes";
  if (wasCallOld) return "only-to-a-new-call";
  return wasBehindOthers && error === expiryError ? "only-first" : "yes";
}

/**
 * True if a job went to an old call, and its record then showed that it has only one attempt.
 * `mayLease` decides before the record is read.
 */
export function needsNewCall({ wasCallOld, rules }: Lease): boolean {
  return wasCallOld === true && rules?.attempts === 1;
}

/** The inputs of `afterFailure`, besides the lease and the failure. */
interface FailureContext {
  readonly settings: Pick<api.QueueSettings, "attempts" | "backoffMs" | "backoffMsMax">;
  /** The job's own options, if they have been read. */
  readonly rules: Lease["rules"];
  /** The job's row, if it has one. */
  readonly parked: ParkedJob | undefined;
  /** True if the job may have crashed a worker before (crashes.ts). */
  readonly isSuspect: boolean;
  /** The text of the lease, if the job's row must have it. */
  readonly keptLease?: string | undefined;
  /** True if the cluster's format has `postponedAtMs`. */
  readonly storesPostponement?: boolean;
  /** The cluster's time. */
  readonly nowMs: number;
  readonly random: Pick<Random, "next">;
}

/** What a job becomes after a failed attempt: a retry, or dead. */
export function afterFailure(
  lease: Pick<Lease, "offset" | "attempt" | "hash">,
  failure: Failure,
  context: FailureContext,
): ParkedJob {
  const { settings, rules = {}, parked, isSuspect, keptLease, nowMs, random } = context;
  const { offset, attempt, hash } = lease;
  const level = parked === undefined ? priorityRankOf(rules.priority) : (parked.level ?? 0);
  const { attempts: attemptsMax = parked?.attemptsMax, backoffMs = settings.backoffMs } = rules;
  const job: ParkedJob = {
    offset,
    state: "retry",
    atMs: nowMs,
    attempts: attempt,
    hash,
    error: cutToBytes(failure.error ?? "The attempt has failed.", jobErrorBytesMax),
    ...(level !== 0 && { level }),
    ...(attemptsMax !== undefined && { attemptsMax }),
    ...(keptLease !== undefined && { lease: keptLease }),
  };
  if (failure.giveUp === true) return { ...job, state: "dead" };
  // An attempt that doesn't count, as in a deploy, doesn't end a series of postponements.
  const { postponedAtMs } = parked ?? {};
  const uncounted = {
    ...job,
    attempts: attempt - 1,
    ...(postponedAtMs !== undefined && { postponedAtMs }),
  };
  if (failure.retryMs !== undefined) {
    const since = context.storesPostponement === true && { postponedAtMs: postponedAtMs ?? nowMs };
    return { ...uncounted, atMs: nowMs + failure.retryMs, ...since };
  }
  if ((attemptsMax ?? settings.attempts) === 1) {
    const error = failure.interrupted === true ? `${job.error} ${onlyAttempt}` : job.error;
    return { ...job, state: "dead", ...(error && { error: cutToBytes(error, jobErrorBytesMax) }) };
  }
  const isLast = attempt >= (attemptsMax ?? settings.attempts);
  // A suspect keeps its error, and so still runs alone.
  if (failure.interrupted === true)
    return { ...uncounted, ...(isSuspect && { error: parked?.error ?? expiryError }) };
  // The job didn't run alone, so another one may have caused the crash.
  if (isLast && failure === crash && !isSuspect) return uncounted;
  if (isLast) return { ...job, state: "dead" };
  if (failure.backoffMs !== undefined) return { ...job, atMs: nowMs + failure.backoffMs };
  // Jobs that failed together shouldn't all come back together.
  const pauseMs = backoffMs * 2 ** Math.min(attempt - 1, 40) * (1 + random.next() / 5);
  const pauseMsMax = Math.max(settings.backoffMsMax, rules.backoffMs ?? 0);
  return { ...job, atMs: nowMs + Math.round(Math.min(pauseMs, pauseMsMax)) };
}

/** Truncates a string to a number of UTF-8 bytes, without splitting a character. */
function cutToBytes(text: string, bytesMax: number): string {
  const bytes = Buffer.alloc(Math.min(bytesMax, 3 * text.length));
  return bytes.toString("utf8", 0, bytes.write(text));
}
