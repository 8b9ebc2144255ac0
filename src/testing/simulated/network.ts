/**
 * The network between simulated nodes. It carries Raft messages, calls and snapshots over links
 * that can lose, duplicate, delay and reorder them, and that can be cut.
 *
 * A link is one direction from one host to another. Raft messages go through the real codec, so
 * nodes share no memory, and the bytes of a message are fixed when it leaves. The rules of real
 * streams hold here too. A message never reaches the wrong node, or a node of another cluster. If a
 * stream breaks, its sender notices that sooner or later. A cut link drops messages silently.
 */
import { ProglogError } from "../../common/errors.ts";
import type { Member, Message, NodeId } from "../../raft/index.ts";
import { isBulk } from "../../replica/transport.ts";
import type { NodeInfo, Peer, Transport } from "../../replica/transport.ts";
import { decodeMessage, encodeMessage } from "../../rpc/peer/raft-codec.ts";
import type { SeededRandom } from "../seeded-random.ts";
import type { Simulation } from "../simulation.ts";
import type { SimulatedProcess } from "./process.ts";

/** How a link behaves. */
export interface LinkFaults {
  readonly lossRate: number;
  readonly duplicateRate: number;
  readonly delayMsMin: number;
  readonly delayMsMax: number;
  /** Share of messages with an extra delay, `longDelayMs` on average. */
  readonly longDelayRate: number;
  readonly longDelayMs: number;
  /** False if messages arrive in the order in which they were sent. */
  readonly reorders: boolean;
  /**
   * Rounds arrival times up to a multiple of this, so that many messages arrive at the same
   * instant. 0 turns the rounding off.
   */
  readonly gridMs?: number;
  /** The rate for entries. Other messages have their own connection, and don't wait for them. */
  readonly bytesPerSecond?: number;
}

export const goodLink: LinkFaults = Object.freeze({
  lossRate: 0,
  duplicateRate: 0,
  delayMsMin: 0.1,
  delayMsMax: 1,
  longDelayRate: 0,
  longDelayMs: 0,
  reorders: false,
});

/** The process at a host. */
export interface Endpoint {
  readonly process: SimulatedProcess;
  readonly self: Member;
  readonly clusterId: () => string | null;
  readonly transport: SimulatedTransport;
}

/** Observes every Raft message, for checks and traces. */
export interface NetworkObserver {
  sent(message: Message, wire: Buffer): void;
  delivered(message: Message, wire: Buffer): void;
  lost(message: Message, why: "cut" | "loss" | "down" | "refused"): void;
}

/** Longest time until a sender notices that its link is cut. */
const keepAliveMs = 3000;
const reconnectMsMax = 300;
/** How often a node dials peers that it hasn't heard from. */
const greetingMs = 1000;

interface Link {
  isCut: boolean;
  /** True if entries and offers of snapshots get lost. They have a connection of their own. */
  dropsEntries: boolean;
  /** The rate for entries, if it differs from that of other links. */
  bytesPerSecond: number | undefined;
  /** True if the sender has noticed that its stream is broken. */
  isBroken: boolean;
  lastArrivalMs: number;
  /** When the entries that were sent so far will have left. */
  freeMs: number;
  /** True while a ping waits behind entries that were dropped. */
  isPinging: boolean;
}

const whole = { isCut: false, dropsEntries: false, bytesPerSecond: undefined };

export class SimulatedNetwork {
  readonly simulation: Simulation;
  readonly random: SeededRandom;
  faults: LinkFaults = goodLink;
  observer: NetworkObserver | undefined;
  /** Returns how long a request with this name is held up on its way to a host. */
  lateMsOf: (name: string, host: string) => number = () => 0;
  /** The endpoints by host, which is the part of an address before the port. */
  readonly #endpoints = new Map<string, Endpoint>();
  readonly #links = new Map<string, Link>();

  constructor(simulation: Simulation, random: SeededRandom) {
    this.simulation = simulation;
    this.random = random;
  }

  attach(host: string, endpoint: Endpoint): void {
    this.#endpoints.set(host, endpoint);
    endpoint.process.onEnd(() => {
      if (this.#endpoints.get(host) === endpoint) this.#detach(host, { isSilent: false });
    });
  }

  /** Removes a host before its process ends, so that nothing closes its peers' streams. */
  powerOff(host: string): void {
    if (this.#endpoints.has(host)) this.#detach(host, { isSilent: true });
  }

  /** Breaks the stream from one host to another. With `isRefused`, the next attempt fails too. */
  reset(from: string, to: string, { isRefused }: { readonly isRefused: boolean }): void {
    this.#break(from, to);
    const sender = this.#endpoints.get(from);
    if (!isRefused || sender === undefined || this.isCut(from, to) || this.isCut(to, from)) return;
    const refuse = (): void => sender.transport.broken(to, true);
    this.simulation.schedule(2 * this.faults.delayMsMax, refuse, sender.process);
  }

  endpoint(host: string): Endpoint | undefined {
    return this.#endpoints.get(host);
  }

  /** Cuts the link from one host to another. The opposite direction is a separate link. */
  cut(from: string, to: string): void {
    const link = this.#link(from, to);
    if (link.isCut) return;
    link.isCut = true;
    const delayMs = this.random.between(0, keepAliveMs);
    this.simulation.schedule(delayMs, () => {
      if (link.isCut) this.#break(from, to);
    });
  }

  isCut(from: string, to: string): boolean {
    return this.#link(from, to).isCut;
  }

  /** Drops the entries from one host to another, while heartbeats and calls still pass. */
  silenceEntries(from: string, to: string): void {
    this.#link(from, to).dropsEntries = true;
  }

  /** Limits the rate of the entries from one host to another. */
  thin(from: string, to: string, bytesPerSecond: number): void {
    this.#link(from, to).bytesPerSecond = bytesPerSecond;
  }

  /** Repairs the link from one host to another. */
  mend(from: string, to: string): void {
    Object.assign(this.#link(from, to), whole);
  }

  /** Repairs all links. */
  heal(): void {
    for (const link of this.#links.values()) Object.assign(link, whole);
  }

  /** Opens new streams on all links, so that new messages don't wait behind late ones. */
  renewStreams(): void {
    for (const link of this.#links.values()) {
      link.lastArrivalMs = 0;
      link.freeMs = 0;
    }
  }

  /** Sends a message. @returns False if the sender knows that it has no stream. */
  send(sender: Endpoint, peer: Peer, message: Message): boolean {
    const from = hostOf(sender.self.rpcAddr);
    const to = hostOf(peer.rpcAddr);
    const link = this.#link(from, to);
    if (link.isBroken) {
      this.#reconnect(link, to);
      return false;
    }
    const wire = encodeMessage(message);
    this.observer?.sent(message, wire);
    const isCut = link.isCut || (link.dropsEntries && isBulk(message));
    if (isCut || this.random.chance(this.faults.lossRate)) {
      this.observer?.lost(message, isCut ? "cut" : "loss");
      if (isCut && !link.isCut) this.#pingInVain(link, sender, to);
      return true;
    }
    const leave = (): void => {
      const copies = this.random.chance(this.faults.duplicateRate) ? 2 : 1;
      for (let copy = 0; copy < copies; copy += 1) {
        this.simulation.schedule(this.#delayMs(link), () => {
          this.#deliver(sender, to, message, wire);
        });
      }
    };
    const waitMs = isBulk(message) ? this.#queue(link, wire.length) : 0;
    if (waitMs > 0) this.simulation.schedule(waitMs, leave);
    else leave();
    return true;
  }

  /** @returns How long it takes until these bytes have left. */
  #queue(link: Link, bytes: number): number {
    const { nowMs } = this.simulation;
    const bytesPerSecond = link.bytesPerSecond ?? this.faults.bytesPerSecond ?? Infinity;
    link.freeMs = Math.max(link.freeMs, nowMs) + (1000 * bytes) / bytesPerSecond;
    return link.freeMs - nowMs;
  }

  /** As with TCP, a connection that carries nothing any more is given up after its next ping. */
  #pingInVain(link: Link, sender: Endpoint, to: string): void {
    if (link.isPinging) return;
    link.isPinging = true;
    this.simulation.schedule(keepAliveMs, () => {
      link.isPinging = false;
      this.simulation.schedule(0, () => sender.transport.broken(to), sender.process);
    });
  }

  /** Opens a stream without sending a message, so that the other end learns this node's address. */
  greet(sender: Endpoint, id: NodeId, host: string): void {
    const link = this.#link(hostOf(sender.self.rpcAddr), host);
    // A real node redials a peer even if it has nothing to send (rpc/peer/peer-stream.ts).
    if (link.isBroken) this.#reconnect(link, host);
    if (link.isCut || this.random.chance(this.faults.lossRate)) return;
    this.simulation.schedule(this.#delayMs(link), () => {
      const target = this.#endpoints.get(host);
      const isMeant = target?.self.id === id && !link.isCut;
      if (!isMeant || target.clusterId() !== sender.clusterId()) return;
      this.simulation.schedule(
        0,
        () => {
          target.transport.greeted(sender.self);
        },
        target.process,
      );
    });
  }

  #reconnect(link: Link, to: string): void {
    if (link.isCut || !this.#endpoints.has(to)) return;
    this.simulation.schedule(this.random.between(0, reconnectMsMax), () => {
      if (!link.isCut && this.#endpoints.has(to)) link.isBroken = false;
    });
  }

  #delayMs(link: Link): number {
    const { gridMs = 0 } = this.faults;
    const delayMs = this.#anyDelayMs(link);
    if (gridMs === 0) return delayMs;
    const { nowMs } = this.simulation;
    return Math.ceil((nowMs + delayMs) / gridMs) * gridMs - nowMs;
  }

  #anyDelayMs(link: Link): number {
    const { delayMsMin, delayMsMax, longDelayRate, longDelayMs, reorders } = this.faults;
    let delayMs = this.random.between(delayMsMin, delayMsMax);
    if (this.random.chance(longDelayRate)) delayMs += this.random.exponential(longDelayMs);
    if (reorders) return delayMs;
    const { nowMs } = this.simulation;
    link.lastArrivalMs = Math.max(link.lastArrivalMs, nowMs + delayMs);
    return link.lastArrivalMs - nowMs;
  }

  #deliver(sender: Endpoint, host: string, message: Message, wire: Buffer): void {
    const target = this.#endpoints.get(host);
    if (target === undefined || this.#link(hostOf(sender.self.rpcAddr), host).isCut) {
      this.observer?.lost(message, target === undefined ? "down" : "cut");
      return;
    }
    const clusterId = sender.clusterId();
    const isMeant = target.self.id === message.to && clusterId !== null;
    if (!isMeant || target.clusterId() !== clusterId) {
      this.observer?.lost(message, "refused");
      return;
    }
    // This runs in the receiver's process. A paused process gets the message after it resumes.
    this.simulation.schedule(
      0,
      () => {
        // The receiver needs its own copy, because it writes a file id and a barrier into the
        // frames.
        const ends = { from: message.from, to: message.to };
        this.observer?.delivered(message, wire);
        // Peers have connections of their own, so their messages only delay those of clients. They
        // cost less, because a busy leader would put many entries into one.
        target.process.takeMessage(1 / 10);
        target.transport.receive(decodeMessage(Buffer.from(wire), ends), sender.self);
      },
      target.process,
    );
  }

  /**
   * Called when the process at a host ends. The other nodes notice that at once or, if the host is
   * silent, at their next ping. The next process at the host starts with new streams.
   */
  #detach(host: string, { isSilent }: { readonly isSilent: boolean }): void {
    this.#endpoints.delete(host);
    for (const other of this.#endpoints.keys()) {
      this.simulation.schedule(this.random.between(0, isSilent ? keepAliveMs : 5), () => {
        const isDown = !this.#endpoints.has(host);
        if (isDown || !isSilent) this.reset(other, host, { isRefused: isDown && !isSilent });
      });
      this.#link(host, other).isBroken = false;
    }
  }

  #break(from: string, to: string): void {
    const link = this.#link(from, to);
    if (link.isBroken) return;
    link.isBroken = true;
    const sender = this.#endpoints.get(from);
    if (sender === undefined) return;
    this.simulation.schedule(
      0,
      () => {
        sender.transport.broken(to);
      },
      sender.process,
    );
  }

  #link(from: string, to: string): Link {
    const key = `${from}>${to}`;
    let link = this.#links.get(key);
    if (link === undefined) {
      link = { ...whole, isBroken: false, lastArrivalMs: 0, freeMs: 0, isPinging: false };
      this.#links.set(key, link);
    }
    return link;
  }

  /**
   * Runs a function at a host, as a network call does. Request and answer each travel with the
   * faults of their link. In the meantime, either process may be paused or may end.
   *
   * @throws ProglogError `unavailable` if no process runs at the host; the error that `lost`
   *   returns if no answer arrives; the function's own error, if it fails.
   */
  async call<T>(caller: Caller, host: string, work: (at: Endpoint) => Promise<T>): Promise<T> {
    const { process, timeoutMs } = caller;
    return new Promise<T>((resolve, reject) => {
      const giveUp = (): void => reject(caller.lost());
      const timer =
        caller.isKeepAlive === true
          ? process.setRoutineTimer(timeoutMs, giveUp)
          : process.setTimer(timeoutMs, giveUp);
      const answer = (settle: () => void): void => {
        this.#travel(host, caller.host, () => {
          this.simulation.schedule(
            0,
            () => {
              timer.cancel();
              settle();
            },
            process,
          );
        });
      };
      const arrive = (): void => {
        const target = this.#endpoints.get(host);
        if (target === undefined) {
          const error = new ProglogError("unavailable", `Nothing answers at ${host}.`);
          answer(() => {
            reject(error);
          });
          return;
        }
        this.#serve(target, work, caller, (outcome) => {
          answer(() => {
            if ("error" in outcome) reject(outcome.error);
            else resolve(outcome.value);
          });
        });
      };
      this.#travel(caller.host, host, arrive, process.busyMs);
    });
  }

  /**
   * Runs the function in the target's process. If that process ends first, the outcome is the error
   * for a call without an answer.
   */
  #serve<T>(
    target: Endpoint,
    work: (at: Endpoint) => Promise<T>,
    caller: Caller,
    finish: (outcome: { readonly value: T } | { readonly error: unknown }) => void,
  ): void {
    const forget = target.process.onEnd(() => {
      finish({ error: caller.lost() });
    });
    this.simulation.schedule(
      0,
      () => {
        work(target)
          .then(
            (value) => {
              finish({ value });
            },
            (error: unknown) => {
              finish({ error });
            },
          )
          .finally(forget);
      },
      target.process,
    );
  }

  /** Delivers a request or an answer. If the network loses it, `arrive` never runs. */
  #travel(from: string, to: string, arrive: () => void, waitMs = 0): void {
    const link = this.#link(from, to);
    if (from !== to && (link.isCut || this.random.chance(this.faults.lossRate))) return;
    this.simulation.schedule(waitMs + this.#delayMs(link), arrive);
  }
}

/** The caller of a function at another host. */
export interface Caller {
  readonly host: string;
  readonly process: SimulatedProcess;
  readonly timeoutMs: number;
  /** True if the timeout only detects silence, so that its timer is routine. */
  readonly isKeepAlive?: boolean;
  /** Makes the error for a call without an answer. */
  readonly lost: () => ProglogError;
}

/** Returns the host of an address. */
export function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(":"));
}

/** The transport port of one process on the simulated network. */
export class SimulatedTransport implements Transport {
  readonly #network: SimulatedNetwork;
  readonly #endpoint: () => Endpoint;
  /** These times are on the routine's timeline, because heartbeats are. */
  readonly #contactMs = new Map<NodeId, number>();
  readonly #known = new Map<NodeId, NodeInfo>();
  #peers = new Map<NodeId, Peer>();
  #receive: (message: Message) => void = () => undefined;
  #unreachable: (peer: NodeId, isDown?: true) => void = () => undefined;
  #heard: (member: NodeInfo) => void = () => undefined;
  #isClosed = false;
  #isGreeting = false;

  /** @param endpoint Returns this transport's endpoint, which is created after the transport. */
  constructor(network: SimulatedNetwork, endpoint: () => Endpoint) {
    this.#network = network;
    this.#endpoint = endpoint;
  }

  send(message: Message): boolean {
    const peer = this.#peers.get(message.to);
    const endpoint = this.#endpoint();
    if (peer === undefined || this.#isClosed || endpoint.clusterId() === null) return false;
    return this.#network.send(endpoint, peer, message);
  }

  setPeers(peers: readonly Peer[]): void {
    this.#peers = new Map(peers.map((peer) => [peer.id, peer]));
    if (this.#isGreeting) return;
    this.#isGreeting = true;
    this.#greet();
  }

  /**
   * Regularly opens a stream to each peer that this node hasn't heard from recently, so that the
   * peer knows this node's address.
   */
  #greet(): void {
    const endpoint = this.#endpoint();
    const { process } = endpoint;
    if (this.#isClosed || process.isGone) return;
    for (const { id, rpcAddr } of this.#peers.values()) {
      const silentMs = process.now() - (this.lastContact(id) ?? -Infinity);
      if (silentMs > greetingMs) this.#network.greet(endpoint, id, hostOf(rpcAddr));
    }
    process.setRoutineTimer(greetingMs, () => {
      this.#greet();
    });
  }

  /** Called when a peer has dialled this node. */
  greeted(from: NodeInfo): void {
    if (this.#isClosed || this.#known.get(from.id) === from) return;
    this.#known.set(from.id, from);
    this.#heard(from);
  }

  onMessage(receive: (message: Message) => void): void {
    this.#receive = receive;
  }

  onUnreachable(report: (peer: NodeId, isDown?: true) => void): void {
    this.#unreachable = report;
  }

  /** `report` is called when a peer connects, with the addresses that the peer announces. */
  onPeerAddress(report: (member: NodeInfo) => void): void {
    this.#heard = report;
  }

  lastContact(peer: NodeId): number | undefined {
    const contactMs = this.#contactMs.get(peer);
    return contactMs === undefined ? undefined : contactMs + this.#network.simulation.skippedMs;
  }

  receive(message: Message, from: Member): void {
    if (this.#isClosed) return;
    const { skippedMs } = this.#network.simulation;
    this.#contactMs.set(from.id, this.#endpoint().process.now() - skippedMs);
    this.greeted(from);
    this.#receive(message);
  }

  /** Called when the stream to a host has broken or, with `isDown`, a new one was refused. */
  broken(host: string, isDown?: true): void {
    if (this.#isClosed) return;
    for (const peer of this.#peers.values()) {
      if (hostOf(peer.rpcAddr) === host) this.#unreachable(peer.id, isDown);
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
  }
}
