/**
 * Relays a node's appends to the leader over one ProduceBatch stream.
 *
 * A unary call costs ten times as much as a message in a stream. Appends of the same turn of the
 * event loop go into one message, if the rule in common/api/append-batching.ts allows it, and each
 * append gets its own offsets back. No message is written before the leader has accepted the
 * stream, or while the connection's buffer is full.
 *
 * Invariants:
 * - An append that wasn't written fails with the outcome `not_applied`.
 * - If the stream breaks, appends that were written but not answered fail as `outcome-unknown`,
 *   unless the leader says that it didn't accept them.
 * - Every append ends: with its answer, with the stream, or at its deadline.
 * - A producer's id is sent as it is in the log, with its prefix. The call's metadata marks the
 *   call as relayed, so that the leader doesn't add the prefix again.
 */
import { BatchStream } from "../../client/grpc/produce/batch-stream.ts";
import type { NodeCalls } from "../../client/grpc/node-calls.ts";
import {
  canJoin,
  conditionsIn,
  perMessageMax,
  textBytesOf,
} from "../../common/api/append-batching.ts";
import type { Clock, Timer } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { countRecords } from "../../common/record.ts";
import { tracesMax } from "../../common/traceparent.ts";
import type { AppendAnswer, AppendRequest } from "../../service/api.ts";
import { producerIdBytesMax } from "../../state-machine/command.ts";
import { withoutRefusal } from "../../wire/call-errors.ts";
import { fromProduceError } from "../../wire/described-error.ts";
import type { BatchRequest, BatchResponse } from "../../wire/log-codec.ts";
import { copyFields } from "../log/log-messages.ts";

export interface RelayLimits {
  /** Maximum number of appends to one leader that wait for answers. */
  readonly relayCountMax: number;
  /** The same limit in bytes. */
  readonly relayBytesMax: number;
  /** How long the leader may take to accept the stream. */
  readonly relayConnectMsMax: number;
  /** How long an append waits for its answer if it doesn't have a timeout. */
  readonly relayTimeoutMs: number;
  readonly messageBytesMax: number;
}

export interface RelayParts {
  readonly clock: Clock;
  readonly limits: RelayLimits;
}

/** Added to the leader's own timeout, so that the leader's answer has time to arrive. */
const answerMarginMs = 1000;
/**
 * Maximum bytes of a message without its records: a few numbers, the producer's id and the traces.
 */
const framingBytesMax = 160 + producerIdBytesMax + 64 * tracesMax;
/** The message that ends the leader's wait for copies of a batch. */
const withdrawal = { records: Buffer.alloc(0), count: 0, timeoutMs: 0, isWithdrawn: true };
/**
 * Errors that one bad append can cause for all appends in its message. After such an error, the
 * appends are sent again one by one.
 */
const ownFaults: ReadonlySet<string> = new Set(["record-too-large", "invalid-request"]);

/** An append, from `produce` until it ends. */
interface Append {
  readonly request: AppendRequest;
  readonly count: number;
  readonly signal: AbortSignal | undefined;
  readonly resolve: (answer: AppendAnswer) => void;
  readonly reject: (error: ProglogError) => void;
}

/** A message with one or more appends. */
interface RelayMessage {
  readonly id: number;
  readonly appends: readonly Append[];
  readonly request: BatchRequest;
  isWritten: boolean;
  timer: Timer | undefined;
}

/** A connection to the leader, for one stream. */
export interface RelayLink extends Pick<NodeCalls, "address" | "produceBatch"> {
  /** Closes the connection. */
  drop(): Promise<void>;
}

/** A stream and its connection, which are closed together. */
interface Connection {
  readonly link: RelayLink;
  readonly stream: BatchStream;
  /** True while the connection's buffer is full. */
  isFull: boolean;
}

export class RelayStream {
  readonly #open: () => RelayLink;
  readonly #parts: RelayParts;
  #turn: Append[] = [];
  /** The messages to write, in order. */
  #outbox: RelayMessage[] = [];
  /** All messages without an answer, written or not, by id. */
  readonly #messages = new Map<number, RelayMessage>();
  #connection: Connection | undefined;
  readonly #dropped = new Set<Promise<void>>();
  #nextId = 1;
  #count = 0;
  #bytes = 0;
  #isClosed = false;

  /** @param open Makes a connection to the leader. */
  constructor(open: () => RelayLink, parts: RelayParts) {
    this.#open = open;
    this.#parts = parts;
  }

  /** True if no append waits for an answer. */
  get isIdle(): boolean {
    return this.#count === 0;
  }

  /**
   * Relays an append.
   *
   * @param signal If it aborts, the leader stops waiting for copies. An append that wasn't written
   *   yet isn't sent.
   * @throws ProglogError the leader's error, `overloaded`, `unavailable`, `outcome-unknown`.
   */
  async produce(request: AppendRequest, signal?: AbortSignal): Promise<AppendAnswer> {
    if (this.#isClosed) throw unavailable("The node is stopping.");
    const { relayCountMax, relayBytesMax, messageBytesMax } = this.#parts.limits;
    const bytes = request.records.length + textBytesOf(request);
    if (bytes + framingBytesMax > messageBytesMax) {
      throw new ProglogError(
        "record-too-large",
        `The batch has ${bytes} bytes, which is too large to relay.`,
      );
    }
    const count = countRecords(request.records, Number.MAX_SAFE_INTEGER, request.hasDetails);
    if (this.#count >= relayCountMax || this.#bytes + bytes > relayBytesMax) {
      throw new ProglogError(
        "overloaded",
        "Too many appends on this node are waiting for the leader.",
      );
    }
    this.#count += 1;
    this.#bytes += bytes;
    const withdraw = (): void => this.#withdraw(request);
    signal?.addEventListener("abort", withdraw, { once: true });
    try {
      return await new Promise<AppendAnswer>((resolve, reject) => {
        this.#turn.push({ request, count, signal, resolve, reject });
        if (this.#turn.length === 1) this.#parts.clock.defer(() => this.#flush());
      });
    } finally {
      signal?.removeEventListener("abort", withdraw);
      this.#count -= 1;
      this.#bytes -= bytes;
    }
  }

  /** Ends the leader's wait for copies of an append whose caller has gone. */
  #withdraw(request: AppendRequest): void {
    const message = [...this.#messages.values()].find(
      ({ appends }) => appends.length === 1 && appends[0]?.request === request,
    );
    if (message === undefined) return;
    const { id, isWritten } = message;
    if (isWritten) this.#connection?.stream.send({ ...withdrawal, id });
    else this.#expire(message);
  }

  /** Closes the stream. Waiting appends fail as if it had broken. */
  async close(why = "The node is stopping."): Promise<void> {
    this.#isClosed = true;
    for (const append of this.#turn.splice(0)) append.reject(unavailable(why));
    this.#drop(unavailable(why));
    await Promise.all(this.#dropped);
  }

  #flush(): void {
    const turn = this.#turn;
    this.#turn = [];
    let batch: Append[] = [];
    let bytes = 0;
    for (const append of turn) {
      if (append.signal?.aborted === true) {
        append.reject(unavailable("The client has disconnected."));
        continue;
      }
      const { request } = append;
      const [first = append] = batch;
      bytes += request.records.length;
      const isFull = batch.length >= perMessageMax.count || bytes > perMessageMax.bytes;
      if (first !== append && (isFull || !canJoin(first.request, request))) {
        this.#post(batch);
        batch = [];
        bytes = request.records.length;
      }
      batch.push(append);
    }
    if (batch.length > 0) this.#post(batch);
    this.#write();
  }

  /** Adds a message with the appends to the outbox. */
  #post(appends: readonly Append[]): void {
    const [first] = appends;
    if (first === undefined || this.#isClosed) return;
    const id = this.#nextId++;
    const { timeoutMs, producer, writeConcern, log, logName } = first.request;
    const records =
      appends.length === 1
        ? first.request.records
        : Buffer.concat(appends.map((append) => append.request.records));
    const count = appends.reduce((sum, append) => sum + append.count, 0);
    const request: BatchRequest = {
      id,
      records,
      count,
      ...(appends.some((append) => append.request.hasDetails === true) && { hasDetails: true }),
      ...conditionsIn(first.request),
      timeoutMs: timeoutMs ?? 0,
      ...(producer === undefined ? {} : { producerId: producer.id, sequence: producer.sequence }),
      since: producer?.since,
      isChained: producer?.isChained,
      ...copyFields(writeConcern),
      log,
      logName,
      traceparents: tracesOf(appends),
    };
    const waitMs = (timeoutMs ?? this.#parts.limits.relayTimeoutMs) + answerMarginMs;
    const message: RelayMessage = { id, appends, request, isWritten: false, timer: undefined };
    message.timer = this.#parts.clock.setTimer(waitMs, () => this.#expire(message));
    this.#messages.set(id, message);
    this.#outbox.push(message);
  }

  #write(): void {
    if (this.#outbox.length === 0) return;
    const connection = (this.#connection ??= this.#connect());
    const { stream } = connection;
    if (!stream.isAccepted || connection.isFull) return;
    let written = 0;
    for (const message of this.#outbox) {
      written += 1;
      message.isWritten = true;
      if (stream.send(message.request)) continue;
      connection.isFull = true;
      break;
    }
    this.#outbox.splice(0, written);
  }

  #connect(): Connection {
    const { clock, limits } = this.#parts;
    const link = this.#open();
    const stream = new BatchStream(link, clock, limits.relayConnectMsMax, {
      accepted: () => this.#write(),
      drained: () => {
        connection.isFull = false;
        this.#write();
      },
      answered: (response) => this.#receive(response),
      ended: (error, isUntaken) => this.#drop(withoutRefusal(error), isUntaken),
    });
    const connection = { link, stream, isFull: false };
    return connection;
  }

  #receive(response: BatchResponse): void {
    const message = this.#messages.get(Number(response.id));
    if (message === undefined) return;
    this.#forget(message);
    if ("error" in response) {
      this.#refuse(message, fromProduceError(response.error));
      return;
    }
    if ("isCommitted" in response) {
      for (const { resolve } of message.appends) resolve({ isCommitted: false });
      return;
    }
    const { timestampMs, isDuplicate, canChain } = response;
    let { offset } = response;
    if (isDuplicate === true) {
      // The answer describes the original append, which may differ from this one.
      const original = { offset, count: response.count, timestampMs, isDuplicate };
      for (const { resolve } of message.appends) resolve(original);
      return;
    }
    for (const { count, resolve } of message.appends) {
      resolve({ offset, count, timestampMs, ...(canChain && { canChain }) });
      offset += count;
    }
  }

  #refuse(message: RelayMessage, error: ProglogError): void {
    const isOthers = message.appends.length > 1 && ownFaults.has(error.code);
    if (!isOthers || error.outcome !== "not_applied") {
      for (const append of message.appends) append.reject(error);
      return;
    }
    for (const append of message.appends) {
      this.#post([append]);
    }
    this.#write();
  }

  #expire(message: RelayMessage): void {
    this.#forget(message);
    this.#outbox = this.#outbox.filter((other) => other !== message);
    for (const append of message.appends) {
      const error = message.isWritten
        ? unknownOutcome(append, "The leader didn't answer in time.")
        : unavailable("The leader couldn't be reached in time.");
      append.reject(error);
    }
  }

  /**
   * Closes the stream and rejects all waiting appends. An append fails with `error` if the append
   * wasn't written, or if it's certain that the leader didn't accept it (`isUntaken`). Otherwise,
   * its outcome is unknown.
   */
  #drop(error: ProglogError, isUntaken = false): void {
    const connection = this.#connection;
    this.#connection = undefined;
    this.#outbox = [];
    for (const message of [...this.#messages.values()]) {
      this.#forget(message);
      const isUnknown = message.isWritten && !isUntaken;
      const broken = "The stream to the leader broke after the request was sent.";
      for (const append of message.appends) {
        append.reject(isUnknown ? unknownOutcome(append, broken, error) : notApplied(error));
      }
    }
    if (connection === undefined) return;
    connection.stream.drop();
    const dropped = connection.link.drop().finally(() => this.#dropped.delete(dropped));
    this.#dropped.add(dropped);
  }

  #forget(message: RelayMessage): void {
    message.timer?.cancel();
    this.#messages.delete(message.id);
  }
}

/** Returns undefined if none of the appends is traced, which is the usual case. */
function tracesOf(appends: readonly Append[]): readonly string[] | undefined {
  let traces: string[] | undefined;
  for (const { request } of appends) {
    if (request.span !== undefined) (traces ??= []).push(...request.span.traceparents);
  }
  return traces?.slice(0, tracesMax);
}

function unavailable(detail: string): ProglogError {
  return new ProglogError("unavailable", detail);
}

/**
 * Makes the error for an append whose outcome is unknown. It's retryable if the append has a
 * producer, because the log applies such an append at most once.
 */
function unknownOutcome({ request }: Append, detail: string, cause?: ProglogError): ProglogError {
  const retryable = request.producer !== undefined;
  return new ProglogError("outcome-unknown", detail, { retryable, cause });
}

/** Converts an error for an append that wasn't written, or that the leader didn't accept. */
function notApplied(error: ProglogError): ProglogError {
  if (error.outcome === "not_applied") return error;
  return new ProglogError("unavailable", error.message, { cause: error });
}
