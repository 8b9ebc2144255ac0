/**
 * `npm run bench -- --against` and `--clients`: benchmarks this build alone, or alternating with
 * another build or another system. Each round starts new processes, and measures all rows on them.
 */
import type { BenchOptions } from "../options.ts";
import { resultOf, resultTables } from "../paired/figures.ts";
import type { Pair } from "../paired/slices.ts";
import { builtCheckout } from "./builds.ts";
import { fillLogs, measureRow } from "./measure-row.ts";
import { cloudNames, httpNames, namesIn, rateNames, rowNames, rowsOf, smallCalls } from "./rows.ts";
import { bullmq, etcd, proglog, withSides } from "./sides.ts";
import type { System } from "./sides.ts";

const usualShapes = [
  { clients: 200, depth: 1 },
  { clients: 20, depth: 10 },
];

/** @throws Error if the options don't fit together. */
function wantedNames({ peer, against, only, idle, isCloud, shapes }: BenchOptions): string[] {
  const choose = (usual: string[], offered = usual): string[] =>
    only === undefined ? usual : namesIn(only, offered);
  if (peer === "nats" || peer === "redis")
    throw new Error("--clients has the peers etcd and bullmq");
  if (peer !== undefined && ((against ?? idle) !== undefined || isCloud)) {
    throw new Error("in a paired run, --peer excludes --against, --idle and --cloud");
  }
  if (peer === "bullmq") return choose(["jobs", "one-node"]);
  if (peer === "etcd") {
    const usual = [...smallCalls.filter((name) => name !== "jobs"), "etcd3-append", "etcd3-last"];
    return choose(usual, [...usual, "offset", "compressed", "single"]);
  }
  if (isCloud) return choose(cloudNames, [...cloudNames, ...rateNames]);
  if (idle !== undefined) return choose(["jobs", "commit"]);
  const usual = [...smallCalls, "single", "read", "batch", ...httpNames];
  return choose(shapes ? smallCalls : usual, rowNames);
}

function systemsOf({ peer, against }: BenchOptions): System[] {
  const own = proglog("proglog");
  if (peer !== undefined) return [own, peer === "etcd" ? etcd : bullmq];
  return against === undefined ? [own] : [own, proglog("other", builtCheckout(against))];
}

export async function compareClients(
  options: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  const { shapes = usualShapes, idle, processes, within, profiles } = options;
  const rows = rowsOf(wantedNames(options), shapes);
  if (rows.some(({ shape }) => shape.clients < processes)) {
    throw new Error("--processes must not exceed the clients of any row");
  }
  const measured = new Map(rows.map((row) => [row, new Array<Pair[]>()]));
  const systems = systemsOf(options);
  for (const setup of new Set(rows.map((row) => row.setup))) {
    const wanted = rows.filter((row) => row.setup === setup);
    const { records = setup === "zones" || setup === "regions" ? 8000 : 160_000 } = options;
    for (let round = 0; round < options.rounds; round += 1) {
      const settings = { setup, idle, processes, records, within, profiles };
      await withSides(systems, settings, async (sides) => {
        for (const row of wanted) {
          // Filling a later row's log now would push this row's keys out of the nodes' memory.
          await Promise.all(sides.map(async (side) => fillLogs(side, [row])));
          measured.get(row)?.push(await measureRow(sides, { row, round }, options, say));
        }
      });
    }
  }
  const results = Array.from(measured, ([{ title }, rounds]) => resultOf(title, rounds));
  const names = systems.map(({ name }) => name);
  say(resultTables(results, names).join("\n"));
  if (options.rounds === 1 && names.length > 1) {
    say("With one round, the intervals omit the differences between processes of the same build.");
  }
  return { sides: names, rounds: options.rounds, rows: results };
}
