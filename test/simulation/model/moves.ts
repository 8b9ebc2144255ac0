/**
 * All calls that may change a cursor, and the check that they explain each change. So a cursor
 * never passes a record that its reader isn't done with, a reset never vanishes, and neither an old
 * claim nor an object for a deleted log changes anything.
 */
import { topicOf } from "../../../src/common/api/log-description.ts";
import type { World } from "../world.ts";
import { isOutdated, isRefused, mayActAt } from "./call.ts";
import type { Call } from "./call.ts";
import type { Handle } from "./handle.ts";
import type { CursorState, Filter, Ledger, TrueCursor, TrueRecord } from "./ledger.ts";

/** The filter of all loops with a cursor. It follows from the cursor's name. */
export function filterOf(name: string): Filter {
  return name.startsWith("some") ? { keyPrefix: "a" } : {};
}

/** Moves a cursor to `to`, if it has passed all wanted records below `floor`. */
export interface Step {
  readonly floor: number;
  readonly to: number;
  /** The epoch of the loop's claim, or 0. */
  readonly epoch: number;
}

export type Move = { readonly handle: Handle; readonly name: string; readonly call: Call } & (
  | { readonly type: "loop" | "delete" }
  | { readonly type: "set"; readonly to: number; readonly reset: boolean }
  | ({ readonly type: "commit" } & Step)
  | ({ readonly type: "after"; readonly copies: () => readonly TrueRecord[] } & Step)
);

export class Moves {
  readonly all: Move[] = [];
  readonly #world: World;
  readonly #ledger: Ledger;

  constructor(world: World, ledger: Ledger) {
    this.#world = world;
    this.#ledger = ledger;
  }

  judge(): void {
    for (const cursor of this.#ledger.cursors.values()) {
      const { log, name, states, deletedAt } = cursor;
      // The cursors of groups have their own checks (kafka/offsets.ts).
      if (this.#world.plan.model?.kafka?.topics.includes(topicOf(log.name)) === true) continue;
      const moves = this.all.filter((move) => move.name === name && move.handle.mayUse(log));
      for (const [nth, state] of states.entries()) {
        const before = states[nth - 1];
        const isExplainedBy = (some: readonly Move[]): boolean =>
          before === undefined ? isCreated(state, some) : isMoved(cursor, before, state, some);
        const timely = moves.filter((move) => !isLate(cursor, move, moves, state.at));
        if (isExplainedBy(timely)) continue;
        const what = `went from ${before?.offset ?? "nowhere"} to ${state.offset}`;
        if (!isExplainedBy(moves)) this.#violate(cursor, what, state.at);
        const change = `the cursor ${name} of ${String(log)} ${what} at step ${state.at}`;
        this.#world.violate("late-request", `${change}: a call undid a later one`);
      }
      const isAsked = moves.some(
        (move) =>
          move.type === "delete" &&
          mayActAt(move.call, deletedAt) &&
          !isLate(cursor, move, moves, deletedAt),
      );
      if (deletedAt < log.deletedAt && !isAsked) this.#violate(cursor, "was deleted", deletedAt);
    }
  }

  #violate({ name, log }: TrueCursor, what: string, at: number): never {
    const change = `the cursor ${name} of ${String(log)} ${what} at step ${at}`;
    return this.#world.violate("unasked", `no call explains that ${change}`);
  }
}

/** Returns true if an operator's call would undo a later one. Two moves forward don't clash. */
function isLate({ log }: TrueCursor, move: Move, moves: readonly Move[], at: number): boolean {
  const isOrder = ({ type }: Move): boolean => type === "set" || type === "delete";
  const isForward = (each: Move): boolean => each.type === "set" && !each.reset;
  const clashes = (later: Move): boolean =>
    isOrder(later) && later.handle.log === log && !(isForward(move) && isForward(later));
  return (
    isOrder(move) && moves.some((later) => clashes(later) && isOutdated(move.call, later.call, at))
  );
}

function isCreated({ offset, startOffset, at }: CursorState, moves: readonly Move[]): boolean {
  return moves.some((move) => {
    if (move.type === "loop") return move.call.beganAt <= at && offset <= startOffset;
    return move.type === "set" && move.to === offset && mayActAt(move.call, at);
  });
}

/** One entry can hold the changes of several calls, so this follows all chains of them. */
function isMoved(
  { log, name, states }: TrueCursor,
  before: CursorState,
  after: CursorState,
  moves: readonly Move[],
): boolean {
  const wantedFrom = (offset: number): number =>
    log.next(filterOf(name), offset || after.startOffset, after.at)?.offset ?? Infinity;
  // A former holder may move the cursor until somebody else claims it.
  const fences = [before, after].flatMap(({ holder, epoch, isLapsed }) =>
    holder === "" ? [0, isLapsed ? epoch : epoch - 1] : [epoch],
  );
  // A move from the oldest record is stored as one from 0. If another reader's commit of a trimmed
  // record comes first, the move still applies, and passes only records that are gone.
  const isFromOldest = ({ call }: Move): boolean =>
    states.some(
      ({ offset, at }, nth) =>
        offset === 0 && at < after.at && call.beganAt <= (states[nth + 1]?.at ?? Infinity),
    );
  const endOf = (move: Move, from: number): number | undefined => {
    // An operator needs no claim.
    if (move.type === "set") return move.reset ? move.to : Math.max(from, move.to);
    if (!("to" in move) || !fences.includes(move.epoch)) return undefined;
    const first = isFromOldest(move) ? Math.max(from, after.startOffset) : from;
    return wantedFrom(first) >= move.floor ? Math.max(from, move.to) : undefined;
  };
  const acting = moves.filter((move) =>
    move.type === "after"
      ? move.copies().some(({ index }) => index === after.index)
      : mayActAt(move.call, after.at),
  );
  const reached = new Set([before.offset]);
  for (const from of reached) for (const move of acting) reached.add(endOf(move, from) ?? from);
  // The client may send a commit twice, and a copy can arrive after the answer.
  for (const move of moves) {
    const isCopy = move.type === "commit" && move.call.endedAt < after.at && !isRefused(move.call);
    if (isCopy) reached.add(endOf(move, before.offset) ?? before.offset);
  }
  // The same holds for a loop's own commit, which passes the records that its filter leaves out.
  // A loop lasts long, so this counts only directly after the cursor's first commit.
  const followsFirstCommit = states[states.indexOf(before) - 1]?.offset === 0;
  const skipsFromOldest =
    followsFirstCommit && acting.some((move) => move.type === "loop" && isFromOldest(move));
  const limitOf = (end: number): number =>
    wantedFrom(skipsFromOldest ? Math.max(end, after.startOffset) : end);
  return [...reached].some((end) => end <= after.offset && after.offset <= limitOf(end));
}
