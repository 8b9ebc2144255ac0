/**
 * Repairs damaged segments with the help of other members, while the node runs.
 *
 * One segment is repaired at a time, at a limited rate, and a failed repair is tried again until it
 * succeeds. Intact parts are copied from this node. Only damaged frames are requested, from all
 * members in turn (storage/commit-log/segment-rebuild.ts). A rebuilt segment is only installed if
 * it has the checksum that the segment was written with, or the checksum that a majority of the
 * members has.
 *
 * A sealed segment gets a new file. The newest segment is overwritten in its own file, because it's
 * still growing.
 */
import type { Clock, Timer } from "../../common/clock.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Member } from "../../raft/index.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import {
  SegmentDiffersError,
  combinedCopy,
  rebuildSegment,
} from "../../storage/commit-log/segment-rebuild.ts";
import type { Rebuilt, SegmentCopy } from "../../storage/commit-log/segment-rebuild.ts";
import { segmentId, segmentName, segmentPath } from "../../storage/commit-log/segment.ts";
import type { SegmentId, SegmentRef } from "../../storage/commit-log/segment.ts";
import { DamageError } from "../../storage/damage.ts";
import { DiskError } from "../../storage/disk/disk.ts";
import { RateLimit } from "../rate-limit.ts";
import { askMembers, majorityAgainst, segmentReadBytesMax } from "./segment-exchange.ts";
import type { SegmentRequest, SegmentSource } from "./segment-exchange.ts";

export interface SegmentRepairParts {
  readonly logs: CommitLogs;
  readonly source: SegmentSource;
  /** The other members, at their current addresses. */
  readonly members: () => readonly Member[];
  readonly clock: Clock;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  readonly bytesPerSecond: number;
  /** Called once for each damaged segment, when it's found. */
  readonly onDamaged: () => void;
  readonly onRepaired: () => void;
}

/** The first and the longest wait before a failed repair is tried again. */
const retryMsMin = 200;
const retryMsMax = 30_000;
const ownReadBytes = 256 * 1024;

interface Work {
  readonly id: SegmentId;
  readonly foundMs: number;
  dueMs: number;
  attempts: number;
  /** Why the last attempt failed. Each reason is logged once. */
  reason: string;
  /** True if the segment here is intact, but a majority has a different one. */
  readonly isOutvoted: boolean;
}

export class SegmentRepair {
  readonly #parts: SegmentRepairParts;
  readonly #rateLimit: RateLimit;
  /** The pending repairs, by segment path. */
  readonly #works = new Map<string, Work>();
  #timer: Timer | undefined;
  #isBusy = false;

  constructor(parts: SegmentRepairParts) {
    this.#parts = parts;
    this.#rateLimit = new RateLimit(parts);
    parts.signal.addEventListener("abort", () => this.#timer?.cancel(), { once: true });
  }

  get damagedCount(): number {
    return [...this.#works.values()].filter(({ id }) => !this.#isGone(id)).length;
  }

  /** True if the segment was trimmed, rewritten or evicted, or its log deleted. */
  #isGone(id: SegmentId): boolean {
    return !this.#parts.logs.holdsFile(id);
  }

  /**
   * Asks for the repair of a damaged segment. An outvoted segment is replaced with the majority's
   * version.
   */
  request(
    id: SegmentId,
    { file, position, what }: DamageError,
    { isOutvoted }: { readonly isOutvoted: boolean } = { isOutvoted: false },
  ): void {
    const { clock, logger, signal, onDamaged } = this.#parts;
    const path = segmentPath(id);
    if (signal.aborted || this.#works.has(path)) return;
    const [foundMs, dueMs] = [clock.now(), clock.now()];
    this.#works.set(path, { id, foundMs, dueMs, attempts: 0, reason: "", isOutvoted });
    logger.error({ file, position, what }, "segment-damaged");
    onDamaged();
    this.#schedule();
  }

  /** Schedules the next repair, choosing the most overdue segment. */
  #schedule(): void {
    const { clock, signal } = this.#parts;
    this.#timer?.cancel();
    const [work] = [...this.#works.values()].sort((one, other) => one.dueMs - other.dueMs);
    if (work === undefined || this.#isBusy || signal.aborted) return;
    this.#timer = clock.setTimer(Math.max(0, work.dueMs - clock.now()), () => {
      this.#isBusy = true;
      void this.#attempt(work).finally(() => {
        this.#isBusy = false;
        this.#schedule();
      });
    });
  }

  async #attempt(work: Work): Promise<void> {
    const { clock, logger, signal } = this.#parts;
    const { id } = work;
    const path = segmentPath(id);
    const segment = segmentName(id);
    work.attempts += 1;
    try {
      const from = this.#isGone(id) ? undefined : await this.#repair(work);
      if (from === undefined) throw new Error("the segment has been deleted");
      this.#works.delete(path);
      const ms = Math.round(clock.now() - work.foundMs);
      const { attempts } = work;
      logger.warn({ segment, from, ms, attempts }, "segment-repaired");
      this.#parts.onRepaired();
    } catch (error) {
      if (this.#isGone(id)) {
        this.#works.delete(path);
        logger.info({ segment }, "segment-trimmed");
        return;
      }
      const retryInMs = Math.min(retryMsMax, retryMsMin * 2 ** Math.min(work.attempts - 1, 16));
      work.dueMs = clock.now() + retryInMs;
      // The repair of an outvoted segment isn't tried again here. The next pass of the scrub asks
      // all members again.
      if (work.isOutvoted) this.#works.delete(path);
      const reason = (error as Error).message;
      if (signal.aborted || reason === work.reason) return;
      work.reason = reason;
      const fields = { segment, error: reason, retryInMs };
      // A DamageError means that none of the readable copies is intact, and a person should know
      // that. Other failures may resolve themselves.
      if (error instanceof DamageError) logger.error(fields, "segment-not-repaired");
      else logger.warn(fields, "segment-not-repaired");
    }
  }

  /** @returns How many bytes came from which member. */
  async #repair({ id, isOutvoted }: Work): Promise<Readonly<Record<string, number>>> {
    const ref = this.#parts.logs.at(id.log).sealedSegment(id.baseOffset);
    const members = this.#parts.members();
    if (ref === undefined && id.generation !== undefined)
      throw new Error("the segment is still being written");
    if (ref === undefined) return this.#rebuildActive(id, members);
    if (isOutvoted) return this.#adopt(ref, members);
    try {
      const copies = [this.#ownCopy(ref), ...this.#copiesOf(ref, members)];
      const commitLog = this.#parts.logs.at(ref.log);
      // Combining copies helps only if the file is compressed, where damage hides a whole block.
      const isCompressed = await commitLog.isCompressed(ref.baseOffset).catch(() => false);
      return await this.#rebuild(ref, isCompressed ? [...copies, combinedCopy(copies)] : copies);
    } catch (error) {
      if (!(error instanceof SegmentDiffersError)) throw error;
    }
    // Every frame is valid, but one of this node's frames may not be what was written. So the next
    // attempt uses only the copies of other members.
    try {
      return await this.#rebuild(ref, this.#copiesOf(ref, members));
    } catch (error) {
      if (!(error instanceof SegmentDiffersError)) throw error;
      return await this.#adopt(ref, members);
    }
  }

  /**
   * Takes the version of the segment that a majority of the members has. Called if the scrub found
   * that this node's segment differs from the majority's, or if no valid copy has the checksum that
   * this node remembers.
   */
  async #adopt(
    own: SegmentRef,
    members: readonly Member[],
  ): Promise<Readonly<Record<string, number>>> {
    const votes = await askMembers(this.#parts, members, own);
    const agreeing = majorityAgainst(own, votes, members.length + 1);
    const ref = agreeing[0]?.ref;
    // If the records end at a different offset or byte, more than this segment is wrong.
    const fits = ref?.bytes === own.bytes && ref.endOffset === own.endOffset;
    if (ref === undefined || !fits) {
      throw new SegmentDiffersError("no majority of the members has the same segment");
    }
    const agreed = agreeing.map(({ member }) => member);
    return this.#rebuild(ref, this.#copiesOf(ref, agreed));
  }

  async #rebuild(
    ref: SegmentRef,
    copies: readonly SegmentCopy[],
  ): Promise<Readonly<Record<string, number>>> {
    let rebuilt: Rebuilt | undefined;
    await this.#parts.logs.at(ref.log).replaceSegment(ref, async (draft, stopped) => {
      const signal = AbortSignal.any([stopped, this.#parts.signal]);
      const throttle = async (bytes: number): Promise<void> => this.#rateLimit.spend(bytes, signal);
      rebuilt = await rebuildSegment({ ref, draft, copies, throttle, signal });
      return rebuilt.index;
    });
    return Object.fromEntries(rebuilt?.bytesOf ?? []);
  }

  /**
   * Rebuilds the active segment. Other members have the same bytes, as far as they have applied the
   * same entries.
   */
  async #rebuildActive(
    { log, baseOffset }: SegmentId,
    members: readonly Member[],
  ): Promise<Readonly<Record<string, number>>> {
    const { signal } = this.#parts;
    let rebuilt: Rebuilt | undefined;
    const commitLog = this.#parts.logs.at(log);
    const isActive = await commitLog.rewriteActive(baseOffset, async (ref, draft) => {
      const lagging = new Set<string>();
      const others = this.#copiesOf(ref, members, true).map((copy) => notingLag(copy, lagging));
      const copies = [this.#ownCopy(ref), ...others];
      const throttle = async (bytes: number): Promise<void> => this.#rateLimit.spend(bytes, signal);
      try {
        rebuilt = await rebuildSegment({ ref, draft, copies, throttle, signal });
      } catch (cause) {
        if (!(cause instanceof DamageError) || lagging.size === 0) throw cause;
        throw new Error(`the records haven't reached ${[...lagging].join(", ")} yet`, { cause });
      }
    });
    if (!isActive) throw new Error("the segment was sealed during the repair");
    return Object.fromEntries(rebuilt?.bytesOf ?? []);
  }

  #ownCopy(ref: SegmentRef): SegmentCopy {
    const { logs } = this.#parts;
    return {
      name: "self",
      readBytes: ownReadBytes,
      read: async (position, bytes) => {
        try {
          return await logs.readRaw(ref, position, bytes);
        } catch (error) {
          // Bytes that can't be read here are requested from other members.
          if (error instanceof DamageError || error instanceof DiskError) return Buffer.alloc(0);
          throw error;
        }
      },
    };
  }

  #copiesOf(ref: SegmentRef, members: readonly Member[], isActive = false): SegmentCopy[] {
    return members.map((member) => ({
      name: member.name,
      readBytes: segmentReadBytesMax,
      read: async (position, bytes) => this.#readFrom(member, ref, { position, bytes, isActive }),
    }));
  }

  async #readFrom(
    member: Member,
    { log, baseOffset, generation }: SegmentRef,
    range: Omit<SegmentRequest, keyof SegmentId>,
  ): Promise<Buffer> {
    const { source, signal } = this.#parts;
    const parts: Buffer[] = [];
    for (let read = 0; read < range.bytes;) {
      const bytes = Math.min(segmentReadBytesMax, range.bytes - read);
      const id = segmentId(log, baseOffset, generation);
      const request = { ...range, ...id, position: range.position + read, bytes };
      const { ref, data } = await source(member, request, signal);
      // The newest segment has no `ref` yet, and may be shorter on a member that lags.
      if (ref === undefined && range.isActive !== true) {
        throw new Error("the member doesn't have the segment");
      }
      if (data.length === 0) break;
      parts.push(data);
      read += data.length;
    }
    return Buffer.concat(parts);
  }
}

/**
 * Wraps a copy so that its member is added to `lagging` if a read returns nothing. Such a member
 * may still receive the records later.
 */
function notingLag(copy: SegmentCopy, lagging: Set<string>): SegmentCopy {
  const read = async (position: number, bytes: number): Promise<Buffer> => {
    const data = await copy.read(position, bytes);
    if (data.length === 0) lagging.add(copy.name);
    return data;
  };
  return { ...copy, read };
}
