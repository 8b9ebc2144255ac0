/** Reads, indexes by key, appends and queues on evicted segments. */
import { randomBytes } from "node:crypto";

import { describe, expect, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import type { ListRequest } from "../../../../src/service/api.ts";
import { recordOf } from "../cleaning/world.ts";
import { startCold } from "./cold-world.ts";
import type { ColdWorld } from "./cold-world.ts";

const withKey = (world: ColdWorld, key: string): string[] =>
  world.expected.filter((line) => line.includes(`:${key}=`));

async function fillKeys(world: ColdWorld): Promise<void> {
  for (let round = 0; round < 8; round += 1) for (const key of "abcd") await world.fill(1, key);
}

async function offsetsOf(world: ColdWorld, key: string, log = world.id) {
  const index = present(world.core().replica.keys.find(log), "the index is open");
  return (await world.run(index.find({ key }, 0))).offsets;
}

/** Asking for an erasure makes the leader start it. */
async function untilWiped(world: ColdWorld, log: string): Promise<void> {
  const count = () => new Set(world.logged("disk-wiped").map(({ node }) => node)).size;
  for (let tries = 0; tries < 60 && count() < world.cluster.nodes.length; tries += 1) {
    await world.call("listErasures", { log });
    await world.cluster.advance(1000);
  }
  expect(count()).toBe(world.cluster.nodes.length);
}

async function list(world: ColdWorld, request: Partial<ListRequest>) {
  const all = { from: { kind: "earliest" }, limit: 1, bytesMax: 1 } as const;
  return world
    .core()
    .logs.records(world.id)
    .list({ ...all, ...request });
}

test("a cursor's move to a time ends with its call, if it waits for the bucket", async () => {
  const world = await startCold();
  await world.fill(20, "x");
  await world.restart();
  const log = world.cluster.client().log("users");
  const limits = { reset: true, timeoutMs: 2000 };
  const resume = world.hang();
  await expect(log.setCursor("c", new Date(0), limits)).rejects.toThrow("didn't answer");
  expect(await log.setCursor("c", 16, limits)).toMatchObject({ offset: 16 });
  resume();
  await world.cluster.advance(60_000);
  expect(await log.cursor("c")).toMatchObject({ offset: 16 });
});

describe("an index by key", () => {
  const ofB = [1, 5, 9, 13, 17, 21, 25, 29];

  test("is built from notes, and opened again without any request", async () => {
    const world = await startCold({ keys: true }, { limits: { replica: { recentKeysMax: 25 } } });
    await fillKeys(world);
    await world.restart("keys");
    await world.cluster.advance(3000);
    expect(await offsetsOf(world, "b")).toEqual(ofB);
    expect(world.gets()).toEqual(world.evicted().map(() => "keys"));
    await world.restart();
    await world.cluster.advance(3000);
    expect([await offsetsOf(world, "b"), world.gets()]).toEqual([ofB, []]);
    expect(await world.read(undefined, { match: { key: "b" } })).toEqual(withKey(world, "b"));
  });

  test("answers a key's read at once if it needs the bucket, and a consumer continues", async () => {
    const world = await startCold({ keys: true });
    await fillKeys(world);
    await world.restart();
    const log = world.cluster.client().log("users");
    const resume = world.hang();
    const answer = await world.call("readKey", { key: "b", log: world.id });
    expect([answer, world.gets()]).toEqual([{ batches: [], isWhole: false }, []]);
    resume();
    const { records } = await log.stream("b").read();
    expect(records.map(({ offset }) => offset)).toEqual(ofB);
  });

  test("reads an object once if its notes are missing or damaged", async () => {
    const world = await startCold();
    await world.fill(7, "x");
    await world.cluster.advance(2000);
    await world.set({ keys: true });
    await fillKeys(world);
    await world.cluster.advance(5000);
    const { name, storeBytes, indexBytes } = present(world.evicted()[3], "it's evicted").stored;
    world.store.flip(world.keyOf(name), storeBytes + indexBytes + 20);
    await world.restart("keys");
    await world.cluster.advance(3000);
    expect(await offsetsOf(world, "x")).toEqual([0, 1, 2, 3, 4, 5, 6]);
    expect(await offsetsOf(world, "b")).toEqual(ofB.map((offset) => offset + 7));
    expect(world.gets().filter((part) => part === "values")).toHaveLength(3);
    expect(world.logged("key-index-fault")).toHaveLength(1);
  });

  test("drops an erased key on a follower that downloads no values", async () => {
    const world = await startCold(
      { keys: true },
      { nodes: 3, limits: { replica: { recentKeysMax: 5 } } },
    );
    await fillKeys(world);
    await world.fill(1, "secret");
    await fillKeys(world);
    await world.cluster.advance(5000);
    const leader = world.cluster.leader()?.name;
    world.store.requests.length = 0;
    await world.erase("secret");
    await untilWiped(world, "users");
    const others = world.store.requests.filter(({ caller }) => caller !== leader);
    world.store.requests.splice(0, Infinity, ...others);
    expect(world.gets()).toEqual(["keys", "keys"]);
    expect((await world.filesWith("secret")).filter((path) => path.includes("keys/"))).toEqual([]);
    expect(await world.read(undefined, { match: { key: "b" } })).toEqual(withKey(world, "b"));
  });

  test("that waits for the bucket holds up no other index, and no wipe", async () => {
    const world = await startCold({ keys: true });
    await fillKeys(world);
    const { id } = (await world.call("putLog", { log: "other", settings: { keys: true } })).log;
    const records = encodeRecords(Array.from({ length: 100 }, (_, at) => recordOf(`k${at}=v`)));
    await world.run(world.core().logs.records(id).produce({ records }));
    await world.cluster.advance(5000);
    const heal = world.hang();
    await world.restart("keys");
    await world.cluster.advance(1500);
    expect(await offsetsOf(world, "k7", id)).toEqual([7]);
    await world.call("erase", { log: "other", key: "k7" });
    await untilWiped(world, "other");
    heal();
    await world.cluster.advance(20_000);
    expect(await offsetsOf(world, "b")).toEqual(ofB);
  });
});

test.each([false, true])(
  "a search by time needs five GETs at most (compress %s)",
  async (compress) => {
    const options = { compress, segmentBytes: 4 * 2 ** 20 };
    const world = await startCold({}, { options });
    const times: number[] = [];
    for (let at = 0; at < 100; at += 1) {
      times.push((await world.add({ value: randomBytes(100_000) })).timestampMs);
      await world.cluster.advance(10);
    }
    await world.restart();
    expect(world.evicted()).toHaveLength(2);
    for (const offset of [0, 10, 11, 21, 40, 41, 62, 90]) {
      for (const ref of world.evicted()) world.core().bucket.reads?.forget(ref);
      world.store.requests.length = 0;
      const from = { kind: "timestamp", timestampMs: times[offset] ?? 0 } as const;
      expect((await world.run(list(world, { from }))).records).toMatchObject([{ offset }]);
      expect(world.gets().length).toBeLessThanOrEqual(offset < 82 ? 5 : 0);
    }
  },
);

test("with a hanging bucket, only evicted records are unavailable, and nothing is damaged", async () => {
  const world = await startCold({ keys: true });
  const log = () => world.core().logs.records(world.id);
  const first = { records: encodeRecords([recordOf("a=1")]), producer: { id: "p", sequence: 0 } };
  await world.run(log().produce(first));
  await world.fill(12);
  await world.restart();
  await world.cluster.advance(2000);
  const heal = world.hang();
  world.store.requests.length = 0;
  expect(await world.run(log().produce(first))).toMatchObject({ offset: 0, isDuplicate: true });
  expect(world.gets()).toEqual([]);
  let coldCount = 0;
  const beforeCold = async (): Promise<void> => void (coldCount += 1);
  const cold = Promise.allSettled([
    ...Array.from({ length: 100 }, async () => list(world, { beforeCold })),
    log().produce({ records: first.records, ifUnchanged: [{ key: "a", lastOffset: null }] }),
  ]);
  await world.cluster.advance(500);
  const page = list(world, { from: { kind: "before-end", count: 2 }, beforeCold });
  const hot = await world.timed(Promise.all([page, log().produce({ records: first.records })]));
  expect(hot.ms).toBeLessThan(100);
  expect(await world.run(cold)).toMatchObject(Array(101).fill({ reason: { code: "unavailable" } }));
  expect([coldCount, world.logged("data-damaged")]).toEqual([100, []]);
  heal();
  expect((await world.read()).slice(1, -1)).toEqual(world.expected);
});

test.each(["flip", "lose"] as const)(
  "an object is damaged after a %s, for queues too",
  async (harm) => {
    const world = await startCold();
    await world.fill(12);
    await world.restart();
    const key = world.keyOf(present(world.evicted()[0], "it's evicted").stored.name);
    if (harm === "flip") world.store.flip(key, 200);
    else world.store.lose(key);
    await world.call("putQueue", { log: "users", name: "q", settings: {} });
    expect(world.logged("data-damaged")).toHaveLength(1);
    await expect(world.read()).rejects.toMatchObject({ code: "data-damaged" });
    await expect(world.read()).rejects.toThrow("damaged in the bucket");
    expect(world.logged("data-damaged")).toHaveLength(3);
    const from = { kind: "offset", offset: 3 };
    expect(await world.read(undefined, { from })).toEqual(world.expected.slice(3));
  },
);

describe("a queue", () => {
  async function work(world: ColdWorld, name: string) {
    const client = world.cluster.client();
    const ran: { offset: number; attempt: number }[] = [];
    const onError = (): void => undefined;
    const handle = async ({ offset, attempt }: (typeof ran)[number]): Promise<void> =>
      void ran.push({ offset, attempt });
    client.log("users").queue(name).work(handle, { onError });
    return ran;
  }
  const once = (from: number, to: number) =>
    Array.from({ length: to - from }, (_, at) => ({ offset: from + at, attempt: 1 }));

  test("waits for its evicted jobs after an election, while others go on", async () => {
    const world = await startCold();
    await world.fill(12);
    const names = Array.from({ length: 10 }, (_, at) => `cold-${at}`);
    for (const name of names) await world.call("putQueue", { log: "users", name, settings: {} });
    await world.call("putQueue", { log: "users", name: "hot", from: 10, settings: {} });
    await world.cluster.advance(5000);
    const heal = world.hang();
    await world.restart();
    const [cold, hot] = [await work(world, "cold-0"), await work(world, "hot")];
    await world.cluster.advance(1000);
    expect([cold, hot]).toEqual([[], once(10, 12)]);
    const startMs = world.cluster.nowMs;
    const { queues } = await world.call("listQueues", {});
    expect(world.cluster.nowMs - startMs).toBeLessThan(1500);
    expect(queues.map(({ counting }) => counting === true)).toEqual([
      ...names.map(() => true),
      false,
    ]);
    await world.cluster.advance(30_000);
    heal();
    await world.cluster.advance(10_000);
    expect(cold).toEqual(once(0, 12));
  });

  test.each(["hang", "down", { delayMs: 1500 }] as const)(
    "loses no attempt if the bucket fails (%j) once the job is known",
    async (verdict) => {
      const world = await startCold();
      await world.fill(12);
      const settings = { attempts: 1, leaseMs: 1000 };
      await world.call("putQueue", { log: "users", name: "q", settings });
      await world.cluster.advance(5000);
      world.store.faults.set("*", verdict);
      const ran = await work(world, "q");
      await world.cluster.advance(30_000);
      // The first job is still in memory, because its age was asked for.
      expect(ran).toEqual(once(0, typeof verdict === "string" ? 1 : 12));
      world.store.faults.clear();
      await world.cluster.advance(10_000);
      expect(ran).toEqual(once(0, 12));
      const status = await world.call("findQueue", { log: "users", name: "q" });
      expect(status).toMatchObject({ ...settings, done: 12, dead: 0, skipped: 0 });
    },
  );
});

test("a condition isn't refused just because its key's tombstone can't be read", async () => {
  const world = await startCold({ keys: true });
  await world.fill(1, "ada");
  await world.erase("ada");
  await world.fill(12);
  await world.restart();
  const heal = world.hang();
  const append = async () => {
    const records = encodeRecords([recordOf("ada=2")]);
    const ifUnchanged = [{ key: "ada", lastOffset: null }];
    return world.run(world.core().logs.records(world.id).produce({ records, ifUnchanged }));
  };
  await expect(append()).rejects.toMatchObject({ code: "unavailable" });
  heal();
  await world.cluster.advance(6000);
  expect(await append()).toMatchObject({ offset: 14 });
});
