/**
 * The state machine: its state depends only on the entries.
 */
import { expect, test } from "vitest";

import { decodeBatch, encodeRecords } from "../../../src/common/record.ts";
import { systemClock } from "../../../src/common/system.ts";
import { encodeAppends, encodeSettings } from "../../../src/state-machine/command.ts";
import type { Append } from "../../../src/state-machine/command.ts";
import { appendCountMax } from "../../../src/state-machine/producers.ts";
import { StateMachine } from "../../../src/state-machine/state-machine.ts";
import type { Input } from "../../../src/state-machine/state-machine.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../src/storage/commit-log/commit-log.ts";
import type { CommitLog } from "../../../src/storage/commit-log/commit-log.ts";
import { CommitLogs } from "../../../src/storage/commit-log/commit-logs.ts";
import { controlFrame, frameKinds } from "../../../src/storage/frame.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import { manualClock, quickDisk, randomFrom, slowDisk, unevenDisk } from "../storage/simulated.ts";
import { firstPart, encodeCursorChanges, encodeTrim } from "./commands.ts";

interface Node {
  readonly disk: SimulatedDisk;
  readonly logs: CommitLogs;
  readonly log: CommitLog;
  readonly machine: StateMachine;
}

async function open(disk: SimulatedDisk, checkpoint = emptyCheckpoint): Promise<Node> {
  const logs = await CommitLogs.open(
    disk,
    manualClock(),
    checkpoint,
    { ...commitLogDefaults, tailCacheBytes: 64 * 1024 * 1024 },
    (error) => {
      throw error;
    },
  );
  const machine = new StateMachine(logs, checkpoint, systemClock);
  return { disk, logs, log: logs.default, machine };
}

const settings = { clusterId: "c1", segmentBytes: 4096 };

function settle(machine: StateMachine, index = 1): void {
  const frame = encodeSettings(settings, 5);
  machine.apply({ index, term: 1, kind: "command", frame });
}

async function settled(): Promise<Node> {
  const node = await open(quickDisk());
  settle(node.machine);
  return node;
}

function appendOf(texts: readonly string[], expectedOffset?: number): Append {
  const records = encodeRecords(texts.map((text) => ({ value: Buffer.from(text) })));
  return { log: 0, records, count: texts.length, expectedOffset };
}

function command(index: number, appends: readonly Append[], timestampMs = 10): Input {
  return { index, term: 1, kind: "command", frame: encodeAppends(appends, timestampMs) };
}

function apply(
  node: Node,
  appends: readonly Append[],
  timestampMs = 10,
): ReturnType<typeof firstPart> {
  return firstPart(
    node.machine.apply(command(node.machine.appliedIndex + 1, appends, timestampMs)),
  );
}

async function texts({ log }: Node): Promise<string[]> {
  const found: string[] = [];
  for (let offset = 0; offset < log.endOffset;) {
    for (const batch of await log.read(offset, 64 * 1024)) {
      for (const record of decodeBatch(batch)) {
        expect(record.offset).toBe(found.length);
        found.push(record.value.toString());
      }
      offset = batch.offset + batch.count;
    }
  }
  return found;
}

test("records get offsets in the order of the entries, without gaps", async () => {
  const node = await settled();
  expect(apply(node, [appendOf(["a", "b"])])).toMatchObject({ offset: 0, dropped: [] });
  expect(apply(node, [appendOf(["c"]), appendOf(["d"])])).toMatchObject({ offset: 2 });
  expect(await texts(node)).toEqual(["a", "b", "c", "d"]);
});

test.each([{}, { clusterId: "c", segmentBytes: 0.5 }])(
  "settings like %j stop the node",
  async (settings) => {
    const { machine } = await open(quickDisk());
    const frame = encodeSettings(settings as Parameters<typeof encodeSettings>[0], 1);
    expect(() => machine.apply({ index: 1, term: 1, kind: "command", frame })).toThrow(
      "settings name",
    );
  },
);

test("no-ops and configurations take no offset", async () => {
  const node = await settled();
  apply(node, [appendOf(["a"])]);
  node.machine.apply({ index: 3, term: 2, kind: "noop" });
  node.machine.apply({ index: 4, term: 2, kind: "configuration", configuration: "{}" });
  const next = { ...command(5, [appendOf(["b"])]), term: 2 } as Input;
  expect(firstPart(node.machine.apply(next))).toMatchObject({ offset: 1 });
  expect(node.machine.capture()).toMatchObject({
    appliedIndex: 5,
    appliedTerm: 2,
    configurationIndex: 4,
    configuration: "{}",
  });
});

test("an expected offset counts earlier appends of the same entry, except for dropped ones", async () => {
  const node = await settled();
  const applied = apply(node, [
    appendOf(["a"], 0),
    appendOf(["b", "b"], 7),
    appendOf(["c"], 1),
    appendOf(["d"]),
    appendOf(["e"], 99),
    appendOf(["f"], 3),
  ]);
  expect(applied.dropped).toMatchObject([
    { firstRecord: 1, count: 2, why: { type: "mismatch", actualOffset: 1 } },
    { firstRecord: 5, count: 1, why: { type: "mismatch", actualOffset: 3 } },
  ]);
  expect(await texts(node)).toEqual(["a", "c", "d", "f"]);
});

test("records are intact on disk after a part of their entry was dropped", async () => {
  const node = await settled();
  apply(node, [appendOf(["a"]), appendOf(["b"], 9), appendOf(["c"])]);
  await node.log.sync();
  const checkpoint = node.machine.capture();
  await node.log.close();
  const again = await open(node.disk, checkpoint);
  expect(await texts(again)).toEqual(["a", "c"]);
});

test("a retry gets its first answer, even if its condition is no longer met", async () => {
  const node = await settled();
  const append = { ...appendOf(["a"], 0), producer: { id: "p/a", sequence: 1 } };
  expect(apply(node, [append]).dropped).toEqual([]);
  expect(apply(node, [append]).dropped).toMatchObject([
    { why: { type: "duplicate", original: { offset: 0, count: 1, timestampMs: 10 } } },
  ]);
});

test("an append that didn't match its condition can be corrected under the same sequence", async () => {
  const node = await settled();
  const producer = { id: "p/a", sequence: 1 };
  const why = { type: "mismatch", actualOffset: 0 };
  expect(apply(node, [{ ...appendOf(["a"], 7), producer }]).dropped).toMatchObject([{ why }]);
  expect(apply(node, [{ ...appendOf(["a"], 0), producer }]).dropped).toEqual([]);
  expect(await texts(node)).toEqual(["a"]);
});

test("a retry adds nothing, even if later appends of its producer have pushed it out of memory", async () => {
  const node = await settled();
  const retried = (sequence: number): Append => {
    return { ...appendOf([`${sequence}`]), producer: { id: "p/a", sequence } };
  };
  for (let sequence = 0; sequence <= appendCountMax; sequence += 1)
    apply(node, [retried(sequence)]);
  const { dropped } = apply(node, [retried(0), appendOf(["z"])]);
  expect(dropped).toMatchObject([{ firstRecord: 0, count: 1, why: { type: "too-old" } }]);
  expect(await texts(node)).toEqual(["0", "1", "2", "3", "4", "5", "z"]);
});

test("an entry whose appends are all dropped adds nothing", async () => {
  const node = await settled();
  const applied = apply(node, [appendOf(["a"], 5), appendOf(["b"], 6)]);
  expect(applied.dropped).toHaveLength(2);
  expect(node.log.endOffset).toBe(0);
  expect(apply(node, [appendOf(["c"], 0)])).toMatchObject({ offset: 0, dropped: [] });
  expect(await texts(node)).toEqual(["c"]);
});

test("dropped appends leave no gaps at any place in an entry", async () => {
  const random = randomFrom(7);
  const node = await settled();
  const model: string[] = [];
  for (let entry = 0; entry < 200; entry += 1) {
    const appends: Append[] = [];
    const kept: string[] = [];
    for (let at = 0; at < 1 + Math.floor(random.next() * 5); at += 1) {
      const count = 1 + Math.floor(random.next() * 3);
      const words = Array.from({ length: count }, (_, n) => `${entry}.${at}.${n}`);
      const offset = model.length + kept.length;
      const dice = random.next();
      if (dice < 0.3) {
        appends.push(appendOf(words, offset + 1 + Math.floor(random.next() * 3)));
        continue;
      }
      appends.push(appendOf(words, dice < 0.6 ? offset : undefined));
      kept.push(...words);
    }
    expect(apply(node, appends).offset).toBe(model.length);
    model.push(...kept);
    expect(node.log.endOffset).toBe(model.length);
  }
  expect(await texts(node)).toEqual(model);
});

test("timestamps never run backwards, even if the leaders' clocks do", async () => {
  const node = await settled();
  expect(apply(node, [appendOf(["a"])], 1000).timestampMs).toBe(1000);
  expect(apply(node, [appendOf(["b"])], 400).timestampMs).toBe(1000);
  expect(apply(node, [appendOf(["c"])], 1001).timestampMs).toBe(1001);
  expect(node.machine.capture().timestampMs).toBe(1001);
});

test("timestamps never run backwards across a restart", async () => {
  const node = await settled();
  apply(node, [appendOf(["a"])], 1000);
  await node.log.sync();
  const checkpoint = node.machine.capture();
  await node.log.close();
  const again = await open(node.disk, checkpoint);
  expect(apply(again, [appendOf(["b"])], 400).timestampMs).toBe(1000);
});

test("a restored state machine has the state that was captured", async () => {
  const node = await settled();
  for (let at = 0; at < 50; at += 1) apply(node, [appendOf([`${at}`, "x".repeat(300)])]);
  node.machine.apply({ index: 52, term: 3, kind: "configuration", configuration: '{"a":1}' });
  await node.log.sync();
  const checkpoint = node.machine.capture();
  await node.log.close();
  const again = await open(node.disk, checkpoint);
  expect(again.machine.capture()).toEqual(checkpoint);
  expect(again.machine.clusterId).toBe("c1");
  expect(again.machine.appliedIndex).toBe(52);
  expect(await texts(again)).toHaveLength(100);
});

test("a checkpoint that doesn't match the commit log is refused", async () => {
  const node = await settled();
  const checkpoint = { ...node.machine.capture(), endOffset: 1 };
  expect(() => new StateMachine(node.logs, checkpoint, systemClock)).toThrow(
    "matches the checkpoint",
  );
});

test("an entry out of order, or from an older term, stops the state machine", async () => {
  const { machine } = await settled();
  expect(() => machine.apply({ index: 3, term: 1, kind: "noop" })).toThrow("applied in order");
  expect(() => machine.apply({ index: 1, term: 1, kind: "noop" })).toThrow("applied in order");
  machine.apply({ index: 2, term: 4, kind: "noop" });
  expect(() => machine.apply({ index: 3, term: 3, kind: "noop" })).toThrow("terms never fall");
  expect(machine.appliedIndex).toBe(2);
});

test("a command of an unknown kind stops the state machine", async () => {
  const { machine } = await settled();
  const frame = controlFrame(frameKinds.barrier, { key: 2, term: 1 }, Buffer.alloc(0));
  expect(() => machine.apply({ index: 2, term: 1, kind: "command", frame })).toThrow("is known");
  expect(machine.appliedIndex).toBe(1);
});

test("records before the settings, and second settings, stop the state machine", async () => {
  const early = await open(quickDisk());
  expect(() => apply(early, [appendOf(["a"])])).toThrow("settings come before");
  const { machine } = await settled();
  expect(() => {
    settle(machine, 2);
  }).toThrow("gets its settings once");
});

test("segments are the same bytes on every node, whatever the timing of its disk", async () => {
  const random = randomFrom(11);
  const entries: Input[] = [];
  for (let at = 0; at < 150; at += 1) {
    const text = `${at} ${"y".repeat(Math.floor(random.next() * 400))}`;
    const expected = random.next() < 0.2 ? Math.floor(random.next() * 150) : undefined;
    entries.push(command(at + 2, [appendOf([text]), appendOf(["c"], expected)], at));
  }
  const images: Map<string, Buffer | undefined>[] = [];
  for (const disk of [quickDisk(1), slowDisk(2), unevenDisk(3)]) {
    const node = await open(disk);
    settle(node.machine);
    for (const [ordinal, entry] of entries.entries()) {
      const input =
        entry.kind === "command" ? { ...entry, frame: Buffer.from(entry.frame) } : entry;
      node.machine.apply(input);
      // Each node takes checkpoints at its own times, which must not change the bytes.
      if (ordinal % (disk.random.next() < 0.5 ? 7 : 31) === 0) await node.log.sync();
    }
    await node.log.close();
    const names = (await disk.list("log")).filter((name) => name.endsWith(".log"));
    images.push(new Map(names.map((name) => [name, disk.snapshotBytes(`log/${name}`)])));
  }
  expect(images[0]?.size).toBeGreaterThan(5);
  expect(images[1]).toEqual(images[0]);
  expect(images[2]).toEqual(images[0]);
});

test("a void append adds no record, and neither does a late append with its sequence", async () => {
  const node = await settled();
  const producer = { id: "p/a", sequence: 4 };
  const nothing = { log: 0, records: Buffer.alloc(0), count: 0, producer };
  apply(node, [appendOf(["a"])]);
  expect(apply(node, [nothing])).toMatchObject({ offset: 1, dropped: [] });
  expect(node.machine.settlementOf(producer, 0)).toBe("never");
  const late = apply(node, [{ ...appendOf(["late"]), producer }, appendOf(["b"])]);
  expect(late.dropped).toMatchObject([{ firstRecord: 0, count: 1, why: { type: "void" } }]);
  const again = apply(node, [nothing]);
  expect(again.dropped).toMatchObject([{ why: { type: "duplicate", original: { count: 0 } } }]);
  expect(await texts(node)).toEqual(["a", "b"]);
  const { endOffset, producers } = node.machine.capture();
  expect({ endOffset, producers }).toMatchObject({
    endOffset: 2,
    producers: [{ id: "p/a", appends: [{ sequence: 4, offset: 1, count: 0 }] }],
  });
});

test("a void append finds an append that is already in the log", async () => {
  const node = await settled();
  const producer = { id: "p/a", sequence: 4 };
  apply(node, [{ ...appendOf(["a", "b"]), producer }]);
  const { dropped } = apply(node, [{ log: 0, records: Buffer.alloc(0), count: 0, producer }]);
  expect(dropped).toMatchObject([
    { why: { type: "duplicate", original: { offset: 0, count: 2 } } },
  ]);
  expect(node.machine.settlementOf(producer, 0)).toMatchObject({ offset: 0, count: 2 });
});

test("a cursor moves with its append, and stays where it is if the append adds nothing", async () => {
  const node = await settled();
  apply(node, [appendOf(["a", "b", "c", "d"])], 10);
  const create = { type: "create", log: 0, name: "till", offset: 1 } as const;
  const frame = encodeCursorChanges([create], 11);
  node.machine.apply({ index: 3, term: 1, kind: "command", frame });
  const step = (from: number, to: number, epoch = 0) => {
    return { ...appendOf([`${from}-${to}`]), cursor: { cursor: 1, from, to, epoch } };
  };
  const row = () => node.machine.cursors.row(1);
  const producer = { id: "p/a", sequence: 1 };
  // The second append finds the cursor where the first one has put it.
  const first = { ...step(1, 2), producer };
  expect(apply(node, [first, step(1, 2), step(2, 3)], 12).dropped).toMatchObject([
    { firstRecord: 1, why: { type: "cursor", answer: { row: { offset: 2 } } } },
  ]);
  expect(row()).toMatchObject({ offset: 3, movedMs: 12 });
  const refused: readonly (readonly [Append, object])[] = [
    [step(2, 4), { type: "cursor", answer: { row: { offset: 3 } } }],
    [step(3, 4, 7), { type: "cursor", answer: { fault: "taken" } }],
    [step(3, 99), { type: "cursor", answer: { fault: "beyond-end" } }],
    [{ ...step(3, 4), expectedOffset: 99 }, { type: "mismatch" }],
    [
      { ...step(3, 4), producer },
      { type: "duplicate", original: { offset: 4 } },
    ],
  ];
  for (const [append, why] of refused) {
    expect(apply(node, [append], 13).dropped).toMatchObject([{ why }]);
    expect(row()).toMatchObject({ offset: 3, movedMs: 12 });
  }
  // A refused append can be corrected under the same sequence.
  const next = { id: "p/a", sequence: 2 };
  expect(apply(node, [{ ...step(2, 4), producer: next }]).dropped).toHaveLength(1);
  expect(apply(node, [{ ...step(3, 4), producer: next }]).dropped).toEqual([]);
  expect(await texts(node)).toEqual(["a", "b", "c", "d", "1-2", "2-3", "3-4"]);
});

function trim(node: Node, startOffset: number): void {
  const index = node.machine.appliedIndex + 1;
  const frame = encodeTrim(startOffset, 10);
  node.machine.apply({ index, term: 1, kind: "command", frame });
}

test("a trim raises the start offset, but never lowers it or moves it beyond the end", async () => {
  const node = await settled();
  apply(node, [appendOf(["a", "b", "c"])]);
  trim(node, 2);
  expect(node.machine.capture()).toMatchObject({ startOffset: 2, endOffset: 3 });
  trim(node, 1);
  trim(node, 0);
  expect(node.log.startOffset).toBe(2);
  trim(node, Number.MAX_SAFE_INTEGER);
  expect(node.machine.capture()).toMatchObject({ startOffset: 3, endOffset: 3, appliedIndex: 6 });
  expect(apply(node, [appendOf(["d"])])).toMatchObject({ offset: 3 });
  expect(await node.log.read(3, 1)).toMatchObject([{ offset: 3, count: 1 }]);
});

test("an invalid trim stops the node", async () => {
  const node = await settled();
  const frame = encodeTrim(-1, 10);
  const input: Input = { index: 2, term: 1, kind: "command", frame };
  expect(() => node.machine.apply(input)).toThrow("a trim names an offset");
});

test("a node that restarts from any checkpoint between trims reaches the same state", async () => {
  const inputs: Input[] = [];
  const command = (frame: Buffer): void => {
    inputs.push({ index: inputs.length + 2, term: 1, kind: "command", frame });
  };
  for (let round = 0; round < 30; round += 1) {
    command(encodeAppends([appendOf([`${round}`.padEnd(700, ".")])], 10 + round));
    if (round % 4 === 3) command(encodeTrim(Math.max(0, round - 6), 10 + round));
  }
  const whole = await settled();
  for (const input of inputs) whole.machine.apply(input);
  expect(whole.log.startOffset).toBe(21);
  for (let at = 1; at < inputs.length; at += 7) {
    const first = await settled();
    for (const input of inputs.slice(0, at)) first.machine.apply(input);
    await first.log.sync();
    const again = await open(first.disk.crash("tear"), first.machine.capture());
    for (const input of inputs.slice(at)) again.machine.apply(input);
    expect(again.machine.capture()).toEqual(whole.machine.capture());
  }
});

test("a retry of a trimmed append gets its original offset", async () => {
  const node = await settled();
  const producer = { id: "p", sequence: 1 };
  apply(node, [{ ...appendOf(["a"]), producer }]);
  apply(node, [appendOf(["b"])]);
  trim(node, 1);
  const { dropped } = apply(node, [{ ...appendOf(["a"]), producer }]);
  expect(dropped).toMatchObject([{ why: { type: "duplicate", original: { offset: 0 } } }]);
});
