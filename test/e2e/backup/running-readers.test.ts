/** Readers that keep running while their cluster is restored from a backup. */
import { execFile } from "node:child_process";
import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

import { expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { Client } from "../../../src/index.ts";
import { Run, TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";

const bin = join(import.meta.dirname, "../../../bin/proglog.js");
const proglog = (...args: string[]) => promisify(execFile)(process.execPath, [bin, ...args]);

test("the command, and tables behind a gateway, fail only if they have read lost records", async () => {
  const cluster = await TestCluster.start({ nodeCount: 1 });
  onTestFinished(async () => cluster.close());
  const node = cluster.node(0);
  const server = ["--server", node.rpcAddr];
  const client = new Client({ servers: [node.rpcAddr] });
  onTestFinished(async () => client.close());
  const append = async (log: string, key: string): Promise<unknown> =>
    client.log(log, { create: true }).produce(key, { key });
  for (const log of ["default", "lost", "kept"]) await append(log, "saved");
  const [file, restored] = [join(cluster.directory, "backup"), join(cluster.directory, "restored")];
  await proglog("backup", file, "--all", ...server);
  await proglog("restore", file, "--data-dir", restored);
  for (const log of ["default", "lost"]) await append(log, "lost");

  const address = `127.0.0.1:${await freePort()}`;
  const startGateway = (): Run => {
    const words = ["gateway", "--http-addr", address, "--join", node.rpcAddr];
    const run = new Run(words, join(cluster.directory, "gateway.log"));
    onTestFinished(() => run.signal("SIGKILL"));
    return run;
  };
  const gateway = startGateway();
  const web = new HttpClient({ servers: [`http://${address}`], readTimeoutMs: 30_000 });
  onTestFinished(() => web.close());
  const errors: unknown[] = [];
  const onError = (error: unknown): void => void errors.push(error);
  for (const log of ["default", "lost"]) await web.log(log).table({ onError });
  const kept = await web.log("kept").table({ onError });
  const command = proglog("consume", "--follow", "--log", "lost", ...server);
  onTestFinished(() => void command.child.kill("SIGKILL"));
  const ended = command.catch((error: unknown) => error);
  let printed = "";
  command.child.stdout?.on("data", (text: string) => (printed += text));
  await until("the command's records", async () => printed.includes("lost") || undefined);

  command.child.kill("SIGSTOP");
  await node.kill9();
  rmSync(node.dataDir, { recursive: true });
  renameSync(restored, node.dataDir);
  node.start();
  await append("kept", "new");
  const headers = { accept: "text/event-stream", "last-event-id": "1" };
  expect((await ask(`${node.httpUrl}/Data`, { headers })).text).toContain("another log");
  for (const log of ["default", "lost", "default", "lost"]) await append(log, "new");
  command.child.kill("SIGCONT");
  gateway.signal("SIGKILL");
  await gateway.exit();
  startGateway();

  expect(await ended).toMatchObject({
    code: 1,
    stdout: "saved\nlost\n",
    stderr: expect.stringContaining("another log") as string,
  });
  await until("the tables", async () => (errors.length >= 2 && kept.get("new")) || undefined);
  const replaced = { code: "offset-out-of-range", fields: { replacedOffset: 1 } };
  expect(errors).toMatchObject([replaced, replaced]);
});
