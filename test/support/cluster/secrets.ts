/**
 * The certificates that the nodes and clients of a test cluster use. They exist only if
 * PROGLOG_TEST_TLS is set (vitest.config.ts) or a test calls `useTls`. Otherwise, all connections
 * use plain text.
 */
import { Agent as PlainAgent } from "node:http";
import { Agent } from "node:https";
import { createSecureContext } from "node:tls";

import { credentials } from "@grpc/grpc-js";
import type { ChannelCredentials, ChannelOptions } from "@grpc/grpc-js";

import type { TlsParts } from "../security/certificates.ts";

let client: TlsParts | undefined;
const plainAgent = new PlainAgent({ keepAlive: true });
let agent = new Agent({ keepAlive: true });

/** Environment variables for each node. They are PEM text, so no files need to be removed. */
export const nodeVariables: Readonly<Record<string, string>> =
  process.env["PROGLOG_TEST_TLS"] === undefined ? {} : await prepare();

async function prepare(): Promise<Record<string, string>> {
  // Most suites don't use certificates, and making them needs large packages.
  const { TestAuthority } = await import("../security/certificates.ts");
  const authority = await TestAuthority.make();
  useTls(await authority.client());
  const { ca, cert, key } = await authority.node();
  return {
    PROGLOG_TLS_CA: ca.trim(),
    PROGLOG_TLS_CERT: cert.trim(),
    PROGLOG_TLS_KEY: key.trim(),
    // With TLS, nodes forward writes by default. Most tests expect the default for plain text.
    PROGLOG_FOLLOWER_WRITES: "redirect",
  };
}

/** Makes the clients of test clusters use TLS from now on. Without `parts`, they use plain text. */
export function useTls(parts?: TlsParts): void {
  client = parts;
  agent.destroy();
  // Without a shared context, each connection would parse the certificates and the key again.
  agent = new Agent({
    keepAlive: true,
    maxFreeSockets: 512,
    secureContext: createSecureContext(parts),
  });
}

export function httpScheme(): "http" | "https" {
  return client === undefined ? "http" : "https";
}

/** Keeps connections open for later requests. */
export function agentFor(url: string): PlainAgent {
  return url.startsWith("https:") ? agent : plainAgent;
}

/** Closes the connections that later requests would use again. */
export function hangUp(): void {
  plainAgent.destroy();
  agent.destroy();
}

/**
 * Credentials and options for a gRPC client that isn't ours. Such a client checks the host name in
 * the node's certificate.
 */
export function rpcSecrets(): [ChannelCredentials, ChannelOptions] {
  if (client === undefined) return [credentials.createInsecure(), {}];
  const [ca, key, cert] = [client.ca, client.key, client.cert].map((text) => Buffer.from(text));
  return [credentials.createSsl(ca, key, cert), { "grpc.ssl_target_name_override": "localhost" }];
}
