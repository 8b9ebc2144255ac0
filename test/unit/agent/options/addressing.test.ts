/**
 * Where a node listens and what it tells others, on hosts with different networks.
 */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";

import { expect, onTestFinished, test } from "vitest";

import { advertised, bindable, listenAt } from "../../../../src/agent/options/addressing.ts";
import type { Host } from "../../../../src/agent/options/addressing.ts";

interface Network {
  /** What the host's name resolves to. */
  readonly named?: readonly string[];
  readonly interfaces: readonly string[];
  readonly hasIPv6?: boolean;
}

function hostOf({ named = [], interfaces, hasIPv6 = true }: Network): Host {
  return {
    holdPort: async (host) => {
      if (host.includes(":") && !hasIPv6) throw new Error("EAFNOSUPPORT");
      return { host, port: 4711 };
    },
    named: async (family) => named.filter((address) => address.includes(":") === (family === 6)),
    interfaces: () => interfaces,
  };
}

/** The address that a node announces to others if its option says to listen at `text`. */
async function told(text: string, network: Network): Promise<string> {
  const host = hostOf(network);
  return advertised(await bindable(text, host), undefined, host);
}

const loopback = ["127.0.0.1", "::1"];
const withIPv4 = [...loopback, "10.0.0.7", "fd00::7"];
const withoutIPv4 = [...loopback, "fe80::7", "2001:db8::7"];

test.each(["0.0.0.0:8400", "[::]:8400"])(
  "a node that listens at %s tells others the host's own address",
  async (at) => {
    expect(await told(at, { interfaces: withIPv4 })).toBe("10.0.0.7:8400");
    expect(await told(at, { named: ["10.9.9.9"], interfaces: withIPv4 })).toBe("10.9.9.9:8400");
    expect(await told(at, { named: ["127.0.1.1"], interfaces: withIPv4 })).toBe("10.0.0.7:8400");
    expect(await told(at, { interfaces: withoutIPv4 })).toBe("[2001:db8::7]:8400");
    const named = ["127.0.1.1", "fe80::7", "2001:db8::9"];
    expect(await told(at, { named, interfaces: withoutIPv4 })).toBe("[2001:db8::9]:8400");
    // Even without an IPv4 network, a host can have a link-local IPv4 address, which is the last
    // choice.
    const interfaces = ["169.254.3.7", ...withoutIPv4];
    expect(await told(at, { interfaces })).toBe("[2001:db8::7]:8400");
    expect(await told(at, { interfaces: ["127.0.0.1", "169.254.3.7"] })).toBe("169.254.3.7:8400");
    expect(await told(at, { interfaces: loopback })).toBe("127.0.0.1:8400");
  },
);

test("a node listens on IPv6 if others can't reach the host over IPv4", async () => {
  const at = async (text: string, network: Network): Promise<string> =>
    (await bindable(text, hostOf(network))).host;
  expect(await at("0.0.0.0:8400", { interfaces: withoutIPv4 })).toBe("::");
  expect(await at("0.0.0.0:8400", { interfaces: withIPv4 })).toBe("0.0.0.0");
  expect(await at("0.0.0.0:8400", { interfaces: loopback })).toBe("0.0.0.0");
  expect(await at("127.0.0.1:8400", { interfaces: withoutIPv4 })).toBe("127.0.0.1");
});

test("a node listens on IPv4 if the host doesn't have IPv6", async () => {
  const network = { interfaces: ["127.0.0.1", "10.0.0.7"], hasIPv6: false };
  expect((await bindable("[::]:8400", hostOf(network))).host).toBe("0.0.0.0");
  expect(await told("[::]:8400", network)).toBe("10.0.0.7:8400");
});

test("a node replaces port 0 with a free port, and refuses text that isn't an address", async () => {
  const host = hostOf({ interfaces: loopback });
  expect(await bindable("[::1]:0", host)).toEqual({ host: "::1", port: 4711 });
  await expect(bindable("8400", host)).rejects.toThrow("Write host:port");
});

test("nobody else can take the chosen port before the node listens on it", async () => {
  const listen = async (host: string, port: number): Promise<void> => {
    const server = createServer().listen(port, host);
    onTestFinished(() => void server.close());
    await once(server, "listening");
  };
  const at = await bindable("127.0.0.1:0");
  await expect(listen(at.host, at.port)).rejects.toThrow("EADDRINUSE");
  await listenAt("--http-addr", at, listen);
});

test("workers of node:cluster get different ports", async () => {
  const program = join(import.meta.dirname, "cluster-ports.mjs");
  const { stdout } = await promisify(execFile)(process.execPath, [program]);
  expect(new Set(stdout.split(" ")).size).toBe(2);
}, 60_000);
