/** This version works with the volume of slots that release 0.9.0 has left (write-slots.ts). */
import { readdirSync, rmSync } from "node:fs";

import { expect, test } from "vitest";

import { nodeOptions } from "../../src/agent/options/options.ts";
import { openVolume, startInSlot } from "../../src/agent/slots/start.ts";
import { silentLogger } from "../../src/observability/logger.ts";
import { ask, everything } from "./answers.ts";
import { pathOf, unpackForEach, withNode } from "./unpacked.ts";

let saved: { nodeId: string; clusterId: string; rpcAddr: string; answers: object };

unpackForEach("8-slots", (answers) => {
  saved = answers as typeof saved;
});

test.each(["recreated", "new"])("a %s container runs the node in the slot", async (container) => {
  const [dataDir, slotsDir] = [pathOf("data"), pathOf("slots")];
  if (container === "new") rmSync(dataDir, { recursive: true });
  const slots = readdirSync(slotsDir);
  const addresses = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const options = nodeOptions({ ...addresses, dataDir, raftLogFileBytes: 2 ** 21 }, "n1");
  const { signal } = new AbortController();
  const host = await startInSlot({ ...options, slotsDir }, silentLogger, signal);
  try {
    const { id, clusterId, httpAddr } = host.node ?? expect.unreachable();
    expect([id, clusterId]).toEqual([saved.nodeId, saved.clusterId]);
    expect(await ask(httpAddr, "GET /Data?offset=10")).toMatchObject({ message: "in a slot" });
    expect(await everything(httpAddr)).toMatchObject(saved.answers);
    expect(await ask(httpAddr, "POST /Data", { message: "new" })).toMatchObject({ offset: 11 });
    expect(readdirSync(slotsDir)).toEqual(slots);
  } finally {
    await host.close();
  }
});

test("other replicas find where the node last listened", async () => {
  expect(await openVolume(pathOf("slots"), "read").addresses()).toEqual([saved.rpcAddr]);
});

test("no empty cluster starts in the directory that the node has left", async () => {
  await expect(withNode("data", async () => undefined)).rejects.toThrow("the identity is missing");
});
