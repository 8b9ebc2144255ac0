/** The same seed and program give the same run, however long the program's real waits take. */
import { setImmediate as nextTurn, setTimeout as realSleep } from "node:timers/promises";

import { expect, test } from "vitest";

import type { ConsumeOptions } from "../../../src/index.ts";
import { TestCluster } from "../../../src/testing/index.ts";

/** Runs readers, a timer, appends and faults. @returns Everything that the program has seen. */
async function mixedRun(seed: number, realWait: () => Promise<unknown>): Promise<unknown[]> {
  const network = { delayMs: [1, 10], lossRate: 0.01, reorders: true } as const;
  return TestCluster.run({ seed, network, realWaitMs: 60_000 }, async (cluster) => {
    const seen: unknown[] = [];
    const see = (...what: unknown[]): void => {
      seen.push([...what, cluster.nowMs, cluster.fingerprint]);
    };
    const writer = cluster.client();
    await writer.createLog("orders", { keys: true });
    const stop = new AbortController();
    const lastRead = new Map<string, string>();
    const read = async (name: string, options: ConsumeOptions, client = cluster.client()) => {
      const records = client
        .log("orders")
        .consume({ ...options, follow: true, signal: stop.signal });
      try {
        for await (const record of records) {
          see(name, record.offset, record.timestampMs);
          lastRead.set(name, record.text());
        }
      } catch (error) {
        see(name, (error as Error).name);
      }
    };
    const holder = cluster.client();
    const claim = { cursor: "mails", exclusive: true };
    const loops = [
      read("view", {}),
      read("bills", { cursor: "bills" }),
      read("holder", claim, holder),
    ];
    const tick = (): void => {
      void writer.produce("tick").then(see, () => see("lost"));
      cluster.clock.setTimer(3000, tick);
    };
    tick();
    const steps = [
      () => loops.push(read("standby", claim)),
      () => cluster.leader()?.crash({ loseUnsynced: true }),
      () => cluster.nodes.find(({ state }) => state === "down")?.launch(),
      () => cluster.partition([holder]),
      () => cluster.followers()[0]?.slowDisk({ ms: 30 }),
    ];
    for (const step of steps) {
      step();
      await realWait();
      see(await writer.log("orders").produce("order", { key: "k" }));
      await realWait();
      await cluster.clock.sleep(500);
    }
    await writer.log("orders").produce("last");
    await cluster.until(() => ["view", "standby"].every((name) => lastRead.get(name) === "last"));
    see(await writer.log("orders").cursors(), await writer.cluster.status());
    stop.abort();
    await Promise.all(loops);
    see("end");
    return seen;
  });
}

test.each([1, 2, 3])(
  "a program with readers and faults repeats exactly (seed %d)",
  async (seed) => {
    const quick = await mixedRun(seed, nextTurn);
    expect(await mixedRun(seed, async () => realSleep(20))).toEqual(quick);
    expect(quick.length).toBeGreaterThan(25);
  },
);

test("a loop that the program awaits gets its records without a real wait", async () => {
  await TestCluster.run({ realWaitMs: 600_000 }, async (cluster) => {
    const client = cluster.client();
    await client.produceBatch(["a", "b"]);
    cluster.leader()?.crash();
    const texts: string[] = [];
    for await (const record of client.consume({ follow: true })) {
      if (texts.push(record.text()) === 2) break;
    }
    expect(texts).toEqual(["a", "b"]);
  });
});

test("time moves on for a loop if the program does nothing else for realWaitMs", async () => {
  await TestCluster.run({ realWaitMs: 10 }, async (cluster) => {
    const client = cluster.client();
    cluster.clock.setTimer(300_000, () => void client.produce("late"));
    const { value } = await client.consume({ follow: true }).next();
    expect(value?.text()).toBe("late");
  });
});

test("the program's timers run on the cluster's clock", async () => {
  await TestCluster.run({ nodes: 1 }, async (cluster) => {
    const { now, wallNow, setTimer, sleep } = cluster.clock;
    const startMs = now();
    const fired: number[] = [];
    for (const ms of [30, 10]) setTimer(ms, () => fired.push(Math.round(now() - startMs)));
    setTimer(20, () => fired.push(20)).cancel();
    await sleep(50);
    expect(fired).toEqual([10, 30]);
    const { timestampMs } = await cluster.client().produce("a");
    expect(Math.abs(wallNow() - timestampMs)).toBeLessThan(50);
    await expect(sleep(9000, cluster.timeoutSignal(5))).rejects.toHaveProperty(
      "name",
      "TimeoutError",
    );
    expect(() => setTimer(NaN, () => undefined)).toThrow("delayMs");
    const mine = new Error("the program's own");
    setTimer(1, () => {
      throw mine;
    });
    await expect(sleep(5)).rejects.toBe(mine);
  });
});
