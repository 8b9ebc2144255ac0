/**
 * New nodes that know each other's addresses form exactly one cluster, unless they find an existing
 * one to join.
 *
 * Each node keeps asking all addresses that it knows, and tells them which nodes it has heard from.
 * So all nodes arrive at the same list of nodes (the view), even if DNS gives each node only some
 * of the addresses. Once all nodes have had the same view for some time and every address has
 * answered, the node with the lowest id (the founder) proposes a cluster. It founds the cluster
 * when all nodes have pledged to this proposal. The founder can require a pledge from every node
 * instead of a majority, because all nodes have answered in the last few rounds.
 *
 * Invariants:
 * - A node is pledged to at most one proposal at a time, and the pledge is durable. A founder is
 *   pledged to its own proposal, and needs the pledge of every node that it knows. So two nodes can
 *   both found a cluster only if no node is known to both.
 * - Only the founder knows whether it has founded the cluster that it proposed. So a pledge ends
 *   only when the founder says that the proposal is void. The founder makes this decision durable
 *   before it tells anyone. Each decision of a founder has a number, `nth`, so that an outdated
 *   message can't undo a later decision.
 * - A node that knows of a cluster doesn't found one.
 *
 * Nodes that never exchanged a message can't know of each other. So discovery must link all new
 * nodes, directly or through others, before `settleMs` is over.
 */
import { sleep } from "../common/clock.ts";
import type { Clock } from "../common/clock.ts";
import type { Random } from "../common/random.ts";
import type { Logger } from "../observability/logger.ts";
import type { Member } from "../raft/index.ts";
import type { FormAnswer, FormRequest } from "../service/api.ts";
import type { FormationState, Pledge } from "../storage/identity.ts";

export interface FormationParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly self: Member;
  /** How long all nodes must have held the same view. */
  readonly settleMs: number;
  /** The addresses as given. A name may stand for many nodes. */
  readonly addresses: readonly string[];
  readonly resolve: (address: string) => Promise<readonly string[]>;
  readonly ask: (rpcAddr: string, request: FormRequest) => Promise<FormAnswer>;
  readonly state: () => FormationState;
  /** Resolves when the state is durable. From then on, `state` returns it. */
  readonly keep: (state: FormationState) => Promise<void>;
  readonly logger: Pick<Logger, "info" | "warn">;
}

/** A new node, as it last described itself. */
interface Candidate {
  readonly member: Member;
  /** The nodes that it had heard from. */
  readonly view: readonly Member[];
  readonly atMs: number;
}

const roundMs = 150;
/**
 * Longest pause between two rounds of requests, before jitter. Other nodes must hear from this node
 * at least every `heardMsMax`, even if a round is slow.
 */
const pauseMsMax = 1000;
/** A candidate that hasn't sent anything for this long counts as gone. */
const heardMsMax = 3000;
/** On a busy machine, answers come late. So a candidate may also be silent for this many rounds. */
const silentRoundsMax = 8;
/**
 * Maximum number of other nodes to form a cluster with. Without a limit, other nodes could fill
 * this node's memory.
 */
const candidatesMax = 63;
/** Maximum number of member addresses that a node collects, to ask for membership there. */
const membersMax = 64;
/** Time between two reports of what the node waits for. */
const reportMs = 10_000;

export class Formation {
  readonly #parts: FormationParts;
  readonly #candidates = new Map<string, Candidate>();
  /**
   * Addresses at which an existing cluster has answered. Once there is such an address, this node
   * doesn't found a cluster any more.
   */
  readonly #members = new Set<string>();
  /**
   * An existing cluster that this node has discovered. This node tells the other new nodes about
   * it. Otherwise, they might never learn of the cluster, and would found a second one.
   */
  #foundId: string | null = null;
  /**
   * `text` lists the view and the silent addresses of unknown nodes. `sinceMs` is the last time at
   * which `text` changed or another node had a different view.
   */
  #stableView: { readonly text: string; readonly sinceMs: number } = { text: "", sinceMs: 0 };
  #reportedMs: number;
  /** How long a slow round of requests takes. One quick round lowers it only a little. */
  #roundMs = 0;
  /** Settles when the last decision about a pledge is durable. Decisions are made one at a time. */
  #deciding: Promise<unknown> = Promise.resolve();

  constructor(parts: FormationParts) {
    this.#parts = parts;
    this.#reportedMs = parts.clock.now();
  }

  /**
   * Addresses at which this node can ask an existing cluster for membership. The founder's address
   * may be missing from the configured ones.
   */
  get memberAddresses(): readonly string[] {
    return [...this.#members];
  }

  /**
   * Answers another new node. If the answer contains a pledge to that node, the pledge is durable.
   */
  async hear(request: FormRequest): Promise<FormAnswer> {
    const { self, state } = this.#parts;
    this.#note(request.member, request.view);
    await this.#decide(async () => this.#considerPledge(request));
    const { pledge } = state();
    return { clusterId: this.#foundId, isForming: true, member: self, view: this.#view(), pledge };
  }

  /**
   * Keeps asking until it's this node's turn to found a cluster.
   *
   * @returns The id of the cluster to found. Every node of the view has pledged to it.
   * @throws The signal's reason, if the node has joined a cluster or stops.
   */
  async run(signal: AbortSignal): Promise<string> {
    const { clock, random } = this.#parts;
    for (;;) {
      const startMs = clock.now();
      const clusterId = await this.#round();
      signal.throwIfAborted();
      if (clusterId !== undefined) return clusterId;
      // If many nodes ask at the same time, they are too busy to answer in time, and every round
      // fails. So the longer a round takes, the longer the node pauses after it.
      const pauseMs = Math.min(pauseMsMax, Math.max(roundMs, 2 * (clock.now() - startMs)));
      await sleep(clock, pauseMs * (0.5 + random.next()), signal);
    }
  }

  async #decide<T>(work: () => Promise<T>): Promise<T> {
    const decided = this.#deciding.then(work);
    this.#deciding = decided.catch(() => undefined);
    return decided;
  }

  async #considerPledge({ member, proposal, nth }: FormRequest): Promise<void> {
    const { state, keep } = this.#parts;
    const { pledge, nth: ownNth } = state();
    if (proposal !== null && proposal.founderId !== member.id) return;
    // This node's own request may come back late, through another spelling of its address, and
    // mention a proposal that is void by now.
    if (member.id === this.#parts.self.id) return;
    const isFirst = this.#view().every(({ id }) => id >= member.id);
    if (pledge === null) {
      if (proposal === null || !isFirst) return;
      await keep({ pledge: proposal, nth: ownNth, founderAddr: member.rpcAddr });
    } else if (pledge.founderId === member.id && nth > pledge.nth) {
      const next = isFirst ? proposal : null;
      const founderAddr = next === null ? undefined : member.rpcAddr;
      await keep({ pledge: next, nth: ownNth, founderAddr });
    }
  }

  /** Asks all addresses once. @returns The id of the cluster, if this node may found it now. */
  async #round(): Promise<string | undefined> {
    const { clock, self } = this.#parts;
    const { addresses, unresolved, isSpare } = await this.#resolveAll();
    const startMs = clock.now();
    const asked = await this.#askAll(addresses);
    this.#roundMs = Math.max(clock.now() - startMs, this.#roundMs * 0.9);
    const unanswered = new Set(asked.silent);
    const silent = [
      ...unresolved,
      ...asked.silent.filter((address) => !isSpare(address, unanswered)),
    ];
    const hasCluster = this.#hasCluster(asked.heard);
    const view = this.#view();
    // A known node that answers late once doesn't start the wait again. It must still pledge.
    const unknown = silent.filter((address) => !view.some(({ rpcAddr }) => rpcAddr === address));
    const text = JSON.stringify([viewText(view), unknown]);
    if (text !== this.#stableView.text) this.#stableView = { text, sinceMs: clock.now() };
    const isFirst = view.every(({ id }) => id >= self.id);
    if (hasCluster || !isFirst) await this.#decide(async () => this.#release());
    const nodes = view.map(({ name }) => name);
    this.#report({ silent, nodes, hasCluster, ...this.#foreignPledges(asked.heard) });
    const isReady = this.#isSettled(view) && unknown.length === 0 && !hasCluster && isFirst;
    return isReady ? this.#propose(view) : undefined;
  }

  /**
   * True if an existing cluster has been discovered. It still counts if DNS no longer returns its
   * addresses, or if none of its members answers.
   */
  #hasCluster(heard: readonly FormAnswer[]): boolean {
    return this.#members.size > 0 || heard.some(({ clusterId }) => clusterId !== null);
  }

  /**
   * True if all nodes have had this view for long enough. A node that knows no other node waits
   * twice as long.
   */
  #isSettled(view: readonly Member[]): boolean {
    const { clock, settleMs, self } = this.#parts;
    const mine = viewText(view);
    const isAgreed = view.every(
      ({ id }) => id === self.id || viewText(this.#candidates.get(id)?.view ?? []) === mine,
    );
    if (!isAgreed) this.#stableView = { ...this.#stableView, sinceMs: clock.now() };
    const waitMs = view.length === 1 ? 2 * settleMs : settleMs;
    return isAgreed && clock.now() - this.#stableView.sinceMs >= waitMs;
  }

  /**
   * Asks for pledges. @returns The id of the cluster, if every node of the view has pledged to it.
   */
  async #propose(view: readonly Member[]): Promise<string | undefined> {
    const { self, logger } = this.#parts;
    const proposal = await this.#decide(async () => this.#ownPledge());
    if (proposal === undefined) return undefined;
    const others = view.filter(({ id }) => id !== self.id).map(({ rpcAddr }) => rpcAddr);
    const { heard, silent } = await this.#askAll(others);
    const hasCluster = this.#hasCluster(heard);
    const views = [this.#view(), ...heard.map((answer) => answer.view)].map(viewText);
    const isUnchanged = views.every((text) => text === viewText(view));
    if (hasCluster || silent.length > 0 || !isUnchanged) return undefined;
    const pledged = heard.filter(({ pledge }) => isSame(pledge, proposal));
    const pledgedIds = new Set([self.id, ...pledged.map(({ member }) => member.id)]);
    if (!view.every(({ id }) => pledgedIds.has(id))) return undefined;
    const { clusterId } = proposal;
    logger.info({ clusterId, nodes: view.map(({ name }) => name) }, "cluster-formed");
    return clusterId;
  }

  /**
   * Returns this node's own proposal, and makes one if there is none. Returns undefined if this
   * node is pledged to another node's proposal.
   */
  async #ownPledge(): Promise<Pledge | undefined> {
    const { state, keep, self, random } = this.#parts;
    const { pledge, nth } = state();
    if (pledge !== null) return pledge.founderId === self.id ? pledge : undefined;
    const proposal = { founderId: self.id, clusterId: random.uuid(), nth: nth + 1 };
    await keep({ pledge: proposal, nth: nth + 1 });
    return proposal;
  }

  /**
   * Declares this node's proposal void, if it has one. Until then, the nodes that are pledged to
   * this proposal can't pledge to another one.
   */
  async #release(): Promise<void> {
    const { state, keep, self } = this.#parts;
    const { pledge, nth } = state();
    if (pledge?.founderId === self.id) await keep({ pledge: null, nth: nth + 1 });
  }

  /**
   * All addresses except this node's own: the configured ones, those that other nodes have
   * reported, and that of the founder to which this node is pledged. That founder stops sending
   * requests once it has founded its cluster, so this node has to ask the founder.
   */
  async #resolveAll(): Promise<{
    readonly addresses: readonly string[];
    /**
     * Configured names that don't resolve to any address. There may be nodes behind them, so they
     * count as silent.
     */
    readonly unresolved: readonly string[];
    /**
     * True if the address needn't answer: it is known only from resolving a name, and the nodes
     * behind that name answer only at addresses of the other family (IPv4 or IPv6).
     */
    readonly isSpare: (address: string, silent: ReadonlySet<string>) => boolean;
  }> {
    const { addresses, resolve, self, state } = this.#parts;
    const all = new Set<string>();
    const unresolved: string[] = [];
    const names: (readonly string[])[] = [];
    for (const address of addresses) {
      const found = await resolve(address);
      if (found.length === 0) unresolved.push(address);
      for (const one of found) all.add(one);
      names.push(found);
    }
    const known = this.#view().flatMap((member) => [
      member,
      ...(this.#candidates.get(member.id)?.view ?? []),
    ]);
    const advertised = new Set(known.map(({ rpcAddr }) => rpcAddr));
    const { founderAddr } = state();
    if (founderAddr !== undefined) advertised.add(founderAddr);
    for (const address of advertised) all.add(address);
    all.delete(self.rpcAddr);
    const isSpare = (address: string, silent: ReadonlySet<string>): boolean =>
      !advertised.has(address) &&
      names.every((name) => !name.includes(address) || isSpareIn(name, address, silent));
    return { addresses: [...all], unresolved, isSpare };
  }

  async #askAll(addresses: readonly string[]): Promise<{
    readonly heard: readonly FormAnswer[];
    /** Addresses that didn't answer. */
    readonly silent: readonly string[];
  }> {
    const { self, state, ask } = this.#parts;
    const { pledge, nth } = state();
    const proposal = pledge?.founderId === self.id ? pledge : null;
    const request = { member: self, view: this.#view(), proposal, nth };
    const silent: string[] = [];
    const heard: FormAnswer[] = [];
    await Promise.all(
      addresses.map(async (address) => {
        try {
          const answer = await ask(address, request);
          if (answer.member.id === self.id) return;
          heard.push(answer);
          if (answer.clusterId === null || answer.isForming) return;
          this.#foundId ??= answer.clusterId;
          if (this.#members.size < membersMax) this.#members.add(address);
        } catch {
          silent.push(address);
        }
      }),
    );
    for (const answer of heard) if (answer.isForming) this.#note(answer.member, answer.view);
    return { heard, silent: silent.sort() };
  }

  #note(member: Member, view: readonly Member[]): void {
    const atMs = this.#parts.clock.now();
    if (member.id === this.#parts.self.id) return;
    if (this.#candidates.size >= candidatesMax && !this.#candidates.has(member.id)) return;
    this.#candidates.set(member.id, { member, view, atMs });
  }

  /** The new nodes that currently exist, this one included, sorted by id. */
  #view(): Member[] {
    const sinceMs = this.#parts.clock.now() - Math.max(heardMsMax, silentRoundsMax * this.#roundMs);
    for (const [id, { atMs }] of this.#candidates) {
      if (atMs < sinceMs) this.#candidates.delete(id);
    }
    const others = [...this.#candidates.values()].map(({ member }) => member);
    return [...others, this.#parts.self].sort((one, other) => (one.id < other.id ? -1 : 1));
  }

  /**
   * Fields for a log event: the founder to which this node is pledged, and the nodes that are
   * pledged to a founder other than this node. Such pledges keep any other node from founding a
   * cluster until the founders declare their proposals void.
   */
  #foreignPledges(heard: readonly FormAnswer[]): object {
    const { state, self } = this.#parts;
    const pledgedTo = state().pledge?.founderId;
    const foreign = heard.filter(({ pledge }) => (pledge?.founderId ?? self.id) !== self.id);
    const names = new Set(foreign.map(({ member }) => member.name));
    return {
      ...(pledgedTo === undefined || pledgedTo === self.id ? {} : { pledgedTo }),
      ...(names.size === 0 ? {} : { pledgedElsewhere: [...names].sort() }),
    };
  }

  /** Logs from time to time what the node waits for. */
  #report(fields: object): void {
    const { clock, logger, state } = this.#parts;
    // After a pledge, the cluster is about to form. On a busy machine, that takes a while.
    const quietMs = state().pledge === null ? reportMs : 3 * reportMs;
    if (clock.now() - this.#reportedMs < quietMs) return;
    this.#reportedMs = clock.now();
    logger.warn(fields, "no-cluster-yet");
  }
}

/**
 * True if nodes behind the name answer, but none of them at an address of the same family (IPv4 or
 * IPv6) as `address`.
 */
function isSpareIn(name: readonly string[], address: string, silent: ReadonlySet<string>): boolean {
  const isIpv6 = address.startsWith("[");
  const answering = name.filter((other) => !silent.has(other));
  return answering.length > 0 && answering.every((other) => other.startsWith("[") !== isIpv6);
}

function viewText(view: readonly Member[]): string {
  return view
    .map(({ id }) => id)
    .sort()
    .join(" ");
}

function isSame(one: Pledge | null, other: Pledge): boolean {
  return (
    one !== null &&
    one.founderId === other.founderId &&
    one.clusterId === other.clusterId &&
    one.nth === other.nth
  );
}
