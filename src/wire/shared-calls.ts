/**
 * Decides when the frequent operations to one node share a stream (ADR-0083). A stream costs as
 * much as a call, so a caller opens one only after several calls in close succession.
 *
 * The next call is still a unary one: the **witness**. Later calls wait for the node to accept the
 * stream. If the witness is answered first, as behind a proxy that blocks streams, they are unary.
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
  /** True if the address is a node's own, and not that of a load balancer. */
  readonly isDirect?: (() => boolean) | undefined;
  readonly clock: Clock;
  readonly open: () => CallStream;
  /** The cluster that a new stream names. */
  readonly clusterId: () => string | null;
  /** Changes when a new stream would show another token. */
  readonly tokenEpoch?: (() => number) | undefined;
}

/** How many calls must follow each other closely. */
const closeCountMin = 3;

export class SharedCalls {
  readonly #parts: SharedCallsParts;
  readonly #features: Features;
  #stream: CallStream | undefined;
  #clusterId: string | null = null;
  #tokenEpoch: number | undefined;
  /** When the last call began or ended. */
  #usedMs = -Infinity;
  #closeCount = 0;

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
    const isShared = isFrequent ?? (isGatewayRead === true && this.#parts.isGateway === true);
    if (!isShared || subjectOf(name, request) !== undefined) return unary(options);
    const isPatient = waitMsOf(name, request) > 0;
    return this.#share({ path, message, decode, isPatient }, options, unary);
  }

  /**
   * Like `call`, for the read of a record. Behind a load balancer, a client doesn't share these,
   * because it relies on them to reach different nodes.
   */
  read<T>(
    { path, message, decode }: Encoded<T>,
    options: RpcCallOptions,
    unary: Unary<T>,
  ): Promise<T> {
    const isShared = this.#parts.isGateway === true || this.#parts.isDirect?.() === true;
    if (!isShared || !this.#features.has("sharedReads")) return unary(options);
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
    const startMs = clock.now();
    options.signal?.throwIfAborted();
    try {
      const stream = this.#find(startMs);
      if (stream?.takesCalls !== true) return await unary(options);
      // A call that waits on purpose would prove nothing by its silence.
      if (stream.needsWitness && !isPatient) {
        const witness = unary(options);
        stream.watchWitness(witness);
        return await witness;
      }
      const wire = await stream.ask(methodOf(path), message, options);
      if (wire !== undefined) return decode(wire);
      if (stream.wasAccepted) onDeclined?.();
      const timeoutMs = Math.max(1, startMs + options.timeoutMs - clock.now());
      return await unary({ ...options, timeoutMs });
    } catch (error) {
      const isRelayed = options.isForwarded === true && error instanceof ProglogError;
      throw isRelayed ? withoutRefusal(error) : error;
    } finally {
      this.#usedMs = clock.now();
    }
  }

  /** Returns the stream for a call, and opens one if that is worth it. */
  #find(nowMs: number): CallStream | undefined {
    const { open, clusterId, tokenEpoch } = this.#parts;
    this.#closeCount = nowMs - this.#usedMs < streamIdleMs ? this.#closeCount + 1 : 1;
    this.#usedMs = nowMs;
    if (this.#clusterId !== clusterId() || this.#tokenEpoch !== tokenEpoch?.())
      this.#stream?.retire();
    if (this.#stream?.isSpent === false) return this.#stream;
    if (this.#stream?.wasRefused === true) this.#features.refused("sharedCalls");
    if (this.#stream !== undefined) this.#closeCount = 1;
    this.#stream = undefined;
    if (this.#closeCount < closeCountMin || !this.#features.has("sharedCalls")) return undefined;
    this.#clusterId = clusterId();
    this.#tokenEpoch = tokenEpoch?.();
    return (this.#stream = open());
  }
}
