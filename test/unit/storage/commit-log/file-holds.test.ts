/** Files stay while a checkpoint or a transfer needs them, and a sweep removes them for good. */
import { afterEach, describe, expect, test } from "vitest";

import { isRewrittenIn } from "../../../../src/storage/commit-log/obsolete-files.ts";
import {
  incomingName,
  logDirectory,
  namedDirectory,
  segmentPath,
} from "../../../../src/storage/commit-log/segment.ts";
import { DiskError, replaceFile } from "../../../../src/storage/disk/disk.ts";
import { checkpointOf, closeAll, open } from "./commit-logs-fixture.ts";
import type { Node } from "./commit-logs-fixture.ts";
import {
  afterPowerCut,
  bytesAt,
  filesIn,
  paired,
  planned,
  refAt,
  served,
  stride,
} from "./paired-log.ts";

afterEach(closeAll);

describe.each([0, 1])("in log %i", (log) => {
  const [all, needed] = ["0 2.g1 2 4 6", "2.g1 4 6"];

  /** Between the checkpoints at 5 and 9, a segment was trimmed and another rewritten. */
  async function changed() {
    const node = await paired(log);
    const { logs } = node;
    const before = { ...checkpointOf(node), appliedIndex: 5 };
    await logs.removeTrimmed(before);
    logs.trim(log, 2);
    logs.rewrite(log, await planned(node, { log, baseOffset: 2, generation: 1 }));
    await logs.sync();
    const after = { ...checkpointOf(node), appliedIndex: 9 };
    return {
      ...node,
      removal: logs.removal,
      before,
      after,
      files: async () => filesIn(node.disk, log),
    };
  }

  test("a backup holds all its files, however long it takes", async () => {
    const { removal, after, files, clock } = await changed();
    removal.hold("snapshot");
    const release = removal.hold("backup");
    removal.sweepSoon(9);
    await removal.removeUnneeded(after);
    clock.advance(600_000);
    await removal.retry(false);
    expect([await files(), removal.holder, removal.sweptIndex, removal.followedIndex]).toEqual([
      all,
      "backup",
      0,
      9,
    ]);
    release();
    await removal.retry(true);
    expect([await files(), removal.hasFiles, removal.sweptIndex]).toEqual([needed, false, 9]);
  });

  test("snapshots hold files for ten minutes, however many follow", async () => {
    const { removal, after, files, clock } = await changed();
    clock.advance(5);
    removal.hold("snapshot");
    await removal.removeUnneeded(after);
    clock.advance(599_999);
    removal.hold("snapshot");
    await removal.removeUnneeded(after);
    expect(await files()).toBe(log === 0 ? "2.g1 2 4 6" : all);
    clock.advance(1);
    await removal.retry(false);
    expect(await files()).toBe(needed);
  });

  test("low disk space breaks a hold only if that frees files", async () => {
    const { removal, after, files } = await changed();
    removal.hold("backup");
    await removal.retry(true);
    expect(removal.holder).toBe("backup");
    await removal.removeUnneeded(after);
    await removal.retry(true);
    expect([await files(), removal.brokenCount]).toEqual([needed, 1]);
  });

  test("a failed removal is repeated", async () => {
    const { removal, after, files, disk } = await changed();
    disk.onCall = ({ operation }) => (operation === "remove" ? "io" : "ok");
    await expect(removal.removeUnneeded(after)).rejects.toThrow(DiskError);
    disk.onCall = undefined;
    await removal.retry(true);
    expect([await files(), removal.brokenCount]).toEqual([needed, 0]);
  });

  test("a sweep waits for its checkpoint, and its removals survive a power cut", async () => {
    const { removal, before, after, files, disk } = await changed();
    removal.sweepSoon(6);
    removal.noteLeftovers();
    await removal.removeUnneeded(before);
    expect([await files(), removal.sweptIndex]).toEqual([all, 0]);
    await disk.makeDirectory(logDirectory(7));
    for (const directory of [namedDirectory, ""]) await disk.syncDirectory(directory);
    await replaceFile(disk, segmentPath({ log, baseOffset: 3 }), Buffer.from("left by a crash"));
    await removal.removeUnneeded(after);
    const image = disk.fork("lose-unsynced");
    expect([await filesIn(image, log), removal.sweptIndex]).toEqual([needed, 9]);
    expect(await image.list(namedDirectory)).toHaveLength(log);
  });

  test.each([
    ["io", 1],
    ["full", 0],
  ] as const)("a sweep whose sync fails with %s isn't done", async (fault, stopCount) => {
    const { removal, after, disk, failures } = await changed();
    removal.sweepSoon(9);
    disk.onCall = ({ operation }) => (operation === "syncDirectory" ? fault : "ok");
    await expect(removal.removeUnneeded(after)).rejects.toMatchObject({ fault });
    expect([removal.sweptIndex, failures.splice(0).length]).toEqual([0, stopCount]);
  });

  test("an install keeps the old checkpoint's files until the new one is durable", async () => {
    const [leader, node] = [await changed(), await paired(log)];
    const [old, ref] = [checkpointOf(node), refAt(leader, log, 2)];
    expect(node.logs.bytesOf(log)).toBe(7 * stride);
    await node.disk.makeDirectory("incoming");
    await replaceFile(node.disk, `incoming/${incomingName(ref)}`, bytesAt(leader, ref));
    await node.logs.install(leader.after, "incoming", new Set([incomingName(ref)]));
    const factsOf = ({ logs }: Node) => [
      logs.stateOf(log),
      logs.bytesOf(log),
      logs.generationOf(log),
    ];
    expect(factsOf(node)).toEqual(factsOf(leader));
    expect(await served(await open(node.disk.fork("kill"), old), log)).toBe("0123456");
    expect(await served(await afterPowerCut(node), log)).toBe("3456");
    const release = node.logs.removal.hold("backup");
    await node.logs.removeTrimmed(leader.after);
    expect(await filesIn(node.disk, log)).toBe(all);
    release();
    await node.logs.removal.retry(false);
    expect(await filesIn(node.disk, log)).toBe(needed);
  });
});

test.each([
  [3, 0, false],
  [4, 1, true],
  [4, 2, false],
  [4, 3, false],
  [7, 0, true],
  [8, 0, false],
])(
  "generation 2 of offsets 4 to 7 replaces the file at %i of generation %i: %s",
  (baseOffset, generation, expected) => {
    const ref = { log: 0, baseOffset: 4, endOffset: 8, generation: 2, bytes: 8, checksum: 0 };
    expect(isRewrittenIn([ref], { baseOffset, generation })).toBe(expected);
  },
);
