/**
 * The types of `client.cluster`, under the names that the package exports. core/cluster-admin.ts
 * has the calls, for both clients.
 */
export type { AddedMember } from "../../common/api/cluster-change.js";
export type {
  ClusterStatus,
  Explanation,
  Finding,
  MemberStatus,
} from "../../common/api/cluster-status.js";
export type { CallOptions as AdminOptions } from "../core/calls.js";
export type { ClusterAdmin } from "../core/cluster-admin.js";
