import { cp, mkdtemp, readFile, readdir, rm, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { crc32 } from "node:zlib";

import { Level } from "level";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { MockInstance } from "vitest";

import { systemClock } from "../../../../src/common/system.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { LevelDbCheckpointStore } from "../../../../src/storage/checkpoint/leveldb-checkpoint.ts";
import { DamageError, IntactDataError } from "../../../../src/storage/damage.ts";
import { checkpointContract, checkpointWith, namedWith } from "./checkpoint-contract.ts";

async function makeDirectory(): Promise<string> {
  return mkdtemp(join(tmpdir(), "proglog-checkpoint-"));
}

/** A checkpoint with rows of every kind. */
function withAllRows(numbers: readonly number[]): Checkpoint {
  const producers = numbers.map((offset) => ({
    id: `p${offset}`,
    appends: [{ sequence: 1, offset, count: 1, timestampMs: 9 }],
  }));
  return { ...checkpointWith(numbers.length), producers, ...namedWith(numbers) };
}

/** What the store uses of LevelDB's batches. */
interface Batch {
  readonly length: number;
  write: (this: Batch, options: { readonly sync?: boolean }) => Promise<void>;
}

checkpointContract("a LevelDbCheckpointStore", async () => {
  const directory = await makeDirectory();
  return {
    open: () => LevelDbCheckpointStore.open(directory),
    dispose: () => rm(directory, { recursive: true }),
  };
});

describe("a LevelDbCheckpointStore", () => {
  let directory: string;

  beforeEach(async () => {
    directory = await makeDirectory();
  });

  afterEach(async () => {
    await rm(directory, { recursive: true });
  });

  async function saved(...segmentCounts: number[]): Promise<void> {
    const store = await LevelDbCheckpointStore.open(directory);
    for (const count of segmentCounts) await store.save(checkpointWith(count));
    await store.close();
  }

  async function load(from = directory): Promise<unknown> {
    const store = await LevelDbCheckpointStore.open(from);
    try {
      return await store.load();
    } finally {
      await store.close();
    }
  }

  test("keeps its checkpoint when its process is killed", async () => {
    const store = await LevelDbCheckpointStore.open(directory);
    await store.save(checkpointWith(5));
    const copy = `${directory}-copy`;
    await cp(directory, copy, { recursive: true });
    await store.close();
    expect(await load(copy)).toEqual(checkpointWith(5));
    await rm(copy, { recursive: true });
  });

  test("reports damage or loads an older checkpoint if one of its files is missing or cut", async () => {
    await saved(3);
    await saved(5);
    const names = (await readdir(directory)).filter((name) => !/^LO/.test(name));
    expect(names.length).toBeGreaterThanOrEqual(4);
    for (const name of names) {
      for (const spoil of [rm, async (path: string) => truncate(path, 3)]) {
        const copy = `${directory}-copy`;
        await cp(directory, copy, { recursive: true });
        await spoil(join(copy, name));
        const outcome = await load(copy).catch((error: unknown) => error);
        const isOlder = !(outcome instanceof Error);
        expect(isOlder || outcome instanceof DamageError, `${name}: ${String(outcome)}`).toBe(true);
        await rm(copy, { recursive: true });
      }
    }
  });

  test("lets the node do other work while it writes many new logs", async () => {
    let turn = 0;
    let isSaving = true;
    const count = (): void => {
      turn += 1;
      if (isSaving) setImmediate(count);
    };
    /** How many rows were encoded in each turn of the event loop. */
    const encoded: number[] = [];
    const state = { segments: [], startOffset: 0, endOffset: 0 };
    const logs = Array.from({ length: 5_000 }, (_, log) => ({
      row: {
        log,
        get name() {
          encoded[turn] = (encoded[turn] ?? 0) + 1;
          return `log-${log}`;
        },
        retentionBytes: 0,
        retentionMs: 0,
      },
      state,
    }));
    const ends = { nextLog: 5_000, position: 0, defaultRetention: {}, nextCursor: 0 };
    const store = await LevelDbCheckpointStore.open(directory, systemClock);
    setImmediate(count);
    await store.save({ ...checkpointWith(1), named: { ...ends, logs } });
    isSaving = false;
    await store.close();
    expect(Math.max(...Object.values(encoded))).toBeLessThan(1_000);
  });

  test("refuses a value that was changed", async () => {
    await saved(5);
    const level = new Level(directory, { compression: false });
    for (const key of ["meta", "segment/00000000000000000100"]) {
      const text = await level.get(key);
      if (text === undefined) throw new Error(`there is no ${key}`);
      await level.put(key, text.replace("5", "6"));
      await level.close();
      await expect(load()).rejects.toThrow(DamageError);
      await level.open();
      await level.put(key, text);
    }
    await level.close();
    expect(await load()).toEqual(checkpointWith(5));
  });

  test("refuses to load a checkpoint that lacks a segment or its meta row", async () => {
    for (const key of ["segment/00000000000000000200", "meta"]) {
      await saved(5);
      const level = new Level(directory, { compression: false });
      await level.del(key);
      await level.close();
      await expect(load()).rejects.toThrow(DamageError);
      await rm(directory, { recursive: true });
    }
    await saved(1);
  });

  test("loads an older checkpoint, loads none or fails if its files are cut, but never loads a mixture", async () => {
    await saved(3, 6, 9);
    const [log = ""] = (await readdir(directory)).filter((name) => name.endsWith(".log"));
    const whole = await readFile(join(directory, log));
    const wanted = new Set([3, 6, 9].map((count) => JSON.stringify(checkpointWith(count))));
    for (let bytes = whole.length; bytes >= 0; bytes -= 97) {
      const copy = `${directory}-copy`;
      await cp(directory, copy, { recursive: true });
      await writeFile(join(copy, log), whole.subarray(0, bytes));
      const found = await load(copy).catch((error: unknown) => error);
      if (found !== undefined && !(found instanceof Error)) {
        expect(wanted).toContain(JSON.stringify(found));
      }
      await rm(copy, { recursive: true });
    }
  });

  async function withLevel<T>(use: (level: Level) => Promise<T>): Promise<T> {
    const level = new Level(directory, { compression: false });
    await level.open();
    try {
      return await use(level);
    } finally {
      await level.close();
    }
  }

  async function save(checkpoint: Checkpoint): Promise<void> {
    const store = await LevelDbCheckpointStore.open(directory);
    await store.save(checkpoint);
    await store.close();
  }

  /** Watches the writes of all batches until the test ends. */
  async function watchWrites(): Promise<MockInstance<Batch["write"]>> {
    const batches = await withLevel(async (level) => {
      const batch = level.batch();
      await batch.close();
      return Object.getPrototypeOf(batch) as Batch;
    });
    const write = vi.spyOn(batches, "write");
    onTestFinished(() => write.mockRestore());
    return write;
  }

  test.each([
    "producer/p1",
    "cursor/0000000001",
    "log/0000000001",
    "segment/0000000001/00000000000000000090",
  ])("refuses a checkpoint whose row %s is changed or missing", async (key) => {
    await save(withAllRows([1, 2]));
    await withLevel(async (level) => level.put(key, `${await level.get(key)} `));
    await expect(load()).rejects.toThrow(`the value of ${key} is damaged`);
    await withLevel(async (level) => level.del(key));
    await expect(load()).rejects.toThrow("the checkpoint is incomplete");
  });

  test("refuses a checkpoint that lacks the row of a log without segments", async () => {
    const { named, cursors } = namedWith([1]);
    const state = { segments: [], startOffset: 0, endOffset: 0 };
    const logs = named.logs.map(({ row }) => ({ row, state }));
    await save({ ...checkpointWith(1), cursors, named: { ...named, logs } });
    await withLevel(async (level) => level.del("log/0000000001"));
    await expect(load()).rejects.toThrow("the checkpoint is incomplete");
  });

  test("uses the oldest format that holds the state, and doesn't take a newer format for damage", async () => {
    const meta = async (): Promise<object> =>
      withLevel(async (level) => JSON.parse((await level.get("meta")).slice(8)) as object);
    await save(checkpointWith(2));
    expect(await meta()).toMatchObject({ format: 1 });
    await save(withAllRows([1]));
    expect(await meta()).toMatchObject({ format: 2 });
    const floors = { queue: 3, epoch: 7, position: 9 };
    await save({ ...checkpointWith(2), floors });
    expect([await meta(), await load()]).toMatchObject([{ format: 3 }, { floors }]);
    await save({ ...checkpointWith(2), floors, format: 4 });
    expect([await meta(), await load()]).toMatchObject([{ format: 4 }, { format: 4 }]);
    // A newer format may count its rows differently.
    const json = JSON.stringify({ ...(await meta()), format: 14, segmentCount: 99 });
    const text = crc32(json).toString(16).padStart(8, "0") + json;
    await withLevel(async (level) => level.put("meta", text));
    await expect(load()).rejects.toBeInstanceOf(IntactDataError);
  });

  test("doesn't take a database that is in use for a damaged one", async () => {
    await withLevel(async () => {
      await expect(load()).rejects.toMatchObject({ name: "DiskError", fault: "locked" });
    });
  });

  test("writes one synced batch for each checkpoint, with only the rows that changed", async () => {
    const write = await watchWrites();
    const checkpoint = withAllRows([1, 2, 3]);
    const store = await LevelDbCheckpointStore.open(directory);
    await store.save(checkpoint);
    await store.save({ ...checkpoint, appliedIndex: 99 });
    await store.close();
    expect(write.mock.calls).toEqual([[{ sync: true }], [{ sync: true }]]);
    // Only `meta` and `sum`.
    expect(write.mock.contexts.at(-1)).toHaveLength(2);
  });

  test.each([true, false])(
    "saves a whole checkpoint after a failed save (which reached the disk: %s)",
    async (isWritten) => {
      const write = await watchWrites();
      const [first, failed] = [withAllRows([1, 2]), withAllRows([2, 3, 4])];
      const store = await LevelDbCheckpointStore.open(directory);
      await store.save(first);
      write.mockImplementationOnce(async function (this: Batch, options) {
        if (isWritten) await this.write(options);
        throw new Error("IO error: No space left on device");
      });
      await expect(store.save(failed)).rejects.toMatchObject({ fault: "full" });
      const next = isWritten ? first : failed;
      await store.save(next);
      await store.close();
      expect(await load()).toEqual(next);
    },
  );

  test("doesn't open its database again once it is closed", async () => {
    const write = await watchWrites();
    const store = await LevelDbCheckpointStore.open(directory);
    write.mockRejectedValueOnce(new Error("IO error"));
    await expect(store.save(checkpointWith(1))).rejects.toMatchObject({ fault: "io" });
    await store.close();
    await expect(store.save(checkpointWith(2))).rejects.toThrow("closed");
    expect(await load()).toBeUndefined();
  });
});
