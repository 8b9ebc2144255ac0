/**
 * Removes the byte-order mark of UTF-8.
 *
 * Windows programs write this mark at the start of files. It isn't part of the text.
 */
const mark = Buffer.from([0xef, 0xbb, 0xbf]);

/** Returns the bytes after the byte-order mark, or all bytes if there is no mark. */
export function withoutByteOrderMark(bytes: Buffer): Buffer {
  const hasMark = bytes[0] === mark[0] && bytes.subarray(0, mark.length).equals(mark);
  return hasMark ? bytes.subarray(mark.length) : bytes;
}
