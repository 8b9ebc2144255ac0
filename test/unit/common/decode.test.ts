/** A saved file gives its exact text, or is refused by name. */
import { Readable } from "node:stream";

import { expect, test } from "vitest";

import { asUtf8, decodeText } from "../../../src/common/text/decode.ts";

const text = "Köln: 上 👍 \ufffd\r\n";
const littleEndian = (given: string): Buffer => Buffer.from(given, "utf16le");

test.each([
  ["UTF-8", Buffer.from(text)],
  ["UTF-8 with a mark", Buffer.from(`\ufeff${text}`)],
  ["UTF-16 with a mark", littleEndian(`\ufeff${text}`)],
  ["big-endian UTF-16 with a mark", littleEndian(`\ufeff${text}`).swap16()],
])("%s gives the text", (_what, bytes) => {
  expect(decodeText(bytes, "The file a")).toBe(text);
});

test.each([
  ["Latin-1", Buffer.from("Köln", "latin1")],
  ["UTF-16 without a mark", littleEndian("a: 1")],
  ["big-endian UTF-16 without a mark", littleEndian("a: 1").swap16()],
  ["UTF-16 that is cut off", littleEndian("\ufeffa: 1").subarray(0, -1)],
  ["half a surrogate pair", littleEndian("\ufeffa\ud800b")],
  ["UTF-32", Buffer.from("fffe000061000000", "hex")],
])("%s is refused", (_what, bytes) => {
  expect(() => decodeText(bytes, "The file a")).toThrow(/^The file a .* Save the file as UTF-8.$/);
});

test("a stream yields its first line before it ends", async () => {
  const source = new Readable({ read: () => undefined });
  source.push(littleEndian("\ufeffé\n"));
  const chunks = asUtf8(source);
  expect(String((await chunks.next()).value)).toBe("é\n");
  await chunks.return();
});

test("a stream that is cut off in a character is refused", async () => {
  const source = Readable.from([littleEndian("\ufeffa\nb").subarray(0, -1)]);
  await expect(Readable.from(asUtf8(source)).toArray()).rejects.toThrow("Save the file as UTF-8");
});
