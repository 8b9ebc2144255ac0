/** When a node lets each part of its work with the bucket run, and what it tells its callers. */
import { expect, test, vi } from "vitest";

import { present } from "../../../../../src/common/assert.ts";
import { NodeBucket } from "../../../../../src/service/bucket/node-bucket.ts";
import type { NodeBucketParts } from "../../../../../src/service/bucket/node-bucket.ts";
import { withMark } from "../../../../../src/storage/bucket/writers.ts";
import {
  entriesName,
  evictedAt,
  limits,
  localAt,
  nameAt,
  newBase,
  nowMs,
  oldBase,
  plainBytes,
  startTerm,
  writerIds,
} from "./term-fixture.ts";
import type { Given } from "./term-fixture.ts";

const address = "s3://simulated/proglog";
const keepMs = 1e9;
const range = { position: 0, bytes: 1 };

/** Node a leads the voter b and the learner l. Its tasks take a step only when told to. */
async function start(given: Given = {}) {
  const term = await startTerm({
    objects: [entriesName(21, 80)],
    ...given,
    state: { address, ...given.state },
  });
  const steps = new Map<string, () => Promise<unknown>>();
  const membersOf = (ids: string) => [...ids].map((id) => ({ id, name: id, rpcAddr: id }));
  const confirm = vi.fn(async () => undefined);
  Object.assign(term.replica, {
    confirm,
    status: () => ({
      id: "a",
      configuration: { voters: membersOf("ab"), learners: membersOf("l") },
    }),
    addresses: { current: (member: object) => member },
    whileLeading: (lead: (number: number, signal: AbortSignal) => void) =>
      lead(3, term.ending.signal),
    background: {
      task: ({ name }: { name: string }) => ({
        errorOf: () => undefined,
        periodic: (_: object, step: () => Promise<unknown>) => steps.set(name, step),
      }),
    },
  });
  const report = { id: "b", keepMs };
  const peers = { call: async () => report };
  const node = new NodeBucket({
    ...term.parts,
    bucket: term.bucket,
    peers,
    keepMs,
    cacheBytes: 1024,
    bytesPerSecond: 1e9,
  } as unknown as NodeBucketParts);
  node.attach(term.parts.replica);
  node.start();
  const run = async (name: string) => term.wait(present(steps.get(name), "the task runs")());
  return {
    ...term,
    node,
    report,
    confirm,
    round: async () => run("uploading and deleting objects"),
    ask: async () => run("asking the members about the bucket"),
  };
}

test.each<Given>([
  { state: { address: "s3://other" } },
  { objects: [entriesName(21, 30, 2)] },
  { state: { isForked: true }, objects: [entriesName(21, 30, 2)] },
])("a leader changes nothing in a bucket that isn't its own: %j", async (given) => {
  const { node, round, store } = await start({
    ...given,
    retired: [{ name: nameAt(0), index: 1, atMs: 0 }],
  });
  await round();
  await round();
  await expect(node.withObject(localAt(0), plainBytes, async () => true)).rejects.toThrow(
    "can't use",
  );
  await expect(node.task({ action: "expire", index: 0 })).rejects.toThrow();
  node.stop();
  await node.flush();
  expect(store.counts).toMatchObject({ put: 0, remove: 0 });
});

test("nothing expires before the voters were asked", async () => {
  const { round, ask, state } = await start({ notes: { keepMs: 0 } });
  await round();
  await ask();
  await round();
  expect(state().bases).toEqual([oldBase, newBase]);
});

test("an operator's expiry needs each voter's own answer, and ends after a sweep", async () => {
  const { node, round, report, store } = await start();
  await round();
  report.id = "x";
  await expect(node.task({ action: "expire", index: 0 })).rejects.toThrow("b is down");
  report.id = "b";
  const { index, isDone } = await node.task({ action: "expire", index: 0 });
  expect(isDone).toBe(false);
  store.faults.set("*", "refused");
  await expect(round()).rejects.toThrow("refuses");
  expect((await node.task({ action: "expire", index })).isDone).toBe(false);
  store.faults.clear();
  await round();
  expect((await node.task({ action: "expire", index })).isDone).toBe(true);
});

test("an operator's base is done once it's written, beyond every foreign entry", async () => {
  const { node, round, store, state, plant, clock } = await start();
  await round();
  const { index } = await node.task({ action: "base", index: 0 });
  store.faults.set("*", "full");
  await expect(round()).rejects.toThrow("full");
  expect((await node.task({ action: "base", index })).isDone).toBe(false);
  store.faults.clear();
  await round();
  expect((await node.task({ action: "base", index })).isDone).toBe(true);
  const last = state().bases.at(-1)?.index ?? 0;
  plant(entriesName(last, last));
  store.faults.set("*", "full");
  clock.advance(limits.sweepMs);
  await expect(round()).rejects.toThrow("full");
  await expect(node.task({ action: "base", index })).rejects.toThrow("won't help");
});

test.each([
  [limits.baseMs - 1, false],
  [limits.baseMs, true],
  [-limits.baseMs, true],
])("a base that is %i ms old gets a successor: %s", async (ageMs, isDue) => {
  const { round, types } = await start({ state: { bases: [{ ...oldBase, atMs: nowMs - ageMs }] } });
  await round();
  expect(types().includes("based")).toBe(isDue);
});

test.each([
  [{ gapIndex: 20 }, false, undefined],
  [{ gapIndex: 60 }, false, newBase.atMs],
  [{ gapIndex: 61 }, true, undefined],
  [{ replacedIndex: 61 }, true, undefined],
])("a backup with %j is called broken, at a stop too: %s", async (notes, isBroken, gapBeforeMs) => {
  const { node } = await start({ notes });
  expect(node.facts().checks).toMatchObject({ isBroken, gapBeforeMs });
  node.stop();
  expect(await node.flush()).toEqual(
    isBroken ? expect.stringContaining("lacks a base") : undefined,
  );
});

test.each(["level", "lagging", "past the segment", "at another bucket"])(
  "a node that is %s calls an object missing only if it can be sure",
  async (how) => {
    const { node, confirm, store, ending } = await start({
      segments: how === "past the segment" ? [] : [evictedAt(0)],
      state: how === "at another bucket" ? { address: "s3://other" } : {},
    });
    store.lose(`c/${nameAt(0)}`);
    if (how === "lagging") confirm.mockRejectedValue(new Error("no leader"));
    await expect(node.readObject(nameAt(0), range, ending.signal)).rejects.toMatchObject(
      how === "level" ? { fault: "not-found" } : { code: "unavailable" },
    );
    store.faults.set("*", "refused");
    await expect(node.readObject(nameAt(0), range, ending.signal)).rejects.toThrow("refuses");
  },
);

test.each(["c/segments", "c/journal", "b/segments"])(
  "only the same writer in %s shows an object's store",
  async (folder) => {
    const { node, store, ending } = await start({
      objects: [nameAt(1, { writer: writerIds.first })],
      state: { sources: ["b"] },
    });
    expect(await node.isStoreOf(nameAt(0), ending.signal)).toBe(false);
    store.plant(withMark(`${folder}/a`, { writer: writerIds.second, index: 1 }), plainBytes);
    expect(await node.isStoreOf(nameAt(0), ending.signal)).toBe(true);
  },
);

test.each(["put", "get", "list", "remove"])(
  "a probe finds that the right to %s is missing",
  async (right) => {
    const {
      parts: { access, signal },
      store,
    } = await startTerm();
    store.onRequest = ({ operation }) => (operation === right ? "refused" : "ok");
    const [{ status }] = await Promise.allSettled([access.probe(signal)]);
    expect(status).toBe(right === "remove" ? "fulfilled" : "rejected");
    expect(access).toMatchObject({
      failure: { fault: "refused" },
      hasWritten: right !== "put",
      refusesOnlyDeletions: right === "remove",
    });
  },
);

test("an operator's task fails if it can't have its effect", async () => {
  const { node, round } = await start({
    notes: { keepMs: 0 },
    objects: [nameAt(0, { writer: writerIds.copy })],
  });
  await round();
  await expect(node.task({ action: "base", index: 0 })).rejects.toThrow("keeps no backup");
  const { index } = await node.task({ action: "expire", index: 0 });
  await round();
  await expect(node.task({ action: "expire", index })).rejects.toThrow("Nothing was deleted");
});

test("a leader whose state is disputed writes no base", async () => {
  const { node, round, replica, state } = await start();
  await round();
  const { bases } = state();
  await node.task({ action: "base", index: 0 });
  replica.outvotedMembers.checkSource = async () => Promise.reject(new Error("it differs"));
  await expect(round()).rejects.toThrow("it differs");
  expect(state().bases).toEqual(bases);
});
