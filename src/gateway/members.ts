/**
 * What a gateway knows about its cluster: who the members are, which of them answer, and who leads.
 *
 * The client library's tracker keeps the list of members and chooses the ones to read from. In
 * addition, a gateway regularly asks each member for its local status. The answers may be outdated.
 * If a request goes to the wrong member as a result, that member says so.
 *
 * Invariants: this object serves one cluster, the first that a vote has chosen (ADR-0057). All
 * calls name that cluster, and nodes of other clusters refuse the calls. If another cluster wins a
 * later vote, the gateway starts over with a new object. Apart from votes, at most one status
 * request per address is in flight.
 */
import type { KnownCluster } from "../client/core/servers/cluster-rules.ts";
import type { ClientChannels } from "../client/grpc/node-calls.ts";
import type { ServerInfo } from "../client/core/servers/servers.ts";
import { Members } from "../client/core/servers/members.ts";
import { linkedAbort } from "../common/abort.ts";
import { sleep } from "../common/clock.ts";
import type { Clock, Timer } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import type { LeaderHint } from "../common/errors.ts";
import type { Random } from "../common/random.ts";
import type { Logger } from "../observability/logger.ts";
import type { ClusterStatus } from "../service/api.ts";
import { missingText } from "../service/leader.ts";
import { isRefusal, withoutRefusal } from "../wire/call-errors.ts";
import { FallbackAddresses } from "./fallback-addresses.ts";
import { KnownBounds } from "./known-bounds.ts";

export interface GatewayMembersOptions {
  /** Time between two status requests to a member. */
  readonly askMs: number;
  /** Replaces `askMs` while no leader is known. After two seconds, it grows towards `askMs`. */
  readonly urgentAskMs: number;
  /**
   * Time between two status requests to the addresses in `join`. While no member answers, `askMs`
   * applies instead.
   */
  readonly joinMs: number;
}

const defaults: GatewayMembersOptions = { askMs: 500, urgentAskMs: 100, joinMs: 5000 };

export interface GatewayMembersParts {
  readonly channels: ClientChannels;
  /** gRPC addresses of any members. A host name may resolve to many members. */
  readonly join: readonly string[];
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Pick<Logger, "info" | "warn">;
  /** Called with the former leader when another member has replaced it. */
  readonly onLeaderLost?: (former: LeaderHint) => void;
  /** Called when another cluster has won a vote. */
  readonly onReplaced?: (standing: KnownCluster) => void;
  /** The result of that vote, for the object that takes over. */
  readonly standing?: KnownCluster | undefined;
  /**
   * True if the gateway has a gRPC port, to which a member's address may lead
   * (fallback-addresses.ts).
   */
  readonly hasRpcProxy?: boolean;
  readonly options?: Partial<GatewayMembersOptions>;
}

/** A member that answers the gateway. A `leaderless` one knows no leader of the newest term. */
export interface Upstream {
  readonly rpcAddr: string;
  readonly role: (typeof upstreamRoles)[number];
  /** False if the member reports a problem, such as a disk that hangs, that delays its callers. */
  readonly isFit: boolean;
}

const upstreamRoles = ["leader", "follower", "leaderless"] as const;

/** A member that takes longer to report its status counts as silent. */
const statusMsMax = 1000;
/**
 * A member with this many entries left to apply is still catching up. The gateway reads from it
 * only if no other member is available.
 */
const behindCountMax = 1000;
/** Maximum number of leaders that one request is offered to. */
const leadersMax = 3;
/**
 * Minimum time between two rounds of status requests that `refresh` starts for a waiting caller.
 */
const roundPauseMs = 50;
/** Maximum number of addresses of other clusters that are remembered. */
const refusedMax = 64;

export class GatewayMembers {
  readonly servers: Members;
  readonly fallbacks: FallbackAddresses;
  readonly clock: Clock;
  /** The bounds of the default log. */
  readonly bounds = new KnownBounds();
  readonly #parts: GatewayMembersParts;
  readonly #options: GatewayMembersOptions;
  /** The latest answers, by address. An address that doesn't answer is left out. */
  readonly #answers = new Map<string, ClusterStatus>();
  readonly #latencies = new WeakMap<
    ClusterStatus,
    Readonly<Record<"lastMs" | "leastMs", number>>
  >();
  readonly #asking = new Map<string, Promise<ClusterStatus>>();
  /**
   * Addresses that refuse the gateway. The value is the id of the other cluster that answers there,
   * or null if the gateway's token is refused.
   */
  readonly #refused = new Map<string, string | null>();
  #members: readonly ServerInfo[] = [];
  #newest: ClusterStatus | undefined;
  /** The cluster that this object serves, once another one has won a vote. */
  #replacedId: string | undefined;
  #term = 0;
  /** The leader of the highest term in which one is known, whether it answers or not. */
  #lastLeader: LeaderHint | undefined;
  #joinedMs = -Infinity;
  #repeatedMs = -Infinity;
  #roundMs = -Infinity;
  #leaderlessSinceMs: number | undefined;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(parts: GatewayMembersParts) {
    const { channels, join, clock, random, options } = parts;
    this.#parts = parts;
    this.clock = clock;
    this.#options = { ...defaults, ...options };
    this.fallbacks = new FallbackAddresses(parts);
    this.servers = new Members({
      seeds: join,
      discovery: true,
      readsFromMembers: true,
      refreshMs: Infinity,
      clock,
      random,
      ask: async (address) => this.fallbacks.applied(await this.#ask(address)),
      channels,
      standing: parts.standing,
      onReplaced: (formerId) => {
        this.#replacedId ??= formerId;
        parts.logger.warn({ formerId, clusterId: this.servers.choice.id }, "cluster-changed");
        if (!this.#isClosed) parts.onReplaced?.(this.servers.choice.standing);
      },
      onMembers: (addresses) => {
        channels.keepOnly(new Set([...addresses, ...this.fallbacks.addresses]));
        if (!this.#isClosed) this.#updateMembers();
      },
    });
  }

  /** Starts to ask the members. Until the first answer, nothing is known. */
  start(): void {
    this.#tick();
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.servers.close();
  }

  get clusterId(): string | null {
    return this.#replacedId ?? this.servers.choice.id;
  }

  /** The highest term that any member has reported. */
  get term(): number {
    return this.#term;
  }

  /** The offset after the last record that is known to be committed. */
  get endOffset(): number {
    return this.bounds.endOffset;
  }

  /** True if the node at this address has answered the last status request. */
  readonly isAnswering = (address: string): boolean => this.#answers.has(address);

  /** How much longer than usual the least delayed member took for its latest status. */
  get statusDelayMs(): number {
    let delayMs = statusMsMax;
    for (const status of this.#answering()) {
      const { lastMs = 0, leastMs = 0 } = this.#latencies.get(status) ?? {};
      delayMs = Math.min(delayMs, lastMs - leastMs);
    }
    return delayMs;
  }

  /** True if a member's last answer shows that it has the record; otherwise undefined (unknown). */
  holds(address: string, offset: number): true | undefined {
    return offset < (this.#answers.get(address)?.endOffset ?? 0) ? true : undefined;
  }

  /**
   * An error message if the vote between clusters was a tie, or if only another cluster answers.
   */
  get replacement(): string | undefined {
    const { tie } = this.servers.choice;
    if (tie !== undefined) return tie.message;
    const ours = this.clusterId;
    const other = [...this.#refused.values()].find((clusterId) => clusterId !== null);
    if (ours === null || this.answeringCount > 0 || other === undefined) return undefined;
    const detail = `Cluster ${other} answers, but not cluster ${ours}, which this gateway serves`;
    return `${detail}. Retry once the gateway has switched clusters.`;
  }

  get count(): number {
    return this.#members.length;
  }

  get answeringCount(): number {
    return this.#answering().length;
  }

  /** True if a member that answers is in contact with a quorum. */
  get hasQuorum(): boolean {
    return this.#answering().some(({ quorum }) => quorum);
  }

  /**
   * The leader, if it answers. Followers keep naming a failed leader until they notice the failure.
   */
  get leader(): LeaderHint | undefined {
    const leader = this.servers.members.find(({ isLeader }) => isLeader);
    if (leader === undefined) return undefined;
    const rpcAddr = this.#addressOf(leader);
    return rpcAddr === undefined ? undefined : { ...leader, rpcAddr };
  }

  /** The members that answer: first the leader, then its followers, and then the others. */
  get upstreams(): Upstream[] {
    const all = this.#members.flatMap((member): Upstream[] => {
      const rpcAddr = this.#addressOf(member) ?? "";
      const status = this.#answers.get(rpcAddr);
      if (status === undefined) return [];
      const { leader, term } = status;
      const isFit = canServe(status, this.#newest ?? status);
      if (leader === null || term < this.#term) return [{ rpcAddr, role: "leaderless", isFit }];
      return [{ rpcAddr, role: leader.id === member.id ? "leader" : "follower", isFit }];
    });
    const rank = ({ rpcAddr, isFit }: Upstream): number =>
      isFit ? Number(this.servers.isLastResort(rpcAddr)) : 2;
    all.sort((one, other) => rank(one) - rank(other));
    return upstreamRoles.flatMap((role) => all.filter((one) => one.role === role));
  }

  /** The latest status from a member that answers. If no member answers, the last known status. */
  get freshest(): ClusterStatus | undefined {
    const [first, ...others] = this.#answering();
    if (first === undefined) return this.#newest;
    return others.reduce((best, status) => (isNewer(status, best) ? status : best), first);
  }

  /**
   * Sends a request to the leader. If the request certainly had no effect there, tries the next
   * leader.
   *
   * @throws ProglogError the leader's error; if there is no leader: no-leader, no-quorum,
   *   unavailable.
   */
  async onLeader<T>(ask: (leader: LeaderHint) => Promise<T>): Promise<T> {
    let leader = this.leader ?? (await this.#findLeader(undefined));
    for (let tried = 1; ; tried += 1) {
      if (!this.servers.choice.mayCall()) await this.servers.choice.confirm({});
      try {
        return await ask(leader);
      } catch (thrown) {
        const error = ProglogError.from(thrown);
        if (!neverReachedLog(error)) throw error;
        if (tried === leadersMax) throw this.noLeader(error);
        leader = await this.#findLeader(leader, error);
      }
    }
  }

  /** Finds a leader other than `former`, which has refused. @throws ProglogError if none. */
  async #findLeader(former: LeaderHint | undefined, refusal?: ProglogError): Promise<LeaderHint> {
    const named = refusal?.leader;
    if (named !== undefined && named.rpcAddr !== "" && named.id !== former?.id) {
      return this.fallbacks.to(named);
    }
    // Ask twice: a round that is in flight may have started before the former leader failed.
    for (let round = 0; round < 2; round += 1) {
      await this.refresh(former?.rpcAddr);
      const { leader } = this;
      if (leader !== undefined && leader.rpcAddr !== former?.rpcAddr) return leader;
    }
    throw refusal?.code === "unavailable" && this.leader !== undefined
      ? refusal
      : this.noLeader(refusal);
  }

  /**
   * Asks the members now. Resolves when a member names a leader other than `former`, or when all
   * have answered. Callers that ask in the meantime share the answers.
   */
  async refresh(former?: string): Promise<void> {
    const { clock } = this.#parts;
    const pauseMs = this.#roundMs + roundPauseMs - clock.now();
    if (pauseMs > 0) await sleep(clock, pauseMs);
    this.#roundMs = clock.now();
    const waiting = linkedAbort();
    const rounds = [this.servers.refresh(former), this.#askUntilNewLeader(former, waiting.signal)];
    await Promise.race(rounds).finally(() => waiting.end());
  }

  /**
   * Polls the members that answer until there is a new leader. A full round would wait for an
   * unresponsive member, such as a killed container, even after the others have elected one.
   */
  async #askUntilNewLeader(former: string | undefined, signal: AbortSignal): Promise<void> {
    const { clock } = this.#parts;
    const [before, pauseMs] = [this.leader?.rpcAddr, this.#options.urgentAskMs / 2];
    while ([undefined, former, before].includes(this.leader?.rpcAddr)) {
      if (clock.now() - this.#repeatedMs >= pauseMs) {
        this.#repeatedMs = clock.now();
        for (const address of this.#answers.keys()) this.#ask(address).catch(() => undefined);
      }
      await sleep(clock, pauseMs, signal);
    }
  }

  /** The error for a request that needs the leader when there is none. */
  noLeader(cause?: ProglogError): ProglogError {
    if (this.count === 0 || this.replacement !== undefined) return this.noMember();
    const options = { retryAfterMs: 1000, cause };
    const named = this.#newest?.leader ?? null;
    if (named !== null && this.fallbacks.isOutOfReach(named)) {
      const detail =
        `This gateway can't reach the leader ${named.name} at ${named.rpcAddr}, or through ` +
        "--join. Check the network between them, and the leader's --advertise-rpc-addr.";
      return new ProglogError("no-leader", detail, options);
    }
    if (this.hasQuorum) {
      const detail = "There is no leader at the moment: an election is under way. Retry.";
      return new ProglogError("no-leader", detail, options);
    }
    const missing = this.#members.filter((one) => one.voter && this.#addressOf(one) === undefined);
    const what = `Too few voters can be reached to elect a leader.${missingText(missing)}`;
    const detail = `${what} Records can still be read. Retry later.`;
    return new ProglogError("no-quorum", detail, options);
  }

  noMember(): ProglogError {
    const noAnswer =
      this.count === 0
        ? "No member of the cluster has answered yet. Check --join and --access-file."
        : "No member of the cluster answers. Retry.";
    return new ProglogError("unavailable", this.replacement ?? noAnswer, { retryAfterMs: 1000 });
  }

  /**
   * The error of a failed read, for the client. If the gateway has found no member, or its cluster
   * has been replaced, the error says so.
   */
  readFailure(thrown: unknown): unknown {
    if (!(thrown instanceof ProglogError)) return thrown;
    const error = withoutRefusal(thrown);
    const isAlone = this.count === 0 || this.replacement !== undefined;
    return error.code === "unavailable" && isAlone ? this.noMember() : error;
  }

  #tick(): void {
    if (this.#isClosed) return;
    const { clock } = this.#parts;
    const { askMs, urgentAskMs, joinMs } = this.#options;
    const addresses = new Set(this.#members.map(({ rpcAddr }) => rpcAddr));
    const needsJoin =
      this.answeringCount === 0 ||
      [...addresses].some((one) => this.servers.choice.isOutvoted(one));
    const isDue = clock.now() - this.#joinedMs >= (needsJoin ? askMs : joinMs);
    if (isDue) {
      this.#joinedMs = clock.now();
      for (const address of this.#parts.join) addresses.add(address);
    }
    for (const address of addresses) this.#ask(address).catch(() => undefined);
    void this.fallbacks.search();
    if (this.clusterId !== null) void this.servers.choice.settle();
    if (this.leader === undefined) this.#leaderlessSinceMs ??= clock.now();
    else this.#leaderlessSinceMs = undefined;
    const waitedMs = clock.now() - (this.#leaderlessSinceMs ?? -Infinity);
    const nextMs = Math.min(askMs, Math.max(urgentAskMs, Math.ceil(waitedMs / 20)));
    this.#timer = clock.setTimer(nextMs, () => this.#tick());
  }

  async #ask(address: string): Promise<ClusterStatus> {
    const inFlight = this.#asking.get(address);
    if (inFlight !== undefined) return inFlight;
    const asked = this.#fetchStatus(address).finally(() => this.#asking.delete(address));
    this.#asking.set(address, asked);
    return asked;
  }

  async #fetchStatus(address: string): Promise<ClusterStatus> {
    const askedMs = this.clock.now();
    try {
      // On a slow link, the answer may wait behind records.
      const limits = { timeoutMs: statusMsMax, deadlineMs: askedMs + 10 * statusMsMax };
      const status = await this.#parts.channels
        .to(address)
        .call("status", { isLocal: true }, limits);
      const lastMs = this.clock.now() - askedMs;
      const { leastMs = lastMs } = this.#latencies.get(this.#answers.get(address) ?? status) ?? {};
      this.#latencies.set(status, { lastMs, leastMs: Math.min(leastMs, lastMs) });
      await this.#checkCluster(address, status);
      this.#onStatus(address, status);
      return status;
    } catch (error) {
      this.miss(address, ProglogError.from(error));
      throw error;
    }
  }

  /** @throws ProglogError if the node doesn't belong to the gateway's cluster. */
  async #checkCluster(address: string, { clusterId }: ClusterStatus): Promise<void> {
    if (clusterId === null) {
      throw new ProglogError("unavailable", "The node doesn't belong to a cluster yet.");
    }
    if (this.clusterId !== clusterId) await this.servers.follows(address, clusterId);
    if (this.clusterId === clusterId) return;
    const fields = { clusterId };
    throw new ProglogError("wrong-cluster", "The node belongs to another cluster.", { fields });
  }

  #onStatus(address: string, status: ClusterStatus): void {
    if (this.#isClosed) return;
    const { logger } = this.#parts;
    const { clusterId, node, term, commitIndex, appliedIndex } = status;
    if (this.#newest === undefined) logger.info({ address, clusterId }, "cluster-found");
    if (this.#newest === undefined || !isNewer(this.#newest, status)) this.#newest = status;
    this.fallbacks.list(this.#newest.members);
    this.fallbacks.answered({ id: node.id, rpcAddr: address });
    const reachable = this.fallbacks.applied(status);
    const { leader } = reachable;
    this.servers.take(reachable);
    this.#refused.delete(address);
    const isNewlyAnswering = this.#answers.get(address)?.node.id !== node.id;
    this.#answers.set(address, status);
    const member = this.#members.find(({ id }) => id === node.id);
    if (isNewlyAnswering && member?.rpcAddr === address) {
      logger.info({ id: node.id, name: node.name, rpcAddr: address }, "member-answers");
    }
    this.#term = Math.max(this.#term, term);
    if (term === this.#term && leader !== null) this.#noteLeader(leader);
    this.bounds.noteStart(status.startOffset);
    this.bounds.noteEnd(status.endOffset);
    const isFit = leader !== null && commitIndex - appliedIndex < behindCountMax;
    if (isFit || leader?.id === node.id) this.servers.succeeded(address);
    else this.servers.passOver(address, 2 * this.#options.askMs);
  }

  #noteLeader(leader: LeaderHint): void {
    const former = this.#lastLeader;
    this.#lastLeader = leader;
    if (former !== undefined && former.id !== leader.id) this.#parts.onLeaderLost?.(former);
  }

  /** Notes that a node didn't answer. It counts as silent until it answers again. */
  miss(address: string, error: ProglogError): void {
    if (this.#isClosed) return;
    const { logger } = this.#parts;
    this.servers.failed(address, error);
    this.fallbacks.missed(address);
    const member = this.#members.find(({ rpcAddr }) => rpcAddr === address);
    if (this.#answers.delete(address) && member !== undefined) {
      const { id, name, rpcAddr } = member;
      logger.warn({ id, name, rpcAddr }, "member-silent");
    }
    // Nodes refuse requests that are meant for another cluster, and name their own cluster.
    const { clusterId } = error.fields;
    const other = typeof clusterId === "string" ? clusterId : isRefusal(error) ? null : undefined;
    const known = this.#refused.get(address);
    if (other === undefined && typeof known === "string") this.#refused.delete(address);
    if (other === undefined || known === other) return;
    if (this.#refused.size >= refusedMax) return;
    this.#refused.set(address, other);
    if (other === null) {
      // Without this event, the node would seem to be gone.
      logger.warn({ address, code: error.code, error: error.message }, "gateway-refused");
    } else logger.warn({ address, clusterId: other, ours: this.clusterId }, "cluster-refused");
  }

  /** Updates the list of members, logs the changes, and forgets addresses that are gone. */
  #updateMembers(): void {
    const { logger } = this.#parts;
    const before = this.#members;
    this.#members = this.servers.members;
    for (const { id, name } of before) {
      if (this.#members.every((member) => member.id !== id))
        logger.info({ id, name }, "member-gone");
    }
    for (const { id, name, rpcAddr } of this.#members) {
      const old = before.find((member) => member.id === id);
      if (old?.name === name && old.rpcAddr === rpcAddr) continue;
      logger.info({ id, name, rpcAddr }, "member-found");
    }
    const addresses = [...this.#members.map(({ rpcAddr }) => rpcAddr), ...this.#parts.join];
    for (const known of [this.#answers, this.#refused]) {
      for (const address of known.keys()) if (!addresses.includes(address)) known.delete(address);
    }
  }

  /**
   * The address at which a member answers. If its advertised address leads to another cluster, the
   * `join` addresses are considered instead.
   */
  #addressOf({ id, rpcAddr }: ServerInfo): string | undefined {
    const addresses = this.servers.choice.isOutvoted(rpcAddr) ? this.#parts.join : [rpcAddr];
    return addresses.find((address) => this.#answers.get(address)?.node.id === id);
  }

  #answering(): ClusterStatus[] {
    return this.#members.flatMap(
      (member) => this.#answers.get(this.#addressOf(member) ?? "") ?? [],
    );
  }
}

function isNewer(a: ClusterStatus, b: ClusterStatus): boolean {
  return a.term === b.term ? a.commitIndex > b.commitIndex : a.term > b.term;
}

/**
 * True unless a member reports that it's unfit. A follower stays unfit for a while after its
 * problem has ended, so it can serve again once it has caught up.
 */
function canServe(status: ClusterStatus, newest: ClusterStatus): boolean {
  const { node, leader, members, appliedIndex } = status;
  const fitness = members.find(({ id }) => id === node.id)?.fitness ?? "fit";
  if (fitness === "fit") return true;
  return leader?.id !== node.id && fitness !== "reads-stuck" && appliedIndex >= newest.commitIndex;
}

/** True if the request never reached a log, so another leader may accept it. */
function neverReachedLog({ code, outcome }: ProglogError): boolean {
  return (code === "not-leader" || code === "unavailable") && outcome !== "unknown";
}
