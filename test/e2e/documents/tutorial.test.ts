/**
 * The commands of docs/guide/tutorial.md, typed in their order as a reader would, in a directory
 * that looks like a clone. Only ports and the process id are replaced.
 *
 * Each command must print what the page shows, apart from ids, times, terms and which node leads.
 */
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, test } from "vitest";

import { root } from "../../repo/tidy/tree.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePorts } from "../../support/cluster/ports.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { blocksOf } from "./blocks.ts";

const printed = { http: 5000, rpc: 8400 };
const nodeCount = 3;

let clone: string;
let ours: { readonly http: number; readonly rpc: number };
const terminals: Terminal[] = [];

/** Replaces the ports of one set by those of another. */
function withPorts(text: string, from: typeof printed, to: typeof printed): string {
  return text.replace(/127\.0\.0\.1:(\d+)/g, (all, digits: string) => {
    const port = Number(digits);
    for (const kind of ["http", "rpc"] as const) {
      const nth = port - from[kind];
      if (nth >= 0 && nth < nodeCount) return `127.0.0.1:${to[kind] + nth}`;
    }
    return all;
  });
}

/** A shell that runs one block of commands. */
class Terminal {
  output = "";
  readonly #shell: ChildProcess;
  readonly #ended: Promise<unknown[]>;

  constructor(commands: string) {
    const script = withPorts(commands, printed, ours);
    this.#shell = spawn("bash", ["-O", "expand_aliases", "-c", script], {
      cwd: clone,
      env: cleanEnvironment(),
      stdio: ["ignore", "pipe", "pipe"],
      // Ctrl-C reaches every process of a terminal. Here, a signal to the process group does the
      // same.
      detached: true,
    });
    this.#ended = once(this.#shell, "close");
    for (const stream of [this.#shell.stdout, this.#shell.stderr]) {
      stream?.on("data", (chunk: Buffer) => {
        this.output += chunk.toString();
      });
    }
    terminals.push(this);
  }

  /** The exit code, once the commands have ended. */
  async end(): Promise<unknown> {
    return (await this.#ended)[0];
  }

  async prints(text: string): Promise<void> {
    await until(`"${text}" in a terminal`, async () => {
      if (this.#shell.exitCode !== null) throw new Error(this.output);
      return Promise.resolve(this.output.includes(text) ? true : undefined);
    });
  }

  async interrupt(): Promise<void> {
    if (this.#shell.exitCode === null && this.#shell.pid !== undefined) {
      process.kill(-this.#shell.pid, "SIGINT");
    }
    await this.#ended;
  }
}

/** What doesn't depend on the day, the machine's speed, who leads, or who joined first. */
function lasting(text: string): string[] {
  const lines = withPorts(text, ours, printed)
    .replace(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, "<id>")
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, "<time>")
    .replace(/\bpid \d+/g, "pid <pid>")
    .replace(/\bterm \d+/g, "term <term>")
    .replace(/^node-\d leads/m, "<node> leads")
    .replace(/^leader +node-\d/m, "leader <node>")
    .replace(/\b(leader|follower) +yes +yes +\d+/g, "<role> yes yes <lag>")
    .split("\n")
    .map((line) => line.replace(/ +/g, " ").trim())
    .filter((line) => line !== "" && !line.startsWith("Still waiting"));
  const isMember = (line: string): boolean => line.startsWith("node-");
  return [...lines.filter((line) => !isMember(line)), ...lines.filter(isMember).sort()];
}

beforeEach(async () => {
  clone = mkdtempSync(join(tmpdir(), "proglog-tutorial-"));
  for (const name of ["bin", "dist", "node_modules", "package.json"]) {
    symlinkSync(join(root, name), join(clone, name));
  }
  ours = { http: await freePorts(nodeCount), rpc: await freePorts(nodeCount) };
});

afterEach(async () => {
  await Promise.all(terminals.splice(0).map(async (terminal) => terminal.interrupt()));
  rmSync(clone, { recursive: true, force: true });
});

test("the commands of the tutorial print what it shows", async () => {
  const blocks = blocksOf("docs/guide/tutorial.md");
  let setUp = "";
  let cluster: Terminal | undefined;
  let follower: Terminal | undefined;
  for (const [at, { language, text }] of blocks.entries()) {
    const next = blocks[at + 1];
    const shown = next?.language === "text" ? next.text : undefined;
    if (language === "js") {
      const program = withPorts(text, printed, ours);
      writeFileSync(join(clone, "orders.mjs"), program);
    } else if (language !== "sh") {
      continue;
    } else if (text.startsWith("npm ci")) {
      const command = text.trim().split("\n").at(-1) ?? "";
      const ports = `--base-http-port ${ours.http} --base-rpc-port ${ours.rpc}`;
      cluster = new Terminal(`exec ${command} ${ports}`);
      await cluster.prints("Ctrl-C stops all nodes");
      expect(lasting(cluster.output)).toEqual(expect.arrayContaining(lasting(shown ?? "")));
    } else if (text.startsWith("alias")) {
      setUp = text;
    } else if (text.includes("--follow")) {
      follower = new Terminal(setUp + text);
      await follower.prints("second order");
    } else if (text.startsWith("kill")) {
      const pid = / node-1 .* pid (\d+)/.exec(cluster?.output ?? "")?.[1] ?? "none";
      expect(await new Terminal(text.replace(/\d+$/m, pid)).end()).toBe(0);
    } else if (text.includes(" start --node-name")) {
      await follower?.prints("fourth order");
      await follower?.interrupt();
      expect(follower?.output.split("\n").slice(0, 4)).toEqual(
        ["first", "second", "third", "fourth"].map((nth) => `${nth} order`),
      );
      new Terminal(text);
      await until("the node to be back", async () => {
        return (await fetch(`http://127.0.0.1:${ours.http}/readyz`)).ok ? true : undefined;
      });
    } else {
      const terminal = new Terminal(setUp + text.replace(/^curl/gm, "curl -s"));
      expect([text, await terminal.end()]).toEqual([text, 0]);
      if (shown !== undefined) expect(lasting(terminal.output)).toEqual(lasting(shown));
    }
  }
  expect(follower).toBeDefined();
});
