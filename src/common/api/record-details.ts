/**
 * The parts of a record that only Kafka's producers write. A record that doesn't need one of them
 * doesn't have the member.
 */

/** A header as a Kafka producer sent it. */
export interface RecordHeader {
  readonly name: string;
  /** A string if the bytes are UTF-8. */
  readonly value: string | Uint8Array | null;
}

/** What a record from a Kafka producer can have besides its key, headers and value. */
export interface RecordDetails {
  /** The key, if it isn't UTF-8. The record then has no `key`. */
  readonly keyBytes?: Uint8Array;
  /**
   * All headers in order, if a name repeats or a value isn't text. `headers` then has the last text
   * of each name.
   */
  readonly headerList?: readonly RecordHeader[];
  /** True if the value is null. It then reads as empty. */
  readonly isNull?: true;
  /** The time that the producer gave the record, in milliseconds since 1970. */
  readonly producedAtMs?: number;
}

/** Gives `target` the details that `source` has, and returns it. */
export function withDetails<Target extends object>(
  target: Target,
  source: { readonly [Name in keyof RecordDetails]?: RecordDetails[Name] | undefined },
): Target & RecordDetails {
  const details: { -readonly [Name in keyof RecordDetails]: RecordDetails[Name] } = target;
  if (source.keyBytes !== undefined) details.keyBytes = source.keyBytes;
  if (source.headerList !== undefined) details.headerList = source.headerList;
  if (source.isNull === true) details.isNull = true;
  if (source.producedAtMs !== undefined) details.producedAtMs = source.producedAtMs;
  return target;
}
