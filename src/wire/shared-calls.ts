/**
 * Decides when the frequent operations to one node share a stream (ADR-0083). A stream costs as
 * much as a call, so only a caller whose calls succeed and follow each other closely gets one, or
 * one that makes many calls at once.
 */
import { Features } from "../common/api/features.ts";
import { operations, subjectOf, waitMsOf } from "../common/api/operations.ts";
import type { In, Name, Out } from "../common/api/operations.ts";
import type { Clock } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import { bindings, methodOf } from "./bindings.ts";
import { withoutRefusal } from "./call-errors.ts";
import type { RpcCallOptions } from "./call-options.ts";
import { streamIdleMs } from "./call-stream.ts";
import type { CallStream } from "./call-stream.ts";
import { sharedMax } from "./calls-codec.ts";

interface OperationCall<N extends Name> {
  readonly name: N;
  readonly request: In<N>;
  /** The request as bytes. */
  readonly message: Buffer;
}

/** A call of any unary method. */
interface Encoded<Answer> {
  readonly path: string;
  readonly message: Buffer;
  readonly decode: (wire: Buffer) => Answer;
}

interface Shareable<Answer> extends Encoded<Answer> {
  /** True if the node may hold the call on purpose. */
  readonly isPatient?: boolean;
  /** Called if the stream hands the call back. */
  readonly onDeclined?: () => void;
}

/** Makes the same call without the stream. */
type Unary<Answer> = (options: RpcCallOptions) => Promise<Answer>;

export interface SharedCallsParts {
  readonly isGateway?: boolean | undefined;
  readonly clock: Clock;
  readonly open: () => CallStream;
  /** The cluster that a new stream names. */
  readonly clusterId: () => string | null;
  /** Changes when a new stream would show another token. */
  readonly tokenEpoch?: (() => number) | undefined;
}

/** How many calls must follow each other closely. */
const closeCountMin = 3;
/** Beyond this many unary calls, calls wait for a stream, on which they cost the node far less. */
const unaryMax = 8;
/**
 * This many streams in a row without an answer count as a refusal. Behind a load balancer, a single
 * one may only have reached a node that hangs.
 */
const unansweredMax = 4;

export class SharedCalls {
  readonly #parts: SharedCallsParts;
  readonly #features: Features;
  #stream: CallStream | undefined;
  #clusterId: string | null = null;
  #tokenEpoch: number | undefined;
  #answeredMs = -Infinity;
  #closeCount = 0;
  #unansweredCount = 0;
  /** The open unary calls that a stream could have carried, except those that wait on purpose. */
  #unaryCount = 0;

  constructor(parts: SharedCallsParts) {
    this.#parts = parts;
    this.#features = new Features(parts.clock);
  }

  /**
   * Runs an operation on the stream, or with `unary`. @throws ProglogError; the signal's reason.
   */
  call<N extends Name>(
    { name, request, message }: OperationCall<N>,
    options: RpcCallOptions,
    unary: Unary<Out<N>>,
  ): Promise<Out<N>> {
    const { isFrequent, isGatewayRead } = operations[name];
    const { path, decodeAnswer } = bindings[name];
    const decode = (wire: Buffer): Out<N> => decodeAnswer(wire)();
    if (isGatewayRead === true) return this.read({ path, message, decode }, options, unary);
    if (isFrequent !== true || subjectOf(name, request) !== undefined) return unary(options);
    const isPatient = waitMsOf(name, request) > 0;
    return this.#share({ path, message, decode, isPatient }, options, unary);
  }

  /**
   * Like `call`, for the reads that only gateways share. A client may be behind a load balancer,
   * where it relies on these reads to reach different nodes (ADR-0083).
   */
  read<T>(
    { path, message, decode }: Encoded<T>,
    options: RpcCallOptions,
    unary: Unary<T>,
  ): Promise<T> {
    if (this.#parts.isGateway !== true || !this.#features.has("sharedReads")) return unary(options);
    // A node declines large records. Each time, the stream ends.
    const onDeclined = (): void => this.#features.refused("sharedReads");
    // A large record is read again, so the unary call gets a whole try, up to the deadline.
    const wholeTry = async (): Promise<T> => {
      const leftMs = (options.deadlineMs ?? Infinity) - this.#parts.clock.now();
      return unary({ ...options, timeoutMs: Math.min(options.timeoutMs, Math.max(1, leftMs)) });
    };
    return this.#share({ path, message, decode, onDeclined }, options, wholeTry);
  }

  async #share<T>(
    { path, message, decode, isPatient = false, onDeclined }: Shareable<T>,
    options: RpcCallOptions,
    unary: Unary<T>,
  ): Promise<T> {
    if (message.length > sharedMax.requestBytes) return unary(options);
    const { clock } = this.#parts;
    const untilMs = clock.now() + options.timeoutMs;
    options.signal?.throwIfAborted();
    try {
      const stream = this.#find(isPatient);
      const isInCrowd = !isPatient && stream?.wasAccepted === false;
      const wire = stream && (await stream.ask(methodOf(path), message, options, isInCrowd));
      if (stream?.wasAccepted === true && wire === undefined) onDeclined?.();
      let answer: T;
      if (wire !== undefined) answer = decode(wire);
      else {
        const leftMs = Math.max(1, untilMs - clock.now());
        const sent = unary(stream ? { ...options, timeoutMs: leftMs } : options);
        answer = await (isPatient ? sent : this.#counted(sent));
      }
      this.#answeredMs = clock.now();
      this.#stream?.noteOvertaken(untilMs - options.timeoutMs);
      return answer;
    } catch (error) {
      if (!(error instanceof ProglogError)) throw error;
      // This is the usual answer for a caller that polls the end of a log.
      if (error.code === "offset-out-of-range") this.#answeredMs = clock.now();
      throw options.isForwarded === true ? withoutRefusal(error) : error;
    }
  }

  async #counted<T>(unary: Promise<T>): Promise<T> {
    const opened = this.#stream;
    this.#unaryCount += 1;
    try {
      const answer = await unary;
      opened?.noteBypassed();
      return answer;
    } finally {
      this.#unaryCount -= 1;
    }
  }

  /**
   * Returns the stream for a call, or undefined if it should be a unary one.
   *
   * @param mayWait True if the call may wait on purpose. It then waits for a new stream too, and
   *   keeps it open. So an idle worker has a stream when it gets a job.
   */
  #find(mayWait: boolean): CallStream | undefined {
    const { clock, open, clusterId, tokenEpoch } = this.#parts;
    const nowMs = clock.now();
    this.#closeCount = nowMs - this.#answeredMs < streamIdleMs ? this.#closeCount + 1 : 1;
    if (this.#clusterId !== clusterId() || this.#tokenEpoch !== tokenEpoch?.())
      this.#stream?.retire();
    const isCrowded = this.#unaryCount >= unaryMax;
    if (this.#stream?.isSpent !== false) {
      if (this.#stream !== undefined) this.#forget(this.#stream);
      const isWorthIt = isCrowded || this.#closeCount >= closeCountMin;
      if (!isWorthIt || !this.#features.has("sharedCalls")) return undefined;
      this.#stream = open();
      this.#clusterId = clusterId();
      this.#tokenEpoch = tokenEpoch?.();
      // If this call is answered before the stream is accepted, nothing should wait for the stream.
      if (!mayWait) return undefined;
    }
    const { wasAccepted, isBypassed } = this.#stream;
    return wasAccepted || mayWait || (isCrowded && !isBypassed) ? this.#stream : undefined;
  }

  #forget({ wasAccepted, wasRefused, isFull }: CallStream): void {
    this.#stream = undefined;
    if (isFull) return;
    this.#unansweredCount = wasAccepted ? 0 : this.#unansweredCount + 1;
    if (wasRefused || this.#unansweredCount >= unansweredMax) this.#features.refused("sharedCalls");
  }
}
