/**
 * A client closes within two seconds, and leaves no socket or timer open. These are the states that
 * need a fake node. client-close.timed.test.ts has the others.
 */
import { spawn } from "node:child_process";
import { createServer } from "node:net";
import type { AddressInfo, Server } from "node:net";
import { join } from "node:path";

import { describe, expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { failureOf, FakeCluster, until } from "../../unit/client/grpc/fake-cluster.ts";

const program = join(import.meta.dirname, "program.ts");

interface Ending {
  readonly closeMs: number;
  readonly endings: readonly string[];
  readonly left: readonly string[];
  readonly code: number | null;
}

/**
 * Runs the program until it exits, or kills it after 20 seconds.
 *
 * @param ready Resolves when the program may continue. Only the state `in-flight` waits for this.
 */
async function run(
  state: string,
  addresses: readonly string[],
  ready?: Promise<void>,
): Promise<Ending> {
  const child = spawn(process.execPath, [program, state, addresses.join(",")], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  void (ready ?? Promise.resolve()).then(() => child.stdin.end("go\n"));
  const killer = setTimeout(() => child.kill("SIGKILL"), 20_000);
  let output = "";
  child.stdout.on("data", (chunk: Buffer) => {
    output += chunk.toString();
  });
  const code = await new Promise<number | null>((resolve) => child.once("close", resolve));
  clearTimeout(killer);
  return { ...(JSON.parse(output.trim() || "{}") as Ending), code };
}

/** Accepts connections and never answers, like a stopped process. */
async function silentServer(): Promise<string> {
  const server = await new Promise<Server>((resolve) => {
    const listening: Server = createServer((socket) => {
      socket.on("error", () => socket.destroy());
      onTestFinished(() => {
        socket.destroy();
      });
    }).listen(0, "127.0.0.1", () => resolve(listening));
  });
  onTestFinished(() => {
    server.close();
  });
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

describe("close() takes at most two seconds, and the program exits, when the client is", () => {
  test.each([
    ["in-flight", ["outcome-unknown unknown", "unavailable not_applied"]],
    ["connecting", ["unavailable not_applied", "unavailable null", "unavailable null"]],
  ] as const)("%s", async (state, endings) => {
    const cluster = await FakeCluster.start(2);
    const taken = new Promise<void>((resolve) => cluster.onAppend(resolve));
    const isInFlight = state === "in-flight";
    if (isInFlight) cluster.hold();
    const ending = await run(state, cluster.addresses, isInFlight ? taken : undefined);
    expect(ending).toMatchObject({ code: 0, left: [] });
    expect([...ending.endings].sort()).toEqual([...endings].sort());
    expect(ending.closeMs).toBeLessThan(2000);
  });

  test.each(["connecting", "back-off"])("%s, with a node that never answers", async (state) => {
    const ending = await run(state, [await silentServer()]);
    expect(ending).toMatchObject({ code: 0, left: [] });
    expect(ending.endings).toHaveLength(3);
    expect(ending.endings.filter((how) => !how.startsWith("unavailable"))).toEqual([]);
    expect(ending.closeMs).toBeLessThan(2000);
  });
});

describe("close()", () => {
  test("makes the client reject all calls, and can be called again", async () => {
    const cluster = await FakeCluster.start(1);
    const client = new Client({ servers: cluster.addresses });
    await client.produce("a");
    await Promise.all([client.close(), client.close()]);
    const closed = { code: "unavailable", retryable: false };
    expect(await failureOf(client.produce("b"))).toMatchObject(closed);
    expect(await failureOf(client.read(0))).toMatchObject(closed);
    expect(await failureOf(client.status())).toMatchObject(closed);
    expect(await failureOf(client.consume().next())).toMatchObject(closed);
    expect(() => client.producer()).toThrow("closed");
    await client.flush();
    await until("no stream", () => cluster.node(0).openStreams === 0);
  });

  test("is called at the end of a block with `await using`", async () => {
    const cluster = await FakeCluster.start(1);
    let pending: Promise<unknown>;
    {
      await using client = new Client({ servers: cluster.addresses });
      await using producer = client.producer({ lingerMs: 60_000 });
      pending = failureOf(producer.produce("never sent"));
    }
    expect(await pending).toMatchObject({ outcome: "not_applied", retryable: false });
  });

  test("of the last producer closes the stream, and the client can still be used", async () => {
    const cluster = await FakeCluster.start(1);
    await using client = new Client({ servers: cluster.addresses });
    const [first, producer] = [client.producer(), client.producer()];
    await first.produce("a");
    await producer.produce("b");
    await first.close();
    await producer.produce("b");
    expect(cluster.node(0).openStreams).toBe(1);
    await producer.close();
    await until("no stream", () => cluster.node(0).openStreams === 0);
    expect(await failureOf(producer.produce("c"))).toMatchObject({ retryable: false });
    await client.produce("d");
  });

  test("resolves ready() for callers that wait for room", async () => {
    const cluster = await FakeCluster.start(1);
    const client = new Client({ servers: cluster.addresses, bufferedBytesMax: 20 });
    cluster.hold();
    const pending = failureOf(client.produce("x".repeat(15)));
    const ready = client.ready();
    await until("the append", () => cluster.node(0).requests.length === 1);
    await client.close();
    await ready;
    expect(await pending).toMatchObject({ code: "outcome-unknown" });
  });
});

test("a program that awaits a retry stays alive while no node is running", async () => {
  const cluster = await FakeCluster.start(0);
  const port = await freePort();
  const running = run("idle", [`127.0.0.1:${port}`]);
  await new Promise((resolve) => setTimeout(resolve, 3000));
  await cluster.add("node-0", port);
  expect(await running).toMatchObject({ code: 0, left: [] });
  expect(cluster.values()).toEqual(["a"]);
});
