/** What a search matches, and that it takes steps of a limited size. */
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { spansIn } from "../../../../src/common/api/keys/record-match.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import type { NewContent, RecordBatch } from "../../../../src/common/record.ts";
import { finish, WorkBudget } from "../../../../src/common/work-budget.ts";
import type { LogService, StreamRequest } from "../../../../src/service/api.ts";
import { progressTo } from "../../../../src/service/keys/match-reader.ts";
import { searchPage } from "../../../../src/service/keys/search.ts";

function ordinalsOf(contents: readonly NewContent[], match: Parameters<typeof spansIn>[1]) {
  return finish(spansIn(encodeRecords(contents), match)).flatMap(({ ordinal, count }) =>
    Array.from({ length: count }, (_, at) => ordinal + at),
  );
}

test("a text matches only within a value: not in keys, headers, lengths or across records", async () => {
  // Zeros and ones also occur in the lengths and attributes between the values.
  const text = (maxLength: number) =>
    fc.string({ unit: fc.constantFrom(..."aü\0\x01"), maxLength });
  const headers = fc.dictionary(text(2), text(4), { maxKeys: 2 });
  const record = fc.record({ value: text(8), key: text(3), headers }, { requiredKeys: ["value"] });
  const keys = fc.oneof(fc.constant({}), fc.record({ keyPrefix: text(1) }));
  const property = fc.property(fc.array(record), text(3), keys, (records, contains, match) => {
    const contents = records.map((one) => ({ ...one, value: Buffer.from(one.value) }));
    const wanted = records.flatMap(({ key, value }, at) => {
      const hasKey = !("keyPrefix" in match) || key?.startsWith(match.keyPrefix) === true;
      return hasKey && value.includes(contains) ? [at] : [];
    });
    expect(ordinalsOf(contents, { ...match, contains })).toEqual(wanted);
  });
  await fc.assert(property, { seed: 47, numRuns: 1000 });
});

test("a large value is searched in steps, and a text between two steps is found", () => {
  for (let at = 128 * 1024 - 7; at <= 128 * 1024 + 1; at += 1) {
    const value = Buffer.alloc(300_000, "n");
    value.write("needle", at);
    expect(ordinalsOf([{ value }], { contains: "needle" })).toEqual([0]);
  }
  const records = encodeRecords([{ value: Buffer.alloc(4 * 1024 * 1024) }]);
  const steps = [...spansIn(records, { contains: "x" })];
  expect(steps).toEqual(Array.from({ length: 32 }, () => 128));
});

test("a page of a search ends after a short time, and says where to continue", async () => {
  let nowMs = 0;
  let isOpen = false;
  const bounds = { startOffset: 0, endOffset: 1000 };
  const log = {
    bounds: () => bounds,
    list: async () => ({ records: [], next: 1000, ...bounds }),
    async *stream({ from }: StreamRequest): AsyncGenerator<RecordBatch> {
      isOpen = true;
      try {
        for (let next = from.kind === "offset" ? from.offset : 0; ; nowMs += 200) {
          yield progressTo((next += 100));
        }
      } finally {
        isOpen = false;
      }
    },
  } as unknown as LogService;
  const lane = new WorkBudget({ defer: (run) => void setImmediate(run) }).lane("searches");
  const nextFrom = async (offset: number): Promise<number> => {
    const range = {
      from: { kind: "offset", offset },
      to: { kind: "offset", offset: 450 },
    } as const;
    const request = { ...range, match: { contains: "x" }, limit: 10, bytesMax: 1000 };
    const page = await searchPage(log, request, { clock: { now: () => nowMs }, lane });
    expect([page.range, isOpen]).toEqual([{ from: offset, to: 450 }, false]);
    return page.next;
  };
  expect([await nextFrom(0), await nextFrom(300)]).toEqual([300, 450]);
});
