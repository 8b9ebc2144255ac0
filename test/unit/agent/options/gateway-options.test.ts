/** The option that gives a gateway a gRPC port. */
import { expect, test } from "vitest";

import { gatewayOptions } from "../../../../src/agent/options/gateway-options.ts";
import { resolveOptions } from "../../../../src/agent/options/option-sources.ts";

function proxyAddressWith(env: Readonly<Record<string, string>>): string | undefined {
  const inputs = { argv: { join: "127.0.0.1:8400" }, env, hostname: "a", readFile: () => "" };
  return gatewayOptions(resolveOptions(inputs)).rpcProxyAddr;
}

test("only its own variable turns the proxy on", () => {
  expect(proxyAddressWith({ PROGLOG_RPC_ADDR: "[::]:8400" })).toBeUndefined();
  expect(proxyAddressWith({ PROGLOG_RPC_PROXY_ADDR: "[::]:8400" })).toBe("[::]:8400");
});

test.each([
  ["127.0.0.1:5000", "can't both be 127.0.0.1:5000"],
  ["127.0.0.1:8400", "--join must name members"],
  ["yes", "PROGLOG_RPC_PROXY_ADDR"],
])("the proxy's address can't be %s", (address, message) => {
  expect(() => proxyAddressWith({ PROGLOG_RPC_PROXY_ADDR: address })).toThrow(message);
});
