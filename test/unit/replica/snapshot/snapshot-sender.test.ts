/** Which bytes of a large segment a snapshot sends, and what the sender reports about it. */
import { expect, onTestFinished, test } from "vitest";

import type { HeldSegment, SnapshotPart } from "../../../../src/replica/snapshot/snapshot-parts.ts";
import { sendSnapshot, SnapshotSender } from "../../../../src/replica/snapshot/snapshot-sender.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { add, openCommitLog, uncached } from "../../storage/commit-log/commit-log-fixture.ts";
import { manualClock, quickDisk } from "../../storage/simulated.ts";

/** A node with a checkpoint at index 7. Its only segment takes three chunks. */
async function sender() {
  const disk = quickDisk();
  const { log, logs } = await openCommitLog(disk, undefined, uncached);
  onTestFinished(async () => logs.close());
  add(log, 3000);
  await log.sync();
  const checkpoint = { ...emptyCheckpoint, ...log.state(), appliedIndex: 7 };
  const [ref] = checkpoint.segments;
  if (ref === undefined) throw new Error("there is a segment");
  const ends: boolean[] = [];
  const sending = new SnapshotSender({
    read: (request) => sendSnapshot(logs, checkpoint, request),
    clock: manualClock(),
    logger: { info: () => undefined },
    bytesPerSecond: Infinity,
    onSent: () => undefined,
    onEnd: (_ms, isWhole) => ends.push(isWhole),
  });
  const chunks = async (held: readonly HeldSegment[], indexMin = 7) => {
    const parts: SnapshotPart[] = [];
    for await (const part of sending.send({ indexMin, held })) parts.push(part);
    return parts.flatMap((part) => (part.kind === "chunk" ? [part.chunk] : []));
  };
  return { disk, ref, ends, chunks };
}

test("sends exactly the bytes of a segment that the receiver lacks", async () => {
  const { disk, ref, chunks } = await sender();
  const whole = disk.snapshotBytes(segmentPath(ref)) ?? Buffer.alloc(0);
  const cases: readonly (readonly [HeldSegment, number])[] = [
    [ref, ref.bytes],
    [{ ...ref, checksum: 1 }, 0],
    [{ ...ref, log: 1 }, 0],
    [{ ...ref, bytes: 1, checksum: 1 }, 1],
    [{ ...ref, bytes: ref.bytes - 1, checksum: 1 }, ref.bytes - 1],
    [{ ...ref, bytes: ref.bytes + 1, checksum: 1 }, ref.bytes],
  ];
  for (const [held, from] of cases) {
    let end = from;
    for (const { position, data } of await chunks([held])) {
      expect(position).toBe(end);
      expect(data.length).toBeLessThanOrEqual(256 * 1024);
      end += data.length;
      expect(data.equals(whole.subarray(position, end))).toBe(true);
    }
    expect(end, JSON.stringify(held)).toBe(ref.bytes);
  }
});

test("reports whole and broken transfers, but not a refusal because the checkpoint is too old", async () => {
  const { disk, ref, ends, chunks } = await sender();
  await chunks([ref]);
  await expect(chunks([], 8)).rejects.toMatchObject({ code: "unavailable" });
  disk.corrupt(segmentPath(ref), 5000, 2);
  await expect(chunks([])).rejects.toMatchObject({ code: "data-damaged" });
  expect(ends).toEqual([true, false]);
});
