/** A checkpoint with every kind of row: each field is kept, checked, and part of the right key. */
import { expect, test } from "vitest";

import {
  decodeCheckpoint,
  encodeCheckpoint,
} from "../../../../src/storage/checkpoint/checkpoint-text.ts";
import {
  emptyCheckpoint,
  formatOf,
  formatVersionMax,
} from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { rowCodecs } from "../../../../src/storage/checkpoint/rows.ts";
import type { Rows } from "../../../../src/storage/checkpoint/rows.ts";

const moment = { index: 1, atMs: 1 };
const rows = {
  producers: {
    id: "a",
    position: 1,
    appends: [{ sequence: 1, offset: 1, count: 1, timestampMs: 1, digest: 1 }],
  },
  keyPages: { page: 1, position: 1, timestampMs: 1, digests: "a".repeat(16), appends: "a" },
  cursors: {
    cursor: 1,
    log: 1,
    name: "a",
    offset: 1,
    epoch: 1,
    holder: "a",
    leaseMs: 1,
    movedMs: 1,
    usedMs: 1,
    commit: { offset: -1, note: "a" },
  },
  queues: {
    queue: 1,
    log: 1,
    name: "a",
    settings: { leaseMs: 1 },
    floor: 1,
    done: 1,
    skipped: 1,
    erased: 1,
    reserved: 1,
    first: 1,
    knownFrom: 1,
    provisionalEnd: 1,
    levelFloors: [1],
  },
  workers: { queue: 1, worker: "a", name: "a", leaseMs: 1, noted: [[1, "a"]] },
  jobPages: {
    queue: 1,
    page: 1,
    closed: Array<number>(8).fill(0),
    parked: [{ offset: 1, atMs: 1, state: "a" }],
    delayed: [1, -1, 1],
  },
  outcomes: { page: 1, jobs: [[1, 1, "a"]] },
  groups: {
    group: "a",
    generation: 1,
    protocolType: "a",
    protocol: "a",
    leaderId: "a",
    memberIds: ["a"],
  },
  groupMembers: {
    group: "a",
    id: "a",
    instanceId: "a",
    clientId: "a",
    clientHost: "a",
    sessionTimeoutMs: 1,
    rebalanceTimeoutMs: 1,
    protocols: [["a", "a"]],
    topics: ["a"],
    assignment: "a",
  },
  schedules: {
    schedule: 1,
    log: 1,
    name: "a",
    rule: { everyMs: 1, timeZone: "a" },
    record: "a",
    nextMs: 1,
    last: { atMs: 1, offset: 1 },
  },
  compactions: {
    log: 1,
    offset: 1,
    tombstoneOffset: 1,
    passes: [{ offset: 1, atMs: 1 }],
    purgedOffset: 1,
    purgeCount: 1,
  },
  erasures: { log: 1, offset: 1, ...moment, removed: moment, purged: moment },
  retired: { name: "a", ...moment },
} satisfies Record<keyof Rows, object>;

const stored = { name: "a", storeBytes: 1, indexBytes: 1, keysBytes: 1 };
const segment = {
  log: 0,
  baseOffset: 1,
  endOffset: 1,
  bytes: 1,
  checksum: 1,
  generation: 1,
  isEvicted: true,
};
const row = {
  log: 1,
  name: "a",
  retentionBytes: 1,
  retentionMs: 1,
  partitions: 1,
  config: { b: "a" },
};
const state = { segments: [{ ...segment, log: 2, stored }], startOffset: 1, endOffset: 1 };
const full = {
  ...emptyCheckpoint,
  ...Object.fromEntries(Object.entries(rows).map(([name, one]) => [name, [one]])),
  format: formatVersionMax,
  segments: [{ ...segment, stored }],
  named: { nextLog: 1, position: 1, nextCursor: 1, defaultRetention: {}, logs: [{ row, state }] },
  floors: { epoch: 1, position: 1, queue: 1, generation: 1, schedule: 1, lookedMs: 1, keys: 1 },
  wipes: { index: 1, doneIndex: 1, wantedMs: 1 },
  bucket: { cleanIndex: 1, bases: [{ index: 1 }] },
  restored: { position: 1, leaderEpoch: 1, recoveredFrom: ["a"] },
};

/** The rows have only the fields that a reader checks. */
const textOf = (checkpoint: object): Buffer => encodeCheckpoint(checkpoint as Checkpoint);

test("every field comes back, also from several lines", () => {
  const retired = ["b", "c", "d"].map((name) => ({ name: name.repeat(70_000), ...moment }));
  const schedules = [rows.schedules, { ...rows.schedules, rule: { cron: "a" } }];
  const checkpoint = { ...full, retired, schedules };
  expect(decodeCheckpoint(textOf(checkpoint))).toEqual(checkpoint);
});

test("a wrong value in any field is refused", () => {
  const text = textOf(full).toString();
  const values = [...text.matchAll(/"a"|\b1\b/g)];
  expect(values.length).toBeGreaterThan(100);
  for (const { index, 0: value } of values) {
    const wrong = `${text.slice(0, index)}0.5${text.slice(index + value.length)}`;
    expect(decodeCheckpoint(Buffer.from(wrong)), text.slice(index - 30, index)).toBeUndefined();
  }
});

test.each([
  { format: formatVersionMax + 1 },
  { format: 3 },
  { segments: [segment] },
  { queues: [{ ...rows.queues, earlier: 1 }] },
  { jobPages: [{ ...rows.jobPages, closed: [] }] },
  { jobPages: [{ ...rows.jobPages, delayed: [1] }] },
  { schedules: [{ ...rows.schedules, rule: { everyMs: 0 } }] },
])("an impossible state is refused: %#", (wrong) => {
  expect(decodeCheckpoint(textOf({ ...full, ...wrong }))).toBeUndefined();
});

const keyFields: Record<keyof Rows, string> = {
  producers: "id",
  keyPages: "page",
  cursors: "cursor",
  queues: "queue",
  workers: "queue worker",
  jobPages: "queue page",
  outcomes: "page",
  groups: "group",
  groupMembers: "group id",
  schedules: "schedule",
  compactions: "log",
  erasures: "log offset",
  retired: "name",
};

test.each(rowCodecs)("different %s have different keys, in their order", (name, codec) => {
  const keyWith = (field: string, value: unknown): string =>
    codec.key({ ...rows[name], [field]: value });
  const rising = Object.entries(rows[name]).filter(([field, value]) =>
    value === "a"
      ? keyWith(field, "a") < keyWith(field, "b")
      : keyWith(field, 9) < keyWith(field, 10),
  );
  expect(rising.map(([field]) => field).join(" ")).toBe(keyFields[name]);
  expect(rowCodecs.filter(([, other]) => other.prefix.startsWith(codec.prefix))).toHaveLength(1);
});

test("a checkpoint has the format that it states, or else the oldest that holds it", () => {
  const { floors } = full;
  expect([{}, { floors }, { floors, format: 5 }].map(formatOf)).toEqual([1, 3, 5]);
});
