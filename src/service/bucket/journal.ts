/**
 * Uploads the committed entries of the Raft log, for one term of a leader.
 *
 * Invariants: one object is under way at a time, so the journal never has a hole at its end. It has
 * only entries that were committed while this node led. Objects that overlap have the same entries.
 * Asserted in `#upload`. Tested in `test/unit/service/bucket/operational-faults.test.ts`: "a
 * directory that was rolled back is noticed, even if it has outrun the journal".
 */
import { assert } from "../../common/assert.ts";
import { sleep } from "../../common/clock.ts";
import type { Timer } from "../../common/clock.ts";
import { decodeEntries } from "../../replica/entry-frame.ts";
import { isForked } from "../../storage/bucket/bucket-state.ts";
import { BucketError } from "../../storage/bucket/bucket.ts";
import type { ByteRange } from "../../storage/bucket/bucket.ts";
import {
  checksumBytes,
  contentsOf,
  journalFrom,
  journalName,
  journalRangeOf,
  withChecksumInSteps,
} from "../../storage/bucket/objects.ts";
import type { JournalRange } from "../../storage/bucket/objects.ts";
import { DamageError } from "../../storage/damage.ts";
import { readHeader } from "../../storage/frame.ts";
import type { NamedObject } from "./bucket-client.ts";
import { change, keepMsOf, pause, stateOf } from "./term.ts";
import type { TermParts } from "./term.ts";
import { readRange } from "./verify-object.ts";

export interface JournalParts extends TermParts {
  readonly intervalMs: number;
  /** Aborts only when the term ends. A stopping node still acknowledges appends for a moment. */
  readonly leading: AbortSignal;
}

const forkText = "The bucket has entries written by a copy of this cluster.";
const readBytes = 1024 * 1024;
/** A leader that is behind puts this many times `journalBytes` into an object. */
const catchUpFactor = 4;
/** With a healthy bucket, `find` finishes within this multiple of `lookMs`. */
const findIntervalsMax = 3;

export class Journal {
  /** The last entry that is uploaded, or covered by a base. */
  index = 0;
  readonly #parts: JournalParts;
  /** The last entry that was applied when the term's work began. */
  readonly #startIndex: number;
  readonly #startMs: number;
  /** The last entry that was applied while this node led. */
  #appliedIndex: number;
  /**
   * Samples for `lagMs`, oldest first. Each has the time when the entry after `index` was applied.
   */
  #waiting: { readonly index: number; readonly atMs: number }[];
  /** `CommitLogs.appendedBytes` when the last upload began. */
  #appendedBytes = 0;
  /** The bytes and objects uploaded since the last `shipped` entry. */
  #unrecorded = { bytes: 0, count: 0 };
  /** Bytes that were uploaded in this term. */
  bytes = 0;
  #isFound = false;
  /**
   * The worst-case lag while the journal's end is unknown: entries may be missing from `sinceMs`
   * on.
   */
  #worstCase: { readonly sinceMs: number; readonly countsFromMs: number } | undefined;
  #stepping: Promise<void> | undefined;
  #wake: (() => void) | undefined;

  constructor(parts: JournalParts) {
    const { replica, clock, signal } = parts;
    this.#parts = parts;
    [this.#startIndex, this.#appliedIndex] = [replica.appliedIndex, replica.appliedIndex];
    this.#startMs = clock.now();
    this.#waiting = [{ index: 0, atMs: this.#startMs }];
    const unsubscribe = replica.onApplied(() => this.#applied());
    parts.leading.addEventListener("abort", unsubscribe);
    signal.addEventListener("abort", () => this.#wake?.());
  }

  /**
   * The age of the oldest entry that isn't uploaded; the worst case if the bucket can't be listed.
   */
  get lagMs(): number {
    const nowMs = this.#parts.clock.now();
    if (this.#worstCase && nowMs >= this.#worstCase.countsFromMs)
      return nowMs - this.#worstCase.sinceMs;
    return nowMs - (this.#waiting[0]?.atMs ?? nowMs);
  }

  /** Computes the lag to report if `find` doesn't succeed soon. @throws DiskError */
  async estimateLag(): Promise<void> {
    const { replica, limits } = this.#parts;
    const { journal, bases = [] } = replica.state.bucket.state ?? {};
    if (journal === undefined) return;
    const sinceMs = await this.timeAfter(Math.max(journal.shippedIndex, bases.at(-1)?.index ?? 0));
    this.#worstCase = { sinceMs, countsFromMs: this.#startMs + findIntervalsMax * limits.lookMs };
  }

  /**
   * The monotonic time of the first change after `index`, capped at the start of this term. If that
   * entry has left the Raft log, the time of the preceding base is used.
   *
   * @throws DiskError
   */
  async timeAfter(index: number): Promise<number> {
    const { replica, clock } = this.#parts;
    let stampMs: number | undefined;
    for (let next = index + 1; stampMs === undefined; next += 1) {
      const read = await replica.journal.read(next, this.#startIndex, 1).catch(noneIfDamaged);
      if (read === "later") return this.#startMs;
      if (read === "gone") {
        const { bases } = stateOf(this.#parts);
        stampMs = bases.findLast((base) => base.index <= index)?.atMs ?? Infinity;
      } else stampMs = stampOf(Buffer.concat(read.buffers)) || undefined;
    }
    return Math.min(this.#startMs, clock.now() - (replica.nowMs() - stampMs));
  }

  #applied(): void {
    const { replica, clock, leading } = this.#parts;
    if (leading.aborted || replica.appliedIndex === this.#appliedIndex) return;
    const [last, atMs] = [this.#waiting.at(-1), clock.now()];
    // The list gets coarser as the lag grows, so that it stays short.
    if (last === undefined || atMs - last.atMs > 50 + this.lagMs / 100) {
      this.#waiting.push({ index: this.#appliedIndex, atMs });
    }
    this.#appliedIndex = replica.appliedIndex;
    if (last === undefined || this.#isFull) this.#wake?.();
  }

  get #isFull(): boolean {
    const { replica, limits } = this.#parts;
    return replica.logs.appendedBytes - this.#appendedBytes >= limits.journalBytes;
  }

  #reach(index: number): void {
    this.index = index;
    this.#parts.replica.journal.uploadedIndex = index;
    const first = this.#waiting.findLastIndex((waiting) => waiting.index <= index);
    this.#waiting = index >= this.#appliedIndex ? [] : this.#waiting.slice(Math.max(0, first));
  }

  /**
   * Finds the end of the journal.
   *
   * @returns The name of an object, if the journal has entries that this cluster lacks.
   */
  async find(signal = this.#parts.signal): Promise<string | undefined> {
    const { access } = this.#parts;
    const { journal, bases } = stateOf(this.#parts);
    const marked = journal?.shippedIndex ?? 0;
    let index = Math.max(marked, bases[0]?.index ?? 0);
    let count = 0;
    let foreign = { name: "", last: 0 };
    let newest: (NamedObject & { readonly last: number }) | undefined;
    const after = journalFrom(marked + 1);
    for await (const object of access.objects("journal/", signal, { after })) {
      const range = journalRangeOf(object.name);
      if (range === undefined) continue;
      if (this.isForeign(object.name, range)) {
        if (range.last > foreign.last) foreign = { name: object.name, last: range.last };
        continue;
      }
      if (range.first <= index + 1) index = Math.max(index, range.last);
      if (range.last > (newest?.last ?? 0)) newest = { ...object, last: range.last };
      count += 1;
    }
    if (journal !== undefined) this.#waiting[0] = { index: 0, atMs: await this.timeAfter(index) };
    this.#worstCase = undefined;
    // After a fork, the side whose journal is further ahead continues its backup.
    if (foreign.last > index) return foreign.name;
    if (newest !== undefined && (await this.#hasDifferentEnd(newest, signal))) return newest.name;
    signal.throwIfAborted();
    this.#unrecorded = { bytes: 0, count };
    this.#reach(index);
    this.#isFound = true;
    return undefined;
  }

  /** True if an object's name shows that another history, or a later leader, wrote it. */
  isForeign(name: string, range: JournalRange): boolean {
    const { replica, notes, term } = this.#parts;
    if (notes.isOfThisTerm(name)) return false;
    const isOther = (replica.termAt(range.last) ?? range.term) !== range.term;
    const isLater = range.term >= term || range.last > this.#startIndex;
    return isOther || isLater || notes.originOf(name) === "foreign";
  }

  /**
   * True if an intact object's last entry differs from this node's entry at that index. Comparing
   * terms isn't enough, because a copied data directory goes through the same terms as its
   * original.
   */
  async #hasDifferentEnd(
    { name, bytes, last }: NamedObject & { readonly last: number },
    signal: AbortSignal,
  ): Promise<boolean> {
    const { replica, notes } = this.#parts;
    const read = await replica.journal.read(last, last, 1).catch(noneIfDamaged);
    if (typeof read === "string" || bytes === 0) {
      // A `forked` entry doesn't say which object was foreign, so it may be this one.
      return stateOf(this.#parts).isForked === true && notes.originOf(name) !== "own";
    }
    const own = Buffer.concat(read.buffers);
    // Compare timestamps, because other parts of a frame depend on the file that it came from.
    const isOwn = (frame: Buffer): boolean => stampOf(frame) === stampOf(own);
    const get = async (range: ByteRange) => readRange({ ...this.#parts, signal }, name, range);
    // An object that can't be read proves nothing, and must not stop the backup.
    try {
      const position = Math.max(0, bytes - checksumBytes - own.length);
      const end = await get({ position, bytes: Math.min(bytes, own.length) });
      if (typeof end === "string" || isOwn(end)) return false;
      const object = await get({ position: 0, bytes });
      if (typeof object === "string") return false;
      return !isOwn(decodeEntries(contentsOf(name, object))?.at(-1)?.data ?? own);
    } catch (error) {
      if (error instanceof DamageError) return false;
      if (error instanceof BucketError && error.fault !== "unavailable") return false;
      throw error;
    }
  }

  /** Starts a journal, unless the cluster has one. */
  async start(): Promise<void> {
    if (stateOf(this.#parts).journal === undefined) await this.#startAgain();
  }

  /** Ends the journal. Call it only while no backup is to be kept. */
  async end(): Promise<void> {
    await this.#stepping;
    await change(this.#parts, { type: "journal", isKept: false });
    this.#parts.access.forget("journal");
  }

  get isKept(): boolean {
    return (
      keepMsOf(this.#parts) > 0 && this.#parts.replica.state.bucket.state?.journal !== undefined
    );
  }

  /** Uploads an object. @throws BucketError, DiskError, ProglogError */
  async step(): Promise<void> {
    const stepping = this.#step();
    // The caller gets the error.
    this.#stepping = stepping.catch(() => undefined);
    return stepping;
  }

  async #step(): Promise<void> {
    const { logger, signal } = this.#parts;
    signal.throwIfAborted();
    if (!this.isKept) return;
    const { startIndex = 0 } = stateOf(this.#parts).journal ?? {};
    if (this.index < startIndex) this.#reach(startIndex);
    if (await this.#upload(signal)) return;
    signal.throwIfAborted();
    logger.warn({ index: this.index }, "backup-gap");
    await this.#startAgain();
  }

  /** Waits until an upload is due. */
  async untilDue(): Promise<void> {
    const { clock, intervalMs, signal } = this.#parts;
    await this.#recordProgress();
    while (!signal.aborted) {
      const isWaiting = this.#waiting.length > 0;
      if (isWaiting && (this.lagMs >= intervalMs || this.#isFull)) return;
      let timer: Timer | undefined;
      await new Promise<void>((wake) => {
        this.#wake = wake;
        if (isWaiting) timer = clock.setTimer(Math.ceil(intervalMs - this.lagMs), wake);
      });
      this.#wake = undefined;
      timer?.cancel();
    }
  }

  async #startAgain(): Promise<void> {
    await change(this.#parts, { type: "journal", isKept: true });
    this.#reach(stateOf(this.#parts).journal?.startIndex ?? 0);
  }

  /** Tells the members how much of their Raft logs the journal no longer needs. */
  async #recordProgress(): Promise<void> {
    const { replica, limits } = this.#parts;
    const { index } = this;
    const { shippedIndex = 0 } = stateOf(this.#parts).journal ?? {};
    const wipeIndex = replica.state.cleaning.wipes.index;
    const isOverLimit =
      this.#unrecorded.bytes >= limits.markBytes || this.#unrecorded.count >= limits.markCount;
    if (!isOverLimit && !(shippedIndex < wipeIndex && wipeIndex <= index)) return;
    await change(this.#parts, { type: "shipped", index });
    this.#unrecorded = { bytes: 0, count: 0 };
  }

  /** The entries that this node has applied as the leader, and that the bucket may lack. */
  get left(): { readonly first: number; readonly last: number } | undefined {
    const { shippedIndex = 0 } = stateOf(this.#parts).journal ?? {};
    const first = Math.max(this.index, shippedIndex) + 1;
    return first > this.#appliedIndex ? undefined : { first, last: this.#appliedIndex };
  }

  /**
   * Uploads the remaining entries at shutdown, even if the node is no longer the leader.
   *
   * @throws BucketError, DiskError; Error if no retry can help.
   */
  async flush(signal: AbortSignal): Promise<void> {
    if (!this.#isFound && isForked(stateOf(this.#parts))) throw new Error(forkText);
    if (!this.#isFound && (await this.find(signal)) !== undefined) {
      // A later leader uploads in order, so it has already uploaded this leader's entries.
      if (this.#parts.leading.aborted) return;
      throw new Error(forkText);
    }
    while (this.left !== undefined) {
      this.index = this.left.first - 1;
      if (!(await this.#upload(signal))) throw new Error("The Raft log no longer has them.");
    }
  }

  /** @returns False if this node's Raft log doesn't have the next entry any more. */
  async #upload(signal: AbortSignal): Promise<boolean> {
    const { replica, access, notes, clock, random, logger, limits } = this.#parts;
    const first = this.index + 1;
    const { appendedBytes } = replica.logs;
    const end = this.#appliedIndex;
    const contents: Buffer[] = [];
    let [last, term, bytes] = [this.index, 0, 0];
    while (last < end && bytes < catchUpFactor * limits.journalBytes) {
      const bytesMax = Math.min(readBytes, limits.journalBytes);
      const read = await replica.journal.read(last + 1, end, bytesMax).catch(noneIfDamaged);
      if (read === "gone" && last < first) return false;
      if (typeof read === "string") break;
      contents.push(...read.buffers);
      [last, term, bytes] = [read.last, read.term, bytes + read.bytes];
      await pause(this.#parts, read.bytes / 8192);
    }
    if (last < first) {
      // The followers have committed the entry before this node's disk has it.
      await sleep(clock, 10, signal);
      return true;
    }
    assert(first <= this.index + 1, "the journal has no hole at its end");
    assert(last <= this.#appliedIndex, "the journal has only entries that this leader has applied");
    const name = notes.marked(
      notes.linked(journalName({ first, last, term }, random), first),
      last,
    );
    const object = await replica.budget.lane("bucket").run(withChecksumInSteps(name, contents));
    await access.put(name, object, signal);
    if (last === end) this.#appendedBytes = appendedBytes;
    this.#unrecorded = { bytes: this.#unrecorded.bytes + bytes, count: this.#unrecorded.count + 1 };
    this.bytes += bytes;
    this.#reach(Math.max(this.index, last));
    logger.debug({ index: last, bytes }, "backup-uploaded");
    return true;
  }
}

/** A frame's timestamp; 0 for a no-op, a configuration, and bytes that aren't a frame. */
function stampOf(frame: Buffer): number {
  return readHeader(frame, 0)?.timestampMs ?? 0;
}

/** A damaged entry stays damaged, so the journal has to start again after it. */
function noneIfDamaged(error: unknown): "gone" {
  if (error instanceof DamageError) return "gone";
  throw error;
}
