/**
 * An append to several logs, of which all parts are applied or none: its request, its answer, and
 * the checks that clients and servers share. Browsers load this file.
 */
import { ProglogError } from "../../errors.ts";
import { keyConditionsMax } from "../keys/keys.ts";
import type { KeyCondition } from "../keys/keys.ts";
import { listedName } from "../log-description.ts";
import type { CursorMove } from "../log-description.ts";
import type { JobFinish } from "../queues/queues.ts";

/** Maximum number of parts. */
export const atomicPartsMax = 100;

/** Maximum number of independent calls that share a request. */
export const atomicCallsMax = 64;

/** For the error of a second append with the same job or record in `after`. */
export const secondAfterAdvice =
  'Only one append can use a record or a job as "after". ' +
  "To append to several logs, use produceAtomic.";

/** The records for one log, and its conditions. */
export interface RequestPart<Records = Uint8Array> {
  readonly log: string;
  /** If given, a log with this name and another id counts as unknown. */
  readonly logId?: number | undefined;
  /** Encoded. */
  readonly records: Records;
  readonly count: number;
  readonly expectedOffset?: number | undefined;
  readonly ifUnchanged?: readonly KeyCondition[] | undefined;
}

/** Without a producer or a key, a request that may have been applied must not be sent again. */
export interface AtomicRequest<Records = Uint8Array> {
  readonly parts: readonly RequestPart<Records>[];
  readonly producerId?: string | undefined;
  readonly sequence?: number | undefined;
  readonly since?: number | undefined;
  readonly idempotencyKey?: string | undefined;
  readonly cursor?: CursorMove | undefined;
  readonly job?: JobFinish | undefined;
  readonly timeoutMs?: number | undefined;
}

/** The offsets and timestamp of an atomic append. */
export interface AtomicReceipt {
  /** For each part, in order: the offset of its first record, or null if it has no records. */
  readonly results: readonly { readonly offset: number | null; readonly count: number }[];
  /** When the leader accepted the records, in milliseconds since 1970. All parts share it. */
  readonly timestampMs: number;
  /** True if the logs already had an append with this `idempotencyKey`. */
  readonly duplicate: boolean;
}

/** Independent calls that share a request. */
export interface AtomicCalls {
  readonly calls: readonly AtomicRequest[];
}

/** What became of one such call. */
export type AtomicAnswer = AtomicReceipt | ProglogError;

/** The logs that the caller must be allowed to write. */
export function logsOfAtomic({ parts, cursor, job }: AtomicRequest): string[] {
  return [...parts, cursor, job].map((named) => named?.log).filter((log) => log !== undefined);
}

/** Roughly the size of a request. */
export function bytesOfAtomic({ parts }: AtomicRequest<{ readonly length: number }>): number {
  let bytes = 0;
  for (const { log, records, ifUnchanged = [] } of parts) {
    bytes += log.length + records.length;
    for (const { key } of ifUnchanged) bytes += key.length;
  }
  return bytes;
}

/** Says in which part an error was found. `part` counts from 0. Other values stay as they are. */
export function inPart<Thrown>(
  error: Thrown,
  { part, log, field }: { part: number; log?: string | undefined; field?: string | undefined },
): Thrown | ProglogError {
  if (!(error instanceof ProglogError)) return error;
  const { code, message, outcome, retryable, cause } = error;
  const fields = {
    ...(field !== undefined && { field }),
    ...error.fields,
    ...(log !== undefined && { log: log.slice(0, 300) }),
    part,
  };
  const place = field === undefined ? `parts[${part}]` : `parts[${part}].${field}`;
  const detail = "part" in error.fields ? message : `${place}: ${message}`;
  return new ProglogError(code, detail, { outcome, retryable, fields, cause });
}

/** @throws ProglogError `invalid-request` unless this is a list of an allowed length. */
export function checkPartList(parts: unknown): asserts parts is readonly unknown[] {
  if (Array.isArray(parts) && parts.length >= 1 && parts.length <= atomicPartsMax) return;
  throw invalid(`An atomic append needs a list of 1 to ${atomicPartsMax} parts.`, "parts");
}

/** Checks what concerns all parts together. @throws ProglogError `invalid-request` */
export function checkTogether(parts: readonly RequestPart<unknown>[]): void {
  const names = new Set<string>();
  let keyCount = 0;
  for (const [part, { log, ifUnchanged }] of parts.entries()) {
    if (names.has(listedName(log))) {
      const detail = "An earlier part has the same log. Put all its records into one part.";
      throw inPart(invalid(detail, "log"), { part, log });
    }
    names.add(listedName(log));
    keyCount += ifUnchanged?.length ?? 0;
    if (keyCount <= keyConditionsMax) continue;
    const detail = `All parts together may have at most ${keyConditionsMax} keys to check.`;
    throw inPart(invalid(detail, "ifUnchanged"), { part, log });
  }
  if (parts.some(({ count }) => count > 0)) return;
  throw invalid("An atomic append needs at least one record.", "parts");
}

function invalid(detail: string, field: string): ProglogError {
  return new ProglogError("invalid-request", detail, { fields: { field } });
}
