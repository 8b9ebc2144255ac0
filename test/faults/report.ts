/** Prints the run for a person to read, and counts the scenarios that passed and failed. */
import type { Mutant } from "../simulation/mutants/mutant.js";
import { guarantees } from "./guarantees.js";
import type { Result } from "./scenario.js";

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
    say("Guarantees:");
    for (const [name, text] of Object.entries(guarantees)) say(`  ${name.padEnd(14)}${text}`);
    if (this.#bug === undefined) return;
    say(`\nThis run should fail. It tests a copy of the code with the bug ${this.#bug.name}:`);
    say(`  ${this.#bug.why}.`);
  }

  heading(text: string): void {
    say(`\n${text}`);
  }

  add({ name, seed }: { readonly name: string; readonly seed: number }, result: Result): void {
    const { done, checked, breaches, hint } = result;
    const line = `${name}: ${done}. ${figuresOf(result)}.`;
    if (breaches.length === 0) {
      this.#passed += 1;
      say(`ok    ${line} Checked ${checked.join(", ")}.`);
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

export function figuresOf({ acknowledged, outageMs }: Result): string {
  return `${acknowledged} appends acknowledged, longest outage ${(outageMs / 1000).toFixed(1)} s`;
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
