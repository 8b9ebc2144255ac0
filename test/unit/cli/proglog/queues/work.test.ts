/** The program of `queues work`, without a cluster. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";

import { expect, onTestFinished, test, vi } from "vitest";

import type { Session } from "../../../../../src/cli/proglog/command.ts";
import { refuseMissing } from "../../../../../src/cli/proglog/queues/work/executable.ts";
import { passLines } from "../../../../../src/cli/proglog/queues/work/job-output.ts";
import { Program } from "../../../../../src/cli/proglog/queues/work/program.ts";
import { sharedOutputsOf } from "../../../../../src/cli/proglog/queues/work/shared-output.ts";
import { RetryAfter } from "../../../../../src/client/core/queues/job.ts";
import { systemClock as clock } from "../../../../../src/common/system.ts";
import { read } from "../../../../repo/tidy/tree.ts";
import { until } from "../../../../support/cluster/poll.ts";

const isLinux = process.platform === "linux";
const secrets = { token: "0123456789abcdef", tlsKey: "the key" };

function outletsInto(written: string[]) {
  const write = (chunk: unknown, done: () => void): void => {
    written.push(String(chunk));
    setImmediate(done);
  };
  const context = { terminals: {}, stdout: { write }, writeError: write };
  return sharedOutputsOf(context as never, () => expect.unreachable());
}

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "proglog-script-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Returns a function that runs a job. Like a worker, it aborts a job that can't start. */
function prepare(words: readonly string[], more = {}, stop = new AbortController()) {
  const env = { PATH: process.env["PATH"], ...more };
  const context = { env };
  const program = new Program({
    words,
    hasResults: true,
    isConcurrent: false,
    outlets: outletsInto([]),
    warn: () => expect.unreachable(),
    session: { clock, secrets, context } as unknown as Session,
    onUnstartable: (error) => stop.abort(error),
  });
  onTestFinished(async () => program.close());
  const job = { offset: 0, attempt: 1, value: Buffer.from("job"), signal: stop.signal };
  return async (key = "") => String(await program.run({ ...job, key }));
}

async function run(line: string, more = {}, key = ""): Promise<string> {
  const stop = new AbortController();
  return prepare(["sh", "-c", line], more, stop)(key).finally(() => stop.signal.throwIfAborted());
}

async function untilGone(pid: number): Promise<void> {
  expect(pid).toBeGreaterThan(1);
  const stat = async () => readFile(`/proc/${pid}/stat`, "utf8").catch(() => " Z ");
  await until("the child's end", async () => (await stat()).includes(" Z ") || undefined);
}

test.runIf(isLinux)("a program can open its streams by name, and none stays open", async () => {
  expect(await run("echo a; cat /dev/stdin > /dev/stdout")).toBe("a\njob");
  const countOpen = (): number => readdirSync("/proc/self/fd").length;
  const before = countOpen();
  await expect(run("cat > /dev/stderr; false")).rejects.toThrow(/^exit code 1: job$/);
  await expect(run("true", {}, "k".repeat(3e6))).rejects.toThrow("E2BIG");
  expect(countOpen()).toBeLessThanOrEqual(before);
});

test.each(["TMPDIR", "PATH"])("a program runs if the worker's %s is of no use", async (name) => {
  const { PATH } = process.env;
  vi.stubEnv(name, "/nowhere");
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await run("cat", { PATH })).toBe("job");
});

test("no variable with the token or the key reaches a program", async () => {
  const env = {
    A: `--token ${secrets.token}`,
    B: secrets.tlsKey,
    C: "kept",
    PROGLOG_TOKEN: "other",
  };
  expect(await run("echo $A $B $C $PROGLOG_TOKEN", env)).toBe("kept\n");
});

test.each([
  ["echo bye >&2; kill -9 $$", /^SIGKILL: bye$/],
  ["kill -TERM -$$", /^SIGTERM$/],
  ["exit 137", /^exit code 137$/],
  ["seq 1000 >&2; exit 127", /^exit code 127: 1000\n[\d\n]{880,900}$/],
])("%s fails the attempt, with the status and the last line", async (line, error) => {
  await expect(run(line)).rejects.toThrow(error);
});

test.runIf(isLinux)("the manual's wrapper reports a real-time signal as a failure", async () => {
  const [, script = ""] = /-- sh -c '(.+)' sh /.exec(read("docs/guide/any-program.md")) ?? [];
  const wrapped = async (line: string) => prepare(["sh", "-c", script, "sh", "sh", "-c", line])();
  expect(await wrapped("cat")).toBe("job");
  await expect(wrapped("kill -35 $$")).rejects.toThrow(/^exit code 163/);
});

test.each([{ IFS: ":", PWD: "/elsewhere" }, { "app.mode": "on" }])(
  "a program gets the environment %j unchanged",
  async (more) => {
    const lines = (await prepare(["env"], more)()).trim().split("\n");
    const given = Object.entries({ PATH: process.env["PATH"], ...more });
    expect(lines.filter((line) => !line.startsWith("PROGLOG_JOB_"))).toEqual(
      given.map((entry) => entry.join("=")),
    );
  },
);

test("the worker is the program's parent", async () => {
  expect(await run("echo $PPID")).toBe(`${process.pid}\n`);
});

test.each([
  ["the script", "script", "#!/bin/sh"],
  ["its interpreter", "shell", "#!FOLDER/shell"],
  ["the interpreter that env looks for", "shell", "#!/usr/bin/env shell"],
])("a job is given back once %s is gone", async (_, removed, line) => {
  const [folder, stop] = [temporaryFolder(), new AbortController()];
  symlinkSync("/bin/sh", join(folder, "shell"));
  const text = `${line.replace("FOLDER", folder)}\nexit 127\n`;
  writeFileSync(join(folder, "script"), text, { mode: 0o755 });
  const runJob = prepare(["script"], { PATH: folder }, stop);
  await expect(runJob()).rejects.toThrow("exit code 127");
  expect(stop.signal.aborted).toBe(false);
  rmSync(join(folder, removed));
  await expect(runJob()).rejects.toBeInstanceOf(RetryAfter);
  expect(String(stop.signal.reason)).toContain(`Can't start "script"`);
});

test.runIf(isLinux)("a job's cost doesn't depend on other processes", async () => {
  const count = 100;
  const script = `for i in $(seq ${count}); do sleep 60 & done; echo started; wait`;
  const others = spawn("sh", ["-c", script], { detached: true });
  onTestFinished(() => void process.kill(-Number(others.pid), "SIGKILL"));
  await once(others.stdout, "data");
  // The counter of the whole process would include the reads of its children.
  const reads = () =>
    Number(/syscr: (\d+)/.exec(readFileSync("/proc/thread-self/io", "utf8"))?.[1]);
  // The thread has other reads too, but a scan of the processes would show in every round.
  const costs = [];
  for (let round = 0; round < 3; round += 1) {
    const before = reads();
    await run("echo done");
    await expect(run("echo failed >&2; false")).rejects.toThrow("failed");
    costs.push(reads() - before);
  }
  expect(Math.min(...costs)).toBeLessThan(count);
});

test.runIf(isLinux).each([
  ["in its group", "sleep 60 >/dev/null 2>&1 & echo $!"],
  ["in another group", "(timeout 60 sh -c 'echo $$; exec sleep 60 >&2' &) | head -n 1"],
])("a child %s doesn't outlive the program", async (_, line) => {
  await untilGone(Number(await run(line)));
});

test.runIf(isLinux)(
  "a stop kills a child in another group after the program has ended",
  async () => {
    const [path, stop] = [join(temporaryFolder(), "pid"), new AbortController()];
    const child = `trap "" TERM; echo $$ > ${path}; exec sleep 60`;
    const line = `timeout 60 sh -c '${child}' >/dev/null 2>&1 & wait`;
    const running = prepare(["sh", "-c", line], {}, stop)();
    const pid = await until("the child", async () =>
      readFile(path, "utf8").then(
        (text) => Number(text) || undefined,
        () => undefined,
      ),
    );
    stop.abort(new Error("cancelled"));
    await expect(running).rejects.toThrow("cancelled");
    await untilGone(pid);
  },
);

test("a result waits for a child that is still writing it", async () => {
  expect(await run("echo a; (sleep 0.5; echo b) &")).toBe("a\nb\n");
});

test.each([1, 1_500_000])("lines in pieces of %i bytes stay whole", async (bytes) => {
  const written: string[] = [];
  const { stdout } = outletsInto(written);
  const passing = ["a", "b"].map(async (letter) => {
    const piece = Buffer.alloc(bytes, letter);
    const chunks = Readable.from([piece, piece, piece, Buffer.from(`\n${letter}`)]);
    await passLines(chunks, stdout, new AbortController().signal);
  });
  await Promise.all(passing);
  const lines = written.join("").split("\n").sort();
  expect(lines.map(({ length }) => length)).toEqual([0, 1, 3 * bytes, 1, 3 * bytes]);
  expect(/ab|ba/.test(written.join(""))).toBe(false);
});

test("a missing interpreter is named", () => {
  const folder = temporaryFolder();
  const check = (line: string) => () => {
    writeFileSync(join(folder, "script"), `${line}\n`, { mode: 0o755 });
    refuseMissing(join(folder, "script"), process.env);
  };
  for (const line of ["#!/bin/sh\r", "#!/usr/bin/env sh\r"]) expect(check(line)).toThrow("CRLF");
  for (const line of ["#! /bin/lost -e", "#!/usr/bin/env lost", "#!/usr/bin/env -S lost -e"])
    expect(check(line)).toThrow('lost"');
  for (const line of ["true", "#!/bin/sh -e", "#!/usr/bin/env sh", "#!/usr/bin/env -S PATH=/a b"])
    expect(check(line)).not.toThrow();
});
