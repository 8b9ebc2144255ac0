/**
 * Finds the parts of a value that JSON would lose without an error. `NaN`, `Infinity` and an
 * invalid `Date` become `null`. A promise, an `Error`, a `Map` and the like become `{}`.
 */
import { isDate, isError } from "../../../common/realms.ts";

export interface Loss {
  /** Such as `a Map`. */
  readonly what: string;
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
const keptKinds: ReadonlySet<string> = new Set(["Object", "String", "Number", "Boolean"]);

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
  for (const name in fields) {
    const part = fields[name];
    if (typeof part === "string") continue;
    if (typeof part === "function" && name === "then") return missingAwait();
    // JSON leaves out an inherited field, so that may have a cycle.
    if (typeof part === "object" && !Object.hasOwn(fields, name)) continue;
    const loss = lossIn(part, name);
    if (loss !== undefined && Object.hasOwn(fields, name)) return at(name, loss);
  }
  return undefined;
}

/** The content of a built-in class isn't in its fields. Tags also work across realms. */
function lossOfInstance(value: object): Loss | undefined {
  if ("then" in value && typeof value.then === "function") return missingAwait();
  if (ArrayBuffer.isView(value)) return lossOf(...bytes);
  const kind = isError(value) ? "Error" : Object.prototype.toString.call(value).slice(8, -1);
  if (keptKinds.has(kind)) return undefined;
  const known = kinds[kind];
  if (known !== undefined) return lossOf(...known);
  const isEmpty = Object.keys(value).length === 0;
  return isEmpty ? lossOf(`an instance of ${kind}`, "Convert it to plain data.") : undefined;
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
