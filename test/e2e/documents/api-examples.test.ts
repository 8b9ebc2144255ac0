/**
 * Runs each example of the API reference against a new node, with the variables that the examples
 * assume. A comment after `console.log()` is the output that the call must print.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test, vi } from "vitest";

import { subjects } from "../../../scripts/api-subjects.ts";
import { HttpClient } from "../../../src/client/http.ts";
import { Client, json, startNode } from "../../../src/index.ts";
import type { EmbeddedNode } from "../../../src/index.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import { read } from "../../repo/tidy/tree.ts";
import { runBlock } from "./blocks.ts";

const examples = subjects
  .flatMap(({ file }) => read(`docs/reference/api/${file}`).split(/^#+ /m))
  .flatMap((part) => {
    const [heading] = part.split("\n");
    return [...part.matchAll(/^```js\n([^]*?)^```$/gm)].map(([, code = ""]) => ({ heading, code }));
  });

/** Like `startNode`, but on free ports and in a temporary directory. */
async function startTestNode(options: object = {}): Promise<EmbeddedNode> {
  const dataDir = mkdtempSync(join(tmpdir(), "proglog-api-"));
  const node = await startNode({
    ...options,
    dataDir,
    httpAddr: "127.0.0.1:0",
    rpcAddr: "127.0.0.1:0",
  });
  onTestFinished(async () => {
    await node.close();
    rmSync(dataDir, { recursive: true });
  });
  return node;
}

test.for(examples)("the example of $heading works", async ({ code }) => {
  const node = await startTestNode();
  const { client, rpcAddr, httpAddr } = node;
  const cluster = /(?<!\.)\bcluster\./.test(code) ? await TestCluster.start() : undefined;
  onTestFinished(async () => cluster?.close());
  const log = client.log("orders", { create: { keys: true } });
  await log.produce("placed", { key: "order-7" });
  const queue = log.queue("packers", { create: true });
  await queue.status();
  const printed: string[] = [];
  const errors: unknown[] = [];
  const console = {
    log: (...values: unknown[]) => printed.push(values.map(String).join(" ")),
    error: (error: unknown) => errors.push(error),
  };
  const imports = { Client, HttpClient, TestCluster, json, startNode: startTestNode };
  const logs = { orders: log, users: log, bookings: log, ledger: log };
  const program = {
    ...logs,
    emails: queue,
    producer: log.producer(),
    lines: ["a", "b"],
    sendInvoice: vi.fn(),
  };
  const local = code.replaceAll("127.0.0.1:8400", rpcAddr).replaceAll("127.0.0.1:5000", httpAddr);

  // The braces let an example declare its own `client`.
  await runBlock(`{\n${local}}`, {
    ...imports,
    ...program,
    client,
    log,
    queue,
    node,
    cluster,
    console,
  });

  expect(errors).toEqual([]);
  expect(printed).toEqual(expect.arrayContaining(code.match(/(?<=console\.log.+ \/\/ ).+/g) ?? []));
});
