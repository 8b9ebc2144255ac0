/**
 * Stands in for grpc-js between a real client and a `PricedNode`. It carries the bytes of any
 * method, and charges the node for each message. It knows nothing of the methods themselves.
 */
import { EventEmitter } from "node:events";

import { Metadata, status } from "@grpc/grpc-js";
import type { Client, StatusObject } from "@grpc/grpc-js";

import type { Clock } from "../../../../../src/common/clock.ts";
import type { ManagedChannel } from "../../../../../src/wire/managed-channel.ts";
import { localKey } from "../../../../../src/wire/node-connection.ts";
import { prices } from "./priced-node.ts";
import type { Handler, PricedNode } from "./priced-node.ts";

export interface Link {
  readonly clock: Clock;
  readonly node: PricedNode;
  /** The price of the appends in a request. */
  readonly writePriceOf: (wire: Buffer) => number;
}

type Serialize = (request: unknown) => Buffer;
type Deserialize = (wire: Buffer) => unknown;
type Answer = (error: unknown, response?: unknown) => void;

const latencyMs = 0.2;
const noTrailers = new Metadata();

/** A call as the node's handler sees it. */
class ServedCall extends EventEmitter {
  cancelled = false;
  request: unknown;
  readonly metadata: Metadata;
  readonly #path: string;
  readonly #caller: Call;

  constructor(caller: Call, path: string, metadata: Metadata) {
    super();
    this.#caller = caller;
    this.#path = path;
    this.metadata = metadata;
    this.on("error", (failure: StatusObject) => caller.reply(0, () => caller.end(failure)));
  }

  getPath(): string {
    return this.#path;
  }

  getPeer(): string {
    return "client:1";
  }

  sendMetadata(): void {
    this.#caller.reply(0, () => this.#caller.emit("metadata"));
  }

  write(response: unknown, taken: () => void): void {
    this.#caller.stream(response, taken);
  }

  end(): void {
    this.#caller.reply(0, () => this.#caller.end({ code: status.OK }));
  }
}

/** A call as the client sees it. */
class Call extends EventEmitter {
  readonly readableEnded = true;
  readonly #link: Link;
  readonly #handler: Handler;
  readonly #served: ServedCall;
  readonly #serialize: Serialize;
  readonly #deserialize: Deserialize;
  /** True once it has carried records. A read needs the peers first, and a write afterwards. */
  #isWriting = false;
  #isOver = false;

  constructor(link: Link, [path, serialize, deserialize]: Method, metadata: Metadata) {
    super();
    this.#link = link;
    this.#handler = link.node.handlerOf(path);
    this.#served = new ServedCall(this, path, metadata);
    this.#serialize = serialize;
    this.#deserialize = deserialize;
  }

  openStream(): this {
    this.#send(prices.start + prices.end, () => this.#handler.func(this.#served));
    return this;
  }

  write(request: unknown): boolean {
    this.#request(prices.message, request, (decoded) => this.#served.emit("data", decoded));
    return true;
  }

  ask(request: unknown, deadlineMs: number, answer: Answer): this {
    const { clock } = this.#link;
    const late = () => this.end({ code: status.DEADLINE_EXCEEDED });
    const timer = clock.setTimer(deadlineMs - clock.wallNow(), late);
    this.on("error", answer).on("status", () => timer.cancel());
    const respond = (failure: StatusObject | null, response: unknown, metadata?: Metadata) =>
      this.reply(prices.end, () => {
        if (failure === null) answer(null, this.#deserialize(this.#handler.serialize(response)));
        this.end(failure ?? { code: status.OK, metadata: metadata ?? noTrailers });
      });
    this.#request(prices.start, request, (decoded) => {
      this.#served.request = decoded;
      this.#handler.func(this.#served, respond);
    });
    return this;
  }

  cancel(): void {
    this.end({ code: status.CANCELLED });
  }

  end({ code, details = "", metadata = noTrailers }: Partial<StatusObject>): void {
    if (this.#isOver) return;
    this.#isOver = true;
    // As in grpc-js, the events come later, and the handler hears of any end as a cancellation.
    queueMicrotask(() => {
      const ending = { code, details, metadata };
      if (code !== status.OK) this.emit("error", Object.assign(new Error(details), ending));
      this.emit("status", ending);
    });
    this.#send(0, () => {
      this.#served.cancelled = true;
      this.#served.emit("cancelled");
    });
  }

  /** Carries a message of the node's stream to the client. */
  stream(response: unknown, taken: () => void): void {
    const wire = this.#handler.serialize(response);
    this.reply(prices.message, () => this.emit("data", this.#deserialize(wire)));
    this.#link.node.spend(0, taken);
  }

  /** Calls `arrive` at the client, once the node has had the time to send something. */
  reply(price: number, arrive: () => void): void {
    const { node, clock } = this.#link;
    const send = () =>
      node.spend(price, () => clock.setTimer(latencyMs, () => this.#isOver || arrive()));
    if (this.#isWriting) node.confirm(send);
    else send();
  }

  #request(price: number, request: unknown, handle: (decoded: unknown) => void): void {
    const { node, writePriceOf } = this.#link;
    const wire = this.#serialize(request);
    const writePrice = writePriceOf(wire);
    this.#isWriting ||= writePrice > 0;
    const start = () => handle(this.#handler.deserialize(wire));
    const isLocal = this.#served.metadata.get(localKey).length > 0;
    this.#send(price + writePrice, this.#isWriting || isLocal ? start : () => node.confirm(start));
  }

  /** Calls `arrive` at the node, once it has had the time to receive something. */
  #send(price: number, arrive: () => void): void {
    const { node, clock } = this.#link;
    clock.setTimer(latencyMs, () => node.spend(price, arrive));
  }
}

type Method = readonly [path: string, Serialize, Deserialize, ...unknown[]];

/** A channel that has only unary calls and two-way streams. No read may become a consumer. */
export function pricedChannel(link: Link): ManagedChannel {
  const client = {
    makeUnaryRequest: (
      ...call: [string, Serialize, Deserialize, unknown, Metadata, { deadline: number }, Answer]
    ) => {
      const [, , , request, metadata, { deadline }, answer] = call;
      return new Call(link, call, metadata).ask(request, deadline, answer);
    },
    makeBidiStreamRequest: (...call: [string, Serialize, Deserialize, Metadata]) =>
      new Call(link, call, call[3]).openStream(),
  };
  return {
    client: client as unknown as Client,
    capacity: () => Infinity,
    receivedBytes: () => 0,
    drop: async () => Promise.resolve(),
  };
}
