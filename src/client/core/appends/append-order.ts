/**
 * Keeps an append with `after` behind the client's earlier ordered appends to the same log. If one
 * of those can't be delivered, it fails too. Otherwise, a job could be done without its records.
 *
 * Invariant: a call waits only for calls that were open when the program made it. So no two calls
 * wait for each other.
 */
import { ProglogError } from "../../../common/errors.js";
import type { FewSet } from "../../../common/few.js";
import type { PendingStep } from "../cursors/joined-moves.js";

/** Opens when certain appends have ended. */
export class Gate {
  isOpen = false;
  /** Rejects if one of them can't be delivered. */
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
    // Repeating only this call would leave out the earlier records.
    const options = { cause, retryable: false };
    this.#reject?.(new ProglogError("unavailable", `${detail} ${cause.message}`, options));
  }
}

/** Appends between which no call has asked for a gate. They are only counted, which is quick. */
export interface Group {
  openCount: number;
  /** For this group and all earlier ones. */
  gate: Gate | undefined;
  next: Group | undefined;
}

/** Appends that haven't ended, in the order of the calls. */
export class OpenAppends {
  #first: Group | undefined;
  #last: Group | undefined;
  readonly #busy: FewSet<OpenAppends> | undefined;

  /** @param busy Contains this object while it has open appends. */
  constructor(busy?: FewSet<OpenAppends>) {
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

  /** @param loss The append's error, if the calls that wait for it must fail. */
  leave(group: Group, loss: ProglogError | undefined): void {
    group.openCount -= 1;
    for (let one: Group | undefined = group; loss && one; one = one.next) {
      one.gate?.fail(loss);
      // The program knows of this failure when it makes its next call.
      one.gate = undefined;
    }
    for (; this.#first?.openCount === 0; this.#first = this.#first.next) this.#first.gate?.open();
    if (this.#first !== undefined) return;
    this.#last = undefined;
    this.#busy?.delete(this);
  }

  /** The gate behind all appends so far; undefined if they have ended. */
  gate(): Gate | undefined {
    return this.#last && (this.#last.gate ??= new Gate());
  }
}

/** A client's ordered appends to one log. */
export class AppendOrder {
  readonly plain: OpenAppends;
  /** Those that move a cursor. They share commits, so they must not wait for each other here. */
  readonly moving: OpenAppends;
  readonly all: readonly OpenAppends[];
  /** The loop of the newest call in `moving`, and the gate behind the calls of other loops. */
  #newest: { readonly loop: object; readonly gate: Gate | undefined } | undefined;

  constructor(busy?: FewSet<OpenAppends>) {
    this.plain = new OpenAppends(busy);
    this.moving = new OpenAppends(busy);
    this.all = [this.plain, this.moving];
  }

  /** Call this before a call of the loop enters `moving`. */
  turnTo(loop: object): void {
    if (this.#newest?.loop !== loop) this.#newest = { loop, gate: this.moving.gate() };
  }

  /** What a call with `after` must wait for, apart from the earlier calls of its own loop. */
  gatesFor(loop: object): Gate[] {
    const others = this.#newest?.loop === loop ? this.#newest.gate : this.moving.gate();
    return [this.plain.gate(), others].filter((gate): gate is Gate => gate?.isOpen === false);
  }
}

/** Makes the step of a call wait for the appends that are open now. */
export function behind(step: PendingStep, earlier: readonly OpenAppends[]): PendingStep {
  const gates = earlier.map((appends) => appends.gate()).filter((gate) => gate !== undefined);
  if (gates.length === 0) return step;
  const later = Promise.all(gates.map(async ({ opened }) => opened)).then(async () => step);
  // If the call fails early, nothing awaits its step.
  later.catch(() => undefined);
  return Object.assign(later, { turn: step.turn, gates });
}
