/**
 * `npm run bench -- --set age`: compares a cluster whose tables are full with a fresh one, and has
 * a client make two million calls. Each cluster has one node, because every node has all tables.
 */
import { fillLogs, measureRow } from "../clients/measure-row.ts";
import { namesIn, rowsOf, smallCalls } from "../clients/rows.ts";
import { proglog, withSides } from "../clients/sides.ts";
import type { Settings } from "../clients/sides.ts";
import type { BenchOptions } from "../options.ts";
import { resultOf, resultTables } from "../paired/figures.ts";
import type { Pair } from "../paired/slices.ts";
import { tell } from "../queues/queue-process.ts";
import { fillTables } from "./full-tables.ts";
import { costVerdict, heapVerdict, isUndecided } from "./verdicts.ts";

type Say = (line: string) => void;

/** A read at an offset uses none of the tables that grow. */
const agingCalls = smallCalls.filter((name) => name !== "record");
const offered = [...agingCalls, "idempotent", "schedule", "cancel", "delete", "heap"];
const mixedCalls = 2_000_000;
/** An undecided row is measured up to this often, and all its slices count. */
const measurementsMax = 6;
const sideNames = ["full", "fresh"];

/** @returns The size of the client's heap after each tenth of its calls. */
async function watchHeap(settings: Settings, scale: number, say: Say): Promise<number[]> {
  const row = { call: "mixed", shape: { clients: 1, depth: 1000 } };
  const calls = Math.ceil((scale * mixedCalls) / 10);
  const heapBytes: number[] = [];
  await proglog("mixed").run(settings, async (side) => {
    await fillLogs(side, [row]);
    await side.ask("start", { row });
    const startMs = performance.now();
    while (heapBytes.length < 10) {
      await side.ask("run", { calls, isWarmUp: true });
      heapBytes.push(...((await side.ask("heap")) as number[]));
    }
    say(`${10 * calls} mixed calls: ${((performance.now() - startMs) / 1000).toFixed(1)} s`);
  });
  return heapBytes;
}

export async function tryAge(options: BenchOptions, say: Say): Promise<object> {
  const { only, scale, records = 20_000, within, profiles, shapes } = options;
  const names = only === undefined ? offered : namesIn(only, offered);
  const rows = rowsOf(names, shapes ?? [{ clients: 4, depth: 10 }]);
  const measured = new Map(rows.map((row) => [row, new Array<Pair[]>()]));
  const settings = { setup: "single node", records, within, profiles } as const;
  const systems = sideNames.map((name) => proglog(name));
  // These calls aren't timed, so they run while the tables are filled.
  const heap = names.includes("heap") ? watchHeap(settings, scale, say) : undefined;
  for (let round = 0; round < options.rounds && rows.length > 0; round += 1) {
    await withSides(systems, settings, async (sides) => {
      await Promise.all(sides.map(async (side) => fillLogs(side, rows)));
      for (const node of sides[0]?.cluster?.nodes ?? []) await fillTables(node, scale, say);
      await heap;
      for (const [row, rounds] of measured) {
        const pairs: Pair[] = [];
        for (let count = 0; count < measurementsMax; count += 1) {
          pairs.push(...(await measureRow(sides, { row, round }, options, say)));
          if (!isUndecided(resultOf(row.title, [pairs]))) break;
        }
        rounds.push(pairs);
      }
    });
  }
  const results = Array.from(measured, ([{ title }, rounds]) => resultOf(title, rounds));
  if (results.length > 0) say(resultTables(results, sideNames).join("\n"));
  const heapBytes = await heap;
  const verdicts = [...results.map(costVerdict), ...(heapBytes ? [heapVerdict(heapBytes)] : [])];
  tell(verdicts, say);
  return { sides: sideNames, scale, rows: results, heapBytes, verdicts };
}
