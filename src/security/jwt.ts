/**
 * Everything that uses `jose`. The build bundles this file with that library, so it must import no
 * other code of ours. An address or a key inside a token is never used.
 */
import { createLocalJWKSet, decodeJwt, errors, jwtVerify } from "jose";
import type { JSONWebKeySet, JWTVerifyGetKey } from "jose";

type Claims = Readonly<Record<string, unknown>>;

/** A token's claims, or what is wrong with it. With `mayBeNewKey`, newer keys could help. */
export type Verdict =
  | { readonly claims: Claims }
  | { readonly flaw: string; readonly mayBeNewKey?: true; readonly isKeyUnknown?: true };

interface Expected {
  readonly issuer: string;
  readonly audience: string;
}

/** Checks all but the times of a token. Those are checked at each use. */
export type Check = (token: string, expected: Expected) => Promise<Verdict>;

/** The issuer that a token names, unchecked. Undefined if it isn't a JWT. */
export function claimedIssuer(token: string): unknown {
  try {
    return decodeJwt(token).iss ?? null;
  } catch {
    return undefined;
  }
}

export function checkWithSecret(secret: string): Check {
  const bytes = new TextEncoder().encode(secret);
  return checkWith(() => bytes, ["HS256"]);
}

/** @throws Error if this isn't a key set, or an empty one. */
export function checkWithKeys(keySet: unknown): Check {
  const keys = createLocalJWKSet(keySet as JSONWebKeySet);
  const [first, ...others] = (keySet as JSONWebKeySet).keys;
  if (first === undefined) throw new Error("The key set is empty.");
  // A key that was converted from PEM has no id, but its tokens may name one.
  const isNameless = first.kid === undefined && others.length === 0;
  const find: JWTVerifyGetKey = isNameless ? async ({ alg }) => keys({ alg }) : keys;
  return checkWith(find, ["RS256", "PS256", "ES256", "EdDSA"]);
}

function checkWith(keys: JWTVerifyGetKey, algorithms: string[]): Check {
  const terms = { algorithms, requiredClaims: ["exp"], clockTolerance: Number.MAX_SAFE_INTEGER };
  return async (token, { issuer, audience }) => {
    try {
      return { claims: (await jwtVerify(token, keys, { ...terms, issuer, audience })).payload };
    } catch (error) {
      if (error instanceof errors.JWTClaimValidationFailed) {
        return {
          flaw: `${error.reason === "missing" ? "lacks the" : "has a wrong"} claim ${error.claim}`,
        };
      }
      if (error instanceof errors.JOSEAlgNotAllowed) {
        return { flaw: `must be signed with ${algorithms.join(" or ")}` };
      }
      if (error instanceof errors.JWKSMultipleMatchingKeys) {
        return { flaw: "must name its key with kid, because its issuer has several" };
      }
      // The library's own message may quote the token.
      const verdict = { flaw: "isn't signed with a key of its issuer", mayBeNewKey: true } as const;
      return error instanceof errors.JWKSNoMatchingKey
        ? { ...verdict, isKeyUnknown: true }
        : verdict;
    }
  };
}
