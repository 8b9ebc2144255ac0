/**
 * Decodes JWTs and verifies their signatures. Only this file uses `jose`. For CommonJS, the build
 * bundles this file with that library, so it must import no other code of ours. A URL or a key
 * inside a token is never used.
 */
import { createLocalJWKSet, decodeJwt, decodeProtectedHeader, errors, jwtVerify } from "jose";
import type { JSONWebKeySet, JWK, JWTVerifyGetKey, JWTVerifyOptions } from "jose";

type Claims = Readonly<Record<string, unknown>>;

/** What is wrong with a token. With `mayBeNewKey`, newer keys could help. */
export interface TokenProblem {
  readonly text: string;
  readonly mayBeNewKey?: true;
  /** True unless the token names a key of the set. */
  readonly isKeyUnknown?: boolean;
}

/** Verifies a token's signature, and that it has `exp`. Its times are checked at each use. */
export type Check = (token: string) => Promise<TokenProblem | undefined>;

/** Bounds the work for a token that matches several keys. */
const triedKeysMax = 8;
const hashBits = [256, 384, 512];
/** Two names of one algorithm. RFC 9864 replaces the first with the second. */
const edwardsNames = ["EdDSA", "Ed25519"];
const keySetAlgorithms = [
  ...["RS", "PS", "ES"].flatMap((family) => hashBits.map((bits) => `${family}${bits}`)),
  ...edwardsNames,
];

/** The claims of a token, unchecked. Undefined if it isn't a JWT. */
export function claimsIn(token: string): Claims | undefined {
  try {
    decodeProtectedHeader(token);
    return decodeJwt(token);
  } catch {
    return undefined;
  }
}

export function checkWithSecret(secret: string): Check {
  const bytes = new TextEncoder().encode(secret);
  // RFC 7518 §3.2.
  const algorithms = hashBits.filter((bits) => bits <= 8 * bytes.length).map((bits) => `HS${bits}`);
  return checkWith(
    () => bytes,
    algorithms,
    () => false,
  );
}

/** @returns Undefined for an empty set. @throws Error if this isn't a key set. */
export function checkWithKeys(keySet: unknown): Check | undefined {
  const given = createLocalJWKSet(keySet as JSONWebKeySet).jwks().keys;
  const keys = createLocalJWKSet({ keys: given.map(forVerifying) });
  const ids = given.map(({ kid }) => kid);
  if (ids.length === 0) return undefined;
  // A key that was converted from PEM has no id, but its tokens may name one.
  const isNameless = ids.every((id) => id === undefined);
  const find: JWTVerifyGetKey = isNameless ? async ({ alg }) => keys({ alg }) : keys;
  return checkWith(find, keySetAlgorithms, (kid) => kid === undefined || !ids.includes(kid));
}

/** Removes what a key may declare, but what would keep the library from verifying with it. */
function forVerifying(given: JWK): JWK {
  const key = { ...given };
  // Web Crypto refuses a public key that lists any other operation, such as "sign".
  if (Array.isArray(key.key_ops)) key.key_ops = key.key_ops.filter((name) => name === "verify");
  // The key and its tokens may use different names.
  if (key.crv === "Ed25519" && edwardsNames.includes(key.alg ?? "")) delete key.alg;
  return key;
}

function checkWith(
  keys: JWTVerifyGetKey,
  algorithms: string[],
  isUnknown: (kid: string | undefined) => boolean,
): Check {
  const options = { algorithms, requiredClaims: ["exp"], clockTolerance: Number.MAX_SAFE_INTEGER };
  return async (token) => {
    try {
      await verify(token, keys, options);
      return undefined;
    } catch (error) {
      if (error instanceof errors.JWTClaimValidationFailed) {
        return {
          text: `${error.reason === "missing" ? "lacks the" : "has a wrong"} claim ${error.claim}`,
        };
      }
      if (error instanceof errors.JOSEAlgNotAllowed) {
        return { text: `must be signed with ${algorithms.join(" or ")}` };
      }
      if (error instanceof errors.JWKSMultipleMatchingKeys) {
        return { text: 'must name its key in the "kid" header, because its issuer has many keys' };
      }
      const isKeyUnknown = isUnknown(decodeProtectedHeader(token).kid);
      return { text: keyProblemOf(error, isKeyUnknown), mayBeNewKey: true, isKeyUnknown };
    }
  };
}

/** Doesn't use the library's own message, which may quote the token. */
function keyProblemOf(error: unknown, isKeyUnknown: boolean): string {
  if (error instanceof errors.JWKSNoMatchingKey && !isKeyUnknown) {
    return `names a key whose type, "alg", "use" or "key_ops" doesn't allow its signature`;
  }
  if (error instanceof errors.JWKSInvalid || !(error instanceof errors.JOSEError)) {
    return "needs a key that can't be used: it's malformed, private, or RSA below 2048 bits";
  }
  return "isn't signed with a key of its issuer";
}

/** During a rotation several keys can match, because `kid` is optional and needn't be unique. */
async function verify(
  token: string,
  keys: JWTVerifyGetKey,
  options: JWTVerifyOptions,
): Promise<unknown> {
  try {
    return await jwtVerify(token, keys, options);
  } catch (error) {
    if (!(error instanceof errors.JWKSMultipleMatchingKeys)) throw error;
    let triedCount = 0;
    for await (const key of error) {
      if (++triedCount > triedKeysMax) throw error;
      try {
        return await jwtVerify(token, key, options);
      } catch (failure) {
        // Claims are checked after the signature. After any other failure, the next key may fit.
        if (failure instanceof errors.JWTClaimValidationFailed) throw failure;
      }
    }
    throw new errors.JWSSignatureVerificationFailed();
  }
}
