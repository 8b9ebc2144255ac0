/** Free space on a file system whose best size for a transfer isn't the size of its blocks. */
import { expect, test } from "vitest";

import { blockBytesOf } from "../../../../src/storage/disk/block-size.js";

const mebibyte = 2 ** 20;

test.each([
  ["ext4", { type: 0xef53, bsize: 4096 }, 4096],
  ["NFS", { type: 0x6969, bsize: mebibyte }, mebibyte],
  ["CephFS through FUSE", { type: 0x65735546, bsize: 4 * mebibyte }, 4 * mebibyte],
  ["virtiofs", { type: 0x65735546, bsize: mebibyte }, 4096],
  ["Docker Desktop", { type: 0x6a656a63, bsize: mebibyte }, 4096],
  ["a mount with a known frsize", { type: 0x65735546, bsize: mebibyte, frsize: 16_384 }, 16_384],
])("free space on %s is counted in its blocks", (_, found, bytes) => {
  expect(blockBytesOf(found)).toBe(bytes);
});
