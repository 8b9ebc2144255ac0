/**
 * The grammar of the fast path: a small append that has arrived whole, and alone (ADR-0034).
 *
 *     request = "POST " path ["?" query] " HTTP/1.1" CRLF 1*(name ": " value CRLF) CRLF body
 *     path    = "/Data" / "/data" / "/logs/" log "/data"
 *
 * A name is one of `headerNames`, in any case, at most once. A value is printable ASCII, without
 * space at its ends. Host and Content-Length must be there, and the bytes end with the body.
 *
 * This code never refuses a request, and never repairs one. Whatever it doesn't recognize is left
 * to node:http. Invariant: node:http would read the same request from the bytes that it accepts.
 */
import type { Socket } from "node:net";

import type { WholeRequest } from "../exchange.js";

/** Both are far below the server's limits, so that a request is little work. */
const headBytesMax = 4 * 1024;
const bodyBytesMax = 16 * 1024;

const headEnd = Buffer.from("\r\n\r\n");
const requestLine =
  /^POST (\/(?:[Dd]ata|logs\/[\w.-]+\/data)(?:\?[\w.~%&=+[\]-]*)?) HTTP\/1\.1\r\n/;
const headerLine = /([A-Za-z-]+): ([!-~](?:[ -~]*[!-~])?)\r\n/y;
const decimal = /^(?:0|[1-9]\d{0,4})$/;

/**
 * Never add a header that changes where a message ends or what happens to the connection, such as
 * Transfer-Encoding, Expect or Upgrade.
 */
const headerNames: ReadonlyMap<string, string> = new Map(
  [
    ...["host", "connection", "content-length", "content-type", "authorization"],
    ...["idempotency-key", "traceparent", "tracestate", "baggage", "user-agent", "accept"],
    ...["accept-encoding", "accept-language", "sec-fetch-mode", "x-request-id", "x-real-ip"],
    ...["x-forwarded-for", "x-forwarded-host", "x-forwarded-port", "x-forwarded-proto"],
  ].map((name) => [name, name]),
);

/** Reads the bytes as exactly one request; undefined if they aren't in the grammar. */
export function plainRequestOf(bytes: Buffer, socket: Socket): WholeRequest | undefined {
  if (bytes.length > headBytesMax + bodyBytesMax) return undefined;
  const endAt = bytes.indexOf(headEnd);
  if (endAt < 0 || endAt > headBytesMax) return undefined;
  // With the line break of the last header.
  const head = bytes.toString("latin1", 0, endAt + 2);
  const line = requestLine.exec(head);
  const headers = line === null ? undefined : headersOf(head, line[0].length);
  if (headers === undefined) return undefined;
  const { host, connection = "keep-alive", "content-length": length = "" } = headers;
  if (host === undefined || connection.toLowerCase() !== "keep-alive") return undefined;
  const body = bytes.subarray(endAt + headEnd.length);
  if (!decimal.test(length) || Number(length) !== body.length) return undefined;
  if (body.length > bodyBytesMax) return undefined;
  const url = line?.[1];
  return { method: "POST", url, httpVersion: "1.1", headers, socket, complete: true, body };
}

function headersOf(head: string, start: number): Record<string, string> | undefined {
  const headers: Record<string, string> = {};
  for (headerLine.lastIndex = start; headerLine.lastIndex < head.length;) {
    const line = headerLine.exec(head);
    // The name from the map is faster as a key than a new string.
    const name = headerNames.get(line?.[1]?.toLowerCase() ?? "");
    if (name === undefined || headers[name] !== undefined) return undefined;
    headers[name] = line?.[2] ?? "";
  }
  return headers;
}
