/**
 * `npm run bench -- --set overload`: what is left of a cluster's capacity if it gets more calls than
 * it can serve. A call reads a key, and writes it. The servers are stopped for most of the time, so
 * that one process on the same machine can overload them.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { Client as GrpcClient, credentials } from "@grpc/grpc-js";

import { Client } from "../../../src/index.ts";
import { channelOptions } from "../../../src/wire/managed-channel.ts";
import { TestCluster } from "../../../test/support/cluster/harness.ts";
import { EtcdCluster } from "../etcd/cluster.ts";
import { markdownTable } from "../markdown-table.ts";
import type { Column } from "../markdown-table.ts";
import type { BenchOptions } from "../options.ts";
import { OpenLoop } from "./open-loop.ts";
import type { Call, Result } from "./open-loop.ts";

const timeoutMs = 1000;
const callerCount = 64;
const warmUpMs = 10_000;
/** Only the second half of a step counts. */
const stepMs = 8000;
const afterMs = 10_000;
const value = Buffer.alloc(100, "x");

interface Figures {
  readonly system: string;
  readonly peak: number;
  /** The calls per second that succeed at two and five times the capacity. */
  readonly twice: number;
  readonly fiveTimes: number;
  readonly unknownShare: number;
  /** Undefined if the cluster doesn't recover. */
  readonly backMs: number | undefined;
}

const percent = (share: number): string => `${Math.round(100 * share)} %`;
const columns: readonly Column<Figures>[] = [
  { title: "system", of: ({ system }) => system, isText: true },
  { title: "peak, calls/s", of: ({ peak }) => peak.toFixed(0) },
  { title: "at 2×", of: ({ twice, peak }) => percent(twice / peak) },
  { title: "at 5×", of: ({ fiveTimes, peak }) => percent(fiveTimes / peak) },
  { title: "unknown outcomes", of: ({ unknownShare }) => percent(unknownShare) },
  {
    title: "back after, s",
    of: ({ backMs }) => (backMs === undefined ? `over ${afterMs / 1000}` : `${backMs / 1000}`),
  },
];

export async function measureOverload(
  { peer, within }: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  if (peer !== undefined && peer !== "etcd") throw new Error("--set overload only has --peer etcd");
  const all = [await measureProglog(within)];
  if (peer === "etcd") all.push(await measureEtcd(within));
  say(markdownTable(columns, all).join("\n"));
  return { overload: all };
}

function shareOf(results: readonly Result[], outcome: Result["outcome"]): number {
  return results.filter((result) => result.outcome === outcome).length / results.length;
}

/** When the first second starts in which 95 % of the calls succeed. */
function recoveryMsOf(results: readonly Result[]): number | undefined {
  const firstMs = results[0]?.startMs ?? 0;
  for (let fromMs = 0; fromMs + 1000 <= afterMs; fromMs += 500) {
    const isWithin = ({ startMs }: Result): boolean =>
      startMs - firstMs >= fromMs && startMs - firstMs < fromMs + 1000;
    if (shareOf(results.filter(isWithin), "good") >= 0.95) return fromMs;
  }
  return undefined;
}

async function measure(system: string, call: Call, pids: readonly number[]): Promise<Figures> {
  const loop = new OpenLoop(call, timeoutMs);
  await loop.capacity(callerCount, warmUpMs);
  const brake = fork(join(import.meta.dirname, "brake-program.ts"), pids.map(String));
  try {
    await loop.capacity(callerCount, 2000);
    const capacity = await loop.capacity(callerCount, stepMs / 2);
    await loop.offer(capacity / 2, stepMs / 2);
    const step = async (factor: number): Promise<Result[]> => {
      await loop.offer(factor * capacity, stepMs / 2);
      return loop.offer(factor * capacity, stepMs / 2);
    };
    const steps = [await step(2), await step(5)];
    const after = await loop.offer(capacity / 2, afterMs);
    await sleep(2 * timeoutMs);
    const rates = steps.map((one) => (shareOf(one, "good") * one.length * 2000) / stepMs);
    const [twice = 0, fiveTimes = 0] = rates;
    const unknownShare = Math.max(...steps.map((one) => shareOf(one, "unknown")));
    const peak = Math.max(capacity, ...rates);
    return { system, peak, twice, fiveTimes, unknownShare, backMs: recoveryMsOf(after) };
  } finally {
    brake.disconnect();
    await once(brake, "exit");
  }
}

async function measureProglog(within: string): Promise<Figures> {
  const cluster = new TestCluster({ within });
  for (let nth = 0; nth < 3; nth += 1) (await cluster.prepare([])).start();
  const client = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  try {
    await cluster.untilVoters(3);
    const log = client.log("orders", { create: { keys: true } });
    let count = 0;
    const call: Call = async () => log.stream(`k${count++}`).update(() => value, { timeoutMs });
    const pids = cluster.nodes.map(({ pid }) => pid);
    return await measure("proglog", call, pids);
  } finally {
    await client.close();
    await cluster.close();
  }
}

async function measureEtcd(within: string): Promise<Figures> {
  const cluster = await EtcdCluster.start(within);
  const { address, pids } = await cluster.leader();
  const client = new GrpcClient(address, credentials.createInsecure(), channelOptions());
  const same = (wire: Buffer): Buffer => wire;
  const ask = async (key: string, deadline: number, isPut: boolean): Promise<void> => {
    const request = new BinaryWriter().tag(1, WireType.LengthDelimited).string(key);
    if (isPut) request.tag(2, WireType.LengthDelimited).bytes(value);
    const path = `/etcdserverpb.KV/${isPut ? "Put" : "Range"}`;
    return new Promise((resolve, reject) => {
      const wire = Buffer.from(request.finish());
      client.makeUnaryRequest(path, same, same, wire, { deadline }, (error) => {
        if (error === null) resolve();
        else reject(Object.assign(error, { outcome: isPut ? "unknown" : null }));
      });
    });
  };
  let count = 0;
  const call: Call = async () => {
    const key = `k${count++}`;
    const deadline = Date.now() + timeoutMs;
    await ask(key, deadline, false);
    await ask(key, deadline, true);
  };
  try {
    return await measure("etcd", call, [pids.leader, ...pids.followers]);
  } finally {
    client.close();
    await cluster.close();
  }
}
