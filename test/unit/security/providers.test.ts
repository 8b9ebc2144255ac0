/** The guide's entries, with tokens in the shapes that the providers document. */
import { expect, test } from "vitest";

import { passBy, sectionOf } from "../../support/security/guide.ts";
import { newKey } from "../../support/security/provider.ts";

const key = await newKey("key");
const keySet = JSON.stringify({ keys: [key.jwk] });
const permissionsOf = async (provider: string, claims: object) =>
  passBy(sectionOf(provider), { token: await key.sign({ sub: "ann", ...claims }), keySet });

test.each([
  [
    "Keycloak",
    { iss: "https://HOST/realms/REALM", aud: ["proglog", "account"] },
    { realm_access: { roles: ["offline_access", "billing"] } },
  ],
  ["Auth0", { iss: "https://DOMAIN/", aud: ["API-IDENTIFIER"] }, { permissions: ["write:orders"] }],
  [
    "Entra",
    { iss: "https://login.microsoftonline.com/TENANT-ID/v2.0", aud: "CLIENT-ID" },
    { roles: ["Orders.Write"] },
  ],
  [
    "Cognito",
    {
      iss: "https://issuer-cognito-idp.REGION.amazonaws.com/POOL-ID",
      aud: undefined,
      client_id: "CLIENT-ID",
      token_use: "access",
    },
    { scope: "orders/read orders/write" },
  ],
])("a token of %s gets a right only by its role", async (provider, login, role) => {
  expect((await permissionsOf(provider, login)).find("read")).toBeUndefined();
  expect((await permissionsOf(provider, { ...login, ...role })).scopeOf("write").patterns).toEqual([
    "orders",
  ]);
});

test("a token of Supabase reads only its user's keys", async () => {
  const login = { iss: "https://PROJECT.supabase.co/auth/v1", aud: "authenticated" };
  expect((await permissionsOf("Supabase", login)).keys).toEqual([{ text: "ann/", isPrefix: true }]);
});
