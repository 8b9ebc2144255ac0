/**
 * Converts JSON Lines from UTF-16, which is what `>` writes in Windows PowerShell. Any other input
 * passes unchanged. Plain lines are stored as bytes, so they are refused instead.
 *
 * What isn't text becomes a zero byte. No JSON has one, so the error names the right line.
 */
import { ProglogError } from "../errors.js";

type Encoding = "utf8" | "utf16le" | "utf16be";

/** Yields the bytes of the source as UTF-8. */
export async function* asUtf8(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
  let encoding: Encoding | undefined;
  let held: Buffer = Buffer.alloc(0);
  for await (const chunk of source) {
    held = held.length === 0 ? chunk : Buffer.concat([held, chunk]);
    if (encoding === undefined && held.length < 2) continue;
    encoding ??= encodingOf(held);
    const length = encoding === "utf8" ? held.length : wholeLength(held, encoding);
    yield converted(held.subarray(0, length), encoding);
    held = held.subarray(length);
  }
  if (held.length > 0) yield encoding === undefined ? held : Buffer.alloc(1);
}

/** A mark and a line, or several Latin characters. Binary values may start like a mark. */
const textStart = /^\ufeff(?:[ -~]|[^\0]*\n)|^[\t\n\r -~\xc0-\xff]{4}/;
const startBytes = 4096;

/** True if the bytes start like text in UTF-16. */
export function isUtf16(bytes: Buffer): boolean {
  const encoding = encodingOf(bytes);
  if (encoding === "utf8") return false;
  const start = bytes.subarray(0, startBytes);
  const whole = start.subarray(0, wholeLength(start, encoding));
  return textStart.test(converted(whole, encoding).toString());
}

/** Yields the bytes of the source. @throws ProglogError `invalid-request` if they are UTF-16. */
export async function* unlessUtf16(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
  let start = Buffer.alloc(0);
  for await (const chunk of source) {
    if (start.length < startBytes && !start.includes("\n")) {
      start = Buffer.concat([start, chunk.subarray(0, startBytes)]);
      if (isUtf16(start)) {
        throw new ProglogError("invalid-request", "The input is UTF-16. Save the file as UTF-8.");
      }
    }
    yield chunk;
  }
}

/** Without a byte-order mark, the first character tells, because in JSON it's ASCII. */
function encodingOf([first, second]: Buffer): Encoding {
  if ((first === 0xff && second === 0xfe) || second === 0) return "utf16le";
  return (first === 0xfe && second === 0xff) || first === 0 ? "utf16be" : "utf8";
}

/** The number of bytes up to the end of the last whole character. */
function wholeLength(bytes: Buffer, encoding: Encoding): number {
  const even = bytes.length - (bytes.length % 2);
  const high = bytes[encoding === "utf16le" ? even - 1 : even - 2] ?? 0;
  return (high & 0xfc) === 0xd8 ? even - 2 : even;
}

function converted(bytes: Buffer, encoding: Encoding): Buffer {
  if (encoding === "utf8") return bytes;
  const text = (encoding === "utf16le" ? bytes : Buffer.from(bytes).swap16()).toString("utf16le");
  return Buffer.from(text.replace(/\p{Surrogate}/gu, "\0"));
}
