/** A log in memory with a real index by key, and the pages that a naive reading of it gives. */
import { isUtf8 } from "node:buffer";

import { expect, onTestFinished } from "vitest";

import type { KeyHistoryRequest, KeysRequest } from "../../../../src/common/api/keys/pages.ts";
import { countBefore } from "../../../../src/common/binary-search.ts";
import { erasureTombstone, holeOf } from "../../../../src/common/holes.ts";
import { encodeRecords, recordAttributes } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { historyPage } from "../../../../src/service/keys/history.ts";
import { keysPage } from "../../../../src/service/keys/listing.ts";
import type { PageSource } from "../../../../src/service/keys/pages.ts";
import type { ErasureRow } from "../../../../src/storage/checkpoint/rows.ts";
import type { SegmentRef } from "../../../../src/storage/commit-log/segment.ts";
import { KeyIndex } from "../../../../src/storage/keys/key-index.ts";
import { wideKeys } from "../../../../src/storage/keys/key-width.ts";
import { sharedParts } from "../../storage/keys/index-parts.ts";
import { manualClock, quickDisk } from "../../storage/simulated.ts";

export interface Row {
  readonly key: Buffer;
  readonly offset: number;
  readonly bytes: Buffer;
  readonly kind: "value" | "tombstone" | "erasure";
  isRemoved: boolean;
}

function encoded(key: Buffer, value: string): Buffer {
  const { hasKey, hasKeyBytes } = recordAttributes;
  const length = Buffer.of(key.length >> 8, key.length);
  const attributes = isUtf8(key) ? hasKey : hasKey | hasKeyBytes;
  return encodeRecords([{ attributes, value: Buffer.concat([length, key, Buffer.from(value)]) }]);
}

export class PagedLog {
  readonly rows: Row[] = [];
  readonly erasures: ErasureRow[] = [];
  startOffset = 0;
  generation = 0;

  get endOffset(): number {
    return this.rows.length;
  }

  get segments(): SegmentRef[] {
    const { endOffset, generation } = this;
    return [{ log: 1, baseOffset: 0, endOffset, generation, bytes: 0, checksum: 0 }];
  }

  /** An empty value is a tombstone. */
  put(text: string | Buffer, value = "v"): void {
    const key = Buffer.from(text);
    this.#push(key, encoded(key, value), value === "" ? "tombstone" : "value");
  }

  /** Starts an erasure, which leaves the records where they are. */
  erase(text: string | Buffer): void {
    this.erasures.push({ log: 1, offset: this.endOffset, index: 1, atMs: 0 });
    this.#push(Buffer.from(text), erasureTombstone(Buffer.from(text)), "erasure");
  }

  #push(key: Buffer, bytes: Buffer, kind: Row["kind"]): void {
    this.rows.push({ key, bytes, kind, offset: this.endOffset, isRemoved: false });
  }

  remove(rows: Iterable<Row>): void {
    for (const row of rows) row.isRemoved = true;
    this.generation += 1;
  }

  /** Keeps only the newest record of each key, unless it's a tombstone. */
  compact(): void {
    const kept = new Set(this.#newest().filter(({ kind }) => kind === "value"));
    this.remove(this.rows.filter((row) => !kept.has(row)));
    this.erasures.length = 0;
  }

  async read(offset: number, bytesMax: number): Promise<RecordBatch[]> {
    const isHole = this.rows[offset]?.isRemoved;
    const parts: Buffer[] = [];
    for (let at = offset, bytes = 0; bytes < bytesMax; at += 1) {
      const row = this.rows[at];
      if (row === undefined || row.isRemoved !== isHole) break;
      bytes += row.bytes.length;
      parts.push(row.bytes);
    }
    if (parts.length === 0) return [];
    if (isHole === true) return [holeOf(offset, parts.length, 1)];
    return [{ offset, count: parts.length, timestampMs: 1, records: Buffer.concat(parts) }];
  }

  #newest(): Row[] {
    const rows = this.rows.slice(this.startOffset);
    return [...new Map(rows.map((row) => [row.key.toString("latin1"), row])).values()];
  }

  /** The offsets of a whole listing. */
  listing({ keyPrefix = "", after = "", reverse = false }: KeysRequest = {}): number[] {
    const [prefix, start, sign] = [Buffer.from(keyPrefix), Buffer.from(after), reverse ? -1 : 1];
    return this.#newest()
      .filter(({ kind, isRemoved }) => kind === "value" && !isRemoved)
      .filter(({ key }) => key.length > 0 && isUtf8(key))
      .filter(({ key }) => key.subarray(0, prefix.length).equals(prefix))
      .filter(({ key }) => after === "" || sign * key.compare(start) > 0)
      .sort((one, other) => sign * one.key.compare(other.key))
      .map(({ offset }) => offset);
  }

  /** The offsets of a whole history. */
  history({ key, before = Infinity }: KeyHistoryRequest): number[] {
    const bytes = Buffer.from(key);
    const all = this.rows
      .slice(this.startOffset)
      .filter((row) => !row.isRemoved && row.key.equals(bytes));
    const offsets = all
      .slice(all.findLastIndex(({ kind }) => kind === "erasure") + 1)
      .map(({ offset }) => offset);
    return offsets
      .slice(
        0,
        countBefore(offsets, (offset) => offset < before),
      )
      .reverse();
  }
}

export async function startPagedLog(recentMax = 32 * 1024, width = wideKeys) {
  const [log, clock, disk] = [new PagedLog(), manualClock(), quickDisk()];
  const parts = { ...sharedParts(disk), width };
  const faults: Error[] = [];
  const onFault = (error: Error): void => void faults.push(error);
  const index = await KeyIndex.open({ ...parts, directory: "keys", log, recentMax, onFault });
  onTestFinished(async () => {
    await index.close();
    expect(faults).toEqual([]);
  });
  const leaving = new AbortController();
  const source: PageSource = {
    log: { records: log, requireTables: () => undefined },
    index,
    wait: { clock, timeoutMs: 5000, signal: leaving.signal },
    lane: parts.budget.lane("reads"),
    erasuresFrom: (from) => log.erasures.filter(({ offset }) => offset >= from),
    async read(offset, bytesMax) {
      world.readCount += 1;
      await world.onRead(offset);
      return offset < log.startOffset ? undefined : log.read(offset, bytesMax);
    },
  };
  const world = {
    log,
    clock,
    disk,
    index,
    faults,
    leaving,
    readCount: 0,
    /** Called before each read of a page. */
    onRead: (_offset: number): unknown => undefined,
    keys: async (request: KeysRequest = {}) => keysPage(source, request),
    history: async (request: KeyHistoryRequest) => historyPage(source, request),
    /** The keys of each page of a listing. */
    async pages(request: KeysRequest = {}): Promise<string[][]> {
      const pages: string[][] = [];
      for (let after: string | null = request.after ?? ""; after !== null;) {
        const { records, next } = await keysPage(source, { ...request, after });
        pages.push(records.map(({ key = "" }) => key));
        expect(next?.startsWith(request.keyPrefix ?? "")).not.toBe(false);
        expect(next).not.toBe(after);
        after = next;
      }
      return pages;
    },
  };
  return world;
}
