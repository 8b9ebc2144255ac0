/**
 * Asks members to add this node to their cluster, until one does.
 *
 * The addresses are asked in the order in which they answer a greeting, so that a node that hangs
 * doesn't delay the others. Names are resolved again for each attempt, because their addresses may
 * change.
 *
 * This node gives up if it was removed, or if every address belongs to another cluster. One address
 * of another cluster isn't enough, because the address may have been reused. If some addresses
 * belong to another cluster and the rest are silent, the silent ones may belong to members that
 * will come back. A node that was a member waits for these members indefinitely. Any other node
 * waits for a minute.
 */
import { sleep } from "../common/clock.ts";
import type { Clock } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import { backoffMs } from "../common/random.ts";
import type { Random } from "../common/random.ts";
import type { Logger } from "../observability/logger.ts";
import type { Member } from "../raft/index.ts";

export interface JoinParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly self: Member;
  readonly clusterId: string | null;
  /** True if this node was a member of that cluster and hasn't left. */
  readonly wasMember: boolean;
  /** The addresses as given. A name may stand for many nodes. */
  readonly addresses: () => readonly string[];
  /** Returns all addresses that a configured address resolves to. Its host may be a DNS name. */
  readonly resolve: (address: string) => Promise<readonly string[]>;
  /** Asks which node is at the address. If no node answers, it should reject quickly. */
  readonly greet: (rpcAddr: string) => Promise<{ readonly member: Member } | undefined>;
  readonly ask: (
    rpcAddr: string,
    request: {
      readonly clusterId: string | null;
      readonly member: Member;
      readonly wasMember: boolean;
    },
  ) => Promise<Joined>;
  readonly logger: Pick<Logger, "info" | "warn">;
  readonly signal: AbortSignal;
}

const retry = Object.freeze({ baseMs: 100, maxMs: 2000 });
/** How long a node that isn't a member keeps asking while only another cluster answers. */
const foreignMsMax = 60_000;
/** Other nodes may take this long to start and to elect a leader, before this node warns. */
const startupGraceMs = 10_000;

/** A cluster's answer to a node that it has added. */
export interface Joined {
  readonly clusterId: string;
  readonly members: readonly Member[];
  /** The clusters that it replaces. */
  readonly recoveredFrom?: readonly string[];
}

/**
 * Joins a cluster, and resolves with its id and its members.
 *
 * @throws ProglogError wrong-cluster, member-removed; the signal's reason if it aborts.
 */
export async function join(parts: JoinParts): Promise<Joined> {
  const { self, clusterId, wasMember, logger, clock, signal } = parts;
  const graceEndMs = clock.now() + startupGraceMs;
  let foreignSinceMs: number | undefined;
  for (let attempt = 0; ; attempt += 1) {
    const addresses = await allAddresses(parts);
    const foreignErrors: unknown[] = [];
    let silentCount = 0;
    let ownCount = 0;
    for await (const { address, greeting } of asTheyAnswer(addresses, parts)) {
      try {
        const found = await greeting;
        // This node itself has answered, so the address doesn't count. A name may stand for all
        // nodes, including this one, or only for this one.
        if (found?.member.id === self.id && found.member.rpcAddr === self.rpcAddr) {
          ownCount += 1;
          continue;
        }
        const receipt = await parts.ask(address, { clusterId, member: self, wasMember });
        logger.info({ address, clusterId: receipt.clusterId }, "joined");
        return receipt;
      } catch (error) {
        const { code, message, fields } = ProglogError.from(error);
        if (code === "member-removed") throw error;
        const isForeign = code === "wrong-cluster";
        if (isForeign) foreignErrors.push(error);
        if (code === "unavailable") silentCount += 1;
        // The error's message says to empty the data directory. That is wrong advice if the members
        // of this node's cluster are at other addresses. So the message isn't logged.
        const why = isForeign ? { clusterId: fields["clusterId"] } : { error: message };
        const isExpected = clock.now() < graceEndMs && mayBeStarting({ code, message });
        // Only the fourth attempt is logged, and then every tenth.
        const isDue = attempt % 10 === 3;
        if (isDue && isExpected) logger.info({ address, code, ...why }, "join-refused");
        else if (isDue) logger.warn({ address, code, ...why }, "join-refused");
      }
      signal.throwIfAborted();
    }
    const otherCount = addresses.length - ownCount;
    const isOnlyForeign =
      foreignErrors.length > 0 && foreignErrors.length + silentCount === otherCount;
    foreignSinceMs = isOnlyForeign ? (foreignSinceMs ?? clock.now()) : undefined;
    const foreignMs = clock.now() - (foreignSinceMs ?? Infinity);
    // The silent addresses may be members that will come back. Only a node that was a member waits
    // for them indefinitely.
    const isOver = silentCount === 0 || (!wasMember && foreignMs >= foreignMsMax);
    if (isOnlyForeign && isOver) throw foreignErrors[0];
    await sleep(parts.clock, 20 + backoffMs(parts.random, attempt, retry), signal);
  }
}

/** True for the errors of a node that is still starting. Waiting doesn't fix a TLS error. */
function mayBeStarting({ code, message }: Pick<ProglogError, "code" | "message">): boolean {
  if (code === "unavailable") return !/\bTLS\b|\btlsCa\b/.test(message);
  return code === "no-leader" || code === "no-quorum";
}

/** Greets all addresses at once. Yields each address as soon as it has answered or failed. */
async function* asTheyAnswer(
  addresses: readonly string[],
  { greet }: JoinParts,
): AsyncGenerator<{ address: string; greeting: ReturnType<JoinParts["greet"]> }> {
  const waiting = new Map(
    addresses.map((address) => {
      const greeting = greet(address);
      const greeted = { address, greeting };
      return [
        address,
        greeting.then(
          () => greeted,
          () => greeted,
        ),
      ];
    }),
  );
  while (waiting.size > 0) {
    const greeted = await Promise.race(waiting.values());
    waiting.delete(greeted.address);
    yield greeted;
  }
}

/** All addresses that may belong to other nodes. */
async function allAddresses(parts: JoinParts): Promise<string[]> {
  const all = new Set<string>();
  for (const address of parts.addresses()) {
    for (const resolved of await parts.resolve(address)) all.add(resolved);
  }
  all.delete(parts.self.rpcAddr);
  return [...all];
}
