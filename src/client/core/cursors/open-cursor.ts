/**
 * Finds or creates the cursor at which a consumer starts, and waits for its claim.
 *
 * Invariant: creating a cursor never moves one that another consumer has just created backwards.
 */
import { hasOtherFilter, otherFilterError } from "../../../common/api/cursors/filters.ts";
import type { CursorDescription } from "../../../common/api/log-description.ts";
import { dueNow } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { waitWarning } from "../servers/cluster-rules.ts";
import type { Fingerprint } from "../consumers/bookmark.ts";
import { hasCode } from "../support/errors.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import type { Deadline } from "../servers/retries.ts";

export interface CursorParts {
  readonly name: string;
  /** Identifies the consumer's filter (cursor-filter.ts). */
  readonly filter: string;
  /** Only without `follow`: how long the consumer waits for its claim. */
  readonly claimTimeoutMs?: number | undefined;
  /** The prefix of the default holder name for a claim. Random hex digits are added to it. */
  readonly reader: string;
  /** The full holder name, if the program has chosen one. */
  readonly holder?: string | undefined;
  readonly leaseMs?: number | undefined;
  readonly onHandover?: (() => unknown) | undefined;
  /** Returns the offset at which a missing cursor is created. Default: the oldest record. */
  readonly findStart?: ((limits: Deadline) => Promise<number>) | undefined;
  /** Reads a record of the log, with retries. */
  readonly read: (offset: number, limits: Deadline) => Promise<Fingerprint>;
}

/** How long the node may hold a claim request until the cursor is free. */
export const claimWaitMs = 30_000;
/** How much longer the client waits for the response. */
export const answerMs = 5000;

export async function findCursor(
  log: LogLookup,
  name: string,
  limits: Deadline,
): Promise<CursorDescription> {
  return log.calls.ask("findCursor", { log: log.name, name, logId: log.id }, limits);
}

/** @throws ProglogError `invalid-request` if the cursor remembers another filter. */
export async function openCursor(
  log: LogLookup,
  parts: CursorParts,
  limits: Deadline,
): Promise<CursorDescription> {
  const found = await findOrCreateCursor(log, parts, limits);
  if (hasOtherFilter(found, parts.filter)) throw otherFilterError(found);
  return found;
}

/** The filter for a request. A server of 0.13.0 describes none, and may refuse the field. */
export function filterFor(cursor: CursorDescription, { filter }: CursorParts): string | undefined {
  return cursor.filter === undefined ? undefined : filter;
}

async function findOrCreateCursor(
  log: LogLookup,
  { name, findStart }: CursorParts,
  limits: Deadline,
): Promise<CursorDescription> {
  for (;;) {
    try {
      return await findCursor(log, name, limits);
    } catch (error) {
      if (!hasCode(error, "unknown-cursor")) throw error;
    }
    const start = (await findStart?.(limits)) ?? 0;
    // Offset 0 stands for the oldest record. Any other offset is passed as `from` too, so that this
    // request can't move a cursor that another reader has just created.
    const place = start <= (await log.startOffset(limits)) ? {} : { offset: start, from: start };
    const which = { log: log.name, name, logId: log.id };
    const put = { type: "put", offset: 0, epoch: 0, ...which, ...place } as const;
    try {
      return await log.calls.ask("changeCursor", put, limits, { repeat: "safe" });
    } catch (error) {
      // Another reader has created the cursor in the meantime.
      if (!hasCode(error, "cursor-taken") && !hasCode(error, "cursor-moved")) throw error;
    }
  }
}

interface Claim {
  /** The cursor as the consumer has just found it. */
  readonly first: CursorDescription;
  readonly holder: string;
  readonly leaseMs: number;
}

/**
 * Claims a cursor as soon as it is free.
 *
 * @param limits Returns the limits of each request.
 * @throws ProglogError `cursor-taken` after `claimTimeoutMs`.
 */
export async function claimCursor(
  log: LogLookup,
  parts: CursorParts,
  { first, holder, leaseMs }: Claim,
  limits: () => Deadline,
): Promise<CursorDescription> {
  const { name, claimTimeoutMs = Infinity } = parts;
  const { clock } = log.calls.parts;
  const untilMs = dueNow(clock) + claimTimeoutMs;
  // The first try doesn't wait in line, so that the consumer can say whom it waits for.
  let isWaiting = false;
  for (let found = first; ; found = await openCursor(log, parts, limits())) {
    // If the cursor already has our holder name, an earlier try succeeded and its answer was lost.
    // This is certain only for a random name: a program may give two consumers the same name.
    if (found.holder === holder && parts.holder === undefined) return found;
    const leftMs = Math.max(0, Math.ceil(untilMs - dueNow(clock)));
    const waitMs = isWaiting ? Math.min(claimWaitMs, leftMs) : 0;
    const claim = { id: found.id, holder, waitMs, leaseMs, filter: filterFor(found, parts) };
    const request = { type: "claim", log: log.name, name, ...claim } as const;
    const one = limits();
    try {
      return await log.calls.ask("changeCursor", request, one, { tryMsMax: answerMs });
    } catch (error) {
      one.signal.throwIfAborted();
      if (!(error instanceof ProglogError)) throw error;
      if (error.code === "permission-denied") throw claimDenied(error);
      // Try again if the cursor is still taken, or if it was deleted and has to be recreated.
      const mayPass = error.code === "cursor-taken" || error.code === "unknown-cursor";
      if (!mayPass && error.outcome !== "unknown") throw error;
      if (dueNow(clock) >= untilMs) throw lateClaim(error, claimTimeoutMs);
      if (error.code !== "cursor-taken" || isWaiting) continue;
      if (untilMs === Infinity) reportWait(log, name, error);
      isWaiting = true;
    }
  }
}

/** Tells the program whom a consumer waits for. @param taken The refusal of its claim or share. */
export function reportWait(log: LogLookup, cursor: string, taken: ProglogError): void {
  const who = holderIn(taken);
  log.calls.warn(`${who} holds the cursor ${cursor} of the log ${log.name}. ${waitWarning}`);
}

function holderIn({ fields: { holder } }: ProglogError): string {
  return typeof holder === "string" && holder !== "" ? holder : "Another consumer";
}

function lateClaim(cause: ProglogError, timeoutMs: number): ProglogError {
  const what = `The consumer didn't get its cursor within ${timeoutMs} ms.`;
  if (cause.code !== "cursor-taken")
    return new ProglogError("unavailable", `${what} ${cause.message}`, { outcome: null, cause });
  const detail =
    `${what} ${holderIn(cause)} holds it. To wait longer, raise timeoutMs. To read without a ` +
    "claim, set exclusive: false, or add --no-exclusive to the command.";
  return new ProglogError(cause.code, detail, { fields: cause.fields, cause });
}

function claimDenied(cause: ProglogError): ProglogError {
  const { code, fields, outcome, retryable } = cause;
  const detail =
    `${cause.message} A consumer needs the "write" permission to claim its cursor. To read ` +
    "without a claim, set exclusive: false, or add --no-exclusive to the command.";
  return new ProglogError(code, detail, { fields, outcome, retryable, cause });
}
