/** A backup of one log loses no key and brings none back, though compaction runs meanwhile. */
import { expect, test } from "vitest";

import { copyLog } from "../../../../src/cli/proglog/backup/log-copy.ts";
import type { LogCopy } from "../../../../src/cli/proglog/backup/log-copy.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { holeOf } from "../../../../src/common/holes.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { BackupWriter } from "../../../../src/storage/backup-file.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

const log = { name: "state", retentionBytes: 0, retentionMs: 0, compact: true, tombstoneMs: 1000 };
const records = encodeRecords([{ value: Buffer.from("a") }]);

interface Story {
  readonly isRemoved: (offset: number) => boolean;
  /** Tombstones are removed when the copy has reached offset 2, after this time. */
  readonly purgeMs?: number;
}

/** Copies a log that has 4 offsets at first, and 2 more whenever it is asked for its end. */
async function copied({ isRemoved, purgeMs }: Story): Promise<unknown> {
  let [endOffset, nowMs, purges] = [4, 0, 0];
  const source: LogCopy["source"] = {
    describe: async () => ({ log, purgeCount: purges }),
    end: async () => (endOffset += 2),
    async *batches(from, to, purgeCount) {
      for (let offset = from; offset < to; offset += 1) {
        if (offset === 2 && purgeMs !== undefined) [nowMs, purges] = [purgeMs, 1];
        if (purgeCount !== purges) throw new ProglogError("tombstones-purged", "Purged.");
        const batch = { offset, count: 1, timestampMs: 1, records };
        yield isRemoved(offset) ? holeOf(offset, 1, 1) : batch;
      }
    },
  };
  const origin = { clusterId: "old", startOffset: 0, takenMs: 1 };
  const sink = async (): Promise<void> => undefined;
  const writer = new BackupWriter(sink, new SeededRandom(1), origin, { kind: "log", log });
  const rest = { endOffset, clock: { now: () => nowMs }, onProgress: () => undefined };
  await copyLog({ source, described: await source.describe(), ...rest }, writer);
  return writer.finish();
}

test.each([
  [[], 4],
  [[1], 6],
  [[1, 5], 8],
])("with holes at %j, the copy goes on to offset %i", async (holes: number[], endOffset) => {
  const summary = await copied({ isRemoved: (offset) => holes.includes(offset) });
  expect(summary).toMatchObject({ endOffset, count: endOffset - holes.length });
});

test("a copy that never catches up with compaction fails", async () => {
  await expect(copied({ isRemoved: () => true })).rejects.toMatchObject({ code: "overloaded" });
});

test("removed tombstones fail a copy only if it has taken as long as they are kept", async () => {
  const isRemoved = (): boolean => false;
  expect(await copied({ isRemoved, purgeMs: 999 })).toMatchObject({ endOffset: 4, count: 4 });
  await expect(copied({ isRemoved, purgeMs: 1000 })).rejects.toThrow(/Raise that setting/);
});
