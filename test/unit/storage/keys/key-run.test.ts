/** Searches in one run, at every boundary of its pages and sections. */
import { crc32 } from "node:zlib";

import { expect, onTestFinished, test } from "vitest";

import { DamageError } from "../../../../src/storage/damage.ts";
import { readWholeFile, replaceFile } from "../../../../src/storage/disk/disk.ts";
import { encodeRows } from "../../../../src/storage/keys/key-rows.ts";
import type { KeyRow } from "../../../../src/storage/keys/key-rows.ts";
import { KeyRun } from "../../../../src/storage/keys/key-run.ts";
import { quickDisk } from "../simulated.ts";
import { sharedParts } from "./index-parts.ts";

async function runOf(parts: readonly KeyRow[][]): Promise<KeyRun> {
  const files = sharedParts(quickDisk());
  await (
    await KeyRun.write(files, "run", { from: 0, to: 1e6, mark: 0 }, parts.map(encodeRows))
  ).close();
  const run = await KeyRun.open(files, "run");
  onTestFinished(async () => run.close());
  return run;
}

test("a search agrees with a plain list, and shows whether there are more rows", async () => {
  // Each row has its own page, and a section has 26 of them.
  const keyAt = (offset: number): string => String(Math.floor(offset / 39)).repeat(64);
  const rows = Array.from({ length: 90 }, (_, offset) => ({ key: keyAt(offset), offset }));
  const run = await runOf(rows.map((row) => [row]));
  for (const row of [...rows, ...rows.map(({ offset }) => ({ key: keyAt(39), offset }))]) {
    const all = rows.filter(({ key }) => key === row.key).map(({ offset }) => offset);
    for (const count of [1, 3]) {
      expect([
        (await run.oldest(row, count)).slice(0, count + 1),
        await run.newest(row, count),
      ]).toEqual([
        all.filter((offset) => offset >= row.offset).slice(0, count + 1),
        all.filter((offset) => offset <= row.offset).slice(-count),
      ]);
    }
  }
});

test("a run that takes several writes has all its rows", async () => {
  const key = "k".repeat(64);
  const parts = [0, 1, 2].map((part) =>
    Array.from({ length: 8000 }, (_, at) => ({ key, offset: 8000 * part + at })),
  );
  const run = await runOf(parts);
  expect(await run.oldest({ key, offset: 0 }, Infinity)).toHaveLength(24_000);
});

test.each([0, 7, 28])(
  "a footer with a right checksum and another byte at %i is refused",
  async (at) => {
    const files = sharedParts(quickDisk());
    await (await KeyRun.write(files, "run", { from: 0, to: 1, mark: 0 }, [])).close();
    const footer = Buffer.from(await readWholeFile(files.disk, "run")).fill(3, at, at + 1);
    footer.writeUInt32BE(crc32(footer.subarray(0, 40)), 40);
    await replaceFile(files.disk, "run", footer);
    await expect(KeyRun.open(files, "run")).rejects.toThrow(DamageError);
  },
);
