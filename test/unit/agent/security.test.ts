/** What the log of a node says about its certificate while the files are replaced and expire. */
import { X509Certificate } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { beforeAll, expect, onTestFinished, test } from "vitest";

import { openSecurity, watchCertificate } from "../../../src/agent/security.ts";
import { savedIn, shortLived, TestAuthority } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";
import { ManualClock } from "../client/manual-clock.ts";

const minuteMs = 60_000;
const dayMs = 86_400_000;

/** A clock whose wall time is set by the test, because certificates are valid for long. */
class WallClock extends ManualClock {
  wallMs = Date.now();

  override wallNow(): number {
    return this.wallMs;
  }
}

let authority: TestAuthority;

beforeAll(async () => {
  authority = await TestAuthority.make();
});

interface Scene {
  readonly clock: WallClock;
  /** Replaces the files, and returns what is logged in the next minutes. */
  readonly replace: (parts: Partial<TlsParts>) => Promise<unknown[]>;
  /** Returns what is logged in the minutes around this time before the certificate expires. */
  readonly told: (beforeEndMs: number) => Promise<unknown[]>;
  readonly stop: () => void;
}

function watch(parts: TlsParts): Scene {
  const directory = mkdtempSync(join(tmpdir(), "proglog-certificate-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const { ca: tlsCa, cert: tlsCert, key: tlsKey } = savedIn(directory, parts);
  const clock = new WallClock();
  const options = { tls: "require", tlsCa, tlsCert, tlsKey, accessFile: undefined } as const;
  const warnings: unknown[] = [];
  const warn = (fields: object, event: string): void => void warnings.push([event, fields]);
  const security = openSecurity(options, clock);
  const stop = watchCertificate(security, clock, { warn });
  let endMs = endOf(parts);
  const heard = async (): Promise<unknown[]> => {
    await clock.advance(3 * minuteMs);
    // New files are tried in a handshake, which the clock doesn't wait for.
    await security.tls?.latest();
    return warnings.splice(0);
  };
  const replace = async (changed: Partial<TlsParts>): Promise<unknown[]> => {
    savedIn(directory, changed);
    endMs = endOf({ ...parts, ...changed });
    return heard();
  };
  const told = async (beforeEndMs: number): Promise<unknown[]> => {
    clock.wallMs = endMs - beforeEndMs;
    return heard();
  };
  return { clock, replace, told, stop };
}

function endOf({ cert }: TlsParts): number {
  return cert.includes("BEGIN") ? Date.parse(new X509Certificate(cert).validTo) : NaN;
}

test.each([
  ["off", false],
  ["accept", true],
  ["require", true],
] as const)("with --tls %s, the certificate is used: %s", async (tls, isUsed) => {
  const { ca: tlsCa, cert: tlsCert, key: tlsKey } = await authority.node();
  const options = { tls, tlsCa, tlsCert, tlsKey, accessFile: undefined };
  const security = openSecurity(options, new ManualClock());
  expect(security.tls !== undefined).toBe(isUsed);
  expect(security.credentials()._isSecure()).toBe(isUsed);
});

test("each problem with new files is logged once, and again if it comes back", async () => {
  const first = await authority.node();
  const { replace } = watch(first);
  const unusable = (reason: string): unknown[] => [
    ["certificate-not-replaced", { reason: expect.stringContaining(reason) as string }],
  ];
  expect(await replace({})).toEqual([]);
  expect(await replace({ cert: "x" })).toEqual(unusable("doesn't have a certificate"));
  expect(await replace({ cert: "x" })).toEqual([]);
  const second = await authority.node();
  expect(await replace({ cert: second.cert })).toEqual(unusable("doesn't belong to"));
  expect(await replace(second)).toEqual([]);
  expect(await replace({ cert: "x" })).toEqual(unusable("doesn't have a certificate"));
  expect(await replace(await authority.client())).toEqual(unusable("doesn't have the DNS name"));
});

test("a certificate is reported once when it expires within 14 days, and so is the next one", async () => {
  const { replace, told } = watch(await authority.node());
  for (let time = 0; time < 2; time += 1) {
    expect(await told(15 * dayMs)).toEqual([]);
    const [[event, fields] = []] = (await told(13 * dayMs)) as [string, object][];
    expect(event).toBe("certificate-expires");
    expect(fields).toEqual({ expiresAt: expect.any(String) as string, hasExpired: false });
    expect(await told(12 * dayMs)).toEqual([]);
    await replace(await authority.node());
  }
});

test("files that can't replace a certificate are reported even if it expires soon", async () => {
  const { replace, told } = watch(await authority.node());
  await told(dayMs);
  expect(await replace({ key: "x" })).toMatchObject([["certificate-not-replaced", {}]]);
});

test("an expiry is reported when it comes, even while new files are refused", async () => {
  const { replace, told } = watch(await authority.node());
  expect(await replace({ key: "x" })).toMatchObject([["certificate-not-replaced", {}]]);
  expect(await told(dayMs)).toMatchObject([["certificate-expires", { hasExpired: false }]]);
  expect(await told(-1)).toMatchObject([["certificate-expires", { hasExpired: true }]]);
});

test("a certificate for one day is reported when a fifth of the day is left", async () => {
  const { told } = watch(await shortLived());
  expect(await told(0.21 * dayMs)).toEqual([]);
  expect(await told(0.19 * dayMs)).toHaveLength(1);
});

test("a certificate that has expired is reported as such, until the checks are stopped", async () => {
  const { clock, told, stop } = watch(await authority.node());
  const expired = expect.objectContaining({ hasExpired: true }) as object;
  expect(await told(-1)).toEqual([["certificate-expires", expired]]);
  stop();
  expect(clock.timerCount).toBe(0);
});
