/**
 * The transport interface: how a replica's messages reach its peers.
 *
 * A transport may lose, duplicate, delay and reorder messages, but never alter them. It delivers a
 * message only if the sender identified itself when it opened the stream, and named this node and
 * its cluster. It never blocks: a message that can't be sent soon is dropped, and Raft sends it
 * again.
 */
import type { Tags } from "../common/tags.ts";
import type { Member, Message, NodeId } from "../raft/message.ts";

/** Where a peer can be dialled. */
export type Peer = Member;

/** A node as it introduces itself to others. Its tags must never reach the log. */
export interface NodeInfo extends Member {
  /** undefined if this message doesn't carry the tags. */
  readonly tags?: Tags | undefined;
  /** The newest disk format that the node knows. undefined if this message doesn't say. */
  readonly format?: number | undefined;
  /** The address for Kafka's clients: "" for none, undefined if this message doesn't say. */
  readonly kafkaAddr?: string | undefined;
  /** Its `--leader-zone`: "" for none, undefined if this message doesn't say. */
  readonly leaderZone?: string | undefined;
  /** The options that members compare. undefined if this message doesn't carry them. */
  readonly options?: Tags | undefined;
}

/**
 * A message that may carry the sender's time, in milliseconds since 1970 (watch/clock-watch.ts).
 */
export type TimedMessage = Message & { readonly wallMs?: number; readonly clusterMs?: number };

/** True for messages that use the stream for entries, rather than the stream for small messages. */
export function isBulk(message: Message): boolean {
  if (message.type !== "appendRequest") return message.type === "snapshotOffer";
  return message.entries.length > 0 || message.followsEntries === true;
}

export interface Transport {
  /**
   * Sends a message. Drops it if the peer is unknown or not connected, or if its queue is full.
   *
   * Messages with entries travel separately from the small ones (votes, heartbeats, responses), so
   * that bulk data never delays an election. The order is kept within each of the two groups.
   *
   * @returns False if the message was dropped. If it had entries, the core then probes again
   *   (`unreachable`).
   */
  send(message: TimedMessage): boolean;
  /** Sets the peers to stay connected to. Streams to others are closed. */
  setPeers(peers: readonly Peer[]): void;
  /**
   * Called for each message that arrives, in order per stream. Set once, when the replica starts.
   */
  onMessage(receive: (message: TimedMessage) => void): void;
  /**
   * Called when the streams to a peer break. Messages in flight are lost. With `isDown`, a new
   * stream was refused instead. A peer that is only slow or silent never counts as down.
   */
  onUnreachable(report: (peer: NodeId, isDown?: true) => void): void;
  /** Monotonic milliseconds at which the peer was last heard; undefined if never. */
  lastContact(peer: NodeId): number | undefined;
  close(): Promise<void>;
}

/** Wraps a transport. `hear` sees each message that arrives, before the receiver does. */
export function overheard(transport: Transport, hear: (message: Message) => void): Transport {
  return {
    send: (message) => transport.send(message),
    setPeers: (peers) => transport.setPeers(peers),
    onMessage: (receive) => {
      transport.onMessage((message) => {
        hear(message);
        receive(message);
      });
    },
    onUnreachable: (report) => transport.onUnreachable(report),
    lastContact: (peer) => transport.lastContact(peer),
    close: async () => transport.close(),
  };
}
