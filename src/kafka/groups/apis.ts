/**
 * The APIs of consumer groups. They share one coordinator, which lives as long as the listener.
 * Only the leader serves them. Clients send FindCoordinator and ListGroups to any broker, and all
 * others to the coordinator that FindCoordinator has named.
 */
import type { GroupOffsets } from "../../service/kafka/group-offsets.js";
import type { Topics } from "../../service/kafka/topics.js";
import type { Api, ApiParts } from "../api.js";
import type { LeaderWaitParts } from "../leader-wait.js";
import { deleteGroups, describeGroups, listGroups } from "./admin-apis.js";
import { Coordinator } from "./coordinator.js";
import type { GroupLimits } from "./coordinator.js";
import { findCoordinator, heartbeat, joinGroup, leaveGroup, syncGroup } from "./member-apis.js";
import { offsetCommit, offsetDelete, offsetFetch } from "./offset-apis.js";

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
