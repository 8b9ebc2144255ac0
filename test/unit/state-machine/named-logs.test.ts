/**
 * Named logs, against a model: plain arrays that are changed by the same entries. Crashes and
 * restarts happen in between, and the node continues from its last checkpoint.
 */
import { afterEach, expect, test } from "vitest";

import { decodeBatch, encodeRecords } from "../../../src/common/record.ts";
import { systemClock } from "../../../src/common/system.ts";
import { encodeAppends, encodeParts, encodeSettings } from "../../../src/state-machine/command.ts";
import type { Append } from "../../../src/state-machine/command.ts";
import { StateMachine } from "../../../src/state-machine/state-machine.ts";
import type { Applied } from "../../../src/state-machine/state-machine.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../src/storage/commit-log/commit-log.ts";
import { CommitLogs } from "../../../src/storage/commit-log/commit-logs.ts";
import { logDirectory, segmentPath } from "../../../src/storage/commit-log/segment.ts";
import { frameBytesOf, readHeader } from "../../../src/storage/frame.ts";
import type { FrameHeader } from "../../../src/storage/frame.ts";
import { manualClock, quickDisk, randomFrom } from "../storage/simulated.ts";
import { encodeLogChanges } from "./commands.ts";

const retention = { retentionBytes: 0, retentionMs: 0 };
const opened: CommitLogs[] = [];

afterEach(async () => {
  for (const logs of opened.splice(0)) await logs.close();
});

class Node {
  readonly entries: Buffer[] = [];
  checkpoint: Checkpoint = emptyCheckpoint;
  logs!: CommitLogs;
  machine!: StateMachine;
  readonly clock = manualClock();

  disk = quickDisk();

  async open(): Promise<this> {
    const fail = (error: Error): void => {
      throw error;
    };
    // Nothing stays in memory, so reads go to the files.
    const options = { ...commitLogDefaults, tailCacheBytes: 0 };
    this.logs = await CommitLogs.open(this.disk, this.clock, this.checkpoint, options, fail);
    opened.push(this.logs);
    this.machine = new StateMachine(this.logs, this.checkpoint, systemClock);
    for (const [at, frame] of this.entries.entries()) {
      if (at + 1 > this.machine.appliedIndex) this.#step(frame, at + 1);
    }
    return this;
  }

  apply(frame: Buffer): Applied {
    this.entries.push(frame);
    return this.#step(frame, this.entries.length);
  }

  #step(frame: Buffer, index: number): Applied {
    return this.machine.apply({ index, term: 1, kind: "command", frame: Buffer.from(frame) });
  }

  async save(): Promise<void> {
    const checkpoint = this.machine.capture();
    await this.logs.sync();
    this.checkpoint = structuredClone(checkpoint);
    await this.logs.removeTrimmed(checkpoint);
  }

  async crash(): Promise<void> {
    opened.splice(0);
    this.disk = this.disk.crash("lose-unsynced");
    await this.open();
  }

  /** The headers of the frames in a log's files. */
  headersOf(log: number): FrameHeader[] {
    return this.logs.stateOf(log).segments.flatMap((ref) => {
      const bytes = this.disk.snapshotBytes(segmentPath(ref)) ?? Buffer.alloc(0);
      const headers: FrameHeader[] = [];
      for (let at = 0; at < ref.bytes;) {
        const header = readHeader(bytes, at);
        if (header === undefined) throw new Error("a file has only whole frames");
        headers.push(header);
        at += frameBytesOf(header);
      }
      return headers;
    });
  }

  async texts(log: number): Promise<string[]> {
    const found: string[] = [];
    const commitLog = this.logs.at(log);
    for (let next = commitLog.startOffset; next < commitLog.endOffset;) {
      for (const batch of await commitLog.read(next, 10_000)) {
        for (const record of decodeBatch(batch)) {
          expect(record.offset).toBe(next);
          next += 1;
          found.push(record.value.toString());
        }
      }
    }
    return found;
  }
}

async function started(): Promise<Node> {
  const node = await new Node().open();
  node.apply(encodeSettings({ clusterId: "c1", segmentBytes: 2048 }, 1));
  return node;
}

function appendOf(log: number, ...texts: string[]): Append {
  const records = encodeRecords(texts.map((text) => ({ value: Buffer.from(text) })));
  return { log, records, count: texts.length };
}

const created = (name: string): Buffer => encodeLogChanges({ create: [{ name, ...retention }] }, 1);

test.each([1, 2, 3, 4])(
  "named logs have the same records as a model, even after crashes (seed %i)",
  async (seed) => {
    const random = randomFrom(seed);
    const pick = (count: number): number => Math.floor(random.next() * count);
    const node = await started();
    /**
     * For the number of each log: all texts that were ever appended, their positions, and the start
     * offset.
     */
    const model = new Map<number, { texts: string[]; positions: number[]; start: number }>();
    let nextLog = 1;
    let position = 0;
    for (let step = 0; step < 400; step += 1) {
      const choice = random.next();
      const known = [...model.keys()];
      if (choice < 0.06 && known.length < 20) {
        node.apply(created(`log-${String(nextLog)}`));
        model.set(nextLog, { texts: [], positions: [], start: 0 });
        nextLog += 1;
      } else if (choice < 0.08 && known.length > 3) {
        const log = known[pick(known.length)] ?? 0;
        node.apply(encodeLogChanges({ delete: [log] }, step));
        model.delete(log);
      } else if (choice < 0.12 && known.length > 0) {
        const log = known[pick(known.length)] ?? 0;
        const held = model.get(log) ?? { texts: [], positions: [], start: 0 };
        const start = Math.min(held.texts.length, held.start + pick(40));
        held.start = start;
        node.apply(encodeLogChanges({ trim: [[log, start]] }, step));
      } else if (choice < 0.16) {
        await node.save();
      } else if (choice < 0.18) {
        await node.crash();
      } else if (known.length > 0) {
        // A deleted or unknown log gets nothing, and doesn't disturb the others.
        const wanted = [...new Set([0, 1, 2].map(() => 1 + pick(nextLog)))].sort((a, b) => a - b);
        const parts = wanted.map((log) => {
          const texts = Array.from(
            { length: 1 + pick(3) },
            () => `${String(step)}${".".repeat(pick(300))}`,
          );
          const held = model.get(log);
          held?.texts.push(...texts);
          for (const _ of held === undefined ? [] : texts) {
            held?.positions.push(position);
            position += 1;
          }
          return { log, appends: [appendOf(log, ...texts)] };
        });
        const applied = node.apply(encodeParts(parts, step));
        expect(applied.parts?.map(({ isGone }) => isGone)).toEqual(
          wanted.map((log) => !model.has(log)),
        );
      }
    }
    for (const isAfterCrash of [false, true]) {
      if (isAfterCrash) await node.crash();
      expect(node.logs.all().slice(1)).toEqual([...model.keys()]);
      for (const [log, { texts, start }] of model) {
        expect(node.logs.at(log).startOffset, `log ${String(log)}`).toBe(start);
        expect(await node.texts(log), `log ${String(log)}`).toEqual(texts.slice(start));
      }
    }
    await node.save();
    for (const [log, { positions }] of model) {
      for (const { key, barrier } of node.headersOf(log)) expect(barrier).toBe(positions[key]);
    }
    const directories = await node.disk.list("logs");
    const left = directories.filter((name) => !model.has(Number(name)));
    expect(left, "directories of deleted logs").toEqual([]);
  },
);

test("the positions of records rise across all logs, in the order of the entries", async () => {
  const node = await started();
  node.apply(encodeAppends([{ ...appendOf(0, "before"), log: 0 }], 2));
  node.apply(created("a"));
  node.apply(created("b"));
  node.apply(encodeParts([{ log: 1, appends: [appendOf(1, "x", "y")] }], 3));
  node.apply(encodeAppends([{ ...appendOf(0, "between"), log: 0 }], 4));
  node.apply(encodeParts([{ log: 2, appends: [appendOf(2, "z")] }], 5));
  await node.save();
  const positionOf = (log: number): number | undefined => {
    const bytes = node.disk.snapshotBytes(segmentPath({ log, baseOffset: 0 }));
    return readHeader(bytes ?? Buffer.alloc(0), 0)?.barrier;
  };
  expect([positionOf(1), positionOf(2)]).toEqual([1, 4]);
});

test.each([0, 1])(
  "whoever follows new records hears exactly those that were added (log %s)",
  async (log) => {
    const node = await started();
    node.apply(created("a"));
    const heard: unknown[] = [];
    node.logs.onRecords((from, batch) => {
      const records = Array.from(decodeBatch(batch), ({ offset, value }) => {
        return `${offset}:${value.toString()}`;
      });
      heard.push([from, batch.timestampMs, records]);
    });
    const apply = (timestampMs: number, ...appends: readonly Append[]): void => {
      node.apply(encodeParts([{ log, appends }], timestampMs));
    };
    const refused = { ...appendOf(1, "x", "x"), expectedOffset: 99 };
    apply(7, appendOf(1, "a", "b"), refused, appendOf(1, "c"), refused, appendOf(1, "d"));
    apply(8, refused);
    apply(9, appendOf(1, "e"));
    expect(heard).toEqual([
      [log, 7, ["0:a", "1:b", "2:c", "3:d"]],
      [log, 9, ["4:e"]],
    ]);
  },
);

test("a changed log has all its new and old settings, and a checkpoint keeps those of before", async () => {
  const node = await started();
  node.apply(encodeLogChanges({ create: [{ name: "a", ...retention, keys: true }] }, 1));
  node.apply(created("b"));
  const rowsOf = ({ named }: Checkpoint) => named?.logs.map(({ row }) => row);
  const before = node.machine.capture();
  const change = [{ log: 0, keys: true }, { log: 1, retentionMs: 7 }, { log: 9 }];
  node.apply(encodeLogChanges({ change }, 2));
  const [a, b] = [
    { log: 1, name: "a", ...retention, keys: true },
    { log: 2, name: "b", ...retention },
  ];
  expect(rowsOf(before)).toEqual([a, b]);
  expect(rowsOf(node.machine.capture())).toEqual([{ ...a, retentionMs: 7 }, b]);
  expect(node.machine.logTable.withKeys()).toEqual([0, 1]);
  expect(["a", "b", "c"].map((name) => node.machine.logTable.find(name))).toEqual([
    1,
    2,
    undefined,
  ]);
});

test("named logs don't change the files of the default log", async () => {
  const plain = await started();
  const other = await started();
  other.apply(created("a"));
  for (const node of [plain, other]) {
    for (let at = 0; at < 60; at += 1) {
      const append = { ...appendOf(0, `${String(at)}${"-".repeat(100)}`), log: 0 };
      node.apply(encodeAppends([append], at));
      if (node === other) node.apply(encodeParts([{ log: 1, appends: [appendOf(1, "x")] }], at));
    }
    await node.save();
  }
  const names = await plain.disk.list("log");
  expect(names.length).toBeGreaterThan(4);
  expect(await other.disk.list("log")).toEqual(names);
  for (const name of names) {
    const [one, two] = [plain, other].map(({ disk }) => disk.snapshotBytes(`log/${name}`));
    expect(one?.equals(two ?? Buffer.alloc(0)), name).toBe(true);
  }
  expect(plain.checkpoint).not.toHaveProperty("named");
  expect(await plain.disk.list("logs")).toEqual([]);
});

test("idle named logs keep no file open and no timer, and later continue where they were", async () => {
  const node = await started();
  for (let log = 1; log <= 50; log += 1) {
    node.apply(created(`log-${String(log)}`));
    node.apply(encodeParts([{ log, appends: [appendOf(log, "first")] }], 1));
  }
  for (let round = 0; round < 3; round += 1) {
    node.clock.advance(60_000);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  expect(node.clock.pendingCount).toBe(0);
  node.apply(encodeParts([{ log: 7, appends: [appendOf(7, "second")] }], 2));
  expect(await node.texts(7)).toEqual(["first", "second"]);
  await node.save();
  await node.crash();
  expect(await node.texts(7)).toEqual(["first", "second"]);
  expect(await node.texts(8)).toEqual(["first"]);
});

test("a named log never serves a frame from another log's file", async () => {
  const node = await started();
  for (const [log, text] of [
    [1, "mine"],
    [2, "your"],
  ] as const) {
    node.apply(created(`log-${String(log)}`));
    node.apply(encodeParts([{ log, appends: [appendOf(log, text)] }], 1));
  }
  await node.save();
  await node.crash();
  const [own, other] = [1, 2].map((log) => segmentPath({ log, baseOffset: 0 }));
  const bytes = node.disk.snapshotBytes(other ?? "");
  await node.disk.remove(own ?? "");
  const file = await node.disk.create(own ?? "");
  await new Promise((resolve) => file.write(0, [bytes ?? Buffer.alloc(0)], resolve));
  await new Promise((resolve) => file.sync(resolve));
  await node.disk.syncDirectory(logDirectory(1));
  await expect(node.texts(1)).rejects.toThrow("damaged");
  expect(await node.texts(2)).toEqual(["your"]);
  await expect(node.crash()).rejects.toMatchObject({ file: own });
});

test("producers are remembered in the order of their records in all logs, even if appends are dropped", async () => {
  const node = await started();
  node.apply(created("a"));
  const producer = (id: string, sequence: number) => ({ producer: { id, sequence } });
  const retried = { ...appendOf(1, "x", "y", "z"), ...producer("p/retries", 1) };
  node.apply(encodeParts([{ log: 1, appends: [retried] }], 2));
  for (let round = 0; round < 5; round += 1) {
    const fresh = { ...appendOf(1, "new"), ...producer(`p/new-${String(round)}`, 1) };
    const applied = node.apply(encodeParts([{ log: 1, appends: [retried, fresh] }], 3));
    expect(applied.parts?.[0]?.dropped).toHaveLength(1);
    const other = {
      ...appendOf(0, "d"),
      log: 0,
      ...producer(`p/other-${String(round)}`, 1),
    };
    node.apply(encodeAppends([other], 4));
  }
  const { producers } = node.machine.capture();
  const positions = producers.map(({ position }) => position ?? -1);
  // The first append has three records, and each later one has a single record.
  expect(positions).toEqual([0, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
  await node.save();
  await node.crash();
  expect(node.machine.capture().producers).toEqual(producers);
  expect(node.machine.settlementOf({ id: "p/new-3", sequence: 1 }, 1)).toMatchObject({ offset: 6 });
  expect(node.machine.settlementOf({ id: "p/new-3", sequence: 1 }, 0)).toBe("open");
});
