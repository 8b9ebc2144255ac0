/** Virtual time waits for the real I/O of handlers, and for nothing else that they await. */
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { connect, createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { setTimeout as realSleep } from "node:timers/promises";
import { MessagePort, Worker } from "node:worker_threads";

import { expect, onTestFinished, test } from "vitest";

import { TestCluster } from "../../../src/testing/index.ts";

type Work = () => Promise<unknown>;
const nothing: Work = async () => undefined;
const real: Work = async () => readFile(new URL(import.meta.url)).then(async () => realSleep(30));
const never: Work = async () => new Promise(() => undefined);

/** Runs two jobs. @returns The state of the second one, and what tells runs apart. */
async function runJobs(work: Work, wait = "job", realWaitMs = 600_000): Promise<unknown[]> {
  return TestCluster.run({ nodes: 1, realWaitMs }, async (cluster) => {
    const client = cluster.client();
    const queue = client.log("jobs", { create: true }).queue("q");
    let count = 0;
    await queue.work(async () => {
      await work();
      await client.produce("half");
      await cluster.clock.sleep(5);
      await work();
      count += 1;
    }).ready;
    await queue.addBatch([{ data: "a" }, { data: "b" }]);
    if (wait === "advance") await cluster.advance(200);
    if (wait === "until") await cluster.until(() => count === 2, { timeoutMs: 200 });
    const { state } = await queue.job(1, { waitMs: wait === "advance" ? 0 : 200 });
    return [state, cluster.nowMs, cluster.fingerprint];
  });
}

test.each(["job", "advance", "until"])("real I/O takes no virtual time during %s", async (wait) => {
  const plain = await runJobs(nothing, wait);
  expect(plain[0]).toBe("finished");
  expect(await runJobs(real, wait)).toEqual(plain);
});

test("time waits for a thread's answer, but not for an idle thread", async () => {
  const code = `const { parentPort } = require("node:worker_threads");
    parentPort.on("message", () => setTimeout(() => parentPort.postMessage(0), 50));`;
  const thread = new Worker(code, { eval: true });
  onTestFinished(() => void thread.terminate());
  const original = Reflect.get(MessagePort.prototype, "postMessage");
  const ask: Work = async () => {
    thread.postMessage(0);
    return once(thread, "message");
  };
  expect(await runJobs(ask)).toEqual(await runJobs(nothing));
  expect(await runJobs(never)).toContain("waiting");
  expect(Reflect.get(MessagePort.prototype, "postMessage")).toBe(original);
});

test("a handler without real I/O never holds up time", async () => {
  expect(await runJobs(never)).toContain("waiting");
});

test("time moves on after realWaitMs", async () => {
  expect(await runJobs(async () => real().then(never), "job", 10)).toContain("waiting");
});

test("the body of a loop gets its turn", async () => {
  await TestCluster.run({ nodes: 1, realWaitMs: 600_000 }, async (cluster) => {
    const client = cluster.client();
    const copies = client.log("copies", { create: true });
    const table = await copies.table();
    await client.produceBatch(["a", "b"]);
    const copying = (async () => {
      for await (const record of client.consume({ follow: true })) {
        await real();
        await copies.endOffset();
        await real();
        await copies.produce("copy", { key: record.text() });
        if (record.offset === 1) break;
      }
    })();
    await table.waitFor(1, { timeoutMs: 200 });
    await copying;
    await cluster.advance(10);
    expect(table.size).toBe(2);
  });
});

test("an open connection holds up time only for a handler that uses it", async () => {
  const server = createServer((peer) =>
    peer.on("data", () => setTimeout(() => peer.write("!"), 30)),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
  onTestFinished(() => void socket.end(() => server.close()));
  await once(socket, "connect");
  const query: Work = async () => socket.write("?") && once(socket, "data");
  const pooled: Work = async () => {
    for (let step = 0; step < 5; step += 1) await new Promise((go) => process.nextTick(go));
    return query();
  };
  const plain = await runJobs(nothing);
  expect(await runJobs(query)).toEqual(plain);
  expect(await runJobs(pooled)).toEqual(plain);
  expect(await runJobs(never)).toContain("waiting");
});
