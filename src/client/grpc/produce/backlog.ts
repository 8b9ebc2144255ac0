/**
 * Holds the calls of `produce` that haven't been sent yet.
 *
 * A call that isn't in a batch yet is in the buffer, or waits for room in it.
 *
 * Invariants: calls keep the order of their calls. The calls in the buffer, and those in batches
 * without an answer, count towards the `SharedBuffer`. At most `waitingMax` calls of all its
 * producers wait for room.
 */
import type { Clock } from "../../../common/clock.js";
import { ProglogError } from "../../../common/errors.js";
import { checkEncodable } from "../../../common/record.js";
import { endsWith } from "../../core/appends/shared-copies.js";
import { SharedBuffer } from "../../core/shared-buffer.js";
import { joinMove } from "../../core/cursors/joined-moves.js";
import { EncodedRecords } from "./encoded-records.js";
import type { ProduceCall } from "./produce-call.js";

/** Maximum number of calls that wait for room. */
const waitingMax = 65_536;
/**
 * Once this many calls are unanswered, the buffer reports that it's full, although it still
 * accepts more. A call needs much more memory than a small record. This many small records
 * fill two batches: one that is under way, and the next. More would only cost garbage collection.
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
  /** Called when a call that has waited enters the buffer. */
  readonly onAdmit?: () => void;
}

interface BatchLimits {
  readonly batchBytesMax: number;
  readonly batchRecordsMax: number;
}

export class Backlog {
  readonly #limits: BacklogLimits;
  readonly #buffer: SharedBuffer;
  readonly #defer: Clock["defer"];
  readonly #onAdmit: BacklogParts["onAdmit"];
  readonly #encoded = new EncodedRecords();
  /** The calls in the buffer, in order, from `#next` on. Calls that have left are skipped. */
  #queue: ProduceCall[] = [];
  #next = 0;
  #queuedCount = 0;
  readonly #waiting = new Set<ProduceCall>();
  /** The first waiting call, once it has been looked up, and an iterator over the later ones. */
  #waitingFirst: ProduceCall | undefined;
  #waitingOrder: Iterator<ProduceCall, undefined> | undefined;
  readonly #onRoom = new Set<() => void>();
  #isWaking = false;
  #isClosed = false;
  /** Number and size of the calls in the buffer and in batches without an answer. */
  #count = 0;
  #bytes = 0;
  /** The size of the largest call so far. */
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

  /** A held call leaves the reserve alone, because the append that it waits for may need it. */
  #hasRoomFor({ bytes, isHeld }: ProduceCall): boolean {
    return isHeld ? this.#buffer.fits(bytes) : this.#buffer.hasRoom(bytes, { own: this.#bytes });
  }

  /** Adds a call. @throws ProglogError `record-too-large`, `overloaded`, `invalid-request` */
  add(call: ProduceCall): void {
    const { bufferedBytesMax, whenFull } = this.#limits;
    if (call.bytes > bufferedBytesMax) {
      const detail = `The append has ${String(call.bytes)} bytes, more than the buffer holds.`;
      throw new ProglogError("record-too-large", detail, {
        fields: { bytesMax: bufferedBytesMax },
      });
    }
    this.#bytesLargest = Math.max(this.#bytesLargest, call.bytes);
    if (this.#waiting.size === 0 && this.#hasRoomFor(call)) {
      this.#admit(call);
      return;
    }
    if (whenFull === "reject" || this.#buffer.waitingCount >= waitingMax) {
      const detail = "The client's buffer is full: records come faster than they are acknowledged.";
      throw new ProglogError("overloaded", detail);
    }
    // The call is encoded later, when it's too late to throw an error. So check it now.
    for (const content of call.contents) checkEncodable(content);
    this.#waiting.add(call);
    this.#buffer.waitingCount += 1;
    this.#buffer.joinLine(this.#turn);
  }

  #admit(call: ProduceCall): void {
    this.#encoded.encode(call, call.contents);
    call.forgetContents();
    call.isQueued = true;
    this.#queue.push(call);
    this.#queuedCount += 1;
    this.#count += 1;
    this.#bytes += call.bytes;
    this.#buffer.take(call.bytes);
  }

  /** Removes a call that was settled before it was in a batch. */
  remove(call: ProduceCall): void {
    if (call.isQueued) {
      this.#leave(call);
      this.#tidy();
      this.release([call]);
    } else {
      const wasFirst = this.#firstWaiting() === call;
      this.#stopWaiting(call);
      if (wasFirst) this.review();
    }
  }

  #leave(call: ProduceCall): void {
    call.isQueued = false;
    this.#queuedCount -= 1;
  }

  /** Frees the space of answered calls, and moves waiting calls into the buffer. */
  release(calls: readonly ProduceCall[]): void {
    if (this.#isClosed) return;
    let bytes = 0;
    for (const call of calls) bytes += call.bytes;
    this.#count -= calls.length;
    this.#bytes -= bytes;
    this.#buffer.giveBack(bytes);
  }

  /** Looks for room again, because a waiting call has left or isn't held any more. */
  review(): void {
    if (this.#waiting.size + this.#onRoom.size > 0) this.#buffer.giveBack(0);
  }

  /** Takes room for one waiting call. If none waits, wakes the callers of `onRoom`. */
  readonly #turn = (): void => {
    const call = this.#firstWaiting();
    if (call === undefined ? this.#onRoom.size > 0 && this.isFull : !this.#hasRoomFor(call)) return;
    this.#buffer.leaveLine(this.#turn);
    if (call === undefined) {
      this.#wakeLater();
      return;
    }
    this.#stopWaiting(call);
    this.#admit(call);
    this.#buffer.joinLine(this.#turn);
    this.#onAdmit?.();
  };

  /** Keeps its iterator, because a new one would have to skip all calls that have left. */
  #firstWaiting(): ProduceCall | undefined {
    if (this.#waiting.size === 0) return undefined;
    this.#waitingOrder ??= this.#waiting.values();
    return (this.#waitingFirst ??= this.#waitingOrder.next().value);
  }

  #stopWaiting(call: ProduceCall): void {
    if (this.#waiting.delete(call)) this.#buffer.waitingCount -= 1;
    if (this.#waitingFirst === call) this.#waitingFirst = undefined;
    if (this.#waiting.size === 0) this.#waitingOrder = undefined;
  }

  /** Lets the next batch leave first. The program then fills the buffer while the nodes work. */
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

  /** Wakes all callers of `onRoom`, and frees the space of the batches that have no answer. */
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

  /** The first call in the buffer. */
  get first(): ProduceCall | undefined {
    while (this.#queue[this.#next]?.isQueued === false) this.#next += 1;
    return this.#queue[this.#next];
  }

  /** All calls that aren't in a batch, in the order of their calls. */
  get all(): readonly ProduceCall[] {
    return [...this.#queued(), ...this.#waiting];
  }

  #queued(): readonly ProduceCall[] {
    return this.#queue.slice(this.#next).filter(({ isQueued }) => isQueued);
  }

  /**
   * True if the calls in the buffer fill a batch, or if one of them must not wait for others.
   */
  fills(limits: BatchLimits): boolean {
    let [bytes, records] = [0, 0];
    for (const call of this.#queued()) {
      bytes += call.bytes;
      records += call.count;
      const isFull = bytes >= limits.batchBytesMax || records >= limits.batchRecordsMax;
      if (call.isAlone || (call.move ?? call.w) !== undefined || isFull) return true;
    }
    return false;
  }

  /** How many of the first calls in the buffer fit into one series; 0 if none of them needs one. */
  seriesCount(limits: BatchLimits): number {
    let count = 0;
    let hasKey = false;
    let bytes = 0;
    let records = 0;
    for (let at = this.#next; ; at += 1) {
      const call = this.#queue[at];
      if (call?.isQueued === false) continue;
      if (call === undefined || call.isHeld || !(call.fitsSeries || call.isPlain)) break;
      bytes += call.bytes;
      records += call.count;
      if (bytes > limits.batchBytesMax || records > limits.batchRecordsMax) break;
      count += 1;
      hasKey ||= call.fitsSeries;
    }
    return hasKey ? count : 0;
  }

  /**
   * Takes the calls for the next batch out of the buffer. Their bytes still count towards the
   * buffer's limit until `release`. Returns no calls if the first call can't be sent yet
   * (`isHeld`).
   */
  take(limits: BatchLimits, countMax = Infinity): ProduceCall[] {
    const taken: ProduceCall[] = [];
    let [bytes, records] = [0, 0];
    for (let call = this.first; call !== undefined; call = this.first) {
      const before = taken.at(-1);
      // If the records of a batch are in several buffers of `EncodedRecords`, they must be copied
      // into one. So a batch that is already half full takes no records from a second buffer.
      const isInOne = before?.buffer === taken[0]?.buffer;
      const isApart =
        isInOne && bytes >= limits.batchBytesMax / 2 && call.buffer !== taken[0]?.buffer;
      bytes += call.bytes;
      records += call.count;
      const isOver = bytes > limits.batchBytesMax || records > limits.batchRecordsMax;
      if (
        before === undefined
          ? call.isHeld
          : isOver || isApart || !join(call, { before, first: taken[0] ?? before })
      )
        break;
      taken.push(call);
      this.#leave(call);
      if (call.isAlone || call.endsBatch || taken.length === countMax) break;
    }
    this.#tidy();
    return taken;
  }

  /** From time to time, forgets the calls that have left the buffer. */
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

  /** Puts back calls from `take`, in front of the others. */
  putBack(calls: readonly ProduceCall[]): void {
    this.#queuedCount += calls.length;
    this.#queue = [...calls, ...this.#queued()];
    for (const call of calls) call.isQueued = true;
    this.#next = 0;
  }
}

/** Lets a call share the batch of the one before it. @returns False if it can't. */
function join(
  call: ProduceCall,
  { before, first }: Record<"before" | "first", ProduceCall>,
): boolean {
  if (call.isAlone || call.w !== first.w) return false;
  const timeoutMs = call.deadlineMs - call.sinceMs;
  if (call.w !== undefined && !endsWith(call, { first, timeoutMs })) return false;
  if (call.move === undefined && before.move === undefined) return !call.isHeld;
  return joinMove({ before: before.move, next: call.move });
}
