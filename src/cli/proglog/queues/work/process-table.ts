/**
 * Finds the process groups that belong to a program. Commands such as `timeout` start a group of
 * their own, and no system call signals a whole session. So this file reads Linux's /proc.
 */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";

import { nextTurn, unlessThrown } from "../../../../common/callbacks.ts";
import type { Clock } from "../../../../common/clock.ts";

export type ProcessTable = readonly Readonly<
  Record<"id" | "parent" | "group" | "session", number>
>[];

let nextTable: Promise<ProcessTable> | undefined;

/** All processes; none on other systems. */
export function processTable(): ProcessTable {
  // The /proc of another namespace has ids that mean other processes here.
  if (unlessThrown(() => readlinkSync("/proc/self")) !== `${process.pid}`) return [];
  const ids = (unlessThrown(() => readdirSync("/proc")) ?? []).map(Number).filter((id) => id > 1);
  return ids.flatMap((id) => {
    // The process may have just ended.
    const stat = unlessThrown(() => readFileSync(`/proc/${id}/stat`, "utf8")) ?? "";
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ", 4);
    const [, parent = 0, group = 0, session = 0] = fields.map(Number);
    return group > 1 && session > 1 ? [{ id, parent, group, session }] : [];
  });
}

/** Like `processTable`, but programs that end together share the work. */
export async function sharedProcessTable(clock: Clock): Promise<ProcessTable> {
  return (nextTable ??= nextTurn(clock).then(() => {
    nextTable = undefined;
    return processTable();
  }));
}

/** The groups in some sessions. @param sessions Gets the sessions of their processes' children. */
export function groupsIn(table: ProcessTable, sessions: Set<number>): number[] {
  const groups = new Set<number>();
  // This loop also visits what it adds.
  for (const session of sessions) {
    const members = table.filter((one) => one.session === session);
    const ids = new Set(members.map(({ id }) => id));
    for (const { group } of [{ group: session }, ...members]) groups.add(group);
    for (const one of table) if (ids.has(one.parent)) sessions.add(one.session);
  }
  return [...groups];
}
