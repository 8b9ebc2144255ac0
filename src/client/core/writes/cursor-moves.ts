/**
 * Moves the cursor of one consumer: for a commit, together with an append, or past records that the
 * consumer's filter has left out.
 *
 * Each move waits in a FIFO queue, and its place there is its "turn". A "put" is a request that
 * only moves the cursor. An append's "input record" is the record in its `after`.
 *
 * Invariants:
 * - Moves are made one at a time, in the order of the program's calls, whichever logs and producers
 *   the appends use. So the cursor never passes a record whose append is in flight or has just
 *   failed.
 * - Consecutive commits are sent together. So are appends of the same producer (joined-moves.ts),
 *   and mixed calls (shared-moves.ts). Each of them still gets its turn, in which its result is
 *   recorded.
 * - Unless the program asks for a move, the cursor only passes records that were filtered out.
 */
import { atomicPartsMax, secondAfterAdvice } from "../../../common/api/transactions/atomic.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Outcome } from "../../../common/errors.ts";
import { SmallMap } from "../../../common/small-map.ts";
import { Workload } from "./workload.ts";
import { refusalIn } from "../support/error-context.ts";
import type { Context } from "../support/error-context.ts";
import { hasCode, notApplied } from "../support/errors.ts";
import type { Offer, Run } from "./offers.ts";

/** The offsets from `from` (inclusive) to `to` (exclusive). */
export interface OffsetRange {
  readonly from: number;
  readonly to: number;
}

/** Moves the cursor forward to `to`, unless the cursor is below `from`. @throws ProglogError */
export type MoveCursor = (move: OffsetRange) => Promise<void>;

/** Combines cursor commits and calls of different producers into one append (shared-moves.ts). */
export interface Sharing {
  readonly hasWorked: boolean;
  newRun(): Run | undefined;
  send(run: Run, range: OffsetRange, ended: Promise<unknown>): Promise<Outcome>;
}

/** Consecutive `commit()` calls, merged into one cursor move. */
interface Commit {
  offset: number;
  readonly done: Promise<void>;
  /** How many failed appends had been reported to the program when it called `commit()`. */
  readonly knownCount: number;
}

/** The error of an append, and how many appends had failed before it. */
interface Failure {
  readonly error: unknown;
  readonly nth: number;
}

/** An append's place in its consumer's queue of cursor moves. */
export interface QueuedMove {
  readonly moves: CursorMoves;
  /** How many turns come before it. */
  readonly nth: number;
  /** The offset after the append's input record. */
  readonly offset: number;
  /**
   * How the append moves the cursor. It is set once: when the turn starts, or earlier if the append
   * joins the previous append's batch.
   */
  move: OffsetRange | undefined;
  /** True if the append has joined the previous append's batch, or is part of a shared append. */
  isJoined: boolean;
  hasEnded: boolean;
}

/** An append that moves the cursor. */
interface Step {
  readonly turn: QueuedMove;
  /**
   * Resolves when the call settles: true if it appended, false if it chose not to, or a failure.
   */
  readonly ended: Promise<boolean | Failure>;
  readonly start: (move: OffsetRange) => void;
  readonly refuse: (error: ProglogError) => void;
  offer?: Offer;
}

function alreadyPassed(recordOffset: number, offset: number): ProglogError {
  const detail =
    "This append wasn't stored, because the consumer has already moved its cursor past the " +
    `record at offset ${recordOffset}. To handle a batch concurrently, await all results, and ` +
    `then append them in the order of their records. ${secondAfterAdvice}`;
  return new ProglogError("invalid-request", detail, { fields: { offset } });
}

export class CursorMoves {
  /** The weight of the consumer's unsettled appends, across all logs. */
  readonly workload = new Workload();
  readonly #put: MoveCursor;
  readonly #context: Context;
  /** The cursor has certainly reached this offset. */
  #confirmed = 0;
  /** The offset that the cursor would have if no append had failed. */
  #expected = 0;
  /**
   * The highest offset that a cursor-only request (`MoveCursor`) asked for without learning the
   * outcome.
   */
  #unconfirmed = 0;
  /** The latest range of records that the filter has left out. */
  #gap: OffsetRange = { from: 0, to: 0 };
  /** Resolves when all moves that were queued so far have finished. */
  #last: Promise<unknown> = Promise.resolve();
  /**
   * The unsent commit at the end of the queue. Further `commit()` calls are merged into it. The
   * field is cleared when that commit is sent, or when another move is queued behind it.
   */
  #next: Commit | undefined;
  #turnCount = 0;
  #failureCount = 0;
  #toldCount = 0;
  readonly #nextTask: () => Promise<void>;
  /** The latest failure of an append. A failure is stored here when the append's turn ends. */
  #failure: Failure | undefined;
  /**
   * The cursor moves of failed appends, keyed by `QueuedMove.offset`.
   *
   * If the program repeats a failed append, the repeat reuses the stored move. There are two cases:
   * - The failed append was applied after all. The cursor has moved, so the cluster refuses the
   *   repeat.
   * - It wasn't applied. Until the repeat succeeds, the cluster refuses appends for later records,
   *   because they would skip the record in the failed append's `after`.
   */
  readonly #failed = new Map<number, OffsetRange>();
  /**
   * The latest `cursor-moved` error from the cluster, and the value of `#turnCount` at that time.
   * An append that was already queued then fails without being sent, if it would get the same
   * error.
   */
  #refusal: { readonly error: ProglogError; readonly turnCount: number } | undefined;

  readonly #shared: Sharing;
  /** The appends and cursor commits that are queued or running, keyed by turn number. */
  readonly #open = new SmallMap<number, Step | Commit>();
  /** Turns with a lower number are skipped, because a shared append has done their work. */
  #sharedUntil = 0;

  /** @param nextTask Resolves in a later task of the event loop, and never rejects. */
  constructor(put: MoveCursor, shared: Sharing, nextTask: () => Promise<void>, context: Context) {
    this.#context = context;
    this.#nextTask = nextTask;
    this.#shared = shared;
    this.#put = put;
  }

  /** Notes that the cursor has reached an offset. */
  reach(offset: number): void {
    this.#confirmed = Math.max(this.#confirmed, offset);
    this.#expected = Math.max(this.#expected, offset);
    for (const failed of this.#failed.keys()) if (failed <= offset) this.#failed.delete(failed);
  }

  /** The cursor has certainly reached this offset. */
  get confirmed(): number {
    return this.#confirmed;
  }

  /** Records a range that the filter has left out. */
  leaveOut(gap: OffsetRange): void {
    if (gap.from < gap.to) this.#gap = gap;
  }

  /**
   * Returns the offset to move to once all records before `offset` are done. It includes any
   * filtered records that follow directly.
   */
  #targetOf(offset: number): number {
    const to = this.#failed.get(offset)?.to ?? offset;
    return offset >= this.#gap.from ? Math.max(to, this.#gap.to) : to;
  }

  /** True if the next records were filtered out, and no failed append has to be repeated. */
  get canSkip(): boolean {
    return this.#expected === this.#confirmed && this.#targetOf(this.#expected) > this.#expected;
  }

  /**
   * Adds a function to the queue of cursor moves. It runs when all earlier entries have finished,
   * and later entries wait for it.
   */
  inTurn<T>(run: () => Promise<T>): Promise<T> {
    this.#next = undefined;
    const nth = this.#turnCount++;
    const done = this.#last.then(run);
    // The queue continues after an error, which the caller gets through `done`.
    const end = (): boolean => this.#open.delete(nth);
    this.#last = done.then(end, end);
    return done;
  }

  /** Moves the cursor past filtered records, if possible. Call this only inside `inTurn`. */
  async skip(put: MoveCursor): Promise<void> {
    if (this.canSkip) await this.#send(this.#targetOf(this.#expected), put);
  }

  /** Moves the cursor to an offset. Resolves when that is durable. @throws ProglogError */
  commit(offset: number): Promise<void> {
    const commit = this.#next ?? this.#newCommit(offset);
    commit.offset = Math.max(commit.offset, offset);
    // Each caller needs a promise of its own, or nobody would report its unhandled rejection.
    return commit.done.then();
  }

  #newCommit(offset: number): Commit {
    const knownCount = this.#toldCount;
    const nth = this.#turnCount;
    const send = async (): Promise<void> => {
      if (this.#next === commit) this.#next = undefined;
      if (nth < this.#sharedUntil) return;
      // If an append has failed, and the program didn't know that when it called `commit()`, the
      // commit fails too. The cursor would otherwise pass that append's input record.
      if (this.#failure !== undefined && this.#failure.nth >= knownCount) {
        await this.untilTold();
        throw this.#failure.error;
      }
      await this.#send(this.#targetOf(commit.offset), this.#put);
    };
    const commit: Commit = { offset, knownCount, done: this.inTurn(send) };
    this.#open.set(nth, commit);
    this.#next = commit;
    return commit;
  }

  async #send(to: number, put: MoveCursor): Promise<void> {
    try {
      await put({ from: this.#confirmed, to });
      this.reach(to);
    } catch (error) {
      const isUnsure = error instanceof ProglogError && error.outcome === "unknown";
      if (isUnsure) this.#unconfirmed = Math.max(this.#unconfirmed, to);
      throw error;
    }
  }

  /**
   * Makes an append that moves the cursor past a record.
   *
   * @param offset The offset after the record.
   * @param produce Is called at once, and must await `move` before it sends anything. It resolves
   *   with undefined if it decides not to append.
   */
  append<T>(
    offset: number,
    produce: (move: Promise<OffsetRange>, turn: QueuedMove) => Promise<T>,
  ): Promise<T> {
    const nth = this.#turnCount;
    const turn: QueuedMove = {
      moves: this,
      nth,
      offset,
      move: undefined,
      isJoined: false,
      hasEnded: false,
    };
    let end: (result: boolean | Failure) => void = () => undefined;
    const ended = new Promise<boolean | Failure>((resolve) => {
      end = (result) => {
        turn.hasEnded = true;
        resolve(result);
      };
    });
    const move = new Promise<OffsetRange>((start, refuse) => {
      const step = { turn, ended, start, refuse };
      this.#open.set(nth, step);
      void this.inTurn(async () => this.#step(step));
    });
    return produce(move, turn).then(
      (receipt) => {
        end(receipt !== undefined);
        return receipt;
      },
      async (thrown: unknown) => {
        const error = refusalIn(thrown, this.#context);
        const isApplied = error instanceof ProglogError && error.outcome === "applied";
        end(isApplied || { error, nth: this.#failureCount++ });
        // `#toldCount` must count only failures that the program has seen. A rejection takes
        // several microtasks to reach the program, which could call `commit()` in between. So count
        // and reject in a new event loop task, where nothing else runs until the error has arrived.
        await this.#nextTask();
        if (!isApplied) this.#toldCount += 1;
        throw error;
      },
    );
  }

  /** Waits until the program has been told of all failures so far. */
  async untilTold(): Promise<void> {
    if (this.#toldCount < this.#failureCount) await this.#nextTask();
  }

  /**
   * Assigns an append's move before its turn, so that it can join the previous append's batch. The
   * two moves must be contiguous. After a failure, appends are sent one by one until the cursor has
   * passed the failed record.
   */
  join(turn: QueuedMove, { before }: { readonly before: QueuedMove }): boolean {
    const from = before.move?.to ?? Infinity;
    const isNext = before.moves === this && before.nth + 1 === turn.nth;
    if (!isNext || turn.offset <= from || this.#failed.size > 0) return false;
    turn.move ??= { from, to: this.#targetOf(turn.offset) };
    turn.isJoined = true;
    return true;
  }

  /**
   * Makes an append available for combining with adjacent calls into a shared append.
   *
   * @returns The append's estimated cost, which `ready()` uses for back-pressure: 1 if it needs a
   *   Raft commit of its own, or a fraction if it will probably share one.
   */
  offer({ nth }: QueuedMove, offer: Offer): number {
    const step = this.#open.get(nth);
    if (step !== undefined && "turn" in step) step.offer = offer;
    const before = this.#open.get(nth - 1);
    const isFirst = before === undefined || ("turn" in before && before.offer === undefined);
    if (isFirst || offer.gates.length > 0 || !this.#shared.hasWorked) return 1;
    return Math.min(1, Math.max(offer.share, offer.parts.length / atomicPartsMax));
  }

  /**
   * Sends this turn's call and the calls queued behind it as one shared append. Returns undefined
   * if that isn't possible, or if they all belong to one producer, which can batch them itself.
   */
  #share({ nth, isJoined }: QueuedMove, from: number): Promise<void> | undefined {
    const isSure = this.#failed.size === 0 && this.#unconfirmed <= this.#confirmed;
    const run = isSure && !isJoined ? this.#shared.newRun() : undefined;
    if (run === undefined) return undefined;
    const { steps, count, to } = this.#gather(run, { nth, from });
    const producers = new Set(run.offers.map(({ producer }) => producer));
    if (count === steps.length && producers.size <= 1) return undefined;
    const ended = Promise.all(steps.map(async (step) => step.ended));
    for (const { turn } of steps) turn.isJoined = true;
    return this.#shared.send(run, { from, to }, ended).then((outcome) => {
      if (outcome === "not_applied") for (const { turn } of steps) turn.isJoined = false;
      if (outcome !== "applied") return;
      this.#sharedUntil = nth + count;
      this.reach(to);
    });
  }

  /**
   * Collects the calls for a shared append in `run`, taking consecutive turns from `nth` on.
   *
   * @returns `steps` are the collected appends. `count` is the number of turns covered, including
   *   cursor commits. `to` is the cursor's new offset.
   */
  #gather(
    run: Run,
    { nth, from }: { nth: number; from: number },
  ): { steps: Step[]; count: number; to: number } {
    const steps: Step[] = [];
    let [count, to] = [0, from];
    for (let next = this.#open.get(nth); next !== undefined; next = this.#open.get(nth + count)) {
      if ("turn" in next) {
        const { turn, offer } = next;
        if (turn.move !== undefined || turn.offset <= to) break;
        if (offer === undefined || !run.add(offer)) break;
        steps.push(next);
        to = this.#targetOf(turn.offset);
      } else {
        if ((this.#failure?.nth ?? -1) >= next.knownCount) break;
        // Stop merging later `commit()` calls into this cursor commit, because the shared append
        // won't include their offsets.
        if (this.#next === next) this.#next = undefined;
        to = Math.max(to, this.#targetOf(next.offset));
      }
      count += 1;
    }
    return { steps, count, to };
  }

  async #step({ turn, ended, start, refuse }: Step): Promise<void> {
    const { offset, nth } = turn;
    if (nth < this.#sharedUntil) return;
    // An append must state the cursor's exact offset. If an earlier request to move the cursor had
    // an unknown outcome, that offset is uncertain, so repeat that request first.
    if (this.#unconfirmed > this.#confirmed) {
      await this.#send(this.#unconfirmed, this.#put).catch((error: unknown) => {
        refuse(notApplied(error));
      });
    }
    const from = Math.max(this.#confirmed, this.#failed.get(offset)?.from ?? this.#expected);
    if (offset <= from) {
      refuse(alreadyPassed(offset - 1, from));
      return;
    }
    const sharing = this.#share(turn, from);
    if (sharing !== undefined) await sharing;
    if (nth < this.#sharedUntil) return;
    const move = (turn.move ??= {
      from,
      to: this.#failed.get(offset)?.to ?? this.#targetOf(offset),
    });
    const { error: refusal, turnCount = 0 } = this.#refusal ?? {};
    const isDoomed =
      nth < turnCount && from > this.#confirmed && from !== refusal?.fields["offset"];
    if (refusal !== undefined && isDoomed) refuse(notApplied(refusal));
    // Skip `start` if the call was sent together with an earlier one, and has already settled.
    // `start` may cause a read of the log, and there can be thousands of such calls.
    else if (!turn.isJoined || !turn.hasEnded) start(move);
    const result = await ended;
    if (result === true) this.reach(move.to);
    if (typeof result === "boolean") return;
    if (!isDoomed && hasCode(result.error, "cursor-moved"))
      this.#refusal = { error: result.error, turnCount: this.#turnCount };
    this.#failed.set(offset, move);
    this.#expected = Math.max(this.#expected, move.to);
    if (result.nth > (this.#failure?.nth ?? -1)) this.#failure = result;
  }
}
