/**
 * The interface of a running node, for the command line and for programs that embed a node. It
 * doesn't depend on how a node is built.
 */
import type { ClusterStatus, MembershipEvent } from "../service/api.ts";

/** A running node. */
export interface RunningNode {
  /** The node's UUID, kept in its data directory. */
  readonly id: string;
  readonly name: string;
  /** null until the node belongs to a cluster. */
  readonly clusterId: string | null;
  /**
   * The address at which others reach the node's HTTP server. It has the actual port, even if the
   * option says 0.
   */
  readonly httpAddr: string;
  /** The address at which others reach the node's gRPC server. */
  readonly rpcAddr: string;
  /** The address for Kafka clients; undefined unless the `kafkaAddr` option is set. */
  readonly kafkaAddr?: string | undefined;
  readonly dataDirectory: string;
  /**
   * The state of the cluster as the leader sees it, or as this node sees it if the leader can't be
   * reached. `source` says whose view it is. `GET /cluster` returns the same result
   * (docs/reference/http.md).
   */
  status(): Promise<ClusterStatus>;
  /**
   * Calls the listener for each new membership event (docs/reference/http.md) that this node sees.
   * Errors that the listener throws are logged.
   *
   * @returns A function that removes the listener.
   * @example
   * ```js
   * const unsubscribe = node.onMembership(({ type, member }) => console.log(type, member?.name));
   * ```
   */
  onMembership(listener: (event: MembershipEvent) => void): () => void;
  /**
   * Stops the node: it hands over leadership, finishes the requests in flight, and releases its
   * ports and files. If `leaveOnTerminate` is set, it leaves the cluster first. It's safe to call
   * twice.
   */
  close(): Promise<void>;
  /** Resolves with the reason if the node can't continue, for example after a failed fsync. */
  readonly failed: Promise<Error>;
  /** Set after `close()` if the last uploads to the bucket failed. Says what the backup lacks. */
  readonly backupFault?: string | undefined;
}
