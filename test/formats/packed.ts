/**
 * Data that a release wrote, in one small JSON file. A file consists of its size and of the blocks
 * that aren't all zeros, or is compressed if it has many. write.ts adds a format.
 */
import { mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";

interface PackedFile {
  readonly bytes: number;
  /** Position and base64 text. */
  readonly blocks: readonly (readonly [number, string])[];
  /** Instead of blocks: the whole file, in base64. */
  readonly gzip?: string;
}

type Packed = Readonly<Record<string, PackedFile>>;

const blockBytes = 512;
const blocksMax = 32;

function packFile(path: string): PackedFile {
  const content = readFileSync(path);
  const blocks: [number, string][] = [];
  for (let at = 0; at < content.length; at += blockBytes) {
    const block = content.subarray(at, at + blockBytes);
    if (block.some((byte) => byte !== 0)) blocks.push([at, block.toString("base64")]);
  }
  if (blocks.length <= blocksMax) return { bytes: content.length, blocks };
  return { bytes: content.length, blocks: [], gzip: gzipSync(content).toString("base64") };
}

function unpack(packed: Packed, directory: string): void {
  for (const [name, { bytes, blocks, gzip }] of Object.entries(packed)) {
    const content = Buffer.alloc(bytes);
    if (gzip !== undefined) gunzipSync(Buffer.from(gzip, "base64")).copy(content);
    for (const [at, text] of blocks) Buffer.from(text, "base64").copy(content, at);
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), content);
  }
}

/** Packs the files below a directory, except those in which LevelDB keeps no data. */
export function pack(directory: string): Packed {
  const names = readdirSync(directory, { recursive: true, encoding: "utf8" }).sort();
  const isData = (name: string): boolean =>
    statSync(join(directory, name)).isFile() && !/(^|\/)(LOCK|LOG|LOG\.old)$/.test(name);
  return Object.fromEntries(
    names.filter(isData).map((name) => [name, packFile(join(directory, name))]),
  );
}

/** Writes the files of a format below a directory. */
export function unpackFormat(format: number | string, directory: string): void {
  const path = join(import.meta.dirname, `format-${String(format)}.json`);
  unpack(JSON.parse(readFileSync(path, "utf8")) as Packed, directory);
}
