/**
 * Prints members as a table, and finds the member that a person names.
 *
 * Ids are unique, but names needn't be. If two members share a name, the name identifies neither.
 */
import type { MemberStatus } from "../../../common/api/cluster-status.ts";
import { ProglogError } from "../../../common/errors.ts";
import { tagsText } from "../../../common/tags.ts";
import { tableLines } from "../table.ts";

/** Returns the lines of the table. There is a column for tags only if some member has tags. */
export function memberLines(members: readonly MemberStatus[]): string[] {
  const rows = members.map((member) => [
    member.name,
    member.isStandby === true ? "standby" : member.role,
    member.voter ? "yes" : "no",
    member.alive ? "yes" : "no",
    member.lag === null || !member.alive ? "-" : String(member.lag),
    member.rpcAddr,
    member.httpAddr,
    member.id,
    tagsText(member.tags ?? {}),
  ]);
  const head = ["NAME", "ROLE", "VOTES", "ALIVE", "LAG", "RPC", "HTTP", "ID"];
  const hasTags = rows.some((row) => row.at(-1) !== "");
  return tableLines([hasTags ? [...head, "TAGS"] : head, ...rows]);
}

/** Says exactly who is removed, because a replacement may have taken the name. */
export function removalNote(member: MemberStatus): string {
  const { name, id, rpcAddr, alive, joinedAt, roleSince, aliveSince } = member;
  const [seen] = [roleSince, aliveSince].flatMap((time) => time ?? []).sort();
  const unseen = seen === undefined ? "at an unknown time" : `before ${seen}`;
  const joined = `It joined ${joinedAt === undefined ? unseen : `at ${joinedAt}`}`;
  return `Removing ${name} (${id}) at ${rpcAddr}. ${joined}, and is ${alive ? "running" : "down"}.`;
}

/**
 * Finds the member to remove. If several members have the name and exactly one of them is dead,
 * returns the dead one, because another node has taken its place.
 *
 * @throws ProglogError like `memberNamed`.
 */
export function leavingNamed(members: readonly MemberStatus[], called: string): MemberStatus {
  const dead = members.filter(({ name, alive }) => name === called && !alive);
  return dead.length === 1 && dead[0] !== undefined ? dead[0] : memberNamed(members, called);
}

/**
 * Finds a member by its id or name.
 *
 * @throws ProglogError `unknown-member` if no member, or more than one, has this name.
 */
export function memberNamed(members: readonly MemberStatus[], called: string): MemberStatus {
  const byId = members.find(({ id }) => id === called);
  if (byId !== undefined) return byId;
  const named = members.filter(({ name }) => name === called);
  const [only] = named;
  if (only !== undefined && named.length === 1) return only;
  const shown = JSON.stringify(called);
  if (only !== undefined) {
    const ids = named.map(({ id }) => id).join(", ");
    throw new ProglogError(
      "unknown-member",
      `Several members are called ${shown}; use one of the ids ${ids}.`,
    );
  }
  const names = members.map(({ name }) => name).join(", ");
  throw new ProglogError(
    "unknown-member",
    `There is no member ${shown}; the members are ${names}.`,
  );
}
