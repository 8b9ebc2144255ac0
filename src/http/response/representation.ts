/**
 * Writes a record into an answer, with its message as it was posted.
 *
 * A stored JSON text is copied into the answer, so numbers keep their digits. The text is checked
 * first, because gRPC clients can mark any bytes as JSON, and invalid JSON must not break the
 * answer.
 */
import { isUtf8 } from "node:buffer";

import type { RecordHeader } from "../../common/api/record-details.ts";
import { isStub } from "../../common/api/cleaning/removal.ts";
import type { Steps } from "../../common/work-budget.ts";
import { listedWork, recordWork } from "../../common/record.ts";
import type { LogRecord } from "../../common/record.ts";
import { scanJson, scanJsonAtOnce } from "../request/json-scan.ts";
import type { JsonFault } from "../request/json-scan.ts";

/** The bytes of a value that are converted in one step. Base64 needs a multiple of 3. */
const pieceBytes = 96 * 1024;
const pieceHeaders = 1024;
/** The cost of such a step, in the units of `WorkBudget`. */
const pieceWork = 150;

/** Neighbouring records are mostly from the same second, and `toISOString` is slow. */
let lastSecond = { startMs: NaN, text: "" };

/** RFC 3339 in UTC, with milliseconds. */
export function timestampText(timestampMs: number): string {
  const wholeMs = Math.trunc(timestampMs);
  const startMs = 1000 * Math.floor(wholeMs / 1000);
  if (startMs !== lastSecond.startMs) {
    lastSecond = { startMs, text: new Date(startMs).toISOString().slice(0, -"000Z".length) };
  }
  return `${lastSecond.text}${String(wholeMs - startMs).padStart(3, "0")}Z`;
}

/** True if the record should be converted with `recordJsonInSteps`. */
export function isLarge(record: LogRecord): boolean {
  return recordWork(record) > 32;
}

/** Returns undefined unless the value is text that is marked as JSON. */
export function scanValue({ value, json }: LogRecord): Buffer | JsonFault | undefined {
  return json === true && isUtf8(value) ? scanJsonAtOnce(value) : undefined;
}

/** The record as one line of JSON. */
export function recordJson(record: LogRecord, json = scanValue(record)): string {
  const { value } = record;
  const isText = json !== undefined || isUtf8(value);
  const message = Buffer.isBuffer(json) ? json.toString() : quoted(value, isText);
  const headers = record.headers === undefined ? "{}" : JSON.stringify(record.headers);
  const fields = otherFields(record, headers, record.headerList?.map(listedJson));
  return `${beforeMessage(record)}${message}${fields}${endOf(isText, json)}`;
}

/** Returns the same as `recordJson`, as bytes in several parts. */
export function* recordJsonInSteps(record: LogRecord): Steps<Buffer[]> {
  const { value } = record;
  const isText = isUtf8(value);
  const json = isText && record.json === true ? yield* scanJson(value) : undefined;
  const message = Buffer.isBuffer(json) ? [json] : yield* quotedInSteps(value, isText);
  yield recordWork({ ...record, value: value.subarray(0, 0) });
  const headers = yield* headersInSteps(record.headers ?? {});
  const listed = record.headerList && (yield* listInSteps(record.headerList));
  const after = `${otherFields(record, headers, listed)}${endOf(isText, json)}`;
  return [Buffer.from(beforeMessage(record)), ...message, Buffer.from(after)];
}

/** Like `Buffer.concat`. */
export function* joinInSteps(parts: readonly Buffer[]): Steps<Buffer> {
  const whole = Buffer.allocUnsafe(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    yield part.length / 4096;
    at += part.copy(whole, at);
  }
  return whole;
}

function quoted(value: Buffer, isText: boolean): string {
  return isText ? JSON.stringify(value.toString()) : `"${value.toString("base64")}"`;
}

function* quotedInSteps(value: Buffer, isText: boolean): Steps<Buffer[]> {
  const parts: Buffer[] = [];
  for (let at = 0, end = pieceBytes; at < value.length; at = end, end += pieceBytes) {
    // A piece must not end within a character.
    while (isText && ((value[end] ?? 0) & 0xc0) === 0x80) end += 1;
    yield pieceWork;
    parts.push(Buffer.from(quoted(value.subarray(at, end), isText)).subarray(1, -1));
  }
  return [Buffer.from('"'), ...parts, Buffer.from('"')];
}

function* headersInSteps(headers: Readonly<Record<string, string>>): Steps<string> {
  const names = Object.keys(headers);
  const pair = (name: string): string => `${JSON.stringify(name)}:${JSON.stringify(headers[name])}`;
  const pieces: string[] = [];
  for (let at = 0; at < names.length; at += pieceHeaders) {
    yield pieceWork;
    pieces.push(
      names
        .slice(at, at + pieceHeaders)
        .map(pair)
        .join(","),
    );
  }
  return `{${pieces.join(",")}}`;
}

function* listInSteps(list: readonly RecordHeader[]): Steps<string[]> {
  const listed: string[] = [];
  for (const header of list) {
    yield listedWork(header);
    listed.push(listedJson(header));
  }
  return listed;
}

function listedJson({ name, value }: RecordHeader): string {
  if (value === null || typeof value === "string") return JSON.stringify({ name, value });
  return JSON.stringify({ name, value: base64Of(value), encoding: "base64" });
}

function base64Of(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("base64");
}

function beforeMessage({ offset }: LogRecord): string {
  return `{"offset":${String(offset)},"message":`;
}

/**
 * @param headers The record's headers as JSON.
 * @param listed Each header of its list as JSON.
 */
function otherFields(record: LogRecord, headers: string, listed: string[] | undefined): string {
  let text = `,"timestamp":"${timestampText(record.timestampMs)}"`;
  if (record.key !== undefined) text += `,"key":${JSON.stringify(record.key)}`;
  if (record.keyBytes !== undefined) text += `,"keyBytes":"${base64Of(record.keyBytes)}"`;
  if (record.producedAtMs !== undefined) text += `,"producedAtMs":${String(record.producedAtMs)}`;
  // A stub isn't shown as null, which a reader that doesn't know stubs would take for a tombstone.
  if (isStub(record)) text += ',"isRemoved":true';
  else if (record.isNull === true) text += ',"isNull":true';
  if (listed !== undefined) text += `,"headerList":[${listed.join(",")}]`;
  // Empty headers are left out, so that nodes and gateways give the same answer. A gateway reads
  // over gRPC, which can't tell empty headers from missing ones.
  return headers === "{}" ? text : `${text},"headers":${headers}`;
}

/** The field that says how to decode the message, if it needs one, and the closing brace. */
function endOf(isText: boolean, json: Buffer | JsonFault | undefined): string {
  if (!isText) return ',"encoding":"base64"}';
  // Without this field, the JSON string "42" would look like the text 42.
  if (Buffer.isBuffer(json) && json[0] === 0x22) return ',"json":true}';
  return json !== undefined && "kind" in json && json.kind === "depth" ? ',"unparsed":true}' : "}";
}

/**
 * Maximum total length of a record's key and headers when they are sent as HTTP headers. Clients
 * refuse longer HTTP headers.
 */
const shownHeaderBytesMax = 8 * 1024;

/** The HTTP headers of an answer whose body is a record's bare value. */
export function recordHeaders(record: LogRecord): Record<string, string> {
  const shown: Record<string, string> = {
    "X-Proglog-Offset": String(record.offset),
    "X-Proglog-Timestamp": timestampText(record.timestampMs),
  };
  const key = record.key === undefined ? undefined : encodeURIComponent(record.key);
  let headers: string | undefined;
  if (record.headers !== undefined) {
    // Each header takes at least a character, so further ones would be left out anyway.
    const names = Object.keys(record.headers).slice(0, shownHeaderBytesMax + 1);
    const pairs = names.map((name) => [name, record.headers?.[name] ?? ""].map(encodeURIComponent));
    headers = pairs.map((pair) => pair.join("=")).join("&");
  }
  if (isStub(record)) shown["X-Proglog-Removed"] = "true";
  else if (record.isNull === true) shown["X-Proglog-Null"] = "true";
  if (record.producedAtMs !== undefined)
    shown["X-Proglog-Produced-At-Ms"] = String(record.producedAtMs);
  const long = Object.entries({
    "X-Proglog-Key": key,
    "X-Proglog-Key-Bytes": record.keyBytes && base64Of(record.keyBytes),
    "X-Proglog-Headers": headers,
    "X-Proglog-Header-List": record.headerList && listText(record.headerList),
  }).filter((entry): entry is [string, string] => entry[1] !== undefined);
  const bytes = long.reduce((sum, [, text]) => sum + text.length, 0);
  if (bytes > shownHeaderBytesMax) return { ...shown, "X-Proglog-Headers-Omitted": "true" };
  return { ...shown, ...Object.fromEntries(long) };
}

/** `name=value&…` with each value in base64url. Stops once the text is too long to be sent. */
function listText(list: readonly RecordHeader[]): string {
  let text = "";
  for (const { name, value } of list) {
    if (text.length > shownHeaderBytesMax + 1) break;
    text += `&${encodeURIComponent(name)}`;
    if (value !== null) text += `=${Buffer.from(value).toString("base64url")}`;
  }
  return text.slice(1);
}
