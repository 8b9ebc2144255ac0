/**
 * Serves ProduceStream: one record per message, answered in the order of the requests.
 *
 * Requests are pipelined. Those that arrive in the same turn of the event loop are appended
 * together, if the rule in common/api/append-batching.ts allows it.
 *
 * Invariants: answers are sent in the order of the requests. The stream ends with the first error,
 * once all earlier requests are answered, and nothing that arrives after a refused request is
 * appended. When the stream ends with an error, that error is the result of the first request
 * without an answer. Other appends in flight may still be applied.
 */
import type { ServerDuplexStream } from "@grpc/grpc-js";

import { canJoin, perMessageMax } from "../../common/api/append-batching.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { ProduceRequest, ProduceResponse } from "../../gen/log/v1/log.ts";
import type { Span, Tracer } from "../../observability/tracing.ts";
import { waitsForReplication } from "../../service/api.ts";
import type { AppendAnswer } from "../../service/api.ts";
import { recordsOf } from "../../service/log-sources.ts";
import type { LogSources } from "../../service/log-sources.ts";
import type { RpcOptions } from "../options.ts";
import { requireDecoded } from "../server/call-gate.ts";
import type { CallContext, CallGate, Decoded } from "../server/call-gate.ts";
import { endBatch, traceStreamed } from "../server/call-span.ts";
import {
  appendRequestFrom,
  produceResponseFrom,
  singleAppendFrom,
  tooFewCopiesFrom,
} from "./log-messages.ts";
import type { SingleAppend } from "./log-messages.ts";
import { StreamBackpressure } from "./stream-backpressure.ts";

export type ProduceStreamCall = ServerDuplexStream<Decoded<ProduceRequest>, ProduceResponse>;

export interface ProduceParts extends LogSources {
  readonly clock: Clock;
  readonly gate: CallGate;
  readonly options: RpcOptions;
  /** Without it, appends aren't traced. */
  readonly tracer?: Tracer | undefined;
}

type GroupResult =
  | { readonly answer: AppendAnswer }
  | { readonly tooFew: ProduceResponse }
  | { readonly error: unknown };

/** Requests that are appended together, in their order. */
interface Group {
  readonly appends: SingleAppend[];
  bytes: number;
  /** Undefined while the append is in flight. */
  result: GroupResult | undefined;
  /** The append's span; undefined if the append isn't traced. */
  span: Span | undefined;
}

export class ProduceStream {
  readonly #call: ProduceStreamCall;
  readonly #parts: ProduceParts;
  readonly #context: CallContext;
  readonly #backpressure: StreamBackpressure;
  /** The groups of this turn of the event loop. */
  #turn: Group[] = [];
  /** Groups that are in flight, or whose answers must wait for those of earlier groups. */
  readonly #groups: Group[] = [];
  /**
   * Set when the stream accepts no more requests. Holds the error to end the stream with, if any.
   */
  #stopped: { readonly error?: unknown } | undefined;
  #finish: { resolve(): void; reject(error: unknown): void } | undefined;

  constructor(call: ProduceStreamCall, context: CallContext, parts: ProduceParts) {
    this.#call = call;
    this.#context = context;
    this.#parts = parts;
    this.#backpressure = new StreamBackpressure(call, parts.options);
  }

  /** Serves the stream until it ends. Rejects if it ends with an error. */
  async run(): Promise<void> {
    const { signal } = this.#context;
    await new Promise<void>((resolve, reject) => {
      this.#finish = { resolve, reject };
      const abort = (): void => this.#stop({ error: signal.reason as Error });
      signal.addEventListener("abort", abort, { once: true });
      if (signal.aborted) abort();
      this.#call.on("data", (message: Decoded<ProduceRequest>) => this.#receive(message));
      this.#call.once("end", () => this.#stop({}));
    });
  }

  #receive(message: Decoded<ProduceRequest>): void {
    if (this.#stopped !== undefined) return;
    let append: SingleAppend;
    try {
      append = singleAppendFrom(requireDecoded(message), this.#parts.options.recordBytesMax);
      this.#parts.gate.enter(append.bytes, waitsForReplication(append.writeConcern));
    } catch (error) {
      this.#turn.push({ appends: [], bytes: 0, result: { error }, span: undefined });
      this.#scheduleFlush();
      this.#stop({});
      return;
    }
    this.#backpressure.hold(1, append.bytes);
    const group = this.#turn.at(-1);
    if (group !== undefined && hasRoom(group, append)) {
      group.appends.push(append);
      group.bytes += append.bytes;
      return;
    }
    this.#turn.push({ appends: [append], bytes: append.bytes, result: undefined, span: undefined });
    this.#scheduleFlush();
  }

  #scheduleFlush(): void {
    if (this.#turn.length === 1) this.#parts.clock.defer(() => this.#flush());
  }

  #flush(): void {
    const groups = this.#turn;
    this.#turn = [];
    for (const group of groups) {
      this.#groups.push(group);
      if (group.result === undefined) void this.#append(group);
    }
    this.#answer();
  }

  async #append(group: Group): Promise<void> {
    const { isForwarded, signal: gone, scope } = this.#context;
    const { tracer } = this.#parts;
    const mayWait = waitsForReplication(group.appends[0]?.writeConcern);
    const span = tracer && traceStreamed(tracer, this.#call, isForwarded);
    group.span = span;
    try {
      const untraced = appendRequestFrom(group.appends, isForwarded);
      const request = span === undefined ? untraced : { ...untraced, span };
      const options = { relay: !isForwarded, signal: mayWait ? gone : undefined };
      const log = recordsOf(this.#parts, group.appends[0] ?? {}, scope);
      const answer = await log.produce(request, options);
      group.result = { answer };
    } catch (error) {
      group.result = failureOf(error);
    } finally {
      this.#parts.gate.leave(group.bytes, mayWait);
    }
    if (this.#finish === undefined) endStep(group);
    else this.#answer();
  }

  /** Writes the answers that are ready, in order. A stopped stream ends after its last answer. */
  #answer(): void {
    if (this.#finish === undefined) return;
    for (let head = this.#groups[0]; head?.result !== undefined; head = this.#groups[0]) {
      this.#groups.shift();
      endStep(head);
      if ("error" in head.result) {
        this.#stopped = {};
        this.#end(head.result.error);
        return;
      }
      this.#write(head, head.result);
    }
    const isIdle = this.#groups.length === 0 && this.#turn.length === 0;
    if (this.#stopped !== undefined && isIdle) this.#end(this.#stopped.error);
  }

  #write(group: Group, result: Exclude<GroupResult, { readonly error: unknown }>): void {
    const { appends, bytes } = group;
    const last = appends.length - 1;
    const responseOf = (ordinal: number): ProduceResponse =>
      "tooFew" in result ? result.tooFew : produceResponseFrom(result.answer, ordinal);
    for (let ordinal = 0; ordinal < last; ordinal += 1) this.#call.write(responseOf(ordinal));
    this.#call.write(responseOf(last), () => {
      this.#backpressure.release(appends.length, bytes);
    });
  }

  /** Stops accepting requests, and ends the stream when the accepted ones are answered. */
  #stop(reason: { readonly error?: unknown }): void {
    const isGone = this.#call.cancelled;
    if (this.#stopped === undefined || isGone) this.#stopped = reason;
    if (isGone) this.#end(reason.error);
    else this.#answer();
  }

  #end(error: unknown): void {
    const finish = this.#finish;
    this.#finish = undefined;
    for (const group of this.#groups) endStep(group);
    if (error === undefined) finish?.resolve();
    else finish?.reject(error);
  }
}

/**
 * Returns the result for a failed append. If the error is that there are too few copies, the stream
 * goes on: the record is in the log, and the answer has its offset.
 */
function failureOf(error: unknown): GroupResult {
  try {
    return { tooFew: tooFewCopiesFrom(error) };
  } catch {
    return { error };
  }
}

/** Ends the span of an append that has been answered, or never will be. */
function endStep({ span, result }: Group): void {
  if (span === undefined || result === undefined) return;
  endBatch(span, "error" in result ? ProglogError.from(result.error).code : undefined);
}

function hasRoom({ appends, bytes }: Group, append: SingleAppend): boolean {
  const [first] = appends;
  const { count: countMax, bytes: bytesMax } = perMessageMax;
  if (first === undefined || appends.length >= countMax) return false;
  return bytes + append.bytes <= bytesMax && canJoin(first, append);
}
