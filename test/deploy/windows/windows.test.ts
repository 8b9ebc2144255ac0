/**
 * Development on Windows, as far as Wine can show it: npm builds the package, and a local cluster
 * serves the clients and stops on Ctrl-C. The JavaScript of the dependencies is this machine's.
 */
import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, test } from "vitest";

import { root } from "../../repo/tidy/tree.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { skipWithout } from "../../support/needs.ts";
import { Wine, wineLack } from "./wine.ts";

const noRegistry = /\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT)\b/;
const sources = [
  "bin",
  "proto",
  "scripts",
  "src",
  "package.json",
  "tsconfig.json",
  "tsconfig.build.json",
];

function copyProject(project: string): void {
  for (const name of sources) cpSync(join(root, name), join(project, name), { recursive: true });
  // A fresh clone has no generated code.
  rmSync(join(project, "src", "gen"), { recursive: true, force: true });
  // TypeScript looks for its program in the folders above its own files, so it needs a copy here.
  const compiler = join("node_modules", "@typescript", "native");
  cpSync(join(root, compiler), join(project, compiler), { recursive: true });
  for (const name of readdirSync(join(root, "node_modules"))) {
    if (name === "@typescript") continue;
    symlinkSync(join(root, "node_modules", name), join(project, "node_modules", name));
  }
  cpSync(join(import.meta.dirname, "program.mjs"), join(project, "program.mjs"));
}

async function useCluster(wine: Wine, project: string): Promise<void> {
  const cluster = wine.start(project, wine.node, "bin/proglog-node.js", "cluster", "--nodes", "3");
  const announcement = async (): Promise<string | undefined> => {
    const output = cluster.output();
    return /Ctrl-C stops|proglog-node: /.test(output) ? output : undefined;
  };
  // Under Wine, four processes need much processor time to start.
  const announced = await until("the cluster's announcement", announcement, { timeoutMs: 300_000 });
  expect(announced).toContain("3 of 3 nodes vote");
  writeFileSync(join(project, "append.txt"), /curl -L.*/.exec(announced)?.[0] ?? "");
  await wine.run(project, wine.node, "program.mjs");
  expect(await wine.run(project, wine.node, "bin/proglog.js", "consume")).toBe("from Windows\n");

  cluster.pressCtrlC();
  expect(await cluster.ended, cluster.output()).toBe(0);
  for (const name of ["node-1", "node-2", "node-3"]) {
    const log = readFileSync(join(project, "proglog-data", "cluster", name, "node.log"), "utf8");
    expect(log).toContain('"node-stopped"');
  }
}

test("on Windows, the package builds, and three nodes serve records and stop", async (context) => {
  skipWithout(context, "wine", wineLack());
  const directory = mkdtempSync(join(tmpdir(), "proglog-windows-"));
  const wine = new Wine(directory);
  context.onTestFinished(() => {
    wine.close();
    rmSync(directory, { recursive: true, force: true });
  });
  const start = performance.now();
  const seconds = (): number => Math.round((performance.now() - start) / 1000);
  await wine.install().catch((error: unknown) => {
    if (!noRegistry.test(String(error))) throw error;
    skipWithout(context, "registry", "it can't be reached");
  });
  const installed = seconds();

  const project = join(directory, "my project");
  copyProject(project);
  await wine.run(project, "cmd", "/c", "npm", "run", "prepare");
  const built = seconds();

  await useCluster(wine, project);
  report(
    `Windows was ready after ${installed} s, built after ${built} s, done after ${seconds()} s`,
  );
});
