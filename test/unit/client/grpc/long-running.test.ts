/** A client after many calls: its timers, and faults that have passed. */
import { expect, onTestFinished, test } from "vitest";

import { Client, InternalClient } from "../../../../src/client/client.ts";
import { ProcessKeepAlive } from "../../../../src/client/core/support/process-keep-alive.ts";
import type { ClientOptions } from "../../../../src/client/grpc/options.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { GatewayWorld } from "../../gateway/gateway-world.ts";
import { ManualClock } from "../manual-clock.ts";
import { FakeCluster, refusal, until } from "./fake-cluster.ts";

test("a loop survives any number of faults, as long as records arrive between them", async () => {
  const cluster = await FakeCluster.start(1);
  const client = new Client({ servers: cluster.addresses });
  onTestFinished(async () => client.close());
  const records = client.consume({ follow: true });
  for (let time = 0; time < 12; time += 1) {
    await client.produce(String(time));
    expect((await records.next()).value?.text()).toBe(String(time));
    for (const node of cluster.nodes.values()) node.endStreams(refusal("internal"));
  }
});

test("a loop leaves the last of many nodes that fall behind as quickly as the first", async () => {
  const world = new GatewayWorld(3);
  const clock = new ManualClock();
  const to = world.to.bind(world);
  /** The node that the loop reads from. */
  let reading = "";
  world.to = (address) => {
    const calls = to(address);
    const consumeBatches: typeof calls.consumeBatches = (request) => {
      reading = address;
      return calls.consumeBatches(request);
    };
    return { ...calls, consumeBatches };
  };
  const parts = {
    channels: world,
    hold: new ProcessKeepAlive(),
    attend: async <T>(work: Promise<T>) => work,
  };
  const client = new InternalClient({ servers: world.resolved, clock }, parts);
  onTestFinished(async () => client.close());
  const records = client.consume({ from: 10, follow: true });
  for (let offset = 10; offset < 20; offset += 1) {
    let found: number | undefined;
    void records.next().then(({ value }) => (found = value?.offset));
    await clock.advance(0);
    const left = world.members.find(({ rpcAddr }) => rpcAddr === reading);
    if (left === undefined) throw new Error("the loop reads from a node");
    world.grow(
      1,
      world.members.filter((member) => member !== left),
    );
    await clock.advance(2900);
    expect(found).toBeUndefined();
    await clock.advance(600);
    expect(found).toBe(offset);
    world.grow(1, [left]);
  }
});

async function start(options: Partial<ClientOptions>) {
  const cluster = await FakeCluster.start(1);
  const client = new Client({ servers: cluster.addresses, ...options });
  onTestFinished(async () => client.close());
  return { cluster, client };
}

test("each record that waits for others is sent after `lingerMs`", async () => {
  const { client } = await start({ lingerMs: 5, deliveryTimeoutMs: 3000 });
  for (let offset = 0; offset < 4; offset += 1) {
    expect(await client.produce("x")).toMatchObject({ offset });
  }
});

test("the stream is closed each time that the producer is idle", async () => {
  const idleMs = 10_000;
  let leapMs = 0;
  const clock = {
    ...systemClock,
    now: () => systemClock.now() + leapMs,
    setTimer: (ms: number, fire: () => void) => systemClock.setTimer(ms === idleMs ? 10 : ms, fire),
  };
  const { client, cluster } = await start({ clock });
  for (let time = 0; time < 3; time += 1) {
    await client.produce("x");
    leapMs += idleMs;
    await until("its stream to end", () => cluster.node(0).openStreams === 0);
  }
});

test("a leader that hangs is noticed each time, even after a quiet period", async () => {
  const silenceMs = 400;
  const clock = {
    ...systemClock,
    setTimer: (ms: number, fire: () => void) =>
      systemClock.setTimer(ms === silenceMs ? 5 : ms, fire),
  };
  const cluster = await FakeCluster.start(4);
  const client = new Client({ servers: cluster.addresses, clock, deliveryTimeoutMs: 8000 });
  onTestFinished(async () => client.close());
  for (let at = 0; at < 2; at += 1) {
    await client.produce("answered");
    // Gives the client time to notice that no answer is pending.
    await new Promise((resolve) => setTimeout(resolve, 30));
    cluster.node(at).isHanging = true;
    cluster.leader = `node-${String(at + 1)}`;
    expect(await client.produce("first unanswered")).toMatchObject({ offset: 2 * at + 1 });
  }
});
