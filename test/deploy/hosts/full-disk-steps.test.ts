/** Follows docs/operate/machines.md#if-the-disk-is-full, with the commands that it names. */
import { join } from "node:path";

import { expect } from "vitest";

import { sectionAt } from "../../repo/docs/sections.ts";
import { ask, problemOf } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { DiskCluster } from "./disk-cluster.ts";
import { run } from "./namespace.ts";
import { hostTest } from "./requirements.ts";

const root = join(import.meta.dirname, "../../..");
const steps = sectionAt("docs/operate/machines.md#if-the-disk-is-full");
/** The default sizes, scaled down. On a busy machine, the leader must stay. */
const flags = `--segment-bytes 1MiB --max-record-bytes 256KiB --raft-log-file-bytes 1MiB
  --raft-log-keep-bytes 2MiB --checkpoint-bytes 1MiB --disk-free-bytes-min 12MiB
  --election-timeout-ms 3000`.split(/\s+/);

async function proglog(cluster: DiskCluster, command: string): Promise<string> {
  const servers = ["--server", cluster.nodes.map(({ rpcAddr }) => rpcAddr).join()];
  return run([process.execPath, join(root, "bin/proglog.js"), ...command.split(" "), ...servers]);
}

async function step(cluster: DiskCluster, command: string): Promise<string> {
  expect(steps).toContain(`\`proglog ${command}\``);
  return proglog(cluster, command.replace("NAME", "orders").replace("SIZE", "2MiB"));
}

/** @returns The code of the error, if there is one. */
async function append(cluster: DiskCluster): Promise<string | undefined> {
  const { httpUrl } = await cluster.leader();
  const request = { headers: { "content-type": "text/plain" }, body: "x".repeat(200_000) };
  const answer = await ask(`${httpUrl}/logs/orders/data`, { method: "POST", ...request });
  return answer.status === 201 ? undefined : problemOf(answer).code;
}

/** Goes on until the refusal lasts, because a node first only estimates what it has taken. */
async function fill(cluster: DiskCluster): Promise<void> {
  let takenMs = performance.now();
  await until("the disks to be full", async () => {
    while ((await append(cluster)) === undefined) takenMs = performance.now();
    return performance.now() - takenMs > 2500 || undefined;
  });
  expect(await append(cluster)).toBe("disk-full");
}

for (const [disks, smallCount] of [
  ["three equal disks", 3],
  ["one larger disk", 2],
] as const) {
  hostTest(`the steps for a full disk work with ${disks}`, ["mount"], async () => {
    await DiskCluster.with({ nodeCount: 3, flags }, async (cluster) => {
      for (const disk of cluster.disks.slice(0, smallCount)) await disk.fill(28 * 1024 * 1024);
      await proglog(cluster, "logs create orders");
      await fill(cluster);
      // It exits with an error, because writes are refused.
      expect(await step(cluster, "status --explain").catch(String)).toMatch(/disk-low|voters-full/);
      // The operator hands over although it can't help, and programs go on appending.
      await step(cluster, "transfer-leader");
      await fill(cluster);
      await proglog(cluster, `backup --all ${join(cluster.directory, "backup")}`);
      expect(await step(cluster, "logs")).toContain("orders");
      await step(cluster, "logs set NAME --retention-bytes SIZE --force");
      await until("an append", async () => (await append(cluster)) === undefined || undefined);
      await cluster.untilLevel();
    });
  });
}
