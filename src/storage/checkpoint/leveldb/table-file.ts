/**
 * Reads one of LevelDB's tables, and checks every block in it.
 *
 *     blocks   each is followed by u8 compression, and the masked CRC-32C of both
 *     footer   48 bytes: handles of the meta index and of the index, padding, and 8 bytes of magic
 *
 * A handle is a position and a size, as varints. The values of both indexes are handles: those of
 * filters, and those of data blocks. A data block's key ends with u8 kind and u56 sequence.
 */
import { DamageError } from "../../damage.ts";
import { Fields, maskedChecksum } from "./encoding.ts";
import type { Change } from "./encoding.ts";

const footerBytes = 48;
const trailerBytes = 5;
const magic = Buffer.from("57fb808b247547db", "hex");

/** @throws DamageError */
export function* readTableFile(path: string, bytes: Buffer): Generator<Change, void, undefined> {
  const footerAt = Math.max(0, bytes.length - footerBytes);
  if (!bytes.subarray(-magic.length).equals(magic)) throw damagedBlock(path, footerAt);
  const footer = new Fields(path, bytes.subarray(footerAt));
  const metaIndex = blockOf(path, bytes, footer);
  const index = blockOf(path, bytes, footer);
  // Only LevelDB uses the filters, but it doesn't check them.
  for (const { value } of entriesOf(path, metaIndex)) blockOf(path, bytes, new Fields(path, value));
  for (const { value: handle } of entriesOf(path, index)) {
    for (const { key, value } of entriesOf(path, blockOf(path, bytes, new Fields(path, handle)))) {
      const kindAt = key.length - 8;
      yield {
        key: key.toString("utf8", 0, kindAt),
        sequence: key.readUIntLE(kindAt + 1, 6),
        value: key[kindAt] === 0 ? undefined : value,
      };
    }
  }
}

function damagedBlock(path: string, position: number): DamageError {
  return new DamageError(path, position, "a block of the checkpoint's database is damaged");
}

/** Reads a handle, and returns the contents of its block. */
function blockOf(path: string, bytes: Buffer, handle: Fields): Buffer {
  const start = handle.varint();
  const end = start + handle.varint();
  const isValid =
    end + trailerBytes <= bytes.length &&
    maskedChecksum(bytes.subarray(start, end + 1)) === bytes.readUInt32LE(end + 1);
  if (!isValid) throw damagedBlock(path, Math.min(start, bytes.length));
  const stored = bytes.subarray(start, end);
  return bytes[end] === 0 ? stored : decompressed(new Fields(path, stored));
}

/**
 * An entry has three varints: the bytes that its key shares with the previous key, the key's other
 * bytes, and the value's bytes. A block ends with positions for searches and their count, all u32.
 */
function* entriesOf(
  path: string,
  block: Buffer,
): Generator<{ readonly key: Buffer; readonly value: Buffer }, void, undefined> {
  const positionCount = block.readUInt32LE(block.length - 4);
  const fields = new Fields(path, block.subarray(0, block.length - 4 * (positionCount + 1)));
  for (let key = Buffer.alloc(0); fields.hasMore;) {
    const sharedBytes = fields.varint();
    const ownBytes = fields.varint();
    const valueBytes = fields.varint();
    key = Buffer.concat([key.subarray(0, sharedBytes), fields.bytes(ownBytes)]);
    yield { key, value: fields.bytes(valueBytes) };
  }
}

/**
 * Decodes Snappy. No node compresses its tables, but another program that merely opens the database
 * does so by default.
 */
function decompressed(fields: Fields): Buffer {
  const plain = Buffer.alloc(fields.varint());
  for (let at = 0; fields.hasMore;) {
    const tag = fields.fixed(1);
    const kind = tag & 3;
    const size = tag >> 2;
    if (kind === 0) {
      at += fields.bytes(1 + (size < 60 ? size : fields.fixed(size - 59))).copy(plain, at);
      continue;
    }
    const distance = kind === 1 ? 256 * (size >> 3) + fields.fixed(1) : fields.fixed(2 * kind - 2);
    const end = at + (kind === 1 ? 4 + (size & 7) : 1 + size);
    for (; at < end; at += 1) plain[at] = plain[at - distance] ?? fields.fail();
  }
  return plain;
}
