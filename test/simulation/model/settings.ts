/**
 * The settings of logs and queues. A call must explain each change of a setting, and a call that is
 * over must never undo a later one that was acknowledged. moves.ts checks the same for cursors.
 */
import type { World } from "../world.ts";
import { isOutdated, mayActAt } from "./call.ts";
import type { Call } from "./call.ts";

type Values = Readonly<Record<string, unknown>>;

/** A log or a queue. */
export interface Settable {
  readonly deletedAt: number;
  /** All settings that it has had, oldest first. */
  readonly settings: readonly { readonly at: number }[];
  toString(): string;
}

export interface Setting<Subject> {
  readonly values: object;
  readonly call: Call;
  /** False if the call can't have changed this log or queue. */
  readonly mayBeFor: (subject: Subject) => boolean;
}

export class Settings<Subject extends Settable> {
  /** Every call that may change settings. */
  readonly calls: Setting<Subject>[] = [];
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  /** Checks that these calls, which may have deleted a log or queue, weren't all too late. */
  judgeDeletion(subject: Subject, deletions: readonly Call[]): void {
    const calls = this.calls.filter(({ mayBeFor }) => mayBeFor(subject));
    this.#checkTimely(deletions, calls, subject.deletedAt, `${String(subject)} was deleted`);
  }

  #checkTimely(
    causes: readonly Call[],
    others: readonly Setting<Subject>[],
    at: number,
    change: string,
  ): void {
    if (causes.some((cause) => !others.some(({ call }) => isOutdated(cause, call, at)))) return;
    const steps = causes.map(({ beganAt }) => beganAt).join(" or ");
    const why = `the call of step ${steps} undid a later one`;
    this.#world.violate("late-request", `${change} at step ${at}: ${why}`);
  }

  judge(subject: Subject): void {
    const calls = this.calls.filter(({ mayBeFor }) => mayBeFor(subject));
    for (const [nth, { at, ...after }] of subject.settings.entries()) {
      const before: Values | undefined = subject.settings[nth - 1];
      for (const [name, value] of Object.entries(after)) {
        if (before === undefined || before[name] === value) continue;
        // A worker's option gives a queue its first log of results.
        if (name === "results" && before[name] == null) continue;
        const valueOf = ({ values }: Setting<Subject>): unknown => (values as Values)[name];
        const causes = calls.filter((each) => valueOf(each) === value && mayActAt(each.call, at));
        const change = `${name} of ${String(subject)} became ${JSON.stringify(value)}`;
        if (causes.length === 0)
          this.#world.violate("unasked", `no call explains that ${change} at step ${at}`);
        const others = calls.filter((each) => valueOf(each) !== undefined);
        this.#checkTimely(
          causes.map(({ call }) => call),
          others,
          at,
          change,
        );
      }
    }
  }
}
