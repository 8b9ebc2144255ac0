/** The real commands with odd names, full disks, killed commands and two commands at once. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { lstatSync, mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";

import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";

import { keepBackup, locationOf } from "../../../src/cli/proglog/backup/backup-location.ts";
import { systemRandom } from "../../../src/common/system.ts";
import { startNode } from "../../../src/index.ts";
import type { EmbeddedNode } from "../../../src/index.ts";
import { BackupWriter } from "../../../src/storage/backup-file.ts";
import { until } from "../../support/cluster/poll.ts";
import { cleanEnvironment } from "../../support/environment.ts";

const bin = join(import.meta.dirname, "../../../bin");
let node: EmbeddedNode;
let directory: string;

beforeAll(async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "proglog-files-node-"));
  const anywhere = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  node = await startNode({ ...anywhere, dataDir, snapshotBytesPerSecond: 2 ** 20 });
  await node.client.produce("x".repeat(3000));
  const large = node.client.log("large", { create: true });
  for (let at = 0; at < 4; at += 1) await large.produce(Buffer.alloc(600_000));
});

afterAll(async () => {
  await node.close();
  rmSync(node.dataDirectory, { recursive: true, force: true });
});

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "proglog-files-"));
});

afterEach(() => {
  rmSync(directory, { recursive: true, force: true });
});

/** Starts a command in the test's directory. `shell` is a script in which `"$@"` is the command. */
function start(args: readonly string[], { program = "proglog", shell = 'exec "$@"' } = {}) {
  const env = {
    ...cleanEnvironment(),
    ...(program === "proglog" && { PROGLOG_SERVER: node.rpcAddr }),
  };
  const words = ["-c", shell, "sh", process.execPath, join(bin, `${program}.js`), ...args];
  const child = spawn("sh", words, { cwd: directory, env, stdio: ["ignore", "ignore", "pipe"] });
  const ended = Promise.all([once(child, "exit"), text(child.stderr)]).then(([, complaint]) => ({
    code: child.exitCode,
    complaint,
  }));
  return { child, ended };
}

async function succeed(...command: Parameters<typeof start>): Promise<void> {
  const { code, complaint } = await start(...command).ended;
  expect(code, complaint).toBe(0);
}

const drafts = (): string[] => readdirSync(directory).filter((name) => name.endsWith(".part"));

/** Starts a backup of the cluster, which takes seconds, and pauses it once it has a draft. */
async function pausedBackup(name: string): Promise<ReturnType<typeof start>> {
  const backup = start(["backup", name, "--all"]);
  const hasBytes = (draft: string): boolean => statSync(join(directory, draft)).size > 0;
  await until("the draft", async () => drafts().find(hasBytes));
  backup.child.kill("SIGSTOP");
  return backup;
}

test.each([
  ["255 bytes", `${"é".repeat(127)}x`],
  ["spaces and a line break", " a b\n'c\" \\*"],
  ["a dash", "--all"],
  ["a word of the command", "help"],
  ["digits", "007"],
])("a file and a directory can have a name with %s", async (_, name) => {
  const last = name.startsWith("-") ? ["--", name] : [name];
  await succeed(["backup", "--log", "default", ...last]);
  expect(readdirSync(directory)).toEqual([name]);
  await succeed(["restore", `--data-dir=new/${name}`, ...last]);
  await succeed(["inspect", ...last], { program: "proglog-node", shell: 'cd new && exec "$@"' });
});

test("a link keeps pointing to the backup, and an empty file is replaced", async () => {
  symlinkSync("target", join(directory, "link"));
  writeFileSync(join(directory, "empty"), "");
  for (const name of ["link", "link", "empty"]) {
    await keepBackup(locationOf(join(directory, name)), systemRandom, async (sink) => {
      const origin = { clusterId: "old", startOffset: 0, takenMs: 1 };
      return new BackupWriter(sink, systemRandom, origin, { kind: "log", log: undefined }).finish();
    });
  }
  expect(lstatSync(join(directory, "link")).isSymbolicLink()).toBe(true);
  expect(statSync(join(directory, "target")).size).toBe(statSync(join(directory, "empty")).size);
  await succeed(["restore", "link", "--data-dir", "new"]);
});

test("of two backups to one name, the later one is kept", async () => {
  const earlier = await pausedBackup("b");
  try {
    await succeed(["backup", "b", "--log", "default"]);
    expect(drafts()).toHaveLength(1);
  } finally {
    earlier.child.kill("SIGCONT");
  }
  expect(await earlier.ended).toEqual({ code: 1, complaint: expect.stringContaining("later") });
  expect(readdirSync(directory)).toEqual(["b"]);
  // Only a backup of one log is restored with --log.
  await succeed(["restore", "b", "--data-dir", "new", "--log", "default"]);
});

test("a backup removes abandoned drafts, and nothing else", async () => {
  const killed = await pausedBackup("monday");
  killed.child.kill("SIGKILL");
  await killed.ended;
  const [running, old] = ["a.00000000-7-00000000.part", "b.00000000-7-00000000.part"];
  for (const name of [running, old, "tuesday.part"]) writeFileSync(join(directory, name), "x");
  for (const name of [old, "tuesday.part"]) utimesSync(join(directory, name), 1, 1);
  await succeed(["backup", "tuesday", "--log", "default"]);
  expect(drafts().sort()).toEqual([running, "tuesday.part"]);
});

test.each([
  [["backup", "-", "--log", "default"], "> out"],
  [["backup", "out", "--log", "default"], ""],
  [["consume"], "> out"],
])("%j fails if only a part of its last write fits on the disk", async (args, redirection) => {
  const { code } = await start(args, { shell: `ulimit -f 2; exec "$@" ${redirection}` }).ended;
  expect(code).toBe(1);
  expect(readdirSync(directory)).toEqual(redirection === "" ? [] : ["out"]);
});

test("of two restores into one directory, one succeeds", async () => {
  await succeed(["backup", "b", "--log", "large"]);
  const restore = async () => start(["restore", "b", "--data-dir", "new/data"]).ended;
  const ends = await Promise.all([restore(), restore()]);
  expect(ends.filter(({ code }) => code === 0)).toHaveLength(1);
  await succeed(["inspect", "new/data"], { program: "proglog-node" });
});
