/**
 * Sends the appends of an HTTP client, one request at a time, and retries each until it is
 * answered.
 *
 * Records that are appended while a request is under way go together in the next request. Each call
 * ends once: with an answer, with an error, or because its caller aborted it.
 *
 * Appends with an `idempotencyKey` or `ifUnchanged` go together as a series (core/series-line.ts).
 *
 * Invariants: a request that may have been applied is sent again with the same records, sequence
 * and `since`. A call that ended with `not_applied` is never sent afterwards.
 */
import { onAbort, signalOf, unlessAborted } from "../../common/abort.js";
import { hasRules } from "../../common/api/job-options.js";
import type { KeyCondition } from "../../common/api/keys.js";
import { seriesCountMax } from "../../common/api/series.js";
import type { SeriesResult } from "../../common/api/series.js";
import { present } from "../../common/assert.js";
import type { Clock, Timer } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import { backoffMs } from "../../common/random.js";
import type { Random } from "../../common/random.js";
import { tracesOfCalls } from "../core/active-trace.js";
import { Delivery, namedIn, unsent } from "../core/appends/delivery.js";
import type { Conditions, DeliveryTerms, Ending } from "../core/appends/delivery.js";
import { Lane } from "../core/appends/lane.js";
import type { LaneRole, OwnOffer } from "../core/appends/lane.js";
import { ruleOut } from "../core/appends/rule-out.js";
import { endsWith, firstDeadlineOf, ownError } from "../core/appends/shared-copies.js";
import { split } from "../core/appends/split.js";
import { Strays } from "../core/appends/strays.js";
import type { Workload } from "../core/appends/workload.js";
import type { SharedBuffer } from "../core/shared-buffer.js";
import { joinedStep, joinMove } from "../core/cursors/joined-moves.js";
import type { PendingStep } from "../core/cursors/joined-moves.js";
import { invalid, notApplied } from "../core/errors.js";
import type { LogLookup } from "../core/log-lookup.js";
import { checkTerms } from "../core/options/append-options.js";
import type { AfterStep, AppendTerms } from "../core/options/append-options.js";
import { conditionsOf } from "../core/options/key-options.js";
import type { JsonValue, RecordInput } from "../core/options/record-input.js";
import { copiesMs } from "../core/producer-pool.js";
import { withDelay } from "../core/queues/delay.js";
import type { Try } from "../core/retries.js";
import { SeriesLine } from "../core/series-line.js";
import { pauseBeforeTry } from "../core/try-pause.js";
import { charsOf, copyOf, mayFillUrl, newerNames, requestOf } from "./append-request.js";
import { asError } from "./errors.js";
import { overdueMs } from "./lookout.js";
import type { HttpCursorRecord } from "./record.js";
import { askSeries } from "./series-request.js";
import type { SeriesPart } from "./series-request.js";
import { toJson } from "./servers.js";
import type { HttpServers } from "./servers.js";

/** Options of `produceBatch`. */
export type HttpBatchOptions = AppendTerms<HttpCursorRecord>;

/** Options of `produce`. */
export interface HttpProduceOptions extends HttpBatchOptions {
  /** Stored with the record. Several records may have the same key. */
  readonly key?: string | undefined;
  /** Names and values that are stored with the record. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

/** Where a record was appended. */
export interface HttpReceipt {
  /** The record's place in the log. */
  readonly offset: number;
  /** When the leader accepted the record, in milliseconds since 1970. */
  readonly timestampMs: number;
  /**
   * Only with an `idempotencyKey`: true if the log already had an append with this key. That append
   * may be an earlier try of the same call.
   */
  readonly duplicate?: boolean;
}

/** Where the records of a batch are. `offset` is that of the first record. */
export interface HttpBatchReceipt extends Required<HttpReceipt> {
  /** Number of records. */
  readonly count: number;
}

/** The value of a record. */
export type HttpValue = string | Uint8Array | JsonValue;
/** The options that are sent to the server. */
type Terms = Omit<HttpBatchOptions, "signal" | "after" | "timeoutMs">;

export interface HttpAppendsParts {
  readonly servers: HttpServers;
  readonly log: LogLookup;
  readonly clock: Clock;
  readonly random: Random;
  readonly deliveryTimeoutMs: number;
  /** Counts the appends in all queues of the client. */
  readonly buffer: SharedBuffer;
  /** Counts them too, for `ready()`. */
  readonly workload: Workload;
}

const backoff = { baseMs: 50, maxMs: 1000 };
const tryMsMax = 12_000;
/** An upload gets a millisecond for this many characters before it counts as overdue. */
const charsPerMs = 1000;
const thinCharsPerMs = 16;
const messagesMax = 1000;
const messageCharsMax = 256 * 1024;
const closed: Ending = { type: "closed", what: "client" };

/** One call of `produce`. */
class Append {
  /** One record, or several that are appended as a batch. */
  readonly records: readonly RecordInput[];
  readonly terms: Terms & Pick<KeyCondition, "unique">;
  readonly conditions: Conditions;
  /** How the append moves a cursor, or finishes a job. */
  readonly move: PendingStep | undefined;
  readonly timeoutMs: number;
  readonly deadlineMs: number;
  readonly promise: Promise<HttpReceipt>;
  readonly w: Terms["w"];
  readonly chars: number;
  isAlone: boolean;
  /** True if it has options of jobs, and the cluster may not know those. */
  needsCheck = false;
  named: DeliveryTerms["named"];
  endsBatch = false;
  isSettled = false;
  /** The trace that the call belongs to. */
  traceparent: string | undefined;
  /** The request that contains this append. Undefined before the first try. */
  sending: Sending | undefined;
  /** As in `Offer`. */
  shared: Delivery | undefined;
  /** Stops listening to the caller's signal. */
  unlisten: (() => void) | undefined;
  /** Ends the call at its deadline. */
  timer: Timer | undefined;
  /** Called when the call ends, as `Lane.leave`. */
  onEnd: ((result: unknown) => void) | undefined;
  readonly #hasOwnTimeout: boolean;
  readonly #resolve: (receipt: HttpReceipt) => void;
  readonly #reject: (error: ProglogError) => void;

  constructor(
    records: readonly RecordInput[],
    options: HttpBatchOptions,
    { timeoutMs, deadlineMs }: Pick<Append, "timeoutMs" | "deadlineMs">,
    move: Promise<AfterStep> | undefined,
  ) {
    const { expectedOffset, idempotencyKey } = options;
    const conditions = conditionsOf(options.ifUnchanged);
    const ifUnchanged = conditions && Object.fromEntries(conditions.map(entryOf));
    // `majority` is the default, so such a call can share a request with others.
    const w = options.w === "majority" ? undefined : options.w;
    this.records = records;
    this.conditions = { expectedOffset, ifUnchanged: conditions };
    this.terms = {
      expectedOffset,
      ifUnchanged,
      unique: conditions?.[0]?.unique,
      w,
      idempotencyKey,
    };
    this.timeoutMs = timeoutMs;
    this.#hasOwnTimeout = options.timeoutMs !== undefined;
    this.deadlineMs = deadlineMs;
    this.move = move;
    this.w = w;
    this.chars = records.reduce((sum, record) => sum + charsOf(record), 0);
    this.isAlone = (expectedOffset ?? ifUnchanged ?? idempotencyKey ?? (move && w)) !== undefined;
    this.isAlone ||= move === undefined && mayFillUrl(records);
    let ends: { resolve: (receipt: HttpReceipt) => void; reject: (error: Error) => void };
    this.promise = new Promise((resolve, reject) => {
      ends = { resolve, reject };
    });
    this.#resolve = (receipt) => ends.resolve(receipt);
    this.#reject = (error) => ends.reject(error);
  }

  /** True if the call has no option that a series would have to carry. */
  get isPlain(): boolean {
    return !this.isAlone && !this.needsCheck && (this.w ?? this.move) === undefined;
  }

  get size(): number {
    return this.chars;
  }

  get fitsSeries(): boolean {
    const { expectedOffset, w, idempotencyKey, ifUnchanged } = this.terms;
    const hasOthers = (expectedOffset ?? w ?? this.move) !== undefined;
    return !hasOthers && !this.needsCheck && (idempotencyKey ?? ifUnchanged) !== undefined;
  }

  /** Ends the call without an answer. */
  giveUp(ending: Ending): void {
    const { sending } = this;
    const isOwnChoice =
      ending.type === "aborted" || (ending.type === "late" && this.#hasOwnTimeout);
    this.settle((sending?.delivery ?? this.shared ?? unsent).givenUp(ending), isOwnChoice);
    if (sending?.isWanted === false) sending.givenUp.abort();
  }

  settle(result: HttpReceipt | ProglogError, isOwnChoice = false): void {
    if (this.isSettled) return;
    this.isSettled = true;
    this.sending?.delivery.told(result instanceof ProglogError ? result.outcome : "applied");
    this.unlisten?.();
    this.timer?.cancel();
    this.onEnd?.(isOwnChoice ? undefined : result);
    if (result instanceof ProglogError) this.#reject(result);
    else this.#resolve(result);
  }
}

/** One request, with all its tries. */
class Sending {
  /** The appends that it carries. They don't change once a try may have been applied. */
  appends: readonly Append[];
  readonly producerId: string;
  sequence: number;
  readonly delivery: Delivery;
  /** The latest deadline of its appends. */
  readonly deadlineMs: number;
  /** Aborts once no caller is waiting for any of this request's appends. */
  readonly givenUp = new AbortController();

  constructor(appends: readonly Append[], producerId: string, sequence: number) {
    const { named, conditions } = present(appends[0], "a request has an append");
    this.producerId = producerId;
    this.appends = appends;
    this.sequence = sequence;
    this.delivery = new Delivery({
      named,
      parts: [conditions],
    });
    this.deadlineMs = Math.max(...appends.map((append) => append.deadlineMs));
    for (const append of appends) append.sending = this;
  }

  /**
   * Returns the appends for the next try. They are the same as before if an earlier try may have
   * been applied. Otherwise, appends that have ended are left out.
   */
  next(): readonly Append[] {
    // The callers of appends that have ended were told `not_applied`. So these appends must never
    // be sent again.
    if (!this.delivery.mayBeApplied)
      this.appends = this.appends.filter(({ isSettled }) => !isSettled);
    return this.appends;
  }

  /** True if it would move its cursor past the record of a call that has ended unapplied. */
  get hasLostMove(): boolean {
    const isLost = ({ move, isSettled }: Append): boolean => isSettled && move !== undefined;
    return !this.delivery.mayBeApplied && this.appends.some(isLost);
  }

  /**
   * How long a try may take before it is overdue. A slow upload can make any server seem silent, so
   * each try gets more time than the one before.
   */
  get patienceMs(): number {
    const chars = this.appends.reduce((sum, append) => sum + append.chars, 0);
    return (overdueMs + chars / charsPerMs) * 2 ** Math.min(this.delivery.unsureCount, 5);
  }

  /** `fetch` doesn't show how an upload advances. So a repeat gets time for a thin link. */
  get tryMs(): number {
    const chars = this.appends.reduce((sum, append) => sum + append.chars, 0);
    return Math.max(tryMsMax, this.delivery.unsureCount > 0 ? chars / thinCharsPerMs : 0);
  }

  /** The request as a part of a series. */
  get part(): SeriesPart {
    const { terms } = present(this.appends[0], "a request has an append");
    const records = this.appends.flatMap((append) => append.records);
    const { producerId, sequence, delivery } = this;
    const name = terms.idempotencyKey === undefined && { producerId, sequence };
    return { records, terms: { ...terms, ...name, since: delivery.since } };
  }

  /** Ends the calls with the places of their records. */
  applied({ offset, timestampMs, duplicate }: Required<HttpReceipt>): void {
    const keyed = this.appends[0]?.terms.idempotencyKey === undefined ? {} : { duplicate };
    let next = offset;
    for (const append of this.appends) {
      append.settle({ offset: next, timestampMs, ...keyed });
      next += append.records.length;
    }
  }

  fail(error: ProglogError): void {
    let before = 0;
    for (const append of this.appends) {
      const count = append.records.length;
      append.settle(this.appends.length > 1 ? ownError(error, { before, count }) : error);
      before += count;
    }
  }

  get isWanted(): boolean {
    return this.appends.some(({ isSettled }) => !isSettled);
  }
}

export class HttpAppends {
  readonly #parts: HttpAppendsParts;
  readonly #series: SeriesLine<Sending>;
  readonly #lane: Lane;
  readonly #strays: Strays;
  /** Chosen at the first append, because edge runtimes refuse random numbers outside a request. */
  #uuid: string | undefined;
  #sequence = 0;
  /** The appends that wait to be sent, in the order of the calls. */
  #queue = new Set<Append>();
  #isSending = false;
  /** Why the last try has failed, unless a request has been answered since. */
  #lastError: ProglogError | undefined;

  constructor(parts: HttpAppendsParts, role: LaneRole) {
    const { order, readiness } = parts.log;
    this.#lane = new Lane({ role, order, readiness, shared: parts.workload });
    this.#parts = parts;
    // The cluster keeps ids that start with ~ apart from those that programs have chosen.
    this.#strays = new Strays(parts.log, () => `~${(this.#uuid ??= parts.random.uuid())}`);
    const fail = (sending: Sending, error: ProglogError): void => sending.fail(error);
    this.#series = new SeriesLine(parts.log, role === "ordered" ? fail : undefined);
  }

  /**
   * Appends a record, or several as a batch.
   *
   * @param move How the append moves a cursor. The append keeps its place in the queue while it
   *   waits for this promise.
   * @throws ProglogError whose `outcome` says what happened to the record.
   */
  async add(
    given: readonly RecordInput[],
    options: HttpBatchOptions,
    move?: Promise<AfterStep>,
  ): Promise<HttpReceipt> {
    checkTerms(options);
    const records = withDelay(given.map(copyOf), options, this.#parts.clock);
    if (records.length === 0) throw invalid("A batch must have at least one record.");
    const { log, clock, buffer, deliveryTimeoutMs } = this.#parts;
    const { timeoutMs = deliveryTimeoutMs } = options;
    const signal = signalOf(options.signal);
    if (log.calls.isClosed) throw unsent.givenUp(closed);
    if (!buffer.hasRoom(1, { own: this.#queue.size })) {
      throw new ProglogError(
        "overloaded",
        "Too many appends are waiting in this client (appendsWaitingMax).",
      );
    }
    if (signal?.aborted === true) throw unsent.givenUp({ type: "aborted", reason: signal.reason });
    const deadlineMs = clock.now() + timeoutMs;
    const step = move && this.#lane.behindEarlier(move);
    const append = new Append(records, options, { timeoutMs, deadlineMs }, step);
    append.named = namedIn([log], options.idempotencyKey, log.calls.unknownOutcomes);
    append.needsCheck = !log.calls.hasJobOptions && hasRules(options);
    append.isAlone ||= append.needsCheck && move !== undefined;
    append.traceparent = this.#parts.servers.traceparent();
    const share = Math.max(append.chars / messageCharsMax, records.length / messagesMax);
    const place = this.#lane.enter(append, { share, amount: 1 }, step && this.#offerOf(append));
    append.onEnd = (result) => {
      this.#lane.leave(place, result);
      if (result === undefined || result instanceof ProglogError) this.#noteStray(append);
    };
    this.#queue.add(append);
    buffer.take(1);
    append.timer = clock.setTimer(timeoutMs, () => {
      this.#leave(append);
      append.giveUp({ type: "late", waitedMs: timeoutMs, last: this.#lastError });
    });
    if (signal !== undefined) this.#listen(append, signal);
    if (!this.#isSending) void this.#sendAll();
    return append.promise;
  }

  #noteStray({ shared, sending }: Append): void {
    this.#strays.addShared(shared);
    if (sending === undefined || !this.#lane.isOrdered) return;
    const { producerId: id, sequence, delivery } = sending;
    const isStray = delivery.mayBeApplied && !delivery.isNamed && !sending.isWanted;
    if (isStray) this.#strays.add({ id, sequence });
  }

  #isBlocked({ producerId, delivery }: Sending): boolean {
    return !delivery.isNamed && this.#strays.blocks(producerId);
  }

  #offerOf(call: Append): OwnOffer {
    return {
      call,
      parts: [{ lookup: this.#parts.log, count: call.records.length }],
      isReady: () => this.#queue.has(call) && this.#strays.isEmpty,
      recordsOf: () => call.records,
      settle: (result) => {
        this.#leave(call);
        if (result instanceof ProglogError) call.settle(result);
        else
          call.settle({
            offset: Number(result.results[0]?.offset),
            timestampMs: result.timestampMs,
          });
      },
    };
  }

  #leave(append: Append): void {
    if (this.#queue.delete(append)) this.#parts.buffer.giveBack(1);
  }

  #listen(append: Append, signal: AbortSignal): void {
    const abort = (): void => {
      this.#leave(append);
      append.giveUp({ type: "aborted", reason: signal.reason });
    };
    append.unlisten = onAbort(signal, abort);
  }

  async #sendAll(): Promise<void> {
    this.#isSending = true;
    // Wait, so that all calls of this turn of the event loop share a request.
    await Promise.resolve();
    while (this.#queue.size > 0 && !this.#parts.log.calls.isClosed) {
      const [first] = this.#queue;
      if (first?.move?.turn !== undefined) {
        // Calls can only join one that has its turn. `#prepare` reports a move that has failed.
        await Promise.race([first.move, first.promise]).catch(() => undefined);
        if (first.isSettled || this.#parts.log.calls.isClosed) continue;
      }
      const { position } = this.#parts.servers;
      if (first?.terms.idempotencyKey !== undefined && position.isStale) {
        await position.renew();
        continue;
      }
      if (this.#startSeries()) await this.#sendSeries();
      else await this.#send(new Sending(this.#take(), this.#strays.idOf(), this.#sequence++));
    }
    for (const append of this.#queue) {
      this.#leave(append);
      append.giveUp(closed);
    }
    this.#lastError = undefined;
    this.#isSending = false;
  }

  /** Moves the first appends of the queue into a series. @returns False if there aren't two. */
  #startSeries(): boolean {
    let [left, chars, count] = [0, 0, 0];
    let isNeeded = false;
    for (const append of this.#series.isPaused ? [] : this.#queue) {
      chars += append.chars;
      append.needsCheck &&= !this.#parts.log.calls.hasJobOptions;
      if (append.isPlain) count += append.records.length;
      else if (!append.fitsSeries) break;
      if (chars > messageCharsMax || count > messagesMax || left === messagesMax) break;
      isNeeded ||= append.fitsSeries;
      left += 1;
    }
    if (left < 2 || !isNeeded) return false;
    // Appends with conditions overtake each other, so each needs a producer of its own, too.
    let nth = this.#lane.isOrdered ? 0 : 1;
    while (left > 0 && this.#series.items.length < seriesCountMax) {
      const sending = new Sending(this.#take(left), this.#strays.idOf(nth), this.#sequence++);
      this.#series.add(sending);
      left -= sending.appends.length;
      if (sending.delivery.isNamed) continue;
      // The next id may be that of a stray, which is about to be used up.
      if (!this.#strays.isEmpty) break;
      nth += 1;
    }
    return true;
  }

  /** Sends the series until all its calls have ended. Never rejects. */
  async #sendSeries(): Promise<void> {
    const series = this.#series;
    const hear = (sending: Sending, result: SeriesResult): void => {
      sending.delivery.ended(result.outcome);
      if (result.outcome === "applied") this.#applied(sending, result);
    };
    const { log, servers } = this.#parts;
    if (this.#lane.isOrdered && servers.position.isStale) await servers.position.renew();
    while (!log.calls.isClosed) {
      series.take(({ isWanted }) => !isWanted);
      const [first] = series.items;
      if (first === undefined) return;
      // An append that goes alone also finds the cluster and the log, and shuts out strays.
      const isReady =
        !series.items.some((one) => this.#isBlocked(one)) &&
        log.isSure &&
        log.hold === undefined &&
        servers.cluster.choice.mayCall();
      const alone = isReady ? series.takeAlone() : series.take((one) => one === first)[0];
      if (alone === undefined) await series.send(async (all) => this.#askSeries(all), hear);
      else await this.#send(alone);
    }
    for (const append of series.take(() => true).flatMap(({ appends }) => appends))
      append.giveUp(closed);
  }

  async #askSeries(all: readonly Sending[]): Promise<SeriesResult[]> {
    const { log, servers } = this.#parts;
    const appends = all.flatMap((sending) => sending.next());
    for (const { delivery } of all) delivery.begin(servers.position.value);
    const patienceMs = appends.reduce((ms, { chars }) => ms + chars / charsPerMs, overdueMs);
    const [traceparent = null] = tracesOfCalls(appends) ?? [];
    const parts = all.map(({ part }) => part);
    return log.calls.within({}, async ({ signal }) =>
      askSeries(this.#parts, parts, { timeoutMs: tryMsMax, patienceMs, signal, traceparent }),
    );
  }

  #take(countMax = Infinity): Append[] {
    const taken: Append[] = [];
    let chars = 0;
    let count = 0;
    for (const append of this.#queue) {
      const before = taken.at(-1);
      count += append.records.length;
      chars += append.chars;
      const isOver = count > messagesMax || chars > messageCharsMax;
      if (before !== undefined && (isOver || !join(append, { before, first: taken[0] ?? before })))
        break;
      taken.push(append);
      if (append.isAlone || append.endsBatch || taken.length === countMax) break;
    }
    for (const append of taken) this.#leave(append);
    return taken;
  }

  /**
   * Sends a request until it is answered, its deadline has passed, or no caller waits for it any
   * more. Never rejects.
   */
  async #send(sending: Sending): Promise<void> {
    const { calls } = this.#parts.log;
    const call = calls.begin(sending.givenUp.signal);
    const limits = { timeoutMs: tryMsMax, deadlineMs: sending.deadlineMs, signal: call.signal };
    const refusal = await this.#deliver(sending, limits);
    call.end();
    const { appends, delivery, hasLostMove } = sending;
    if (refusal !== undefined) this.#lastError = undefined;
    const last = this.#lastError;
    const open = appends.filter(({ isSettled }) => !isSettled);
    const isSplit = refusal !== undefined && appends.length > 1 && delivery.maySplit(refusal);
    if (isSplit || hasLostMove) {
      if (isSplit) split(appends, refusal);
      // The rest of its series comes after it, so that can't have been applied either.
      const later = this.#series.take(() => true).flatMap((one) => one.appends);
      this.#putBack([...open, ...later.filter(({ isSettled }) => !isSettled)]);
      return;
    }
    if (refusal !== undefined) {
      sending.fail(refusal);
      return;
    }
    for (const append of open) {
      append.giveUp(calls.isClosed ? closed : { type: "late", waitedMs: append.timeoutMs, last });
    }
  }

  /** Makes the tries of a request. @returns Its error, if it was refused for good. */
  async #deliver(sending: Sending, limits: Try): Promise<ProglogError | undefined> {
    const { servers, clock, random, log } = this.#parts;
    const { delivery, producerId: id } = sending;
    const { signal, deadlineMs } = limits;
    const failed = new Set<string>();
    for (let tries = 0; clock.now() < deadlineMs; tries += 1) {
      let server: string | undefined;
      let clusterId: string | null = null;
      try {
        const step = await this.#prepare(sending, limits);
        if (sending.hasLostMove || signal.aborted) break;
        server = servers.untried(failed);
        clusterId = servers.position.clusterId;
        await this.#try(server, sending, step, { ...limits, timeoutMs: sending.tryMs });
        break;
      } catch (thrown) {
        if (signal.aborted) break;
        const error = asError(thrown, "unknown");
        servers.position.hearRefusal(clusterId, error);
        const verdict = delivery.failed(error);
        if (verdict instanceof ProglogError) return verdict;
        if (verdict === "rule-out") {
          const left = { timeoutMs: deadlineMs - clock.now(), signal };
          const isUsedUp = await ruleOut(log, { id, sequence: sending.sequence }, left);
          return delivery.ruledOut(error, isUsedUp);
        }
        if (verdict === "renumber") {
          sending.sequence = this.#sequence++;
          continue;
        }
        this.#lastError = error;
        if (server !== undefined) servers.failed(server, failed);
        const pause = pauseBeforeTry(clock, backoffMs(random, tries, backoff), limits);
        if (!(await pause.catch(() => false))) break;
      }
    }
    return undefined;
  }

  /** Finds the cluster and the log, and waits for the move of the cursor. */
  async #prepare(sending: Sending, limits: Try): Promise<AfterStep | undefined> {
    const move = sending.appends[0]?.move;
    const onFailure = (error: ProglogError): void => void (this.#lastError = notApplied(error));
    try {
      const { log, servers } = this.#parts;
      if (!servers.cluster.choice.mayCall()) await servers.cluster.choice.confirm(limits);
      await log.findForAppend({ ...limits, onFailure });
      if (this.#isBlocked(sending)) {
        const error = await unlessAborted(this.#strays.shutOut(sending.producerId), limits.signal);
        if (error !== undefined) throw error;
      }
      if (sending.appends[0]?.needsCheck === true)
        await log.calls.requireJobOptions(log.name, limits);
      while (log.hold !== undefined) await unlessAborted(log.hold, limits.signal);
      return move === undefined ? undefined : await unlessAborted(move, limits.signal);
    } catch (thrown) {
      throw notApplied(asError(thrown, "not_applied"));
    }
  }

  /** Sends the request once. @throws what `fetch` throws; ProglogError that the node returned. */
  async #try(
    server: string,
    sending: Sending,
    step: AfterStep | undefined,
    limits: Try,
  ): Promise<void> {
    const { log, servers, clock } = this.#parts;
    const open = sending.next();
    const timeoutMs = Math.min(tryMsMax, firstDeadlineOf(open) - clock.now());
    const { sequence, delivery, patienceMs } = sending;
    const terms = {
      producerId: sending.producerId,
      sequence,
      timeoutMs: copiesMs(timeoutMs),
      step: joinedStep(step, open.at(-1)?.move),
    };
    delivery.begin(servers.position.value);
    const [traceparent = null] = tracesOfCalls(open) ?? [];
    const answer = await servers.withNewer(server, newerNames, async (isOld) => {
      const request = requestOf(open, { ...terms, since: delivery.since, isOld }, log);
      return servers.ask(server, { ...request, ...limits, patienceMs, traceparent }, toJson);
    });
    this.#lastError = undefined;
    this.#applied(sending, receiptOf(answer));
  }

  #applied(sending: Sending, receipt: Required<HttpReceipt>): void {
    const { producerId: id, sequence, delivery } = sending;
    sending.applied(receipt);
    if (!delivery.isNamed) this.#strays.passed({ id, sequence });
  }

  /** Returns the calls of a request that wasn't applied to the front of the queue. */
  #putBack(open: readonly Append[]): void {
    if (open.length === 0) return;
    for (const append of open) append.sending = undefined;
    this.#queue = new Set([...open, ...this.#queue]);
    this.#parts.buffer.take(open.length);
  }
}

/** Lets a call share the request of the one before it. @returns False if it can't. */
function join(append: Append, { before, first }: Record<"before" | "first", Append>): boolean {
  if (append.isAlone || append.w !== first.w || append.needsCheck !== first.needsCheck)
    return false;
  if (append.w !== undefined && !endsWith(append, { first, timeoutMs: append.timeoutMs }))
    return false;
  if (append.move === undefined && before.move === undefined) return true;
  return joinMove({ before: before.move, next: append.move });
}

function entryOf({ key, lastOffset }: KeyCondition): [string, number | null] {
  return [key, lastOffset];
}

/** @throws ProglogError if the answer isn't from a node. It may be from a proxy, for example. */
function receiptOf(answer: unknown): Required<HttpReceipt> {
  const { offset, timestamp, duplicate } = Object(answer) as Readonly<Record<string, unknown>>;
  const timestampMs = Date.parse(String(timestamp));
  if (typeof offset === "number") return { offset, timestampMs, duplicate: duplicate === true };
  const detail = "The server's answer doesn't say where the record is.";
  throw new ProglogError("unavailable", detail, { outcome: "unknown" });
}
