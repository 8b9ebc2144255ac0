/**
 * Sends a producer's batches, for both transports: finds the cluster, the log and a server, and
 * backs off between tries. batches.ts decides what is sent.
 *
 * Invariant: every try ends, at the latest when its connection does.
 */
import type { SeriesResult } from "../../../common/api/series.ts";
import type { Clock, Timer } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { SmallSet } from "../../../common/small-map.ts";
import { isUnanswered, notApplied } from "../support/errors.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import { isPressure, ServerRoute } from "../servers/route.ts";
import type { Servers } from "../servers/servers.ts";
import type { AppendCall, Batch, BatchReceipt } from "./append-call.ts";
import type { AppendQueue } from "./append-queue.ts";
import type { BatchLimits } from "./backlog.ts";
import type { AppendTransport, Batches } from "./batches.ts";

/** Carries batches to one server. It calls its listener only later, and not after `close`. */
export interface Connection<Call extends AppendCall> {
  readonly address: string;
  readonly isReady: boolean;
  /** True if the next batch needs a new connection, once those in flight are answered. */
  readonly isOutdated: boolean;
  /** True if a batch may be chained to one that is in flight. */
  readonly canChain: boolean;
  send(batch: Batch<Call>): void;
  /** @throws ProglogError whose `outcome` is that of all parts. */
  sendSeries(batches: readonly Batch<Call>[]): Promise<readonly SeriesResult[]>;
  /** Says that no call waits for a batch any more. */
  withdraw(batch: Batch<Call>): void;
  close(): void;
}

export interface ConnectionListener<Call extends AppendCall> {
  ready(): void;
  /** @param result "again" if the batch needs another try, although no server is to blame. */
  answered(batch: Batch<Call>, result: BatchReceipt | ProglogError | "again"): void;
  /** The server may be fine, but the wait for it was given up (servers/liveness-probe.ts). */
  late(): void;
  /** @param isUntaken True if it is certain that the batches without an answer weren't applied. */
  ended(error: ProglogError, isUntaken: boolean): void;
}

export interface SenderParts<Call extends AppendCall> {
  readonly log: LogLookup;
  readonly limits: BatchLimits & { readonly lingerMs: number };
  /** @param acceptMs How long the server may take to accept the connection. */
  connect(address: string, listener: ConnectionListener<Call>, acceptMs: number): Connection<Call>;
  /** Calls `run` once this turn's calls are queued. @param isAlone No others are expected. */
  schedule(run: () => void, isAlone: boolean): void;
  /** How long an idle connection stays open. With 0, no timer outlasts the calls either. */
  readonly idleMs: number;
  /** True while `ready()` makes the program wait. */
  isBlocking(): boolean;
}

const acceptMs = { baseMs: 1000, maxMs: 8000 };
/** The longest wait for a node that says when to try again. */
const hintMsMax = 1000;

export class Sender<Call extends AppendCall> implements AppendTransport {
  readonly #parts: SenderParts<Call>;
  readonly #queue: () => AppendQueue<Call>;
  readonly #servers: Servers;
  readonly #clock: Clock;
  #route: ServerRoute;
  #connection: Connection<Call> | undefined;
  /** The cluster that the connection names. */
  #clusterId: string | null = null;
  /** The single batches that wait for an answer. */
  readonly #sent = new SmallSet<Batch<Call>>();
  /** Aborts the search for the cluster, the log and a server. */
  #search: AbortController | undefined;
  /** Failed tries since the last success, and connections in a row that no node has accepted. */
  #failures = 0;
  #unacceptedCount = 0;
  #hasSeries = false;
  #isWoken = false;
  /** True if the last request had a single call. */
  #isSingle = false;
  #isClosed = false;
  #pause: Timer | undefined;
  #linger: Timer | undefined;
  #idle: Timer | undefined;
  #wasUsed = false;

  constructor(parts: SenderParts<Call>, queue: () => AppendQueue<Call>) {
    this.#parts = parts;
    this.#queue = queue;
    this.#servers = parts.log.calls.parts.servers;
    this.#clock = this.#servers.clock;
    this.#route = new ServerRoute(this.#servers, "append");
  }

  get #batches(): Batches<Call> {
    return this.#queue().batches;
  }

  get #isIdle(): boolean {
    return this.#batches.isEmpty && this.#queue().backlog.isEmpty;
  }

  wake(): void {
    if (this.#isWoken || this.#isClosed) return;
    this.#isWoken = true;
    this.#parts.schedule(this.#go, this.#isSingle && this.#batches.isEmpty);
  }

  readonly #go = (): void => {
    this.#isWoken = false;
    this.#pump();
  };

  blocked(error: ProglogError): void {
    if (error.retryable) this.#retry(error);
    else this.#refuseAll(error);
  }

  takesBatch(isChained: boolean): boolean {
    if (isChained) return this.#connection?.canChain === true && !this.#lingers();
    return !this.#batches.isEmpty || !this.#lingers();
  }

  /** Ends the connection and all timers, unless there is work. */
  rest(): void {
    if (!this.#isIdle && !this.#isClosed) return;
    this.#search?.abort();
    this.#drop();
    for (const timer of [this.#pause, this.#linger, this.#idle]) timer?.cancel();
    this.#search = this.#pause = this.#linger = this.#idle = this.#batches.lastError = undefined;
    this.#failures = 0;
    this.#route = new ServerRoute(this.#servers, "append");
  }

  close(): void {
    this.#isClosed = true;
    this.rest();
  }

  #pump(): void {
    if (this.#isClosed || this.#hasSeries) return;
    this.#batches.prune();
    if (this.#sent.size > 0) this.#withdraw();
    if (this.#isIdle) this.#restLater();
    else if (this.#pause === undefined) this.#send();
  }

  #send(): void {
    const { choice } = this.#servers;
    // Leaving a connection with batches in flight would make their outcome unknown.
    const isOutdated = this.#sent.size === 0 && this.#connection?.isOutdated === true;
    if (isOutdated || this.#clusterId !== choice.id) this.#drop();
    const { log } = this.#parts;
    if (log.mayBeRefused && this.#sent.size > 0 && this.#connection !== undefined) return;
    if (this.#connection === undefined || !choice.mayCall() || log.mayBeRefused)
      void this.#connect();
    const connection = choice.mayCall() && !log.mayBeRefused ? this.#connection : undefined;
    while (connection?.isReady === true && this.#connection === connection && !this.#hasSeries) {
      const batches = this.#batches.next();
      const [first] = batches;
      if (first === undefined) return;
      this.#wasUsed = true;
      this.#isSingle = batches.length === 1 && first.calls.length === 1;
      if (batches.length > 1) return void this.#sendSeries(connection, batches);
      this.#sent.add(first);
      connection.send(first);
    }
  }

  /** Withdraws the batches whose calls have all settled, or are back in the backlog. */
  #withdraw(): void {
    for (const batch of this.#sent) {
      if (batch.state === "done") this.#sent.delete(batch);
      if (batch.state === "done" || !batch.isWanted) this.#connection?.withdraw(batch);
    }
  }

  #restLater(): void {
    const { idleMs } = this.#parts;
    if (idleMs === 0) this.rest();
    if (this.#idle !== undefined || this.#connection === undefined) return;
    this.#wasUsed = false;
    this.#idle = this.#clock.setTimer(idleMs, () => {
      this.#idle = undefined;
      if (!this.#wasUsed) this.rest();
      else if (this.#isIdle) this.#restLater();
    });
  }

  /** Opens a connection, at once if that needs no question. Never rejects. */
  async #connect(): Promise<void> {
    if (this.#search !== undefined) return;
    const { log } = this.#parts;
    const search = (this.#search = new AbortController());
    const { signal } = search;
    const onFailure = (error: ProglogError): void =>
      void (this.#batches.lastError = notApplied(error));
    try {
      const isWanted = (): boolean => !this.#isIdle;
      if (!log.isSure) await log.findForAppend({ signal, onFailure, isWanted });
      const next = this.#route.next({ signal, deadlineMs: Infinity });
      const address = typeof next === "string" ? next : await next;
      if (signal.aborted) return;
      // The lookup is skipped while the producer is idle, but a call may have arrived since.
      if (log.isSure && this.#connection === undefined) this.#open(address);
      this.wake();
    } catch (thrown) {
      if (signal.aborted) return;
      const error = ProglogError.from(thrown);
      if (error.retryable || error.outcome === "unknown") this.#retry(notApplied(error));
      else this.#refuseAll(notApplied(error));
    } finally {
      if (this.#search === search) this.#search = undefined;
    }
  }

  #open(address: string): void {
    // A load balancer may pick the same hung node repeatedly, so the timeout grows slowly there.
    const isBalanced = this.#servers.liveness.isBalanced(address);
    const doublings = isBalanced ? this.#unacceptedCount / 4 : this.#failures;
    const waitMs = Math.min(acceptMs.maxMs, Math.ceil(acceptMs.baseMs * 2 ** doublings));
    const listener: ConnectionListener<Call> = {
      ready: () => {
        this.#unacceptedCount = 0;
        this.#pump();
      },
      answered: (batch, result) => {
        if (!this.#sent.delete(batch) || batch.state === "done") return;
        if (result instanceof ProglogError) this.#failed(batch, result);
        else if (result === "again") this.wake();
        else this.#applied(address, batch, result);
      },
      late: () => {
        if (this.#servers.leader !== address) this.#servers.passOver(address);
        this.#drop();
        this.wake();
      },
      ended: (error, isUntaken) => this.#end(address, error, isUntaken),
    };
    this.#clusterId = this.#servers.choice.id;
    this.#connection = this.#parts.connect(address, listener, waitMs);
    this.#unacceptedCount = this.#connection.isReady ? 0 : this.#unacceptedCount + 1;
  }

  async #sendSeries(connection: Connection<Call>, batches: readonly Batch<Call>[]): Promise<void> {
    this.#hasSeries = true;
    const answer = await connection
      .sendSeries(batches)
      .catch((error: unknown) => ProglogError.from(error));
    this.#hasSeries = false;
    this.#batches.seriesEnded(batches, answer);
    if (!(answer instanceof ProglogError)) {
      if (answer[0]?.outcome === "applied") this.#succeeded(connection.address);
    } else if (this.#connection === connection) {
      if (answer.retryAfterMs !== undefined) this.#retry(answer, connection.address);
      else if (isUnanswered(answer)) this.#route.note(connection.address, answer);
    }
    this.wake();
  }

  /** True if the first call should wait for others. Sets a timer that ends the wait. */
  #lingers(): boolean {
    const { limits } = this.#parts;
    const { backlog } = this.#queue();
    if (limits.lingerMs === 0 || backlog.isFull || backlog.fills(limits)) return false;
    const leftMs = (backlog.first?.startMs ?? 0) + limits.lingerMs - this.#clock.now();
    if (leftMs <= 0) return false;
    this.#linger ??= this.#clock.setTimer(Math.ceil(leftMs), () => {
      this.#linger = undefined;
      this.#pump();
    });
    return true;
  }

  #succeeded(address: string): void {
    this.#failures = 0;
    this.#route.note(address, undefined);
  }

  #applied(address: string, batch: Batch<Call>, receipt: BatchReceipt): void {
    this.#succeeded(address);
    const wasFull = this.#queue().backlog.isFull || this.#parts.isBlocking();
    this.#batches.applied(batch, receipt);
    // If the program is blocked by back-pressure, no more calls will join, so send at once.
    if (wasFull) this.#pump();
    else this.wake();
  }

  #failed(batch: Batch<Call>, error: ProglogError): void {
    const { log } = this.#parts;
    const address = this.#connection?.address;
    if (error.code === "unknown-log" && batch.isChained !== true && log.id !== 0) {
      // A new leader may not know the log yet. So ask again before the next try.
      log.doubt();
      batch.delivery.ended(error.outcome);
      this.#retry(error, address);
    } else {
      this.#servers.position.hearRefusal(this.#clusterId, error);
      if (this.#batches.failed(batch, error)) this.#retry(error, address);
    }
    this.wake();
  }

  #end(address: string, error: ProglogError, isUntaken: boolean): void {
    const sent = [...this.#sent].filter(({ state }) => state !== "done");
    this.#drop(isUntaken);
    // In a chain, it's unclear which batch was too large. Retrying them one by one will show that.
    if (error.code === "record-too-large" && sent.every(({ isChained }) => isChained !== true)) {
      for (const batch of sent) this.#failed(batch, error);
      this.wake();
    } else if (error.code === "unauthenticated" || error.code === "permission-denied") {
      this.#refuseAll(error);
    } else {
      // The node takes no more streams.
      if (isPressure(error)) this.#servers.failed(address, error);
      this.#retry(error, address);
    }
  }

  /** Chooses the time of the next try. A node that is only under pressure keeps its connection. */
  #retry(error: ProglogError, address?: string): void {
    if (this.#isClosed) return;
    // A surviving node's `no-quorum` explains more than the silence of another.
    const isKept = this.#batches.lastError?.code === "no-quorum" && isUnanswered(error);
    if (!isKept) this.#batches.lastError = error;
    if (address !== undefined) this.#route.note(address, error);
    if (!isPressure(error)) this.#drop();
    const hintMs = isPressure(error) ? Math.min(hintMsMax, (error.retryAfterMs ?? 0) / 2) : 0;
    const pauseMs = Math.max(address ? hintMs : 1, this.#route.pauseMs(this.#failures++));
    const resume = (): void => {
      this.#pause = undefined;
      this.#pump();
    };
    if (pauseMs === 0) this.wake();
    else this.#pause ??= this.#clock.setTimer(Math.ceil(pauseMs), resume);
  }

  #refuseAll(error: ProglogError): void {
    this.#drop();
    this.#batches.refuseAll(error);
  }

  /** Leaves the connection. Batches without an answer are sent again. */
  #drop(isUntaken = false): void {
    const connection = this.#connection;
    if (connection === undefined) return;
    this.#connection = undefined;
    connection.close();
    for (const { delivery } of this.#sent) delivery.ended(isUntaken ? "not_applied" : "unknown");
    this.#sent.clear();
    this.#batches.prune();
  }
}
