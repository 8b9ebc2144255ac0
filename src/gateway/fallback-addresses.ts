/**
 * Finds another way to a member whose advertised address the gateway can't reach. A node in two
 * networks advertises its address in only one of them, and the gateway may be in the other one.
 *
 * A member is sought only if its advertised address has failed and has never answered. The gateway
 * then asks the addresses behind `--join`, and uses the one at which this member answers. A wrong
 * detour costs only time, because a node that isn't the leader says so.
 *
 * An advertised address may lead to the gateway's own gRPC port, for example if its container has
 * got a member's former IP address. The member then answers there only because of its detour. So a
 * gateway with that port keeps a detour that works, or it would pass connections to itself.
 */
import type { ClientChannels } from "../client/grpc/node-calls.js";
import type { Clock } from "../common/clock.js";
import type { Logger } from "../observability/logger.js";
import type { ClusterStatus } from "../service/api.js";

const searchEveryMs = 1000;
const answerMsMax = 1000;

interface MemberAddress {
  readonly id: string;
  readonly rpcAddr: string;
}

/** What is known about a member's advertised address. */
interface AddressState extends MemberAddress {
  state: "untried" | "failed" | "reached";
  detour?: string | undefined;
}

export interface FallbackAddressesParts {
  readonly channels: ClientChannels;
  readonly join: readonly string[];
  readonly clock: Clock;
  readonly logger: Pick<Logger, "info">;
  readonly hasRpcProxy?: boolean;
}

export class FallbackAddresses {
  readonly #parts: FallbackAddressesParts;
  /** By member id. */
  #ways = new Map<string, AddressState>();
  #behindJoin: readonly string[] = [];
  #nextSearchMs = -Infinity;

  constructor(parts: FallbackAddressesParts) {
    this.#parts = parts;
  }

  /** The addresses that a search asks. Their connections must stay open. */
  get addresses(): readonly string[] {
    const sought = this.#sought().map(({ rpcAddr }) => rpcAddr);
    return sought.length === 0 ? [] : [...sought, ...this.#behindJoin];
  }

  /** Notes the members of the newest status, with their advertised addresses. */
  list(members: readonly MemberAddress[]): void {
    const wayTo = ({ id, rpcAddr }: MemberAddress): AddressState =>
      this.#wayTo({ id, rpcAddr }) ?? { id, rpcAddr, state: "untried" };
    this.#ways = new Map(members.map((member) => [member.id, wayTo(member)]));
  }

  answered(place: MemberAddress): void {
    const way = this.#wayTo(place);
    if (way?.detour !== undefined && this.#parts.hasRpcProxy === true) return;
    if (way !== undefined) Object.assign(way, { state: "reached", detour: undefined });
  }

  missed(address: string): void {
    for (const way of this.#ways.values()) {
      if (way.rpcAddr === address && way.state === "untried") way.state = "failed";
    }
  }

  /** True if the gateway has never reached this member at its address, and knows no other way. */
  isOutOfReach(place: MemberAddress): boolean {
    const way = this.#wayTo(place);
    return way?.state === "failed" && way.detour === undefined;
  }

  /** The member, with the address that the gateway should call. */
  to<Member extends MemberAddress>(member: Member): Member {
    const detour = this.#wayTo(member)?.detour;
    return detour === undefined ? member : { ...member, rpcAddr: detour };
  }

  /** The status, with the addresses that the gateway should call. */
  applied(status: ClusterStatus): ClusterStatus {
    const members = status.members.map((member) => this.to(member));
    return { ...status, members, leader: status.leader && this.to(status.leader) };
  }

  /** Looks for the members that are sought, unless it has just done that. */
  async search(): Promise<void> {
    const { channels, join, clock } = this.#parts;
    const sought = this.#sought();
    if (sought.length === 0 || clock.now() < this.#nextSearchMs) return;
    this.#nextSearchMs = Infinity;
    const behind = join.map(async (seed) => {
      const several = (await channels.resolve?.(seed)) ?? [];
      return several.length > 0 ? several : [seed];
    });
    this.#behindJoin = (await Promise.all(behind)).flat();
    const asked = new Set([...sought.map(({ rpcAddr }) => rpcAddr), ...this.#behindJoin]);
    const answers = await Promise.all([...asked].map(async (rpcAddr) => this.#whoIsAt(rpcAddr)));
    const found = answers.filter((place) => place !== undefined);
    for (const place of found) this.answered(place);
    for (const way of this.#sought()) this.#choose(way, found);
    this.#nextSearchMs = clock.now() + searchEveryMs;
  }

  #choose(way: AddressState, found: readonly MemberAddress[]): void {
    const addresses = found.filter(({ id }) => id === way.id).map(({ rpcAddr }) => rpcAddr);
    const detour = addresses.find((address) => address !== way.rpcAddr) ?? addresses[0];
    // A late answer doesn't end a detour. An answer from another node does.
    if (detour === undefined && !found.some(({ rpcAddr }) => rpcAddr === way.detour)) return;
    if (detour !== undefined && detour !== way.detour) {
      this.#parts.logger.info({ id: way.id, rpcAddr: way.rpcAddr, detour }, "member-detour");
    }
    way.detour = detour;
  }

  async #whoIsAt(rpcAddr: string): Promise<MemberAddress | undefined> {
    try {
      const calls = this.#parts.channels.to(rpcAddr);
      const { node } = await calls.call("status", { isLocal: true }, { timeoutMs: answerMsMax });
      return { id: node.id, rpcAddr };
    } catch {
      return undefined;
    }
  }

  #sought(): AddressState[] {
    return [...this.#ways.values()].filter(({ state }) => state === "failed");
  }

  #wayTo({ id, rpcAddr }: MemberAddress): AddressState | undefined {
    const way = this.#ways.get(id);
    return way?.rpcAddr === rpcAddr ? way : undefined;
  }
}
