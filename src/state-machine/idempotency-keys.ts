/**
 * The remembered idempotency keys from format 8 on (ADR-0011).
 *
 * Keys are numbered in the order of their appends, and packed into pages of digests. A full page
 * never changes, so a checkpoint writes it once. The page's row is also its only copy in memory.
 *
 * A hash table finds a key: each bucket has its newest key, and each key links to the one before it
 * in the same bucket. A search stops at the first forgotten key, so nothing is ever unlinked.
 * Keys come from outside, so a key's bucket depends on a secret salt, and on its whole digest.
 *
 * The keys of an older format move into pages a few at a time, oldest first, because converting all
 * would stall every node at the same entry. Until none is left, new keys queue behind them.
 *
 * Invariants: pages are consecutive, and all but the last are full. Exactly the newest `countMax`
 * keys are remembered, although the first page may still have older ones.
 */
import { hash } from "node:crypto";

import { assert, present } from "../common/assert.ts";
import type { Clock } from "../common/clock.ts";
import { keyDigestLength, keysPerPage } from "../storage/checkpoint/rows.ts";
import type { IdempotencyPageRow } from "../storage/checkpoint/rows.ts";
import { appendText, appendsIn, startOf } from "./idempotency-key-codec.ts";
import type { KeyAppend } from "./idempotency-key-codec.ts";
import type {
  DeduplicationStore,
  Oldest,
  ProducerList,
  RememberedAppend,
} from "./producer-list.ts";

interface Page {
  row: IdempotencyPageRow;
  /** For each key, the number of the previous key in its hash bucket, or -1. */
  readonly links: Float64Array;
  /**
   * When this node applied each key's append. Missing if the whole page was loaded from a
   * checkpoint.
   */
  learntMs?: Float64Array;
}

const keysPerBucketMax = 4;
/** The hash table grows in large steps, so that it's only rebuilt while it has few keys. */
const bucketGrowth = 16;
const digestWords = keyDigestLength / 4;

export class IdempotencyKeys implements DeduplicationStore {
  readonly countMax: number;
  /** An older format may have forgotten keys below this position. Stored as `Floors.keys`. */
  floor: number;
  readonly #clock: Pick<Clock, "now">;
  readonly #startMs: number;
  readonly #pages: Page[];
  /** The result of `rows`, until the next change. */
  #rows: readonly IdempotencyPageRow[] | undefined;
  /** The number of the next key. */
  #end: number;
  /** The keys that aren't packed into pages yet. They are newer than the packed ones. */
  unpacked: ProducerList | undefined;
  #buckets = new Float64Array(64);
  /** The multipliers of the hash function: one odd number for each word of a digest. */
  readonly #factors: Int32Array;
  /** The pages that aren't in the hash table yet, newest first. */
  #unlinked: Page[] = [];
  #forgottenMs: number;
  /** Caches the last digest, because an append looks up its key several times in a row. */
  #hashed = { id: "", digest: "" };
  /** The last page that was read. That is nearly always the oldest. */
  #parsed: { readonly row: IdempotencyPageRow; readonly appends: readonly KeyAppend[] } | undefined;
  /** The newest key's append. Undefined if that key was loaded from a checkpoint. */
  #newest: KeyAppend | undefined;

  constructor(
    rows: readonly IdempotencyPageRow[],
    { keys: countMax, salt = "" }: { readonly keys: number; readonly salt?: string },
    clock: Pick<Clock, "now">,
    floor = 0,
  ) {
    this.countMax = countMax;
    const secret = hash("sha256", salt, "buffer");
    this.#factors = Int32Array.from(
      { length: digestWords },
      (_, at) => secret.readInt32LE(4 * at) | 1,
    );
    this.floor = floor;
    this.#clock = clock;
    this.#startMs = clock.now();
    this.#end = (rows[0]?.page ?? 0) * keysPerPage;
    this.#pages = rows.map((row) => {
      assert(row.page * keysPerPage === this.#end, "the pages of keys follow each other");
      this.#end += row.digests.length / keyDigestLength;
      return { row, links: new Float64Array(keysPerPage) };
    });
    this.#forgottenMs = this.size < countMax && floor === 0 ? -Infinity : this.#startMs;
    this.#resize();
  }

  /**
   * Adds some pages to the hash table ahead of time. Otherwise the next use of a key would add them
   * all at once, and block the event loop.
   *
   * @returns True if pages are left.
   */
  index(pageCount: number): boolean {
    if (this.#unlinked.length === 0) return false;
    for (const page of this.#unlinked.splice(-pageCount).reverse()) this.#linkAll(page);
    return this.#unlinked.length > 0;
  }

  /** Imports the keys of an older format, along with the bounds on which keys were forgotten. */
  adopt(list: ProducerList): void {
    this.floor = Math.max(this.floor, list.forgottenBelow);
    this.#forgottenMs = Math.max(this.#forgottenMs, list.forgottenMs());
    this.unpacked = list.size > 0 ? list : undefined;
  }

  /** Moves the oldest rows into pages. All nodes must call this at the same entries. */
  pack(count = keysPerPage): void {
    for (let left = count; left > 0 && this.unpacked !== undefined; left -= 1) {
      const { id, appends, position } = this.unpacked.shift().row;
      this.#add(id, present(appends.at(-1), "a remembered key has an append"), position);
      if (this.unpacked.size === 0) this.unpacked = undefined;
    }
  }

  /** The number of the oldest remembered key. */
  get #first(): number {
    return Math.max((this.#pages[0]?.row.page ?? 0) * keysPerPage, this.#end - this.countMax);
  }

  get #packedCount(): number {
    return this.#end - this.#first;
  }

  get size(): number {
    return this.#packedCount + (this.unpacked?.size ?? 0);
  }

  get forgottenBelow(): number {
    return this.#packedCount < this.countMax ? this.floor : this.#read(this.#first).position + 1;
  }

  forgottenMs(): number {
    return this.#forgottenMs;
  }

  oldest(): Oldest | undefined {
    if (this.#packedCount === 0) return this.unpacked?.oldest();
    const { timestampMs } = this.#read(this.#first);
    return { timestampMs, learntMs: this.#learntMs(this.#first) };
  }

  rows(): readonly IdempotencyPageRow[] {
    return (this.#rows ??= this.#pages.map(({ row }) => row));
  }

  appendsOf(id: string): readonly RememberedAppend[] {
    this.index(Infinity);
    const digest = this.#digestOf(id);
    const first = this.#first;
    scratch.write(digest, "latin1");
    for (let key = this.#buckets[this.#bucketOf(0)] ?? -1; key >= first;) {
      const { row, links } = this.#pageOf(key);
      const at = key % keysPerPage;
      if (row.digests.startsWith(digest, at * keyDigestLength)) {
        const { offset, count, timestampMs } = this.#read(key);
        return [{ sequence: 0, offset, count, timestampMs }];
      }
      key = links[at] ?? -1;
    }
    return this.unpacked?.appendsOf(id) ?? [];
  }

  note(id: string, append: RememberedAppend, position: number | undefined): void {
    this.pack(1);
    if (this.unpacked === undefined) this.#add(id, append, position);
    else this.unpacked.note(id, append, position);
  }

  #add(id: string, { offset, count, timestampMs }: RememberedAppend, position = offset): void {
    this.index(Infinity);
    const at = this.#end % keysPerPage;
    if (at === 0) {
      const row = {
        page: this.#end / keysPerPage,
        position,
        timestampMs,
        digests: "",
        appends: "",
      };
      this.#pages.push({ row, links: new Float64Array(keysPerPage) });
    }
    const page = this.#pageOf(this.#end);
    const { row } = page;
    const digest = this.#digestOf(id);
    const before = at === 0 ? startOf(row) : (this.#newest ?? this.#read(this.#end - 1));
    this.#newest = { timestampMs, position, offset, count };
    const digests = row.digests + digest;
    const appends = row.appends + appendText(this.#newest, before);
    page.row =
      at < keysPerPage - 1
        ? { ...row, digests, appends }
        : { ...row, digests: flat(digests), appends: flat(appends) };
    page.learntMs ??= new Float64Array(keysPerPage).fill(this.#startMs);
    page.learntMs[at] = this.#clock.now();
    scratch.write(digest, "latin1");
    link(this.#buckets, page, at, this.#bucketOf(0));
    if (this.#packedCount === this.countMax) this.#forgottenMs = this.#learntMs(this.#first);
    this.#end += 1;
    this.#rows = undefined;
    if (this.#pageOf(this.#first) !== this.#pages[0]) this.#pages.shift();
    if (this.size > this.#buckets.length * keysPerBucketMax) this.#resize();
  }

  #digestOf(id: string): string {
    if (id !== this.#hashed.id)
      this.#hashed = { id, digest: hash("sha256", id, "base64").slice(0, keyDigestLength) };
    return this.#hashed.digest;
  }

  #pageOf(key: number): Page {
    const at = Math.floor(key / keysPerPage) - (this.#pages[0]?.row.page ?? 0);
    return present(this.#pages[at], "a remembered key has a page");
  }

  #learntMs(key: number): number {
    return this.#pageOf(key).learntMs?.[key % keysPerPage] ?? this.#startMs;
  }

  #read(key: number): KeyAppend {
    const { row } = this.#pageOf(key);
    if (this.#parsed?.row !== row) this.#parsed = { row, appends: appendsIn(row) };
    return present(this.#parsed.appends[key % keysPerPage], "a remembered key has an append");
  }

  /** Returns the hash bucket of a digest in `scratch`. `at` counts digests, not bytes. */
  #bucketOf(at: number): number {
    let sum = 0;
    for (let word = 0; word < digestWords; word += 1)
      sum =
        (sum + Math.imul(scratchWords[at * digestWords + word] ?? 0, this.#factors[word] ?? 1)) | 0;
    return sum >>> Math.clz32(this.#buckets.length - 1);
  }

  /** Adds a page's keys to the hash table. It reads bytes, which is much faster than characters. */
  #linkAll(page: Page): void {
    const count = scratch.write(page.row.digests, "latin1") / keyDigestLength;
    for (let at = 0; at < count; at += 1) link(this.#buckets, page, at, this.#bucketOf(at));
  }

  #resize(): void {
    let { length } = this.#buckets;
    while (this.size > length * keysPerBucketMax) length *= bucketGrowth;
    this.#buckets = new Float64Array(length).fill(-1);
    this.#unlinked = this.#pages.toReversed();
  }
}

const scratch = Buffer.alloc(keysPerPage * keyDigestLength);
const scratchWords = new Int32Array(scratch.buffer, scratch.byteOffset, scratch.length / 4);

function link(buckets: Float64Array, { row, links }: Page, at: number, bucket: number): void {
  links[at] = buckets[bucket] ?? -1;
  buckets[bucket] = row.page * keysPerPage + at;
}

/**
 * Flattens a string. V8 stores a concatenated string as a tree, which is several times as large.
 */
function flat(text: string): string {
  return Buffer.from(text, "latin1").toString("latin1");
}
