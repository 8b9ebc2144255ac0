/**
 * Entries that hold several appends or changes, some of which have no effect, and what one log's
 * entries mean for the other logs.
 */
import { expect, onTestFinished, test } from "vitest";

import { decodeBatch, encodeRecords } from "../../../src/common/record.ts";
import { encodeAppends, encodeParts, encodeSettings } from "../../../src/state-machine/command.ts";
import type { Append, Part } from "../../../src/state-machine/command.ts";
import { StateMachine } from "../../../src/state-machine/state-machine.ts";
import type { Applied } from "../../../src/state-machine/state-machine.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../src/storage/commit-log/commit-log.ts";
import { CommitLogs } from "../../../src/storage/commit-log/commit-logs.ts";
import { segmentPath } from "../../../src/storage/commit-log/segment.ts";
import { readHeader } from "../../../src/storage/frame.ts";
import { manualClock, quickDisk } from "../storage/simulated.ts";
import { encodeCursorChanges, encodeLogChanges, encodeTrim } from "./commands.ts";

const retention = { retentionBytes: 0, retentionMs: 0 };

/** A node with its settings, and with named logs whose numbers count from 1. */
async function started(...names: readonly string[]) {
  const disk = quickDisk();
  const clock = manualClock();
  // Nothing stays in memory, so reads go to the files.
  const options = { ...commitLogDefaults, tailCacheBytes: 0 };
  const logs = await CommitLogs.open(disk, clock, emptyCheckpoint, options, (error) => {
    throw error;
  });
  onTestFinished(async () => logs.close());
  const machine = new StateMachine(logs, emptyCheckpoint, clock);
  const apply = (frame: Buffer, term = 1): Applied =>
    machine.apply({ index: machine.appliedIndex + 1, term, kind: "command", frame });
  const texts = async (log: number): Promise<string[]> => {
    await logs.sync();
    const batches = await logs.at(log).read(0, 10_000);
    return batches.flatMap((batch) => Array.from(decodeBatch(batch), (r) => r.value.toString()));
  };
  apply(encodeSettings({ clusterId: "c1", segmentBytes: 4096 }, 1));
  for (const name of names) apply(encodeLogChanges({ create: [{ name, ...retention }] }, 1));
  return { disk, logs, machine, apply, texts };
}

function appendOf(texts: readonly string[], conditions: Partial<Append> = {}): Append {
  const records = encodeRecords(texts.map((text) => ({ value: Buffer.from(text) })));
  return { log: 0, records, count: texts.length, ...conditions };
}

function partOf(log: number, ...appends: readonly Append[]): Part {
  return { log, appends };
}

const from = (id: string) => ({ producer: { id, sequence: 1 } });

test("the conditions of each part count from the start of that part, and in its own log", async () => {
  const { apply, texts } = await started("a", "b", "c");
  apply(encodeParts([partOf(3, appendOf(["old"]))], 2));
  const wrong = appendOf(["no", "no"], { expectedOffset: 9 });
  const parts = [
    partOf(1, appendOf(["a"]), wrong, appendOf(["bb"], { expectedOffset: 1 })),
    partOf(2, appendOf(["ccc"])),
    partOf(3, wrong, appendOf(["d"], { expectedOffset: 1 }), wrong, appendOf(["e"])),
  ];
  const dropped = (firstRecord: number, actualOffset: number) => {
    return { firstRecord, count: 2, why: { actualOffset } };
  };
  expect(apply(encodeParts(parts, 3)).parts).toMatchObject([
    { log: 1, offset: 0, dropped: [dropped(1, 1)] },
    { log: 2, offset: 0, dropped: [] },
    { log: 3, offset: 1, dropped: [dropped(0, 1), dropped(3, 2)] },
  ]);
  expect(await texts(1)).toEqual(["a", "bb"]);
  expect(await texts(2)).toEqual(["ccc"]);
  expect(await texts(3)).toEqual(["old", "d", "e"]);
});

test("the same producer or key has an append of its own in each log", async () => {
  const { apply, machine } = await started("a", "b");
  const appends = [appendOf(["x"], from("p/a")), appendOf(["y"], from("k/a"))];
  const parts = [partOf(1, appendOf(["first"]), ...appends), partOf(2, ...appends)];
  apply(encodeAppends(appends, 2));
  expect(apply(encodeParts(parts, 3)).parts).toMatchObject([{ dropped: [] }, { dropped: [] }]);
  const key = { id: "k/a", sequence: 1 };
  expect([0, 1, 2].map((log) => machine.settlementOf(key, log))).toMatchObject([
    { offset: 1, timestampMs: 2 },
    { offset: 2, timestampMs: 3 },
    { offset: 1, timestampMs: 3 },
  ]);
});

test("producers that share an entry are remembered at the positions of their own records", async () => {
  const { apply, machine } = await started("a");
  apply(encodeAppends([appendOf(["x"])], 2));
  const appends = [
    appendOf(["x", "x"], from("p/z")),
    appendOf(["x", "x", "x"], { ...from("p/refused"), expectedOffset: 9 }),
    appendOf(["x"]),
    appendOf(["x"], from("p/a")),
  ];
  apply(encodeParts([partOf(1, ...appends)], 3));
  expect(machine.capture().producers).toMatchObject([
    { id: "p1/z", position: 1, appends: [{ offset: 0 }] },
    { id: "p1/a", position: 4, appends: [{ offset: 3 }] },
  ]);
});

test.each([
  ["cursors", () => encodeCursorChanges([{ type: "create", log: 0, name: "a", offset: 0 }], 3)],
  ["logs", () => encodeLogChanges({ change: [{ log: 0, retentionMs: 5 }] }, 3)],
])("a change of %s starts the count of positions once, and never again", async (_, change) => {
  const { apply, machine } = await started();
  apply(encodeAppends([appendOf(["x", "x"])], 2));
  apply(change());
  expect(machine.capture().named?.position).toBe(2);
  apply(encodeLogChanges({ create: [{ name: "a", ...retention }] }, 4));
  apply(encodeParts([partOf(1, appendOf(["x", "x", "x"]))], 5));
  apply(change());
  expect(machine.capture().named?.position).toBe(5);
});

test("a retry and a cursor get the timestamp of the records, even if the leader's clock is behind", async () => {
  const { apply, machine } = await started("a");
  apply(encodeAppends([appendOf(["x"])], 1000));
  apply(encodeCursorChanges([{ type: "create", log: 0, name: "till", offset: 0 }], 2));
  const cursor = { cursor: 1, from: 0, to: 1, epoch: 0 };
  const parts = [partOf(1, appendOf(["y"], { ...from("p/a"), cursor }))];
  expect(apply(encodeParts(parts, 400)).parts).toMatchObject([{ timestampMs: 1000 }]);
  expect(apply(encodeParts(parts, 2000)).parts).toMatchObject([
    { dropped: [{ why: { type: "duplicate", original: { timestampMs: 1000 } } }] },
  ]);
  expect(machine.cursors.row(1)).toMatchObject({ offset: 1, movedMs: 1000 });
});

test("entries without records don't move the time of later records", async () => {
  const { apply } = await started();
  apply(encodeLogChanges({ create: [{ name: "a", ...retention }] }, 9000));
  apply(encodeCursorChanges([{ type: "create", log: 0, name: "till", offset: 0 }], 9000));
  apply(encodeTrim(0, 9000));
  expect(apply(encodeAppends([appendOf(["x"])], 20)).parts?.[0]?.timestampMs).toBe(20);
});

test("records are stored with the term of their own entry", async () => {
  const { apply, disk, logs } = await started("a");
  apply(encodeAppends([appendOf(["x"])], 2), 4);
  apply(encodeParts([partOf(1, appendOf(["x"]))], 3), 6);
  await logs.sync();
  const terms = [0, 1].flatMap((log) => {
    const { segments } = log === 0 ? logs.default.state() : logs.stateOf(log);
    const files = segments.map((ref) => disk.snapshotBytes(segmentPath(ref)) ?? Buffer.alloc(0));
    return files.map((bytes) => readHeader(bytes, 0)?.term);
  });
  expect(terms).toEqual([4, 6]);
});

test("a change of logs that has no effect doesn't hold up the later ones of its entry", async () => {
  const { apply, machine, logs } = await started("a", "b", "c");
  apply(encodeParts([partOf(1, appendOf(["x", "y"]))], 2));
  const create = ["a", "d", "d", "e"].map((name, at) => ({
    name,
    ...retention,
    retentionMs: at + 1,
  }));
  const change = [9, 5].map((log) => ({ log, retentionBytes: 70 }));
  const trim = [2, 1].map((log) => [log, 1] as const);
  const { changed } = apply(encodeLogChanges({ create, change, delete: [9, 2, 2, 3], trim }, 3));
  expect(changed).toEqual([2, 3, 1]);
  expect([...machine.logTable.rows()]).toEqual([
    { log: 1, name: "a", retentionBytes: 0, retentionMs: 0 },
    { log: 4, name: "d", retentionBytes: 0, retentionMs: 2 },
    { log: 5, name: "e", retentionBytes: 70, retentionMs: 4 },
  ]);
  expect(machine.logTable.defaultRetention).toEqual({});
  expect(logs.all().slice(1)).toEqual([1, 4, 5]);
  expect(logs.stateOf(1)).toMatchObject({ startOffset: 1, endOffset: 2 });
});

test("a log whose keys are turned off has no index, and an earlier checkpoint still says it has", async () => {
  const { apply, machine } = await started("a", "b");
  const turn = (keys: boolean, ...numbers: readonly number[]): void => {
    apply(encodeLogChanges({ change: numbers.map((log) => ({ log, keys })) }, 2));
  };
  turn(true, 0, 1, 2);
  const { named } = machine.capture();
  turn(false, 0, 1);
  expect(machine.logTable.withKeys()).toEqual([2]);
  expect(named?.defaultRetention).toEqual({ keys: true });
});

test("a cursor is limited by the end of its own log, and stays put if its append's log is gone", async () => {
  const { apply, machine } = await started("in", "out", "gone");
  apply(encodeAppends([appendOf(["x", "x", "x"])], 2));
  apply(encodeParts([partOf(1, appendOf(["x"])), partOf(2, appendOf(["x", "x", "x"]))], 2));
  apply(encodeLogChanges({ delete: [3] }, 3));
  const changes = [3, 1].map((log) => ({ type: "create", log, name: "pipe", offset: 0 }) as const);
  expect(apply(encodeCursorChanges(changes, 4)).answers).toMatchObject([
    { fault: "unknown" },
    { row: { cursor: 1, log: 1 } },
  ]);
  const step = (to: number) => appendOf(["y"], { cursor: { cursor: 1, from: 0, to, epoch: 0 } });
  expect(apply(encodeParts([partOf(2, step(2)), partOf(3, step(1))], 5)).parts).toMatchObject([
    { dropped: [{ why: { answer: { fault: "beyond-end" } } }] },
    { isGone: true },
  ]);
  expect(machine.cursors.row(1)?.offset).toBe(0);
});

test("a sync makes the records of a part durable, even if the part also has dropped appends", async () => {
  const { disk, logs, apply } = await started("a");
  const refused = appendOf(["no"], { expectedOffset: 9 });
  apply(encodeParts([partOf(1, refused, appendOf(["kept"]))], 2));
  await logs.sync();
  const files = logs.stateOf(1).segments.map((ref) => disk.durableBytes(segmentPath(ref)));
  expect(files.map((file) => file?.includes("kept"))).toEqual([true]);
});
