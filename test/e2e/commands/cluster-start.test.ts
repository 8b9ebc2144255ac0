/**
 * How `proglog-node cluster` starts its nodes: which one forms the cluster, and which ones join.
 * Each node is `echo`, so its log has the command line that it got.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, test } from "vitest";

import { runCommandLine } from "../../../src/cli/command-line.ts";
import { exitCodes } from "../../../src/cli/process-context.ts";
import type { ProcessContext } from "../../../src/cli/process-context.ts";
import { NodeDisk } from "../../../src/storage/disk/node-disk.ts";
import { noFormation, writeIdentity } from "../../../src/storage/identity.ts";
import { ManualClock } from "../../unit/client/manual-clock.ts";

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "proglog-cluster-start-"));
});

afterEach(() => {
  rmSync(directory, { recursive: true, force: true });
});

const never = new Promise<never>(() => undefined);

/** Runs the command, and returns the flags that each node got, apart from its own addresses. */
async function flagsOf(count: number, more: readonly string[] = []): Promise<string[]> {
  const context: Partial<ProcessContext> = {
    env: {},
    hostname: "h",
    clock: new ManualClock(),
    print: () => undefined,
    complain: () => undefined,
    listenForStop: () => ({ asked: never, forced: never }),
    nodeProgram: ["echo"],
  };
  const args = ["cluster", "--data-dir", directory, "--nodes", String(count), ...more];
  const code = await runCommandLine(args, context as ProcessContext);
  expect(code).toBe(exitCodes.couldNotRun);
  return Array.from({ length: count }, (_, at) => {
    const log = readFileSync(join(directory, `node-${String(at + 1)}`, "node.log"), "utf8");
    return log.trimEnd().replace(/^.* --rpc-addr \S+ /, "");
  });
}

type State = "empty" | "locked" | "seeking" | "member" | "damaged" | "lost";

/** Makes a data directory as an earlier run has left it. */
async function prepare(number: number, state: State): Promise<void> {
  const data = join(directory, `node-${String(number)}`, "data");
  if (state === "empty") return;
  mkdirSync(data, { recursive: true });
  if (state === "locked") mkdirSync(join(data, "lock"));
  if (state === "damaged") writeFileSync(join(data, "identity.json"), "{");
  if (state === "lost") {
    mkdirSync(join(data, "raft"));
    writeFileSync(join(data, "raft", "1"), "x");
  }
  if (state !== "member" && state !== "seeking") return;
  const clusterId = state === "member" ? "c" : null;
  const flags = { isFounding: false, hasLog: false, hasCheckpoint: false, hasLeft: false };
  const identity = { nodeId: "n", clusterId, ...flags, formation: noFormation };
  await writeIdentity(new NodeDisk(data), identity);
}

test.each<[State, State, State, string]>([
  ["empty", "empty", "empty", "forms a cluster"],
  ["empty", "locked", "seeking", "forms a cluster"],
  ["locked", "empty", "empty", "forms a cluster"],
  ["member", "member", "member", "keeps its cluster"],
  ["member", "empty", "empty", "keeps its cluster"],
  ["damaged", "member", "member", "reports the damage"],
  ["lost", "member", "member", "reports the damage"],
  ["empty", "member", "member", "joins the others"],
  ["empty", "member", "empty", "joins the others"],
  ["locked", "member", "member", "joins the others"],
  ["seeking", "member", "member", "joins the others"],
  ["empty", "damaged", "empty", "joins the others"],
  ["empty", "lost", "empty", "joins the others"],
])("if the data is %s, %s and %s, the first node %s", async (first, second, third, what) => {
  for (const [at, state] of [first, second, third].entries()) await prepare(at + 1, state);
  const joining = (...ports: readonly number[]): string =>
    `--no-bootstrap --join ${ports.map((port) => `127.0.0.1:${String(port)}`).join(",")}`;
  expect(await flagsOf(3)).toEqual([
    what === "joins the others" ? joining(8401, 8402) : "--bootstrap",
    joining(8400, 8402),
    joining(8400, 8401),
  ]);
});

test.each([
  [1, "--bootstrap"],
  [5, "--bootstrap"],
  [6, "--bootstrap --voters 5"],
  [7, "--bootstrap --voters 7"],
])("the first of %i new nodes gets %s", async (count, flags) => {
  const [first, ...others] = await flagsOf(count);
  expect(first).toBe(flags);
  for (const other of others) {
    expect(other.replace(/--no-bootstrap --join \S+/, "--bootstrap")).toBe(flags);
  }
});
