/**
 * Implements `listKeys` and `history` for both clients. A server may return an empty page, and
 * `onInvalid` may filter out every record, so these calls fetch pages until one has a record.
 *
 * Invariant: a page is empty only if its `next` is null.
 */
import { pageLimit } from "../../../common/api/keys/pages.ts";
import type { KeyHistoryRequest, KeysRequest, RecordPage } from "../../../common/api/keys/pages.ts";
import type { Milliseconds } from "../../../common/time-values.ts";
import type { CallOptions } from "../calls/calls.ts";
import { invalid } from "../support/errors.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import { checkKey } from "../options/key-options.ts";
import { refuseUnknownOptions } from "../options/known-options.ts";
import { refuseUndefined } from "../options/undefined-options.ts";
import type { JobRecords } from "../typed/invalid-values.ts";
import type { Deadline } from "../servers/retries.ts";
import { validatorOf } from "../typed/invalid-values.ts";
import { isErasureMarker } from "../support/markers.ts";
import type { Markable } from "../support/markers.ts";

/** The options that every page has. */
export interface PageOptions {
  /** Maximum number of records, from 1 to 1000. Default 100. */
  readonly limit?: number | undefined;
  /** Aborts the call, which throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** How long each request may take, in milliseconds; default `readTimeoutMs` of the client. */
  readonly timeoutMs?: Milliseconds | undefined;
}

/** Options of `listKeys`. */
export interface ListKeysOptions extends PageOptions {
  /** Only keys that start with this. */
  readonly keyPrefix?: string | undefined;
  /**
   * Start after this key, which doesn't have to exist. Pass the `next` of the previous page. Null
   * or an empty string means the start.
   */
  readonly after?: string | null | undefined;
  /** True: list the keys in descending order. Default false. */
  readonly reverse?: boolean | undefined;
}

/** Options of `history`. */
export interface KeyHistoryOptions extends PageOptions {
  /** Only records below this offset. Pass the `next` of the previous page. Null means all. */
  readonly before?: number | null | undefined;
}

/** A page of a log's keys. */
export interface KeysPage<Item> {
  /** The newest record of each key. It's empty only if `next` is null. */
  readonly records: readonly (Item & { readonly key: string })[];
  /** Pass this as `after` to get the next page; null on the last page. It never expires. */
  readonly next: string | null;
}

/** A page of a key's records. */
export interface KeyHistoryPage<Item> {
  /** Newest first. It's empty only if `next` is null. */
  readonly records: readonly Item[];
  /** Pass this as `before` to get the next page; null on the last page. It never expires. */
  readonly next: number | null;
}

/** The parts of a log that its pages use. */
export interface PageParts {
  readonly log: LogLookup;
  readonly transport: Pick<JobRecords, "itemOf" | "addData">;
}

const commonNames = ["limit", "signal", "timeoutMs", "onInvalid"];

export async function listKeys<Item>(
  parts: PageParts,
  options: ListKeysOptions,
): Promise<KeysPage<Item>> {
  const { log } = parts;
  refuseUnknownOptions(options, ["keyPrefix", "after", "reverse", ...commonNames]);
  const { keyPrefix = "", after, reverse = false } = options;
  if (typeof reverse !== "boolean") throw invalid("Option reverse must be true or false.");
  const request: KeysRequest = { keyPrefix: checkKey(keyPrefix), reverse, limit: limitOf(options) };
  const start = checkKey(after ?? "");
  refuseUndefined("keys", options);
  return firstFilled(parts, options, async (logRef, limits, next: string = start) =>
    log.calls.ask("listKeys", { ...logRef, ...request, after: next }, limits),
  );
}

export async function historyOf<Item>(
  parts: PageParts,
  key: string,
  options: KeyHistoryOptions,
): Promise<KeyHistoryPage<Item>> {
  refuseUnknownOptions(options, ["before", ...commonNames]);
  const start = options.before ?? undefined;
  if (start !== undefined && !(Number.isSafeInteger(start) && start >= 0))
    throw invalid("Option before must be an offset or null.");
  const request: KeyHistoryRequest = { key, limit: limitOf(options) };
  return firstFilled(parts, options, async (logRef, limits, next?: number) =>
    parts.log.calls.ask("keyHistory", { ...logRef, ...request, before: next ?? start }, limits),
  );
}

function limitOf({ limit = pageLimit.default }: PageOptions): number {
  const { minimum, maximum } = pageLimit;
  if (Number.isInteger(limit) && limit >= minimum && limit <= maximum) return limit;
  throw invalid(`Option limit must be an integer from ${minimum} to ${maximum}.`);
}

type Ask<Next> = (
  logRef: { readonly log: string; readonly logId: number },
  limits: Deadline,
  next?: Next,
) => Promise<RecordPage<Next>>;

/** Asks for one page after another, until one has a record for the program, or is the last. */
async function firstFilled<Item, Next>(
  { log, transport }: PageParts,
  options: CallOptions,
  ask: Ask<Next>,
): Promise<RecordPage<Next, Item>> {
  const { addData } = transport;
  const validate = validatorOf(transport, options);
  const { signal, timeoutMs } = options;
  for (let from: Next | undefined; ;) {
    const page: RecordPage<Next> = await log.run({ signal, timeoutMs }, [], async (limits) => {
      const logId = await log.findForRead(limits, "linearizable");
      return ask({ log: log.name, logId }, limits, from);
    });
    const records: Item[] = [];
    for (const record of page.records) {
      const item = transport.itemOf(record);
      if (addData !== undefined) {
        // Skip a copy of an erasure's tombstone, as `read` does, because it matches no schema.
        if (isErasureMarker(item as Markable)) continue;
        if (validate === undefined) addData(item as never);
        else if (!(await validate(item, addData))) continue;
      }
      records.push(item as Item);
    }
    if (records.length > 0 || page.next === null) return { records, next: page.next };
    from = page.next;
  }
}
