/** What a member answers about its segments, and when the others outvote it. */
import { expect, test } from "vitest";

import {
  answerSegment,
  isSameSegment,
  majorityAgainst,
  segmentReadBytesMax,
} from "../../../../src/replica/repair/segment-exchange.ts";
import { storeName } from "../../../../src/storage/commit-log/segment.ts";
import { add, openCommitLog } from "../../storage/commit-log/commit-log-fixture.ts";
import { quickDisk } from "../../storage/simulated.ts";

const own = { log: 0, baseOffset: 0, endOffset: 9, bytes: 900, checksum: 1 };

function vote(id: string, checksum: number, endOffset = 9) {
  const member = { id, name: id, rpcAddr: id, httpAddr: id };
  return { member, ref: { ...own, checksum, endOffset } };
}

test.each([
  // Members, including this node; the checksums of the others; how many of them outvote it.
  [2, [2], 0],
  [3, [2], 0],
  [3, [2, 2], 2],
  [3, [2, 3], 0],
  [4, [2, 2], 0],
  [4, [2, 2, 2], 3],
  [5, [2, 2, 3, 2], 3],
  [5, [3, 2, 2, 2], 3],
  [5, [1, 2, 2, 2], 3],
  [5, [1, 1, 1, 1], 0],
])("of %i members, checksums %j cast %i votes against this one", (count, checksums, wanted) => {
  const votes = checksums.map((checksum, nth) => vote(String(nth), checksum));
  expect(majorityAgainst(own, votes, count)).toHaveLength(wanted);
});

test("segments with the same checksum but different ends are different", () => {
  expect(majorityAgainst(own, [vote("a", 2), vote("b", 2, 8)], 3)).toEqual([]);
  expect(majorityAgainst(own, [vote("a", 1, 8), vote("b", 1, 8)], 3)).toHaveLength(2);
});

test("a member answers with the bytes that it has, sealed or not, up to a limit", async () => {
  const disk = quickDisk();
  const { log, logs } = await openCommitLog(disk);
  while (log.state().segments.length < 2) add(log, 20);
  await log.sync();
  const [sealed, active] = log.state().segments;
  if (sealed === undefined || active === undefined) throw new Error("there are two segments");
  for (const [ref, isActive] of [
    [sealed, false],
    [active, true],
  ] as const) {
    const { baseOffset } = ref;
    const whole = disk.snapshotBytes(`log/${storeName(baseOffset)}`)?.subarray(0, ref.bytes);
    const read = async (position: number, bytes: number) =>
      answerSegment(logs, { log: 0, baseOffset, position, bytes, isActive });
    const answer = await read(0, segmentReadBytesMax * 2);
    expect(answer.data).toEqual(whole);
    expect(answer.ref).toEqual(isActive ? undefined : ref);
    expect((await read(64, 100)).data).toEqual(whole?.subarray(64, 164));
    expect((await read(ref.bytes - 8, 100)).data).toEqual(whole?.subarray(-8));
    expect((await read(ref.bytes, 100)).data).toHaveLength(0);
    expect((await read(0, 0)).data).toHaveLength(0);
  }
  const { baseOffset } = active;
  const unasked = await answerSegment(logs, { log: 0, baseOffset, position: 0, bytes: 100 });
  expect(unasked).toEqual({ ref: undefined, data: Buffer.alloc(0) });
  await log.close();
});

test.each(["log", "baseOffset", "endOffset", "bytes", "checksum"])(
  "segments that differ only in %s are different",
  (field) => {
    expect(isSameSegment(own, { ...own, [field]: 77 })).toBe(false);
  },
);

test("an answer has no more bytes than its limit, and none of a segment that wasn't asked for", async () => {
  const { logs } = await openCommitLog(quickDisk());
  logs.create(1);
  const log = logs.at(1);
  for (let segment = 0; segment < 2; segment += 1) add(log, 3000);
  await log.sync();
  const bytesAt = async (number: number, baseOffset: number): Promise<number> => {
    const request = { log: number, baseOffset, position: 0, bytes: 2 ** 30, isActive: true };
    return (await answerSegment(logs, request)).data.length;
  };
  expect(log.state().segments.map(({ baseOffset }) => baseOffset)).toEqual([0, 3000]);
  expect(await bytesAt(1, 0)).toBe(segmentReadBytesMax);
  expect(await bytesAt(1, 3000)).toBe(segmentReadBytesMax);
  expect(await bytesAt(1, 6000)).toBe(0);
  expect(await bytesAt(2, 0)).toBe(0);
  await logs.close();
});
