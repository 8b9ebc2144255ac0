/**
 * Sends a producer's records to the leader: makes batches from the backlog, and sends each batch
 * until it is answered. A batch is one append, which carries calls of `produce`
 * (produce-call.ts). Batches with an `idempotencyKey` go as a series (core/series-line.ts).
 *
 * Invariants:
 * - The oldest batch without an answer is among the newest five batches, because the log remembers
 *   only the last five appends of a producer.
 * - A batch that is sent again keeps its sequence, unless the log has said that this sequence was
 *   never applied.
 * - While a batch may be applied, the others get no newer `since` unless the cluster asks for one.
 *   So the client can tell a batch that was overtaken from one that was forgotten.
 * - No new batch is sent while another one has to be sent again.
 * - If the order matters, every try of a batch but the first in line is chained: the log applies it
 *   only behind the batch before it (ADR-0097). Only the first in line is sent again, or can fail.
 */
import { seriesCountMax } from "../../../common/api/series.js";
import type { SeriesResult } from "../../../common/api/series.js";
import { present } from "../../../common/assert.js";
import type { Clock, Timer } from "../../../common/clock.js";
import { ProglogError } from "../../../common/errors.js";
import { backoffMs } from "../../../common/random.js";
import type { Random } from "../../../common/random.js";
import { isRefusal } from "../../../wire/call-errors.js";
import { fromProduceError } from "../../../wire/described-error.js";
import type { BatchApplied, BatchResponse } from "../../../wire/log-codec.js";
import { tracesOfCalls } from "../../core/active-trace.js";
import { positionIn, unsure } from "../../core/appends/delivery.js";
import type { Lane } from "../../core/appends/lane.js";
import { ruleOut } from "../../core/appends/rule-out.js";
import { firstDeadlineOf, ownError } from "../../core/appends/shared-copies.js";
import { split } from "../../core/appends/split.js";
import { Strays } from "../../core/appends/strays.js";
import { notApplied } from "../../core/errors.js";
import type { LogLookup } from "../../core/log-lookup.js";
import { copiesMs } from "../../core/producer-pool.js";
import { SeriesLine } from "../../core/series-line.js";
import { BatchStream } from "./batch-stream.js";
import { whichLog } from "../log-channels.js";
import type { RecordChannels } from "../log-channels.js";
import type { ClientChannels } from "../node-calls.js";
import { rememberedAppends } from "../options.js";
import type { ResolvedOptions } from "../options.js";
import type { Servers } from "../servers.js";
import type { Backlog } from "./backlog.js";
import type { LeaderWatch, Waiter } from "./leader-watch.js";
import { batchOf, requestOf, settleApplied, withdrawalOf } from "./produce-call.js";
import type { ProduceBatch, ProduceCall, Settle } from "./produce-call.js";

export interface LinkParts {
  readonly id: string;
  readonly limits: ResolvedOptions;
  readonly servers: Servers;
  readonly channels: RecordChannels;
  /** For series, and for a new token. */
  readonly nodes: Pick<ClientChannels, "to" | "tokens">;
  readonly watch: LeaderWatch;
  readonly lane: Lane;
  readonly log: LogLookup;
  readonly clock: Clock;
  readonly random: Random;
}

/** How long a node may take to accept a stream. */
const acceptMs = { baseMs: 1000, maxMs: 8000 };
/** The client's pauses while there is no leader: about two seconds of short ones, then longer. */
const electionBackoff = { baseMs: 25, maxMs: 100, tries: 40, lateMaxMs: 400 };
/** The client's pauses while the cluster refuses writes, for example because a disk is full. */
const pressureBackoff = { baseMs: 100, maxMs: 2000 };
/**
 * If a node names another leader, the client goes to that leader at once. After this many failures
 * in a row, it pauses first.
 */
const promptTries = 3;

/** An idle stream is closed after this time, because a node serves a limited number of streams. */
const idleMs = 10_000;
/** With more busy producers, appends are small already, and chains would only make them smaller. */
const chainingProducersMax = 32;

/** Errors of a node that works, but refuses writes at the moment. */
const pressure: ReadonlySet<string> = new Set(["overloaded", "disk-full"]);

export class ProducerLink {
  readonly strays: Strays;
  #isShuttingOut = false;
  readonly #parts: LinkParts;
  readonly #backlog: Backlog;
  readonly #settle: Settle;
  /** Batches without an answer, by ordinal. */
  #batches: ProduceBatch[] = [];
  /** Batches that come after `#batches`, and before the backlog. */
  readonly #series: SeriesLine<ProduceBatch>;
  /** Ends the wait for the answer to a series. Undefined unless one is under way. */
  #seriesWait: AbortController | undefined;
  /** Batches that were denied once. They get another try, on a stream with a new token. */
  readonly #denied = new WeakSet<ProduceBatch>();
  /** Streams in a row that no node has accepted. */
  #unacceptedCount = 0;
  #tokenEpoch: number | undefined;
  /** Refused batches whose earlier tries are being ruled out. */
  readonly #ruling = new Set<ProduceBatch>();
  /** Batches that wait for an answer on the stream, by the id of their message. */
  readonly #sent = new Map<number, ProduceBatch>();
  #stream: BatchStream | undefined;
  /** The cluster that the stream has named. */
  #clusterId: string | null = null;
  /** True if the last answer on this stream has said that batches may be chained. */
  #canChain = false;
  #isConnecting = false;
  /** Aborts when the link is closed. */
  readonly #closing = new AbortController();
  #isWoken = false;
  /** True if the last new batch had a single call. */
  #isSingle = false;
  #isClosed = false;
  /** The hold on the log's appends whose end wakes this link. */
  #hold: Promise<void> | undefined;
  #pause: Timer | undefined;
  #linger: Timer | undefined;
  #idle: Timer | undefined;
  #heardMs = 0;
  /** Stands for the stream in the watch. */
  #waiter: Waiter | undefined;
  #streamEpoch = 0;
  #isRenewing = false;
  /** Failed tries since the last success. */
  #failures = 0;
  #nextId = 1;
  #nextOrdinal = 0;
  #nextSequence = 0;
  /** The `since` of the batch with the highest sequence. */
  #since = 0;
  #lastError: ProglogError | undefined;

  /** @param settle Resolves or rejects a call. */
  constructor(parts: LinkParts, backlog: Backlog, settle: Settle) {
    this.#parts = parts;
    this.#backlog = backlog;
    this.#settle = settle;
    this.strays = new Strays(parts.log, () => parts.id);
    this.#series = new SeriesLine(parts.log, (batch, error) => {
      this.#release(batch);
      this.#fail(batch, error);
    });
  }

  /** The error of the last try, if nothing has succeeded since. */
  get lastError(): ProglogError | undefined {
    return this.#lastError;
  }

  /** All calls in batches that have no answer yet. */
  get calls(): readonly ProduceCall[] {
    return [...this.#batches, ...this.#series.items, ...this.#ruling].flatMap(({ calls }) => calls);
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
    if (this.#batches.length === 0 && this.#isSingle) process.nextTick(go);
    else this.#parts.clock.defer(go);
  }

  close(): void {
    this.#isClosed = true;
    this.#closing.abort();
    this.#endWait();
    this.#parts.watch.rest();
    this.#seriesWait?.abort();
    this.#stream?.drop();
    this.#stream = undefined;
    for (const timer of [this.#pause, this.#linger, this.#idle]) timer?.cancel();
  }

  #pump(): void {
    if (this.#isClosed || this.#pause !== undefined || this.#seriesWait !== undefined) return;
    this.#dropSettled();
    this.#withdrawSettled();
    if (this.#isIdle) {
      if (this.#stream !== undefined) this.#leaveLater();
      return;
    }
    const { servers, log, watch } = this.#parts;
    if (log.hold !== undefined) {
      // A queue of this client is being created, and must not miss these records.
      if (this.#hold !== log.hold) void (this.#hold = log.hold).then(() => this.wake());
      return;
    }
    if (this.#stream !== undefined && this.#sent.size === 0) {
      // If the leader has changed, move to it now, while no append is under way.
      const isElsewhere = servers.leader !== undefined && servers.leader !== this.#stream.address;
      const hasMoved = isElsewhere && servers.writeTarget() === servers.leader;
      if (hasMoved || this.#streamEpoch !== watch.streamEpoch) this.#drop();
    }
    if (this.#stream !== undefined && this.#tokenEpoch !== this.#parts.nodes.tokens?.epoch) {
      // Leaving earlier would make the outcome of the other batches unknown.
      if (this.#sent.size === 0) this.#drop();
      else if (this.#batches.some((batch) => this.#denied.has(batch))) return;
    }
    if (this.#stream !== undefined && this.#clusterId !== servers.choice.id) this.#drop();
    if (this.#stream === undefined || !servers.choice.mayCall()) {
      void this.#connect();
      return;
    }
    if (servers.isOlderThan(this.#parts.limits.refreshMs)) servers.refreshAt(this.#stream.address);
    if (!this.#stream.isAccepted) return;
    this.#sendAll(this.#stream);
  }

  get #isIdle(): boolean {
    return this.#batches.length + this.#series.items.length === 0 && this.#backlog.isEmpty;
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
    const { servers, channels, clock } = this.#parts;
    try {
      if (servers.leader === undefined) await servers.refresh();
      if (!servers.choice.mayCall() && !(await this.#findCluster())) return;
      if (!(await this.#findLog())) return;
    } finally {
      this.#isConnecting = false;
    }
    if (this.#isClosed || this.#stream !== undefined) {
      this.wake();
      return;
    }
    this.#clusterId = servers.choice.id;
    this.#streamEpoch = this.#parts.watch.streamEpoch;
    this.#tokenEpoch = this.#parts.nodes.tokens?.epoch;
    const channel = channels.to(servers.writeTarget());
    const isCurrent = (): boolean => this.#stream === stream;
    // A load balancer may choose a node that hangs several times, so the time grows slowly there.
    const doublings = servers.lookout.isBalanced(channel.address)
      ? this.#unacceptedCount / 4
      : this.#failures;
    const waitMs = Math.min(acceptMs.maxMs, Math.ceil(acceptMs.baseMs * 2 ** doublings));
    this.#unacceptedCount += 1;
    const stream: BatchStream = new BatchStream(channel, clock, waitMs, {
      accepted: () => {
        if (!isCurrent()) return;
        this.#unacceptedCount = 0;
        this.#endWait();
        this.#pump();
      },
      answered: (response) => {
        if (isCurrent()) this.#receive(response);
      },
      ended: (error, isUntaken) => {
        if (isCurrent()) this.#end(error, isUntaken);
      },
    });
    this.#stream = stream;
    const giveUp = (): void => {
      this.#drop();
      this.wake();
    };
    this.#waiter = { address: stream.address, bytes: () => this.#unansweredBytes(), giveUp };
    this.#beginToWait();
  }

  /** Waits for the vote between clusters. @returns False if nothing can be sent now. */
  async #findCluster(): Promise<boolean> {
    const { servers } = this.#parts;
    await servers.choice.settle();
    if (servers.choice.refusal === undefined) return true;
    this.#lastError = servers.noAnswer({});
    this.#failures += 1;
    this.#restInElection();
    return false;
  }

  /** Finds the id of the log. @returns False if nothing can be sent now. */
  async #findLog(): Promise<boolean> {
    const { log } = this.#parts;
    const { signal } = this.#closing;
    const onFailure = (error: ProglogError): void => void (this.#lastError = notApplied(error));
    try {
      await log.findForAppend({ signal, onFailure, isWanted: () => !this.#isIdle });
      // A call may have come just after the lookup was skipped.
      if (!log.isSure) this.wake();
      return log.isSure;
    } catch (thrown) {
      if (this.#isClosed) return false;
      const error = ProglogError.from(thrown);
      this.#lastError = error;
      if (error.retryable || error.outcome === "unknown") {
        this.#failures += 1;
        this.#restInElection();
      } else {
        this.#drop();
        this.#refuseAll(notApplied(error));
      }
      return false;
    }
  }

  /** True if nothing may be sent until the strays are shut out. Starts that. */
  #awaitsStrays(): boolean {
    if (this.strays.isEmpty || this.#isShuttingOut) return this.#isShuttingOut;
    const plain = [...this.#batches, ...this.#series.items].filter((one) => !one.delivery.isNamed);
    const ids = [this.strays.idOf(), ...plain.map(({ producerId }) => producerId)];
    const blockedId = ids.find((id) => this.strays.blocks(id));
    if (blockedId === undefined) return false;
    this.#isShuttingOut = true;
    void this.strays.shutOut(blockedId).then((error) => {
      this.#isShuttingOut = false;
      if (error === undefined) this.wake();
      else if (error.retryable) this.#retry(error);
      else {
        this.#drop();
        this.#refuseAll(error);
      }
    });
    return true;
  }

  #sendAll(stream: BatchStream): void {
    if (this.#awaitsStrays()) return;
    for (const batch of this.#batches) {
      if (batch.delivery.isUnderWay) continue;
      if (this.#parts.lane.isOrdered && batch !== this.#batches[0]) continue;
      if (hasLostMove(batch)) this.#putBack(batch);
      else this.#send(stream, this.#withoutSettled(batch));
    }
    while (this.#series.items.length === 0 && this.#mayForm()) {
      if (!this.#mustChain && this.#startSeries()) break;
      const batch = this.#form();
      if (batch === undefined) return;
      this.#isSingle = batch.calls.length === 1;
      this.#sendFirst(stream, batch);
    }
    if (this.#batches.length > 0 || this.#series.items.length === 0 || this.#awaitsStrays()) return;
    this.#series.renew((batch) => this.#withoutSettled(batch));
    const alone = this.#series.takeAlone();
    if (alone === undefined) void this.#sendSeries(stream.address);
    else this.#sendFirst(stream, alone);
  }

  /** Makes the next batch from the backlog; undefined if its first call must wait. */
  #form(producerId = this.strays.idOf(), countMax?: number): ProduceBatch | undefined {
    const calls = this.#backlog.take(this.#parts.limits, countMax);
    if (calls.length === 0) return undefined;
    const ordinal = this.#nextOrdinal++;
    const sequence = calls[0]?.sequence ?? this.#nextSequence++;
    return batchOf(calls, { ordinal, producerId, sequence });
  }

  #sendFirst(stream: BatchStream, batch: ProduceBatch): void {
    this.#batches.push(batch);
    this.#send(stream, batch);
  }

  /** Moves the first calls of the backlog into a series. @returns False if there aren't two. */
  #startSeries(): boolean {
    const { limits } = this.#parts;
    let left = this.#series.isPaused ? 0 : this.#backlog.seriesCount(limits);
    if (left < 2) return false;
    for (let plainCount = 0; left > 0 && this.#series.items.length < seriesCountMax;) {
      const producerId = this.strays.idOf(plainCount);
      const batch = present(this.#form(producerId, left), "a call of a series is never held");
      this.#series.add(batch);
      left -= batch.calls.length;
      if (batch.delivery.isNamed) continue;
      // This part shuts out a stray with its id. A further one would have to ask the cluster.
      if (!this.strays.isEmpty) break;
      plainCount += 1;
    }
    this.#isSingle = false;
    return true;
  }

  async #sendSeries(address: string): Promise<void> {
    const { nodes, log, limits } = this.#parts;
    const { signal } = (this.#seriesWait = new AbortController());
    const ask = async (batches: readonly ProduceBatch[]): Promise<readonly SeriesResult[]> => {
      const appends = batches.map((batch) => {
        const { records, calls, delivery, producerId, sequence } = batch;
        delivery.begin(this.#sinceFor(batch));
        const { idempotencyKey } = calls[0] ?? {};
        const name = idempotencyKey === undefined ? { producerId, sequence } : { idempotencyKey };
        return { records, since: delivery.since, ...name };
      });
      const request = { log: log.name, logId: log.id ?? 0, appends };
      const [traceparent] = tracesOfCalls(batches.flatMap(({ calls }) => calls)) ?? [];
      const terms = { timeoutMs: limits.requestTimeoutMs, signal, traceparent };
      return nodes.to(address).call("produceSeries", request, terms);
    };
    this.#beginToWait();
    await this.#series.send(ask, (batch, result) => {
      batch.delivery.ended(result.outcome);
      if (result.outcome !== "applied") return;
      this.#failures = 0;
      this.#lastError = undefined;
      this.#noteApplied(batch);
      this.#backlog.release(batch.calls);
      const duplicate = result.duplicate && batch.delivery.isNamed;
      settleApplied(batch, { ...result, duplicate }, this.#settle);
    });
    this.#seriesWait = undefined;
    this.#endWait();
    this.wake();
  }

  /** The `since` for a batch of which no try can have been applied. */
  #sinceFor({ delivery }: ProduceBatch): number {
    const { value } = this.#parts.servers.position;
    if (delivery.isNamed) return value;
    const isHeld = this.#batches.some((batch) => batch.delivery.mayBeApplied);
    if (!isHeld) this.#since = value;
    // The position is lower after a change of the cluster.
    return Math.min(this.#since, value);
  }

  /**
   * If a batch can't have been applied, returns it without the calls that have ended. Their
   * callers were told `not_applied`, so these calls must not be sent again.
   */
  #withoutSettled(batch: ProduceBatch): ProduceBatch {
    const open = batch.calls.filter((call) => !call.isSettled);
    if (batch.delivery.mayBeApplied || open.length === batch.calls.length) return batch;
    const left = batchOf(open, batch);
    left.tries = batch.tries;
    this.#batches = this.#batches.map((other) => (other === batch ? left : other));
    this.#backlog.release(batch.calls.filter((call) => call.isSettled));
    return left;
  }

  /** True if a new batch may be sent now. */
  #mayForm(): boolean {
    const { limits } = this.#parts;
    const [oldest] = this.#batches;
    if (this.#backlog.isEmpty || this.#batches.length >= limits.appendsInFlightMax) return false;
    if (oldest !== undefined && this.#nextOrdinal - oldest.ordinal >= rememberedAppends) {
      return false;
    }
    if (this.#batches.some((batch) => batch.tries > 1)) return false;
    if (this.#mustChain && !this.#mayChain()) return false;
    return !this.#lingers() && !this.#renewsPosition();
  }

  get #mustChain(): boolean {
    return this.#parts.lane.isOrdered && this.#batches.length > 0;
  }

  /** True if the next batch would continue a chain whose batches are all under way. */
  #mayChain(): boolean {
    if (this.#parts.watch.waitingCount > chainingProducersMax) return false;
    if (!this.#canChain || !this.#fitsChain(this.#backlog.first)) return false;
    if (this.#batches.at(-1)?.sequence !== this.#nextSequence - 1) return false;
    return this.#batches.every((one) => one.isChained !== undefined && one.delivery.isUnderWay);
  }

  /** A proxy may end the stream at a large call, without saying which batch it means. */
  #fitsChain(call: ProduceCall | undefined): boolean {
    const { lane, limits } = this.#parts;
    if (call === undefined || !lane.isOrdered || limits.appendsInFlightMax === 1) return false;
    return !call.isAlone && call.w === undefined && call.bytes <= limits.batchBytesMax;
  }

  /**
   * Takes back the batches that are chained to one that can't have been applied. It gives up its
   * sequence, so no try of theirs will ever be applied.
   */
  #unchain(first: ProduceBatch): void {
    if (first !== this.#batches[0] || first.delivery.mayBeApplied) return;
    const chained = this.#batches.slice(1).filter(({ isChained }) => isChained === true);
    if (chained.length === 0) return;
    for (const [id, batch] of this.#sent) if (chained.includes(batch)) this.#sent.delete(id);
    if (this.#sent.size === 0) this.#endWait();
    for (const batch of chained.reverse()) this.#putBack(batch);
    this.#renumber(first);
  }

  /** True if the first call must wait for a newer position. Asks for one. */
  #renewsPosition(): boolean {
    const { position } = this.#parts.servers;
    if (!position.isStale) return false;
    const hasKey = this.#backlog.first?.idempotencyKey !== undefined;
    if (!hasKey && this.#backlog.seriesCount(this.#parts.limits) === 0) return false;
    if (this.#isRenewing) return true;
    this.#isRenewing = true;
    void position.renew().then(() => {
      this.#isRenewing = false;
      this.#pump();
    });
    return true;
  }

  /** True if the first call should wait for others. Sets a timer that ends the wait. */
  #lingers(): boolean {
    const { limits, clock } = this.#parts;
    if (limits.lingerMs === 0 || (this.#batches.length > 0 && !this.#mustChain)) return false;
    if (this.#backlog.isFull || this.#backlog.fills(limits)) return false;
    const sinceMs = this.#backlog.first?.sinceMs ?? 0;
    const leftMs = sinceMs + limits.lingerMs - clock.now();
    if (leftMs <= 0) return false;
    this.#linger ??= clock.setTimer(Math.ceil(leftMs), () => {
      this.#linger = undefined;
      this.#pump();
    });
    return true;
  }

  #send(stream: BatchStream, batch: ProduceBatch): void {
    const { clock, limits, log } = this.#parts;
    const nowMs = clock.now();
    let deadlineMs = 0;
    for (const call of batch.calls) deadlineMs = Math.max(deadlineMs, call.deadlineMs);
    // A node waits up to `requestTimeoutMs` for the commit. With a `w`, it waits for the copies
    // until shortly before the deadline.
    const leftMs = deadlineMs - nowMs;
    const isPlain = batch.calls[0]?.w === undefined;
    const timeoutMs = isPlain
      ? Math.max(1, Math.ceil(Math.min(limits.requestTimeoutMs, leftMs)))
      : copiesMs(Math.min(leftMs, firstDeadlineOf(batch.calls) - nowMs));
    const id = this.#nextId++;
    if (this.#sent.size === 0) this.#beginToWait();
    batch.delivery.begin(this.#sinceFor(batch));
    const fitsChain = batch.producerId === this.strays.idOf() && this.#fitsChain(batch.calls[0]);
    batch.isChained = fitsChain ? batch !== this.#batches[0] : undefined;
    batch.tries += 1;
    this.#sent.set(id, batch);
    stream.send(requestOf(batch, { id, timeoutMs }, whichLog(log)));
  }

  #receive(response: BatchResponse): void {
    const id = Number(response.id);
    const batch = this.#sent.get(id);
    if (batch === undefined) return;
    this.#sent.delete(id);
    this.#heardMs = this.#parts.clock.now();
    if (this.#sent.size === 0) this.#endWait();
    else if (this.#waiter !== undefined) this.#parts.watch.hear(this.#waiter);
    if ("error" in response) this.#failed(batch, fromProduceError(response.error));
    // An answer with `isCommitted: false` is sent before the commit. The client never asks for such
    // an answer.
    else if ("isCommitted" in response) batch.delivery.ended("unknown");
    else this.#applied(batch, response);
  }

  #applied(batch: ProduceBatch, response: BatchApplied): void {
    batch.delivery.ended("applied");
    if (batch.isChained !== undefined) this.#canChain = response.canChain === true;
    this.#failures = 0;
    this.#lastError = undefined;
    if (this.#stream !== undefined) this.#parts.servers.succeeded(this.#stream.address);
    const wasFull = this.#backlog.isFull || this.#parts.lane.readiness.isFull;
    this.#remove(batch);
    const { offset, count, timestampMs, isDuplicate: duplicate = false } = response;
    const { isNamed } = batch.delivery;
    this.#noteApplied(batch);
    if (!isNamed && count !== batch.count) {
      const detail = "The log has another append with this producer's sequence.";
      this.#fail(batch, new ProglogError("internal", detail));
    } else {
      const receipt = { offset, count, timestampMs, duplicate: isNamed && duplicate };
      settleApplied(batch, receipt, this.#settle);
    }
    // If the buffer was full, the next batch has nothing to wait for.
    if (wasFull) this.#pump();
    else this.wake();
  }

  #noteApplied({ producerId: id, sequence, delivery }: ProduceBatch): void {
    if (!delivery.isNamed) this.strays.passed({ id, sequence });
  }

  #failed(batch: ProduceBatch, error: ProglogError): void {
    const { log, nodes } = this.#parts;
    if (batch.isChained === true) {
      // The outcome of `sequence-too-old` is about earlier tries.
      batch.delivery.ended(error.code === "sequence-too-old" ? "not_applied" : error.outcome);
      this.#lastError ??= error.retryable ? error : undefined;
      this.wake();
      return;
    }
    const epoch = this.#tokenEpoch;
    if (error.code === "permission-denied" && epoch !== undefined && !this.#denied.has(batch)) {
      this.#denied.add(batch);
      batch.delivery.ended(error.outcome);
      nodes.tokens?.denied(epoch);
      this.wake();
      return;
    }
    if (error.code !== "unknown-log" || log.id === 0) {
      this.#refused(batch, error);
      return;
    }
    // A new leader may not know the log yet. So ask again before the next try.
    log.doubt();
    batch.delivery.ended(error.outcome);
    this.#retry(error);
  }

  #refused(batch: ProduceBatch, error: ProglogError): void {
    const { servers } = this.#parts;
    const { calls, delivery } = batch;
    if (error.leader !== undefined) servers.learnLeader(error.leader);
    servers.position.hearRefusal(this.#clusterId, error);
    const verdict = delivery.failed(error, this.#since);
    this.#unchain(batch);
    if (calls.every((call) => call.isSettled)) {
      this.#remove(batch);
    } else if (verdict === "renumber") {
      if (!delivery.isNamed) this.#renumber(batch, positionIn(error));
    } else if (verdict === "retry") {
      this.#retry(error);
      return;
    } else if (calls.length > 1 && delivery.maySplit(error)) {
      this.#split(batch, error);
    } else {
      // The error is about this append alone, so it says nothing about the others.
      this.#lastError = undefined;
      this.#remove(batch);
      if (verdict === "rule-out") void this.#ruleOut(batch, error);
      else this.#fail(batch, verdict);
    }
    this.wake();
  }

  /** Never rejects. */
  async #ruleOut(batch: ProduceBatch, error: ProglogError): Promise<void> {
    const { producerId: id, sequence } = batch;
    this.#ruling.add(batch);
    const isUsedUp = await ruleOut(this.#parts.log, { id, sequence });
    this.#ruling.delete(batch);
    this.#fail(batch, batch.delivery.ruledOut(error, isUsedUp));
  }

  /** Gives a batch a new sequence. The log has never applied the old sequence, and never will. */
  #renumber(batch: ProduceBatch, since = this.#since): void {
    this.#since = since;
    batch.sequence = this.#nextSequence++;
    batch.ordinal = this.#nextOrdinal++;
    this.#batches = [...this.#batches.filter((other) => other !== batch), batch];
  }

  #split(batch: ProduceBatch, error: ProglogError): void {
    split(batch.calls, error);
    // The rest of its series comes after it, so that can't have been applied either.
    for (const later of this.#series.take(() => true).reverse()) this.#putBack(later);
    this.#putBack(batch);
  }

  /** Returns the calls of a batch that wasn't applied to the backlog. */
  #putBack(batch: ProduceBatch): void {
    this.#unchain(batch);
    this.#batches = this.#batches.filter((other) => other !== batch);
    const open = batch.calls.filter((call) => !call.isSettled);
    this.#backlog.release(batch.calls.filter((call) => call.isSettled));
    for (const call of open) call.batch = undefined;
    this.#backlog.putBack(open);
  }

  #remove(batch: ProduceBatch): void {
    // The end of its stream may have removed the batch already.
    if (!this.#batches.includes(batch)) return;
    this.#batches = this.#batches.filter((other) => other !== batch);
    this.#release(batch);
  }

  #release(batch: ProduceBatch): void {
    const { producerId: id, sequence, delivery } = batch;
    const isStray = delivery.mayBeApplied && !delivery.isNamed && this.#parts.lane.isOrdered;
    if (isStray) this.strays.add({ id, sequence });
    this.#backlog.release(batch.calls);
  }

  #fail(batch: ProduceBatch, error: ProglogError): void {
    let before = 0;
    for (const call of batch.calls) {
      const { count } = call;
      this.#settle(call, batch.calls.length > 1 ? ownError(error, { before, count }) : error);
      before += count;
    }
  }

  /**
   * Called if a node has refused a batch that can be sent again. Chooses the node and the time for
   * the next try.
   */
  #retry(error: ProglogError): void {
    const { servers, random } = this.#parts;
    this.#lastError = error;
    this.#failures += 1;
    if (pressure.has(error.code)) {
      const hintMs = Math.min(pressureBackoff.maxMs, error.retryAfterMs ?? 0);
      this.#rest(Math.max(hintMs / 2, backoffMs(random, this.#failures, pressureBackoff)));
      return;
    }
    const address = this.#stream?.address;
    const isNamedElsewhere = error.leader !== undefined && error.leader.rpcAddr !== address;
    if (isNamedElsewhere && this.#failures <= promptTries) {
      this.#drop();
      this.wake();
      return;
    }
    // The node doesn't know the current leader, but another node may.
    // If only this log is missing at the leader, the appends to other logs stay there.
    const isOwnFault = error.code === "unknown-log" && address === servers.leader;
    if (address !== undefined && !isNamedElsewhere && !isOwnFault) servers.passOver(address);
    this.#drop();
    this.#restInElection();
  }

  #restInElection(): void {
    const { baseMs, maxMs, tries, lateMaxMs } = electionBackoff;
    const limits = { baseMs, maxMs: this.#failures <= tries ? maxMs : lateMaxMs };
    this.#rest(backoffMs(this.#parts.random, this.#failures, limits));
  }

  /**
   * Handles the end of the stream.
   *
   * @param isUntaken True if it is certain that the batches without an answer were not applied.
   */
  #end(error: ProglogError, isUntaken: boolean): void {
    const { servers } = this.#parts;
    const address = this.#stream?.address ?? "";
    // That a node is down explains less than a survivor's answer.
    if (this.#lastError?.code !== "no-quorum") this.#lastError = error;
    if (isRefusal(error)) {
      this.#forget(isUntaken);
      this.#refuseAll(error);
      return;
    }
    this.#failures += 1;
    servers.failed(address, error);
    if (error.leader !== undefined) servers.learnLeader(error.leader);
    const sent = [...this.#sent.values()];
    this.#forget(isUntaken);
    // The batches of a chain now go one by one, which shows the one at fault.
    if (error.code === "record-too-large" && sent.every(({ isChained }) => isChained !== true)) {
      for (const batch of sent) this.#refused(batch, error);
      return;
    }
    // After the first failure, another node probably leads now, so look for it at once.
    if (this.#failures === 1) this.wake();
    else this.#restInElection();
  }

  /**
   * Called if no append can succeed now, for example because this client may not append, or because
   * the log doesn't exist. Rejects all waiting calls. Later calls try again.
   */
  #refuseAll(error: ProglogError): void {
    // The refusal says nothing about later calls.
    this.#lastError = undefined;
    // A series that is under way has yet to learn its outcome.
    if (this.#seriesWait === undefined) this.#batches.push(...this.#series.take(() => true));
    for (const batch of this.#batches)
      if (this.#batches.includes(batch)) this.#refused(batch, error);
    for (let { first } = this.#backlog; first !== undefined; { first } = this.#backlog) {
      this.#settle(first, first.delivery.mayBeApplied ? unsure(error) : error);
    }
  }

  /** Sends nothing for a while. */
  #rest(delayMs: number): void {
    if (this.#isClosed) return;
    this.#pause ??= this.#parts.clock.setTimer(Math.max(1, Math.ceil(delayMs)), () => {
      this.#pause = undefined;
      this.#pump();
    });
  }

  /** Gives up the stream. Batches without an answer may have been applied, and are sent again. */
  #drop(): void {
    this.#stream?.drop();
    this.#forget(false);
  }

  #forget(isUntaken: boolean): void {
    this.#canChain = false;
    this.#seriesWait?.abort();
    this.#stream = undefined;
    this.#endWait();
    for (const { delivery } of this.#sent.values())
      delivery.ended(isUntaken ? "not_applied" : "unknown");
    this.#sent.clear();
    this.#dropSettled();
  }

  /** Drops batches that would be sent again although no caller waits for them. */
  #dropSettled(): void {
    for (const batch of [...this.#batches]) {
      if (isUnwanted(batch)) this.#remove(batch);
    }
    if (this.#series.items.length === 0) return;
    for (const batch of this.#series.take(isUnwanted)) this.#release(batch);
  }

  /**
   * Withdraws batches that still wait for copies after all their callers have given up. They
   * would otherwise block the producer until their timeout.
   */
  #withdrawSettled(): void {
    for (const [id, batch] of this.#sent) {
      const { calls, isWithdrawn } = batch;
      if (isWithdrawn || calls[0]?.w === undefined) continue;
      if (!calls.every((call) => call.isSettled)) continue;
      batch.isWithdrawn = true;
      this.#stream?.send(withdrawalOf(id));
    }
  }

  /** Called when the node begins to owe an answer: to a new stream, or to a batch. */
  #beginToWait(): void {
    this.#heardMs = this.#parts.clock.now();
    if (this.#waiter !== undefined) this.#parts.watch.begin(this.#waiter);
  }

  #endWait(): void {
    if (this.#waiter !== undefined) this.#parts.watch.end(this.#waiter);
  }

  #unansweredBytes(): number {
    let bytes = 0;
    for (const { delivery, calls, records } of [...this.#batches, ...this.#series.items]) {
      if (delivery.isUnderWay) bytes += calls[0]?.w === undefined ? records.length : Infinity;
    }
    return bytes;
  }
}

/** True if a batch would move its cursor past the record of a call that has ended unapplied. */
function hasLostMove({ calls, delivery }: ProduceBatch): boolean {
  return (
    !delivery.mayBeApplied && calls.some(({ move, isSettled }) => isSettled && move !== undefined)
  );
}

function isUnwanted({ delivery, calls }: ProduceBatch): boolean {
  return !delivery.isUnderWay && calls.every((call) => call.isSettled);
}
