/** An ordinary mistake on the command line destroys nothing, and a mistyped name shows. */
import { PassThrough } from "node:stream";

import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../src/cli/proglog/exit-codes.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { drained } from "../../../support/drained.ts";
import { surroundingsOf } from "./run-with.ts";
import type { Ended } from "./run-with.ts";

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
  ...["produce a - b", "produce --json - b", "produce caf\ufffd", "produce -- caf\ufffd"],
  ...["produce --key caf\ufffd x", "schedules set s caf\ufffd --every 1h"],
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

test.each(["--retention-ms 1s", "--compact", "--no-keys"])(
  "logs create %s fails for a log with other settings, and changes nothing",
  async (flag) => {
    await run("logs create orders --keys");
    const before = await run("logs show orders --json");
    const complaints = [expect.stringMatching(/exists, and differs in --.*logs set/) as string];
    const ended = await run(`logs create orders ${flag}`);
    expect(ended).toEqual({ code: exitCodes.couldNot, complaints, printed: "" });
    expect(await run("logs show orders --json")).toEqual(before);
  },
);

test.each(["0", "earliest", "-1", "2001-01-01T00:00:00Z"])(
  "cursors set %s fails without --reset",
  async (to) => {
    await run("cursors set ahead latest");
    const complaints = [expect.stringContaining("at offset 1. Add --reset") as string];
    const ended = await run(`cursors set ahead ${to}`);
    expect(ended).toEqual({ code: exitCodes.couldNot, complaints, printed: "" });
  },
);

test.each(["drop", "retry"])("queues %s fails for a job in another state", async (action) => {
  const complaints = [expect.stringContaining("no dead job at 1 of the given offsets") as string];
  const ended = await run(`queues ${action} q --offset 0`);
  expect(ended).toMatchObject({ code: exitCodes.couldNot, complaints });
  expect((await run(`queues ${action} q --all`)).code).toBe(exitCodes.done);
});

test("bench leaves the logs as they were, even if it fails", async () => {
  const before = await run("logs");
  expect((await run("bench --records 5")).code).toBe(exitCodes.done);
  const client = cluster.client();
  const failure = new Error("no answer");
  vi.spyOn(Object.getPrototypeOf(client.log("any")) as typeof client, "produce").mockRejectedValue(
    failure,
  );
  onTestFinished(() => void vi.restoreAllMocks());
  expect((await run("bench --records 5")).code).toBe(exitCodes.couldNot);
  expect(await run("logs")).toEqual(before);
});
