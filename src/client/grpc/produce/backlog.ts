/**
 * Holds the calls of `produce` that haven't been sent yet.
 *
 * Here, such a call is called an entry, and an append that carries one or more entries to a node is
 * called a frame. An entry that isn't in a frame yet is in the buffer, or waits for room in it.
 *
 * Invariants: entries keep the order of their calls. The entries in the buffer, and those in frames
 * without an answer, count towards the `SharedBuffer`. At most `waitingMax` entries of all its
 * producers wait for room.
 */
import { seriesCountMax } from "../../../common/api/series.js";
import type { Clock } from "../../../common/clock.js";
import { ProglogError } from "../../../common/errors.js";
import { checkEncodable } from "../../../common/record.js";
import { SharedBuffer } from "../../core/shared-buffer.js";
import { joinMove } from "../../core/cursors/joined-moves.js";
import { EncodedRecords } from "./encoded-records.js";
import type { ProduceCall } from "./produce-call.js";

/** Maximum number of entries that wait for room. */
const waitingMax = 65_536;
/**
 * Once this many entries are unanswered, the buffer reports that it's full, although it still
 * accepts more. An entry needs much more memory than a small record. This many small records
 * fill two frames: one that is under way, and the next. More would only cost garbage collection.
 */
const plentyCount = 4096;

export interface BacklogLimits {
  readonly bufferedBytesMax: number;
  readonly whenFull: "wait" | "reject";
}

export interface BacklogParts {
  /** The buffer of the client. Default: one of `bufferedBytesMax` for this backlog alone. */
  readonly buffer?: SharedBuffer | undefined;
  /** Delays the call that wakes the callers of `onRoom`. */
  readonly defer?: Clock["defer"];
  /** Called when an entry that has waited enters the buffer. */
  readonly onAdmit?: () => void;
}

interface FrameLimits {
  readonly batchBytesMax: number;
  readonly batchRecordsMax: number;
}

export class Backlog {
  readonly #limits: BacklogLimits;
  readonly #buffer: SharedBuffer;
  readonly #defer: Clock["defer"];
  readonly #onAdmit: BacklogParts["onAdmit"];
  readonly #encoded = new EncodedRecords();
  /** The entries in the buffer, in order, from `#next` on. Entries that have left are skipped. */
  #queue: ProduceCall[] = [];
  #next = 0;
  #queuedCount = 0;
  readonly #waiting = new Set<ProduceCall>();
  /** The first waiting entry, once it has been looked up, and an iterator over the later ones. */
  #waitingFirst: ProduceCall | undefined;
  #waitingOrder: Iterator<ProduceCall, undefined> | undefined;
  readonly #onRoom = new Set<() => void>();
  #isWaking = false;
  #isClosed = false;
  /** Number and size of the entries in the buffer and in frames without an answer. */
  #count = 0;
  #bytes = 0;
  /** The size of the largest entry so far. */
  #bytesLargest = 1;

  constructor(limits: BacklogLimits, { buffer, defer, onAdmit }: BacklogParts = {}) {
    this.#limits = limits;
    this.#buffer = buffer ?? new SharedBuffer(limits.bufferedBytesMax);
    this.#defer = defer ?? ((run) => run());
    this.#onAdmit = onAdmit;
  }

  get isEmpty(): boolean {
    return this.#queuedCount === 0;
  }

  /** True if a program should wait before its next call. */
  get isFull(): boolean {
    const hasRoom = this.#buffer.hasRoom(this.#bytesLargest, { own: this.#bytes });
    return this.#waiting.size > 0 || !hasRoom || this.#count >= plentyCount;
  }

  /** A held entry leaves the reserve alone, because the append that it waits for may need it. */
  #hasRoomFor({ bytes, isHeld }: ProduceCall): boolean {
    return isHeld ? this.#buffer.fits(bytes) : this.#buffer.hasRoom(bytes, { own: this.#bytes });
  }

  /** Adds an entry. @throws ProglogError `record-too-large`, `overloaded`, `invalid-request` */
  add(entry: ProduceCall): void {
    const { bufferedBytesMax, whenFull } = this.#limits;
    if (entry.bytes > bufferedBytesMax) {
      const detail = `The append has ${String(entry.bytes)} bytes, more than the buffer holds.`;
      throw new ProglogError("record-too-large", detail, {
        fields: { bytesMax: bufferedBytesMax },
      });
    }
    this.#bytesLargest = Math.max(this.#bytesLargest, entry.bytes);
    if (this.#waiting.size === 0 && this.#hasRoomFor(entry)) {
      this.#admit(entry);
      return;
    }
    if (whenFull === "reject" || this.#buffer.waitingCount >= waitingMax) {
      const detail = "The client's buffer is full: records come faster than they are acknowledged.";
      throw new ProglogError("overloaded", detail);
    }
    // The entry is encoded later, when it's too late to throw an error. So check it now.
    for (const content of entry.contents) checkEncodable(content);
    this.#waiting.add(entry);
    this.#buffer.waitingCount += 1;
    this.#buffer.joinLine(this.#turn);
  }

  #admit(entry: ProduceCall): void {
    this.#encoded.encode(entry, entry.contents);
    entry.forgetContents();
    entry.isQueued = true;
    this.#queue.push(entry);
    this.#queuedCount += 1;
    this.#count += 1;
    this.#bytes += entry.bytes;
    this.#buffer.take(entry.bytes);
  }

  /** Removes an entry that was settled before it was in a frame. */
  remove(entry: ProduceCall): void {
    if (entry.isQueued) {
      this.#leave(entry);
      this.#tidy();
      this.release([entry]);
    } else {
      const wasFirst = this.#firstWaiting() === entry;
      this.#stopWaiting(entry);
      if (wasFirst) this.review();
    }
  }

  #leave(entry: ProduceCall): void {
    entry.isQueued = false;
    this.#queuedCount -= 1;
  }

  /** Frees the space of answered entries, and moves waiting entries into the buffer. */
  release(entries: readonly ProduceCall[]): void {
    if (this.#isClosed) return;
    let bytes = 0;
    for (const entry of entries) bytes += entry.bytes;
    this.#count -= entries.length;
    this.#bytes -= bytes;
    this.#buffer.giveBack(bytes);
  }

  /** Looks for room again, because a waiting entry has left or isn't held any more. */
  review(): void {
    if (this.#waiting.size + this.#onRoom.size > 0) this.#buffer.giveBack(0);
  }

  /** Takes room for one waiting entry. If none waits, wakes the callers of `onRoom`. */
  readonly #turn = (): void => {
    const entry = this.#firstWaiting();
    if (entry === undefined ? this.#onRoom.size > 0 && this.isFull : !this.#hasRoomFor(entry))
      return;
    this.#buffer.leaveLine(this.#turn);
    if (entry === undefined) {
      this.#wakeLater();
      return;
    }
    this.#stopWaiting(entry);
    this.#admit(entry);
    this.#buffer.joinLine(this.#turn);
    this.#onAdmit?.();
  };

  /** Keeps its iterator, because a new one would have to skip all entries that have left. */
  #firstWaiting(): ProduceCall | undefined {
    if (this.#waiting.size === 0) return undefined;
    this.#waitingOrder ??= this.#waiting.values();
    return (this.#waitingFirst ??= this.#waitingOrder.next().value);
  }

  #stopWaiting(entry: ProduceCall): void {
    if (this.#waiting.delete(entry)) this.#buffer.waitingCount -= 1;
    if (this.#waitingFirst === entry) this.#waitingFirst = undefined;
    if (this.#waiting.size === 0) this.#waitingOrder = undefined;
  }

  /** Lets the next frame leave first. The program then fills the buffer while the nodes work. */
  #wakeLater(): void {
    if (this.#onRoom.size === 0 || this.#isWaking) return;
    this.#isWaking = true;
    this.#defer(() => {
      this.#isWaking = false;
      this.#wake();
    });
  }

  #wake(): void {
    const waiting = [...this.#onRoom];
    this.#onRoom.clear();
    for (const wake of waiting) wake();
  }

  /** Wakes all callers of `onRoom`, and frees the space of the frames that have no answer. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#buffer.leaveLine(this.#turn);
    this.#buffer.giveBack(this.#bytes);
    this.#wake();
  }

  /** Calls `wake` once, when there is room. Returns a function that cancels the call. */
  onRoom(wake: () => void): () => void {
    this.#onRoom.add(wake);
    this.#buffer.joinLine(this.#turn);
    return () => this.#onRoom.delete(wake);
  }

  /** The first entry in the buffer. */
  get first(): ProduceCall | undefined {
    while (this.#queue[this.#next]?.isQueued === false) this.#next += 1;
    return this.#queue[this.#next];
  }

  /** All entries that aren't in a frame, in the order of their calls. */
  get all(): readonly ProduceCall[] {
    return [...this.#queued(), ...this.#waiting];
  }

  #queued(): readonly ProduceCall[] {
    return this.#queue.slice(this.#next).filter(({ isQueued }) => isQueued);
  }

  /**
   * True if the entries in the buffer fill a frame, or if one of them must not wait for others.
   */
  fills(limits: FrameLimits): boolean {
    let [bytes, records] = [0, 0];
    for (const entry of this.#queued()) {
      bytes += entry.bytes;
      records += entry.count;
      const isFull = bytes >= limits.batchBytesMax || records >= limits.batchRecordsMax;
      if (entry.isAlone || entry.move !== undefined || isFull) return true;
    }
    return false;
  }

  /** How many of the first entries in the buffer can travel in one series. */
  seriesCount(limits: FrameLimits): number {
    let count = 0;
    let bytes = 0;
    let records = 0;
    for (let at = this.#next; count < seriesCountMax; at += 1) {
      const entry = this.#queue[at];
      if (entry?.isQueued === false) continue;
      if (entry?.fitsSeries !== true) break;
      bytes += entry.bytes;
      records += entry.count;
      if (bytes > limits.batchBytesMax || records > limits.batchRecordsMax) break;
      count += 1;
    }
    return count;
  }

  /**
   * Takes the entries for the next frame out of the buffer. Their bytes still count towards the
   * buffer's limit until `release`. Returns no entries if the first entry can't be sent yet
   * (`isHeld`).
   */
  take(limits: FrameLimits): ProduceCall[] {
    const taken: ProduceCall[] = [];
    let [bytes, records] = [0, 0];
    for (let entry = this.first; entry !== undefined; entry = this.first) {
      const before = taken.at(-1);
      // If the records of a frame are in several buffers of `EncodedRecords`, they must be copied
      // into one. So a frame that is already half full takes no records from a second buffer.
      const isInOne = before?.buffer === taken[0]?.buffer;
      const isApart =
        isInOne && bytes >= limits.batchBytesMax / 2 && entry.buffer !== taken[0]?.buffer;
      bytes += entry.bytes;
      records += entry.count;
      const isOver = bytes > limits.batchBytesMax || records > limits.batchRecordsMax;
      if (before === undefined ? entry.isHeld : isOver || isApart || !join(entry, { before }))
        break;
      taken.push(entry);
      this.#leave(entry);
      if (entry.isAlone) break;
    }
    this.#tidy();
    return taken;
  }

  /** From time to time, forgets the entries that have left the buffer. */
  #tidy(): void {
    if (this.isEmpty) {
      this.#queue = [];
      this.#next = 0;
      this.#encoded.rest();
    } else if (this.#queue.length > 2 * this.#queuedCount + 64) {
      this.#queue = [...this.#queued()];
      this.#next = 0;
    }
  }

  /** Puts back entries from `take`, in front of the others. */
  putBack(entries: readonly ProduceCall[]): void {
    for (const entry of entries) entry.isQueued = true;
    this.#queuedCount += entries.length;
    this.#queue = [...entries, ...this.#queued()];
    this.#next = 0;
  }
}

/** Lets an entry share the frame of the one before it. @returns False if it can't. */
function join(entry: ProduceCall, { before }: { readonly before: ProduceCall }): boolean {
  if (entry.isAlone) return false;
  if (entry.move === undefined && before.move === undefined) return !entry.isHeld;
  return joinMove({ before: before.move, next: entry.move });
}
