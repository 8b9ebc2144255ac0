/**
 * Checks the form of a client's token.
 *
 * A token travels in a header, so it has only printable ASCII characters.
 */
import { ProglogError } from "../../common/errors.js";

/** True if the text can be sent as a token. Only the nodes know whether the token is valid. */
export function isToken(token: unknown): boolean {
  return typeof token === "string" && /^[\x21-\x7e]{1,1024}$/.test(token);
}

/** @throws ProglogError `invalid-request`. The message leaves out the token, which is a secret. */
export function checkToken(token: unknown): void {
  if (token === undefined || isToken(token)) return;
  const detail = "Option token must be 1 to 1024 ASCII characters without spaces.";
  throw new ProglogError("invalid-request", detail);
}
