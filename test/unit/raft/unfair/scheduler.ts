/**
 * The time and the chance of one unfair run.
 *
 * Everything that happens to a core is a task in a lane, such as a link, a disk or a fetch. A lane
 * can be frozen for many terms while the others work at full speed.
 */
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

/** The values that each rate can have. Most are the probability of something in one time step. */
const rateChoices = {
  tick: [0.1, 0.2, 0.4],
  /** The longest ordinary delay, and the scale of long ones, in time steps. */
  jitter: [1, 2, 4],
  long: [40, 120, 400],
  lose: [0, 0, 0.02, 0.1],
  duplicate: [0, 0.02, 0.1],
  holdMessage: [0, 0.01, 0.05, 0.2],
  holdHost: [0, 0.02, 0.2],
  holdFetch: [0.2, 0.9, 1],
  /** The share of a host's held tasks that wait for their node to get a certain role. */
  awaitRole: [0, 0.5, 1],
  freeze: [0, 0.01, 0.04],
  /** A node is frozen just as it becomes a candidate or a leader. */
  ambush: [0, 0.1, 0.3, 0.6],
  crash: [0, 0, 0.002, 0.02],
  /** Several nodes time out at once, which splits the votes. */
  rush: [0, 0.01, 0.03],
  loadFails: [0, 0.1, 0.7],
  unreachable: [0, 0.1, 0.7],
  full: [0, 0, 0.005],
  propose: [0.01, 0.1, 0.4],
  read: [0, 0.05, 0.3],
  change: [0, 0.05, 0.5, 1],
  /** The share of the drawn demotions and removals of voters that are tried. */
  shrink: [0.01, 0.1, 1],
  transfer: [0, 0.005, 0.05],
  compact: [0.02, 0.3, 1],
};

type Rates = Record<keyof typeof rateChoices, number>;

interface Task {
  readonly act: () => void;
  /** When the task's lane thaws. */
  readonly frozenUntil: () => number;
}

export class Scheduler {
  now = 0;
  /** Once this is true, no fault happens any more, and nothing is delayed. */
  isHealed = false;
  random: SeededRandom;
  rates: Rates;
  /** The tasks by their time. */
  readonly #agenda: (Task[] | undefined)[] = [];

  constructor(seed: number) {
    this.random = new SeededRandom(seed, "start");
    this.rates = this.#drawRates();
  }

  /** Continues with other random numbers and other rates. */
  reseed(seed: number): void {
    this.random = new SeededRandom(seed);
    this.rates = this.#drawRates();
  }

  #drawRates(): Rates {
    const drawn = Object.entries(rateChoices).map(([name, some]) => [name, this.pick(...some)]);
    return Object.fromEntries(drawn) as Rates;
  }

  chance(rate: number): boolean {
    return !this.isHealed && rate > 0 && this.random.next() < rate;
  }

  below(count: number): number {
    return Math.floor(this.random.next() * count);
  }

  pick<T>(...some: readonly T[]): T {
    return this.random.pick(some);
  }

  /** Runs `act` after a delay, which is a long one with the probability `holdRate`. */
  later(holdRate: number, act: () => void, frozenUntil = (): number => 0): void {
    const { long, jitter } = this.rates;
    const usual = this.isHealed ? 1 : jitter;
    const delayMax = this.chance(holdRate) ? long * this.pick(0.2, 1, 3) : usual;
    this.#add(this.now + 1 + this.below(delayMax), { act, frozenUntil });
  }

  #add(time: number, task: Task): void {
    (this.#agenda[time] ??= []).push(task);
  }

  /** Runs the tasks of this time step, and postpones those whose lane is frozen. */
  runDue(): void {
    for (const task of this.#agenda[this.now] ?? []) {
      const until = task.frozenUntil();
      if (until > this.now) this.#add(until + this.below(4 * this.rates.jitter), task);
      else task.act();
    }
  }

  /** Brings a share of the waiting tasks forward. */
  hurry(share: number): void {
    for (const [delay, tasks = []] of this.#agenda.splice(this.now + 1).entries()) {
      for (const task of tasks)
        this.#add(this.now + 1 + (this.random.chance(share) ? this.below(40) : delay), task);
    }
  }
}
