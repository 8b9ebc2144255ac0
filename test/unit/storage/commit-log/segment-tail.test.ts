/** The tail that a snapshot adds to a segment of which the node has the start. */
import { afterEach, expect, test } from "vitest";

import { addTail } from "../../../../src/storage/commit-log/segment-tail.ts";
import { segmentPath, tempNameOf } from "../../../../src/storage/commit-log/segment.ts";
import { replaceFile } from "../../../../src/storage/disk/disk.ts";
import { add, checkpointOf, closeAll, open, restarted, textsOf } from "./commit-logs-fixture.ts";
import { afterPowerCut, bytesAt, grow, pack, paired, refAt, stride } from "./paired-log.ts";

afterEach(closeAll);

/** The tail starts at position 8, so the node has got a part of it in the meantime. */
async function behind() {
  const [leader, node] = [await paired(1), await open()];
  grow(node, 1, 1);
  await node.logs.sync();
  const [ref, held] = [refAt(leader, 1, 0), refAt(node, 1, 0)];
  const whole = bytesAt(leader, ref);
  await replaceFile(node.disk, "tail", whole.subarray(8));
  return { node, leader, held, whole, tail: { ref, own: { ...held, bytes: 8 }, path: "tail" } };
}

test("a tail replaces whatever follows the segment, and is durable", async () => {
  const { node, tail, whole } = await behind();
  await replaceFile(
    node.disk,
    segmentPath(tail.ref),
    Buffer.concat([bytesAt(node, tail.ref)], 3000),
  );
  await node.logs.addTail(tail);
  expect(bytesAt(await afterPowerCut(node), tail.ref)).toEqual(whole);
});

test("a compressed file is expanded first", async () => {
  const { leader, held, tail, whole } = await behind();
  await pack(leader, tail.ref);
  for (const path of ["tail", tempNameOf(segmentPath(held))])
    await replaceFile(leader.disk, path, whole.subarray(8));
  await addTail(leader.disk, tail, held);
  expect(bytesAt(await afterPowerCut(leader), held)).toEqual(whole);
});

test("a tail that the disk has changed is refused", async () => {
  const { node, tail } = await behind();
  node.disk.corrupt("tail", stride + 100, 1);
  await expect(node.logs.addTail(tail)).rejects.toMatchObject({ fault: "io" });
});

test("a segment that has caught up isn't touched, and a lost one is left to its repair", async () => {
  const { node, leader, tail } = await behind();
  const { callCount } = leader.disk;
  await leader.logs.addTail(tail);
  expect(leader.disk.callCount).toBe(callCount);
  await node.disk.remove(segmentPath(tail.ref));
  await expect(node.logs.addTail(tail)).resolves.toBeUndefined();
});

test("a log that wakes before the install doesn't cut the tail off", async () => {
  const [leader, before] = [await restarted(["a", "b", "c"]), await restarted(["a"])];
  const [ref, own] = [refAt(leader, 1, 0), refAt(before, 1, 0)];
  await replaceFile(before.disk, "tail", bytesAt(leader, ref).subarray(own.bytes));
  await before.logs.addTail({ ref, own, path: "tail" });
  add(before, 1, "b");
  await before.logs.install(checkpointOf(leader), "incoming", new Set());
  expect(await textsOf(await afterPowerCut(before), 1)).toEqual(["a", "b", "c"]);
});

test("only an intact active segment is offered for a tail", async () => {
  const node = await paired(0);
  grow(node, 1, 1);
  node.disk.corrupt(segmentPath(refAt(node, 0, 6)), 100, 1);
  expect(await node.logs.intactActive()).toEqual([refAt(node, 1, 0)]);
});

test("a node that stops in a hurry reports neither a tail nor a sync as done", async () => {
  const { node, tail } = await behind();
  grow(node, 1, 2);
  node.logs.hurry();
  await expect(node.logs.addTail(tail)).rejects.toThrow("stopping");
  await expect(node.logs.sync()).rejects.toThrow("stopping");
});
