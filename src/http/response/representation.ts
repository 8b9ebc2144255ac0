/**
 * Writes a record into an answer, with its message as it was posted.
 *
 * A stored JSON text is copied into the answer, so numbers keep their digits. The text is checked
 * first, because gRPC clients can mark any bytes as JSON, and invalid JSON must not break the
 * answer.
 */
import { isUtf8 } from "node:buffer";

import type { LogRecord } from "../../common/record.js";
import { tooDeepPosition } from "../request/json-depth.js";
import { compactJson } from "../request/json-span.js";

/** RFC 3339 in UTC, with milliseconds. */
export function timestampText(timestampMs: number): string {
  return new Date(timestampMs).toISOString();
}

/** How much work it is to convert records to JSON, in the units of `Turns`. */
export function jsonWork(count: number, bytes: number): number {
  return count + bytes / 1024;
}

/** The record as one line of JSON. */
export function recordJson(record: LogRecord): string {
  const message = messageOf(record);
  let text = `{"offset":${String(record.offset)},"message":${message.text}`;
  text += `,"timestamp":"${timestampText(record.timestampMs)}"`;
  if (record.key !== undefined) text += `,"key":${JSON.stringify(record.key)}`;
  // Empty headers are left out, so that nodes and gateways give the same answer. A gateway reads
  // over gRPC, which can't tell empty headers from missing ones.
  const headers = JSON.stringify(record.headers ?? {});
  if (headers !== "{}") text += `,"headers":${headers}`;
  return `${text}${message.mark}}`;
}

/** The message as JSON, and the field that says how to decode it, if it needs one. */
function messageOf(record: LogRecord): { readonly text: string; readonly mark: string } {
  const { value } = record;
  if (!isUtf8(value))
    return { text: `"${value.toString("base64")}"`, mark: ',"encoding":"base64"' };
  const text = value.toString("utf8");
  if (record.json === true) {
    if (tooDeepPosition(value) >= 0)
      return { text: JSON.stringify(text), mark: ',"unparsed":true' };
    if (isJson(text)) return { text: compactJson(text), mark: "" };
  }
  return { text: JSON.stringify(text), mark: "" };
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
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
  const headers =
    record.headers === undefined
      ? undefined
      : Object.entries(record.headers)
          .map((header) => header.map(encodeURIComponent).join("="))
          .join("&");
  if ((key?.length ?? 0) + (headers?.length ?? 0) > shownHeaderBytesMax) {
    shown["X-Proglog-Headers-Omitted"] = "true";
    return shown;
  }
  if (key !== undefined) shown["X-Proglog-Key"] = key;
  if (headers !== undefined) shown["X-Proglog-Headers"] = headers;
  return shown;
}
