/**
 * Takes `access_token` out of a request's address (RFC 6750 §2.3), before anything can put it into
 * a link or an error. An `EventSource` has no other way to send a token.
 */
import { query, text } from "../openapi/description.ts";

export const tokenParameter = query(
  "access_token",
  "A JWT that expires within an hour, instead of Authorization",
  text,
);

const start = "access_token=";

/** Returns the path and query without that parameter, and its values. */
export function splitTokens(target: string): readonly [string, readonly string[]] {
  const mark = target.includes(start) ? target.indexOf("?") : -1;
  if (mark < 0) return [target, []];
  const given = target.slice(mark + 1);
  const rest = given.split("&").filter((part) => !part.startsWith(start));
  const path = target.slice(0, mark);
  return [
    rest.length > 0 ? `${path}?${rest.join("&")}` : path,
    new URLSearchParams(given).getAll("access_token"),
  ];
}
