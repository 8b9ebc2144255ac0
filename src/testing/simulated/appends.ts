/**
 * Streams of appends over the simulated network, for clients and between nodes. They replace only
 * the gRPC call. The client's producers and the nodes' relay are production code.
 *
 * A node handles a message as its gRPC service does, with the same codec and checks, so the
 * caller gets the same error codes and outcomes.
 */
import { EventEmitter } from "node:events";

import { peerMessageBytesMax } from "../../agent/node-core.ts";
import type { NodeCore } from "../../agent/node-core.ts";
import type { ProduceBatchCall } from "../../client/grpc/node-calls.ts";
import { ProglogError } from "../../common/errors.ts";
import { batchAppendFrom, concernFrom } from "../../rpc/log/log-messages.ts";
import { markedIfBusy } from "../../rpc/log/produce-batch.ts";
import { RelayStream } from "../../rpc/peer/relay-stream.ts";
import type { RelayLimits } from "../../rpc/peer/relay-stream.ts";
import { produceErrorFrom } from "../../rpc/server/grpc-errors.ts";
import { everyLog } from "../../security/log-scope.ts";
import { waitsForReplication } from "../../service/api.ts";
import type { AppendAnswer, AppendRequest } from "../../service/api.ts";
import { recordsOf } from "../../service/log-sources.ts";
import { decodeBatchRequest, encodeBatchRequest, separate } from "../../wire/log-codec.ts";
import type { BatchId, BatchRequest, BatchResponse, Multiplexed } from "../../wire/log-codec.ts";
import { hostOf } from "./network.ts";
import { clusterRefusal, SimulatedStream } from "./stream.ts";
import type { StreamParts } from "./stream.ts";

const limits: RelayLimits = {
  relayCountMax: 16_384,
  relayBytesMax: 64 * 1024 * 1024,
  relayConnectMsMax: 1000,
  relayTimeoutMs: 2000,
  messageBytesMax: peerMessageBytesMax,
};
/** Maximum number of messages that a connection takes at once. More have to wait for `drain`. */
const bufferedMax = 4;

/** The streams over which a node relays appends, to current and former leaders. */
export class SimulatedRelays {
  readonly #parts: StreamParts;
  readonly #streams = new Map<string, RelayStream>();

  constructor(parts: StreamParts) {
    this.#parts = parts;
  }

  async produce(
    rpcAddr: string,
    request: AppendRequest,
    signal: AbortSignal | undefined,
  ): Promise<AppendAnswer> {
    // Appends that wait for copies have a stream of their own, as between real nodes.
    const key = `${rpcAddr} ${String(waitsForReplication(request.writeConcern))}`;
    const stream = this.#streams.get(key) ?? this.#open(rpcAddr);
    this.#streams.set(key, stream);
    return stream.produce(request, signal);
  }

  #open(rpcAddr: string): RelayStream {
    const link = () => ({
      address: rpcAddr,
      produceBatch: () => new SimulatedAppends(this.#parts, rpcAddr, { isForwarded: true }),
      drop: async () => Promise.resolve(),
    });
    return new RelayStream(link, { clock: this.#parts.process, limits });
  }
}

interface AppendStreamOptions {
  /** True if a node relays the appends. */
  readonly isForwarded?: boolean;
  /** A node of another cluster refuses the stream. */
  readonly clusterId?: string | null;
}

export class SimulatedAppends extends EventEmitter implements ProduceBatchCall {
  /** Always true, because answers are emitted at once and never buffered. */
  readonly readableEnded = true;
  readonly #parts: StreamParts;
  readonly #stream: SimulatedStream;
  readonly #isForwarded: boolean;
  /**
   * The open requests, by id, that may have to wait for more copies after their commit. Aborting a
   * request's controller ends that wait.
   */
  readonly #patient = new Map<BatchId, AbortController>();
  #buffered = 0;
  #isOver = false;

  constructor(parts: StreamParts, rpcAddr: string, options: AppendStreamOptions) {
    super();
    this.#parts = parts;
    this.#stream = new SimulatedStream(parts, hostOf(rpcAddr));
    this.#isForwarded = options.isForwarded === true;
    void this.#awaitAnswer(
      this.#stream.ask(async (core) =>
        Promise.resolve(clusterRefusal(core, options.clusterId ?? null)),
      ),
      "metadata",
    );
  }

  write(message: BatchRequest | Multiplexed<BatchRequest>): boolean {
    return separate(message)
      .map((request) => this.#write(request))
      .every(Boolean);
  }

  #write(request: BatchRequest): boolean {
    const { id } = request;
    if (request.isWithdrawn === true) {
      this.#withdraw([id]);
      return true;
    }
    const wire = encodeBatchRequest(request);
    const wait = new AbortController();
    if (waitsForReplication(concernFrom(request).writeConcern)) this.#patient.set(id, wait);
    const answer = this.#stream.ask(
      async (core, { busy }) =>
        markedIfBusy(await this.#append(core, { id, wire }, wait.signal), wire.length, busy),
      "append",
    );
    const hear = (response: BatchResponse): BatchResponse => {
      if ("isBusy" in response) this.#parts.onBusy?.();
      return response;
    };
    void this.#awaitAnswer(
      answer.then(hear).finally(() => this.#patient.delete(id)),
      "data",
    );
    this.#buffered += 1;
    if (this.#buffered < bufferedMax) return true;
    if (this.#buffered === bufferedMax) {
      this.#parts.process.setTimer(1, () => {
        this.#buffered = 0;
        if (!this.#isOver) this.emit("drain");
      });
    }
    return false;
  }

  /** Handles an append at the node, as rpc/log/produce-batch.ts does. */
  async #append(
    core: NodeCore,
    { id, wire }: { readonly id: BatchId; readonly wire: Buffer },
    signal: AbortSignal,
  ): Promise<BatchResponse> {
    const isForwarded = this.#isForwarded;
    try {
      const request = decodeBatchRequest(wire);
      const append = batchAppendFrom(request, isForwarded, core.recordBytesMax);
      const log = recordsOf(core, request, everyLog);
      const answer = await log.produce(append, { relay: !isForwarded, signal });
      return { id, ...answer };
    } catch (error) {
      return { id, error: produceErrorFrom(ProglogError.from(error)) };
    }
  }

  /** Tells the node that the caller has given up on these requests. */
  #withdraw(ids: readonly BatchId[]): void {
    const waits = ids.map((id) => this.#patient.get(id));
    this.#stream.tell(() => {
      for (const wait of waits) wait?.abort();
    });
  }

  async #awaitAnswer(asked: Promise<unknown>, event: string): Promise<void> {
    try {
      const answer = await asked;
      if (answer instanceof ProglogError) this.#fail(answer);
      else if (!this.#isOver) this.emit(event, answer);
    } catch (cause) {
      const { message } = ProglogError.from(cause);
      // The requests may have been applied.
      this.#fail(new ProglogError("outcome-unknown", message, { cause }));
    }
  }

  #fail(error: ProglogError): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.emit("error", error);
    this.emit("status");
  }

  cancel(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    // A real node notices when a stream ends, and stops waiting for copies of that stream's
    // appends.
    if (this.#patient.size > 0) this.#withdraw([...this.#patient.keys()]);
  }
}
