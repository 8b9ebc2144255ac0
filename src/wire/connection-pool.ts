/**
 * Spreads gRPC calls over connections, so that cancelled calls never break a connection that other
 * calls use, and no call waits for a connection that is at its peer's limit of streams.
 *
 * When a call is cancelled or reaches its deadline, its HTTP/2 stream is reset. A server ends the
 * whole connection after too many resets. Servers that use nghttp2, such as Node.js, allow a burst
 * of 1000 resets, and then 33 a second. Any call may end in a reset. So a connection gets a new
 * call only if it can afford a reset of every call in flight.
 *
 * A node verifies a certificate once for each connection. So a connection on which the caller was
 * refused gets no new calls once it is a second old. The next one presents the renewed certificate.
 *
 * Invariant: the number of calls in flight on a connection plus the number of its resets is at most
 * `resetsMax`. A connection that has reached this limit is closed when its last call has ended.
 */
import { status } from "@grpc/grpc-js";

import type { Clock } from "../common/clock.ts";

const resetsMax = 800;
/** A caller that stays refused does one handshake in this time, not one for each call. */
const refusedMsMax = 1000;

/** The statuses of calls that grpc-js ended by itself, by resetting the stream. */
const resetting: ReadonlySet<number> = new Set([
  status.CANCELLED,
  status.DEADLINE_EXCEEDED,
  status.RESOURCE_EXHAUSTED,
  status.INTERNAL,
]);

const refusedCode: number = status.UNAUTHENTICATED;

export interface Connection {
  /** A limit of its own for the calls in flight. */
  readonly capacity?: () => number;
  /** Ends all calls and destroys the connection. Resolves when its sockets are closed. */
  drop(): Promise<void>;
}

/** A call of grpc-js. `status` is its last event. */
export interface PooledCall {
  on(event: "status", listener: (status: { readonly code: number }) => void): unknown;
}

interface Use<Pooled> {
  readonly connection: Pooled;
  readonly sinceMs: number;
  callsInFlight: number;
  resets: number;
  isRefused: boolean;
}

export class ConnectionPool<Pooled extends Connection> {
  readonly #connect: () => Pooled;
  readonly #clock: Pick<Clock, "now">;
  readonly #uses = new Set<Use<Pooled>>();
  readonly #dropped = new Set<Promise<void>>();
  #isClosed = false;

  /** @param connect Creates a connection, which needn't connect before its first call. */
  constructor(connect: () => Pooled, clock: Pick<Clock, "now">) {
    this.#clock = clock;
    this.#connect = connect;
  }

  /** The number of connections. */
  get connections(): number {
    return this.#uses.size;
  }

  /** Starts a call on a connection that has capacity for it. */
  start<Started extends PooledCall>(begin: (connection: Pooled) => Started): Started {
    const use = this.#withCapacity();
    const call = begin(use.connection);
    use.callsInFlight += 1;
    call.on("status", ({ code }) => {
      use.callsInFlight -= 1;
      if (resetting.has(code)) use.resets += 1;
      if (code === refusedCode) use.isRefused = true;
      if (use.callsInFlight === 0 && this.#isSpare(use)) this.#drop(use);
    });
    if (this.#isClosed) this.#drop(use);
    return call;
  }

  /**
   * True if this idle connection isn't needed: it has no capacity for calls, or another connection
   * has capacity.
   */
  #isSpare(use: Use<Pooled>): boolean {
    if (!this.#hasCapacity(use)) return true;
    return [...this.#uses].some((other) => other !== use && this.#hasCapacity(other));
  }

  #hasCapacity({ connection, callsInFlight, resets, isRefused, sinceMs }: Use<Pooled>): boolean {
    if (callsInFlight >= (connection.capacity?.() ?? Infinity)) return false;
    if (isRefused && this.#clock.now() - sinceMs >= refusedMsMax) return false;
    return callsInFlight + resets < resetsMax;
  }

  #withCapacity(): Use<Pooled> {
    for (const use of this.#uses) {
      if (this.#hasCapacity(use)) return use;
      if (use.callsInFlight === 0) this.#drop(use);
    }
    const fresh = { sinceMs: this.#clock.now(), callsInFlight: 0, resets: 0, isRefused: false };
    const use = { connection: this.#connect(), ...fresh };
    this.#uses.add(use);
    return use;
  }

  #drop(use: Use<Pooled>): void {
    if (!this.#uses.delete(use)) return;
    const dropped = use.connection.drop().finally(() => this.#dropped.delete(dropped));
    this.#dropped.add(dropped);
  }

  /**
   * Ends all calls and closes all connections. Resolves when their sockets are closed. Later calls
   * fail.
   */
  async drop(): Promise<void> {
    this.#isClosed = true;
    for (const use of this.#uses) this.#drop(use);
    await Promise.all(this.#dropped);
  }
}
