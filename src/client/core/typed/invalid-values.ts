/**
 * Lets a typed loop go on after a value that doesn't fit.
 *
 * Invariant: the loop, and so its cursor, passes such a record only after `onInvalid` has ended
 * without an error.
 */
import type { ProglogError } from "../../../common/errors.js";
import { hasCode, invalid } from "../errors.js";
import { tellsOfErasure } from "../keys/markers.js";
import type { Markable } from "../keys/markers.js";
import type { JobRecords } from "../queues/worker.js";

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

/** The option that only the loops of a typed log have. */
export interface InvalidOptions<Item> {
  /**
   * Only in a typed log: gets each record whose value doesn't fit. The loop awaits the function,
   * and goes on unless it throws. Default: the loop ends with the error.
   */
  readonly onInvalid?: ((error: ProglogError, record: Untyped<Item>) => unknown) | undefined;
}

/** Yields those of a group's records that fit, with their `data`. */
type Sift = <Item extends Markable & { readonly offset: number }>(
  items: Iterable<Item>,
) => AsyncGenerator<Item, void>;

/**
 * Says where a loop gets its records. With `sift`, they have no `data` until they have passed it.
 *
 * @param pass Hears the offset after each record that is left out.
 * @throws ProglogError `invalid-request`
 */
export function siftingOf<Source extends JobRecords & { readonly untyped?: object }>(
  transport: Source,
  options: object,
  pass: (offset: number) => void,
): { readonly source: Source; readonly sift?: Sift } {
  const { onInvalid } = options as InvalidOptions<object>;
  const { addData, untyped } = transport;
  if (onInvalid === undefined) return { source: transport };
  if (addData === undefined) throw invalid("Option onInvalid needs a log with schema or json.");
  const fits = async (item: object): Promise<boolean> => {
    try {
      addData(item as never);
      return true;
    } catch (error) {
      if (!hasCode(error, "invalid-value")) throw error;
      await onInvalid(error, item);
      return false;
    }
  };
  const sift: Sift = async function* (items) {
    for (const item of items) {
      if (!tellsOfErasure(item) && (await fits(item))) yield item;
      else pass(item.offset + 1);
    }
  };
  return { source: untyped as Source, sift };
}
