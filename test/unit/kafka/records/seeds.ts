/**
 * Runs a property for many seeds. `PROGLOG_FUZZ_SECONDS` makes each property run for that long,
 * with new seeds, and limits the memory of the process. `PROGLOG_FUZZ_SEED` chooses the first seed.
 */
import { setImmediate } from "node:timers/promises";

import { expect } from "vitest";

import { KafkaError } from "../../../../src/kafka/wire/codes.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

const fuzzMs = 1000 * Number(process.env["PROGLOG_FUZZ_SECONDS"] ?? 0);
const firstSeed = Number(process.env["PROGLOG_FUZZ_SEED"] ?? (fuzzMs > 0 ? Date.now() : 1));
const residentBytesMax = 512 * 2 ** 20;

export const fuzzing = { timeout: 30_000 + fuzzMs };

export async function forSeeds(
  count: number,
  property: (random: SeededRandom) => Promise<void>,
): Promise<void> {
  const endMs = Date.now() + fuzzMs;
  for (let seed = firstSeed; seed < firstSeed + count || Date.now() < endMs; seed += 1) {
    await property(new SeededRandom(seed)).catch((cause: unknown) => {
      throw new Error(`fails with PROGLOG_FUZZ_SEED=${seed}`, { cause });
    });
    if (fuzzMs === 0) continue;
    expect(process.memoryUsage.rss()).toBeLessThan(residentBytesMax);
    // Lets the test report that it has started. Otherwise it would count as stuck.
    await setImmediate();
  }
}

export function randomBytes(random: SeededRandom, length: number, highest = 255): Buffer {
  const bytes = Buffer.alloc(length);
  for (let at = 0; at < length; at += 1) bytes[at] = random.integer(0, highest);
  return bytes;
}

/** A copy with a few bytes changed, dropped or added after `start`. */
export function damaged(random: SeededRandom, bytes: Buffer, start = 0): Buffer {
  let copy = Buffer.from(bytes);
  for (let left = random.integer(1, 3); left > 0 && copy.length > start; left -= 1) {
    // Most of a format's structure is near its start.
    const at = random.integer(
      start,
      Math.min(copy.length - 1, start + random.pick([40, 300, 1e9])),
    );
    const [before, kind] = [copy.subarray(0, at), random.integer(0, 9)];
    const added = randomBytes(random, random.integer(0, 4));
    if (kind === 0) copy = before;
    else if (kind === 1) copy = Buffer.concat([before, added, copy.subarray(at + 2)]);
    else if (kind < 5) copy[at] = random.pick([0, 1, 0x7f, 0x80, 0xff]);
    else copy[at] = (copy[at] ?? 0) ^ (1 << random.integer(0, 7));
  }
  return copy;
}

/** The result, or Kafka's code if the input is refused. Any other error is a bug. */
export async function outcomeOf(work: () => Promise<Buffer>): Promise<Buffer | number> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof KafkaError) return error.code;
    throw error;
  }
}
