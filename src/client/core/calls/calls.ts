/**
 * Runs a client's calls, and tracks those in flight. The table of operations gives the retry rules
 * of each call, for both transports.
 *
 * Browsers load this folder, so its files must not use Node's modules or types.
 *
 * Invariant: every call ends, at the latest when its deadline passes, its signal aborts, or the
 * client closes.
 */
import { CallAbort, forwardAbort, signalOf, unlessAborted } from "../../../common/abort.ts";
import type { AtomicReceipt } from "../../../common/api/transactions/atomic.ts";
import { Features } from "../../../common/api/features.ts";
import type { LogSettings } from "../../../common/api/log-description.ts";
import { operations, subjectOf, waitMsOf } from "../../../common/api/operations.ts";
import type { In, Name, Out } from "../../../common/api/operations.ts";
import { nextTurn, warnerOf } from "../../../common/callbacks.ts";
import type { Clock } from "../../../common/clock.ts";
import type { Random } from "../../../common/random.ts";
import { Semaphore } from "../../../common/semaphore.ts";
import { SmallMap, SmallSet } from "../../../common/small-map.ts";
import type { Milliseconds } from "../../../common/time-values.ts";
import type { OpenAppends } from "../writes/append-order.ts";
import { UnknownOutcomes } from "../writes/unknown-outcomes.ts";
import type { SharedAppend } from "../writes/offers.ts";
import { closedError, withCause } from "../support/errors.ts";
import { refuseUnknownOptions } from "../options/known-options.ts";
import { timeoutOf } from "../options/read-options.ts";
import type { Consistency } from "../options/read-options.ts";
import { isAnswer, Throttle } from "../overload/throttle.ts";
import type { ProcessKeepAlive } from "../support/process-keep-alive.ts";
import { withRetries } from "../servers/retries.ts";
import type { Deadline, Rules, Try } from "../servers/retries.ts";
import { overdueMs } from "../servers/liveness-probe.ts";
import { ServerRoute } from "../servers/route.ts";
import { unpingedIdleMs } from "../servers/servers.ts";
import type { Servers } from "../servers/servers.ts";
import { withTicket } from "./tickets.ts";
import { WeakValues } from "../support/weak-values.ts";

/** Options of a call that appends no records. */
export interface CallOptions {
  /** Aborts the call, which throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Timeout, including retries, in milliseconds; default `readTimeoutMs` of the client. */
  readonly timeoutMs?: Milliseconds | undefined;
}

/** The operations that clients call through their `Transport`. */
export type ClientName = Exclude<
  Name,
  | "produceAtomic"
  | "produceAtomics"
  | "produceSeries"
  | "readKey"
  | "checkJobOptions"
  | "leave"
  | "bucketReport"
  | "bucketTask"
  | "wipeState"
  | "accessDigest"
  | "compareState"
  | "changeTopic"
  | "createTopic"
  | "growTopic"
  | "trimPartition"
>;

/** Makes single tries of a client's unary calls: over gRPC, or through `fetch`. */
export interface Transport {
  /** @throws ProglogError; the signal's reason. */
  call<N extends ClientName>(server: string, name: N, request: In<N>, one: Try): Promise<Out<N>>;
  /** Unless the read is `local`, the leader confirms the answer. @throws the errors of `call`. */
  findLog(server: string, name: string, consistency: Consistency, one: Try): Promise<FoundLog>;
}

export interface FoundLog {
  readonly id: number;
  /** The partition count of its topic. */
  readonly partitions: number;
  readonly settings?: LogSettings;
}

/** When a try is overdue. Undefined if it can't be given up, because it isn't safe to repeat. */
export function patienceOf(name: ClientName, heldMs: number, one: Try): number | undefined {
  // The caller of a request that waits, such as a claim, expects to lose it now and then.
  const isWatched = operations[name].repeat === "safe" || one.isRepeatable === true || heldMs > 0;
  return isWatched ? Math.min(heldMs, unpingedIdleMs) + overdueMs : undefined;
}

/**
 * Wraps the promise of each call. A simulation uses it to advance time while a caller waits. With
 * `follow`, the program may not be waiting for it.
 */
export type CallWrapper = <T>(work: Promise<T>, kind?: "follow") => Promise<T>;

export interface CallsParts {
  readonly transport: Transport;
  readonly servers: Servers;
  readonly clock: Clock;
  readonly random: Random;
  readonly readTimeoutMs: number;
  readonly deliveryTimeoutMs: number;
  readonly hold?: ProcessKeepAlive | undefined;
  readonly attend?: CallWrapper | undefined;
  /** Calls the handler of each job. A simulation uses it to wait for the handler's real I/O. */
  readonly attendHandler?: ((handle: () => unknown) => unknown) | undefined;
  readonly onWarning?: ((message: string) => void) | undefined;
}

type OwnRules = Pick<Partial<Rules>, "repeat" | "tryMsMax"> & Pick<Try, "isOptional">;

/** A call that is in flight. */
export interface OpenCall {
  /** Aborts with the reason of the caller's signal, or with an error when the client is closed. */
  readonly signal: AbortSignal;
  abort(reason: Error): void;
  readonly end: () => void;
}

/** The most warnings that a client remembers. */
const warnedMax = 10_000;

export class Calls {
  readonly parts: CallsParts;
  readonly attend: CallWrapper;
  readonly features: Features;
  /** Admit new reads, and new updates and transactions. A slow disk must not hold back reads. */
  readonly throttles: Readonly<Record<"reads" | "updates", Throttle>>;
  /** After `close()`: the pending shutdowns of workers, and releases of cursor claims. */
  readonly leaving: Promise<void>[] = [];
  /** Functions that `close()` calls to release consumers' claims. They never reject. */
  readonly releases = new Set<() => Promise<void>>();
  /** True if `close()` releases all claims, even those whose records the program may still use. */
  releasesAll = false;
  /**
   * Limits concurrent log lookups by producers, each of which waits here at most once. Thousands of
   * simultaneous lookups could all time out repeatedly.
   */
  readonly lookups = new Semaphore({ placesMax: 32, waitingMax: Infinity });
  /** The atomic appends that haven't ended, each with its parts. */
  readonly atomics = new SmallMap<Promise<unknown>, readonly { readonly log: string }[]>();
  /** Like `atomics`, for transactions and queue calls that may still have to append. */
  readonly adds = new Map<Promise<unknown>, readonly { readonly log: string }[]>();
  /** The ordered appends of those logs that have any open. */
  readonly openAppends = new SmallSet<OpenAppends>();
  readonly unknownOutcomes = new UnknownOutcomes();
  /** Keeps logs alive for `LogLookup.retain`. */
  readonly retained = new Set<object>();
  /** The open producers. The timers and connections of its calls keep one alive. */
  readonly producers = new WeakValues<symbol, { flush(): Promise<void>; close(): void }>();
  /** Set by the client's `AtomicProducer`. */
  sendShared: ((append: SharedAppend) => Promise<AtomicReceipt>) | undefined;
  readonly #controllers = new SmallSet<AbortController>();
  /** For calls that only `close()` aborts. Creating a signal is a tenth of a small call's cost. */
  #closing: CallAbort | undefined;
  readonly #warned = new Set<string>();
  #isClosed = false;

  constructor(parts: CallsParts) {
    this.parts = parts;
    this.features = new Features(parts.clock);
    this.attend = parts.attend ?? ((work) => work);
    const { clock, health } = parts.servers;
    this.throttles = {
      reads: new Throttle({ clock, health, outcome: null }),
      updates: new Throttle({ clock, health, outcome: "not_applied" }),
    };
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Lets the client flush and close a producer. */
  keep<Producer extends { flush(): Promise<void>; close(): void }>(producer: Producer): Producer {
    this.producers.set(Symbol(), producer);
    return producer;
  }

  /** Warns the program. With a key, it does so only once for that key. */
  warn(message: string, key?: string): void {
    if (key !== undefined) {
      if (this.#warned.has(key)) return;
      if (this.#warned.size >= warnedMax) this.#warned.clear();
      this.#warned.add(key);
    }
    warnerOf(this.parts.onWarning)(message);
  }

  /** Starts the message of a timeout with the client's last error, which it would hide. */
  withLastError(message: string): string {
    return withCause(this.parts.servers.lastError, message);
  }

  /**
   * Starts a call or a consumer.
   *
   * @param given Signals, each of which ends it.
   * @throws a signal's reason if it has already aborted; ProglogError `unavailable` if the client
   *   is closed, and `invalid-request` for anything that isn't a signal.
   */
  begin(...given: readonly (AbortSignal | undefined)[]): OpenCall {
    if (this.#isClosed) throw closedError(null);
    const signals: AbortSignal[] = [];
    for (const one of given) {
      const signal = signalOf(one);
      signal?.throwIfAborted();
      if (signal !== undefined) signals.push(signal);
    }
    const controller = new CallAbort();
    const forget = forwardAbort(signals, controller);
    this.#controllers.add(controller);
    this.parts.hold?.take();
    return {
      signal: controller.signal,
      abort: (reason) => controller.abort(reason),
      end: () => {
        forget();
        if (this.#controllers.delete(controller)) this.parts.hold?.give();
      },
    };
  }

  /** Like `begin`, for a call that never aborts itself. */
  open(signal: AbortSignal | undefined): Omit<OpenCall, "abort"> {
    if (signal !== undefined || this.#isClosed) return this.begin(signal);
    this.parts.hold?.take();
    return { signal: (this.#closing ??= new CallAbort()).signal, end: this.#end };
  }

  readonly #end = (): void => this.parts.hold?.give();

  /** Runs the steps of a call, which share one deadline. */
  async within<T>(options: CallOptions, steps: (limits: Deadline) => Promise<T>): Promise<T> {
    const { clock, readTimeoutMs } = this.parts;
    const deadlineMs = clock.now() + (timeoutOf(options) ?? readTimeoutMs);
    const { signal, end } = this.open(options.signal);
    try {
      return await steps({ signal, deadlineMs });
    } finally {
      end();
    }
  }

  /**
   * Like `within`, for a call that the program awaits.
   *
   * @param names The options that the call has besides `signal` and `timeoutMs`.
   */
  async run<T>(
    options: CallOptions,
    names: readonly string[],
    steps: (limits: Deadline) => Promise<T>,
  ): Promise<T> {
    refuseUnknownOptions(options, [...names, "signal", "timeoutMs"]);
    timeoutOf(options);
    return await this.attend(this.within(options, steps));
  }

  /**
   * Runs a read as soon as the cluster has capacity for it.
   *
   * @param read Gets the options with the time that is left.
   * @throws the errors of `Throttle.enter`, and those of `read`.
   */
  async throttled<T>(options: CallOptions, read: (left: CallOptions) => Promise<T>): Promise<T> {
    const { clock, readTimeoutMs } = this.parts;
    const { reads } = this.throttles;
    const { signal } = options;
    const timeoutMs = timeoutOf(options) ?? readTimeoutMs;
    let left = options;
    let permit = reads.tryEnter(timeoutMs);
    if (permit === undefined) {
      permit = await this.attend(
        this.within(options, async (one) => reads.enter(one.signal, timeoutMs, one.deadlineMs)),
      );
      left = { signal, timeoutMs: Math.max(1, Math.ceil(permit.deadlineMs - clock.now())) };
    }
    try {
      const result = await read(left);
      reads.leave(permit, true);
      return result;
    } catch (error) {
      reads.leave(permit, isAnswer(error));
      throw error;
    }
  }

  /** Like `run`, for a call that changes something. */
  async change<T>(...[options, names, steps]: Parameters<typeof this.run<T>>): Promise<T> {
    if (this.#isClosed) throw closedError("not_applied");
    return this.run(options, names, steps);
  }

  /**
   * Runs an operation, with retries. A change that has a subject is sent with a ticket.
   *
   * @param own Rules that differ from the table's, because the caller knows more about the request.
   * @throws ProglogError; the signal's reason.
   */
  ask<N extends ClientName>(
    name: N,
    request: In<N>,
    limits: Deadline,
    own: OwnRules = {},
  ): Promise<Out<N>> {
    if (subjectOf(name, request) === undefined) return this.#ask(name, request, limits, own);
    const log = operations[name].ticketLog?.(request);
    return withTicket({
      take: async () =>
        (await this.#ask("takeTicket", { log }, limits, { isOptional: true })).ticket,
      send: async (ticket) => this.#ask(name, { ...request, ticket }, limits, own),
      hasTime: () => this.parts.clock.now() < limits.deadlineMs,
    });
  }

  #ask<N extends ClientName>(
    name: N,
    request: In<N>,
    limits: Deadline,
    own: OwnRules,
  ): Promise<Out<N>> {
    const { transport, servers, clock } = this.parts;
    const waitMs = waitMsOf(name, request);
    const { kind, isSlow, isPage, repeat: usual } = operations[name];
    const route = new ServerRoute(servers, isPage ? "page" : "call");
    const { repeat = usual, tryMsMax, isOptional = false } = own;
    return withRetries(
      { clock, route, rules: { kind, isSlow, repeat, tryMsMax, waitMs } },
      waitMs === 0 ? limits : { ...limits, deadlineMs: limits.deadlineMs + waitMs },
      (server, one) =>
        transport.call(server, name, request, isOptional ? { ...one, isOptional } : one),
    );
  }

  /** Resolves in a later task of the event loop, or when the client closes. Never rejects. */
  async nextTask(): Promise<void> {
    const wait = async ({ signal }: Deadline): Promise<void> =>
      this.attend(unlessAborted(nextTurn(this.parts.clock), signal));
    await this.within({}, wait).catch(() => undefined);
  }

  /**
   * Returns promises that resolve as the pending `atomics` and `adds` settle, optionally only those
   * for one log.
   */
  atomicEnds(name?: string): Promise<unknown>[] {
    return [...this.atomics, ...this.adds]
      .filter(([, parts]) => name === undefined || parts.some(({ log }) => log === name))
      .map(async ([call]) => Promise.allSettled([call]));
  }

  /** Ends all calls. */
  close(): void {
    this.#isClosed = true;
    this.#closing?.abort(closedError(null));
    for (const controller of this.#controllers) controller.abort(closedError(null));
    for (const producer of this.producers.values()) producer.close();
    for (const release of this.releases) this.leaving.push(this.attend(release()));
  }
}
