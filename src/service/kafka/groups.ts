/**
 * Consumer groups as operators see them: each with its members, and its offsets in all partitions.
 * Only the leader answers, because only it knows the members. It needn't have a Kafka port.
 *
 * Invariant: a caller learns nothing about the topics that it may not read. It sees members only if
 * it may read everything that they work on, because a member's id is enough to act as that member.
 */
import { partitionName, topicOf } from "../../common/api/log-description.ts";
import type { In } from "../../common/api/operations.ts";
import { checkRange } from "../../common/api/queues/queues.ts";
import type {
  GroupDescription,
  GroupMember,
  GroupPartition,
  GroupsPage,
  GroupSummary,
} from "../../common/api/kafka/topics.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Replica } from "../../replica/replica.ts";
import type { CursorRow } from "../../storage/checkpoint/rows.ts";
import { noLeaderError } from "../leader.ts";
import type { Topics } from "./topics.ts";
import { pageByName } from "../paging.ts";
import { assignedIn } from "./assignment.ts";
import type { ActiveGroup } from "./group-members.ts";
import { checkGroupName, cursorNameOf, groupOf } from "./group-names.ts";
import type { GroupOffsets } from "./group-offsets.ts";
import { positionOf } from "../cursors/unread.ts";

/** Truncates ids for display. A client chooses its id and instance id, of up to 32 KiB each. */
const shownCharactersMax = 255;
/** Decoding of assignments stops after this many items. A group has at most 10 000 partitions. */
const assignedItemsMax = 50_000;
/** The work of looking at one cursor. */
const cursorWork = 0.2;

/** The logs that a caller may read. */
export interface VisibleLogs {
  readonly has: (log: string) => boolean;
  /** True if that is all logs. */
  readonly isWhole: boolean;
}

export interface GroupsParts {
  readonly replica: Replica;
  readonly topics: Pick<Topics, "get" | "logOf">;
  readonly offsets: GroupOffsets;
}

/** The cursors and the members of one group. */
interface Known {
  readonly name: string;
  /** All cursors with its name, even those of other readers. */
  readonly rows: readonly CursorRow[];
  /** Undefined if it has no members. */
  readonly active: ActiveGroup | undefined;
}

export class Groups {
  readonly #parts: GroupsParts;

  constructor(parts: GroupsParts) {
    this.#parts = parts;
  }

  /** @throws ProglogError invalid-request, no-leader, no-quorum, unavailable */
  async list(request: In<"listGroups">, visible: VisibleLogs): Promise<GroupsPage> {
    const { offsets } = this.#parts;
    const { log: wanted } = request;
    checkRange("limit", request.limit);
    await this.#confirm(this.#parts.replica.state.cursors.size);
    const { cursors } = this.#parts.replica.state;
    const names = cursors.rows().flatMap(({ name }) => groupOf(name) ?? []);
    const activeGroups = offsets.members.activeGroups();
    const all = new Set([...names, ...activeGroups.names()]);
    const { page, next } = pageByName([...all], request, (name) => {
      const active = activeGroups.of(name);
      const known = { name, rows: cursors.rows({ name: cursorNameOf(name) }), active };
      const item = this.#summaryOf(known, visible);
      const isWanted = wanted === undefined || item?.topics.some(({ topic }) => topic === wanted);
      return item !== undefined && isWanted === true
        ? { item, weight: item.topics.length }
        : undefined;
    });
    return { groups: page, next };
  }

  /** @throws ProglogError unknown-cursor, and the errors of `list`. */
  async find(name: string, visible: VisibleLogs): Promise<GroupDescription> {
    checkGroupName(name);
    const { cursors } = this.#parts.replica.state;
    const only = { name: cursorNameOf(name) };
    await this.#confirm(cursors.rows(only).length);
    const rows = this.#parts.replica.state.cursors.rows(only);
    const active = this.#parts.offsets.members.activeGroups().of(name);
    const summary = this.#summaryOf({ name, rows, active }, visible);
    if (summary === undefined) {
      throw new ProglogError("unknown-cursor", `There is no group ${JSON.stringify(name)}.`);
    }
    const partitionOffsets = summary.topics.flatMap(({ topic }) => this.#partitionsOf(name, topic));
    const isShown = active !== undefined && isOpenTo(active, visible);
    const { members, owners } = membersOf(isShown ? active : undefined, partitionOffsets);
    const partitions = partitionOffsets.map((one) => ({
      ...one,
      member: owners.get(one.log) ?? null,
    }));
    const protocol = active?.isStable === true ? shortened(active.protocol) : "";
    return { ...summary, protocol, members, partitions };
  }

  async #confirm(cursorCount: number): Promise<void> {
    const { replica, offsets } = this.#parts;
    await offsets.confirm();
    await replica.budget.lane("reads").take(cursorCount * cursorWork);
    if (!replica.isLeader) throw noLeaderError(replica);
  }

  /** Undefined if there is no such group, as far as this caller can see. */
  #summaryOf({ name, rows, active }: Known, visible: VisibleLogs): GroupSummary | undefined {
    const { logTable } = this.#parts.replica.state;
    const topicAt = ({ log }: CursorRow): string => topicOf(logTable.nameOf(log) ?? "");
    const assignedMembers = active?.assignedMembers ?? [];
    const used = new Set([
      ...rows.filter(({ commit }) => commit !== undefined).map(topicAt),
      ...assignedMembers.flatMap(({ profile }) => profile.topics ?? []),
    ]);
    const shown = [...used]
      .filter((topic) => this.#parts.topics.logOf(topic, 0) !== undefined && visible.has(topic))
      .sort();
    if (shown.length === 0 && (active === undefined || !visible.isWhole)) return undefined;
    const lags = new Map(shown.map((topic) => [topic, 0]));
    let [lag, deleted] = [0, 0];
    for (const row of rows) {
      const topic = topicAt(row);
      const before = lags.get(topic);
      if (before === undefined) continue;
      const unread = positionOf(this.#parts.replica, row);
      lags.set(topic, before + unread.lag);
      lag += unread.lag;
      deleted += unread.deleted ?? 0;
    }
    const state = active === undefined ? "empty" : active.isStable ? "stable" : "rebalancing";
    const topics = Array.from(lags, ([topic, count]) => ({ topic, lag: count }));
    return {
      name,
      state,
      memberCount: assignedMembers.length,
      lag,
      ...(deleted > 0 && { deleted }),
      topics,
    };
  }

  #partitionsOf(group: string, topic: string): PartitionOffset[] {
    const { replica, topics } = this.#parts;
    const name = cursorNameOf(group);
    return (topics.get(topic)?.partitions ?? []).map((id, partition) => {
      const ends = replica.logs.boundsOf(id);
      const log = partitionName(topic, partition);
      const fields = { topic, partition, log, endOffset: ends.endOffset };
      const row = replica.state.cursors.find(id, name);
      if (row === undefined) return { ...fields, offset: null, lag: null, movedAt: null };
      const movedAt = new Date(row.movedMs).toISOString();
      return { ...fields, ...positionOf(replica, row), movedAt };
    });
  }
}

type PartitionOffset = Omit<GroupPartition, "member">;

/**
 * True if the caller may see the members. Kafka's clients have the same rule
 * (kafka/groups/group.ts).
 */
function isOpenTo({ assignedMembers }: ActiveGroup, visible: VisibleLogs): boolean {
  return (
    visible.isWhole ||
    assignedMembers.every(
      ({ profile }) => profile.topics?.every(visible.has) ?? !profile.isUnlimited,
    )
  );
}

/**
 * The members, and the id of the one that reads each log. Each of the group's partitions counts at
 * most once, so the answer stays small whatever the members have assigned.
 */
function membersOf(
  active: ActiveGroup | undefined,
  partitionOffsets: readonly PartitionOffset[],
): { readonly members: GroupMember[]; readonly owners: ReadonlyMap<string, string> } {
  const free = new Set(partitionOffsets.map(({ log }) => log));
  const owners = new Map<string, string>();
  let itemsLeft = active?.isStable === true ? assignedItemsMax : 0;
  const members = (active?.assignedMembers ?? []).map(({ id, profile, assignment }) => {
    const assigned = [];
    const isReadable = itemsLeft > 0 && profile.topics !== undefined;
    for (const [topic, all] of isReadable ? assignedIn(assignment) : []) {
      itemsLeft -= 1 + all.length;
      if (itemsLeft < 0) break;
      const partitions = all.filter((partition) => free.delete(partitionName(topic, partition)));
      for (const partition of partitions) owners.set(partitionName(topic, partition), id);
      assigned.push({ topic, partitions: partitions.sort((one, other) => one - other) });
    }
    return {
      id,
      instanceId: profile.instanceId === null ? null : shortened(profile.instanceId),
      clientId: shortened(profile.clientId),
      host: profile.clientHost,
      assigned: assigned.filter(({ partitions }) => partitions.length > 0),
    };
  });
  return { members, owners };
}

function shortened(text: string): string {
  return text.slice(0, shownCharactersMax);
}
