/**
 * Splits a stream of bytes at line ends, which are line feeds or, in files from Windows, CRLF.
 *
 * A line doesn't include its line ending. Empty lines count. Bytes after the last line feed are a
 * line too. A byte-order mark before the first line is dropped. Invariant: at most one chunk and
 * `bytesMax` bytes of an unfinished line are in memory.
 */
import { withoutByteOrderMark } from "../../../common/text/byte-order-mark.ts";
import { ProglogError } from "../../../common/errors.ts";

const lineFeed = 0x0a;
const carriageReturn = 0x0d;

/**
 * Yields the lines of each chunk together. Reads the source only as fast as the caller takes lines.
 *
 * @throws ProglogError `record-too-large` for a line over `bytesMax`, once all earlier lines have
 *   been yielded. The field `line` is the number of the long line. `invalid-request` if the only
 *   line ends are CRs, because the whole file would become one line.
 */
export async function* linesOf(
  source: AsyncIterable<Buffer>,
  bytesMax: number,
): AsyncGenerator<Buffer[], void, undefined> {
  let head: Buffer[] = [];
  let headBytes = 0;
  let count = 0;
  for await (const chunk of source) {
    const lines: Buffer[] = [];
    let at = 0;
    for (let end = chunk.indexOf(lineFeed); end >= 0; end = chunk.indexOf(lineFeed, at)) {
      const tail = chunk.subarray(at, end);
      if (headBytes + tail.length > bytesMax) break;
      const line = head.length === 0 ? tail : Buffer.concat([...head, tail]);
      const isFirst = count === 0 && lines.length === 0;
      lines.push(withoutReturn(isFirst ? withoutByteOrderMark(line) : line));
      head = [];
      headBytes = 0;
      at = end + 1;
    }
    count += lines.length;
    if (lines.length > 0) yield lines;
    // The rest of the chunk is an unfinished line. If the loop has stopped at a line that is too
    // long, the rest is that line and everything after it.
    const rest = chunk.subarray(at);
    headBytes += rest.length;
    if (headBytes > bytesMax) throw tooLong(count + 1, bytesMax);
    if (rest.length > 0) head.push(rest);
  }
  if (headBytes === 0) return;
  const last = Buffer.concat(head);
  if (count === 0 && withoutReturn(last).includes(carriageReturn)) {
    const detail =
      "The input has no line feed. Save the file with LF or CRLF line endings, not CR.";
    throw new ProglogError("invalid-request", detail);
  }
  yield [count === 0 ? withoutByteOrderMark(last) : last];
}

function withoutReturn(line: Buffer): Buffer {
  return line.at(-1) === carriageReturn ? line.subarray(0, -1) : line;
}

function tooLong(number: number, bytesMax: number): ProglogError {
  const detail = `The line has more than ${String(bytesMax)} bytes.`;
  return new ProglogError("record-too-large", detail, { fields: { line: number, bytesMax } });
}
