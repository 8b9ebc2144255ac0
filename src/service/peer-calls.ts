/**
 * The interface through which the services call other nodes. rpc/ implements it over gRPC.
 *
 * Every call has its own deadline and fails with a ProglogError. A call that couldn't be delivered
 * fails with `unavailable` and the outcome `not_applied`. So does a call that reaches a node of
 * another cluster. Such a node answers only `identify`, `explain`, `form`, and a `join` that the
 * joining node itself sends.
 */
import type { ChangeAnswer, ClusterChange } from "../common/api/cluster-change.js";
import type { LeaderHint } from "../common/errors.js";
import type { ProducerSequence } from "../machine/producers.js";
import type {
  AppendAnswer,
  AppendOutcome,
  AppendReceipt,
  AppendRequest,
  ClusterStatus,
  CommittedAppend,
  CursorDescription,
  CursorRequest,
  FormAnswer,
  FormRequest,
  JoinReceipt,
  JoinRequest,
  LogSettings,
  NodeIdentity,
  PutLog,
} from "./api.js";
import type { Explanation } from "./explain/types.js";

export interface PeerCalls {
  identify(rpcAddr: string): Promise<NodeIdentity>;
  form(rpcAddr: string, request: FormRequest): Promise<FormAnswer>;
  /** @param terms `isOwn`: the node asks for itself, not on behalf of another node. */
  join(
    rpcAddr: string,
    request: JoinRequest,
    terms?: { readonly isOwn: boolean },
  ): Promise<JoinReceipt>;
  status(rpcAddr: string): Promise<ClusterStatus>;
  /** The explanation from that node alone, without asking the others. */
  explain(rpcAddr: string): Promise<Explanation>;
  change(rpcAddr: string, change: ClusterChange): Promise<ChangeAnswer>;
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
  /** Asks the leader what became of an append. */
  outcome(
    leader: LeaderHint,
    producer: ProducerSequence,
    log: number | undefined,
    logName?: string,
  ): Promise<AppendOutcome>;
  /** Asks the leader to create or change a log. */
  putLog(leader: LeaderHint, name: string, settings: LogSettings): Promise<PutLog>;
  /** Asks the leader to delete a log. @param id As for `LogsService.delete`. */
  deleteLog(leader: LeaderHint, name: string, id?: number): Promise<void>;
  /** Asks the leader to change a cursor. */
  changeCursor(
    leader: LeaderHint,
    request: CursorRequest,
    signal?: AbortSignal,
  ): Promise<CursorDescription>;
}
