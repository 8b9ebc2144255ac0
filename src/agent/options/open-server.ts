/**
 * The rules for an open server: a node or a gateway without an access file or required TLS. Every
 * caller of such a server may do anything, so it serves only those whom its operator meant
 * (ADR-0125).
 */
import { BlockList, isIP } from "node:net";
import { hostname } from "node:os";

import { UsageError } from "../../common/usage-error.ts";
import { parseAddress } from "../../wire/addresses.ts";
import { flagOf } from "./options.ts";
import type { ListenerKey, OptionKey, OptionValues } from "./options.ts";

type Options = Pick<OptionValues, "accessFile" | "tls" | "allowUnauthenticated" | "allowHost"> &
  Partial<OptionValues>;

function isOpen({ accessFile, tls }: Options): boolean {
  return accessFile === undefined && tls !== "require";
}

/**
 * Refuses an open server that would listen beyond loopback, unless its operator has allowed that.
 *
 * @param nameOf How the operator writes an option.
 * @throws UsageError
 */
export function refuseExposure(
  options: Options,
  listeners: readonly ListenerKey[],
  nameOf = (key: OptionKey): string => `--${flagOf(key)}`,
): void {
  if (!isOpen(options) || options.allowUnauthenticated) return;
  for (const key of listeners) {
    const address = options[key];
    if (address === undefined || isLoopback(hostOf(address))) continue;
    throw new UsageError(
      `${nameOf(key)} ${address} isn't a loopback address, so anybody who can reach it could ` +
        `read and delete all records. Set ${nameOf("accessFile")}, or require TLS with ` +
        `${nameOf("tlsCert")}. If you trust the whole network, ` +
        `set ${nameOf("allowUnauthenticated")}.`,
    );
  }
}

/** The public names that the HTTP port answers to. */
export function allowedHosts(options: Options): readonly string[] {
  if (!isOpen(options)) return ["*"];
  const { httpAddr, rpcAddr, probeAddr, advertiseHttpAddr, advertiseRpcAddr } = options;
  const addresses = [httpAddr, rpcAddr, probeAddr, advertiseHttpAddr, advertiseRpcAddr];
  const names = [hostname(), options.nodeName ?? ""].map((name) => name.toLowerCase());
  return [...options.allowHost, ...names, ...addresses.map(hostOf)];
}

function hostOf(address = ""): string {
  return parseAddress(address)?.host.toLowerCase().replace(/\.$/, "") ?? "";
}

/** Other names don't count, because the address of a name can change. */
function isLoopback(host: string): boolean {
  if (isIP(host) === 0) return /(?:^|\.)localhost$/.test(host);
  const loopback = new BlockList();
  loopback.addSubnet("127.0.0.0", 8);
  loopback.addAddress("::1", "ipv6");
  return loopback.check(host, isIP(host) === 4 ? "ipv4" : "ipv6");
}
