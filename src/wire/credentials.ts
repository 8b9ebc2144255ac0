/**
 * Credentials for gRPC channels: TLS or plain text, and a token with each call. The credentials
 * also keep track of their sockets.
 *
 * When grpc-js closes a channel, it sends the remaining data and waits for the other side to close
 * the connection. A peer that hangs or is cut off never does. So these credentials can destroy
 * their sockets. Otherwise, each connection to such a peer would leak a socket, and the program
 * couldn't exit.
 */
import { connect } from "node:net";
import type { Socket } from "node:net";
import { createSecureContext } from "node:tls";

import { CallCredentials, ChannelCredentials, Metadata, status } from "@grpc/grpc-js";
import type { ChannelOptions } from "@grpc/grpc-js";

import { ProglogError } from "../common/errors.ts";
import { isPlainPeer, secure } from "./handshake.ts";
import type { TlsSide } from "./handshake.ts";
import type { TlsFiles } from "./tls/tls-files.ts";

type CreateConnector = ChannelCredentials["_createSecureConnector"];
type SecureConnector = ReturnType<CreateConnector>;
type Target = Parameters<CreateConnector>[0];

/**
 * Credentials that pass all calls on to other credentials. Subclasses change how connections are
 * made.
 */
abstract class WrappedCredentials extends ChannelCredentials {
  readonly #inner: ChannelCredentials;

  constructor(inner: ChannelCredentials) {
    super();
    this.#inner = inner;
  }

  override _isSecure(): boolean {
    return this.#inner._isSecure();
  }

  override _equals(other: ChannelCredentials): boolean {
    return this === other;
  }

  override _createSecureConnector(
    target: Target,
    options: ChannelOptions,
    callCredentials?: CallCredentials,
  ): SecureConnector {
    return this.#inner._createSecureConnector(target, options, callCredentials);
  }
}

/**
 * Adds a token to other credentials. grpc-js itself sends tokens only over TLS, because anyone on
 * the network could read a token that is sent in plain text. docs/operate/security.md explains when
 * a token without TLS is acceptable.
 */
class TokenCredentials extends WrappedCredentials {
  readonly #token: CallCredentials;

  constructor(inner: ChannelCredentials, token: NonNullable<Secrets["token"]>) {
    super(inner);
    const source = typeof token === "string" ? metadataOf(token) : token;
    this.#token = CallCredentials.createFromMetadataGenerator((_, answer) => {
      if (source instanceof Metadata) {
        answer(null, source);
        return;
      }
      source.token().then(
        (text) => answer(null, metadataOf(text)),
        (thrown: unknown) => {
          const { message, retryable } = ProglogError.from(thrown);
          const code = retryable ? status.UNAVAILABLE : status.UNAUTHENTICATED;
          answer(Object.assign(new Error(message), { code }));
        },
      );
    });
  }

  override _createSecureConnector(
    ...[target, options, given]: Parameters<CreateConnector>
  ): SecureConnector {
    const all = given?.compose(this.#token) ?? this.#token;
    return super._createSecureConnector(target, options, all);
  }
}

function metadataOf(token: string): Metadata {
  const metadata = new Metadata();
  metadata.set("authorization", `Bearer ${token}`);
  return metadata;
}

/** Time limit for the new connection that a fallback to plain text needs. */
const dialMsMax = 3000;

/** Trusts the authorities that Node.js trusts by default. */
const publicAuthorities = {
  latest: async (): Promise<TlsSide> =>
    Promise.resolve({ options: {}, context: createSecureContext() }),
};

/** Credentials for TLS. The other side must have the certificate of a node, or of `serverName`. */
class TlsCredentials extends ChannelCredentials {
  readonly #secrets: Secrets;

  constructor(secrets: Secrets) {
    super();
    this.#secrets = secrets;
  }

  override _isSecure(): boolean {
    return true;
  }

  override _equals(other: ChannelCredentials): boolean {
    return this === other;
  }

  override _createSecureConnector(
    ...[, , callCredentials]: Parameters<CreateConnector>
  ): SecureConnector {
    return {
      connect: async (socket) => this.#connect(socket),
      waitForReady: async () => Promise.resolve(),
      getCallCredentials: () => callCredentials ?? CallCredentials.createEmpty(),
      destroy: () => undefined,
    };
  }

  async #connect(socket: Socket): ReturnType<SecureConnector["connect"]> {
    const { remoteAddress: host = "", remotePort: port = 0 } = socket;
    const { tls = publicAuthorities, serverName, mayBePlain = false } = this.#secrets;
    try {
      return { socket: await secure(socket, tls, serverName), secure: true };
    } catch (error) {
      if (!mayBePlain || !isPlainPeer(error)) throw error;
      socket.destroy();
      return { socket: await dial(host, port), secure: false };
    }
  }
}

async function dial(host: string, port: number): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port, noDelay: true });
    socket.setTimeout(dialMsMax, () => socket.destroy(new Error("no answer")));
    socket.once("error", reject);
    socket.once("connect", () => {
      socket.setTimeout(0);
      resolve(socket);
    });
  });
}

/** How a program proves who it is, and whom it trusts. */
export interface Secrets {
  /** An object is asked for the token of each call. */
  readonly token?: string | { token(): Promise<string> } | undefined;
  /** Without this and `serverName`, connections use plain text. */
  readonly tls?: TlsFiles | undefined;
  /** The host that the server's certificate must name. Nodes and gateways never set it. */
  readonly serverName?: string | undefined;
  /**
   * True to fall back to plain text with a node that doesn't speak TLS. There is no fallback if the
   * node's certificate is refused.
   */
  readonly mayBePlain?: boolean;
}

/** Makes the credentials for new connections. */
export function credentialsWith(secrets: Secrets): ChannelCredentials {
  const { token, tls, serverName } = secrets;
  const isPlain = tls === undefined && serverName === undefined;
  const inner = isPlain ? ChannelCredentials.createInsecure() : new TlsCredentials(secrets);
  const credentials = token === undefined ? inner : new TokenCredentials(inner, token);
  if (serverName !== undefined) serverNames.set(credentials, serverName);
  return credentials;
}

const serverNames = new WeakMap<ChannelCredentials, string>();

/** Makes the calls of a channel name the host of its credentials, by which an ingress routes. */
export function authorityOf(credentials: ChannelCredentials): ChannelOptions {
  const serverName = serverNames.get(credentials);
  return serverName === undefined ? {} : { "grpc.default_authority": serverName };
}

/** Credentials that keep track of the sockets opened with them. */
export class ManagedCredentials extends WrappedCredentials {
  readonly #sockets = new Set<Socket>();
  readonly #beforeDial: ((credentials: ManagedCredentials) => Promise<void>) | undefined;
  #isReleased = false;
  /** Called for each socket that grpc-js has connected. A TLS handshake isn't speaking yet. */
  onConnect: ((socket: Socket, hasSpoken: () => boolean) => void) | undefined;

  /** @param beforeDial Awaited before each connection. If it rejects, no connection is made. */
  constructor(
    inner: ChannelCredentials,
    beforeDial?: (credentials: ManagedCredentials) => Promise<void>,
  ) {
    super(inner);
    this.#beforeDial = beforeDial;
  }

  get isReleased(): boolean {
    return this.#isReleased;
  }

  override _createSecureConnector(...given: Parameters<CreateConnector>): SecureConnector {
    const inner = super._createSecureConnector(...given);
    return {
      connect: async (socket) => {
        this.hold(socket);
        let secured: Socket | undefined = undefined;
        this.onConnect?.(socket, () => (secured?.bytesRead ?? 0) > 0);
        const connection = await inner.connect(socket);
        secured = connection.socket;
        this.hold(secured);
        return connection;
      },
      waitForReady: async () => {
        await this.#beforeDial?.(this);
        await inner.waitForReady();
      },
      getCallCredentials: () => inner.getCallCredentials(),
      destroy: () => {
        inner.destroy();
      },
    };
  }

  /** Adds a socket to those that `release()` destroys. */
  hold(socket: Socket): void {
    this.#sockets.add(socket);
    socket.once("close", () => this.#sockets.delete(socket));
    if (this.#isReleased) socket.destroy();
  }

  /** Destroys all sockets, and any that are opened later. Resolves when they are closed. */
  async release(): Promise<void> {
    this.#isReleased = true;
    const gone = [...this.#sockets].map(
      (socket) =>
        new Promise<void>((resolve) => {
          socket.once("close", () => {
            resolve();
          });
          socket.destroy();
        }),
    );
    await Promise.all(gone);
  }
}
