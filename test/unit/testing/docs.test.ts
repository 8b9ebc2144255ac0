/**
 * Runs the snippets of docs/guide/testing-your-program.md as printed, and checks that the API
 * reference names every method that a test can call.
 */
import { expect, test } from "vitest";

import { TestCluster } from "../../../src/testing/index.ts";
import { blocksOf, blockWith, runBlock } from "../../e2e/documents/blocks.ts";
import { membersIn } from "../../repo/docs/tables.ts";

const page = "docs/guide/testing-your-program.md";

/** Each snippet by a text that only it contains, what it prints, and how many tests it declares. */
const snippets = [
  {
    part: "loseUnsynced",
    printed: [
      [0, "kept"],
      [1, "waits for the next leader"],
    ],
    testCount: 0,
  },
  { part: "TestCluster.run(", printed: [], testCount: 3 },
  { part: "timeoutSignal(", printed: [["TimeoutError", expect.any(Number)]], testCount: 0 },
  {
    part: "cluster.skip(",
    printed: [
      ["2026-03-28T03:00:00.000Z"],
      ["2026-03-29T02:00:00.000Z"],
      ["2026-03-30T02:00:00.000Z"],
    ],
    testCount: 0,
  },
];

/** The two days of the last snippet take some seconds, and longer on a busy machine. */
const slow = { timeout: 120_000 };

test.each(snippets)("the snippet with $part runs", slow, async ({ part, printed, testCount }) => {
  const lines: unknown[][] = [];
  const tests: (() => Promise<void>)[] = [];
  const given = {
    TestCluster,
    console: { log: (...line: unknown[]) => lines.push(line) },
    test: (_name: string, run: () => Promise<void>) => tests.push(run),
  };
  await runBlock(blockWith(page, "ts", part), given);
  for (const run of tests) await run();
  expect(lines).toEqual(printed);
  expect(tests).toHaveLength(testCount);
});

test("every snippet on the page is among those that run", () => {
  const shown = blocksOf(page).flatMap(({ language, text }) => (language === "ts" ? text : []));
  expect(snippets.map(({ part }) => blockWith(page, "ts", part)).sort()).toEqual(shown.sort());
});

test("the reference names every method of a cluster and of a node", async () => {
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
