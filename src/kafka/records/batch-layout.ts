/**
 * Kafka's record batch of version 2, the only one that is read or written.
 *
 *     Batch, big-endian
 *      0  i64  offset of the first record
 *      8  i32  bytes that follow this field
 *     12  i32  leader epoch
 *     16  i8   version: 2
 *     17  u32  CRC-32C of byte 21 to the end
 *     21  i16  attributes: bits 0 to 2 codec, bit 3 the time is that of the append, bit 4
 *              transactional, bit 5 control
 *     23  i32  offset of the last record, from the first
 *     27  i64  time of the first record
 *     35  i64  highest time
 *     43  i64  producer id; -1 if the producer isn't idempotent
 *     51  i16  the producer's epoch
 *     53  i32  sequence of the first record
 *     57  i32  count of records
 *     61  the records, compressed as one
 *
 *     Record; numbers are zigzag varints, and bytes come after their length, which is -1 for null
 *         bytes that follow, i8 0, time and offset from the first record, key, value, count of
 *         headers, and each header's name and value
 */

/** The positions of a batch's fields. */
export const batchAt = {
  offset: 0,
  length: 8,
  leaderEpoch: 12,
  version: 16,
  crc: 17,
  attributes: 21,
  lastOffset: 23,
  firstTime: 27,
  highestTime: 35,
  producerId: 43,
  epoch: 51,
  sequence: 53,
  count: 57,
  records: 61,
} as const;

export const batchVersion = 2;

export const batchAttributes = { codec: 7, appendTime: 8, transactional: 16, control: 32 } as const;

/** The most stored records that are worked through in one step. */
export const sliceCount = 4096;

/** The work of converting records in either direction, in the units of `WorkBudget`. */
export function convertWork(count: number, bytes: number): number {
  return 1 + count / 32 + bytes / 2048;
}
