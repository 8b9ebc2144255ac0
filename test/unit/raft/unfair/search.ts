/**
 * Searches for a run of Raft cores that breaks a rule.
 *
 * If a node has reached a rare situation, the search repeats that run up to there, and continues
 * with another seed. So the costs of several unlikely steps add up instead of multiplying.
 */
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { pairName } from "../../../simulation/event-pairs.ts";
import type { Surroundings } from "./host.ts";
import { UnfairRun } from "./run.ts";
import type { Moment, Plan } from "./run.ts";

/** A situation, and a plan that reaches it. */
interface Known extends Moment {
  readonly plan: Plan;
  /** How often runs have reached it. A run that starts there counts a tenth. */
  weight: number;
}

/** A plan that reaches a situation by this time replaces the known one, for variety. */
const shortTime = 400;

export class UnfairSearch {
  runCount = 0;
  readonly known = new Map<string, Known>();
  /** The pairs of a host's event and a role that have occurred. */
  readonly pairs = new Set<string>();
  readonly #firstSeed: number;
  readonly #random: SeededRandom;
  readonly #focus: RegExp;

  /** @param focus Most runs continue from a situation that matches this. */
  constructor(seed: number, focus: RegExp) {
    this.#firstSeed = seed * 1e7;
    this.#random = new SeededRandom(seed, "search");
    this.#focus = focus;
  }

  /** Makes one more run. @returns Its plan and the broken rule, if it fails. */
  next(): { readonly plan: Plan; readonly rule: string } | undefined {
    const { plan: before = [], time = 0, node = 0 } = this.#chooseStart() ?? {};
    const plan = [...before, { time, node, seed: this.#firstSeed + this.runCount }];
    this.runCount += 1;
    const run = new UnfairRun(plan, this.#notePair);
    try {
      run.run();
    } catch (error) {
      return { plan, rule: (error as Error).message };
    }
    for (const [name, moment] of run.situations) {
      if (moment.time <= time) continue;
      const old = this.known.get(name);
      const isBetter = old === undefined || moment.time < Math.max(old.time, shortTime);
      const weight = (old?.weight ?? 0) + 1;
      this.known.set(name, isBetter ? { ...moment, plan, weight } : { ...old, weight });
    }
    return undefined;
  }

  readonly #notePair: Surroundings["observe"] = (_host, { type }, role) => {
    if (type !== "receive") this.pairs.add(pairName(type, role));
  };

  /** Of eight runs, one starts afresh, one from any rare situation, and six from the focus. */
  #chooseStart(): Known | undefined {
    const turn = this.runCount % 8;
    let rarest: Known | undefined;
    for (const [name, one] of turn === 0 ? [] : this.known) {
      const isCandidate = (turn === 1 || this.#focus.test(name)) && this.#random.chance(0.2);
      if (isCandidate && one.weight < (rarest?.weight ?? Infinity)) rarest = one;
    }
    if (rarest !== undefined) rarest.weight += 0.1;
    return rarest;
  }
}
