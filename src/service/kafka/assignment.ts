/**
 * Decodes the partition assignment of a consumer group's member. The bytes come from a client, so
 * they may be malformed. The result is only for display.
 *
 *     i16 version, i32 number of topics, and for each topic:
 *       i16 length, name, i32 number of partitions, i32 for each partition
 */

/** Yields topics with their partitions, and stops where the bytes don't fit the format. */
export function* assignedIn(bytes: Buffer): Generator<readonly [string, number[]], void> {
  if (bytes.length < 6) return;
  for (let left = bytes.readInt32BE(2), at = 6; left > 0 && at + 2 <= bytes.length; left -= 1) {
    const nameEnd = at + 2 + bytes.readUInt16BE(at);
    const first = nameEnd + 4;
    if (first > bytes.length) return;
    const length = bytes.readUInt32BE(nameEnd);
    if (first + 4 * length > bytes.length) return;
    const partitions = Array.from({ length }, (_, index) => bytes.readInt32BE(first + 4 * index));
    yield [bytes.toString("utf8", at + 2, nameEnd), partitions];
    at = first + 4 * length;
  }
}
