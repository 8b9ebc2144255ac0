/** Runs the snippets about appending once and about several clusters as printed, in simulations. */
import { createHash } from "node:crypto";

import { expect, onTestFinished, test } from "vitest";

import { ProglogError } from "../../../src/index.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import { runBlock } from "../../e2e/documents/blocks.ts";
import { read } from "../../repo/tidy/tree.ts";

/** Runs the first snippet after a heading, and returns what it has printed. */
async function run(
  page: string,
  names: Readonly<Record<string, unknown>>,
  heading = "# ",
): Promise<unknown[]> {
  const rest = read(page).slice(read(page).indexOf(heading));
  const [, text = ""] = /^```[jt]s\n([^]*?)^```$/m.exec(rest) ?? [];
  const printed: unknown[] = [];
  const given = { ...names, ProglogError, console: { log: (line: unknown) => printed.push(line) } };
  await runBlock(text.replace(/^await using client .*$/m, ""), given);
  return printed;
}

async function start(): Promise<TestCluster> {
  const cluster = await TestCluster.start({ nodes: 1 });
  onTestFinished(async () => cluster.close());
  return cluster;
}

test("a transaction appends a record once, even for another client after a restart", async () => {
  const page = "docs/guide/append-once.md";
  const heading = "# Append once, permanently";
  const cluster = await start();
  expect(await run(page, { client: cluster.client() }, heading)).toEqual([true, false]);
  await cluster.nodes[0]?.restart();
  expect(await run(page, { client: cluster.client() }, heading)).toEqual([false, false]);
  expect(await cluster.client().log("payments").endOffset()).toBe(1);
});

test("an atomic append writes a loan and its reminder once", async () => {
  const page = "docs/guide/atomic-appends.md";
  const client = (await start()).client();
  const first = { offset: 0, count: 1 };
  expect(await run(page, { client })).toEqual([[first, first]]);
  await expect(run(page, { client })).rejects.toMatchObject({ code: "key-changed" });
  expect(await client.log("reminders").endOffset()).toBe(1);
});

test("a program spreads its keys over two clusters, and finds them again", async () => {
  const [a, b] = [await start(), await start()];
  function Client({ servers }: { readonly servers: readonly string[] }): object {
    return (servers[0] === "a1:8400" ? a : b).client();
  }
  const printed = await run("docs/operate/several-clusters.md", { Client, createHash });
  expect(printed).toEqual(["first order of acme"]);
  const inA = await a.client().log("orders").endOffset();
  const inB = await b.client().log("orders").endOffset();
  expect(inA + inB).toBe(4);
  expect(Math.min(inA, inB)).toBeGreaterThan(0);
});
