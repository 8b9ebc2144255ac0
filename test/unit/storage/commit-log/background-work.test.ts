/** Which faults of work in the background count, and what that work leaves after a close. */
import { brotliCompressSync } from "node:zlib";

import { afterEach, expect, test, vi } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import {
  CompressedFile,
  writeCompressed,
} from "../../../../src/storage/commit-log/compressed-file.ts";
import { PieceBuilds } from "../../../../src/storage/commit-log/pieces/piece-builds.ts";
import { Segment } from "../../../../src/storage/commit-log/segment.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { DiskError } from "../../../../src/storage/disk/disk.ts";
import { gatedDisk } from "../gated-disk.ts";
import { outcomeOf, quickDisk, settled } from "../simulated.ts";
import { closeAll, open } from "./commit-logs-fixture.ts";
import {
  afterPowerCut,
  filesIn,
  grow,
  paired,
  planned,
  refAt,
  served,
  stride,
} from "./paired-log.ts";

afterEach(closeAll);

test.each([
  ["too short", brotliCompressSync(Buffer.alloc(7))],
  ["too long", brotliCompressSync(Buffer.alloc(9))],
  ["not compressed", Buffer.alloc(8, 255)],
])("a block with a right checksum is damaged if it's %s", async (_, stored) => {
  const file = await quickDisk().create("a");
  await writeCompressed(file, {
    bytes: 8,
    read: async () => Buffer.alloc(8),
    compress: async () => [stored],
  });
  await expect(new CompressedFile(file).read(0, 8)).rejects.toThrow(DamageError);
  await file.close();
});

test("an index that can't be read now counts as neither missing nor damaged", async () => {
  const node = await afterPowerCut(await paired(0));
  node.disk.onCall = ({ path }) => (path.endsWith(".index") ? "io" : "ok");
  await expect(node.logs.default.read(3, 1)).rejects.toThrow();
  node.disk.onCall = undefined;
  expect([await served(node, 0), node.damaged]).toEqual(["0123456", []]);
});

test.each([
  new DamageError("a", 0, "bad"),
  new DiskError("io", "read", "a"),
  new ProglogError("unavailable", "Busy."),
])("building a piece table ignores fault %#, and leaves it for reads to report", async (error) => {
  await expect(new PieceBuilds().run(async () => Promise.reject(error))).resolves.toBeUndefined();
});

test("a bug in a build of pieces stops the node", async () => {
  const node = await afterPowerCut(await paired(0), { pieceBytes: 64 });
  const bug = new TypeError("bug");
  vi.spyOn(node.disk, "create").mockRejectedValueOnce(bug);
  await node.logs.default.buildPieces(2);
  await settled();
  expect(node.failures.splice(0)).toEqual([bug]);
});

test.each([false, true])(
  "a new table of pieces stays unless its segment has retired: %s",
  async (isRetired) => {
    const node = await paired(0);
    const segment = new Segment(node.disk, { log: 0, directory: "log", pieceBytes: 64 }, 0).sealAs(
      refAt(node, 0, 0),
    );
    node.disk.onCall = ({ operation }) => {
      if (isRetired && operation === "create") segment.retire();
      return "ok";
    };
    await segment.buildPieces();
    await segment.close();
    expect((await node.disk.list("log")).some((name) => name.endsWith(".pieces"))).toBe(!isRetired);
  },
);

test("a rewrite that fails during a close leaves no file, and is no failure of the node", async () => {
  const { disk, hold, release } = gatedDisk();
  const node = await paired(0, {}, disk);
  hold(({ path }) => path.includes(".g1"));
  node.logs.rewrite(0, await planned(node, { log: 0, baseOffset: 2, generation: 1 }));
  await settled();
  // A close gives a rewrite up if appends wait for room.
  disk.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
  grow(node, 0, 8);
  await expect(node.logs.sync()).rejects.toMatchObject({ fault: "full" });
  const closing = node.logs.close();
  await settled();
  release();
  disk.onCall = ({ operation }) => (operation === "write" ? "io" : "ok");
  await closing;
  expect([await filesIn(disk, 0), node.failures]).toEqual(["0 2 4 6", []]);
});

test("a log retires only when a rewrite that began meanwhile has ended", async () => {
  const { disk, hold, release } = gatedDisk();
  const node = await paired(1, {}, disk);
  hold(({ path }) => path.includes(".g1"));
  node.logs.rewrite(1, await planned(node, { log: 1, baseOffset: 0, generation: 1 }));
  const retiring = node.logs.at(1).retire();
  await settled();
  node.logs.rewrite(1, await planned(node, { log: 1, baseOffset: 2, generation: 2 }));
  release();
  hold(({ path }) => path.includes(".g2"));
  const early = await outcomeOf(retiring);
  release();
  await retiring;
  expect(early).toBe("pending");
});

test.each([
  ["rest", "ok"],
  ["load", "ok"],
  ["load", "full"],
] as const)(
  "a close during the writes for a %s plans no further round, disk: %s",
  async (cause, verdict) => {
    const { disk, hold, release } = gatedDisk();
    const node = await open(
      disk,
      undefined,
      cause === "load" ? { unwrittenBytesMax: 3 * stride } : {},
    );
    hold(({ path }) => path.startsWith("logs"));
    for (const log of [1, 2]) grow(node, log, 1);
    if (cause === "rest") node.clock.advance(60_000);
    await settled();
    const closing = node.logs.close();
    release();
    disk.onCall = ({ operation }) => (operation === "write" ? verdict : "ok");
    await closing;
    await settled();
    // Each log's own pause after a full disk runs out without an effect.
    expect(node.clock.pendingCount).toBeLessThanOrEqual(verdict === "full" ? 2 : 0);
    disk.onCall = vi.fn();
    node.clock.advance(60_000);
    await settled();
    expect(disk.onCall).not.toHaveBeenCalled();
  },
);
