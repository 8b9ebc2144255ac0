/**
 * Reads the log for an event source: a browser's `EventSource`, or a library that works like one.
 *
 * When its connection breaks, an event source reconnects by itself, and sends the last id that it
 * has received. But if the status of the answer isn't 200, it gives up permanently. So after a
 * temporary error, the answer must still have the status 200. And the event source must get an id
 * before the first record, so that it can continue from there.
 */
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { LogService, RangeStart, StreamRequest } from "../../service/api.ts";
import type { Delivery } from "../../service/records/tails.ts";
import { waitFor } from "../../service/waiting.ts";

/** The pause before the log is read again after a temporary error. */
const pauseMs = 500;
/**
 * After this many tries, the stream ends. The node may be outvoted or cut off, and a load balancer
 * can only choose another one when the event source reconnects.
 */
const triesMax = 20;

/** A log, and where a stream of it starts. */
export interface StreamStart {
  readonly log: LogService;
  readonly from: RangeStart;
  /** The offset at which the stream ends, unless it has no end, or that is a future time. */
  readonly end?: number | undefined;
  /** Like `log.stream`, but shares the end of the log with other readers. */
  readonly stream: (request: StreamRequest) => AsyncGenerator<Delivery, void, undefined>;
}

export interface EventSourceRequest extends Omit<StreamRequest, "from"> {
  readonly signal: AbortSignal;
  /** True if the event source has reconnected, and has sent the last id that it received. */
  readonly isResumed: boolean;
}

/**
 * Yields the log's batches. If a temporary error comes before the first record, this function waits
 * and tries again. If the first record may not come soon, the function first yields an empty batch
 * that says where the stream starts.
 *
 * @param find Finds the log and the start. Called until it succeeds.
 * @throws ProglogError if the error isn't temporary, lasts, or comes after the first record.
 */
export async function* eventBatches(
  find: () => Promise<StreamStart>,
  clock: Clock,
  request: EventSourceRequest,
): AsyncGenerator<Delivery, void, undefined> {
  const { signal } = request;
  let start: StreamStart | undefined;
  let hasRecords = false;
  for (let tries = 1; ; tries += 1) {
    try {
      start ??= await found(find(), clock, signal);
      if (request.isResumed) await checkReached(start, request);
      const offset = await emptyStart(start.log, { ...request, from: start.from });
      if (offset !== undefined) {
        start = { ...start, from: { kind: "offset", offset } };
        yield { offset, count: 0, timestampMs: 0, records: Buffer.alloc(0) };
      }
      for await (const delivery of start.stream({ ...request, from: start.from })) {
        hasRecords = true;
        yield delivery;
      }
      return;
    } catch (thrown) {
      const error = ProglogError.from(thrown);
      if (hasRecords || signal.aborted || !isPassing(error, request)) throw thrown;
      if (error.retryable && tries >= triesMax) throw thrown;
    }
    await sleep(clock, pauseMs, signal);
  }
}

/** Waits until the log and the start are found, or throws when the signal aborts. */
async function found(
  finding: Promise<StreamStart>,
  clock: Clock,
  signal: AbortSignal,
): Promise<StreamStart> {
  await waitFor(clock, finding, { signal });
  signal.throwIfAborted();
  return finding;
}

/**
 * Checks that the log has the record whose id an event source has sent. After a restore it may not,
 * and the event source would silently miss the new records up to that offset.
 *
 * @throws ProglogError `offset-out-of-range`; `cannot-confirm` if that is unknown.
 */
async function checkReached(
  { log, from }: StreamStart,
  { consistency, signal }: EventSourceRequest,
): Promise<void> {
  if (from.kind !== "offset" || consistency === "local") return;
  if (from.offset <= log.bounds().endOffset) return;
  const end = { from: { kind: "latest" }, limit: 1, bytesMax: 1, signal } as const;
  const { endOffset } = await log.list(end);
  if (from.offset <= endOffset) return;
  const detail =
    `The last event was ${from.offset - 1}, but the log ends before offset ${endOffset}: ` +
    "it is another log, probably restored from a backup. Open a new stream.";
  throw new ProglogError("offset-out-of-range", detail, { fields: { endOffset } });
}

/** True if the error is temporary, so that reading the log again may succeed. */
function isPassing(
  error: ProglogError,
  { isResumed, consistency }: Pick<EventSourceRequest, "isResumed" | "consistency">,
): boolean {
  // The event source got its offset from a node that is ahead of this one. This node will catch up.
  const isAhead = error.code === "offset-out-of-range" && consistency === "local" && isResumed;
  return error.retryable || isAhead;
}

/**
 * Returns the offset at which the stream starts, if the start depends on where the log ends and
 * there may be no record to send yet. Otherwise, returns undefined. The event source needs this
 * offset in case it reconnects before it has a record. Without an offset, it would start again at
 * the end of the log, and miss the records that were appended in between.
 */
async function emptyStart(
  log: LogService,
  { from, match, consistency = "linearizable", signal }: StreamRequest,
): Promise<number | undefined> {
  if (!isFromEnd(from)) return undefined;
  const page = await log.list({ from, limit: 1, bytesMax: 1, consistency, signal });
  const [first] = page.records;
  if (first === undefined) return page.next;
  // The first record's key might not match the filter. Then there may be no record to send for a
  // while.
  return match === undefined ? undefined : first.offset;
}

function isFromEnd({ kind }: RangeStart): boolean {
  return kind !== "offset" && kind !== "earliest";
}
