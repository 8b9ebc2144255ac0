/** A node moves from its own directory into a slot, and at most one copy can ever be started. */
import { describe, expect, test } from "vitest";

import { claim } from "../../../../src/agent/slots/claim.ts";
import { importNode } from "../../../../src/agent/slots/import.ts";
import { Volume } from "../../../../src/agent/slots/volume.ts";
import { silentLogger } from "../../../../src/observability/logger.ts";
import { readWholeFile, replaceFile } from "../../../../src/storage/disk/disk.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import {
  noFormation,
  readIdentity,
  refuseLostIdentity,
  writeIdentity,
} from "../../../../src/storage/identity.ts";
import type { Identity } from "../../../../src/storage/identity.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { CrashMode } from "../../../../src/testing/simulated/disk.ts";
import { quickDisk } from "../../storage/simulated.ts";
import { DiskUser, SharedDisk } from "./shared-disk.ts";

const identity: Identity = {
  nodeId: "n1",
  clusterId: "c1",
  isFounding: false,
  hasLog: true,
  hasCheckpoint: true,
  hasLeft: false,
  formation: noFormation,
};
const files = {
  "checkpoint/CURRENT": "",
  "logs/1/0.log": "an order",
  "raft/1.raft": "a vote",
  "scrub.json": "{}",
};

/** A container's own volume, and the shared one. */
class Machine {
  readonly own: SharedDisk;
  readonly shared: SharedDisk;
  readonly #random: SeededRandom;

  static async withNode(seed = 1): Promise<Machine> {
    const machine = new Machine(seed);
    await writeIdentity(machine.old, identity);
    for (const [path, text] of Object.entries(files)) await machine.write(path, text);
    for (const directory of ["", "logs"]) await machine.old.syncDirectory(directory);
    return machine;
  }

  constructor(seed = 1) {
    this.own = new SharedDisk(quickDisk(seed));
    this.shared = new SharedDisk(quickDisk(seed + 1));
    this.#random = new SeededRandom(seed);
  }

  get old(): Disk {
    return this.own.disk;
  }

  get volume(): Volume {
    return this.#volumeOf(new DiskUser(this.shared));
  }

  #volumeOf(user: DiskUser): Volume {
    return new Volume({ diskAt: (path) => user.at(path), random: this.#random });
  }

  async write(path: string, text: string): Promise<void> {
    await this.old.makeDirectory(path.split("/").slice(0, -1).join("/"));
    await replaceFile(this.old, path, Buffer.from(text));
  }

  /** Imports the node. @returns False if the process was killed, after `stepsMax` steps. */
  async start(stepsMax = Infinity, signal = new AbortController().signal): Promise<boolean> {
    const [inOwn, inShared] = [new DiskUser(this.own), new DiskUser(this.shared)];
    let steps = 0;
    const killed = new Promise<boolean>((resolve) => {
      inOwn.onStep = inShared.onStep = () => {
        if ((steps += 1) <= stepsMax) return;
        for (const user of [inOwn, inShared]) user.kill();
        resolve(false);
      };
    });
    const parts = { old: inOwn.at(""), volume: this.#volumeOf(inShared), logger: silentLogger };
    return Promise.race([killed, importNode({ ...parts, signal }).then(() => true)]);
  }

  crash(mode: CrashMode): void {
    for (const disk of [this.own, this.shared]) disk.crash(mode);
  }

  /** The files of each copy that a node would start from. */
  async copies(): Promise<Record<string, string>[]> {
    const { volume } = this;
    const slots = (await volume.slots()).filter(({ content }) => content === "data");
    const disks = slots.map(({ name }) => volume.diskAt(`${name}/data`));
    if ((await readIdentity(this.old)) !== undefined) disks.push(this.old);
    // Without its identity, the old directory must not look like a new one.
    else await expect(refuseLostIdentity(this.old)).rejects.toThrow("the identity is missing");
    return Promise.all(disks.map(filesIn));
  }
}

async function filesIn(disk: Disk): Promise<Record<string, string>> {
  expect(await readIdentity(disk)).toMatchObject(identity);
  const read = async (path: string) => [path, String(await readWholeFile(disk, path))] as const;
  return Object.fromEntries(await Promise.all(Object.keys(files).map(read)));
}

async function expectMoved(machine: Machine, expected: object = files): Promise<void> {
  expect(await machine.copies()).toEqual([expected]);
  expect((await machine.old.list("")).filter((name) => name !== "lock")).toEqual(["raft"]);
  expect(await machine.old.list("raft")).toEqual(["MOVED.txt"]);
}

test.each(["kill", "lose-unsynced", "keep-some", "tear"] as const)(
  "a crash (%s) at any step leaves at most one copy, and the next start finishes the move",
  async (mode) => {
    let steps = 0;
    for (let isDone = false; !isDone; steps += 1) {
      const machine = await Machine.withNode(steps + 1);
      isDone = await machine.start(steps);
      machine.crash(mode);
      expect([[], [files]], `after ${steps} steps`).toContainEqual(await machine.copies());
      await machine.start();
      // What the killed process left unsynced must be durable by now.
      machine.crash("lose-unsynced");
      expect(await machine.copies()).toEqual([files]);
      await machine.start();
      await expectMoved(machine);
    }
    expect(steps).toBeGreaterThan(40);
  },
);

test("records that an earlier release adds after an interrupted move aren't lost", async () => {
  for (let steps = 0; ; steps += 1) {
    const machine = await Machine.withNode();
    await machine.start(steps);
    machine.crash("kill");
    if ((await readIdentity(machine.old)) === undefined) break;
    await machine.write("logs/1/0.log", "two orders");
    await machine.start();
    await expectMoved(machine, { ...files, "logs/1/0.log": "two orders" });
  }
});

test("a file of several chunks arrives whole, and other files stay where they are", async () => {
  const machine = await Machine.withNode();
  const large = "0123456789a".repeat(200_000);
  await machine.write("raft/1.raft", large);
  await machine.write("lost-and-found/notes", "mine");
  await machine.start();
  expect((await machine.copies())[0]?.["raft/1.raft"] === large).toBe(true);
  expect(await machine.old.list("lost-and-found")).toEqual(["notes"]);
});

test("a directory without a node, or whose node has moved, isn't touched", async () => {
  const moved = await Machine.withNode();
  await moved.start();
  for (const machine of [new Machine(), moved]) expect(await machine.start(0)).toBe(true);
});

test("another replica doesn't take the slot of an unfinished import", async () => {
  const machine = await Machine.withNode();
  await machine.start(20);
  const [unfinished] = await machine.volume.slots();
  expect(unfinished).toMatchObject({ content: "import", identity });
  expect((await claim(machine.volume, new Set())).name).not.toBe(unfinished?.name);
});

describe("a node stays where it is", () => {
  async function withSlot(other: Partial<Identity>): Promise<Machine> {
    const machine = await Machine.withNode();
    const { volume } = machine;
    const name = await volume.create("data");
    await writeIdentity(volume.diskAt(`${name}/data`), { ...identity, ...other });
    return machine;
  }

  test.each([
    ["another cluster", { nodeId: "n2", clusterId: "c2" }, /different clusters: .*an import/],
    ["the same node", {}, /copies of node n1 in .*until you empty its --data-dir/],
  ])("if the volume has %s, and then no replica starts", async (_, other, message) => {
    const machine = await withSlot(other);
    await expect(machine.start()).rejects.toThrow(message);
    await expect(claim(machine.volume, new Set())).rejects.toThrow(message);
    expect(await filesIn(machine.old)).toEqual(files);
  });

  test("if the volume is too small, and half a copy takes no space", async () => {
    const machine = await Machine.withNode();
    await machine.write("raft/2.raft", "x".repeat(5000));
    machine.shared.disk.capacityBytes = 3000;
    await expect(machine.start()).rejects.toThrow("There isn't enough space");
    const [slot] = await machine.volume.slots();
    expect(await machine.shared.disk.list(`${slot?.name}/import`)).toHaveLength(2);
    expect(await machine.copies()).toEqual([files]);
  });

  test("if the process is told to stop", async () => {
    const machine = await Machine.withNode();
    const signal = AbortSignal.abort(new Error("stop"));
    await expect(machine.start(Infinity, signal)).rejects.toThrow("stop");
    expect(await machine.copies()).toEqual([files]);
  });

  test("if another process is running it", async () => {
    const machine = await Machine.withNode();
    await new DiskUser(machine.own).at("").lock();
    await expect(machine.start()).rejects.toMatchObject({ fault: "locked" });
    expect(await machine.volume.slots()).toEqual([]);
  });

  test("if it has lost its identity", async () => {
    const machine = new Machine();
    await machine.write("raft/1.raft", "a vote");
    await expect(machine.start()).rejects.toThrow("the identity is missing");
  });
});

describe("if the slot is gone before the old files are deleted", () => {
  async function withoutSlot(): Promise<Machine> {
    for (let steps = 0; ; steps += 1) {
      const machine = await Machine.withNode();
      await machine.start(steps);
      if ((await readIdentity(machine.old)) !== undefined) continue;
      for (const { name } of await machine.volume.slots())
        await machine.shared.disk.removeTree(name);
      return machine;
    }
  }

  test("they stay, because they may be the only copy", async () => {
    const machine = await withoutSlot();
    await expect(machine.start()).rejects.toThrow("which isn't in --slots-dir");
    expect(await machine.old.list("logs/1")).toEqual(["0.log"]);
  });

  test("they are deleted if the rest of the cluster is in the volume", async () => {
    const machine = await withoutSlot();
    const { volume } = machine;
    const name = await volume.create("data");
    await writeIdentity(volume.diskAt(`${name}/data`), { ...identity, nodeId: "n2" });
    await machine.start();
    expect(await machine.old.list("logs")).toEqual([]);
  });
});
