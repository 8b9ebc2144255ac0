/** The restore of a large log, and of a log that joins the directory of an older release. */
import { Readable } from "node:stream";

import { expect, test } from "vitest";

import { present } from "../../../src/common/assert.ts";
import { formatFor } from "../../../src/common/formats.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { replacing } from "../../../src/restore/advance-counters.ts";
import { unlimitedRetention } from "../../../src/restore/bootstrap.ts";
import { syncBytes } from "../../../src/restore/offline-logs.ts";
import { restore } from "../../../src/restore/restore.ts";
import { BackupReader, BackupWriter } from "../../../src/storage/backup-file.ts";
import { formatVersionMax } from "../../../src/storage/checkpoint/checkpoint.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedCheckpoints } from "../../../src/testing/simulated/checkpoints.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import { manualClock, quickDisk } from "../storage/simulated.ts";
import { clusterId } from "./bucket/steps/backup-fixture.ts";

/** The parts to restore a log whose records have these sizes. */
async function partsOf(disk: SimulatedDisk, name: string, sizes = [1]) {
  const random = new SeededRandom(1);
  const chunks: Buffer[] = [];
  const writer = new BackupWriter(
    async (bytes) => void chunks.push(bytes),
    random,
    { clusterId, startOffset: 0, takenMs: 1 },
    { kind: "log", log: { name, ...unlimitedRetention } },
  );
  for (const [offset, size] of sizes.entries()) {
    const records = encodeRecords([{ value: Buffer.alloc(size) }]);
    await writer.add({ offset, count: 1, timestampMs: 1, records });
  }
  await writer.finish();
  return {
    disk,
    random,
    clock: manualClock(),
    backup: await BackupReader.open(name, Readable.from(chunks)),
    nodeName: "n",
    raftLogFileBytes: 8192,
    segmentBytes: 2 * syncBytes,
    openCheckpoints: async () => new SimulatedCheckpoints(disk),
  };
}

test.each([
  [formatFor.uniqueSchedules - 1, true],
  [formatFor.uniqueSchedules, false],
])(
  "a log that is added to a directory of format %i skips numbers: %s",
  async (format, isSkipping) => {
    const disk = quickDisk();
    const { checkpoint: first } = await restore(await partsOf(disk, "a"));
    const { logs, nextLog } = present(first.named, "it has a named log");
    await new SimulatedCheckpoints(disk).save({ ...first, format });
    const { checkpoint } = await restore(await partsOf(disk, "b"));
    expect(checkpoint).toMatchObject({
      format: formatVersionMax,
      named: { logs: [...logs, { row: { name: "b" }, state: { endOffset: 1 } }] },
    });
    expect(checkpoint.named?.nextLog !== nextLog + 1).toBe(isSkipping);
  },
);

test("a large log is synced on the way, but not after each record", async () => {
  const disk = quickDisk();
  const steps: string[] = [];
  disk.onCall = ({ operation, path }) => {
    if (operation === "sync" && path.startsWith("logs/") && steps.at(-1) === "record")
      steps.push("sync");
    return "ok";
  };
  const parts = await partsOf(disk, "a", [syncBytes / 2, syncBytes / 2, 1, 1]);
  await restore({ ...parts, onProgress: () => void steps.push("record") });
  expect(steps).toEqual(["record", "record", "sync", "record", "record", "sync"]);
});

test.each([
  [false, false],
  [true, false],
  [false, true],
  [true, true],
])(
  "the source is replaced if either of two restores asks for it: %s, %s",
  async (first, second) => {
    const disk = quickDisk();
    await restore({ ...(await partsOf(disk, "a")), replacesSource: first });
    await restore({ ...(await partsOf(disk, "b")), replacesSource: second });
    const saved = await new SimulatedCheckpoints(disk).load();
    expect(saved?.restored?.recoveredFrom).toEqual(first || second ? [clusterId] : undefined);
  },
);

test("a second replacement also replaces the first cluster, but a copy replaces none", async () => {
  const { checkpoint: copy } = await restore(await partsOf(quickDisk(), "a"));
  const second = replacing(copy, "first", copy);
  expect(replacing(copy, "second", second).restored?.recoveredFrom).toEqual(["second", "first"]);
  expect(replacing(copy, undefined, second).restored?.recoveredFrom).toBeUndefined();
});
