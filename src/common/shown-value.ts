/**
 * Formats a wrong value for an error message, whatever its type. `JSON.stringify` alone returns
 * `undefined` for some values, and throws for others.
 */
import { isPemBody, isPemText } from "./secret-text.js";

const lengthMax = 200;

/** Returns the value as text, cut after 200 characters. Never shows a key, and never throws. */
export function shownValue(value: unknown): string {
  switch (typeof value) {
    case "function":
      return "a function";
    case "undefined":
    case "number":
    case "bigint":
    case "symbol":
      return String(value);
    default:
      try {
        const text = JSON.stringify(value).slice(0, lengthMax);
        return isPemText(text) || isPemBody(text) ? "the text of a key or a certificate" : text;
      } catch {
        return "an object that isn't JSON";
      }
  }
}
