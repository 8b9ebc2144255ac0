/**
 * Brings a node with damaged data back into its cluster, without an operator.
 *
 * The node may have forgotten a vote or an acknowledgement. So it never votes, acknowledges or
 * serves with this data again. It asks the other members to remove its id from the cluster. Once
 * the removal is committed, the node becomes a new member in the same directory: it gets a new id,
 * sets the old files aside in `damaged/<old id>/`, and copies the log from the others.
 *
 * A crash between two steps is harmless. Until the new identity is written, a restarted node still
 * has its old id, finds the same damage and asks again. Once the new identity is written, the next
 * start sets the files aside.
 */
import { sleep } from "../common/clock.ts";
import type { Clock } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import { backoffMs } from "../common/random.ts";
import type { Random } from "../common/random.ts";
import type { Logger } from "../observability/logger.ts";
import type { Member } from "../raft/index.ts";
import { parseConfiguration } from "../replica/entry-frame.ts";
import { keysDirectory } from "../replica/keys/indexes.ts";
import type { PeerCalls } from "../service/peer-calls.ts";
import { commitLogDefaults } from "../storage/commit-log/commit-log.ts";
import { namedDirectory } from "../storage/commit-log/segment.ts";
import { asideDirectory, DamageError, isRepairable } from "../storage/damage.ts";
import { spaceOf } from "../storage/disk/disk-space.ts";
import type { Disk } from "../storage/disk/disk.ts";
import { noFormation, readIdentity, writeIdentity } from "../storage/identity.ts";
import type { Identity } from "../storage/identity.ts";
import { salvageRaftLog } from "../storage/raft-log/raft-log-recovery.ts";
import { raftLogDefaults } from "../storage/raft-log/raft-log.ts";

/**
 * Names of a member's files and directories. A volume may also have others, such as `lost+found`.
 */
const memberNames = /^(raft|log|logs|keys|incoming|checkpoint.*)$/;
/** Disk space that must stay free for the Raft log and the checkpoint of the new member. */
const spareBytes = 64 * 1024 * 1024;
const retry = Object.freeze({ baseMs: 100, maxMs: 5000 });

export interface ReplacementParts {
  readonly disk: Disk;
  /**
   * How the node introduces itself. The id is missing, because it comes from the damaged member's
   * identity.
   */
  readonly self: Omit<Member, "id">;
  /** Addresses of `--join`. */
  readonly join: readonly string[];
  /** Calls the members of this cluster. */
  readonly peersOf: (clusterId: string) => Pick<PeerCalls, "join" | "call">;
  /** All addresses that an entry of `--join` stands for. */
  readonly resolve: (address: string) => Promise<readonly string[]>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Aborts when the node stops. */
  readonly signal: AbortSignal;
}

/**
 * Replaces the damaged member. Resolves when the directory is ready for the new member.
 *
 * @param fault Why the directory couldn't be opened.
 * @throws The fault, if it isn't damage or if there are no other members; ProglogError
 *   `member-removed` if the others have removed this node; DiskError.
 */
export async function replaceDamaged(fault: unknown, parts: ReplacementParts): Promise<void> {
  if (!isRepairable(fault)) throw fault;
  const { disk, join, logger } = parts;
  const lock = await disk.lock();
  try {
    const identity = await readIdentity(disk).catch(() => undefined);
    const { clusterId = null, isFounding = false } = identity ?? {};
    if (identity === undefined || clusterId === null || isFounding) throw fault;
    const members = identity.members ?? (await membersInLog(disk, identity.nodeId));
    const addresses = [...new Set([...join, ...members])];
    // The only member of a cluster can't ask anyone.
    if (identity.members?.length === 0 || addresses.length === 0) throw fault;
    const { file, position, what } = fault;
    logger.error({ file, position, what }, "node-damaged");
    await checkSpace(disk, fault);
    await new Removal(parts, { ...identity, clusterId, members }, addresses).run();
    const next = newMember({ ...identity, members }, parts.random);
    await writeIdentity(disk, next);
    await setAside(disk, next);
    const kept = `${asideDirectory}/${identity.nodeId}`;
    logger.warn({ formerId: identity.nodeId, nodeId: next.nodeId, kept }, "node-replaced");
  } finally {
    await lock.release();
  }
}

/** An identity with a new id in the same cluster. This id has never voted or acknowledged. */
function newMember({ nodeId, clusterId, members }: Identity, random: Random): Identity {
  return {
    nodeId: random.uuid(),
    clusterId,
    isFounding: false,
    hasLog: false,
    hasCheckpoint: false,
    // The new id isn't a member yet. `hasLeft` makes the node ask the others for membership.
    hasLeft: true,
    formation: noFormation,
    members,
    replaces: nodeId,
  };
}

/**
 * Moves the files of the replaced member to `damaged/`, unless that has already been done.
 *
 * @returns The identity without `replaces`. The caller must save it before creating new files.
 */
export async function setAside(disk: Disk, identity: Identity): Promise<Identity> {
  const { replaces, ...rest } = identity;
  if (replaces === undefined) return identity;
  const target = `${asideDirectory}/${replaces}`;
  await disk.makeDirectory(target);
  await disk.syncDirectory("");
  await disk.syncDirectory(asideDirectory);
  for (const name of await disk.list("")) {
    if (memberNames.test(name)) await disk.rename(name, `${target}/${name}`);
  }
  await disk.syncDirectory(target);
  await disk.syncDirectory("");
  return rest;
}

/**
 * The addresses of the other members, from the last configuration before the damage. Used for a
 * stored identity that doesn't have these addresses.
 */
async function membersInLog(disk: Disk, ownId: string): Promise<readonly string[]> {
  const { found } = await salvageRaftLog(disk, raftLogDefaults.directory);
  const last = found.configurations.at(-1)?.body.toString();
  const { voters = [], learners = [] } = parseConfiguration(last ?? "") ?? {};
  return [...voters, ...learners].filter(({ id }) => id !== ownId).map(({ rpcAddr }) => rpcAddr);
}

/** The old copy of the logs and their indexes stays, so there must be space for a second copy. */
async function checkSpace(disk: Disk, fault: DamageError): Promise<void> {
  let bytes = spareBytes + (await spaceOf(disk, commitLogDefaults.directory));
  for (const parent of [namedDirectory, keysDirectory]) {
    for (const name of await disk.list(parent)) bytes += await spaceOf(disk, `${parent}/${name}`);
  }
  if ((await disk.freeBytes()) >= bytes) return;
  const mebibytes = String(Math.ceil(bytes / 2 ** 20));
  const what = `${fault.what}, and another copy of the logs needs ${mebibytes} MiB of free space`;
  throw new DamageError(fault.file, fault.position, what, fault);
}

/**
 * Keeps asking the other members until they have removed this node. The removal needs a quorum, to
 * which this node can't contribute.
 */
class Removal {
  readonly #parts: ReplacementParts;
  readonly #identity: Identity & { readonly clusterId: string };
  readonly #addresses: readonly string[];
  readonly #peers: Pick<PeerCalls, "join" | "call">;
  /** The latest reason why this node hasn't been removed yet. It's only logged when it changes. */
  #reason = "";

  constructor(
    parts: ReplacementParts,
    identity: Identity & { readonly clusterId: string },
    addresses: readonly string[],
  ) {
    this.#parts = parts;
    this.#identity = identity;
    this.#addresses = addresses;
    this.#peers = parts.peersOf(identity.clusterId);
  }

  async run(): Promise<void> {
    const { disk } = this.#parts;
    const { nodeId, clusterId, hasLeft } = this.#identity;
    if (!hasLeft) {
      // This join only asks whether the others have removed this node. If they have, the node must
      // stop, and not come back as a new member.
      const member = { ...this.#parts.self, id: nodeId };
      await this.#ask(async (address) => {
        await this.#peers
          .join(address, { clusterId, member, wasMember: true }, { isOwn: true })
          .catch(unlessMember);
      });
      await writeIdentity(disk, { ...this.#identity, hasLeft: true });
    }
    await this.#ask(async (address) => this.#peers.call(address, "leave", { id: nodeId }));
  }

  async #ask(request: (address: string) => Promise<unknown>): Promise<void> {
    const { clock, random, signal } = this.#parts;
    for (let attempt = 0; ; attempt += 1) {
      const addresses = await this.#resolved();
      if (addresses.length === 0) {
        this.#refused("", new ProglogError("unavailable", "No other member's address is known."));
      }
      for (const address of addresses) {
        signal.throwIfAborted();
        try {
          await request(address);
          return;
        } catch (error) {
          this.#refused(address, ProglogError.from(error));
        }
      }
      await sleep(clock, backoffMs(random, attempt, retry), signal);
    }
  }

  #refused(address: string, error: ProglogError): void {
    if (error.code === "member-removed") throw error;
    if (error.message === this.#reason) return;
    this.#reason = error.message;
    this.#parts.logger.warn({ address, error: error.message }, "node-not-replaced");
  }

  async #resolved(): Promise<readonly string[]> {
    const found = await Promise.all(
      this.#addresses.map(async (address) => this.#parts.resolve(address).catch(() => [])),
    );
    const own = this.#parts.self.rpcAddr;
    return [...new Set(found.flat())].filter((address) => address !== own);
  }
}

/**
 * Ignores the error `member-unreachable`, because it means that the node is still a member. The
 * error arises when the leader calls the node back, because a damaged node doesn't answer. The
 * leader never makes that call to a node that was removed.
 */
function unlessMember(error: unknown): void {
  if (ProglogError.from(error).code !== "member-unreachable") throw error;
}
