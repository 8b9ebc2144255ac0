/** What an operator does with a simulated cluster that has a bucket. */
import { recover } from "../../../../src/restore/recover.ts";
import { present } from "../../../../src/common/assert.ts";
import { replaceFile } from "../../../../src/storage/disk/disk.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import type { Source } from "../../restore/bucket/source.ts";

type Running = Pick<Source, "cluster" | "core" | "nodes" | "time">;

function diskOf({ nodes }: Running): SimulatedDisk {
  return present(nodes.get("n1"), "the cluster has a node").disk;
}

/** Stops the only node, and gives its directory a new cluster id. */
export async function recoverNode(source: Source): Promise<string> {
  await source.cluster.node("n1").stop();
  const parts = { ...source.partsFor(diskOf(source)), acceptsDamage: false };
  return (await source.time.wait(recover(parts))).clusterId;
}

/** Copies the directory of the stopped node. @returns What puts the copy back. */
export async function copyDirectory(source: Running): Promise<() => Promise<void>> {
  const files = new Map<string, Buffer | undefined>();
  const walk = async (directory: string): Promise<void> => {
    for (const name of await diskOf(source).list(directory)) {
      const path = directory === "" ? name : `${directory}/${name}`;
      const bytes = diskOf(source).snapshotBytes(path);
      files.set(path, bytes && Buffer.from(bytes));
      if (bytes === undefined) await walk(path);
    }
  };
  await source.time.wait(walk(""));
  const putBack = async (disk: SimulatedDisk): Promise<void> => {
    for (const name of await disk.list("")) await disk.removeTree(name);
    for (const [path, bytes] of files) {
      if (bytes === undefined) await disk.makeDirectory(path);
      else await replaceFile(disk, path, bytes);
    }
  };
  return async () => source.time.wait(putBack(diskOf(source)));
}

/** Restarts all nodes, and lets the leader do its first work. */
export async function restart({ cluster }: Running): Promise<void> {
  for (const node of cluster.nodes) await node.restart();
  await cluster.settle();
  await cluster.advance(3000);
}

/** The codes of the findings about the bucket. */
export async function codesOf({ cluster }: Running): Promise<string[]> {
  const { findings } = await cluster.client().cluster.explain();
  return findings.map(({ code }) => code).filter((code) => /^(bucket|backup|local)-/.test(code));
}

/** As `proglog bucket base` and `expire`. */
export async function runTask({ cluster, core, time }: Running, action: "base" | "expire") {
  for (let [index, left] = [0, 100]; left > 0; left -= 1) {
    const progress = await time.wait(core().bucket.task({ action, index }));
    if (progress.isDone) return progress;
    ({ index } = progress);
    await cluster.advance(100);
  }
  throw new Error(`bucket ${action} doesn't end`);
}
