/** Calls with `after` that aren't awaited share appends, and never skip a record. */
import { expect, test } from "vitest";

import type { Client } from "../../../../src/index.ts";
import { all } from "../queues/cluster.ts";
import { endsOf, range, simulated, textsOf, withHttp } from "./fixture.ts";

async function ordersIn(source: Pick<Client, "consume" | "produceBatch">, count: number) {
  await source.produceBatch(range(count));
  return all(source.consume({ cursor: "pipe" }));
}

async function overGrpc() {
  const scene = await simulated({
    options: { maxRecordBytes: 1024, diskFreeBytesMin: 64 * 1024 * 1024 },
  });
  await scene.client.createLog("results");
  return { ...scene, source: scene.client, log: scene.client.log("results") };
}

const http = withHttp();
const moved = "cursor-moved not_applied";

test("a pipeline moves 10 000 records a second with commits of 8 ms", async () => {
  const { cluster, source, log, commitsOf } = await overGrpc();
  await source.produceBatch(range(1000));
  const startMs = cluster.nowMs;
  const calls: Promise<{ offset: number }>[] = [];
  const commits = await commitsOf(async () => {
    for await (const after of source.consume({ cursor: "pipe" })) {
      calls.push(log.produce(after.text(), { after }));
    }
  });
  expect(commits).toBeLessThanOrEqual(4);
  expect(cluster.nowMs - startMs).toBeLessThan(100);
  expect((await Promise.all(calls)).map(({ offset }) => String(offset))).toEqual(range(1000));
  expect(await source.cursor("pipe")).toMatchObject({ offset: 1000 });
});

test("HTTP: batches with keys share a request, and a lost answer adds nothing", async () => {
  const { source, log, posts, troubles } = await http();
  troubles.push("lost answer");
  const calls = (await ordersIn(source, 100)).map(async (after) =>
    log.produceBatch([{ key: after.text(), value: "a" }, new Uint8Array([98])], { after }),
  );
  expect((await Promise.all(calls)).map(({ offset }) => String(offset / 2))).toEqual(range(100));
  expect(posts).toHaveLength(2);
  expect((await textsOf(log)).join("")).toBe("ab".repeat(100));
  expect(await source.cursor("pipe")).toMatchObject({ offset: 100 });
});

test.each([
  ["gRPC", "record-too-large", overGrpc, { headers: { long: "x".repeat(9000) } }],
  ["gRPC", "invalid-request", overGrpc, { timeoutMs: -1 }],
  ["HTTP", "invalid-request", http, { key: "x".repeat(70_000) }],
  ["HTTP", "unavailable", http, { signal: AbortSignal.abort() }],
])("%s: the cursor stops at a call that fails with %s", async (_, code, start, wrong) => {
  const { source, log } = await start();
  const orders = await ordersIn(source, 5);
  const calls = orders.map(async (after, nth) =>
    log.produce(after.text(), { after, ...(nth === 2 && wrong) }),
  );
  expect(await endsOf(calls)).toEqual(["ok", "ok", `${code} not_applied`, moved, moved]);
  expect(await source.cursor("pipe")).toMatchObject({ offset: 2 });
  await Promise.all(orders.slice(2).map(async (after) => log.produce(after.text(), { after })));
  expect(await textsOf(log)).toEqual(range(5));
});

test.each(["gRPC", "HTTP"])(
  "%s: a call that ends between two tries isn't skipped",
  async (kind) => {
    const scene = await (kind === "gRPC" ? overGrpc() : http());
    const { source, log } = scene;
    const orders = await ordersIn(source, 3);
    if ("cluster" in scene) {
      for (const node of scene.cluster.nodes) node.fillDisk({ leaveBytes: 1024 * 1024 });
      await scene.cluster.advance(10_000);
    } else scene.troubles.push(...Array<"no leader">(100).fill("no leader"));
    const calls = orders.map(async (after, nth) =>
      log.produce(after.text(), { after, timeoutMs: nth === 1 ? 60 : 60_000 }),
    );
    await expect(calls[1]).rejects.toBeDefined();
    if ("cluster" in scene) for (const node of scene.cluster.nodes) node.healDisk();
    else scene.troubles.length = 0;
    expect(await endsOf(calls)).toEqual(["ok", expect.any(String), moved]);
    expect(await textsOf(log)).toEqual(["0"]);
    expect(await source.cursor("pipe")).toMatchObject({ offset: 1 });
  },
);
