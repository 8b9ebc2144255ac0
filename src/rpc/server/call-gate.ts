/**
 * gRPC calls pass through this gate on their way to a handler, except those of `raft.v1.Raft` and
 * unary health checks. The gate refuses calls for another cluster, limits how many calls and
 * streams are open, ends them when the node stops, and turns errors into statuses.
 *
 * grpc-js does none of this. Without the gate, a client would wait forever if the handler rejects,
 * and a message that can't be decoded would be answered with INTERNAL. Streams wouldn't be counted,
 * and an open stream would keep the server from stopping.
 *
 * Invariants: each call ends with exactly one status. An error that isn't a ProglogError is logged
 * once with its stack, and its text is never sent.
 */
import type {
  sendUnaryData,
  ServerDuplexStream,
  ServerUnaryCall,
  ServiceDefinition,
  StatusObject,
  UntypedHandleCall,
  UntypedServiceImplementation,
} from "@grpc/grpc-js";
import { Metadata, status } from "@grpc/grpc-js";

import { BusySignal } from "../../common/busy-signal.ts";
import { ProglogError, stopping } from "../../common/errors.ts";
import { callWork } from "../../common/work-budget.ts";
import type { Lane, LaneName, WorkBudget } from "../../common/work-budget.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Span, Tracer } from "../../observability/tracing.ts";
import type { NodeIdentity } from "../../service/api.ts";
import { StreamPermits } from "../../service/records/stream-permits.ts";
import type { StreamKind, StreamRefusals } from "../../service/records/stream-permits.ts";
import { bindings, methodOf } from "../../wire/bindings.ts";
import { callsPath } from "../../wire/calls-codec.ts";
import { produceBatchMethod } from "../../wire/log-codec.ts";
import { busyKey, forwardedKey, localKey } from "../../wire/node-connection.ts";
import type { RpcOptions } from "../options.ts";
import { Admissions } from "./access-check.ts";
import type { Admission } from "./access-check.ts";
import { endCall, traceCall, traceIdOf, traceparentOf } from "./call-span.ts";
import type { TracedCall } from "./call-span.ts";
import { checkCluster } from "./cluster-check.ts";
import { isUnexpected, statusCode, statusFrom } from "./grpc-errors.ts";
import { cutCall } from "./grpc-internals.ts";

/** Replaces a message that can't be decoded, so that the handler can answer with a reason. */
const undecodable: unique symbol = Symbol("undecodable");

/** A message from a service definition that `withLenientDecoding` returned. */
export type Decoded<Request> = Request | typeof undecodable;

/** @throws ProglogError `invalid-request` if the message could not be decoded. */
export function requireDecoded<Request>(message: Decoded<Request>): Request {
  if (message === undecodable) {
    throw new ProglogError("invalid-request", "The message is malformed.");
  }
  return message;
}

export function tryDecode<Request>(
  decode: (wire: Buffer) => Request,
  wire: Buffer,
): Decoded<Request> {
  try {
    return decode(wire);
  } catch {
    return undecodable;
  }
}

/** Returns the same service definition, but leaves malformed messages to the handlers. */
export function withLenientDecoding(definition: ServiceDefinition): ServiceDefinition {
  const methods = Object.entries(definition).map(([name, method]) => {
    const requestDeserialize = (wire: Buffer): unknown =>
      tryDecode(method.requestDeserialize, wire);
    return [name, { ...method, requestDeserialize }] as const;
  });
  return Object.fromEntries(methods);
}

/** The facts about a call that its handler gets besides the request. */
export interface CallContext extends Admission {
  /**
   * Aborts when the client disconnects, and on a stream also when the node stops or the caller
   * loses its permission. The reason is a ProglogError.
   */
  readonly signal: AbortSignal;
  /** The controller of `signal`. */
  readonly controller: AbortController;
  /** Ends the call at once, and drops the answers that its client hasn't taken. */
  readonly cut: () => void;
  /** True if another node relayed the call. */
  readonly isForwarded: boolean;
  /** True if the node must answer from its own state, without asking the leader. */
  readonly isLocal: boolean;
  /**
   * The call's span. Undefined if the call isn't traced. Also undefined for streams that append,
   * because each of their appends has a span of its own.
   */
  readonly span?: Span | undefined;
}

/**
 * A call whose caller has the necessary permission. On a shared stream, `metadata` is the stream's.
 */
interface AdmittedCall extends TracedCall, Omit<CallContext, "signal" | "span" | "isLocal"> {
  readonly metadata: Metadata;
  readonly isLocal?: boolean;
}

/** The common part of unary calls and streams. */
interface AnyCall {
  readonly cancelled: boolean;
  readonly metadata: Metadata;
  getPath(): string;
  getPeer(): string;
  once(event: "cancelled", listener: () => void): unknown;
}

/** A call with a stream of answers. */
interface StreamCall extends AnyCall {
  end(): unknown;
  /** Ends the stream with a status, which grpc-js takes from an emitted error. */
  emit(event: "error", status: StatusObject): unknown;
}

interface GateExtras {
  readonly busy?: BusySignal;
  readonly admissions?: Admissions;
  readonly tracer?: Tracer | undefined;
  /** If thousands of calls come at once, only some start or end in each turn of the event loop. */
  readonly budget?: Pick<WorkBudget, "lane">;
  readonly streamRefusals?: StreamRefusals | undefined;
}

/** grpc-js reports the end of every call as a cancellation. A new error for each would be slow. */
export const clientGone = new ProglogError("unavailable", "The client has disconnected.");

/**
 * The calls that never wait behind new work: those that finish work or keep a lease, those that ask
 * whether the node is alive, and the streams that a client would otherwise open again and again.
 */
const ownLanes: ReadonlyMap<string, LaneName> = new Map([
  [bindings.takeJobs.path, "urgent-calls"],
  [bindings.settleJobs.path, "urgent-calls"],
  [bindings.changeCursor.path, "urgent-calls"],
  [bindings.shareCursor.path, "urgent-calls"],
  [bindings.status.path, "urgent-calls"],
  [callsPath, "urgent-calls"],
  [produceBatchMethod.path, "urgent-calls"],
  [bindings.produceAtomic.path, "commits"],
  [bindings.produceAtomics.path, "commits"],
]);

export class CallGate {
  readonly busy: BusySignal;
  readonly #options: RpcOptions;
  readonly #logger: Pick<Logger, "error">;
  readonly #identify: () => NodeIdentity;
  readonly #admissions: Admissions;
  readonly #tracer: Tracer | undefined;
  readonly #budget: GateExtras["budget"];
  readonly #streams = new Set<AbortController>();
  readonly #permits: StreamPermits;
  /** Number of open streams of services that `guard` wrapped. */
  #guardedStreams = 0;
  /** Number of open streams that carry calls. */
  #callStreams = 0;
  #callsInFlight = 0;
  /** The calls that wait on purpose. They don't count as calls in flight. */
  readonly #waiting = new Set<AbortController>();
  /** Bytes of all appends in flight. */
  #appendBytes = 0;
  /** Bytes of the appends in flight that may have to wait for more copies after their commit. */
  #replicationWaitBytes = 0;
  readonly #closing = new AbortController();

  /** @param identify Returns the node's current cluster and member. */
  constructor(
    options: RpcOptions,
    logger: Pick<Logger, "error">,
    identify: () => NodeIdentity,
    { admissions = new Admissions({}), busy, tracer, budget, streamRefusals }: GateExtras = {},
  ) {
    this.busy = busy ?? new BusySignal({ now: () => 0 });
    this.#options = options;
    this.#logger = logger;
    this.#identify = identify;
    this.#admissions = admissions;
    this.#tracer = tracer;
    this.#budget = budget;
    this.#permits = new StreamPermits(streamRefusals);
  }

  /** The number of open streams. */
  get streams(): number {
    return this.#streams.size;
  }

  /**
   * Aborts when the node stops. Unary calls may still finish then, so their own signals don't
   * abort.
   */
  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  /** Ends each wait with `unavailable`, and each stream once its pending appends are answered. */
  close(): void {
    this.#closing.abort(stopping());
    for (const controller of [...this.#streams, ...this.#waiting]) controller.abort(stopping());
  }

  /**
   * Counts the bytes of an append until `leave` is called.
   *
   * @param mayWait True if the append may have to wait for more copies after its commit. Such
   *   appends may only use half of the limit.
   * @throws ProglogError `overloaded` if the limit is reached.
   */
  enter(bytes: number, mayWait: boolean): void {
    const max = this.#options.appendBytesInFlightMax;
    const isFull = this.#appendBytes + bytes > max;
    const isWaitLimitReached =
      mayWait && this.#replicationWaitBytes > 0 && this.#replicationWaitBytes + bytes > max / 2;
    if (isFull || isWaitLimitReached) {
      throw new ProglogError(
        "overloaded",
        "The node has too many bytes of appends in flight. Retry later.",
      );
    }
    this.#appendBytes += bytes;
    if (mayWait) this.#replicationWaitBytes += bytes;
  }

  leave(bytes: number, mayWait: boolean): void {
    this.#appendBytes -= bytes;
    if (mayWait) this.#replicationWaitBytes -= bytes;
  }

  unary<Request, Response>(
    handle: (request: Request, context: CallContext) => Promise<Response>,
  ): (call: ServerUnaryCall<Decoded<Request>, Response>, answer: sendUnaryData<Response>) => void {
    return (call, answer) => {
      this.serve(this.#admitted(call), (context) =>
        handle(requireDecoded(call.request), context),
      ).then(
        (response) => answer(null, response, this.#marked()),
        (error: unknown) => {
          const failure = statusFrom(ProglogError.from(error));
          this.#marked(failure.metadata);
          answer(failure);
        },
      );
    };
  }

  /** Returns the trailers of a unary call, with the mark if the node is busy. */
  #marked(given?: Metadata): Metadata | undefined {
    if (!this.busy.marks()) return given;
    const trailers = given ?? new Metadata();
    trailers.set(busyKey, "1");
    return trailers;
  }

  /** Runs a unary call, or one of a shared stream. @throws ProglogError that a client may see. */
  async serve<Response>(
    call: AdmittedCall,
    handle: (context: CallContext) => Promise<Response>,
  ): Promise<Response> {
    const span = traceCall(this.#tracer, call);
    const context = contextOf(call, span);
    // A call that has started gets its true answer, unless it waits.
    context.auth.onRevoked = undefined;
    this.#callsInFlight += 1;
    try {
      checkCluster(call.metadata, this.#identify);
      if (this.#callsInFlight - this.#waiting.size > this.#options.callsInFlightMax) {
        throw new ProglogError("overloaded", "The node has too many calls in flight. Retry later.");
      }
      const response = await inTurn(this.#laneOf(call.path), () => handle(context), context.signal);
      // The work is done, so its answer doesn't wait behind new calls.
      const turn = this.#budget?.lane("grpc-answers").take(callWork);
      if (turn !== undefined) await turn;
      if (span !== undefined) endCall(span);
      return response;
    } catch (thrown) {
      throw this.#failed(call, context, thrown);
    } finally {
      this.#callsInFlight -= 1;
    }
  }

  /**
   * Runs a unary call that may wait for a long time. Such calls have a limit of their own, so that
   * they can't crowd out the calls that would end their wait.
   * Their signals also abort when the node stops.
   *
   * @throws ProglogError `overloaded` if the limit is reached.
   */
  async patiently<T>({ controller: stop, auth }: CallContext, wait: () => Promise<T>): Promise<T> {
    this.#closing.signal.throwIfAborted();
    if (this.#waiting.size >= this.#options.waitingCallsMax) {
      throw new ProglogError(
        "overloaded",
        "Too many calls are already waiting on this node. Retry later.",
      );
    }
    const refusal = auth.revoked ?? auth.takeShare("waiting calls", this.#options.waitingCallsMax);
    if (refusal !== undefined) throw refusal;
    auth.onRevoked = (reason) => stop.abort(reason);
    this.#waiting.add(stop);
    try {
      return await wait();
    } finally {
      this.#waiting.delete(stop);
    }
  }

  /** @param kindOf Says which limit a stream counts against. */
  stream<Call extends StreamCall>(
    handle: (call: Call, context: CallContext) => Promise<void>,
    kindOf: (call: NoInfer<Call>) => StreamKind | "calls" = () => "reads",
  ): (call: Call) => void {
    return (call) => {
      const admitted = this.#admitted(call);
      const { controller } = admitted;
      const clientKind = kindOf(call);
      const appends = clientKind === "appends";
      const span =
        appends || clientKind === "calls" ? undefined : traceCall(this.#tracer, admitted);
      const kind = appends && admitted.isForwarded ? "relays" : clientKind;
      const context = contextOf(admitted, span);
      context.auth.onRevoked = (reason) => controller.abort(reason);
      const run = async (): Promise<void> => {
        this.#closing.signal.throwIfAborted();
        checkCluster(call.metadata, this.#identify);
        const refusal = this.#takePermit(kind, context);
        if (refusal !== undefined) throw refusal;
        this.#streams.add(controller);
        await inTurn(this.#laneOf(admitted.path), () => handle(call, context), context.signal);
      };
      void run()
        .then(
          () => {
            call.end();
            if (span !== undefined) endCall(span);
          },
          (thrown: unknown) => {
            if (!call.cancelled)
              call.emit("error", statusFrom(this.#failed(admitted, context, thrown)));
            else if (span !== undefined) endCall(span, { code: status.CANCELLED });
          },
        )
        .finally(() => {
          if (!this.#streams.delete(controller)) return;
          if (kind === "calls") this.#callStreams -= 1;
          else this.#permits.free(kind);
        });
    };
  }

  /** @returns The refusal, if there is no permit for the stream. */
  #takePermit(kind: StreamKind | "calls", { auth }: Admission): ProglogError | undefined {
    const { streamsMax, relayStreamsMax, connectionsMax } = this.#options;
    if (kind !== "calls") {
      const max = kind === "relays" ? relayStreamsMax : streamsMax;
      return auth.takeShare("streams", streamsMax) ?? this.#permits.take(kind, max);
    }
    // No operator needs to hear of this, because the caller makes unary calls instead.
    if (this.#callStreams >= connectionsMax)
      return new ProglogError(
        "overloaded",
        "The node has too many streams that carry shared calls. Retry later.",
      );
    const refusal = auth.takeShare("streams of calls", connectionsMax);
    if (refusal === undefined) this.#callStreams += 1;
    return refusal;
  }

  /**
   * Wraps a service that is open to everybody, so that its streams are counted and ended like those
   * of the `Log` service. Such streams may only use a quarter of the limit, and the rest is for the
   * `Log` service. Unary methods aren't wrapped.
   */
  guard(
    definition: ServiceDefinition,
    implementation: UntypedServiceImplementation,
  ): UntypedServiceImplementation {
    const guarded = Object.entries(implementation).map(([name, handle]) => {
      const isStream = definition[name]?.responseStream === true;
      return [name, isStream ? this.#guardStream(handle) : handle] as const;
    });
    return Object.fromEntries(guarded);
  }

  #guardStream(handle: UntypedHandleCall): UntypedHandleCall {
    const serve = handle as (call: ServerDuplexStream<unknown, unknown>) => void;
    const guarded = this.stream(async (call: ServerDuplexStream<unknown, unknown>, context) => {
      const { signal } = context;
      if (this.#guardedStreams >= Math.ceil(this.#options.streamsMax / 4)) {
        throw new ProglogError("overloaded", "The node has too many open streams of this kind.");
      }
      this.#guardedStreams += 1;
      try {
        serve(call);
        pauseWithoutReader(call);
        await new Promise<void>((resolve, reject) => {
          call.once("finish", resolve);
          signal.addEventListener("abort", () => reject(signal.reason as Error), { once: true });
        });
      } finally {
        this.#guardedStreams -= 1;
      }
    });
    return guarded as UntypedHandleCall;
  }

  #laneOf(path: string): Lane | undefined {
    return this.#budget?.lane(ownLanes.get(path) ?? "grpc-calls");
  }

  #admitted(call: AnyCall): AdmittedCall {
    const { metadata } = call;
    const { scope, auth } = this.#admissions.of(call);
    const controller = new AbortController();
    call.once("cancelled", () => controller.abort(clientGone));
    if (call.cancelled) controller.abort(clientGone);
    return {
      path: call.getPath(),
      metadata,
      traceparent: traceparentOf(call),
      controller,
      cut: () => cutCall(call),
      isForwarded: metadata.get(forwardedKey).length > 0,
      isLocal: metadata.get(localKey).length > 0,
      scope,
      auth,
    };
  }

  /**
   * Ends the span of a call that has failed, and returns its error. If the signal has aborted, its
   * reason is the error, unless the handler threw a ProglogError.
   */
  #failed(call: TracedCall, { signal, auth, span }: CallContext, thrown: unknown): ProglogError {
    const isOurs = thrown instanceof ProglogError;
    const cause: unknown = signal.aborted && !isOurs ? signal.reason : thrown;
    if (cause !== auth.revoked) auth.noteFailure(cause);
    const error = this.describe(methodOf(call.path), cause, traceIdOf(call, span));
    if (span !== undefined) endCall(span, { code: statusCode(error) });
    return error;
  }

  /** Returns the error that a client may see. Unexpected errors are logged. */
  describe(method: string, thrown: unknown, traceId?: string): ProglogError {
    if (isUnexpected(thrown)) {
      this.#logger.error({ error: thrown, method, traceId }, "rpc-call-failed");
    }
    return ProglogError.from(thrown);
  }
}

/** Starts a handler now, or in a later turn, unless the signal has aborted by then. */
function inTurn<T>(
  lane: Lane | undefined,
  start: () => Promise<T>,
  signal: AbortSignal,
): Promise<T> {
  const later = (): Promise<T> => {
    signal.throwIfAborted();
    return start();
  };
  return lane?.take(callWork)?.then(later) ?? start();
}

function contextOf(call: AdmittedCall, span: Span | undefined): CallContext {
  const { controller, cut, isForwarded, isLocal = false, scope, auth } = call;
  return { signal: controller.signal, controller, cut, isForwarded, isLocal, scope, auth, span };
}

/**
 * Stops reading requests while the client doesn't read its answers. Otherwise the answers would
 * pile up in memory.
 */
function pauseWithoutReader(call: ServerDuplexStream<unknown, unknown>): void {
  call.on("data", () => {
    if (!call.writableNeedDrain) return;
    call.pause();
    call.once("drain", () => call.resume());
  });
}
