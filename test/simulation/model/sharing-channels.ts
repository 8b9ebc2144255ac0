/**
 * Channels whose frequent operations share a stream. Both ends of that stream, and the node's gate,
 * are production code. Only the gRPC call between them is simulated.
 */
import { EventEmitter, once } from "node:events";

import { Metadata } from "@grpc/grpc-js";

import type { NodeCore } from "../../../src/agent/node-core.ts";
import type { MemberHooks, NodeCalls } from "../../../src/client/grpc/node-calls.ts";
import { operations } from "../../../src/common/api/operations.ts";
import { callsHandler } from "../../../src/rpc/operations.ts";
import { resolveRpcOptions } from "../../../src/rpc/options.ts";
import { CallGate } from "../../../src/rpc/server/call-gate.ts";
import { ReaderMemory } from "../../../src/service/readers/reader-memory.ts";
import { SimulatedChannels } from "../../../src/testing/simulated/channel.ts";
import { hostOf } from "../../../src/testing/simulated/network.ts";
import type { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import { SimulatedStream } from "../../../src/testing/simulated/stream.ts";
import type { StreamParts } from "../../../src/testing/simulated/stream.ts";
import { bindings } from "../../../src/wire/bindings.ts";
import { CallStream } from "../../../src/wire/call-stream.ts";
import { callsPath } from "../../../src/wire/calls-codec.ts";
import { clusterIdKey } from "../../../src/wire/node-connection.ts";
import { SharedCalls } from "../../../src/wire/shared-calls.ts";

const options = resolveRpcOptions({ recordBytesMax: 1024, streamsMax: 1 });

type Event = readonly [name: string, value?: unknown];

/** The call as the node sees it. */
class NodeEnd extends EventEmitter {
  readonly metadata = new Metadata();
  readonly getPath = (): string => callsPath;
  cancelled = false;
  readonly #events: Event[] = [];

  serve(core: NodeCore, clock: SimulatedProcess): void {
    const identify = () => core.cluster.identify();
    const gate = new CallGate(options, { error: () => undefined }, identify, { busy: clock.busy });
    this.on("error", (status: object) => {
      this.#send(["error", Object.assign(new Error(), status)], ["status"]);
    });
    callsHandler({ gate, clock, call: core.call, readers: new ReaderMemory(clock) })(this as never);
  }

  sendMetadata(): void {
    this.#send(["metadata"]);
  }

  write(wire: Buffer, taken: () => void): void {
    this.#send(["data", wire]);
    queueMicrotask(taken);
  }

  end(): void {
    this.#send(["status"]);
  }

  #send(...events: Event[]): void {
    this.#events.push(...events);
    this.emit("sent");
  }

  async next(): Promise<Event[]> {
    // An error is one of the events.
    if (this.#events.length === 0) await once(this, "sent").catch(() => undefined);
    return this.#events.splice(0);
  }
}

/** The call as the client sees it. */
class ClientEnd extends EventEmitter {
  readonly readableEnded = true;
  readonly #stream: SimulatedStream;
  readonly #far = new NodeEnd();
  #isOver = false;

  constructor(stream: SimulatedStream, clusterId: string | null) {
    super();
    this.#stream = stream;
    if (clusterId !== null) this.#far.metadata.set(clusterIdKey, clusterId);
    stream.ask(async (core, clock) => this.#far.serve(core, clock)).catch(this.#break);
    this.#listen().catch(this.#break);
  }

  async #listen(): Promise<void> {
    while (!this.#isOver) {
      for (const event of await this.#stream.ask(async () => this.#far.next())) this.emit(...event);
    }
  }

  readonly #break = (error: unknown): void => {
    this.emit("error", error);
    this.emit("status");
  };

  write(wire: Buffer): void {
    this.#stream.ask(async () => this.#far.emit("data", wire)).catch(this.#break);
  }

  cancel(): void {
    this.#isOver = true;
    this.#stream.tell(() => {
      this.#far.cancelled = true;
      this.#far.emit("cancelled");
    });
  }
}

export class SharingChannels extends SimulatedChannels {
  readonly #parts: StreamParts;
  readonly #shared = new Map<string, SharedCalls>();
  #clusterId = (): string | null => null;

  constructor(parts: StreamParts) {
    super(parts);
    this.#parts = parts;
  }

  override nameCluster(clusterId: () => string | null, members?: MemberHooks): void {
    super.nameCluster(clusterId, members);
    this.#clusterId = clusterId;
  }

  override to(address: string): NodeCalls {
    const node = super.to(address);
    const { call: unary } = node;
    const shared = this.#shared.get(address) ?? this.#share(address);
    const call: NodeCalls["call"] = async (name, request, limits) => {
      const message = bindings[name].encodeRequest(request);
      const terms = { kind: operations[name].kind, ...limits };
      return shared.call({ name, request, message }, terms, async (one) =>
        unary(name, request, { ...limits, timeoutMs: one.timeoutMs }),
      );
    };
    return Object.assign(node, { call });
  }

  #share(address: string): SharedCalls {
    const clock = this.#parts.process;
    const open = (): CallStream => {
      const stream = new SimulatedStream(this.#parts, hostOf(address));
      const call = new ClientEnd(stream, this.#clusterId());
      const { onBusy } = this.partsFor(address);
      return new CallStream({ address, clock, call, onBusy, watchLate: () => () => false });
    };
    const shared = new SharedCalls({ clock, open, clusterId: () => this.#clusterId() });
    this.#shared.set(address, shared);
    return shared;
  }
}
