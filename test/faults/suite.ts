/**
 * Decides which scenario runs next. A round runs each chosen scenario once, and each further round
 * takes the next seed. A scenario depends only on its seed, so it can be repeated alone.
 */
import { editsOf } from "../simulation/mutants/mutant.ts";
import type { Edit } from "../simulation/mutants/mutant.ts";
import { buildCopy } from "./copy.ts";
import type { Options } from "./options.ts";
import { sectionOf } from "./page.ts";
import { runReal } from "./real-run.ts";
import type { Report } from "./report.ts";
import type { Named, Result } from "./scenario.ts";
import { simulatedScenarios } from "./simulated-scenarios.ts";
import type { SimulatedScenario } from "./simulated-scenarios.ts";

/** How many more rounds the simulator gets if the chosen scenarios miss a planted bug. */
const searchRoundsMax = 10;

export class Suite {
  /** The page's section for each real scenario so far. */
  readonly sections: string[] = [];
  /** The names of the scenarios that have run. */
  readonly #attempted = new Set<string>();
  readonly #options: Options;
  readonly #report: Report;
  readonly #evidencePrefix: string | undefined;
  readonly #edits: readonly Edit[];

  /** @param evidencePrefix The start of the paths of directories that failures leave behind. */
  constructor(options: Options, report: Report, evidencePrefix: string) {
    const { bug } = options;
    this.#options = options;
    this.#report = report;
    this.#evidencePrefix = bug === undefined ? evidencePrefix : undefined;
    this.#edits = bug === undefined ? [] : editsOf(bug);
  }

  async run(): Promise<void> {
    const { real, simulated, minutes, bug } = this.#options;
    const checkout = real.length === 0 ? "" : await buildCopy(this.#edits);
    let { seed } = this.#options;
    do {
      await this.#runReal(seed, checkout);
      await this.#runSimulated(seed, simulated, () => this.#isOver);
      seed += 1;
    } while (minutes !== undefined && !this.#isOver);
    if (bug === undefined) this.#listSkipped();
    else await this.#search(seed);
  }

  #listSkipped(): void {
    const names = [...this.#options.real, ...this.#options.simulated].map(({ name }) => name);
    const skipped = names.filter((name) => !this.#attempted.has(name)).join(", ");
    if (skipped !== "") this.#report.heading(`--minutes left no time for ${skipped}.`);
  }

  get #isBugFound(): boolean {
    return this.#options.bug !== undefined && this.#report.hasFailed;
  }

  get #isOver(): boolean {
    const isLate = process.uptime() > 60 * (this.#options.minutes ?? Infinity);
    // A run without a single scenario would pass without a check.
    return this.#isBugFound || (isLate && this.#attempted.size > 0);
  }

  async #runReal(seed: number, checkout: string): Promise<void> {
    const setup = { seed, checkout, evidencePrefix: this.#evidencePrefix };
    for (const [at, scenario] of this.#options.real.entries()) {
      if (this.#isOver) return;
      if (at === 0) this.#report.heading(`Three real nodes under load, seed ${seed}:`);
      await this.#attempt(scenario, seed, async () => {
        const result = await runReal(scenario, setup);
        if (this.#options.html !== undefined) this.sections.push(sectionOf(scenario, seed, result));
        return result;
      });
    }
  }

  async #runSimulated(
    seed: number,
    scenarios: readonly SimulatedScenario[],
    isOver: () => boolean,
  ): Promise<void> {
    const setup = { seed, edits: this.#edits };
    const heading = `Simulated clusters, seed ${seed} (often without a healthy majority, so outages aren't timed):`;
    for (const [at, scenario] of scenarios.entries()) {
      if (isOver()) return;
      if (at === 0) this.#report.heading(heading);
      // Loading the simulator takes seconds, so runs that don't need it skip that.
      const { runSimulated } = await import("./simulated-run.ts");
      await this.#attempt(scenario, seed, async () => runSimulated(scenario, setup));
    }
  }

  /** Some bugs only show in a power cut, or in a rare order of events. */
  async #search(firstSeed: number): Promise<void> {
    if (this.#isBugFound) return;
    this.#report.heading("The bug hasn't shown yet, so the simulator tries more seeds.");
    for (let round = 0; round < searchRoundsMax; round += 1) {
      await this.#runSimulated(firstSeed + round, simulatedScenarios, () => this.#isBugFound);
    }
    if (!this.#isBugFound) this.#report.fail("No scenario found the planted bug.");
  }

  async #attempt({ name }: Named, seed: number, run: () => Promise<Result>): Promise<void> {
    this.#attempted.add(name);
    try {
      this.#report.add({ name, seed }, await run());
    } catch (error) {
      this.#report.fail(`${name} couldn't run: ${(error as Error).message}`);
      this.#report.sayHowToRepeat({ name, seed });
    }
  }
}
