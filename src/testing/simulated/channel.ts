/**
 * The client's channels over the simulated network. They replace the gRPC channels and offer only
 * what the production client uses.
 *
 * A call goes straight to the services behind the node's gRPC server, so a program gets the same
 * error codes and outcomes. Only appends go through the gRPC conversions (simulated-appends.ts).
 */
import { requireAdded } from "../../common/api/cluster-change.js";
import type { Call, In, Name, Out } from "../../common/api/operations.js";
import type { NodeCore } from "../../agent/node-core.js";
import type { ClusterStatus, Explanation } from "../../common/api/cluster-status.js";
import type {
  BatchesRequest,
  CallLimits,
  ClientChannels,
  ConsumeBatchesCall,
  CursorLimits,
  ListLogsRequest,
  NodeCalls,
  ProduceBatchCall,
  ReadRequest,
} from "../../client/grpc/node-calls.js";
import type { Clock } from "../../common/clock.js";
import type { ChangeAnswer, ClusterChange } from "../../common/api/cluster-change.js";
import { ProglogError } from "../../common/errors.js";
import type {
  CursorDescription,
  CursorRequest,
  LogDescription,
  LogSettings,
} from "../../common/api/log-description.js";
import type { LogRecord, RecordBatch } from "../../common/record.js";
import type { CursorsService } from "../../service/api.js";
import { PulledBatches } from "./pulled-batches.js";
import { SimulatedAppends } from "./appends.js";
import { hostOf } from "./network.js";
import { callerGone, SimulatedStream } from "./stream.js";
import type { StreamParts } from "./stream.js";

/**
 * How long one read waits at the node for a record beyond the end of the log. Then the read is
 * repeated.
 */
const waitMs = 60_000;
const pauseMs = 100;

/** The result of a call at a node, as it travels over the network. */
type Answer<T> = { readonly value: T } | { readonly error: ProglogError };

async function answerOf<T>(work: Promise<T>): Promise<Answer<T>> {
  return work.then(
    (value) => ({ value }),
    (error: unknown) => ({ error: ProglogError.from(error) }),
  );
}

function valueOf<T>(answer: Answer<T>): T {
  if ("error" in answer) throw answer.error;
  return answer.value;
}

/** Returns the batches for a ConsumeBatches stream, as rpc/log/consume-streams.ts does. */
async function* batchesFrom(
  core: NodeCore,
  clock: Clock,
  { offset, follow, consistency, match, log: number = 0, logName }: BatchesRequest,
  signal: AbortSignal,
): AsyncGenerator<RecordBatch, void, undefined> {
  const log = core.logs.records(number, logName);
  while (follow && offset > log.bounds().endOffset && !signal.aborted) {
    try {
      await log.read(offset, { consistency, waitMs, signal });
    } catch (error) {
      if (!(error instanceof ProglogError) || error.code !== "offset-out-of-range") throw error;
      await new Promise<void>((resolve) => {
        clock.setTimer(pauseMs, resolve);
      });
    }
  }
  yield* log.stream({ from: { kind: "offset", offset }, follow, consistency, match, signal });
}

/**
 * Decides which error a call gets if there is no answer. A write may have been applied, but a read
 * changes nothing.
 */
type CallKind = "read" | "write";

interface WithCursors {
  readonly cursors: CursorsService;
}

/** The connection to one node. */
class SimulatedChannel implements NodeCalls {
  readonly address: string;
  readonly #parts: StreamParts;

  constructor(parts: StreamParts, address: string) {
    this.#parts = parts;
    this.address = address;
  }

  produceBatch(): ProduceBatchCall {
    return new SimulatedAppends(this.#parts, this.address, {});
  }

  consumeBatches(request: BatchesRequest): ConsumeBatchesCall {
    const stream = this.#open();
    const stopping = new AbortController();
    let batches: AsyncGenerator<RecordBatch, void, undefined> | undefined;
    const next = async (core: NodeCore): Promise<IteratorResult<RecordBatch, void>> => {
      batches ??= batchesFrom(core, this.#parts.process, request, stopping.signal);
      const taken = await batches.next();
      if (taken.done === true) return taken;
      return { value: { ...taken.value, records: Buffer.from(taken.value.records) } };
    };
    return new PulledBatches(
      async () => valueOf(await stream.ask(async (core) => answerOf(next(core)))),
      () => stopping.abort(new ProglogError("unavailable", "The reader has stopped.")),
    );
  }

  #open(): SimulatedStream {
    return new SimulatedStream(this.#parts, hostOf(this.address));
  }

  async read(request: ReadRequest, limits: CallLimits): Promise<LogRecord> {
    const { offset, consistency, log = 0, logName } = request;
    return this.#ask("read", limits, async ({ logs }) => {
      const record = await logs.records(log, logName).read(offset, { consistency });
      return { ...record, value: Buffer.from(record.value) };
    });
  }

  readonly call: Call = async (name, request, limits) => {
    const nothing = (): undefined => undefined;
    const change = async (asked: ClusterChange) => this.change(asked, limits);
    const methods: { [N in Name]: (request: In<N>) => Promise<Out<N>> } = {
      findLog: async ({ log }) => this.findLog(log, limits),
      listLogs: async ({ prefix = "", after = "" }) => this.listLogs({ prefix, after }, limits),
      putLog: async ({ log, settings }) =>
        this.#ask("write", limits, async ({ logs }) => logs.put(log, settings)),
      deleteLog: async ({ log, logId }) =>
        this.#ask("write", limits, async ({ logs }) => logs.delete(log, logId).then(nothing)),
      findCursor: async (asked) => this.findCursor(asked.log, asked.name, { ...limits, ...asked }),
      listCursors: async ({ log, logId }) => this.listCursors(log, { ...limits, logId }),
      changeCursor: async (asked) => this.changeCursor(asked, limits),
      outcome: async ({ log, logName, producer }) =>
        this.#ask("read", limits, async ({ logs }) => logs.records(log, logName).outcome(producer)),
      status: async ({ isLocal = false }) => this.clusterStatus({ ...limits, isLocal }),
      explain: async () => this.explain(limits),
      addMember: async ({ rpcAddr }) => change({ type: "add", rpcAddr }).then(requireAdded),
      removeMember: async ({ id }) => change({ type: "remove", id }).then(nothing),
      promoteMember: async ({ id }) => change({ type: "promote", id }).then(nothing),
      demoteMember: async ({ id }) => change({ type: "demote", id }).then(nothing),
      leave: async ({ id }) => change({ type: "leave", id }).then(nothing),
      transferLeader: async ({ id }) => change({ type: "transfer", id }).then(nothing),
    };
    return methods[name](request);
  };

  async findLog(name: string, limits: CallLimits): Promise<LogDescription> {
    return this.#ask("read", limits, async ({ logs }) => logs.find(name));
  }

  async listLogs(
    request: ListLogsRequest,
    limits: CallLimits,
  ): Promise<{ readonly logs: readonly LogDescription[]; readonly hasMore: boolean }> {
    return this.#ask("read", limits, async ({ logs }) => logs.list({ ...request, limit: 1000 }));
  }

  async putLog(name: string, settings: LogSettings, limits: CallLimits): Promise<LogDescription> {
    return this.#ask("write", limits, async ({ logs }) => (await logs.put(name, settings)).log);
  }

  async deleteLog(name: string, id: number, limits: CallLimits): Promise<void> {
    return this.#ask("write", limits, async ({ logs }) => logs.delete(name, id));
  }

  async findCursor(log: string, name: string, limits: CursorLimits): Promise<CursorDescription> {
    return this.#ask("read", limits, async ({ cursors }: WithCursors) =>
      cursors.find(log, name, limits.logId),
    );
  }

  async listCursors(log: string, limits: CursorLimits): Promise<readonly CursorDescription[]> {
    return this.#ask("read", limits, async ({ cursors }: WithCursors) =>
      cursors.list(log, limits.logId),
    );
  }

  async changeCursor(request: CursorRequest, limits: CallLimits): Promise<CursorDescription> {
    const stream = this.#open();
    const gone = new AbortController();
    let isAnswered = false;
    const change = async ({ cursors }: NodeCore): Promise<CursorDescription> =>
      cursors.change(request, gone.signal).finally(() => (isAnswered = true));
    return this.#ask("write", limits, change, stream).catch((error: unknown) => {
      // A real node learns that the call is cancelled, and takes a claim out of the line.
      if (!isAnswered) stream.tell(() => gone.abort(callerGone()));
      throw error;
    });
  }

  async clusterStatus(limits: CallLimits & { readonly isLocal?: boolean }): Promise<ClusterStatus> {
    return this.#ask("read", limits, async ({ cluster }) =>
      structuredClone(limits.isLocal === true ? cluster.localStatus() : await cluster.status()),
    );
  }

  async explain(limits: CallLimits): Promise<Explanation> {
    return this.#ask("read", limits, async ({ cluster }) => {
      return structuredClone(await cluster.explain());
    });
  }

  async change(change: ClusterChange, limits: CallLimits): Promise<ChangeAnswer> {
    return this.#ask("write", limits, async ({ cluster }) => cluster.change(change));
  }

  async #ask<T>(
    kind: CallKind,
    limits: CallLimits,
    work: (core: NodeCore) => Promise<T>,
    stream = this.#open(),
  ): Promise<T> {
    const { timeoutMs, signal } = limits;
    signal?.throwIfAborted();
    return new Promise((resolve, reject) => {
      const end = (finish: () => void): void => {
        timer.cancel();
        signal?.removeEventListener("abort", abort);
        finish();
      };
      const abort = (): void => end(() => reject(signal?.reason as Error));
      const timer = this.#parts.process.setTimer(timeoutMs, () => {
        const detail = `The node at ${this.address} did not answer in ${String(timeoutMs)} ms.`;
        end(() => reject(unanswered(kind, detail)));
      });
      signal?.addEventListener("abort", abort, { once: true });
      stream
        .ask(async (core) => answerOf(work(core)))
        .catch((cause: unknown) => {
          throw unanswered(kind, ProglogError.from(cause).message, cause);
        })
        .then(valueOf)
        .then(
          (value) => end(() => resolve(value)),
          (error: unknown) => end(() => reject(error)),
        );
    });
  }
}

function unanswered(kind: CallKind, detail: string, cause?: unknown): ProglogError {
  if (kind === "write") return new ProglogError("outcome-unknown", detail, { cause });
  return new ProglogError("unavailable", detail, { outcome: null, cause });
}

/** The channels of a client. They keep no connections, because each call opens its own. */
export class SimulatedChannels implements ClientChannels {
  readonly #parts: StreamParts;
  #isClosed = false;

  constructor(parts: StreamParts) {
    this.#parts = parts;
  }

  to(address: string): NodeCalls {
    if (this.#isClosed) throw new ProglogError("unavailable", "The client is closed.");
    return new SimulatedChannel(this.#parts, address);
  }

  keepOnly(): void {
    // Open calls end by themselves.
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    return Promise.resolve();
  }
}
