/** A client repeats a change of a log's settings. The request that it gave up on must not act. */
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { startNode } from "../../../../src/index.ts";

test("settings whose caller has left are carried out, unless their ticket is outdated", async () => {
  const directory = await mkdtemp(join(tmpdir(), "proglog-late-put-"));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  const ports = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const leader = await startNode({ ...ports, dataDir: join(directory, "a") });
  onTestFinished(() => leader.close());
  const dataDir = join(directory, "b");
  const follower = await startNode({ ...ports, dataDir, join: [leader.rpcAddr] });
  onTestFinished(() => follower.close());
  const client = new HttpClient({ servers: [`http://${follower.httpAddr}`] });
  onTestFinished(() => client.close());
  await client.createLog("kept", { retentionMs: 0 });

  const putAndLeave = async (path: string) => {
    // The node runs in this process, so it finds the request and its end together, as after a pause.
    const socket = connect(Number(follower.httpAddr.split(":")[1]), "127.0.0.1");
    await once(socket, "connect");
    const body = JSON.stringify({ retentionMs: 1000 });
    const head = `PUT ${path} HTTP/1.1\r\nHost: ${follower.httpAddr}\r\n`;
    const type = `Content-Type: application/json\r\nContent-Length: ${body.length}\r\n`;
    socket.write(`${head}${type}\r\n${body}`);
    socket.destroy();
  };
  const response = await fetch(`http://${follower.httpAddr}/ticket`);
  const { ticket } = (await response.json()) as { ticket: string };
  await client.createLog("kept", { retentionMs: 3_600_000 });

  await putAndLeave(`/logs/kept?ticket=${ticket}`);
  await putAndLeave("/logs/other");

  await expect
    .poll(async () => (await client.logs()).find(({ name }) => name === "other"))
    .toMatchObject({ retentionMs: 1000 });
  expect(await client.createLog("kept")).toMatchObject({ retentionMs: 3_600_000 });
});
