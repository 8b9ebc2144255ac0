/**
 * Implements read-your-writes within one run of a transaction.
 *
 * Invariants:
 * - Each read decodes the write's encoded bytes again, so its result shares no object with the
 *   written value or with another read.
 * - A record gets its offset and timestamp only when the transaction commits. Until then, reading
 *   those fields throws, because the program could copy a placeholder into another record
 *   (ADR-0118).
 */
import type { AtomicReceipt } from "../../../common/api/transactions/atomic.ts";
import { present } from "../../../common/assert.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { AtomicWire } from "./atomic/atomic-producer.ts";
import { errorIn } from "../support/error-context.ts";
import type { KeyState } from "../keys/key-stream.ts";
import { isErasureMarker } from "../support/markers.ts";
import { idOf } from "./read-set.ts";
import type { KeyHandle } from "./read-set.ts";

type KeyRef = Pick<KeyHandle, "lookup" | "key">;
/** Set if another transaction reads the write. It's called if that one uses a missing field. */
type OnEarlyUse = (() => void) | undefined;

/** A buffered record with a key. */
export interface OwnWrite {
  /** The encoded record. */
  readonly piece: unknown;
  /** The index of the record's part in the atomic append, which has one part per log. */
  readonly part: number;
  /** The record's index within that part. */
  readonly nth: number;
}

export class OwnWrites {
  readonly #wire: Pick<AtomicWire<unknown>, "decode">;
  readonly #byKey = new Map<string, OwnWrite[]>();
  /**
   * Callbacks to run after the commit. Each fills in one field, such as a record's offset, whose
   * getter throws until then (see `#defer`).
   */
  readonly #settlers: ((receipt: AtomicReceipt) => void)[] = [];

  constructor(wire: Pick<AtomicWire<unknown>, "decode">) {
    this.#wire = wire;
  }

  add(place: KeyRef, write: OwnWrite): void {
    const writes = this.#byKey.get(idOf(place)) ?? [];
    this.#byKey.set(idOf(place), writes);
    writes.push(write);
  }

  /** The writes of a key so far, oldest first. */
  of(place: KeyRef): readonly OwnWrite[] {
    return this.#byKey.get(idOf(place))?.slice() ?? [];
  }

  /** Returns the key's newest write as a record. @throws ProglogError `invalid-value` */
  last(place: KeyHandle, onEarlyUse?: OnEarlyUse): object | undefined {
    const writes = this.#byKey.get(idOf(place)) ?? [];
    for (let at = writes.length - 1; at >= 0; at -= 1) {
      const record = this.#recordOf(
        place,
        present(writes[at], "an index is in its list"),
        onEarlyUse,
      );
      if (record !== undefined) return record;
    }
    return undefined;
  }

  /**
   * Returns a key's stored records, followed by the transaction's own writes to that key.
   *
   * @throws ProglogError `invalid-value`
   */
  after(
    stored: KeyState<object>,
    place: KeyHandle,
    writes: readonly OwnWrite[],
    onEarlyUse?: OnEarlyUse,
  ): KeyState<object> {
    const newest = writes.at(-1);
    if (newest === undefined) return stored;
    const own = writes.flatMap((write) => this.#recordOf(place, write, onEarlyUse) ?? []);
    const state = { records: [...stored.records, ...own], lastOffset: null };
    this.#defer(state, "lastOffset", { place, onEarlyUse }, (receipt) => offsetIn(receipt, newest));
    return state;
  }

  /** Fills in the offsets and times of all records that reads have returned. */
  committed(receipt: AtomicReceipt): void {
    for (const settle of this.#settlers) settle(receipt);
  }

  /**
   * Decodes a buffered write into a record. For a typed log, returns undefined if the write is a
   * copy of an erasure's tombstone, because typed reads skip tombstones.
   */
  #recordOf(place: KeyHandle, write: OwnWrite, onEarlyUse: OnEarlyUse): object | undefined {
    const record = this.#wire.decode(write.piece);
    if (place.addData !== undefined && isErasureMarker(record)) return undefined;
    // Clear the placeholder offset, so that a schema error doesn't report it.
    place.addData?.(Object.assign(record, { offset: undefined }) as never);
    this.#defer(record, "offset", { place, onEarlyUse }, (receipt) => offsetIn(receipt, write));
    this.#defer(record, "timestampMs", { place, onEarlyUse }, ({ timestampMs }) => timestampMs);
    return record;
  }

  /**
   * Makes a field throw until the commit. Meanwhile it isn't enumerable, so loggers skip it. But
   * another transaction expects a stored record, and isn't prepared for an error. It gets -1, and
   * its run is discarded.
   */
  #defer(
    target: object,
    name: string,
    { place: { lookup, key }, onEarlyUse }: { place: KeyRef; onEarlyUse: OnEarlyUse },
    valueIn: (receipt: AtomicReceipt) => number,
  ): void {
    let value: number | undefined;
    const get = (): number => {
      if (value !== undefined) return value;
      if (onEarlyUse !== undefined) {
        onEarlyUse();
        return -1;
      }
      const why = `${name} isn't known until the transaction that wrote the record has committed.`;
      const remedy = "Return the read's result from your function, and use it after the commit.";
      const fields = { key };
      const error = new ProglogError("invalid-request", `The field ${why} ${remedy}`, { fields });
      throw errorIn(error, lookup.context);
    };
    const forOthers = onEarlyUse && { set: onEarlyUse, enumerable: true };
    Object.defineProperty(target, name, { get, enumerable: false, ...forOthers });
    this.#settlers.push((receipt) => {
      value = valueIn(receipt);
      // Replace the getter with a plain value. If the program has frozen the object, this does
      // nothing, but the getter now returns the value.
      Reflect.defineProperty(target, name, { value, enumerable: true, writable: true });
    });
  }
}

function offsetIn({ results }: AtomicReceipt, { part, nth }: OwnWrite): number {
  return present(results[part]?.offset ?? undefined, "a part with records has an offset") + nth;
}
