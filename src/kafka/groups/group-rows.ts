/**
 * Turns a group into the rows of the state machine's table, and back. Rows are stored as JSON, so
 * they hold bytes in base64.
 */
import type { StoredGroup } from "../../state-machine/kafka/group-table.ts";
import type { GroupMemberRow } from "../../storage/checkpoint/rows.ts";
import type { AssignedMember, GroupMetadata } from "./group.ts";
import { copyOf, withBytes } from "./member.ts";

export function rowOf(group: string, { id, profile, assignment }: AssignedMember): GroupMemberRow {
  const { protocolType: _type, bytes: _bytes, protocols, topics, ...rest } = profile;
  return {
    group,
    id,
    ...rest,
    ...(topics !== undefined && { topics }),
    protocols: Array.from(protocols, ([name, metadata]) => [name, metadata.toString("base64")]),
    assignment: assignment.toString("base64"),
  };
}

export function groupMetadataOf({ row, members }: StoredGroup): GroupMetadata {
  const { group: _group, memberIds, ...rest } = row;
  const rows = memberIds.flatMap((id) => members.get(id) ?? []);
  return {
    ...rest,
    assignedMembers: rows.map((member) => assignedMemberOf(member, row.protocolType)),
  };
}

function assignedMemberOf(row: GroupMemberRow, protocolType: string): AssignedMember {
  const { group: _group, id, assignment, topics, ...rest } = row;
  const protocols = new Map(row.protocols.map(([name, metadata]) => [name, bytesIn(metadata)]));
  const profile = withBytes({ ...rest, protocolType, protocols, topics });
  return { id, profile, assignment: bytesIn(assignment) };
}

function bytesIn(base64: string): Buffer {
  return copyOf(Buffer.from(base64, "base64"));
}
