/**
 * The options of reads, for both clients: where to start, and who confirms the end of the log.
 *
 * Wrong values are refused, so that a misspelt `consistency` never silently changes what a read
 * guarantees.
 */
import { invalid } from "../errors.js";
import { matchNames } from "./key-options.js";
import type { KeyOptions, SearchOptions } from "./key-options.js";
import { refuseUnknownOptions } from "./known-options.js";

/**
 * Who says where the log ends. `linearizable`: the leader, so no acknowledged record is missed.
 * `local`: any one node, which may be behind but can answer without a leader.
 */
export type Consistency = "linearizable" | "local";

/**
 * Where to start reading: an offset, `-n` for the last n offsets, `earliest`, `latest`, or a `Date`
 * for the first record from then on.
 */
export type From = number | "earliest" | "latest" | Date;

/** Options of `read` and `endOffset`. */
export interface ReadOptions {
  /**
   * Who confirms that a record doesn't exist yet: the leader (`linearizable`, the default) or any
   * one node (`local`).
   */
  readonly consistency?: Consistency | undefined;
  /** Ends the call, which throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** How long the client tries, in milliseconds; default `readTimeoutMs` of the client. */
  readonly timeoutMs?: number | undefined;
}

/** Options of `consume`. */
export interface ConsumeOptions extends KeyOptions, SearchOptions {
  /**
   * Where to start: an offset, `earliest` (the default), `latest`, `-n` for the last n offsets, or
   * a `Date` for the first record at or after that time.
   */
  readonly from?: From | undefined;
  /**
   * The loop ends before this offset, or before the first record at or after this time. With
   * `follow`, it waits until the log has got that far.
   */
  readonly to?: number | Date | undefined;
  /** True: wait for new records at the end of the log. Default false: stop there. */
  readonly follow?: boolean | undefined;
  /**
   * Who says where the log ends: the leader (`linearizable`, the default) or any node (`local`).
   */
  readonly consistency?: Consistency | undefined;
  /** Ends the loop. The loop then throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Only without `follow`: how long the loop waits for the next record, or for a node to confirm
   * that there are no more, in milliseconds; default `readTimeoutMs` of the client.
   */
  readonly timeoutMs?: number | undefined;
  /** Ends the loop after this many records. */
  readonly limit?: number | undefined;
  /**
   * Instead of `from`: the name of a cursor. The loop starts where the cursor stands, and each
   * record has `commit()`, which moves the cursor. A missing cursor is created.
   */
  readonly cursor?: string | undefined;
  /** Only with `cursor`: where a missing cursor is created, as for `from`; default `earliest`. */
  readonly start?: From | undefined;
  /**
   * Only with `cursor`. True: the loop waits until no other reader holds the cursor, then claims
   * it, and holds it until the loop ends. Default false.
   */
  readonly exclusive?: boolean | undefined;
  /**
   * Only with `exclusive`: the reader's name, which the cursor shows as its `holder`. Default: the
   * host, the process id and some random digits.
   */
  readonly holder?: string | undefined;
  /**
   * Only with `exclusive`: if the reader falls silent, how long it keeps the cursor before another
   * can take over, in milliseconds, from 1000 to 30 000 (the default).
   */
  readonly leaseMs?: number | undefined;
}

/** Options of `batches`. */
export interface BatchesOptions extends ConsumeOptions {
  /** Maximum number of records in a list; default 1000. A list also ends at about 4 MiB. */
  readonly max?: number | undefined;
  /**
   * How long a list waits for more records after its first one, in milliseconds. Default: 0 with
   * `follow`. Otherwise 100, because the next records are already on their way.
   */
  readonly waitMs?: number | undefined;
}

const readNames = ["consistency", "signal", "timeoutMs"];
/** Options that need another one. */
const needs = { start: "cursor", exclusive: "cursor", holder: "exclusive", leaseMs: "exclusive" };
const consumeNames = [
  "from",
  "to",
  "follow",
  "limit",
  "cursor",
  "onInvalid",
  "onErased",
  ...Object.keys(needs),
  ...matchNames,
  ...readNames,
];

/** @throws ProglogError `invalid-request` */
export function checkRead(options: object, names: readonly string[] = readNames): void {
  refuseUnknownOptions(options, names);
  const { consistency } = options as Readonly<Record<string, unknown>>;
  if (consistency !== undefined && consistency !== "linearizable" && consistency !== "local") {
    throw invalid('Option consistency must be "linearizable" or "local".');
  }
  checkTimeout(options);
}

/** Checks the option `timeoutMs`. @throws ProglogError `invalid-request` */
export function checkTimeout(options: object): void {
  if (Object(options) !== options) throw invalid("The options must be an object.");
  const { timeoutMs } = options as Readonly<Record<string, unknown>>;
  if (timeoutMs === undefined) return;
  if (typeof timeoutMs === "number" && timeoutMs > 0 && timeoutMs < 2 ** 31) return;
  throw invalid("Option timeoutMs must be a number above 0 and below 2^31.");
}

/** @throws ProglogError `invalid-request` */
export function checkBatches(options: BatchesOptions): void {
  checkConsume(options, [...consumeNames, "max", "waitMs"]);
  const { max = 1, waitMs = 0 } = options;
  if (!isWithin(max, 1, Infinity)) throw invalid("Option max must be an integer from 1 up.");
  if (!isWithin(waitMs, 0, 2 ** 31 - 1))
    throw invalid("Option waitMs must be an integer from 0 to 2^31-1.");
}

/** @throws ProglogError `invalid-request` */
export function checkConsume(options: object, names: readonly string[] = consumeNames): void {
  checkRead(options, names);
  const given = options as Readonly<Record<string, unknown>>;
  const { from, start, follow, timeoutMs, cursor, limit = 1, leaseMs = 1000 } = given;
  if (cursor !== undefined) checkCursorName(cursor);
  if (cursor !== undefined && from !== undefined) {
    throw invalid("A cursor says where the loop starts, so use the option start instead of from.");
  }
  for (const [name, needed] of Object.entries(needs)) {
    const isMissing = given[name] !== undefined && (given[needed] ?? false) === false;
    if (isMissing) throw invalid(`Option ${name} needs the option ${needed}.`);
  }
  if (Boolean(follow) && timeoutMs !== undefined) {
    throw invalid("A loop with follow has no timeoutMs; end it with a signal.");
  }
  if (!isWithin(limit, 1, Infinity)) throw invalid("Option limit must be an integer from 1 up.");
  if (!isWithin(leaseMs, 1000, 30_000)) {
    throw invalid("Option leaseMs must be an integer from 1000 to 30 000.");
  }
  if (typeof (given["holder"] ?? "") !== "string") throw invalid("Option holder must be a string.");
  for (const name of ["onInvalid", "onErased"]) {
    if (!["undefined", "function"].includes(typeof given[name]))
      throw invalid(`Option ${name} must be a function.`);
  }
  checkFrom("from", from);
  checkFrom("start", start);
  const { to = 0 } = given;
  if (!isWithin(to, 0, Infinity) && !(to instanceof Date && !Number.isNaN(to.getTime())))
    throw invalid("Option to must be an offset or a Date.");
}

function isWithin(given: unknown, least: number, most: number): boolean {
  return Number.isSafeInteger(given) && Number(given) >= least && Number(given) <= most;
}

function checkFrom(name: string, from: unknown): void {
  if (from === undefined || from === "earliest" || from === "latest") return;
  if (Number.isSafeInteger(from) || (from instanceof Date && !Number.isNaN(from.getTime()))) return;
  throw invalid(`Option ${name} must be an offset, -n, "earliest", "latest" or a Date.`);
}

/** @throws ProglogError `invalid-request` */
export function checkCursorName(name: unknown): void {
  if (typeof name !== "string") throw invalid("The name of a cursor must be a string.");
}

/** @throws ProglogError `invalid-request` */
export function checkOffset(offset: unknown): void {
  if (Number.isSafeInteger(offset) && Number(offset) >= 0) return;
  throw invalid("An offset must be an integer from 0 to 2^53-1.");
}

/** Returns where to start. `-0`, the last 0 records, is the end of the log. */
export function startOf({ from = "earliest" }: { readonly from?: From | undefined }): From {
  return Object.is(from, -0) ? "latest" : from;
}

/**
 * The highest offset to which a reader may skip before its first record. A reader that follows the
 * log must not miss records that were appended after it began.
 *
 * @param endOffset Where the log ended when the reader began; Infinity if that isn't known.
 */
export function startMaxOf(
  { from, follow }: { readonly from: From; readonly follow: boolean },
  endOffset: number,
): number {
  if (typeof from === "number" && from >= 0) return 0;
  return follow ? endOffset : Infinity;
}
