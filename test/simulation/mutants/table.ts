/** Makes the table of mutants for docs/internals/testing.md. It has no side effects. */
import type { Mutant } from "./mutant.js";
import type { Trial } from "./workshop.js";

/** The result for a mutant. */
export interface Kill {
  readonly mutant: Mutant;
  readonly runs: number;
  readonly seconds: number;
  /** The run that found it, or undefined if none did. */
  readonly trial?: Trial;
  /** The file of tests that found it, if it wasn't found by a run of the simulator. */
  readonly tests?: string;
  readonly invariant?: string;
  /** The step at which the run failed. */
  readonly stepCount?: number;
  readonly message?: string;
}

const begin = "<!-- mutants: written by npm run test:mutants -- --write -->";
const end = "<!-- /mutants -->";

export function tableOf(kills: readonly Kill[]): string {
  const rows = kills.map((kill) => {
    const { name, rule, why } = kill.mutant;
    return `| ${[name, rule, ...finderOf(kill), why].join(" | ")} |`;
  });
  const head = ["| Mutant | Rule | On | Seed | Step | Seen by | Effect |"];
  return [...head, "| --- | --- | --- | --- | --- | --- | --- |", ...rows].join("\n");
}

function finderOf({ trial, tests, stepCount, invariant }: Kill): unknown[] {
  if (tests !== undefined) return ["tests", "–", "–", `\`${tests}\``];
  if (trial === undefined) return ["–", "–", "–", "survives"];
  return [trial.arena, trial.seed, stepCount, invariant];
}

/**
 * Returns the text with a new table between its markers. Mutants without a kill keep their rows.
 *
 * @param names All mutants, in order.
 */
export function withTable(text: string, kills: readonly Kill[], names: readonly string[]): string {
  const [before, rest] = text.split(begin);
  const [table, after] = rest?.split(end) ?? [];
  if (before === undefined || table === undefined || after === undefined)
    throw new Error("the markers are missing");
  const rows = new Map<string | undefined, string>();
  const [head = "", line = "", ...fresh] = tableOf(kills).split("\n");
  for (const row of [...table.split("\n"), ...fresh]) rows.set(row.split("|")[1]?.trim(), row);
  const all = names.flatMap((name) => rows.get(name) ?? []);
  return `${before}${begin}\n\n${[head, line, ...all].join("\n")}\n\n${end}${after}`;
}
