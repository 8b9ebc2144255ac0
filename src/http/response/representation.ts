/**
 * Writes a record into an answer, with its message as it was posted.
 *
 * A stored JSON text is copied into the answer, so numbers keep their digits. The text is checked
 * first, because gRPC clients can mark any bytes as JSON, and invalid JSON must not break the
 * answer.
 */
import { isUtf8 } from "node:buffer";

import { finish } from "../../common/read-budget.js";
import type { Steps } from "../../common/read-budget.js";
import { recordWork } from "../../common/record.js";
import type { LogRecord } from "../../common/record.js";
import { scanJson } from "../request/json-scan.js";
import type { JsonFault } from "../request/json-scan.js";

/** The bytes of a value that are converted in one step. Base64 needs a multiple of 3. */
const pieceBytes = 96 * 1024;
const pieceHeaders = 1024;
/** The cost of such a step, in the units of `Turns`. */
const pieceWork = 150;

/** RFC 3339 in UTC, with milliseconds. */
export function timestampText(timestampMs: number): string {
  return new Date(timestampMs).toISOString();
}

/** True if the record should be converted with `recordJsonInSteps`. */
export function isLarge(record: LogRecord): boolean {
  return recordWork(record) > 32;
}

/** The record as one line of JSON. */
export function recordJson(record: LogRecord): string {
  const { value } = record;
  const isText = isUtf8(value);
  const json = isText && record.json === true ? finish(scanJson(value)) : undefined;
  const message = Buffer.isBuffer(json) ? json.toString() : quoted(value, isText);
  const headers = record.headers === undefined ? "{}" : JSON.stringify(record.headers);
  return `${beforeMessage(record)}${message}${otherFields(record, headers)}${endOf(isText, json)}`;
}

/** Returns the same as `recordJson`, as bytes in several parts. */
export function* recordJsonInSteps(record: LogRecord): Steps<Buffer[]> {
  const { value } = record;
  const isText = isUtf8(value);
  const json = isText && record.json === true ? yield* scanJson(value) : undefined;
  const message = Buffer.isBuffer(json) ? [json] : yield* quotedInSteps(value, isText);
  yield recordWork({ ...record, value: value.subarray(0, 0) });
  const headers = yield* headersInSteps(record.headers ?? {});
  const after = `${otherFields(record, headers)}${endOf(isText, json)}`;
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

function beforeMessage({ offset }: LogRecord): string {
  return `{"offset":${String(offset)},"message":`;
}

/** @param headers The record's headers as JSON. */
function otherFields(record: LogRecord, headers: string): string {
  let text = `,"timestamp":"${timestampText(record.timestampMs)}"`;
  if (record.key !== undefined) text += `,"key":${JSON.stringify(record.key)}`;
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
  if ((key?.length ?? 0) + (headers?.length ?? 0) > shownHeaderBytesMax) {
    shown["X-Proglog-Headers-Omitted"] = "true";
    return shown;
  }
  if (key !== undefined) shown["X-Proglog-Key"] = key;
  if (headers !== undefined) shown["X-Proglog-Headers"] = headers;
  return shown;
}
