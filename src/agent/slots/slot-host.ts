/**
 * Runs a process's node in a slot, and looks after the slots that no process uses (ADR-0106).
 *
 * - If its node has no leader for a while, the process runs the nodes of all free slots too, as
 *   guests. With them, the cluster has its quorum again, and removes them as it removes any member
 *   that leaves. Nothing is recovered by force.
 * - If the cluster has removed its node, the process starts one in another slot.
 * - If the disk has no space for a new node, the process waits without a slot (space.ts).
 * - It deletes the slots of former members.
 *
 * Invariant: a node's slot is deleted only under its lock, and only after the leader has answered
 * that the node isn't a member, and that this can't be undone. No slot is deleted while a member
 * reports damage, because the slot may have the only intact copy.
 */
import { textOfThrown } from "../../common/callbacks.ts";
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { isError } from "../../common/realms.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Explanation, Finding } from "../../service/explain/types.ts";
import type { RunningNode } from "../running-node.ts";
import { claim } from "./claim.ts";
import { refuseConflicts } from "./conflicts.ts";
import { shortageIn } from "./space.ts";
import type { Shortage, SlotSizes } from "./space.ts";
import { hasCluster } from "./volume.ts";
import type { HeldSlot, Slot, Volume } from "./volume.ts";

/** The time between two looks at the cluster and the slots, in election timeouts. */
const timeoutsPerLook = 4;
/** Longer than an election, and than the time between the starts of a cluster's containers. */
const rescueAfterLooks = 4;
/** A replica that is being recreated gets this long to take its slot again, with its log. */
const deleteAfterLooks = 13;
/** The longest pause of a process that waits for space, in election timeouts. */
const spacePauseTimeoutsMax = 32;
const spaceAdvice =
  "This replica waits, because its copy of the data would fill the disk. Free some space, or run " +
  "fewer replicas.";

export interface SlotNode extends Pick<RunningNode, "id" | "rpcAddr" | "status" | "close"> {
  readonly failed: Promise<Error>;
  /** Has the leader remove a member. Resolves once the node is out, and this is final. */
  dismiss(id: string): Promise<void>;
  /** Asks all members what is wrong. */
  explain(): Promise<Explanation>;
}

/** Which node to start, and how. */
export interface SlotAssignment {
  readonly slot: string;
  readonly isGuest: boolean;
  /** False if the volume may have a cluster already. */
  readonly mayForm: boolean;
  /** Aborts if the node is stopped before it has started. */
  readonly signal: AbortSignal;
}

export interface SlotHostParts<Node extends SlotNode> {
  readonly volume: Volume;
  readonly sizes: SlotSizes;
  readonly startNode: (assignment: SlotAssignment) => Promise<Node>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly electionTimeoutMs: number;
}

export class SlotHost<Node extends SlotNode> {
  readonly #failure = Promise.withResolvers<Error>();
  /** Resolves with the reason if the process can't continue. */
  readonly failed = this.#failure.promise;
  readonly #parts: SlotHostParts<Node>;
  readonly #started = Promise.withResolvers<undefined>();
  readonly #stopping = new AbortController();
  readonly #running = new Set<Promise<void>>();
  #node: Node | undefined;
  /** What stops each guest, by the name of its slot. */
  readonly #guests = new Map<string, AbortController>();
  /** Slots whose nodes the cluster has removed, as far as this process has heard. */
  readonly #former = new Set<string>();
  /** For each slot without a member, the number of looks that have found it so. */
  #unused = new Map<string, number>();
  #leaderlessLooks = 0;
  #isWaitingForSpace = false;
  #lastProblem = "";

  /** Claims a slot, and starts its node. */
  constructor(parts: SlotHostParts<Node>) {
    this.#parts = parts;
    this.#track(this.#runOwn());
    this.#track(this.#watch());
  }

  /** The latest node of the process that has started. */
  get node(): Node | undefined {
    return this.#node;
  }

  /** @throws Why the first node of the process didn't start; the signal's reason. */
  async untilStarted(signal: AbortSignal): Promise<void> {
    const failure = await Promise.race([this.#started.promise, this.failed, aborted(signal)]);
    if (failure !== undefined) throw failure;
    signal.throwIfAborted();
  }

  /** Stops all nodes, and releases their slots. */
  async close(): Promise<void> {
    this.#stopping.abort(new ProglogError("unavailable", "The node is stopping."));
    while (this.#running.size > 0) await Promise.all(this.#running);
  }

  #track(work: Promise<void>): void {
    const running = work
      .catch((error: unknown) => {
        if (!this.#stopping.signal.aborted) this.#failure.resolve(error as Error);
      })
      .finally(() => this.#running.delete(running));
    this.#running.add(running);
  }

  async #runOwn(): Promise<void> {
    const { logger } = this.#parts;
    while (!this.#stopping.signal.aborted) {
      const slot = await this.#claimWithSpace();
      logger.info({ slot: slot.name }, "slot-claimed");
      try {
        await this.#run(slot);
      } catch (error) {
        if (!isRemoval(error)) throw error;
        this.#former.add(slot.name);
        logger.warn({ slot: slot.name }, "slot-abandoned");
      }
    }
  }

  /** Claims a slot. Waits as long as that would be a new one that doesn't fit on the disk. */
  async #claimWithSpace(): Promise<HeldSlot> {
    const { volume, sizes, clock, logger, electionTimeoutMs } = this.#parts;
    for (let tries = 1; ; tries += 1) {
      const hasChoice = (await volume.slots()).filter(hasCluster).length > 1;
      const before = hasChoice ? await shortageIn(volume, sizes) : undefined;
      const slot = await claim(volume, this.#former, before);
      const shortage = await this.#deleteUnlessItFits(slot).catch(async (error: unknown) => {
        await slot.release();
        throw error;
      });
      this.#isWaitingForSpace = shortage !== undefined;
      if (shortage === undefined) return slot;
      await slot.release();
      const { neededBytes, freeBytes } = shortage;
      // Not at once: replicas that start together count each other's slots, although some may fit.
      if (tries === 3)
        logger.warn({ neededBytes, freeBytes, reason: spaceAdvice }, "slot-lacks-space");
      const pauseMsMax = Math.min(2 ** tries, spacePauseTimeoutsMax) * electionTimeoutMs;
      await sleep(clock, Math.ceil(volume.random.next() * pauseMsMax), this.#stopping.signal);
    }
  }

  /** Deletes a slot that no node has used yet, if a new member of the cluster wouldn't fit. */
  async #deleteUnlessItFits(slot: HeldSlot): Promise<Shortage | undefined> {
    const { volume, sizes } = this.#parts;
    const isNew = slot.identity === undefined && slot.fault === undefined;
    if (!isNew || !(await volume.slots()).some(hasCluster)) return undefined;
    const shortage = await shortageIn(volume, sizes);
    if (shortage !== undefined) await volume.delete(slot);
    return shortage;
  }

  /** Runs a node until it's stopped, and then releases its slot. @throws Why the node failed. */
  async #run(slot: HeldSlot, guestStop?: AbortSignal): Promise<void> {
    const { volume, startNode } = this.#parts;
    const isGuest = guestStop !== undefined;
    const signal = AbortSignal.any([this.#stopping.signal, ...(isGuest ? [guestStop] : [])]);
    try {
      const mayForm = !(await volume.slots()).some(mayHaveCluster);
      signal.throwIfAborted();
      const node = await startNode({ slot: slot.name, isGuest, mayForm, signal });
      if (!isGuest) {
        this.#node = node;
        this.#started.resolve(undefined);
      }
      const noted = volume.noteAddress(slot, node.rpcAddr).catch((e: unknown) => this.#warn(e));
      const failure = await Promise.race([node.failed, aborted(signal)]);
      // Before the node is closed, because that can hang if its disk has failed.
      if (failure !== undefined && !isGuest && !isRemoval(failure)) this.#failure.resolve(failure);
      await Promise.all([node.close(), noted]);
      if (failure !== undefined) throw failure;
    } finally {
      await slot.release();
    }
  }

  async #watch(): Promise<void> {
    const { volume, clock, electionTimeoutMs } = this.#parts;
    for (;;) {
      await sleep(clock, timeoutsPerLook * electionTimeoutMs, this.#stopping.signal);
      const slots = await volume.slots().catch((error: unknown) => this.#warn(error));
      if (slots === undefined) continue;
      refuseConflicts(slots);
      await this.#look(slots).catch((error: unknown) => this.#warn(error));
    }
  }

  async #look(slots: readonly Slot[]): Promise<void> {
    // Its next try takes any free slot as its own. As a guest, that node would never leave.
    if (this.#isWaitingForSpace) return;
    const node = this.#node;
    const status = await node?.status().catch(() => undefined);
    const members = new Set(status?.source === "leader" ? status.members.map(({ id }) => id) : []);
    if (node !== undefined && members.has(node.id)) {
      this.#leaderlessLooks = 0;
      await Promise.all(slots.map(async (slot) => this.#dismissGuest(node, slot)));
      await this.#deleteUnused(node, slots, members);
      return;
    }
    this.#leaderlessLooks += 1;
    if (this.#leaderlessLooks % rescueAfterLooks === 0) await this.#rescue(slots);
  }

  /** Starts the nodes of all free slots. The disk can't tell which of them are voters. */
  async #rescue(slots: readonly Slot[]): Promise<void> {
    const { volume, logger } = this.#parts;
    for (const { name } of slots.filter(hasNode)) {
      const slot = await volume.lock(name);
      if (slot === undefined) continue;
      if (hasNode(slot)) {
        logger.warn({ slot: name }, "guest-starting");
        this.#track(this.#runGuest(slot));
      } else await slot.release();
    }
  }

  async #runGuest(slot: HeldSlot): Promise<void> {
    const stop = new AbortController();
    this.#guests.set(slot.name, stop);
    try {
      await this.#run(slot, stop.signal);
    } catch (error) {
      if (isRemoval(error)) this.#former.add(slot.name);
      else if (!stop.signal.aborted) this.#warn(error, slot.name);
    } finally {
      this.#guests.delete(slot.name);
    }
  }

  /**
   * A guest keeps running until it's out, because its removal may need its own vote. The leader
   * refuses while the others have no quorum without the guest. The next look asks again.
   */
  async #dismissGuest(own: Node, { name: slot, identity }: Slot): Promise<void> {
    const { logger } = this.#parts;
    const stop = this.#guests.get(slot);
    if (stop === undefined || stop.signal.aborted || identity === undefined) return;
    try {
      await own.dismiss(identity.nodeId);
      this.#former.add(slot);
      stop.abort(new ProglogError("unavailable", "The guest has left."));
      logger.info({ slot, memberId: identity.nodeId }, "guest-left");
    } catch (error) {
      logger.debug({ slot, error: textOfThrown(error) }, "guest-stays");
    }
  }

  async #deleteUnused(own: Node, slots: readonly Slot[], members: Set<string>): Promise<void> {
    const { volume, logger } = this.#parts;
    const isUnused = ({ identity, fault }: Slot): boolean =>
      fault === undefined && (identity === undefined || !members.has(identity.nodeId));
    const unused = slots.filter(isUnused).map(({ name }) => name);
    this.#unused = new Map(unused.map((name) => [name, (this.#unused.get(name) ?? 0) + 1]));
    for (const [name, looks] of this.#unused) {
      if (looks < deleteAfterLooks && !this.#former.has(name)) continue;
      // Before the lock, so that a starting replica can take the slot and offer its copy.
      await refuseIfDamaged(own);
      const slot = await volume.lock(name);
      if (slot === undefined) continue;
      try {
        if (!isUnused(slot)) continue;
        refuseConflicts(await volume.slots());
        if (slot.identity !== undefined) await own.dismiss(slot.identity.nodeId);
        await volume.delete(slot);
        this.#former.delete(name);
        logger.info({ slot: name, memberId: slot.identity?.nodeId }, "slot-deleted");
      } finally {
        await slot.release();
      }
    }
  }

  /** Logs a problem once. A later look tries again. */
  #warn(error: unknown, slot?: string): undefined {
    const problem = textOfThrown(error);
    if (problem === this.#lastProblem || this.#stopping.signal.aborted) return;
    this.#lastProblem = problem;
    this.#parts.logger.warn({ slot, error: problem }, "slot-problem");
  }
}

/** @throws ProglogError if a member reports damage that isn't repaired. */
async function refuseIfDamaged(node: SlotNode): Promise<void> {
  const damage = (await node.explain()).findings.find(isUnrepaired);
  if (damage === undefined) return;
  const kept = "Unused slots are kept, because they may have intact copies. Scale up to use them.";
  throw new ProglogError("data-damaged", `${damage.detail} ${kept}`);
}

function isUnrepaired({ code, severity }: Finding): boolean {
  // A mismatch that has ended stays a warning until its node restarts.
  if (code === "scrub-mismatch") return severity === "error";
  return code === "data-damaged" || code === "members-differ";
}

function hasNode({ content, identity }: Slot): boolean {
  return content === "data" && identity !== undefined;
}

function mayHaveCluster(slot: Slot): boolean {
  return hasCluster(slot) || slot.fault !== undefined;
}

/** True if the cluster has refused the node as a former member, while it ran or at its start. */
function isRemoval(error: unknown): boolean {
  if (error instanceof ProglogError) return error.code === "member-removed";
  return isError(error) && isRemoval(error.cause);
}

async function aborted(signal: AbortSignal): Promise<undefined> {
  if (!signal.aborted) await new Promise((resolve) => signal.addEventListener("abort", resolve));
  return undefined;
}
