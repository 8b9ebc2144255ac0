/**
 * Damages one file at a time in a copy of a real node's directory, or in its backup, and starts a
 * single node there. Clients must see the same state as before, or an error. The node may refuse to
 * start, but it must name a file, and it must never crash.
 *
 * Without PROGLOG_TEST_ALL, this tries a sample. PROGLOG_SEED chooses other files and positions, and
 * PROGLOG_SWEEP_ROUNDS repeats all cases with further ones.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import type { NodeProcess } from "../../support/cluster/harness.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { stride } from "../../support/sample.ts";
import { casesOf } from "./cases.ts";
import type { Case } from "./cases.ts";
import { backupName, clientOf, nodeIn, proglog, SampleNode, variants } from "./sample-node.ts";
import { range, visibleState } from "./visible-state.ts";
import type { VisibleState } from "./visible-state.ts";

const seed = Number(process.env["PROGLOG_SEED"] ?? 1);
const rounds = Number(process.env["PROGLOG_SWEEP_ROUNDS"] ?? 1);

/** Only the first three are right. "reported" means that calls for the damaged part fail. */
type Outcome = "identical" | "refused" | "reported" | `wrong: ${string}`;

async function outcomeOfExit(node: NodeProcess): Promise<Outcome> {
  const { code, signal } = await node.exit();
  const lastLine = node.log().trim().split("\n").at(-1) ?? "";
  const isOwnError = code === 1 && /damaged: \S+ at \d+: /.test(lastLine);
  return isOwnError ? "refused" : `wrong: ended with ${signal ?? code}: ${lastLine}`;
}

async function outcomeOfStart(node: NodeProcess, expected: VisibleState): Promise<Outcome> {
  const ended = new AbortController();
  node.start();
  void node.exit().then(() => ended.abort());
  await until("a start or a refusal", async () => !node.isRunning || node.status(1000));
  if (!node.isRunning) return outcomeOfExit(node);
  const client = clientOf(node);
  const timer = setTimeout(() => ended.abort(), 30_000);
  const state = await visibleState(client, ended.signal);
  clearTimeout(timer);
  await client.close();
  if (!node.isRunning) return outcomeOfExit(node);
  await node.kill9();
  const differing = Object.keys(expected).filter((part) => state[part] !== expected[part]);
  const changed = differing.filter((part) => typeof state[part] === "string");
  if (changed.length > 0) return `wrong: ${changed.join(", ")} changed silently`;
  return differing.length > 0 ? "reported" : "identical";
}

async function outcomeOf(
  node: NodeProcess,
  root: string,
  { variant, spoil }: Pick<Case, "variant" | "spoil">,
  expected: VisibleState,
): Promise<Outcome> {
  const copy = variant === "backup" ? join(root, "backup-copy") : node.dataDir;
  for (const path of [copy, node.dataDir, node.logPath])
    rmSync(path, { recursive: true, force: true });
  cpSync(join(root, variant), copy, { recursive: true });
  spoil(copy);
  if (variant === "backup") {
    const args = [proglog, "restore", join(copy, backupName), "--data-dir", node.dataDir];
    const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
    if (status !== 0) return stderr.includes(backupName) ? "refused" : `wrong: ${stderr}`;
  }
  return outcomeOfStart(node, expected);
}

test(
  "damage to one file never changes what a client sees",
  { timeout: rounds * 1_500_000 },
  async () => {
    const root = mkdtempSync(join(tmpdir(), "proglog-sweep-"));
    onTestFinished(() => rmSync(root, { recursive: true, force: true }));
    const expected = await SampleNode.build(root);
    const node = await nodeIn(root, "copy");
    for (const variant of variants)
      expect(await outcomeOf(node, root, { variant, spoil: () => undefined }, expected)).toBe(
        "identical",
      );
    const all = range(rounds).flatMap((round) =>
      variants.flatMap((variant) => casesOf(root, variant, seed, round)),
    );
    expect(all.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining([
        "keys/*.keys",
        ...["N.log", "N.ldb", "MANIFEST-N", "CURRENT"].map((name) => `checkpoint/${name}`),
        ...["active", "older", "unused", "durable"].map((name) => `raft/${name}`),
        ...["active", "sealed", "compressed", "rewritten"].map((name) => `segment/${name}`),
      ]),
    );
    const counts: Record<string, number> = {};
    const wrong: string[] = [];
    for (const one of all.filter((_, nth) => nth % stride(13) === 0)) {
      const outcome = await outcomeOf(node, root, one, expected);
      const [name = ""] = outcome.split(":");
      counts[name] = (counts[name] ?? 0) + 1;
      if (name === "wrong") wrong.push(`${one.name}: ${outcome}`);
    }
    report(`seed ${seed}: ${JSON.stringify(counts)}`);
    expect(wrong).toEqual([]);
  },
);
