/** Trims on request in a simulated cluster: their order, and the space that they free. */
import { describe, expect, test, vi } from "vitest";

import type { TestNode } from "../../../../src/testing/index.ts";
import { coreOf, diskOf, start } from "./world.ts";

type World = Awaited<ReturnType<typeof start>>;
const log = "users";

test("a late or repeated trim spares the records that follow its ticket", async () => {
  const world = await start({});
  const take = async (): Promise<string> => (await world.call("takeTicket", { log })).ticket;
  await world.add("a", "b");
  const [first, second, third] = [await take(), await take(), await take()];
  await world.add("c", "d");
  await expect(world.call("trimLog", { log, before: 3, ticket: first })).rejects.toMatchObject({
    code: "offset-out-of-range",
  });
  await world.cluster.advance(1000);
  const now = new Date(world.core().replica.nowMs()).toISOString();
  const answer = { startOffset: 2, trimmed: 2, skipped: 0 };
  expect(await world.call("trimLog", { log, before: now, ticket: second })).toEqual(answer);
  for (const ticket of [third, third])
    expect(await world.call("trimLog", { log, before: "latest", ticket })).toMatchObject({
      startOffset: 2,
    });
  expect(await world.read()).toEqual(["2:c", "3:d"]);
});

test("refuses the ticket of another log, even of an earlier one with the same name", async () => {
  const world = await start({}, { nodes: 1 });
  const tickets = [await world.call("takeTicket", {}), await world.call("takeTicket", { log })];
  await world.call("deleteLog", { log });
  await world.call("putLog", { log, settings: {} });
  for (const { ticket } of tickets)
    await expect(world.call("trimLog", { log, before: "latest", ticket })).rejects.toThrow(
      "wasn't taken for this log",
    );
});

test("a rewind that lands just before the trim's entry keeps all records", async () => {
  const world = await start({});
  await world.add("a", "b", "c");
  await world.call("putQueue", { log, name: "q", settings: {}, from: "latest" });
  const { replica } = world.core();
  const queue = replica.state.queues.find(world.id, "q")?.queue ?? 0;
  const trim = replica.trim.bind(replica);
  replica.trim = async (...args) => {
    await replica.change("queues", { type: "rewind", queue, from: 1 });
    return trim(...args);
  };
  await expect(world.call("trimLog", { log, before: 3 })).rejects.toThrow(
    'the queue "q" has an unfinished job at offset 1',
  );
  expect(await world.read()).toHaveLength(3);
});

/** The size of a log's segments on a node's disk. */
async function bytesOn(world: World, node: TestNode): Promise<number> {
  const paths = (await world.filesOf(node)).filter((path) => path.endsWith(".log"));
  return paths.reduce((sum, path) => sum + (diskOf(node).snapshotBytes(path)?.length ?? 0), 0);
}

/** Fills half of a segment with 100 large records, and adds 1000 small ones. */
async function fill(world: World): Promise<number> {
  const { segmentBytes } = world.core().replica.state;
  for (let at = 0; at < 100; at += 1) await world.add(`k${at}=${"x".repeat(segmentBytes / 200)}`);
  await world.add(...Array.from({ length: 1000 }, () => "y"));
  return segmentBytes / 2;
}

describe.each([log, "default"])("the active segment of the log %s", (name) => {
  test.each([100, "latest"])("is freed in an idle cluster by a trim to %s", async (before) => {
    const world = await start({ keys: true }, { log: name });
    const bytes = await fill(world);
    await world.call("trimLog", { log: name, before });
    await world.cluster.advance(3000);
    for (const node of world.cluster.nodes)
      expect(await bytesOn(world, node)).toBeLessThan(before === 100 ? bytes / 10 : 1);
    for (const node of world.cluster.nodes) node.crash({ loseUnsynced: true });
    for (const node of world.cluster.nodes) await node.restart();
    await world.cluster.settle();
    await world.add("z");
    const records = await world.read();
    expect([records.length, records.at(-1)]).toEqual([before === 100 ? 1001 : 1, "1100:z"]);
  });
});

test("the next leader frees the space if the first one crashes after the trim", async () => {
  const world = await start({});
  const bytes = await fill(world);
  const old = world.cluster.leader();
  const trimming = coreOf(old).cleaning.trim({ log, before: 100 }, Infinity);
  await world.run(trimming.then(() => old?.crash()));
  await world.cluster.advance(10_000);
  await world.cluster.settle();
  const next = world.cluster.leader();
  expect(next && (await bytesOn(world, next))).toBeLessThan(bytes / 10);
});

test("is refused until every member knows format 13, but Kafka's trim works", async () => {
  const world = await start({});
  await world.add("a", "b");
  const { replica } = world.core();
  const ensure = vi.spyOn(replica.formats, "ensure").mockRejectedValue(new Error("too old"));
  const trim = vi.spyOn(replica, "trim");
  vi.spyOn(replica.state, "format", "get").mockReturnValue(12);
  await expect(world.call("trimLog", { log, before: 1, force: true })).rejects.toThrow("too old");
  expect(await world.call("trimPartition", { logId: world.id, offset: 1 })).toBe(1);
  expect([ensure.mock.calls, trim.mock.calls]).toEqual([[[13]], [[[[world.id, 1]], undefined]]]);
});

test("a small trim copies nothing", async () => {
  const world = await start({}, { nodes: 1 });
  await fill(world);
  await world.call("trimLog", { log, before: 30 });
  await world.cluster.advance(3000);
  expect(world.core().replica.logs.stateOf(world.id).segments).toHaveLength(1);
});

test("an erasure whose tombstone is trimmed still leaves no copy", async () => {
  const world = await start({ keys: true, tombstoneMs: 0 });
  await fill(world);
  await world.add("ada-lovelace=secret");
  const { cleaning } = world.core();
  const erasing = cleaning.erase({ log, key: "ada-lovelace" });
  await world.run(erasing.then(async () => cleaning.trim({ log, before: "latest" }, Infinity)));
  await world.untilErased();
  expect(await world.filesWith("ada-lovelace")).toEqual([]);
});
