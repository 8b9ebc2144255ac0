/**
 * Slowly reads all segments, again and again, and compares the sealed ones with those of the other
 * members. This finds damage while the other copies are still good, and before a read hits it.
 *
 * For each segment, the scrub checks the bytes against the checksum that they were written with,
 * and then compares this checksum with another member's. The scrub changes nothing itself. It asks
 * for a repair if a segment is damaged, or if a majority of all members has a different version of
 * the segment. If versions differ without such a majority, the scrub only logs the checksum of each
 * member's segment.
 *
 * A pass visits the logs in order of their numbers. It always reaches the last one, despite
 * appends, new logs, restarts and unreadable segments.
 */
import { crc32 } from "node:zlib";

import type { Clock } from "../../common/clock.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Member } from "../../raft/index.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import { segmentId, segmentName, segmentPath } from "../../storage/commit-log/segment.ts";
import type { SegmentId, SegmentRef } from "../../storage/commit-log/segment.ts";
import { DamageError } from "../../storage/damage.ts";
import type { Disk } from "../../storage/disk/disk.ts";
import type { Background } from "../background.ts";
import { RateLimit } from "../rate-limit.ts";
import { readScrubState, writeScrubState } from "./scrub-file.ts";
import type { ScrubPass, ScrubState } from "./scrub-file.ts";
import { askMembers, checksumText, isSameSegment, majorityAgainst } from "./segment-exchange.ts";
import type { SegmentSource, SegmentVote } from "./segment-exchange.ts";

export interface ScrubParts {
  readonly disk: Disk;
  readonly logs: CommitLogs;
  readonly source: SegmentSource;
  /** This node's name, for log events. */
  readonly name: string;
  /** The other members, at their current addresses. */
  readonly members: () => readonly Member[];
  readonly clock: Clock;
  readonly background: Background;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  /** 0 turns the scrub off. */
  readonly bytesPerSecond: number;
  /** Time from the end of a pass to the start of the next one. */
  readonly restMs: number;
  /** Replaces a segment with the one that a majority has. */
  readonly onOutvoted: (segment: SegmentId, damage: DamageError) => void;
  /** Returns false while this node's data must be preserved, because an operator may need it. */
  readonly mayReplace?: () => boolean;
  readonly onMismatch: () => void;
}

/** An intact segment that other members have another version of. */
export interface SegmentMismatch {
  readonly segment: string;
  /** The names of the members whose version differs. */
  readonly others: readonly string[];
  /** True once a later pass has found that they agree, or that the segment is gone. */
  readonly hasEnded: boolean;
}

export interface ScrubProgress {
  /** When the last complete pass ended, by the wall clock; 0 if there was none. */
  readonly completedMs: number;
  /** The time since `completedMs`, or since the first pass began if none has completed. */
  readonly ageMs: number;
  /** The next pass is overdue once `ageMs` reaches this value. */
  readonly dueMs: number;
}

interface Found {
  readonly own: SegmentRef;
  readonly others: readonly Member[];
}

const readBytes = 256 * 1024;
const openBytes = 4096;
/** The minimum interval between saves of the progress. A shorter pass needs no file. */
const saveMs = 1000;
const dayMs = 86_400_000;
/** However large the logs are, damage shouldn't go unnoticed for longer than this. */
const passMsMax = 30 * dayMs;

export class Scrub {
  readonly #parts: ScrubParts;
  readonly #rateLimit: RateLimit;
  /** The member to ask next. All are asked in turn. */
  #turn = 0;
  /** The last mismatch since the start. */
  #last: Found | undefined;
  #hasEnded = false;
  #state: ScrubState | undefined;
  #hasFile = false;
  /**
   * The monotonic time of startup, or of the last complete pass. The wall clock isn't enough: if it
   * was ahead, it would hide an overdue pass.
   */
  #sinceMs: number;

  constructor(parts: ScrubParts) {
    this.#parts = parts;
    this.#rateLimit = new RateLimit(parts);
    this.#sinceMs = parts.clock.now();
  }

  get mismatch(): SegmentMismatch | undefined {
    if (this.#last === undefined) return undefined;
    const others = this.#last.others.map(({ name }) => name);
    return { segment: segmentName(this.#last.own), others, hasEnded: this.#hasEnded };
  }

  /** undefined if the scrub is off. */
  get progress(): ScrubProgress | undefined {
    if (this.#state === undefined) return undefined;
    const { logs, clock, bytesPerSecond, restMs } = this.#parts;
    const { beganMs, completedMs } = this.#state;
    const bytes = logs.all().reduce((sum, log) => sum + logs.bytesOf(log), 0);
    const neededMs = (1000 * bytes) / bytesPerSecond;
    return {
      completedMs,
      ageMs: Math.max(
        clock.now() - this.#sinceMs,
        clock.wallNow() - (completedMs > 0 ? completedMs : beganMs),
      ),
      dueMs: restMs + Math.min(passMsMax, dayMs + 2 * neededMs),
    };
  }

  start(): void {
    const { background, bytesPerSecond, logger, restMs, signal } = this.#parts;
    if (bytesPerSecond === 0) return;
    const task = background.task({
      name: "scrubbing segments",
      signal,
      onFailure: ({ message }) => logger.warn({ error: message }, "scrub-failed"),
    });
    const schedule = { intervalMs: restMs, startsAtOnce: true, isPunctual: () => true };
    void task.periodic(schedule, async () => this.#pass());
  }

  /** @throws The first error of a segment, but only after all other segments were read. */
  async #pass(): Promise<void> {
    const { disk, logs, clock, logger, signal } = this.#parts;
    const startMs = clock.now();
    const state = (this.#state ??= await this.#load());
    if (this.#last !== undefined && !this.#hasEnded) await this.#checkAgain(this.#last);
    const pass = (state.pass ??= { lastLog: logs.all().at(-1) ?? 0, log: 0, offset: 0 });
    const errors: unknown[] = [];
    let [count, savedMs] = [0, startMs];
    for (const ref of this.#remaining(pass)) {
      if (clock.now() - savedMs >= saveMs) {
        this.#hasFile = true;
        await writeScrubState(disk, state);
        signal.throwIfAborted();
        savedMs = clock.now();
      }
      try {
        if (ref === "newest") await this.#readNewest(pass.log);
        else if (await this.#isWhole(ref)) await this.#compare(ref);
      } catch (error) {
        if (logs.has(pass.log)) errors[0] ??= error;
      }
      signal.throwIfAborted();
      if (errors.length > 0) pass.hasFailed = true;
      if (ref !== "newest") count += 1;
    }
    state.pass = undefined;
    if (pass.hasFailed !== true) {
      state.completedMs = Math.round(clock.wallNow());
      this.#sinceMs = clock.now();
    }
    if (this.#hasFile) await writeScrubState(disk, state);
    if (errors.length > 0) throw errors[0];
    const seconds = Math.round((clock.now() - startMs) / 1000);
    logger.debug({ segments: count, seconds }, "scrubbed");
  }

  async #load(): Promise<ScrubState> {
    const { disk, clock, signal } = this.#parts;
    const saved = await readScrubState(disk);
    signal.throwIfAborted();
    this.#hasFile = saved !== undefined;
    return saved ?? { beganMs: Math.round(clock.wallNow()), completedMs: 0 };
  }

  /** A mismatch ends only if the members that differed agree now, or have been removed. */
  async #checkAgain({ own, others }: Found): Promise<void> {
    const { logs, members } = this.#parts;
    const left = members().filter((member) => others.some(({ id }) => id === member.id));
    const votes = await askMembers(this.#parts, left, own);
    const now = logs.holds(own) ? logs.at(own.log).sealedSegment(own.baseOffset) : undefined;
    const agreeing = votes.filter(({ ref }) => now !== undefined && isSameSegment(ref, now));
    this.#hasEnded = now === undefined || agreeing.length === left.length;
  }

  /** The segments that a pass has yet to read. Moves the pass on after each one. */
  *#remaining(pass: ScrubPass): Generator<SegmentRef | "newest"> {
    const { logs } = this.#parts;
    for (const log of logs.all().filter((one) => one >= pass.log && one <= pass.lastLog)) {
      if (log > pass.log) Object.assign(pass, { log, offset: 0, endOffset: undefined });
      while (logs.has(log)) {
        pass.endOffset ??= logs.boundsOf(log).endOffset;
        // A resting log isn't woken unless it has sealed segments
        // (storage/commit-log/commit-logs.ts).
        const [next] = logs.sealedFrom(log, pass.offset, 1);
        if (next === undefined || next.baseOffset >= pass.endOffset) {
          yield "newest";
          break;
        }
        // The segment has no file to check if it's evicted, or still being written.
        const ref = logs.at(log).sealedSegment(next.baseOffset);
        if (ref !== undefined) yield ref;
        pass.offset = next.baseOffset + 1;
      }
    }
  }

  /**
   * Checks the active segment, which is a small log's only one. It can't be compared between
   * members, because its length differs on each.
   */
  async #readNewest(log: number): Promise<void> {
    const { logs, signal } = this.#parts;
    // Opening a file counts as a read of some bytes, so that many tiny logs are read slowly too.
    let owedBytes = logs.stateOf(log).segments.length === 0 ? 0 : openBytes;
    await logs.checkNewest(log, async (bytes) => {
      owedBytes += bytes;
      if (owedBytes < readBytes) return;
      await this.#rateLimit.spend(owedBytes, signal);
      owedBytes = 0;
    });
    if (owedBytes > 0) await this.#rateLimit.spend(owedBytes, signal);
  }

  /** True if the segment is intact. If it's damaged, the commit log requests the repair. */
  async #isWhole(ref: SegmentRef): Promise<boolean> {
    const { logs, signal } = this.#parts;
    const { log, baseOffset } = ref;
    const isGone = (): boolean => !logs.holdsFile(ref);
    let checksum = 0;
    try {
      for (let position = 0; position < ref.bytes;) {
        const bytes = Math.min(readBytes, ref.bytes - position);
        const data = await logs.readRaw(ref, position, bytes);
        checksum = crc32(data, checksum);
        position += data.length;
        await this.#rateLimit.spend(data.length, signal);
      }
    } catch (error) {
      if (error instanceof DamageError || isGone()) return false;
      throw error;
    }
    if (isGone()) return false;
    const isWhole = checksum === ref.checksum;
    if (!isWhole) await logs.at(log).findDamage(baseOffset);
    return isWhole;
  }

  async #compare(ref: SegmentRef): Promise<void> {
    const { members, signal, source } = this.#parts;
    const all = members();
    this.#turn += 1;
    for (let step = 0; step < all.length; step += 1) {
      const member = all[(this.#turn + step) % all.length];
      if (member === undefined) return;
      const request = {
        ...segmentId(ref.log, ref.baseOffset, ref.generation),
        position: 0,
        bytes: 0,
      };
      const answer = await source(member, request, signal).catch(() => undefined);
      if (answer?.ref === undefined) continue;
      if (!isSameSegment(answer.ref, ref)) await this.#judge(ref, all);
      return;
    }
  }

  /** Called if two intact copies of a segment differ. Asks all members which version they have. */
  async #judge(own: SegmentRef, all: readonly Member[]): Promise<void> {
    const { logs, onMismatch, onOutvoted } = this.#parts;
    const votes = await askMembers(this.#parts, all, own);
    if (!logs.holds(own)) return;
    const now = logs.at(own.log).sealedSegment(own.baseOffset);
    const others = votes.filter(({ ref }) => !isSameSegment(ref, own)).map(({ member }) => member);
    // The segment may have been repaired in the meantime, on this node or on another one.
    if (now === undefined || !isSameSegment(now, own) || others.length === 0) return;
    this.#last = { own, others };
    this.#hasEnded = false;
    onMismatch();
    const agreeing = majorityAgainst(own, votes, all.length + 1);
    const isOutvoted = agreeing.length > 0 && this.#parts.mayReplace?.() !== false;
    this.#tell(own, votes, isOutvoted);
    if (!isOutvoted) return;
    const what = "a majority of the members has a different segment";
    onOutvoted(own, new DamageError(segmentPath(own), 0, what));
  }

  #tell(own: SegmentRef, votes: readonly SegmentVote[], isOutvoted: boolean): void {
    const { logger, name } = this.#parts;
    const checksums = [{ member: { name }, ref: own }, ...votes].map(
      ({ member, ref }) => [member.name, checksumText(ref)] as const,
    );
    logger.error(
      {
        segment: segmentName(own),
        checksums: Object.fromEntries(checksums),
        isOutvoted,
      },
      "scrub-mismatch",
    );
  }
}
