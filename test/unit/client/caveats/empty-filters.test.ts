/** The command's filters with an empty value, as an unset shell variable leaves them. */
import { PassThrough } from "node:stream";

import { afterAll, beforeAll, expect, test } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../src/cli/proglog/exit-codes.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { surroundingsOf } from "../../cli/proglog/run-with.ts";

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  const users = cluster.client().log("users", { create: { keys: true } });
  await users.produce("secret", { key: "ada" });
});
afterAll(async () => cluster.close());

test.each([
  ["consume", "--key-prefix"],
  ["consume", "--contains"],
  ["keys", "--key-prefix"],
])("%s refuses an empty %s, and prints nothing", async (command, flag) => {
  const complaints: string[] = [];
  const stdout = new PassThrough();
  const surroundings = surroundingsOf(cluster.client(), complaints, stdout);
  const code = await runProglog([command, "--log", "users", flag, ""], surroundings);
  expect(code).toBe(exitCodes.usage);
  expect(complaints.join()).toContain(`${flag} is empty`);
  expect(stdout.read()).toBeNull();
});
