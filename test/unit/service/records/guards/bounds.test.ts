/** The limits of a series and of `last`, and what `last` does if the index changes under it. */
import { expect, test, vi } from "vitest";

import { lastMax } from "../../../../../src/common/api/keys/keys.ts";
import { seriesCountMax } from "../../../../../src/common/api/series.ts";
import { readKey } from "../../../../../src/service/keys/read.ts";
import { newestOffsets } from "../../../../../src/service/keys/newest-of-key.ts";
import { SeriesAppends } from "../../../../../src/service/records/series-appends.ts";
import { DamageError } from "../../../../../src/storage/damage.ts";
import type { KeyIndex } from "../../../../../src/storage/keys/key-index.ts";
import { refusedWith } from "../../../../support/refused.ts";
import { ManualClock, turns } from "../../../client/manual-clock.ts";
import { place, recordsOf, scriptedLeader } from "./scripted-leader.ts";

test.each([
  [0, false],
  [1, true],
  [seriesCountMax, true],
  [seriesCountMax + 1, false],
])("a series of %i appends is proposed: %s", async (length, isValid) => {
  const { parts, log, proposals } = scriptedLeader();
  Object.assign(parts.options, { appendBytesMax: 1e6 });
  const appends = Array.from({ length }, (_, at) => ({
    records: recordsOf("k"),
    idempotencyKey: String(at),
  }));
  const end = new SeriesAppends(parts)
    .produce(log, { log: "a", logId: 1, appends })
    .catch((error: unknown) => error);
  await turns();
  expect(proposals).toHaveLength(isValid ? length : 0);
  for (const { done } of proposals) done(place);
  if (isValid) expect(await end).toMatchObject(appends.map(() => ({ outcome: "applied" })));
  else expect(await end).toEqual(refusedWith("invalid-request"));
});

test.each([
  [0, false],
  [1, true],
  [lastMax, true],
  [lastMax + 1, false],
])("a read of a key's last %i records reaches the index: %s", async (last, isValid) => {
  const { log, index } = scriptedLeader();
  const newest = vi.fn().mockResolvedValue([]);
  Object.assign(index, { newest });
  const end = await readKey(log, { key: "k", last }, {}).catch((error: unknown) => error);
  expect(end).toEqual(isValid ? { batches: [], isWhole: true } : refusedWith("invalid-request"));
  expect(newest).toHaveBeenCalledTimes(Number(isValid));
});

const damage = new DamageError("segment", 0, "bad");

test.each([
  [true, [8, 9], [8, 9]],
  [true, [9], damage],
  [false, [8, 9], damage],
])(
  "an index fails, stuck: %s, and the later records %j count only if they suffice",
  async (isStuck, offsets, end) => {
    const index = {
      to: 5,
      isStuck: false,
      newest: async () => undefined,
      async reach(): Promise<void> {
        index.isStuck = isStuck;
        throw damage;
      },
    };
    const later = vi.fn().mockResolvedValue({ newest: async () => offsets });
    const newest = newestOffsets(
      index as unknown as KeyIndex,
      { key: "k", last: 2 },
      { from: 0, to: 10 },
      { clock: new ManualClock(), timeoutMs: 1000, later },
    );
    expect(await newest.catch((error: unknown) => error)).toStrictEqual(end);
  },
);
