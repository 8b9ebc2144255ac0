/**
 * One producer's use of the shared stream to a node. core/appends/sender.ts decides when it's
 * opened, and what follows a failure.
 */
import type { SeriesResult } from "../../../common/api/series.ts";
import { ProglogError } from "../../../common/errors.ts";
import { SmallMap } from "../../../common/small-map.ts";
import { fromProduceError } from "../../../wire/described-error.ts";
import type { BatchResponse } from "../../../wire/log-codec.ts";
import { tracesOfCalls } from "../../core/support/active-trace.ts";
import type { BatchReceipt } from "../../core/appends/append-call.ts";
import type { Connection, ConnectionListener } from "../../core/appends/sender.ts";
import type { LogLookup } from "../../core/calls/log-lookup.ts";
import { copiesMs } from "../../core/appends/producer-pool.ts";
import { overdueMs } from "../../core/servers/liveness-probe.ts";
import type { Watch } from "../../core/servers/liveness-probe.ts";
import type { Members } from "../../core/servers/members.ts";
import { whichLog } from "../log-channels.ts";
import type { ClientChannels } from "../node-calls.ts";
import type { ResolvedOptions } from "../options.ts";
import type { StreamListener } from "./batch-stream.ts";
import { joinRecords } from "./encoded-records.ts";
import { requestOf } from "./produce-call.ts";
import type { ProduceBatch, ProduceCall } from "./produce-call.ts";
import type { SharedStream } from "./shared-streams.ts";

export interface StreamParts {
  readonly limits: ResolvedOptions;
  readonly servers: Members;
  readonly nodes: Pick<ClientChannels, "to" | "tokens">;
  readonly log: LogLookup;
}

/** Batches aren't chained while more producers wait, because that would only make them smaller. */
const chainingProducersMax = 32;
/** Batches that were denied once. They get another try, on a stream with a new token. */
const denied = new WeakSet<ProduceBatch>();

/** Behind a load balancer, an append may take this long, with its transfer at 1 Mbit/s. */
export function heldMsOf(bytes: number): number {
  return 1100 + bytes / 125;
}

export class StreamConnection implements Connection<ProduceCall>, StreamListener {
  readonly address: string;
  readonly #parts: StreamParts;
  readonly #stream: SharedStream;
  readonly #listener: ConnectionListener<ProduceCall>;
  readonly #tokenEpoch: number | undefined;
  readonly #watch: Watch;
  /** The batches without an answer, by the id of their message. */
  readonly #sent = new SmallMap<number, ProduceBatch>();
  #series:
    { readonly batches: readonly ProduceBatch[]; readonly stop: AbortController } | undefined;
  #canChain = false;
  #needsNewToken = false;

  constructor(parts: StreamParts, stream: SharedStream, listener: ConnectionListener<ProduceCall>) {
    this.address = stream.address;
    this.#parts = parts;
    this.#stream = stream;
    this.#listener = listener;
    this.#tokenEpoch = parts.nodes.tokens?.epoch;
    const bytes = (): number =>
      [...this.#sent.values(), ...(this.#series?.batches ?? [])]
        .map(({ options, size }) => (options.w === undefined ? size : Infinity))
        .reduce((sum, size) => sum + size, 0);
    const request = {
      ...{ server: this.address, kind: "append", patienceMs: overdueMs },
      get heldMs(): number {
        return heldMsOf(bytes());
      },
    };
    this.#watch = parts.servers.liveness.watch(request, () => {
      // Other producers' appends on this stream may go to the same hung node.
      if (parts.servers.leader !== this.address) stream.isRetired = true;
      listener.late();
    });
    stream.join(this);
    if (!stream.isAccepted) this.#watch.begin();
  }

  get isReady(): boolean {
    return this.#stream.isAccepted && !this.#needsNewToken;
  }

  get isOutdated(): boolean {
    const { servers, nodes } = this.#parts;
    const hasOldToken = this.#needsNewToken || this.#tokenEpoch !== nodes.tokens?.epoch;
    return hasOldToken || this.#stream.isRetired || servers.hasMoved(this.address);
  }

  get canChain(): boolean {
    return this.#canChain && this.#parts.servers.liveness.waitingCount <= chainingProducersMax;
  }

  send(batch: ProduceBatch): void {
    const { servers, limits, log } = this.#parts;
    if (servers.isOlderThan(limits.refreshMs)) servers.refreshAt(this.address);
    // A node waits up to `requestTimeoutMs` for the commit. With a `w`, it waits for the copies
    // until shortly before the deadline.
    const leftMs = batch.deadlineMs - servers.clock.now();
    const timeoutMs =
      batch.options.w === undefined
        ? Math.max(1, Math.ceil(Math.min(limits.requestTimeoutMs, leftMs)))
        : copiesMs(leftMs);
    const id = this.#stream.nextId++;
    if (this.#sent.set(id, batch).size === 1) this.#watch.begin();
    this.#stream.append(this, requestOf(batch, { id, timeoutMs }, whichLog(log)));
  }

  async sendSeries(batches: readonly ProduceBatch[]): Promise<readonly SeriesResult[]> {
    const { servers, nodes, log, limits } = this.#parts;
    if (servers.isOlderThan(limits.refreshMs)) servers.refreshAt(this.address);
    const { signal } = (this.#series = { batches, stop: new AbortController() }).stop;
    const appends = batches.map((one) => ({ records: joinRecords(one.calls), ...one.identity }));
    const request = { log: log.name, logId: log.id, appends };
    const [traceparent] = tracesOfCalls(batches.flatMap(({ calls }) => calls)) ?? [];
    const options = { timeoutMs: limits.requestTimeoutMs, signal, traceparent };
    this.#watch.begin();
    try {
      return await nodes.to(this.address).call("produceSeries", request, options);
    } finally {
      this.#series = undefined;
      this.#watch.end();
    }
  }

  withdraw(batch: ProduceBatch): void {
    const [id] = [...this.#sent].find(([, sent]) => sent === batch) ?? [];
    if (id === undefined) return;
    if (batch.state === "done") this.#forget(id);
    else this.#stream.withdraw(id);
  }

  #forget(id: number): void {
    this.#sent.delete(id);
    if (this.#sent.size > 0 || this.#series !== undefined) this.#watch.begin();
    else this.#watch.end();
  }

  close(): void {
    this.#stream.leave(this);
    this.#watch.close();
    this.#series?.stop.abort();
  }

  accepted(): void {
    this.#watch.end();
    this.#listener.ready();
  }

  answered(response: BatchResponse): void {
    const batch = this.#sent.get(Number(response.id));
    if (batch === undefined) return;
    this.#forget(Number(response.id));
    this.#listener.answered(batch, this.#resultOf(batch, response));
  }

  #resultOf(batch: ProduceBatch, response: BatchResponse): BatchReceipt | ProglogError | "again" {
    // The client never asks for an answer before the commit.
    if ("isCommitted" in response) return lateAppend(this.address);
    if (!("error" in response)) {
      if (batch.isChained !== undefined) this.#canChain = response.canChain === true;
      const { offset, count, timestampMs, isDuplicate: duplicate = false } = response;
      return { offset, count, timestampMs, duplicate };
    }
    const error = fromProduceError(response.error);
    const isDenied = error.code === "permission-denied" && batch.isChained !== true;
    if (!isDenied || this.#tokenEpoch === undefined || denied.has(batch)) return error;
    denied.add(batch);
    batch.delivery.ended(error.outcome);
    this.#parts.nodes.tokens?.denied(this.#tokenEpoch);
    this.#needsNewToken = true;
    return "again";
  }

  ended(error: ProglogError, isUntaken: boolean): void {
    this.#listener.ended(error, isUntaken);
  }
}

export function lateAppend(address: string): ProglogError {
  return new ProglogError("outcome-unknown", `The node at ${address} isn't responding.`);
}
