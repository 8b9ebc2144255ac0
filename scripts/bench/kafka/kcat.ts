/** What the measurements with kcat share: its input, its flags, and a run to its end. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { join } from "node:path";

/** The records of one run. */
export const recordCount = 1_000_000;

export function hasKcat(): boolean {
  return spawnSync("kcat", ["-V"]).status === 0;
}

/** Writes a file with a line of 128 B for each record. @returns The flags that produce it. */
export function produceFlags(directory: string): string[] {
  const file = join(directory, "lines");
  const lines = `${"a".repeat(128)}\n`.repeat(recordCount / 100);
  for (let part = 0; part < 100; part += 1) appendFileSync(file, lines);
  return ["-P", "-X", "acks=all", "-l", file];
}

/** The flags that consume `count` records from an offset on. */
export function consumeFlags(offset: number | "beginning", count: number): string[] {
  // With its usual queue, librdkafka stops fetching for a second whenever the queue is full.
  const queue = ["-X", "queued.min.messages=2000000", "-X", "queued.max.messages.kbytes=400000"];
  return ["-C", "-q", "-o", String(offset), "-c", String(count), ...queue];
}

/** @throws Error if kcat fails. */
export async function runKcat(words: readonly string[]): Promise<void> {
  const child = spawn("kcat", words, { stdio: ["ignore", "ignore", "inherit"] });
  const [code] = await once(child, "exit");
  if (code !== 0) throw new Error(`kcat ${words.join(" ")} ended with ${String(code)}`);
}
