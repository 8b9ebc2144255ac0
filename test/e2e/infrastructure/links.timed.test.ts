/**
 * Slow links aren't mistaken for dead ones, and high-latency links carry megabytes per round trip.
 */
import { randomBytes } from "node:crypto";

import { afterAll, beforeAll, describe, expect, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { Client } from "../../../src/index.ts";
import { segmentHandler, segmentSource } from "../../../src/rpc/peer/segment-wire.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { longLink } from "../../support/cluster/long-link.ts";
import type { LinkShape, LongLink } from "../../support/cluster/long-link.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { bulk } from "../../unit/replica/transport-contract.ts";
import { startNode } from "../../unit/rpc/peer/peer-net.ts";
import type { PeerNodeOptions } from "../../unit/rpc/peer/peer-net.ts";

const mebibyte = 2 ** 20;
const value = randomBytes(1e6);
const never = new AbortController().signal;
const ends: (() => unknown)[] = [];
/** The value takes 5.3 s. */
const thin = { roundTripMs: 40, bytesPerSecond: 187_500 };
const cluster = new TestCluster();

async function linkTo(target: string, shape: LinkShape): Promise<LongLink> {
  const link = await longLink(target, shape);
  ends.push(link.close);
  return link;
}

async function clientOver(shape: LinkShape): Promise<{ client: Client; link: LongLink }> {
  const link = await linkTo(cluster.node(0).rpcAddr, shape);
  const client = new Client({ servers: [link.address], discovery: false, readTimeoutMs: 30_000 });
  ends.push(async () => client.close());
  await client.cluster.status();
  return { client, link };
}

/** Two transports. `a` reaches `b` over the link. */
async function peersOver(shape: LinkShape, options: PeerNodeOptions = {}) {
  const [a, b] = [await startNode(options), await startNode(options)];
  const link = await linkTo(b.member.rpcAddr, shape);
  ends.push(async () => Promise.all([a.stop(), b.stop()]));
  return { a, b, link, peer: { ...b.member, rpcAddr: link.address } };
}

async function fetchSnapshot(shape: LinkShape, count: number, snapshotIdleMsMax: number) {
  const chunk = { baseOffset: 0n, position: 0n, data: value, checksum: 0, log: 0 };
  const { a, peer, link } = await peersOver(shape, {
    options: { snapshotIdleMsMax },
    snapshots: async (_, write) => {
      for (let nth = 0; nth < count; nth += 1)
        await write({ part: { $case: "chunk", value: chunk } });
    },
  });
  let received = 0;
  const request = { group: 0, indexMin: 0n, held: [] };
  for await (const _ of a.transport.fetchSnapshot(peer, request, never)) received += 1;
  expect(received).toBe(count);
  return link;
}

/** Keeps 256 appends of 64 KiB in flight. */
async function replicate(shape: LinkShape, count: number): Promise<LongLink> {
  const { a, b, peer, link } = await peersOver(shape);
  const append = bulk(a, b, 1, mebibyte / 16);
  a.transport.setPeers([peer]);
  await until("the lane", async () => a.transport.send(append) || undefined);
  for (let sent = 1; sent < count; sent += 1) {
    await until("room", async () => sent - b.received.length < 256 || undefined);
    expect(a.transport.send(append)).toBe(true);
  }
  await until("all appends", async () => b.received.length === count || undefined);
  expect(a.unreachable).toEqual([]);
  return link;
}

beforeAll(async () => {
  const node = await cluster.prepare();
  node.start(["--advertise-rpc-addr", (await linkTo(node.rpcAddr, thin)).address]);
  await cluster.untilVoters(1);
  const { client } = await clientOver({ roundTripMs: 0 });
  for (let nth = 0; nth < 40; nth += 1) await client.produce(value);
});

afterAll(async () => {
  for (const end of ends.reverse()) await end();
  await cluster.close();
});

describe.concurrent("over a thin link, a megabyte travels once", () => {
  test("in an append", async () => {
    const { client, link } = await clientOver(thin);
    await client.produce(value);
    expect(link.bytes.total).toBeLessThan(1.1e6);
  });

  test("in a read of either client", async () => {
    const { client, link } = await clientOver(thin);
    const httpLink = await linkTo(cluster.node(0).httpAddr, thin);
    const http = new HttpClient({ servers: [`http://${httpLink.address}`], readTimeoutMs: 30_000 });
    ends.push(() => void http.close());
    await http.produce("connects");
    const [record] = await Promise.all([client.read(0), http.read(0)]);
    expect(value.equals(record.value)).toBe(true);
    expect(link.bytes.total).toBeLessThan(1.1e6);
    expect(httpLink.bytes.total).toBeLessThan(1.5e6);
  });

  test("in a loop whose time limit is shorter than the transfer", async () => {
    const { client } = await clientOver(thin);
    const offsets = [];
    for await (const { offset } of client.consume({ limit: 1, timeoutMs: 4500 }))
      offsets.push(offset);
    expect(offsets).toEqual([0]);
  });

  test("between a gateway and a member, in both directions", async () => {
    const flags = ["--request-timeout-ms", "30s"];
    const gateway = await GatewayProcess.start(cluster.directory, [cluster.node(0).rpcAddr], flags);
    ends.push(async () => gateway.close());
    await gateway.untilReady();
    await until("a connection for reads", async () => gateway.answers("/Data?from=latest"));
    const headers = { "content-type": "application/octet-stream" };
    const answers = await Promise.all([
      fetch(`${gateway.httpUrl}/Data?offset=0`),
      fetch(`${gateway.httpUrl}/Data?from=0&limit=1`),
      fetch(`${gateway.httpUrl}/Data?from=1&limit=1`),
      fetch(`${gateway.httpUrl}/Data`, { method: "POST", headers, body: value }),
    ]);
    expect(answers.map(({ ok }) => ok)).toEqual([true, true, true, true]);
  });

  test("in entries, a snapshot and a repair", async () => {
    const ref = { log: 0, baseOffset: 0, endOffset: 1, bytes: 1e6, checksum: 0 };
    const data = value.subarray(0, 250_000);
    const segments = segmentHandler(async () => ({ ref, data }));
    const { a, peer } = await peersOver({ ...thin, bytesPerSecond: 50_000 }, { segments });
    const request = { log: 0, baseOffset: 0, position: 0, bytes: data.length };
    const [piece] = await Promise.all([
      segmentSource(a.transport)(peer, request, never),
      replicate(thin, 16),
      fetchSnapshot(thin, 1, 3000),
    ]);
    expect(piece).toMatchObject({ ref });
  });
});

describe.concurrent("a long link carries at once", () => {
  const long = { roundTripMs: 400 };
  const read = async (): Promise<LongLink> => {
    const { client, link } = await clientOver(long);
    for await (const _ of client.consume({ limit: 40 }));
    return link;
  };

  test.each([
    [8, "entries", async () => replicate(long, 1600)],
    [3, "a snapshot", async () => fetchSnapshot(long, 40, 10_000)],
    [3, "a reader's records", read],
  ])("%d MiB of %s", async (least, what, run) => {
    const carried = (await run()).bytes.roundTripMax / mebibyte;
    report(`${what}: ${carried.toFixed(1)} MiB in a round trip`);
    expect(carried).toBeGreaterThan(least);
  });
});
