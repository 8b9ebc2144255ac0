/**
 * Compares what a restore or a recovery has made with the original at one of its entries: logs,
 * records, cursors, queues, schedules and producers.
 */
import { isDeepStrictEqual } from "node:util";

import { decodeBatch } from "../../../src/common/record.ts";
import type { RecordBatch } from "../../../src/common/record.ts";
import type { Checkpoint, LogState } from "../../../src/storage/checkpoint/checkpoint.ts";
import { batchesIn } from "../../../src/storage/commit-log/cleaning/compacted-frames.ts";
import type { SegmentRef } from "../../../src/storage/commit-log/segment.ts";
import { frameBytesOf, readHeader } from "../../../src/storage/frame.ts";
import type { Ledger, TrueRecord } from "../model/ledger.ts";
import { kindOf, valueOf } from "../model/removal/names.ts";

export interface HeldRecord extends Pick<TrueRecord, "offset" | "key" | "kind"> {
  /** Its offset, key, time and value. */
  readonly text: string;
}

export interface Comparison {
  readonly ledger: Ledger;
  readonly original: Checkpoint;
  readonly restored: Checkpoint;
  /** The plain bytes of a segment of the restored state, unless they are missing or damaged. */
  readonly bytesOf: (ref: SegmentRef) => Buffer | undefined;
  /** The erasures up to this entry must have been repeated. */
  readonly erasedIndex: number;
}

export function logsOf(state: Checkpoint): ReadonlyMap<number, LogState> {
  const named = (state.named?.logs ?? []).map((each) => [each.row.log, each.state] as const);
  return new Map<number, LogState>([[0, state], ...named]);
}

function textOf({ offset, key, timestampMs }: Omit<Texted, "value">, value: string): string {
  return `${offset} ${key ?? "-"} ${timestampMs} ${value}`;
}

type Texted = Pick<TrueRecord, "offset" | "timestampMs" | "value"> & { key?: string | undefined };

export function recordsIn(batch: RecordBatch): HeldRecord[] {
  return Array.from(decodeBatch(batch), (record) => {
    const text = textOf(record, valueOf(record, record.value.toString()));
    return { offset: record.offset, key: record.key, kind: kindOf(record), text };
  });
}

/** The records of a restored log. @returns A text if a segment is missing or damaged. */
export function heldRecords(log: LogState, bytesOf: Comparison["bytesOf"]): HeldRecord[] | string {
  const records: HeldRecord[] = [];
  for (const ref of log.segments) {
    const plain = bytesOf(ref);
    if (plain === undefined) return `lacks the segment ${JSON.stringify(ref)}`;
    for (let at = 0; at < plain.length;) {
      const header = readHeader(plain, at);
      if (header === undefined) return `has no frame at ${at} of ${JSON.stringify(ref)}`;
      const bytes = plain.subarray(at, (at += frameBytesOf(header)));
      for (const batch of batchesIn({ header, bytes })) records.push(...recordsIn(batch));
    }
  }
  return records.filter(({ offset }) => offset >= log.startOffset);
}

/** The tables that a new cluster keeps. It ends all claims, and has no workers or groups. */
function tablesOf(state: Checkpoint): Record<string, unknown> {
  const { named, queues, jobPages, outcomes, schedules, producers, keyPages } = state;
  const logs = (named?.logs ?? []).map(({ row }) => row);
  const starts = [...logsOf(state)].map(([log, { startOffset }]) => [log, startOffset]);
  const cursors = state.cursors.map(
    ({ epoch: _epoch, holder: _holder, isLapsed: _isLapsed, shares: _shares, ...kept }) => kept,
  );
  const defaults = named?.defaultRetention ?? {};
  const sorted = producers.map((row) => JSON.stringify(row)).sort();
  return {
    logs,
    defaults,
    starts,
    cursors,
    queues,
    jobPages,
    outcomes,
    schedules,
    producers: sorted,
    keyPages,
  };
}

/** Describes the first difference. */
export function differenceOf(comparison: Comparison): string | undefined {
  const { original, restored } = comparison;
  const held = tablesOf(restored);
  for (const [name, table] of Object.entries(tablesOf(original))) {
    const [is, was] = [JSON.stringify(held[name]), JSON.stringify(table)];
    if (!isDeepStrictEqual(JSON.parse(is), JSON.parse(was))) return `has ${name} ${is}, not ${was}`;
  }
  for (const [log, state] of logsOf(restored)) {
    const difference = differenceOfLog(comparison, log, state);
    if (difference !== undefined) return `${difference} in log ${log}`;
  }
  return undefined;
}

function differenceOfLog(comparison: Comparison, log: number, state: LogState): string | undefined {
  const { ledger, original, bytesOf, erasedIndex } = comparison;
  const index = original.appliedIndex;
  const held = heldRecords(state, bytesOf);
  if (typeof held === "string") return held;
  const endOffset = logsOf(original).get(log)?.endOffset ?? 0;
  const { records = [] } = ledger.logs.get(log) ?? {};
  const wanted = records
    .slice(state.startOffset, endOffset)
    .filter(({ removed }) => (removed?.index ?? Infinity) > index)
    .map((record) => textOf(record, record.value));
  const texts = held.filter(({ offset }) => offset < endOffset).map(({ text }) => text);
  if (!isDeepStrictEqual(texts, wanted)) return `has ${texts.join()}, not ${wanted.join()}`;
  const later = records.slice(endOffset).filter(({ kind }) => kind === "erasure");
  const added = held.filter(({ offset }) => offset >= endOffset);
  const stranger = added.find(
    ({ kind, key }) => kind !== "erasure" || !later.some((each) => each.key === key),
  );
  if (stranger !== undefined) return `has added ${stranger.text}`;
  const missed = later.find(
    (each) => each.index <= erasedIndex && !added.some(({ key }) => key === each.key),
  );
  return missed && `hasn't repeated the erasure of ${missed.key ?? ""} by entry ${missed.index}`;
}
