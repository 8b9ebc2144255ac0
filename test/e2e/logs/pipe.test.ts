/**
 * A pipe between two logs is killed again and again, sometimes with the leader, and sometimes two
 * pipes run at once. The output has each record once and in order.
 *
 * PROGLOG_PIPE_KILLS sets the number of kills (default 4), and PROGLOG_PIPE_SEED repeats a run.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";

import { afterAll, beforeAll, expect, test } from "vitest";

import { Client } from "../../../src/index.ts";
import { root } from "../../repo/tidy/tree.ts";
import { Chance } from "../../simulation/history/random.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

const killCount = Number(process.env["PROGLOG_PIPE_KILLS"] ?? 4);
const seed = Number(process.env["PROGLOG_PIPE_SEED"] ?? Math.floor(Math.random() * 1_000_000));
/** Records that are added before each kill. */
const roundCount = 300;

let cluster: TestCluster;
let client: Client;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await TestCluster.start();
  client = new Client({ servers: cluster.nodes.map((node) => node.rpcAddr) });
});

afterAll(async () => {
  await client?.close();
  await cluster?.close();
});

/** Starts a process that copies records. @returns A function that kills it. */
function startPipe(): () => Promise<void> {
  const path = join(root, "test/e2e/logs/pipe/copy.mjs");
  const servers = cluster.nodes.map((node) => node.rpcAddr);
  const child = spawn(process.execPath, [path, ...servers], { stdio: "ignore" });
  const exit = once(child, "exit");
  return async () => {
    child.kill("SIGKILL");
    expect(await exit).toEqual([null, "SIGKILL"]);
  };
}

test(
  `leaves each output once and in order while the pipe is killed ${killCount} times`,
  async () => {
    report(`seed ${seed}`);
    const chance = new Chance(seed);
    const input = client.log("input", { create: true });
    const output = client.log("output");
    await client.createLog("output");
    const inputs: string[] = [];
    // In the last round, all records that the killed pipes didn't copy must still be copied.
    const copyMsMax = 60_000 + killCount * 2000;
    const untilCopied = async (count: number): Promise<unknown> =>
      until(`${count} copies`, async () => (await output.endOffset()) >= count || undefined, {
        timeoutMs: copyMsMax,
      });

    for (let kill = 0; kill <= killCount; kill += 1) {
      const added = Array.from({ length: roundCount }, (_, nth) => `${kill}/${nth}`);
      await input.produceBatch(added);
      inputs.push(...added);
      const isLast = kill === killCount;
      const kills = Array.from({ length: chance.is(0.3) ? 2 : 1 }, startPipe);
      const wanted = (await output.endOffset()) + 1 + chance.below(roundCount / 2);
      await untilCopied(isLast ? inputs.length : Math.min(wanted, inputs.length));
      const leader = chance.is(0.4) && !isLast ? await cluster.leader() : undefined;
      await leader?.kill9();
      if (chance.is(0.5)) await untilCopied(Math.min(wanted + 10, inputs.length));
      for (const end of kills) await end();
      leader?.restart();
      await cluster.untilVoters(3);
    }

    const outputs: string[] = [];
    for await (const record of output.consume()) outputs.push(record.text());
    expect(outputs).toEqual(inputs);
  },
  60_000 + killCount * 20_000,
);
