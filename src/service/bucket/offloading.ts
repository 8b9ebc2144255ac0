/**
 * Uploads sealed segments, and evicts those beyond a log's local limits, for one term of a leader.
 *
 * Invariants: a segment is evicted only just after its object was read back and found intact. An
 * object counts as under way from before its upload until its entry has been proposed and answered.
 * Tested in `test/unit/service/bucket/offloading.test.ts`: "an object is uploaded again after a
 * %s", "a sweep leaves the object of a rewrite alone whose entry is still to come".
 */
import { crc32 } from "node:zlib";

import { present } from "../../common/assert.ts";
import type { RateLimit } from "../../replica/rate-limit.ts";
import { BucketError } from "../../storage/bucket/bucket.ts";
import { segmentObjectName, segmentOfObject } from "../../storage/bucket/objects.ts";
import { buildSegmentObject, objectBytesOf } from "../../storage/bucket/segment-object.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import type { CompressBlocks } from "../../storage/commit-log/compressed-file.ts";
import type { StoredSegment } from "../../storage/commit-log/segment-ref.ts";
import { segmentId, segmentName, segmentPath } from "../../storage/commit-log/segment.ts";
import type { SegmentId, SegmentRef } from "../../storage/commit-log/segment.ts";
import { keyWidthOf } from "../../storage/keys/key-width.ts";
import { Deadlines } from "../cleaning/deadlines.ts";
import { RoundRobin } from "./round-robin.ts";
import { change, pause } from "./term.ts";
import type { TermParts } from "./term.ts";
import { verify } from "./verify-object.ts";
import type { Verdict } from "./verify-object.ts";

export interface OffloadingParts extends TermParts {
  readonly rateLimit: RateLimit;
  /** Only with `--compress`. */
  readonly compress: CompressBlocks | undefined;
}

const readBytes = 1024 * 1024;

/** The sealed segments of all logs that have no object, oldest first in each log. */
export function pendingSegments(logs: CommitLogs): SegmentRef[] {
  return logs.all().flatMap((log) => logs.localSealedOf(log).filter(({ stored }) => !stored));
}

export class Offloading {
  /** The objects in flight, whose entries may still be proposed. */
  readonly underWay = new Set<string>();
  /** The objects of rewrites that had no effect, by name, with an index at or after that entry. */
  readonly #unused = new Map<string, number>();
  /** The logs whose last object couldn't be read before its eviction. */
  readonly #unreadableLogs = new Set<number | undefined>();
  readonly #parts: OffloadingParts;
  readonly #deadlines: Deadlines;
  readonly #uploads = new RoundRobin<SegmentRef>(segmentPath);
  readonly #evictions = new RoundRobin<number>((log) => log);

  constructor(parts: OffloadingParts) {
    this.#parts = parts;
    this.#deadlines = new Deadlines(() => parts.replica.nowMs());
  }

  /**
   * Uploads the pending segments, and evicts those that are due.
   *
   * @returns The first error of an upload or an eviction. It doesn't block the others.
   * @throws That error, if the round ended early because too many uploads failed.
   */
  async round(): Promise<Error | undefined> {
    const { replica, access, signal } = this.#parts;
    const { logs } = replica;
    const due = logs.all().filter((log) => this.#nextToEvict(log) !== undefined);
    let { error: fault } = await this.#evictions.round(due, async (log) => this.#evictDue(log));
    const unevicted = new Set(due.filter((log) => this.#evictions.hasFailed(log)));
    signal.throwIfAborted();
    const { error, isCutShort } = await this.#uploads.round(pendingSegments(logs), async (ref) => {
      try {
        if (logs.holds(ref)) await this.#upload(ref);
      } catch (thrown) {
        if (logs.holds(ref)) throw thrown;
      }
      // Evict between uploads, so that the disks don't fill up during a long round.
      if (unevicted.has(ref.log)) return;
      await this.#evictDue(ref.log).catch((thrown: unknown) => {
        unevicted.add(ref.log);
        fault ??= thrown as Error;
      });
    });
    signal.throwIfAborted();
    if (error === undefined) access.forget("segments");
    else if (isCutShort) throw error;
    return error ?? fault;
  }

  async #upload(ref: SegmentRef): Promise<void> {
    const { replica, logger } = this.#parts;
    await replica.logs.write(ref.log);
    const plain = Buffer.allocUnsafeSlow(ref.bytes);
    let position = 0;
    for await (const chunk of readChecked(this.#parts, ref))
      position += chunk.copy(plain, position);
    // Erasures rely on the writer mark: an object has nothing that was removed before its index.
    if (!replica.logs.holds(ref)) return;
    await this.withObject(ref, plain, async (stored) =>
      change(this.#parts, { type: "stored", id: idOf(ref), stored }),
    );
    logger.debug({ segment: segmentName(ref), bytes: ref.bytes }, "segment-uploaded");
  }

  /** Uploads a segment's bytes, and has the caller propose the entry that names the object. */
  async withObject(
    ref: SegmentRef,
    plain: Buffer,
    propose: (stored: StoredSegment) => Promise<boolean>,
  ): Promise<boolean> {
    const { replica, access, notes, term, random, compress, signal } = this.#parts;
    const name = notes.marked(segmentObjectName(ref, term, random), replica.appliedIndex);
    const settings = replica.state.logTable.settingsOf(ref.log);
    const keyWidth = settings?.keys === true ? keyWidthOf(settings) : undefined;
    const { stored, buffers } = await buildSegmentObject({
      ...{ name, ref, plain, keyWidth, compress },
      pause: async (work) => {
        await pause(this.#parts, work);
        signal.throwIfAborted();
      },
    });
    this.underWay.add(name);
    try {
      await access.put(name, buffers, signal);
      // An evicted segment's rewrite has no other copy.
      if (ref.isEvicted === true && (await this.#verify(stored)) !== "intact") {
        throw new BucketError("unavailable", `The bucket didn't keep ${name} intact.`);
      }
      signal.throwIfAborted();
      const hasEffect = await propose(stored);
      if (!hasEffect && ref.isEvicted === true) this.#unused.set(name, replica.appliedIndex);
      return hasEffect;
    } finally {
      this.underWay.delete(name);
    }
  }

  /**
   * The objects of this term's rewrites that had no effect, and whose entries come after `floor`.
   * No restore reads them, but `bucket check` doesn't apply the journal, so it would report them as
   * missing. Later leaders keep them as orphans.
   */
  unusedAfter(floor: number): string[] {
    for (const [name, index] of this.#unused) if (index <= floor) this.#unused.delete(name);
    return [...this.#unused.keys()];
  }

  async #evictDue(log: number): Promise<void> {
    for (let ref = this.#nextToEvict(log); ref?.stored; ref = this.#nextToEvict(log)) {
      if (!(await this.#isIntact(ref.stored))) {
        await this.lose(ref);
        return;
      }
      // The limits may have changed meanwhile.
      const { name } = ref.stored;
      if (this.#nextToEvict(log)?.stored?.name !== name) continue;
      if (!(await change(this.#parts, { type: "evict", id: idOf(ref), name }))) return;
      this.#parts.logger.debug({ segment: segmentName(ref) }, "segment-evicted");
    }
  }

  /** Records that a segment's object is missing or damaged, so that it's uploaded again. */
  async lose(ref: SegmentRef): Promise<void> {
    const { name } = present(ref.stored, "only an uploaded segment loses its object");
    if (!(await change(this.#parts, { type: "lost", id: idOf(ref), name }))) return;
    this.#parts.logger.warn({ object: name }, "bucket-object-lost");
    await this.#parts.notes.replaced(this.#parts.replica.appliedIndex);
  }

  /** A log's oldest local segment, if it's beyond the log's limits. */
  #nextToEvict(log: number): SegmentRef | undefined {
    const { replica, signal } = this.#parts;
    const { logs } = replica;
    const { logTable } = replica.state;
    signal.throwIfAborted();
    const { localBytes = 0, localMs = 0, compact } = logTable.settingsOf(log) ?? {};
    if (localBytes + localMs === 0 || compact === true) return undefined;
    const [ref] = logs.localSealedOf(log);
    if (ref?.stored === undefined) return undefined;
    const isLarge = localBytes > 0 && logs.localBytesOf(log) - ref.bytes >= localBytes;
    const isOld =
      localMs > 0 && this.#deadlines.believed(ref.stored.lastMs) + localMs <= replica.nowMs();
    return isLarge || isOld ? ref : undefined;
  }

  async #verify(stored: StoredSegment): Promise<Verdict> {
    return verify(this.#parts, { name: stored.name, bytes: objectBytesOf(stored) });
  }

  /** @throws Error if a log has two unreadable objects in a row. A third upload wouldn't help. */
  async #isIntact(stored: StoredSegment): Promise<boolean> {
    const verdict = await this.#verify(stored);
    const log = segmentOfObject(stored.name)?.log;
    if (verdict !== "unreadable") this.#unreadableLogs.delete(log);
    else if (!this.#unreadableLogs.has(log)) this.#unreadableLogs.add(log);
    else throw new Error(`the bucket fails each read of ${stored.name}`);
    return verdict === "intact";
  }
}

function idOf({ log, baseOffset, generation }: SegmentId): SegmentId {
  return segmentId(log, baseOffset, generation);
}

/**
 * Reads a segment's uncompressed bytes within the rate limit. It yields the last chunk only if the
 * segment's checksum matches.
 */
export async function* readChecked(
  parts: Omit<OffloadingParts, "compress">,
  ref: SegmentRef,
): AsyncGenerator<Buffer, void> {
  const { replica, rateLimit, signal } = parts;
  const { logs } = replica;
  for (let [position, checksum] = [0, 0]; position < ref.bytes;) {
    const bytes = Math.min(readBytes, ref.bytes - position);
    await rateLimit.spend(bytes, signal);
    const chunk = await logs.readRaw(ref, position, bytes);
    await pause(parts, bytes / 8192);
    [position, checksum] = [position + bytes, crc32(chunk, checksum)];
    if (position === ref.bytes && checksum !== ref.checksum) {
      // This starts the repair.
      if (logs.holds(ref)) await logs.at(ref.log).findDamage(ref.baseOffset);
      throw new Error(`segment ${segmentName(ref)} is damaged on the leader`);
    }
    yield chunk;
  }
}
