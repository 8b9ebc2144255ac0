/**
 * Runs the commands of README.md and docs/reference/http.md as printed, against the cluster that
 * the README's own command starts. Only ports, directories and leases are replaced.
 *
 * If the document prints an answer, the real answer must have the same fields, with values of the
 * same types. Values that don't depend on the time must be equal.
 */
import { execFile, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, describe, expect, test } from "vitest";

import { read, root } from "../../repo/tidy/tree.ts";
import { clusterStatus } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePorts } from "../../support/cluster/ports.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { blocksOf, programsOf } from "./blocks.ts";

const nodeCount = 3;
/** The first HTTP port in the documents. */
const printedHttpPort = 5000;
/** How long a command that follows the log runs, in seconds. curl then exits with code 28. */
const followSeconds = 1;
const curlTimedOut = 28;

interface Snippet {
  readonly command: string;
  /** The JSON that the document prints below it. */
  readonly answer: string | undefined;
}

/** The curl commands in `sh` blocks. A `json` block below is the answer to the last one. */
function fencedSnippets(path: string): Snippet[] {
  const blocks = blocksOf(path);
  return blocks.flatMap(({ language, text }, at) => {
    if (language !== "sh") return [];
    const commands = text.split("\n").filter((line) => line.startsWith("curl "));
    const next = blocks[at + 1];
    const answer = next?.language === "json" ? next.text : undefined;
    return commands.map((command, nth) => ({
      command,
      answer: nth === commands.length - 1 ? answer : undefined,
    }));
  });
}

/** The curl commands in indented code. The answer is the line below, if that is JSON. */
function indentedSnippets(path: string): Snippet[] {
  const lines = read(path).split("\n");
  return lines.flatMap((line, at) => {
    if (!line.startsWith("    curl ")) return [];
    const next = lines[at + 1]?.trim() ?? "";
    return [{ command: line.trim(), answer: next.startsWith("{") ? next : undefined }];
  });
}

/** False for a command with a placeholder, `…`, which readers fill in themselves. */
function isComplete({ command }: Snippet): boolean {
  return !command.includes("…");
}

/** Fields whose values are the same each time the commands run in order. */
const fixedKeys = new Set(["offset", "message", "count", "code", "status", "outcome", "title"]);

/** What must be equal in an answer: the values of fixed fields, and the types of all others. */
function formOf(value: unknown, key = ""): unknown {
  if (fixedKeys.has(key)) return value;
  if (Array.isArray(value)) return value.map((item) => formOf(item));
  if (typeof value !== "object" || value === null) return `a ${typeof value}`;
  const entries = Object.entries(value).map(([name, field]) => [name, formOf(field, name)]);
  return Object.fromEntries(entries) as unknown;
}

/** In a document, `[…]` stands for any list. */
function formOfAnswer(answer: unknown, printed: unknown): unknown {
  const form = formOf(answer) as Record<string, unknown>;
  for (const [name, value] of Object.entries(printed as object)) {
    if (JSON.stringify(value) === '["…"]') form[name] = formOf(value);
  }
  return form;
}

/** The cluster of the README's first command, with free ports and a temporary directory. */
class ReadmeCluster {
  readonly directory: string;
  readonly baseHttpPort: number;
  readonly #baseRpcPort: number;
  readonly #child: ChildProcess;
  #output = "";
  readonly #exit: Promise<number | null>;

  constructor(ports: { readonly http: number; readonly rpc: number }) {
    this.directory = mkdtempSync(join(tmpdir(), "proglog-docs-"));
    for (const part of ["dist", "package.json"]) {
      symlinkSync(join(root, part), join(this.directory, part));
    }
    this.baseHttpPort = ports.http;
    this.#baseRpcPort = ports.rpc;
    const own =
      `--base-http-port ${ports.http} --base-rpc-port ${ports.rpc} ` +
      `--data-dir ${join(this.directory, "data")}`;
    this.#child = spawn("sh", ["-c", `exec ${startCommand()} ${own}`], {
      cwd: root,
      stdio: ["ignore", "pipe", "pipe"],
      env: cleanEnvironment(),
    });
    const keep = (chunk: Buffer): void => {
      this.#output = (this.#output + chunk.toString()).slice(-100_000);
    };
    this.#child.stdout?.on("data", keep);
    this.#child.stderr?.on("data", keep);
    this.#exit = new Promise((resolve) => {
      this.#child.once("exit", resolve);
    });
  }

  static async start(): Promise<ReadmeCluster> {
    const http = await freePorts(nodeCount);
    const cluster = new ReadmeCluster({ http, rpc: await freePorts(nodeCount) });
    await until("the README's cluster to form", async () => {
      if (cluster.#child.exitCode !== null) throw new Error(cluster.#output);
      return cluster.#output.includes("Ctrl-C stops all nodes") ? cluster.#output : undefined;
    });
    return cluster;
  }

  /** The leader's HTTP port. */
  async leaderPort(): Promise<number> {
    return until("a leader", async () => {
      const { leader } = await clusterStatus(`http://127.0.0.1:${this.baseHttpPort}`, 1_000);
      return leader === null ? undefined : Number(leader.httpAddr.split(":")[1]);
    });
  }

  /** The process id of the leader, as a reader finds it in the first terminal. */
  get leaderPid(): string {
    const [, name] = /^(node-\d) leads/m.exec(this.#output) ?? [];
    return new RegExp(` ${name} .* pid (\\d+)`).exec(this.#output)?.[1] ?? "none";
  }

  /** Saves a program in the directory, where it can import proglog as a clone does. */
  save({ name, text }: { readonly name: string; readonly text: string }): void {
    const ours = (_all: string, nth: string): string => `:${this.#baseRpcPort + Number(nth)}"`;
    writeFileSync(join(this.directory, name), text.replace(/:840(\d)"/g, ours));
  }

  /** Runs a command of a document in a shell. */
  async run(
    command: string,
    portOf: (printed: number) => number,
  ): Promise<{ readonly code: number; readonly output: string }> {
    const ours = command.replace(/127\.0\.0\.1:(500\d)\b/g, (_all, port: string) => {
      return `127.0.0.1:${portOf(Number(port))}`;
    });
    const follows = / -N /.test(ours);
    const bounded = ours.replace(/^curl /, `curl --max-time ${follows ? followSeconds : 15} `);
    return new Promise((resolve) => {
      execFile("sh", ["-c", bounded], { cwd: this.directory }, (error, output) => {
        const code = typeof error?.code === "number" ? error.code : error === null ? 0 : -1;
        resolve({ code: follows && code === curlTimedOut ? 0 : code, output });
      });
    });
  }

  /** Presses Ctrl-C and returns the exit code. */
  async interrupt(): Promise<number | null> {
    this.#child.kill("SIGINT");
    return this.#exit;
  }

  async close(): Promise<void> {
    if (this.#child.exitCode === null) {
      // Its nodes end too, because their channel to it closes.
      this.#child.kill("SIGKILL");
      await this.#exit;
    }
    await until("the nodes to stop writing to their directory", async () => {
      rmSync(this.directory, { recursive: true, force: true });
      return Promise.resolve(true);
    });
  }
}

/** The last part of the README's first command, which starts the cluster. */
function startCommand(): string {
  const [first] = blocksOf("README.md");
  const [install, build, start] = first?.text.trim().split(" && ") ?? [];
  expect([first?.language, install, build]).toEqual([
    "sh",
    "npm ci",
    "npm run build -- --no-types",
  ]);
  expect(start).toBe(`node bin/proglog-node.js cluster --nodes ${nodeCount}`);
  return start ?? "";
}

let cluster: ReadmeCluster | undefined;

afterEach(async () => {
  await cluster?.close();
  cluster = undefined;
});

/** @returns what the command has printed. */
async function check(snippet: Snippet, portOf: (printed: number) => number): Promise<string> {
  const { command, answer } = snippet;
  const { code, output = "" } = (await cluster?.run(command, portOf)) ?? {};
  expect([command, code]).toEqual([command, 0]);
  if (answer === undefined) return output;
  const printed: unknown = JSON.parse(answer.replaceAll("[…]", '["…"]'));
  const body = output.split("\r\n\r\n").at(-1) ?? "";
  const given: unknown = JSON.parse(body);
  expect([command, formOfAnswer(given, printed)]).toEqual([command, formOf(printed)]);
  return output;
}

describe("commands", () => {
  test("in README.md work as printed, in order, and Ctrl-C stops the cluster", async () => {
    const snippets = fencedSnippets("README.md");
    expect(snippets.length).toBeGreaterThanOrEqual(2);
    expect(snippets.filter((snippet) => !isComplete(snippet))).toEqual([]);
    cluster = await ReadmeCluster.start();
    const { baseHttpPort } = cluster;
    for (const snippet of snippets) {
      await check(snippet, (printed) => baseHttpPort + printed - printedHttpPort);
    }

    const [signup = expect.unreachable()] = programsOf("README.md");
    cluster.save(signup);
    const command = `node ${signup.name}`;
    expect(await cluster.run(command, Number)).toEqual({ code: 0, output: signup.shown });

    // A second run adds nothing, even under a new leader.
    const survivor = baseHttpPort + ((await cluster.leaderPort()) === baseHttpPort ? 1 : 0);
    const again = await cluster.run(`kill -9 ${cluster.leaderPid} && ${command}`, Number);
    expect(again).toEqual({ code: 0, output: "" });
    for (const log of ["user-events", "user-emails"]) {
      const answer = await fetch(`http://127.0.0.1:${survivor}/logs/${log}`);
      expect(await answer.json()).toMatchObject({ endOffset: 1 });
    }

    const crash = blocksOf("README.md").find(({ text }) => text.includes("proglog/testing"));
    cluster.save({ name: "crash.test.mjs", text: crash?.text ?? expect.unreachable() });
    const { code, output } = await cluster.run("node --test crash.test.mjs", Number);
    expect(output).toMatch(/survives a leader crash[^]* pass 1\b/);
    expect(code).toBe(0);
    expect(await cluster.interrupt()).toBe(0);
  });

  test("in docs/reference/http.md work as printed on the leader", async () => {
    const path = "docs/reference/http.md";
    const snippets = [...fencedSnippets(path), ...indentedSnippets(path)].filter(isComplete);
    expect(snippets.length).toBeGreaterThanOrEqual(5);
    cluster = await ReadmeCluster.start();
    writeFileSync(join(cluster.directory, "photo.png"), Buffer.from([0x89, 0x50, 0x4e, 0x47]));
    const port = await cluster.leaderPort();
    let lease: string | undefined;
    for (const { command, answer } of snippets) {
      const ours = command.replace(/(?<="done": \[")[^"]+/, lease ?? "");
      const output = await check({ command: ours, answer }, () => port);
      lease ??= /"lease":"([^"]+)"/.exec(output)?.[1];
    }
    const queue = await fetch(`http://127.0.0.1:${port}/logs/default/queues/packers`);
    expect(await queue.json()).toMatchObject({ done: 1 });
  });
});
