/**
 * Small named logs on a disk that is often full and sometimes refuses to delete files, with crashes
 * in between: no record is missing, no file is left behind, and no count goes wrong.
 */
import { afterEach, expect, test } from "vitest";

import { decodeBatch } from "../../../../src/common/record.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../../src/storage/commit-log/commit-log.ts";
import { indexName, logDirectory, storeName } from "../../../../src/storage/commit-log/segment.ts";
import type { DiskCall, DiskVerdict } from "../../../../src/testing/simulated/disk.ts";
import { quickDisk, randomFrom, settled } from "../simulated.ts";
import { add, checkpointOf, closeAll, crashed, open } from "./commit-logs-fixture.ts";
import type { Node } from "./commit-logs-fixture.ts";

afterEach(closeAll);

const options = { unwrittenBytesMax: 4000 };

/** A change that all nodes make at the same entry. */
type Change = (node: Node) => void;

/** All texts that were ever appended to each log, by its number. */
type Texts = Map<number, string[]>;

interface Saved {
  readonly checkpoint: Checkpoint;
  readonly texts: Texts;
  /** Number of changes before the checkpoint. */
  readonly made: number;
}

/** Makes random changes. They can be repeated after a crash, and then have the same result. */
class Changes {
  readonly texts: Texts = new Map();
  readonly made: Change[] = [];
  readonly #pick: (count: number) => number;
  #nextLog = 1;

  constructor(pick: (count: number) => number) {
    this.#pick = pick;
  }

  make(node: Node): void {
    const change = this.#next(node);
    this.made.push(change);
    change(node);
  }

  #next({ logs }: Node): Change {
    const { texts } = this;
    const pick = this.#pick;
    const log = [...texts.keys()][pick(texts.size)];
    const choice = pick(10);
    if (log === undefined || (choice === 0 && texts.size < 8)) {
      const added = this.#nextLog;
      this.#nextLog += 1;
      texts.set(added, []);
      return (node) => node.logs.create(added);
    }
    if (choice === 1 && texts.size > 1) {
      texts.delete(log);
      return (node) => node.logs.delete(log);
    }
    if (choice === 2) {
      const { startOffset, endOffset } = logs.stateOf(log);
      const wanted = startOffset + pick(endOffset - startOffset + 1);
      return (node) => node.logs.trim(log, wanted);
    }
    const text = `${String(texts.get(log)?.length)}${"-".repeat(pick(600))}`;
    texts.get(log)?.push(text);
    return (node) => add(node, log, text);
  }
}

/** The logs have the records that were appended, except the trimmed ones. */
async function expectRecords({ logs }: Node, texts: Texts): Promise<void> {
  expect(logs.all().slice(1)).toEqual([...texts.keys()]);
  for (const [log, expected] of texts) {
    const { startOffset, endOffset } = logs.stateOf(log);
    const found: string[] = [];
    while (startOffset + found.length < endOffset) {
      for (const batch of await logs.at(log).read(startOffset + found.length, 10_000)) {
        for (const { value } of decodeBatch(batch)) found.push(value.toString());
      }
    }
    expect(found, `log ${String(log)}`).toEqual(expected.slice(startOffset));
  }
}

/** The disk has the files of all segments, and no others. */
async function expectFiles({ disk, logs }: Node): Promise<void> {
  const directories = await disk.list("logs");
  const known = logs
    .all()
    .slice(1)
    .map((log) => logDirectory(log));
  expect(known).toEqual(expect.arrayContaining(directories.map((name) => `logs/${name}`)));
  for (const log of logs.all().slice(1)) {
    const directory = logDirectory(log);
    const bases = logs.stateOf(log).segments.map(({ baseOffset }) => baseOffset);
    const names = known.includes(directory) ? await disk.list(directory) : [];
    const wanted = bases.map((base) => storeName(base));
    const allowed = new Set([...wanted, ...bases.map((base) => indexName(base))]);
    expect(names, directory).toEqual(expect.arrayContaining(wanted));
    // After a crash, the draft of an index may stay until a later start. It is small.
    const left = names.filter((name) => !allowed.has(name) && !name.endsWith(".index.tmp"));
    expect(left, directory).toEqual([]);
  }
}

/** Appends until the node would apply no more entries. @returns The number of appends. */
function fill(node: Node): number {
  const [log = 0] = node.logs.all().slice(1);
  let count = 0;
  for (; !node.logs.isBehind && count < 100; count += 1) add(node, log, "x".repeat(100));
  return count;
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  "the disk has all records of a checkpoint, and only files that a log needs (seed %i)",
  async (seed) => {
    const random = randomFrom(seed);
    const pick = (count: number): number => Math.floor(random.next() * count);
    const changes = new Changes(pick);
    let node = await open(quickDisk(seed), emptyCheckpoint, options);
    let saved: Saved = { checkpoint: emptyCheckpoint, texts: new Map(), made: 0 };
    let isCleaning = false;

    const trouble = (): void => {
      const full = ["write", "syncDirectory", "", "", ""][pick(5)];
      node.disk.onCall = ({ operation, path }) => {
        if (operation === full && (operation === "write" || path === "logs")) return "full";
        return isCleaning && operation.startsWith("remove") && pick(5) === 0 ? "io" : "ok";
      };
    };
    /** Saves a checkpoint, as a node does. If one step fails, the next checkpoint repeats it. */
    const save = async (changeCount: number): Promise<void> => {
      const texts = structuredClone(changes.texts);
      const next = { checkpoint: checkpointOf(node), texts, made: changes.made.length };
      for (let at = 0; at < changeCount; at += 1) changes.make(node);
      await node.logs.sync();
      saved = next;
      isCleaning = true;
      await node.logs.removeTrimmed(next.checkpoint).finally(() => (isCleaning = false));
    };
    /** Lets time pass until a promise settles, because a full disk is only tried again later. */
    const whileTimePasses = async (promise: Promise<void>): Promise<void> => {
      let isOver = false;
      void promise.finally(() => (isOver = true)).catch(() => undefined);
      while (!isOver) {
        await settled(1);
        node.clock.advance(commitLogDefaults.fullRetryMs);
      }
      await promise;
    };

    const saveIfPossible = async (changeCount: number): Promise<void> =>
      whileTimePasses(save(changeCount)).catch(() => undefined);
    const crash = async (): Promise<void> => {
      const mode = (["lose-unsynced", "keep-some", "kill"] as const)[pick(3)] ?? "kill";
      node = await crashed(node, mode, saved.checkpoint, options);
      // Logs that are read don't rest any more, which changes how they are cleaned up.
      if (pick(3) > 0) await expectRecords(node, saved.texts);
      for (const change of changes.made.slice(saved.made)) change(node);
      await expectRecords(node, changes.texts);
    };
    /** Logs that aren't used for two minutes rest. */
    const rest = async (): Promise<void> => {
      for (let minute = 0; minute < 2; minute += 1) {
        node.clock.advance(60_000);
        await settled(2);
      }
    };

    for (let round = 0; round < 60; round += 1) {
      trouble();
      for (let at = pick(12); at > 0; at -= 1) changes.make(node);
      await settled(1);
      if (pick(3) > 0) await saveIfPossible(pick(4));
      if (pick(8) === 0) await rest();
      if (pick(3) === 0) await crash();
    }

    // Both before and after the last crash, deleting a file fails.
    const stuck = ({ operation }: DiskCall): DiskVerdict =>
      isCleaning && operation.startsWith("remove") ? "io" : "ok";
    node.disk.onCall = stuck;
    await saveIfPossible(20);
    await crash();
    node.disk.onCall = stuck;
    await saveIfPossible(20);
    node.disk.onCall = undefined;
    await whileTimePasses(save(20));
    await rest();
    await whileTimePasses(save(0));
    await expectRecords(node, changes.texts);
    await expectFiles(node);
    expect([node.logs.isFull, node.logs.hasTrimmed]).toEqual([false, false]);
    const fresh = await open(quickDisk(), emptyCheckpoint, options);
    fresh.logs.create(1);
    expect(fill(node)).toBe(fill(fresh));
  },
);
