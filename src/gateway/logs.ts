/**
 * The logs of a cluster as a gateway serves them. Every answer comes from a member.
 *
 * The members translate a log's name into its number. Reads and appends then use that number. The
 * gateway keeps what it has learnt about each log, so that requests for the same log share this
 * knowledge.
 */
import { endOf } from "../client/grpc/consume/log-reads.ts";
import type { WhichLog } from "../client/grpc/node-calls.ts";
import type { In, Name, Out } from "../common/api/operations.ts";
import { ProglogError } from "../common/errors.ts";
import type { WorkBudget } from "../common/work-budget.ts";
import type {
  LogDescription,
  LogService,
  LogsPage,
  LogsRequest,
  LogsService,
} from "../service/api.ts";
import { KnownBounds } from "./known-bounds.ts";
import { GatewayReads } from "./reads.ts";
import { GatewayLog } from "./log.ts";
import type { GatewayLogParts } from "./log.ts";

export interface GatewayLogsParts extends Omit<GatewayLogParts, "named" | "lane"> {
  readonly budget: WorkBudget;
}

/** How many logs to remember. The members are asked again about a forgotten log. */
const knownMax = 1000;

interface KnownLog {
  readonly name: string | undefined;
  readonly bounds: KnownBounds;
  readonly records: GatewayLog;
}

export class GatewayLogs implements LogsService {
  /** The records of the default log. */
  readonly default: GatewayLog;
  readonly #parts: GatewayLogParts;
  readonly #reads: GatewayReads;
  /** The known logs by number, least recently used first. */
  readonly #known = new Map<number, KnownLog>();
  /** Look-ups in progress, by the name of the log. */
  readonly #finding = new Map<string, Promise<LogDescription>>();

  constructor(parts: GatewayLogsParts) {
    this.#parts = { ...parts, lane: parts.budget.lane("gateway-reads") };
    this.default = new GatewayLog(this.#parts);
    this.#reads = new GatewayReads(parts);
  }

  newProducerId(): string {
    return `~${this.#parts.random.uuid()}`;
  }

  records(id: number, name?: string): LogService {
    return id === 0 ? this.default : this.#getOrOpen(id, name).records;
  }

  #getOrOpen(id: number, name: string | undefined): KnownLog {
    const before = this.#known.get(id);
    const isSame = before !== undefined && (name ?? before.name) === before.name;
    const known = isSame ? before : this.#open(id, name);
    this.#known.delete(id);
    this.#known.set(id, known);
    const [oldest] = this.#known.keys();
    if (this.#known.size > knownMax && oldest !== undefined) this.#known.delete(oldest);
    return known;
  }

  #open(id: number, name: string | undefined): KnownLog {
    const bounds = new KnownBounds();
    const check = async (): Promise<void> => this.#check({ log: id, logName: name }, bounds);
    const named = { id, name, bounds, check };
    return { name, bounds, records: new GatewayLog({ ...this.#parts, named }) };
  }

  async #check(log: WhichLog, bounds: KnownBounds): Promise<void> {
    const { members, channels, requestTimeoutMs: timeoutMs } = this.#parts;
    const request = { ...log, consistency: "linearizable" } as const;
    try {
      const end = await members.onLeader(async ({ rpcAddr }) =>
        endOf(channels.to(rpcAddr), request, { timeoutMs }),
      );
      bounds.noteEnd(end);
    } catch (error) {
      if (error instanceof ProglogError && error.code === "unknown-log") bounds.noteGone();
      throw error;
    }
  }

  /** Callers that ask for the same name at the same time share the answer. */
  async find(name: string): Promise<LogDescription> {
    const inFlight = this.#finding.get(name);
    if (inFlight === undefined) return this.#find(name);
    try {
      return await inFlight;
    } catch (error) {
      if (!(error instanceof ProglogError) || error.code !== "unknown-log") throw error;
      // That look-up may have been answered before this caller created the log.
      return this.#finding.get(name) ?? this.#find(name);
    }
  }

  async #find(name: string): Promise<LogDescription> {
    const finding = this.ask("findLog", { log: name }).finally(() => this.#finding.delete(name));
    this.#finding.set(name, finding);
    const log = await finding;
    if (log.id !== 0) {
      const { bounds } = this.#getOrOpen(log.id, name);
      bounds.noteStart(log.startOffset);
      bounds.noteEnd(log.endOffset);
    }
    return log;
  }

  async list(request: LogsRequest): Promise<LogsPage> {
    return this.ask("listLogs", request);
  }

  /**
   * Asks the leader first, because it knows all logs. If there is no leader, or it doesn't answer,
   * asks any member.
   */
  async ask<N extends Name>(
    name: N,
    request: In<N>,
    signal = new AbortController().signal,
  ): Promise<Out<N>> {
    const { members, channels, clock, requestTimeoutMs } = this.#parts;
    try {
      return await this.#reads.ask(
        { signal, deadlineMs: clock.now() + requestTimeoutMs },
        async ({ address }, limits) => channels.to(address).call(name, request, limits),
        members.leader?.rpcAddr,
      );
    } catch (error) {
      throw members.readFailure(error);
    }
  }
}
