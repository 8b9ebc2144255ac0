/**
 * Damage to the files of a real LevelDB database, and our own reader of those files.
 */
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";

import { Level } from "level";
import { describe, expect, onTestFinished, test, vi } from "vitest";

import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { LevelDbCheckpointStore } from "../../../../src/storage/checkpoint/leveldb-checkpoint.ts";
import { readDatabase } from "../../../../src/storage/checkpoint/leveldb/database.ts";
import type { Change } from "../../../../src/storage/checkpoint/leveldb/encoding.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { NodeDisk } from "../../../../src/storage/disk/node-disk.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { stride } from "../../../support/sample.ts";
import { checkpointWith, namedWith } from "./checkpoint-contract.ts";

function newDirectory(original?: string): string {
  const parent = fs.mkdtempSync(join(tmpdir(), "proglog-leveldb-"));
  onTestFinished(() => fs.rmSync(parent, { recursive: true }));
  const directory = join(parent, "checkpoint");
  if (original !== undefined) fs.cpSync(original, directory, { recursive: true });
  return directory;
}

/** Each checkpoint moves another third of 600 cursors, so its batch spans several blocks. */
function nth(number: number): Checkpoint {
  const { named } = namedWith([1]);
  const cursors = Array.from({ length: 600 }, (_, cursor) => {
    const offset = Math.floor((number + cursor) / 3);
    return {
      cursor,
      log: 1,
      name: `c${cursor}`,
      offset,
      epoch: 0,
      holder: "h".repeat(99),
      movedMs: 9,
    };
  });
  return { ...checkpointWith(2, number), named, cursors };
}

async function save(directory: string, ...numbers: number[]): Promise<string> {
  const store = await LevelDbCheckpointStore.open(directory);
  for (const number of numbers) await store.save(nth(number));
  await store.close();
  return directory;
}

async function load(directory: string): Promise<Checkpoint | undefined> {
  const store = await LevelDbCheckpointStore.open(directory);
  return store.load().finally(async () => store.close());
}

/** Two tables with the checkpoints up to 4, and a write-ahead log with those up to 8. */
async function filled(): Promise<string> {
  return save(await save(await save(newDirectory(), 1, 2), 3, 4), 5, 6, 7, 8);
}

function fileIn(directory: string, pattern: RegExp): string {
  return join(directory, fs.readdirSync(directory).findLast((name) => pattern.test(name)) ?? "");
}

function pictureOf(directory: string): string[] {
  return fs
    .readdirSync(directory)
    .map((name) => name + fs.readFileSync(join(directory, name), "latin1"));
}

function flip(path: string, at: number): void {
  const bytes = fs.readFileSync(path);
  fs.writeFileSync(path, bytes.fill(bytes.readUInt8(at) ^ (1 << (at % 8)), at, at + 1));
}

async function withLevel<T>(directory: string, use: (level: Level) => Promise<T>): Promise<T> {
  const level = new Level(directory);
  return use(level).finally(async () => level.close());
}

const damages: Record<string, (path: string, at: number) => void> = {
  flip,
  cut: (path, at) => fs.truncateSync(path, at),
  zero: (path, at) => {
    const bytes = fs.readFileSync(path);
    const from = at - (at % 4096);
    fs.writeFileSync(path, bytes.fill(0, from, Math.min(bytes.length, from + 4096)));
  },
};

describe("a damaged database", () => {
  test.each([/^CURRENT/, /^MANIFEST/, /\.log$/, /\.ldb$/])(
    "gives one whole checkpoint, or is refused and left as it is, if %s is hit",
    async (pattern) => {
      const original = await filled();
      const random = new SeededRandom(1, pattern.source);
      const isLog = pattern.source.includes("log");
      let refusals = 0;
      for (let round = 0; round < 600 / stride(10); round += 1) {
        const directory = newDirectory(original);
        const path = fileIn(directory, pattern);
        const { size } = fs.statSync(path);
        // A table's footer and indexes are at its end.
        const at = random.integer(random.pick([0, Math.max(0, size - 300)]), size - 1);
        const [kind, damage] = random.pick(Object.entries(damages));
        damage(path, at);
        const before = pictureOf(directory);
        const outcome = await load(directory).catch((error: unknown) => error);
        const where = `${kind} at ${at} of ${size}`;
        if (outcome instanceof DamageError) {
          expect(pictureOf(directory), where).toEqual(before);
          refusals += 1;
          continue;
        }
        // The Raft log makes up for a last write that was torn or cut off.
        const { appliedIndex } = outcome as Checkpoint;
        expect(appliedIndex, where).toBeGreaterThanOrEqual(!isLog ? 8 : kind === "flip" ? 7 : 4);
        expect([outcome, await load(directory)], where).toEqual(Array(2).fill(nth(appliedIndex)));
      }
      expect(refusals).toBeGreaterThan(10);
    },
  );

  test.each([/^CURRENT/, /^MANIFEST/, /\.log$/, /\.ldb$/])(
    "names the missing file %s, and keeps the others",
    async (pattern) => {
      const directory = await filled();
      const path = fileIn(directory, pattern);
      fs.rmSync(path);
      const before = pictureOf(directory);
      await expect(load(directory)).rejects.toThrow(new RegExp(`${basename(path)}.* missing`));
      expect(pictureOf(directory)).toEqual(before);
    },
  );

  test("names the batch in its log, before which an operator can cut the file", async () => {
    const directory = await filled();
    const path = fileIn(directory, /\.log$/);
    flip(path, Math.floor(fs.statSync(path).size * 0.6));
    const error = (await load(directory).catch((thrown: unknown) => thrown)) as DamageError;
    expect(error.file).toBe(`checkpoint/${basename(path)}`);
    fs.truncateSync(path, error.position);
    expect(await load(directory)).toEqual(nth(6));
  });

  test("is refused if a log's end is torn, although a newer log has batches", async () => {
    const directory = await filled();
    const path = fileIn(directory, /\.log$/);
    fs.cpSync(path, join(directory, "000099.log"));
    fs.truncateSync(path, fs.statSync(path).size - 1);
    await expect(load(directory)).rejects.toThrow(basename(path));
  });

  test("is refused if one row is that of an older checkpoint", async () => {
    const directory = await save(newDirectory(), 1);
    const key = "cursor/0000000007";
    const old = await withLevel(directory, async (level) => level.get(key));
    await save(directory, 4);
    await withLevel(directory, async (level) => level.put(key, old));
    await expect(load(directory)).rejects.toThrow("the rows are from different checkpoints");
  });
});

describe("an intact database", () => {
  test("of an earlier release gets its sum when it's opened", async () => {
    const directory = await filled();
    const sum = await withLevel(directory, async (level) => level.get("sum"));
    await withLevel(directory, async (level) => level.del("sum"));
    expect(await load(directory)).toEqual(nth(8));
    expect(await withLevel(directory, async (level) => level.get("sum"))).toBe(sum);
  });

  test("loses nothing if LevelDB fails to read the log that we have just read", async () => {
    const directory = await save(await save(newDirectory(), 1), 2);
    const store = await LevelDbCheckpointStore.open(directory);
    const last = { ...nth(3), cursors: nth(3).cursors.slice(1) };
    await store.save(last);
    await store.close();
    const { open } = Level.prototype;
    const opening = vi.spyOn(Level.prototype, "open");
    onTestFinished(() => opening.mockRestore());
    opening.mockImplementationOnce(async function (this: Level) {
      fs.truncateSync(fileIn(directory, /\.log$/));
      return open.call(this, {});
    });
    expect([await load(directory), await load(directory)]).toEqual([last, last]);
  });

  test("may have files that a crash left half written", async () => {
    const directory = await filled();
    for (const name of ["000090.ldb", "MANIFEST-000091", "000091.dbtmp", "000001.log"])
      fs.writeFileSync(join(directory, name), "half");
    expect(await load(directory)).toEqual(nth(8));
  });

  test.each([false, true])(
    "is read as LevelDB reads it, with compression %s",
    async (compression) => {
      const directory = newDirectory();
      const random = new SeededRandom(2);
      const options = { compression, writeBufferSize: 64 * 1024, maxFileSize: 1024 * 1024 };
      for (let round = 0; round < 6; round += 1) {
        const level = new Level(directory, options);
        for (let count = 0; count < 40; count += 1) {
          const batch = Array.from({ length: random.integer(1, 50) }, () => {
            const key = `ключ/${random.integer(0, 1500)}`;
            const value = random.uuid().repeat(random.pick([0, 1, 3, 40, 40, 2000]));
            return random.chance(0.3)
              ? ({ type: "del", key } as const)
              : ({ type: "put", key, value } as const);
          });
          await level.batch(batch);
        }
        const expected = new Map(await level.iterator().all());
        await level.close();
        const changes: Change[] = [];
        for await (const file of readDatabase(new NodeDisk(dirname(directory)), "checkpoint"))
          changes.push(...file.changes);
        changes.sort((one, other) => one.sequence - other.sequence);
        const found = new Map(changes.map(({ key, value }) => [key, value?.toString()]));
        const held = [...found].filter(([, value]) => value !== undefined);
        expect([held.length, held.filter(([key, value]) => expected.get(key) !== value)]).toEqual([
          expected.size,
          [],
        ]);
      }
    },
  );
});
