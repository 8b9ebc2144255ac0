/** The commands whose lists cover all logs, unless they get `--log`. */
import { PassThrough } from "node:stream";

import { afterAll, beforeAll, expect, test } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import { everyLog } from "../../../../src/security/log-scope.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { coreOf } from "../../service/cleaning/world.ts";
import { surroundingsOf } from "./run-with.ts";

let cluster: TestCluster;
const logs = ["default", "clicks~0", "clicks~1", "users"];
const nameIn = (log: string): string => `of-${log.replace("~", "")}`;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  const limits = { retentionBytes: 0, retentionMs: 0 };
  const topic = { log: "clicks", partitions: 2, config: {}, ...limits, isTrial: false };
  let isCreated = false;
  const creating = coreOf(cluster.leader()).call("createTopic", topic, { scope: everyLog });
  await Promise.all([creating.finally(() => (isCreated = true)), cluster.until(() => isCreated)]);
  await run("logs create users");
  for (const log of ["default", "clicks", "users"]) await run(`logs set ${log} --keys`);
  for (const log of logs) {
    const name = nameIn(log);
    await run(`produce --key ${name} x --log ${log}`);
    await run(`cursors set ${name} 0 --log ${log}`);
    await run(`queues set ${name} --log ${log}`);
    await run(`schedules set ${name} x --every 1h --log ${log}`);
  }
});
afterAll(async () => cluster.close());

async function run(line: string, env = {}): Promise<string> {
  const complaints: string[] = [];
  const stdout = new PassThrough();
  const context = { ...surroundingsOf(cluster.client(), complaints, stdout), env };
  expect(await runProglog(line.split(" "), context), complaints.join()).toBe(0);
  return String(stdout.read() ?? "");
}

test.each(["cursors", "keys", "queues", "schedules"])("%s covers all logs", async (command) => {
  const namesIn = (printed: string) => [...new Set(printed.match(/of-\w+/g))].sort();
  expect(namesIn(await run(command))).toEqual(logs.map(nameIn).sort());
  expect(await run(command)).toMatch(/^users\s+of-users/m);
  expect(namesIn(await run(`${command} --log default`))).toEqual(["of-default"]);
  expect(namesIn(await run(command, { PROGLOG_LOG: "users" }))).toEqual(["of-users"]);
});

test("the keys of all logs share one limit, and name their logs in JSON", async () => {
  const lines = (await run("keys --json --limit 2")).trimEnd().split("\n");
  expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
    { log: "clicks~0", key: "of-clicks0" },
    { log: "clicks~1", key: "of-clicks1" },
  ]);
});

test("queues jobs lists the jobs of a key, each with its state", async () => {
  await run("produce --key of-users --delay 1h y --log users");
  await run("produce --key other z --log users");
  const command = "queues jobs of-users --log users --key of-users";
  expect(await run(command)).toMatch(/^0 {2}waiting {2}due .*\n1 {2}delayed {2}due .*\n$/);
  expect(JSON.parse(await run(`${command} --limit 1 --json`))).toMatchObject({ state: "waiting" });
});
