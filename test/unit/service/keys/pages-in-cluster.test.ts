/** Pages of keys and of a history in simulated clusters: erased, trimmed, evicted, damaged records. */
import { describe, expect, test } from "vitest";

import type { RecordPage } from "../../../../src/common/api/keys/pages.ts";
import { present } from "../../../../src/common/assert.ts";
import type { ReplicatedLog } from "../../../../src/service/records/replicated-log.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import type { TestNode } from "../../../../src/testing/index.ts";
import { startCold } from "../bucket/cold-world.ts";
import { coreOf, diskOf, start } from "../cleaning/world.ts";

type World = Pick<Awaited<ReturnType<typeof start>>, "cluster" | "id" | "run">;

function logOf({ cluster, id }: World, node: TestNode | undefined = cluster.leader()) {
  return coreOf(node).logs.records(id) as ReplicatedLog;
}

/** A page as `offset:key`, followed by its `next`. */
async function shown(world: World, page: Promise<RecordPage<string | number>>) {
  const { records, next } = await world.run(page);
  return [...records.map(({ offset, key }) => `${offset}:${key}`), next];
}

test("every node lists what was acknowledged, without the keys that a table has deleted", async () => {
  const world = await start({ keys: true });
  const json = (key: string, text: string) => ({ key, value: Buffer.from(text), json: true });
  await world.add("a=1", "b=1", "c=1", "no key", "d=null", json("e", "0"));
  for (const [nth, node] of world.cluster.nodes.entries()) {
    const { offset } = await world.add(`a=${nth}`, "b=", json("c", " null\n"));
    const log = logOf(world, node);
    expect(await shown(world, log.listKeys({}))).toEqual([`${offset}:a`, "4:d", "5:e", null]);
    expect(await shown(world, log.history({ key: "a", limit: 1 }))).toEqual([
      `${offset}:a`,
      offset,
    ]);
  }
});

test("a log without an index, and a deleted log, have no pages", async () => {
  const world = await start({});
  const log = logOf(world);
  const codes = async () =>
    Promise.all(
      [log.listKeys({}), log.history({ key: "a" })].map(async (page) =>
        page.catch((error: unknown) => (error as { code: string }).code),
      ),
    );
  expect(await world.run(codes())).toEqual(["keys-not-kept", "keys-not-kept"]);
  await world.call("deleteLog", { log: "users" });
  expect(await world.run(codes())).toEqual(["unknown-log", "unknown-log"]);
});

test("no page has an erased record, before or after its removal", async () => {
  const world = await start({ keys: true });
  await world.add("ann=1", "bob=1", "ann=2");
  await world.erase("ann");
  const expectErased = async (): Promise<void> => {
    const log = logOf(world);
    const pages = [
      log.listKeys({}),
      log.history({ key: "ann" }),
      log.history({ key: "ann", before: 3 }),
    ];
    expect(await world.run(Promise.all(pages))).toMatchObject([
      { records: [{ key: "bob" }] },
      { records: [], next: null },
      { records: [], next: null },
    ]);
  };
  const [erasure] = world.core().replica.state.cleaning.erasuresOf(world.id).values();
  expect(erasure).not.toHaveProperty("removed");
  await expectErased();
  await world.untilErased("values-removed");
  await expectErased();
});

test("trimmed records count as if they had never been written", async () => {
  const world = await start({ keys: true });
  await world.add("a=1", "b=1", "b=2", "c=1");
  await world.call("trimPartition", { logId: world.id, offset: 2 });
  expect(await shown(world, logOf(world).listKeys({}))).toEqual(["2:b", "3:c", null]);
  expect(await shown(world, logOf(world).history({ key: "b" }))).toEqual(["2:b", null]);
});

describe("with evicted records", () => {
  async function startEvicted() {
    const world = await startCold({ keys: true });
    for (const key of "abcabcdddddddd") await world.fill(1, key);
    await world.restart();
    expect(world.evicted().length).toBeGreaterThan(1);
    return world;
  }

  test("pages read them from the bucket, and say so first", async () => {
    const world = await startEvicted();
    let coldCount = 0;
    const beforeCold = async (): Promise<void> => void (coldCount += 1);
    const keys = logOf(world).listKeys({}, { beforeCold });
    expect(await shown(world, keys)).toEqual(["3:a", "4:b", "5:c", "13:d", null]);
    expect(coldCount).toBeGreaterThan(0);
    expect(await shown(world, logOf(world).history({ key: "b" }))).toEqual(["4:b", "1:b", null]);
  });

  test("a bucket that hangs fails only the pages that need it", async () => {
    const world = await startEvicted();
    await world.cluster.advance(3000);
    world.hang();
    const log = logOf(world);
    expect(await shown(world, log.listKeys({ keyPrefix: "d" }))).toEqual(["13:d", null]);
    await expect(world.run(log.listKeys({}))).rejects.toMatchObject({ retryable: true });
  });
});

describe("with a damaged record", () => {
  /** Three records fill a segment. The one at offset 1 is damaged. */
  async function startDamaged(...lost: string[]) {
    const options = { bucket: undefined, repair: "tolerate" } as const;
    const world = await startCold({ keys: true, localBytes: 0 }, { options });
    for (const key of "abcadadddd") await world.fill(1, key);
    await world.cluster.advance(8000);
    await world.run(world.core().replica.checkpoint(true));
    await world.run(present(world.core().replica.keys.find(world.id), "it's open").write());
    const ref = present(world.segments()[0], "the log has records");
    const disk = diskOf(present(world.cluster.nodes[0], "there is a node"));
    disk.corrupt(segmentPath(ref), Math.floor(ref.bytes / 2), 1);
    await world.restart(...lost);
    return world;
  }
  const damaged = { code: "data-damaged" };

  test("only the pages that have it fail", async () => {
    const world = await startDamaged();
    const log = logOf(world);
    await expect(world.run(log.listKeys({}))).rejects.toMatchObject(damaged);
    await expect(world.run(log.history({ key: "b" }))).rejects.toMatchObject(damaged);
    expect(await shown(world, log.listKeys({ limit: 1 }))).toEqual(["5:a", "a"]);
    expect(await shown(world, log.listKeys({ after: "c" }))).toEqual(["9:d", null]);
  });

  test("that the index can't pass, no keys are listed, but recent history is", async () => {
    const world = await startDamaged("keys");
    await world.cluster.advance(3000);
    const log = logOf(world);
    await expect(world.run(log.listKeys({ after: "c" }))).rejects.toMatchObject(damaged);
    expect(await shown(world, log.history({ key: "a", limit: 2 }))).toEqual(["5:a", "3:a", 3]);
    await expect(world.run(log.history({ key: "a", before: 3 }))).rejects.toMatchObject(damaged);
  });
});
