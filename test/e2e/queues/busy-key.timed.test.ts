/** A million jobs of one key hold up no other key, and take little of the leader's memory. */
import { expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/index.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { processorMs, ResidentPeak } from "../readers/tails/process-usage.ts";

test("other keys run behind a million jobs of one key, in one queue and in a thousand", async () => {
  const cluster = new TestCluster();
  onTestFinished(async () => cluster.close());
  const node = await cluster.prepare([]);
  node.start();
  await cluster.untilVoters(1);
  const client = new Client({ servers: [node.rpcAddr], readTimeoutMs: 60_000 });
  onTestFinished(async () => client.close());
  const bulk = Array.from({ length: 10_000 }, () => ({ value: "import a row", key: "big" }));
  for (const queueCount of [1, 1000]) {
    const log = client.log(`jobs-${queueCount}`, { create: true });
    const queues = Array.from({ length: queueCount }, (_, nth) => log.queue(`q${nth}`));
    await Promise.all(queues.map(async (queue) => queue.set({ leaseMs: 600_000 })));
    for (let batch = 0; batch < 100; batch += 1) await log.produceBatch(bulk);
    await log.produce("reset my password", { key: "ada" });
    const pid = node.pid ?? 0;
    const peak = new ResidentPeak(pid);
    const [beforeMiB, beforeCpuMs, startMs] = [peak.mebibytes, processorMs(pid), performance.now()];
    let ranCount = 0;
    for (const queue of queues) {
      queue.work(
        async ({ key, signal }) => {
          if (key === "ada") ranCount += 1;
          else await new Promise((resolve) => signal.addEventListener("abort", resolve));
        },
        { concurrency: 2, onError: () => undefined },
      );
    }
    await until("the other key", async () => ranCount === queueCount || undefined, {
      timeoutMs: 80_000,
    });
    const grownMiB = Math.round(peak.end() - beforeMiB);
    const times = `${Math.round(performance.now() - startMs)} ms, ${processorMs(pid) - beforeCpuMs} ms of processor time`;
    report(`${queueCount} queues: ${times}, ${grownMiB} MiB more`);
    expect(grownMiB).toBeLessThan(143);
  }
});
