/**
 * `npm run bench -- --set calls`: times every public call on one node, one call at a time, and
 * compares it with the nearest tuned call. It finds calls that are much slower than they need to be.
 */
import { TestCluster } from "../../../test/support/cluster/harness.ts";
import { median } from "../../../test/support/cluster/poll.ts";
import { Program } from "../loads/client-process.ts";
import { markdownTable } from "../markdown-table.ts";
import type { Column } from "../markdown-table.ts";
import type { BenchOptions } from "../options.ts";
import { nodeFlags } from "../points/stage.ts";

/** What calls-program.mjs reports of a call. */
interface Samples {
  readonly name: string;
  readonly timesMs: readonly number[];
  readonly tuned: string;
  readonly tunedTimesMs: readonly number[];
  readonly error?: string;
}

function figuresOf({ name, timesMs, tuned, tunedTimesMs }: Samples) {
  const [ms, tunedMs] = [median(timesMs), median(tunedTimesMs)];
  return { name, ms, tuned, tunedMs, ratio: ms / tunedMs };
}

const columns: readonly Column<ReturnType<typeof figuresOf>>[] = [
  { title: "call", of: ({ name }) => name, isText: true },
  { title: "ms", of: ({ ms }) => ms.toFixed(2) },
  { title: "tuned call", of: ({ tuned }) => tuned, isText: true },
  { title: "its ms", of: ({ tunedMs }) => tunedMs.toFixed(2) },
  { title: "ratio", of: ({ ratio }) => ratio.toFixed(1) },
];

export async function measureCalls(
  { within, only }: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  const cluster = await TestCluster.start({ within, nodeCount: 1, flags: nodeFlags });
  const { rpcAddr, httpUrl } = cluster.node(0);
  const settings = { rpcAddr, httpUrl, directory: cluster.directory, only };
  const program = new Program("../calls/calls-program.mjs", settings);
  try {
    const all = (await program.nextMessage()) as Samples[];
    if (all.length === 0) throw new Error("No call matches --only.");
    const calls = all.filter(({ error }) => error === undefined).map(figuresOf);
    calls.sort((one, other) => other.ratio - one.ratio);
    say(markdownTable(columns, calls).join("\n"));
    const failures = all.flatMap(({ name, error }) => (error ? [`${name} failed: ${error}`] : []));
    for (const failure of failures) say(failure);
    if (failures.length > 0) process.exitCode = 1;
    return { calls, failures };
  } finally {
    await program.close();
    await cluster.close();
  }
}
