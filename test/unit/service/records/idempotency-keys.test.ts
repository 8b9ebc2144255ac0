/** Idempotency keys in the situations in which other systems have lost or duplicated records. */
import { expect, test } from "vitest";

import { producerLimits } from "../../../../src/state-machine/producers.ts";
import { endsOf, range, simulated, textsOf } from "../../client/pipelines/fixture.ts";

async function start(keys = 8) {
  const { cluster, client } = await simulated({
    producers: { ...producerLimits, keys },
    options: { raftLogKeepBytes: 0, raftLogFileBytes: 32_768, checkpointBytes: 8192 },
  });
  await client.createLog("a");
  const send = async (key: string, log = client.log("a")) =>
    log.produce(key, { idempotencyKey: key });
  const restart = async () => {
    for (const node of cluster.nodes) node.crash();
    await Promise.all(cluster.nodes.map(async (node) => node.restart()));
  };
  return { cluster, client, log: client.log("a"), send, restart };
}

test("a key outlasts its record, a restart and a wrong clock, but not its log", async () => {
  const { cluster, client, log, send, restart } = await start();
  await client.createLog("a", { retentionMs: 1000 });
  const repeat = { ...(await send("x")), duplicate: true };
  await cluster.until(async () => (await textsOf(log)).length === 0, { timeoutMs: 600_000 });
  for (const stepMs of [1e10, -2e10]) {
    for (const node of cluster.nodes) node.skewClock({ stepMs });
    await send(`${stepMs}`);
    expect(await send("x")).toEqual(repeat);
    await restart();
    expect(await send("x")).toEqual(repeat);
  }
  await client.deleteLog("a");
  await client.createLog("a");
  await send("x");
  expect(await textsOf(client.log("a"))).toEqual(["x"]);
});

test("only the same key in the same log is a repeat, even while the first is pending", async () => {
  const { cluster, client, log, send } = await start(20);
  const keys = ["1", "1/1", "11", "K", "k"];
  const logs = [log, cluster.client().log("a"), client];
  await Promise.all(logs.flatMap((one) => keys.map(async (key) => send(key, one))));
  for (const one of logs) expect((await textsOf(one)).sort()).toEqual(keys);
});

test("an append that a condition or a full disk has refused doesn't use up its key", async () => {
  const { cluster, log, send } = await start();
  const unmet = log.produce("x", { idempotencyKey: "x", expectedOffset: 5 });
  expect(await endsOf([unmet])).toEqual(["expected-offset-mismatch not_applied"]);
  for (const node of cluster.nodes) node.fillDisk();
  await cluster.advance(15_000);
  expect(await endsOf([send("x")])).toEqual(["disk-full not_applied"]);
  for (const node of cluster.nodes) node.healDisk();
  await cluster.advance(15_000);
  await send("x");
  expect(await textsOf(log)).toEqual(["x"]);
});

test("a node that was away forgets the same keys as the others", async () => {
  const { cluster, client, log, send, restart } = await start();
  const [away] = cluster.followers();
  await away?.stop();
  for (const key of range(12)) await send(key);
  for (const text of range(8)) await client.produce(text.repeat(20_000));
  await away?.restart();
  await cluster.settle();
  await restart();
  for (const key of ["11", "4", "3", "5", "4"]) await send(key);
  await cluster.settle();
  expect(await textsOf(log)).toEqual([...range(12), "3", "4"]);
  const ends = cluster.nodes.map(({ life }) => life?.core.replica.state.position);
  expect(ends).toEqual([22, 22, 22]);
});
