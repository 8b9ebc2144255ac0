/** The APIs of groups on one of three real replicas, with a clock that the test moves. */
import { present } from "../../../src/common/assert.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { systemClock, systemRandom } from "../../../src/common/system.ts";
import { WorkBudget } from "../../../src/common/work-budget.ts";
import type { Api, KafkaCall } from "../../../src/kafka/api.ts";
import { groupApis } from "../../../src/kafka/groups/apis.ts";
import type { GroupLimits } from "../../../src/kafka/groups/coordinator.ts";
import type { Joined, Membership } from "../../../src/kafka/groups/group.ts";
import { codes } from "../../../src/kafka/wire/codes.ts";
import { Cursors } from "../../../src/service/cursors/cursors.ts";
import { ReplicatedLogs } from "../../../src/service/logs/replicated-logs.ts";
import { Topics } from "../../../src/service/kafka/topics.ts";
import type { PeerCalls } from "../../../src/service/peer-calls.ts";
import type { ReplicaNet } from "../replica/replica-net.ts";
import { manualClock, settled } from "../storage/simulated.ts";

const retention = { retentionBytes: 0, retentionMs: 0 };
export const outside = { generation: -1, memberId: "" };

export type CallOverrides = Partial<KafkaCall>;
export interface Outcome {
  readonly errorCode: number;
}
export interface ByTopic<Partition> {
  readonly topics: readonly { readonly name: string; readonly partitions: readonly Partition[] }[];
}

export function subscription(topic: string): Buffer {
  return Buffer.concat([Buffer.from([0, 0, 0, 0, 0, 1, 0, topic.length]), Buffer.from(topic)]);
}

/** One node's services, and requests about the group `g` and the topic `t`. */
export class Node {
  readonly clock = manualClock();
  readonly stopping = new AbortController();
  readonly logs: ReplicatedLogs;
  readonly topics: Topics;
  readonly cursors: Cursors;
  readonly #apis: ReturnType<typeof groupApis>;

  constructor(net: ReplicaNet, id: string, limits: Partial<GroupLimits> = {}) {
    const replica = net.replica(id);
    const sizes = { recordBytesMax: 1000, appendBytesMax: 4000 };
    const logs = new ReplicatedLogs({
      random: systemRandom,
      replica,
      retention: () => retention,
      peers: {} as PeerCalls,
      clock: systemClock,
      nodeName: id,
      options: { ...sizes, requestTimeoutMs: 5000, forwardsWrites: false },
      logsMax: 10,
      onDamage: () => undefined,
    });
    const { clock } = this;
    this.logs = logs;
    this.topics = new Topics(replica, logs);
    this.cursors = new Cursors({ replica, logs, clock, cursorsMax: 3 });
    const leader = { nodeId: 1, host: "", port: 1, rack: null };
    const brokers = {
      isLeader: () => replica.isLeader,
      term: () => replica.term,
      leader: () => (replica.status().leaderId === null ? undefined : leader),
    };
    const parts = {
      services: this,
      brokers,
      clock,
      budget: new WorkBudget(clock),
      random: systemRandom,
    };
    this.#apis = groupApis({ ...parts, stopping: this.stopping.signal }, limits);
  }

  /** Creates the topic, with ten records in the first of its two partitions. */
  async createTopic(): Promise<void> {
    await this.topics.create("t", 2, { config: {} });
    const records = encodeRecords(Array.from({ length: 10 }, () => ({ value: Buffer.from("x") })));
    await this.logs.records(this.topics.logOf("t", 0) ?? -1).produce({ records });
  }

  /** Lets the requests under way reach their group, and then moves the clock. */
  async advance(ms: number): Promise<void> {
    await settled();
    this.clock.advance(ms);
  }

  api(name: string): Api {
    return present(
      this.#apis.find((one) => one.name === name),
      `${name} is offered`,
    );
  }

  async ask<Answer = Outcome>(
    name: string,
    request: object,
    terms: CallOverrides = {},
  ): Promise<Answer> {
    const call = {
      ...{ version: 3, clientId: "c", clientHost: "h", signal: new AbortController().signal },
      ...{ may: () => true, proceed: () => undefined, reserve: async () => undefined },
      ...{ shareBytes: () => Infinity, turn: () => undefined, ...terms },
    };
    return (await this.api(name).handle({ groupId: "g", ...request }, call)) as Answer;
  }

  async code(name: string, request: object, terms?: CallOverrides): Promise<number> {
    return (await this.ask(name, request, terms)).errorCode;
  }

  async join(request: object = {}, terms?: CallOverrides): Promise<Joined & Outcome> {
    const protocols = [{ name: "range", metadata: subscription("t") }];
    const timeouts = { sessionTimeoutMs: 10_000, rebalanceTimeoutMs: 30_000 };
    const usual = { memberId: "", instanceId: null, protocolType: "consumer", protocols };
    return this.ask("JoinGroup", { ...usual, ...timeouts, ...request }, terms);
  }

  async sync(member: Joined): Promise<Outcome & { assignment: Buffer }> {
    const assignments = member.members.map(({ memberId }) => ({
      memberId,
      assignment: Buffer.from(memberId),
    }));
    return this.ask("SyncGroup", { ...member, assignments });
  }

  /** Forms a stable group of two. The first one leads it. */
  async pair(first: object = {}, second: object = {}): Promise<[Joined, Joined]> {
    const joining = Promise.all([this.join(first), this.join(second)]);
    await this.advance(500);
    const members = await joining;
    await Promise.all(members.map(async (member) => this.sync(member)));
    return members;
  }

  /** Commits an offset for each partition from 0 on. */
  async commit(
    who: Membership & { groupId?: string; note?: string },
    offsets: readonly number[],
    terms?: CallOverrides,
  ): Promise<number[]> {
    const partitions = offsets.map((offset, index) => ({ index, offset, note: who.note ?? "" }));
    const request = { ...who, topics: [{ name: "t", partitions }] };
    const { topics } = await this.ask<ByTopic<Outcome>>("OffsetCommit", request, terms);
    return topics.flatMap((topic) => topic.partitions.map(({ errorCode }) => errorCode));
  }

  /** The offsets and notes of both partitions, or the error. */
  async fetch(groupId = "g"): Promise<string[] | number> {
    const request = { groupId, topics: [{ name: "t", partitions: [0, 1, 0] }] };
    type Answer = Outcome & ByTopic<{ offset: number; note: string }>;
    const { errorCode, topics } = await this.ask<Answer>("OffsetFetch", request);
    if (errorCode !== codes.none) return errorCode;
    return topics.flatMap(({ partitions }) => partitions.map((one) => `${one.offset}${one.note}`));
  }

  async groups(name: string, terms?: CallOverrides): Promise<object[]> {
    const request = { groupIds: ["g"], states: [], types: [] };
    return (await this.ask<{ groups: object[] }>(name, request, terms)).groups;
  }
}
