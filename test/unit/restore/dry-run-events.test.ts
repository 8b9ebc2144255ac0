/** A dry run of a recovery counts the events that entries will append. */
import { expect, test } from "vitest";

import { queueDefaults } from "../../../src/common/api/queues/settings.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { LogExtents } from "../../../src/restore/log-extents.ts";
import { encodeAppends, encodeCommand } from "../../../src/state-machine/command.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { frameKinds } from "../../../src/storage/frame.ts";

const queue = { log: 0, name: "q", settings: { ...queueDefaults, events: "events" } };
const row = { ...queue, queue: 1, floor: 0, done: 0, skipped: 0 };
const append = {
  log: 0,
  records: encodeRecords([{ key: "ada", value: Buffer.alloc(0) }]),
  count: 1,
};

test.each(["the checkpoint", "an entry"])("counts the events of a queue from %s", (source) => {
  const held = new LogExtents({ ...emptyCheckpoint, queues: source === "an entry" ? [] : [row] });
  const endAfter = (data: Buffer): number | undefined => {
    held.note({ index: 3, term: 1, kind: "command", data });
    return held.named[0]?.endOffsetMax;
  };
  const change = (one: object): Buffer => encodeCommand(frameKinds.queues, [one], 0);
  endAfter(encodeCommand(frameKinds.logs, { create: [{ name: "events" }] }, 0));
  if (source === "an entry") endAfter(change({ type: "create", ...queue, from: 0 }));
  expect(endAfter(change({ type: "done", queue: 1, offsets: [0, 1], facts: [{}, {}] }))).toBe(2);
  const job = { queue: 1, offset: 2, attempt: 1, facts: {} };
  expect(endAfter(encodeAppends([{ ...append, job }], 0))).toBe(3);
  expect(endAfter(encodeAppends([{ ...append, erases: true }], 0))).toBe(4);
});
