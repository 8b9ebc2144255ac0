/** The cases of a sweep: each kind of damage, to each kind of file, in each variant. */
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { raftFileHeaderBytes, scanRaftFile } from "../../../src/storage/raft-log/raft-file.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { olderCopies } from "./sample-node.ts";

const damages = ["flip", "zero", "cut", "delete", "older"] as const;
const blockBytes = 4096;

export interface Case {
  readonly variant: string;
  readonly kind: string;
  readonly name: string;
  /** Damages the file in a copy of the variant. */
  readonly spoil: (copy: string) => void;
}

/** The bytes that hold data. The rest of a Raft log file is zeros, or left from its former use. */
function usedBytes(path: string): number {
  const bytes = readFileSync(path);
  if (!path.endsWith(".raft")) return bytes.length;
  return scanRaftFile(path, bytes, Number(bytes.readBigUInt64BE(24))).end;
}

function kindOf(file: string, files: readonly string[], directory: string): string {
  if (file.endsWith(".raft")) {
    const isInUse = (other: string): boolean =>
      other.endsWith(".raft") && usedBytes(join(directory, other)) > raftFileHeaderBytes;
    const active = files.findLast(isInUse) ?? "";
    return `raft/${file === active ? "active" : file > active ? "unused" : "older"}`;
  }
  if (/^logs?\/.*\.log$/.test(file)) {
    const isSibling = (other: string): boolean =>
      dirname(other) === dirname(file) && other.endsWith(".log");
    if (/\.g\d+\./.test(file)) return "segment/rewritten";
    if (readFileSync(join(directory, file)).includes("PLBROTLI")) return "segment/compressed";
    return `segment/${file === files.findLast(isSibling) ? "active" : "sealed"}`;
  }
  return file
    .replace(/^(?:(log)s?|(keys|times|lock))\/.*?(\.\w+)?$/, "$1$2/*$3")
    .replace(/^lock.*/, "lock/*")
    .replace(/LO(G|CK).*/, "LOG")
    .replace(/\d+/g, "N");
}

/** @param root Has the variants and the older copies. */
export function casesOf(root: string, variant: string, seed: number, round: number): Case[] {
  const directory = join(root, variant);
  const files = readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((file) => statSync(join(directory, file)).isFile())
    .sort();
  const kinds = new Map(files.map((file) => [file, kindOf(file, files, directory)]));
  const olderOf = (file: string): Buffer[] =>
    olderCopies
      .map((copy) => join(root, copy, file))
      .filter((path) => existsSync(path))
      .map((path) => readFileSync(path))
      .filter((bytes) => !bytes.equals(readFileSync(join(directory, file))));
  return [...new Set(kinds.values())].flatMap((kind) =>
    damages.flatMap((damage) => {
      const random = new SeededRandom(seed, `${round} ${variant} ${kind} ${damage}`);
      const fits = (file: string): boolean =>
        damage === "older"
          ? olderOf(file).length > 0
          : damage === "delete" || usedBytes(join(directory, file)) > 0;
      const candidates = files.filter((file) => kinds.get(file) === kind && fits(file));
      if (candidates.length === 0) return [];
      const file = random.pick(candidates);
      const used = usedBytes(join(directory, file));
      // Near the end, damage looks most like a torn write.
      const at = random.integer(
        random.chance(0.25) ? Math.max(0, used - 600) : 0,
        Math.max(0, used - 1),
      );
      const spoil = (copy: string): void => {
        const path = join(copy, file);
        const bytes = readFileSync(path);
        const block = at - (at % blockBytes);
        if (damage === "delete") {
          rmSync(path);
          return;
        }
        if (damage === "older") {
          writeFileSync(path, random.pick(olderOf(file)));
          return;
        }
        if (damage === "flip")
          bytes.writeUInt8(bytes.readUInt8(at) ^ (1 << random.integer(0, 7)), at);
        if (damage === "zero") bytes.fill(0, block, Math.min(bytes.length, block + blockBytes));
        writeFileSync(path, damage === "cut" ? bytes.subarray(0, at) : bytes);
      };
      return [{ variant, kind, spoil, name: `${variant}: ${damage} ${file} at ${at} of ${used}` }];
    }),
  );
}
