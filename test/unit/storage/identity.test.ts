import { crc32 } from "node:zlib";

import { describe, expect, test } from "vitest";

import { DamageError, IntactDataError } from "../../../src/storage/damage.ts";
import { replaceFile } from "../../../src/storage/disk/disk.ts";
import {
  identityFaults,
  readIdentity,
  restoreIdentity,
  refuseLostIdentity,
  writeIdentity,
} from "../../../src/storage/identity.ts";
import { quickDisk, settled } from "./simulated.ts";

const identity = {
  nodeId: "5f0c2f2e-8f39-4a70-9b0a-3f2f7c8d5a11",
  clusterId: null,
  isFounding: true,
  hasLog: false,
  hasCheckpoint: false,
  hasLeft: false,
  formation: { pledge: { founderId: "node-b", clusterId: "a-cluster", nth: 3 }, nth: 2 },
};
const bound = { ...identity, clusterId: "a-cluster", isFounding: false, hasLog: true };

const files = ["identity.json", "identity-copy.json"];

describe("an identity", () => {
  test("keeps all that a node notes in it", async () => {
    const disk = quickDisk();
    const formation = { ...identity.formation, founderAddr: "b:1" };
    const all = { ...bound, hasLeft: true, formation, members: ["b:1", "c:1"], replaces: "old" };
    await writeIdentity(disk, all);
    expect(await readIdentity(disk)).toEqual(all);
  });

  test("is missing in an empty directory, and survives a power cut once written", async () => {
    const disk = quickDisk();
    expect(await readIdentity(disk)).toBeUndefined();
    await writeIdentity(disk, identity);
    expect(await readIdentity(disk)).toEqual(identity);
    await writeIdentity(disk, bound);
    expect(await readIdentity(disk.crash("lose-unsynced"))).toEqual(bound);
  });

  test("is either the old one or the new one after a power cut at any disk call, never missing", async () => {
    for (const mode of ["lose-unsynced", "keep-some", "tear"] as const) {
      for (let ordinal = 0; ordinal < 12; ordinal += 1) {
        const disk = quickDisk(ordinal);
        await writeIdentity(disk, identity);
        const start = disk.callCount;
        disk.onCall = (call) => ({ hangs: call.ordinal >= start + ordinal });
        void writeIdentity(disk, bound);
        await settled(2);
        const after = disk.crash(mode);
        after.onCall = undefined;
        expect([identity, bound]).toContainEqual(await readIdentity(after));
        await writeIdentity(after, bound);
        expect(await readIdentity(after)).toEqual(bound);
      }
    }
  });

  test("survives any damage to one of its two files", async () => {
    const disk = quickDisk();
    await writeIdentity(disk, bound);
    for (const name of files) {
      const damaged = disk.fork();
      damaged.corrupt(name, 30, 0);
      expect(await readIdentity(damaged)).toEqual(bound);
      damaged.truncateFile(name, 0);
      expect(await readIdentity(damaged)).toEqual(bound);
      await damaged.remove(name);
      expect(await readIdentity(damaged)).toEqual(bound);
      await restoreIdentity(damaged, bound);
      expect(damaged.snapshotBytes(name)).toEqual(disk.snapshotBytes(name));
    }
  });

  test("is refused as damaged after any change to both files", async () => {
    const disk = quickDisk();
    await writeIdentity(disk, bound);
    const text = disk.snapshotBytes("identity.json")?.toString() ?? "";
    for (let at = 0; at < text.length; at += 1) {
      const damaged = disk.fork();
      for (const name of files) damaged.corrupt(name, at, 0);
      const outcome: unknown = await readIdentity(damaged).catch((error: unknown) => error);
      // Only a change to the spaces between words may go unnoticed.
      if (/\s/.test(text[at] ?? "") && !(outcome instanceof Error)) {
        expect(outcome).toEqual(bound);
        continue;
      }
      expect(outcome, `byte ${String(at)}`).toBeInstanceOf(DamageError);
      expect(outcome).toMatchObject({ file: "identity.json" });
    }
  });

  test("of a newer version is refused, and doesn't count as damaged", async () => {
    const disk = quickDisk();
    const body = { format: 2, ...bound };
    const text = JSON.stringify({ ...body, crc: crc32(JSON.stringify(body)) });
    await replaceFile(disk, "identity.json", Buffer.from(text));
    await expect(readIdentity(disk)).rejects.toThrow("a newer version");
    await expect(readIdentity(disk)).rejects.toBeInstanceOf(IntactDataError);
  });

  test("counts as damaged, not as missing, if its files are cut or empty", async () => {
    const disk = quickDisk();
    await writeIdentity(disk, bound);
    for (const bytes of [0, 1, 20, 100]) {
      const damaged = disk.fork();
      for (const name of files) damaged.truncateFile(name, bytes);
      await expect(readIdentity(damaged)).rejects.toThrow(DamageError);
    }
  });

  test("is reported as missing if there is a log, but not in a new directory", async () => {
    for (const path of ["raft/1.raft", "log/0.store", "logs/1"]) {
      const disk = quickDisk();
      await refuseLostIdentity(disk);
      await disk.makeDirectory(path.split("/")[0] ?? "");
      await refuseLostIdentity(disk);
      await (await disk.create(path)).close();
      await expect(refuseLostIdentity(disk)).rejects.toThrow("the identity is missing");
      await writeIdentity(disk, bound);
      await refuseLostIdentity(disk);
    }
  });

  test("keeps each of its flags apart from the others", async () => {
    const disk = quickDisk();
    for (const flag of ["isFounding", "hasLog", "hasCheckpoint", "hasLeft"]) {
      const formation = { pledge: null, nth: 4 };
      const flagged = { ...identity, isFounding: false, formation, [flag]: true };
      await writeIdentity(disk, flagged);
      expect(await readIdentity(disk)).toEqual(flagged);
    }
  });

  test("is neither missing nor damaged if the disk fails to read it", async () => {
    const disk = quickDisk();
    await writeIdentity(disk, bound);
    for (const fault of ["io", "denied"] as const) {
      disk.onCall = () => fault;
      await expect(readIdentity(disk)).rejects.toMatchObject({ fault });
    }
  });

  test("is damaged, not missing, if its only file is damaged", async () => {
    for (const name of files) {
      const disk = quickDisk();
      await replaceFile(disk, name, Buffer.from("null"));
      await expect(readIdentity(disk), name).rejects.toThrow("the identity is damaged");
    }
  });

  test("never has a copy that is older than its file, and both agree after a restore", async () => {
    const disk = quickDisk();
    await writeIdentity(disk, identity);
    let renameCount = 0;
    disk.onCall = ({ operation }) => (operation === "rename" && ++renameCount === 2 ? "io" : "ok");
    await expect(writeIdentity(disk, bound)).rejects.toMatchObject({ fault: "io" });
    const [file, copy] = files.map((name) => () => disk.snapshotBytes(name)?.toString());
    expect(copy?.()).toContain('"hasLog": true');
    expect(await readIdentity(disk)).toEqual(identity);
    await restoreIdentity(disk, identity);
    expect(copy?.()).toBe(file?.());
  });

  test("isn't written again by a restore if both files have it, so it works on a full disk", async () => {
    const disk = quickDisk();
    const formation = { ...identity.formation, founderAddr: "b:1" };
    await writeIdentity(disk, { ...bound, formation, members: ["b:1"], replaces: "old" });
    disk.capacityBytes = 0;
    const found = (await readIdentity(disk)) ?? identity;
    await expect(restoreIdentity(disk, found)).resolves.toBeUndefined();
  });

  test("has a fault for each damaged file, but none for a copy that was never written", async () => {
    const disk = quickDisk();
    const faulty = async (): Promise<string[]> =>
      (await identityFaults(disk)).map(({ file }) => file);
    expect(await faulty()).toEqual([]);
    await writeIdentity(disk, bound);
    await disk.remove("identity-copy.json");
    expect(await faulty()).toEqual([]);
    await writeIdentity(disk, bound);
    disk.corrupt("identity-copy.json", 30, 0);
    expect(await faulty()).toEqual(["identity-copy.json"]);
    disk.corrupt("identity.json", 30, 0);
    expect(await faulty()).toEqual(files);
  });
});
