/**
 * Sends a producer's batches over gRPC: finds the leader, joins the shared stream to it, and backs
 * off between tries. core/appends/batches.ts decides what is sent.
 *
 * Invariant: every try ends, at the latest when its stream does.
 */
import type { Clock, Timer } from "../../../common/clock.js";
import { ProglogError } from "../../../common/errors.js";
import { backoffMs } from "../../../common/random.js";
import type { Random } from "../../../common/random.js";
import { SmallMap } from "../../../common/small-map.js";
import { isRefusal } from "../../../wire/call-errors.js";
import { fromProduceError } from "../../../wire/described-error.js";
import type { BatchApplied, BatchResponse } from "../../../wire/log-codec.js";
import { tracesOfCalls } from "../../core/active-trace.js";
import type { AppendQueue } from "../../core/appends/append-queue.js";
import type { AppendTransport, Batches } from "../../core/appends/batches.js";
import type { CallTracker } from "../../core/appends/call-tracker.js";
import { notApplied } from "../../core/errors.js";
import type { LogLookup } from "../../core/log-lookup.js";
import { copiesMs } from "../../core/producer-pool.js";
import { whichLog } from "../log-channels.js";
import type { ClientChannels } from "../node-calls.js";
import type { ResolvedOptions } from "../options.js";
import type { Servers } from "../servers.js";
import type { StreamListener } from "./batch-stream.js";
import { joinRecords } from "./encoded-records.js";
import type { LeaderWatch, Waiter } from "./leader-watch.js";
import { requestOf } from "./produce-call.js";
import type { ProduceBatch, ProduceCall } from "./produce-call.js";
import type { SharedStream, StreamTo } from "./shared-streams.js";

export interface LinkParts {
  readonly limits: ResolvedOptions;
  readonly servers: Servers;
  readonly streamTo: StreamTo;
  /** Used to send a series, and to refresh the token. */
  readonly nodes: Pick<ClientChannels, "to" | "tokens">;
  readonly watch: LeaderWatch;
  readonly callTracker: CallTracker;
  readonly log: LogLookup;
  readonly clock: Clock;
  readonly random: Random;
}

/** How long a node may take to accept a stream. */
const acceptMs = { baseMs: 1000, maxMs: 8000 };
/** The backoff while there is no leader: short pauses for about two seconds, then longer ones. */
const electionBackoff = { baseMs: 25, maxMs: 100, tries: 40, lateMaxMs: 400 };
/** The backoff while the cluster refuses writes, for example because a disk is full. */
const pressureBackoff = { baseMs: 100, maxMs: 2000 };
/**
 * If a node names another leader, the client goes to that leader at once. After this many failures
 * in a row, it pauses first.
 */
const promptTries = 3;

/** An idle stream is closed after this time, because a node serves a limited number of streams. */
const idleMs = 10_000;
/**
 * Batches aren't chained while more than this many producers are busy. Their appends are already
 * small then, and pipelining would only make them smaller.
 */
const chainingProducersMax = 32;

/** Errors of a node that works, but refuses writes at the moment. */
const pressure: ReadonlySet<string> = new Set(["overloaded", "disk-full"]);

/** The link's use of one stream. */
interface Session extends StreamListener, Waiter {
  readonly stream: SharedStream;
  /**
   * These three values date from joining the stream. If one changes, the link needs a new stream.
   */
  readonly clusterId: string | null;
  readonly streamEpoch: number;
  readonly tokenEpoch: number | undefined;
}

export class ProducerLink implements AppendTransport {
  readonly #parts: LinkParts;
  readonly #queue: () => AppendQueue<ProduceCall>;
  #session: Session | undefined;
  /** Batches that wait for an answer on the stream, by the id of their message. */
  readonly #sent = new SmallMap<number, ProduceBatch>();
  /** Aborts the request of the series in flight, if there is one. */
  #seriesWait: AbortController | undefined;
  /** Batches that were denied once. They get another try, on a stream with a new token. */
  readonly #denied = new WeakSet<ProduceBatch>();
  /** True if the last answer on this stream has said that batches may be chained. */
  #canChain = false;
  /** Streams in a row that no node has accepted. */
  #unacceptedCount = 0;
  /** Failed tries since the last success. */
  #failures = 0;
  #isConnecting = false;
  #isWoken = false;
  /** True if the last request had a single call. */
  #isSingle = false;
  #isClosed = false;
  readonly #closing = new AbortController();
  #pause: Timer | undefined;
  #linger: Timer | undefined;
  #idle: Timer | undefined;
  #heardMs = 0;

  constructor(parts: LinkParts, queue: () => AppendQueue<ProduceCall>) {
    this.#parts = parts;
    this.#queue = queue;
  }

  get #batches(): Batches<ProduceCall> {
    return this.#queue().batches;
  }

  /**
   * Sends the backlog at the end of this turn of the event loop, with all records that are added
   * until then. A program that awaits each call adds no more records in this turn, so its record is
   * sent at once.
   */
  wake(): void {
    if (this.#isWoken || this.#isClosed) return;
    this.#isWoken = true;
    const go = (): void => {
      this.#isWoken = false;
      this.#pump();
    };
    if (this.#batches.isEmpty && this.#isSingle) process.nextTick(go);
    else this.#parts.clock.defer(go);
  }

  blocked(error: ProglogError): void {
    if (error.retryable) this.#retry(error);
    else this.#refuseAll(error);
  }

  takesBatch(isChained: boolean): boolean {
    if (!isChained) return !this.#batches.isEmpty || !this.#lingers();
    return (
      this.#canChain && this.#parts.watch.waitingCount <= chainingProducersMax && !this.#lingers()
    );
  }

  rest(): void {
    if (!this.#isIdle) return;
    this.#idle?.cancel();
    this.#idle = undefined;
    this.#drop();
  }

  close(): void {
    this.#isClosed = true;
    this.#closing.abort();
    this.#drop();
    this.#parts.watch.rest();
    for (const timer of [this.#pause, this.#linger, this.#idle]) timer?.cancel();
  }

  #pump(): void {
    if (this.#isClosed || this.#pause !== undefined || this.#seriesWait !== undefined) return;
    const { servers, nodes, limits } = this.#parts;
    this.#batches.prune();
    this.#tidySent();
    if (this.#isIdle) {
      if (this.#session !== undefined) this.#leaveLater();
      return;
    }
    if (this.#session !== undefined && this.#isOutdated(this.#session)) this.#drop();
    const session = this.#session;
    if (session === undefined || !servers.choice.mayCall()) {
      void this.#connect();
      return;
    }
    const hasOldToken = session.tokenEpoch !== nodes.tokens?.epoch;
    if (hasOldToken && this.#batches.all.some((batch) => this.#denied.has(batch))) return;
    if (servers.isOlderThan(limits.refreshMs)) servers.refreshAt(session.address);
    while (session.stream.isAccepted && this.#session === session) {
      const batches = this.#batches.next();
      const [first] = batches;
      if (first === undefined) return;
      this.#isSingle = batches.length === 1 && first.calls.length === 1;
      if (this.#sent.size === 0) this.#beginToWait(session);
      if (batches.length === 1) this.#send(session, first);
      else void this.#sendSeries(session, batches);
    }
  }

  /**
   * Cancels the wait for copies of batches whose calls have all settled. Also stops tracking
   * batches that were returned to the backlog.
   */
  #tidySent(): void {
    for (const [id, batch] of this.#sent) {
      if (batch.state === "done") this.#answered(id);
      else if (!batch.isWanted) this.#session?.stream.withdraw(id);
    }
  }

  #isOutdated({ address, clusterId, streamEpoch, tokenEpoch }: Session): boolean {
    const { servers, watch, nodes } = this.#parts;
    if (clusterId !== servers.choice.id) return true;
    // Leaving the stream now would make the outcome of the batches in flight unknown.
    if (this.#sent.size > 0) return false;
    const isElsewhere = servers.leader !== undefined && servers.leader !== address;
    if (isElsewhere && servers.writeTarget() === servers.leader) return true;
    return streamEpoch !== watch.streamEpoch || tokenEpoch !== nodes.tokens?.epoch;
  }

  get #isIdle(): boolean {
    return this.#batches.isEmpty && this.#queue().backlog.isEmpty;
  }

  #leaveLater(): void {
    const { clock } = this.#parts;
    this.#idle ??= clock.setTimer(idleMs, () => {
      this.#idle = undefined;
      if (!this.#isIdle) return;
      if (clock.now() - this.#heardMs < idleMs) this.#leaveLater();
      else this.#drop();
    });
  }

  async #connect(): Promise<void> {
    if (this.#isConnecting) return;
    this.#isConnecting = true;
    const { servers } = this.#parts;
    try {
      if (servers.leader === undefined) await servers.refresh();
      if (!servers.choice.mayCall() && !(await this.#findCluster())) return;
      if (!(await this.#findLog())) return;
    } finally {
      this.#isConnecting = false;
    }
    if (this.#isClosed || this.#session !== undefined) this.wake();
    else this.#join(servers.writeTarget());
  }

  #join(address: string): void {
    const { servers, watch, nodes, streamTo } = this.#parts;
    // A load balancer may pick the same hung node repeatedly, so the timeout grows more slowly
    // there.
    const doublings = servers.liveness.isBalanced(address)
      ? this.#unacceptedCount / 4
      : this.#failures;
    const waitMs = Math.min(acceptMs.maxMs, Math.ceil(acceptMs.baseMs * 2 ** doublings));
    const session: Session = {
      address,
      clusterId: servers.choice.id,
      streamEpoch: watch.streamEpoch,
      tokenEpoch: nodes.tokens?.epoch,
      stream: streamTo(address, waitMs),
      accepted: () => {
        this.#unacceptedCount = 0;
        watch.end(session);
        this.#pump();
      },
      answered: (response) => this.#receive(session, response),
      ended: (error, isUntaken) => this.#end(session, error, isUntaken),
      bytes: () => this.#unansweredBytes(),
      giveUp: () => {
        this.#drop();
        this.wake();
      },
    };
    this.#session = session;
    this.#unacceptedCount += 1;
    this.#beginToWait(session);
    session.stream.join(session);
    if (session.stream.isAccepted) session.accepted();
  }

  /** Waits until the client has chosen its cluster. @returns False if nothing can be sent now. */
  async #findCluster(): Promise<boolean> {
    const { servers } = this.#parts;
    await servers.choice.settle();
    if (servers.choice.refusal === undefined) return true;
    this.#batches.lastError = servers.noAnswer({});
    this.#failures += 1;
    this.#backOffForElection();
    return false;
  }

  /** Finds the id of the log. @returns False if nothing can be sent now. */
  async #findLog(): Promise<boolean> {
    const { log } = this.#parts;
    const { signal } = this.#closing;
    const onFailure = (error: ProglogError): void =>
      void (this.#batches.lastError = notApplied(error));
    try {
      await log.findForAppend({ signal, onFailure, isWanted: () => !this.#isIdle });
      // The lookup is skipped while the producer is idle, but a call may have arrived since.
      if (!log.isSure) this.wake();
      return log.isSure;
    } catch (thrown) {
      if (this.#isClosed) return false;
      const error = ProglogError.from(thrown);
      this.#batches.lastError = error;
      if (error.retryable || error.outcome === "unknown") {
        this.#failures += 1;
        this.#backOffForElection();
      } else {
        this.#refuseAll(notApplied(error));
      }
      return false;
    }
  }

  async #sendSeries(session: Session, batches: readonly ProduceBatch[]): Promise<void> {
    const { nodes, log, limits, watch } = this.#parts;
    const { signal } = (this.#seriesWait = new AbortController());
    const appends = batches.map((one) => ({ records: joinRecords(one.calls), ...one.identity }));
    const request = { log: log.name, logId: log.id, appends };
    const [traceparent] = tracesOfCalls(batches.flatMap(({ calls }) => calls)) ?? [];
    const options = { timeoutMs: limits.requestTimeoutMs, signal, traceparent };
    const answer = await nodes
      .to(session.address)
      .call("produceSeries", request, options)
      .catch((error: unknown) => ProglogError.from(error));
    if (!(answer instanceof ProglogError) && answer[0]?.outcome === "applied") this.#failures = 0;
    this.#seriesWait = undefined;
    watch.end(session);
    this.#batches.seriesEnded(batches, answer);
    this.wake();
  }

  /** True if the first call should wait for others. Sets a timer that ends the wait. */
  #lingers(): boolean {
    const { limits, clock } = this.#parts;
    const { backlog } = this.#queue();
    if (limits.lingerMs === 0 || backlog.isFull || backlog.fills(limits)) return false;
    const leftMs = (backlog.first?.startMs ?? 0) + limits.lingerMs - clock.now();
    if (leftMs <= 0) return false;
    this.#linger ??= clock.setTimer(Math.ceil(leftMs), () => {
      this.#linger = undefined;
      this.#pump();
    });
    return true;
  }

  #send(session: Session, batch: ProduceBatch): void {
    const { clock, limits, log } = this.#parts;
    // A node waits up to `requestTimeoutMs` for the commit. With a `w`, it waits for the copies
    // until shortly before the deadline.
    const leftMs = batch.deadlineMs - clock.now();
    const timeoutMs =
      batch.options.w === undefined
        ? Math.max(1, Math.ceil(Math.min(limits.requestTimeoutMs, leftMs)))
        : copiesMs(leftMs);
    const id = session.stream.nextId++;
    this.#sent.set(id, batch);
    session.stream.append(session, requestOf(batch, { id, timeoutMs }, whichLog(log)));
  }

  #answered(id: number): void {
    this.#sent.delete(id);
    this.#heardMs = this.#parts.clock.now();
    if (this.#session === undefined) return;
    if (this.#sent.size > 0 || this.#seriesWait !== undefined)
      this.#parts.watch.hear(this.#session);
    else this.#parts.watch.end(this.#session);
  }

  #receive(session: Session, response: BatchResponse): void {
    const id = Number(response.id);
    const batch = this.#sent.get(id);
    if (batch === undefined) return;
    this.#answered(id);
    if (batch.state === "done") return;
    if ("error" in response) this.#failed(session, batch, fromProduceError(response.error));
    // The client never asks for an answer before the commit.
    else if ("isCommitted" in response) batch.delivery.ended("unknown");
    else this.#applied(session, batch, response);
  }

  #applied({ address }: Session, batch: ProduceBatch, response: BatchApplied): void {
    if (batch.isChained !== undefined) this.#canChain = response.canChain === true;
    this.#failures = 0;
    this.#parts.servers.succeeded(address);
    const wasFull = this.#queue().backlog.isFull || this.#parts.callTracker.readiness.isFull;
    const { offset, count, timestampMs, isDuplicate: duplicate = false } = response;
    this.#batches.applied(batch, { offset, count, timestampMs, duplicate });
    // If the program is blocked by back-pressure, no more calls will join, so send at once.
    if (wasFull) this.#pump();
    else this.wake();
  }

  #failed({ tokenEpoch, clusterId }: Session, batch: ProduceBatch, error: ProglogError): void {
    const { log, nodes, servers } = this.#parts;
    const code = batch.isChained === true ? undefined : error.code;
    if (code === "permission-denied" && tokenEpoch !== undefined && !this.#denied.has(batch)) {
      this.#denied.add(batch);
      batch.delivery.ended(error.outcome);
      nodes.tokens?.denied(tokenEpoch);
    } else if (code === "unknown-log" && log.id !== 0) {
      // A new leader may not know the log yet. So ask again before the next try.
      log.doubt();
      batch.delivery.ended(error.outcome);
      this.#retry(error);
    } else {
      if (error.leader !== undefined) servers.learnLeader(error.leader);
      servers.position.hearRefusal(clusterId, error);
      if (this.#batches.failed(batch, error)) this.#retry(error);
    }
    this.wake();
  }

  /**
   * Called if a node has refused a batch that can be sent again. Chooses the node and the time for
   * the next try.
   */
  #retry(error: ProglogError): void {
    const { servers, random } = this.#parts;
    this.#batches.lastError = error;
    this.#failures += 1;
    if (pressure.has(error.code)) {
      const hintMs = Math.min(pressureBackoff.maxMs, error.retryAfterMs ?? 0);
      this.#backOff(Math.max(hintMs / 2, backoffMs(random, this.#failures, pressureBackoff)));
      return;
    }
    const address = this.#session?.address;
    const isNamedElsewhere = error.leader !== undefined && error.leader.rpcAddr !== address;
    if (isNamedElsewhere && this.#failures <= promptTries) {
      this.#drop();
      this.wake();
      return;
    }
    // The node doesn't know the current leader, so try another node. But don't avoid a leader that
    // only lacks this log, because appends to other logs still go there.
    const isOwnFault = error.code === "unknown-log" && address === servers.leader;
    if (address !== undefined && !isNamedElsewhere && !isOwnFault) servers.passOver(address);
    this.#drop();
    this.#backOffForElection();
  }

  #backOffForElection(): void {
    const { baseMs, maxMs, tries, lateMaxMs } = electionBackoff;
    const limits = { baseMs, maxMs: this.#failures <= tries ? maxMs : lateMaxMs };
    this.#backOff(backoffMs(this.#parts.random, this.#failures, limits));
  }

  /**
   * Handles the end of the stream.
   *
   * @param isUntaken True if it is certain that the batches without an answer were not applied.
   */
  #end(session: Session, error: ProglogError, isUntaken: boolean): void {
    const { servers } = this.#parts;
    const sent = [...this.#sent.values()].filter(({ state }) => state !== "done");
    this.#drop(isUntaken);
    // Keep a `no-quorum` error from a surviving node, which explains more than a broken stream.
    if (this.#batches.lastError?.code !== "no-quorum") this.#batches.lastError = error;
    if (isRefusal(error)) {
      this.#refuseAll(error);
      return;
    }
    this.#failures += 1;
    servers.failed(session.address, error);
    if (error.leader !== undefined) servers.learnLeader(error.leader);
    // In a chain, it's unclear which batch was too large. Retrying them one by one will show that.
    if (error.code === "record-too-large" && sent.every(({ isChained }) => isChained !== true)) {
      for (const batch of sent) this.#failed(session, batch, error);
      this.wake();
      return;
    }
    // After the first failure, another node probably leads now, so look for it at once.
    if (this.#failures === 1) this.wake();
    else this.#backOffForElection();
  }

  #refuseAll(error: ProglogError): void {
    this.#drop();
    this.#batches.refuseAll(error);
  }

  /** Sends nothing for a while. */
  #backOff(delayMs: number): void {
    if (this.#isClosed) return;
    this.#pause ??= this.#parts.clock.setTimer(Math.max(1, Math.ceil(delayMs)), () => {
      this.#pause = undefined;
      this.#pump();
    });
  }

  /** Leaves the stream. Batches without an answer are sent again. */
  #drop(isUntaken = false): void {
    const session = this.#session;
    if (session === undefined) return;
    this.#session = undefined;
    this.#canChain = false;
    session.stream.leave(session);
    this.#parts.watch.end(session);
    this.#seriesWait?.abort();
    for (const { delivery } of this.#sent.values())
      delivery.ended(isUntaken ? "not_applied" : "unknown");
    this.#sent.clear();
    this.#batches.prune();
  }

  /** Starts the leader watch, when the link waits for a new stream or for the answer to a batch. */
  #beginToWait(session: Session): void {
    this.#heardMs = this.#parts.clock.now();
    this.#parts.watch.begin(session);
  }

  #unansweredBytes(): number {
    let bytes = 0;
    for (const { delivery, options, size } of this.#batches.all)
      if (delivery.isUnderWay) bytes += options.w === undefined ? size : Infinity;
    return bytes;
  }
}
