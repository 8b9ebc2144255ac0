/**
 * Refuses requests that a web page from another origin makes through its visitor's browser, unless
 * `--allow-origin` names that origin. `*` isn't enough, because it only lets pages read (cors.ts).
 *
 * Browsers send the page's Origin with each POST and DELETE. With a GET, for example for an image,
 * they send Sec-Fetch-Site instead, but only to https and loopback addresses. Programs send neither
 * header, or an Origin that no browser could send, and aren't refused.
 */
import { ProglogError } from "../../common/errors.ts";
import type { Exchange } from "../exchange.ts";

/**
 * A sender of CloudEvents webhooks puts its DNS name into Origin. A browser's Origin has a scheme,
 * or is `null`.
 */
const senderName = /^[\w-]+(?:\.[\w-]+)+$/;

/** @throws ProglogError `permission-denied` if the request comes from a page of another origin. */
export function refuseOtherOrigin({ request, host, isIngest }: Exchange, detail: string): void {
  const { origin, host: ownHost, "sec-fetch-site": site } = request.headers;
  // The browser itself says that the origin is the same. This header is correct even behind a proxy
  // that changes the Host header.
  if (site === "same-origin") return;
  // "none" means that the user typed the address, or opened a bookmark.
  if (origin === undefined && (site === undefined || site === "none")) return;
  if (isIngest && site === undefined && senderName.test(origin ?? "")) return;
  if (origin !== undefined && host.options.allowedOrigins.includes(origin)) return;
  const originHost = /^https?:\/\/(.+)$/i.exec(origin ?? "")?.[1];
  if (originHost !== undefined && originHost.toLowerCase() === ownHost?.toLowerCase()) return;
  const advice = "To allow it, add the page's origin to --allow-origin.";
  throw new ProglogError("permission-denied", `${detail} ${advice}`);
}
