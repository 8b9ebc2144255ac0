/**
 * Coordinates wipes, in which the members clear removed records from their disks (ADR-0052). It
 * starts each wipe and polls until all members have finished, for one term of a leader.
 *
 * After a wipe, a lagging member needs a snapshot. So a wipe is delayed for almost an hour, to
 * cover many removals at once, unless a caller is waiting for it.
 */
import type { WipeState } from "../../common/api/cleaning/removal.ts";
import type { Clock } from "../../common/clock.ts";
import type { Member } from "../../raft/index.ts";
import type { Task } from "../../replica/background.ts";
import type { PeerCalls } from "../peer-calls.ts";
import type { PassParts } from "./compaction-pass.ts";
import { LogScheduler } from "./log-scheduler.ts";

export interface WipeCoordinatorParts extends Omit<PassParts, "memoryBytes"> {
  readonly peers: Pick<PeerCalls, "call">;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly task: Task;
}

const delayMs = 50 * 60_000;
/** How long a caller still counts as waiting after its last call. */
const hurryMs = 60_000;
/** While some member hasn't finished a wipe, the next one waits at least this long. */
const spacingMs = 10_000;
/** The polling interval is a fraction of the time since the wipe started, within these limits. */
const askMs = { least: 100, share: 1 / 8, most: 10_000 };
/**
 * The polling interval and the timeout while a due wipe waits for a member that may be restarting.
 */
const restartMs = { check: 500, most: 60_000 };

const obstacleTexts: Readonly<Record<string, string>> = {
  damaged: "its directory damaged/ has to be deleted",
  full: "its disk is full",
  backup: "it is sending a backup",
  snapshot: "it is transferring a snapshot",
  bucket: "its Raft log has entries that the bucket still lacks",
  fault: "its wipe is failing",
};

export class WipeCoordinator {
  /** The members that haven't finished the last wipe, each with the reason. */
  laggards: readonly string[] = [];
  readonly #parts: WipeCoordinatorParts;
  readonly #scheduler: LogScheduler;
  #hurriedUntilMs = -Infinity;
  /** When the last wipe started. Initially, the start of the term. */
  #wipedMs: number;
  /** Since when the next wipe has been due. */
  #dueSinceMs: number | undefined;

  constructor(parts: WipeCoordinatorParts) {
    this.#parts = parts;
    this.#wipedMs = parts.clock.now();
    this.#scheduler = new LogScheduler({
      ...parts,
      concurrency: 1,
      run: async () => this.#check(),
    });
  }

  /** Call this at the start, and when something was removed. */
  planWipe(): void {
    if (this.#parts.replica.state.cleaning.wipes.wantedMs !== undefined || this.#isAwaited) {
      this.#scheduler.plan(0, 0);
    }
  }

  /** Brings wipes forward, because a caller is waiting for an erasure. */
  hurry(): void {
    const nowMs = this.#parts.clock.now();
    const isNews = nowMs > this.#hurriedUntilMs;
    this.#hurriedUntilMs = nowMs + hurryMs;
    if (isNews) this.planWipe();
  }

  /** When the next wipe is due if nobody waits, by the cluster's time. */
  get dueMs(): number {
    const { replica, deadlines } = this.#parts;
    const { wantedMs } = replica.state.cleaning.wipes;
    return wantedMs === undefined ? Infinity : deadlines.believed(wantedMs) + delayMs;
  }

  /** True if an erasure needs to know when the last wipe has ended. */
  get #isAwaited(): boolean {
    const { cleaning } = this.#parts.replica.state;
    const { index, doneIndex } = cleaning.wipes;
    return index > doneIndex && cleaning.unfinishedCount > 0;
  }

  /** @returns The time until the next check. */
  async #check(): Promise<number> {
    const { rewriter, clock } = this.#parts;
    if (this.#isAwaited) await this.#askMembers();
    if (this.#untilWipeMs() <= 0) {
      if (this.#waitsForRestart()) return restartMs.check;
      await rewriter.change({ type: "wipe" });
      this.#wipedMs = clock.now();
      this.#dueSinceMs = undefined;
    }
    const sinceMs = clock.now() - this.#wipedMs;
    const againMs = Math.min(askMs.most, Math.max(askMs.least, sinceMs * askMs.share));
    return Math.max(0, Math.min(this.#untilWipeMs(), this.#isAwaited ? againMs : Infinity));
  }

  /** A member that misses a wipe needs a snapshot, and no erasure can end without it anyway. */
  #waitsForRestart(): boolean {
    const { replica, clock } = this.#parts;
    this.#dueSinceMs ??= clock.now();
    if (!replica.disk.isAnybodyRestarting || clock.now() - this.#dueSinceMs > restartMs.most)
      return false;
    const { id: own, configuration } = replica.status();
    this.laggards = [...configuration.voters, ...configuration.learners]
      .filter(({ id }) => id !== own && !replica.isHeard(id))
      .map(({ name }) => `member ${name}: ${reasonOf(undefined)}`);
    return true;
  }

  #untilWipeMs(): number {
    const { clock, deadlines } = this.#parts;
    const leftMs = this.dueMs - deadlines.nowMs();
    if (leftMs === Infinity || clock.now() > this.#hurriedUntilMs) return leftMs;
    return this.#isAwaited ? Math.min(leftMs, this.#wipedMs + spacingMs - clock.now()) : 0;
  }

  async #askMembers(): Promise<void> {
    const { replica, rewriter } = this.#parts;
    const { configuration, configurationIndex } = replica.status();
    const members = [...configuration.voters, ...configuration.learners];
    const answers = await Promise.all(
      members.map(async (member) => ({ member, state: await this.#ask(member) })),
    );
    const indexOf = (state: WipeState | undefined): number =>
      state === undefined || state.obstacle === "damaged" ? 0 : state.index;
    const { index: wanted, doneIndex } = replica.state.cleaning.wipes;
    this.laggards = answers
      .filter(({ state }) => indexOf(state) < wanted)
      .map(({ member, state }) => `member ${member.name}: ${reasonOf(state)}`);
    const index = Math.min(...answers.map(({ state }) => indexOf(state)));
    // A member that has joined meanwhile may have got old entries.
    const isComplete = replica.status().configurationIndex === configurationIndex;
    if (isComplete && index > doneIndex) await rewriter.change({ type: "wiped", index });
  }

  /** @returns undefined if the member doesn't answer. */
  async #ask(member: Member): Promise<WipeState | undefined> {
    const { replica, peers, signal } = this.#parts;
    const { rpcAddr } = replica.addresses.current(member);
    const asking =
      member.id === replica.status().id
        ? replica.disk.wipeState()
        : peers.call(rpcAddr, "wipeState", {}, { signal });
    const state = await asking.catch(() => undefined);
    return state?.id === member.id ? state : undefined;
  }
}

function reasonOf(state: WipeState | undefined): string {
  if (state === undefined) return "it is down, or can't be reached";
  return obstacleTexts[state.obstacle ?? ""] ?? "it is wiping its disk";
}
