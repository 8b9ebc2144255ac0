/**
 * A cluster as seen from outside: members that answer, are silent or lie, behind the
 * two interfaces that a gateway uses. Tests set what each member knows. Nothing here elects or
 * replicates.
 */
import type { Consistency } from "../../../src/client/core/options/read-options.ts";
import type {
  BatchesRequest,
  ClientChannels,
  NodeCalls,
  ReadRequest,
} from "../../../src/client/grpc/node-calls.ts";
import type { KeyCondition } from "../../../src/common/api/keys/keys.ts";
import { matcherOf } from "../../../src/common/api/keys/record-match.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { LeaderHint } from "../../../src/common/errors.ts";
import { decodeRecord, encodeRecords } from "../../../src/common/record.ts";
import type { LogRecord, RecordBatch } from "../../../src/common/record.ts";
import type {
  AppendOutcome,
  AppendReceipt,
  AppendRequest,
  ClusterStatus,
  LogDescription,
  JoinReceipt,
  MemberStatus,
  NodeIdentity,
} from "../../../src/service/api.ts";
import type { Explanation } from "../../../src/service/explain/types.ts";
import type { PeerCalls } from "../../../src/service/peer-calls.ts";
import { progressTo } from "../../../src/service/keys/match-reader.ts";
import { PulledBatches } from "../../../src/testing/simulated/pulled-batches.ts";
import { answering } from "../service/calls.ts";
import type { Answers } from "../service/calls.ts";

export const clusterId = "c0ffee00-0000-4000-8000-000000000000";

export interface FakeMember {
  readonly id: string;
  readonly name: string;
  rpcAddr: string;
  /** The address that it tells others, if that isn't where it answers the gateway. */
  advertised?: string;
  readonly httpAddr: string;
  /** If false, connections to it are refused. */
  isUp: boolean;
  clusterId: string | null;
  term: number;
  leaderId: string | null;
  commitIndex: number;
  /** The number of records that it has. */
  endOffset: number;
  /** Errors for the next reads, in order. */
  readonly readErrors: ProglogError[];
  /** Errors for the next appends, in order. */
  readonly appendErrors: ProglogError[];
  /** The number of reads that it answered. */
  readCount: number;
  appendCount: number;
}

function unavailable(): ProglogError {
  return new ProglogError("unavailable", "Connection refused.");
}

/**
 * Members m1, m2, …, of which m1 leads. Every record contains its offset, which is also its time in
 * ms.
 */
export class GatewayWorld implements PeerCalls, ClientChannels {
  readonly members: FakeMember[] = [];
  /** The configuration that all members know, by id. */
  listed: string[] = [];
  /** The members that were promoted. */
  readonly promoted: string[] = [];
  /** What the members answer. Tests may add or replace answers. */
  readonly answers: Answers = {
    status: async (_, rpcAddr) => this.status(rpcAddr),
    explain: async (_, rpcAddr) => this.explain(rpcAddr),
    findLog: async ({ log }, rpcAddr) => this.#describe(rpcAddr, log),
    outcome: async (_, rpcAddr) => this.#outcome(rpcAddr),
    promoteMember: this.#changing((id) => this.promoted.push(id)),
    removeMember: this.#changing((id) => (this.listed = this.listed.filter((one) => one !== id))),
    transferLeader: this.#changing((id) =>
      this.elect(this.member(this.members.findIndex((one) => one.id === id))),
    ),
  };
  readonly call = answering(this.answers);
  /** The addresses that the name `cluster:1` stands for. */
  resolved: string[] = [];
  startOffset = 0;
  /** The conditions of all appends. */
  readonly conditions: (readonly KeyCondition[] | undefined)[] = [];
  openStreams = 0;
  /** True once the gateway has found its cluster, which its requests name from then on. */
  #isFound = false;
  readonly #waiting = new Set<() => void>();
  #turn = 0;

  constructor(memberCount: number, endOffset = 10) {
    for (let at = 1; at <= memberCount; at += 1) {
      this.members.push({
        id: `id-${at}`,
        name: `m${at}`,
        rpcAddr: `10.0.0.${at}:8400`,
        httpAddr: `10.0.0.${at}:5000`,
        isUp: true,
        clusterId,
        term: 1,
        leaderId: "id-1",
        commitIndex: endOffset + 1,
        endOffset,
        readErrors: [],
        appendErrors: [],
        readCount: 0,
        appendCount: 0,
      });
    }
    this.listed = this.members.map(({ id }) => id);
    this.resolved = this.members.map(({ rpcAddr }) => rpcAddr);
  }

  member(at: number): FakeMember {
    const member = this.members[at];
    if (member === undefined) throw new Error(`there is no member ${at}`);
    return member;
  }

  /** The calls to an address. For `cluster:1`, each call goes to the next of its addresses. */
  to(address: string): NodeCalls {
    const next = (): string => {
      if (address !== "cluster:1") return address;
      this.#turn += 1;
      return this.resolved[this.#turn % this.resolved.length] ?? "";
    };
    const calls: Partial<NodeCalls> = {
      address,
      call: async (name, request, limits) => this.call(next(), name, request, limits),
      read: async (request) => this.#read(next(), request),
      consumeBatches: (request) => {
        const stopping = new AbortController();
        const batches = this.#batches(next(), request, stopping.signal);
        return new PulledBatches(
          async () => batches.next(),
          () => {
            stopping.abort(new ProglogError("unavailable", "The reader has stopped."));
            void batches.return();
          },
        );
      },
    };
    return calls as NodeCalls;
  }

  keepOnly(): void {
    // There are no connections.
  }

  async close(): Promise<void> {
    return Promise.resolve();
  }

  /** All members that are up elect this one. */
  elect(leader: FakeMember): void {
    const term = Math.max(...this.members.map((member) => member.term)) + 1;
    for (const member of this.members) {
      if (member.isUp) Object.assign(member, { term, leaderId: leader.id });
    }
  }

  /** Adds records to these members. */
  grow(count: number, members: readonly FakeMember[] = this.members): void {
    for (const member of members) {
      member.endOffset += count;
      member.commitIndex += count;
    }
    this.#wake();
  }

  kill(member: FakeMember): void {
    member.isUp = false;
    this.#wake();
  }

  #wake(): void {
    for (const wake of [...this.#waiting]) wake();
  }

  #at(rpcAddr: string): FakeMember {
    const member = this.members.find((known) => known.rpcAddr === rpcAddr);
    if (member?.isUp !== true) throw unavailable();
    return member;
  }

  #hint(id: string | null): LeaderHint | null {
    const leader = this.members.find((member) => member.id === id);
    if (leader === undefined) return null;
    const { name, advertised: rpcAddr = leader.rpcAddr, httpAddr } = leader;
    return { id: leader.id, name, rpcAddr, httpAddr };
  }

  async status(rpcAddr: string): Promise<ClusterStatus> {
    const node = this.#ours(rpcAddr);
    const { id, name, term, commitIndex, endOffset, leaderId } = node;
    this.#isFound ||= node.clusterId === clusterId;
    return {
      clusterId: node.clusterId,
      node: { id, name },
      term,
      leader: this.#hint(leaderId),
      quorum: leaderId !== null,
      readOnly: leaderId === null,
      commitIndex,
      appliedIndex: commitIndex,
      startOffset: this.startOffset,
      endOffset,
      source: leaderId === id ? "leader" : "local",
      members: this.listed.flatMap((listed) => {
        const member = this.members.find((known) => known.id === listed);
        return member === undefined ? [] : [memberStatus(member, member.id === leaderId)];
      }),
    };
  }

  async explain(rpcAddr: string): Promise<Explanation> {
    const { clusterId: belongs, node, term, leader, source } = await this.status(rpcAddr);
    return {
      clusterId: belongs,
      node,
      term,
      leader,
      source,
      summary: "",
      findings: [],
      refusals: [],
      ifStopped: [],
      asked: [],
    };
  }

  async #describe(rpcAddr: string, name: string): Promise<LogDescription> {
    const { endOffset } = this.#ours(rpcAddr);
    const kept = { bytes: 0, retentionBytes: 0, retentionMs: 0, keys: true };
    const { startOffset } = this;
    return Promise.resolve({ name, id: 0, startOffset, endOffset, ...kept } as LogDescription);
  }

  async produce(leader: LeaderHint, request: AppendRequest): Promise<AppendReceipt> {
    const node = this.#at(leader.rpcAddr);
    const error = node.appendErrors.shift();
    if (error !== undefined) throw error;
    if (node.leaderId !== node.id) {
      const hint = this.#hint(node.leaderId);
      if (hint === null) throw new ProglogError("no-leader", "There is no leader.");
      throw new ProglogError("not-leader", "Another node leads.", { fields: { leader: hint } });
    }
    if (request.forwarded !== true) throw new Error("a gateway marks what it sends as relayed");
    node.appendCount += 1;
    this.conditions.push(request.ifUnchanged);
    const offset = node.endOffset;
    this.grow(1, [node]);
    return { offset, count: 1, timestampMs: offset };
  }

  async #outcome(rpcAddr: string): Promise<AppendOutcome> {
    const node = this.#at(rpcAddr);
    const error = node.appendErrors.shift();
    if (error !== undefined) throw error;
    if (node.leaderId !== node.id) throw new ProglogError("no-leader", "Another node leads.");
    return { type: "never" };
  }

  /** Nodes refuse calls for another cluster than theirs. */
  #ours(rpcAddr: string): FakeMember {
    const node = this.#at(rpcAddr);
    if (!this.#isFound || node.clusterId === clusterId) return node;
    const fields = { clusterId: node.clusterId, callerClusterId: clusterId };
    throw new ProglogError("unavailable", "It belongs to another cluster.", { fields });
  }

  async #read(
    rpcAddr: string,
    { consistency, sinceMs, ...asked }: ReadRequest,
  ): Promise<LogRecord> {
    const node = this.#ours(rpcAddr);
    const error = node.readErrors.shift();
    if (error !== undefined) throw error;
    node.readCount += 1;
    if (asked.offset >= node.endOffset && consistency === "linearizable") this.#confirm(node);
    // A record's timestamp is its offset.
    const found = Math.max(sinceMs ?? Infinity, this.startOffset);
    const offset = found < node.endOffset ? found : asked.offset;
    if (offset < this.startOffset) throw this.#trimmed();
    const { endOffset } = node;
    if (offset >= endOffset) {
      const detail = `The log ends before ${endOffset}.`;
      throw new ProglogError("offset-out-of-range", detail, { fields: { endOffset } });
    }
    const batch = batchAt(offset);
    return { ...decodeRecord(batch.records, 0), offset, timestampMs: batch.timestampMs };
  }

  /** The member gets what the leader has, unless there is no leader to ask. */
  #confirm(node: FakeMember): void {
    const leader = this.members.find(({ id }) => id === node.leaderId);
    if (leader?.isUp !== true) throw new ProglogError("cannot-confirm", "There is no leader.");
    node.endOffset = leader.endOffset;
  }

  /** The end of the log for a range, or undefined if it can't be confirmed. */
  #endOf(node: FakeMember, consistency: Consistency): number | undefined {
    try {
      if (consistency === "linearizable") this.#confirm(node);
      return node.endOffset;
    } catch {
      return undefined;
    }
  }

  #trimmed(): ProglogError {
    const { startOffset } = this;
    const detail = `The log starts at ${startOffset}.`;
    return new ProglogError("offset-trimmed", detail, { fields: { startOffset } });
  }

  async *#batches(
    rpcAddr: string,
    { offset, follow, match, consistency }: BatchesRequest,
    signal: AbortSignal,
  ): AsyncGenerator<RecordBatch, void, undefined> {
    const node = this.#ours(rpcAddr);
    const error = node.readErrors.shift();
    if (error !== undefined) throw error;
    this.openStreams += 1;
    try {
      if (offset < this.startOffset) throw this.#trimmed();
      const end = follow ? Infinity : this.#endOf(node, consistency);
      for (let at = offset; at < (end ?? Infinity); at += 1) {
        if (end === undefined && at >= node.endOffset) this.#confirm(node);
        while (at >= node.endOffset && node.isUp && !signal.aborted) await this.#change(signal);
        signal.throwIfAborted();
        if (!node.isUp) throw unavailable();
        node.readCount += 1;
        // The key of a record is its offset.
        const isWanted = match === undefined || matcherOf(match)(String(at));
        yield isWanted ? batchAt(at) : progressTo(at + 1);
      }
    } finally {
      this.openStreams -= 1;
    }
  }

  async #change(signal: AbortSignal): Promise<void> {
    await new Promise<void>((resolve) => {
      const wake = (): void => {
        this.#waiting.delete(wake);
        signal.removeEventListener("abort", wake);
        resolve();
      };
      this.#waiting.add(wake);
      signal.addEventListener("abort", wake);
    });
  }

  async identify(): Promise<NodeIdentity> {
    throw new Error("a gateway doesn't identify nodes");
  }

  async form(): Promise<never> {
    throw new Error("a gateway doesn't form a cluster");
  }

  async join(): Promise<JoinReceipt> {
    throw new Error("a gateway doesn't join a cluster");
  }

  #changing(change: (id: string) => unknown) {
    return async (
      { id = "" }: { readonly id?: string | undefined },
      rpcAddr: string,
    ): Promise<undefined> => {
      this.#at(rpcAddr);
      change(id);
    };
  }
}

function memberStatus(member: FakeMember, isLeader: boolean): MemberStatus {
  const { id, name, advertised: rpcAddr = member.rpcAddr, httpAddr } = member;
  const since = { roleSince: null, aliveSince: null };
  const known = { alive: true, matchIndex: null, lag: null, lastContactMs: null, ...since };
  const role = isLeader ? "leader" : "follower";
  return { id, name, rpcAddr, httpAddr, role, voter: true, ...known };
}

function batchAt(offset: number): RecordBatch {
  const records = encodeRecords([{ value: Buffer.from(String(offset)) }]);
  return { offset, count: 1, timestampMs: offset, records };
}
