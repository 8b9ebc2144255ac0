/**
 * The interface through which the services call other nodes. rpc/ implements it over gRPC.
 *
 * Every call has its own deadline and fails with a ProglogError. A call that couldn't be delivered
 * fails with `unavailable` and the outcome `not_applied`. So does a call that reaches a node of
 * another cluster. Such a node answers only `identify`, `explain`, `form`, and a `join` that the
 * joining node itself sends.
 */
import type { In, Name, Out } from "../common/api/operations.ts";
import type { LeaderHint } from "../common/errors.ts";
import type {
  AppendAnswer,
  AppendReceipt,
  AppendRequest,
  CommittedAppend,
  FormAnswer,
  FormRequest,
  JoinReceipt,
  JoinRequest,
  NodeIdentity,
} from "./api.ts";

export interface PeerRequestOptions {
  readonly signal?: AbortSignal | undefined;
  /** The call is made on behalf of a client, and must not be relayed again. */
  readonly isForwarded?: boolean;
  /** A node of any cluster may answer. */
  readonly isForAnybody?: boolean;
}

export interface PeerCalls {
  identify(rpcAddr: string): Promise<NodeIdentity>;
  form(rpcAddr: string, request: FormRequest): Promise<FormAnswer>;
  /** @param options `isOwn`: the node asks for itself, not on behalf of another node. */
  join(
    rpcAddr: string,
    request: JoinRequest,
    options?: { readonly isOwn: boolean },
  ): Promise<JoinReceipt>;
  /** Runs an operation at that node. */
  call<N extends Name>(
    rpcAddr: string,
    name: N,
    request: In<N>,
    options?: PeerRequestOptions,
  ): Promise<Out<N>>;
  /**
   * Relays an append to the leader. Appends that wait for more copies than the commit needs share
   * one stream, and all other appends share another. Appends of the same turn of the event loop
   * share a message if they can. If the stream breaks after the request was sent, the outcome is
   * `unknown`.
   *
   * @param signal When it aborts, the leader is told not to wait for any more copies.
   */
  produce(
    leader: LeaderHint,
    request: CommittedAppend,
    signal?: AbortSignal,
  ): Promise<AppendReceipt>;
  produce(leader: LeaderHint, request: AppendRequest, signal?: AbortSignal): Promise<AppendAnswer>;
}
