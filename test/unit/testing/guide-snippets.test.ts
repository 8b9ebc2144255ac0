/** Runs the snippets about appending once and about several clusters as printed, in simulations. */
import { createHash } from "node:crypto";

import { expect, onTestFinished, test } from "vitest";

import { ProglogError } from "../../../src/index.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import { blockWith, runBlock } from "../../e2e/documents/blocks.ts";
import { sectionAt } from "../../repo/docs/sections.ts";

/** Runs a snippet, and returns what it has printed. */
async function run(text: string, names: Readonly<Record<string, unknown>>): Promise<unknown[]> {
  const printed: unknown[] = [];
  const given = { ...names, ProglogError, console: { log: (line: unknown) => printed.push(line) } };
  await runBlock(text.replace(/^await using client .*$/m, ""), given);
  return printed;
}

/** The first snippet in the section that a link names. */
function snippetAt(link: string): string {
  return /^```[jt]s\n([^]*?)^```$/m.exec(sectionAt(link))?.[1] ?? "";
}

async function start(): Promise<TestCluster> {
  const cluster = await TestCluster.start({ nodes: 1 });
  onTestFinished(async () => cluster.close());
  return cluster;
}

test("a transaction appends a record once, even for another client after a restart", async () => {
  const snippet = snippetAt("docs/guide/client-records.md#append-once-permanently");
  const cluster = await start();
  expect(await run(snippet, { client: cluster.client() })).toEqual([true, false]);
  await cluster.nodes[0]?.restart();
  expect(await run(snippet, { client: cluster.client() })).toEqual([false, false]);
  expect(await cluster.client().log("payments").endOffset()).toBe(1);
});

test("an atomic append writes a loan and its reminder once", async () => {
  const snippet = blockWith("docs/guide/transactions.md", "ts", '"reminders"');
  const client = (await start()).client();
  const first = { offset: 0, count: 1 };
  expect(await run(snippet, { client })).toEqual([[first, first]]);
  await expect(run(snippet, { client })).rejects.toMatchObject({ code: "key-changed" });
  expect(await client.log("reminders").endOffset()).toBe(1);
});

test("a program spreads its keys over two clusters, and finds them again", async () => {
  const [a, b] = [await start(), await start()];
  function Client({ servers }: { readonly servers: readonly string[] }): object {
    return (servers[0] === "a1:8400" ? a : b).client();
  }
  const snippet = blockWith("docs/operate/start.md", "js", "createHash");
  const printed = await run(snippet, { Client, createHash });
  expect(printed).toEqual(["first order of acme"]);
  const inA = await a.client().log("orders").endOffset();
  const inB = await b.client().log("orders").endOffset();
  expect(inA + inB).toBe(4);
  expect(Math.min(inA, inB)).toBeGreaterThan(0);
});
