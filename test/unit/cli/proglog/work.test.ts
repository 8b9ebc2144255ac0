/** The program of `queues work`, without a cluster. */
import { readdirSync } from "node:fs";

import { expect, onTestFinished, test, vi } from "vitest";

import type { Session } from "../../../../src/cli/proglog/command.js";
import { Program } from "../../../../src/cli/proglog/work/program.js";
import { systemClock as clock } from "../../../../src/common/system.js";

const secrets = { token: "0123456789abcdef", tlsKey: "the key" };

async function run(line: string, more = {}, key = ""): Promise<string> {
  const env = { PATH: process.env["PATH"], ...more };
  const surroundings = { env, terminals: {}, writeError: () => undefined };
  const program = new Program({
    words: ["sh", "-c", line],
    hasResults: true,
    session: { clock, secrets, surroundings } as unknown as Session,
    onUnstartable: () => expect.unreachable(),
  });
  onTestFinished(async () => program.close());
  const { signal } = new AbortController();
  return String(
    await program.run({ offset: 0, attempt: 1, key, value: Buffer.from("job"), signal }),
  );
}

test.runIf(process.platform === "linux")(
  "a program can open its streams by name, and none stays open",
  async () => {
    expect(await run("echo a; cat /dev/stdin > /dev/stdout")).toBe("a\njob");
    const countOpen = (): number => readdirSync("/proc/self/fd").length;
    const before = countOpen();
    await expect(run("cat > /dev/stderr; false")).rejects.toThrow(/^job$/);
    await expect(run("true", {}, "k".repeat(3e6))).rejects.toThrow("E2BIG");
    expect(countOpen()).toBeLessThanOrEqual(before);
  },
);

test.each(["TMPDIR", "PATH"])("a program runs if the worker's %s is of no use", async (name) => {
  const { PATH } = process.env;
  vi.stubEnv(name, "/nowhere");
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await run("cat", { PATH })).toBe("job");
});

test("no variable with the token or the key reaches a program", async () => {
  const env = {
    A: `--token ${secrets.token}`,
    B: secrets.tlsKey,
    C: "kept",
    PROGLOG_TOKEN: "other",
  };
  expect(await run("echo $A $B $C $PROGLOG_TOKEN", env)).toBe("kept\n");
});
