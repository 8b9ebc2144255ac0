/** The rules for servers that fail, which both clients share. A real node has two front doors. */
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { connect, createServer } from "node:net";
import type { AddressInfo, Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { TestContext } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { Client, startNode } from "../../../../src/index.ts";
import type { EmbeddedNode } from "../../../../src/index.ts";
import { all, clientKinds } from "../defaults/world.ts";

type Fault = "gone" | "hung";

let directory: string;
let node: EmbeddedNode;
let logCount = 0;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-servers-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
});

afterAll(async () => {
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

/** Forwards connections to an address, until it gets a fault. */
async function doorTo(address: string, { onTestFinished }: TestContext) {
  const sockets: Socket[] = [];
  const state: { fault?: Fault | undefined; bytes: number } = { bytes: 0 };
  const server = createServer((outer) => {
    if (state.fault === "gone") return void outer.resetAndDestroy();
    const inner = connect(Number(address.split(":")[1]), "127.0.0.1");
    const forward = (from: Socket, to: Socket): void => {
      sockets.push(from);
      from.on("error", () => undefined).on("close", () => to.destroy());
      from.on("data", (data: Buffer) => {
        state.bytes += data.length;
        if (state.fault === undefined) to.write(data);
      });
    };
    forward(outer, inner);
    forward(inner, outer);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const cut = (): void => sockets.splice(0).forEach((socket) => socket.destroy());
  onTestFinished(() => (cut(), void server.close()));
  const set = (fault: Fault | undefined): void => {
    state.fault = fault;
    if (fault !== "hung") cut();
  };
  return { state, set, address: `127.0.0.1:${(server.address() as AddressInfo).port}` };
}

describe.concurrent.each(clientKinds)("%s", { timeout: 120_000 }, (kind) => {
  async function start(doorCount: number, context: TestContext) {
    const target = kind === "Client" ? node.rpcAddr : node.httpAddr;
    const doors = await Promise.all(
      Array.from({ length: doorCount }, () => doorTo(target, context)),
    );
    const servers = doors.map(({ address }) => (kind === "Client" ? address : `http://${address}`));
    const options = { servers, readTimeoutMs: 60_000, deliveryTimeoutMs: 60_000 };
    const client =
      kind === "Client"
        ? new Client({ ...options, discovery: false })
        : (new HttpClient(options) as unknown as Client);
    context.onTestFinished(async () => client.close());
    const log = client.log(`log-${(logCount += 1)}`, { create: { keys: true } });
    await log.produce("first", { key: "k" });
    const bytes = doors.map(({ state }) => state.bytes);
    await log.produce("x".repeat(50_000));
    const used = doors.find(({ state }, at) => state.bytes - (bytes[at] ?? 0) > 50_000);
    return { client, log, doors, used: used as (typeof doors)[0] };
  }

  test.for<Fault>(["gone", "hung"])(
    "every call leaves a server that is %s",
    async (fault, context) => {
      const { client, log, used } = await start(2, context);
      used.set(fault);
      const [record, last, first] = await Promise.all([
        log.read(0),
        log.stream("k").last(),
        all(log.consume({ limit: 1 })),
        log.produce("plain"),
        log.produce("named", { idempotencyKey: "a" }),
        log.produce("named too", { idempotencyKey: "b" }),
        log.produce("copied", { w: "all" }),
        client.produceAtomic([{ log, records: ["atomic"] }]),
        log.cursors(),
      ]);
      expect([record, last, ...first].map((one) => one?.text())).toEqual(Array(3).fill("first"));
      const texts = (await all(log.consume({ from: 2 }))).map((one) => one.text());
      expect(texts.toSorted()).toEqual(["atomic", "copied", "named", "named too", "plain"]);
      expect(texts.indexOf("plain")).toBeLessThan(texts.indexOf("named"));
    },
  );

  test("calls return to a server that has failed, once the other one fails", async (context) => {
    const { log, doors, used } = await start(2, context);
    used.set("gone");
    await log.produce("a");
    for (const door of doors) door.set(door === used ? undefined : "gone");
    expect(await log.produce("b")).toMatchObject({ offset: 3 });
  });

  test.for<Fault>(["gone", "hung"])(
    "a timeout names the server that is %s",
    async (fault, context) => {
      const { log, used } = await start(1, context);
      used.set(fault);
      const calls = [log.produce("x", { timeoutMs: 3000 }), log.endOffset({ timeoutMs: 3000 })];
      for (const ended of await Promise.allSettled(calls)) {
        expect(ended).toMatchObject({ reason: { message: expect.stringContaining(used.address) } });
      }
    },
  );

  test("an append outlasts an outage of its only server, and is stored once", async (context) => {
    const { log, used } = await start(1, context);
    used.set("gone");
    const appended = log.produce("patient");
    await expect(log.endOffset({ timeoutMs: 500 })).rejects.toMatchObject({ code: "unavailable" });
    used.set(undefined);
    expect([(await appended).offset, await log.endOffset()]).toEqual([2, 3]);
  });
});
