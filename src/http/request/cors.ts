/**
 * Lets web pages from the origins in `--allow-origin` read answers and send requests (CORS).
 *
 * No answer may ever allow credentials. Otherwise, the requests of any allowed page would carry the
 * logins that the browser has saved.
 */
import type { IncomingMessage, OutgoingHttpHeaders } from "node:http";

/** The headers that a page can read, in addition to those that browsers always show. */
const exposedHeaders = [
  ...["Allow", "ETag", "Link", "Location", "Retry-After", "WWW-Authenticate", "X-Proglog-Node"],
  ...["X-Proglog-Term", "X-Proglog-Commit-Offset", "X-Proglog-Offset", "X-Proglog-Timestamp"],
  ...["X-Proglog-Key", "X-Proglog-Headers", "X-Proglog-Headers-Omitted", "X-Proglog-Log"],
  "X-Proglog-Partitions",
  "X-Proglog-Position",
  "X-Proglog-Busy",
  ...["X-Proglog-Key-Bytes", "X-Proglog-Header-List", "X-Proglog-Null", "X-Proglog-Produced-At-Ms"],
  "X-Proglog-Removed",
  "X-Proglog-Keys-May-Be-Missing",
  "X-Proglog-Cluster-Id",
  "X-Proglog-Node-Id",
].join(", ");

/** How long a browser may remember the answer to a preflight, in seconds. */
const preflightSeconds = "7200";

/** Adds headers that let a page read the answer, if the page's origin is allowed. */
export function allowReading(
  headers: OutgoingHttpHeaders,
  request: IncomingMessage,
  allowed: readonly string[],
): void {
  if (allowed.length === 0) return;
  if (allowed.includes("*")) {
    headers["Access-Control-Allow-Origin"] = "*";
  } else {
    const vary = headers["Vary"];
    headers["Vary"] = vary === undefined ? "Origin" : `${String(vary)}, Origin`;
    const { origin } = request.headers;
    if (origin === undefined || !allowed.includes(origin)) return;
    headers["Access-Control-Allow-Origin"] = origin;
  }
  headers["Access-Control-Expose-Headers"] = exposedHeaders;
}

/**
 * Returns the headers of the answer to a preflight, in which a browser asks whether a page may send
 * a request. Returns undefined if the request isn't a preflight, or if the page's origin isn't
 * allowed. The origin of a write is checked again when the write itself arrives.
 */
export function preflightHeaders(
  { headers, method }: IncomingMessage,
  allowed: readonly string[],
): OutgoingHttpHeaders | undefined {
  const { origin = "" } = headers;
  if (method !== "OPTIONS" || headers["access-control-request-method"] === undefined) return;
  if (!allowed.includes("*") && !allowed.includes(origin)) return;
  return {
    "Access-Control-Allow-Methods": "GET, HEAD, POST, PUT, PATCH, DELETE",
    "Access-Control-Allow-Headers": headers["access-control-request-headers"] ?? "",
    "Access-Control-Max-Age": preflightSeconds,
  };
}
