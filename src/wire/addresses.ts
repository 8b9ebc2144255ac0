/**
 * Parses and formats addresses as people write them: `host:port`, with an IPv6 host in brackets.
 *
 * Nothing here resolves host names. They are resolved on each attempt to connect.
 *
 * Invariant: formatAddress(parseAddress(text)) names the same host and port as text.
 */
import { isIPv6 } from "node:net";

import { ProglogError } from "../common/errors.ts";
import { formatValue } from "../common/format-value.ts";

export interface Address {
  /** A name, an IPv4 address, or an IPv6 address without its brackets. */
  readonly host: string;
  /** From 0 to 65 535. 0 asks for any free port, and isn't valid to connect to. */
  readonly port: number;
}

/**
 * Maximum length of an address: a DNS name of 253 characters, plus room for brackets, an IPv6 zone
 * and a port.
 */
const addressLengthMax = 320;
const hostPattern = /^[A-Za-z0-9_](?:[A-Za-z0-9._-]*[A-Za-z0-9_.])?$/;
const bracketedPattern = /^\[([^\]]+)\]:(\d{1,5})$/;
const plainPattern = /^([^:[\]]+):(\d{1,5})$/;

/**
 * Reads `host:port`.
 *
 * @returns undefined for any other text, such as an IPv6 address without brackets, a URL, or a port
 *   above 65 535.
 */
export function parseAddress(text: string): Address | undefined {
  if (text.length > addressLengthMax) return undefined;
  const bracketed = bracketedPattern.exec(text);
  const [, host, port] = bracketed ?? plainPattern.exec(text) ?? [];
  if (host === undefined || port === undefined) return undefined;
  const isHost = bracketed === null ? hostPattern.test(host) : isIPv6(host);
  const address = { host, port: Number(port) };
  return isHost && address.port <= 0xffff ? address : undefined;
}

/**
 * Reads an address to connect to.
 *
 * @param name The option or field that has the address, for the error message.
 * @throws ProglogError `invalid-request` that names the field and shows the format.
 */
export function requireAddress(text: string, name: string): Address {
  const address = parseAddress(text);
  if (address === undefined || address.port === 0) {
    throw new ProglogError(
      "invalid-request",
      `${name} is not an address: ${formatValue(text)}. ` +
        "Write host:port, with an IPv6 host in brackets and a port from 1 to 65535.",
    );
  }
  return address;
}

/** True if `text` is a valid address to connect to, which excludes port 0. */
export function isAddress(text: unknown): boolean {
  return typeof text === "string" && (parseAddress(text)?.port ?? 0) > 0;
}

/** Formats an address as `host:port`, with an IPv6 host in brackets. */
export function formatAddress(address: Address): string {
  const host = isIPv6(address.host) ? `[${address.host}]` : address.host;
  return `${host}:${String(address.port)}`;
}

/**
 * Returns the gRPC target of an address. The target starts with a scheme. Otherwise, grpc-js would
 * mistake some host names for a scheme: `unix:8400` is a host called unix, not a socket.
 */
export function dialTarget(address: Address): string {
  return `dns:${formatAddress(address)}`;
}
