/**
 * Reads a file in LevelDB's log format: a write-ahead log, or the manifest.
 *
 * The file has blocks of 32 KiB. A record is split into fragments, which never cross a block:
 *
 *     0  u32  masked CRC-32C of the rest of the fragment from byte 6 on
 *     4  u16  bytes of the payload
 *     6  u8   1 a whole record, 2 its first part, 3 a middle part, 4 its last part
 *     7       payload
 *
 * Each record is synced before the next one is written, so only the last one can be torn.
 */
import { DamageError } from "../../damage.ts";
import { maskedChecksum } from "./encoding.ts";

const blockBytes = 32 * 1024;
const headerBytes = 7;
const parts = { whole: 1, first: 2, middle: 3, last: 4 } as const;

export interface LogFile {
  readonly records: readonly Buffer[];
  /** The position after the last whole record. */
  readonly end: number;
  /** What follows: nothing, zeros or a record that the file's end cuts off, or other bytes. */
  readonly rest: "none" | "cut" | "garbled";
}

/** @throws DamageError if a record is damaged, and a later one shows that it had been synced. */
export function readLogFile(path: string, bytes: Buffer): LogFile {
  const records: Buffer[] = [];
  let payloads: Buffer[] = [];
  let end = 0;
  let at = 0;
  for (;;) {
    if (leftInBlock(at) < headerBytes) at += leftInBlock(at);
    const payload = payloadAt(bytes, at);
    if (payload === undefined || startsRecord(bytes, at) !== (payloads.length === 0)) break;
    const isLast = bytes[at + 6] === parts.whole || bytes[at + 6] === parts.last;
    payloads.push(payload);
    at += headerBytes + payload.length;
    if (!isLast) continue;
    records.push(payloads.length === 1 ? payload : Buffer.concat(payloads));
    payloads = [];
    end = at;
  }
  for (let later = at; later < bytes.length; later += 1) {
    if (startsRecord(bytes, later) && payloadAt(bytes, later) !== undefined)
      throw damagedRecord(path, end);
  }
  if (end === bytes.length) return { records, end, rest: "none" };
  const isCut = fragmentEnd(bytes, at) > bytes.length || !bytes.subarray(end).some(Boolean);
  return { records, end, rest: isCut ? "cut" : "garbled" };
}

export function damagedRecord(path: string, position: number): DamageError {
  return new DamageError(path, position, "a record of the checkpoint's database is damaged");
}

function leftInBlock(at: number): number {
  return blockBytes - (at % blockBytes);
}

function startsRecord(bytes: Buffer, at: number): boolean {
  return bytes[at + 6] === parts.whole || bytes[at + 6] === parts.first;
}

/** Where the header at this position says that its fragment ends. 0 if no fragment is so long. */
function fragmentEnd(bytes: Buffer, at: number): number {
  if (at + headerBytes > bytes.length) return Infinity;
  const size = headerBytes + bytes.readUInt16LE(at + 4);
  return size <= leftInBlock(at) ? at + size : 0;
}

/** The payload, if there is a valid fragment at this position. */
function payloadAt(bytes: Buffer, at: number): Buffer | undefined {
  const end = fragmentEnd(bytes, at);
  if (end === 0 || end > bytes.length) return undefined;
  const isValid = maskedChecksum(bytes.subarray(at + 6, end)) === bytes.readUInt32LE(at);
  return isValid ? bytes.subarray(at + headerBytes, end) : undefined;
}
