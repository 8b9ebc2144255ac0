/** The preparation of the Raft log's next file. */
import { expect, test } from "vitest";

import { systemClock } from "../../../../src/common/system.ts";
import { RaftFilePool } from "../../../../src/storage/raft-log/raft-file-pool.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { quickDisk } from "../simulated.ts";

test("a file that loses its end while it's being prepared is made again", async () => {
  const disk = quickDisk();
  await disk.makeDirectory("raft");
  let renameCount = 0;
  disk.onCall = ({ operation }) => {
    if (operation === "rename" && (renameCount += 1) === 1) disk.truncateFile("raft/next.tmp", 100);
    return "ok";
  };
  const options = { directory: "raft", fileBytes: 8192, fullRetryMs: 1 };
  const pool = new RaftFilePool(disk, systemClock, new SeededRandom(1), options);
  const made = await pool.prepare(
    1,
    0,
    () => undefined,
    () => false,
  );
  expect([await made?.file.size(), renameCount]).toEqual([8192, 3]);
  expect(await disk.list("raft")).toEqual(["00000000000000000001.raft"]);
});

test("a file that can't fit leaves the last bytes of the disk alone", async () => {
  const disk = quickDisk();
  await disk.makeDirectory("raft");
  disk.capacityBytes = 1_500_000;
  const options = { directory: "raft", fileBytes: 2 ** 21, fullRetryMs: 1 };
  const pool = new RaftFilePool(disk, systemClock, new SeededRandom(1), options);
  pool.close();
  await pool.prepare(
    1,
    0,
    () => undefined,
    () => false,
  );
  expect([pool.isFull, await disk.freeBytes()]).toEqual([true, 1_500_000]);
});
