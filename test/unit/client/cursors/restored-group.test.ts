/** A consumer group, while its node is replaced by an older copy. */
import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test, vi } from "vitest";

import { Client, startNode } from "../../../../src/index.ts";

const soon = async (check: () => unknown) => vi.waitFor(check, { timeout: 20_000 });

test("a consumer notices that the records of its previous share were undone", async () => {
  const directory = await mkdtemp(join(tmpdir(), "proglog-restored-group-"));
  const [live, copy] = [join(directory, "live"), join(directory, "copy")];
  let node = await startNode({ httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0", dataDir: live });
  const ports = { httpAddr: node.httpAddr, rpcAddr: node.rpcAddr };
  await node.client.setCursor("trips", 0);
  await node.close();
  await cp(live, copy, { recursive: true });
  node = await startNode({ ...ports, dataDir: live });
  const client = new Client({ servers: [node.rpcAddr], onWarning: () => undefined });
  onTestFinished(async () => {
    await Promise.all([client.close(), node.close()]);
    await rm(directory, { recursive: true });
  });
  const run = async (): Promise<void> => {
    for await (const record of client.consume({ cursor: "trips", shared: true, follow: true }))
      await record.commit();
  };

  const first = run().catch((error: unknown) => error);
  await client.produce("undone");
  await soon(async () => expect((await client.cursor("trips")).offset).toBe(1));
  run().catch(() => undefined);
  const halves = [{ shardCount: 128 }, { shardCount: 128 }];
  await soon(async () => expect((await client.cursor("trips")).consumers).toMatchObject(halves));
  await node.close();
  node = await startNode({ ...ports, dataDir: copy });
  await node.client.produce("new");
  expect(await first).toMatchObject({ code: "offset-out-of-range" });
}, 60_000);
