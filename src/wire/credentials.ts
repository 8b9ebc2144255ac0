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

import { CallCredentials, ChannelCredentials, Metadata, status } from "@grpc/grpc-js";
import type { ChannelOptions } from "@grpc/grpc-js";

import { ProglogError } from "../common/errors.js";
import { isPlainPeer, secure } from "./handshake.js";
import type { TlsFiles } from "./tls/tls-files.js";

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

/** Credentials for TLS. The other side must have the certificate of a node. */
class TlsCredentials extends ChannelCredentials {
  readonly #files: TlsFiles;
  readonly #mayBePlain: boolean;

  constructor(files: TlsFiles, mayBePlain: boolean) {
    super();
    this.#files = files;
    this.#mayBePlain = mayBePlain;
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
    try {
      return { socket: await secure(socket, this.#files), secure: true };
    } catch (error) {
      if (!this.#mayBePlain || !isPlainPeer(error)) throw error;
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
  /** If undefined, connections use plain text. */
  readonly tls?: TlsFiles | undefined;
  /**
   * True to fall back to plain text with a node that doesn't speak TLS. There is no fallback if the
   * node's certificate is refused.
   */
  readonly mayBePlain?: boolean;
}

/** Makes the credentials for new connections. */
export function credentialsWith({ token, tls, mayBePlain = false }: Secrets): ChannelCredentials {
  const credentials =
    tls === undefined ? ChannelCredentials.createInsecure() : new TlsCredentials(tls, mayBePlain);
  return token === undefined ? credentials : new TokenCredentials(credentials, token);
}

/** Credentials that keep track of the sockets opened with them. */
export class HeldCredentials extends WrappedCredentials {
  readonly #sockets = new Set<Socket>();
  readonly #beforeDial: ((held: HeldCredentials) => Promise<void>) | undefined;
  #isReleased = false;
  /** Called for each socket that grpc-js has connected. */
  onConnect: (() => void) | undefined;

  /** @param beforeDial Awaited before each connection. If it rejects, no connection is made. */
  constructor(inner: ChannelCredentials, beforeDial?: (held: HeldCredentials) => Promise<void>) {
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
        this.onConnect?.();
        const connection = await inner.connect(socket);
        this.hold(connection.socket);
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
