/**
 * Chooses the server for the next try of a call, and notes how tries end. By itself, it uses the
 * given servers in their order, as the HTTP client does. `Members` adds discovery.
 *
 * All calls use the same current server until it fails, but reads avoid a slow one. If two calls
 * fail at the same server, the client moves on by one server, not by two.
 *
 * Invariant: a server that has failed is avoided, and used anyway if all others have failed too.
 */
import { withTimeout } from "../../../common/abort.ts";
import type { Clock } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { ProglogErrorOptions } from "../../../common/errors.ts";
import { backoffMs } from "../../../common/random.ts";
import type { Random } from "../../../common/random.ts";
import { withoutUrlSecrets } from "../../../common/text/secret-text.ts";
import { KnownPosition } from "./known-position.ts";
import { ClusterChoice } from "./cluster-choice.ts";
import type { ChoiceParts } from "./cluster-choice.ts";
import type { Ballot } from "./cluster-rules.ts";
import { isUnanswered, silent } from "../support/errors.ts";
import type { Deadline } from "./retries.ts";
import { lateToken } from "./token.ts";
import { UnreachedWarning } from "./unreached-warning.ts";
import { Health, lowest } from "./health.ts";
import { LivenessProbe } from "./liveness-probe.ts";
import type { LivenessProbeParts } from "./liveness-probe.ts";

export interface ServersParts extends Omit<ChoiceParts<Ballot>, "servers"> {
  /** The addresses that the program has given, at least one. */
  readonly seeds: readonly string[];
  /** The addresses that vote, if there are more than the seeds. */
  readonly servers?: ChoiceParts<Ballot>["servers"];
  readonly random: Random;
  /** True if connections ping their servers, so that a call fails if either of them is dead. */
  readonly isPinged: boolean;
  /** Asks a server for its local state, and passes the position in it to `position.hear`. */
  readonly probe: LivenessProbeParts["ask"];
}

/**
 * What a try must know first: any server; the leader as last known, which a producer's connection
 * checks in the background; the leader from a recent list; or the leader from a new list.
 */
export type Need = "anyone" | "lastLeader" | "leader" | "news";

/** Why a call would rather use another server, from the weakest reason to the strongest. */
export const ranks = { fit: 0, doubtful: 1, avoided: 2, outOfReach: 3, silent: 4, foreign: 5 };
const coolDown = { baseMs: 200, maxMs: 5000 };
/** Maximum number of other servers that are probed while one is overdue. */
const witnessesMax = 3;
/** Without pings, only a missing answer shows that a server has frozen. */
export const unpingedIdleMs = 3000;

export class Servers {
  readonly clock: Clock;
  readonly random: Random;
  readonly isPinged: boolean;
  readonly health: Health;
  readonly liveness: LivenessProbe;
  readonly choice: ClusterChoice;
  readonly position: KnownPosition;
  /** Why the last try has failed, if a later one may succeed. */
  failure: ProglogError | undefined;
  /** Why a server most recently failed to answer. Undefined once one answers. */
  silence: string | undefined;
  readonly #parts: ServersParts;
  readonly #unreached: UnreachedWarning;
  #current: string;

  constructor(parts: ServersParts) {
    const { clock, seeds, probe, isPinged } = parts;
    this.#parts = parts;
    this.clock = clock;
    this.random = parts.random;
    this.isPinged = isPinged;
    this.#current = seeds[0] ?? "";
    this.health = new Health(clock);
    this.#unreached = new UnreachedWarning(clock, (message) => parts.warn?.(message));
    this.choice = new ClusterChoice({ servers: () => seeds, ...parts });
    this.liveness = new LivenessProbe({
      ...{ clock, isPinged, health: this.health, ask: probe },
      isShared: (address) => this.choice.isShared(address),
      witnessesFor: (address) => this.witnessesFor(address),
      hasMoved: (address) => this.hasMoved(address),
    });
    this.position = new KnownPosition({
      clock,
      clusterId: () => this.choice.id,
      servers: () => [this.writeTarget()].flatMap((first) => [first, this.readTarget([first])]),
      ask: async (address, timeoutMs) =>
        withTimeout({ clock, timeoutMs, timeoutError: () => silent(address) }, async (signal) =>
          probe(address, signal),
        ),
    });
  }

  /** The address of the leader, as far as is known. */
  get leader(): string | undefined {
    return undefined;
  }

  /** Limits a worker's wait for jobs, if only a missing answer shows that a server has frozen. */
  get idleMs(): number | undefined {
    return unpingedIdleMs;
  }

  /** The addresses that calls may use. */
  addresses(): readonly string[] {
    return this.#parts.seeds;
  }

  /** Returns the other servers, starting after this one. */
  othersThan(address: string): readonly string[] {
    const all = this.addresses();
    const at = all.indexOf(address);
    return [...all.slice(at + 1), ...all.slice(0, Math.max(0, at))];
  }

  witnessesFor(address: string): readonly string[] {
    const ours = this.othersThan(address).filter((other) => !this.choice.isOutvoted(other));
    return ours.slice(0, witnessesMax);
  }

  /** True if another server is known to lead, and can be reached. */
  hasMoved(address: string): boolean {
    const { leader } = this;
    return leader !== undefined && leader !== address && this.rankOf(leader) < ranks.avoided;
  }

  /**
   * Waits until a server can be chosen, or returns undefined if that needs no wait.
   *
   * @throws ProglogError; the signal's reason.
   */
  prepare(limits: Deadline, _need: Need): Promise<void> | undefined {
    return this.choice.mayCall() ? undefined : this.choice.confirm(limits);
  }

  /** During an election, every round of tries would otherwise wait for the old leader. */
  #isSilent(address: string): boolean {
    return this.clock.now() < this.health.of(address).silentUntilMs || this.choice.wasLate(address);
  }

  rankOf(address: string): number {
    const { failedCount, avoidedUntilMs } = this.health.of(address);
    if (this.choice.isOutvoted(address)) return ranks.foreign;
    if (!this.isPinged && this.#isSilent(address)) return ranks.silent;
    if (this.liveness.isOutOfReach(address)) return ranks.outOfReach;
    if (avoidedUntilMs > 0 && this.clock.now() < avoidedUntilMs) return ranks.avoided;
    return this.isDoubtful(address, failedCount) ? ranks.doubtful : ranks.fit;
  }

  /** A node that its peers can't reach still answers probes. It's last until it serves again. */
  isDoubtful(_address: string, failedCount: number): boolean {
    return failedCount > 0;
  }

  /** Returns the server for a change, or for another call that the leader answers. */
  writeTarget(tried: readonly string[] = []): string {
    const current = this.#current;
    if (!tried.includes(current) && this.rankOf(current) < ranks.avoided) return current;
    const all = [current, ...this.othersThan(current)];
    const left = all.filter((address) => !tried.includes(address) && !this.#isSilent(address));
    return lowest(left.length > 0 ? left : all, (address) => this.rankOf(address))[0] ?? current;
  }

  /** Returns the server for a read of records. */
  readTarget(tried: readonly string[] = []): string {
    const first = this.writeTarget(tried);
    if (this.health.withoutSlow(this.addresses()).includes(first)) return first;
    const nowMs = this.clock.now();
    const fit = this.addresses().filter(
      (address) => !tried.includes(address) && this.rankOf(address) < ranks.avoided,
    );
    return lowest(fit, (address) => this.health.of(address).usualMs(nowMs))[0] ?? first;
  }

  /** True if a call has a server left to try in this round. */
  hasUntried(tried: readonly string[]): boolean {
    return !this.areAll([...tried, ...this.addresses().filter((one) => this.#isSilent(one))]);
  }

  /** True if no server of the cluster is left to try, not even one that is left out for now. */
  areAll(tried: readonly string[]): boolean {
    return this.addresses().every((one) => tried.includes(one) || this.choice.isOutvoted(one));
  }

  /** Avoids a server for a while, because it didn't answer, or answered incorrectly. */
  failed(address: string, error?: unknown): void {
    // Such a failure says nothing about the member that has this address.
    if (this.choice.isOutvoted(address)) return;
    const isKnown = error instanceof ProglogError;
    if (isKnown) this.failure = error;
    const record = this.health.of(address);
    const delayMs = coolDown.baseMs / 2 + backoffMs(this.random, record.failedCount, coolDown);
    record.noteFailure(this.clock.now());
    this.choice.noteFailure();
    if (this.addresses().length > 1 && (!isKnown || isUnanswered(error)))
      this.liveness.lose(address);
    this.passOver(address, delayMs);
  }

  /** Avoids a server for a moment, because it answers but can't serve the call now. */
  passOver(address: string, forMs = coolDown.baseMs): void {
    this.health.of(address).avoidedUntilMs = this.clock.now() + forMs;
    this.moveOn(address);
  }

  /** Sends later calls to the next server, unless another call has already done that. */
  moveOn(address: string): void {
    if (address !== this.#current) return;
    const hasFailed = (other: string): number => Math.sign(this.health.of(other).failedCount);
    this.#current = lowest(this.othersThan(address), hasFailed)[0] ?? address;
  }

  /** Sends later calls to a server that has proved better. */
  leave(address: string, better: string, _error: ProglogError): void {
    if (address === this.#current) this.#current = better;
  }

  /** True if a working stream should move to another server. */
  shouldLeave(_address: string): boolean {
    return false;
  }

  /** Called if a silent address is the only one. */
  lookBehind(_address: string): void {
    // Without discovery, there is nothing to learn.
  }

  succeeded(address: string, _isWrite = false): void {
    const record = this.health.of(address);
    this.#unreached.noteAnswer();
    this.failure = undefined;
    record.failedCount = record.avoidedUntilMs = 0;
    if (record.lost !== undefined) this.liveness.forget(address);
  }

  /** Notes the leader that a node has named. @returns False if it's of no use. */
  learnLeader(_rpcAddr: string): boolean {
    return false;
  }

  /** Warns the program if no server has ever answered. */
  noteContact(isAnswered: boolean): void {
    if (isAnswered) this.#unreached.noteAnswer();
    else if (this.#parts.tokens?.isAwaited !== true)
      this.#unreached.noteFailure(() => this.noAnswer().message);
  }

  /** Why calls are failing. A call may time out before its first try has failed. */
  get lastError(): ProglogError | undefined {
    if (this.#parts.tokens?.isAwaited === true) return lateToken();
    const [overdue] = this.liveness.overdue;
    const error = this.choice.refusal ?? this.failure ?? (overdue && silent(overdue.server));
    const isSilent = error?.code === "unavailable" && this.silence !== undefined;
    const haveAllFailed = this.addresses().every((one) => this.health.of(one).avoidedUntilMs > 0);
    return isSilent && haveAllFailed ? this.noAnswer() : error;
  }

  /** The error if no server answers. */
  noAnswer(options: ProglogErrorOptions = { outcome: null }): ProglogError {
    if (this.choice.tie !== undefined) return this.choice.tie;
    if (this.#parts.tokens?.isAwaited === true) return lateToken(options);
    const where = this.addresses().map((address) => withoutUrlSecrets(address));
    const why = this.silence === undefined ? "" : ` ${this.silence}`;
    return new ProglogError(
      "unavailable",
      `No node answers at ${where.join(", ")}.${why}`,
      options,
    );
  }

  /** Ends the votes and the probes. */
  close(): void {
    this.choice.close();
    this.health.keepOnly(new Set());
  }
}

/** A member of the cluster, in the list that a node returned. */
export interface ServerInfo {
  /** Its unique id. */
  readonly id: string;
  /** Its name. Two members may have the same one. */
  readonly name: string;
  /** Its gRPC address. */
  readonly rpcAddr: string;
  /** Its HTTP address. */
  readonly httpAddr: string;
  /** False for a learner, which serves reads but doesn't vote. */
  readonly voter: boolean;
  /** True for the leader, as far as is known. */
  readonly isLeader: boolean;
}
