/**
 * Recognizes requests that come through a proxy.
 *
 * Any client can forge the headers that show this, so they must never grant a permission.
 */
import type { IncomingHttpHeaders } from "node:http";

const proxyHeaders = ["forwarded", "x-forwarded-for", "via"];

/** True if the request has a header that proxies add. */
export function isFromProxy(headers: IncomingHttpHeaders): boolean {
  return proxyHeaders.some((name) => name in headers);
}
