/**
 * Nodes that are started in a terminal: what a person sees, and what a node does if the terminal is
 * paused or closes. `script` provides the terminal.
 */
import { execFileSync, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";

import { root } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePorts } from "../../support/cluster/ports.ts";
import { skipWithout } from "../../support/needs.ts";

/**
 * Runs the node, and writes its process id and its exit code to files. Like a person's shell, it
 * passes SIGHUP on to the node, unless the node is detached. It waits for a line first, so that a
 * test can pause the terminal before the node writes to it.
 */
const shellProgram = `
  read line
  exec 3<&0
  $LAUNCHER "$NODE" "$PROGRAM" $FLAGS <&3 3<&- &
  node=$!
  trap '[ "$LAUNCHER" = setsid ] || kill -HUP $node; echo 1 > hung-up' HUP
  echo $node > pid
  while wait $node; code=$?; kill -0 $node 2> /dev/null; do :; done
  echo $code > code
`;
const controlS = "\u0013";

let directory: string;
let terminal: ChildProcess | undefined;
let url: string;
let screen: string;

beforeEach((context) => {
  const isLinux = process.platform === "linux";
  skipWithout(context, "linux", isLinux ? undefined : "the options of `script` differ");
  directory = mkdtempSync(join(tmpdir(), "proglog-terminal-"));
});

afterEach(async () => {
  if (terminal === undefined) return;
  const isRunning = existsSync(join(directory, "pid")) && !existsSync(join(directory, "code"));
  if (isRunning) process.kill(await numberIn("pid"), "SIGKILL");
  terminal.kill("SIGKILL");
  if (isRunning) await numberIn("code");
  rmSync(directory, { recursive: true, maxRetries: 10 });
});

/** Waits until the shell has written a number to a file. */
async function numberIn(file: "pid" | "code" | "hung-up"): Promise<number> {
  return until(`the shell to write the file ${file}`, async () => {
    const text = readFileSync(join(directory, file), "utf8");
    return text.endsWith("\n") ? Number(text) : undefined;
  });
}

/** Runs one of proglog's programs in a new terminal. */
function open(program: string, flags: string, { launcher = "", isPaused = false } = {}): void {
  screen = "";
  terminal = spawn("script", ["-qec", shellProgram, "/dev/null"], {
    cwd: directory,
    env: {
      ...process.env,
      SHELL: "/bin/sh",
      LAUNCHER: launcher,
      NODE: process.execPath,
      PROGRAM: join(root, "bin", program),
      FLAGS: flags,
    },
  });
  terminal.stdout?.on("data", (chunk: Buffer) => (screen += chunk.toString()));
  terminal.stdin?.write(isPaused ? `${controlS}\n` : "\n");
}

/** Starts a node in a new terminal, and resolves with its process id once it's ready. */
async function startNode(how?: Parameters<typeof open>[2]): Promise<number> {
  const port = await freePorts(2);
  url = `http://127.0.0.1:${port}`;
  const addresses = `--http-addr 127.0.0.1:${port} --rpc-addr 127.0.0.1:${port + 1}`;
  open("proglog-node.js", `--data-dir data ${addresses}`, how);
  await until("the node to be ready", async () => (await fetch(`${url}/readyz`)).ok || undefined);
  return numberIn("pid");
}

/** Closes the terminal as a closed window does, and waits until the shell has reacted. */
async function closeTerminal(): Promise<void> {
  if (terminal === undefined) throw new Error("No terminal is open.");
  terminal.kill("SIGKILL");
  await once(terminal, "exit");
  await numberIn("hung-up");
}

async function append(): Promise<number> {
  return (await fetch(`${url}/Data`, { method: "POST", body: "kept" })).status;
}

test("a node prints its log events for people, and exits with 0 when its terminal closes", async () => {
  await startNode();
  await until("the node to report its start", async () => /node-started/.test(screen) || undefined);
  expect(screen).toMatch(/^\[\d\d:\d\d:\d\d\.\d{3}\] .*INFO.*rpc-listening/m);
  await closeTerminal();
  expect(await numberIn("code")).toBe(0);
});

test.for(["nohup", "setsid"])(
  "a node that is started with %s outlives its terminal, and exits with 0 at SIGTERM",
  async (launcher) => {
    const pid = await startNode({ launcher });
    await closeTerminal();
    expect(await append()).toBe(201);
    process.kill(pid, "SIGTERM");
    expect(await numberIn("code")).toBe(0);
  },
);

test("a node on a paused terminal serves, and exits with 1 if its disk fails", async () => {
  const pid = await startNode({ isPaused: true });
  expect(await append()).toBe(201);
  // From now on, every write of the node to a file fails.
  execFileSync("prlimit", ["--pid", String(pid), "--fsize=0"]);
  // The node may end before it answers.
  void append().catch(() => undefined);
  expect(await numberIn("code")).toBe(1);
  expect(screen).not.toContain("INFO");
});

test("a command that follows the log exits with 0 when its terminal closes", async () => {
  const cluster = await TestCluster.start({ nodeCount: 1 });
  onTestFinished(async () => cluster.close());
  url = cluster.node(0).httpUrl;
  await append();
  open("proglog.js", `consume --follow --server ${cluster.node(0).rpcAddr}`);
  await until("the record to be printed", async () => screen.includes("kept") || undefined);
  await closeTerminal();
  expect(await numberIn("code")).toBe(0);
});
