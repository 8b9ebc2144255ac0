/** What follows from a checkpoint: the order of its producers, its segments and its start. */
import { expect, test } from "vitest";

import { allSegments, fromStored } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { compareProducers } from "../../../../src/storage/checkpoint/rows.ts";
import type { ProducerRow } from "../../../../src/storage/checkpoint/rows.ts";
import { SimulatedCheckpoints } from "../../../../src/testing/simulated/checkpoints.ts";
import { quickDisk } from "../simulated.ts";
import { checkpointContract, checkpointWith, namedWith } from "./checkpoint-contract.ts";

checkpointContract("SimulatedCheckpoints", async () => {
  const disk = quickDisk();
  return Promise.resolve({
    open: async () => Promise.resolve(new SimulatedCheckpoints(disk)),
    dispose: async () => Promise.resolve(),
  });
});

test("producers are ordered by the position of their newest append, and then by id", () => {
  const row = (id: string, offsets: number[], position?: number): ProducerRow => ({
    id,
    position,
    appends: offsets.map((offset, sequence) => ({ sequence, offset, count: 1, timestampMs: 9 })),
  });
  const ordered = [
    row("z", [50], 0),
    row("y", [3]),
    row("B", [1, 7]),
    row("a", [0], 7),
    row("b", [7]),
    row("A", [2], 8),
  ];
  for (const [at, one] of ordered.entries()) {
    const signs = ordered.map((other) => Math.sign(compareProducers(one, other)));
    expect(signs, one.id).toEqual(ordered.map((_, otherAt) => Math.sign(at - otherAt)));
  }
});

test("the segments of a checkpoint include every segment of every named log", () => {
  const checkpoint = { ...checkpointWith(1), ...namedWith([4, 5]) };
  const logs = allSegments(checkpoint).map(({ log }) => log);
  expect(logs).toEqual([0, 4, 4, 4, 5, 5, 5]);
});

test("a checkpoint without a start offset starts with its first segment", () => {
  const { startOffset: _start, segments, ...rest } = checkpointWith(3);
  const stored = { ...rest, segments: segments.slice(1) };
  expect(fromStored(stored).startOffset).toBe(100);
  expect(fromStored({ ...stored, segments: [] }).startOffset).toBe(0);
  expect(fromStored({ ...stored, startOffset: 130 }).startOffset).toBe(130);
});
