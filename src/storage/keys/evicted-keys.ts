/**
 * Reads the keys that are stored with evicted segments (bucket/segment-keys.ts), so that a key
 * index doesn't have to download their values.
 */
import { unlessAborted } from "../../common/abort.ts";
import type { RecordBatch } from "../../common/record.ts";
import { readSegmentKeys } from "../bucket/segment-keys.ts";
import type { ReadKeyBytes, SegmentKeys } from "../bucket/segment-keys.ts";
import { DamageError } from "../damage.ts";
import type { IndexedLog } from "./key-runs.ts";
import { narrowKeys } from "./key-width.ts";
import type { KeyWidth } from "./key-width.ts";

interface EvictedKeysParts {
  readonly log: IndexedLog;
  readonly width: KeyWidth;
  readonly onFault: (error: Error) => void;
}

export class EvictedKeys {
  readonly #parts: EvictedKeysParts;
  readonly #signal: AbortSignal;
  /** The objects whose keys are damaged, or have the other width. Each has cost a download. */
  readonly #unusable = new Set<string>();

  /** @param signal Ends the waits for the bucket. */
  constructor(parts: EvictedKeysParts, signal: AbortSignal) {
    this.#parts = parts;
    this.#signal = signal;
  }

  /**
   * The keys from an offset to the end of its segment. It yields fewer or none if the segment is
   * local, or its stored keys are missing or unusable. The caller then reads the records.
   *
   * @throws ProglogError; the signal's reason.
   */
  async *keysFrom(offset: number): AsyncGenerator<SegmentKeys, void, undefined> {
    const { evicted } = this.#parts.log;
    const ref = evicted?.at(offset);
    if (evicted === undefined || ref === undefined || this.#unusable.has(ref.stored.name)) return;
    try {
      const read: ReadKeyBytes = async (...asked) => this.#waitFor(evicted.readKeys(...asked));
      for await (const keys of readSegmentKeys(read, ref, offset)) {
        // Short keys are the same in both widths.
        if (
          keys.width !== this.#parts.width &&
          keys.rows.some(({ key }) => narrowKeys.isHashed(key))
        ) {
          this.#unusable.add(ref.stored.name);
          return;
        }
        yield keys;
      }
    } catch (error) {
      if (!(error instanceof DamageError)) throw error;
      this.#unusable.add(ref.stored.name);
      this.#parts.onFault(error);
    }
  }

  /** As `IndexedLog.read`, but the signal ends a wait for the bucket. */
  async read(offset: number, bytesMax: number): Promise<RecordBatch[]> {
    const reading = this.#parts.log.read(offset, bytesMax);
    return this.#parts.log.evicted?.at(offset) === undefined ? reading : this.#waitFor(reading);
  }

  async #waitFor<T>(reading: Promise<T>): Promise<T> {
    // Nobody waits for it once the signal has aborted.
    reading.catch(() => undefined);
    return unlessAborted(reading, this.#signal);
  }
}
