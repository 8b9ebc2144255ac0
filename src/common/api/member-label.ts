/**
 * Names a member in output for people. A node's default name is its host's, so nodes on one host
 * often share a name.
 */
import type { MemberStatus, NamedMember } from "./cluster-status.ts";

/**
 * Returns the member's name, with its gRPC address if another member has the same name. A
 * replacement may have taken both the name and the address, and then the id is added instead.
 */
export function memberLabel({ id, name }: NamedMember, members: readonly MemberStatus[]): string {
  const sameName = members.filter((other) => other.name === name && other.id !== id);
  if (sameName.length === 0) return name;
  const address = members.find((member) => member.id === id)?.rpcAddr;
  const isUnique = address !== undefined && sameName.every(({ rpcAddr }) => rpcAddr !== address);
  return `${name} (${isUnique ? address : id})`;
}
