/**
 * Lets three nodes of a release store records, kills them all under load, and prints their
 * directories as one file (packed.ts):
 * `node test/formats/write-cluster.ts CHECKOUT > test/formats/format-FORMAT-cluster.json`.
 *
 * A stop saves a checkpoint. Each node is restarted at another time, so their checkpoints are at
 * different entries. `writers.json` has what each producer was answered.
 */
import { writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";

import { TestCluster } from "../support/cluster/harness.ts";
import { briefly, until } from "../support/cluster/poll.ts";
import { ask } from "./answers.ts";
import { pack } from "./packed.ts";

/** A producer, whose record with the sequence N is `ID N`. It had one more append in flight. */
export interface Writer {
  readonly producerId: string;
  readonly path: string;
  /** The offsets of its acknowledged appends. The first has the sequence 1. */
  readonly offsets: number[];
}

const flags = ["--segment-bytes", "1MiB", "--raft-log-file-bytes", "2MiB"];
const cluster = await TestCluster.start({ checkout: process.argv[2], flags });
let isKilled = false;

async function write({ producerId, path, offsets }: Writer): Promise<void> {
  for (let turn = 0; !isKilled; turn += 1) {
    const sequence = offsets.length + 1;
    const body = { message: `${producerId} ${sequence}`, producerId, sequence };
    const { httpAddr } = cluster.node(turn % 3);
    const answer = await ask(httpAddr, `POST ${path}`, body).catch(() => undefined);
    if (typeof answer?.["offset"] === "number") offsets.push(answer["offset"]);
    // Slow writers keep the file small.
    if (isPaced) await briefly(200);
  }
}

const { httpAddr } = await cluster.leader();
const hasLogs = (await ask(httpAddr, "PUT /logs/orders", {}))["status"] === 201;
const paths = ["/Data", "/Data", hasLogs ? "/logs/orders/data" : "/Data"];
const writers = paths.map((path, at): Writer => ({ producerId: `p${at}`, path, offsets: [] }));
const count = (): number => writers.flatMap(({ offsets }) => offsets).length;
const untilMore = async (more: number): Promise<unknown> => {
  const wanted = count() + more;
  return until("more appends", async () => count() >= wanted || undefined);
};

let isPaced = true;
const writing = Promise.all(writers.map(write));
for (const node of cluster.nodes) {
  await untilMore(10);
  await node.terminate();
  node.restart();
  await cluster.untilVoters(3);
}
isPaced = false;
await untilMore(30);
const killing = Promise.all(cluster.nodes.map(async (node) => node.kill9()));
isKilled = true;
await Promise.all([killing, writing]);
await Promise.all(cluster.nodes.map(async ({ logPath }) => rm(logPath)));
writeFileSync(join(cluster.directory, "writers.json"), JSON.stringify(writers));
process.stdout.write(`${JSON.stringify(pack(cluster.directory))}\n`);
await cluster.close();
