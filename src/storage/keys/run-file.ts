/**
 * The bytes of a run (key-run.ts), and how they are written.
 *
 *     pages       Rows (key-rows.ts).
 *     directory   For each page: u32 bytes, u32 CRC-32, and the page's first row.
 *     top         For each section of the directory: u32 bytes, u32 CRC-32, the first row of its
 *                 first page, and u48 where that page starts.
 *     footer      44 bytes, big-endian:
 *                  0  "PLKR"                   4  u32  format version: 2, or 3 for wide keys
 *                  8  u64  first offset       16  u64  offset after the last one
 *                 24  u64  where the top starts
 *                 32  u32  CRC-32 of the top
 *                 36  u32  mark: a checksum of the range's last record (`markOf`)
 *                 40  u32  CRC-32 of bytes 0..40 of the footer
 *
 * Only the top stays in memory. So a look-up reads one section and one page, whatever the size of
 * the run. Version 1 has no top: its footer describes the directory, which is one section.
 */
import { crc32 } from "node:zlib";

import { DamageError } from "../damage.ts";
import { writeAll } from "../disk/disk.ts";
import type { DiskFile } from "../disk/disk.ts";
import { compareKey, rowAt, rowEnd } from "./key-rows.ts";
import type { KeyRow, KeyRows } from "./key-rows.ts";
import { wideKeys } from "./key-width.ts";
import type { KeyWidth } from "./key-width.ts";

/** A range of offsets in one log. The mark shows whether a log has the same records there. */
export interface MarkedRange {
  /** First offset. */
  readonly from: number;
  /** Offset after the last one. */
  readonly to: number;
  readonly mark: number;
}

/** A checked part of the file, and the first row that it has or lists. */
export interface Page extends KeyRow {
  readonly position: number;
  readonly bytes: number;
  readonly checksum: number;
}

export interface Section extends Page {
  /** Where its first page starts. */
  readonly pagesAt: number;
}

/** What stays in memory of a run. */
export interface RunTop extends MarkedRange {
  readonly sections: readonly Section[];
  /** Size of the pages. */
  readonly bytes: number;
  readonly fileBytes: number;
}

const magic = 0x504c4b52;
const footerBytes = 44;
/** A page or a section ends once it is this long, and has `pageRowsMin` rows or entries. */
const pageBytes = 2048;
/** Without this minimum, the top of a run with wide keys would take nine times the memory. */
const pageRowsMin = 24;
const writeBytes = 1024 * 1024;
const positionBytes = 6;

export function damagedRun({ path }: Pick<DiskFile, "path">, position = 0): DamageError {
  return new DamageError(path, position, "the key index is damaged");
}

function versionOf(width: KeyWidth): number {
  return width === wideKeys ? 3 : 2;
}

/** @throws DamageError, even for a run of the other width, so that it's built again; DiskError */
export async function readTop(file: DiskFile, width: KeyWidth): Promise<RunTop> {
  const end = (await file.size()) - footerBytes;
  const footer = end < 0 ? Buffer.alloc(0) : await file.read(end, footerBytes);
  const isWhole =
    footer.length === footerBytes && footer.readUInt32BE(40) === crc32(footer.subarray(0, 40));
  if (!isWhole || footer.readUInt32BE(0) !== magic) throw damagedRun(file);
  const found = footer.readUInt32BE(4);
  const start = Number(footer.readBigUInt64BE(24));
  if ((found === 1 ? 2 : found) !== versionOf(width) || start > end) throw damagedRun(file);
  const top = await file.read(start, end - start);
  const checksum = footer.readUInt32BE(32);
  if (crc32(top) !== checksum) throw damagedRun(file);
  const range = {
    from: Number(footer.readBigUInt64BE(8)),
    to: Number(footer.readBigUInt64BE(16)),
    mark: footer.readUInt32BE(36),
    fileBytes: end + footerBytes,
  };
  if (found > 1) return { ...range, ...decodeTop(top, start) };
  const only = { key: "", offset: 0, position: start, bytes: top.length, checksum, pagesAt: 0 };
  return { ...range, sections: [only], bytes: start };
}

function entryAt(entries: Buffer, at: number, position: number): Page {
  const [bytes, checksum] = [entries.readUInt32BE(at), entries.readUInt32BE(at + 4)];
  const { key, offset } = rowAt(entries, at + 8);
  return { key, offset, position, bytes, checksum };
}

function decodeTop(top: Buffer, start: number): Pick<RunTop, "sections" | "bytes"> {
  const sections: Section[] = [];
  let directoryBytes = 0;
  for (let at = 0; at < top.length; at = rowEnd(top, at + 8) + positionBytes) {
    const pagesAt = top.readUIntBE(rowEnd(top, at + 8), positionBytes);
    sections.push({ ...entryAt(top, at, directoryBytes), pagesAt });
    directoryBytes += top.readUInt32BE(at);
  }
  const bytes = start - directoryBytes;
  return { bytes, sections: sections.map((one) => ({ ...one, position: bytes + one.position })) };
}

export function decodeSection(entries: Buffer, pagesAt: number): Page[] {
  const pages: Page[] = [];
  let position = pagesAt;
  for (let at = 0; at < entries.length; at = rowEnd(entries, at + 8)) {
    pages.push(entryAt(entries, at, position));
    position += entries.readUInt32BE(at);
  }
  return pages;
}

/** Like `decodeSection`, but only the pages that may have rows of a key. */
export function pagesWithKey(entries: Buffer, pagesAt: number, key: string): Page[] {
  const pages: Page[] = [];
  for (let at = 0, position = pagesAt; at < entries.length;) {
    const next = rowEnd(entries, at + 8);
    if (next >= entries.length || compareKey(entries, next + 8, key) >= 0) {
      if (compareKey(entries, at + 8, key) > 0) break;
      pages.push(entryAt(entries, at, position));
    }
    position += entries.readUInt32BE(at);
    at = next;
  }
  return pages;
}

/** The entry that describes a page or a section. @param rowFrom Where its first row starts. */
function entryOf(part: Buffer, rowFrom: number, moreBytes = 0): Buffer {
  const row = part.subarray(rowFrom, rowEnd(part, rowFrom));
  const entry = Buffer.allocUnsafe(8 + row.length + moreBytes);
  entry.writeUInt32BE(part.length, 0);
  entry.writeUInt32BE(crc32(part), 4);
  row.copy(entry, 8);
  return entry;
}

function isFull(bytes: number, count: number): boolean {
  return bytes >= pageBytes && count >= pageRowsMin;
}

/** Writes a whole run into an empty file, without a sync. */
export async function writeRun(
  file: DiskFile,
  range: MarkedRange,
  rows: KeyRows,
  width: KeyWidth,
): Promise<RunTop> {
  const directory = new Directory();
  let waiting: Buffer[] = [];
  let writtenBytes = 0;
  for await (const part of rows) {
    // The last page of each part is shorter.
    for (let from = 0, to = 0; from < part.length; from = to) {
      for (let count = 0; to < part.length && !isFull(to - from, count); count += 1)
        to = rowEnd(part, to);
      directory.add(part.subarray(from, to));
    }
    waiting.push(part);
    if (directory.pagesBytes - writtenBytes < writeBytes) continue;
    await writeAll(file, writtenBytes, ...waiting);
    [waiting, writtenBytes] = [[], directory.pagesBytes];
  }
  const { sections, top } = directory.finish();
  const start = directory.pagesBytes + sections.length;
  await writeAll(file, writtenBytes, ...waiting, sections, top, footerOf(range, top, start, width));
  const fileBytes = start + top.length + footerBytes;
  return { from: range.from, to: range.to, mark: range.mark, fileBytes, ...decodeTop(top, start) };
}

/** Collects the directory and the top while the pages are written. */
class Directory {
  pagesBytes = 0;
  readonly #sections: Buffer[] = [];
  readonly #top: Buffer[] = [];
  #section = { entries: [] as Buffer[], bytes: 0, pagesAt: 0 };

  add(page: Buffer): void {
    const entry = entryOf(page, 0);
    this.#section.entries.push(entry);
    this.#section.bytes += entry.length;
    this.pagesBytes += page.length;
    if (isFull(this.#section.bytes, this.#section.entries.length)) this.#endSection();
  }

  #endSection(): void {
    const { entries, bytes, pagesAt } = this.#section;
    if (bytes === 0) return;
    const section = Buffer.concat(entries, bytes);
    const entry = entryOf(section, 8, positionBytes);
    entry.writeUIntBE(pagesAt, entry.length - positionBytes, positionBytes);
    this.#sections.push(section);
    this.#top.push(entry);
    this.#section = { entries: [], bytes: 0, pagesAt: this.pagesBytes };
  }

  finish(): { readonly sections: Buffer; readonly top: Buffer } {
    this.#endSection();
    return { sections: Buffer.concat(this.#sections), top: Buffer.concat(this.#top) };
  }
}

function footerOf(
  { from, to, mark }: MarkedRange,
  top: Buffer,
  start: number,
  width: KeyWidth,
): Buffer {
  const footer = Buffer.alloc(footerBytes);
  footer.writeUInt32BE(magic, 0);
  footer.writeUInt32BE(versionOf(width), 4);
  footer.writeBigUInt64BE(BigInt(from), 8);
  footer.writeBigUInt64BE(BigInt(to), 16);
  footer.writeBigUInt64BE(BigInt(start), 24);
  footer.writeUInt32BE(crc32(top), 32);
  footer.writeUInt32BE(mark, 36);
  footer.writeUInt32BE(crc32(footer.subarray(0, 40)), 40);
  return footer;
}
