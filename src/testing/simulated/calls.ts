/**
 * What nodes send each other over the simulated network, apart from Raft messages: calls to another
 * node's services, and requests for segments and snapshots. The bytes of records, segments and
 * snapshots are copied, as a real connection would do.
 */
import type { ChangeAnswer, ClusterChange } from "../../common/api/cluster-change.js";
import { ProglogError } from "../../common/errors.js";
import type { LeaderHint } from "../../common/errors.js";
import type { ProducerSequence } from "../../machine/producers.js";
import type { SegmentSource } from "../../replica/repair/segment-exchange.js";
import type { SnapshotPart, SnapshotSource } from "../../replica/snapshot/snapshot-parts.js";
import type {
  AppendAnswer,
  AppendOutcome,
  AppendReceipt,
  AppendRequest,
  ClusterStatus,
  CommittedAppend,
  CursorDescription,
  CursorRequest,
  FormAnswer,
  FormRequest,
  JoinReceipt,
  JoinRequest,
  LogSettings,
  NodeIdentity,
  PutLog,
} from "../../service/api.js";
import type { Explanation } from "../../service/explain/types.js";
import { refuseSecondRelay } from "../../service/second-relay.js";
import type { PeerCalls } from "../../service/peer-calls.js";
import type { NodeCore } from "../../agent/node-core.js";
import type { CallEndpoint } from "./call-endpoint.js";
import type { SimulatedNetwork } from "./network.js";
import { hostOf } from "./network.js";
import type { SimulatedProcess } from "./process.js";
import { SimulatedRelays } from "./appends.js";
import { callerGone, SimulatedStream } from "./stream.js";

/** Time limit for calls that may wait for a commit: changes, and questions about an outcome. */
const changeTimeoutMs = 10_000;
/** Time limit for other calls to another node. */
const callTimeoutMs = 2000;

interface CallParts {
  readonly network: SimulatedNetwork;
  readonly host: string;
  readonly process: SimulatedProcess;
}

export class SimulatedCalls implements PeerCalls {
  readonly #parts: CallParts;
  readonly #relays: SimulatedRelays;

  constructor(parts: CallParts) {
    this.#parts = parts;
    this.#relays = new SimulatedRelays(parts);
  }

  async #call<T>(
    rpcAddr: string,
    work: (core: NodeCore) => Promise<T> | T,
    limits: { readonly timeoutMs?: number; readonly lost?: () => ProglogError } = {},
  ): Promise<T> {
    const { network, host, process } = this.#parts;
    const lost = (): ProglogError => new ProglogError("unavailable", `${rpcAddr} did not answer.`);
    const caller = { host, process, timeoutMs: callTimeoutMs, lost, ...limits };
    return network.call(caller, hostOf(rpcAddr), async (at) => work((at as CallEndpoint).core()));
  }

  async identify(rpcAddr: string): Promise<NodeIdentity> {
    return this.#call(rpcAddr, ({ cluster }) => cluster.identify());
  }

  async form(rpcAddr: string, request: FormRequest): Promise<FormAnswer> {
    return this.#call(rpcAddr, async ({ cluster }) => cluster.form(request));
  }

  async join(rpcAddr: string, request: JoinRequest): Promise<JoinReceipt> {
    return this.#call(rpcAddr, ({ cluster }) => cluster.join(request), {
      timeoutMs: changeTimeoutMs,
    });
  }

  async status(rpcAddr: string): Promise<ClusterStatus> {
    return this.#call(rpcAddr, ({ cluster }) => cluster.localStatus());
  }

  async explain(rpcAddr: string): Promise<Explanation> {
    return this.#call(rpcAddr, async ({ cluster }) => cluster.localExplanation());
  }

  async change(rpcAddr: string, change: ClusterChange): Promise<ChangeAnswer> {
    return this.#call(rpcAddr, async ({ cluster }) => cluster.change(change), {
      timeoutMs: changeTimeoutMs,
    });
  }

  async produce(
    leader: LeaderHint,
    request: CommittedAppend,
    signal?: AbortSignal,
  ): Promise<AppendReceipt>;
  async produce(
    leader: LeaderHint,
    request: AppendRequest,
    signal?: AbortSignal,
  ): Promise<AppendAnswer>;
  async produce(
    leader: LeaderHint,
    request: AppendRequest,
    signal?: AbortSignal,
  ): Promise<AppendAnswer> {
    return this.#relays.produce(leader.rpcAddr, request, signal);
  }

  async outcome(
    leader: LeaderHint,
    producer: ProducerSequence,
    log = 0,
    logName?: string,
  ): Promise<AppendOutcome> {
    const ask = async ({ logs }: NodeCore): Promise<AppendOutcome> =>
      logs.records(log, logName).outcome(producer, { forwarded: true });
    return this.#call(leader.rpcAddr, ask, { timeoutMs: changeTimeoutMs });
  }

  async putLog(leader: LeaderHint, name: string, settings: LogSettings): Promise<PutLog> {
    return this.#changeLogs(leader, async ({ logs }) => logs.put(name, settings));
  }

  async changeCursor(
    leader: LeaderHint,
    request: CursorRequest,
    signal?: AbortSignal,
  ): Promise<CursorDescription> {
    signal?.throwIfAborted();
    const waitMs = request.type === "claim" ? (request.waitMs ?? 0) : 0;
    const gone = new AbortController();
    const cancel = (): void =>
      new SimulatedStream(this.#parts, hostOf(leader.rpcAddr)).tell(() => gone.abort(callerGone()));
    const change = async ({ cursors }: NodeCore): Promise<CursorDescription> =>
      cursors.change(request, gone.signal);
    signal?.addEventListener("abort", cancel, { once: true });
    try {
      return await this.#changeLogs(leader, change, waitMs);
    } finally {
      signal?.removeEventListener("abort", cancel);
    }
  }

  async deleteLog(leader: LeaderHint, name: string, id?: number): Promise<void> {
    return this.#changeLogs(leader, async ({ logs }) => logs.delete(name, id));
  }

  async #changeLogs<T>(
    { rpcAddr }: LeaderHint,
    work: (core: NodeCore) => Promise<T>,
    waitMs = 0,
  ): Promise<T> {
    const lost = (): ProglogError =>
      new ProglogError("outcome-unknown", `${rpcAddr} did not answer.`);
    const relayed = async (core: NodeCore): Promise<T> => {
      refuseSecondRelay(core.cluster);
      return work(core);
    };
    return this.#call(rpcAddr, relayed, { timeoutMs: changeTimeoutMs + waitMs, lost });
  }
}

/** Fetches segments from peers. */
export function simulatedSegments(parts: CallParts): SegmentSource {
  const { network, host, process } = parts;
  return async (peer, request, signal) => {
    signal.throwIfAborted();
    const lost = (): ProglogError =>
      new ProglogError("unavailable", `${peer.name} did not answer.`);
    const caller = { host, process, timeoutMs: callTimeoutMs, lost };
    const { ref, data } = await network.call(caller, hostOf(peer.rpcAddr), async (endpoint) => {
      if (endpoint.self.id !== peer.id) throw lost();
      return (endpoint as CallEndpoint).core().replica.segment(request);
    });
    return { ref, data: Buffer.from(data) };
  };
}

/** Fetches snapshots from peers, one part per call. */
export function simulatedSnapshots(parts: CallParts): SnapshotSource {
  const { network, host, process } = parts;
  const lost = (): ProglogError =>
    new ProglogError("unavailable", "The snapshot transfer was interrupted.");
  const caller = { host, process, timeoutMs: callTimeoutMs, lost };
  return async function* fetch(peer, request, signal) {
    const at = hostOf(peer.rpcAddr);
    let served: AsyncGenerator<SnapshotPart, void, undefined> | undefined;
    const forget = process.onEnd(() => void served?.return());
    try {
      for (;;) {
        signal.throwIfAborted();
        const next = await network.call(caller, at, async (endpoint) => {
          if (endpoint.self.id !== peer.id) throw lost();
          served ??= (endpoint as CallEndpoint).core().snapshots.send(request);
          return served.next();
        });
        if (next.done === true) return;
        yield copied(next.value);
      }
    } finally {
      forget();
      void served?.return();
    }
  };
}

function copied(part: SnapshotPart): SnapshotPart {
  if (part.kind === "checkpoint") return structuredClone(part);
  return { kind: "chunk", chunk: { ...part.chunk, data: Buffer.from(part.chunk.data) } };
}
