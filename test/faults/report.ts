/** Prints the run for a person to read, and counts the scenarios that passed and failed. */
import type { Span } from "../e2e/core/soak/summary.ts";
import type { Mutant } from "../simulation/mutants/mutant.ts";
import { alwaysChecked, guarantees } from "./guarantees.ts";
import type { Guarantee } from "./guarantees.ts";
import { lengthMsOf } from "./outage.ts";
import type { Result } from "./scenario.ts";

const indent = " ".repeat(6);
/** The harness's errors can quote the status of every node. */
const evidenceLengthMax = 400;

export class Report {
  #passed = 0;
  #failed = 0;
  readonly #bug: Mutant | undefined;

  constructor(bug: Mutant | undefined) {
    this.#bug = bug;
  }

  get hasFailed(): boolean {
    return this.#failed > 0;
  }

  /** The last line. */
  get total(): string {
    return `${this.#passed} passed, ${this.#failed} failed`;
  }

  begin(): void {
    const all = Object.keys(guarantees) as Guarantee[];
    const others = all.filter((name) => !alwaysChecked.includes(name));
    list("Every scenario checks these guarantees:", alwaysChecked);
    list("Some also check:", others);
    if (this.#bug === undefined) return;
    say(`\nThis run should fail. It tests a copy of the code with the bug ${this.#bug.name}:`);
    say(`  ${this.#bug.why}.`);
  }

  heading(text: string): void {
    say(`\n${text}`);
  }

  add({ name, seed }: { readonly name: string; readonly seed: number }, result: Result): void {
    const { done, alsoChecked, breaches, hint } = result;
    const line = `${name}: ${done}. ${figuresOf(result)}.`;
    if (breaches.length === 0) {
      this.#passed += 1;
      const also = alsoChecked === undefined ? "" : ` Also checked ${alsoChecked.join(", ")}.`;
      say(`ok    ${line}${also}`);
      return;
    }
    this.fail(line);
    for (const { guarantee, message } of breaches) {
      say(`${indent}Broken guarantee: ${guarantee}. ${guarantees[guarantee]}`);
      say(`${indent}Evidence: ${message.slice(0, evidenceLengthMax)}`);
    }
    if (hint !== undefined) write(`${indent}${hint}`);
    this.sayHowToRepeat({ name, seed });
  }

  /** Counts a failure, even one that kept the checks from running. */
  fail(text: string): void {
    this.#failed += 1;
    say(`FAIL  ${text}`);
  }

  sayHowToRepeat({ name, seed }: { readonly name: string; readonly seed: number }): void {
    const plant = this.#bug === undefined ? "" : ` --plant ${this.#bug.name}`;
    write(`${indent}Repeat it: npm run faults -- --seed ${seed} --only ${name}${plant}`);
  }

  end(): void {
    write(`\n${this.total}`);
  }
}

export function figuresOf({
  acknowledged,
  timeline,
}: Pick<Result, "acknowledged" | "timeline">): string {
  const appends = `${acknowledged} appends acknowledged`;
  if (timeline === undefined) return appends;
  const { outage, noMajority } = timeline;
  const down = noMajority === undefined ? "" : `, plus ${secondsOf(noMajority)} without a majority`;
  return `${appends}, longest outage ${secondsOf(outage)}${down}`;
}

function secondsOf(span: Span): string {
  return `${(lengthMsOf(span) / 1000).toFixed(1)} s`;
}

function list(heading: string, names: readonly Guarantee[]): void {
  say(heading);
  for (const name of names) say(`  ${name.padEnd(14)}${guarantees[name]}`);
}

/** On a terminal, wraps the text between words. In a file or a pipe, it stays one line. */
function say(text: string): void {
  const { isTTY, columns } = process.stdout;
  const width = isTTY && columns > 40 ? columns : Infinity;
  let rest = text;
  while (rest.length > width) {
    const end = rest.lastIndexOf(" ", width);
    if (end <= indent.length) break;
    write(rest.slice(0, end));
    rest = indent + rest.slice(end + 1);
  }
  write(rest);
}

function write(line: string): void {
  process.stdout.write(`${line}\n`);
}
