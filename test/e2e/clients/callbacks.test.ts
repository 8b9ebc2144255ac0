/**
 * Functions of a program that need a real event loop or a real node: handlers that block, and the
 * logger and listeners of an embedded node. The others are in unit/client/queues/callbacks.test.ts.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";

import { Client, startNode } from "../../../src/index.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodeCount: 1 });
});

afterAll(async () => cluster.close());

function block(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

test.each(["at-once", "after-an-await"])(
  "short jobs that block %s each run once, although together they outlast a lease",
  async (when) => {
    await using client = new Client({ servers: [cluster.node(0).rpcAddr] });
    const log = client.log(when, { create: true });
    const queue = log.queue("q", { leaseMs: 3000, attempts: 1 });
    const [count, runs, errors] = [20, [] as number[], [] as unknown[]];
    await log.produceBatch(Array.from({ length: count }, String));
    const handler = async ({ offset }: { readonly offset: number }): Promise<void> => {
      // The first job doesn't block, and holds its lease until all others have run.
      if (offset === 0)
        await until("the others", async () => runs[count - 2], { timeoutMs: 40_000 });
      if (when !== "at-once") await Promise.resolve();
      block(200);
      runs.push(offset);
    };
    queue.work(handler, { concurrency: count, onError: (error) => errors.push(error) });
    const isOver = async (): Promise<true | undefined> =>
      errors.length > 0 || (await queue.status()).done === count || undefined;
    await until("all jobs", isOver, { timeoutMs: 40_000 });
    expect([errors, runs.length, new Set(runs).size]).toEqual([[], count, count]);
  },
  60_000,
);

test("a node goes on if its logger and its listeners fail", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "proglog-callbacks-"));
  const print = vi.spyOn(console, "error").mockImplementation(() => undefined);
  const events: string[] = [];
  const log = (_fields: object, event: string): unknown => {
    if (events.push(event) % 2 === 1) throw new Error("thrown");
    return Promise.reject(new Error("rejected"));
  };
  const ports = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const node = await startNode(
    { ...ports, nodeName: "first", dataDir: join(dataDir, "first") },
    { debug: log, info: log, warn: log, error: log },
  );
  const nodes = [node];
  onTestFinished(async () => {
    await Promise.all(nodes.map(async (one) => one.close()));
    print.mockRestore();
    rmSync(dataDir, { recursive: true });
  });
  // `String` throws for an object without a prototype.
  node.onMembership((): unknown => Promise.reject(Object.create(null) as Error));
  // What a node finds at its first look isn't an event.
  await until("the first look", async () => {
    const { text } = await ask(`http://${node.httpAddr}/metrics`);
    return text.includes("proglog_members_count 1\n") || undefined;
  });
  const second = { nodeName: "second", dataDir: join(dataDir, "second"), join: [node.rpcAddr] };
  nodes.push(await startNode({ ...ports, ...second }));
  await until("an event", async () => events.find((one) => one === "membership-listener-failed"));
  expect(await node.client.produce("a")).toMatchObject({ offset: 0 });
  expect(print.mock.calls).toEqual([
    ["proglog: an error in a node's logger:", new Error("thrown")],
  ]);
});
