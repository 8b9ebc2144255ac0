/** A wipe of the Raft log: no old byte stays, and a crash loses nothing that is needed. */
import { expect, test } from "vitest";

import type { RaftLogStore } from "../../../../src/storage/raft-log/raft-log.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { quickDisk, settled } from "../simulated.ts";
import { append, contents, entry, openLog } from "./raft-log-fixture.ts";

const hardState = { term: 1, vote: "a" };

/** A log whose files, even the prepared one, have had a secret. A checkpoint covers 12 entries. */
async function used(disk: SimulatedDisk): Promise<RaftLogStore> {
  const { log } = await openLog(disk, { spareCount: 3 });
  await append(log, { hardState, frames: [] });
  for (let index = 1; index <= 12; index += 1) {
    await append(log, { frames: [entry(index, 1, "secret".repeat(250))] });
    log.truncatePrefix(index - 2);
    await settled(1);
  }
  return log;
}

async function wipe(log: RaftLogStore): Promise<void> {
  await log.startAfresh();
  await append(log, { frames: [entry(13, 1)] });
  await log.dropStale(12);
}

async function secretFiles(disk: SimulatedDisk): Promise<string[]> {
  const names = await disk.list("raft");
  return names.filter((name) => disk.snapshotBytes(`raft/${name}`)?.includes("secret"));
}

test("leaves no old bytes, and files are recycled again afterwards", async () => {
  const disk = quickDisk();
  const log = await used(disk);
  expect(await secretFiles(disk)).toEqual(await disk.list("raft"));
  await wipe(log);
  await settled();
  expect(await secretFiles(disk.fork())).toEqual([]);
  expect(await contents(log)).toEqual(["13/1 entry 13"]);
  let recycledCount = 0;
  disk.onCall = ({ operation, path }) => {
    if (operation === "rename" && path.endsWith(".raft")) recycledCount += 1;
    return "ok";
  };
  for (let index = 14; index < 24; index += 1) {
    log.truncatePrefix(index - 1);
    await append(log, { frames: [entry(index, 1, "x".repeat(1500))] });
  }
  expect(recycledCount).toBeGreaterThan(0);
  await log.close();
});

test("an empty log still says which checkpoint it needs", async () => {
  const disk = quickDisk();
  const log = await used(disk);
  await log.startAfresh();
  await log.dropStale(12);
  const again = await openLog(disk.crash("lose-unsynced"));
  expect([again.log.locations.isEmpty, again.coveredIndex, again.hardState]).toEqual([
    true,
    12,
    hardState,
  ]);
  await again.log.close();
});

test.each(["lose-unsynced", "keep-some", "tear"] as const)(
  "a crash at any disk call keeps the vote, and the wipe can be repeated: %s",
  async (mode) => {
    let calls = 0;
    for (let isOver = false; !isOver; calls += 1) {
      const disk = quickDisk(calls);
      const log = await used(disk);
      const last = disk.callCount + calls;
      disk.onCall = ({ ordinal }) => (ordinal >= last ? { hangs: true } : "ok");
      isOver = await Promise.race([wipe(log).then(() => true), settled(1).then(() => false)]);
      disk.onCall = undefined;
      const after = disk.crash(mode);
      const again = await openLog(after);
      expect(again.hardState).toEqual(hardState);
      expect(again.log.locations.lastIndex, `call ${calls}`).toBeGreaterThanOrEqual(
        isOver ? 13 : 12,
      );
      await again.log.startAfresh();
      await again.log.dropStale(13);
      await again.log.close();
      expect([await secretFiles(after), again.failures]).toEqual([[], []]);
    }
    expect(calls).toBeGreaterThan(20);
  },
);
