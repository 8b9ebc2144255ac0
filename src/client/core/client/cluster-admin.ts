/**
 * `client.cluster`: shows and changes the members and the leader.
 *
 * The leader decides whether a change is safe. Only addresses are checked here.
 */
import type { AddedMember } from "../../../common/api/cluster-change.ts";
import type { ClusterStatus, Explanation } from "../../../common/api/cluster-status.ts";
import type { DamageReport } from "../../../common/api/damage.ts";
import type { In, Out } from "../../../common/api/operations.ts";
import { ProglogError } from "../../../common/errors.ts";
import { formatValue } from "../../../common/format-value.ts";
import type { CallOptions, Calls, ClientName } from "../calls/calls.ts";
import { acceptDamage } from "./damage.ts";
import type { AcceptDamageOptions } from "./damage.ts";

/** Shows and changes the members and the leader of a cluster. Available as `client.cluster`. */
export class ClusterAdmin {
  readonly #calls: Calls;
  readonly #isAddress: (given: unknown) => boolean;

  constructor(calls: Calls, isAddress: (given: unknown) => boolean) {
    this.#calls = calls;
    this.#isAddress = isAddress;
  }

  /**
   * Returns what `GET /cluster` shows: the members, the leader, offsets, and whether there is a
   * quorum. Without a leader, it returns what one node knows.
   *
   * @throws ProglogError `unavailable` if no node answers in time; the signal's reason if aborted.
   * @example
   * ```js
   * const { members } = await client.cluster.status();
   * for (const { name, role } of members) console.log(name, role);
   * ```
   */
  async status(options: CallOptions = {}): Promise<ClusterStatus> {
    return this.#calls.run(options, [], async (one) => this.#calls.ask("status", {}, one));
  }

  /**
   * Returns what `GET /cluster/explain` shows: what is wrong in the cluster, and what to do. The
   * node that gets the call asks the other members to find this out.
   *
   * @throws ProglogError `unavailable` if no node answers in time; the signal's reason if aborted.
   */
  async explain(options: CallOptions = {}): Promise<Explanation> {
    return this.#calls.run(options, [], async (one) => this.#calls.ask("explain", {}, one));
  }

  /**
   * Adds the node at a gRPC address as a learner. If the node is already a member, it keeps its
   * role.
   *
   * After the error `outcome-unknown`, check the members before you retry. The same goes for the
   * other cluster changes.
   *
   * @throws ProglogError `member-unreachable`, `wrong-cluster`, `member-removed`, `unsafe-change`,
   *   `outcome-unknown`, or the last error if no attempt succeeds within `timeoutMs`; the signal's
   *   reason if aborted.
   */
  async addMember(rpcAddr: string, options: CallOptions = {}): Promise<AddedMember> {
    if (!this.#isAddress(rpcAddr)) {
      throw new ProglogError("invalid-request", `${formatValue(rpcAddr)} isn't host:port.`);
    }
    return this.#change("addMember", { rpcAddr }, options);
  }

  /**
   * Removes a member, even if it is dead.
   *
   * @throws ProglogError `unknown-member`, `unsafe-change` and others, as for `addMember`.
   */
  async removeMember(id: string, options: CallOptions = {}): Promise<void> {
    await this.#change("removeMember", { id }, options);
  }

  /**
   * Makes a learner a voter. The learner must have caught up.
   *
   * @throws ProglogError `unknown-member`, `unsafe-change` and others, as for `addMember`.
   */
  async promoteMember(id: string, options: CallOptions = {}): Promise<void> {
    await this.#change("promoteMember", { id }, options);
  }

  /**
   * Makes a member a learner. It stays a learner until `promoteMember` is called for it.
   *
   * @throws ProglogError `unknown-member`, `unsafe-change` and others, as for `addMember`.
   */
  async demoteMember(id: string, options: CallOptions = {}): Promise<void> {
    await this.#change("demoteMember", { id }, options);
  }

  /**
   * Makes a voter the leader. Resolves when the old leader has stepped down. `status()` names the
   * new leader a moment later.
   *
   * @param id The voter; `undefined` picks the follower whose log is furthest ahead.
   * @throws ProglogError `unknown-member`, `unsafe-change` and others, as for `addMember`.
   */
  async transferLeader(id: string | undefined, options: CallOptions = {}): Promise<void> {
    // Over gRPC, an empty id would stand for any voter.
    if (id !== undefined && (typeof id !== "string" || id === "")) {
      throw new ProglogError("invalid-request", `${formatValue(id)} isn't the id of a member.`);
    }
    await this.#change("transferLeader", { id }, options);
  }

  /**
   * Permanently discards a log's damaged records if neither a member nor the bucket has an intact
   * copy. Their offsets become holes. It scans the whole log, or one partition of a topic.
   *
   * @throws ProglogError `unknown-log`; `unsafe-change` after an election; `unavailable`; the
   *   signal's reason if aborted. A failed call may already have discarded some records.
   */
  async acceptDamage(log: string, options: AcceptDamageOptions = {}): Promise<DamageReport> {
    return acceptDamage(this.#calls, log, options);
  }

  async #change<N extends ClientName>(
    name: N,
    asked: In<N>,
    options: CallOptions,
  ): Promise<Out<N>> {
    return this.#calls.change(options, [], async (limits) => this.#calls.ask(name, asked, limits));
  }
}
