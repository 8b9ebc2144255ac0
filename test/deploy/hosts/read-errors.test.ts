/**
 * One system call on one of the checkpoint's files fails while a node starts. That start may fail,
 * but it destroys nothing, whether our own reader or LevelDB meets the error.
 */
import { cpSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";

import { expect } from "vitest";

import { NodeProcess, TestCluster } from "../../support/cluster/harness.ts";
import { produce, readAll } from "../../support/cluster/http-client.ts";
import { portOf } from "../../support/cluster/members.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { hostTest } from "./requirements.ts";

/** Without older entries in the Raft log, an older checkpoint can't hide a loss. */
const flags = [
  ...["--raft-log-file-bytes", "1MiB", "--raft-log-keep-bytes", "0"],
  ...["--checkpoint-bytes", "1MiB", "--max-record-bytes", "256KiB"],
];
const calls = ["openat", "read", "pread64", "access", "getdents64", "mmap"];

hostTest(
  "a start that meets EIO in the checkpoint's directory destroys nothing",
  ["strace"],
  async () => {
    const cluster = await TestCluster.start({ nodeCount: 1, flags });
    try {
      const node = cluster.node(0);
      for (const count of [1, 30]) {
        if (!node.isRunning) node.restart();
        await cluster.leader();
        for (let nth = 0; nth < count; nth += 1) await produce(node.httpUrl, "x".repeat(200_000));
        await node.terminate();
      }
      const original = join(cluster.directory, "original");
      cpSync(node.dataDir, original, { recursive: true });
      const names = readdirSync(join(original, "checkpoint")).filter((name) => !/^LO/.test(name));
      const failed: string[] = [];
      for (const name of ["", ...names]) {
        for (const call of calls) {
          for (let nth = 1; ; nth += 1) {
            rmSync(node.dataDir, { recursive: true });
            cpSync(original, node.dataDir, { recursive: true });
            if (!(await startWithError(cluster, join("checkpoint", name), call, nth))) break;
            failed.push(`${call} ${nth} of ${name || "the directory"}`);
            node.restart();
            await until("a start", async () => !node.isRunning || node.status(1000));
            expect(node.isRunning, `after ${failed.at(-1) ?? ""}\n${node.log(600)}`).toBe(true);
            expect(await readAll(node.httpUrl), failed.at(-1)).toHaveLength(31);
            await node.kill9();
          }
        }
      }
      report(failed.join(", "));
      // Only LevelDB reads its log with this call.
      expect(failed.join()).toMatch(/\bread 1 of \d+\.log/);
    } finally {
      await cluster.close();
    }
  },
  600_000,
);

/** Starts the node while a call fails once, and ends it. @returns False if there was no such call. */
async function startWithError(
  cluster: TestCluster,
  file: string,
  call: string,
  nth: number,
): Promise<boolean> {
  const { directory } = cluster;
  const { name, httpAddr, rpcAddr, dataDir } = cluster.node(0);
  const trace = join(directory, "trace");
  const path = join(dataDir, file).replace(/\/$/, "");
  // With -D, the node stays our own child. strace counts by thread, so the pool gets only one.
  const command = ["strace", "-D", "-f", "--seccomp-bpf", "-o", trace, "-P", path];
  command.push("-e", `trace=${call}`, "-e", `inject=${call}:error=EIO:when=${nth}`);
  const ports = { httpPort: portOf(httpAddr), rpcPort: portOf(rpcAddr) };
  const launch = { command, env: { UV_THREADPOOL_SIZE: "1" } };
  const node = new NodeProcess({ name, directory, ...ports, join: [], flags, launch });
  node.start();
  await until("a start or a refusal", async () => !node.isRunning || node.status(1000));
  if (node.isRunning) await node.kill9();
  else expect(await node.exit()).toEqual({ code: 1, signal: null });
  return readFileSync(trace, "utf8").includes("INJECTED");
}
