/**
 * Measures how long each member takes to confirm what this leader sends to it.
 *
 * This module watches the messages that pass through the transport, and must never change, delay or
 * drop a message. One message at a time is timed for each member, so the cost doesn't grow with the
 * load.
 */
import type { Clock } from "../../common/clock.ts";
import type { Message, NodeId } from "../../raft/index.ts";
import { overheard } from "../../replica/transport.ts";
import type { Transport } from "../../replica/transport.ts";

/** A message that isn't confirmed in this time was probably lost, so another one is timed. */
const timedMsMax = 10_000;

interface Trip {
  /** The answer to the timed message confirms the log up to this index. */
  index: number;
  /** undefined if no message is timed. */
  sentMs: number | undefined;
  lastMs: number | undefined;
}

export class RoundTrips {
  readonly #clock: Clock;
  /** The members that this node has sent entries or heartbeats to. */
  readonly #trips = new Map<NodeId, Trip>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Milliseconds from the latest timed message until its answer. If the message had entries, this
   * includes the time that the member took to sync them to its disk. undefined before the first
   * answer.
   */
  of(peer: NodeId): number | undefined {
    return this.#trips.get(peer)?.lastMs;
  }

  /** Wraps a transport to watch the messages that pass. */
  over(transport: Transport): Transport {
    return {
      ...overheard(transport, (message) => this.#heard(message)),
      send: (message) => {
        const isSent = transport.send(message);
        if (isSent && message.type === "appendRequest") {
          this.#sent(message.to, message.prevIndex + message.entries.length);
        }
        return isSent;
      },
      setPeers: (peers) => {
        const kept = new Set(peers.map(({ id }) => id));
        for (const id of this.#trips.keys()) if (!kept.has(id)) this.#trips.delete(id);
        transport.setPeers(peers);
      },
    };
  }

  #sent(peer: NodeId, index: number): void {
    const trip = this.#trips.get(peer);
    const now = this.#clock.now();
    if (trip === undefined) this.#trips.set(peer, { index, sentMs: now, lastMs: undefined });
    else if (trip.sentMs === undefined || now - trip.sentMs > timedMsMax) {
      trip.index = index;
      trip.sentMs = now;
    }
  }

  #heard(message: Message): void {
    if (message.type !== "appendResponse" || message.rejected) return;
    const trip = this.#trips.get(message.from);
    if (trip?.sentMs === undefined || message.index < trip.index) return;
    trip.lastMs = this.#clock.now() - trip.sentMs;
    trip.sentMs = undefined;
  }
}
