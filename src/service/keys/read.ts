/**
 * Implements `readKey`, which returns the first records of a key's stream in one small response.
 *
 * It never waits for the bucket. It says that its response isn't complete, and the client continues
 * with a stream, which shows its progress.
 *
 * Invariant: a response is marked as complete only if that stream has reached its confirmed end.
 */
import { lastMax } from "../../common/api/keys/keys.ts";
import type { KeyRead, KeyReadRequest } from "../../common/api/keys/keys.ts";
import type { Clock } from "../../common/clock.ts";
import { invalid } from "../../common/errors.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { LogService, ReadOptions } from "../api.ts";
import type { ReaderMemory } from "../readers/reader-memory.ts";
import { batchesOf } from "../records/tails.ts";
import { keyReadBytesMax } from "./fast-path.ts";

/** Limits the batches per call, because each may need a disk read, and they share one timeout. */
const batchesMax = 64;
/** With a slow disk, the response ends after this time, once it has a few batches. */
const slow = { afterMs: 500, batchesMin: 2 };
const isCold = new Error("The read needs the bucket.");

/** @throws the errors of `LogService.stream`; the signal's reason. */
export async function readKey(
  log: LogService,
  request: KeyReadRequest,
  {
    signal,
    span,
    readers,
  }: Pick<ReadOptions, "signal" | "span"> & { readonly readers?: ReaderMemory | undefined },
  clock?: Pick<Clock, "now">,
): Promise<KeyRead> {
  const { key, last } = request;
  if (last !== undefined && (last < 1 || last > lastMax))
    throw invalid(`last must be from 1 to ${lastMax}.`);
  const found = await log.findKey?.(request, { signal, span });
  if (typeof found === "object") return found;
  if (found !== undefined) {
    const few = await (signal && readers ? readers.briefly(signal, found) : found());
    if (few !== undefined) return few;
  }
  const match = last === undefined ? { key } : { key, last };
  const range = { from: { kind: "earliest" }, follow: false, match, signal, span } as const;
  // A second confirmation would cost another round trip.
  const consistency = log.findKey ? "local" : "linearizable";
  const beforeCold: ReadOptions["beforeCold"] = async (late) => {
    // With `late`, a gateway only guesses.
    if (late === undefined) throw isCold;
  };
  const open = () => log.stream({ consistency, beforeCold, ...range });
  const metered = signal && readers?.stream({ log, signal, cut: () => undefined }, range, open);
  const batches: RecordBatch[] = [];
  let bytes = 0;
  const untilMs = (clock?.now() ?? 0) + slow.afterMs;
  try {
    for await (const delivery of metered ?? open()) {
      for (const batch of batchesOf(delivery)) {
        if (batch.records.length === 0) continue;
        bytes += batch.records.length;
        const isSlow = batches.length >= slow.batchesMin && (clock?.now() ?? 0) > untilMs;
        if (isSlow || bytes > keyReadBytesMax || batches.length === batchesMax)
          return { batches, isWhole: false };
        // Copy the records, because a view would keep the whole read buffer in memory.
        batches.push({ ...batch, records: Buffer.from(batch.records) });
      }
    }
  } catch (error) {
    if (error === isCold) return { batches, isWhole: false };
    throw error;
  }
  // An aborted stream ends early, without an error.
  signal?.throwIfAborted();
  return { batches, isWhole: true };
}
