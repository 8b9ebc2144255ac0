/**
 * Decides what a log with a schema stores. Each read runs the schema on the stored value, and must
 * get the same output as the append did.
 *
 * The log stores that output, so it has the schema's defaults and lacks the fields that the schema
 * drops. If the schema transforms values, its output may not fit it again. The log then stores the
 * input, with those defaults, and without the fields that the schema ignores.
 */
import { parseJson } from "../../../common/text/parse-json.js";
import { json } from "../options/record-input.js";
import type { JsonValue } from "../options/record-input.js";

type Fields = Record<string, unknown>;
type Path = string[];

export interface Appended {
  /** What the program has passed, and its JSON. */
  readonly data: unknown;
  readonly value: JsonValue;
  /** Runs the schema. @throws if the value doesn't fit. */
  readonly parse: (value: unknown) => unknown;
  /** Is called before the schema runs for the second time. */
  readonly pause: () => void;
}

/**
 * @returns The value to store, or else the path of a field that would differ at each read.
 * @throws what `parse` throws for the input.
 */
export function storedFormOf({ data, value, parse, pause }: Appended): JsonValue | Path {
  const output = parse(parseJson(value.text));
  if (differenceOf(output, data) === undefined) return value;
  const changeIn = ({ text }: JsonValue): Path | undefined =>
    differenceOf(parse(parseJson(text)), output);
  const readsBack = (form: JsonValue | undefined): form is JsonValue =>
    form !== undefined && unlessThrown(() => changeIn(form) === undefined) === true;
  const whole = unlessThrown(() => json(output));
  if (whole?.text === value.text) return value;
  pause();
  // A null would delete the record's key.
  if (whole?.text !== "null" && readsBack(whole) && !mayHideData(output)) return whole;
  const fitted = unlessThrown(() => fittedInput(value, output, parse));
  return readsBack(fitted) ? fitted : (changeIn(value) ?? value);
}

/** An instance may have private fields, which neither its JSON nor a comparison shows. */
function mayHideData(value: unknown): boolean {
  if (!isObject(value) || typeof value["toJSON"] === "function") return false;
  return !isPlain(value) || Object.values(value).some(mayHideData);
}

/** A schema may refuse its own output, and that may have no JSON. */
function unlessThrown<T>(step: () => T): T | undefined {
  try {
    return step();
  } catch {
    return undefined;
  }
}

/** A field that only the schema's input has, or only its output. */
interface LoneField {
  readonly parent: Fields;
  readonly name: string;
  /** Its value, if it's from the output. */
  readonly added?: JsonValue;
  /** True if it's from the input, and no other field of its object can have absorbed it. */
  readonly isDropped?: boolean;
}

/**
 * Runs the schema once more, to see which lone fields it reads. It reads a default and a field that
 * it renames, but neither a field that it computes nor one that it ignores.
 *
 * @returns Undefined if the input is right as it is.
 */
function fittedInput(
  { text }: JsonValue,
  output: unknown,
  parse: Appended["parse"],
): JsonValue | undefined {
  const probe = parseJson(text);
  const probed = [...loneFieldsIn(probe, output)];
  if (probed.length === 0) return undefined;
  const read = new Set<number>();
  for (const [nth, { parent, name, added }] of probed.entries()) {
    const part = added === undefined ? parent[name] : parseJson(added.text);
    const get = (): unknown => (read.add(nth), part);
    // A strict schema mustn't see a field that it computes.
    Object.defineProperty(parent, name, { get, enumerable: added === undefined });
  }
  parse(probe);
  const input = parseJson(text);
  for (const [nth, { parent, name, added, isDropped }] of [
    ...loneFieldsIn(input, output),
  ].entries()) {
    if (added !== undefined && read.has(nth)) parent[name] = added;
    if (added === undefined && (isDropped === true || !read.has(nth)))
      Reflect.deleteProperty(parent, name);
  }
  return json(input);
}

function* loneFieldsIn(input: unknown, output: unknown): Generator<LoneField, void> {
  if (!isPlain(input) || !isPlain(output) || Array.isArray(input) !== Array.isArray(output)) return;
  const [inputs, outputs] = [Object.keys(input), Object.keys(output)];
  if (Array.isArray(input) && inputs.length !== outputs.length) return;
  const isSubset = outputs.every((name) => differenceOf(input[name], output[name]) === undefined);
  for (const name of inputs) {
    if (Object.hasOwn(output, name)) yield* loneFieldsIn(input[name], output[name]);
    else yield { parent: input, name, isDropped: isSubset };
  }
  for (const name of outputs.filter((one) => !Object.hasOwn(input, one))) {
    const added = unlessThrown(() => json(output[name]));
    if (added !== undefined) yield { parent: input, name, added };
  }
}

/** Where two values first differ. A field that is `undefined` counts as missing. */
function differenceOf(one: unknown, other: unknown): Path | undefined {
  if (one === other || Object.is(one, other)) return undefined;
  if (typeof one === "function") return typeof other === "function" ? undefined : [];
  if (!isObject(one) || !isObject(other) || Array.isArray(one) !== Array.isArray(other)) return [];
  const [ones, others] = [fieldsOf(one), fieldsOf(other)];
  for (const name in ones) {
    const path = differenceOf(ones[name], others[name]);
    if (path !== undefined) return [name, ...path];
  }
  for (const name in others) if (others[name] !== undefined && !(name in ones)) return [name];
  return undefined;
}

/** The content of a `Date`, a `Map` or a `URL` isn't in its own fields. */
function fieldsOf(value: Fields): Fields {
  if (isPlain(value)) return value;
  if (Symbol.iterator in value)
    return { ...Array.from(value as Iterable<unknown>) } as object as Fields;
  const { toJSON } = value as { readonly toJSON?: unknown };
  return typeof toJSON === "function" ? { "": toJSON.call(value) as unknown } : value;
}

/** False for an instance of a class, which may keep its input in a private field. */
function isPlain(value: unknown): value is Fields {
  if (!isObject(value)) return false;
  if (value.constructor === Object || Array.isArray(value)) return true;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}
