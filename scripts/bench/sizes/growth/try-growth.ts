/**
 * `npm run bench -- --growth`: measures costs that must stay low while a log grows, and compares
 * each with its aim. To add a cost, add a trial.
 */
import { inspect } from "node:util";

import { markdownTable } from "../../markdown-table.ts";
import type { BenchOptions } from "../../options.ts";
import { clientTrials } from "./client-memory.ts";
import { compressionTrials } from "./compression.ts";
import { keyTrials } from "./keys.ts";
import { pageTrial } from "./pages.ts";
import { plainLogTrial } from "./plain-log.ts";
import { segmentTrial } from "./segments.ts";
import { spaced } from "./trial.ts";
import type { Figure, Row } from "./trial.ts";

const growthTrials = [
  ...keyTrials,
  pageTrial,
  plainLogTrial,
  ...clientTrials,
  segmentTrial,
  ...compressionTrials,
];

/** Undefined if there is no aim. */
function isMet({ row: { aim }, value }: Figure): boolean | undefined {
  if (aim === undefined) return undefined;
  return "most" in aim ? value <= aim.most : value >= aim.least;
}

function short(value: number): string {
  return value >= 100 ? spaced(value) : String(Number(value.toPrecision(3)));
}

function aimText({ aim }: Row): string {
  if (aim === undefined) return "–";
  return "most" in aim ? `≤ ${short(aim.most)}` : `≥ ${short(aim.least)}`;
}

function cellsOf(figure: Figure) {
  const { row, size = "", value, detail = "" } = figure;
  return {
    row: row.name,
    size,
    figure: short(value),
    aim: aimText(row),
    met: isMet(figure) === undefined ? "–" : isMet(figure) === true ? "yes" : "NO",
    detail,
  };
}

/** Sets the exit code to 1 if a row misses its aim, or if a trial fails. */
export async function tryGrowth(
  options: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  const { only = "" } = options;
  const isWanted = ({ name }: Row): boolean =>
    only.split("|").some((text) => name.toLowerCase().includes(text));
  const wanted = growthTrials.filter(({ rows }) => rows.some(isWanted));
  if (wanted.length === 0) throw new Error(`No row has "${only}" in its name.`);
  const figures: Figure[] = [];
  for (const trial of wanted) {
    try {
      for await (const figure of trial.measure(options)) {
        if (!isWanted(figure.row)) continue;
        figures.push(figure);
        say(Object.values(cellsOf(figure)).filter(Boolean).join("; "));
      }
    } catch (error) {
      process.stderr.write(`${trial.rows.find(isWanted)?.name}: FAILED: ${inspect(error)}\n`);
      process.exitCode = 1;
    }
  }
  const rows = wanted.flatMap((trial) => trial.rows);
  figures.sort((one, other) => rows.indexOf(one.row) - rows.indexOf(other.row));
  const columns = (["row", "size", "figure", "aim", "met", "detail"] as const).map((title) => ({
    title,
    of: (figure: Figure) => cellsOf(figure)[title],
    isText: title !== "figure" && title !== "aim",
  }));
  say(["", ...markdownTable(columns, figures)].join("\n"));
  const missed = figures.filter((figure) => isMet(figure) === false);
  if (missed.length > 0) {
    say(`\n${missed.length} of ${figures.length} figures miss their aim.`);
    process.exitCode = 1;
  }
  const growth = figures.map((figure) => {
    const { row, ...measured } = figure;
    return { name: row.name, aim: row.aim, ...measured, isMet: isMet(figure) };
  });
  return { growth };
}
