/**
 * Refuses an Append that was posted without its content type, as `curl -d` and `fetch` do by
 * default. Such a body would be stored as text, and its key and conditions would be ignored.
 *
 * This check scans only the bodies that look like an Append.
 */
import { ProglogError } from "../../common/errors.ts";
import { withoutByteOrderMark } from "../../common/text/byte-order-mark.ts";
import type { Steps } from "../../common/work-budget.ts";
import { fieldNames } from "./append-body.ts";
import { scanJson } from "./json-scan.ts";

/** No type, or one that programs send if their user doesn't name one. */
const defaultType =
  /^\s*(?:application\/x-www-form-urlencoded|multipart\/form-data|text\/plain)?\s*(?:;|$)/i;
const openBrace = 0x7b;

/** A quick test, which nearly all raw bodies fail. */
export function mayBeEnvelope(bytes: Buffer, contentType = ""): boolean {
  if (!defaultType.test(contentType)) return false;
  const first = withoutByteOrderMark(bytes).find((byte) => byte > 0x20);
  return first === openBrace && bytes.includes('"message');
}

/**
 * Refuses a JSON object with the field `message` or `messages`. A sender that puts options into the
 * query probably means a raw body, so its object must also have only the fields of an Append.
 *
 * @throws ProglogError `unsupported-media-type`
 */
export function* refuseEnvelope(bytes: Buffer, query: string): Steps<void> {
  const found = { hasMessage: false, hasOther: false };
  const json = yield* scanJson(withoutByteOrderMark(bytes), {
    name(depth, text, start, end) {
      if (depth !== 1) return;
      const name = text.toString("utf8", start + 1, end - 1);
      found.hasMessage ||= name === "message" || name === "messages";
      found.hasOther ||= !fieldNames.has(name);
    },
    value: () => undefined,
  });
  if (!Buffer.isBuffer(json) || !found.hasMessage || (found.hasOther && query !== "")) return;
  throw new ProglogError(
    "unsupported-media-type",
    "The body looks like a JSON append, but its content type isn't JSON. Send the header " +
      "Content-Type: application/json, or add ?body=raw to store the body as it is.",
  );
}
