/**
 * In which order a fetched snapshot is installed, so that a crash never leaves a gap, and what
 * follows from a fault of a member or of the node's own disk.
 */
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import type { Member } from "../../../../src/raft/index.ts";
import type {
  SnapshotPart,
  SnapshotRequest,
} from "../../../../src/replica/snapshot/snapshot-parts.ts";
import { SnapshotReceiver } from "../../../../src/replica/snapshot/snapshot-receiver.ts";
import type { SnapshotReceiverParts } from "../../../../src/replica/snapshot/snapshot-receiver.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { DiskError } from "../../../../src/storage/disk/disk.ts";
import { manualClock, outcomeOf, quickDisk } from "../../storage/simulated.ts";

const reserveBytes = 100_000;
const data = Buffer.from("the bytes of a segment");
const segments = [
  { log: 0, baseOffset: 0, endOffset: 1, bytes: data.length, checksum: crc32(data) },
];
const head: SnapshotPart = { kind: "checkpoint", checkpoint: { ...emptyCheckpoint, segments } };

function chunk(position: number, end?: number): SnapshotPart {
  return {
    kind: "chunk",
    chunk: { log: 0, baseOffset: 0, position, data: data.subarray(position, end) },
  };
}

/** @param transfers For each member, the parts that it sends, and the error with which it ends. */
function receiver(...transfers: (readonly (SnapshotPart | Error)[])[]) {
  const [disk, clock, stop] = [quickDisk(), manualClock(), new AbortController()];
  const steps: string[] = [];
  const faults = new Map<string, Error>();
  /** For each member that was asked, the bytes that the node said it had. */
  const held: number[] = [];
  const ends: boolean[] = [];
  const step = (name: string) => async (): Promise<void> => {
    steps.push(name);
    const fault = faults.get(name);
    return fault === undefined ? Promise.resolve() : Promise.reject(fault);
  };
  const nothing = (): void => undefined;
  const parts = {
    ...{ disk, clock, signal: stop.signal },
    logs: {
      default: { startOffset: 0, endOffset: 0 },
      all: () => [],
      intactActive: async () => [],
      has: () => false,
      stateOf: () => emptyCheckpoint,
      sealedFrom: () => [],
      sync: step("sync"),
      install: step("install"),
      removeTrimmed: step("remove old segments"),
    },
    checkpoints: { save: step("save the checkpoint") },
    async *source({ id }: Member, request: SnapshotRequest) {
      held.push(request.held[0]?.bytes ?? 0);
      for (const part of transfers[Number(id)] ?? []) {
        if (part instanceof Error) throw part;
        yield await Promise.resolve(part);
      }
    },
    sources: () => transfers.map((_, at) => ({ id: String(at), name: String(at) })),
    logger: { debug: nothing, info: nothing, warn: nothing, error: nothing },
    onReceived: nothing,
    reserveBytes: () => reserveBytes,
    onEnd: (_ms: number, isWhole: boolean) => ends.push(isWhole),
  } as unknown as SnapshotReceiverParts;
  const receiving = new SnapshotReceiver(parts);
  const fetch = async () => receiving.fetch("leader", 1);
  const install = async () => (await fetch())?.install();
  return { disk, clock, stop, steps, faults, held, ends, fetch, install };
}

test("deletes old segments only after the checkpoint that doesn't name them is saved", async () => {
  const { steps, install } = receiver([head, chunk(0)]);
  await install();
  expect(steps).toEqual(["sync", "install", "save the checkpoint", "remove old segments"]);
});

test.each(["sync", "save the checkpoint"])(
  "an install waits for disk space to %s, unless the node stops or the disk fails",
  async (name) => {
    const failure = new DiskError("io", "write", "a file");
    for (const end of ["room", "stop", "failure"]) {
      const { clock, stop, steps, faults, install } = receiver([head, chunk(0)]);
      faults.set(name, new DiskError("full", "write", "a file"));
      const installing = install();
      expect(await outcomeOf(installing)).toBe("pending");
      if (end === "room") faults.clear();
      else if (end === "stop") stop.abort(failure);
      else faults.set(name, failure);
      clock.advance(500);
      expect(await outcomeOf(installing), end).toBe(end === "room" ? "resolved" : failure);
      expect(steps.includes("remove old segments")).toBe(end === "room");
    }
  },
);

test.each([
  ["continues a segment if a member goes away", "unavailable", 5],
  ["starts a segment again if a member finds it damaged", "data-damaged", 0],
] as const)("the next member %s", async (_what, code, position) => {
  const broken = [head, chunk(0, 5), new ProglogError(code, "The transfer has ended.")];
  const { held, ends, fetch } = receiver([], broken, [head, chunk(position)]);
  expect(await fetch()).toBeDefined();
  expect(held).toEqual([0, 0, position]);
  expect(ends).toEqual([false, false, true]);
});

test("no other member is asked after a fault of the node's own disk", async () => {
  const { disk, held, fetch } = receiver([head, chunk(0)], [head, chunk(0)]);
  disk.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
  await expect(fetch()).rejects.toThrow(DiskError);
  expect(held).toHaveLength(1);
});

test.each([
  ["before the transfer", 2],
  ["during the transfer", 4],
])("a snapshot that would use the reserve %s is deleted, and says why", async (_, shortFrom) => {
  const { disk, fetch } = receiver([head, chunk(0, 5), chunk(5)]);
  let checks = 0;
  // Another node on the same disk takes the space.
  disk.freeBytes = async () => ((checks += 1) < shortFrom ? 2 : 1) * reserveBytes;
  await expect(fetch()).rejects.toThrow(/the snapshot needs \d+ free bytes/);
  expect([checks, await disk.list("incoming")]).toEqual([shortFrom, []]);
});
