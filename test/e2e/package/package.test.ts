/**
 * The package as a user gets it: installed from a git repository into an empty project, and run.
 *
 * The repository holds the files of this directory as they are, committed or not.
 */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";

import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";

import { skipWithout } from "../../support/needs.js";
import { filesUnder, read, root } from "../../repo/tidy/tree.js";
import { report, until } from "../../support/cluster/poll.js";
import { freePort } from "../../support/cluster/ports.js";

const run = promisify(execFile);
/** npm installs the compiler and builds the package: a minute, and more on a busy machine. */
const installTimeoutMs = 280_000;
const noRegistry = /\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT)\b/;

let directory: string;
let app: string;
/** Why nothing could be installed, if that isn't the package's fault. */
let missing: string | undefined;

/** Commits this directory's files to a new repository, and returns its address. */
async function commitFiles(repository: string): Promise<string> {
  for (const path of filesUnder(".")) cpSync(join(root, path), join(repository, path));
  const settings = ["user.name=test", "user.email=test@localhost", "commit.gpgsign=false"];
  const git = async (...words: readonly string[]): Promise<unknown> =>
    run("git", [...settings.flatMap((setting) => ["-c", setting]), ...words], { cwd: repository });
  await git("init", "--quiet");
  await git("add", "--all");
  await git("commit", "--quiet", "--no-verify", "--message", "All files");
  return `git+${pathToFileURL(repository).href}`;
}

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "proglog-package-"));
  app = join(directory, "app");
  mkdirSync(app);
  const address = await commitFiles(join(directory, "repository"));
  await run("npm", ["init", "-y"], { cwd: app });
  const flags = ["--prefer-offline", "--no-audit", "--no-fund", "--loglevel=error"];
  const start = performance.now();
  try {
    await run("npm", ["install", ...flags, address], { cwd: app, timeout: installTimeoutMs });
  } catch (error) {
    if (!noRegistry.test(String(error))) throw error;
    missing = "no package registry can be reached";
  }
  report(`installed from git in ${Math.round((performance.now() - start) / 1000)} s`);
}, installTimeoutMs + 20_000);

beforeEach((context) => {
  skipWithout(context, "registry", missing);
});

afterAll(() => {
  rmSync(directory, { recursive: true, force: true });
});

/** The README's program in TypeScript, which is JavaScript too, for a node at `rpcAddr`. */
function readmeProgram(rpcAddr: string): string {
  const program = /^```ts\n([\s\S]*?)^```$/m.exec(read("README.md"))?.[1] ?? "";
  const servers = /servers: \[.*\]/;
  expect(program).toMatch(servers);
  return program.replace(servers, `servers: ["${rpcAddr}"]`);
}

test("the installed commands and the README's program append to a node and read it", async () => {
  const http = `127.0.0.1:${await freePort()}`;
  const rpc = `127.0.0.1:${await freePort()}`;
  const env = {
    ...process.env,
    PROGLOG_HTTP_ADDR: http,
    PROGLOG_RPC_ADDR: rpc,
    PROGLOG_SERVER: rpc,
  };
  const inApp = { cwd: app, env };
  const about = readFileSync(join(root, "package.json"), "utf8");
  const { version } = JSON.parse(about) as { readonly version: string };
  expect((await run("npx", ["proglog-node", "--version"], inApp)).stdout.trim()).toBe(version);
  const command = join(app, "node_modules", ".bin", "proglog-node");
  const node = spawn(command, [], { ...inApp, stdio: "ignore" });
  const ended = once(node, "exit");
  try {
    const produced = await until("an append", async () => {
      return (await run("npx", ["proglog", "produce", "first"], inApp)).stdout;
    });
    expect(produced).toBe("0\n");
    expect((await run("npx", ["proglog", "consume"], inApp)).stdout).toBe("first\n");
    const program = ["--input-type=module", "-e", readmeProgram(rpc)];
    expect((await run(process.execPath, program, inApp)).stdout).toBe("1 hello\n");
  } finally {
    node.kill("SIGTERM");
    expect(await ended).toEqual([0, null]);
  }
});

test("a program can import each entry point of the package", async () => {
  const program = `
    const { Client, startNode } = await import("proglog");
    const { HttpClient } = await import("proglog/http");
    const { TestCluster } = await import("proglog/testing");
    console.log([Client, startNode, HttpClient, TestCluster].map((it) => typeof it).join());`;
  const flags = ["--input-type=module", "-e", program];
  const { stdout } = await run(process.execPath, flags, { cwd: app });
  expect(stdout.trim()).toBe("function,function,function,function");
});

test("the package holds the program, its types and its documents, and nothing else", async () => {
  const { stdout } = await run("npm", ["pack", "--dry-run", "--json"], { cwd: root });
  const [packed] = JSON.parse(stdout) as [
    { readonly size: number; readonly files: readonly { readonly path: string }[] },
  ];
  const topLevel = new Set(packed.files.map(({ path }) => path.split("/")[0]));
  expect([...topLevel].sort()).toEqual(
    ["CHANGELOG.md", "LICENSE", "README.md", "bin", "dist", "package.json", "proto"].sort(),
  );
  report(`${packed.files.length} files, ${Math.round(packed.size / 1024)} KiB packed`);
});
