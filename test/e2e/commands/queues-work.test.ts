/** The built `proglog queues work`, with real programs. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { startNode } from "../../../src/index.ts";
import type { EmbeddedNode } from "../../../src/index.ts";
import { root } from "../../repo/tidy/tree.ts";
import { until } from "../../support/cluster/poll.ts";
import { cleanEnvironment } from "../../support/environment.ts";

const waitMs = 60_000;
/** Prints the id of a child that ignores SIGTERM. */
const stubborn = 'trap "" TERM; sleep 100 & echo $!';
let directory: string;
let node: EmbeddedNode;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-work-"));
  const ports = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  node = await startNode({ dataDir: join(directory, "data"), ...ports });
  await node.client.createLog("results", { keys: true });
});

afterAll(async () => {
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

/** By default, each job is a line of shell. The queue has the name of another command. */
async function start(
  log: string,
  flags: readonly string[],
  program = ["sh"],
  { name = "backup", cwd = directory, attempts = 1 } = {},
) {
  const { client, rpcAddr } = node;
  const results = flags.includes("--results") ? { results: client.log("results") } : undefined;
  const options = { create: true, attempts, ...results };
  const queue = client.log(log, { create: true }).queue("backup", options);
  await queue.status();
  const env = { ...cleanEnvironment(), PROGLOG_SERVER: rpcAddr, PROGLOG_TOKEN: "s3", COPY: "s3" };
  const words = ["queues", "work", name, "--log", log, ...flags, "--", ...program];
  const child = spawn(process.execPath, [join(root, "bin/proglog.js"), ...words], { env, cwd });
  onTestFinished(() => void child.kill("SIGKILL"));
  const printed = { out: "", errors: "" };
  child.stdout.on("data", (chunk) => (printed.out += String(chunk)));
  child.stderr.on("data", (chunk) => (printed.errors += String(chunk)));
  const ended = once(child, "close").then(() => child.exitCode);
  const add = async (value: string, key?: string) =>
    (await queue.add(value, key === undefined ? {} : { key })).offset;
  const run = async (value: string) => queue.job(await add(value), { waitMs });
  const result = async (value: string, key?: string) =>
    queue.result(await add(value, key), { waitMs });
  const pid = async () => until("an id", async () => /^\d+$/m.exec(printed.out)?.[0]);
  return { queue, child, printed, ended, run, result, pid };
}

async function untilGone(pid: string): Promise<void> {
  const stat = async () => readFile(`/proc/${pid}/stat`, "utf8").catch(() => " Z ");
  await until("the child's end", async () => (await stat()).includes(" Z ") || undefined);
}

test("a program's end decides its job, whatever it does with its pipes", async () => {
  const {
    result: run,
    child,
    ended,
    printed,
  } = await start("ends", ["--results", "results"], ["sh", "-s", "--", "--help", "007", "$a"]);
  const line =
    'echo "$@" $PROGLOG_JOB_OFFSET $PROGLOG_JOB_KEY $PROGLOG_JOB_ATTEMPT $PROGLOG_TOKEN $COPY';
  expect((await run(line, "ann")).record?.text()).toBe("--help 007 $a 0 ann 1\n");
  expect(await run(`exit\n${"unread".repeat(150_000)}`)).toMatchObject({ outcome: "done" });
  const { error, errorDetails } = await run("yes | head -c 9000000 >&2; echo last >&2; exit 3");
  expect([error?.slice(-6), errorDetails]).toEqual(["y\nlast", "Error [exit code 3]"]);
  expect((await run("kill -9 $$")).error).toContain("SIGKILL");
  expect((await run("yes")).error).toContain("too large");
  expect((await run("true", "a\0b")).error).toContain("NUL");
  expect((await run(stubborn)).error).toContain("may be incomplete");
  const pid = (await run(stubborn.replace("&", ">&2 &"))).record?.text().trim() ?? "";
  expect(pid).toMatch(/^\d+$/);
  await untilGone(pid);
  child.kill();
  expect(await ended).toBe(0);
  expect(printed.errors.length).toBeLessThan(2_000_000);
});

test("a timeout kills the program with its children", async () => {
  const { run, printed } = await start("timeout", ["--job-timeout", "2s"]);
  const apart = "timeout 100 sleep 100 & echo $!; setsid sleep 100 & echo $!";
  expect((await run(`${apart}; ${stubborn}; wait`)).error).toContain("longer than");
  const pids = printed.out.trim().split("\n");
  expect(pids).toHaveLength(3);
  for (const pid of pids) await untilGone(pid);
});

test("after the grace, a job is given back, and loses no attempt", async () => {
  const { queue, child, ended, pid } = await start("grace", ["--grace", "100ms"], ["sh"], {
    attempts: 2,
  });
  await queue.add(`${stubborn}; wait`);
  await pid();
  child.kill("SIGQUIT");
  expect(await ended).toBe(0);
  await untilGone(await pid());
  expect(await queue.status()).toMatchObject({ waiting: 1, dead: 0 });
});

test("the first signal lets jobs finish, and the second kills them", async () => {
  const { queue, child, ended, pid, printed } = await start("signals", ["--concurrency", "2"]);
  const gate = join(directory, "gate");
  await queue.add(`until [ -e ${gate} ]; do sleep 0.1; done`);
  await queue.add(`${stubborn}; wait`);
  await pid();
  child.kill();
  await until("the note", async () => printed.errors.includes("Stopping") || undefined);
  await writeFile(gate, "");
  expect(await queue.job(0, { waitMs })).toMatchObject({ outcome: "done" });
  // The same signal counts once within 300 ms, because launchers pass it on.
  await sleep(400);
  child.kill();
  expect(await ended).toBe(130);
  await untilGone(await pid());
});

test("a missing program or a mistyped queue costs no job an attempt", async () => {
  const path = join(directory, "script");
  expect(await (await start("missing", [], [path])).ended).toBe(2);
  await writeFile(path, "#!/no/interpreter\n", { mode: 0o755 });
  expect(await (await start("missing", [], [path])).ended).toBe(2);
  const cwd = join(directory, "release");
  await mkdir(cwd);
  await writeFile(join(cwd, "script"), "#!/bin/sh\n", { mode: 0o755 });
  const { queue, ended, printed, run } = await start("missing", [], ["./script"], { cwd });
  await run("job");
  await rm(cwd, { recursive: true });
  await queue.add("job");
  expect([await ended, printed.errors]).toEqual([1, expect.stringContaining("Can't start")]);
  expect(await (await start("missing", [], ["true"], { name: "bakup" })).ended).toBe(1);
  expect(await node.client.log("missing").queues()).toMatchObject([{ waiting: 1, dead: 0 }]);
});

test.each(["stdout", "stderr"] as const)("a job waits for the reader of %s", async (name) => {
  const { queue, child, ended, run } = await start(name, [], ["sh"], { attempts: 2 });
  const line = `yes | head -c 30000 >> /dev/${name}`;
  await run(line);
  child[name].pause();
  await queue.addBatch(Array.from({ length: 30 }, () => ({ data: line })));
  expect(await queue.job(30, { waitMs: 1500 })).toMatchObject({ state: "waiting" });
  child[name].resume();
  expect(await queue.job(30, { waitMs })).toMatchObject({ outcome: "done" });
  child[name].destroy();
  await queue.add(line);
  expect(await ended).toBe(1);
  expect(await queue.status()).toMatchObject({ done: 31, waiting: 1, dead: 0 });
});

test("a stalled reader lets only the running job time out", async () => {
  const { queue, child, run } = await start("stalled", ["--job-timeout", "1s"]);
  child.stdout.pause();
  expect((await run("yes")).error).toContain("longer than");
  await queue.add("echo next");
  expect(await queue.job(1, { waitMs: 500 })).toMatchObject({ state: "waiting" });
  child.stdout.resume();
  expect(await queue.job(1, { waitMs })).toMatchObject({ outcome: "done" });
});

test("with --until-drained, the command runs the waiting jobs and exits", async () => {
  await node.client.log("drained", { create: true }).produceBatch(["echo a", "exit 1", "echo b"]);
  const { ended, printed, queue } = await start("drained", ["--until-drained"]);
  expect([await ended, printed.out]).toEqual([0, "a\nb\n"]);
  expect(await queue.status()).toMatchObject({ done: 2, dead: 1, workers: [] });
});
