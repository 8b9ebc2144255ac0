/**
 * Decides whether an unanswered append should be sent again. All appends of a client share one
 * watch.
 *
 * A node that hangs looks like one that is busy. So while an answer is overdue, the watch asks
 * other nodes who the leader is. These probes must not add load to a busy leader. So the watch asks
 * one node at a time, only for that node's local status, and with backoff.
 *
 * Invariant: the watch never gives up on a node that has been the leader for the whole wait.
 */
import type { Clock, Timer } from "../../../common/clock.js";
import { SmallMap } from "../../../common/small-map.js";
import { foreignClusterIn } from "../../../wire/call-errors.js";
import type { ClientChannels } from "../node-calls.js";
import type { Servers } from "../servers.js";

/**
 * An answer is overdue after this time. It's also the interval between the first probes, so that a
 * new leader is found quickly.
 */
const overdueMs = 400;
const pauses = { promptCount: 6, growth: 1.25, maxMs: 2000 };
/**
 * A load balancer hides which node received an append, and that node may hang while the leader is
 * healthy. So the append is sent again after `baseMs`, plus its transfer time at 1 Mbit/s. This
 * timeout doubles whenever sending again doesn't help.
 */
const balanced = { baseMs: 2000, bytesPerMs: 125, calmMs: 30_000 };

/** A stream or a request that waits for a node. */
export interface Waiter {
  readonly address: string;
  /** Returns the unanswered bytes: 0 if nothing was sent, and Infinity during a wait for copies. */
  readonly bytes: () => number;
  /** Tells the waiter to stop waiting for this node, and to retry. Called at most once. */
  readonly giveUp: () => void;
}

/** When a wait began, and what the client knew then. */
interface Wait extends Pick<Servers, "leader" | "term"> {
  readonly streamEpoch: number;
  heardMs: number;
}

export class LeaderWatch {
  readonly #servers: Servers;
  readonly #nodes: Pick<ClientChannels, "to">;
  readonly #clock: Clock;
  readonly #waits = new SmallMap<Waiter, Wait>();
  /** The nodes that have failed to answer a probe since an append became overdue. */
  readonly #unresponsive = new Set<string>();
  #timer: Timer | undefined;
  #isAsking = false;
  #askedCount = 0;
  #turn = 0;
  #streamEpoch = 0;
  /** How often the timeout in `balanced` has doubled, and when that count resets. */
  #doublings = { count: 0, untilMs: 0 };

  constructor(servers: Servers, nodes: Pick<ClientChannels, "to">, clock: Clock) {
    this.#servers = servers;
    this.#nodes = nodes;
    this.#clock = clock;
  }

  /** Increases when any open stream may lead to a hung node. Producers then open new streams. */
  get streamEpoch(): number {
    return this.#streamEpoch;
  }

  /** The number of producers and requests that wait for an answer. */
  get waitingCount(): number {
    return this.#waits.size;
  }

  /** Starts watching a stream or request that now expects an answer. */
  begin(waiter: Waiter): void {
    const { leader, term } = this.#servers;
    const streamEpoch = this.#streamEpoch;
    this.#waits.set(waiter, { leader, term, streamEpoch, heardMs: this.#clock.now() });
    this.#checkIn(overdueMs);
  }

  /** Restarts a waiter's clock when it has received an answer, but expects more. */
  hear(waiter: Waiter): void {
    const wait = this.#waits.get(waiter);
    if (wait !== undefined) wait.heardMs = this.#clock.now();
  }

  /** Stops watching a waiter. The timer keeps running, because one per append would be slow. */
  end(waiter: Waiter): void {
    this.#waits.delete(waiter);
  }

  /** Cancels the timer, unless an append is still waiting. */
  rest(): void {
    if (this.#waits.size > 0) return;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  close(): void {
    this.#waits.clear();
    this.rest();
  }

  #checkIn(delayMs: number): void {
    if (this.#isAsking || this.#waits.size === 0) return;
    this.#timer ??= this.#clock.setTimer(Math.max(1, Math.ceil(delayMs)), () => void this.#check());
  }

  async #check(): Promise<void> {
    this.#timer = undefined;
    const nowMs = this.#clock.now();
    const [oldest] = [...this.#waits].sort(([, a], [, b]) => a.heardMs - b.heardMs);
    const leftMs = (oldest?.[1].heardMs ?? nowMs) + overdueMs - nowMs;
    if (oldest === undefined || leftMs > 0) {
      this.#askedCount = 0;
      this.#unresponsive.clear();
      this.#checkIn(leftMs);
      return;
    }
    const lateCount = Math.max(0, (this.#askedCount += 1) - pauses.promptCount);
    const pauseMs = Math.min(pauses.maxMs, Math.ceil(overdueMs * pauses.growth ** lateCount));
    this.#isAsking = true;
    await this.#ask(oldest[0].address, pauseMs);
    this.#isAsking = false;
    for (const [waiter, wait] of [...this.#waits]) {
      const isOverdue = this.#waits.get(waiter) === wait && nowMs - wait.heardMs >= overdueMs;
      if (isOverdue) this.#judge(waiter, wait);
    }
    this.#checkIn(nowMs + pauseMs - this.#clock.now());
    if (this.#waits.size === 0) this.#askedCount = 0;
  }

  /**
   * Probes one node to learn the current leader. `suspect` is the silent address. Never rejects.
   */
  async #ask(suspect: string, timeoutMs: number): Promise<void> {
    const servers = this.#servers;
    const address = this.#witnessFor(suspect);
    if (address === undefined) return;
    try {
      const list = await this.#nodes.to(address).call("status", { isLocal: true }, { timeoutMs });
      if (list.clusterId === null || !(await servers.follows(address, list.clusterId))) return;
      servers.take(list, suspect);
      if (address === suspect)
        servers.liveness.hear(address, { term: list.term, node: list.node.id });
    } catch (error) {
      if (address !== suspect) this.#unresponsive.add(address);
      else if (!servers.liveness.isBalanced(address)) this.#unresponsive.clear();
      const foreign = foreignClusterIn(error);
      if (foreign !== undefined) await servers.follows(address, foreign);
    }
  }

  /** Picks the node to probe. The silent address is picked only if it may be a load balancer. */
  #witnessFor(suspect: string): string | undefined {
    const { leader, members } = this.#servers;
    const isMember = (address: string): boolean => members.some((one) => one.rpcAddr === address);
    const others = this.#servers.othersThan(suspect);
    if (isMember(suspect) && others.every((address) => this.#unresponsive.has(address)))
      this.#unresponsive.clear();
    const left = others.filter((address) => !this.#unresponsive.has(address));
    // Prefer known followers, because a seed address may be an alias of the leader.
    const followers = left.filter((address) => address !== leader && isMember(address));
    const fit = followers.length > 0 ? followers : left;
    return fit[this.#turn++ % fit.length] ?? (isMember(suspect) ? undefined : suspect);
  }

  #judge(waiter: Waiter, wait: Wait): void {
    const servers = this.#servers;
    const { leader } = servers;
    const { address } = waiter;
    // Switch to another leader only if it's reachable. Otherwise, this node is as good as any.
    const hasMoved = leader !== undefined && leader !== address && servers.writeTarget() === leader;
    if (!hasMoved && !this.#isStuck(waiter, wait)) return;
    if (leader !== address) servers.passOver(address);
    const isHidden = !hasMoved && leader !== address;
    if (isHidden && wait.streamEpoch === this.#streamEpoch) this.#streamEpoch += 1;
    this.#waits.delete(waiter);
    waiter.giveUp();
  }

  /** True if sending the append again may help, even at the same address. */
  #isStuck({ address, bytes }: Waiter, wait: Wait): boolean {
    const { leader, term, members } = this.#servers;
    if (bytes() === 0) return false;
    // The node may have relayed the append to the old leader, and still wait for its answer.
    const isNews = term !== wait.term || (leader === address && leader !== wait.leader);
    if (isNews && members.some(({ isLeader }) => isLeader)) return true;
    if (!this.#servers.liveness.isBalanced(address)) return false;
    const nowMs = this.#clock.now();
    const count = nowMs < this.#doublings.untilMs ? this.#doublings.count : 0;
    // Only appends that were sent after the last change of streams show that it didn't help.
    const isNew = wait.streamEpoch === this.#streamEpoch;
    const patienceMs = (balanced.baseMs + bytes() / balanced.bytesPerMs) * 2 ** (isNew ? count : 0);
    if (nowMs - wait.heardMs < patienceMs) return false;
    if (isNew)
      this.#doublings = { count: count + 1, untilMs: nowMs + patienceMs + balanced.calmMs };
    return true;
  }
}
