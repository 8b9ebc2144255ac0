/**
 * How a change of the cluster travels over gRPC. Each kind of change has its own gRPC method. Don't
 * merge these methods into one, because nodes and clients of other releases call them.
 */
import type { ChangeAnswer, ClusterChange } from "../common/api/cluster-change.js";
import { ClusterServiceService as methods } from "../gen/cluster/v1/cluster.js";

type ChangeType = ClusterChange["type"];

/** For each kind of change, the name of its method in the generated code. */
export const changeMethodNames = {
  add: "addMember",
  remove: "removeMember",
  promote: "promoteMember",
  demote: "demoteMember",
  leave: "leave",
  transfer: "transferLeader",
} as const satisfies Record<ChangeType, keyof typeof methods>;

/** The fields of all requests together. Each method's request has one of these fields. */
export interface ChangeRequest {
  readonly rpcAddr?: string;
  readonly id?: string | undefined;
}

export interface ChangeResponse {
  readonly member?: ChangeAnswer;
}

/** A gRPC method whose request is a change. */
export interface ChangeMethod {
  readonly path: string;
  readonly requestSerialize: (change: ClusterChange) => Buffer;
  readonly responseDeserialize: (wire: Buffer) => ChangeResponse;
}

export function changeMethod({ type }: ClusterChange): ChangeMethod {
  const { path, requestSerialize, responseDeserialize } = methods[changeMethodNames[type]];
  return {
    path,
    responseDeserialize,
    requestSerialize: (change) => {
      const { rpcAddr = "", id = "" }: ChangeRequest = change;
      return requestSerialize({ rpcAddr, id });
    },
  };
}
