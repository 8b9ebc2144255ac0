/** A JWT that comes through a proxy with a certificate of its own. */
import { X509Certificate } from "node:crypto";

import { expect, test } from "vitest";

import { silentLogger } from "../../../src/observability/logger.ts";
import { Access } from "../../../src/security/access.ts";
import { SignedTokens } from "../../../src/security/signed-tokens.ts";
import { TestAuthority } from "../../support/security/certificates.ts";
import { shop, shopToken } from "../../support/security/provider.ts";
import { accessContent } from "../../support/security/tokens.ts";
import { ManualClock } from "../client/manual-clock.ts";

test("a narrowed token gains nothing from the certificate", async () => {
  const { cert } = await (await TestAuthority.make()).client("proxy.example");
  const caller = { isSecure: true, certificate: new X509Certificate(cert) };
  const tokens = [
    ...accessContent.tokens,
    { name: "proxy", right: "admin", certificate: "proxy.example" },
    { name: "pages", right: "write", issuer: "shop", claims: {} },
  ];
  const access = new Access(accessContent, { requiresTls: true });
  const rules = access.nextRules({ issuers: [shop], tokens });
  const signed = new SignedTokens({
    clock: new ManualClock(),
    readKeys: async () => "",
    logger: silentLogger,
  });
  signed.trust(rules.issuers);
  access.replace(rules, signed);
  const rightsOf = async (claims: Parameters<typeof shopToken>[0]): Promise<string[]> => {
    const pass = await access.permissionsOf({ token: await shopToken(claims), caller });
    return (["read", "write", "admin"] as const).filter((right) => pass.find(right) !== undefined);
  };
  expect(await rightsOf({})).toEqual(["read", "write", "admin"]);
  expect(await rightsOf({ proglog: { right: "read" } })).toEqual(["read"]);
});
