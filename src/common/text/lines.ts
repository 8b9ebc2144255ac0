/**
 * Splits input into lines, for `proglog produce` and `?body=lines`.
 *
 * A line ends with LF or CRLF, which isn't part of it. Empty lines count. Bytes after the last line
 * feed are a line too. A byte-order mark before the first line is dropped. Invariant: at most one
 * chunk and `bytesMax` bytes of an unfinished line are in memory.
 */
import { ProglogError } from "../errors.ts";
import { withoutByteOrderMark } from "./byte-order-mark.ts";

const [tab, lineFeed, carriageReturn, space] = [0x09, 0x0a, 0x0d, 0x20];

/** The first byte that isn't white space, or undefined if the bytes are blank. */
export function firstNonBlank(bytes: Buffer): number | undefined {
  for (let at = 0; ; at += 1) {
    const byte = bytes[at];
    if (byte !== space && byte !== tab && byte !== carriageReturn && byte !== lineFeed) return byte;
  }
}

export class LineSplitter {
  /** The number of the last line that was yielded. */
  number = 0;
  readonly #bytesMax: number;
  /** The start of the unfinished line, from earlier chunks. */
  readonly #head: Buffer[] = [];
  #lineBytes = 0;

  constructor(bytesMax = Infinity) {
    this.#bytesMax = bytesMax;
  }

  /**
   * Yields the lines that end in this chunk. Take them all before you pass the next chunk.
   *
   * @throws ProglogError `record-too-large` on reaching a line over `bytesMax`. `invalid-request`
   *   if the only line ends are CRs, because the whole input would become one line, unless it
   *   `mayBeOneLine`.
   */
  *split(
    chunk: Buffer,
    { isLast = false, mayBeOneLine = false } = {},
  ): Generator<Buffer, void, undefined> {
    let at = 0;
    for (let end; (end = chunk.indexOf(lineFeed, at)) >= 0; at = end + 1) {
      const line = this.#finish(chunk.subarray(at, end));
      yield line.at(-1) === carriageReturn ? line.subarray(0, -1) : line;
    }
    if (at < chunk.length) this.#head.push(this.#measure(chunk.subarray(at)));
    if (!isLast || this.#head.length === 0) return;
    const line = this.#finish(Buffer.alloc(0));
    if (this.number === 1 && !mayBeOneLine && line.subarray(0, -1).includes(carriageReturn)) {
      const detail = "The input has no line feed. End its lines with LF or CRLF, not CR.";
      throw new ProglogError("invalid-request", detail);
    }
    yield line;
  }

  #finish(tail: Buffer): Buffer {
    this.#measure(tail);
    const line = this.#head.length === 0 ? tail : Buffer.concat([...this.#head.splice(0), tail]);
    this.#lineBytes = 0;
    this.number += 1;
    return this.number === 1 ? withoutByteOrderMark(line) : line;
  }

  #measure(part: Buffer): Buffer {
    const bytesMax = this.#bytesMax;
    this.#lineBytes += part.length;
    if (this.#lineBytes <= bytesMax) return part;
    const fields = { line: this.number + 1, bytesMax };
    const detail = `The line has more than ${bytesMax} bytes.`;
    throw new ProglogError("record-too-large", detail, { fields });
  }
}
