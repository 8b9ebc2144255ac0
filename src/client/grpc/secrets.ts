/**
 * The token and TLS options, with which a program authenticates itself and verifies the nodes.
 * `Client` and the command `proglog` have the same options for this.
 */
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Secrets } from "../../wire/credentials.ts";
import { TlsFiles } from "../../wire/tls/tls-files.ts";
import { checkToken, TokenSource } from "../core/servers/token.ts";

/** What a program shows to the nodes, and how it recognizes them (docs/operate/security.md). */
export interface SecretOptions {
  /**
   * The token to authenticate with, if the nodes have an access file. If it's a function, it is
   * called before the first request, and again whenever a server rejects the token.
   */
  readonly token?: string | (() => string | Promise<string>) | undefined;
  /**
   * Path or PEM text of the CA certificates for verifying the nodes. If it's set, the client uses
   * only TLS.
   */
  readonly tlsCa?: string | undefined;
  /** Path or PEM text of this program's certificate. */
  readonly tlsCert?: string | undefined;
  /** Path or PEM text of the certificate's private key. */
  readonly tlsKey?: string | undefined;
  /**
   * The host that the server's certificate must name, instead of `node.proglog`. Use it for a load
   * balancer that terminates TLS. It turns on TLS; without `tlsCa`, Node's default CAs are used.
   */
  readonly tlsServerName?: string | undefined;
}

const fileNames = ["tlsCa", "tlsCert", "tlsKey"] as const;
export const secretNames = ["token", "tlsServerName", ...fileNames] as const;

/** Checks the options and reads the files. @throws ProglogError `invalid-request` */
export function secretsFrom(options: SecretOptions, clock: Clock): Secrets {
  const {
    token: given,
    tlsCa: ca,
    tlsCert: cert,
    tlsKey: key,
    tlsServerName: serverName,
  } = options;
  if (serverName !== undefined && !isHostName(serverName)) {
    throw new ProglogError(
      "invalid-request",
      "Option tlsServerName must be a DNS name without a port, such as log.example.com.",
    );
  }
  checkToken(given);
  const token = typeof given === "function" ? new TokenSource(given, clock) : given;
  for (const name of fileNames) {
    const value: unknown = options[name];
    if (value === undefined || (typeof value === "string" && value !== "")) continue;
    throw new ProglogError("invalid-request", `Option ${name} must be a path or PEM text.`);
  }
  if ((cert === undefined) !== (key === undefined)) {
    throw new ProglogError("invalid-request", "Give both tlsCert and tlsKey, or neither.");
  }
  if (ca === undefined) {
    if (cert === undefined) return { token, serverName };
    throw new ProglogError("invalid-request", "Option tlsCert needs tlsCa.");
  }
  return { token, serverName, tls: new TlsFiles({ ca, cert, key }, clock) };
}

/** TLS can't ask for the certificate of an IP address. */
function isHostName(name: unknown): boolean {
  return typeof name === "string" && /^[\w.-]{1,253}$/.test(name) && !/^[\d.]+$/.test(name);
}
