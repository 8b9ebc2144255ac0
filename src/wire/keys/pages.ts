/**
 * Converts pages of keys, and of a key's history, to and from their gRPC messages. The service
 * checks the ranges of the values.
 */
import type { RecordPage } from "../../common/api/keys/pages.ts";
import type { In } from "../../common/api/operations.ts";
import { logRecordOf } from "../../common/record.ts";
import type * as gen from "../../gen/log/v1/log.ts";
import { longFromWire, longToWire } from "../queues/queues.ts";
import { recordFromWire, recordToWire } from "../records.ts";

function recordsToWire({ records }: RecordPage<unknown>): gen.Record[] {
  return records.map((record) => recordToWire(logRecordOf(record)));
}

export const keysRequest = [
  ({
    keyPrefix = "",
    after = "",
    reverse = false,
    ...rest
  }: In<"listKeys">): gen.ListKeysRequest => ({
    ...rest,
    keyPrefix,
    after,
    reverse,
  }),
  (wire: gen.ListKeysRequest): In<"listKeys"> => wire,
] as const;

export const keysPage = [
  (page: RecordPage<string>): gen.ListKeysResponse => ({
    records: recordsToWire(page),
    next: page.next ?? undefined,
  }),
  ({ records, next }: gen.ListKeysResponse): RecordPage<string> => ({
    records: records.map(recordFromWire),
    next: next ?? null,
  }),
] as const;

export const historyRequest = [
  (asked: In<"keyHistory">): gen.GetKeyHistoryRequest => ({
    ...asked,
    before: longToWire(asked.before),
  }),
  (wire: gen.GetKeyHistoryRequest): In<"keyHistory"> => ({
    ...wire,
    before: longFromWire(wire.before, "before"),
  }),
] as const;

export const historyPage = [
  (page: RecordPage<number>): gen.GetKeyHistoryResponse => ({
    records: recordsToWire(page),
    next: longToWire(page.next),
  }),
  ({ records, next }: gen.GetKeyHistoryResponse): RecordPage<number> => ({
    records: records.map(recordFromWire),
    next: longFromWire(next, "next") ?? null,
  }),
] as const;
