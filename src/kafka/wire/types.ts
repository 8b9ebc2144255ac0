/**
 * The types from which the tables of Kafka's messages are made. One table serves all versions of a
 * message, for reading and for writing, and gives the message its TypeScript type.
 *
 * |               | plain                    | flexible                                  |
 * | ------------- | ------------------------ | ----------------------------------------- |
 * | string        | i16 length, -1 is null   | varint length + 1, 0 is null              |
 * | bytes, list   | i32 length, -1 is null   | varint length + 1, 0 is null              |
 * | end of struct | nothing                  | varint count of (tag, size, bytes) fields |
 */
import { isUtf8 } from "node:buffer";

import { MalformedError } from "./reader.ts";
import type { Reader } from "./reader.ts";
import type { Writer } from "./writer.ts";

export interface Type<Value> {
  read(reader: Reader): Value;
  write(writer: Writer, value: Value): void;
  /** The value of a field in the versions that don't have it. */
  readonly absent: Value;
}

/** The TypeScript type of a table. */
export type ValueOf<Table> = Table extends Type<infer Value> ? Value : never;

const integer = (width: "int8" | "int16" | "int32" | "int64"): Type<number> => ({
  read: (reader) => reader[width](),
  write: (writer, value) => writer[width](value),
  absent: 0,
});

export const int8 = integer("int8");
export const int16 = integer("int16");
export const int32 = integer("int32");
/** A value beyond 2^53 is read as the nearest number, so check it with `Number.isSafeInteger`. */
export const int64 = integer("int64");

export const boolean: Type<boolean> = {
  read: (reader) => reader.int8() !== 0,
  write: (writer, value) => writer.int8(value ? 1 : 0),
  absent: false,
};

export const uuid: Type<Buffer> = {
  read: (reader) => reader.take(16),
  write: (writer, value) => writer.put(value),
  absent: Buffer.alloc(16),
};

/** A view of the request. Copy it to keep it, or the whole request stays in memory. */
export const nullableBytes: Type<Buffer | null> = {
  read(reader) {
    const length = reader.length(4);
    return length < 0 ? null : reader.take(length);
  },
  write(writer, value) {
    writer.length(value?.length ?? -1, 4);
    if (value !== null) writer.put(value);
  },
  absent: null,
};

const stringBytesMax = 32_767;

export const nullableString: Type<string | null> = {
  read(reader) {
    const length = reader.length(2);
    if (length < 0) return null;
    if (length > stringBytesMax) throw new MalformedError("A string is too long.");
    const text = reader.take(length);
    if (!isUtf8(text)) throw new MalformedError("A string isn't UTF-8.");
    return text.toString();
  },
  write(writer, value) {
    // Only an error message that quotes a request can be too long.
    const text = value === null ? null : Buffer.from(value).subarray(0, stringBytesMax);
    writer.length(text?.length ?? -1, 2);
    if (text !== null) writer.put(text);
  },
  absent: null,
};

export function nullableList<Item>(item: Type<Item>): Type<readonly Item[] | null> {
  return {
    read(reader) {
      const count = reader.length(4);
      if (count < 0) return null;
      reader.countItems(count);
      const items: Item[] = [];
      while (items.length < count) items.push(item.read(reader));
      return items;
    },
    write(writer, items) {
      writer.length(items?.length ?? -1, 4);
      for (const value of items ?? []) item.write(writer, value);
    },
    absent: null,
  };
}

/** Reads null as empty, because some clients send null for an empty value. */
function neverNull<Value>(type: Type<Value | null>, empty: Value): Type<Value> {
  return { ...type, read: (reader) => type.read(reader) ?? empty, absent: empty };
}

/** A view of the request, as `nullableBytes`. */
export const bytes: Type<Buffer> = neverNull(nullableBytes, Buffer.alloc(0));
export const string: Type<string> = neverNull(nullableString, "");

export function list<Item>(item: Type<Item>): Type<readonly Item[]> {
  return neverNull(nullableList(item), []);
}

/** A field that only the versions from `first` to `last` have. Others read as `absent`. */
export function between<Value>(
  [first, last]: readonly [number, number],
  type: Type<Value>,
  absent: NoInfer<Value> = type.absent,
): Type<Value> {
  const isIn = (version: number): boolean => version >= first && version <= last;
  return {
    read: (reader) => (isIn(reader.layout.version) ? type.read(reader) : absent),
    write(writer, value) {
      if (isIn(writer.layout.version)) type.write(writer, value);
    },
    absent,
  };
}

/** A field that was added in the version `first`. */
export function since<Value>(
  first: number,
  type: Type<Value>,
  absent: NoInfer<Value> = type.absent,
): Type<Value> {
  return between([first, Infinity], type, absent);
}

/** A field that was removed after the version `last`. */
export function until<Value>(
  last: number,
  type: Type<Value>,
  absent: NoInfer<Value> = type.absent,
): Type<Value> {
  return between([0, last], type, absent);
}

/** A field that handlers never see: it's skipped in a request, and is `value` in a response. */
export function fixed<Value>(
  type: Type<Value>,
  value: NoInfer<Value> = type.absent,
): Type<undefined> {
  return {
    read: (reader) => void type.read(reader),
    write: (writer) => type.write(writer, value),
    absent: undefined,
  };
}

type Fields = Readonly<Record<string, Type<unknown>>>;

type StructOf<Table extends Fields> = {
  readonly [Name in keyof Table as Table[Name] extends Type<undefined> ? never : Name]: ValueOf<
    Table[Name]
  >;
};

/** Fields in the order of the wire. */
export function struct<Table extends Fields>(table: Table): Type<StructOf<Table>> {
  const fields = Object.entries(table);
  const valueOf = (field: (type: Type<unknown>) => unknown): StructOf<Table> => {
    const value: Record<string, unknown> = {};
    for (const [name, type] of fields) value[name] = field(type);
    return value as StructOf<Table>;
  };
  return {
    read(reader) {
      const value = valueOf((type) => type.read(reader));
      reader.skipTags();
      return value;
    },
    write(writer, value: Readonly<Record<string, unknown>>) {
      for (const [name, type] of fields) type.write(writer, value[name]);
      writer.endTags();
    },
    absent: valueOf((type) => type.absent),
  };
}
