/** Paths that only a shell would expand. */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { nodeOptions } from "../../../src/agent/options/options.ts";

test.each(["~", "~/a", "~ada/a", "$HOME/a", "${HOME}/a", "%APPDATA%\\a"])(
  "%s is refused",
  (dataDir) => {
    expect(() => nodeOptions({ dataDir }, "n")).toThrow("only a shell expands");
  },
);

test("a folder named ~ is used if it has the directory, or is clearly meant", () => {
  const [before, folder] = [process.cwd(), mkdtempSync(join(tmpdir(), "proglog-tilde-"))];
  onTestFinished(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });
  mkdirSync(join(folder, "~", "old"), { recursive: true });
  process.chdir(folder);
  for (const dataDir of ["~/old", "./~/new"])
    expect(nodeOptions({ dataDir }, "n")).toMatchObject({ dataDir });
});
