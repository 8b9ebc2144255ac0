/**
 * Fills the limits on dead jobs and on jobs that wait behind another of their key. Jobs have UUIDs
 * as keys, and errors of 100 characters. The manual advises twice the usual memory for so many
 * failures.
 */
import { randomUUID } from "node:crypto";

import { Client } from "../../src/client/client.ts";
import { until } from "../../test/support/cluster/poll.ts";
import { patienceMs, times } from "../bench/loads/bulk.ts";
import type { Fill } from "./fill.ts";

const jobCount = 2_000_000;
const batchKeys = 2500;

/** The first job of each key fails once. */
function failures({ attempts, perKey }: Record<"attempts" | "perKey", number>): Fill {
  return async ({ stage }) => {
    const timeouts = { readTimeoutMs: patienceMs, deliveryTimeoutMs: patienceMs };
    await using client = new Client({ servers: [stage.leader.rpcAddr], ...timeouts });
    const queue = client.queue("failing", { attempts, leaseMs: patienceMs });
    for (let added = 0; added < jobCount; added += batchKeys * perKey) {
      const jobs = times(batchKeys, () => ({ key: randomUUID(), value: "x" }));
      await client.produceBatch(jobs.flatMap((job) => times(perKey, () => job)));
    }
    const error = Object.assign(new Error("x".repeat(100)), { stack: undefined });
    let failed = 0;
    const options = { concurrency: 1000, backoff: () => 86_400_000, onError: () => (failed += 1) };
    const worker = queue.work(async () => Promise.reject(error), options);
    const hasAll = async () => {
      if (failed < jobCount / perKey) return undefined;
      const { dead, delayed } = await queue.status();
      return dead + delayed >= jobCount / perKey || undefined;
    };
    await until("all failures", hasAll, { timeoutMs: 3 * patienceMs, everyMs: 1000 });
    await worker.close();
  };
}

export const failureFills: Readonly<Record<string, Fill>> = {
  "2 000 000 dead jobs, with 2 GiB": failures({ attempts: 1, perKey: 1 }),
  "1 000 000 retries with one job behind each, with 2 GiB": failures({ attempts: 2, perKey: 2 }),
};
