/**
 * The rows of an index by key. As bytes, a row is u8 key bytes, the key, and a u48 offset,
 * big-endian. Rows are sorted by key, and then by offset.
 */

/** A key as `KeyWidth.indexedKey` returns it, and the offset of a record with that key. */
export interface KeyRow {
  readonly key: string;
  readonly offset: number;
}

/** Encoded rows in order. Each part has whole rows. */
export type KeyRows = Iterable<Buffer> | AsyncIterable<Buffer>;

/** The keys from `low` up to, but not including, `high`, in the form of `indexedKey`. */
export interface KeyRange {
  readonly low: string;
  readonly high: string;
}

/** Asks for each key of a range, in order, with the offset of its newest record before `to`. */
export interface KeyWalk extends KeyRange {
  readonly reverse: boolean;
  readonly to: number;
}

const offsetBytes = 6;

/** The range of the keys that start with these bytes. U+0100 sorts after every byte. */
export function rangeOf(rawPrefix: string): KeyRange {
  return { low: rawPrefix, high: `${rawPrefix}\u0100` };
}

/** True if `row` sorts before `other`. */
export function isBefore(row: KeyRow, other: KeyRow): boolean {
  return row.key < other.key || (row.key === other.key && row.offset < other.offset);
}

/** The position after the row that starts at `at`. */
export function rowEnd(bytes: Buffer, at: number): number {
  return at + 1 + (bytes[at] ?? 0) + offsetBytes;
}

/** The offset in the row that starts at `at`. */
export function rowOffset(bytes: Buffer, at: number): number {
  return bytes.readUIntBE(rowEnd(bytes, at) - offsetBytes, offsetBytes);
}

export function rowAt(bytes: Buffer, at: number): KeyRow {
  const keyEnd = rowEnd(bytes, at) - offsetBytes;
  const key = bytes.toString("latin1", at + 1, keyEnd);
  return { key, offset: bytes.readUIntBE(keyEnd, offsetBytes) };
}

export function decodeRows(bytes: Buffer): KeyRow[] {
  const rows: KeyRow[] = [];
  for (let at = 0; at < bytes.length; at = rowEnd(bytes, at)) rows.push(rowAt(bytes, at));
  return rows;
}

/** Negative if the key of the row at `at` sorts before this one, 0 if it's the same. */
export function compareKey(bytes: Buffer, at: number, key: string): number {
  const keyBytes = bytes[at] ?? 0;
  const common = Math.min(keyBytes, key.length);
  for (let nth = 0; nth < common; nth += 1) {
    const difference = (bytes[at + 1 + nth] ?? 0) - key.charCodeAt(nth);
    if (difference !== 0) return difference;
  }
  return keyBytes - key.length;
}

/** The offsets of a key's rows. It makes no object for any other row. */
export function offsetsOfKey(bytes: Buffer, key: string): number[] {
  const offsets: number[] = [];
  for (let at = 0; at < bytes.length; at = rowEnd(bytes, at)) {
    const order = compareKey(bytes, at, key);
    if (order > 0) break;
    if (order === 0) offsets.push(rowOffset(bytes, at));
  }
  return offsets;
}

/** The newest row of each key that a walk asks for, ascending. It makes no object for others. */
export function newestRows(bytes: Buffer, { low, high, to }: KeyWalk): KeyRow[] {
  const rows: KeyRow[] = [];
  for (let at = 0; at < bytes.length; at = rowEnd(bytes, at)) {
    const next = rowEnd(bytes, at);
    if (next < bytes.length && haveSameKey(bytes, at, next) && rowOffset(bytes, next) < to)
      continue;
    if (compareKey(bytes, at, high) >= 0) break;
    if (compareKey(bytes, at, low) >= 0 && rowOffset(bytes, at) < to) rows.push(rowAt(bytes, at));
  }
  return rows;
}

function haveSameKey(bytes: Buffer, one: number, other: number): boolean {
  if (bytes[one] !== bytes[other]) return false;
  // Neighbours usually differ near their end.
  for (let nth = bytes[one] ?? 0; nth > 0; nth -= 1) {
    if (bytes[one + nth] !== bytes[other + nth]) return false;
  }
  return true;
}

export function encodeRows(rows: readonly KeyRow[]): Buffer {
  const bytes = Buffer.allocUnsafe(
    rows.reduce((sum, { key }) => sum + 1 + key.length + offsetBytes, 0),
  );
  let at = 0;
  for (const { key, offset } of rows) {
    bytes[at] = key.length;
    at += 1 + bytes.write(key, at + 1, "latin1");
    at = bytes.writeUIntBE(offset, at, offsetBytes);
  }
  return bytes;
}

/** One of several lists of rows while they are merged. */
interface Source {
  readonly parts: AsyncIterator<Buffer, void>;
  /** Of two rows with the same key, the one from the source with the lower ordinal is first. */
  readonly ordinal: number;
  part: Buffer;
  at: number;
}

const mergedPartBytes = 64 * 1024;
const rowBytesMax = 1 + 0xff + offsetBytes;

/**
 * Merges lists of rows, which cover rising ranges of offsets. Each row of a large index is merged
 * several times, so this works on bytes, and makes no object for a row.
 */
export async function* mergedRows(
  lists: readonly AsyncIterator<Buffer, void>[],
): AsyncGenerator<Buffer, void, undefined> {
  /** A binary heap, with the source of the next row first. */
  const heap: Source[] = [];
  try {
    for (const [ordinal, parts] of lists.entries()) {
      const source = { parts, ordinal, part: Buffer.alloc(0), at: 0 };
      if (await refill(source)) heap.push(source);
    }
    heap.sort(compare);
    let merged = Buffer.allocUnsafe(mergedPartBytes + rowBytesMax);
    let bytes = 0;
    for (let first = heap[0]; first !== undefined; first = heap[0]) {
      if (first.at < first.part.length) bytes = takeRows(heap, merged, bytes);
      else await replaceEmpty(heap, first);
      if (bytes < mergedPartBytes) continue;
      yield merged.subarray(0, bytes);
      [merged, bytes] = [Buffer.allocUnsafe(merged.length), 0];
    }
    if (bytes > 0) yield merged.subarray(0, bytes);
  } finally {
    for (const parts of lists) await parts.return?.();
  }
}

/** Copies rows until the target is full, or the first source needs its next part. */
function takeRows(heap: Source[], target: Buffer, from: number): number {
  let to = from;
  for (let first = heap[0]; first !== undefined && to < mergedPartBytes; first = heap[0]) {
    const { part } = first;
    const end = rowEnd(part, first.at);
    for (let at = first.at; at < end; at += 1, to += 1) target[to] = part[at] ?? 0;
    first.at = end;
    if (end >= part.length) break;
    sink(heap, first);
  }
  return to;
}

async function replaceEmpty(heap: Source[], first: Source): Promise<void> {
  const next = (await refill(first)) ? first : heap.pop();
  if (next !== undefined && heap.length > 0) sink(heap, next);
}

async function refill(source: Source): Promise<boolean> {
  const next = await source.parts.next();
  if (next.done === true) return false;
  [source.part, source.at] = [next.value, 0];
  return true;
}

/** Puts a source at the top of the heap, and moves it down to its place. */
function sink(heap: Source[], source: Source): void {
  let at = 0;
  for (;;) {
    const left = heap[2 * at + 1];
    if (left === undefined) break;
    const right = 2 * at + 2 < heap.length ? heap[2 * at + 2] : undefined;
    const child = right !== undefined && compare(right, left) < 0 ? right : left;
    if (compare(source, child) < 0) break;
    heap[at] = child;
    at = 2 * at + (child === left ? 1 : 2);
  }
  heap[at] = source;
}

function compare(one: Source, other: Source): number {
  const oneBytes = one.part[one.at] ?? 0;
  const otherBytes = other.part[other.at] ?? 0;
  const common = Math.min(oneBytes, otherBytes);
  for (let nth = 1; nth <= common; nth += 1) {
    const difference = (one.part[one.at + nth] ?? 0) - (other.part[other.at + nth] ?? 0);
    if (difference !== 0) return difference;
  }
  return oneBytes === otherBytes ? one.ordinal - other.ordinal : oneBytes - otherBytes;
}
