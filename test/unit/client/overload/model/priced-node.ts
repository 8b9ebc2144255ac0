/**
 * A simulated node with its real gRPC server, and a model of its one thread. Each message has a
 * price in processor time, and waits for all earlier ones. The server measures that time, and so
 * decides by its own rules when it's busy.
 */
import type { Server } from "@grpc/grpc-js";

import type { NodeCore } from "../../../../../src/agent/node-core.ts";
import { operations } from "../../../../../src/common/api/operations.ts";
import { present } from "../../../../../src/common/assert.ts";
import { BusySignal } from "../../../../../src/common/busy-signal.ts";
import { WorkBudget } from "../../../../../src/common/work-budget.ts";
import { silentLogger } from "../../../../../src/observability/logger.ts";
import { RpcServer } from "../../../../../src/rpc/server/server.ts";

/** Processor time, as a multiple of that of a read which shares its message with others. */
export const prices = {
  read: 1,
  /** Without its records. */
  append: 2.4,
  /** Receiving or sending one message of a stream. */
  message: 1.75,
  /** Starting a unary call or a stream, and ending a unary call. */
  start: 9,
  end: 3,
};

/** A method, as grpc-js keeps it in its private field `handlers`. */
export interface Handler {
  readonly func: (call: object, answer?: unknown) => void;
  readonly serialize: (response: unknown) => Buffer;
  readonly deserialize: (wire: Buffer) => unknown;
}

export class PricedNode implements AsyncDisposable {
  /** The milliseconds for a price of 1. */
  unitMs = 0;
  /** The nodes that must answer before this one can commit, or serve a read. */
  peers: readonly PricedNode[] = [];
  readonly #clock: NodeCore["clock"];
  readonly #server: RpcServer;
  #handlers: ReadonlyMap<string, Handler> = new Map();
  #spentMs = 0;
  /** When the thread will have done all the work that has arrived. */
  #freeMs = 0;
  /** What waits for the round trip to the peers after the current one. Undefined without one. */
  #unconfirmed: (() => void)[] | undefined;

  constructor(core: NodeCore) {
    const { clock, logs, cluster, logNameOf, recordBytesMax } = core;
    const activeMs = () => this.#spentMs - Math.max(0, this.#freeMs - clock.now());
    this.#clock = clock;
    this.#server = new RpcServer({
      clock,
      logs,
      logNameOf,
      cluster,
      call: (name, request, context) => {
        if (operations[name].kind === "read") this.spend(prices.read);
        return core.call(name, request, context);
      },
      busy: new BusySignal({ now: () => clock.now(), activeMs }),
      budget: new WorkBudget(clock),
      logger: silentLogger,
      options: { recordBytesMax, streamsMax: 1000 },
      addServices: (server: Server) => {
        this.#handlers = Reflect.get(server, "handlers") as ReadonlyMap<string, Handler>;
      },
    });
  }

  handlerOf(path: string): Handler {
    return present(this.#handlers.get(path), `the node serves ${path}`);
  }

  /** Adds work behind all earlier work, and calls `done` when the thread has finished it. */
  spend(price: number, done?: () => void): void {
    const nowMs = this.#clock.now();
    this.#spentMs += price * this.unitMs;
    this.#freeMs = Math.max(this.#freeMs, nowMs) + price * this.unitMs;
    if (done !== undefined) this.#clock.setTimer(this.#freeMs - nowMs, done);
  }

  /**
   * Calls `done` after a round trip to the peers, which all requests that wait for one share. It
   * stands for the messages of Raft, which cost no time in a `TestCluster`.
   */
  confirm(done: () => void): void {
    if (this.peers.length === 0) done();
    else if (this.#unconfirmed === undefined) this.#askPeers([done]);
    else this.#unconfirmed.push(done);
  }

  #askPeers(waiting: readonly (() => void)[]): void {
    const next: (() => void)[] = (this.#unconfirmed = []);
    const hear = (): void => {
      if (this.#unconfirmed !== next) return;
      this.#unconfirmed = undefined;
      if (next.length > 0) this.#askPeers(next);
      for (const done of waiting) done();
    };
    const price = 2 * prices.message;
    for (const peer of this.peers)
      peer.spend(price, () => this.spend(price / this.peers.length, hear));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#server.close();
  }
}
