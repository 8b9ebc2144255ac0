/** CRC-32C is the same with Node's function and with the table for other runtimes. */
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { crc32c, crc32cByTable } from "../../../src/storage/crc32c.ts";

test.each([
  ["Node.js", crc32c],
  ["the table", crc32cByTable],
])("%s computes the checksums of RFC 3720, also in parts", (_name, checksum) => {
  expect(checksum(Buffer.alloc(32))).toBe(0x8a9136aa);
  expect(checksum(Buffer.alloc(32, 0xff))).toBe(0x62a8ab43);
  expect(checksum(Buffer.from("123456789"))).toBe(0xe3069283);
  expect(checksum(Buffer.from("456789"), checksum(Buffer.from("123")))).toBe(0xe3069283);
});

test("Node.js doesn't use the table, and agrees with it on any bytes", async () => {
  expect(crc32c).not.toBe(crc32cByTable);
  const inputs = [fc.uint8Array({ maxLength: 9000, size: "max" }), fc.nat(2 ** 32 - 1)] as const;
  await fc.assert(
    fc.property(...inputs, (bytes, before) => {
      expect(crc32c(bytes, before)).toBe(crc32cByTable(bytes, before));
    }),
  );
});
