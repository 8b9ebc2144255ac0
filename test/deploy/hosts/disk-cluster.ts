/**
 * A cluster in which each node keeps its data on its own disk, which a test may break.
 *
 * Each disk has a separate file system. On a shared one, a sync by one node could save data that
 * another forgot to sync.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";

import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { LoopDisk } from "./loop-disk.ts";
import { Namespace, run } from "./namespace.ts";

const mebibyte = 1024 * 1024;

export interface DiskClusterOptions {
  readonly nodeCount: number;
  /** Size of each disk. Default 256 MiB. */
  readonly bytes?: number;
  readonly flags?: readonly string[];
  /** Environment variables for the nodes, in addition to the test's own. */
  readonly env?: Readonly<Record<string, string>>;
}

/** What a node wrote to standard error: all of its output except log events. */
export async function complaints(node: NodeProcess): Promise<string[]> {
  const text = await readFile(node.logPath, "utf8");
  return text.split("\n").filter((line) => line !== "" && !line.startsWith("{"));
}

export class DiskCluster extends TestCluster {
  readonly space: Namespace;
  readonly disks: LoopDisk[] = [];

  private constructor(space: Namespace) {
    super();
    this.space = space;
  }

  /**
   * Starts a cluster of voters, calls `body` with it, and cleans up. Prints the nodes' output if
   * that fails.
   */
  static async with(
    options: DiskClusterOptions,
    body: (cluster: DiskCluster) => Promise<void>,
  ): Promise<void> {
    const cluster = new DiskCluster(await Namespace.open("mount"));
    try {
      await cluster.#fill(options);
      await body(cluster);
    } catch (error) {
      process.stderr.write(`${cluster.logs()}\n`);
      throw error;
    } finally {
      await cluster.close();
    }
  }

  diskOf(node: NodeProcess): LoopDisk {
    const disk = this.disks[this.nodes.indexOf(node)];
    if (disk === undefined) throw new Error(`${node.name} has no disk`);
    return disk;
  }

  /**
   * Cuts these nodes' power. Their disks are cut off first, so that the processes can't save
   * anything before they end.
   */
  async cutPower(nodes: readonly NodeProcess[] = this.nodes): Promise<void> {
    await LoopDisk.cutPower(
      this.space,
      nodes.map((node) => this.diskOf(node)),
    );
    await Promise.all(nodes.map(async (node) => node.kill9()));
    for (const node of nodes) await this.diskOf(node).remount();
  }

  /** The output of `proglog-node inspect` for a stopped node. Throws if it finds damage. */
  async inspect(node: NodeProcess): Promise<string> {
    const program = join(import.meta.dirname, "../../../bin/proglog-node.js");
    return run([...this.space.enter, process.execPath, program, "inspect", node.dataDir]);
  }

  override async close(): Promise<void> {
    await Promise.all(
      this.nodes.filter((node) => node.isRunning).map(async (node) => node.kill9()),
    );
    for (const disk of this.disks) await disk.unmount();
    await this.space.close();
    await super.close();
  }

  async #fill(options: DiskClusterOptions): Promise<void> {
    const { nodeCount, bytes = 256 * mebibyte, flags = [], env = {} } = options;
    for (let at = 0; at < nodeCount; at += 1) {
      const name = `n${at + 1}`;
      const disk = await LoopDisk.make(this.space, { directory: this.directory, name, bytes });
      this.disks.push(disk);
      const place = {
        launch: { command: this.space.enter, env },
        dataDir: join(disk.path, "data"),
      };
      (await this.prepare(flags, place)).start();
    }
    await this.untilVoters(nodeCount);
  }
}
