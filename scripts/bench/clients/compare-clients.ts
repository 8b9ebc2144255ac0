/**
 * `npm run bench -- --clients N`: many clients, each with its own connection and one small call in
 * flight. All systems get their data first, and then take turns in the rounds of each row.
 */
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

import { usageOf } from "../machine/usage.js";
import { markdownTable } from "../markdown-table.js";
import type { Column } from "../markdown-table.js";
import type { BenchOptions } from "../options.js";
import { withCheckout } from "../points/against.js";
import type { Timing } from "../points/measure.js";
import { patience } from "../queues/queue-process.js";
import { withProfiles } from "./profiles.js";
import { withBullmq, withEtcd, withProglog } from "./sides.js";
import type { Settings, Side } from "./sides.js";

/** The rows, by their names for `--only`. */
const titles = {
  jobs: "jobs of 10 ms",
  last: "`last(key)`",
  update: "`update(key)`",
  commit: "a cursor's commit",
  atomic: "an atomic pair",
  offset: "a read at an offset",
  compressed: "the same, compressed",
  append: "an append",
};
type Row = keyof typeof titles;

/** The times are processor time per call, of all threads. */
interface Figures {
  readonly system: string;
  readonly callsPerSecond: number;
  readonly leaderMicroseconds: number;
  readonly clientMicroseconds: number;
  readonly leaderResidentBytes: number;
}

interface Result {
  readonly row: Row;
  readonly own: Figures;
  readonly peer: Figures | undefined;
}

/** Clients that rest close their streams. So each round repeats this share of the warm-up. */
const againShare = 1 / 5;

type Progress = Readonly<Record<"count" | "ms" | "cpuMicroseconds", number>>;

/** @throws Error if the options don't fit together. */
function rowsOf({ peer, against, only, idle }: BenchOptions): Row[] {
  if (peer === "nats" || peer === "redis")
    throw new Error("--clients has the peers etcd and bullmq");
  if (peer !== undefined && (against ?? idle) !== undefined) {
    throw new Error("with --clients, --peer excludes --against and --idle");
  }
  const offered = (Object.keys(titles) as Row[])
    .filter((row) => peer === undefined || (row === "jobs") === (peer === "bullmq"))
    .filter((row) => idle === undefined || row === "jobs" || row === "commit");
  const wanted = new Set(only?.split(",") ?? offered);
  const rows = offered.filter((row) => wanted.has(row));
  if (rows.length < wanted.size) throw new Error(`--only must be some of ${offered.join(",")}`);
  return rows;
}

async function ask(
  { program }: Side,
  task: "fill" | "start" | "count" | "rest" | "resume" | "end",
  terms: object = {},
): Promise<Progress> {
  program.send({ task, ...terms });
  return (await program.nextMessage()) as Progress;
}

async function watch(side: Side, leaderPid: number, { measureMs }: Timing): Promise<Figures> {
  const look = async () => ({ ...(await ask(side, "count")), leader: usageOf(leaderPid) });
  const first = await look();
  await pause(measureMs);
  const last = await look();
  const count = last.count - first.count;
  return {
    system: side.name,
    callsPerSecond: (1000 * count) / (last.ms - first.ms),
    leaderMicroseconds: (last.leader.cpuMicroseconds - first.leader.cpuMicroseconds) / count,
    clientMicroseconds: (last.cpuMicroseconds - first.cpuMicroseconds) / count,
    leaderResidentBytes: last.leader.residentBytes,
  };
}

async function untilCount(side: Side, calls: number): Promise<void> {
  for (const endMs = Date.now() + patience.timeoutMs; (await ask(side, "count")).count < calls;) {
    if (Date.now() > endMs) throw new Error(`${side.name} answers too few calls`);
    await pause(100);
  }
}

/** Starts the clients of a row, and lets them rest after `calls`. @returns The leader's process. */
async function warmUp(side: Side, row: Row, calls: number): Promise<number> {
  await side.settle?.(row === "compressed");
  const leader = await side.leader();
  await ask(side, "start", { row, leader });
  await untilCount(side, calls);
  await ask(side, "rest");
  return leader.pid;
}

async function takeTurn(
  side: Side,
  row: Row,
  leaderPid: number,
  { warmCalls, timing }: BenchOptions,
): Promise<Figures> {
  await untilCount(side, (await ask(side, "resume")).count + againShare * warmCalls);
  await pause(timing.warmUpMs);
  const run = async () => watch(side, leaderPid, timing);
  const name = `${side.name}-${row}`;
  const pids = { [`${name}-leader`]: leaderPid, [`${name}-client`]: side.program.pid };
  const figures = await (side.profiles === undefined
    ? run()
    : withProfiles(side.profiles, pids, run));
  await ask(side, "rest");
  if ((await side.leader()).pid !== leaderPid) {
    throw new Error(`the leader of ${side.name} has changed during the row ${row}`);
  }
  return figures;
}

/** @returns The rounds of each side, the slowest first. */
async function measure(
  sides: readonly Side[],
  row: Row,
  options: BenchOptions,
): Promise<Figures[][]> {
  const { warmCalls, rounds } = options;
  const all = [];
  for (const side of sides) {
    all.push({ side, pid: await warmUp(side, row, warmCalls), turns: new Array<Figures>() });
  }
  for (let round = 0; round < rounds; round += 1) {
    for (const { side, pid, turns } of all) turns.push(await takeTurn(side, row, pid, options));
  }
  for (const side of sides) await ask(side, "end");
  return all.map(({ turns }) => turns.sort((a, b) => a.callsPerSecond - b.callsPerSecond));
}

const whole = (figure = Number.NaN): string => figure.toFixed(0);

function lineOf(row: Row, figures: Figures): string {
  const { system, callsPerSecond, leaderMicroseconds, clientMicroseconds } = figures;
  return (
    `${system}, ${row}: ${whole(callsPerSecond)}/s, ${whole(leaderMicroseconds)} µs ` +
    `on the leader (${whole(figures.leaderResidentBytes / 2 ** 20)} MiB), ` +
    `${whole(clientMicroseconds)} µs in the client`
  );
}

function tableOf(clients: number, results: readonly Result[]): string[] {
  const comparison: Column<Result>[] = [
    { title: "peer", of: ({ peer }) => peer?.system ?? "", isText: true },
    { title: "its calls/s", of: ({ peer }) => whole(peer?.callsPerSecond) },
    {
      title: "ratio",
      of: ({ own, peer }) => (own.callsPerSecond / (peer?.callsPerSecond ?? Number.NaN)).toFixed(2),
    },
  ];
  return markdownTable<Result>(
    [
      { title: `${clients} clients`, of: ({ row }) => titles[row], isText: true },
      { title: "calls/s", of: ({ own }) => whole(own.callsPerSecond) },
      ...(results[0]?.peer === undefined ? [] : comparison),
      { title: "µs on the leader", of: ({ own }) => whole(own.leaderMicroseconds) },
      { title: "µs in the client", of: ({ own }) => whole(own.clientMicroseconds) },
    ],
    results,
  );
}

async function withOtherSide<T>(
  { peer, against, within }: BenchOptions,
  settings: Settings,
  use: (side?: Side) => Promise<T>,
): Promise<T> {
  if (peer === "etcd") return withEtcd(settings, use);
  if (peer === "bullmq") return withBullmq(settings, use);
  if (against === undefined) return use();
  const place = { wanted: against, root: join(import.meta.dirname, "../../.."), within };
  return withCheckout(place, async (checkout) => withProglog(checkout, settings, use));
}

export async function compareClients(
  clients: number,
  options: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  const { idle, records = 400_000, rounds, timing, within, profiles } = options;
  const rows = rowsOf(options);
  // The load also runs while its clients and the profilers start.
  const runMs = rounds * (timing.warmUpMs + timing.measureMs) + 2000;
  const warmCalls = Math.ceil(options.warmCalls * (1 + rounds * againShare));
  const settings = { clients, idle, records, warmCalls, runMs, within, profiles };
  const fill = async (side: Side): Promise<void> => {
    const startMs = performance.now();
    for (const row of rows) await ask(side, "fill", { row, leader: await side.leader() });
    await side.settle?.(false);
    say(`${side.name} has its data after ${whole((performance.now() - startMs) / 1000)} s`);
  };
  const medianOf = (row: Row, turns: readonly Figures[] = []): Figures => {
    const figures = turns[Math.floor(turns.length / 2)];
    if (figures === undefined) throw new Error("--rounds must be at least 1");
    const rates = turns.map(({ callsPerSecond }) => whole(callsPerSecond));
    say(`${lineOf(row, figures)}; all rounds: ${rates.join(" ")}`);
    return figures;
  };
  const results: Result[] = [];
  await withOtherSide(options, settings, async (peer) =>
    withProglog(undefined, settings, async (own) => {
      await Promise.all([fill(own), peer && fill(peer)]);
      for (const row of rows) {
        const [ours, theirs] = await measure(peer ? [own, peer] : [own], row, options);
        results.push({ row, own: medianOf(row, ours), peer: theirs && medianOf(row, theirs) });
      }
    }),
  );
  say(["", ...tableOf(clients, results)].join("\n"));
  return { clients: results };
}
