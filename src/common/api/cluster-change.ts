/**
 * A change of the cluster that somebody asks for. Every layer uses this type, from the client to
 * the leader, which carries out the change (service/cluster/cluster.ts).
 */
import { ProglogError } from "../errors.ts";
import type { Tags } from "../tags.ts";

export type ClusterChange =
  /** Adds the node at an address as a learner. If it is already a member, it keeps its role. */
  | { readonly type: "add"; readonly rpcAddr: string }
  /** Removes a member, even if it is dead. */
  | { readonly type: "remove"; readonly id: string }
  /** Makes a learner a voter. */
  | { readonly type: "promote"; readonly id: string }
  /** Makes a member a learner. It stays a learner until somebody asks to promote it. */
  | { readonly type: "demote"; readonly id: string }
  /**
   * Removes a member that is stopping permanently. The leader first waits a little, to learn which
   * other members are stopping too. If none of the remaining members may vote, the change fails and
   * isn't retryable. So if all nodes of a cluster are stopped together, they stay members.
   */
  | { readonly type: "leave"; readonly id: string }
  /** Makes a voter the leader; without an id, the follower whose log is furthest ahead. */
  | { readonly type: "transfer"; readonly id: string | undefined };

/** A node that was added as a member. */
export interface AddedMember {
  /** Its unique id. */
  readonly id: string;
  /** Its name. Two members may have the same one. */
  readonly name: string;
  /** Its gRPC address. */
  readonly rpcAddr: string;
  /** Its HTTP address. */
  readonly httpAddr: string;
  /** Its tags, if the node that answers reports them. */
  readonly tags?: Tags;
}

/** The answer to a change: the member that `add` has added. Other changes have no answer. */
export type ChangeAnswer = AddedMember | undefined;

/**
 * Returns the member that `add` has added.
 *
 * @throws ProglogError `outcome-unknown` if the answer has no member.
 */
export function requireAdded(answer: ChangeAnswer): AddedMember {
  if (answer !== undefined) return answer;
  throw new ProglogError("outcome-unknown", "The node answered without the member.");
}
