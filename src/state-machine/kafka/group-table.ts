/**
 * The members of Kafka's consumer groups, with their generation and their assignments (ADR-0043).
 * The leader decides everything about a group. This table only keeps it for the next leader.
 *
 * Invariants: a group without members has no rows. A member has a row only while its group lists
 * it. The leader keeps the table within its limits for groups (kafka/groups/coordinator.ts).
 */
import type { Checkpoint, Floors } from "../../storage/checkpoint/checkpoint.ts";
import type { GroupMemberRow, GroupRow, Rows } from "../../storage/checkpoint/rows.ts";
import { highest } from "../inheritance.ts";
import type { Inherit } from "../inheritance.ts";

/** Replaces a group's row, and deletes the members that it doesn't list. */
export interface GroupChange extends GroupRow {
  /** The members that are new or have changed. The other listed ones keep their rows. */
  readonly members: readonly GroupMemberRow[];
}

export interface StoredGroup {
  readonly row: GroupRow;
  /**
   * The members, by id. A large group is stored in several entries, so some members are missing
   * until all of those are applied.
   */
  readonly members: ReadonlyMap<string, GroupMemberRow>;
}

type GroupRows = Pick<Rows, "groups" | "groupMembers">;

/** After a restore, the members must rejoin. They get generations that were never used before. */
export const inheritGroups: Inherit = (saved, skip) => {
  const generation = skip.epoch(highest(saved.groups, "generation", saved.floors.generation));
  return { ...saved, groups: [], groupMembers: [], floors: { ...saved.floors, generation } };
};

export class GroupTable {
  readonly #groups = new Map<string, { row: GroupRow; members: Map<string, GroupMemberRow> }>();
  #generationFloor: number;
  /** The result of `capture`, until the next change. */
  #captured: GroupRows | undefined;

  constructor({ groups, groupMembers, floors }: Checkpoint) {
    this.#generationFloor = floors?.generation ?? 0;
    for (const row of groups) this.#groups.set(row.group, { row, members: new Map() });
    for (const member of groupMembers) {
      this.#groups.get(member.group)?.members.set(member.id, member);
    }
  }

  /** The highest generation of the groups that are gone. A new group starts above it. */
  get generationFloor(): number {
    return this.#generationFloor;
  }

  /** All groups, or only the one with this name. */
  all(name?: string): StoredGroup[] {
    if (name !== undefined) return [this.#groups.get(name) ?? []].flat();
    return [...this.#groups.values()];
  }

  apply({ members: changed, ...row }: GroupChange): GroupRow {
    this.#captured = undefined;
    if (row.memberIds.length === 0) {
      this.#groups.delete(row.group);
      this.#generationFloor = Math.max(this.#generationFloor, row.generation);
      return row;
    }
    const members = this.#groups.get(row.group)?.members ?? new Map<string, GroupMemberRow>();
    for (const member of changed) members.set(member.id, member);
    const listed = new Set(row.memberIds);
    for (const id of members.keys()) if (!listed.has(id)) members.delete(id);
    this.#groups.set(row.group, { row, members });
    return row;
  }

  /** In the order in which a checkpoint loads them, so that all nodes have the same state. */
  capture(): GroupRows {
    return (this.#captured ??= this.#sorted());
  }

  #sorted(): GroupRows {
    const all = this.all();
    const groups = all.map(({ row }) => row);
    const members = all.flatMap((one) => [...one.members.values()]);
    return {
      groups: sortedBy(groups, ({ group }) => group),
      groupMembers: sortedBy(members, ({ group, id }) => `${group}/${id}`),
    };
  }

  floors(): Partial<Floors> {
    return this.#generationFloor > 0 ? { generation: this.#generationFloor } : {};
  }

  dropLog(): void {
    // A group doesn't belong to a log. Its members notice a deleted topic, and assign again.
  }
}

function sortedBy<Row>(rows: readonly Row[], keyOf: (row: Row) => string): Row[] {
  const keyed = rows.map((row) => ({ key: keyOf(row), row }));
  return keyed.sort((one, other) => (one.key < other.key ? -1 : 1)).map(({ row }) => row);
}
