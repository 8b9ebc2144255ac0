/** A continued CRC-32 equals the one that Node computes from the bytes. */
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import { crc32Combine } from "../../../src/storage/crc32-combine.ts";

test.each([0, 1, 4095, 4096, 65_537, 2 ** 24 - 1])("continues over %i bytes", (length) => {
  const bytes = Buffer.alloc(length, "proglog");
  for (const before of [0, 1, 0x8000_0000, 0xffff_ffff, crc32("before")]) {
    expect(crc32Combine(before, bytes, crc32(bytes))).toBe(crc32(bytes, before));
  }
});
