/**
 * Runs every script in this directory against the core, and compares its exact output.
 *
 * `npx vitest run test/unit/raft/traces -u` writes the new output. Read the difference before you
 * commit it, because a trace specifies a detail of the core's behaviour.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { describe, expect, test } from "vitest";

import { parseCommand, runScript } from "./datadriven.ts";
import { TracedCluster } from "./traced-cluster.ts";

const directory = import.meta.dirname;
const traces = readdirSync(directory).filter((name) => name.endsWith(".txt"));

describe("a trace", () => {
  test.each(traces)("%s prints the expected output", async (name) => {
    const path = join(directory, name);
    const script = readFileSync(path, "utf8");
    const cluster = new TracedCluster();
    await expect(runScript(script, (command) => cluster.run(command))).toMatchFileSnapshot(path);
  });
});

describe("the script runner", () => {
  test("replaces the expected output with the actual one", () => {
    const script = "# why\nfirst a=1\n----\nwrong\nlines\n\nsecond\n";
    const ran = runScript(script, ({ name, options }) => [name, ...options.keys()]);
    expect(ran).toBe("# why\nfirst a=1\n----\nfirst\na\n\nsecond\n----\nsecond\n");
  });

  test("prints ok for a command without output", () => {
    expect(runScript("quiet\n", () => [])).toBe("quiet\n----\nok\n");
  });

  test("separates words from options", () => {
    const { name, words, options } = parseCommand("deliver drop from=1  to=2");
    expect({ name, words, from: options.get("from"), to: options.get("to") }).toEqual({
      name: "deliver",
      words: ["drop"],
      from: "1",
      to: "2",
    });
  });
});
