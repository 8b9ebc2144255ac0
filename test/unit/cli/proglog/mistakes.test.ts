/** An ordinary mistake on the command line destroys nothing, and a mistyped name shows. */
import { PassThrough } from "node:stream";

import { afterAll, beforeAll, expect, test } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.js";
import { exitCodes } from "../../../../src/cli/proglog/exit-codes.js";
import { TestCluster } from "../../../../src/testing/index.js";
import { drained } from "../../../support/drained.js";
import { surroundingsOf } from "./run-with.js";
import type { Ended } from "./run-with.js";

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodes: 1 });
  await run("logs set default --keys");
  await run("produce --key ann --delay 1h a");
  await run("queues set q");
});
afterAll(async () => cluster.close());

/** `''` stands for an empty word, as the shell passes `"$UNSET"`. */
async function run(line: string): Promise<Ended> {
  const complaints: string[] = [];
  const stdout = new PassThrough();
  const words = line.split(" ").map((word) => word.replace("''", ""));
  const code = await runProglog(words, surroundingsOf(cluster.client(), complaints, stdout));
  return { code, complaints, printed: drained(stdout) };
}

test.each([
  ...["queues drop q --all --delayed=", "queues drop q --all --delayed=yes"],
  ...["logs set default --keys=", "queues drop q --delayed --all -- --log other"],
  ...["queues drop q --delayed --offset ''", "queues drop q --delayed --all --key ''"],
  ...["queues drop q --delayed --all --log ''", "cursors set c '' --reset"],
])("%s is refused", async (line) => {
  const { code, printed } = await run(line);
  expect([code === exitCodes.done, printed]).toEqual([false, ""]);
});

test.each([
  "consume orders",
  "keys orders",
  "erasures orders",
  "erase orders ann",
  "backup orders file",
  "cursors orders",
  "cursors list orders",
  "queues orders",
  "queues list orders",
  "queues show orders q",
  "schedules orders",
  "schedules list orders",
])("%s suggests --log", async (line) => {
  const complaints = [expect.stringContaining("To name a log, use --log NAME.") as string];
  expect(await run(line)).toMatchObject({ code: exitCodes.usage, complaints });
});

test("a command without --log only names its surplus argument", async () => {
  expect((await run("status orders")).complaints).toEqual([
    'Unexpected argument "orders" for status. See proglog status --help.',
  ]);
});

test("an empty key selects only the jobs with that key", async () => {
  expect((await run("queues drop q --delayed=true --key ''")).printed).toMatch(
    /^dropped 0 delayed/,
  );
});

test.each([
  ["queues set new", /^created new\n/],
  ["queues set other --json", /"created":true/],
  ["cursors set new 1", /^created new, which is at offset 1\n/],
  ["cursors set back 0 --reset --json", /"created":true/],
])("%s says created only the first time", async (line, said) => {
  expect((await run(line)).printed).toMatch(said);
  expect((await run(line)).printed).not.toContain("created");
});

test("consume says that it has created its cursor", async () => {
  const complaints = [expect.stringMatching(/^The cursor biling was created/) as string];
  expect(await run("consume --cursor biling")).toMatchObject({ complaints, printed: "a\n" });
  expect(await run("consume --cursor biling")).toMatchObject({ complaints: [], printed: "" });
});

test.each(["show", "dead", "delayed", "pause"])("queues %s creates nothing", async (action) => {
  const { complaints } = await run(`queues ${action} typo`);
  expect(complaints).toEqual([expect.stringContaining("unknown-queue")]);
  expect((await run("queues")).printed).not.toContain("typo");
});
