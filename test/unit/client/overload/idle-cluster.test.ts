/** On an idle cluster, slow calls are never held back (rule R-Q8). */
import { expect, onTestFinished, test } from "vitest";

import type { ProglogError } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

async function start() {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1, realWaitMs: 0 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client({ onWarning: () => undefined });
  const log = client.log("a", { create: { keys: true } });
  await log.produce("1", { key: "k" });
  const codes: string[] = [];
  let [count, openCount] = [0, 0];
  const offer = async (call: (key: string) => Promise<unknown>, rate: number, seconds: number) => {
    for (let nth = 0; nth < rate * seconds; nth += 1) {
      openCount += 1;
      void call(`k${count++}`)
        .catch((error: unknown) => codes.push((error as ProglogError).code))
        .finally(() => (openCount -= 1));
      await cluster.advance(1000 / rate);
    }
  };
  const failures = async () => {
    while (openCount > 0) await cluster.advance(1000);
    return codes;
  };
  return { cluster, client, log, offer, failures };
}

test("transactions whose functions call a slow service all succeed", async () => {
  const { cluster, client, log, offer, failures } = await start();
  let serviceMs = 0;
  const sell = async (key: string) =>
    client.transaction(
      async (tx) => {
        await tx.last(log, key);
        await new Promise<void>((done) => cluster.clock.setTimer(serviceMs, done));
        tx.produce(log, "sold", { key });
      },
      { timeoutMs: 2000 },
    );
  await offer(sell, 5, 3);
  serviceMs = 1500;
  await offer(sell, 5, 2);
  await offer(sell, 100, 3);
  expect(await failures()).toEqual([]);
});

test("reads all succeed when the link gets longer and the load rises", async () => {
  const { cluster, log, offer, failures } = await start();
  const read = async () => log.stream("k").last();
  await offer(read, 2, 3);
  cluster.network({ delayMs: [250, 350] });
  await offer(read, 2, 3);
  await offer(read, 200, 3);
  expect(await failures()).toEqual([]);
});

test("the updates that wait during an outage all succeed after it", async () => {
  const { cluster, log, offer, failures } = await start();
  const update = async (key: string) => log.stream(key).update(() => "x");
  await offer(update, 5, 3);
  cluster.node("n1").pause();
  await offer(update, 20, 20);
  cluster.node("n1").resume();
  await offer(update, 20, 3);
  expect(await failures()).toEqual([]);
});
