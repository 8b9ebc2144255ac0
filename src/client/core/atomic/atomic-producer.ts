/**
 * Sends the atomic appends of a client, and retries each until it is answered.
 *
 * Invariants: a producer's id has one call under way, because unary calls overtake each other. A
 * call that may have been applied is sent again with the same sequence and `since`.
 *
 * Added fields come before a spread. After one, Node.js 20 makes each such object slow to use.
 */
import { linkedAbort, unlessAborted } from "../../../common/abort.js";
import { bytesOfAtomic, inPart } from "../../../common/api/atomic.js";
import type { AtomicReceipt, AtomicRequest, RequestPart } from "../../../common/api/atomic.js";
import { operations } from "../../../common/api/operations.js";
import { present } from "../../../common/assert.js";
import { ConcurrencyLimit } from "../../../common/concurrency-limit.js";
import { ProglogError } from "../../../common/errors.js";
import type { TraceSource } from "../active-trace.js";
import type { Calls, OpenCall } from "../calls.js";
import { hasCode, notApplied } from "../errors.js";
import { mayBeMetAgain, ruleOut } from "../keys/late-tries.js";
import { checkTerms, fieldOf } from "../options/append-options.js";
import type { AfterLoop, AfterStep, AppendTerms } from "../options/append-options.js";
import { refuseUnknownOptions } from "../options/known-options.js";
import { warnOfUndefined } from "../options/undefined-options.js";
import { copiesMs } from "../producer-pool.js";
import { withRetries } from "../retries.js";
import type { Deadline, Rules, Try } from "../retries.js";
import { checkParts } from "./parts.js";
import type { CheckedPart, Encode } from "./parts.js";

const optionNames = ["after", "idempotencyKey", "timeoutMs", "signal"] as const;

/** Options of `produceAtomic`. `CursorItem` is a record from a loop with a cursor. */
export type AtomicTerms<CursorItem> = Pick<AppendTerms<CursorItem>, (typeof optionNames)[number]>;

type Options = AtomicTerms<{ readonly offset: number }>;

/** What differs between the two clients. */
export interface AtomicWire<Records> {
  readonly encode: Encode<Records>;
  /** Makes one try. @throws ProglogError; the signal's reason. */
  send(server: string, request: AtomicRequest<Records>, one: Try): Promise<AtomicReceipt>;
  loopOf(after: object): AfterLoop;
  readonly traceparent: TraceSource;
  /** Limits the calls that haven't ended, and their bytes. */
  readonly callsMax: number;
  readonly bytesMax: number;
}

/** The cluster remembers only a limited number of producers. Further calls wait. */
const producersMax = 64;
/** No node accepts more, however large its records may be. */
const requestBytesMax = (16 * 1024 + 64) * 1024;
/** A try gets a further millisecond for this many bytes, which is enough at 2 Mbit/s. */
const bytesPerMs = 250;

interface Producer {
  readonly id: string;
  sequence: number;
}

/** One call, with all its tries. */
interface Sending<Records> {
  readonly parts: readonly CheckedPart<Records>[];
  readonly bytes: number;
  /** True while a try is under way, and after one whose outcome is unknown. */
  mayBeApplied: boolean;
}

export class AtomicProducer<Records extends { readonly length: number }> {
  readonly #calls: Calls;
  readonly #wire: AtomicWire<Records>;
  /** `callsMax` limits how many wait. */
  readonly #turns = new ConcurrencyLimit({ placesMax: producersMax, waitingMax: Infinity });
  readonly #idle: Producer[] = [];
  /** A position that the cluster has reached. */
  #position = 0;
  #bytes = 0;

  constructor(calls: Calls, wire: AtomicWire<Records>) {
    this.#calls = calls;
    this.#wire = wire;
  }

  /** @throws ProglogError whose `outcome` says what happened to all parts. */
  produce(given: unknown, options: Options): Promise<AtomicReceipt> {
    const calls = this.#calls;
    let parts: readonly CheckedPart<Records>[] = [];
    // Bad input counts as a failed append for the cursor of `after`, so it's checked in here.
    const send = async (move?: Promise<AfterStep>): Promise<AtomicReceipt> => {
      refuseUnknownOptions(options, optionNames);
      checkTerms(options);
      warnOfUndefined(calls, "append", options);
      parts = checkParts(given, calls, this.#wire.encode);
      return calls.attend(this.#run(parts, options, move));
    };
    const start = async ({ after }: Options): Promise<AtomicReceipt> =>
      after === undefined ? send() : this.#wire.loopOf(after).append(after.offset + 1, calls, send);
    const call = start(Object(options) as Options).finally(() => calls.atomics.delete(call));
    calls.atomics.set(call, parts);
    return call;
  }

  async #run(
    parts: readonly CheckedPart<Records>[],
    options: Options,
    move: Promise<AfterStep> | undefined,
  ): Promise<AtomicReceipt> {
    const { clock, deliveryTimeoutMs } = this.#calls.parts;
    const { idempotencyKey, signal, timeoutMs = deliveryTimeoutMs } = options;
    const sending = { parts, bytes: bytesOfAtomic({ parts }), mayBeApplied: false };
    this.#admit(sending.bytes);
    let last: ProglogError | undefined;
    let open: OpenCall | undefined;
    const timer = clock.setTimer(timeoutMs, () => open?.abort(last ?? notInTime()));
    try {
      open = this.#calls.begin(signal);
      const limits = {
        signal: open.signal,
        deadlineMs: clock.now() + timeoutMs,
        traceparent: this.#wire.traceparent(),
        onFailure: (error: ProglogError) => void (last = error),
      };
      const found = await Promise.all(parts.map((part, at) => findLog(part, at, limits)));
      // This comes before the turn. Otherwise, later moves could take all producers.
      const step = move && (await unlessAborted(move, limits.signal));
      const request = { parts: found, idempotencyKey, ...fieldOf(step) };
      const receipt = await this.#inTurn(sending, request, limits);
      // Without a key, a repeat is only a later try of this call, whose job is finished.
      return { ...receipt, duplicate: receipt.duplicate && idempotencyKey !== undefined };
    } catch (error) {
      if (error instanceof ProglogError) parts[Number(error.fields["part"])]?.lookup.note(error);
      throw failureOf(error, sending.mayBeApplied, signal);
    } finally {
      this.#bytes -= sending.bytes;
      timer.cancel();
      open?.end();
    }
  }

  /** @throws ProglogError `record-too-large`, `overloaded` */
  #admit(bytes: number): void {
    if (bytes > requestBytesMax) {
      const detail = "The append is over 16 MiB, so no node accepts it.";
      throw new ProglogError("record-too-large", detail, { fields: { bytesMax: requestBytesMax } });
    }
    const isFull = this.#bytes > 0 && this.#bytes + bytes > this.#wire.bytesMax;
    if (isFull || this.#calls.atomics.size >= this.#wire.callsMax) {
      throw new ProglogError("overloaded", "Too many atomic appends are waiting in this client.");
    }
    this.#bytes += bytes;
  }

  /** Waits for an idle producer, and sends the call with it. */
  async #inTurn(
    sending: Sending<Records>,
    request: AtomicRequest<Records>,
    limits: Deadline,
  ): Promise<AtomicReceipt> {
    let receipt: AtomicReceipt | undefined;
    await this.#turns.run(limits.signal, async () => {
      // The cluster keeps ids that start with ~ apart from those that programs have chosen.
      const own = this.#idle.pop() ?? { id: `~${this.#calls.parts.random.uuid()}`, sequence: 0 };
      try {
        while (receipt === undefined) {
          const named = { producerId: own.id, sequence: own.sequence++ };
          const producer = request.idempotencyKey === undefined && named;
          const numbered = { since: this.#position, ...producer, ...request };
          receipt = await this.#send(sending, numbered, limits);
        }
      } finally {
        this.#idle.push(own);
      }
    });
    return present(receipt, "a turn ends with a receipt");
  }

  /** @returns undefined if the call must start over from the cluster's position. */
  async #send(
    sending: Sending<Records>,
    request: AtomicRequest<Records>,
    limits: Deadline,
  ): Promise<AtomicReceipt | undefined> {
    const { clock, transport } = this.#calls.parts;
    const row: Omit<Rules, "waitMs"> = operations.produceAtomic;
    const rules = { waitMs: Math.floor(sending.bytes / bytesPerMs), ...row };
    const route = { check: refuseFinal, ...transport.route() };
    const tryAt = async (server: string, one: Try): Promise<AtomicReceipt | undefined> => {
      const wasOpen = sending.mayBeApplied;
      sending.mayBeApplied = true;
      try {
        const timeoutMs = copiesMs(one.timeoutMs);
        return await this.#wire.send(server, { timeoutMs, ...request }, one);
      } catch (error) {
        if (one.signal.aborted || !(error instanceof ProglogError)) throw error;
        const { position } = error.fields;
        const isForgotten = error.code === "sequence-too-old" && typeof position === "number";
        if (isForgotten) this.#position = position;
        if (isForgotten || error.outcome === "not_applied") sending.mayBeApplied = wasOpen;
        if (isForgotten && !wasOpen) return undefined;
        if (wasOpen && (await isFinal(error, sending, request, one))) sending.mayBeApplied = false;
        throw error;
      }
    };
    return withRetries({ clock, route, rules }, limits, tryAt);
  }
}

/** Looks up the log of a part, or creates it, and waits while its appends are held. */
async function findLog<Records>(
  { lookup, log, records, count, expectedOffset, ifUnchanged }: CheckedPart<Records>,
  part: number,
  shared: Deadline,
): Promise<RequestPart<Records>> {
  // Node.js would warn of a leak if many parts listened to the call's signal.
  const own = lookup.isSure && lookup.hold === undefined ? undefined : linkedAbort(shared.signal);
  const limits = own === undefined ? shared : { ...shared, signal: own.signal };
  try {
    const logId = await lookup.find(limits, "linearizable", "append");
    while (lookup.hold !== undefined) await unlessAborted(lookup.hold, limits.signal);
    return { log, logId, records, count, expectedOffset, ifUnchanged };
  } catch (error) {
    throw limits.signal.aborted ? error : inPart(error, { part, log: lookup.name });
  } finally {
    own?.end();
  }
}

/** @throws The error, unless another try may succeed. */
async function refuseFinal(error: ProglogError): Promise<void> {
  if (!error.retryable && error.code !== "outcome-unknown") throw error;
}

/**
 * True if the error is `key-changed`, and no earlier try can be applied any more. Nor was one
 * applied, or the leader would have recognized the repeat before it checked the conditions.
 */
async function isFinal(
  error: ProglogError,
  { parts }: Sending<unknown>,
  { producerId: id, sequence }: AtomicRequest<unknown>,
  { signal }: Deadline,
): Promise<boolean> {
  const offsets = parts.flatMap(({ ifUnchanged = [] }) => ifUnchanged.map((one) => one.lastOffset));
  if (!mayBeMetAgain(error, offsets)) return error.code === "key-changed";
  // The program may use its idempotency key again, so the key must not be used up.
  if (id === undefined || sequence === undefined) return false;
  const written = parts.find(({ count }) => count > 0);
  return ruleOut(present(written, "a call has records").lookup, { id, sequence }, { signal });
}

/** The error of a whole call. */
function failureOf(thrown: unknown, mayBeApplied: boolean, signal?: AbortSignal): ProglogError {
  const isAborted = signal?.aborted === true && thrown === signal.reason;
  const error = isAborted
    ? new ProglogError("unavailable", "The call was aborted.", { cause: thrown })
    : ProglogError.from(thrown);
  if (!mayBeApplied) return notApplied(error);
  if (error.outcome === "unknown" && hasCode(thrown, "sequence-reused")) return error;
  const detail = `Either all parts are in their logs, or none. ${error.message}`;
  return new ProglogError("outcome-unknown", detail, { cause: thrown });
}

function notInTime(): ProglogError {
  return new ProglogError("unavailable", "The append was not answered in time.");
}
