/**
 * Sends Raft messages between nodes, over gRPC streams.
 *
 * A node opens two streams to each peer, each with a connection of its own: one for entries, and
 * one for messages that must not wait behind entries. Each peer also opens two streams to this
 * node. If a peer opens one of its streams again, the newer stream replaces the older one. Messages
 * are delivered in the turn of the event loop in which they arrive. This module reports the
 * addresses that it learns from handshakes, but doesn't act on them. Only `setPeers` says which
 * peers to connect to, and where.
 *
 * Invariants: a stream with a refused handshake delivers nothing. A message that can't be decoded
 * ends its stream and changes no state. Every queue has a limit.
 */
import { credentials as channelCredentials, Metadata, status } from "@grpc/grpc-js";
import type {
  ChannelCredentials,
  ServerDuplexStream,
  ServerUnaryCall,
  ServerWritableStream,
} from "@grpc/grpc-js";

import { assert } from "../../common/assert.ts";
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { LogThrottle } from "../../common/log-throttle.ts";
import type { Random } from "../../common/random.ts";
import type {
  ExchangeResponse,
  FetchSnapshotRequest,
  FetchSnapshotResponse,
  ReadSegmentRequest,
  ReadSegmentResponse,
} from "../../gen/raft/v1/raft.ts";
import type { Member, Message, NodeId } from "../../raft/message.ts";
import { isBulk } from "../../replica/transport.ts";
import type { NodeInfo, Peer, Transport } from "../../replica/transport.ts";
import type { Address } from "../../wire/addresses.ts";
import { serveDirectly } from "../../wire/link/direct.ts";
import { openManagedChannel, wideWindowBytes } from "../../wire/managed-channel.ts";
import { NameLookups } from "./name-lookups.ts";
import { handshakeMetadata, isRefusal, peerStreamKinds, readHandshake } from "./peer-handshake.ts";
import type { Handshake, PeerStreamKind, Refusal } from "./peer-handshake.ts";
import { PeerStream } from "./peer-stream.ts";
import type { PeerStreamLimits, PeerStreamPort } from "./peer-stream.ts";
import { MessageEncoder, decodeMessage } from "./raft-codec.ts";
import { readSegment } from "./segment-call.ts";
import type { PeerTarget } from "./segment-call.ts";
import { readSnapshot } from "./snapshot-stream.ts";

type InboundCall = ServerDuplexStream<Buffer, ExchangeResponse>;
type InboundStream =
  InboundCall | ServerWritableStream<FetchSnapshotRequest, FetchSnapshotResponse>;
/** A call that starts with a handshake. */
export type HandshakeCall =
  InboundStream | ServerUnaryCall<ReadSegmentRequest, ReadSegmentResponse>;

export interface PeerTransportOptions extends PeerStreamLimits {
  /** Maximum number of open streams from peers. Further ones are refused. */
  readonly inboundCountMax: number;
  /** The longest wait for the next bytes of a snapshot. */
  readonly snapshotIdleMsMax: number;
  /** The longest wait for the next bytes of a segment. */
  readonly segmentMsMax: number;
}

const peerTransportDefaults: PeerTransportOptions = Object.freeze({
  queueBytesMax: 32 * 1024 * 1024,
  messageBytesMax: 8 * 1024 * 1024,
  backoffMsMin: 50,
  backoffMsMax: 500,
  handshakeMsMax: 3000,
  inboundCountMax: 256,
  snapshotIdleMsMax: 10_000,
  segmentMsMax: 3000,
});

export interface PeerTransportParts {
  /** Returns this node. Called for each handshake, because the node's addresses may change. */
  readonly self: () => NodeInfo;
  /** Returns undefined until the node belongs to a cluster. Until then, the node has no streams. */
  readonly clusterId: () => string | undefined;
  /** Returns the disk format that this node has applied, which a peer must know. */
  readonly format?: () => number | undefined;
  /** Hears of each call from a node of another cluster. */
  readonly onForeignCluster?: (caller: Pick<Handshake, "clusterId" | "from">) => void;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: PeerStreamPort["logger"];
  readonly options?: Partial<PeerTransportOptions>;
  /** Returns the credentials for each new connection. The default is plain text. */
  readonly credentials?: () => ChannelCredentials;
}

/** How long `close` waits for the sockets to close. */
const closeMsMax = 1000;

export class PeerTransport implements Transport {
  readonly #lookups = new NameLookups();
  readonly #parts: PeerTransportParts;
  readonly #options: PeerTransportOptions;
  readonly #port: PeerStreamPort;
  readonly #peers = new Map<
    NodeId,
    { readonly peer: Peer; readonly lanes: Map<PeerStreamKind, PeerStream> }
  >();
  /** The current streams from peers, by node and kind. */
  readonly #inbound = new Map<string, { readonly from: NodeId; readonly call: InboundCall }>();
  readonly #contactMs = new Map<NodeId, number>();
  readonly #closing = new AbortController();
  readonly #refusals: LogThrottle;
  #receive: ((message: Message) => void) | undefined;
  #reportUnreachable: ((peer: NodeId, isDown?: true) => void) | undefined;
  #reportAddress: ((member: NodeInfo) => void) | undefined;
  #reportInvitation: ((from: Member) => void) | undefined;

  constructor(parts: PeerTransportParts) {
    this.#parts = parts;
    this.#refusals = new LogThrottle(parts.clock);
    this.#options = { ...peerTransportDefaults, ...parts.options };
    const { queueBytesMax, messageBytesMax } = this.#options;
    assert(queueBytesMax >= messageBytesMax, "the queue to a peer fits the largest message");
    const encoder = new MessageEncoder();
    this.#port = {
      encode: (message) => encoder.encode(message),
      clock: parts.clock,
      random: parts.random,
      logger: parts.logger,
      limits: this.#options,
      greeting: (peer, lane) => this.#handshake(peer, lane),
      openChannel: (address) => this.#openChannel(address),
      isFound: async (host) => this.#lookups.isFound(host),
      onBroken: (peer) => this.#reportUnreachable?.(peer.id),
      onRefused: (peer) => this.#reportUnreachable?.(peer.id, true),
    };
  }

  onMessage(receive: (message: Message) => void): void {
    this.#receive = receive;
  }

  onUnreachable(report: (peer: NodeId, isDown?: true) => void): void {
    this.#reportUnreachable = report;
  }

  /** Registers a listener for the addresses and tags that peers send in accepted handshakes. */
  onPeerAddress(report: (member: NodeInfo) => void): void {
    this.#reportAddress = report;
  }

  /**
   * Registers a listener for calls that name this node's id while the node doesn't belong to a
   * cluster. Such a call means that someone has added the node to the caller's cluster. The call
   * itself is refused, because the node hasn't joined yet.
   */
  onInvitation(report: (from: Member) => void): void {
    this.#reportInvitation = report;
  }

  lastContact(peer: NodeId): number | undefined {
    return this.#contactMs.get(peer);
  }

  send(message: Message): boolean {
    const lane = this.#peers.get(message.to)?.lanes.get(isBulk(message) ? "bulk" : "control");
    return lane?.send(message) ?? false;
  }

  setPeers(peers: readonly Peer[]): void {
    if (this.#closing.signal.aborted) return;
    const wanted = new Map(peers.map((peer) => [peer.id, peer]));
    wanted.delete(this.#parts.self().id);
    for (const [id, held] of this.#peers) {
      if (wanted.get(id)?.rpcAddr === held.peer.rpcAddr) continue;
      for (const lane of held.lanes.values()) void lane.close();
      this.#peers.delete(id);
      if (!wanted.has(id)) this.#forgetContact(id);
    }
    for (const [id, peer] of wanted) {
      if (this.#peers.has(id)) continue;
      const opened = peerStreamKinds.map(
        (lane) => [lane, new PeerStream(this.#port, peer, lane)] as const,
      );
      this.#peers.set(id, { peer, lanes: new Map(opened) });
    }
  }

  /** Handles Raft/Exchange: accepts a stream from a peer, or refuses it. */
  accept(call: InboundCall): void {
    // Without a listener, an error that grpc-js reports for a broken stream would be thrown.
    call.on("error", () => undefined);
    const outcome = this.checkHandshake(call);
    if (isRefusal(outcome)) {
      endWith(call, outcome);
      return;
    }
    const { from, lane = "control" } = outcome;
    const key = `${from.id} ${lane}`;
    const older = this.#inbound.get(key);
    if (older === undefined && this.#inbound.size >= this.#options.inboundCountMax) {
      endWith(call, { code: status.RESOURCE_EXHAUSTED, details: "Too many streams from peers." });
      return;
    }
    const stream = { from: from.id, call };
    this.#inbound.set(key, stream);
    if (older !== undefined) {
      endWith(older.call, { code: status.ABORTED, details: "A newer stream took its place." });
    }
    const isCurrent = (): boolean => this.#inbound.get(key) === stream;
    const forget = (): void => {
      if (!isCurrent()) return;
      this.#inbound.delete(key);
      this.#forgetContact(from.id);
    };
    serveDirectly(call);
    call.on("data", (wire: Buffer) => {
      if (isCurrent() && !this.#deliver(wire, outcome, call)) forget();
    });
    call.on("end", () => {
      forget();
      call.end();
    });
    call.on("cancelled", forget);
    call.on("close", forget);
    call.sendMetadata(new Metadata());
    this.#contactMs.set(from.id, this.#parts.clock.now());
    this.#reportAddress?.(from);
    for (const outgoing of this.#peers.get(from.id)?.lanes.values() ?? []) outgoing.hurry();
  }

  /** Checks the metadata of a call. Returns the handshake, or a refusal with the reason. */
  checkHandshake(call: HandshakeCall): Handshake | Refusal {
    if (this.#closing.signal.aborted) {
      return { code: status.UNAVAILABLE, details: "The node is stopping." };
    }
    const { self, clusterId, format } = this.#parts;
    const local = { self: self(), clusterId: clusterId(), format: format?.() };
    const outcome = readHandshake(call.metadata, local);
    if (!isRefusal(outcome)) return outcome;
    // An invitation is a normal step of joining. The caller warns if this node never joins.
    if (outcome.invitedBy === undefined) this.#tellRefusal(call.getPeer(), outcome.details);
    else this.#reportInvitation?.(outcome.invitedBy);
    if (outcome.foreignCaller !== undefined) this.#parts.onForeignCluster?.(outcome.foreignCaller);
    return outcome;
  }

  #tellRefusal(address: string, reason: string): void {
    if (!this.#refusals.isDue(reason)) return;
    this.#parts.logger.warn({ address, reason }, "peer-refused");
  }

  /**
   * Fetches a snapshot from a peer. The call is cancelled when the loop over the parts ends, the
   * signal aborts, the transport closes, or the next part takes too long.
   *
   * @throws ProglogError with the peer's code, or `unavailable` if the peer can't be reached.
   */
  async *fetchSnapshot(
    peer: Peer,
    request: FetchSnapshotRequest,
    signal: AbortSignal,
  ): AsyncGenerator<FetchSnapshotResponse, void, undefined> {
    yield* readSnapshot(request, this.#asking(peer, signal, this.#options.snapshotIdleMsMax));
  }

  /**
   * Reads a piece of a segment from a peer. The call is cancelled if the signal aborts, the
   * transport closes, or the answer takes too long.
   *
   * @throws ProglogError with the peer's code, or `unavailable` if the peer can't be reached.
   */
  async readSegment(
    peer: Peer,
    request: ReadSegmentRequest,
    signal: AbortSignal,
  ): Promise<ReadSegmentResponse> {
    return readSegment(request, this.#asking(peer, signal, this.#options.segmentMsMax));
  }

  #asking(peer: Peer, signal: AbortSignal, idleMsMax: number): PeerTarget {
    return {
      clock: this.#parts.clock,
      idleMsMax,
      peer,
      metadata: this.#handshake(peer, undefined),
      openChannel: (address) => this.#openChannel(address),
      signal: AbortSignal.any([signal, this.#closing.signal]),
    };
  }

  async close(): Promise<void> {
    if (this.#closing.signal.aborted) return;
    this.#closing.abort(new ProglogError("unavailable", "The node is stopping."));
    for (const { call } of this.#inbound.values()) {
      endWith(call, { code: status.UNAVAILABLE, details: "The node is stopping." });
    }
    this.#inbound.clear();
    const outgoing = [...this.#peers.values()].flatMap((held) => [...held.lanes.values()]);
    this.#peers.clear();
    this.#contactMs.clear();
    const waiting = new AbortController();
    const late = sleep(this.#parts.clock, closeMsMax, waiting.signal).catch(() => undefined);
    await Promise.race([Promise.all(outgoing.map((lane) => lane.close())), late]);
    waiting.abort();
  }

  /** @returns False if the message can't be decoded. Its stream has then been ended. */
  #deliver(wire: Buffer, handshake: Handshake, call: InboundCall): boolean {
    const { from, to } = handshake;
    let message: Message;
    try {
      message = decodeMessage(wire, { from: from.id, to });
    } catch (error) {
      const reason = ProglogError.from(error).message;
      this.#parts.logger.warn({ peerId: from.id, reason }, "peer-message-malformed");
      endWith(call, { code: status.INVALID_ARGUMENT, details: reason });
      return false;
    }
    this.#contactMs.set(from.id, this.#parts.clock.now());
    this.#receive?.(message);
    return true;
  }

  /**
   * Forgets when another node was last heard from, unless that node is a peer or has an open stream
   * to this node.
   */
  #forgetContact(id: NodeId): void {
    const isHeard = [...this.#inbound.values()].some((stream) => stream.from === id);
    if (!isHeard && !this.#peers.has(id)) this.#contactMs.delete(id);
  }

  #handshake(peer: Peer, lane: PeerStreamKind | undefined): Metadata | undefined {
    const clusterId = this.#parts.clusterId();
    if (clusterId === undefined) return undefined;
    return handshakeMetadata({ clusterId, from: this.#parts.self(), to: peer.id, lane });
  }

  #openChannel(address: Address): ReturnType<typeof openManagedChannel> {
    const credentials = this.#parts.credentials?.() ?? channelCredentials.createInsecure();
    const { messageBytesMax } = this.#options;
    // Raft messages go over these streams, so this node must notice within seconds that a peer is
    // cut off.
    const limits = { messageBytesMax, keepAliveMs: 1000, windowBytesMax: wideWindowBytes };
    return openManagedChannel(address, credentials, { ...limits, clock: this.#parts.clock });
  }
}

/** Ends a call on the server with a status. grpc-js takes the status from an emitted error. */
export function endWith(call: InboundStream, refusal: Refusal): void {
  call.emit("error", refusal);
}
