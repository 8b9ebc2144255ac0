/** An access file with a token for each permission, for tests of what it protects. */
import { rights } from "../../../src/security/access.ts";
import type { Right } from "../../../src/security/access.ts";

export function tokenOf(right: Right): string {
  return `${right}-token-for-tests`;
}

export const accessContent = {
  tokens: rights.map((right) => ({ name: `${right}s`, right, token: tokenOf(right) })),
};

/** The header with the token of a right. */
export function bearer(right: Right): { readonly authorization: string } {
  return { authorization: `Bearer ${tokenOf(right)}` };
}
