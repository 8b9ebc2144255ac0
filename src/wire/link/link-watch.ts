/**
 * Tells a dead HTTP/2 connection from a slow one, and fits its window to the link (ADR-0071). Both
 * ends of a gRPC connection have such a watch.
 *
 * On a slow link, a ping and its answer wait behind the data. So a connection is dead only if the
 * ping has no answer and nothing else moves either. A sender would hear nothing while its data is
 * in flight, so the receiver sends receipts: it widens the connection's window by one byte, which
 * every HTTP/2 peer accepts and none has to answer.
 *
 * Idle time is counted in checks, not on the clock, so a pause of this process isn't blamed on the
 * peer.
 *
 * Invariant: the window never shrinks, and grows only to what arrives in `backlogMsMax`.
 */
import type { Clock, Timer } from "../../common/clock.ts";
import { dataBytesMin } from "../../common/idle-timeout.ts";

/** The counters of a socket. */
export interface Traffic {
  readonly receivedBytes: number;
  /** Bytes that the operating system has taken. */
  readonly sentBytes: number;
  /** True if the operating system has no room for more. */
  readonly isBlocked: boolean;
}

/** One end of a connection. */
export interface Link {
  traffic(): Traffic;
  ping(onAnswer: () => void): void;
  setConnectionWindow(bytes: number): void;
  setStreamWindow(bytes: number): void;
}

export interface LinkRules {
  readonly checkMs: number;
  /** The time from the answer to a ping until the next ping. */
  readonly pingMs: number;
  /** How long nothing may move while a ping has no answer. */
  readonly timeoutMs: number;
  /** The window that the connection starts with. */
  readonly windowBytes: number;
  /** 0 for a connection that isn't meant for much data. It's measured only on demand. */
  readonly windowBytesMax: () => number;
  /** A connection that isn't in use gets no pings. */
  readonly isInUse: () => boolean;
  readonly onDead: () => void;
}

const backlogMsMax = 2000;
const backloggedMs = 400;
/** A ping that is answered within this time hasn't waited behind much data. */
const clearMs = 250;
/** A window carries half its size in a round trip. So a full one grows fourfold. */
const windowRoundTrips = 8;
/** Longer than the time between two receipts of a node. */
const movingMs = 750;

export class LinkWatch {
  readonly #link: Link;
  readonly #clock: Clock;
  readonly #rules: LinkRules;
  #timer: Timer;
  #traffic: Traffic;
  #checkedMs: number;
  #silentMs = 0;
  /** The time since the last ping was sent, or answered. */
  #pingAgeMs = 0;
  #isPinging = false;
  #receipts = { count: 0, bytes: 0 };
  #windowBytes: number;
  #roundTripMs = 0;
  /** When the ping that measures the round trip was sent, while it has no answer. */
  #measuredMs: number | undefined;
  #hasData = false;
  /** When the last ping was sent that had a quick answer. */
  #clearMs = -Infinity;

  constructor(link: Link, clock: Clock, rules: LinkRules) {
    this.#link = link;
    this.#clock = clock;
    this.#rules = rules;
    this.#windowBytes = rules.windowBytes;
    this.#traffic = link.traffic();
    this.#checkedMs = clock.now();
    this.#timer = clock.setTimer(rules.checkMs, () => this.#check());
    if (rules.windowBytesMax() > 0) this.#measure();
  }

  /** True if the other side has shown life within the last second. */
  get isMoving(): boolean {
    return this.#silentMs < movingMs;
  }

  /** True while data arrives, and whatever follows it has to wait for a long time. */
  get isBacklogged(): boolean {
    const waitedMs = this.#checkedMs - (this.#measuredMs ?? Infinity);
    return this.#hasData && Math.max(this.#roundTripMs, waitedMs) >= backloggedMs;
  }

  /**
   * True if a ping from this time or later has shown that no data is queued, in either direction.
   * Otherwise, it sends a ping, so ask again.
   */
  isClearSince(sinceMs: number): boolean {
    if (this.#clearMs >= sinceMs) return true;
    this.#measure();
    return false;
  }

  get hasGrown(): boolean {
    return this.#windowBytes > this.#rules.windowBytes;
  }

  get receivedBytes(): number {
    return this.#link.traffic().receivedBytes;
  }

  stop(): void {
    this.#timer.cancel();
  }

  #check(): void {
    const { checkMs, timeoutMs, onDead } = this.#rules;
    const before = this.#traffic;
    const traffic = this.#link.traffic();
    const nowMs = this.#clock.now();
    const arrivedBytes = traffic.receivedBytes - before.receivedBytes;
    // Node.js doesn't read while a write is blocked. But only the other side can make room.
    const hasDrained = before.isBlocked && traffic.sentBytes > before.sentBytes;
    this.#silentMs = arrivedBytes > 0 || hasDrained ? 0 : this.#silentMs + checkMs;
    this.#pingAgeMs += checkMs;
    if (this.#isPinging && Math.min(this.#pingAgeMs, this.#silentMs) >= timeoutMs) {
      onDead();
      return;
    }
    this.#timer = this.#clock.setTimer(checkMs, () => this.#check());
    this.#hasData = traffic.receivedBytes - this.#receipts.bytes >= dataBytesMin;
    if (this.#hasData) {
      if (this.#rules.windowBytesMax() > 0) this.#measure();
      this.#grow(arrivedBytes / Math.max(checkMs, nowMs - this.#checkedMs));
      this.#receipts = { count: this.#receipts.count + 1, bytes: traffic.receivedBytes };
      this.#link.setConnectionWindow(this.#windowBytes + this.#receipts.count);
    }
    this.#pingIfDue();
    this.#traffic = traffic;
    this.#checkedMs = nowMs;
  }

  #pingIfDue(): void {
    if (this.#isPinging || this.#pingAgeMs < this.#rules.pingMs || !this.#rules.isInUse()) return;
    this.#isPinging = true;
    this.#pingAgeMs = 0;
    this.#link.ping(() => {
      this.#isPinging = false;
      this.#pingAgeMs = 0;
    });
  }

  #grow(bytesPerMs: number): void {
    const allowedBytes = Math.min(this.#rules.windowBytesMax(), bytesPerMs * backlogMsMax);
    const neededBytes = bytesPerMs * windowRoundTrips * this.#roundTripMs;
    const bytes = Math.ceil(Math.min(allowedBytes, neededBytes));
    if (bytes <= this.#windowBytes) return;
    this.#windowBytes = bytes;
    this.#link.setStreamWindow(this.#windowBytes);
  }

  #measure(): void {
    if (this.#measuredMs !== undefined) return;
    const startMs = this.#clock.now();
    this.#measuredMs = startMs;
    this.#link.ping(() => {
      this.#measuredMs = undefined;
      this.#roundTripMs = this.#clock.now() - startMs;
      if (this.#roundTripMs < clearMs) this.#clearMs = startMs;
    });
  }
}
