/** The space that compaction and erasure take, and what happens on a disk that lacks it. */
import { expect, test } from "vitest";

import { bytesIn } from "../../../../src/storage/commit-log/segment.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import type { TestNode } from "../../../../src/testing/index.ts";
import { insidesOf } from "../../../../src/testing/insides.ts";
import { coreOf, diskOf, start } from "./world.ts";

const segmentBytes = 64 * 1024;

/** A log of 20 segments. By default, each has the keys k0 to k59. */
async function filled({ nodes = 3, compress = false, keyOf = (at: number) => `k${at % 60}` } = {}) {
  const given = { nodes };
  insidesOf.set(given, () => (parts) => ({
    ...parts,
    options: { ...parts.options, segmentBytes, compress, diskFreeBytesMin: 8192 },
  }));
  const world = await start({ keys: true }, {}, async () => TestCluster.start(given));
  for (let from = 0; from < 1200; from += 60) {
    await world.add(
      ...Array.from({ length: 60 }, (_, at) => `${keyOf(from + at)}=${"x".repeat(1000)}`),
    );
  }
  await world.cluster.advance(6000);
  for (const node of world.cluster.nodes) await world.run(coreOf(node).replica.checkpoint(true));
  const isLevel = (node: TestNode): boolean =>
    node.status().appliedIndex === world.core().replica.appliedIndex;
  const remove = async (key: string): Promise<void> => {
    const { offset } = await world.erase(key);
    await world.cluster.until(
      () =>
        world.core().replica.state.cleaning.erasuresOf(world.id).get(offset)?.removed !== undefined,
      { timeoutMs: 600_000 },
    );
  };
  return { ...world, isLevel, remove, node: world.cluster.node(`n${nodes}`) };
}

/** Leaves room for this many segments. @returns A function that says if the disk has been full. */
function leaveRoom(node: TestNode, segments: number): () => boolean {
  node.fillDisk({ leaveBytes: segments * segmentBytes });
  let wasFull = false;
  diskOf(node).onCall = () => {
    wasFull ||= node.life?.core.replica.logs.isFull === true;
    return "ok";
  };
  return () => wasFull;
}

test.each([2, 4])(
  "a follower with room for %d segments applies the erasures that it missed",
  async (segments) => {
    const { cluster, node, remove, isLevel } = await filled();
    cluster.partition([node]);
    for (const key of ["k1", "k2", "k3"]) await remove(key);
    const wasFull = leaveRoom(node, segments);
    cluster.heal();
    await cluster.until(() => isLevel(node));
    expect([wasFull(), coreOf(node).replica.snapshotCount]).toEqual([false, 0]);
  },
);

test.each(["snapshot", "backup"] as const)(
  "a %s gives way if its sender's disk gets full",
  async (holder) => {
    const { cluster, node, remove, isLevel, read } = await filled();
    const wasFull = leaveRoom(node, 6);
    coreOf(node).replica.logs.removal.hold(holder);
    await remove("k1");
    await cluster.until(() => isLevel(node) && !coreOf(node).replica.logs.hasTrimmed);
    expect([wasFull(), (await read(node)).length]).toEqual([true, 1181]);
  },
);

test("an erasure ends although backups overlap without a pause", async () => {
  const { cluster, core, remove, erasures } = await filled({ nodes: 1 });
  const { removal } = core().replica.logs;
  let release = removal.hold("backup");
  await remove("k1");
  for (let count = 0; count < 4; count += 1) {
    await erasures();
    const next = removal.hold("backup");
    release();
    release = next;
    await cluster.advance(2000);
  }
  expect(await erasures()).toMatchObject([{ state: "values-removed" }]);
});

test("an erasure keeps compressed segments compressed", async () => {
  const { node, remove, read } = await filled({ nodes: 1, compress: true });
  const wasFull = leaveRoom(node, 3);
  const { logs } = coreOf(node).replica;
  // Compression in the background can't help.
  logs.at(1).replaceSegment = async () => new Promise(() => undefined);
  await remove("k1");
  expect([wasFull(), (await read()).length]).toEqual([false, 1181]);
});

test("a member that restarts during an erasure needs no snapshot", async () => {
  const { cluster, node, remove, erasures, untilErased } = await filled();
  await node.stop();
  await remove("k1");
  await erasures();
  await cluster.advance(20_000);
  expect((await erasures())[0]?.waitsFor.join()).toContain("member n3: it is down");
  await node.restart();
  await untilErased("values-removed");
  expect(coreOf(node).replica.snapshotCount).toBe(0);
});

test("a member says that its snapshot can't fit, and doesn't fill its disk", async () => {
  const { cluster, core, run, node, remove, erasures, isLevel } = await filled();
  cluster.partition([node]);
  await remove("k1");
  await cluster.advance(61_000);
  await erasures();
  await cluster.advance(3000);
  leaveRoom(node, 10);
  cluster.heal();
  await cluster.advance(8000);
  const { findings, ifStopped } = await run(core().cluster.explain());
  expect(findings).toMatchObject([{ code: "member-stuck", member: { name: "n3" } }]);
  expect(findings[0]?.detail).toContain("a snapshot of 2 MiB");
  expect(ifStopped.map(({ writes }) => writes).sort()).toEqual(["go-on", "stop", "stop"]);
  expect(coreOf(node).cluster.readiness().ready).toBe(false);
  const { id } = coreOf(cluster.node("n2")).replica.status();
  const removing = core().replica.changeConfiguration({ type: "remove", id });
  await expect(run(removing)).rejects.toMatchObject({ code: "unsafe-change" });
  expect(await run(diskOf(node).freeBytes())).toBeGreaterThan(8 * segmentBytes);
  leaveRoom(node, 100);
  await cluster.until(() => isLevel(node));
});

test("a follower without room for a rewrite isn't ready, and isn't said to catch up", async () => {
  const { cluster, core, run, node, remove } = await filled();
  leaveRoom(node, 0.5);
  await remove("k1");
  await cluster.advance(8000);
  const { findings } = await run(core().cluster.explain());
  expect(findings.map(({ code }) => code)).toEqual(["member-stuck", "member-unfit", "disk-low"]);
  expect(coreOf(node).cluster.readiness().checks.at(-1)).toMatchObject({
    ok: false,
    detail: "its disk is full",
  });
});

test("compaction frees outdated segments first if the oldest one has no room", async () => {
  const keyOf = (at: number): string => `k${at < 60 ? at : at % 3}`;
  const { node, set, call, read } = await filled({ nodes: 1, keyOf });
  leaveRoom(node, 0.7);
  await set({ compact: true });
  const { isDone } = await call("compactLog", { log: "users", waitMs: 30_000 });
  expect(isDone).toBe(true);
  expect(await read()).toHaveLength(60);
});

test.each(["from the start", "in the end"])(
  "a member says so if it lacks room for a snapshot's checkpoint %s",
  async (when) => {
    const { cluster, core, node, id, remove, erasures, isLevel } = await filled();
    cluster.partition([node]);
    await remove("k1");
    await cluster.advance(61_000);
    await erasures();
    await cluster.advance(3000);
    const bytes = bytesIn(core().replica.logs.stateOf(id).segments);
    if (when === "from the start") node.fillDisk({ leaveBytes: bytes + 100 });
    else {
      diskOf(node).onCall = ({ operation, path }) =>
        operation === "write" && path.includes("checkpoint") ? "full" : "ok";
    }
    cluster.heal();
    await cluster.advance(8000);
    expect(coreOf(node).catchUp.obstacle).toContain("needs a snapshot");
    expect(diskOf(node).roomBytes()).toBeGreaterThan(bytes / 2);
    leaveRoom(node, 21);
    await cluster.until(() => isLevel(node));
  },
);
