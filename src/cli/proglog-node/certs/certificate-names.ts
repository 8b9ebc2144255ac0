/**
 * Decides the names in the certificates of nodes and clients, and refuses names that can't be used.
 *
 * Invariant: no client's certificate has the name by which nodes and gateways recognize each other.
 * Otherwise, a client could act as a node.
 */
import { isIPv4, isIPv6 } from "node:net";

import { UsageError } from "../../../common/usage-error.ts";
import { nodeDnsName } from "../../../common/caller.ts";
import { formatValue } from "../../../common/format-value.ts";

/** A certificate to make. */
export interface CertificateRequest {
  /** The base name of its files, without an extension. */
  readonly file: string;
  readonly commonName: string;
  /** Host names and IP addresses. */
  readonly names: readonly string[];
  readonly isServer: boolean;
}

/** The longest common name in a certificate (RFC 5280). */
const commonNameLengthMax = 64;
const nameLengthMax = 253;
const labelPattern = /^[A-Za-z0-9_](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?$/;

/** The certificate of a node that is reached at these hosts. @throws UsageError */
export function nodeRequest(given: readonly string[]): CertificateRequest {
  const hosts = given.map(hostOf);
  const [first] = hosts;
  if (first === undefined) {
    throw new UsageError("certs node needs the host names and IP addresses of the node.");
  }
  return {
    file: first.replaceAll(":", "_").replace("*", "_wildcard"),
    commonName: nodeDnsName,
    names: [...new Set([...hosts, nodeDnsName])],
    isServer: true,
  };
}

/** The certificate of a client with this name. @throws UsageError */
export function clientRequest(given: readonly string[]): CertificateRequest {
  const [name, ...more] = given;
  if (name === undefined || more.length > 0) throw new UsageError("certs client needs one name.");
  if (!isDnsName(name) || name.length > commonNameLengthMax) {
    const allowed = `up to ${String(commonNameLengthMax)} letters, digits, hyphens and dots`;
    throw new UsageError(`A client can't be called ${formatValue(name)}. Use ${allowed}.`);
  }
  if (name.toLowerCase() === nodeDnsName) {
    throw new UsageError(`Only nodes can have the name ${nodeDnsName}. Choose another name.`);
  }
  return { file: `${name}-client`, commonName: name, names: [name], isServer: false };
}

/** Converts an IPv6 address to its shortest form. Leaves other hosts as they are. */
export function shortHost(host: string): string {
  return isIPv6(host) ? new URL(`http://[${host}]`).hostname.slice(1, -1) : host;
}

function hostOf(given: string): string {
  // A zone, as in fe80::1%eth0, means something on one machine only.
  if (isIPv6(given) && !given.includes("%")) return shortHost(given);
  if (isIPv4(given) || isDnsName(given.replace(/^\*\./, ""))) return given;
  const remedy = "Write a host name or an IP address, without a port or brackets";
  throw new UsageError(`A node's host can't be ${formatValue(given)}. ${remedy}.`);
}

function isDnsName(name: string): boolean {
  const labels = name.split(".");
  // Programs read a name that ends in a number as an IPv4 address.
  const isNumeric = /^\d+$/.test(labels.at(-1) ?? "");
  const areLabels = labels.every((label) => labelPattern.test(label));
  return areLabels && !isNumeric && name.length <= nameLengthMax;
}
