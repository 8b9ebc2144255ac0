/** The certificates of `proglog-node cluster --tls`: when they are made, kept and renewed. */
import { X509Certificate } from "node:crypto";
import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  unlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, test } from "vitest";

import {
  ensureCertificates,
  keepCertificates,
} from "../../../src/cli/proglog-node/certs/cluster-certificates.ts";
import { ManualClock } from "../../unit/client/manual-clock.ts";

const dayMs = 86_400_000;

let dataDir: string;
let clock: ManualClock;

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "proglog-cluster-certs-"));
  clock = new ManualClock();
});

afterEach(() => {
  rmSync(dataDir, { recursive: true, force: true });
});

function contents(): Record<string, string> {
  const directory = join(dataDir, "certs");
  const files = readdirSync(directory).map((file) => [
    file,
    readFileSync(join(directory, file), "utf8"),
  ]);
  return Object.fromEntries(files);
}

/** Days until the certificate that the nodes share expires. */
function daysLeft(): number {
  const { validTo } = new X509Certificate(contents()["localhost.pem"] ?? "");
  return (Date.parse(validTo) - clock.wallNow()) / dayMs;
}

test("certificates stay the same until shortly before they expire, and are then renewed with the same keys", async () => {
  const { node, client } = await ensureCertificates(dataDir, clock);
  const certificate = new X509Certificate(readFileSync(node.cert));
  for (const host of ["node.proglog", "localhost"]) expect(certificate.checkHost(host)).toBe(host);
  for (const address of ["127.0.0.1", "::1"]) expect(certificate.checkIP(address)).toBe(address);
  expect(client.ca).toBe(node.ca);
  const first = contents();
  await clock.advance(300 * dayMs);
  await ensureCertificates(dataDir, clock);
  expect(contents()).toEqual(first);
  await clock.advance(80 * dayMs);
  await ensureCertificates(dataDir, clock);
  const changed = Object.entries(contents()).filter(([file, text]) => first[file] !== text);
  expect(changed.map(([file]) => file).sort()).toEqual(["local-client.pem", "localhost.pem"]);
  expect(daysLeft()).toBeGreaterThan(365);
});

test("certificates are made again if their authority has been deleted", async () => {
  const { node, client } = await ensureCertificates(dataDir, clock);
  unlinkSync(node.ca);
  unlinkSync(join(dataDir, "certs", "ca-key.pem"));
  await ensureCertificates(dataDir, clock);
  const authority = new X509Certificate(readFileSync(node.ca));
  for (const { cert } of [node, client]) {
    expect(new X509Certificate(readFileSync(cert)).verify(authority.publicKey)).toBe(true);
  }
});

test("certificates never expire while the cluster runs, even if a renewal fails at first", async () => {
  await ensureCertificates(dataDir, clock);
  const complaints: string[] = [];
  const complain = (line: string): void => void complaints.push(line);
  const stopping = new AbortController();
  const kept = keepCertificates(dataDir, { clock, complain }, stopping.signal);
  const key = join(dataDir, "certs", "ca-key.pem");
  renameSync(key, `${key}.away`);
  while (complaints.length === 0 && daysLeft() > 0) await clock.advance(dayMs);
  expect(complaints[0]).toContain("ca-key.pem, which signs new certificates");
  expect(daysLeft()).toBeGreaterThan(14);
  renameSync(`${key}.away`, key);
  while (daysLeft() < 100 && daysLeft() > 0) await clock.advance(dayMs);
  expect(daysLeft()).toBeGreaterThan(100);
  stopping.abort(new Error("stopped"));
  await expect(kept).rejects.toThrow("stopped");
});

test("certificates can't be made if a file has the name of their directory", async () => {
  writeFileSync(join(dataDir, "certs"), "");
  await expect(ensureCertificates(dataDir, clock)).rejects.toThrow(/^Can't make .*certs: /);
});
