/** How far back the backup goes while a voter doesn't tell its `--backup-keep-ms`. */
import { expect, test } from "vitest";

import { BackupRetention } from "../../../../src/service/bucket/backup-retention.ts";
import type { TermParts } from "../../../../src/service/bucket/term.ts";
import type { BucketNotes } from "../../../../src/storage/checkpoint/checkpoint.ts";

const dayMs = 86_400_000;

test.each([
  { days: [1, 1], kept: 1 },
  { days: [1, undefined], kept: 7 },
  { days: [9, undefined], kept: 9 },
])("a backup of 7 days shrinks only if all voters want that: %j", async ({ days, kept }) => {
  let nowMs = 0;
  const now: BucketNotes = { keepMs: 7 * dayMs };
  const update = async (edit: (notes: BucketNotes) => BucketNotes) => Object.assign(now, edit(now));
  const parts = {
    notes: { now, update },
    replica: { nowMs: () => nowMs },
    limits: { loweringMs: dayMs },
  };
  const keeping = new BackupRetention(parts as unknown as TermParts);
  const voters = days.map((count, at) => ({
    name: `n${at}`,
    keepMs: count === undefined ? count : count * dayMs,
  }));
  await keeping.hear(voters);
  nowMs += 2 * dayMs;
  await keeping.hear(voters);
  expect(keeping.facts?.keepMs).toBe(kept * dayMs);
});
