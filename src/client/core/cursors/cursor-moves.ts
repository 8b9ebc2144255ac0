/**
 * Moves the cursor of one loop: for a commit, together with an append, or past records that the
 * loop's filter has left out. In this file, "the append's record" means the record in `after`.
 *
 * Invariants:
 * - Moves are made one at a time, in the order of the program's calls, whichever logs and producers
 *   the appends use. So the cursor never passes a record whose append is under way or has just
 *   failed.
 * - Commits that wait next to each other are sent together. So are appends of the same producer
 *   (joined-moves.ts), and mixed calls (shared-moves.ts). Each of them still gets its turn, in
 *   which its result is noted.
 * - Without a call of the program, the cursor only passes records that the program never gets.
 */
import { atomicPartsMax, secondAfterAdvice } from "../../../common/api/atomic.js";
import { ProglogError } from "../../../common/errors.js";
import type { Outcome } from "../../../common/errors.js";
import { FewMap } from "../../../common/few.js";
import { Workload } from "../appends/workload.js";
import { refusalIn } from "../error-context.js";
import type { Context } from "../error-context.js";
import { hasCode, notApplied } from "../errors.js";
import type { Offer, Run } from "./offers.js";

/** The offsets from `from` up to, but without, `to`. */
export interface Stretch {
  readonly from: number;
  readonly to: number;
}

/** Moves the cursor forward to `to`, unless it stands below `from`. @throws ProglogError */
export type Put = (move: Stretch) => Promise<void>;

/** Sends mixed calls together (shared-moves.ts). */
export interface Sharing {
  readonly hasWorked: boolean;
  newRun(): Run | undefined;
  send(run: Run, stretch: Stretch, ended: Promise<unknown>): Promise<Outcome>;
}

/** Commits that are sent together. */
interface Commit {
  offset: number;
  readonly done: Promise<void>;
  /** How many failures the program had been told when it made the call. */
  readonly knownCount: number;
}

/** The error of an append, and how many appends had failed before it. */
interface Failure {
  readonly error: unknown;
  readonly nth: number;
}

/** The place of an append among the moves of its loop. */
export interface Turn {
  readonly moves: CursorMoves;
  /** How many turns come before it. */
  readonly nth: number;
  /** The offset after the append's record. */
  readonly offset: number;
  /** Set when the turn starts, or when the append joins the one before it. It never changes. */
  move: Stretch | undefined;
  /** True if the append has joined the one before it, or is part of a shared one. */
  isJoined: boolean;
  hasEnded: boolean;
}

/** An append that moves the cursor. */
interface Step {
  readonly turn: Turn;
  /** Resolves when the call has ended: with whether it has appended, or with its failure. */
  readonly ended: Promise<boolean | Failure>;
  readonly start: (move: Stretch) => void;
  readonly refuse: (error: ProglogError) => void;
  offer?: Offer;
}

export class CursorMoves {
  /** The open appends of the loop, in all logs. */
  readonly workload = new Workload();
  readonly #put: Put;
  readonly #context: Context;
  /** The cursor has certainly reached this offset. */
  #confirmed = 0;
  /** Where the cursor would stand if no append had failed. */
  #stands = 0;
  /** The highest offset of a put whose outcome is unknown. */
  #unsure = 0;
  /** The newest records that the filter has left out. */
  #gap: Stretch = { from: 0, to: 0 };
  /** Resolves when all turns so far are over. */
  #last: Promise<unknown> = Promise.resolve();
  /** The commit that later commits can join. Undefined once it is sent, or another move follows. */
  #next: Commit | undefined;
  #turnCount = 0;
  #failureCount = 0;
  #toldCount = 0;
  readonly #nextTask: () => Promise<void>;
  /** The newest failure among the appends whose turns are over. */
  #failure: Failure | undefined;
  /**
   * The moves that failed appends asked for, by the offset after the append's record.
   *
   * If the program repeats such an append, the repeat makes the same move. So if the first try was
   * applied after all, the cluster refuses the repeat. If the first try wasn't applied, the cluster
   * refuses appends for later records until the repeat succeeds, because they would skip the failed
   * append's record.
   */
  readonly #failed = new Map<number, Stretch>();
  /** The cluster's `cursor-moved`, which also answers the turns that were waiting at that time. */
  #refusal: { readonly error: ProglogError; readonly turnCount: number } | undefined;

  readonly #shared: Sharing;
  /** The appends and commits whose turns aren't over, by the number of the turn. */
  readonly #open = new FewMap<number, Step | Commit>();
  /** The turns before this one need to do nothing, because a shared append has done their work. */
  #sharedUntil = 0;

  /** @param nextTask Resolves in a later task of the event loop, and never rejects. */
  constructor(put: Put, shared: Sharing, nextTask: () => Promise<void>, context: Context) {
    this.#context = context;
    this.#nextTask = nextTask;
    this.#shared = shared;
    this.#put = put;
  }

  /** Notes that the cursor has reached an offset. */
  reach(offset: number): void {
    this.#confirmed = Math.max(this.#confirmed, offset);
    this.#stands = Math.max(this.#stands, offset);
    for (const failed of this.#failed.keys()) if (failed <= offset) this.#failed.delete(failed);
  }

  /** Notes records that the program never gets. */
  leaveOut(gap: Stretch): void {
    if (gap.from < gap.to) this.#gap = gap;
  }

  /** Where the cursor goes if the program is done with all records before an offset. */
  #targetOf(offset: number): number {
    const to = this.#failed.get(offset)?.to ?? offset;
    return offset >= this.#gap.from ? Math.max(to, this.#gap.to) : to;
  }

  /** True if the cursor stands at records that were left out, and no append has to be repeated. */
  get canSkip(): boolean {
    return this.#stands === this.#confirmed && this.#targetOf(this.#stands) > this.#stands;
  }

  /** Runs a function when all earlier turns are over. Later turns wait for it. */
  inTurn<T>(run: () => Promise<T>): Promise<T> {
    this.#next = undefined;
    const nth = this.#turnCount++;
    const done = this.#last.then(run);
    // The caller gets the error.
    const end = (): boolean => this.#open.delete(nth);
    this.#last = done.then(end, end);
    return done;
  }

  /** Moves the cursor past records that were left out, if it can. Call this only in a turn. */
  async skip(put: Put): Promise<void> {
    if (this.canSkip) await this.#send(this.#targetOf(this.#stands), put);
  }

  /** Moves the cursor to an offset. Resolves when that is durable. @throws ProglogError */
  async commit(offset: number): Promise<void> {
    const commit = this.#next ?? this.#newCommit(offset);
    commit.offset = Math.max(commit.offset, offset);
    await commit.done;
  }

  #newCommit(offset: number): Commit {
    const knownCount = this.#toldCount;
    const nth = this.#turnCount;
    const send = async (): Promise<void> => {
      if (this.#next === commit) this.#next = undefined;
      if (nth < this.#sharedUntil) return;
      // The program couldn't know of this failure, so the cursor must not pass the append's record.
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

  async #send(to: number, put: Put): Promise<void> {
    try {
      await put({ from: this.#confirmed, to });
      this.reach(to);
    } catch (error) {
      const isUnsure = error instanceof ProglogError && error.outcome === "unknown";
      if (isUnsure) this.#unsure = Math.max(this.#unsure, to);
      throw error;
    }
  }

  /**
   * Makes an append that moves the cursor past a record.
   *
   * @param offset The offset after the record.
   * @param produce Is called at once, and must wait for the move before it sends anything. Returns
   *   undefined if it has decided not to append.
   */
  append<T>(
    offset: number,
    produce: (move: Promise<Stretch>, turn: Turn) => Promise<T>,
  ): Promise<T> {
    const nth = this.#turnCount;
    const turn: Turn = {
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
    const move = new Promise<Stretch>((start, refuse) => {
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
        // A rejection takes several microtasks to reach the program, which could make a commit in
        // between. In a task of its own, nothing else runs until it has arrived.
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
   * Gives an append its move ahead of its turn, if that move continues the one before it. After a
   * failure, appends go one by one until the cursor has passed the failed record.
   */
  join(turn: Turn, { before }: { readonly before: Turn }): boolean {
    const from = before.move?.to ?? Infinity;
    const isNext = before.moves === this && before.nth + 1 === turn.nth;
    if (!isNext || turn.offset <= from || this.#failed.size > 0) return false;
    turn.move ??= { from, to: this.#targetOf(turn.offset) };
    turn.isJoined = true;
    return true;
  }

  /**
   * Lets an append travel with the calls next to it.
   *
   * @returns The share of a commit that it will probably take.
   */
  offer({ nth }: Turn, offer: Offer): number {
    const step = this.#open.get(nth);
    if (step !== undefined && "turn" in step) step.offer = offer;
    const before = this.#open.get(nth - 1);
    const isFirst = before === undefined || ("turn" in before && before.offer === undefined);
    if (isFirst || offer.gates.length > 0 || !this.#shared.hasWorked) return 1;
    return Math.min(1, Math.max(offer.share, offer.parts.length / atomicPartsMax));
  }

  /** Sends the calls from this turn on as one atomic append. Undefined if that's no use. */
  #share({ nth, isJoined }: Turn, from: number): Promise<void> | undefined {
    const isSure = this.#failed.size === 0 && this.#unsure <= this.#confirmed;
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

  /** Fills a run. @returns Its appends, its number of turns, and where it takes the cursor. */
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
        // A later commit must not count as done with this one.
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
    // An append must say exactly where the cursor stands. Making the put again settles that.
    if (this.#unsure > this.#confirmed) {
      await this.#send(this.#unsure, this.#put).catch((error: unknown) => {
        refuse(notApplied(error));
      });
    }
    const from = Math.max(this.#confirmed, this.#failed.get(offset)?.from ?? this.#stands);
    if (offset <= from) {
      const past = `The cursor is already past this record, at offset ${from}.`;
      const detail = `${past} ${secondAfterAdvice}`;
      refuse(new ProglogError("cursor-moved", detail, { fields: { offset: from } }));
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
    // Starting may read the log, which thousands of calls that have ended must not do.
    else if (!turn.isJoined || !turn.hasEnded) start(move);
    const result = await ended;
    if (result === true) this.reach(move.to);
    if (typeof result === "boolean") return;
    if (!isDoomed && hasCode(result.error, "cursor-moved"))
      this.#refusal = { error: result.error, turnCount: this.#turnCount };
    this.#failed.set(offset, move);
    this.#stands = Math.max(this.#stands, move.to);
    if (result.nth > (this.#failure?.nth ?? -1)) this.#failure = result;
  }
}
