/** Installing a snapshot: it takes effect completely or not at all, whatever else happens. */
import { afterEach, expect, test } from "vitest";

import type { Member } from "../../../../src/raft/index.ts";
import type { Replica } from "../../../../src/replica/replica.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { stride } from "../../../support/sample.ts";
import { ReplicaNet, append, texts, until } from "../replica-net.ts";

let net: ReplicaNet;

afterEach(async () => {
  await net.close();
});

const big = "x".repeat(5000);

async function write(leader: Replica, from: number, count: number): Promise<void> {
  for (let at = from; at < from + count; at += 1) {
    expect(await append(leader, [`${String(at)} ${big}`])).toMatchObject({ offset: at });
  }
}

/** A single voter whose Raft log no longer has its first entries, and a member that may join. */
async function compacted(seed: number): Promise<{ leader: Replica; member: Member }> {
  net = new ReplicaNet(2, seed, { checkpointBytes: 100_000, keepBytes: 100_000 });
  await net.start("n1");
  const leader = await net.leader();
  await write(leader, 0, 400);
  await until(() => (leader.status().snapshotIndex > 50 ? true : undefined));
  const [, member] = net.members;
  if (member === undefined) throw new Error("there are two members");
  return { leader, member };
}

test("runs one transfer at a time, however often the leader offers a newer snapshot", async () => {
  const { leader, member } = await compacted(31);
  const learner = await net.start(member.id);
  let running = 0;
  let runningMax = 0;
  let isHeld = true;
  net.onFetch = (change) => {
    running += change;
    runningMax = Math.max(runningMax, running);
  };
  net.beforePart = async () => {
    await until(() => (isHeld ? undefined : true));
  };
  await leader.changeConfiguration({ type: "addLearner", member });
  await until(() => (running > 0 ? true : undefined));
  const { snapshotIndex } = leader.status();
  // The leader drops no entries for as long as it hears the member.
  net.cut(member.id);
  await write(leader, 400, 200);
  await until(() => (leader.status().snapshotIndex > snapshotIndex ? true : undefined));
  net.heal();
  // The leader repeats its offer after each election timeout, so wait for longer than that.
  const { term } = leader.status();
  const until800 = performance.now() + 800;
  await until(() => (performance.now() > until800 ? true : undefined));
  isHeld = false;
  await until(() => (learner.logs.default.endOffset === 600 ? true : undefined));
  expect(runningMax).toBe(1);
  expect(leader.status().term).toBe(term);
  expect(await texts(learner)).toEqual(await texts(leader));
});

/** Lets a learner, which has records of its own, fall behind what the leader keeps. */
async function behind(seed: number): Promise<{ leader: Replica; member: Member }> {
  net = new ReplicaNet(2, seed, { checkpointBytes: 100_000, keepBytes: 100_000 });
  await net.start("n1");
  const leader = await net.leader();
  const [, member] = net.members;
  if (member === undefined) throw new Error("there are two members");
  const learner = await net.start(member.id);
  await leader.changeConfiguration({ type: "addLearner", member });
  await write(leader, 0, 307);
  await until(() => (learner.logs.default.endOffset === 307 ? true : undefined));
  net.cut(member.id);
  await write(leader, 307, 393);
  await until(() => (leader.status().snapshotIndex > 400 ? true : undefined));
  return { leader, member };
}

test("readers find every existing record while a snapshot is installed", async () => {
  const { member } = await behind(32);
  const learner = net.replica(member.id);
  let isInstalling = false;
  net.disk(member.id).onCall = ({ operation, path }) => {
    const isRename = operation === "rename" && path.startsWith("incoming/");
    if (isRename) isInstalling = true;
    return isRename || (isInstalling && path.startsWith("log")) ? { delayMs: 20 } : "ok";
  };
  net.heal();
  await until(() => (isInstalling ? true : undefined));
  const starts = new Set<number>();
  const faults = new Set<string>();
  while (learner.logs.default.endOffset < 700) {
    starts.add(learner.logs.default.startOffset);
    await learner.logs.default.read(7, 1).then(
      ([batch]) => starts.add((batch?.offset ?? -1) === 7 ? 0 : -1),
      (error: unknown) => faults.add((error as Error).name),
    );
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
  expect([...starts]).toEqual([0]);
  // A ProglogError is allowed: it tells the reader to ask another node.
  expect([...faults].filter((name) => name !== "ProglogError")).toEqual([]);
});

test("R-S3: a stop while a snapshot is installed loses nothing", async () => {
  for (const delayedCall of ["rename", "syncDirectory", "list", "truncate", "removeTree"]) {
    const { leader, member } = await behind(33);
    let isThere = false;
    let isInstalling = false;
    net.disk(member.id).onCall = ({ operation, path }) => {
      if (operation === "rename" && path.startsWith("incoming/")) isInstalling = true;
      if (!isInstalling || operation !== delayedCall) return "ok";
      isThere = true;
      return { delayMs: 400 };
    };
    net.heal();
    await until(() => (isThere ? true : undefined));
    await net.stop(member.id);
    net.disk(member.id).onCall = undefined;
    const again = await net.start(member.id);
    expect(again.logs.default.startOffset, delayedCall).toBe(0);
    expect(again.logs.default.endOffset, delayedCall).toBeGreaterThanOrEqual(307);
    await until(() => (again.logs.default.endOffset === 700 ? true : undefined));
    expect(await texts(again), delayedCall).toEqual(await texts(leader));
    await net.close();
  }
}, 60_000);

test("R-D5: a node that loses its newest checkpoint after a snapshot reports damage instead of starting with a gap", async () => {
  const { member } = await behind(35);
  const older = net.checkpoint(member.id);
  const learner = net.replica(member.id);
  net.heal();
  await until(() => (learner.logs.default.endOffset === 700 ? true : undefined));
  await until(() => (learner.status().durableIndex > 700 ? true : undefined));
  net.crash(member.id);
  // LevelDB returns the previous value if the end of its own log is damaged.
  net.loseCheckpoint(member.id, older);
  await expect(net.start(member.id)).rejects.toThrow(DamageError);
});

test("R-S3: after a power cut at any disk call of a snapshot, the node starts and catches up", async () => {
  // `after` is the number of disk calls between the first one in the incoming directory and the
  // power cut.
  let isDone = false;
  for (let after = 0; !isDone && after < 400; after += 7 * stride(3)) {
    const { leader, member } = await behind(34);
    const disk = net.disk(member.id);
    let first: number | undefined;
    let isCut = false;
    disk.onCall = ({ ordinal, path }) => {
      if (path.startsWith("incoming")) first ??= ordinal;
      if (!isCut && first !== undefined && ordinal >= first + after) {
        isCut = true;
        queueMicrotask(() => {
          net.crash(member.id);
        });
      }
      return "ok";
    };
    const learner = net.replica(member.id);
    net.heal();
    await until(() => (isCut || learner.logs.default.endOffset === 700 ? true : undefined));
    isDone = !isCut;
    if (isCut) await until(() => (net.isUp(member.id) ? undefined : true));
    disk.onCall = undefined;
    const again = isCut ? await net.start(member.id) : learner;
    expect(again.logs.default.startOffset, `after ${String(after)} calls`).toBe(0);
    await until(() => (again.logs.default.endOffset === 700 ? true : undefined));
    expect(await texts(again), `after ${String(after)} calls`).toEqual(await texts(leader));
    await net.close();
  }
  expect(isDone).toBe(true);
}, 120_000);
