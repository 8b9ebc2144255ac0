/**
 * A member of a group, which behaves as Kafka's consumers do. It also stalls, vanishes, and sends
 * commits late. Static members share a few instance ids, so they replace each other. A member
 * takes its records from the ledger, because reads have their own checks.
 */
import type { NodeCore } from "../../../../src/agent/node-core.ts";
import { partitionName } from "../../../../src/common/api/log-description.ts";
import { present } from "../../../../src/common/assert.ts";
import type { Joined, Membership } from "../../../../src/kafka/groups/group.ts";
import { codes } from "../../../../src/kafka/wire/codes.ts";
import type { Scene } from "../feature.ts";
import type { TrueLog } from "../ledger.ts";
import type { Program } from "../program.ts";
import { Connection } from "./connection.ts";
import type { Serve } from "./connection.ts";
import type { Offsets } from "./offsets.ts";
import { seatOf } from "./owners.ts";
import type { Owners } from "./owners.ts";
import type { KafkaPlan } from "./plan.ts";
import { partitionsOf } from "./topics.ts";

interface Outcome {
  readonly errorCode: number;
}

interface ByTopic<Partition> {
  readonly topics: readonly { readonly partitions: readonly Partition[] }[];
}

type Partition = readonly [topic: string, index: number];

/** A member's partitions in one generation. */
interface Share extends Membership {
  readonly positions: { readonly of: Partition; readonly log: TrueLog; offset: number }[];
}

type JoinAnswer = Joined & Outcome & { readonly joinNumber: number };
type SyncAnswer = Outcome & { readonly assignment: Buffer };

/** An assignment names its owner and its generation. */
function assignedIn({ assignment }: SyncAnswer): [label?: string, own?: Partition[]] {
  return JSON.parse(assignment.toString() || "[]") as [string, Partition[]];
}

export interface MemberParts {
  readonly scene: Scene;
  readonly plan: KafkaPlan;
  readonly offsets: Offsets;
  /** By group. */
  readonly owners: ReadonlyMap<string, Owners>;
}

export class Member {
  readonly #parts: MemberParts;
  readonly #program: Program;
  readonly #groupId: string;
  readonly #connection: Connection;
  readonly #instanceId: string | null;
  readonly #owners: Owners;
  #memberId = "";
  #isFenced = false;
  #share: Share | undefined;
  #formerShare: Share | undefined;

  constructor(parts: MemberParts, program: Program, groupId: string, instanceId: string | null) {
    this.#instanceId = instanceId;
    this.#owners = present(parts.owners.get(groupId), "each group has owners");
    this.#parts = parts;
    this.#program = program;
    this.#groupId = groupId;
    this.#connection = new Connection(parts.scene.world, program);
  }

  async run(): Promise<void> {
    const program = this.#program;
    const { random } = program;
    const { pollMs, sessionMs } = this.#parts.plan;
    for (let left = random.integer(5, 60); left > 0 && !program.isStopped; left -= 1) {
      if (this.#share === undefined) await this.#join();
      if (this.#formerShare !== undefined && random.chance(0.2)) {
        await this.#commit(this.#formerShare);
      }
      await this.#poll(random.integer(0, 4));
      // A fenced client stops, but it may still have requests on their way.
      if (this.#isFenced && random.chance(0.5)) return;
      await program.pause(random.chance(0.02) ? 2 * sessionMs : pollMs);
      if (!this.#connection.isOpen) await program.pause(200);
    }
    if (random.chance(this.#instanceId === null ? 0.7 : 0.2)) await this.leave();
  }

  async leave(): Promise<void> {
    const member = { memberId: this.#memberId, instanceId: this.#instanceId };
    type Answer = Outcome & { readonly members: readonly Outcome[] };
    await this.#ask<Answer>("LeaveGroup", { members: [member] }, async (serve) => {
      this.#owners.requested(seatOf(member));
      const answer = await serve();
      if (answer.members[0]?.errorCode === codes.none) this.#owners.left(member.memberId);
      return answer;
    });
  }

  /** Fetches the group's offsets from outside, as a tool that shows the lag does. */
  async look(): Promise<void> {
    await this.#fetch(this.#partitions());
  }

  #partitions(): Partition[] {
    const { scene, plan } = this.#parts;
    return plan.topics.flatMap((topic) =>
      partitionsOf(scene.ledger, topic).map((_, index) => [topic, index] as const),
    );
  }

  /** Returns true if the member has got all partitions, and has read them to their ends. */
  async drain(): Promise<boolean> {
    const { scene, plan } = this.#parts;
    await this.#join();
    await this.#poll(Infinity);
    const logs = plan.topics.flatMap((topic) => partitionsOf(scene.ledger, topic));
    const isRead = (log: TrueLog): boolean =>
      this.#share?.positions.some((one) => one.log === log && one.offset >= log.records.length) ??
      false;
    return this.#share !== undefined && logs.every(isRead);
  }

  /** @returns Undefined if no answer came. */
  async #ask<Answer extends object = Outcome>(
    name: string,
    request: object,
    around = async (serve: () => Promise<Answer>, _core: NodeCore): Promise<Answer> => serve(),
  ): Promise<Answer | undefined> {
    const groupId = this.#groupId;
    const waitMs = ["JoinGroup", "SyncGroup"].includes(name) ? this.#parts.plan.sessionMs : 0;
    const work = async (core: NodeCore, serve: Serve): Promise<Answer> =>
      around(async () => serve(name, { groupId, ...request }), core);
    const asking = this.#connection.run(work, waitMs);
    const { answer } = await this.#program.call(`${name} of ${this.#memberId}`, asking);
    return answer?.value;
  }

  /** Acts on an error as clients do. @returns True if there wasn't an error. */
  #isFine(outcome: Outcome | undefined): outcome is Outcome {
    const code = outcome?.errorCode;
    if (code === undefined || code === codes.none) return code === codes.none;
    if (code === codes.unknownMemberId) this.#memberId = "";
    if (code === codes.fencedInstanceId) this.#isFenced = true;
    if (code === codes.notCoordinator || code === codes.coordinatorNotAvailable) {
      this.#connection.close();
    } else {
      this.#dropShare();
    }
    return false;
  }

  #dropShare(): void {
    this.#formerShare = this.#share ?? this.#formerShare;
    this.#share = undefined;
  }

  async #join(): Promise<void> {
    const { plan } = this.#parts;
    this.#dropShare();
    const instanceId = this.#instanceId;
    const request = {
      memberId: this.#memberId,
      instanceId,
      sessionTimeoutMs: plan.sessionMs,
      rebalanceTimeoutMs: plan.sessionMs,
      protocolType: "consumer",
      protocols: [{ name: "in turn", metadata: Buffer.alloc(6) }],
    };
    const joined = await this.#ask<JoinAnswer>("JoinGroup", request, async (serve) => {
      const joinNumber = this.#owners.requested(seatOf(request));
      const note = this.#owners.joining(instanceId);
      const answer = await serve();
      if (answer.errorCode === codes.none) note(answer);
      return { ...answer, joinNumber };
    });
    if (joined?.errorCode === codes.memberIdRequired) {
      this.#memberId = joined.memberId;
      return this.#join();
    }
    if (!this.#isFine(joined)) return;
    const { memberId, generation } = joined;
    this.#memberId = memberId;
    const membership = { memberId, instanceId, generation };
    const partitions = await this.#sync(membership, joined);
    const positions = partitions && (await this.#fetch(partitions));
    if (positions !== undefined) this.#share = { ...membership, positions };
  }

  async #sync(membership: Membership, joined: JoinAnswer): Promise<Partition[] | undefined> {
    const { generation, members, joinNumber } = joined;
    const all = this.#partitions();
    const labelOf = (seat: string): string => `${seat} in generation ${generation}`;
    const assignments = members.map((member, nth) => {
      const own = all.filter((_, at) => at % members.length === nth);
      const assignment = Buffer.from(JSON.stringify([labelOf(seatOf(member)), own]));
      return { memberId: member.memberId, assignment };
    });
    const request = { ...membership, assignments };
    const synced = await this.#ask<SyncAnswer>("SyncGroup", request, async (serve) => {
      const note = this.#owners.syncing(membership, joinNumber);
      const answer = await serve();
      const [, own = []] = assignedIn(answer);
      if (answer.errorCode === codes.none) note(own.map((of) => partitionName(...of)));
      return answer;
    });
    if (!this.#isFine(synced)) return undefined;
    const [label, own] = assignedIn(synced);
    const wanted = labelOf(seatOf(membership));
    if (label === wanted) return own;
    return this.#parts.scene.world.violate("assignment", `${wanted} got that of ${String(label)}`);
  }

  async #fetch(partitions: readonly Partition[]): Promise<Share["positions"] | undefined> {
    const { scene, offsets } = this.#parts;
    const groupId = this.#groupId;
    const beganAt = scene.ledger.now;
    const topics = partitions.map(([name, index]) => ({ name, partitions: [index] }));
    type Answer = Outcome & ByTopic<{ offset: number; note: string }>;
    const answer = await this.#ask<Answer>("OffsetFetch", { groups: [{ groupId, topics }] });
    if (!this.#isFine(answer)) return undefined;
    const fetched = answer.topics.flatMap((topic) => topic.partitions);
    return partitions.flatMap((of, nth) => {
      const name = partitionName(...of);
      const { offset = NaN, note } = fetched[nth] ?? {};
      const states = offsets.statesSince(name, groupId, beganAt);
      if (!states.some((state) => state.offset === offset && state.note === note)) {
        const truth = `but since step ${beganAt} it had ${JSON.stringify(states)}`;
        scene.world.violate("stale-read", `${groupId} got ${offset} ${note} in ${name}, ${truth}`);
      }
      const log = scene.ledger.liveLog(name);
      if (log === undefined || log.createdAt >= beganAt) return [];
      return [{ of, log, offset: Math.max(0, offset) }];
    });
  }

  /** Reads some records of each partition and commits, or else sends a heartbeat. */
  async #poll(count: number): Promise<void> {
    const { scene, offsets } = this.#parts;
    const share = this.#share;
    if (share === undefined) return;
    const before = scene.tally.reads;
    for (const position of share.positions) {
      const { read } = offsets.placeOf(position.log, this.#groupId);
      const end = Math.min(position.offset + count, position.log.records.length);
      for (; position.offset < end; position.offset += 1) {
        read.add(position.offset);
        scene.tally.reads += 1;
      }
    }
    if (scene.tally.reads > before && !this.#isFine(await this.#commit(share))) return;
    const { positions: _, ...membership } = share;
    const outcome = await this.#ask("Heartbeat", membership, async (serve) => {
      const note = this.#owners.beating(membership);
      const answer = await serve();
      note(answer.errorCode);
      return answer;
    });
    this.#isFine(outcome);
  }

  async #commit({ positions, ...membership }: Share): Promise<Outcome | undefined> {
    const { scene, offsets } = this.#parts;
    const group = this.#groupId;
    const beganAt = scene.ledger.now;
    const { generation } = membership;
    const commit = offsets.make({ group, generation, logs: positions.map((p) => p.log) });
    const { note } = commit;
    const topics = positions.map(({ of: [name, index], offset }) => ({
      name,
      partitions: [{ index, offset, note }],
    }));
    const request = { ...membership, topics };
    const answer = await this.#ask<ByTopic<Outcome>>("OffsetCommit", request, async (serve) => {
      commit.isLate = this.#owners.isOutdated(membership);
      return serve();
    });
    const outcomes = answer?.topics.flatMap(({ partitions }) => partitions) ?? [];
    for (const [nth, { log }] of positions.entries()) {
      if (outcomes[nth]?.errorCode !== codes.none) continue;
      if (offsets.statesSince(log.name, group, beganAt).some((one) => one.note === note)) continue;
      scene.world.violate("lost", `the commit ${note} was acknowledged, but isn't in ${log.name}`);
    }
    // At the limit of cursors, a member can only go on without commits.
    const failure = outcomes.find(
      ({ errorCode }) => errorCode !== codes.none && errorCode !== codes.policyViolation,
    );
    return answer && (failure ?? { errorCode: codes.none });
  }
}
