/**
 * Finds the parts of a value that JSON would lose without an error. `NaN`, `Infinity` and an
 * invalid `Date` become `null`. A promise, an `Error`, a `Map` and an instance without fields
 * become `{}`.
 */
import { isDate, isError } from "../../../common/realms.ts";

export interface Loss {
  /** Such as `a Map`. */
  readonly what: string;
  /** By default, `which JSON can't store`. */
  readonly why?: string;
  readonly remedy: string;
  readonly path: (string | number)[];
}

const bytes = [
  "bytes",
  "Convert them to base64, or append them as a record of their own.",
] as const;

/** What is lost, and the remedy, by the name that `Object.prototype.toString` gives an object. */
const kinds: Readonly<Record<string, readonly [what: string, remedy: string]>> = {
  Error: ["an Error", "Store its message instead."],
  DOMException: ["an Error", "Store its message instead."],
  Map: ["a Map", "Convert it with Object.fromEntries()."],
  Set: ["a Set", "Convert it with Array.from()."],
  ArrayBuffer: bytes,
};
const boxedKinds: ReadonlySet<string> = new Set(["String", "Number", "Boolean"]);

/** Says what is lost, where, and what to do. @param subject Such as `The value`. */
export function lossText(subject: string, loss: Loss): string {
  const { what, path, why = "which JSON can't store", remedy } = loss;
  const where = path.length === 0 ? `is ${what}` : `has ${what} at ${path.join(".")}`;
  return `${subject} ${where}, ${why}. ${remedy}`;
}

/**
 * Returns the first loss. The value must have no cycle.
 *
 * @param key The value's name or index in its parent, which `toJSON` gets.
 */
export function lossIn(value: unknown, key: string | number = ""): Loss | undefined {
  if (typeof value === "number" && !Number.isFinite(value))
    return lossOf(`${value}`, "Check the calculation, or store null.");
  if (typeof value !== "object" || value === null) return undefined;
  const { toJSON } = value as { readonly toJSON?: unknown };
  if (typeof toJSON !== "function") return lossInside(value);
  if (isDate(value))
    return Number.isNaN(value.getTime())
      ? lossOf("an invalid Date", "Check its input.")
      : undefined;
  if (ArrayBuffer.isView(value)) return undefined;
  const shown: unknown = toJSON.call(value, String(key));
  return typeof shown === "object" && shown !== null ? lossInside(shown) : lossIn(shown);
}

function lossInside(value: object): Loss | undefined {
  if (Array.isArray(value)) {
    for (let nth = 0; nth < value.length; nth += 1) {
      const loss = typeof value[nth] === "string" ? undefined : lossIn(value[nth], nth);
      if (loss !== undefined) return at(nth, loss);
    }
    return undefined;
  }
  const lost = value.constructor === Object ? undefined : lossOfInstance(value);
  if (lost !== undefined) return lost;
  const fields = value as Readonly<Record<string, unknown>>;
  let isEmpty = true;
  for (const name in fields) {
    const part = fields[name];
    if (typeof part === "function" && name === "then") return missingAwait();
    // JSON leaves out an inherited field. In such a loop, V8 makes only this form of the test free.
    if (typeof part === "function" || !Object.prototype.hasOwnProperty.call(fields, name)) continue;
    isEmpty = false;
    const loss = typeof part === "string" ? undefined : lossIn(part, name);
    if (loss !== undefined) return at(name, loss);
  }
  // An instance whose prototype is an object literal has the constructor of a plain object.
  return isEmpty && !isPlain(value) ? lossOfInstance(value) : undefined;
}

/**
 * Checks an object that has no `toJSON`, but not its fields. The content of a built-in class isn't
 * in its fields, and neither is that of a class with private ones. Tags also work across realms.
 */
export function lossOfInstance(value: object): Loss | undefined {
  if ("then" in value && typeof value.then === "function") return missingAwait();
  if (ArrayBuffer.isView(value)) return lossOf(...bytes);
  const kind = isError(value) ? "Error" : Object.prototype.toString.call(value).slice(8, -1);
  const known = Object.hasOwn(kinds, kind) ? kinds[kind] : undefined;
  if (known !== undefined) return lossOf(...known);
  if (boxedKinds.has(kind) || hasField(value)) return undefined;
  if (kind === "Object" && isPlain(value)) return undefined;
  return lossOf(instanceText(value), "Convert it to plain data, or give it a toJSON method.");
}

/** A method doesn't count, even if the instance has its own. */
function hasField(value: object): boolean {
  for (const name in value)
    if (Object.hasOwn(value, name) && typeof Reflect.get(value, name) !== "function") return true;
  return false;
}

/** True for an object literal of any realm, and for an object without a prototype. */
export function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null) return true;
  return Object.getPrototypeOf(prototype) === null;
}

/** Such as `an instance of Money`. */
export function instanceText(value: object): string {
  const name = (value.constructor as { readonly name?: unknown } | undefined)?.name;
  const kind = Object.prototype.toString.call(value).slice(8, -1);
  const known = [name, kind].find((one) => typeof one === "string" && !/^(Object)?$/.test(one));
  return `an instance of ${typeof known === "string" ? known : "a class"}`;
}

/** TypeScript 6 doesn't declare these. */
const rawJson = JSON as unknown as {
  rawJSON(text: string): object;
  isRawJSON(value: unknown): value is { readonly rawJSON: string };
};

/** The text of a value from `JSON.rawJSON`; undefined for other objects. */
export function rawTextOf(value: object): string | undefined {
  return "rawJSON" in value && rawJson.isRawJSON(value) ? value.rawJSON : undefined;
}

/** Checks that `JSON.parse` keeps all digits, if the text is that of a number. */
export function lossOfRaw(text: string): Loss | undefined {
  if (!/^[-\d]/.test(text) || digitsOf(text) === digitsOf(String(Number(text)))) return undefined;
  return {
    ...lossOf("a number", `Make it a string, or set the log's option store to "input".`),
    why: "which the schema can't read without losing digits",
  };
}

/** The significant digits of a number. */
function digitsOf(text: string): string {
  const digits = text.replace(/e.*|[-.]/gi, "");
  return /[1-9](\d*[1-9])?/.exec(digits)?.[0] ?? digits.replaceAll("0", "");
}

/** A quick test of JSON text. A number keeps at least 15 digits, unless its exponent is extreme. */
export function mayLoseDigits(text: string): boolean {
  return /[\d.]{16}|\de[+-]?\d{3}/i.test(text);
}

/** Parses JSON so that `JSON.stringify` writes all digits of its numbers again. */
export function parseExactly(text: string): unknown {
  if (!mayLoseDigits(text)) return JSON.parse(text);
  return JSON.parse(text, (_, value: unknown, { source = "" }: { source?: string } = {}) =>
    lossOfRaw(source) === undefined ? value : rawJson.rawJSON(source),
  );
}

function missingAwait(): Loss {
  return lossOf("a promise", "Add the missing await.");
}

function lossOf(what: string, remedy: string): Loss {
  return { what, remedy, path: [] };
}

function at(step: string | number, loss: Loss): Loss {
  loss.path.unshift(step);
  return loss;
}
