/**
 * Where nodes can be reached: at their configured addresses, corrected by the addresses that they
 * report when they connect. Addresses are hints; a node's identity is its id.
 *
 * Either source can be outdated. If a member moves and can't connect to this node, the
 * configuration has the newer address. If this node was down, it may receive an old configuration
 * after the member has reported its new address. So once the configuration changes a member's
 * address, this node uses the reported address only while messages arrive from the member.
 *
 * Nodes that connect, but aren't members in this node's configuration, are kept too, up to a limit.
 * One of them may be the leader of a configuration that this node hasn't received yet, and this
 * node must answer that leader. A non-member is only dialled while messages arrive from it. A
 * silent one may be a removed member, whose address can belong to another node by now.
 */
import type { Member, NodeId } from "../raft/index.ts";
import type { NodeInfo } from "./transport.ts";

/**
 * Maximum number of non-members to remember. The transport accepts streams from the same number of
 * nodes. A new node knows none of the members yet, and they connect at the same time. With a lower
 * limit, the node could forget the leader before answering it.
 */
const nonMemberCountMax = 128;

export class AddressBook {
  /** What each node last reported about itself, least recent first. */
  readonly #heard = new Map<NodeId, NodeInfo>();
  /** The members in the configuration, as of the last time it was read. */
  #listed = new Map<NodeId, Member>();

  /**
   * Members whose configured address has changed since they last reported their address. The value
   * is true if messages were arriving from the member when `peers` was last called. While messages
   * arrive, the reported address is used. Otherwise, the configured address is used.
   */
  readonly #doubted = new Map<NodeId, boolean>();
  /** For each non-member, whether messages were arriving from it when `peers` was last called. */
  #nonMembers = new Map<NodeId, boolean>();
  readonly #isInContact: (id: NodeId) => boolean;

  /**
   * @param isInContact True if messages are arriving from the node, which shows that its reported
   *   address is right.
   */
  constructor(isInContact: (id: NodeId) => boolean) {
    this.#isInContact = isInContact;
  }

  /** A node reported its own address in a handshake. @returns True if `peers` may change. */
  hear(member: NodeInfo): boolean {
    const known = this.#heard.get(member.id);
    const wasDismissed =
      this.#doubted.get(member.id) === false || this.#nonMembers.get(member.id) === false;
    this.#doubted.delete(member.id);
    this.#heard.delete(member.id);
    this.#heard.set(member.id, {
      ...member,
      tags: member.tags ?? known?.tags,
      leaderZone: member.leaderZone ?? known?.leaderZone,
      options: member.options ?? known?.options,
      format: member.format ?? known?.format,
      kafkaAddr: member.kafkaAddr ?? known?.kafkaAddr,
    });
    const isSame = known?.rpcAddr === member.rpcAddr && known.httpAddr === member.httpAddr;
    return wasDismissed || !isSame;
  }

  /** The member, with the addresses at which it can currently be reached. */
  current(member: Member): Member {
    const isDismissed = this.#doubted.get(member.id) === false;
    return (isDismissed ? undefined : this.#heard.get(member.id)) ?? member;
  }

  /** A node as it last described itself. */
  heard(id: NodeId): NodeInfo | undefined {
    return this.#heard.get(id);
  }

  /**
   * True if a doubted member or a non-member has fallen silent or come back. That changes `peers`.
   */
  get isOutdated(): boolean {
    if (this.#doubted.size === 0 && this.#nonMembers.size === 0) return false;
    return [...this.#doubted, ...this.#nonMembers].some(
      ([id, wasInContact]) => this.#isInContact(id) !== wasInContact,
    );
  }

  #membersChanged(members: readonly Member[]): void {
    for (const { id, rpcAddr, httpAddr } of members) {
      const before = this.#listed.get(id);
      const isSame = before?.rpcAddr === rpcAddr && before.httpAddr === httpAddr;
      if (before !== undefined && !isSame && this.#heard.has(id)) this.#doubted.set(id, true);
    }
    this.#listed = new Map(members.map((member) => [member.id, member]));
    for (const id of this.#doubted.keys()) this.#doubted.set(id, this.#isInContact(id));
  }

  /**
   * The nodes to stay connected to: the members, and those non-members that are in contact. Of the
   * non-members, only the most recently heard ones are kept.
   */
  peers(members: readonly Member[]): Member[] {
    const ids = new Set(members.map((member) => member.id));
    this.#membersChanged(members);
    const nonMembers = [...this.#heard.values()].filter((member) => !ids.has(member.id));
    const dropped = nonMembers.slice(0, -nonMemberCountMax);
    for (const { id } of dropped) {
      this.#heard.delete(id);
      this.#doubted.delete(id);
    }
    const kept = nonMembers.slice(-nonMemberCountMax);
    this.#nonMembers = new Map(kept.map(({ id }) => [id, this.#isInContact(id)]));
    const inContact = kept.filter(({ id }) => this.#nonMembers.get(id) === true);
    return [...members.map((member) => this.current(member)), ...inContact];
  }
}
