/**
 * The handshake between two nodes: metadata with which a caller names itself and the node that it
 * wants to reach.
 *
 * A node accepts nothing from a stream until it has checked the handshake. The caller must belong
 * to the same cluster and must want to reach this node. So a call to the wrong address, or from
 * another cluster, can't change a term, a timer or a vote. The refusal says which node answered.
 *
 * The caller must also know the cluster's disk format. A member that runs too old a release can't
 * copy the log, so it must not vote or count as in contact. The refusal tells it why.
 */
import { Metadata, status } from "@grpc/grpc-js";

import { whyTooOld } from "../../common/formats.ts";
import { parseTags, tagsText } from "../../common/tags.ts";
import type { Member, NodeId } from "../../raft/message.ts";
import type { NodeInfo } from "../../replica/transport.ts";
import { parseAddress } from "../../wire/addresses.ts";
import { clusterIdKey } from "../../wire/node-connection.ts";

/**
 * The streams to a peer: `bulk` for entries, and `control` for messages that must not wait behind
 * entries.
 */
export type PeerStreamKind = "bulk" | "control";

export const peerStreamKinds: readonly PeerStreamKind[] = ["bulk", "control"];

export interface Handshake {
  readonly clusterId: string;
  readonly from: NodeInfo;
  readonly to: NodeId;
  /** Undefined for calls other than Exchange. */
  readonly lane: PeerStreamKind | undefined;
}

/** The gRPC status of a refused call. */
export interface Refusal {
  readonly code: status;
  readonly details: string;
  /**
   * The caller, if the call names this node's id although this node doesn't belong to a cluster
   * yet.
   */
  readonly invitedBy?: Member;
  /** The caller, if it belongs to another cluster. */
  readonly foreignCaller?: Pick<Handshake, "clusterId" | "from">;
}

/** The node that is called. */
export interface Local {
  readonly self: Member;
  readonly clusterId: string | undefined;
  /** The disk format of the entries that this node has applied. */
  readonly format?: number | undefined;
}

const keys = {
  clusterId: clusterIdKey,
  from: "proglog-from",
  fromName: "proglog-from-name",
  fromRpcAddr: "proglog-from-rpc-addr",
  fromHttpAddr: "proglog-from-http-addr",
  fromKafkaAddr: "proglog-from-kafka-addr",
  fromTags: "proglog-from-tags",
  fromLeaderZone: "proglog-from-leader-zone",
  fromOptions: "proglog-from-options",
  fromFormat: "proglog-from-format",
  to: "proglog-to",
  lane: "proglog-lane",
} as const;

const uuidPattern = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/;
const namePattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;

export function handshakeMetadata(handshake: Handshake): Metadata {
  const { clusterId, from, to, lane } = handshake;
  const metadata = new Metadata();
  metadata.set(keys.clusterId, clusterId);
  metadata.set(keys.from, from.id);
  metadata.set(keys.fromName, from.name);
  metadata.set(keys.fromRpcAddr, from.rpcAddr);
  metadata.set(keys.fromHttpAddr, from.httpAddr);
  if (from.kafkaAddr !== undefined) metadata.set(keys.fromKafkaAddr, from.kafkaAddr);
  metadata.set(keys.fromTags, tagsText(from.tags ?? {}));
  if (from.leaderZone !== undefined) metadata.set(keys.fromLeaderZone, from.leaderZone);
  if (from.options !== undefined) metadata.set(keys.fromOptions, tagsText(from.options));
  if (from.format !== undefined) metadata.set(keys.fromFormat, String(from.format));
  metadata.set(keys.to, to);
  if (lane !== undefined) metadata.set(keys.lane, lane);
  return metadata;
}

function textOf(metadata: Metadata, key: string): string {
  const [value] = metadata.get(key);
  return typeof value === "string" ? value : "";
}

/** Quotes a caller's text in an error message, cut to 64 characters. */
function quoted(text: string): string {
  return JSON.stringify(text.slice(0, 64));
}

/** Checks the metadata of a call. Returns the handshake, or a refusal with the reason. */
export function readHandshake(metadata: Metadata, local: Local): Handshake | Refusal {
  const clusterId = textOf(metadata, keys.clusterId);
  const to = textOf(metadata, keys.to);
  const lane = textOf(metadata, keys.lane);
  const from = {
    id: textOf(metadata, keys.from),
    name: textOf(metadata, keys.fromName),
    rpcAddr: textOf(metadata, keys.fromRpcAddr),
    httpAddr: textOf(metadata, keys.fromHttpAddr),
    kafkaAddr: textOf(metadata, keys.fromKafkaAddr),
    leaderZone: textOf(metadata, keys.fromLeaderZone),
    // A later release may send tags that this one doesn't allow. The caller then has no tags.
    tags: parseTags(textOf(metadata, keys.fromTags)) ?? {},
    options: parseTags(textOf(metadata, keys.fromOptions)) ?? {},
    format: Number(textOf(metadata, keys.fromFormat)) || 0,
  };
  const precondition = (details: string): Refusal => ({
    code: status.FAILED_PRECONDITION,
    details,
  });
  if (local.clusterId === undefined) {
    const refusal = precondition(`Node ${local.self.id} is not a member of a cluster yet.`);
    const isInvited = to === local.self.id && faultOf(from, lane) === undefined;
    return isInvited ? { ...refusal, invitedBy: from } : refusal;
  }
  if (clusterId !== local.clusterId) {
    const refusal = precondition(
      `Node ${local.self.id} belongs to cluster ${local.clusterId}, ` +
        `but the caller belongs to ${quoted(clusterId)}.`,
    );
    return faultOf(from, lane) === undefined
      ? { ...refusal, foreignCaller: { clusterId, from } }
      : refusal;
  }
  if (to !== local.self.id) {
    return precondition(
      `The caller wants node ${quoted(to)}, but node ${local.self.id} answers at this address.`,
    );
  }
  const fault = faultOf(from, lane);
  if (fault !== undefined) return { code: status.INVALID_ARGUMENT, details: fault };
  if (from.id === local.self.id) return precondition(`Node ${from.id} called itself.`);
  const tooOld = whyTooOld(from, local.format);
  if (tooOld !== undefined) return precondition(tooOld);
  return { clusterId, from, to, lane: peerStreamKinds.find((known) => known === lane) };
}

function faultOf(from: Member, lane: string): string | undefined {
  if (!uuidPattern.test(from.id)) return `${keys.from} is not a node's id: ${quoted(from.id)}.`;
  if (!namePattern.test(from.name)) return `${keys.fromName} is not a name: ${quoted(from.name)}.`;
  if (parseAddress(from.rpcAddr) === undefined) return `${keys.fromRpcAddr} is not an address.`;
  if (from.httpAddr !== "" && parseAddress(from.httpAddr) === undefined) {
    return `${keys.fromHttpAddr} is not an address.`;
  }
  if (lane !== "" && lane !== "bulk" && lane !== "control") {
    return `${keys.lane} is not a lane: ${quoted(lane)}.`;
  }
  return undefined;
}

export function isRefusal(outcome: Handshake | Refusal): outcome is Refusal {
  return "code" in outcome;
}
