/**
 * `proglog-node certs`: makes the TLS certificates of a cluster and its clients, and the authority
 * that signs them.
 */
import type { X509Certificate } from "node:crypto";
import { isIPv6 } from "node:net";

import { withDefaults } from "../../../agent/options/option-kinds.ts";
import type { OptionRows } from "../../../agent/options/option-kinds.ts";
import { UsageError } from "../../../common/usage-error.ts";
import { systemRandom } from "../../../common/system.ts";
import { exitCodes } from "../../process-context.ts";
import type { ProcessContext } from "../../process-context.ts";
import { tableLines } from "../../proglog/table.ts";
import { quoted } from "../../shell-quoting.ts";
import { readFlags } from "../node-flags.ts";
import type { SplitArguments } from "../node-flags.ts";
import type { CertificatePaths, Issued, Written } from "./certificate-files.ts";
import { clientRequest, nodeRequest } from "./certificate-names.ts";
import type { CertificateRequest } from "./certificate-names.ts";

/** The command's flags. */
export const certsTable = {
  dir: {
    kind: "path",
    help: "Directory for the CA and the certificates.",
    default: "./certs",
  },
} as const satisfies OptionRows;

export interface CertsOptions {
  readonly directory: string;
  readonly request: CertificateRequest;
}

/** Reads the arguments of the command. @throws UsageError */
export function certsOptions(
  split: SplitArguments,
  { hostname }: Pick<ProcessContext, "hostname">,
): CertsOptions {
  const given = readFlags(certsTable, split);
  const { dir: directory } = withDefaults(certsTable, given, { hostname });
  const names = Array.isArray(split["names"]) ? split["names"].map(String) : [];
  switch (split["kind"]) {
    case "node":
      return { directory, request: nodeRequest(names) };
    case "client":
      return { directory, request: clientRequest(names) };
    default:
      throw new UsageError("Use certs node HOST… or certs client NAME.");
  }
}

/** Makes the certificate, and prints what to do with it. */
export async function runCerts(
  { directory, request }: CertsOptions,
  { clock, print }: ProcessContext,
): Promise<number> {
  const { issue, makeDirectory } = await import("./certificate-files.ts");
  // Missing parent directories aren't created. Otherwise, a typo in the path would lead to a
  // second authority.
  makeDirectory(directory);
  const location = { directory, nowMs: clock.wallNow(), random: systemRandom };
  const issued = await issue(location, request);
  const next = request.isServer ? nodeLines : clientLines;
  for (const line of [...writtenLines(issued), ...next(issued.signed)]) print(line);
  return exitCodes.asAsked;
}

/** Lists the files that were written. */
function writtenLines({ signed, newAuthority }: Issued): string[] {
  const rows = filesOf(signed, `certificate for ${signed.names.join(", ")}`, "its key");
  if (newAuthority === undefined) return tableLines(rows);
  const authority = filesOf(newAuthority, "authority", "its key; keep it away from the nodes");
  const lines = tableLines([...authority, ...rows]);
  const { former } = newAuthority;
  if (former === undefined) return lines;
  const where = "to all nodes, gateways and clients";
  return [...lines, `Copy the renewed CA certificate ${where} before ${dayOf(former)}.`];
}

function filesOf(written: Written, what: string, key: string): string[][] {
  const { cert, key: keyPath, certificate, isKeyNew } = written;
  return [
    [cert, `${what}; expires on ${dayOf(certificate)}`],
    ...(isKeyNew ? [[keyPath, key]] : []),
  ];
}

function dayOf({ validTo }: X509Certificate): string {
  return new Date(validTo).toISOString().slice(0, 10);
}

/** The flags of `proglog-node` and `proglog` for a certificate. */
export function tlsFlags({ ca, cert, key }: CertificatePaths): string[] {
  return ["--tls-cert", cert, "--tls-key", key, "--tls-ca", ca];
}

/** The start of a curl command that identifies its user with a certificate. */
export function curlArguments({ ca, cert, key }: CertificatePaths): string[] {
  return ["curl", "--cacert", ca, "--cert", cert, "--key", key];
}

/** How to use the certificate of a node. */
function nodeLines(signed: Written): string[] {
  const host = signed.names[0]?.replace("*", "NAME") ?? "";
  const url = `https://${isIPv6(host) ? `[${host}]` : host}:5000/readyz`;
  return [
    "Start the node, or a gateway, with these flags:",
    `  ${tlsFlags(signed).map(quoted).join(" ")}`,
    "Check it:",
    `  ${["curl", "--cacert", signed.ca, url].map(quoted).join(" ")}`,
  ];
}

/** How to use the certificate of a client. */
function clientLines(signed: Written): string[] {
  const options = { tlsCert: signed.cert, tlsKey: signed.key, tlsCa: signed.ca };
  const fields = Object.entries(options).map(([key, path]) => `${key}: ${JSON.stringify(path)}`);
  const proglog = ["proglog", "status", "--server", "HOST:8400", ...tlsFlags(signed)];
  return [
    "Use it in a program, with the command and with curl:",
    `  new Client({ servers: ["HOST:8400"], ${fields.join(", ")} })`,
    `  ${proglog.map(quoted).join(" ")}`,
    `  ${[...curlArguments(signed), "https://HOST:5000/cluster"].map(quoted).join(" ")}`,
  ];
}
