/**
 * Splits a body in another program's format into the values of records, as `?body=` says.
 *
 * Invariants: a value is marked as JSON only if it's valid JSON. No number is ever parsed, so each
 * keeps its digits.
 */
import { isUtf8 } from "node:buffer";

import { ProglogError } from "../../common/errors.ts";
import type { RecordContent } from "../../common/record.ts";
import { withoutByteOrderMark } from "../../common/text/byte-order-mark.ts";
import { compressionOf, isUtf16 } from "../../common/text/decode.ts";
import { firstNonBlank, LineSplitter } from "../../common/text/lines.ts";
import type { Steps } from "../../common/work-budget.ts";
import { contentOf, isJsonType } from "./append-body.ts";
import { tooLarge } from "./body.ts";
import { invalid, scanJsonBody } from "./json-body.ts";
import { isShortJson, scanJson } from "./json-scan.ts";

export const bodyModes = ["raw", "lines", "array"] as const;
export type BodyMode = (typeof bodyModes)[number];

export interface BodyFormat {
  readonly mode: BodyMode;
  readonly contentType: string | undefined;
  readonly recordBytesMax: number;
}

/** Ten times the limit of `messages`, because Fluent Bit can't make its chunks of 2 MB smaller. */
const splitCountMax = 100_000;
/** The work between two yields, in the units of `WorkBudget`. */
const stepWork = 100;
const [carriageReturn, openBracket, openBrace] = [0x0d, 0x5b, 0x7b];
const tableType = /^text\/(?:csv|tab-separated-values)\b/i;

/** @throws ProglogError `invalid-request`, `record-too-large`, `unsupported-media-type`. */
export function* splitBody(bytes: Buffer, format: BodyFormat): Steps<RecordContent[]> {
  const { mode, contentType = "" } = format;
  if (mode === "raw") {
    const mayBeJson = isJsonType(contentType) && isUtf8(bytes);
    return [{ value: bytes, json: mayBeJson && Buffer.isBuffer(yield* scanJson(bytes)) }];
  }
  // Splitting these formats at line feeds would store garbage, and report success.
  if (/^[^;]*(?:msg|message)pack/i.test(contentType)) {
    const detail = "MessagePack can't be split into records. Set the sender's format to JSON.";
    throw new ProglogError("unsupported-media-type", detail);
  }
  if (/^\s*multipart\//i.test(contentType)) {
    const detail =
      "A form can't be split into records. With curl, use --data-binary @FILE, not -F.";
    throw new ProglogError("unsupported-media-type", detail);
  }
  const compression = compressionOf(bytes);
  if (compression !== undefined) {
    const remedy = "Send it uncompressed, or as gzip with Content-Encoding: gzip.";
    throw invalid(`The body is compressed with ${compression}. ${remedy}`);
  }
  if (isUtf16(bytes)) throw invalid("The body is UTF-16. Save or send it as UTF-8.");
  return yield* mode === "lines" ? lineContents(bytes, format) : splitArray(bytes);
}

function* lineContents(bytes: Buffer, format: BodyFormat): Steps<RecordContent[]> {
  const { contentType = "", recordBytesMax } = format;
  // A shipper's single event has no line feed either, and may contain a CR. After a refusal, the
  // shipper would drop it or repeat it forever.
  const mayBeOneLine = bytes.at(-1) !== carriageReturn && !tableType.test(contentType);
  const lines = new LineSplitter();
  const contents: RecordContent[] = [];
  const isAllText = isUtf8(bytes);
  let work = 0;
  for (const line of lines.split(bytes, { isLast: true, mayBeOneLine })) {
    work += (16 + line.length) / 256;
    if (work >= stepWork) {
      yield work;
      work = 0;
    }
    // Any line can start with a byte-order mark, if several files were concatenated.
    const value = withoutByteOrderMark(line);
    const first = firstNonBlank(value);
    if (first === undefined) continue;
    if (value.length > recordBytesMax) throw tooLarge(`Line ${lines.number}`, recordBytesMax);
    const mayBeJson =
      (first === openBrace || first === openBracket) && (isAllText || isUtf8(value));
    const json = mayBeJson && (isShortJson(value) ?? Buffer.isBuffer(yield* scanJson(value)));
    if (mayBeJson && !json && contents.length === 0) yield* refuseMangledJson(bytes, value);
    add(contents, { value, json });
  }
  return contents;
}

/**
 * Refuses a body that consists of JSON values, but doesn't have one on each line. Any other line
 * that isn't JSON is stored as text, so that one bad event doesn't cost a shipper its whole batch.
 */
function* refuseMangledJson(bytes: Buffer, firstLine: Buffer): Steps<void> {
  const isOneLine = !bytes.includes("\n");
  const fault = yield* scanJson(firstLine);
  if (Buffer.isBuffer(fault) || fault.kind !== (isOneLine ? "syntax" : "end")) return;
  yield bytes.length / 512;
  const text = withoutByteOrderMark(bytes).toString("latin1");
  const list = `[${text.replaceAll(/([\]}])(?=\s*[[{])/g, "$1,")}]`;
  if (!Buffer.isBuffer(yield* scanJson(Buffer.from(list, "latin1")))) return;
  throw invalid(
    isOneLine
      ? "The body has several JSON values, but no line feeds. With curl, use --data-binary, not -d."
      : "The body is JSON that spans several lines. Use body=array, or put each value on one line.",
  );
}

/** Elements are stored like those of `messages`. */
function* splitArray(bytes: Buffer): Steps<RecordContent[]> {
  const first = firstNonBlank(withoutByteOrderMark(bytes));
  if (first === undefined) return [];
  if (first !== openBracket) return [contentOf(yield* scanJsonBody(bytes))];
  const contents: RecordContent[] = [];
  yield* scanJsonBody(bytes, {
    name: () => undefined,
    value(depth, json, start, end) {
      if (depth === 1) add(contents, contentOf(json.subarray(start, end)));
    },
  });
  return contents;
}

function add(contents: RecordContent[], content: RecordContent): void {
  if (contents.push(content) <= splitCountMax) return;
  throw invalid(`The body has more than ${splitCountMax} records. Send smaller batches.`);
}
