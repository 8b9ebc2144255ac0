/**
 * The consumer loop of both clients and of gateways. It reads a range of the log in order, in
 * batches, from any server.
 *
 * If a stream breaks, a new stream starts at the next offset, maybe at another server. If a stream
 * is silent, the reader looks for a server that has the next record (find-record.ts).
 *
 * With `follow`, it retries for as long as it takes, and throws only errors that a retry can't fix.
 * Otherwise it has a timeout, and stops when a server has confirmed that there are no more records.
 *
 * Removed records come as holes, or as stubs. With `match`, servers send only the records that
 * match. A batch without records then says that there are no matches before its offset.
 *
 * Invariants: the batches cover the range exactly, without a gap or a repeat. Nothing from a new
 * stream is yielded before the reader has checked that the log is still the same (bookmark.ts).
 */
import { linkedAbort } from "../../../common/abort.ts";
import { resumed } from "../../../common/api/keys/keys.ts";
import { setRoutineTimer, sleep } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { backoffMs } from "../../../common/random.ts";
import { silent, trimmedTo } from "../support/errors.ts";
import { overdueMs } from "../servers/liveness-probe.ts";
import type { Range } from "./range.ts";
import { startMaxOf } from "../options/read-options.ts";
import type { Consistency } from "../options/read-options.ts";
import { unseenError } from "./bookmark.ts";
import type { ReadFingerprint } from "./bookmark.ts";
import { isThereAfter, RecordFinder } from "./find-record.ts";
import type { Batch, ReadSource, ReadStream } from "./read-source.ts";
import { Resumption } from "./resumption.ts";

/** The rules of a reader that reads for others, as a gateway does. */
export interface RelayRules {
  /** After this time without data, the reader looks for a server that has more. */
  readonly quietMs?: number | undefined;
  /**
   * Called when a stream has failed. It throws to end the reader.
   *
   * @param failure `isFirst` is true if no stream has failed since the last batch.
   */
  readonly onFailure: (
    error: ProglogError,
    failure: { readonly openedMs: number; readonly isFirst: boolean; readonly hasUntried: boolean },
  ) => void;
}

const backoff = { baseMs: 25, maxMs: 1000 };
/** After this time without data, other servers are asked whether they have more. */
const quietMsDefault = 3000;
/** A load balancer may give a new stream to a node that hangs, so its first checks come sooner. */
const earlyChecks = { count: 3, afterMs: 1000 };
/** The reader gives up after this many faults without a batch in between. */
const faultsMax = 10;
/** A stream stays at a standby for at least this long, because the others may still be failing. */
const standbyStayMs = 5000;

/** One stream, and where it comes from. */
interface Visit<B> {
  readonly address: string;
  readonly stream: ReadStream<B>;
  readonly consistency: Consistency;
  readonly openedMs: number;
  longestWaitMs: number;
}

export class RangeReader<B extends Batch> {
  readonly #source: ReadSource<B>;
  readonly #range: Range;
  readonly #relay: RelayRules | undefined;
  readonly #finder: RecordFinder;
  readonly #resumption: Resumption;
  #next = 0;
  /** Equal to `#next` until the reader has passed an offset. */
  #start = 0;
  /** Where the log ended when the reader began, if the reader has asked. */
  #endAtStart = Infinity;
  /** True once a gap has turned out to be a hole. Later gaps aren't checked. */
  #hasHoles = false;
  /** Since the last batch: all failed streams, the faults among them, and the silent ones. */
  #setbacks = { failures: 0, faults: 0, silences: 0 };
  /** The servers that have failed in this round, and the rounds since the reader last advanced. */
  #failed: string[] = [];
  #rounds = 0;
  /** A server that has the next record, which the last stream failed to deliver. */
  #better: string | undefined;

  constructor(source: ReadSource<B>, range: Range, relay?: RelayRules) {
    this.#source = source;
    this.#range = range;
    this.#relay = relay;
    this.#finder = new RecordFinder(source, range);
    this.#resumption = new Resumption(range);
  }

  /** The offset after the last record that was returned, or where the range starts. */
  get next(): number {
    return this.#next;
  }

  /** Yields the batches. @throws ProglogError that a retry can't fix; the signal's reason. */
  async *batches(): AsyncGenerator<B, void, undefined> {
    const { from, follow, signal, limit } = this.#range;
    const { start, end } = await this.#source.startOf(this.#range);
    this.#next = this.#start = start;
    this.#endAtStart = end;
    this.#resumption.bookmark.begin(start);
    const needsEnd = follow && from === "earliest" && end === Infinity;
    const asking = needsEnd ? linkedAbort(signal) : undefined;
    if (asking !== undefined) this.#learnEnd(asking.signal);
    try {
      for (;;) {
        const visit = await this.#open();
        try {
          if ((yield* this.#read(visit)) === "end") return;
        } catch (error) {
          await this.#recover(visit, error);
        }
      }
    } finally {
      asking?.end();
      limit.stop();
    }
  }

  /**
   * Learns where the log ends, while the first stream is opened. The reader can then tell whether
   * retention has deleted records that were appended after it began.
   */
  #learnEnd(signal: AbortSignal): void {
    this.#source.startOf({ ...this.#range, from: "latest", signal, deadlineMs: Infinity }).then(
      ({ end }) => (this.#endAtStart = end),
      // The stream reports a lasting error too.
      () => undefined,
    );
  }

  async #open(): Promise<Visit<B>> {
    const { servers } = this.#source.parts;
    const { clock, random } = servers;
    const { signal, follow, limit } = this.#range;
    limit.start(this.#next);
    for (let attempt = 1; ; attempt += 1) {
      try {
        signal.throwIfAborted();
        await servers.prepare({ signal, deadlineMs: Infinity }, "anyone");
        break;
      } catch (error) {
        if (signal.aborted || this.#relay !== undefined) throw error;
        limit.failed(ProglogError.from(error));
        await sleep(clock, backoffMs(random, attempt, backoff), signal);
      }
    }
    const open = await this.#source.prepare(this.#range);
    const address = this.#better ?? servers.readTarget(this.#failed);
    this.#better = undefined;
    limit.server = address;
    const match = this.#next === this.#start ? this.#range.match : resumed(this.#range.match);
    const consistency = this.#postponesConfirmation ? "local" : this.#range.consistency;
    // A gateway's callers have fingerprints of their own.
    const read = this.#relay === undefined ? this.#fingerprintsAt(address) : undefined;
    const offset = this.#resumption.open(this.#next, read);
    const stream = open(address, offset, { ...this.#range, match, consistency });
    const visit = { address, stream, consistency, openedMs: clock.now(), longestWaitMs: 0 };
    // A stream that follows the log may be silent for a good reason, unless a record is known.
    if (!follow || this.#setbacks.silences > 0) this.#hedge(visit);
    return visit;
  }

  /**
   * A server that can't confirm the end of the log breaks off its stream. If that loses records,
   * the next stream asks only for those that the server has, and a read confirms the end. But a
   * server without a leader may still have the records of an erased key, or miss a purge.
   */
  get #postponesConfirmation(): boolean {
    const { follow, purgeCount, match = {} } = this.#range;
    if (!this.#source.losesBuffered || follow || this.#setbacks.failures === 0) return false;
    return purgeCount === undefined && !("key" in match && this.#next === this.#start);
  }

  /** Yields the batches of one stream, and cancels it. @returns "more" if another must follow. */
  async *#read(visit: Visit<B>): AsyncGenerator<B, "end" | "more", undefined> {
    const { format } = this.#source;
    const { servers } = this.#source.parts;
    const { follow, match } = this.#range;
    try {
      for (let batch; (batch = await this.#take(visit)) !== undefined;) {
        const end = format.endOf(batch);
        const unseen = this.#resumption.unseenIn({ from: batch.offset, to: end });
        if (this.#resumption.isInDoubt && end > this.#next)
          await this.#resumption.check(this.#fingerprintsAt(visit.address));
        if (unseen !== undefined)
          throw await unseenError(unseen, this.#fingerprintsAt(visit.address));
        if (batch.offset > this.#next && match === undefined)
          yield this.#accept(await this.#holeBefore(batch, visit), visit);
        if (batch.offset >= this.#next) yield this.#accept(batch, visit);
        else if (end > this.#next) yield this.#accept(format.from(batch, this.#next), visit);
        else if (match !== undefined) this.#noteLife(visit);
        const isSettled = follow && servers.clock.now() - visit.openedMs >= standbyStayMs;
        if (isSettled && servers.shouldLeave(visit.address)) return "more";
      }
      if (follow) throw failure("unavailable", "The node ended the stream.");
      return (await this.#isAtEnd(visit)) ? "end" : "more";
    } finally {
      visit.stream.cancel();
      if (!follow && visit.longestWaitMs > 0)
        servers.health.of(visit.address).noteRead(visit.longestWaitMs, servers.clock.now());
    }
  }

  /** Moves past a batch. Call this before the program gets it, because it may change the bytes. */
  #accept(batch: B, visit: Visit<B>): B {
    const { format } = this.#source;
    const { bookmark } = this.#resumption;
    const { follow, match } = this.#range;
    const end = format.endOf(batch);
    this.#noteLife(visit);
    if (end > this.#next && this.#failed.length > 0) {
      this.#failed = [];
      this.#rounds = 0;
    }
    this.#next = end;
    const last = format.lastFingerprintOf(batch);
    if (last !== undefined) bookmark.note(last);
    else if (follow && match !== undefined && bookmark.isFarFrom(end))
      bookmark.fetch(end, this.#fingerprintsAt(visit.address));
    return batch;
  }

  #noteLife({ address }: Visit<B>): void {
    if (this.#setbacks.failures > 0) this.#setbacks = { failures: 0, faults: 0, silences: 0 };
    this.#finder.reset();
    this.#source.parts.servers.succeeded(address);
    this.#range.limit.stop();
  }

  /** @throws ProglogError `internal` unless the records in front of the batch are removed. */
  async #holeBefore({ offset }: B, { address }: Visit<B>): Promise<B> {
    const { holeOf } = this.#source.format;
    if (holeOf !== undefined && (this.#hasHoles ||= await this.#isNextRemoved(address)))
      return holeOf(this.#next, offset);
    const missing = `the records from ${this.#next} to ${offset - 1}`;
    throw failure("internal", `The server left out ${missing}.`);
  }

  /** @throws ProglogError if the server can't tell. */
  async #isNextRemoved(address: string): Promise<boolean> {
    try {
      return (await this.#fingerprintsAt(address)(this.#next)).isRemoved === true;
    } catch (error) {
      if (isThereAfter(error) === undefined) throw error;
      return false;
    }
  }

  /** Called when a stream without `follow` has ended. @throws ProglogError */
  async #isAtEnd({ address, consistency }: Visit<B>): Promise<boolean> {
    const { signal } = this.#range;
    await this.#resumption.tryCheck(this.#fingerprintsAt(address));
    signal.throwIfAborted();
    if (consistency === this.#range.consistency) return true;
    try {
      await this.#source.fingerprintAt(address, this.#next, { timeoutMs: this.#quietMs, signal });
      return false;
    } catch (error) {
      if (isThereAfter(error) === false) return true;
      throw error;
    }
  }

  /** Returns the next batch of a stream, or undefined at its end. */
  async #take(visit: Visit<B>): Promise<B | undefined> {
    const { address, stream } = visit;
    const { signal, limit } = this.#range;
    const { clock } = this.#source.parts.servers;
    const askedMs = clock.now();
    for (let nth = 0; !stream.hasNext; nth += 1) {
      limit.start(this.#next);
      const isEarly = nth < earlyChecks.count && this.#canHedge(visit);
      await this.#wait(stream, isEarly ? earlyChecks.afterMs : this.#quietMs);
      if (stream.hasNext) break;
      if (stream.hasAdvanced()) {
        limit.stop();
        continue;
      }
      if (this.#takesSilenceForFailure) throw silent(address);
      const better = await this.#findBetter(visit);
      if (better === undefined) continue;
      if (better === address && (this.#hedge(visit) || isEarly)) continue;
      this.#better = better;
      this.#setbacks.silences += 1;
      throw failure(
        "unavailable",
        `The node at ${address} doesn't have records that ${better} has.`,
      );
    }
    visit.longestWaitMs = Math.max(visit.longestWaitMs, clock.now() - askedMs);
    signal.throwIfAborted();
    return stream.take();
  }

  /** Without pings, a server that hangs before it confirms the end would never be left. */
  get #takesSilenceForFailure(): boolean {
    return !this.#range.follow && !this.#source.parts.servers.isPinged;
  }

  /**
   * How long a stream may be silent. On a slow connection, a large batch takes a long time from any
   * server. So each server gets more time than the one before.
   */
  get #quietMs(): number {
    const { failures, silences } = this.#setbacks;
    const quietMs = this.#relay?.quietMs ?? quietMsDefault;
    if (!this.#takesSilenceForFailure) return doubled(quietMs, silences);
    // The timeout must leave time for other servers. But a busy server needs most of a short
    // timeout, and each abandoned stream adds to its load.
    const { timeoutMs = Infinity } = this.#range.limit;
    const shareMs = Math.max(timeoutMs / 4, Math.min(overdueMs, timeoutMs * 0.75));
    return doubled(Math.min(quietMs, shareMs), failures);
  }

  /** Waits for the next batch, but at most `waitMs`. */
  async #wait(stream: ReadStream<B>, waitMs: number): Promise<void> {
    const { signal } = this.#range;
    signal.throwIfAborted();
    await new Promise<void>((resolve) => {
      const end = (): void => {
        timer.cancel();
        stop();
        signal.removeEventListener("abort", end);
        resolve();
      };
      const timer = setRoutineTimer(this.#source.parts.servers.clock, waitMs, end);
      signal.addEventListener("abort", end, { once: true });
      const stop = stream.onNext(end);
    });
    signal.throwIfAborted();
  }

  /**
   * Looks for a server that has the missing record. Stops if the record starts to arrive meanwhile,
   * because the other servers may hang.
   */
  async #findBetter({ address, stream }: Visit<B>): Promise<string | undefined> {
    const { signal } = this.#range;
    const search = linkedAbort(signal);
    const stop = stream.onNext(() => search.end());
    try {
      const better = await this.#finder.betterThan(address, this.#next, search.signal);
      if (better === undefined)
        await this.#resumption.tryCheck(this.#fingerprintsAt(address, search.signal));
      return search.signal.aborted ? undefined : better;
    } catch (error) {
      signal.throwIfAborted();
      if (!search.signal.aborted) throw error;
      return undefined;
    } finally {
      stop();
      search.end();
    }
  }

  #canHedge({ address, stream }: Visit<B>): boolean {
    return stream.canHedge === true && this.#source.parts.servers.liveness.isBalanced(address);
  }

  /** Lets a new stream at a load balancer get copies. @returns False if it isn't one. */
  #hedge(visit: Visit<B>): boolean {
    if (!this.#canHedge(visit)) return false;
    visit.stream.hedge?.((copy) => this.#source.parts.servers.liveness.hedge(visit.address, copy));
    return true;
  }

  #fingerprintsAt(address: string, signal = this.#range.signal): ReadFingerprint {
    // A large record on a slow connection needs more time with each try.
    const timeoutMs = doubled(quietMsDefault, this.#rounds);
    const limits = { timeoutMs, signal, traceparent: this.#range.traceparent };
    return async (offset) => this.#source.fingerprintAt(address, offset, limits);
  }

  /** Prepares for the next stream. @throws an error that another stream can't fix. */
  async #recover({ address, openedMs }: Visit<B>, error: unknown): Promise<void> {
    const { servers } = this.#source.parts;
    const { clock, random } = servers;
    const { signal, limit } = this.#range;
    signal.throwIfAborted();
    if (!(error instanceof ProglogError)) throw error;
    limit.failed(error);
    if (this.#skipsTrimmed(trimmedTo(error))) return;
    const { isFault, retryAfterMs = 0 } = await this.#source.classify(error, this.#range);
    if (isFault && (this.#setbacks.faults += 1) >= faultsMax) throw error;
    const isFirst = (this.#setbacks.failures += 1) === 1;
    if (this.#better !== undefined) servers.leave(address, this.#better, error);
    else servers.failed(address, error);
    this.#failed.push(address);
    const hasUntried = servers.hasUntried(this.#failed);
    this.#relay?.onFailure(error, { openedMs, isFirst, hasUntried });
    if (hasUntried) return;
    this.#failed = [address];
    this.#rounds += 1;
    if (this.#better === undefined)
      await sleep(clock, retryAfterMs + backoffMs(random, this.#rounds, backoff), signal);
  }

  /** True if the reader can continue although the log now starts at this offset. */
  #skipsTrimmed(startOffset: number): boolean {
    if (this.#resumption.survivesTrim(startOffset, { next: this.#next })) return true;
    // Once the reader has passed an offset, skipping records would leave a gap.
    if (this.#next > this.#start || startOffset <= this.#next) return false;
    if (startOffset > startMaxOf(this.#range, this.#endAtStart)) return false;
    this.#next = this.#start = startOffset;
    return true;
  }
}

function doubled(ms: number, times: number): number {
  return ms * 2 ** Math.min(times, 5);
}

function failure(code: "unavailable" | "internal", detail: string): ProglogError {
  return new ProglogError(code, detail, { outcome: null });
}
