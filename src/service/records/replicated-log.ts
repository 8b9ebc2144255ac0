/**
 * A log as clients use it, on top of this node's replica.
 *
 * A record that this node has (a hit) is returned at once, because committed records never change.
 * If the node doesn't have the record (a miss), or a range reaches the end of the log, the leader
 * must first confirm how far the log is committed (ReadIndex). Only these reads wait.
 */
import { endOffsetOf } from "../../common/api/gapped-batch.js";
import type { KeyMatch } from "../../common/api/keys.js";
import type { JobFinish } from "../../common/api/queues.js";
import type { Clock } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import { formatWithDetails } from "../../common/older-records.js";
import { batchWork, countRecords, decodeRecord, nextRecordPosition } from "../../common/record.js";
import type { LogRecord, RecordBatch } from "../../common/record.js";
import type { CursorStep } from "../../machine/cursor-table.js";
import type { ProducerSequence } from "../../machine/producers.js";
import type { JobStep } from "../../machine/queues/queue-table.js";
import type { Span } from "../../observability/tracing.js";
import { repeatAnswer } from "../../replica/proposals.js";
import type { AppendDone, Appended } from "../../replica/proposals.js";
import { cursorError, jobError, unknownLog } from "../../replica/refusals.js";
import type { Replica } from "../../replica/replica.js";
import type { CommitLog } from "../../storage/commit-log/commit-log.js";
import { isTrimmedError, offsetTrimmed } from "../../storage/commit-log/trimmed.js";
import { DamageError } from "../../storage/damage.js";
import type { KeyIndex } from "../../storage/keys/key-index.js";
import type {
  AppendAnswer,
  AppendOutcome,
  AppendReceipt,
  AppendRequest,
  CommittedAppend,
  CursorMove,
  ListPage,
  ListRequest,
  LogService,
  ProduceOptions,
  RangeStart,
  ReadOptions,
  StreamRequest,
} from "../api.js";
import { confirmLead, leaderHint, noLeaderError, notLeaderError } from "../leader.js";
import type { PeerCalls } from "../peer-calls.js";
import { waitFor, waitForCall } from "../waiting.js";
import { checkConditions, keepsKeys, KeyGuard, keysNotKept, requireKeys } from "./key-guard.js";
import { MatchReader, progressTo } from "./match-reader.js";
import { startOfNewest } from "./newest-of-key.js";
import { decidedOutcome, knownOutcome, proposeVoid } from "./outcome.js";
import { PageFill } from "./page-fill.js";
import { addStages, appendAttributes, readAttributes } from "./record-span.js";
import { checkRepeated } from "./repeated-append.js";
import { checkConcern, copiesOf, exceedsMembers, whenCopied } from "./write-concern.js";

export interface ReplicatedLogOptions {
  /** Maximum bytes of one record's value, key and headers. */
  readonly recordBytesMax: number;
  /** Maximum bytes of all records of one append. */
  readonly appendBytesMax: number;
  /** How long to wait for an append or a confirmation, unless the request says otherwise. */
  readonly requestTimeoutMs: number;
  /** True if a node that doesn't lead relays appends. */
  readonly forwardsWrites: boolean;
}

/**
 * Extra bytes for the length fields of a record's key and headers. They don't count towards
 * `recordBytesMax`.
 */
const framingBytesMax = 4096;
/** Maximum timeout of an append. A waiting append uses memory even if its client has gone. */
const timeoutMsMax = 600_000;
const streamReadBytes = 256 * 1024;
/** A record that is more work than this, in the units of `Turns`, waits for its turn. */
const quickWorkMax = 32;
/** How often a stream reports its progress while nothing matches. */
const progressMs = 1000;

export interface ReplicatedLogParts {
  readonly replica: Replica;
  readonly peers: PeerCalls;
  readonly clock: Clock;
  readonly nodeName: string;
  readonly options: ReplicatedLogOptions;
  /** Shared by all logs of a node. */
  readonly guard?: KeyGuard;
  /** The queues, whose jobs an append can finish. */
  readonly jobs?: () => {
    stepOf(job: JobFinish): JobStep | ProglogError;
    keep(step: JobStep): (isOpen: boolean) => void;
  };
  /** Called when a read finds damaged data. */
  readonly onDamage: (error: DamageError) => void;
  /** Called on the leader when an append ends, with "applied" or the error's code. */
  readonly onAppend?: (seconds: number, outcome: string, count: number) => void;
}

export class ReplicatedLog implements LogService {
  readonly #log: number;
  /** The name by which the caller knows the log, if the caller has said so. */
  readonly #meantName: string | undefined;
  readonly #replica: Replica;
  readonly #peers: PeerCalls;
  readonly #clock: Clock;
  readonly #nodeName: string;
  readonly #options: ReplicatedLogOptions;
  readonly #guard: KeyGuard;
  readonly #jobs: ReplicatedLogParts["jobs"];
  readonly #onDamage: (error: DamageError) => void;
  readonly #onAppend: (seconds: number, outcome: string, count: number) => void;

  constructor(parts: ReplicatedLogParts, log = 0, name?: string) {
    this.#log = log;
    this.#meantName = name;
    this.#replica = parts.replica;
    this.#peers = parts.peers;
    this.#clock = parts.clock;
    this.#nodeName = parts.nodeName;
    this.#options = parts.options;
    this.#guard = parts.guard ?? new KeyGuard(parts.replica, parts.clock);
    this.#jobs = parts.jobs;
    this.#onDamage = parts.onDamage;
    this.#onAppend = parts.onAppend ?? (() => undefined);
  }

  async produce(request: CommittedAppend, options?: ProduceOptions): Promise<AppendReceipt>;
  async produce(request: AppendRequest, options?: ProduceOptions): Promise<AppendAnswer>;
  async produce(request: AppendRequest, options: ProduceOptions = {}): Promise<AppendAnswer> {
    const count = this.#check(request);
    const log = this.#log;
    request.span?.set(appendAttributes(this.#name, count));
    if (!this.#replica.isLeader) {
      return this.#produceElsewhere({ ...request, log, logName: this.#meantName }, options);
    }
    if (request.hasDetails === true) this.#replica.formats.require(formatWithDetails);
    const { records, expectedOffset, producer, cursor: move, ifUnchanged, schedule } = request;
    const timeoutMs = this.#timeoutMs(request);
    const startMs = this.#clock.now();
    // A repeat gets the answer of its first try, whatever has changed since.
    let repeat = this.#repeatOf(request);
    if (repeat === undefined && this.#isDoubtful(request)) {
      await this.#settle(request, options);
      repeat = this.#repeatOf(request);
      const refusal = repeat === undefined ? this.#refusalOf(request) : undefined;
      if (refusal !== undefined) throw refusal;
    }
    const cursor = move === undefined ? undefined : this.#stepOf(move);
    const job = repeat === undefined ? this.#jobStepOf(request) : undefined;
    if (job instanceof ProglogError) throw job;
    const copies = copiesOf(this.#replica, request, log);
    return new Promise((resolve, reject) => {
      const append = { log, records, count, expectedOffset, producer, cursor, job, schedule };
      const onDurable = copies === "leader" ? () => resolve({ isCommitted: false }) : undefined;
      const free = job && this.#jobs?.().keep(job);
      const done: AppendDone = (result, times) => {
        free?.(result instanceof ProglogError && result.outcome === "unknown");
        const nowMs = this.#clock.now();
        const seconds = (nowMs - startMs) / 1000;
        if (request.span !== undefined) addStages(request.span, startMs, times, nowMs);
        if (result instanceof ProglogError) {
          this.#onAppend(seconds, result.code, 0);
          reject(result);
          return;
        }
        this.#onAppend(seconds, "applied", count);
        const isPlain = copies === "majority" || copies === "leader";
        if (isPlain && result.isDuplicate !== true) {
          resolve(result);
          return;
        }
        const limits = { deadline: startMs + timeoutMs, signal: options.signal };
        checkRepeated({ read: async (...range) => this.#records.read(...range) }, append, result)
          .then(async () => (isPlain ? result : whenCopied(this.#replica, copies, limits, result)))
          .then(resolve, reject);
      };
      if (repeat !== undefined) {
        done(repeat);
        return;
      }
      const propose = (whenDone: AppendDone): void => {
        this.#replica.propose(append, timeoutMs, whenDone, onDurable);
      };
      // The setting may have changed since the check above. The guard then refuses the conditions.
      if (ifUnchanged === undefined && !keepsKeys(this.#replica, log)) {
        propose(done);
        return;
      }
      const guarded = { log, records, ifUnchanged, deadline: startMs + timeoutMs };
      this.#guard
        .propose({ ...guarded, producer, signal: options.signal }, done, propose)
        .catch((error: unknown) => {
          done(ProglogError.from(error));
        });
    });
  }

  /** The answer to an append that isn't new, as far as the applied entries show. */
  #repeatOf({ producer }: AppendRequest): Appended | ProglogError | undefined {
    if (producer === undefined || this.#isOther) return undefined;
    const repeat = this.#replica.repeatOf(producer, this.#log);
    return repeat === undefined ? undefined : repeatAnswer(repeat);
  }

  #isDoubtful(request: AppendRequest): boolean {
    return this.#refusalOf(request) !== undefined || exceedsMembers(this.#replica, request);
  }

  /** Why the applied entries rule out this append. They may be outdated. */
  #refusalOf(request: AppendRequest): ProglogError | undefined {
    const { ifUnchanged, cursor } = request;
    if (this.#isGone) return unknownLog("The log was deleted, or never existed.");
    if (ifUnchanged !== undefined && !keepsKeys(this.#replica, this.#log)) return keysNotKept();
    const job = this.#jobStepOf(request);
    if (job instanceof ProglogError) return job;
    const isUnknown = cursor !== undefined && this.#stepOf(cursor) === undefined;
    return isUnknown ? cursorError({ row: undefined, fault: "unknown" }) : undefined;
  }

  #jobStepOf({ job }: AppendRequest): JobStep | ProglogError | undefined {
    return job && (this.#jobs?.().stepOf(job) ?? jobError("unknown-queue"));
  }

  /** The name of the log, if this node knows it. */
  get #name(): string | undefined {
    return this.#replica.logTable.nameOf(this.#log);
  }

  /** undefined if this node doesn't know the cursor. */
  #stepOf({ log, name, id, from, to, epoch = 0 }: CursorMove): CursorStep | undefined {
    const { logTable, cursors } = this.#replica;
    const row = cursors.find(logTable.find(log) ?? -1, name);
    const isMeant = row !== undefined && (id ?? row.cursor) === row.cursor;
    return isMeant ? { cursor: row.cursor, from, to, epoch } : undefined;
  }

  /**
   * Brings this leader up to date before it refuses an append without an entry.
   *
   * @throws ProglogError whose outcome is `not_applied`.
   */
  async #settle(request: AppendRequest, { signal }: ProduceOptions): Promise<void> {
    const replica = this.#replica;
    await confirmLead(replica, this.confirm(signal));
    // A first try may have passed the checks, and still wait for its commit. That can't save it if
    // its log is gone.
    if (request.producer === undefined || this.#isGone) return;
    const waited = await proposeVoid(replica, { log: this.#log }, this.#timeoutMs(request));
    if (!(waited instanceof ProglogError)) return;
    if (waited.outcome !== "unknown") throw waited;
    throw new ProglogError("unavailable", "The leader can't commit entries now. Retry.");
  }

  /**
   * Makes sure that the log exists. If this node doesn't know the log, the log may be new. So even
   * a local read then asks the leader.
   *
   * @throws ProglogError `unknown-log`; `cannot-confirm` if no leader can say whether it exists.
   */
  async #find({ signal, span }: ReadOptions): Promise<void> {
    span?.set(readAttributes(this.#name));
    if (!this.#isGone) return;
    await this.confirm(signal, span);
    this.#refuseUnknown();
  }

  /** @throws ProglogError `unknown-log`; `cannot-confirm` while a snapshot is being installed. */
  #refuseUnknown(): void {
    if (!this.#isGone) return;
    // A snapshot replaces the records of all logs first, and then the table of logs.
    const isInstalling = this.#name !== undefined && !this.#isOther;
    if (!isInstalling) throw unknownLog("The log was deleted, or never existed.");
    throw new ProglogError("cannot-confirm", "This node is installing a snapshot. Retry.");
  }

  /** @throws ProglogError as `#refuseUnknown` does. */
  get #records(): CommitLog {
    this.#refuseUnknown();
    return this.#replica.logs.at(this.#log);
  }

  #check(request: AppendRequest): number {
    const { records, expectedOffset, timeoutMs, cursor, ifUnchanged } = request;
    const { appendBytesMax, recordBytesMax } = this.#options;
    if (records.length > appendBytesMax) {
      const limit = String(appendBytesMax);
      const detail = `The append has ${String(records.length)} bytes; the limit is ${limit}.`;
      throw new ProglogError("record-too-large", detail, { fields: { bytesMax: appendBytesMax } });
    }
    const count = countRecords(records, recordBytesMax + framingBytesMax, request.hasDetails);
    if (count === 0) throw invalid("An append needs at least one record.");
    if (expectedOffset !== undefined && !isOffset(expectedOffset)) {
      throw invalid("expectedOffset must be an integer from 0 to 2^53-1.");
    }
    if (timeoutMs !== undefined && !(timeoutMs > 0)) throw invalid("timeoutMs must be above 0.");
    if (cursor !== undefined) checkMove(cursor);
    if (ifUnchanged !== undefined) checkConditions(ifUnchanged);
    if (!isOffset(request.producer?.since ?? 0)) {
      throw invalid("since must be an integer from 0 to 2^53-1.");
    }
    checkConcern(request);
    return count;
  }

  #timeoutMs({ timeoutMs = this.#options.requestTimeoutMs }: AppendRequest): number {
    return Math.min(timeoutMs, timeoutMsMax);
  }

  async #produceElsewhere(
    request: AppendRequest,
    { relay = false, signal }: ProduceOptions,
  ): Promise<AppendAnswer> {
    const leader = leaderHint(this.#replica);
    if (leader === undefined) throw noLeaderError(this.#replica);
    const mayRelay = relay || this.#options.forwardsWrites;
    if (!mayRelay || request.forwarded === true || request.hasDetails === true)
      throw notLeaderError(leader);
    const timeoutMs = this.#timeoutMs(request);
    return this.#peers.produce(leader, { ...request, timeoutMs, forwarded: true }, signal);
  }

  async outcome(
    producer: ProducerSequence,
    options: { readonly forwarded?: boolean } = {},
  ): Promise<AppendOutcome> {
    const log = this.#log;
    await this.#find({});
    const known = knownOutcome(this.#replica, producer, log);
    if (known !== undefined) return known;
    if (this.#replica.isLeader) {
      const { requestTimeoutMs: timeoutMs } = this.#options;
      return decidedOutcome(this.#replica, producer, { timeoutMs, log });
    }
    const leader = leaderHint(this.#replica);
    if (leader === undefined || options.forwarded === true) throw noLeaderError(this.#replica);
    const request = { log, logName: this.#meantName, producer };
    return this.#peers.call(leader.rpcAddr, "outcome", request, { isForwarded: true });
  }

  async read(
    offset: number,
    options: ReadOptions & { readonly waitMs?: number } = {},
  ): Promise<LogRecord> {
    if (!isOffset(offset)) throw invalid("An offset must be an integer from 0 to 2^53-1.");
    const { waitMs, signal, span } = options;
    await this.#find(options);
    if (waitMs !== undefined && waitMs > 0) await this.#waitForOffset(offset, waitMs, signal);
    if (offset >= this.#end && options.consistency !== "local") {
      await this.confirm(signal, span);
    }
    if (offset >= this.#end) throw outOfRange(offset, this.#end);
    this.#checkStart(offset);
    const reading = span?.start("read");
    const [batch] = await this.#readBatches(offset, 1);
    reading?.end();
    if (batch === undefined) throw outOfRange(offset, this.#end);
    const records = batch.records.subarray(0, nextRecordPosition(batch.records, 0));
    const work = batchWork({ count: 1, records });
    if (work > quickWorkMax) await this.#replica.keys.readTurns.take(work);
    return { offset, timestampMs: batch.timestampMs, ...decodeRecord(records, 0) };
  }

  get #end(): number {
    return this.#records.endOffset;
  }

  /** True if the log was deleted, or isn't here yet. */
  get #isGone(): boolean {
    return !this.#replica.logs.has(this.#log) || this.#isOther;
  }

  /** True if the caller has the number from another cluster, in which it meant another log. */
  get #isOther(): boolean {
    return this.#meantName !== undefined && this.#meantName !== (this.#name ?? this.#meantName);
  }

  #checkStart(offset: number): void {
    const { startOffset } = this.#records;
    if (offset < startOffset) throw offsetTrimmed(offset, startOffset);
  }

  async #waitForOffset(
    offset: number,
    waitMs: number,
    signal: AbortSignal | undefined,
  ): Promise<void> {
    if (offset < this.#end) return;
    // Thousands of reads may wait for offsets that are far away, so a new entry must cost each of
    // them only a comparison.
    const subscribe = (listener: () => void): (() => void) =>
      this.#replica.onApplied(() => {
        if (this.#isGone || offset < this.#end) listener();
      }, this.#log);
    await waitForCall(this.#clock, subscribe, { timeoutMs: waitMs, signal });
  }

  async #waitForRecords(limits: Parameters<typeof waitForCall>[2]): ReturnType<typeof waitForCall> {
    const subscribe = (listener: () => void): (() => void) =>
      this.#replica.onApplied(listener, this.#log);
    return waitForCall(this.#clock, subscribe, limits);
  }

  /** Waits until this node has everything that was acknowledged before the call. */
  async confirm(signal?: AbortSignal, span?: Span): Promise<void> {
    const confirming = span?.start("confirmed");
    if (signal?.aborted !== true) {
      const timeoutMs = this.#options.requestTimeoutMs;
      const end = await waitFor(this.#clock, this.#replica.confirm(), { timeoutMs, signal });
      if (end === "done") {
        confirming?.end();
        return;
      }
    }
    confirming?.end("cannot-confirm");
    throw new ProglogError(
      "cannot-confirm",
      "The leader didn't confirm the end of the log in time.",
    );
  }

  async #readBatches(offset: number, bytesMax: number): Promise<RecordBatch[]> {
    try {
      return await this.#records.read(offset, bytesMax);
    } catch (error) {
      // The log may have been deleted during the read.
      this.#refuseUnknown();
      // The damage may be in later records. So read only the first batch: if it is intact, it is
      // served, and the damage isn't reported yet.
      if (error instanceof DamageError && bytesMax > 1) return this.#readBatches(offset, 1);
      throw this.#reported(error, `The data at offset ${String(offset)}`);
    }
  }

  /** Reports damage, and returns the error for the caller. */
  #reported(error: unknown, what: string): unknown {
    if (!(error instanceof DamageError)) return error;
    this.#onDamage(error);
    const detail = `${what} is damaged on this node. Ask another node.`;
    return new ProglogError("data-damaged", detail, { cause: error });
  }

  /** Like `#readBatches`, but undefined if the records have been trimmed in the meantime. */
  async #readUnlessTrimmed(offset: number, bytesMax: number): Promise<RecordBatch[] | undefined> {
    try {
      return await this.#readBatches(offset, bytesMax);
    } catch (error) {
      if (isTrimmedError(error)) return undefined;
      throw error;
    }
  }

  /**
   * Where a read starts again if a trim happened before the read returned its first record.
   *
   * @throws ProglogError `offset-trimmed` if the request named an offset that is gone.
   */
  #startAgain(from: RangeStart, offset: number): number {
    if (from.kind === "offset") this.#checkStart(offset);
    return this.#records.startOffset;
  }

  async list(request: ListRequest): Promise<ListPage> {
    if (request.match !== undefined) return this.#listMatching(request);
    const { signal, span } = request;
    await this.#find(request);
    const isConfirmed = request.consistency !== "local";
    let hasConfirmed = false;
    if (isConfirmed && isFromEnd(request.from)) {
      await this.confirm(signal, span);
      hasConfirmed = true;
    }
    let next = await this.#startOf(request.from);
    // Records may have been trimmed since.
    if (next < this.#records.startOffset) next = this.#startAgain(request.from, next);
    const page = new PageFill(request);
    for (;;) {
      signal?.throwIfAborted();
      if (next >= this.#end && isConfirmed && !hasConfirmed) {
        await this.confirm(signal, span);
        hasConfirmed = true;
      }
      if (next >= this.#end || page.isFull) break;
      const readBytes = Math.min(page.bytesLeft, streamReadBytes);
      const batches = await this.#readUnlessTrimmed(next, readBytes);
      if (batches === undefined) {
        // The request for the next page reports that records were trimmed.
        if (page.records.length > 0) break;
        next = this.#startAgain(request.from, next);
        continue;
      }
      await this.#replica.keys.readTurns.run(page.add(batches));
      next = page.next ?? next;
    }
    return this.#page(page.records, next);
  }

  async #listMatching(request: ListRequest): Promise<ListPage> {
    const page = new PageFill(request);
    for await (const batch of this.stream({ ...request, follow: false })) {
      await this.#replica.keys.readTurns.run(page.add([batch]));
      if (page.isFull) break;
    }
    return this.#page(page.records, page.next ?? (await this.#startOf(request.from)));
  }

  #page(records: readonly LogRecord[], next: number): ListPage {
    const { startOffset, endOffset } = this.#records;
    return { records, next, startOffset, endOffset };
  }

  async *stream(request: StreamRequest): AsyncGenerator<RecordBatch, void, undefined> {
    const { follow, signal, match } = request;
    await this.#find(request);
    if (match !== undefined && !keepsKeys(this.#replica, this.#log)) {
      // This node may not have applied the setting yet.
      if (request.consistency !== "local") await this.confirm(signal);
      requireKeys(this.#replica, this.#log);
    }
    const read = match === undefined ? undefined : this.#matchReader(match);
    const ending = this.#endOf(request);
    let endOffset = Infinity;
    const untilEndKnown = async (): Promise<void> => {
      try {
        endOffset = await ending;
      } catch (error) {
        if (signal?.aborted !== true) throw error;
      }
    };
    // If the start doesn't depend on the end, records are served at once, even if nobody can
    // confirm the end.
    if (startsFromEnd(request)) await untilEndKnown();
    else untilEndKnown().catch(() => undefined);
    let offset = await this.#startOf(request.from);
    if (offset < this.#records.startOffset) offset = this.#startAgain(request.from, offset);
    if (match !== undefined) offset = await this.#skipOlder(match, offset, endOffset);
    let hasBegun = false;
    const progress = new Progress(this.#clock);
    const isOver = (): boolean => offset >= endOffset || signal?.aborted === true;
    while (!isOver()) {
      if (offset >= this.#end) {
        if (follow) yield* this.#waitAtEnd(offset, progress, signal);
        else await untilEndKnown();
        continue;
      }
      const batches =
        read === undefined
          ? await this.#readUnlessTrimmed(offset, streamReadBytes)
          : await read.next(offset, streamReadBytes);
      if (batches === undefined) {
        if (hasBegun || request.from.kind === "latest") this.#checkStart(offset);
        offset = this.#startAgain(request.from, offset);
        continue;
      }
      for (const batch of batches) {
        if (isOver()) return;
        hasBegun = true;
        offset = endOffsetOf(batch);
        if (batch.count === 0 && progress.putsOff(offset)) continue;
        yield batch;
        progress.report(offset);
      }
    }
    const isAborted = follow && signal?.aborted === true;
    if (match !== undefined && !progress.isAt(offset) && !isAborted) yield progressTo(offset);
  }

  /**
   * Waits for new records. If progress was put off, this reports it once it's due. A reader that
   * doesn't know how far it has got would fail after a trim of records that it has passed.
   */
  async *#waitAtEnd(
    offset: number,
    progress: Progress,
    signal: AbortSignal | undefined,
  ): AsyncGenerator<RecordBatch, void, undefined> {
    const limits = progress.isOwed ? { timeoutMs: progress.leftMs, signal } : { signal };
    if ((await this.#waitForRecords(limits)) !== "timeout") return;
    yield progressTo(offset);
    progress.report(offset);
  }

  /** With `last`, moves the start of a read to the newest records of the key. */
  async #skipOlder(match: KeyMatch, from: number, end: number): Promise<number> {
    if (!("key" in match) || match.last === undefined) return from;
    const parts = { index: await this.#openIndex(), turns: this.#replica.keys.readTurns };
    const range = { from, to: Math.min(end, this.#end) };
    return startOfNewest(parts, { ...match, last: match.last }, range).catch((error: unknown) => {
      throw this.#reported(error, "The log");
    });
  }

  #matchReader(match: KeyMatch): MatchReader {
    return new MatchReader({
      match,
      index: async () => this.#openIndex(),
      turns: this.#replica.keys.readTurns,
      read: async (offset, bytesMax) => this.#readUnlessTrimmed(offset, bytesMax),
    });
  }

  async #openIndex(): Promise<KeyIndex> {
    try {
      return await this.#replica.keys.open(this.#log);
    } catch (error) {
      // When the index is opened, it's compared with the log, whose records may be damaged.
      throw this.#reported(error, "The log");
    }
  }

  /**
   * Where a stream ends: never if it follows the log, otherwise after every record that was
   * acknowledged before the request. A local read ends where this node's log does.
   */
  async #endOf(request: StreamRequest): Promise<number> {
    const { follow, consistency, signal } = request;
    const isConfirmed = consistency !== "local" && (!follow || startsFromEnd(request));
    if (isConfirmed) await this.confirm(signal);
    return follow ? Infinity : this.#end;
  }

  async #startOf(from: RangeStart): Promise<number> {
    const commitLog = this.#records;
    switch (from.kind) {
      case "offset":
        if (!isOffset(from.offset)) throw invalid("An offset must be an integer from 0 to 2^53-1.");
        return from.offset;
      case "earliest":
        return commitLog.startOffset;
      case "latest":
        return commitLog.endOffset;
      case "before-end":
        return Math.max(commitLog.startOffset, commitLog.endOffset - from.count);
      case "timestamp": {
        const offset = await commitLog.offsetAt(from.timestampMs).catch((error: unknown) => {
          throw this.#reported(error, "The data around that time");
        });
        return Math.max(offset, commitLog.startOffset);
      }
    }
  }

  bounds(): { readonly startOffset: number; readonly endOffset: number } {
    if (this.#isGone) return { startOffset: 0, endOffset: 0 };
    const { startOffset, endOffset } = this.#records;
    return { startOffset, endOffset };
  }

  position(): { readonly nodeName: string; readonly term: number; readonly endOffset: number } {
    const endOffset = this.#isGone ? 0 : this.#end;
    return { nodeName: this.#nodeName, term: this.#replica.term, endOffset };
  }
}

/** True if the first record of a read depends on where the log ends. */
function startsFromEnd({ from, match }: StreamRequest): boolean {
  return isFromEnd(from) || (match !== undefined && "last" in match);
}

/** Says when a stream without matching records should report its progress. */
class Progress {
  readonly #clock: Clock;
  #reportedMs: number;
  #offset: number | undefined;
  /** True if the stream is further than it has reported. */
  isOwed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#reportedMs = clock.now();
  }

  /** Time until the next report is due. */
  get leftMs(): number {
    return Math.max(0, this.#reportedMs + progressMs - this.#clock.now());
  }

  /** True if it's too early to report this offset. */
  putsOff(offset: number): boolean {
    this.isOwed = !this.isAt(offset);
    return this.leftMs > 0;
  }

  report(offset: number): void {
    this.isOwed = false;
    this.#reportedMs = this.#clock.now();
    this.#offset = offset;
  }

  isAt(offset: number): boolean {
    return this.#offset === offset;
  }
}

/** True if the start depends on where the log ends. */
function isFromEnd(from: RangeStart): boolean {
  return from.kind === "latest" || from.kind === "before-end" || from.kind === "timestamp";
}

/** Refuses values that don't fit an entry and would crash the leader. @throws ProglogError */
function checkMove({ from, to, epoch = 0 }: CursorMove): void {
  const isEpoch = Number.isInteger(epoch) && epoch >= 0 && epoch < 2 ** 32;
  if (isOffset(from) && isOffset(to) && from <= to && isEpoch) return;
  throw invalid("A cursor moves from an offset to one that isn't below it, with a valid epoch.");
}

function isOffset(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}

function invalid(detail: string): ProglogError {
  return new ProglogError("invalid-request", detail);
}

function outOfRange(offset: number, endOffset: number): ProglogError {
  const end = `the log ends before offset ${String(endOffset)}`;
  const detail = `There is no record at offset ${String(offset)}: ${end}.`;
  return new ProglogError("offset-out-of-range", detail, { fields: { endOffset } });
}
