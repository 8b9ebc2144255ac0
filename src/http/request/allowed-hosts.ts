/**
 * Keeps web pages of strangers away from an open server (ADR-0125).
 *
 * The owner of a DNS name can point it at this server after a browser has loaded their page (DNS
 * rebinding). The browser then treats the server as the page's own origin. Only the header Host
 * shows the difference.
 */
import { isIP } from "node:net";

import { parse } from "tldts";

import { ProglogError } from "../../common/errors.ts";

class ForeignHostError extends ProglogError {
  constructor(name: string) {
    super(
      "permission-denied",
      `This server has no access file, so it only answers to its own names. To allow ` +
        `${JSON.stringify(name.slice(0, 253))}, add it to --allow-host.`,
    );
  }

  override get http(): number {
    return 421;
  }
}

/** True if the public DNS can't have the name. A malformed name with a dot isn't private. */
function isPrivate(name: string): boolean {
  if (!name.includes(".") || name.endsWith(".home.arpa")) return true;
  const [, topLevel] = /\.([\w-]+)$/.exec(name) ?? [];
  // In documents and tests, `.example` stands for a public domain.
  if (topLevel === undefined || topLevel === "example") return false;
  // The Public Suffix List has no rule for `za` itself, only for domains such as `co.za`.
  return parse(`co.${topLevel}`, { extractHostname: false }).isIcann === false;
}

/**
 * The error for a Host header whose name a stranger could own.
 *
 * @param allowed Names in lower case. A leading `*` stands for any text.
 */
export function hostRefusal(header: string, allowed: readonly string[]): ProglogError | undefined {
  const name = header.replace(/\.?(?::\d*)?$/, "").toLowerCase();
  const matches = (one: string): boolean =>
    one.startsWith("*") ? name.endsWith(one.slice(1)) : name === one;
  const isAddress = isIP(name.startsWith("[") ? name.slice(1, -1) : name) !== 0;
  if (isAddress || isPrivate(name) || allowed.some(matches)) return undefined;
  return new ForeignHostError(name);
}
