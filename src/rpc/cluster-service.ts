/**
 * Serves `cluster.v1.ClusterService` over gRPC, apart from the operations (operations.ts): the
 * forming of clusters, joins and backups.
 *
 * Addresses are checked here, before anything connects to them. As proto3 has no null, an empty
 * string in a message stands for a missing value.
 */
import type { Server, ServerWritableStream, UntypedServiceImplementation } from "@grpc/grpc-js";

import { unlessAborted } from "../common/abort.ts";
import { ProglogError } from "../common/errors.ts";
import { parseTags } from "../common/tags.ts";
import { ClusterServiceService } from "../gen/cluster/v1/cluster.ts";
import type {
  BackupRequest,
  BackupResponse,
  ClusterProposal as WireProposal,
  FormRequest,
  FormResponse,
  IdentifyRequest,
  IdentifyResponse,
  JoinRequest,
  JoinResponse,
  Member as WireMember,
} from "../gen/cluster/v1/cluster.ts";
import type { Member } from "../raft/message.ts";
import type { NodeInfo } from "../replica/transport.ts";
import type { ClusterProposal, ClusterService } from "../service/api.ts";
import type { ClusterBackups } from "../service/logs/cluster-backups.ts";
import { requireAddress } from "../wire/addresses.ts";
import { addMethods } from "./operations.ts";
import { withLenientDecoding } from "./server/call-gate.ts";
import type { CallGate } from "./server/call-gate.ts";

/** Maximum number of characters in a field of a member. */
const textLengthMax = 512;
/** Maximum number of new nodes that a node may list when a cluster is formed. */
const viewCountMax = 64;

export function memberToWire(member: NodeInfo): WireMember {
  const { id, name, rpcAddr, httpAddr, tags, format } = member;
  return { id, name, rpcAddr, httpAddr, tags: { ...tags }, format };
}

/**
 * Reads a member. If a tag isn't valid on this node, all tags are left out. That isn't an error,
 * because the member may run a later release with looser rules for tags.
 *
 * @throws ProglogError `invalid-request` if the member is missing or lacks its id or rpc address.
 */
export function memberFromWire(wire: WireMember | undefined): NodeInfo {
  if (wire === undefined) throw new ProglogError("invalid-request", "The member is missing.");
  const { id, name, rpcAddr, httpAddr, format = 0 } = wire;
  if (id === "") throw new ProglogError("invalid-request", "member.id is missing.");
  for (const [field, text] of Object.entries({ id, name, rpcAddr, httpAddr })) {
    if (text.length <= textLengthMax) continue;
    throw new ProglogError(
      "invalid-request",
      `member.${field} is over ${textLengthMax} characters.`,
    );
  }
  requireAddress(rpcAddr, "member.rpc_addr");
  const tags = parseTags(wire.tags) ?? {};
  // A member without tags or format keeps those from its last handshake.
  return {
    ...{ id, name, rpcAddr, httpAddr },
    ...(Object.keys(tags).length > 0 && { tags }),
    ...(format > 0 && { format }),
  };
}

/** Reads the new nodes that another node knows. @throws ProglogError `invalid-request` */
export function viewFromWire(wire: readonly WireMember[]): Member[] {
  if (wire.length > viewCountMax) {
    const detail = `view has over ${viewCountMax} members.`;
    throw new ProglogError("invalid-request", detail);
  }
  return wire.map(memberFromWire);
}

export function proposalToWire(proposal: ClusterProposal | null): WireProposal | undefined {
  return proposal ?? undefined;
}

/** @throws ProglogError `invalid-request` */
export function proposalFromWire(wire: WireProposal | undefined): ClusterProposal | null {
  if (wire === undefined) return null;
  const { founderId, clusterId, nth } = wire;
  for (const text of [founderId, clusterId]) {
    if (text !== "" && text.length <= textLengthMax) continue;
    throw new ProglogError("invalid-request", "An id in the proposal is missing or too long.");
  }
  return { founderId, clusterId, nth };
}

/**
 * Adds `cluster.v1.ClusterService` to a server.
 *
 * @param backups Without it, Backup is answered with UNIMPLEMENTED.
 */
export function addClusterService(
  server: Server,
  cluster: ClusterService,
  gate: CallGate,
  backups?: ClusterBackups,
): void {
  addMethods(server, withLenientDecoding(ClusterServiceService), {
    ...(backups !== undefined && backupHandler(backups, gate)),
    identify: gate.unary(async (_: IdentifyRequest): Promise<IdentifyResponse> => {
      const { clusterId, member } = cluster.identify();
      return { clusterId: clusterId ?? "", member: memberToWire(member) };
    }),
    form: gate.unary(async (request: FormRequest): Promise<FormResponse> => {
      const { clusterId, isForming, member, view, pledge } = await cluster.form({
        member: memberFromWire(request.member),
        view: viewFromWire(request.view),
        proposal: proposalFromWire(request.proposal),
        nth: request.nth,
      });
      return {
        clusterId: clusterId ?? "",
        isForming,
        member: memberToWire(member),
        view: view.map(memberToWire),
        pledge: proposalToWire(pledge),
      };
    }),
    join: gate.unary(async (request: JoinRequest): Promise<JoinResponse> => {
      const receipt = await cluster.join({
        clusterId: request.clusterId === "" ? null : request.clusterId,
        member: memberFromWire(request.member),
        wasMember: request.wasMember,
      });
      const { clusterId, members } = receipt;
      const recoveredFrom = [...(receipt.recoveredFrom ?? [])];
      const standbyIds = members.filter((one) => one.isStandby === true).map(({ id }) => id);
      return { clusterId, members: members.map(memberToWire), standbyIds, recoveredFrom };
    }),
  });
}

function backupHandler(backups: ClusterBackups, gate: CallGate): UntypedServiceImplementation {
  type Call = ServerWritableStream<BackupRequest, BackupResponse>;
  const backup = gate.stream(async (call: Call, { signal, auth }) => {
    auth.auditEvent = { operation: "backup" };
    await auth.audited(async () =>
      backups.send(async (data) => {
        const written = new Promise<unknown>((resolve) => call.write({ data }, resolve));
        await unlessAborted(written, signal);
      }, call.request.format ?? 0),
    );
  });
  return { backup };
}
