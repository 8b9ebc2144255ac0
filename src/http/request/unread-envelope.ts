/**
 * Recognizes an Append that was posted without its content type, as `curl -d` and `fetch` do by
 * default. Such a body is stored as text, so the answer warns about it.
 *
 * This check never changes what is stored, and scans only the bodies that look like an Append.
 */
import { withoutByteOrderMark } from "../../common/text/byte-order-mark.js";
import type { Steps } from "../../common/work-budget.js";
import { scanJson } from "./json-scan.js";

const envelopeWarning =
  "The body was stored as text, and its other fields were ignored. To append its message, send " +
  "the header Content-Type: application/json.";
/** No type, or one that programs send if their user doesn't name one. */
const defaultType =
  /^\s*(?:application\/x-www-form-urlencoded|multipart\/form-data|text\/plain)?\s*(?:;|$)/i;
const openBrace = 0x7b;
const messageNames: readonly string[] = ['"message"', '"messages"'];

/** A quick test, which nearly all raw bodies fail. */
export function mayBeEnvelope(bytes: Buffer, contentType = ""): boolean {
  if (!defaultType.test(contentType)) return false;
  const first = withoutByteOrderMark(bytes).find((byte) => byte > 0x20);
  return first === openBrace && bytes.includes('"message');
}

/** The warning, if the body is a JSON object with the field `message` or `messages`. */
export function* warningFor(bytes: Buffer): Steps<string | undefined> {
  const found = { hasMessage: false };
  const json = yield* scanJson(withoutByteOrderMark(bytes), {
    name(depth, text, start, end) {
      found.hasMessage ||= depth === 1 && messageNames.includes(text.toString("utf8", start, end));
    },
    value: () => undefined,
  });
  return Buffer.isBuffer(json) && found.hasMessage ? envelopeWarning : undefined;
}
