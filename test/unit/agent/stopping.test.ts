/** A node stops within its shutdown timeout, even if clients are still waiting. */
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, expect, test } from "vitest";

import { startNode } from "../../../src/index.ts";
import type { RunningNode } from "../../../src/index.ts";
import { silentLogger } from "../../../src/observability/logger.ts";

let directory = "";

afterEach(async () => {
  await rm(directory, { recursive: true, force: true });
});

const shutdownTimeoutMs = 6000;

async function startOne(): Promise<RunningNode> {
  directory = await mkdtemp(join(tmpdir(), "proglog-stopping-"));
  const addresses = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  return startNode({ ...addresses, dataDir: directory, shutdownTimeoutMs }, silentLogger);
}

/** Stops the node and returns how long that took. */
async function closingMs(node: RunningNode): Promise<number> {
  const startMs = performance.now();
  await node.close();
  return performance.now() - startMs;
}

test("a node with an unfinished request stops within its shutdown timeout", async () => {
  const node = await startOne();
  const [host = "", port = ""] = node.httpAddr.split(":");
  const unfinished = connect(Number(port), host);
  unfinished.write("POST /Data HTTP/1.1\r\nHost: a\r\nContent-Length: 10\r\n\r\n{");
  await fetch(`http://${node.httpAddr}/livez`);
  const cut = once(unfinished, "close");
  expect(await closingMs(node)).toBeLessThan(shutdownTimeoutMs);
  await cut;
});

test("a reader that waits for a record is told that the node is stopping", async () => {
  const node = await startOne();
  const waiting = fetch(`http://${node.httpAddr}/Data?offset=7&wait=60s`);
  // Once this later request has its answer, the first one is waiting.
  await fetch(`http://${node.httpAddr}/livez`);
  expect(await closingMs(node)).toBeLessThan(shutdownTimeoutMs);
  const answer = await waiting;
  expect(answer.status).toBe(503);
  expect(await answer.json()).toMatchObject({ code: "unavailable" });
});
