/**
 * Recognizes bytes, dates and errors from any realm. `instanceof` knows only its own, but Jest runs
 * a program in another realm than Node's modules, and so does a browser's frame.
 */

/** True for a `Uint8Array` and its subclasses. */
export function isBytes(value: unknown): value is Uint8Array {
  return ArrayBuffer.isView(value) && (value as Uint8Array)[Symbol.toStringTag] === "Uint8Array";
}

export function isDate(value: unknown): value is Date {
  return Object.prototype.toString.call(value) === "[object Date]";
}

/** Also true for the errors of libraries that only inherit from `Error.prototype`. */
export function isError(value: unknown): value is Error {
  // eslint-disable-next-line no-restricted-syntax -- The first test covers other realms.
  return Error.isError(value) || value instanceof Error;
}

/** The message of an error, or the text of anything else that was thrown. */
export function errorText(thrown: unknown): string {
  return isError(thrown) ? thrown.message : String(thrown);
}
