/**
 * Runs the snippets of docs/guide/testing-your-program.md as printed, and checks that the API
 * reference names every method that a test can call.
 */
import { expect, test } from "vitest";

import { TestCluster } from "../../../src/testing/index.ts";
import { runBlock } from "../../e2e/documents/blocks.ts";
import { membersIn } from "../../repo/docs/tables.ts";
import { read } from "../../repo/tidy/tree.ts";

const page = read("docs/guide/testing-your-program.md");

const blocks = [...page.matchAll(/^```ts\n([\s\S]*?)^```$/gm)].map((found, at) => ({
  text: found[1] ?? "",
  at,
}));

const printed = [
  [
    [0, "kept"],
    [1, "waits for the next leader"],
  ],
  [],
  [["TimeoutError", expect.any(Number)]],
  [["2026-03-28T03:00:00.000Z"], ["2026-03-29T02:00:00.000Z"], ["2026-03-30T02:00:00.000Z"]],
];

/** The two days of the last snippet take some seconds, and longer on a busy machine. */
const slow = { timeout: 120_000 };

test.each(blocks)("snippet $at on the page runs as printed", slow, async ({ text, at }) => {
  const lines: unknown[][] = [];
  const tests: (() => Promise<void>)[] = [];
  const given = {
    TestCluster,
    console: { log: (...line: unknown[]) => lines.push(line) },
    test: (_name: string, run: () => Promise<void>) => tests.push(run),
  };
  await runBlock(text, given);
  for (const run of tests) await run();
  expect(lines).toEqual(printed[at]);
  expect(tests).toHaveLength(at === 1 ? 3 : 0);
});

test("the reference names every method of a cluster and of a node", async () => {
  expect(blocks).toHaveLength(printed.length);
  const cluster = await TestCluster.start({ nodes: 1 });
  const [node] = cluster.nodes;
  // A node has these methods for its cluster, not for tests.
  const inner = ["constructor", "life", "end", "close"];
  const names = [cluster, node].flatMap((thing) =>
    Object.getOwnPropertyNames(Object.getPrototypeOf(thing)),
  );
  const listed = [...inner, ...membersIn("TestCluster"), ...membersIn("TestNode")];
  const missing = names.filter((name) => !listed.includes(name));
  expect(missing).toEqual([]);
  await cluster.close();
});
