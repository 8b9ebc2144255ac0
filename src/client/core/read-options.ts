/**
 * The options of reads, for both clients: where to start, and who confirms the end of the log.
 *
 * Wrong values are refused, so that a misspelt `consistency` never silently changes what a read
 * guarantees. This file must not use Node's modules, because the client for browsers uses it too.
 */
import { ProglogError } from "../../common/errors.js";
import { matchNames } from "./key-options.js";
import { refuseUnknownOptions } from "./known-options.js";

/**
 * Who says where the log ends. `linearizable`: the leader, so no acknowledged record is missed.
 * `local`: any one node, which may be behind but can answer without a leader.
 */
export type Consistency = "linearizable" | "local";

/**
 * Where to start reading: an offset, `-n` for the last n records, `earliest`, `latest`, or a `Date`
 * for the first record from then on.
 */
export type From = number | "earliest" | "latest" | Date;

const readNames = ["consistency", "signal", "timeoutMs"];
const consumeNames = ["from", "follow", ...matchNames, "consistency", "signal", "timeoutMs"];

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

/**
 * @param more The names of further options that the client has.
 * @throws ProglogError `invalid-request`
 */
export function checkConsume(options: object, more: readonly string[] = []): void {
  checkRead(options, [...consumeNames, ...more]);
  const { from, follow, timeoutMs } = options as Readonly<Record<string, unknown>>;
  if (Boolean(follow) && timeoutMs !== undefined) {
    throw invalid("A loop with follow has no timeoutMs; end it with a signal.");
  }
  if (from === undefined || from === "earliest" || from === "latest") return;
  if (Number.isSafeInteger(from) || (from instanceof Date && !Number.isNaN(from.getTime()))) return;
  throw invalid('Option from must be an offset, -n, "earliest", "latest" or a Date.');
}

/** Checks the options of a loop with a cursor. @throws ProglogError `invalid-request` */
export function checkCursor({
  cursor,
  from,
}: {
  readonly cursor?: unknown;
  readonly from?: unknown;
}): void {
  checkCursorName(cursor);
  if (from === undefined) return;
  throw invalid("A cursor says where the loop starts, so leave out the option from.");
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

function invalid(detail: string): ProglogError {
  return new ProglogError("invalid-request", detail);
}
