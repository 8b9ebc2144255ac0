/**
 * Nodes whose standard output is a full disk, a pipe that nobody reads, or a closed pipe: they
 * serve, and they stop when they are asked to.
 */
import { execFileSync, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { closeSync, constants, mkdtempSync, openSync, rmSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, test } from "vitest";

import { root } from "../../repo/tidy/tree.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { skipWithout } from "../../support/needs.ts";

let directory: string;
let node: ChildProcess | undefined;

beforeEach((context) => {
  const isLinux = process.platform === "linux";
  skipWithout(context, "linux", isLinux ? undefined : "there is no /dev/full");
  directory = mkdtempSync(join(tmpdir(), "proglog-log-"));
});

afterEach(() => {
  node?.kill("SIGKILL");
  rmSync(directory, { recursive: true, force: true });
});

/** Opens a pipe that is full and that nobody reads. */
function openStuckPipe(): number {
  const path = join(directory, "pipe");
  execFileSync("mkfifo", [path]);
  const filler = openSync(path, constants.O_RDWR | constants.O_NONBLOCK);
  try {
    for (;;) writeSync(filler, "x".repeat(4096));
  } catch (error) {
    expect((error as { code?: string }).code).toBe("EAGAIN");
  }
  return openSync(path, constants.O_RDWR);
}

/** Opens a pipe whose reader is gone. */
function openClosedPipe(): number {
  const path = join(directory, "pipe");
  execFileSync("mkfifo", [path]);
  const reader = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  const writer = openSync(path, constants.O_WRONLY);
  closeSync(reader);
  return writer;
}

test.for([
  ["a full disk", () => openSync("/dev/full", "w")],
  ["a pipe that nobody reads", openStuckPipe],
  ["a closed pipe", openClosedPipe],
] as const)("a node that logs to %s serves, and stops at SIGTERM", async ([, open]) => {
  const output = open();
  const url = `http://127.0.0.1:${String(await freePort())}`;
  const addresses = ["--http-addr", url.slice(7), "--rpc-addr", `127.0.0.1:${await freePort()}`];
  const program = join(root, "bin", "proglog-node.js");
  const data = ["--data-dir", join(directory, "data"), "--log-level", "debug"];
  node = spawn(process.execPath, [program, ...addresses, ...data], {
    stdio: ["ignore", output, "inherit"],
  });
  closeSync(output);
  const ended = once(node, "exit");
  await until("the node is ready", async () => {
    const { ok } = await fetch(`${url}/readyz`);
    return ok ? true : undefined;
  });
  const answer = await fetch(`${url}/Data`, { method: "POST", body: "kept" });
  expect(answer.status).toBe(201);
  node.kill("SIGTERM");
  expect(await ended).toEqual([0, null]);
});
