/**
 * Both sides of the TLS handshake with a node.
 *
 * The node must have a certificate with the DNS name `node.proglog`, signed by a trusted authority.
 * So a client can't use its certificate to pose as a node. The name of the node's host doesn't
 * matter, so nodes can change their addresses. Only a program that names a host, such as a load
 * balancer, checks for that name instead.
 */
import { X509Certificate } from "node:crypto";
import type { Socket } from "node:net";
import { duplexPair } from "node:stream";
import type { Duplex } from "node:stream";
import { checkServerIdentity, connect, createServer } from "node:tls";
import type { SecureContext, SecureContextOptions, Server, TLSSocket } from "node:tls";

import { isNodeCertificate, nodeDnsName } from "../common/caller.ts";
import type { Caller } from "../common/caller.ts";

/** The certificate of one side, and the authorities that it trusts. */
export interface TlsSide {
  readonly options: SecureContextOptions;
  /** Made from `options`. */
  readonly context: SecureContext;
}

const handshakeMsMax = 10_000;

/** The other side answered the handshake with plain text. */
class PlainPeerError extends Error {}

/** The other side's certificate lacks the expected name. */
class WrongNameError extends Error {}

/** True if the handshake failed because the other side speaks plain text. */
export function isPlainPeer(error: unknown): boolean {
  return error instanceof PlainPeerError;
}

/** Turns a connected socket into a TLS socket. @throws Error that says what is wrong. */
export async function secure(
  socket: Socket,
  files: { readonly latest: () => Promise<TlsSide> },
  serverName?: string,
): Promise<TLSSocket> {
  const { remoteAddress = "", remotePort = 0 } = socket;
  const where = `${remoteAddress}:${String(remotePort)}`;
  // An error destroys the socket, which is checked after the wait.
  socket.on("error", () => undefined);
  const side = await files.latest();
  if (socket.destroyed) throw new Error(`${where} closed the connection`);
  return shakeHands(socket, side, { where, serverName });
}

async function shakeHands(
  socket: Duplex,
  side: TlsSide,
  { where, serverName }: { readonly where: string; readonly serverName?: string | undefined },
): Promise<TLSSocket> {
  return new Promise((resolve, reject) => {
    const secured = connect({
      socket,
      secureContext: side.context,
      servername: serverName ?? nodeDnsName,
      ALPNProtocols: ["h2"],
      checkServerIdentity: (_, certificate) => {
        if (serverName === undefined) {
          return isNodeCertificate(new X509Certificate(certificate.raw))
            ? undefined
            : new WrongNameError(notNode);
        }
        return (
          checkServerIdentity(serverName, certificate) &&
          new WrongNameError(`isn't for the host ${serverName}`)
        );
      },
    });
    secured.setTimeout(handshakeMsMax, () => secured.destroy(new Error("it doesn't answer")));
    secured.once("secureConnect", () => {
      secured.setTimeout(0);
      resolve(secured);
    });
    // Also catches errors after the handshake, until the HTTP/2 session has its own listener.
    secured.on("error", (error: Error) => reject(described(error, where)));
    secured.once("close", () => reject(new Error(`${where} closed the connection`)));
  });
}

/**
 * Makes a server that does the handshakes of the connections that are given to it. A bad
 * certificate doesn't end a connection, so that each request can be answered with the reason.
 */
export function handshakeServer(side: TlsSide, protocol: string): Server {
  const server = createServer({
    ...side.options,
    ALPNProtocols: [protocol],
    requestCert: true,
    rejectUnauthorized: false,
  });
  // A server makes its own context, and leaves out `allowPartialTrustChain`. So this sets a private
  // field of Node.js. If a later version doesn't have it, `refusalOf` finds that an intermediate
  // authority isn't trusted.
  Reflect.set(server, "_sharedCreds", side.context);
  return server;
}

/** Who has connected to a server of `handshakeServer`. */
export function callerFrom(socket: TLSSocket): Caller {
  const certificate = socket.getPeerX509Certificate();
  if (certificate === undefined) return { isSecure: true };
  if (socket.authorized) return { isSecure: true, certificate };
  const code = String(socket.authorizationError);
  return { isSecure: true, fault: certificateFault(code) ?? `isn't valid (${code})` };
}

/**
 * Does a handshake in memory between two nodes that both have these files. So OpenSSL applies all
 * the rules that it will apply later: dates, key usages, name constraints and key sizes.
 *
 * @returns What is wrong with the certificate, such as "has expired". Undefined if it's accepted.
 */
export async function refusalOf(side: TlsSide): Promise<string | undefined> {
  const [near, far] = duplexPair();
  const server = handshakeServer(side, "h2");
  const seen = new Promise<string | undefined>((resolve) => {
    server.on("secureConnection", (socket) => {
      socket.on("error", () => undefined);
      resolve(callerFrom(socket).fault);
    });
    server.on("tlsClientError", (error) => resolve(`can't be used: ${handshakeFault(error)}`));
  });
  server.emit("connection", far);
  try {
    await shakeHands(near, side, { where: "this node" });
    return await seen;
  } catch (error) {
    const cause = ((error as Error).cause ?? error) as HandshakeError;
    return certificateFault(cause.code ?? "") ?? `can't be used: ${handshakeFault(cause)}`;
  } finally {
    near.destroy();
    far.destroy();
  }
}

const notNode = `lacks the DNS name ${nodeDnsName}, so it isn't the certificate of a node`;
const plainCodes = new Set(["ERR_SSL_WRONG_VERSION_NUMBER", "ERR_SSL_PACKET_LENGTH_TOO_LONG"]);

/**
 * An error of OpenSSL. `reason` is a short text. `message` also names a place in OpenSSL's source
 * code.
 */
type HandshakeError = NodeJS.ErrnoException & { readonly reason?: string };

function described(error: HandshakeError, where: string): Error {
  const { code = "", message } = error;
  if (plainCodes.has(code)) {
    return new PlainPeerError(`${where} speaks plain text, not TLS`, { cause: error });
  }
  const fault = error instanceof WrongNameError ? message : certificateFault(code);
  const detail =
    fault === undefined
      ? `the TLS handshake with ${where} failed: ${handshakeFault(error)}`
      : `the certificate of ${where} ${fault}`;
  return new Error(detail, { cause: error });
}

/** Says why a handshake failed, on either side. */
export function handshakeFault({ code = "", reason, message }: HandshakeError): string {
  if (/ALERT_(UNKNOWN_CA|BAD_CERTIFICATE|CERTIFICATE_\w+)$/.test(code)) {
    return "the other side refuses the certificate";
  }
  if (code.endsWith("NO_APPLICATION_PROTOCOL")) {
    return "one side speaks gRPC and the other HTTP/1.1, so the port may be the wrong one";
  }
  return code === "ECONNRESET" ? "the other side ended the connection" : (reason ?? message);
}

/** Says what is wrong with a certificate. Undefined if OpenSSL's code isn't about a certificate. */
function certificateFault(code: string): string | undefined {
  switch (code) {
    case "CERT_HAS_EXPIRED":
      return "has expired";
    case "CERT_NOT_YET_VALID":
      return "isn't valid yet; check the clocks";
    case "DEPTH_ZERO_SELF_SIGNED_CERT":
    case "SELF_SIGNED_CERT_IN_CHAIN":
    case "UNABLE_TO_GET_ISSUER_CERT":
    case "UNABLE_TO_GET_ISSUER_CERT_LOCALLY":
    case "UNABLE_TO_VERIFY_LEAF_SIGNATURE":
    case "CERT_SIGNATURE_FAILURE":
      return "isn't signed by a CA in tlsCa";
    case "INVALID_PURPOSE":
      return "isn't meant for this use (extended key usage)";
    default:
      return /^CERT_|_CERT|_CA$/.test(code) ? `isn't valid (${code})` : undefined;
  }
}
