/**
 * Commands that only read a data directory or a backup, on a file system that is mounted read-only.
 */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, expect } from "vitest";

import { startNode } from "../../../src/index.ts";
import { Namespace, run } from "./namespace.ts";
import { hostTest } from "./requirements.ts";

const bin = join(import.meta.dirname, "../../../bin");
const directory = mkdtempSync(join(tmpdir(), "proglog-read-only-"));
const saved = join(directory, "saved");
const anywhere = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0", nodeName: "one" };

afterAll(() => {
  rmSync(directory, { recursive: true, force: true });
});

/** Runs a command that can write neither to `saved` nor to the directory for temporary files. */
async function readOnly(program: string, ...words: readonly string[]): Promise<string> {
  const space = await Namespace.open("mount");
  try {
    await space.run(["mount", "--bind", saved, saved]);
    await space.run(["mount", "-o", "remount,bind,ro", saved]);
    const command = [process.execPath, join(bin, program), ...words];
    // Both outputs together, and the exit code.
    const shell = ["sh", "-c", '"$@" 2>&1; echo "exit code $?"', "sh"];
    return await space.run(["env", `TMPDIR=${saved}`, ...shell, ...command]);
  } finally {
    await space.close();
  }
}

hostTest("a directory and a backup are read without writing to them", ["mount"], async () => {
  mkdirSync(saved);
  const dataDir = join(saved, "data");
  const backup = join(saved, "log.backup");
  const node = await startNode({ ...anywhere, dataDir });
  const inspect = async (): Promise<string> => readOnly("proglog-node.js", "inspect", dataDir);
  const compare = async (): Promise<string> =>
    readOnly("proglog-node.js", "recover", "--dry-run", "--data-dir", dataDir);
  const isRunning = `A node is running in ${dataDir} (process ${process.pid})`;
  try {
    for (let at = 0; at < 5; at += 1) await node.client.produce(`record ${at}`);
    const server = ["--server", node.rpcAddr];
    await run([
      process.execPath,
      join(bin, "proglog.js"),
      "backup",
      backup,
      "--log=default",
      ...server,
    ]);
    expect(await inspect()).toContain(isRunning);
    expect(await compare()).toContain(isRunning);
  } finally {
    await node.close();
  }

  const inspected = await inspect();
  expect(inspected).toContain("end offset 5");
  expect(inspected).toContain("exit code 0");
  expect(inspected).not.toContain("running");
  const compared = await compare();
  expect(compared).toContain("the next offset is 5");
  expect(compared).toContain("exit code 0");
  expect(compared).not.toContain("is running");
  const restored = await readOnly(
    ...(["proglog.js", "restore", backup, "--data-dir", join(directory, "new")] as const),
  );
  expect(restored).toContain("5 records");
  expect(restored).toContain("exit code 0");
});
