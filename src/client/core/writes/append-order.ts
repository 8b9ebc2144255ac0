/**
 * Makes an append with `after` wait for the client's earlier ordered appends to the same log. If
 * one of those can't be delivered, the waiting append fails too. Otherwise, a job could be marked
 * as done without its records. See "Ordering and back-pressure" in docs/internals/client.md.
 *
 * Invariant: a call waits only for calls that were open (unsettled) when the program made it. So no
 * two calls wait for each other.
 */
import { ProglogError } from "../../../common/errors.ts";
import type { SmallSet } from "../../../common/small-map.ts";
import type { PendingStep } from "./joined-moves.ts";

/** A one-time barrier that opens when all appends in front of it have settled. */
export class Gate {
  isOpen = false;
  /** Resolves when the gate opens. Rejects if an append in front of it can't be delivered. */
  readonly opened: Promise<void>;
  #resolve: (() => void) | undefined;
  #reject: ((error: ProglogError) => void) | undefined;

  constructor() {
    this.opened = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  open(): void {
    this.isOpen = true;
    this.#resolve?.();
  }

  fail(cause: ProglogError): void {
    const detail = "Nothing was appended, because an earlier append to the log wasn't delivered.";
    // The error isn't retryable, because a retry of this call alone would append its records
    // without those of the earlier append.
    const options = { cause, retryable: false };
    this.#reject?.(new ProglogError("unavailable", `${detail} ${cause.message}`, options));
  }
}

/** Consecutive appends with no gate between them. For speed, only their count is stored. */
export interface Group {
  openCount: number;
  /** Opens when the appends of this group and of all earlier groups have settled. */
  gate: Gate | undefined;
  next: Group | undefined;
}

/** Tracks unsettled appends in call order, as a linked list of groups. */
export class OpenAppends {
  #first: Group | undefined;
  #last: Group | undefined;
  readonly #busy: SmallSet<OpenAppends> | undefined;

  /** @param busy This object adds itself to that set while it has unsettled appends. */
  constructor(busy?: SmallSet<OpenAppends>) {
    this.#busy = busy;
  }

  enter(): Group {
    if (this.#last === undefined || this.#last.gate !== undefined) {
      const group = { openCount: 0, gate: undefined, next: undefined };
      if (this.#last === undefined) this.#first = group;
      else this.#last.next = group;
      this.#last = group;
      this.#busy?.add(this);
    }
    this.#last.openCount += 1;
    return this.#last;
  }

  /**
   * Removes a settled append from its group.
   *
   * @param loss The append's error, if it couldn't be delivered. All gates that wait for the append
   *   then fail with this cause.
   */
  leave(group: Group, loss: ProglogError | undefined): void {
    group.openCount -= 1;
    for (let one: Group | undefined = group; loss && one; one = one.next) {
      one.gate?.fail(loss);
      // Drop the failed gate, so that future calls get a new one. They needn't fail, because the
      // program already knows of this failure when it makes them.
      one.gate = undefined;
    }
    for (; this.#first?.openCount === 0; this.#first = this.#first.next) this.#first.gate?.open();
    if (this.#first !== undefined) return;
    this.#last = undefined;
    this.#busy?.delete(this);
  }

  /** Returns a gate behind all appends that are open now, or undefined if none is open. */
  gate(): Gate | undefined {
    return this.#last && (this.#last.gate ??= new Gate());
  }
}

/** A client's ordered appends to one log. */
export class AppendOrder {
  /** The appends without `after`. */
  readonly plain: OpenAppends;
  /**
   * The appends that move a cursor. They are tracked separately from `plain`, because the appends
   * of one consumer can share a Raft commit. A gate between them would prevent that.
   */
  readonly moving: OpenAppends;
  readonly all: readonly OpenAppends[];
  /**
   * The consumer that made the latest append in `moving`. Its gate opens when the earlier appends
   * of all other consumers have settled.
   */
  #newest: { readonly loop: object; readonly gate: Gate | undefined } | undefined;

  constructor(busy?: SmallSet<OpenAppends>) {
    this.plain = new OpenAppends(busy);
    this.moving = new OpenAppends(busy);
    this.all = [this.plain, this.moving];
  }

  /**
   * Records which consumer makes the next append. If the consumer has changed, a gate separates its
   * appends from the earlier ones. Call this before `moving.enter()`, so that the append doesn't
   * wait for itself.
   */
  turnTo(loop: object): void {
    if (this.#newest?.loop !== loop) this.#newest = { loop, gate: this.moving.gate() };
  }

  /**
   * Returns the closed gates that a consumer's next call with `after` must wait for. They don't
   * cover that consumer's own calls, which `CursorMoves` orders.
   */
  gatesFor(loop: object): Gate[] {
    const others = this.#newest?.loop === loop ? this.#newest.gate : this.moving.gate();
    return [this.plain.gate(), others].filter((gate): gate is Gate => gate?.isOpen === false);
  }
}

/**
 * Delays a call's step (its cursor move or job completion). The returned promise resolves only
 * after all appends that are now in `earlier` have settled.
 */
export function afterAppends(step: PendingStep, earlier: readonly OpenAppends[]): PendingStep {
  const gates = earlier.map((appends) => appends.gate()).filter((gate) => gate !== undefined);
  if (gates.length === 0) return step;
  const later = Promise.all(gates.map(async ({ opened }) => opened)).then(async () => step);
  // Prevent an unhandled rejection: if the call fails early, nothing awaits `later`.
  later.catch(() => undefined);
  return Object.assign(later, { turn: step.turn, gates });
}
