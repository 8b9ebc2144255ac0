/** An append that is bad or stuck doesn't fail or delay the others on its stream. */
import { expect, onTestFinished, test } from "vitest";

import { peerMessageBytesMax } from "../../../../src/agent/node-core.ts";
import { Client } from "../../../../src/client/client.ts";
import type { LogDescription } from "../../../../src/common/api/log-description.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { GrpcPeerCalls } from "../../../../src/rpc/peer/peer-calls.ts";
import type { LogsService } from "../../../../src/service/api.ts";
import { MemoryLog } from "../../../support/memory-log.ts";
import { recordsOf, startLoopback, until } from "../loopback.ts";
import type { LoopbackSettings } from "../loopback.ts";

/** A node on which every name stands for the log `named`, a client, and a relay. */
async function start(options: LoopbackSettings["options"] = {}) {
  const named = new MemoryLog();
  const places = { startOffset: 0, endOffset: 0, bytes: 0, retentionBytes: 0, retentionMs: 0 };
  const logs: Pick<LogsService, "records" | "find"> = {
    records: () => named,
    find: async (name) => Promise.resolve<LogDescription>({ name, id: 1, ...places }),
  };
  const node = await startLoopback({ logs, options });
  const client = new Client({ servers: [node.address], discovery: false });
  const peers = new GrpcPeerCalls({ clock: systemClock });
  onTestFinished(async () => {
    await Promise.all([client.close(), peers.close()]);
  });
  const leader = { id: "leader", name: "leader", rpcAddr: node.address, httpAddr: "" };
  return { node, named, client, peers, leader };
}

function longKeys(count: number): string[] {
  return Array.from({ length: count }, (_, nth) => String(nth).padEnd(60_000, "x"));
}

const tooLarge = { reason: { code: "record-too-large", outcome: "not_applied" } };
const applied = { status: "fulfilled" };

test("a client refuses conditions that don't fit into a node's message", async () => {
  const { client } = await start({ messageBytesMax: peerMessageBytesMax });
  const fitting = Math.floor(peerMessageBytesMax / 60_020);
  const calls = [fitting + 1, fitting, 1].map(async (count) => {
    const ifUnchanged = Object.fromEntries(longKeys(count).map((key) => [key, null]));
    return client.log("shop").produce("v", { ifUnchanged });
  });
  expect(await Promise.allSettled(calls)).toMatchObject([tooLarge, applied, applied]);
});

test("a relayed append that is too large, or has a bad value, fails alone", async () => {
  const { peers, leader } = await start();
  const ifUnchanged = longKeys(150).map((key) => ({ key, lastOffset: null }));
  const calls = [{ ifUnchanged }, { timeoutMs: 1000, log: 2 ** 32 }, {}].map(async (terms) =>
    peers.produce(leader, { records: recordsOf("v"), ...terms }),
  );
  const invalid = { reason: { code: "invalid-request", outcome: "not_applied" } };
  expect(await Promise.allSettled(calls)).toMatchObject([tooLarge, invalid, applied]);
});

test("refusals that quote long keys aren't joined into a message that is too large", async () => {
  const { client, named } = await start({ messageBytesMax: 2 * 1024 * 1024 });
  const producers = Array.from({ length: 60 }, () => client.log("shop").producer());
  const produceAll = async () => Promise.allSettled(producers.map(async (one) => one.produce("v")));
  await produceAll();
  for (const key of longKeys(producers.length)) {
    named.errors.push(new ProglogError("key-changed", "It has changed.", { fields: { key } }));
  }
  const refused = { reason: { code: "key-changed" } };
  expect(await produceAll()).toMatchObject(producers.map(() => refused));
});

test("a large batch that waits for copies doesn't stop the stream", async () => {
  const { client, named } = await start({ streamRecordsInFlightMax: 10 });
  named.hold();
  const waiting = client.log("shop").produceBatch(Array<string>(20).fill("v"), { w: "all" });
  await until("the batch has arrived", () => named.requests.length === 1);
  expect(await client.produce("other")).toMatchObject({ offset: 0 });
  named.release();
  await waiting;
});

test("a client appends to many logs through a node that serves a single stream", async () => {
  const { client, named, peers, leader } = await start({ streamsMax: 1 });
  const logs = Array.from({ length: 40 }, (_, nth) => client.log(`tenant-${String(nth)}`));
  await Promise.all([client, ...logs].map(async (log) => log.produce("v", { timeoutMs: 8000 })));
  await peers.produce(leader, { records: recordsOf("relayed"), log: 1 });
  expect(named.endOffset).toBe(41);
});
