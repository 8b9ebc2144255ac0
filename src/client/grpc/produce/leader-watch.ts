/**
 * Finds out whether an append that has no answer yet should be sent again. All appends of a client
 * share one watch.
 *
 * A node that hangs looks like one that is busy. So while an answer is overdue, the watch asks
 * other nodes who leads. A busy leader must not get more work from that: the watch asks one node at
 * a time, only for what that node knows itself, and with growing pauses.
 *
 * Invariant: an append to a node that has led all the time is never given up.
 */
import type { Clock, Timer } from "../../../common/clock.js";
import { FewMap } from "../../../common/few.js";
import { strangerIn } from "../../../wire/call-errors.js";
import type { ClientChannels } from "../node-calls.js";
import type { Servers } from "../servers.js";

/** When an answer is overdue. The first questions are this far apart, in case of an election. */
const overdueMs = 400;
const pauses = { promptCount: 6, growth: 1.25, maxMs: 2000 };
/**
 * A load balancer hides which node has an append, and that node may hang although the leader
 * doesn't. So an append is given up after this time, and the time that its bytes need at 1 Mbit/s.
 * Both double whenever that doesn't help.
 */
const balanced = { baseMs: 2000, bytesPerMs: 125, calmMs: 30_000 };

/** A stream or a request that waits for a node. */
export interface Waiter {
  readonly address: string;
  /** The bytes without an answer: 0 if nothing is sent yet, and Infinity if it waits for copies. */
  readonly bytes: () => number;
  /** Called at most once. */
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
  readonly #waits = new FewMap<Waiter, Wait>();
  /** The nodes that haven't answered during this silence. */
  readonly #mute = new Set<string>();
  #timer: Timer | undefined;
  #isAsking = false;
  #askedCount = 0;
  #turn = 0;
  #streamEpoch = 0;
  #guesses = { count: 0, untilMs: 0 };

  constructor(servers: Servers, nodes: Pick<ClientChannels, "to">, clock: Clock) {
    this.#servers = servers;
    this.#nodes = nodes;
    this.#clock = clock;
  }

  /** Rises when the open streams may lead to a node that hangs, whatever their address. */
  get streamEpoch(): number {
    return this.#streamEpoch;
  }

  /** The number of producers and requests that wait for an answer. */
  get waitingCount(): number {
    return this.#waits.size;
  }

  /** Called when a node begins to owe an answer. */
  begin(waiter: Waiter): void {
    const { leader, term } = this.#servers;
    const streamEpoch = this.#streamEpoch;
    this.#waits.set(waiter, { leader, term, streamEpoch, heardMs: this.#clock.now() });
    this.#checkIn(overdueMs);
  }

  /** Called when a node has given one of several answers. */
  hear(waiter: Waiter): void {
    const wait = this.#waits.get(waiter);
    if (wait !== undefined) wait.heardMs = this.#clock.now();
  }

  /** The timer stays, because setting one for each append would be slow. */
  end(waiter: Waiter): void {
    this.#waits.delete(waiter);
  }

  /** Leaves no timer, unless an append still waits. */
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
      this.#mute.clear();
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

  /** Never rejects. */
  async #ask(suspect: string, timeoutMs: number): Promise<void> {
    const servers = this.#servers;
    const address = this.#witnessFor(suspect);
    if (address === undefined) return;
    try {
      const list = await this.#nodes.to(address).call("status", { isLocal: true }, { timeoutMs });
      if (list.clusterId === null || !(await servers.follows(address, list.clusterId))) return;
      servers.take(list, suspect);
      if (address === suspect)
        servers.lookout.hear(address, { term: list.term, node: list.node.id });
    } catch (error) {
      if (address !== suspect) this.#mute.add(address);
      else if (!servers.lookout.isBalanced(address)) this.#mute.clear();
      const stranger = strangerIn(error);
      if (stranger !== undefined) await servers.follows(address, stranger);
    }
  }

  /** The node to ask next. The suspect itself is asked only if it may be a load balancer. */
  #witnessFor(suspect: string): string | undefined {
    const { leader, members } = this.#servers;
    const isMember = (address: string): boolean => members.some((one) => one.rpcAddr === address);
    const others = this.#servers.addresses().filter((address) => address !== suspect);
    if (isMember(suspect) && others.every((address) => this.#mute.has(address))) this.#mute.clear();
    const left = others.filter((address) => !this.#mute.has(address));
    // A seed may be the leader under another name.
    const followers = left.filter((address) => address !== leader && isMember(address));
    const fit = followers.length > 0 ? followers : left;
    return fit[this.#turn++ % fit.length] ?? (isMember(suspect) ? undefined : suspect);
  }

  #judge(waiter: Waiter, wait: Wait): void {
    const servers = this.#servers;
    const { leader } = servers;
    const { address } = waiter;
    // The leader may be out of reach. Then this node is as good as any other.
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
    if (!this.#servers.lookout.isBalanced(address)) return false;
    const nowMs = this.#clock.now();
    const count = nowMs < this.#guesses.untilMs ? this.#guesses.count : 0;
    // Appends that were sent before the last guess don't show that it was wrong.
    const isNew = wait.streamEpoch === this.#streamEpoch;
    const patienceMs = (balanced.baseMs + bytes() / balanced.bytesPerMs) * 2 ** (isNew ? count : 0);
    if (nowMs - wait.heardMs < patienceMs) return false;
    if (isNew) this.#guesses = { count: count + 1, untilMs: nowMs + patienceMs + balanced.calmMs };
    return true;
  }
}
