/** Idempotency keys in pages (format 8) give the same answers as the rows of earlier formats. */
import { hash } from "node:crypto";

import { expect, test, vi } from "vitest";

import { IdempotencyKeys } from "../../../src/state-machine/idempotency-keys.ts";
import { Producers, certaintyMs } from "../../../src/state-machine/producers.ts";
import {
  decodeCheckpoint,
  encodeCheckpoint,
} from "../../../src/storage/checkpoint/checkpoint-text.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { keyDigestLength } from "../../../src/storage/checkpoint/rows.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";

const clock = { ms: 0, now: () => clock.ms };
const keyOf = (nth: number) => ({
  id: `k${nth % 3 || ""}/order-${nth >> 2}-${nth % 4}`,
  sequence: 0,
});

/** @param from A table to restart from. */
function open(keys: number, isPacked: boolean, from?: Producers): Producers {
  const table = new Producers(from?.states() ?? [], clock, { named: 9, clients: 9, keys }, 0);
  if (isPacked) table.packKeys(from?.keyPages?.rows(), from?.keyPages?.floor);
  table.keyPages?.index(1);
  return table;
}

function fill(table: Producers, from: number, to: number): Producers {
  for (let offset = from; offset < to; offset += 1)
    table.note(keyOf(offset).id, { sequence: 0, offset, count: 1, timestampMs: 5 });
  return table;
}

test.each([1, 255, 256, 700])("with a limit of %i, pages answer as rows do", (limit) => {
  const random = new SeededRandom(limit, "keys");
  let tables = [open(limit, false), open(limit, true)];
  for (let step = 0; step < 2000; step += 1) {
    clock.ms += random.integer(0, Math.round((3 * certaintyMs) / limit));
    const position = 2 ** 40 + 3 * step;
    const since = position - 3 * random.integer(limit, 2 * limit) + random.integer(0, 1);
    const key = { ...keyOf(random.integer(0, 3 * limit)), since };
    const [rows, pages] = tables.map((table) =>
      JSON.stringify([
        table.find(key),
        table.settlementOf(key),
        table.mayBeForgotten(key, position),
        table.keyMemory(clock.ms),
      ]),
    );
    expect(pages).toBe(rows);
    const append = { sequence: 0, offset: 2 ** 50 - step, count: step % 3, timestampMs: clock.ms };
    for (const table of tables) if (table.find(key) === "new") table.note(key.id, append, position);
    if (random.chance(0.002)) tables = tables.map((table, at) => open(limit, at === 1, table));
  }
  expect(tables[1]?.keyPages?.rows().length).toBeLessThanOrEqual(Math.ceil(limit / 256) + 1);
});

test("an upgrade or a restore keeps the keys, and the doubt about forgotten ones", () => {
  const upgraded = fill(open(40_000, false), 0, 32_770);
  const restored = open(40_000, true, upgraded);
  upgraded.packKeys();
  for (const table of [upgraded, restored]) {
    table.keyPages?.pack();
    fill(table, 32_770, 32_800);
    expect(table.states()).toHaveLength(32_768 - 256);
    for (const offset of [2, 287, 288, 32_799])
      expect(table.find(keyOf(offset))).toMatchObject({ offset });
  }
  const restarted = open(40_000, true, upgraded);
  for (const table of [upgraded, restarted, restored]) {
    for (let entry = 0; entry < 200; entry += 1)
      fill(table, 32_800 + entry, 32_801 + entry).keyPages?.pack();
    expect(table.keyPages?.rows()).toEqual(upgraded.keyPages?.rows());
    expect([table.states(), table.keyMemory(0).count]).toEqual([[], 32_998]);
    expect(table.find(keyOf(2))).toEqual({ sequence: 0, offset: 2, count: 1, timestampMs: 5 });
    expect(table.settlementOf(keyOf(1))).toBe("uncertain");
    const doubts = [1, 3].map((since) => table.mayBeForgotten({ ...keyOf(1), since }, 33_000));
    expect(doubts).toEqual([true, false]);
  }
});

test("a new key changes only the last page", () => {
  const table = fill(open(1000, true), 0, 600);
  const before = table.keyPages?.rows() ?? [];
  const after = fill(table, 600, 601).keyPages?.rows();
  expect(after?.map((row, at) => row === before[at])).toEqual([true, true, false]);
  expect(() => open(1000, false).packKeys(before.toSpliced(1, 1))).toThrow("follow each other");
});

test("a backup that was converted for an older command has its keys in the first line", () => {
  const keyPages = fill(open(1000, true), 0, 600).keyPages?.rows() ?? [];
  const floors = { epoch: 0, position: 0, queue: 0 };
  const state = { ...emptyCheckpoint, floors, keyPages, format: 7 };
  const head = JSON.parse(encodeCheckpoint({ ...state, keyPages: [] }).toString()) as object;
  expect(decodeCheckpoint(Buffer.from(JSON.stringify({ ...head, keyPages })))).toEqual(state);
});

test("keys whose digests start alike, or share a bucket on another node, are spread", () => {
  const digest = hash("sha256", "wanted", "base64").slice(0, keyDigestLength);
  const random = new SeededRandom(1, "digests");
  /** How many of these digests a look-up of another key has to compare. */
  const comparisons = (digests: readonly string[], salt: string): number => {
    const row = { page: 0, position: 0, timestampMs: 0, digests: digests.join(""), appends: "" };
    const pages = new IdempotencyKeys([row], { keys: 1000, salt }, clock);
    const compare = vi.spyOn(String.prototype, "startsWith");
    pages.appendsOf("wanted");
    const { length } = compare.mock.calls;
    compare.mockRestore();
    return length;
  };
  const alike = Array.from({ length: 1500 }, () => digest.slice(0, 4) + random.uuid().slice(-12));
  expect(comparisons(alike.slice(0, 200), "a")).toBeLessThan(20);
  const colliding = alike.filter((one) => comparisons([one], "a") === 1);
  expect(comparisons(colliding, "a")).toBeGreaterThan(12);
  expect(comparisons(colliding, "b")).toBeLessThan(5);
});
