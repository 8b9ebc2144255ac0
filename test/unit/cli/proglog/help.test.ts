/** The help that a usage error points to, and the help of one action. */
import { expect, onTestFinished, test, vi } from "vitest";

import { runWith } from "./run-with.ts";

test.each([
  [["consume", "--form", "1"], "proglog consume --help"],
  [["--token", "logs", "status", "--wrong"], "proglog status --help"],
  [["queues", "retry", "q", "--lease", "1s"], "proglog queues --help"],
  [["consum"], "proglog --help"],
])("the error for %j points to %s", async (args, help) => {
  const { complaints } = await runWith({}, args);
  expect(complaints).toEqual([expect.stringContaining(` See ${help}.`)]);
});

test("the help of a queue's action has only the flags that it takes", async () => {
  const printed = vi.spyOn(console, "log").mockReturnValue();
  onTestFinished(() => printed.mockRestore());
  await runWith({}, ["queues", "retry", "--help"]);
  await runWith({}, ["queues", "--help"]);
  const [retry, all] = printed.mock.calls.map(([text]) =>
    String(text)
      .split("Global options")[0]
      ?.match(/(?<=^ +--)[a-z-]+/gm),
  );
  expect(retry).toEqual(["log", "offset", "key", "key-prefix", "error", "all", "delayed", "json"]);
  expect(all).toEqual(expect.arrayContaining(["lease", "offset", "limit"]));
});
