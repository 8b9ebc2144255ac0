/** Damages the files of a running node, and reads the counters that tell of repairs. */
import { open, readdir } from "node:fs/promises";
import { join } from "node:path";

import type { NodeProcess } from "./harness.ts";
import { ask } from "./http-client.ts";

/** Paths of the default log's segments, oldest first. */
export async function storesOf(node: NodeProcess): Promise<string[]> {
  const names = await readdir(join(node.dataDir, "log"));
  const stores = names.filter((name) => name.endsWith(".log")).sort();
  return stores.map((name) => join(node.dataDir, "log", name));
}

/**
 * Flips one bit of a file.
 *
 * @param share Where the bit is, from 0 for the file's start to 1 for its end.
 * @returns The position of the changed byte.
 */
export async function flipBit(path: string, share: number): Promise<number> {
  const file = await open(path, "r+");
  const position = Math.floor((await file.stat()).size * share);
  const byte = Buffer.alloc(1);
  await file.read(byte, 0, 1, position);
  byte[0] = (byte[0] ?? 0) ^ 0x10;
  await file.write(byte, 0, 1, position);
  await file.close();
  return position;
}

/** The value of a metric without labels. */
export async function counterOf(node: NodeProcess, name: string): Promise<number> {
  const { text } = await ask(`${node.httpUrl}/metrics`);
  return Number(new RegExp(`^${name} (\\d+)$`, "m").exec(text)?.[1]);
}
