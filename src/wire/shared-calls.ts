/**
 * Decides when the frequent operations to one node share a stream (ADR-0083). A stream costs as
 * much as a call, so only a caller whose calls succeed and follow each other closely gets one.
 */
import { Features } from "../common/api/features.js";
import { operations, subjectOf, waitMsOf } from "../common/api/operations.js";
import type { In, Name, Out } from "../common/api/operations.js";
import type { Clock } from "../common/clock.js";
import { ProglogError } from "../common/errors.js";
import { bindings, methodOf } from "./bindings.js";
import { withoutRefusal } from "./call-errors.js";
import { streamIdleMs } from "./call-stream.js";
import type { CallStream } from "./call-stream.js";
import type { CallTerms } from "./call-terms.js";
import { sharedMax } from "./calls-codec.js";

interface Asked<N extends Name> {
  readonly name: N;
  readonly request: In<N>;
  /** The request as bytes. */
  readonly message: Buffer;
}

export interface SharedCallsParts {
  readonly clock: Clock;
  readonly open: () => CallStream;
  /** The cluster that a new stream names. */
  readonly clusterId: () => string | null;
  /** Changes when a new stream would show another token. */
  readonly tokenEpoch?: (() => number) | undefined;
}

/** How many calls must follow each other closely. */
const closeCountMin = 3;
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

  constructor(parts: SharedCallsParts) {
    this.#parts = parts;
    this.#features = new Features(parts.clock);
  }

  /**
   * Runs an operation on the stream, or with `unary`. @throws ProglogError; the signal's reason.
   */
  async call<N extends Name>(
    { name, request, message }: Asked<N>,
    terms: CallTerms,
    unary: (terms: CallTerms) => Promise<Out<N>>,
  ): Promise<Out<N>> {
    const isFrequent =
      operations[name].isFrequent === true && subjectOf(name, request) === undefined;
    if (!isFrequent || message.length > sharedMax.requestBytes) return unary(terms);
    const { clock } = this.#parts;
    const { path, decodeAnswer } = bindings[name];
    const untilMs = clock.now() + terms.timeoutMs;
    terms.signal?.throwIfAborted();
    try {
      const stream = this.#find(waitMsOf(name, request) > 0);
      const wire = stream && (await stream.ask(methodOf(path), message, terms));
      const answer =
        wire === undefined
          ? await unary(
              stream ? { ...terms, timeoutMs: Math.max(1, untilMs - clock.now()) } : terms,
            )
          : decodeAnswer(wire)();
      this.#answeredMs = clock.now();
      this.#stream?.noteOvertaken(untilMs - terms.timeoutMs);
      return answer;
    } catch (error) {
      throw terms.isForwarded === true && error instanceof ProglogError
        ? withoutRefusal(error)
        : error;
    }
  }

  /**
   * Returns the stream for a call, or undefined if it should be a unary one.
   *
   * @param isPatient True if the call may wait on purpose. It then waits for a new stream too, and
   *   keeps it open. So an idle worker has a stream when it gets a job.
   */
  #find(isPatient: boolean): CallStream | undefined {
    const { clock, open, clusterId, tokenEpoch } = this.#parts;
    const nowMs = clock.now();
    this.#closeCount = nowMs - this.#answeredMs < streamIdleMs ? this.#closeCount + 1 : 1;
    if (this.#clusterId !== clusterId() || this.#tokenEpoch !== tokenEpoch?.())
      this.#stream?.retire();
    if (this.#stream?.isSpent !== false) {
      if (this.#stream !== undefined) this.#forget(this.#stream);
      if (this.#closeCount < closeCountMin || !this.#features.has("sharedCalls")) return undefined;
      this.#stream = open();
      this.#clusterId = clusterId();
      this.#tokenEpoch = tokenEpoch?.();
    }
    return this.#stream.wasAccepted || isPatient ? this.#stream : undefined;
  }

  #forget({ wasAccepted, wasRefused }: CallStream): void {
    this.#stream = undefined;
    this.#unansweredCount = wasAccepted ? 0 : this.#unansweredCount + 1;
    if (wasRefused || this.#unansweredCount >= unansweredMax) this.#features.refused("sharedCalls");
  }
}
