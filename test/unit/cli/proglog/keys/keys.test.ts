/** `proglog keys`, against a simulated cluster. */
import { PassThrough } from "node:stream";

import { afterAll, beforeAll, expect, test } from "vitest";

import { runProglog } from "../../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../../src/cli/proglog/exit-codes.ts";
import { everyLog } from "../../../../../src/security/log-scope.ts";
import { TestCluster } from "../../../../../src/testing/index.ts";
import { coreOf } from "../../../service/cleaning/world.ts";
import { surroundingsOf } from "../run-with.ts";
import type { Ended } from "../run-with.ts";

let cluster: TestCluster;
/** More than a page has. */
const many = Array.from({ length: 1500 }, (_, at) => `n${1000 + at}`);

beforeAll(async () => {
  cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  await run("logs create users --keys");
  const keys = [...many, "b", "007", "a\n\u001b[2J", "gone", "b"];
  const records = keys.map((key, at) => ({ key, value: `v${at}` }));
  await cluster
    .client()
    .log("users")
    .produceBatch([...records, { key: "gone", value: "" }]);
});
afterAll(async () => cluster.close());

async function run(line: string): Promise<Ended> {
  const complaints: string[] = [];
  const stdout = new PassThrough();
  let printed = "";
  stdout.on("data", (chunk: Buffer) => (printed += chunk.toString()));
  const code = await runProglog(
    line.split(" "),
    surroundingsOf(cluster.client(), complaints, stdout),
  );
  return { code, complaints, printed };
}

test.each([
  ["", ["007", "a\\u000a\\u001b[2J", "b", ...many]],
  [" --key-prefix 00", ["007"]],
  [" --key-prefix n --limit 1200", many.slice(0, 1200)],
  [" --after b --limit 2", ["n1000", "n1001"]],
  [" --after n1001 --reverse --limit 2", ["n1000", "b"]],
  [" --key-prefix x", []],
])("keys%s prints one key on each line", async (flags, keys) => {
  const printed = keys.map((key) => `${key}\n`).join("");
  expect(await run(`keys --log users${flags}`)).toEqual({ code: 0, complaints: [], printed });
});

test("--json prints the newest records as consume does", async () => {
  const { printed } = await run("keys --log users --key-prefix b --json");
  expect(JSON.parse(printed)).toMatchObject({ key: "b", message: "v1504" });
  expect(printed).toBe((await run("consume --log users --from 1504 --limit 1 --json")).printed);
});

test.each([
  ["keys --log default", /keys-not-kept.*logs set NAME --keys/],
  ["keys --log none", /unknown-log/],
  ["keys --after a", /--log/],
  ["keys --limit 0", /--limit/],
])("%s fails, and says why", async (line, complaint) => {
  const { code, complaints, printed } = await run(line);
  expect([code === exitCodes.done, printed]).toEqual([false, ""]);
  expect(complaints.join()).toMatch(complaint);
});

test("refuses the name of a topic with several partitions", async () => {
  const limits = { retentionBytes: 0, retentionMs: 0 };
  const topic = { log: "orders", partitions: 2, config: {}, ...limits, isTrial: false };
  let isCreated = false;
  const creating = coreOf(cluster.leader()).call("createTopic", topic, { scope: everyLog });
  await Promise.all([creating.finally(() => (isCreated = true)), cluster.until(() => isCreated)]);
  await run("logs set orders --keys");
  const { code, complaints } = await run("keys --log orders");
  expect([code, complaints.join()]).toEqual([1, expect.stringContaining("orders~0")]);
});
