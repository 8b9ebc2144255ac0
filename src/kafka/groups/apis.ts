/**
 * The APIs of consumer groups. They share one coordinator, which lives as long as the listener.
 * Only the leader serves them. Clients send FindCoordinator and ListGroups to any broker, and all
 * others to the coordinator that FindCoordinator has named.
 */
import type { GroupOffsets } from "../../service/kafka/group-offsets.ts";
import type { Topics } from "../../service/kafka/topics.ts";
import type { Api, ApiParts } from "../api.ts";
import type { LeaderWaitParts } from "../leader-wait.ts";
import { deleteGroups, describeGroups, listGroups } from "./admin-apis.ts";
import { Coordinator } from "./coordinator.ts";
import type { GroupLimits } from "./coordinator.ts";
import { findCoordinator, heartbeat, joinGroup, leaveGroup, syncGroup } from "./member-apis.ts";
import { offsetCommit, offsetDelete, offsetFetch } from "./offset-apis.ts";

export interface GroupServices {
  readonly logs: LeaderWaitParts["services"]["logs"];
  readonly cursors: { readonly groups: GroupOffsets };
  readonly topics: Pick<Topics, "logOf">;
}

/** @param limits Tests make the limits small. */
export function groupApis(
  parts: Omit<ApiParts<GroupServices>, "limits" | "logger">,
  limits?: Partial<GroupLimits>,
): readonly Api[] {
  const { cursors, topics } = parts.services;
  const offsets = cursors.groups;
  const coordinator = new Coordinator({ ...parts, offsets, store: offsets.members, limits });
  const groups = { coordinator, offsets };
  return [
    offsetCommit(groups),
    offsetFetch(groups),
    findCoordinator(parts.brokers),
    joinGroup(coordinator),
    heartbeat(coordinator),
    leaveGroup(coordinator),
    syncGroup(coordinator),
    describeGroups(groups),
    listGroups(groups, parts),
    deleteGroups(groups),
    offsetDelete(groups, topics),
  ];
}
