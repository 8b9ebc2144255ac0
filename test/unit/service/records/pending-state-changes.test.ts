/** Answers without an entry, while the state that they rest on is about to change. */
import { expect, test, vi } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import { checkpointFile } from "../../../../src/testing/simulated/checkpoints.ts";
import { coreOf, diskOf, recordOf, start } from "../cleaning/world.ts";

type World = Awaited<ReturnType<typeof start>>;

const changes = {
  "a trim": async ({ run, core, id }: World) => run(core().replica.trim([[id, 1]])),
  "an erasure": async ({ erase }: World) => erase("a"),
  "a compaction": async ({ add, set, compact }: World) => {
    await add("a=", "c=last");
    await set({ compact: true, compactAfterMs: 0, tombstoneMs: 1 });
    await compact();
  },
};

test.each(
  Object.entries(changes).flatMap(([name, change]) =>
    ["a", "b"].flatMap((key) => ["plain", "atomic"].map((kind) => ({ name, change, key, kind }))),
  ),
)("a $kind repeat with key $key waits for its first try after $name", async (row) => {
  const world = await start({ keys: true });
  const { logs, replica } = world.core();
  await world.add("a=old", "c=other");
  const part = {
    records: encodeRecords([recordOf(`${row.key}=new`)]),
    ifUnchanged: [{ key: "a", lastOffset: 0 }],
  };
  const producer = { id: "till", sequence: 0 };
  const parts = [{ log: "users", count: 1, ...part }];
  const send = async (): Promise<unknown> =>
    row.kind === "plain"
      ? (await logs.records(world.id).produce({ ...part, producer, timeoutMs: 60_000 })).offset
      : (await logs.atomic.produce({ parts, idempotencyKey: "till", timeoutMs: 60_000 }, {}))
          .results[0]?.offset;
  // The first try passes the guard, and its entry then comes after that of the change.
  const propose = replica.propose.bind(replica);
  let goOn: (() => void) | undefined;
  vi.spyOn(replica, "propose").mockImplementation((append, ...rest) => {
    const isVoid = "count" in append && append.count === 0;
    if (isVoid || goOn !== undefined) propose(append, ...rest);
    else goOn = () => propose(append, ...rest);
  });
  const first = send();
  await world.cluster.until(() => goOn !== undefined);
  await row.change(world);
  const second = send().catch((error: unknown) => error);
  await world.cluster.advance(500);
  goOn?.();
  expect(await world.run(second)).toBe(await world.run(first));
});

/** A follower that has a snapshot's records, and waits for its disk before it takes the tables. */
async function installing(log: string) {
  const world = await start(
    { keys: true, tombstoneMs: 1 },
    { log, options: { raftLogKeepBytes: 0, raftLogFileBytes: 32_768 } },
  );
  const { cluster } = world;
  await world.add("a=secret", "b=kept");
  await cluster.settle();
  const [follower] = cluster.followers();
  if (follower === undefined) throw new Error("a cluster of three has a follower");
  cluster.partition(
    [follower],
    cluster.nodes.filter((node) => node !== follower),
  );
  await world.add("a=", "b=newer");
  await world.set({ compact: true, compactAfterMs: 0 });
  while ((await world.describe()).purgeCount === undefined) {
    await cluster.advance(1000);
    await world.add("b=newest");
    await world.compact();
  }
  const other = (await world.call("putLog", { log: "other", settings: {} })).log;
  // The leader drops whole files of its Raft log.
  for (let count = 0; count < 10; count += 1) await world.add("x".repeat(10_000));
  await cluster.advance(2000);
  await world.run(world.core().replica.checkpoint(true));
  await cluster.advance(1000);
  let isSaving = false;
  diskOf(follower).onCall = ({ path }) => {
    isSaving ||= path.startsWith(checkpointFile) && coreOf(follower).replica.logs.has(other.id);
    return isSaving && path.startsWith(checkpointFile) ? { delayMs: 20_000 } : "ok";
  };
  cluster.heal();
  await cluster.until(() => isSaving);
  expect(coreOf(follower).replica.state.logTable.find("other")).toBeUndefined();
  return { world, follower, other };
}

test.each(["users", "default"])("a snapshot hides no tombstone of %s from a table", async (log) => {
  const { world, follower } = await installing(log);
  const from = { kind: "offset", offset: 2 };
  const read = async () => world.read(follower, { from, purgeCount: 0, consistency: "local" });
  await expect(read()).rejects.toMatchObject({ code: "cannot-confirm" });
  diskOf(follower).onCall = undefined;
  await world.cluster.advance(21_000);
  await expect(read()).rejects.toMatchObject({ code: "tombstones-purged" });
});

test("a log that a snapshot brings can't be read under another name", async () => {
  const { world, follower, other } = await installing("users");
  const page = { from: { kind: "earliest" }, limit: 1, bytesMax: 1, consistency: "local" } as const;
  const reading = coreOf(follower).logs.records(other.id, "users").list(page);
  await expect(world.run(reading)).rejects.toMatchObject({ code: "cannot-confirm" });
});
