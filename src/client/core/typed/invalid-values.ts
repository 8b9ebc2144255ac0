/**
 * Implements `onInvalid` and `onErased`. The consumers, streams and tables of a typed log can
 * continue after an invalid value, and its consumers are notified of erasures.
 *
 * Invariant: the consumer, and so its cursor, passes such a record only after `onInvalid` or
 * `onErased` has ended without an error.
 */
import type { ProglogError } from "../../../common/errors.ts";
import { messageIn } from "../support/error-context.ts";
import { hasCode, invalid } from "../support/errors.ts";
import { isErasureMarker } from "../support/markers.ts";
import type { Markable } from "../support/markers.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import { refuseAsynchronous } from "./values.ts";
import type { JobRecord } from "../../../common/api/queues/queues.ts";

/** A record of a typed log. */
export type WithData<Item, Data> = Item & {
  /** Its value, parsed and checked. */
  readonly data: Data;
};

/** A record without its `data`. `Omit` would lose its class, which the option `after` needs. */
type Untyped<Item> = Item extends { readonly data: infer Data }
  ? Item extends WithData<infer Plain, Data>
    ? Plain
    : never
  : Item;

/** An option for the consumers, key streams and tables of a typed log. */
export interface InvalidOptions<Item> {
  /**
   * Only in a typed log: called with each record whose value is invalid. The call awaits the
   * function, and continues unless it throws. Default: the error is thrown.
   */
  readonly onInvalid?: ((error: ProglogError, record: Untyped<Item>) => unknown) | undefined;
}

/** The options that only the consumers of a typed log have. */
export interface TypedConsumeOptions<Item> extends InvalidOptions<Item> {
  /**
   * Only in a typed log: called with the tombstone of each erasure, so that you can delete your
   * copies of its `key`. The consumer awaits the function, and continues unless it throws. Default:
   * the consumer skips the tombstone and warns once, and the erasure's `unseenBy` names its cursor.
   */
  readonly onErased?: ((tombstone: Untyped<Item>) => unknown) | undefined;
}

/** The cursor of a consumer, if it has one. */
type SkippingCursor = { skipErasure(offset: number): void } | undefined;

/** Notes that a consumer without `onErased` passes the tombstone at an offset. */
export function skipErasure(log: LogLookup, loop: SkippingCursor, offset: number): void {
  loop?.skipErasure(offset);
  const what = "A typed consumer has skipped an erasure, so your copies of the key may remain.";
  const remedy = "Pass an onErased callback that deletes those copies.";
  log.warn(messageIn(`${what} ${remedy}`, log.context));
}

/** Runs the check of a record's value. Resolves with false if `onInvalid` has got the record. */
export type Validator = (record: object, check: (record: never) => unknown) => Promise<boolean>;

/** @returns Undefined without the option `onInvalid`. @throws ProglogError `invalid-request` */
export function validatorOf(
  { addData }: Pick<JobRecords, "addData">,
  options: unknown,
): Validator | undefined {
  const { onInvalid } = Object(options) as InvalidOptions<object>;
  if (onInvalid === undefined) return undefined;
  if (typeof onInvalid !== "function") throw invalid("Option onInvalid must be a function.");
  if (addData === undefined) throw invalid("Option onInvalid needs a log with schema or json.");
  return async (record, check) => {
    try {
      check(record as never);
      return true;
    } catch (error) {
      if (!hasCode(error, "invalid-value")) throw error;
      await refuseAsynchronous(error);
      await onInvalid(error, record);
      return false;
    }
  };
}

/** Yields the valid records of a group, with their `data`. */
type FilterValid = <Item extends Markable & { readonly offset: number }>(
  items: Iterable<Item>,
) => AsyncGenerator<Item, void>;

interface SiftParts {
  readonly log: LogLookup;
  readonly loop?: SkippingCursor;
  readonly pass: (offset: number) => void;
}

/**
 * Says where a consumer gets its records. With `sift`, they have no `data` until they have passed
 * it.
 *
 * `pass` is called with the offset after each record that is left out.
 *
 * @throws ProglogError `invalid-request`
 */
export function validatedSourceOf<Source extends JobRecords & { readonly untyped?: object }>(
  transport: Source,
  options: object,
  { log, loop, pass }: SiftParts,
): { readonly source: Source; readonly sift?: FilterValid } {
  const { addData, untyped } = transport;
  const validate = validatorOf(transport, options);
  const { onErased } = options as TypedConsumeOptions<object>;
  if (onErased !== undefined && addData === undefined)
    throw invalid("Option onErased needs a log with schema or json. Other logs yield tombstones.");
  if ((validate ?? onErased) === undefined || addData === undefined) return { source: transport };
  const sift: FilterValid = async function* (items) {
    for (const item of items) {
      if (isErasureMarker(item)) {
        if (onErased === undefined) skipErasure(log, loop, item.offset);
        else await onErased(item);
        pass(item.offset + 1);
      } else if (validate === undefined) yield addData(item as never) as typeof item;
      else if (await validate(item, addData)) yield item;
      else pass(item.offset + 1);
    }
  };
  return { source: untyped as Source, sift };
}

/** Converts a log's records into the objects that a program receives. */
export interface JobRecords {
  /** The default name of a worker, and the first part of a reader's name in a claim. */
  readonly reader: string;
  /** Converts a record in the answer to an operation. */
  itemOf(record: JobRecord): object;
  /** Only for a typed view: adds `data`. @throws ProglogError `invalid-value` */
  readonly addData?: ((item: never) => unknown) | undefined;
}
