/**
 * A node that is so far behind that the Raft log no longer has the entries it needs. The snapshot
 * arrives at a bounded rate, costs the serving nodes little, and resumes where it stopped, however
 * often either side is killed.
 *
 * PROGLOG_CATCH_UP_RECORDS=1000000 runs the long form. Linux only, because it reads /proc.
 */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { performance } from "node:perf_hooks";

import { afterEach, expect, test } from "vitest";

import { Meter } from "../../../scripts/bench/loads/load.ts";
import { RpcLoad } from "../../../scripts/bench/loads/rpc-load.ts";
import { Client } from "../../../src/client/client.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { calmFlags } from "../../support/cluster/members.ts";
import { briefly, report, until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { ResidentPeak } from "../readers/tails/process-usage.ts";

const recordCount = Number(process.env["PROGLOG_CATCH_UP_RECORDS"] ?? 150_000);
const isLong = recordCount >= 1_000_000;
const recordBytes = 128;
const mebibyte = 1024 * 1024;
const killsOfEach = isLong ? 10 : 3;
/**
 * Bytes that can be in flight when a transfer breaks: flow-control windows and the buffers of two
 * streams.
 */
const underWayBytesMax = mebibyte;
const memoryMebibytesMax = 64;
const timeoutMs = isLong ? 600_000 : 300_000;

/** The short form has a small log, so the limits on what nodes keep of it are small too. */
const smallFlags = [
  ...["--segment-bytes", "4MiB"],
  ...["--checkpoint-bytes", "1MiB"],
  ...["--raft-log-file-bytes", "2MiB"],
  ...["--raft-log-keep-bytes", "8MiB"],
];
const flags = ["--voters", "3", ...(isLong ? [] : smallFlags)];
const slowFlags = [...flags, "--snapshot-bytes-per-second", isLong ? "8MiB" : "4MiB"];

let cluster: TestCluster;
afterEach(async () => {
  await cluster?.close();
});
// Hooks run in reverse order, so the logs are printed before the cluster is removed.
showLogsOnFailure(() => cluster);

const isLinux = process.platform === "linux";

/** Starts three voters, and prepares the node that will be behind, without starting it. */
async function started(nodeFlags: readonly string[]): Promise<NodeProcess> {
  cluster = await TestCluster.start({ flags: nodeFlags });
  return cluster.prepare();
}

/** A load of appends to the leader, which runs until `end()` or up to `countMax` records. */
class Appends {
  readonly #meter: Meter;
  readonly #load: RpcLoad;

  static async start(leader: NodeProcess, countMax = Infinity): Promise<Appends> {
    const appends = new Appends(leader, countMax);
    await appends.#load.start(appends.#meter);
    return appends;
  }

  private constructor(leader: NodeProcess, countMax: number) {
    this.#meter = new Meter(countMax);
    this.#load = new RpcLoad({
      rpcAddr: leader.rpcAddr,
      inFlight: 512,
      valueBytes: recordBytes,
    });
  }

  get count(): number {
    if (this.#meter.failure !== undefined) throw this.#meter.failure;
    return this.#meter.total;
  }

  async untilCount(count: number): Promise<void> {
    const look = async (): Promise<true | undefined> => (this.count >= count ? true : undefined);
    await until(`${count} appends`, look, { timeoutMs });
  }

  /** Appends per second, from now until `over` resolves. */
  async rateUntil(over: () => Promise<unknown>): Promise<number> {
    const [count, ms] = [this.count, performance.now()];
    await over();
    return (1000 * (this.count - count)) / (performance.now() - ms);
  }

  async end(): Promise<void> {
    await this.#load.end();
  }
}

/** Appends this many records, which is more than the Raft log keeps. */
async function fill(count: number): Promise<void> {
  const leader = await cluster.leader();
  const appends = await Appends.start(leader);
  await appends.untilCount(count);
  await appends.end();
}

function storeBytes(node: NodeProcess, directory: "log" | "incoming"): number {
  const path = join(node.dataDir, directory);
  if (!existsSync(path)) return 0;
  let bytes = 0;
  for (const name of readdirSync(path)) {
    if (!name.endsWith(".log")) continue;
    bytes += statSync(join(path, name), { throwIfNoEntry: false })?.size ?? 0;
  }
  return bytes;
}

interface LogEvent {
  readonly msg: string;
  readonly from?: string;
  readonly bytes?: number;
  readonly heldBytes?: number;
  readonly isWhole?: boolean;
}

/** The events with this name that a node has logged, across its restarts. */
function eventsOf(node: NodeProcess, name: string): LogEvent[] {
  if (!existsSync(node.logPath)) return [];
  const lines = readFileSync(node.logPath, "utf8").split("\n");
  const isMeant = (line: string): boolean => line.includes(`"${name}"`) && line.endsWith("}");
  return lines.filter(isMeant).map((line) => JSON.parse(line) as LogEvent);
}

async function metric(node: NodeProcess, name: string): Promise<number> {
  const { text } = await ask(`${node.httpUrl}/metrics`, { timeoutMs: 5_000 });
  const line = text.split("\n").find((candidate) => candidate.startsWith(`${name} `));
  return Number(line?.slice(name.length + 1));
}

const mebibytes = (bytes: number): string => `${(bytes / mebibyte).toFixed(1)} MiB`;

async function endOf(node: NodeProcess): Promise<number> {
  return metric(node, "proglog_log_end_offset");
}

test.skipIf(!isLinux)(
  "a node that is far behind catches up at little cost to the others",
  async () => {
    const behind = await started([...flags, ...calmFlags]);
    const leader = await cluster.leader();
    behind.start();
    // A node that doesn't know the other members yet could only ask the leader.
    await until("the fourth node to know all members", async () =>
      (await behind.status(1_000)).members.length === 4 ? true : undefined,
    );
    await behind.terminate();
    await fill(recordCount);

    const appends = await Appends.start(leader);
    await untilMemoryRests(cluster.nodes.slice(0, 3));
    const peaks = new Map(cluster.nodes.slice(0, 3).map((node) => [node, peakOf(node)]));
    const before = await appends.rateUntil(async () => briefly(5_000));
    const restingOf = new Map([...peaks].map(([node, peak]) => [node, peak.mebibytes]));

    const startMs = performance.now();
    behind.restart();
    const goal = appends.count;
    await until("a transfer", async () => (await received(behind)) > 0 || undefined, { timeoutMs });
    const transferMs = performance.now();
    const during = await appends.rateUntil(async () =>
      until("the snapshot", async () => ((await endOf(behind)) >= goal ? true : undefined), {
        timeoutMs,
      }),
    );
    const endMs = performance.now();
    const after = await appends.rateUntil(async () => briefly(3_000));
    await appends.end();
    await cluster.untilLevel();

    const senders = eventsOf(behind, "snapshot-fetching").map(({ from }) => from);
    const grown = [...peaks].map(([node, peak]) => ({
      node: node.name,
      mebibytes: peak.end() - (restingOf.get(node) ?? 0),
    }));
    const bytes = await received(behind);
    report(
      `${mebibytes(bytes)} of ${mebibytes(storeBytes(leader, "log"))} from ${senders.join(", ")}` +
        ` in ${((endMs - transferMs) / 1000).toFixed(1)} s (${((endMs - startMs) / 1000).toFixed(1)} s` +
        ` with the start); appends a second before ${before.toFixed(0)},` +
        ` during ${during.toFixed(0)}, after ${after.toFixed(0)}; ${leader.name} leads;` +
        ` memory grew by ${grown.map((of) => `${of.node} ${of.mebibytes.toFixed(0)}`).join(", ")} MiB`,
    );
    expect(senders[0]).not.toBe(leader.name);
    for (const { mebibytes: growth } of grown) expect(growth).toBeLessThan(memoryMebibytesMax);
    // A busy machine's speed can change during the test, so compare with the lower rate.
    expect(during).toBeGreaterThan(Math.min(before, after) / 2);
  },
  timeoutMs,
);

/**
 * Appends a little all the time, so that new checkpoints are taken. Failed appends don't matter
 * here.
 */
class Trickle {
  readonly #client = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  readonly #loop: Promise<void>;
  #isOver = false;

  constructor() {
    this.#loop = this.#run();
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await this.#loop;
    await this.#client.close();
  }

  async #run(): Promise<void> {
    const records = Array.from({ length: 100 }, () => Buffer.alloc(recordBytes, "t"));
    while (!this.#isOver) {
      await this.#client.produceBatch(records, { timeoutMs: 2_000 }).catch(() => undefined);
      await briefly(50);
    }
  }
}

/** The member from which a node fetches its snapshot, according to its latest log event. */
function senderTo(behind: NodeProcess): NodeProcess | undefined {
  const name = eventsOf(behind, "snapshot-fetching").at(-1)?.from;
  return cluster.nodes.find((node) => node.name === name);
}

/** Waits until this many bytes of the snapshot have arrived and a transfer has started. */
async function untilHeld(behind: NodeProcess, bytes: number): Promise<void> {
  await until(
    `${bytes} bytes of the snapshot`,
    async () => {
      const held = storeBytes(behind, "incoming");
      const begun = eventsOf(behind, "snapshot-fetching").length;
      if (storeBytes(behind, "log") >= bytes) throw new Error("it is already installed");
      if (held >= bytes && begun > 0) return true;
      throw new Error(`${held} bytes, ${begun} transfers started`);
    },
    { timeoutMs, everyMs: 5 },
  );
}

test.skipIf(!isLinux)(
  "a transfer resumes where it stopped, however often either side is killed",
  async () => {
    const behind = await started(slowFlags);
    await fill(recordCount);
    const totalBytes = storeBytes(await cluster.leader(), "log");
    const trickle = new Trickle();
    const startMs = performance.now();
    behind.start();

    const heldAtKills: number[] = [];
    const senders = new Set<string>();
    for (let kill = 1; kill <= 2 * killsOfEach; kill += 1) {
      await untilHeld(behind, Math.round((totalBytes * 0.9 * kill) / (2 * killsOfEach + 1)));
      const sender = senderTo(behind);
      if (sender !== undefined) senders.add(sender.name);
      const victim = kill % 2 === 1 ? behind : sender;
      if (victim === undefined) throw new Error("no node is sending");
      await victim.kill9();
      heldAtKills.push(storeBytes(behind, "incoming"));
      victim.restart();
    }
    const goal = await endOf(await cluster.leader());
    await until(
      "the rest of the snapshot",
      async () => ((await endOf(behind)) >= goal ? true : undefined),
      {
        timeoutMs,
      },
    );
    const endMs = performance.now();
    await trickle.end();
    await cluster.untilLevel();

    const ended = eventsOf(behind, "snapshot-transfer-ended");
    // A killed node can't log the end of a transfer, but the other side can.
    const sent = cluster.nodes
      .flatMap((node) => eventsOf(node, "snapshot-sent"))
      .filter(({ isWhole }) => isWhole === false);
    const sum = (events: readonly LogEvent[]): number =>
      events.reduce((bytes, event) => bytes + (event.bytes ?? 0), 0);
    const bytes = sum(ended) + sum(sent);
    const begun = eventsOf(behind, "snapshot-fetching");
    report(
      `${mebibytes(bytes)} received for a log of ${mebibytes(storeBytes(behind, "log"))} in` +
        ` ${begun.length} transfers from ${[...senders].join(", ")}, over` +
        ` ${((endMs - startMs) / 1000).toFixed(1)} s and ${2 * killsOfEach} kills, at` +
        ` ${heldAtKills.map(mebibytes).join(", ")}`,
    );
    // Each transfer resumes from everything that was there, and nothing is discarded on the way.
    const resumed = begun.map(({ heldBytes = 0 }) => heldBytes);
    expect(resumed).toEqual([...resumed].sort((one, other) => one - other));
    expect(begun.length).toBeGreaterThan(2 * killsOfEach);
    const allowance = 2 * killsOfEach * underWayBytesMax;
    expect(bytes).toBeLessThan(storeBytes(behind, "log") + allowance);
  },
  timeoutMs,
);

function peakOf(node: NodeProcess): ResidentPeak {
  return new ResidentPeak(node.pid);
}

/**
 * Waits until the load alone no longer makes any node's memory grow. The heap of a new process
 * still has to reach its size, and that growth isn't a cost of the transfer.
 */
async function untilMemoryRests(nodes: readonly NodeProcess[]): Promise<void> {
  let before = nodes.map(() => 0);
  await until(
    "the nodes' memory to stop growing",
    async () => {
      const peaks = nodes.map(peakOf);
      await briefly(3_000);
      const now = peaks.map((peak) => peak.end());
      const growth = Math.max(...now.map((mebibytes, at) => mebibytes - (before[at] ?? 0)));
      before = now.map((mebibytes, at) => Math.max(mebibytes, before[at] ?? 0));
      if (growth < 4) return true;
      throw new Error(`it grew by ${growth.toFixed(1)} MiB in 3 s`);
    },
    { timeoutMs: 60_000 },
  );
}

async function received(node: NodeProcess): Promise<number> {
  return metric(node, "proglog_snapshot_received_bytes_total");
}
