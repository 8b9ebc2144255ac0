/**
 * A view of a log whose values have a type. Appends take values and store JSON, and records have
 * `data`. Everything else is the log's own: its producers, its order of appends, and its cursors.
 *
 * Invariant: without `onInvalid`, a consumer ends with an error at a record whose value is invalid.
 * The tombstone of an erasure has no value, so a consumer gives it to `onErased`, or else warns.
 */
import type { ReadyOptions } from "../writes/workload.ts";
import { ProglogError } from "../../../common/errors.ts";
import { errorIn } from "../support/error-context.ts";
import type { Context } from "../support/error-context.ts";
import { invalid } from "../support/errors.ts";
import { failAppend } from "../keys/key-stream.ts";
import type { KeyTerms } from "../keys/key-stream.ts";
import { isErasureMarker, isStubMarker } from "../support/markers.ts";
import type { Markable } from "../support/markers.ts";
import type { Keyed } from "../consumers/range.ts";
import { LogBase, partsOf } from "./log-base.ts";
import type { RecordTransport } from "./log-base.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import { arrayOf } from "../options/iterables.ts";
import { refuseUnknownOptions } from "../options/known-options.ts";
import type { JsonValue, RecordInput } from "../options/record-input.ts";
import { skipErasure } from "../typed/invalid-values.ts";
import type { WithData } from "../typed/invalid-values.ts";
import type { Values } from "../typed/values.ts";

export type { WithData };

/** A record to append to a typed log. */
export interface TypedInput<Data> extends Omit<RecordInput, "value"> {
  readonly data: Data;
}

/** The types that differ between the two clients. */
export interface Kinds {
  readonly item: Keyed & Markable & { json(): unknown };
  readonly cursorItem: Keyed & { json(): unknown };
  readonly streamTerms: KeyTerms;
  readonly produceOptions: KeyTerms;
  readonly batchOptions: KeyTerms;
  readonly receipt: object;
  readonly batchReceipt: object;
}

/** The appends of the log itself. */
export interface PlainLog<K extends Kinds> {
  produce(value: JsonValue, options?: K["produceOptions"]): Promise<K["receipt"]>;
  produceBatch(records: RecordInput[], options?: K["batchOptions"]): Promise<K["batchReceipt"]>;
  ready(options?: ReadyOptions): Promise<void>;
  flush(): Promise<void>;
}

/** A log with typed values. `client.log(name, { schema })` returns one. */
export class TypedView<Input, Output, K extends Kinds> extends LogBase<
  WithData<K["item"], Output>,
  WithData<K["item"] & K["cursorItem"], Output>,
  Input,
  K["streamTerms"],
  Input
> {
  readonly #plain: PlainLog<K>;
  readonly #values: Values<Input, Output>;

  constructor(plain: PlainLog<K>, given: Values<Input, Output>) {
    const { log, transport, keyLock } = partsOf<K["item"], K["streamTerms"]>(plain);
    const values = given.in(log);
    super(log, typed(transport, values, log), keyLock);
    this.#plain = plain;
    this.#values = values;
  }

  /**
   * Validates a value, and appends it as JSON. Otherwise like `produce` of an untyped log.
   *
   * @throws ProglogError `invalid-value`; the errors of the log's `produce`.
   * @example
   * ```js
   * const users = client.log("users", { json: true, create: true });
   * await users.produce({ name: "Ada" }, { key: "user-42" });
   * ```
   */
  produce(data: Input, options?: K["produceOptions"]): Promise<K["receipt"]> {
    try {
      return this.#plain.produce(this.#values.encode(data), options);
    } catch (error) {
      return failAppend(partsOf(this), options?.after, error);
    }
  }

  /**
   * Validates the values, and appends either all of them, with consecutive offsets, or none.
   *
   * @throws ProglogError `invalid-value`; the errors of the log's `produceBatch`.
   */
  produceBatch(
    records: Iterable<TypedInput<Input>>,
    options?: K["batchOptions"],
  ): Promise<K["batchReceipt"]> {
    try {
      const inputs = arrayOf(records, "A batch").map((record) => this.#inputOf(record));
      return this.#plain.produceBatch(inputs, options);
    } catch (error) {
      return failAppend(partsOf(this), options?.after, error);
    }
  }

  /** Checks and converts a record as `produceBatch` does. */
  static inputOf(view: object, record: TypedInput<unknown>): RecordInput {
    return (view as TypedView<unknown, unknown, Kinds>).#inputOf(record);
  }

  #inputOf(record: TypedInput<Input>): RecordInput {
    if (!("data" in (Object(record) as object)))
      throw invalid('Each record of the batch needs a "data" field.');
    // A record that was read can be appended again, although it has more fields.
    const isCopy = "timestampMs" in record;
    if (!isCopy) refuseUnknownOptions(record, ["data", "key", "headers"]);
    // Clone the headers of a copied record, so that `dropReadDelay` doesn't remove their delay.
    const headers = isCopy ? { ...record.headers } : record.headers;
    const value = isCopy ? this.#values.encodeCopy(record) : this.#values.encode(record.data);
    return { value, key: record.key, headers };
  }

  /**
   * Resolves when the client can accept another append to this log. If you don't await your
   * appends, await `ready()` before each one to apply back-pressure.
   */
  ready(options?: ReadyOptions): Promise<void> {
    return this.#plain.ready(options);
  }

  /** Resolves when every append so far has succeeded or failed. Doesn't reject if one fails. */
  async flush(): Promise<void> {
    await this.#plain.flush();
  }
}

function typed<Item extends Kinds["item"], Input, Output, Terms extends KeyTerms>(
  plain: RecordTransport<Item, never, Terms>,
  values: Values<Input, Output>,
  log: LogLookup,
): RecordTransport<WithData<Item, Output>, Input, Terms> {
  const withData = (record: Item): WithData<Item, Output> =>
    isStubMarker(record) || isErasureMarker(record)
      ? withoutData(record, values.context)
      : Object.assign(record, { data: values.decode(record) });
  return {
    ...plain,
    untyped: plain.untyped ?? plain,
    addData: withData,
    inputOf: (data) => ({ value: values.encode(data) }),
    read: async (...asked) => withData(await plain.read(...asked)),
    async *records(...asked) {
      for await (const items of plain.records(...asked)) {
        if (typeof items === "number") yield items;
        else yield* typedGroups(items, withData, (offset) => skipErasure(log, asked[1], offset));
      }
    },
    rowOf: (record) => {
      const row = plain.rowOf(record);
      let made: WithData<Item, Output> | undefined;
      return row && (() => (made ??= withData(row())));
    },
  };
}

/** Yields a group with data, and splits it at the tombstones of erasures, which become progress. */
function* typedGroups<Item extends Kinds["item"], Typed>(
  items: Iterator<Item, void>,
  withData: (record: Item) => Typed,
  onSkipped: (offset: number) => void,
): Generator<Generator<Typed, void> | number, void> {
  const stops: ({ readonly next: number } | { readonly error: unknown })[] = [];
  // A group must never throw, so it ends early, and the consumer throws.
  const each = function* (): Generator<Typed, void> {
    try {
      for (let item = items.next(); item.done !== true; item = items.next()) {
        if (isErasureMarker(item.value)) return void stops.push({ next: item.value.offset + 1 });
        yield withData(item.value);
      }
    } catch (error) {
      stops.push({ error });
    }
  };
  for (;;) {
    yield each();
    const stop = stops.pop();
    if (stop === undefined) return;
    if ("error" in stop) throw stop.error;
    onSkipped(stop.next - 1);
    yield stop.next;
  }
}

/**
 * Makes `data` throw on a stub or an erasure's tombstone. A single read returns such a record,
 * although it matches no schema.
 */
function withoutData<Item extends Keyed>(record: Item, context: Context): WithData<Item, never> {
  const { offset } = record;
  const get = (): never => {
    const detail = `Offset ${offset} has no value: it was removed, or is an erasure's tombstone.`;
    const error = new ProglogError("invalid-value", detail, { outcome: null, fields: { offset } });
    throw errorIn(error, context);
  };
  return Object.defineProperty(record, "data", { get, configurable: true }) as WithData<
    Item,
    never
  >;
}
