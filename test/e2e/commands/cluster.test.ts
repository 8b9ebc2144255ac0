/**
 * `proglog-node cluster` with real nodes: how it forms, reports, stops and starts again.
 */
import { execFileSync, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import {
  afterEach,
  beforeEach,
  describe,
  expect,
  onTestFailed,
  onTestFinished,
  test,
} from "vitest";

import { NodeDirectory } from "../../../src/agent/node-directory.ts";
import { systemRandom } from "../../../src/common/system.ts";
import type { ClusterStatus } from "../../../src/service/api.ts";
import { LevelDbCheckpointStore } from "../../../src/storage/checkpoint/leveldb-checkpoint.ts";
import { NodeDisk } from "../../../src/storage/disk/node-disk.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePorts } from "../../support/cluster/ports.ts";
import { cleanEnvironment } from "../../support/environment.ts";

const root = join(import.meta.dirname, "../../..");

/** One run of the command. */
class Command {
  readonly child: ChildProcess;
  readonly exit: Promise<number | null>;
  stdout = "";
  stderr = "";

  constructor(args: readonly string[], settings: Readonly<Record<string, string>> = {}) {
    if (!existsSync(join(root, "dist"))) throw new Error("run `npm run build` first");
    const bin = join(root, "bin", "proglog-node.js");
    this.child = spawn(process.execPath, [bin, "cluster", ...args], {
      stdio: ["ignore", "pipe", "pipe"],
      // The command must not pass this address to its nodes.
      env: { ...cleanEnvironment(), PROGLOG_HTTP_ADDR: "127.0.0.1:1", ...settings },
    });
    this.child.stdout?.setEncoding("utf8").on("data", (text: string) => (this.stdout += text));
    this.child.stderr?.setEncoding("utf8").on("data", (text: string) => (this.stderr += text));
    this.exit = new Promise((resolve) => {
      this.child.once("close", resolve);
    });
  }

  /** Waits until the cluster has formed, and returns the process ids of the nodes. */
  async untilFormed(): Promise<number[]> {
    await until("a cluster to form", async () => {
      if (this.stdout.includes("Ctrl-C stops all nodes")) return true;
      throw new Error(`the command said: ${this.stdout} ${this.stderr}`);
    });
    return [...this.stdout.matchAll(/pid (\d+)/g)].map((found) => Number(found[1]));
  }
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

async function untilGone(pids: readonly number[]): Promise<void> {
  await until(`${pids.join(", ")} to end`, async () => (pids.some(isAlive) ? undefined : true));
}

describe("a cluster on one machine", () => {
  let directory: string;
  let args: readonly string[];
  let pids: number[] = [];
  const commands: Command[] = [];

  const run = (given = args, settings = {}): Command => {
    const command = new Command(given, settings);
    commands.push(command);
    return command;
  };

  beforeEach(async () => {
    directory = mkdtempSync(join(tmpdir(), "proglog-local-"));
    const http = await freePorts(3);
    const rpc = await freePorts(3);
    const ports = ["--base-http-port", String(http), "--base-rpc-port", String(rpc)];
    args = ["--nodes", "3", "--data-dir", directory, ...ports];
  });

  afterEach(async () => {
    for (const { child } of commands.splice(0)) {
      if (child.exitCode === null && child.signalCode === null) child.kill("SIGKILL");
    }
    // The nodes end by themselves when the command has gone.
    await untilGone(pids);
    pids = [];
    rmSync(directory, { recursive: true, force: true });
  });

  test(
    "forms, stops, and continues with its data at the next start",
    { timeout: 150_000 },
    async () => {
      const first = run();
      pids = await first.untilFormed();
      expect(first.stdout).toMatch(/node-\d leads; 3 of 3 nodes vote\./);
      const [url = ""] = /http:\/\/127\.0\.0\.1:\d+/.exec(first.stdout) ?? [];
      const posted = await fetch(`${url}/Data`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: `{"message":"kept"}`,
      });
      expect(posted.status).toBe(201);
      first.child.kill("SIGTERM");
      expect(await first.exit).toBe(0);
      expect(first.stdout).toContain("All nodes have stopped.");
      expect(first.stderr).toBe("");
      expect(pids.filter(isAlive)).toEqual([]);

      const second = run();
      pids = await second.untilFormed();
      const read = await fetch(`${url}/Data?offset=0`);
      expect(await read.json()).toMatchObject({ message: "kept" });
      second.child.kill("SIGINT");
      expect(await second.exit).toBe(0);
      expect(readFileSync(join(directory, "node-1", "node.log"), "utf8")).toContain("node-stopped");
    },
  );

  test(
    "continues if a node dies, says how to start it again, and ends when the command is killed",
    { timeout: 150_000 },
    async () => {
      const command = run(args, { PROGLOG_ACCESS_FILE: "", PROGLOG_LOG_LEVEL: "debug" });
      pids = await command.untilFormed();
      const [, , third = 0] = pids;
      process.kill(third, "SIGKILL");
      // The report has two parts, which may arrive one by one.
      const again = await until(
        "the end of the report",
        async () => /start node-3 again, .*:\n {2}(.+)\n/.exec(command.stderr)?.[1],
      );
      expect(command.stderr).toContain("node-3 stopped unexpectedly (SIGKILL)");
      expect(pids.filter(isAlive)).toHaveLength(2);

      // The printed command starts with environment variables, so it needs a shell or `env`.
      const shell = spawn("sh", ["-c", `exec env ${again}`], { cwd: tmpdir() });
      let output = "";
      for (const stream of [shell.stdout, shell.stderr]) {
        stream.setEncoding("utf8").on("data", (text: string) => (output += text));
      }
      onTestFailed(() => void process.stderr.write(`${again}\n${output.slice(-6_000)}\n`));
      onTestFinished(() => void shell.kill("SIGKILL"));
      const ended = once(shell, "exit");
      const [, url = ""] = /node-3 +(http:\S+)/.exec(command.stdout) ?? [];
      await until("node-3 to be ready again", async () =>
        (await fetch(`${url}/readyz`)).ok ? true : undefined,
      );
      shell.kill("SIGTERM");
      expect(await ended).toEqual([0, null]);
      command.child.kill("SIGKILL");
      await untilGone(pids);
    },
  );

  test("uses TLS if asked to, and prints commands that work", async () => {
    // The environment may have options for the command `proglog`, such as a client's certificate.
    // The nodes must not use them.
    const command = run([...args, "--tls"], { PROGLOG_TLS_CERT: "/none", PROGLOG_TLS: "off" });
    pids = await command.untilFormed();
    expect(command.stdout).toContain("3 of 3 nodes vote.");
    const printed = command.stdout.split("\n").filter((line) => line.startsWith("  curl "));
    expect(printed).toHaveLength(3);
    const [appended, read, cluster] = printed.map((line): unknown => {
      const options = { cwd: tmpdir(), encoding: "utf8", stdio: "pipe" } as const;
      return JSON.parse(execFileSync("sh", ["-c", line], options));
    });
    expect(appended).toMatchObject({ offset: 0 });
    expect(read).toMatchObject({ offset: 0, message: "hello" });
    expect(cluster).toMatchObject({ quorum: true });
  });

  test("says what it's waiting for if too few nodes are started", async () => {
    const first = run();
    pids = await first.untilFormed();
    first.child.kill("SIGTERM");
    expect(await first.exit).toBe(0);
    const second = run(args.with(1, "1"));
    const word =
      "Still waiting: Only 1 of 3 voters is running, but a leader needs 2. " +
      "Press Ctrl-C and start all of them with --nodes 3.";
    await until(word, async () => (second.stdout.includes(word) ? true : undefined), {
      timeoutMs: 30_000,
    });
    second.child.kill("SIGTERM");
    expect(await second.exit).toBe(0);
  });

  test("says why a removed node stops, and doesn't wait for it", async () => {
    const first = run();
    pids = await first.untilFormed();
    const [url = ""] = /http:\/\/127\.0\.0\.1:\d+/.exec(first.stdout) ?? [];
    const status = (await (await fetch(`${url}/cluster`)).json()) as ClusterStatus;
    const removed = status.members.find(({ id }) => id !== status.leader?.id);
    await fetch(`${url}/cluster/members/${removed?.id ?? ""}`, { method: "DELETE" });
    const why = new RegExp(
      `${removed?.name ?? ""} stopped unexpectedly .* was removed from cluster`,
    );
    await until("why it ended", async () => (why.test(first.stderr) ? true : undefined));
    first.child.kill("SIGTERM");
    expect(await first.exit).toBe(0);
    const second = run();
    pids = await second.untilFormed();
    expect(second.stdout).toContain("leads; 2 of 3 nodes vote.");
  });

  test("forms after a first start that was interrupted before the first node had started", async () => {
    const dataDirectory = join(directory, "node-2", "data");
    mkdirSync(dataDirectory, { recursive: true });
    const interrupted = await NodeDirectory.open({
      disk: new NodeDisk(dataDirectory),
      openCheckpoints: async () => LevelDbCheckpointStore.open(join(dataDirectory, "checkpoint")),
      random: systemRandom,
      isFounding: false,
    });
    await interrupted.close();
    pids = await run().untilFormed();
    expect(pids).toHaveLength(3);
  });

  test("says why each node can't start, and exits with 1", { timeout: 150_000 }, async () => {
    pids = await run().untilFormed();
    const second = run();
    expect(await second.exit).toBe(1);
    for (const name of ["node-1", "node-2", "node-3"]) {
      expect(second.stderr).toContain(`${name} stopped unexpectedly (code 1)`);
    }
    expect(second.stderr).toContain("in use by another process");
    expect(second.stderr).toContain("No node is left.");
    // Nodes answer at these addresses, but they belong to the first command.
    expect(second.stdout).not.toContain("leads");
  });
});
