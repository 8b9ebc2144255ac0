/**
 * Parses a body as a JSON object. If the JSON is malformed, the error says where.
 *
 * This code must never parse JSON that nests too deep, or repair bytes that aren't UTF-8.
 */
import { isUtf8 } from "node:buffer";

import { withoutByteOrderMark } from "../../common/byte-order-mark.js";
import { ProglogError } from "../../common/errors.js";
import type { IntegerRange } from "../openapi/description.js";
import { jsonDepthMax, tooDeepPosition } from "./json-depth.js";
import { jsonFaultPosition, placeOf } from "./json-fault.js";

/** A JSON object and the text that it was parsed from. */
export interface JsonObject {
  readonly text: string;
  /** A client can use any name, even `__proto__`. So read only own properties. */
  readonly fields: Readonly<Record<string, unknown>>;
}

/** @throws ProglogError `invalid-request`, with `line` and `column` if the JSON is malformed. */
export function parseJsonObject(body: Buffer): JsonObject {
  if (!isUtf8(body)) throw invalid("The body isn't UTF-8.");
  const bytes = withoutByteOrderMark(body);
  const deep = tooDeepPosition(bytes);
  if (deep >= 0) {
    const what = `The JSON nests deeper than ${String(jsonDepthMax)} levels`;
    throw invalidAt(what, bytes.toString("utf8", 0, deep), deep);
  }
  const text = bytes.toString("utf8");
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    const position = jsonFaultPosition(text);
    const what = position < text.length ? "The body isn't JSON" : "The JSON ends too early";
    throw invalidAt(what, text, position);
  }
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw invalid("The body must be a JSON object.");
  }
  return { text, fields: value as Record<string, unknown> };
}

/** @throws ProglogError `invalid-request` that names the first unknown field. */
export function refuseUnknownFields(
  fields: Readonly<Record<string, unknown>>,
  known: ReadonlySet<string>,
): void {
  for (const name of Object.keys(fields)) {
    if (!known.has(name)) {
      const shown = JSON.stringify(name.slice(0, 100));
      throw invalid(`Unknown field ${shown}; the fields are ${[...known].join(", ")}.`, name);
    }
  }
}

/** Half of a surrogate pair, which UTF-8 has no bytes for. */
export const loneSurrogate = /\p{Surrogate}/u;

/** True for a string that UTF-8 can represent. */
export function isText(value: unknown): value is string {
  return typeof value === "string" && !loneSurrogate.test(value);
}

/** @throws ProglogError `invalid-request` if the field isn't an integer within the range. */
export function integerField(
  name: string,
  value: unknown,
  range: IntegerRange,
): number | undefined {
  if (value === undefined) return undefined;
  if (
    !Number.isSafeInteger(value) ||
    Number(value) < range.minimum ||
    Number(value) > range.maximum
  ) {
    const bounds = `${String(range.minimum)} to ${String(range.maximum)}`;
    throw invalid(`The field ${name} must be an integer from ${bounds}.`, name);
  }
  return Number(value);
}

/** @throws ProglogError `invalid-request` if the field isn't true or false. */
export function booleanField(name: string, value: unknown): boolean | undefined {
  if (value === undefined || typeof value === "boolean") return value;
  throw invalid(`The field ${name} must be true or false.`, name);
}

/** An `invalid-request` error; `field` names the wrong field. */
export function invalid(detail: string, field?: string): ProglogError {
  const fields = field === undefined ? {} : { field: field.slice(0, 100) };
  return new ProglogError("invalid-request", detail, { fields });
}

function invalidAt(what: string, text: string, position: number): ProglogError {
  const { line, column } = placeOf(text, Math.min(position, text.length));
  const place = `line ${String(line)}, column ${String(column)}`;
  return new ProglogError("invalid-request", `${what}: ${place}.`, { fields: { line, column } });
}
