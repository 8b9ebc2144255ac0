/**
 * Fills each limit of docs/reference/limits.md that holds memory on a new node, and prints the
 * table for docs/operate/machines.md. It fails if a node outgrows the advised memory. It needs
 * Linux, and a build.
 *
 *     node scripts/memory/measure.ts [PATTERN]
 */
import { tmpdir } from "node:os";

import { freePort } from "../../test/support/cluster/ports.ts";
import { mebibyte } from "../bench/loads/bulk.ts";
import { describeMachine, machineLine } from "../bench/machine/machine.ts";
import { usageOf } from "../bench/machine/usage.ts";
import { connectionFills } from "./connections.ts";
import type { Fill } from "./fill.ts";
import { failureFills } from "./jobs.ts";
import { kafkaFills } from "./kafka.ts";
import { memoryOf } from "./node-memory.ts";
import { Stage } from "./stage.ts";
import { tableFills } from "./tables.ts";

const scrapeCount = 5;

/** The heap and the buffers that survive a garbage collection. */
async function heldBytes({ cluster, leader }: Stage): Promise<number> {
  const { heapUsed, external } = await memoryOf(cluster, leader);
  return heapUsed + external;
}

function peakBytes({ leader: { pid } }: Stage): number {
  return usageOf(pid).residentBytesMax;
}

/** Prints what monitoring costs the node, and what it says about the limits. */
async function monitor(stage: Stage): Promise<void> {
  const usedMs = (): number => usageOf(stage.leader.pid).cpuMicroseconds / 1000;
  for (const path of ["/metrics", "/cluster/explain"]) {
    const text = (await stage.http("GET", path)).toString();
    const startMs = usedMs();
    for (let at = 0; at < scrapeCount; at += 1) await stage.http("GET", path);
    const ms = Math.round((usedMs() - startMs) / scrapeCount);
    const used = text.match(/(?<=^proglog_(limit_used|streams))\S+ [1-9].*/gm) ?? [];
    process.stderr.write(`  ${path}: ${ms} ms of processor time ${used.join(" ")}\n`);
  }
}

async function measure(fill: Fill, advisedBytes: number): Promise<{ held: number; peak: number }> {
  const kafkaAddr = `127.0.0.1:${await freePort()}`;
  const flags = ["--memory-bytes", String(advisedBytes), "--kafka-addr", kafkaAddr];
  const stage = new Stage();
  const ends: (() => unknown)[] = [];
  const disconnect = async () => Promise.all(ends.splice(0).map(async (end) => await end()));
  try {
    await stage.start(flags);
    const idleBytes = await heldBytes(stage);
    await fill({ stage, kafkaAddr, atEnd: (end) => ends.push(end) });
    await stage.checkpoint();
    const held = (await heldBytes(stage)) - idleBytes;
    await monitor(stage);
    const peak = peakBytes(stage);
    await disconnect();
    await stage.restart();
    return { held, peak: Math.max(peak, peakBytes(stage)) };
  } finally {
    await disconnect();
    await stage.close();
  }
}

const fills = {
  nothing: async () => undefined,
  ...tableFills,
  ...kafkaFills,
  ...connectionFills,
  ...failureFills,
};
const pattern = new RegExp(process.argv[2] ?? "");
const chosen = Object.entries<Fill>(fills).filter(([name]) => pattern.test(name));
if (chosen.length === 0) throw new Error(`No row matches. Rows:\n${Object.keys(fills).join("\n")}`);
console.log(`${machineLine(describeMachine(tmpdir()))}\n`);
console.log("| filled | holds, in MiB | peak, in MiB |\n| --- | ---: | ---: |");
for (const [name, fill] of chosen) {
  try {
    const advisedBytes = (name in failureFills ? 2048 : 1024) * mebibyte;
    const { held, peak } = await measure(fill, advisedBytes);
    console.log(`| ${name} | ${Math.round(held / mebibyte)} | ${Math.round(peak / mebibyte)} |`);
    if (peak > advisedBytes) throw new Error("The node has outgrown the advised memory.");
  } catch (error) {
    console.error(name, error);
    process.exitCode = 1;
  }
}
