/**
 * The guide's import, while nodes and workers fail. The faults strike during the fan-out, and when
 * each timer is due. The approval often races with a timer.
 */
import { expect, test } from "vitest";

import { openImports } from "../../../docs/examples/workflows/document-import.ts";
import type { Services } from "../../../docs/examples/workflows/document-import.ts";
import { GiveUp } from "../../../src/index.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { checkJournal } from "../../support/import-journal.ts";
import { stride } from "../../support/sample.ts";

const dayMs = 86_400_000;
const run = "acme/run-7";
/** A seed takes several seconds. */
const seedCount = Number(process.env["PROGLOG_WORKFLOW_SEEDS"] ?? 30);
const seeds = [...Array(seedCount).keys()].filter((seed) => seed % stride(11) === 0);

/** Starts two worker processes. @returns A function that causes a fault, and then repairs it. */
function faultsOf(cluster: TestCluster, random: SeededRandom, services: Services) {
  const newWorker = () => {
    const client = cluster.client({ onWarning: () => undefined });
    const options = { concurrency: 10, onError: () => undefined };
    return { client, workers: openImports(client, services).work(options) };
  };
  const processes = [newWorker(), newWorker()];
  const replace = async (end: (old: ReturnType<typeof newWorker>) => Promise<void>) => {
    for (const old of processes.splice(0, 1)) await end(old);
    processes.push(newWorker());
  };
  const wait = async () => cluster.advance(random.between(100, 12_000));
  const faults: (() => Promise<void>)[] = [
    async () => replace(async ({ workers }) => workers.close({ graceMs: random.between(0, 100) })),
    // As after kill -9, the cluster hears nothing more of the worker.
    async () =>
      replace(async ({ client }) => {
        cluster.partition([client]);
        await client.close();
      }),
    async () => {
      // The worker loses its leases, and returns with late results.
      cluster.partition(processes.slice(0, 1).map(({ client }) => client));
      await wait();
    },
    async () => {
      const victims = random.chance(0.3) ? cluster.nodes : [cluster.leader() ?? cluster.node("n1")];
      for (const node of victims) node.crash({ loseUnsynced: true });
      await wait();
      for (const node of victims) await node.restart();
    },
    async () => {
      const node = cluster.leader();
      node?.pause();
      await wait();
      node?.resume();
    },
    async () => {
      cluster.partition(cluster.followers());
      await wait();
    },
    async () => {
      cluster.network({ lossRate: 0.1, duplicateRate: 0.1, reorders: true, delayMs: [1, 30] });
      await wait();
      cluster.network({});
    },
  ];
  return async (): Promise<void> => {
    await cluster.advance(random.between(0, 300));
    await random.pick(faults)();
    cluster.heal();
  };
}

test.each(seeds)("each step has one result, and each race one winner (seed %i)", async (seed) => {
  await TestCluster.run({ seed }, async (cluster) => {
    const random = new SeededRandom(seed, "import");
    const published = new Set<string>();
    let readCount = 0;
    let askedMs = Infinity;
    const fault = faultsOf(cluster, random, {
      readPage: async (_file, page, signal) => {
        await cluster.clock.sleep(random.between(10, 400), signal);
        if (page % 77 === 0) throw new GiveUp("unreadable");
        if (random.chance(0.03)) throw new Error("busy");
        // Each attempt has another result, so the text shows which one has counted.
        return `read ${(readCount += 1)}`;
      },
      email: async (text) => {
        if (text.startsWith("Please")) askedMs = cluster.nowMs;
      },
      publish: async (_file, text) => void published.add(text),
    });
    // `send()` reads before it appends, and both must outlast an outage.
    const patience = { deliveryTimeoutMs: 120_000, readTimeoutMs: 120_000 };
    const imports = openImports(cluster.client(patience), {} as Services);
    await imports.start(run, { file: "report.pdf", pageCount: 200 });
    for (let count = 0; count < 4; count += 1) await fault();
    await cluster.until(() => askedMs < Infinity, { timeoutMs: 600_000 });
    // With 4, nobody approves.
    const approvalDay = random.pick([1, 2, 2, 3, 3, 4]);
    for (const day of [1, 2, 3]) {
      await cluster.skip(Math.max(0, askedMs + day * dayMs - 200 - cluster.nowMs));
      if (day < 2 && day !== approvalDay) continue;
      const faulty = fault();
      await cluster.advance(random.between(0, 1000));
      if (day === approvalDay) await imports.send(run, "approval", true);
      await faulty;
    }
    await cluster.skip(dayMs);
    const pages = await checkJournal(imports, run);
    const { value } = (await imports.status(run)) ?? {};
    expect([...published]).toEqual(value === "published" ? [pages.join("\n")] : []);
    expect(pages.filter((text) => text.includes("unreadable"))).toHaveLength(2);
  });
});
