/**
 * The addresses of a node: where it listens, and which address it advertises to others. This file
 * also resolves DNS names.
 *
 * Nothing is cached, because names and network interfaces change while a node runs.
 */
import { lookup } from "node:dns/promises";
import { createServer, isIP } from "node:net";
import { hostname, networkInterfaces } from "node:os";

import { formatAddress, parseAddress, requireAddress } from "../../wire/addresses.ts";
import type { Address } from "../../wire/addresses.ts";
import { StartError } from "../start-error.ts";

/** An address to listen on. If the system has chosen its port, the port is held until then. */
export interface Bindable extends Address {
  readonly release?: () => void;
}

/** The ports, names and interfaces of the host. */
export interface Host {
  /** Binds any free port. Rejects if that's impossible. */
  readonly holdPort: (host: string) => Promise<Bindable>;
  /** The addresses of one family that the host's name resolves to. */
  readonly named: (family: 4 | 6) => Promise<readonly string[]>;
  /** The addresses of all network interfaces. */
  readonly interfaces: () => readonly string[];
}

const thisHost: Host = {
  holdPort: async (host) =>
    new Promise((resolve, reject) => {
      const holder = createServer((socket) => socket.destroy());
      holder.on("error", reject);
      // Without `exclusive`, all workers of `node:cluster` would get the same port.
      holder.listen({ host, port: 0, exclusive: true }, () => {
        const bound = holder.address();
        const port = typeof bound === "object" && bound !== null ? bound.port : 0;
        resolve({ host, port, release: () => void holder.close() });
      });
    }),
  named: async (family) => {
    try {
      return (await lookup(hostname(), { family, all: true })).map(({ address }) => address);
    } catch {
      // The host's name has no address of this family.
      return [];
    }
  },
  interfaces: () =>
    Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address)),
};

const allIPv4 = "0.0.0.0";
/** A server that listens on this address accepts IPv4 connections too. */
const allIPv6 = "::";
const loopbackPattern = /^(?:127\.|::1$)/;
/** Link-local addresses only work on one link. In IPv6, they also need an interface name. */
const linkLocalPattern = /^(?:169\.254\.|fe[89ab])/i;

/**
 * Parses an address to listen on, and adapts it to this host.
 *
 * - Port 0 becomes a free port. The port must be known before the servers listen, because the first
 *   entry of a cluster's Raft log contains it. Release it if it doesn't go to `listenAt`.
 * - `[::]`, which covers IPv6 and IPv4, becomes `0.0.0.0` on a host without IPv6.
 * - `0.0.0.0` becomes `[::]` on a host that others can only reach over IPv6.
 */
export async function bindable(text: string, host = thisHost): Promise<Bindable> {
  const given = parseAddress(text);
  if (given === undefined) return requireAddress(text, "the address to listen on");
  const address = { ...given, host: await bindableHost(given.host, host) };
  return address.port === 0 ? host.holdPort(address.host) : address;
}

async function bindableHost(given: string, host: Host): Promise<string> {
  if (given === allIPv6) {
    const trial = await host.holdPort(allIPv6).catch(() => undefined);
    trial?.release?.();
    return trial === undefined ? allIPv4 : allIPv6;
  }
  if (given !== allIPv4 || (await outerAddress(host, 4)) !== undefined) return given;
  return (await outerAddress(host, 6)) === undefined ? given : allIPv6;
}

/** Starts a server. @throws StartError that names the flag to change. */
export async function listenAt<T>(
  flag: string,
  { host, port, release }: Bindable,
  listen: (host: string, port: number) => Promise<T>,
): Promise<T> {
  release?.();
  try {
    return await listen(host, port);
  } catch (error) {
    const address = formatAddress({ host, port });
    const detail = `Can't listen on ${address}. It's in use, or not an address of this host.`;
    throw new StartError(`${detail} Choose another ${flag}.`, { cause: error });
  }
}

/**
 * The address to tell others. By default, it's the bound address. If the node listens on all
 * addresses, it's an address that others can reach: an IPv4 address if the host has one, otherwise
 * an IPv6 address.
 */
export async function advertised(
  bound: Address,
  given: string | undefined,
  host = thisHost,
): Promise<string> {
  if (given !== undefined) return formatAddress(requireAddress(given, "the advertised address"));
  if (bound.host !== allIPv4 && bound.host !== allIPv6) return formatAddress(bound);
  const outer =
    (await outerAddress(host, 4)) ??
    (bound.host === allIPv6 ? await outerAddress(host, 6) : undefined) ??
    host.interfaces().find((address) => isIP(address) === 4 && !loopbackPattern.test(address));
  return formatAddress({ host: outer ?? "127.0.0.1", port: bound.port });
}

/** An address at which other hosts can reach this host. */
async function outerAddress(host: Host, family: 4 | 6): Promise<string | undefined> {
  const isOuter = (address: string): boolean =>
    isIP(address) === family && !loopbackPattern.test(address) && !linkLocalPattern.test(address);
  return (await host.named(family)).find(isOuter) ?? host.interfaces().find(isOuter);
}

/** All addresses of a DNS name. Empty if the name is unknown. */
export async function resolveAll(address: string): Promise<string[]> {
  const { host, port } = requireAddress(address, "an address to join");
  try {
    const found = await lookup(host, { all: true });
    return found.map((entry) => formatAddress({ host: entry.address, port }));
  } catch {
    return [];
  }
}
