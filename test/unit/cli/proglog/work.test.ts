/** The program of `queues work`, without a cluster. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";

import { expect, onTestFinished, test, vi } from "vitest";

import type { Session } from "../../../../src/cli/proglog/command.js";
import { refuseMissing } from "../../../../src/cli/proglog/work/executable.js";
import { passLines } from "../../../../src/cli/proglog/work/job-output.js";
import { outletsOf } from "../../../../src/cli/proglog/work/outlet.js";
import { Program } from "../../../../src/cli/proglog/work/program.js";
import { systemClock as clock } from "../../../../src/common/system.js";

const secrets = { token: "0123456789abcdef", tlsKey: "the key" };

function outletsInto(written: string[]) {
  const write = (chunk: unknown, done: () => void): void => {
    written.push(String(chunk));
    setImmediate(done);
  };
  const surroundings = { terminals: {}, stdout: { write }, writeError: write };
  return outletsOf(surroundings as never, () => expect.unreachable());
}

async function run(line: string, more = {}, key = ""): Promise<string> {
  const env = { PATH: process.env["PATH"], ...more };
  const surroundings = { env };
  const program = new Program({
    words: ["sh", "-c", line],
    hasResults: true,
    isConcurrent: false,
    outlets: outletsInto([]),
    warn: () => expect.unreachable(),
    session: { clock, secrets, surroundings } as unknown as Session,
    onUnstartable: () => expect.unreachable(),
  });
  onTestFinished(async () => program.close());
  const { signal } = new AbortController();
  return String(
    await program.run({ offset: 0, attempt: 1, key, value: Buffer.from("job"), signal }),
  );
}

test.runIf(process.platform === "linux")(
  "a program can open its streams by name, and none stays open",
  async () => {
    expect(await run("echo a; cat /dev/stdin > /dev/stdout")).toBe("a\njob");
    const countOpen = (): number => readdirSync("/proc/self/fd").length;
    const before = countOpen();
    await expect(run("cat > /dev/stderr; false")).rejects.toThrow(/^exit code 1: job$/);
    await expect(run("true", {}, "k".repeat(3e6))).rejects.toThrow("E2BIG");
    expect(countOpen()).toBeLessThanOrEqual(before);
  },
);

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
  ["kill -35 $$", /^signal 35 /],
  ["kill -35 0", /^signal /],
  ["echo bye >&2; kill -9 $$", /^SIGKILL \(exit code 137\): bye$/],
  ["seq 1000 >&2; exit 127", /^exit code 127: 1000\n[\d\n]{880,900}$/],
])("%s fails the attempt, with the status and the last line", async (line, error) => {
  for (const env of [{}, { "app.mode": "on" }]) await expect(run(line, env)).rejects.toThrow(error);
});

test("a program gets variables with any name", async () => {
  expect(await run("cat /proc/$$/environ", { "app.mode": "on" })).toContain("app.mode=on");
});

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
  const folder = mkdtempSync(join(tmpdir(), "proglog-script-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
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
