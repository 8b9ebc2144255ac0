/** A client releases the logs that its program no longer uses, unless later calls need them. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

import { credentials } from "@grpc/grpc-js";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { recentLogsMax } from "../../../../src/client/core/logs/logs.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { ConsumeBatchesRequest, LogClient } from "../../../../src/gen/log/v1/log.ts";
import { Client, startNode } from "../../../../src/index.ts";
import type { EmbeddedNode } from "../../../../src/index.ts";
import { channelOptions } from "../../../../src/wire/managed-channel.ts";

setFlagsFromString("--expose-gc");
const collect = runInNewContext("gc") as () => void;

let node: EmbeddedNode;
let dataDir: string;
beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), "proglog-released-"));
  node = await startNode({ dataDir, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
});
afterAll(async () => {
  await node.close();
  await rm(dataDir, { recursive: true });
});

let otherCount = 0;

async function useOthers(client: { log(name: string): unknown }): Promise<void> {
  for (let at = 0; at < recentLogsMax; at += 1) client.log(`other-${(otherCount += 1)}`);
  await setImmediate();
  collect();
}

describe.each(["grpc", "http"])("over %s", (kind) => {
  test("releases unused logs, but none with a queue, a call or settings to create it", async () => {
    const client = (
      kind === "grpc"
        ? new Client({ servers: [node.rpcAddr] })
        : new HttpClient({ servers: [`http://${node.httpAddr}`] })
    ) as Client;
    onTestFinished(async () => client.close());
    const use = async (name: string | number) => {
      const log = client.log(`${kind}-${name}`, { create: true });
      await log.produce("a");
      return new WeakRef(log);
    };
    const unused = await Promise.all([1, 2, 3, 4, 5, 6].map(use));
    const kept = [await use("jobs"), await use("busy")];
    const queue = client.log(`${kind}-jobs`).queue("q", { create: true });
    client.log(`${kind}-later`, { create: true });
    const pending = client.log(`${kind}-busy`).produce("b");
    await useOthers(client);
    expect(kept[0]?.deref()).toBe(client.log(`${kind}-jobs`));
    expect(kept[1]?.deref()).toBe(client.log(`${kind}-busy`));
    expect(unused.filter((log) => log.deref() !== undefined).length).toBeLessThan(3);
    await Promise.all([pending, queue.status(), client.log(`${kind}-later`).produce("a")]);
    expect(await client.log(`${kind}-3`).produce("b")).toMatchObject({ offset: 1 });
  });
});

test("a program that cycles through many logs keeps them, and so their producers", async () => {
  const client = new HttpClient({ servers: [`http://${node.httpAddr}`] });
  onTestFinished(async () => client.close());
  const cycle = () => Array.from({ length: 3000 }, (_, at) => new WeakRef(client.log(`t${at}`)));
  cycle();
  const logs = cycle();
  await setImmediate();
  collect();
  expect(logs.filter((log) => log.deref() === undefined)).toHaveLength(0);
});

test("an abandoned append can't arrive behind a later one, however long its log was unused", async () => {
  const stop = new AbortController();
  let late: [string, RequestInit] | undefined;
  const client = new HttpClient({
    servers: [`http://${node.httpAddr}`],
    fetch: async (input, init) => {
      if (late !== undefined || init?.method !== "POST") return fetch(input, init);
      late = [input as string, { ...init, signal: null }];
      stop.abort("stop");
      throw new TypeError("fetch failed");
    },
  });
  onTestFinished(async () => client.close());
  await client.createLog("late");
  await client
    .log("late")
    .produce("abandoned", { signal: stop.signal })
    .catch(() => undefined);
  await client.logs();
  await useOthers(client);
  await client.log("late").produce("later");
  expect(late && (await fetch(...late)).ok).toBe(false);
});

test("a call that is cancelled at once leaves nothing in grpc-js", async () => {
  const stub = new LogClient(node.rpcAddr, credentials.createInsecure(), channelOptions());
  onTestFinished(() => stub.close());
  await new Promise((resolve) => stub.waitForReady(Infinity, resolve));
  for (let steps = 0; steps < 10; steps += 1) {
    const call = stub.consumeBatches(ConsumeBatchesRequest.decode(Buffer.of()));
    for (let left = steps; left > 0; left -= 1) await Promise.resolve();
    await new Promise((resolve) => call.on("error", resolve).cancel());
  }
  const path = "internalChannel.retryBufferTracker.allocatedPerCall.size";
  expect(stub.getChannel()).toHaveProperty(path, 0);
});
