/**
 * A node whose data is damaged becomes a new member in the same cluster, but only after the others
 * have removed the damaged one. The simulator damages whole clusters
 * (test/simulation/disk-damage.ts).
 */
import { expect, test } from "vitest";

import { NodeDirectory } from "../../../src/agent/node-directory.ts";
import { replaceDamaged } from "../../../src/agent/replacement.ts";
import type { ReplacementParts } from "../../../src/agent/replacement.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { DamageError, IntactDataError } from "../../../src/storage/damage.ts";
import { DiskError } from "../../../src/storage/disk/disk.ts";
import { noFormation, readIdentity, writeIdentity } from "../../../src/storage/identity.ts";
import type { Identity } from "../../../src/storage/identity.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedCheckpoints } from "../../../src/testing/simulated/checkpoints.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import { answering } from "../service/calls.ts";
import { append, configurationEntry, openLog } from "../storage/raft-log/raft-log-fixture.ts";
import { manualClock, quickDisk, settled } from "../storage/simulated.ts";

const damage = new DamageError("raft/1.raft", 4096, "a frame is damaged");
const identity: Identity = {
  nodeId: "damaged-member",
  clusterId: "c1",
  isFounding: false,
  hasLog: true,
  hasCheckpoint: true,
  hasLeft: false,
  formation: noFormation,
  members: ["b:1", "c:1"],
};
const files = ["raft/1.raft", "log/0.log", "logs/1/0.log", "checkpoint.json"];

async function damagedDisk(given: Partial<Identity> = {}): Promise<SimulatedDisk> {
  const disk = quickDisk();
  for (const name of ["raft", "log", "logs/1", "others"]) await disk.makeDirectory(name);
  for (const path of files) await (await disk.create(path)).close();
  await writeIdentity(disk, { ...identity, ...given });
  return disk;
}

interface Bench extends ReplacementParts {
  readonly asked: string[];
  readonly clock: ReturnType<typeof manualClock>;
}

/** The other members give these answers, one after the other, and then agree to everything. */
function parts(disk: SimulatedDisk, answers: (ProglogError | "yes")[] = []): Bench {
  const asked: string[] = [];
  const answer = async (what: string): Promise<void> => {
    asked.push(what);
    const next = answers.shift() ?? "yes";
    return next === "yes" ? Promise.resolve() : Promise.reject(next);
  };
  const nothing = (): void => undefined;
  return {
    disk,
    asked,
    self: { name: "a", rpcAddr: "a:1", httpAddr: "a:2" },
    join: ["a:1"],
    peersOf: (clusterId) => ({
      join: async (address, { member, wasMember }) => {
        await answer(`${address} join ${member.id} ${String(wasMember)}`);
        return { clusterId, members: [] };
      },
      call: answering({
        leave: async ({ id }, address) => answer(`${address} leave ${id}`).then(() => undefined),
      }),
    }),
    resolve: async (address) => Promise.resolve([address]),
    clock: manualClock(),
    random: new SeededRandom(1),
    logger: { debug: nothing, info: nothing, warn: nothing, error: nothing },
    signal: new AbortController().signal,
  };
}

async function opened(disk: SimulatedDisk): Promise<Identity> {
  const directory = await NodeDirectory.open({
    disk,
    openCheckpoints: async () => Promise.resolve(new SimulatedCheckpoints(disk)),
    random: new SeededRandom(2),
    isFounding: true,
  });
  await directory.close();
  return directory.identity;
}

async function listed(disk: SimulatedDisk): Promise<readonly string[]> {
  const left = await Promise.all(["", "damaged/damaged-member"].map((path) => disk.list(path)));
  return left.flat().filter((name) => !/^identity|^damaged$/.test(name));
}

test("a damaged node becomes a new member once the others have removed the old one, and keeps its files", async () => {
  const disk = await damagedDisk();
  const busy = new ProglogError("no-quorum", "There is no leader.");
  const bench = parts(disk, [busy, "yes", busy, busy, "yes"]);
  const replaced = replaceDamaged(damage, bench);
  for (let turn = 0; turn < 40; turn += 1) {
    await settled();
    bench.clock.advance(5000);
  }
  await replaced;
  expect(bench.asked.map((what) => what.slice(4))).toEqual([
    ...["join damaged-member true", "join damaged-member true"],
    ...["leave damaged-member", "leave damaged-member", "leave damaged-member"],
  ]);
  const next = await opened(disk);
  expect(next).toMatchObject({ clusterId: "c1", hasLeft: true, hasLog: false, isFounding: false });
  expect(next.nodeId).not.toBe("damaged-member");
  expect(next.members).toEqual(["b:1", "c:1"]);
  const names = ["others", "checkpoint.json", "log", "logs", "raft"];
  expect(await listed(disk)).toEqual(names);
  const restarted = disk.crash("lose-unsynced");
  expect(await listed(restarted)).toEqual(names);
  // The next start leaves the files of the new member where they are.
  await restarted.makeDirectory("log");
  await opened(restarted);
  expect(await restarted.list("")).toContain("log");
  // The node doesn't ask itself, although `--join` names it.
  expect(bench.asked.filter((what) => what.startsWith("a:1"))).toEqual([]);
});

test("a damaged node that crashed after it asked to leave isn't mistaken for a removed one", async () => {
  const disk = await damagedDisk();
  const stopping = new AbortController();
  const busy = new ProglogError("no-quorum", "There is no leader.");
  const first = { ...parts(disk, ["yes", busy, busy]), signal: stopping.signal };
  const replacing = replaceDamaged(damage, first);
  await settled();
  stopping.abort(new Error("the node stops"));
  await expect(replacing).rejects.toThrow("the node stops");
  // The removal may have been committed, although the answer was an error.
  const again = parts(disk);
  await replaceDamaged(damage, again);
  expect(again.asked).toEqual(["b:1 leave damaged-member"]);
});

test("a damaged node finds the other members in its log if its identity doesn't name them", async () => {
  const disk = await damagedDisk({ members: undefined });
  await disk.removeTree("raft");
  const { log } = await openLog(disk);
  const members = ["damaged-member", "b", "c"].map((id) => ({
    id,
    name: id,
    rpcAddr: `${id}:1`,
    httpAddr: `${id}:2`,
  }));
  const configuration = JSON.stringify({ voters: members.slice(0, 2), learners: members.slice(2) });
  await append(log, { frames: [configurationEntry(1, 1, configuration)] });
  await log.close();
  const no = new ProglogError("no-quorum", "There is no leader.");
  const bench = parts(disk, [no, "yes", "yes"]);
  await replaceDamaged(damage, { ...bench, join: [] });
  expect(bench.asked.map((what) => what.slice(0, 3))).toEqual(["b:1", "c:1", "b:1"]);
  expect((await opened(disk)).members).toEqual(["b:1", "c:1"]);
});

test("after a power cut at any disk call, the node is the old member or the new one, and loses no file", async () => {
  for (let ordinal = 0; ordinal < 60; ordinal += 1) {
    const disk = await damagedDisk();
    const start = disk.callCount;
    disk.onCall = (call) => ({ hangs: call.ordinal >= start + ordinal });
    void replaceDamaged(damage, parts(disk));
    await settled(20);
    const after = disk.crash("keep-some");
    after.onCall = undefined;
    const next = await opened(after);
    const isOld = next.nodeId === "damaged-member";
    const names = await listed(after);
    expect(names, `after call ${String(ordinal)}`).toEqual(
      isOld
        ? ["checkpoint.json", "log", "logs", "others", "raft"]
        : ["others", "checkpoint.json", "log", "logs", "raft"],
    );
    expect(next.replaces).toBeUndefined();
  }
});

test("a damaged node stops like any removed node if the others have already removed it", async () => {
  const disk = await damagedDisk();
  const removed = new ProglogError("member-removed", "The node was removed.");
  await expect(replaceDamaged(damage, parts(disk, [removed]))).rejects.toBe(removed);
  expect(await readIdentity(disk)).toEqual(identity);
});

test.each([
  ["there is no damage", new DiskError("io", "read", "raft/1.raft"), {}],
  ["a newer version wrote the data", new IntactDataError("raft", 0, "newer"), {}],
  ["it is the only member", damage, { members: [] }],
  ["it has no cluster yet", damage, { clusterId: null }],
])("a node changes nothing if %s", async (_why, fault, given) => {
  const disk = await damagedDisk(given);
  const bench = parts(disk);
  await expect(replaceDamaged(fault, bench)).rejects.toBe(fault);
  expect([bench.asked, await readIdentity(disk)]).toEqual([[], { ...identity, ...given }]);
});

test("a damaged node changes nothing if the disk has no space for another copy of its logs", async () => {
  const disk = await damagedDisk();
  await disk.makeDirectory("keys/1");
  await (await disk.create("keys/1/0.run")).close();
  for (const [path, mebibytes] of [
    ["log/0.log", 2],
    ["logs/1/0.log", 3],
    ["keys/1/0.run", 1],
  ] as const) {
    const file = await disk.open(path);
    await file.truncate(mebibytes * 2 ** 20);
    await file.close();
  }
  disk.capacityBytes = 70 * 2 ** 20;
  const bench = parts(disk);
  await expect(replaceDamaged(damage, bench)).rejects.toThrow("needs 71 MiB of free space");
  expect(bench.asked).toEqual([]);
});
