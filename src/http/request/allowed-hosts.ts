/**
 * Keeps web pages of strangers away from an open server (ADR-0125).
 *
 * The owner of a DNS name can point it at this server after a browser has loaded their page (DNS
 * rebinding). The browser then treats the server as the page's own origin. Only the header Host
 * shows the difference.
 */
import { isIP } from "node:net";

import { ProglogError } from "../../common/errors.ts";

/**
 * Names that the public DNS never delegates. No top-level domain has an underscore, but the name of
 * a Compose network does.
 */
const privateName =
  /^[^.]*$|\.(?:local(?:host|domain)?|internal|svc|lan|home|corp|test|home\.arpa|[^._]*_[^.]*)$/;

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
  if (isAddress || privateName.test(name) || allowed.some(matches)) return undefined;
  return new ForeignHostError(name);
}
