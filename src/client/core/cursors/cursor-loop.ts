/**
 * Manages the cursor of one consumer (a "loop" in identifiers). It finds or claims the cursor,
 * yields the records, and releases the claim. cursor-moves.ts decides when the cursor moves, and
 * how far.
 *
 * Invariants: the consumer gets no records while its claim may have expired. Once it knows that its
 * log was replaced, it doesn't move the cursor, because that would skip unread records.
 */
import type {
  CursorDescription,
  CursorMove,
  CursorRequest,
} from "../../../common/api/log-description.js";
import { EventLoopYielder } from "../../../common/callbacks.js";
import type { Timer } from "../../../common/clock.js";
import { ProglogError } from "../../../common/errors.js";
import { errorIn, refusalIn } from "../error-context.js";
import type { Context } from "../error-context.js";
import type { Calls } from "../calls.js";
import { checkFingerprint, isReplaced, restoreMsMin } from "../consumers/bookmark.js";
import type { Fingerprint } from "../consumers/bookmark.js";
import { beforeChange, hasCode, invalid, notApplied, trimmedTo } from "../errors.js";
import type { LogLookup } from "../log-lookup.js";
import type { AfterLoop } from "../options/append-options.js";
import { isTransient } from "../queues/worker-calls.js";
import type { Deadline } from "../retries.js";
import { CursorMoves } from "./cursor-moves.js";
import type { OffsetRange } from "./cursor-moves.js";
import { SharedMoves } from "./shared-moves.js";

export interface CursorParts {
  readonly name: string;
  /** The prefix of the default holder name for a claim. Random hex digits are added to it. */
  readonly reader: string;
  /** The full holder name, if the program has chosen one. */
  readonly holder?: string | undefined;
  readonly leaseMs?: number | undefined;
  /** Returns the offset at which a missing cursor is created. Default: the start of the log. */
  readonly findStart?: ((limits: Deadline) => Promise<number>) | undefined;
  /** Reads a record of the log, with retries. */
  readonly read: (offset: number, limits: Deadline) => Promise<Fingerprint>;
}

export interface CursorLoopOptions {
  readonly exclusive: boolean;
  readonly signal: AbortSignal;
  /** How long to wait while no node can answer. */
  readonly patienceMs: number;
}

/** How long a claim lasts without a renewal, by default. */
const claimMs = 30_000;
/**
 * The longest pause between renewals of a claim. A quarter of the lease is used if that is less.
 */
const renewMsMax = 5000;
/**
 * How long the node may hold a claim request until the cursor is free, and how much longer the
 * client waits for the response.
 */
const [claimWaitMs, answerMs] = [30_000, 5000];
/**
 * The timeout of cursor changes that the program didn't ask for: releasing a claim, and moving past
 * filtered records.
 */
const ownChangeMs = 2000;
/** How a release is retried during an outage. The tries span an hour or more. */
const lateRelease = { pauseMs: 1000, triesMax: 3600 };
/** How long a closing client waits for a release. */
const closingMs = 1000;
/** How often the cursor is moved past records that the filter has left out. */
const skipMs = 1000;

/** Errors which say that another reader has the cursor now, or that the cursor was deleted. */
const losses: ReadonlySet<string> = new Set(["cursor-taken", "cursor-moved", "unknown-cursor"]);

/** The members of `CursorLoop` that a record needs for `epoch`, `commit()` and `after`. */
export type RecordsLoop = Pick<CursorLoop, "epoch" | "commit"> & AfterLoop;

export class CursorLoop {
  readonly context: Context;
  readonly #log: LogLookup;
  readonly #calls: Calls;
  readonly #parts: CursorParts;
  readonly #leaseMs: number;
  /** The fields that identify the cursor in each request. */
  readonly #cursorRef: { readonly log: string; readonly name: string };
  /** The cursor's id. It keeps the consumer from moving a recreated cursor with the same name. */
  #id: number | undefined;
  /** The epoch of the claim; 0 without one. */
  #epoch = 0;
  #holder = "";
  /**
   * The claim is guaranteed until this time: when the last successful renewal was sent, plus the
   * lease duration.
   */
  #heldUntilMs = Infinity;
  readonly #moves: CursorMoves;
  /** The offset after the last record that the program got, or where the consumer started. */
  #nextOffset = 0;
  /**
   * The log's end offset when this consumer created the cursor, or 0 if the cursor isn't new. If
   * retention deletes records before the first read, a new cursor is moved to the log's new start,
   * provided that the start isn't beyond this offset.
   */
  #createdAtEnd = 0;
  /** The offset at which this consumer has placed its new cursor. */
  #createdAt = 0;
  /** The last record that the program got. */
  #newest: Fingerprint | undefined;
  /**
   * When the consumer last verified that the log hadn't been replaced, for example by a restore.
   */
  #logVerifiedMs = -Infinity;
  /** The error that says that the log was replaced. */
  #replaced: ProglogError | undefined;
  #skipping: Timer | undefined;
  #isClosed = false;
  /** The state of the claim's release. `sent` means requested, but not yet confirmed. */
  #release: "none" | "sent" | "done" = "none";
  readonly #losing = new AbortController();
  /** Aborts when the claim is released. */
  readonly #releasing = new AbortController();
  #renewal: Timer | undefined;

  /** @param log A log that has already been looked up. */
  constructor(log: LogLookup, parts: CursorParts) {
    this.context = { log: log.name, cursor: parts.name };
    this.#log = log;
    this.#calls = log.calls;
    this.#parts = parts;
    const shared = new SharedMoves(log.calls, async (range) => this.#moveOf(range));
    this.#moves = new CursorMoves(
      (move) => this.#commit(move),
      shared,
      async () => log.calls.nextTask(),
      this.context,
    );
    this.#leaseMs = parts.leaseMs ?? claimMs;
    this.#cursorRef = { log: log.name, name: parts.name };
  }

  get epoch(): number {
    return this.#epoch;
  }

  /** Aborts once the consumer has lost the cursor, with an error whose code is in `losses`. */
  get lost(): AbortSignal {
    return this.#losing.signal;
  }

  /** Yields records or batches, starting at the cursor. Calls `close` when the iteration ends. */
  async *records<Item extends Fingerprint | Fingerprint[]>(
    { exclusive, signal, patienceMs }: CursorLoopOptions,
    read: (from: number) => AsyncIterable<Item>,
  ): AsyncGenerator<Item, void, undefined> {
    const limits = (): Deadline => ({
      signal,
      deadlineMs: this.#calls.parts.clock.now() + patienceMs,
    });
    const breaks = new EventLoopYielder(this.#calls.parts.clock);
    try {
      const opened = exclusive ? this.claim(signal, patienceMs) : this.open(limits());
      await this.#log.watch(opened, { signal }, this.context);
      for (;;) {
        try {
          for await (const item of read(this.#nextOffset)) {
            // Yield to the event loop regularly, or synchronous work on each record could delay the
            // claim's renewals.
            const pause = exclusive ? breaks.take() : undefined;
            if (pause !== undefined) {
              await pause;
              for (const ending of [signal, this.lost]) ending.throwIfAborted();
            }
            if (!this.isHeld) await this.hold(signal, patienceMs);
            this.#give(item);
            yield item;
          }
          return;
        } catch (error) {
          if (isReplaced(error)) this.#replaced = error;
          const to = trimmedTo(error);
          if (to <= this.#nextOffset || to > this.#createdAtEnd) throw error;
          await this.#log.watch(this.#followStart(to, limits()), { signal }, this.context);
        }
      }
    } finally {
      await this.close();
    }
  }

  #give(item: Fingerprint | Fingerprint[]): void {
    if (Array.isArray(item)) {
      for (const record of item) this.#give(record);
      return;
    }
    this.leaveOut(item.offset);
    this.#nextOffset = item.offset + 1;
    this.#newest = { offset: item.offset, timestampMs: item.timestampMs };
  }

  /** Moves a new cursor to the start of the log, unless somebody else has moved it. */
  async #followStart(to: number, limits: Deadline): Promise<void> {
    const from = this.#nextOffset;
    const found = this.#epoch > 0 ? undefined : await this.#find(limits);
    const isMoved = found !== undefined && found.id === this.#id && found.offset !== from;
    if (!isMoved) this.#createdAt = to;
    this.#begin(isMoved ? found : await this.#put({ from, to }, limits));
  }

  #begin({ id, offset }: CursorDescription): number {
    if (offset !== this.#createdAt) this.#createdAtEnd = 0;
    this.#id = id;
    this.#logVerifiedMs = this.#calls.parts.clock.now();
    this.#nextOffset = offset;
    this.#moves.reach(offset);
    return offset;
  }

  /** Records that the filter has left out everything between the last record and this offset. */
  leaveOut(offset: number): void {
    this.#createdAtEnd = 0;
    if (offset <= this.#nextOffset) return;
    this.#moves.leaveOut({ from: this.#nextOffset, to: offset });
    this.#skipLater();
  }

  #skipLater(): void {
    if (this.#isClosed) return;
    this.#skipping ??= this.#calls.parts.clock.setTimer(skipMs, () => {
      void this.#moves.inTurn(async () => this.#skip());
    });
  }

  /**
   * Moves the cursor past filtered records. Never rejects, because the program may only want to
   * read, and may lack the permission to commit.
   */
  async #skip(): Promise<void> {
    this.#skipping = undefined;
    if (this.lost.aborted) return;
    try {
      await this.#moves.skip(async (move) => this.#move(move, ownChangeMs));
    } catch (error) {
      if (!(error instanceof ProglogError)) return;
      if (error.code === "cursor-moved") this.#noteLoss(error);
      else if (error.retryable || error.outcome === "unknown") this.#skipLater();
    }
  }

  /**
   * Finds the cursor, or creates it at the start of the log.
   *
   * @returns The cursor's offset.
   */
  async open(limits: Deadline): Promise<number> {
    return this.#begin(await this.#findOrCreate(limits));
  }

  /**
   * Claims the cursor as soon as it is free.
   *
   * @param patienceMs How long to wait while no node can answer.
   * @returns The cursor's offset.
   */
  async claim(signal: AbortSignal, patienceMs: number): Promise<number> {
    const { random, clock } = this.#calls.parts;
    const { holder, reader } = this.#parts;
    this.#holder = holder ?? `${reader}-${random.uuid().slice(0, 8)}`;
    this.#heldUntilMs = clock.now() + this.#leaseMs;
    const claimed = await this.#claim(this.#holder, signal, patienceMs);
    this.#epoch = claimed.epoch;
    this.#calls.releases?.add(this.#releaseNow);
    this.#renewLater();
    return this.#begin(claimed);
  }

  /** False if the claim may have expired, because no node has confirmed a renewal for too long. */
  get isHeld(): boolean {
    return this.#calls.parts.clock.now() < this.#heldUntilMs;
  }

  /**
   * Renews a claim that may have expired. If this succeeds, no other reader had the cursor in the
   * meantime.
   *
   * @param patienceMs How long to wait while no node can answer.
   * @throws ProglogError `cursor-taken` if the claim has ended.
   */
  async hold(signal: AbortSignal, patienceMs: number): Promise<void> {
    const deadlineMs = this.#calls.parts.clock.now() + patienceMs;
    while (!this.isHeld) await this.#renew({ signal, deadlineMs });
  }

  async #find(limits: Deadline): Promise<CursorDescription> {
    return this.#calls.ask("findCursor", { ...this.#cursorRef, logId: this.#log.id }, limits);
  }

  async #findOrCreate(limits: Deadline): Promise<CursorDescription> {
    for (;;) {
      try {
        return await this.#find(limits);
      } catch (error) {
        if (!hasCode(error, "unknown-cursor")) throw error;
      }
      const start = await this.#parts.findStart?.(limits);
      const to = Math.max(start ?? 0, await this.#log.startOffset(limits));
      try {
        // Pass `from`, so that this request can't move a cursor that another reader has just
        // created.
        const created = await this.#put({ from: to, to }, limits);
        this.#createdAt = to;
        const end = to + (created.deleted ?? 0) + created.lag;
        this.#createdAtEnd = created.offset === to && start === undefined ? end : 0;
        return created;
      } catch (error) {
        // Another reader has created the cursor in the meantime.
        if (!hasCode(error, "cursor-taken") && !hasCode(error, "cursor-moved")) throw error;
      }
    }
  }

  async #claim(
    holder: string,
    signal: AbortSignal,
    patienceMs: number,
  ): Promise<CursorDescription> {
    const { clock } = this.#calls.parts;
    for (;;) {
      const found = await this.#findOrCreate({ signal, deadlineMs: clock.now() + patienceMs });
      // If the cursor already has our holder name, an earlier try succeeded and its answer was
      // lost. This is certain only for a random name: a program may give two consumers the same
      // name.
      if (found.holder === holder && this.#parts.holder === undefined) return found;
      // If this consumer has just created the cursor, claim it without waiting, to learn whether
      // another consumer claimed it first. If so, the cursor no longer counts as new, and must not
      // skip records that retention deletes (see `#createdAtEnd`).
      const waitMs = this.#createdAtEnd > 0 ? 0 : claimWaitMs;
      const claim = { id: found.id, holder, waitMs, leaseMs: this.#parts.leaseMs };
      const request = { type: "claim", ...this.#cursorRef, ...claim } as const;
      try {
        const limits = { signal, deadlineMs: clock.now() + patienceMs };
        return await this.#calls.ask("changeCursor", request, limits, { tryMsMax: answerMs });
      } catch (error) {
        signal.throwIfAborted();
        if (!(error instanceof ProglogError)) throw error;
        this.#createdAtEnd = 0;
        // Try again if the cursor is still taken, or if it was deleted and has to be recreated.
        const mayPass = error.code === "cursor-taken" || error.code === "unknown-cursor";
        if (!mayPass && error.outcome !== "unknown") throw error;
      }
    }
  }

  #renewLater(): void {
    const { clock } = this.#calls.parts;
    const { signal } = this.#releasing;
    const renewMs = Math.min(renewMsMax, this.#leaseMs / 4);
    this.#renewal = clock.setTimer(renewMs, () => {
      // Claims don't expire while there is no leader. So if this renewal fails, it's enough to wait
      // for the next one.
      void this.#calls
        .within({ signal, timeoutMs: renewMsMax }, async (limits) => this.#renew(limits))
        .catch(() => undefined)
        .then(() => {
          if (!signal.aborted && !this.#calls.isClosed && this.#hasClaim) this.#renewLater();
        });
    });
  }

  async #renew(limits: Deadline): Promise<void> {
    const { leaseMs } = this.#parts;
    const claim = { id: this.#id, holder: this.#holder, epoch: this.#epoch, leaseMs };
    const sentMs = this.#calls.parts.clock.now();
    try {
      await this.#change({ type: "claim", ...this.#cursorRef, ...claim }, limits);
      this.#heldUntilMs = Math.max(this.#heldUntilMs, sentMs + this.#leaseMs);
    } catch (error) {
      throw errorIn(this.#noteLoss(error), this.context, limits);
    }
  }

  /** True if the consumer has claimed the cursor, and hasn't been told that the claim has ended. */
  get #hasClaim(): boolean {
    return this.#epoch > 0 && (!this.lost.aborted || hasCode(this.lost.reason, "cursor-moved"));
  }

  /**
   * Returns the epoch to send with a move. Releasing a claim adds 1 to the cursor's epoch, so a
   * move after the release uses the claim's epoch plus 1. The cluster accepts such a move only if
   * nobody has claimed the cursor since.
   */
  async #epochNow(limits: Deadline): Promise<number> {
    if (this.#release === "sent") await beforeChange(this.#sendRelease(limits));
    return this.#release === "done" ? this.#epoch + 1 : this.#epoch;
  }

  /**
   * Checks, before a move, that the log wasn't replaced while the program worked on its records. A
   * consumer with a claim skips the check, because a restore would have ended the claim.
   *
   * @throws ProglogError whose outcome is `not_applied`.
   */
  async #checkLog(limits: Deadline): Promise<void> {
    if (this.#replaced !== undefined) throw notApplied(this.#replaced);
    const nowMs = this.#calls.parts.clock.now();
    const newest = this.#newest;
    if (newest === undefined || this.#epoch > 0 || nowMs - this.#logVerifiedMs < restoreMsMin)
      return;
    const read = async (offset: number): Promise<Fingerprint> => this.#parts.read(offset, limits);
    await beforeChange(checkFingerprint(newest, read));
    this.#logVerifiedMs = nowMs;
  }

  async #put({ from, to }: OffsetRange, limits: Deadline): Promise<CursorDescription> {
    await this.#checkLog(limits);
    // A cursor's id also identifies its log.
    const which = this.#id === undefined ? { logId: this.#log.id } : { id: this.#id };
    const epoch = await this.#epochNow(limits);
    const { clock } = this.#calls.parts;
    const sentMs = clock.now();
    const put = {
      type: "put",
      offset: to,
      epoch,
      ...this.#cursorRef,
      ...which,
      ...(from > 0 && { from }),
    } as const;
    const cursor = await this.#change(put, limits);
    // A restore takes at least `restoreMsMin`. If the log was verified more recently than that,
    // this answer came from the same log, and counts as a new verification. So a consumer that
    // commits its cursor often never needs the read in `#checkLog`.
    if (clock.now() - this.#logVerifiedMs < restoreMsMin)
      this.#logVerifiedMs = Math.max(this.#logVerifiedMs, sentMs);
    return cursor;
  }

  /** Sends a move, renewal or release. These are idempotent, so they are safe to retry. */
  #change(request: CursorRequest, limits: Deadline): Promise<CursorDescription> {
    return this.#calls.ask("changeCursor", request, limits, { repeat: "safe" });
  }

  async #move(move: OffsetRange, timeoutMs?: number): Promise<void> {
    await this.#calls.within({ timeoutMs }, (limits) => this.#put(move, limits));
  }

  async #commit(move: OffsetRange): Promise<void> {
    try {
      await this.#move(move);
    } catch (error) {
      throw errorIn(this.#noteLoss(error), this.context);
    }
  }

  /** Moves the cursor to an offset. Resolves when that is durable. @throws ProglogError */
  commit(offset: number): Promise<void> {
    return this.#calls.attend(this.#moves.commit(offset));
  }

  /**
   * Makes an append that moves the cursor to an offset.
   *
   * @param calls Identifies the client that makes the append.
   * @param produce An async function. It is called at once, and must await `move` before it sends
   *   anything. It resolves with undefined if it decides not to append.
   */
  append<T>(
    offset: number,
    calls: object,
    produce: (move: Promise<CursorMove>) => Promise<T>,
  ): Promise<T> {
    if (calls !== this.#calls) {
      return Promise.reject(
        invalid("Option after must be a record that the same client has read."),
      );
    }
    let isSent = false;
    const moveOf = async (range: Promise<OffsetRange>): Promise<CursorMove> => {
      const move = await this.#moveOf(await range);
      isSent = true;
      return move;
    };
    return this.#moves.append(offset, (range, turn) => {
      const move = moveOf(range).catch((error: unknown) =>
        Promise.reject(errorIn(this.#log.owned(notApplied(error)), this.context)),
      );
      // Prevent an unhandled rejection: if the append fails early, nothing awaits `move`.
      move.catch(() => undefined);
      const call = produce(Object.assign(move, { turn }));
      call.catch((error: unknown) => {
        if (isSent || turn.isJoined) this.#noteLoss(error);
      });
      return call;
    });
  }

  async #moveOf({ from, to }: OffsetRange): Promise<CursorMove> {
    const epoch = await this.#calls.within({}, async (limits) => {
      await this.#checkLog(limits);
      return this.#epochNow(limits);
    });
    return { ...this.#cursorRef, id: this.#id, from, to, epoch };
  }

  /** Ends the consumer if the error says that it lost the cursor. @returns The error to throw. */
  #noteLoss(error: unknown): unknown {
    if (!(error instanceof ProglogError) || !losses.has(error.code)) return error;
    const loss = error.code === "cursor-taken" ? this.#lossOf(error) : error;
    this.#losing.abort(errorIn(refusalIn(loss, this.context), this.context));
    return loss;
  }

  #lossOf(cause: ProglogError): ProglogError {
    const { fields, outcome } = cause;
    const { holder } = fields;
    const who = typeof holder === "string" && holder !== "" ? holder : "Nobody";
    const detail = `This consumer has lost the cursor ${JSON.stringify(this.#cursorRef.name)}.`;
    const options = { fields, outcome, cause };
    return new ProglogError("cursor-taken", `${detail} ${who} holds it now.`, options);
  }

  /** Waits until all calls so far have ended, and releases the claim. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#skipping?.cancel();
    const end = async (): Promise<void> => {
      await this.#moves.untilTold();
      await this.#skip();
      this.#releasing.abort();
      this.#renewal?.cancel();
      if (!this.#hasClaim) return;
      this.#release = "sent";
      await this.#tryRelease(lateRelease.triesMax);
    };
    await this.#calls.attend(this.#moves.inTurn(end));
    this.#calls.releases?.delete(this.#releaseNow);
  }

  /**
   * Releases the claim. Only the first try is awaited, and retries continue in the background. Just
   * letting the claim expire would keep the next consumer waiting, because a new leader restarts
   * every lease. Never rejects: if all tries fail, the claim does expire.
   */
  async #tryRelease(triesLeft: number): Promise<void> {
    if (this.#release === "done") return;
    try {
      await this.#calls.within({ timeoutMs: ownChangeMs }, async (one) => this.#sendRelease(one));
    } catch (error) {
      if (!isTransient(error) || this.#calls.isClosed || triesLeft === 1) return;
      const again = (): void => void this.#tryRelease(triesLeft - 1);
      this.#calls.parts.clock.setTimer(lateRelease.pauseMs, again).unref?.();
    }
  }

  /**
   * Releases the claim while the client is closing, when ordinary calls can no longer start. If
   * this fails, the claim expires.
   */
  readonly #releaseNow = async (): Promise<void> => {
    const { clock } = this.#calls.parts;
    const late = new AbortController();
    const timer = clock.setTimer(closingMs, () => late.abort());
    const limits = { signal: late.signal, deadlineMs: clock.now() + closingMs };
    await this.#sendRelease(limits).catch(() => undefined);
    timer.cancel();
  };

  async #sendRelease(limits: Deadline): Promise<void> {
    const claim = { id: this.#id, epoch: this.#epoch };
    try {
      await this.#change({ type: "release", ...this.#cursorRef, ...claim }, limits);
    } catch (error) {
      // The claim has ended already.
      if (!hasCode(error, "cursor-taken")) throw error;
    }
    this.#release = "done";
  }
}
