/**
 * A page with the newest record of each key, in the order of the keys' bytes.
 *
 * The index is sorted that way too, but stores a long key only as a prefix and a hash. Keys that
 * share such a prefix form a group, which is contiguous in both orders. When the listing reaches a
 * group, it reads the full keys from their records, and merges them into the order (ADR-0028).
 *
 * All keys here are raw (`rawKeyOf`), because JavaScript doesn't sort text like its UTF-8 bytes.
 */
import { isUtf8 } from "node:buffer";

import { pageLimit } from "../../common/api/keys/pages.ts";
import type { KeysRequest, RecordPage } from "../../common/api/keys/pages.ts";
import { present } from "../../common/assert.ts";
import { ProglogError } from "../../common/errors.ts";
import { rawKeyOf } from "../../common/record.ts";
import type { LogRecord } from "../../common/record.ts";
import { rangeOf } from "../../storage/keys/key-rows.ts";
import type { KeyRange, KeyRow } from "../../storage/keys/key-rows.ts";
import { wideKeys } from "../../storage/keys/key-width.ts";
import type { KeyWidth } from "../../storage/keys/key-width.ts";
import { waitFor } from "../waiting.ts";
import { fillPage, pageEnd } from "./pages.ts";
import type { PageSource, ReadView, Step } from "./pages.ts";
import { stillIndexing } from "./newest-of-key.ts";
import { RecordsAt } from "../records/records-at.ts";

/** Maximum number of long keys in a group. */
export const longKeysMax = 10_000;

/** A key that the listing visits. */
interface Entry {
  /** The full key. Undefined for a long key that is alone in its group, which needs no sorting. */
  readonly key: string | undefined;
  /** The offset of the key's newest record. Undefined if the key is already known to be omitted. */
  readonly offset: number | undefined;
  readonly endsPage?: boolean;
}

type LongKey = Entry & { readonly key: string };

/** @throws ProglogError `invalid-request` for too many long keys; as `fillPage` and a read do. */
export async function keysPage(
  source: PageSource,
  request: KeysRequest,
): Promise<RecordPage<string, LogRecord>> {
  const { keyPrefix = "", after = "", reverse = false } = request;
  let { low, high } = rangeOf(rawKeyOf(keyPrefix));
  const rawAfter = rawKeyOf(after);
  // Appending a zero byte gives the next possible key. Without `after`, this skips the empty key.
  const lowest = reverse ? "\0" : `${rawAfter}\0`;
  if (lowest > low) low = lowest;
  if (reverse && after !== "" && rawAfter < high) high = rawAfter;
  return fillPage(source, request, (view, limit) =>
    new Listing(source, view, { low, high, reverse }).steps(limit),
  );
}

class Listing {
  readonly #source: PageSource;
  readonly #view: ReadView;
  readonly #range: KeyRange & { readonly reverse: boolean };

  constructor(source: PageSource, view: ReadView, range: KeyRange & { readonly reverse: boolean }) {
    this.#source = source;
    this.#view = view;
    this.#range = range;
  }

  async *steps(limit: number): AsyncGenerator<Step<string>, void, undefined> {
    if (this.#range.low >= this.#range.high) return;
    for await (const entries of this.#entries(limit)) {
      const offsets = entries.map(({ offset }) => offset).filter((offset) => offset !== undefined);
      const records = new RecordsAt(this.#source, offsets);
      for (const { key, offset, endsPage } of entries) {
        const read = offset === undefined ? undefined : await records.next();
        const place = read?.record.key ?? (key === undefined ? undefined : textOf(key));
        yield {
          place,
          found: read !== undefined && isListed(read.record) ? read : undefined,
          endsPage,
        };
      }
    }
  }

  /** Yields the keys in order, in batches. A group's long keys are read only when it's reached. */
  async *#entries(limit: number): AsyncGenerator<readonly Entry[], void, undefined> {
    const { low, high, reverse } = this.#range;
    const { width } = this.#source.index;
    // A listing may start inside a group, whose long keys can be anywhere in the group's rows.
    let group = groupOf(width, reverse ? high.slice(0, -1) : low);
    /** The remaining long keys of `group`, in reverse order for `pop()`. */
    let waiting = group === undefined ? [] : await this.#sorted(await this.#hashedIn(group));
    for await (const { rows, isLast } of this.#rows(limit)) {
      let entries: Entry[] = [];
      for (const [at, row] of rows.entries()) {
        const isAlone = groupOf(width, row.key) !== group && isOnlyOfGroup(width, rows, at, isLast);
        if (groupOf(width, row.key) !== group) {
          entries = entries.concat(waiting.reverse());
          [group, waiting] = [groupOf(width, row.key), []];
          const known = group === undefined || isAlone ? [] : hashedAmong(width, rows, at, isLast);
          if (group !== undefined && known?.length !== 0 && mayBeText(group)) {
            yield entries.splice(0);
            waiting = await this.#sorted(known ?? (await this.#hashedIn(group)));
          }
        }
        if (width.isHashed(row.key) && !isAlone) continue;
        for (let long = waiting.at(-1); long !== undefined; long = waiting.at(-1)) {
          if (long.key < row.key === reverse) break;
          entries.push(long);
          waiting.pop();
        }
        entries.push(this.#entryOf(row));
      }
      yield entries;
    }
    yield waiting.reverse();
  }

  #entryOf({ key, offset }: KeyRow): Entry {
    const { width } = this.#source.index;
    const isText = width.isHashed(key) ? mayBeText(key.slice(0, width.startBytes)) : isRawText(key);
    const isWanted = isText && offset >= this.#view.from;
    return { key: width.isHashed(key) ? undefined : key, offset: isWanted ? offset : undefined };
  }

  /** Yields the rows of the range in the order of the index. */
  async *#rows(limit: number): AsyncGenerator<{ rows: KeyRow[]; isLast: boolean }, void> {
    let walk = { ...this.#range, to: this.#view.to };
    // Fetch one extra row, to find out whether there is a next page.
    for (let count = limit + 1; ; count = Math.min(2 * count, pageLimit.maximum)) {
      const rows = await this.#ask(async () => this.#source.index.firstKeys(walk, count));
      const last = rows[count - 1]?.key;
      yield { rows, isLast: last === undefined };
      if (last === undefined) return;
      walk = { ...walk, ...(walk.reverse ? { high: last } : { low: `${last}\0` }) };
    }
  }

  async #hashedIn(group: string): Promise<KeyRow[]> {
    const { index } = this.#source;
    const rows = await this.#ask(async () => index.hashedKeys(group, longKeysMax, this.#view));
    if (rows.length <= longKeysMax) return rows;
    const { wholeBytesMax, startBytes } = index.width;
    const remedy =
      index.width === wideKeys
        ? "Use shorter keys, or keys that differ earlier."
        : `To list keys of up to ${wideKeys.wholeBytesMax} bytes, rebuild the index: ` +
          "proglog logs set NAME --no-keys && proglog logs set NAME --keys";
    const detail =
      `The keys can't be listed: over ${longKeysMax} keys of more than ${wholeBytesMax} bytes ` +
      `have the same first ${startBytes} bytes. ${remedy}`;
    throw new ProglogError("invalid-request", detail);
  }

  /** Reads the long keys of a group. @returns Those within the range, in reverse order. */
  async #sorted(rows: readonly KeyRow[]): Promise<LongKey[]> {
    const nearest = new NearestKeys(this.#range);
    const offsets = rows.map(({ offset }) => offset).sort((one, other) => one - other);
    const records = new RecordsAt(this.#source, offsets);
    for (const offset of offsets) {
      const { record } = (await records.next()) ?? {};
      this.#view.check();
      if (record?.key === undefined) continue;
      nearest.add({ key: rawKeyOf(record.key), offset: isListed(record) ? offset : undefined });
    }
    await this.#source.lane.take(offsets.length / 4);
    return nearest.inOrder().reverse();
  }

  /** Asks the index, and waits for it if it lacks records. @throws as `newestOffsets` does */
  async #ask<T>(lookUp: () => Promise<T | undefined>): Promise<T> {
    const { index, wait } = this.#source;
    const { clock, signal } = wait;
    const { from, to } = this.#view;
    const deadline = clock.now() + wait.timeoutMs;
    for (;;) {
      const found = await lookUp();
      this.#view.check();
      if (found !== undefined) return found;
      const limits = { timeoutMs: Math.max(0, deadline - clock.now()), signal };
      const end = await waitFor(clock, index.reach(to), limits);
      if (end === "timeout") throw stillIndexing(Math.max(from, index.to), to);
    }
  }
}

/** Sorts the long keys within a range, and keeps only the first page's worth of them. */
class NearestKeys {
  readonly #reverse: boolean;
  #range: KeyRange;
  #keys: LongKey[] = [];
  #bytes = 0;

  constructor(range: KeyRange & { readonly reverse: boolean }) {
    this.#range = range;
    this.#reverse = range.reverse;
  }

  add(long: LongKey): void {
    if (long.key < this.#range.low || long.key >= this.#range.high) return;
    this.#keys.push(long);
    this.#bytes += long.key.length;
    if (this.#bytes <= 2 * pageEnd.bytesMax) return;
    this.#bytes = 0;
    const all = this.inOrder();
    const at = all.findIndex(({ key }) => (this.#bytes += key.length) >= pageEnd.bytesMax);
    const last = { ...present(all[at], "the keys fill a page"), endsPage: true };
    this.#keys = [...all.slice(0, at), last];
    this.#range = { ...this.#range, [this.#reverse ? "low" : "high"]: last.key };
  }

  inOrder(): LongKey[] {
    return this.#keys.sort((one, other) => (one.key < other.key === this.#reverse ? 1 : -1));
  }
}

/** Returns the prefix that identifies the key's group, or undefined if the key is too short. */
function groupOf(width: KeyWidth, key: string | undefined): string | undefined {
  return key === undefined || key.length < width.startBytes
    ? undefined
    : key.slice(0, width.startBytes);
}

/** True if the group that starts at this row has no other row. */
function isOnlyOfGroup(
  width: KeyWidth,
  rows: readonly KeyRow[],
  at: number,
  isLast: boolean,
): boolean {
  const next = rows[at + 1];
  return next === undefined ? isLast : groupOf(width, next.key) !== groupOf(width, rows[at]?.key);
}

/** The hashed rows of the group that starts at this row; undefined if more may follow. */
function hashedAmong(
  width: KeyWidth,
  rows: readonly KeyRow[],
  at: number,
  isLast: boolean,
): KeyRow[] | undefined {
  const group = groupOf(width, rows[at]?.key);
  let end = at;
  while (end < rows.length && groupOf(width, rows[end]?.key) === group) end += 1;
  if (end === rows.length && !isLast) return undefined;
  return rows.slice(at, end).filter(({ key }) => width.isHashed(key));
}

/** False for a key that isn't UTF-8, and for one that a table counts as deleted. */
function isListed({ key, value, json }: LogRecord): boolean {
  if (key === undefined || value.length === 0) return false;
  return json !== true || !/^\s*null\s*$/.test(value.toString("latin1", 0, 64));
}

function isAscii(rawKey: string): boolean {
  return !/[\x80-\xff]/.test(rawKey);
}

function isRawText(rawKey: string): boolean {
  return isAscii(rawKey) || isUtf8(Buffer.from(rawKey, "latin1"));
}

/** False if no valid UTF-8 key can have this prefix. The prefix may end inside a character. */
function mayBeText(start: string): boolean {
  return [0, 1, 2, 3].some((cut) => isRawText(start.slice(0, start.length - cut)));
}

/** Undefined if the key isn't UTF-8. */
function textOf(rawKey: string): string | undefined {
  if (isAscii(rawKey)) return rawKey;
  return isRawText(rawKey) ? Buffer.from(rawKey, "latin1").toString() : undefined;
}
