/** Where a server without an access file may listen, and which names it answers to. */
import { expect, test } from "vitest";

import {
  gatewayOptionKeys,
  nodeOptionKeys,
} from "../../../../src/agent/options/gateway-options.ts";
import { allowedHosts, refuseExposure } from "../../../../src/agent/options/open-server.ts";
import { optionTable } from "../../../../src/agent/options/option-table.ts";
import {
  completeOptions,
  gatewayListeners,
  nodeListeners,
  optionKeys,
  parseOption,
} from "../../../../src/agent/options/options.ts";
import type { OptionValues } from "../../../../src/agent/options/options.ts";

const certificate = { tlsCa: "ca.pem", tlsCert: "a.pem", tlsKey: "a-key.pem" };
const listeners = [...nodeListeners, ...gatewayListeners];
const checkOf = (given: Partial<OptionValues>) => () =>
  refuseExposure(completeOptions(given, "h"), listeners);

test.each([...new Set(listeners)])("%s must be on loopback", (key) => {
  for (const host of ["0.0.0.0", "[::]", "10.0.0.1", "a.example", "127.0.0.1.example"])
    expect(checkOf({ [key]: `${host}:1` })).toThrow("--allow-unauthenticated");
  for (const host of ["127.0.0.1", "127.3.2.1", "[::1]", "localhost"])
    expect(checkOf({ [key]: `${host}:1` })).not.toThrow();
});

test("every option with a listen address is checked, in each server that has it", () => {
  const addresses = optionKeys.filter((key) => optionTable[key].kind === "listenAddress");
  const among = (keys: readonly string[]) => new Set(addresses.filter((key) => keys.includes(key)));
  expect(new Set(nodeListeners)).toEqual(among(nodeOptionKeys));
  expect(new Set(gatewayListeners)).toEqual(among(gatewayOptionKeys));
});

test("an access file, required TLS or the flag lifts the rule, and optional TLS doesn't", () => {
  const httpAddr = "0.0.0.0:1";
  for (const given of [{ accessFile: "a.yaml" }, certificate, { allowUnauthenticated: true }])
    expect(checkOf({ httpAddr, ...given })).not.toThrow();
  expect(checkOf({ httpAddr, ...certificate, tls: "accept" })).toThrow("isn't a loopback");
});

test("an open server answers to its own and the allowed names, and a protected one to all", () => {
  const given = { advertiseHttpAddr: "A.example:1", allowHost: ["b.example"] };
  const hosts = allowedHosts(completeOptions({ ...given, allowUnauthenticated: true }, "h"));
  expect(hosts).toEqual(expect.arrayContaining(["a.example", "b.example"]));
  expect(hosts).not.toContain("*");
  expect(allowedHosts(completeOptions({ accessFile: "a.yaml" }, "h"))).toEqual(["*"]);
});

test("--allow-host takes names, but no URLs or ports", () => {
  const parse = (given: string) => parseOption("allowHost", given, "--allow-host");
  expect(parse("A.example, *.b.example,*")).toEqual(["a.example", "*.b.example", "*"]);
  for (const given of ["https://a.example", "a.example:443", "*a.example"])
    expect(() => parse(given)).toThrow("no port");
});
