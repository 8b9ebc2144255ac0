/**
 * A series: several appends to one log in one request, each with its own name and its own result
 * (ADR-0070). Unlike the records of a batch, one may be a duplicate, or be refused, on its own.
 */
import type { KeyCondition } from "./keys/keys.ts";

/** Maximum number of appends in a series. */
export const seriesCountMax = 256;

/** Has either an `idempotencyKey`, or a `producerId` and a `sequence`. */
export interface SeriesAppend {
  /** Encoded records (common/record.ts). */
  readonly records: Uint8Array;
  readonly idempotencyKey?: string | undefined;
  readonly producerId?: string | undefined;
  readonly sequence?: number | undefined;
  readonly since?: number | undefined;
  readonly ifUnchanged?: readonly KeyCondition[] | undefined;
}

export interface SeriesRequest {
  readonly log: string;
  readonly logId: number;
  readonly appends: readonly SeriesAppend[];
}

/** The `outcome` is that of this request alone, not of earlier tries. */
export type SeriesResult =
  | {
      readonly outcome: "applied";
      readonly offset: number;
      readonly count: number;
      readonly timestampMs: number;
      readonly duplicate: boolean;
    }
  | { readonly outcome: "not_applied" | "unknown"; readonly code: string };

/** Roughly how many bytes the records and conditions of a series have. */
export function bytesOfSeries({ appends }: SeriesRequest): number {
  let bytes = 0;
  for (const { records, ifUnchanged = [] } of appends) {
    bytes += ifUnchanged.reduce((sum, { key }) => sum + key.length + 8, records.length);
  }
  return bytes;
}
