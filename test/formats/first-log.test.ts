/**
 * A data directory of release 0.1.0 gets its first named log, which leaves the default log alone.
 */
import { mkdtemp, readFile, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { startNode } from "../../src/index.ts";
import type { EmbeddedNode } from "../../src/index.ts";
import { unpackFormat } from "./packed.ts";

async function textsOf({ client }: EmbeddedNode, log: string): Promise<string[]> {
  const texts: string[] = [];
  for await (const record of client.log(log).consume()) texts.push(record.text());
  return texts;
}

test("a directory without named logs gets one, and the default log's files stay as they are", async () => {
  const directory = await mkdtemp(join(tmpdir(), "proglog-first-log-"));
  onTestFinished(async () => rm(directory, { recursive: true, force: true }));
  unpackFormat(1, directory);
  const dataDir = join(directory, "data");

  /** Returns what the work returns, and the files of the default log after a clean stop. */
  async function run<T>(work: (node: EmbeddedNode) => Promise<T>): Promise<[T, string[]]> {
    const node = await startNode({ dataDir, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
    const result = await work(node).finally(async () => node.close());
    const names = (await readdir(join(dataDir, "log"))).filter((name) => name.endsWith(".log"));
    const files = names.map(async (name) => readFile(join(dataDir, "log", name), "hex"));
    return [result, await Promise.all(files)];
  }

  const [before, files] = await run(async (node) => textsOf(node, "default"));
  expect(before).toHaveLength(10);
  const [, filesWithLog] = await run(async ({ client }) => {
    await client.createLog("orders");
    await client.log("orders").produceBatch(["a", "b"]);
  });
  expect(filesWithLog).toEqual(files);
  const [after] = await run(async (node) => [
    await textsOf(node, "default"),
    await textsOf(node, "orders"),
  ]);
  expect(after).toEqual([before, ["a", "b"]]);
});
