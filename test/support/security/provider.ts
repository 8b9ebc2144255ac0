/** Issuers of JWTs for tests: an application with a secret, and a provider on loopback. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

import { exportJWK, generateKeyPair, SignJWT } from "jose";

import { tokenLengthMax } from "../../../src/common/api/token-length.ts";
import { accessContent } from "./tokens.ts";

export const shop = {
  name: "shop",
  issuer: "shop",
  audience: "proglog",
  secret: "a-secret-for-tests-of-over-32-bytes",
};

/** An access file in which the shop's tokens may do everything, unless they narrow themselves. */
export const shopContent = {
  issuers: [shop],
  tokens: [...accessContent.tokens, { name: "pages", right: "admin", issuer: "shop", claims: {} }],
};

/** The claim `exp` of a token that servers accept for this long. They tolerate 30 seconds. */
export function acceptedFor(ms: number): { readonly exp: number } {
  return { exp: (Date.now() + ms - 30_000) / 1000 };
}

export async function shopToken(claims: object = {}, secret = shop.secret): Promise<string> {
  return new SignJWT({ iss: "shop", aud: "proglog", ...acceptedFor(600_000), ...claims })
    .setProtectedHeader({ alg: "HS256" })
    .sign(new TextEncoder().encode(secret));
}

/** A token of the greatest length that servers accept. */
export async function longestToken(): Promise<string> {
  const claims = { exp: Math.ceil(acceptedFor(600_000).exp) };
  const { length } = await shopToken({ ...claims, groups: "" });
  const groups = "x".repeat(Math.floor(((tokenLengthMax - length) * 3) / 4));
  return shopToken({ ...claims, groups });
}

/** A key of the issuer `company`. */
export async function newKey(kid: string, alg = "ES256") {
  const { privateKey, publicKey } = await generateKeyPair(alg);
  return {
    jwk: { ...(await exportJWK(publicKey)), kid },
    sign: async (claims: object = {}, header: object = {}) =>
      new SignJWT({ iss: "company", aud: "proglog", ...acceptedFor(600_000), ...claims })
        .setProtectedHeader({ alg, kid, ...header })
        .sign(privateKey),
  };
}

/** Serves `keys` with `status`, or never answers if that is 0. Tests may change both. */
export async function startProvider(keys: readonly object[]) {
  const state = { keys, status: 200, paths: [] as unknown[] };
  const server = createServer(({ url }, response) => {
    state.paths.push(url);
    if (state.status === 0) return;
    response
      .writeHead(state.status, { location: "/moved" })
      .end(JSON.stringify({ keys: state.keys }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const jwks = `http://127.0.0.1:${(server.address() as AddressInfo).port}/keys`;
  return Object.assign(state, {
    issuer: { name: "company", issuer: "company", audience: "proglog", jwks },
    close: () => server.close().closeAllConnections(),
  });
}
