/**
 * `npm run bench`: measures how fast three real nodes on this machine acknowledge records, and how
 * fast the machine itself is. docs/internals/performance.md explains the results.
 *
 * Only age, growth, followers, tenants and the comparison with BullMQ have bounds that can fail.
 * Other figures hold only for their machine.
 */
import { execFileSync } from "node:child_process";
import { join } from "node:path";

import { configureGc } from "../../src/cli/proglog-node/v8-tuning.ts";
import { tryAge } from "./age/try-age.ts";
import { measureCalls } from "./calls/measure-calls.ts";
import { compareClients } from "./clients/compare-clients.ts";
import { measureCloud } from "./cloud/measure-cloud.ts";
import { measureExports } from "./exports/measure-exports.ts";
import { describeMachine, machineLine } from "./machine/machine.ts";
import { readOptions, redisAdvice } from "./options.ts";
import type { BenchOptions } from "./options.ts";
import { measureGroups } from "./groups/measure-groups.ts";
import { measureOverload } from "./overload/measure-overload.ts";
import { withPeer } from "./peers/peers.ts";
import { versionOf } from "./peers/server.ts";
import { compare, comparisonTable } from "./points/compare.ts";
import { measureCosts } from "./points/costs.ts";
import { measureFailover } from "./points/failover.ts";
import { measurePoints } from "./points/measure-points.ts";
import { clientPoints, pointGroups, selected } from "./points/points.ts";
import { etcdTable, pointTable } from "./points/results.ts";
import { runIn, withStage } from "./points/stage.ts";
import { compareBullmq } from "./queues/bullmq.ts";
import { measureTenants } from "./queues/tenants.ts";
import { measureReads } from "./reads/measure-reads.ts";
import { tryFollowers } from "./sizes/followers.ts";
import { tryGrowth } from "./sizes/growth/try-growth.ts";

const root = join(import.meta.dirname, "..", "..");
const redis = { program: "redis-server", advice: redisAdvice };
const peerPrograms = {
  etcd: { program: "etcd", advice: "On Debian: apt-get install etcd-server" },
  nats: { program: "nats-server", advice: "On Debian: apt-get install nats-server" },
  redis,
  bullmq: redis,
};

type Say = (line: string) => void;

async function measureAll(options: BenchOptions, say: Say): Promise<object> {
  const { within, runInMs } = options;
  if (pointGroups(options).length === 0) throw new Error("No point matches --only.");
  const measured = await withStage({ within }, async (stage) => {
    await runIn(stage.cluster, runInMs);
    return measurePoints(stage, options, say);
  });
  const { points } = measured;
  for (const table of [pointTable(points), etcdTable(points)]) {
    if (table.length > 0) say(["", ...table].join("\n"));
  }
  return measured;
}

async function comparePeer(
  system: "nats" | "redis",
  options: BenchOptions,
  say: Say,
): Promise<object> {
  const { within, runInMs, only } = options;
  const rows = await withStage({ within }, async (own) =>
    withPeer(system, within, async (other) => {
      await runIn(own.cluster, runInMs);
      const all = [];
      for (const point of selected(clientPoints, only)) {
        all.push(...(await compare([point], [own, other], options, say)));
      }
      return all;
    }),
  );
  say(comparisonTable(rows).join("\n"));
  return { [system]: rows };
}

/** The name and version of the peer's program. @throws Error if it isn't installed. */
function describePeer({ peer }: BenchOptions): string | undefined {
  if (peer === undefined) return undefined;
  const { program, advice } = peerPrograms[peer];
  const version = versionOf(program);
  if (version !== undefined) return `${program} ${version}`;
  throw new Error(`--peer ${peer} needs the program ${program} on the PATH.\n${advice}`);
}

async function measureWanted(options: BenchOptions, say: Say): Promise<object> {
  const { within, peer } = options;
  if (options.set === "age") return tryAge(options, say);
  if (options.set === "failover") return measureFailover(options, say);
  if (options.set === "tenants") return measureTenants(options, say);
  if (options.set === "exports") return measureExports(options, say);
  if (options.set === "overload") return measureOverload(options, say);
  if (options.set === "groups") return measureGroups(options, say);
  if (options.set === "reads") return measureReads(options, say);
  if (options.set === "calls") return measureCalls(options, say);
  if (options.isPaired) return compareClients(options, say);
  if (options.isCloud) return measureCloud(options, say);
  if (options.isGrowth) return tryGrowth(options, say);
  if (options.followers !== undefined) return tryFollowers(options.followers, options, say);
  if (peer === "nats" || peer === "redis") return comparePeer(peer, options, say);
  if (peer === "bullmq") {
    return withStage({ within }, async ({ cluster }) => compareBullmq(cluster, options, say));
  }
  if (options.set === "costs") return measureCosts(options, say);
  return measureAll(options, say);
}

async function main(): Promise<void> {
  configureGc();
  // The servers are ended by handlers of "exit", which a signal would skip.
  process.once("SIGTERM", () => process.exit(143));
  const options = readOptions();
  if (typeof options === "string") {
    process.stdout.write(options);
    return;
  }
  const say = (line: string): void => {
    if (!options.isJson) process.stdout.write(`${line}\n`);
  };
  const peer = describePeer(options);
  if (!options.isBuilt)
    execFileSync("npm", ["run", "--silent", "build", "--", "--no-types"], { cwd: root });
  const machine = describeMachine(options.within);
  say(machineLine(machine));
  if (peer !== undefined) say(peer);
  say("The nodes and the client share this machine and one disk.\n");
  const measured = await measureWanted(options, say);
  if (options.isJson) {
    process.stdout.write(`${JSON.stringify({ machine, peer, ...measured }, undefined, 2)}\n`);
  }
}

await main();
