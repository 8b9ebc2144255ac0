/**
 * What nodes send each other over the simulated network, apart from Raft messages: calls to another
 * node's services, and requests for segments and snapshots. The bytes of records, segments and
 * snapshots are copied, as a real connection would do.
 */
import type { NodeCore } from "../../agent/node-core.ts";
import { unlessAborted } from "../../common/abort.ts";
import { operations, waitMsOf } from "../../common/api/operations.ts";
import type { In, Name, Out } from "../../common/api/operations.ts";
import { ProglogError } from "../../common/errors.ts";
import type { LeaderHint } from "../../common/errors.ts";
import type { SegmentSource } from "../../replica/repair/segment-exchange.ts";
import type { SnapshotPart, SnapshotSource } from "../../replica/snapshot/snapshot-parts.ts";
import type {
  AppendAnswer,
  AppendReceipt,
  AppendRequest,
  CommittedAppend,
  FormAnswer,
  FormRequest,
  JoinReceipt,
  JoinRequest,
  NodeIdentity,
} from "../../service/api.ts";
import type { PeerCalls, PeerRequestOptions } from "../../service/peer-calls.ts";
import { SimulatedRelays } from "./appends.ts";
import type { CallEndpoint } from "./call-endpoint.ts";
import { hostOf } from "./network.ts";
import type { Endpoint, SimulatedNetwork } from "./network.ts";
import { callOver, unanswered } from "./operations.ts";
import type { SimulatedProcess } from "./process.ts";
import { SimulatedStream } from "./stream.ts";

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
    this.#relays = new SimulatedRelays({ ...parts, onBusy: parts.process.busy.hear });
  }

  async #call<T>(
    rpcAddr: string,
    work: (core: NodeCore) => Promise<T> | T,
    limits: { readonly timeoutMs?: number; readonly lost?: () => ProglogError } = {},
  ): Promise<T> {
    const { network, host, process } = this.#parts;
    const lost = (): ProglogError => new ProglogError("unavailable", `${rpcAddr} did not answer.`);
    const caller = { host, process, timeoutMs: callTimeoutMs, lost, ...limits };
    let isBusy = false;
    const serve = async (at: Endpoint): Promise<T> => {
      try {
        return await work((at as CallEndpoint).core());
      } finally {
        isBusy = at.process.busy.marks();
      }
    };
    return network.call(caller, hostOf(rpcAddr), serve).finally(() => {
      if (isBusy) process.busy.hear();
    });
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

  async call<N extends Name>(
    rpcAddr: string,
    name: N,
    request: In<N>,
    options: PeerRequestOptions = {},
  ): Promise<Out<N>> {
    const { signal = new AbortController().signal, isForwarded = false } = options;
    const { kind } = operations[name];
    const mayCommit = kind === "write" || isForwarded;
    const timeoutMs = (mayCommit ? changeTimeoutMs : callTimeoutMs) + waitMsOf(name, request);
    const lost = (): ProglogError => unanswered(kind, `${rpcAddr} did not answer.`);
    const stream = new SimulatedStream(this.#parts, hostOf(rpcAddr));
    signal.throwIfAborted();
    return callOver(stream, { name, request, isForwarded }, async (work) =>
      unlessAborted(this.#call(rpcAddr, work, { timeoutMs, lost }), signal),
    );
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
    // A request that arrives after the end must not start a transfer that nobody ends.
    const ending = new AbortController();
    const end = (): void => {
      ending.abort();
      void served?.return();
    };
    const forget = process.onEnd(end);
    try {
      for (;;) {
        signal.throwIfAborted();
        const next = await network.call(caller, at, async (endpoint) => {
          if (endpoint.self.id !== peer.id || ending.signal.aborted) throw lost();
          served ??= (endpoint as CallEndpoint).core().snapshots.send(request);
          return served.next();
        });
        if (next.done === true) return;
        yield copied(next.value);
      }
    } finally {
      forget();
      end();
    }
  };
}

function copied(part: SnapshotPart): SnapshotPart {
  if (part.kind === "checkpoint") return structuredClone(part);
  return { kind: "chunk", chunk: { ...part.chunk, data: Buffer.from(part.chunk.data) } };
}
