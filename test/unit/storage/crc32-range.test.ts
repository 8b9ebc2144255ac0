/** The checksum of a part of a buffer, against that of Node.js. */
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import { crc32Between } from "../../../src/storage/crc32-range.ts";

test("equals Node's checksum at every length, even beyond the buffer's end", () => {
  const bytes = Buffer.from(Array.from({ length: 400 }, (_, at) => (at * at * 31 + 7) & 0xff));
  for (const start of [0, 3, 200]) {
    for (let end = start; end <= start + 300; end += 1)
      expect(crc32Between(bytes, start, end)).toBe(crc32(bytes.subarray(start, end)));
  }
});
