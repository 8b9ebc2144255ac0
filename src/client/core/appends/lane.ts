/**
 * Enters the calls of one producer, in either client, into the order of their log (append-order.ts)
 * and into the workloads that `ready()` waits for (workload.ts).
 *
 * Invariant: each call that enters leaves once.
 */
import { ProglogError } from "../../../common/errors.js";
import type { Turn } from "../cursors/cursor-moves.js";
import type { PendingStep } from "../cursors/joined-moves.js";
import type { Offer } from "../cursors/offers.js";
import { behind } from "./append-order.js";
import type { AppendOrder, Group } from "./append-order.js";
import { commitWeight, Workload } from "./workload.js";
import type { Readiness } from "./workload.js";

/**
 * The role of a producer: calls that keep their order, calls that are sent separately, or the
 * appends of updates with `after`, which have already waited for their turn.
 */
export type LaneRole = "ordered" | "apart" | "update";

export interface LaneParts {
  readonly role: LaneRole;
  readonly order: AppendOrder;
  readonly readiness: Readiness;
  /** Counts the `amount` of each call, together with those of other producers. */
  readonly shared?: Workload | undefined;
}

/** A call of `produce`. */
interface LaneCall {
  readonly isAlone: boolean;
  readonly fitsSeries: boolean;
  readonly terms: { readonly w?: number | string | undefined };
  readonly move: PendingStep | undefined;
}

/** What only the producer knows about an `Offer`. */
export type OwnOffer = Omit<Offer, "producer" | "share" | "gates">;

/** Where a call is counted. Equal calls in a row share this object. */
export interface Place {
  readonly weight: number;
  readonly amount: number;
  readonly group: Group | undefined;
  readonly loop: Workload | undefined;
}

export class Lane {
  readonly readiness: Readiness;
  readonly #parts: LaneParts;
  readonly #workload = new Workload();
  /** Decides whether the next call can share the commit of the last one. */
  #lastKind: string | Turn | undefined;
  #lastPlace: Place | undefined;

  constructor(parts: LaneParts) {
    this.#parts = parts;
    this.readiness = parts.readiness;
  }

  /** True if the calls must reach the log in their order. */
  get isOrdered(): boolean {
    return this.#parts.role === "ordered";
  }

  /** Makes the step of a call with `after` wait for the earlier appends to the log. */
  behindEarlier(step: PendingStep): PendingStep {
    const { role, order } = this.#parts;
    if (role === "update") return step;
    return behind(step, role === "ordered" && step.turn !== undefined ? [order.plain] : order.all);
  }

  /**
   * @param size `share` is how much of a full request the call takes.
   * @param offer Lets the call travel with other calls of its loop.
   */
  enter(
    call: LaneCall,
    size: { readonly share: number; readonly amount: number },
    offer?: OwnOffer,
  ): Place {
    const { role, order, shared } = this.#parts;
    const { move } = call;
    const turn = role === "ordered" ? move?.turn : undefined;
    let share = 1;
    if (turn !== undefined) {
      order.turnTo(turn.moves);
      const gates = order.gatesFor(turn.moves);
      if (offer !== undefined && !call.isAlone)
        share = turn.moves.offer(turn, { producer: this, share: size.share, gates, ...offer });
    }
    if (this.#sharesCommit(call)) share = Math.min(1, size.share);
    const weight = Math.ceil(share * commitWeight);
    const amount = shared === undefined ? 0 : size.amount;
    const loop = role === "update" ? undefined : move?.turn?.moves.workload;
    const open = move === undefined ? order.plain : loop && order.moving;
    const group = role === "ordered" ? open?.enter() : undefined;
    this.#workload.add(weight, this.readiness);
    loop?.add(weight, this.readiness);
    shared?.add(amount, this.readiness);
    const last = this.#lastPlace;
    const isSame = last?.weight === weight && last.amount === amount && last.group === group;
    return isSame && last.loop === loop
      ? last
      : (this.#lastPlace = { weight, amount, group, loop });
  }

  #sharesCommit({ isAlone, fitsSeries, move, terms: { w = "majority" } }: LaneCall): boolean {
    const before = this.#lastKind;
    const joining = move === undefined ? String(w) : move.turn;
    const kind = (this.#lastKind = fitsSeries ? "majority" : isAlone ? undefined : joining);
    if (kind === undefined) return false;
    if (typeof kind === "string") return kind === before || this.#workload.isEmpty;
    return typeof before === "object" && before.moves === kind.moves && before.nth + 1 === kind.nth;
  }

  /** @param result How the call has ended; undefined after an abort, or at its own `timeoutMs`. */
  leave({ weight, amount, group, loop }: Place, result: unknown): void {
    const { order, shared } = this.#parts;
    this.#workload.remove(weight);
    loop?.remove(weight);
    shared?.remove(amount);
    if (group === undefined) return;
    // A failed move only concerns its own loop, whose cursor then stays.
    if (loop !== undefined) order.moving.leave(group, undefined);
    else order.plain.leave(group, isUndelivered(result) ? result : undefined);
  }
}

/** False for a success, and for a refusal that no further try would change. */
export function isUndelivered(result: unknown): result is ProglogError {
  if (!(result instanceof ProglogError)) return false;
  return result.retryable || result.outcome === "unknown" || result.code === "unavailable";
}
