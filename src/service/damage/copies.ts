/**
 * Reads the copies of one segment, on members and in the bucket, and tells lost bytes from those
 * that merely can't be reached.
 *
 * Invariant: if a read fails and the copy's holder hasn't said that the bytes are gone, the copy is
 * in `unreached`.
 */
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Member } from "../../raft/index.ts";
import type { RateLimit } from "../../replica/rate-limit.ts";
import { answerSegment } from "../../replica/repair/segment-exchange.ts";
import type { SegmentSource } from "../../replica/repair/segment-exchange.ts";
import type { Replica } from "../../replica/replica.ts";
import { isNotFound } from "../../storage/bucket/bucket.ts";
import type { ByteRange } from "../../storage/bucket/bucket.ts";
import { segmentOfObject } from "../../storage/bucket/objects.ts";
import { CompressedFile, isCompressed } from "../../storage/commit-log/compressed-file.ts";
import { unlessDamage } from "../../storage/commit-log/salvage.ts";
import type { ReadCopy } from "../../storage/commit-log/salvage.ts";
import { segmentId, segmentPath } from "../../storage/commit-log/segment.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";

export interface CopiesParts {
  readonly replica: Replica;
  readonly clock: Clock;
  readonly segments: SegmentSource;
  /** The other members, at their current addresses. */
  readonly members: () => readonly Member[];
  readonly readObject: (name: string, range: ByteRange, signal: AbortSignal) => Promise<Buffer>;
  /** True if the leader's store shows that it's the one to which an object was uploaded. */
  readonly isStoreOf: (name: string, signal: AbortSignal) => Promise<boolean>;
  readonly rateLimit: RateLimit;
  readonly signal: AbortSignal;
}

const triesMax = 3;
const retryMs = 300;
/** A copy isn't read any more after this many reads in a row have failed. */
const failuresMax = 4;
/** Stores keep objects in blocks of about this size, and may fail only the damaged ones. */
const objectReadBytes = 1024 * 1024;
const wrongStore =
  "The leader's object store shows no sign that it ever had this object. Check --bucket-endpoint " +
  "on every node.";

export class Copies {
  /** Why a copy couldn't be read, by its name. */
  readonly unreached = new Map<string, string>();
  readonly #parts: CopiesParts;
  readonly #ref: SegmentRef;

  constructor(parts: CopiesParts, ref: SegmentRef) {
    this.#parts = parts;
    this.#ref = ref;
  }

  /** The file of another member, or else that of this node. */
  file(member?: Member): ReadCopy {
    const { replica, segments, signal } = this.#parts;
    const { log, baseOffset, generation } = this.#ref;
    return this.#withRetries(`on ${member?.name ?? "the leader"}`, async (position, bytes) => {
      const request = {
        ...segmentId(log, baseOffset, generation),
        position,
        bytes,
        isActive: true,
      };
      const { data } = await (member
        ? segments(member, request, signal)
        : answerSegment(replica.logs, request));
      if (data.length < bytes) throw new Error("The member hasn't caught up.");
      return data;
    });
  }

  /** The segment's object, and earlier uploads that haven't been deleted yet. */
  objectNames(): string[] {
    const { stored } = this.#ref;
    const earlier = [...this.#parts.replica.state.bucket.retired.keys()].filter((name) => {
      const id = segmentOfObject(name);
      return id !== undefined && segmentPath(id) === segmentPath(this.#ref);
    });
    return stored ? [stored.name, ...earlier] : earlier;
  }

  /** False if the leader may be using the wrong store. The object is then added to `unreached`. */
  async confirmStore(name: string): Promise<boolean> {
    const { isStoreOf, signal } = this.#parts;
    const why = await isStoreOf(name, signal).then(
      (isIt) => (isIt ? undefined : wrongStore),
      (error: unknown) => (error as Error).message,
    );
    const copy = `in the object ${name}`;
    if (why !== undefined && !this.unreached.has(copy)) this.unreached.set(copy, why);
    return why === undefined;
  }

  /** The first bytes of an object, with zeros for those that can't be read. */
  async download(name: string, bytes: number): Promise<Buffer> {
    const { readObject, signal } = this.#parts;
    const read = this.#withRetries(`in the object ${name}`, async (position, wanted) =>
      readObject(name, { position, bytes: wanted }, signal),
    );
    const object = Buffer.alloc(bytes);
    for (let position = 0; position < bytes; position += objectReadBytes) {
      (await read(position, Math.min(objectReadBytes, bytes - position)))?.copy(object, position);
    }
    return object;
  }

  /** Downloads an object, and returns a reader of its uncompressed bytes. */
  async object(path: string): Promise<ReadCopy> {
    // Records that can't be compressed grow a little.
    const object = await this.download(path, Math.ceil(1.01 * this.#ref.bytes) + 1024);
    const file = {
      path,
      read: async (at: number, bytes: number) => Promise.resolve(object.subarray(at, at + bytes)),
      size: async () => Promise.resolve(object.length),
    };
    const plain = (await isCompressed(file)) ? new CompressedFile(file) : file;
    return async (position, bytes) => {
      await this.#parts.replica.budget.lane("background").take(bytes / 8192);
      const read = await plain.read(position, bytes).catch(unlessDamage);
      return read?.length === bytes ? read : undefined;
    };
  }

  #withRetries(name: string, read: (position: number, bytes: number) => Promise<Buffer>): ReadCopy {
    const { clock, rateLimit, signal } = this.#parts;
    let failedCount = 0;
    return async (position, bytes) => {
      for (let tries = 1; failedCount < failuresMax; tries += 1) {
        try {
          const data = await read(position, bytes);
          failedCount = 0;
          await rateLimit.spend(data.length, signal);
          return data;
        } catch (error) {
          signal.throwIfAborted();
          if (isGone(error)) break;
          if (tries === triesMax) {
            this.unreached.set(name, (error as Error).message);
            failedCount += 1;
            break;
          }
        }
        await sleep(clock, retryMs, signal);
      }
      return undefined;
    };
  }
}

function isGone(error: unknown): boolean {
  return isNotFound(error) || (error instanceof ProglogError && error.code === "data-damaged");
}
