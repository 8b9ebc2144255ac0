/**
 * The options of an append that both clients have, and their checks. A number that no node can take
 * is refused here, because it would fail on each try, and delay other appends.
 */
import { ruleNames } from "../../../common/api/queues/job-options.ts";
import type { CursorMove } from "../../../common/api/log-description.ts";
import type { JobFinish } from "../../../common/api/queues/queues.ts";
import type { Milliseconds } from "../../../common/time-values.ts";
import { invalid } from "../support/errors.ts";
import type { Delay } from "./delay.ts";
import type { Deadline } from "../servers/retries.ts";
import type { IfUnchanged } from "./key-options.ts";
import { timeoutOf } from "./read-options.ts";
import { refuseUndefined } from "./undefined-options.ts";

/**
 * How many members must have an append on disk before it is acknowledged: a majority of the voters,
 * all members, or this many.
 */
export type WriteConcern = "majority" | "all" | number;

/** Options of every append. `CursorItem` is a record from a consumer with a cursor. */
export interface BaseAppendOptions<CursorItem> extends Delay {
  /**
   * Append only if the first record gets exactly this offset. If not, the call throws
   * `expected-offset-mismatch`.
   */
  readonly expectedOffset?: number | undefined;
  /**
   * Append only if each of these keys still has its newest record at the given offset, or still has
   * no record (`null`). If not, the call throws `key-changed` (fields `key` and `lastOffset`). The
   * log needs `keys: true`.
   */
  readonly ifUnchanged?: IfUnchanged | undefined;
  /**
   * How many members must have the records on disk before the call resolves: a `majority` of the
   * voters (the default), `all` members, or a number of members from 2 up. If too few members have
   * the records in time, the call throws `write-concern-timeout` (fields `offset` and `acks`). Even
   * then, the records are in the log.
   */
  readonly w?: WriteConcern | undefined;
  /**
   * A record from a consumer with a cursor, or a job. The append atomically moves the cursor past
   * the record, or finishes the job.
   *
   * The call throws `cursor-moved` if the cursor is no longer where the consumer left it, and
   * `job-finished` or `lease-lost` if it's too late to finish the job.
   */
  readonly after?: CursorItem | AnyJob | undefined;
  /**
   * A unique string of 1 to 126 bytes for this append, such as the id of the request that it
   * handles. If any program has already appended to this log with the same idempotency key, the
   * call adds nothing, and returns the first append's offset. The cluster remembers the newest
   * 1 048 576 keys across all logs.
   */
  readonly idempotencyKey?: string | undefined;
  /**
   * How long the call may take, retries included, in milliseconds; default `deliveryTimeoutMs` of
   * the client or producer.
   */
  readonly timeoutMs?: Milliseconds | undefined;
  /**
   * Aborts the call. If the append was sent, it may still be applied: the `outcome` of the error
   * says what is known.
   */
  readonly signal?: AbortSignal | undefined;
}

/** Must pass before an append is sent. @throws ProglogError; the signal's reason. */
export type AppendCheck = (limits: Deadline) => Promise<void>;

export const checkFirst = Symbol("checkFirst");
export const isResend = Symbol("isResend");

/** The options of an append, with those that only the client itself gives. */
export interface InternalAppendOptions extends BaseAppendOptions<unknown> {
  readonly sequence?: number | undefined;
  /** The call keeps its position in its producer's queue until this check has passed. */
  readonly [checkFirst]?: AppendCheck;
  /** Later calls may already wait for this one, so it must not queue up behind them. */
  readonly [isResend]?: boolean;
}

/** What an append with `after` does besides appending. */
export type AfterStep = CursorMove | JobFinish;

/** Runs the appends that have `after`. Implemented by a cursor's consumer, and by `HeldJob`. */
export interface AfterLoop {
  append<T>(
    offset: number,
    calls: object,
    produce: (step: Promise<AfterStep>) => Promise<T>,
  ): Promise<T>;
}

/** The field of a request that carries a step. */
export function fieldOf(step: AfterStep | undefined): { cursor?: CursorMove; job?: JobFinish } {
  if (step === undefined) return {};
  return "lease" in step ? { job: step } : { cursor: step };
}

export const appendOptionNames = [
  "expectedOffset",
  "ifUnchanged",
  "w",
  "after",
  "idempotencyKey",
  "delayMs",
  "runAt",
  ...ruleNames,
  "timeoutMs",
  "signal",
];

/** @throws ProglogError `invalid-request` */
export function checkAppendOptions(options: BaseAppendOptions<unknown>): void {
  const { expectedOffset, w = "all" } = options;
  refuseUndefined("append", options);
  checkInteger("expectedOffset", expectedOffset);
  timeoutOf(options);
  if (options.idempotencyKey !== undefined) checkKeyed(options);
  // 1 isn't allowed: an answer before the commit wouldn't mean that the record stays in the log.
  if (w === "majority" || w === "all" || (Number.isInteger(w) && w >= 2 && w < 2 ** 32)) return;
  throw invalid('Option w must be "majority", "all", or a number of members (at least 2).');
}

/** @throws ProglogError `invalid-request` */
export function checkInteger(name: string, value: number | undefined): void {
  if (value === undefined || (Number.isSafeInteger(value) && value >= 0)) return;
  throw invalid(`Option ${name} must be an integer from 0 to 2^53-1.`);
}

/**
 * Refuses idempotency keys that an HTTP header can't carry unchanged, so that both clients agree.
 */
function checkKeyed({ idempotencyKey: key, after }: BaseAppendOptions<unknown>): void {
  const isText = typeof key === "string" && !/^ | $|[\p{Cc}\p{Cs}\ufffd]/u.test(key);
  const bytes = isText ? new TextEncoder().encode(key).length : 0;
  if (bytes < 1 || bytes > 126) {
    const form = "1 to 126 bytes, without control characters or spaces at its ends";
    throw invalid(`Option idempotencyKey must be a string of ${form}.`);
  }
  // A repeat wouldn't move the cursor, or finish the job.
  if (after !== undefined)
    throw invalid(
      `idempotencyKey can't be combined with "after", which already prevents duplicates.`,
    );
}

/** The properties that a job has in both clients. */
export interface AnyJob {
  readonly offset: number;
  /** The number of this attempt, from 1. */
  readonly attempt: number;
  /**
   * Aborts if the job is cancelled, its lease is lost, `timeoutMs` has passed, or a closing
   * worker's grace period ends.
   */
  readonly signal: AbortSignal;
}
