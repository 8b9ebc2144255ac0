/**
 * Knows the members and the leader, and chooses the node for the next call.
 *
 * A client starts from the addresses it was given (the seeds) and asks some of them for the
 * members. It asks again if a call fails, if its list is old, or if a leader falls silent. The list
 * may be wrong. A wrong list costs only time, because every node relays writes and serves reads.
 * Only lists of the chosen cluster count (cluster-choice.ts).
 *
 * If no seed is a member's address, the seeds may be proxies or published ports, and the members
 * may be unreachable. A member is then used only after it has answered a probe (ADR-0012).
 *
 * A standby is probably in another region, so it's tried last, unless a seed leads to it.
 *
 * Invariants: the seeds are never forgotten. A list of members is never replaced by an older one of
 * the same cluster.
 */
import { withTimeout } from "../../../common/abort.ts";
import type { ClusterStatus } from "../../../common/api/cluster-status.ts";
import type { Call, Limits } from "../../../common/api/operations.ts";
import { ProglogError } from "../../../common/errors.ts";
import { randomInteger } from "../../../common/random.ts";
import { isError } from "../../../common/realms.ts";
import { isAddress } from "../../../wire/addresses.ts";
import { foreignClusterIn, isRefusal } from "../../../wire/call-errors.ts";
import { foreignClusterWarning } from "./cluster-rules.ts";
import type { Ballot, CastBallot } from "./cluster-rules.ts";
import type { Deadline } from "./retries.ts";
import { lowest } from "./health.ts";
import type { ProbeResponse } from "./liveness-probe.ts";
import { ranks, Servers, unpingedIdleMs } from "./servers.ts";
import type { Need, ServerInfo, ServersParts } from "./servers.ts";

/** The part of a node's status that the client uses. */
export type ServerList = Pick<
  ClusterStatus,
  "clusterId" | "term" | "commitIndex" | "leader" | "members"
> &
  Partial<Pick<ClusterStatus, "node" | "position">>;

/** While a node is busy, the client asks this much less often for the members, in unary calls. */
const busyRefreshFactor = 6;

export interface MembersParts extends Pick<
  ServersParts,
  "seeds" | "clock" | "random" | "standing" | "warn"
> {
  /** False: connect only to the seeds. */
  readonly discovery: boolean;
  readonly refreshMs: number;
  /**
   * True: read from all members alike, and only from members. By default, reads avoid the leader,
   * and seeds that aren't members are used if the members fail.
   */
  readonly readsFromMembers?: boolean;
  /** Asks a node for the members. */
  readonly ask: (address: string, timeoutMs: number) => Promise<ServerList>;
  /** Carries the requests of a vote. Without it, the cluster that answered last is chosen. */
  readonly channels?: Pick<ServersParts, "tokens"> & {
    to(address: string): { readonly call: Call<Limits & { readonly isForAnybody: boolean }> };
    resolve?(address: string): Promise<readonly string[]>;
  };
  /** Called when another cluster has replaced the chosen one, before its members are known. */
  readonly onReplaced?: (formerId: string) => void;
  /** Called with the addresses that need a channel, at least after each new list of members. */
  readonly onMembers: (addresses: ReadonlySet<string>) => void;
}

/** Maximum number of nodes that are asked for the members at once. */
const askedMax = 5;
/** Maximum number of members to take from a node's list. Real clusters are far smaller. */
const membersMax = 256;
const askTimeouts = { leastMs: 600, mostMs: 5000 };
/**
 * Timeout for asking other nodes while one node is suspected to have failed. It is short, because
 * the nodes that are asked may themselves be waiting for an old leader. Asking again after the
 * election gets a quick answer.
 */
const suspectAskMs = 300;
const lookBehindMs = 2500;
/** A reachable member answers its first probe within this time. */
const verifyMs = 2000;
/** While a node behind a load balancer hangs, each call that reaches it loses this wait. */
const hangingIdleMs = 500;
/** A server that has answered a change this recently gets the next one without a question first. */
const recentMs = 1000;

/** A vote cancels its own requests long before this timeout. */
const ballotMsMax = 30_000;

interface ListBallot extends Ballot {
  readonly list: ServerList;
}

export class Members extends Servers {
  readonly #parts: MembersParts;
  #members: readonly ServerInfo[] = [];
  /** The addresses of `#members`, unless discovery is off. */
  #advertised: readonly string[] = [];
  /** The newest list, from which `#members` come. */
  #newest: ServerList | undefined;
  #leader: string | undefined;
  /** Without discovery: the seed that last said that it leads. Others may be unable to relay. */
  #leadingSeed: string | undefined;
  /** The server that has last answered a change, unless one has failed since. */
  #answered: string | undefined;
  #answeredMs = -Infinity;
  /** The members' addresses that must answer a probe before their first call. */
  readonly #unverified = new Set<string>();
  #verifyingUntilMs = -Infinity;
  /** The ids of the standbys, by their addresses. */
  #standbys = new Map<string, string>();
  /** The id of the node that last voted at each seed, which may be another name for its address. */
  readonly #seedNodes = new Map<string, string>();
  #refreshing: Promise<boolean> | undefined;
  #refreshedMs = -Infinity;
  #silentRounds = 0;
  #hasWarned = false;
  #refusal: ProglogError | undefined;
  /** Rises with each read and each probe, so that they are spread evenly. */
  #turn: number;

  constructor(parts: MembersParts) {
    super({
      ...parts,
      isPinged: true,
      tokens: parts.channels?.tokens,
      servers: async () => this.#named(),
      told: () => this.#advertised,
      ask: async (address, signal) => this.#ballotOf(address, signal),
      probe: async (address, signal, suspect) => this.#probe(address, signal, suspect),
      onForeignCluster: (ballot) => this.#warnOf(ballot),
      onChange: (answers, formerId) => this.#join(answers as readonly ListBallot[], formerId),
    });
    this.#parts = parts;
    // Programs that start together shouldn't all read from the same node.
    this.#turn = randomInteger(parts.random, askedMax);
  }

  #join(answers: readonly ListBallot[], formerId: string | null): void {
    if (formerId !== null) {
      this.#leader = this.#leadingSeed = undefined;
      this.#parts.onReplaced?.(formerId);
    }
    const known = this.#leader;
    for (const { list } of answers) this.take(list);
    // A follower's ballot may name a leader that has just failed.
    if (!answers.some(({ node, list }) => node === list.leader?.id)) this.#leader = known;
  }

  async #probe(
    address: string,
    signal: AbortSignal,
    suspect: string | undefined,
  ): Promise<ProbeResponse | undefined> {
    const ballot = await this.#ballotOf(address, signal);
    if (ballot === undefined) return undefined;
    const { clusterId, list, node, hasLeader } = ballot;
    // Another cluster must be outvoted before its answer makes the address usable.
    if (this.choice.id !== null && clusterId !== this.choice.id)
      await this.follows(address, clusterId);
    if (clusterId !== this.choice.id) return undefined;
    this.position.hear(clusterId, list.position);
    if (suspect !== undefined && this.#parts.readsFromMembers !== true) this.take(list, suspect);
    // A request that is sent again before the election has ended would go to the old leader.
    return { term: hasLeader === true ? list.term : undefined, node };
  }

  /** The seeds, and the addresses behind their names, because a connection reaches only one. */
  async #named(): Promise<readonly string[]> {
    const { seeds, discovery, channels } = this.#parts;
    const behind = (discovery ? seeds : []).map(async (seed) => channels?.resolve?.(seed) ?? []);
    return [...new Set([...seeds, ...(await Promise.all(behind)).flat()])];
  }

  /** The members' addresses, except those that still have to answer their first probe. */
  #verified(): readonly string[] {
    if (this.#unverified.size === 0) return this.#advertised;
    for (const address of this.#unverified) {
      if (!this.liveness.isOutOfReach(address)) this.#unverified.delete(address);
    }
    return this.#advertised.filter((address) => !this.#unverified.has(address));
  }

  /** Requires a probe of each new member, unless a seed is a member's address. */
  #verifyNew(known: readonly string[]): void {
    const { seeds, readsFromMembers = false } = this.#parts;
    const told = this.#advertised;
    if (readsFromMembers || seeds.some((seed) => told.includes(seed))) return;
    for (const address of told.filter((one) => !known.includes(one))) {
      this.#unverified.add(address);
      this.liveness.lose(address);
      this.#verifyingUntilMs = this.clock.now() + verifyMs;
    }
  }

  #warnOf({ server, clusterId }: CastBallot): void {
    if (this.#hasWarned) return;
    this.#hasWarned = true;
    this.#parts.warn?.(
      `${foreignClusterWarning}: ${clusterId} at ${server}. The client ignores that address. ` +
        "Behind a tunnel or a proxy, turn discovery off.",
    );
  }

  async #ballotOf(address: string, signal: AbortSignal): Promise<ListBallot | undefined> {
    const options = { timeoutMs: ballotMsMax, signal, isForAnybody: true };
    const list = await this.#parts.channels
      ?.to(address)
      .call("status", { isLocal: true }, options)
      .catch((error: unknown) => {
        // Its channel would keep dialling, and so keep an idle program from ending.
        if (this.#unverified.has(address)) this.#dropChannel(address);
        this.noteContact(isRefusal(error));
        throw error;
      });
    this.noteContact(true);
    if (typeof list?.clusterId !== "string") return undefined;
    const { clusterId, node, leader, recoveredFrom } = list;
    if (this.#parts.seeds.includes(address)) this.#seedNodes.set(address, node.id);
    const voters = list.members.filter(({ voter }) => voter);
    const voterCount = voters.some(({ id }) => id === node.id) ? voters.length : undefined;
    const hasLeader = leader !== null;
    return { clusterId, node: node.id, hasLeader, recoveredFrom, voterCount, list };
  }

  #dropChannel(address: string): void {
    const others = this.#advertised.filter((one) => one !== address);
    this.#parts.onMembers(new Set([...others, ...this.#parts.seeds]));
  }

  /** True if calls may go to the cluster that has answered at an address. May wait for a vote. */
  async follows(address: string, clusterId: string): Promise<boolean> {
    this.choice.hear(address, clusterId);
    await this.choice.settle();
    return this.choice.id === clusterId && this.choice.refusal === undefined;
  }

  /** The refusal, if the last request for the members was refused by every node that answered. */
  get refusal(): ProglogError | undefined {
    return this.#refusal;
  }

  /** The members in the latest list; empty before the first answer. */
  get members(): readonly ServerInfo[] {
    // Without discovery, the client doesn't keep track of the leader. So the node's list says who
    // leads.
    if (!this.#parts.discovery) return this.#members;
    return this.#members.map((member) => ({
      ...member,
      isLeader: member.rpcAddr === this.#leader,
    }));
  }

  override get leader(): string | undefined {
    return this.#leader;
  }

  /** The seeds, and the members' verified addresses at which no other cluster answers. */
  override addresses(): readonly string[] {
    const all = this.#verified().filter((address) => !this.choice.isOutvoted(address));
    for (const seed of this.#parts.seeds) if (!all.includes(seed)) all.push(seed);
    return all;
  }

  /** True if a member has this address, and no other node has answered there. */
  isOwnAddress(address: string): boolean {
    const isListed = this.#members.some(({ rpcAddr }) => rpcAddr === address);
    return isListed && !this.liveness.isBalanced(address);
  }

  /** True if calls go through a load balancer, because the leader's own address is of no use. */
  get #isBalanced(): boolean {
    if (this.#isReady(this.#leader)) return false;
    return this.#parts.seeds.some((seed) => this.liveness.isBalanced(seed));
  }

  /** A load balancer answers the pings of a connection itself. */
  override get idleMs(): number | undefined {
    if (!this.#isBalanced) return undefined;
    const isHanging = this.addresses().some((one) => this.liveness.hasHangingNode(one));
    return isHanging ? hangingIdleMs : unpingedIdleMs;
  }

  /** Picks one follower. A seed may be the leader under another name, so it's the last choice. */
  override witnessesFor(suspect: string): readonly string[] {
    // A single node is never replaced, so a probe at any of its addresses only adds to its work.
    if (this.#members.length === 1 || this.liveness.isBalanced(suspect)) return [];
    const others = this.othersThan(suspect);
    // The only address may be that of a follower, or of a load balancer that has shown one node.
    if (others.length === 0) return this.health.isAnyBusy ? [] : [suspect];
    const fit = lowest(others, (address) => {
      const isFollower = address !== this.#leader && this.#advertised.includes(address);
      return 2 * Number(!this.#isReady(address)) + Number(!isFollower);
    });
    return fit.splice((this.#turn += 1) % fit.length, 1);
  }

  override prepare(limits: Deadline, need: Need): Promise<void> | undefined {
    if (need === "lastLeader" && this.#isReady(this.#leader)) return super.prepare(limits, need);
    if (need === "anyone" ? this.#members.length > 0 : this.#knowsTarget(need === "news")) {
      // If every read asked all nodes until one answers, a late answer would add to an overload.
      if (need === "anyone" && this.isStale) this.refreshAt(this.#oneOf(this.addresses()));
      return super.prepare(limits, need);
    }
    const learning = this.learn(limits).catch(() => false);
    return learning.then(async (hasAnswer) => {
      // If nobody lists the members, the seeds may still answer a read.
      if (!hasAnswer && need !== "anyone") throw this.noAnswer({});
      await super.prepare(limits, need);
    });
  }

  /** True if a change needn't ask first who leads, which also finds a node that answers. */
  #knowsTarget(isInDoubt: boolean): boolean {
    const isKnown = !isInDoubt && this.#leader !== undefined;
    // If a load balancer is the only way, it doesn't matter who leads.
    if ((isKnown || (this.#isBalanced && this.addresses().length === 1)) && !this.isStale)
      return true;
    const recent = this.#recent;
    if (isInDoubt || recent === undefined || this.writeTarget() !== recent) return false;
    if (this.isStale) this.refreshAt(recent);
    return true;
  }

  get #recent(): string | undefined {
    return this.clock.now() - this.#answeredMs < recentMs ? this.#answered : undefined;
  }

  override learnLeader(rpcAddr: string): boolean {
    if (!isAddress(rpcAddr) || !this.#parts.discovery) return false;
    this.#leader = rpcAddr;
    return true;
  }

  override failed(address: string, error?: unknown): void {
    const foreignId = foreignClusterIn(error);
    if (foreignId !== undefined) this.choice.hear(address, foreignId);
    super.failed(address, error);
  }

  override passOver(address: string, forMs?: number): void {
    super.passOver(address, forMs);
    if (this.#leader === address) this.#leader = undefined;
    if (this.#leadingSeed === address) this.#leadingSeed = undefined;
    if (this.#answered === address) this.#answered = undefined;
  }

  override leave(address: string, _better: string, error: ProglogError): void {
    this.failed(address, error);
  }

  override succeeded(address: string, isWrite = false): void {
    super.succeeded(address);
    if (!isWrite) return;
    this.#answered = address;
    this.#answeredMs = this.clock.now();
  }

  override isDoubtful(address: string): boolean {
    return this.isLastResort(address);
  }

  #isReady(address: string | undefined): address is string {
    return address !== undefined && this.rankOf(address) < ranks.avoided;
  }

  /** Returns the leader, or a node that will relay the call. */
  override writeTarget(tried: readonly string[] = []): string {
    const leader = this.#leader ?? this.#leadingSeed;
    if (this.#isReady(leader)) return leader;
    const relay = this.#recent;
    if (this.#isReady(relay) && !tried.includes(relay)) return relay;
    return this.#oneOf(this.addresses());
  }

  /** Returns a quick follower if possible. */
  override readTarget(tried: readonly string[] = []): string {
    const { readsFromMembers = false } = this.#parts;
    const others = this.addresses().filter(
      (address) => !tried.includes(address) && (!readsFromMembers || this.#isMember(address)),
    );
    const avoided = readsFromMembers ? undefined : this.#leader;
    const ready = others.filter((address) => this.#isPreferred(address));
    // Under overload, every node that gets the reads looks slow, and the leader has most to lose.
    const { isAnyBusy } = this.health;
    const quick = isAnyBusy ? ready : this.health.withoutSlow(ready);
    const followers = quick.filter((address) => address !== avoided);
    // With an equal share of the reads, a follower might never work off its backlog.
    const fit = isAnyBusy ? lowest(followers, (one) => this.health.of(one).openCount) : followers;
    const next = fit[(this.#turn += 1) % Math.max(1, fit.length)];
    // If the only other members are slow, the leader is better.
    if (next === undefined && quick.length < ready.length) return this.#oneOf(quick);
    return next ?? this.#oneOf(others.length > 0 ? others : this.addresses());
  }

  #isPreferred(address: string): boolean {
    return this.#isMember(address) && this.rankOf(address) === ranks.fit;
  }

  /** True for a standby that the program hasn't named. */
  isLastResort(address: string): boolean {
    const id = this.#standbys.get(address);
    if (id === undefined) return false;
    return !this.#parts.seeds.some(
      (seed) =>
        seed === address || (this.#seedNodes.get(seed) === id && !this.choice.isShared(seed)),
    );
  }

  /** A stream should leave a standby if another member could serve it. */
  override shouldLeave(address: string): boolean {
    // A learner may have become a standby since the stream was opened.
    const isLearner = this.#members.some(({ rpcAddr, voter }) => !voter && rpcAddr === address);
    if (isLearner && this.isStale) this.refreshAt(address);
    return this.isLastResort(address) && this.addresses().some((one) => this.#isPreferred(one));
  }

  override hasUntried(tried: readonly string[]): boolean {
    return this.addresses().some((address) => this.#isMember(address) && !tried.includes(address));
  }

  /** A member may soon answer its first probe, and then serve what the seeds can't. */
  override areAll(tried: readonly string[]): boolean {
    const isVerifying = this.#unverified.size > 0 && this.clock.now() < this.#verifyingUntilMs;
    return !this.hasUntried(tried) && !isVerifying;
  }

  /**
   * True if the address is in the list of members. Reads prefer such addresses, because a seed may
   * be the leader under another name. If a member's address leads to another cluster, the seeds
   * count too, because they may be the only way to that member.
   */
  #isMember(address: string): boolean {
    const told = this.#verified();
    if (told.length === 0 || told.includes(address)) return true;
    return told.some((member) => this.choice.isOutvoted(member));
  }

  /** Picks an address that isn't avoided now, or else the one whose cool-down ends first. */
  #oneOf(addresses: readonly string[]): string {
    const best = lowest(addresses, (address) => {
      const rank = this.rankOf(address);
      if (rank < ranks.avoided) return rank;
      return rank === ranks.foreign ? Infinity : rank + this.health.of(address).avoidedUntilMs;
    });
    return best[randomInteger(this.random, best.length)] ?? "";
  }

  /** True if the list of members is older than `refreshMs`. */
  get isStale(): boolean {
    return this.isOlderThan(this.#parts.refreshMs);
  }

  isOlderThan(ageMs: number): boolean {
    const passedMs = this.clock.now() - this.#refreshedMs;
    return passedMs >= ageMs && (!this.health.isAnyBusy || passedMs >= busyRefreshFactor * ageMs);
  }

  /**
   * Asks some nodes for the members. Resolves as soon as a node names a leader, or when all have
   * answered or timed out. Calls that overlap share one round. Never rejects.
   *
   * @param suspect A node that has fallen silent. It isn't asked, unless no other node is known. If
   *   it was the leader, answers that still name it as the leader don't count.
   * @returns True if any node answered.
   */
  async refresh(suspect?: string): Promise<boolean> {
    this.#refreshing ??= this.#ask(suspect).finally(() => {
      this.#refreshing = undefined;
    });
    return this.#refreshing;
  }

  /** Like `refresh()` in the background, but asks only one node, even if that is silent. */
  refreshAt(address: string): void {
    this.#refreshedMs = this.clock.now();
    void this.#ask(undefined, [address]);
  }

  /** Asks a silent address again, in case it's a load balancer that has shown only one node. */
  override lookBehind(address: string): void {
    const isMember = this.#members.some(({ rpcAddr }) => rpcAddr === address);
    if (this.#members.length > 1 && !isMember && this.isOlderThan(lookBehindMs))
      this.refreshAt(address);
  }

  /**
   * Like `refresh()`, but only waits until the deadline.
   *
   * @throws ProglogError `unavailable` at the deadline; the signal's reason.
   */
  async learn({ signal, deadlineMs }: Deadline): Promise<boolean> {
    const { clock } = this;
    const timeoutMs = Math.min(Math.max(0, deadlineMs - clock.now()), 2 ** 31 - 1);
    const timeoutError = (): Error => this.noAnswer();
    return withTimeout({ clock, timeoutMs, timeoutError, signal }, async () => this.refresh());
  }

  /** Asks a node for the members. @throws ProglogError, also if it's of another cluster. */
  async #listAt(address: string, timeoutMs: number): Promise<ServerList> {
    const { ask } = this.#parts;
    const list = await ask(address, timeoutMs).catch(async (error: unknown) => {
      const foreignId = foreignClusterIn(error);
      if (foreignId === undefined || !(await this.follows(address, foreignId))) throw error;
      return ask(address, timeoutMs);
    });
    if (list.clusterId === null || (await this.follows(address, list.clusterId))) return list;
    throw new ProglogError("unavailable", `The node at ${address} belongs to another cluster.`);
  }

  async #ask(suspect: string | undefined, asked = this.#someToAsk(suspect)): Promise<boolean> {
    const patientMs = Math.min(askTimeouts.mostMs, askTimeouts.leastMs * 2 ** this.#silentRounds);
    const timeoutMs = suspect === undefined ? patientMs : suspectAskMs;
    // The first answer would start a vote anyway. Starting it now saves a round trip.
    if (this.choice.id === null) void this.choice.settle();
    let answers = 0;
    let hasList = false;
    const hearFrom = async (address: string, onLeader: () => void): Promise<void> => {
      try {
        const list = await this.#listAt(address, timeoutMs);
        hasList = true;
        answers += 1;
        this.#refusal = this.silence = undefined;
        this.#noteSeed(address, list);
        if (this.take(list, suspect)) onLeader();
      } catch (error) {
        // A refusal shows that the node is up. The call that follows gets the same refusal.
        if (isRefusal(error)) answers += 1;
        if (isRefusal(error) && !hasList) this.#refusal = error;
        // An error without a cause is a timeout. A node that is only slow may soon be the leader.
        if (!isError(error) || error.cause === undefined) return;
        this.failed(address);
        this.silence = error.message;
      }
    };
    await new Promise<unknown>((resolve) => {
      const onLeader = (): void => resolve(undefined);
      void Promise.all(asked.map(async (address) => hearFrom(address, onLeader))).then(resolve);
    });
    if (answers === 0) this.failure ??= this.noAnswer();
    this.noteContact(answers > 0);
    if (answers > 0) this.#silentRounds = 0;
    else if (suspect === undefined) this.#silentRounds = Math.min(this.#silentRounds + 1, 4);
    return answers > 0;
  }

  #noteSeed(address: string, { node, leader }: ServerList): void {
    if (!this.#advertised.includes(address) && this.#parts.seeds.includes(address))
      this.liveness.hear(address, { term: undefined, node: node?.id });
    if (this.#parts.discovery) return;
    if (node !== undefined && node.id === leader?.id) this.#leadingSeed = address;
    else if (this.#leadingSeed === address) this.#leadingSeed = undefined;
  }

  #someToAsk(suspect: string | undefined): string[] {
    const others = this.othersThan(suspect ?? "");
    const left = [...(others.length > 0 ? others : this.addresses())];
    const asked: string[] = [];
    while (asked.length < askedMax && left.length > 0) {
      const chosen = this.#oneOf(left);
      asked.push(chosen);
      left.splice(left.indexOf(chosen), 1);
    }
    return asked;
  }

  /**
   * Adopts the parts of a node's status that are newer than what the client knows. `refresh()`
   * calls this for each answer.
   *
   * @returns True if the status names a leader that isn't the suspect.
   */
  take(list: ServerList, suspect?: string): boolean {
    this.#refreshedMs = this.clock.now();
    this.position.hear(list.clusterId, list.position);
    const newest = this.#newest?.clusterId === list.clusterId ? this.#newest : undefined;
    if (newest !== undefined && list.term < newest.term) return false;
    const dialable = list.members.filter((member) => isAddress(member.rpcAddr));
    const isNewer = list.term !== newest?.term || list.commitIndex >= newest.commitIndex;
    if (isNewer && dialable.length > 0) {
      const known = this.#advertised;
      this.#newest = list;
      this.#members = dialable
        .slice(0, membersMax)
        .map(({ id, name, rpcAddr, httpAddr, voter }) => {
          const isLeader = id === list.leader?.id;
          return { id, name, rpcAddr, httpAddr, voter, isLeader };
        });
      if (this.#parts.discovery) this.#advertised = this.#members.map(({ rpcAddr }) => rpcAddr);
      const standbys = dialable.filter(({ isStandby }) => isStandby === true);
      this.#standbys = new Map(standbys.map(({ rpcAddr, id }) => [rpcAddr, id]));
      const addresses = new Set([...this.#advertised, ...this.#parts.seeds]);
      this.#verifyNew(known);
      this.health.keepOnly(addresses);
      this.#parts.onMembers(addresses);
    }
    const leader = dialable.find(({ id }) => id === list.leader?.id)?.rpcAddr;
    if (leader !== undefined) this.health.term = list.term;
    if (leader === undefined || (leader === suspect && this.#leader === suspect)) return false;
    this.learnLeader(leader);
    return true;
  }
}
