/**
 * Formats a wrong value for an error message, whatever its type. `JSON.stringify` alone returns
 * `undefined` for some values, and throws for others.
 */
import { isPemBody, isPemText, withoutUrlSecrets } from "./text/secret-text.ts";

const lengthMax = 200;

/**
 * Returns the value as text, cut after 200 characters. Never shows a key or the password of a URL,
 * and never throws.
 */
export function formatValue(value: unknown): string {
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
        const text = JSON.stringify(value, hideUrlSecrets).slice(0, lengthMax);
        const isKey = text.includes("-----BEGIN") || isPemText(text) || isPemBody(text);
        return isKey ? "the text of a key or a certificate" : text;
      } catch {
        return "an object that isn't JSON";
      }
  }
}

function hideUrlSecrets(_key: string, value: unknown): unknown {
  const mayBeUrl = typeof value === "string" && /^[^:]*:.*[@?]/s.test(value);
  return mayBeUrl ? withoutUrlSecrets(value) : value;
}
