/**
 * `npm run bench -- --limits`: tries each documented limit on real nodes, and reports the longest
 * turn of their event loops. To add a limit, add a row to one of the groups.
 */
import { markdownTable } from "../markdown-table.js";
import type { BenchOptions } from "../options.js";
import { appendLimits } from "./appends.js";
import { largeRecordLimits } from "./large-records.js";
import { queueLimits } from "./queues.js";
import { readLimits } from "./reads.js";
import { scheduleLimits } from "./schedules.js";
import { searchLimits } from "./search.js";
import { Stage } from "./stage.js";
import type { LimitGroup, Measured } from "./stage.js";
import { logLimits, producerLimits } from "./tables.js";

const groups = [
  appendLimits,
  readLimits,
  largeRecordLimits,
  logLimits,
  producerLimits,
  queueLimits,
  scheduleLimits,
];

/** A longer turn delays heartbeats noticeably. */
const turnMsMax = 100;

type Result = Measured & { readonly name: string };
type Say = (line: string) => void;

/** Sets the exit code to 1 if a turn is too long, or if a node refuses a limit. */
export async function tryLimits(options: BenchOptions, say: Say): Promise<object> {
  const { only = "", within, records = 500_000 } = options;
  const results: Result[] = [];
  for (const group of [...groups, searchLimits(records, say)]) {
    const limits = group.limits.filter(({ name }) =>
      only.split("|").some((text) => name.toLowerCase().includes(text)),
    );
    if (limits.length > 0) results.push(...(await tryGroup({ ...group, limits }, within, say)));
  }
  if (results.length === 0) throw new Error(`No limit with "${only}" in its name was measured.`);
  const columns = [
    { title: "limit", of: ({ name }: Result) => name, isText: true },
    { title: "longest turn, ms", of: ({ turnMs }: Result) => String(turnMs) },
    { title: "open files", of: ({ openFiles }: Result) => String(openFiles) },
  ];
  say(["", ...markdownTable(columns, results)].join("\n"));
  const slow = results.filter(({ turnMs }) => turnMs > turnMsMax);
  if (slow.length > 0) {
    say(`\n${slow.length} of ${results.length} limits have a turn above ${turnMsMax} ms.`);
    process.exitCode = 1;
  }
  return { limits: results };
}

async function tryGroup(group: LimitGroup, within: string, say: Say): Promise<Result[]> {
  const stage = new Stage(group, within);
  const results: Result[] = [];
  try {
    await stage.addNode();
    await stage.addNode();
    if (group.voters !== undefined) {
      await stage.addNode();
      await stage.cluster.untilVoters(group.voters);
    }
    for (const limit of group.limits) {
      const measured = await stage.measure(limit).catch((error: unknown) => {
        process.stderr.write(`${limit.name}: FAILED: ${String(error)}\n`);
        process.exitCode = 1;
      });
      if (measured === undefined) continue;
      results.push({ name: limit.name, ...measured });
      say(`${limit.name}: ${measured.turnMs} ms on ${measured.node}, ${measured.openFiles} files`);
    }
    return results;
  } catch (error) {
    process.stderr.write(`${stage.cluster.logs()}\n`);
    throw error;
  } finally {
    await stage.close();
  }
}
