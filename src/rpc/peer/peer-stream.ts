/**
 * An outgoing stream to a peer, which reconnects until it's closed.
 *
 * If a stable stream breaks, it opens again at once. That probe shows whether the peer's process
 * has ended. Further attempts follow after short pauses. A stream counts as up when the peer has
 * answered the handshake. Each attempt has a new channel, so that the peer's name is resolved again
 * and nothing is left of the old connection.
 *
 * Invariants: there is at most one attempt at a time, and `send` never waits. At most
 * `queueBytesMax` bytes wait for the socket.
 */
import { isIP } from "node:net";

import type { ClientDuplexStream, Metadata } from "@grpc/grpc-js";

import type { Clock, Timer } from "../../common/clock.ts";
import type { Random } from "../../common/random.ts";
import { RaftService } from "../../gen/raft/v1/raft.ts";
import type { ExchangeResponse } from "../../gen/raft/v1/raft.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Message } from "../../raft/message.ts";
import type { Peer } from "../../replica/transport.ts";
import { parseAddress } from "../../wire/addresses.ts";
import type { Address } from "../../wire/addresses.ts";
import { callDirectly } from "../../wire/link/direct.ts";
import type { ManagedChannel } from "../../wire/managed-channel.ts";
import type { PeerStreamKind } from "./peer-handshake.ts";

export interface PeerStreamLimits {
  readonly queueBytesMax: number;
  readonly messageBytesMax: number;
  readonly backoffMsMin: number;
  readonly backoffMsMax: number;
  readonly handshakeMsMax: number;
}

/** The parts of a transport that its peer streams use. */
export interface PeerStreamPort {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Pick<Logger, "info" | "warn">;
  readonly limits: PeerStreamLimits;
  /** The metadata to open the stream with, or undefined while this node has no cluster. */
  greeting(peer: Peer, kind: PeerStreamKind): Metadata | undefined;
  openChannel(address: Address): ManagedChannel;
  /** Resolves to true if the host is an IP address or a name that resolves. Never rejects. */
  isFound(host: string): Promise<boolean>;
  encode(message: Message): Buffer;
  /** Called when a stream that was up breaks. */
  onBroken(peer: Peer): void;
  /** Called when the peer's address refuses connections for more than a moment. */
  onRefused(peer: Peer): void;
}

interface Try {
  readonly channel: ManagedChannel;
  readonly call: ClientDuplexStream<Buffer, ExchangeResponse>;
  /** When the peer answered the handshake. */
  upSinceMs: number | undefined;
  /** Bytes that wait for the socket. */
  queuedBytes: number;
}

/** If a stream was up for this long, the next pause is short again. */
const stableMs = 1000;
/** Time for the shortest pause and one more handshake. */
const verdictMs = 100;
/** A new peer may take this long to start and to join, before its failures are warnings. */
const startupGraceMs = 10_000;

const identity = (wire: Buffer): Buffer => wire;

export class PeerStream {
  readonly #port: PeerStreamPort;
  readonly #peer: Peer;
  readonly #kind: PeerStreamKind;
  #try: Try | undefined;
  /** Fires when the pause before the next attempt is over, or when a handshake takes too long. */
  #timer: Timer | undefined;
  /** Reports a refused probe, unless the stream comes up first. */
  #verdict: Timer | undefined;
  #isProbing = false;
  #failureCount = 0;
  /** True while the peer's name is being resolved. */
  #isLooking = false;
  #isClosed = false;
  /**
   * The last reason that was logged for a broken stream. The same reason isn't logged twice in a
   * row, unless the stream was up in between.
   */
  #loggedReason: string | undefined;
  /** When the peer's time to start ends. Undefined once that has passed, or the stream was up. */
  #graceEndMs: number | undefined;

  constructor(port: PeerStreamPort, peer: Peer, kind: PeerStreamKind) {
    this.#port = port;
    this.#peer = peer;
    this.#kind = kind;
    this.#graceEndMs = port.clock.now() + startupGraceMs;
    this.#dial();
  }

  /** Sends a message, or drops it if it can't be sent now. Returns true if it was sent. */
  send(message: Message): boolean {
    const open = this.#try;
    if (open?.upSinceMs === undefined || !open.call.writable) return false;
    const { queueBytesMax, messageBytesMax } = this.#port.limits;
    if (open.queuedBytes >= queueBytesMax) return false;
    const wire = this.#port.encode(message);
    if (wire.length > messageBytesMax) {
      const fields = { peerId: this.#peer.id, type: message.type, bytes: wire.length };
      this.#port.logger.warn({ ...fields, messageBytesMax }, "peer-message-too-large");
      return false;
    }
    if (open.queuedBytes + wire.length > queueBytesMax) return false;
    open.queuedBytes += wire.length;
    open.call.write(wire, () => {
      open.queuedBytes -= wire.length;
    });
    return true;
  }

  /** Ends a pause before the next attempt, for example because the peer has just called. */
  hurry(): void {
    if (this.#isClosed || this.#isLooking || this.#try !== undefined) return;
    this.#timer?.cancel();
    this.#dial();
  }

  /** Closes the stream permanently. Resolves when its sockets are closed. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#verdict?.cancel();
    this.#timer?.cancel();
    const open = this.#try;
    this.#try = undefined;
    open?.call.cancel();
    await open?.channel.drop();
  }

  #dial(): void {
    const address = parseAddress(this.#peer.rpcAddr);
    if (address === undefined || address.port === 0) {
      this.#pause("not an address");
      return;
    }
    if (isIP(address.host) !== 0) {
      this.#open(address);
      return;
    }
    // First check that the name can be resolved. Otherwise, if a lookup hangs, grpc-js would start
    // another lookup with each attempt.
    this.#isLooking = true;
    void this.#port.isFound(address.host).then((isFound) => {
      this.#isLooking = false;
      if (this.#isClosed) return;
      if (isFound) this.#open(address);
      else this.#pause("its name can't be resolved");
    });
  }

  #open(address: Address): void {
    const handshake = this.#port.greeting(this.#peer, this.#kind);
    if (handshake === undefined) {
      this.#pause("no cluster yet");
      return;
    }
    const channel = this.#port.openChannel(address);
    const { path, responseDeserialize } = RaftService.exchange;
    const call = channel.client.makeBidiStreamRequest(
      path,
      identity,
      responseDeserialize,
      handshake,
    );
    callDirectly(call);
    const started: Try = { channel, call, upSinceMs: undefined, queuedBytes: 0 };
    this.#try = started;
    call.on("metadata", () => {
      this.#answered(started);
    });
    call.on("error", (error: Error) => {
      if (this.#try === started && started.upSinceMs === undefined) this.#refused();
      this.#lost(started, error.message);
    });
    call.on("end", () => {
      this.#lost(started, "ended by the peer");
    });
    call.resume();
    this.#timer = this.#port.clock.setTimer(this.#port.limits.handshakeMsMax, () => {
      this.#lost(started, "no answer to the handshake");
    });
  }

  #refused(): void {
    const report = (): void => this.#port.onRefused(this.#peer);
    // A proxy may refuse for a moment, so the next attempt gets a chance. But that one may never
    // end, because a killed container loses its address.
    if (this.#isProbing) this.#verdict = this.#port.clock.setTimer(verdictMs, report);
    else report();
  }

  #answered(started: Try): void {
    if (this.#try !== started) return;
    this.#isProbing = false;
    this.#verdict?.cancel();
    this.#timer?.cancel();
    started.upSinceMs = this.#port.clock.now();
    this.#loggedReason = undefined;
    this.#graceEndMs = undefined;
    this.#port.logger.info(this.#fields(), "peer-stream-up");
  }

  #lost(started: Try, reason: string): void {
    if (this.#try !== started) return;
    this.#timer?.cancel();
    this.#try = undefined;
    started.call.cancel();
    void started.channel.drop();
    const { upSinceMs } = started;
    this.#pause(reason);
    if (upSinceMs !== undefined && this.#port.clock.now() - upSinceMs >= stableMs) {
      this.#failureCount = 0;
      this.#isProbing = true;
      this.hurry();
    }
    if (upSinceMs !== undefined) this.#port.onBroken(this.#peer);
  }

  #logFailure(reason: string): void {
    const { clock, logger } = this.#port;
    // When the grace period ends, the same reason is logged again, as a warning.
    if (clock.now() >= (this.#graceEndMs ?? Infinity)) this.#graceEndMs = undefined;
    else if (reason === this.#loggedReason) return;
    this.#loggedReason = reason;
    if (this.#graceEndMs === undefined)
      logger.warn({ ...this.#fields(), reason }, "peer-stream-down");
    else logger.info({ ...this.#fields(), reason }, "peer-stream-down");
  }

  #pause(reason: string): void {
    this.#logFailure(reason);
    const { backoffMsMin, backoffMsMax } = this.#port.limits;
    const capMs = Math.min(backoffMsMax, backoffMsMin * 2 ** Math.min(this.#failureCount + 1, 20));
    this.#failureCount++;
    const delayMs = backoffMsMin + this.#port.random.next() * Math.max(0, capMs - backoffMsMin);
    this.#timer = this.#port.clock.setTimer(this.#isProbing ? backoffMsMin : delayMs, () => {
      this.#dial();
    });
    this.#isProbing = false;
  }

  #fields(): object {
    const { id, name, rpcAddr } = this.#peer;
    return { peerId: id, peerName: name, rpcAddr, lane: this.#kind };
  }
}
