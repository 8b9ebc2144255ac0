/**
 * Finds a fallback address for a member whose advertised address the gateway can't reach. A node in
 * two networks advertises its address in only one of them, and the gateway may be in the other one.
 *
 * The gateway looks for one only if the advertised address has failed and has never answered. The
 * gateway then asks the addresses behind `--join`, and uses the one at which this member answers. A
 * wrong fallback address costs only time, because a node that isn't the leader says so.
 *
 * An advertised address may lead to the gateway's own gRPC port, for example if its container has
 * got a member's former IP address. The member then answers there only because of its fallback
 * address. So a gateway with that port keeps a fallback address that works, or it would pass
 * connections to itself.
 */
import type { ClientChannels } from "../client/grpc/node-calls.ts";
import type { Clock } from "../common/clock.ts";
import type { Logger } from "../observability/logger.ts";
import type { ClusterStatus } from "../service/api.ts";

const searchEveryMs = 1000;
const answerMsMax = 1000;

interface MemberAddress {
  readonly id: string;
  readonly rpcAddr: string;
}

/** What is known about a member's advertised address. */
interface AddressState extends MemberAddress {
  state: "untried" | "failed" | "reached";
  fallback?: string | undefined;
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
  #entries = new Map<string, AddressState>();
  #joinAddresses: readonly string[] = [];
  #nextSearchMs = -Infinity;

  constructor(parts: FallbackAddressesParts) {
    this.#parts = parts;
  }

  /** The addresses that a search probes. Their connections must stay open. */
  get addresses(): readonly string[] {
    const unreachable = this.#unreachable().map(({ rpcAddr }) => rpcAddr);
    return unreachable.length === 0 ? [] : [...unreachable, ...this.#joinAddresses];
  }

  /** Notes the members of the newest status, with their advertised addresses. */
  list(members: readonly MemberAddress[]): void {
    const entryOf = ({ id, rpcAddr }: MemberAddress): AddressState =>
      this.#entryOf({ id, rpcAddr }) ?? { id, rpcAddr, state: "untried" };
    this.#entries = new Map(members.map((member) => [member.id, entryOf(member)]));
  }

  answered(member: MemberAddress): void {
    const entry = this.#entryOf(member);
    if (entry?.fallback !== undefined && this.#parts.hasRpcProxy === true) return;
    if (entry !== undefined) Object.assign(entry, { state: "reached", fallback: undefined });
  }

  missed(address: string): void {
    for (const entry of this.#entries.values()) {
      if (entry.rpcAddr === address && entry.state === "untried") entry.state = "failed";
    }
  }

  /** True if the gateway has never reached this member at its address, and has no fallback. */
  isOutOfReach(member: MemberAddress): boolean {
    const entry = this.#entryOf(member);
    return entry?.state === "failed" && entry.fallback === undefined;
  }

  /** The member, with the address that the gateway should call. */
  to<Member extends MemberAddress>(member: Member): Member {
    const fallback = this.#entryOf(member)?.fallback;
    return fallback === undefined ? member : { ...member, rpcAddr: fallback };
  }

  /** The status, with the addresses that the gateway should call. */
  applied(status: ClusterStatus): ClusterStatus {
    const members = status.members.map((member) => this.to(member));
    return { ...status, members, leader: status.leader && this.to(status.leader) };
  }

  /** Probes for the members whose advertised address has failed, unless it has just done so. */
  async search(): Promise<void> {
    const { channels, join, clock } = this.#parts;
    const unreachable = this.#unreachable();
    if (unreachable.length === 0 || clock.now() < this.#nextSearchMs) return;
    this.#nextSearchMs = Infinity;
    const resolving = join.map(async (seed) => {
      const several = (await channels.resolve?.(seed)) ?? [];
      return several.length > 0 ? several : [seed];
    });
    this.#joinAddresses = (await Promise.all(resolving)).flat();
    const asked = new Set([...unreachable.map(({ rpcAddr }) => rpcAddr), ...this.#joinAddresses]);
    const answers = await Promise.all([...asked].map(async (rpcAddr) => this.#whoIsAt(rpcAddr)));
    const found = answers.filter((member) => member !== undefined);
    for (const member of found) this.answered(member);
    for (const entry of this.#unreachable()) this.#choose(entry, found);
    this.#nextSearchMs = clock.now() + searchEveryMs;
  }

  #choose(entry: AddressState, found: readonly MemberAddress[]): void {
    const addresses = found.filter(({ id }) => id === entry.id).map(({ rpcAddr }) => rpcAddr);
    const fallback = addresses.find((address) => address !== entry.rpcAddr) ?? addresses[0];
    // Keep a fallback address that doesn't answer in time. Drop it if another node answers there.
    if (fallback === undefined && !found.some(({ rpcAddr }) => rpcAddr === entry.fallback)) return;
    if (fallback !== undefined && fallback !== entry.fallback) {
      this.#parts.logger.info(
        { id: entry.id, rpcAddr: entry.rpcAddr, detour: fallback },
        "member-detour",
      );
    }
    entry.fallback = fallback;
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

  #unreachable(): AddressState[] {
    return [...this.#entries.values()].filter(({ state }) => state === "failed");
  }

  #entryOf({ id, rpcAddr }: MemberAddress): AddressState | undefined {
    const entry = this.#entries.get(id);
    return entry?.rpcAddr === rpcAddr ? entry : undefined;
  }
}
