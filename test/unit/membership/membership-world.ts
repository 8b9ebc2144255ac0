/**
 * A node's own membership, without a network. Its Raft group, its disk and the other nodes do what
 * a test says.
 */
import { ProglogError } from "../../../src/common/errors.ts";
import type { Joined } from "../../../src/membership/joining.ts";
import { OwnMembership } from "../../../src/membership/own-membership.ts";
import type { OwnMembershipParts } from "../../../src/membership/own-membership.ts";
import type { Member } from "../../../src/raft/index.ts";
import type { FormAnswer, FormRequest, JoinRequest } from "../../../src/service/api.ts";
import { manualClock, randomFrom, settled } from "../storage/simulated.ts";

export function memberOf(id: string, rpcAddr = `${id}:1`): Member {
  return { id, name: id, rpcAddr, httpAddr: `${id}:2` };
}

export const noLeader = new ProglogError("no-leader", "An election is under way.");
export const silent = new ProglogError("unavailable", "No node answers.");
const nothing = (): void => undefined;

/** Node `a`, which belongs to the cluster `c1` with `b` and `c` unless the test says otherwise. */
export class MembershipWorld {
  readonly clock = manualClock();
  readonly stop = new AbortController();
  identity: object = { clusterId: "c1", hasLeft: false, members: [] };
  /** What the node wrote to its identity, in order. */
  readonly notes: object[] = [];
  /** True if nothing can be written to the identity any more. */
  isReadOnly = false;
  /** The addresses in `--join`. If there are any, a new node may form a cluster. */
  join: readonly string[] = [];
  formation = true;
  voters: readonly Member[] = ["a", "b", "c"].map((id) => memberOf(id));
  learners: readonly Member[] = [];
  leaderId: string | null = "b";
  /** The cluster that the node's log names. */
  logClusterId = "c1";
  /** Where a member can be reached now. */
  current = (member: Member): Member => member;
  readonly listeners = new Set<() => void>();
  tidyCount = 0;
  /** The requests for membership, with the addresses that were asked. */
  readonly asked: (readonly [string, JoinRequest])[] = [];
  /** Answers a request for membership. */
  answer = async (_address: string): Promise<Joined> => Promise.reject(noLeader);
  /** Answers a new node that forms a cluster. */
  form = async (_address: string, _request: FormRequest): Promise<FormAnswer> =>
    Promise.reject(silent);
  /** The members, with the addresses at which another node has heard them. */
  heardMembers: readonly Member[] = [];
  /** What the node asked the cluster service for. */
  readonly changes: object[] = [];
  onLeave = async (): Promise<void> => Promise.resolve();
  readonly failures: Error[] = [];
  foundingCount = 0;

  open(): OwnMembership {
    const parts = {
      directory: this.#directory(),
      self: memberOf("a"),
      replica: this.#replica(),
      cluster: {
        join: async (request: JoinRequest) => Promise.resolve(this.changes.push(request)),
      },
      call: async (type: string, request: object) => {
        this.changes.push({ type, ...request });
        return this.onLeave();
      },
      peers: this.#peers(),
      resolve: async (address: string) => Promise.resolve([address]),
      clock: this.clock,
      random: randomFrom(1),
      logger: { debug: nothing, info: nothing, warn: nothing, error: nothing },
      options: {
        join: this.join,
        formation: this.formation,
        formationSettleMs: 500,
        shutdownTimeoutMs: 10_000,
      },
      signal: this.stop.signal,
      onFailed: (error: Error) => {
        this.failures.push(error);
        this.stop.abort(error);
      },
      onFounding: () => void (this.foundingCount += 1),
    };
    return new OwnMembership(parts as unknown as OwnMembershipParts);
  }

  start(): OwnMembership {
    const membership = this.open();
    membership.start();
    return membership;
  }

  #directory(): object {
    const note = async (fields: object): Promise<void> => {
      if (this.isReadOnly) return Promise.reject(new Error("The disk has failed."));
      this.notes.push(fields);
      this.identity = { ...this.identity, ...fields };
      return Promise.resolve();
    };
    const directory = {
      bindTo: async (clusterId: string) => note({ clusterId, hasLeft: false }),
      found: async (clusterId: string) => note({ clusterId, isFounding: true }),
      noteLeft: async (hasLeft: boolean) => note({ hasLeft }),
      keepMembers: async (members: readonly string[]) => note({ members }),
      keepFormation: async (formation: object) => {
        this.identity = { ...this.identity, formation };
        return Promise.resolve();
      },
    };
    const formation = { pledge: null, nth: 0 };
    const identity = { get: () => ({ formation, ...this.identity }) };
    return Object.defineProperties(directory, { identity });
  }

  #replica(): object {
    const replica = {
      state: { clusterId: this.logClusterId },
      status: () => {
        const { voters, learners, leaderId } = this;
        return { configuration: { voters, learners }, leaderId, lastIndex: 0 };
      },
      addresses: { current: (member: Member) => this.current(member) },
      onChange: (listener: () => void) => {
        this.listeners.add(listener);
        return () => this.listeners.delete(listener);
      },
      disk: { tidy: () => void (this.tidyCount += 1) },
    };
    return Object.defineProperties(replica, { isLeader: { get: () => this.leaderId === "a" } });
  }

  #peers(): object {
    return {
      identify: async () => Promise.resolve(undefined),
      join: async (address: string, request: JoinRequest) => {
        this.asked.push([address, request]);
        return this.answer(address);
      },
      form: async (address: string, request: FormRequest) => this.form(address, request),
      call: async () => Promise.resolve({ members: this.heardMembers }),
    };
  }

  async pass(ms: number): Promise<void> {
    for (let at = 0; at < ms; at += 50) {
      this.clock.advance(50);
      await settled(1);
    }
  }

  /** Tells the node that something in its Raft group has changed. */
  change(): void {
    for (const listener of [...this.listeners]) listener();
  }

  /** The addresses that were asked for membership. */
  get addresses(): readonly string[] {
    return [...new Set(this.asked.map(([address]) => address))].sort();
  }
}
