/**
 * Reads the values of `proglog produce --value-json`, from arguments or from JSON Lines.
 *
 * A value is stored as it was written, or refused with the likely cause. Bytes that aren't UTF-8
 * are never replaced.
 */
import { isUtf8 } from "node:buffer";

import { withoutByteOrderMark } from "../../common/byte-order-mark.js";
import { ProglogError } from "../../common/errors.js";

/** True if the text is one JSON value. */
export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** True for a JSON object or array. Numbers and words are often meant as text. */
export function looksLikeJson(value: string | Buffer): boolean {
  const text = value.toString();
  return /^\s*[[{]/.test(text) && isJson(text);
}

/**
 * Returns the JSON text of a line, or undefined for a blank line.
 *
 * @throws ProglogError `invalid-request`
 */
export function jsonOfLine(line: Buffer): string | undefined {
  if (!isUtf8(line) || line.includes(0)) {
    throw new ProglogError("invalid-request", "The line isn't UTF-8. Save the file as UTF-8.");
  }
  // Files that were joined have a mark at the start of each part.
  const text = withoutByteOrderMark(line).toString();
  if (text.trim() === "") return undefined;
  if (isJson(text)) return text;
  const remedy = /\r./.test(text)
    ? "Save the file with LF or CRLF line ends, not CR."
    : "Each line must have one whole value, without comments, NaN or a last comma.";
  throw new ProglogError("invalid-request", `The value isn't JSON. ${remedy}`);
}
