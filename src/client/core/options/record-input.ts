/**
 * The records that a program passes to either client.
 *
 * Callers may have no types, so each record is checked before anything is sent.
 */
import { shareClass } from "../../../common/shared-class.js";
import { parseJson } from "../../../common/text/parse-json.js";
import { messageIn } from "../error-context.js";
import type { Context } from "../error-context.js";
import { invalid } from "../errors.js";
import { dropReadDelay } from "../queues/delay.js";
import { lossIn, nullLike } from "./json-losses.js";

/** A value that is stored as JSON, and that the REST API returns as JSON. Made by `json(value)`. */
export class JsonValue {
  /** The JSON text. */
  readonly text: string;

  static {
    shareClass(this, "JsonValue");
  }

  constructor(text: string) {
    this.text = text;
  }

  /**
   * Lets you nest this in other JSON, such as a typed log's value, as if it were the plain value.
   */
  toJSON?(): unknown {
    return parseJson(this.text);
  }
}

/** A value that may have lost data as JSON. It's only searched if `warnOfLoss` samples it. */
class SuspectValue extends JsonValue {
  readonly #source: unknown;

  constructor(text: string, source: unknown) {
    super(text);
    this.#source = source;
  }

  static lossOf(value: SuspectValue): string | undefined {
    return lossIn(value.#source);
  }
}

/** A search costs about as much as writing the JSON, so after these, a log checks only a sample. */
const searched = { first: 1000, thenOneIn: 101 };
/** The number of suspect values that each log has had. */
const suspectCounts = new WeakMap<object, number>();

/** Warns once for each log if `json()` has lost a part of a value. */
export function warnOfLoss(
  log: { readonly context: Context; warn(message: string, topic: string): void },
  value: unknown,
): void {
  if (!(value instanceof SuspectValue)) return;
  const count = (suspectCounts.get(log) ?? 0) + 1;
  suspectCounts.set(log, count);
  if (count > searched.first && count % searched.thenOneIn !== 0) return;
  const loss = SuspectValue.lossOf(value);
  if (loss !== undefined) log.warn(messageIn(`A value contains ${loss}.`, log.context), "loss");
}

/**
 * Wraps a value so that it is stored as JSON.
 *
 * @throws ProglogError `invalid-request` if JSON can't represent the value, such as a function or
 *   `NaN`.
 * @example
 * ```js
 * await client.produce(json({ order: 7 }));
 * ```
 */
export function json(value: unknown): JsonValue {
  let text: unknown;
  try {
    text = JSON.stringify(value);
  } catch (error) {
    throw invalid("The value can't be written as JSON.", error);
  }
  if (typeof text !== "string") throw invalid("The value can't be written as JSON.");
  const what = text === "null" ? nullLike(value) : undefined;
  if (what !== undefined)
    throw invalid(`The value is ${what}. JSON would store it as null, which deletes a key.`);
  const mayLack = text.includes("null") || text.includes("{}");
  return mayLack ? new SuspectValue(text, value) : new JsonValue(text);
}

/** The value of a record: bytes, a string (stored as UTF-8), or `json(value)`. */
export type RecordValue = Uint8Array | string | JsonValue;

/** A record to append. */
export interface RecordInput {
  readonly value: RecordValue;
  /** Stored with the record. Several records may have the same key. */
  readonly key?: string | undefined;
  /** String headers to store with the record. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

/** Returns a record unchanged, or wraps a bare value in a record. */
export function inputOf(given: RecordInput | RecordValue): RecordInput {
  const isInput = typeof given === "object" && (given as unknown) !== null && "value" in given;
  return isInput ? given : { value: given as RecordValue };
}

/**
 * Checks a record at run time, for callers without types.
 *
 * @returns A copy of the record's headers as a plain object. The original can be a `Headers`, a
 *   `Map` or the like.
 * @throws ProglogError `invalid-request`
 */
export function checkRecord(record: RecordInput): RecordInput["headers"] {
  const { value, key, headers } = record;
  const isValue = isText(value) || value instanceof Uint8Array || value instanceof JsonValue;
  if (!isValue) throw invalid("A value must be bytes, a string, or json(value).");
  if (key !== undefined) checkName(key);
  if (headers === undefined) return undefined;
  const given: unknown = headers;
  if (typeof given !== "object" || given === null) throw invalid(namesAreText);
  // A read record that is appended as a whole is a copy, and keeps its delay.
  const plain = "timestampMs" in record ? plainOf(given) : dropReadDelay(given, plainOf(given));
  for (const text of Object.entries(plain).flat()) checkName(text);
  return plain as Readonly<Record<string, string>>;
}

/** Copies an object, or a collection of names and values. */
function plainOf(given: object): Readonly<Record<string, unknown>> {
  if (!(Symbol.iterator in given) || Array.isArray(given)) return { ...given };
  try {
    return Object.fromEntries(given as Iterable<readonly [string, unknown]>);
  } catch (error) {
    throw invalid("Headers must be an object with string values.", error);
  }
}

const namesAreText = "Keys and headers must be strings.";

/**
 * Refuses unpaired surrogates. UTF-8 can't represent them, so different keys could become equal.
 */
function checkName(name: unknown): void {
  if (!isText(name)) throw invalid(namesAreText);
  if (/\p{Surrogate}/u.test(name)) {
    throw invalid("Keys and headers can't contain unpaired surrogates.");
  }
}

function isText(value: unknown): value is string {
  return typeof value === "string";
}
