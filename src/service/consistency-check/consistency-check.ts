/**
 * Compares this node's state with that of the other members, and acts on the result (ADR-0056).
 *
 * Any member can make a comparison (collect-checksums.ts). It does so soon after its start, after a
 * snapshot, and when another member has found a difference. It also does so every few minutes while
 * entries are applied, unless another member's comparison has included it.
 *
 * Invariants: a node stops serving only because of a difference that it has found itself. It never
 * starts again by itself, even if the tables come to agree, because its records may still differ.
 * A node that is known to differ, without a majority on its side, lets nobody copy its state.
 */
import type { StateAnswer, StateRequest } from "../../common/api/comparison.ts";
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Member } from "../../raft/index.ts";
import type { Task } from "../../replica/background.ts";
import type { Replica } from "../../replica/replica.ts";
import type { StateDigest } from "../../state-machine/state-digest.ts";
import { formatVersionMax } from "../../storage/checkpoint/checkpoint.ts";
import type { CatchUp } from "../cluster/catch-up.ts";
import type { PeerCalls } from "../peer-calls.ts";
import { waitFor, waitForCall } from "../waiting.ts";
import { collectChecksums, membersOf } from "./collect-checksums.ts";
import type { ChecksumRound, MemberAnswer } from "./collect-checksums.ts";
import { saveDifference } from "./difference-files.ts";
import type { DifferenceFile, OwnDirectory } from "./difference-files.ts";
import {
  differing,
  groupByAgreement,
  isDisputed,
  isMajority,
  lostEntriesAdvice,
  outvotedIn,
} from "./difference.ts";
import type { Difference } from "./difference.ts";

export interface ConsistencyCheckParts {
  readonly replica: Replica;
  readonly catchUp: Pick<CatchUp, "isDone">;
  readonly peers: Pick<PeerCalls, "call">;
  readonly directory: OwnDirectory;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  /** The time between two comparisons. */
  readonly intervalMs: number;
  /** The differences that the node saved before it started (difference-files.ts). */
  readonly outvoted: Difference | undefined;
  readonly disputed: Difference | undefined;
}

/** How often a node checks whether a comparison is due. */
const checkMs = 1000;
/** How long an answer waits for checksums that are being worked out. The caller asks again. */
const digestWaitMs = 200;
/** How long a source waits until it has caught up, and so can be compared. */
const catchUpWaitMs = 1000;
const handOverPauseMs = 100;
const namedLogsMax = 5;
const plainRequest = { index: 0, wantsTables: false, wantsLogs: false, isAlarm: false };

export class ConsistencyCheck {
  readonly #parts: ConsistencyCheckParts;
  readonly #task: Task;
  /** The difference for which this node has stopped serving. */
  #outvoted: Difference | undefined;
  readonly #savedFiles = new Set<DifferenceFile>();
  #found: Difference | undefined;
  /** The members that were outvoted when they last took part. */
  readonly #stoppedIds = new Set<string>();
  /** The last comparison that included this node. */
  #compared: { readonly index: number; readonly atMs: number };
  /** True if this node must make a comparison, whatever others do. */
  #isWanted = true;
  /** True from a start, a snapshot or an alarm until this node has tried a comparison. */
  #isInDoubt = true;
  /** Members below this index wait for a snapshot, so a comparison doesn't wait for them. */
  #laggingBelow = 0;
  #checking: Promise<void> | undefined;
  #alarmCount = 0;
  #snapshotCount = 0;
  /** The backoff after a failed or inconclusive comparison, and when it ends. */
  #retry = { pauseMs: 0, atMs: -Infinity };
  #isHandingOver = false;

  constructor(parts: ConsistencyCheckParts) {
    this.#parts = parts;
    this.#task = parts.replica.background.task({
      name: "comparing the members",
      signal: parts.signal,
      onFailure: ({ message }) => parts.logger.warn({ error: message }, "comparison-failed"),
    });
    this.#compared = { index: 0, atMs: parts.clock.now() };
    this.#found = parts.disputed;
    if (parts.disputed !== undefined) this.#savedFiles.add("disputed.json");
    if (parts.outvoted !== undefined) this.#savedFiles.add("outvoted.json");
    if (parts.outvoted !== undefined) this.#stopServing(parts.outvoted);
    parts.replica.outvotedMembers.checkSource = async (index) => this.#checkSource(index);
    parts.replica.outvotedMembers.onCommittedLost = (index) => this.#keepLostEntries(index);
  }

  start(): void {
    const intervalMs = Math.min(checkMs, this.#parts.intervalMs);
    void this.#task.periodic({ intervalMs }, async () => this.#check());
  }

  /** How the members differ, as far as this node knows. Removed members don't count. */
  get difference(): Difference | undefined {
    if (this.#outvoted !== undefined || this.#found === undefined) return this.#outvoted;
    const sides = this.#found.sides.map((side) => side.filter(({ id }) => this.#isMember(id)));
    return sides.filter((side) => side.length > 0).length > 1
      ? { ...this.#found, sides }
      : undefined;
  }

  /**
   * The last entry at which this node's state was compared; 0 if it hasn't been since its start.
   */
  get comparedIndex(): number {
    return this.#compared.index;
  }

  /** True if this node's own comparison has found no difference, and no other one is pending. */
  get isUndisputed(): boolean {
    return !this.#isWanted && this.difference === undefined;
  }

  /** True if this node knows of a difference, or of a member that has stopped because of one. */
  get #isWatching(): boolean {
    return this.difference !== undefined || [...this.#stoppedIds].some((id) => this.#isMember(id));
  }

  /** The difference that keeps this node from being a source of snapshots and backups. */
  get #dispute(): Difference | undefined {
    const { difference } = this;
    return difference && isDisputed(difference, this.#parts.replica.status().id)
      ? difference
      : undefined;
  }

  /**
   * A node in doubt is compared first, if that is possible. It may be the only source, and the
   * cluster may need the receiver for a quorum, so doubt alone never refuses a copy.
   */
  async #checkSource(laggingBelow = 0): Promise<void> {
    const { replica, catchUp, clock, signal } = this.#parts;
    this.#laggingBelow = Math.max(this.#laggingBelow, laggingBelow);
    this.#noteSnapshots();
    if (this.#isInDoubt && !catchUp.isDone) {
      const subscribe = (end: () => void): (() => void) =>
        replica.onApplied(() => (catchUp.isDone ? end() : undefined));
      await waitForCall(clock, subscribe, { timeoutMs: catchUpWaitMs, signal });
    }
    while (this.#isInDoubt && this.#isDue() && !signal.aborted) await this.#check();
    if (this.#dispute === undefined) return;
    const what = "This node sends no snapshot or backup, because its state differs from another's";
    throw new ProglogError("unavailable", `${what}. See proglog status --explain.`);
  }

  /** Answers another member. */
  async answer(request: StateRequest): Promise<StateAnswer> {
    if (request.isAlarm) this.#hurry();
    const answer = await this.#answer(request);
    // A node that knows of a difference has to find out for itself whether that has ended.
    if ("logs" in answer.tables && !this.#isWatching) this.#noteCompared(request.index);
    return answer;
  }

  async #answer({ index, wantsTables, wantsLogs }: StateRequest): Promise<StateAnswer> {
    const { replica, clock, signal } = this.#parts;
    const hasPassed = !replica.keptStates.keep(index);
    let digest: StateDigest = { tables: {}, logs: {} };
    if (wantsTables || wantsLogs) {
      const working = replica.keptStates.digestAt(index, signal).then((ready) => {
        digest = ready ?? digest;
      });
      await waitFor(clock, working, { timeoutMs: digestWaitMs });
    }
    const { isOutvoted } = replica.outvotedMembers;
    const { clusterId, appliedIndex } = replica.state;
    return {
      id: replica.status().id,
      clusterId,
      format: formatVersionMax,
      appliedIndex,
      hasPassed,
      isAlarmed: this.difference !== undefined,
      isOutvoted,
      tables: digest.tables,
      logs: wantsLogs ? digest.logs : {},
    };
  }

  #hurry(): void {
    this.#alarmCount += 1;
    this.#isWanted = true;
    this.#isInDoubt = true;
    this.#retry = { pauseMs: 0, atMs: -Infinity };
  }

  #noteCompared(index: number): void {
    this.#compared = { index, atMs: this.#parts.clock.now() };
  }

  #noteSnapshots(): void {
    const { snapshotCount } = this.#parts.replica;
    if (this.#snapshotCount !== snapshotCount) this.#hurry();
    this.#snapshotCount = snapshotCount;
  }

  /** Makes a comparison if one is due, or joins the one in progress. Never rejects. */
  async #check(): Promise<void> {
    await (this.#checking ??= this.#checkOnce().finally(() => (this.#checking = undefined)));
  }

  async #checkOnce(): Promise<void> {
    this.#noteSnapshots();
    this.#task.forget(() => this.#members().length < 2);
    try {
      const isDue = this.#isDue();
      if (isDue) await this.#compare();
      await this.#saveFiles();
      if (isDue) this.#task.succeeded("comparison");
    } catch (error) {
      // The periodic checks continue during the backoff, because an alarm cancels it.
      this.#task.failed(error, "comparison");
      this.#retryLater();
    }
  }

  async #saveFiles(): Promise<void> {
    const wanted = [
      ["outvoted.json", this.#outvoted],
      ["disputed.json", this.#outvoted === undefined ? this.#dispute : undefined],
    ] as const;
    for (const [name, difference] of wanted) {
      if (this.#savedFiles.has(name) === (difference !== undefined)) continue;
      await saveDifference(this.#parts.directory, name, difference);
      if (difference === undefined) this.#savedFiles.delete(name);
      else this.#savedFiles.add(name);
    }
  }

  /** The others have elected a leader that lacks entries which this node has committed. */
  #keepLostEntries(index: number): void {
    const { replica, logger } = this.#parts;
    if (this.#outvoted !== undefined) return;
    const { id: own, leaderId } = replica.status();
    const sides = [leaderId, own].map((id) =>
      this.#members().flatMap((member) =>
        member.id === id ? [{ id: member.id, name: member.name }] : [],
      ),
    );
    logger.error({ index, advice: lostEntriesAdvice }, "committed-entries-lost");
    const parts = ["the committed entries"];
    this.#stopServing({ index, parts, sides, verdict: "outvoted", hasLostEntries: true });
    void this.#check();
  }

  #isDue(): boolean {
    const { replica, catchUp, clock, intervalMs } = this.#parts;
    if (clock.now() < this.#retry.atMs || this.#members().length < 2) return false;
    if (this.#isWanted) return catchUp.isDone;
    const { index, atMs } = this.#compared;
    // The leader has the shortest interval, so its comparison usually covers all members.
    const waitMs = replica.isLeader ? intervalMs : 1.5 * intervalMs;
    const isOpen = replica.appliedIndex > index || this.#isWatching;
    return isOpen && clock.now() - atMs >= waitMs;
  }

  #retryLater(): void {
    const { clock, intervalMs } = this.#parts;
    const pauseMs = Math.min(2 * this.#retry.pauseMs + checkMs, intervalMs);
    this.#retry = { pauseMs, atMs: clock.now() + pauseMs };
    this.#isWanted = true;
  }

  async #compare(): Promise<void> {
    const { replica } = this.#parts;
    const alarmCount = this.#alarmCount;
    const lastIndex = (): number => replica.status().lastIndex;
    const found = await collectChecksums(
      { ...this.#parts, ask: this.#ask, lastIndex },
      this.#members(),
    );
    this.#parts.signal.throwIfAborted();
    if (found !== undefined) await this.#judge(found);
    if (alarmCount === this.#alarmCount) this.#isInDoubt = false;
    if (found === undefined || !this.#isConclusive(found)) this.#retryLater();
    // An alarm during the comparison may be about a later entry.
    else if (alarmCount === this.#alarmCount) {
      this.#isWanted = false;
      this.#retry.pauseMs = 0;
    }
  }

  /** True if this node took part, and the members that didn't can't change the verdict. */
  #isConclusive({ answers }: ChecksumRound): boolean {
    const { id: own, configuration } = this.#parts.replica.status();
    const [largest = []] = groupByAgreement(answers);
    const isDecided =
      answers.length === this.#members().length || isMajority(largest, configuration);
    return isDecided && answers.some(({ id }) => id === own);
  }

  async #judge({ index, answers }: ChecksumRound): Promise<void> {
    const { replica, logger } = this.#parts;
    const { id: own } = replica.status();
    const tookPart = ({ id }: { readonly id: string }): boolean =>
      answers.some((one) => one.id === id);
    if (tookPart({ id: own })) this.#noteCompared(index);
    logger.debug({ index, members: answers.length }, "members-compared");
    const difference = await this.#differenceIn({ index, answers });
    const outvoted = new Set(difference && outvotedIn(difference).map(({ id }) => id));
    for (const { id, isOutvoted } of answers) {
      if (isOutvoted || outvoted.has(id)) this.#stoppedIds.add(id);
      else this.#stoppedIds.delete(id);
      if (id !== own) replica.outvotedMembers.noteOutvoted(id, this.#stoppedIds.has(id));
    }
    if (difference === undefined) {
      // A difference doesn't end just because one of its sides is down.
      const { sides = [] } = this.difference ?? {};
      if (sides.every((side) => side.length === 0 || side.some(tookPart))) this.#found = undefined;
      return;
    }
    const { parts, verdict } = difference;
    const sides = difference.sides.map((side) => side.map(({ name }) => name));
    logger.error({ index, parts, sides, verdict }, "members-differ");
    this.#found = difference;
    if (outvoted.has(own) && this.#outvoted === undefined) this.#stopServing(difference);
    const unaware = answers.filter((one) =>
      outvoted.has(one.id) ? !one.isOutvoted : !one.isAlarmed,
    );
    void this.#ask(membersOf(unaware), { index, isAlarm: true });
  }

  async #differenceIn({ index, answers }: ChecksumRound): Promise<Difference | undefined> {
    const sides = groupByAgreement(answers);
    if (sides.length < 2) return undefined;
    const tables = differing(answers.map((one) => one.tables));
    const logs = tables.includes("logs") ? await this.#differingLogs({ index, answers }) : [];
    const others = tables.filter((name) => name !== "logs" || logs.length === 0);
    const hasMajority = isMajority(sides[0] ?? [], this.#parts.replica.status().configuration);
    const isMixed = this.#members().some(
      ({ id }) => !answers.some((one) => one.id === id) && !this.#hasOwnRelease(id),
    );
    return {
      index,
      parts: [...logs, ...others.map((name) => `the table ${name}`)],
      sides: sides.map((side) => membersOf(side).map(({ id, name }) => ({ id, name }))),
      verdict: isMixed ? "mixed-releases" : hasMajority ? "outvoted" : "no-majority",
    };
  }

  /** There may be many logs, so their checksums are sent only if some of them differ. */
  async #differingLogs({ index, answers }: ChecksumRound): Promise<string[]> {
    const { logTable } = this.#parts.replica.state;
    const detailed = await this.#ask(membersOf(answers), { index, wantsLogs: true });
    const logs = differing(detailed.map((one) => one.logs).filter((all) => "0" in all));
    const named = logs
      .slice(0, namedLogsMax)
      .map((log) => `the log ${logTable.nameOf(Number(log)) ?? `with the id ${log}`}`);
    return logs.length > namedLogsMax ? [...named, "further logs"] : named;
  }

  /** A member that hasn't announced its format may run any release that can read the cluster's. */
  #hasOwnRelease(id: string): boolean {
    const { addresses, state } = this.#parts.replica;
    return (addresses.heard(id)?.format ?? state.format) === formatVersionMax;
  }

  /** Leaves out members that don't answer, lag, or run another release. Never rejects. */
  readonly #ask = async (
    members: readonly Member[],
    wanted: Partial<StateRequest>,
  ): Promise<MemberAnswer[]> => {
    const { replica, peers } = this.#parts;
    const request = { ...plainRequest, ...wanted };
    const ask = async (member: Member): Promise<MemberAnswer[]> => {
      const asking =
        member.id === replica.status().id
          ? this.#answer(request)
          : peers.call(replica.addresses.current(member).rpcAddr, "compareState", request);
      const answer = await asking.catch(() => undefined);
      const isMeant = answer?.id === member.id && answer.clusterId === replica.state.clusterId;
      const isComparable =
        isMeant && answer.format === formatVersionMax && answer.appliedIndex >= this.#laggingBelow;
      return isComparable ? [{ ...answer, member }] : [];
    };
    return (await Promise.all(members.map(ask))).flat();
  };

  #members(): Member[] {
    const { voters, learners } = this.#parts.replica.status().configuration;
    return [...voters, ...learners];
  }

  #isMember(id: string): boolean {
    return this.#members().some((member) => member.id === id);
  }

  #stopServing(difference: Difference): void {
    const { replica, logger } = this.#parts;
    this.#outvoted = difference;
    logger.error({ index: difference.index, parts: difference.parts }, "state-outvoted");
    replica.outvotedMembers.stop();
    replica.onChange(() => void this.#handOver());
    void this.#handOver();
  }

  /**
   * An outvoted node still stands for election, because it may have entries that the others need
   * before they can win. It then passes the leadership on. Never rejects.
   */
  async #handOver(): Promise<void> {
    const { replica, clock, signal } = this.#parts;
    if (this.#isHandingOver) return;
    this.#isHandingOver = true;
    while (replica.isLeader && !signal.aborted) {
      // If nobody can take over now, somebody may in a moment.
      await replica.transfer().catch(async () => sleep(clock, handOverPauseMs));
    }
    this.#isHandingOver = false;
  }
}
