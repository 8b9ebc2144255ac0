/**
 * Registers each call of a producer for per-log ordering (append-order.ts) and for back-pressure
 * through `ready()` (workload.ts). A tracker only keeps counts; it doesn't queue or send calls. See
 * "Ordering and back-pressure" in docs/internals/client.md.
 *
 * Invariant: each `enter` is followed by exactly one `leave`.
 */
import { ProglogError } from "../../../common/errors.ts";
import type { QueuedMove } from "../writes/cursor-moves.ts";
import type { PendingStep } from "../writes/joined-moves.ts";
import type { Offer } from "../writes/offers.ts";
import { afterAppends } from "../writes/append-order.ts";
import type { AppendOrder, Group } from "../writes/append-order.ts";
import { commitWeight, Workload } from "../writes/workload.ts";
import type { Readiness } from "../writes/workload.ts";

/**
 * Which calls a producer carries:
 * - `ordered`: calls that must reach the log in call order.
 * - `apart`: calls that are sent separately, so that they don't delay the ordered ones.
 * - `update`: the appends that `update()` makes with `after`. They don't wait for earlier appends,
 *   because `update()` has already waited for its turn.
 */
export type TrackerRole = "ordered" | "apart" | "update";

export interface CallTrackerParts {
  readonly role: TrackerRole;
  readonly order: AppendOrder;
  readonly readiness: Readiness;
  /** A workload that several producers share. Each call adds the buffer space that it uses. */
  readonly shared?: Workload | undefined;
}

/** The fields of an `AppendCall` that a tracker reads. */
interface TrackedCall {
  readonly isAlone: boolean;
  readonly fitsSeries: boolean;
  readonly options: { readonly w?: number | string | undefined };
  readonly move: PendingStep | undefined;
}

/** The fields of an `Offer` that the producer provides. The tracker adds the rest. */
export type OwnOffer = Omit<Offer, "producer" | "share" | "gates">;

/**
 * Records what `enter` counted for a call, so that `leave` can undo it. Consecutive calls with the
 * same values share one object.
 */
export interface Registration {
  readonly weight: number;
  readonly amount: number;
  readonly group: Group | undefined;
  readonly loop: Workload | undefined;
}

export class CallTracker {
  readonly readiness: Readiness;
  readonly #parts: CallTrackerParts;
  readonly #workload = new Workload();
  /**
   * The previous call's write concern or cursor turn. `#sharesCommit` uses it to predict whether
   * the next call can be committed together with that call. Undefined if no call can be.
   */
  #lastKind: string | QueuedMove | undefined;
  #lastRegistration: Registration | undefined;

  constructor(parts: CallTrackerParts) {
    this.#parts = parts;
    this.readiness = parts.readiness;
  }

  /** True if the calls must reach the log in their order. */
  get isOrdered(): boolean {
    return this.#parts.role === "ordered";
  }

  /**
   * Delays the step (cursor move or job completion) of a call with `after` until the earlier
   * appends to the log have settled.
   */
  behindEarlier(step: PendingStep): PendingStep {
    const { role, order } = this.#parts;
    if (role === "update") return step;
    return afterAppends(
      step,
      role === "ordered" && step.turn !== undefined ? [order.plain] : order.all,
    );
  }

  /**
   * Adds a call to its log's open appends and to the workloads.
   *
   * @param size `share` is the fraction of a full request that the call fills. `amount` is the
   *   buffer space that it uses.
   * @param offer Lets the call be sent together with other calls of its consumer.
   */
  enter(
    call: TrackedCall,
    size: { readonly share: number; readonly amount: number },
    offer?: OwnOffer,
  ): Registration {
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
    const last = this.#lastRegistration;
    const isSame = last?.weight === weight && last.amount === amount && last.group === group;
    return isSame && last.loop === loop
      ? last
      : (this.#lastRegistration = { weight, amount, group, loop });
  }

  #sharesCommit({ isAlone, fitsSeries, move, options: { w = "majority" } }: TrackedCall): boolean {
    const before = this.#lastKind;
    const joining = move === undefined ? String(w) : move.turn;
    const kind = (this.#lastKind = fitsSeries ? "majority" : isAlone ? undefined : joining);
    if (kind === undefined) return false;
    if (typeof kind === "string") return kind === before || this.#workload.isEmpty;
    return typeof before === "object" && before.moves === kind.moves && before.nth + 1 === kind.nth;
  }

  /**
   * Undoes `enter` when a call settles.
   *
   * @param result The receipt or error. Undefined if the call was ended by its own `signal` or
   *   `timeoutMs`.
   */
  leave({ weight, amount, group, loop }: Registration, result: unknown): void {
    const { order, shared } = this.#parts;
    this.#workload.remove(weight);
    loop?.remove(weight);
    shared?.remove(amount);
    if (group === undefined) return;
    // If an append that moves a cursor fails, the calls that wait for it at a gate still proceed.
    // The failure only keeps that consumer's cursor from advancing.
    if (loop !== undefined) order.moving.leave(group, undefined);
    else order.plain.leave(group, isUndelivered(result) ? result : undefined);
  }
}

/** True if an append failed to get through. False for a success or a permanent rejection. */
export function isUndelivered(result: unknown): result is ProglogError {
  if (!(result instanceof ProglogError)) return false;
  return result.retryable || result.outcome === "unknown" || result.code === "unavailable";
}
