/**
 * Refuses a topic's name where it would stand for only one of several partitions.
 *
 * A topic that had several before format 13 still accepts its name together with an id, because
 * 0.13.0's clients have no other name for its first partition. Newer clients refuse it themselves.
 */
import { topicNameError, topicOf } from "../common/api/log-description.ts";
import { operations } from "../common/api/operations.ts";
import type { In, Name } from "../common/api/operations.ts";
import type { LogTable } from "../state-machine/log-table.ts";

type Logs = Pick<LogTable, "find" | "settingsOf">;

/** @throws ProglogError `invalid-request` */
export function refuseTopicName(table: Logs, name: string, { hasId }: { hasId: boolean }): void {
  const { partitions = 1, needsSuffix } = table.settingsOf(table.find(name) ?? -1) ?? {};
  if (partitions === 1 || topicOf(name) !== name) return;
  if (needsSuffix === true || !hasId) throw topicNameError(name, partitions);
}

/** Checks the log of an operation. @throws ProglogError `invalid-request` */
export function checkTopicName(table: Logs, name: Name, request: In<Name>): void {
  const { topicName } = operations[name];
  if (topicName === "whole" || !("log" in request) || typeof request.log !== "string") return;
  const { id, logId, queueId } = request as Readonly<Record<string, unknown>>;
  if (topicName === "with-id" && id !== undefined) return;
  // 0.13.0's `apply` reads a schedule without any id.
  const hasId = (id ?? logId ?? queueId) !== undefined || name === "listSchedules";
  refuseTopicName(table, request.log, { hasId });
}
