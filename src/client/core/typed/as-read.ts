/**
 * Copies a value as a reader would get it from JSON, which is what a schema must check. For plain
 * data, that is several times quicker than writing and parsing it.
 */
import { isDate } from "../../../common/realms.ts";
import { lossIn, lossOfInstance, lossOfRaw, rawTextOf } from "../options/json-losses.ts";
import type { Loss } from "../options/json-losses.ts";

type Fields = Record<string, unknown>;

/**
 * @param losses Gets the parts that JSON would lose. The copy has those as they are, because the
 *   schema may drop them.
 * @param key The value's name or index in its parent, which `toJSON` gets.
 * @returns Undefined if JSON leaves the value out.
 * @throws RangeError for a cycle; the errors of the value's getters and `toJSON` methods.
 */
export function asRead(value: unknown, losses: Loss[], key: string | number = ""): unknown {
  if (typeof value === "string" || typeof value === "boolean" || value === null) return value;
  // JSON has no -0.
  if (typeof value === "number" && Number.isFinite(value)) return value + 0;
  const toJSON = (value as Fields | undefined)?.["toJSON"];
  if (typeof toJSON !== "function") return contentOf(value, losses);
  const shown: unknown = toJSON.call(value, String(key));
  if (shown === null && isDate(value)) return noted(value, lossIn(value), losses);
  return typeof shown === "object" && shown !== null
    ? contentOf(shown, losses)
    : asRead(shown, losses);
}

function contentOf(value: unknown, losses: Loss[]): unknown {
  if (typeof value === "number") return noted(value, lossIn(value), losses);
  if (typeof value === "bigint")
    return noted(value, { what: "a bigint", remedy: "Convert it to a string.", path: [] }, losses);
  if (typeof value !== "object" || value === null) return undefined;
  if (Array.isArray(value)) return itemsOf(value, losses);
  if (Object.getPrototypeOf(value) === Object.prototype && !("then" in value))
    return fieldsOf(value as Fields, losses);
  const raw = rawTextOf(value);
  const loss = raw === undefined ? lossOfInstance(value) : lossOfRaw(raw);
  if (loss !== undefined) return noted(value, loss, losses);
  if (raw !== undefined) return JSON.parse(raw);
  const isBoxed = value instanceof String || value instanceof Number || value instanceof Boolean;
  return isBoxed ? asRead(value.valueOf(), losses) : fieldsOf(value as Fields, losses);
}

function itemsOf(value: readonly unknown[], losses: Loss[]): unknown[] {
  const items: unknown[] = [];
  for (let nth = 0; nth < value.length; nth += 1)
    items.push(partOf(value[nth], losses, nth) ?? null);
  return items;
}

function fieldsOf(value: Fields, losses: Loss[]): Fields {
  let fields: Fields = {};
  for (const name of Object.keys(value)) {
    const part = partOf(value[name], losses, name);
    if (part === undefined) continue;
    // An assignment would set the prototype.
    if (name === "__proto__") fields = { ...fields, [name]: part };
    else fields[name] = part;
  }
  return fields;
}

/** Copies a field or an item, and adds its key to the paths of its losses. */
function partOf(value: unknown, losses: Loss[], key: string | number): unknown {
  if (typeof value === "string") return value;
  const earlierCount = losses.length;
  const part = asRead(value, losses, key);
  for (let nth = earlierCount; nth < losses.length; nth += 1) losses[nth]?.path.unshift(key);
  return part;
}

function noted(value: unknown, loss: Loss | undefined, losses: Loss[]): unknown {
  if (loss !== undefined) losses.push(loss);
  return value;
}
