/**
 * Converts a series of appends and its results to the messages of `log.v1`, and back. An outcome
 * that this release doesn't know counts as `unknown`.
 */
import type { SeriesRequest, SeriesResult } from "../common/api/series.ts";
import type { ProduceSeriesRequest, ProduceSeriesResponse } from "../gen/log/v1/log.ts";
import { conditionFromWire, conditionToWire, longFromWire, longToWire } from "./queues/queues.ts";

export function requestToWire(request: SeriesRequest): ProduceSeriesRequest {
  const appends = request.appends.map(({ records, ifUnchanged, ...append }) => ({
    ...append,
    records: Buffer.from(records.buffer, records.byteOffset, records.length),
    sequence: longToWire(append.sequence),
    since: longToWire(append.since),
    ifUnchanged: ifUnchanged && { conditions: ifUnchanged.map(conditionToWire) },
  }));
  return { ...request, appends };
}

/** @throws ProglogError `invalid-request` */
export function requestFromWire(wire: ProduceSeriesRequest): SeriesRequest {
  const appends = wire.appends.map((append) => ({
    ...append,
    sequence: longFromWire(append.sequence, "sequence"),
    since: longFromWire(append.since, "since"),
    ifUnchanged: append.ifUnchanged?.conditions.map(conditionFromWire),
  }));
  return { ...wire, appends };
}

export function resultsToWire(results: readonly SeriesResult[]): ProduceSeriesResponse {
  const blank = { code: "", offset: 0, count: 0, timestampMs: 0, duplicate: false };
  return { results: results.map((result) => ({ ...blank, ...result })) };
}

export function resultsFromWire({ results }: ProduceSeriesResponse): readonly SeriesResult[] {
  return results.map(({ outcome, code, ...receipt }) => {
    if (outcome === "applied") return { outcome, ...receipt };
    return { outcome: outcome === "not_applied" ? outcome : "unknown", code };
  });
}
