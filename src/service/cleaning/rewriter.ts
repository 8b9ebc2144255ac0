/**
 * Plans and proposes the rewrites of segments, for one term of a leader. Compaction and erasure
 * only say which records should go.
 *
 * Invariants: a log has one plan under way at a time, so its generations rise. Records are removed
 * in the order of their offsets, so a pass that is cut short leaves no older record of a key
 * without the newer ones. Only a full disk makes a pass skip segments (`rewriteOrMakeRoom`).
 * Asserted in `rewriteAt` and `#plan`.
 */
import { assert, present } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { isHole, slicesOf } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import { Semaphore } from "../../common/semaphore.ts";
import { SpareRateLimit } from "../../replica/rate-limit.ts";
import { unknownLog } from "../../replica/refusals.ts";
import type { Replica } from "../../replica/replica.ts";
import type { CleaningChange, RemovalSettings } from "../../state-machine/cleaning/table.ts";
import type { RewriteChange } from "../../state-machine/cleaning/table.ts";
import { CompactedFrames, spanMax } from "../../storage/commit-log/cleaning/compacted-frames.ts";
import { segmentWith } from "../../storage/commit-log/obsolete-files.ts";
import { segmentId } from "../../storage/commit-log/segment.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { isDamage } from "../../storage/damage.ts";
import type { Offloading } from "../bucket/offloading.ts";

/** `purge` removes a tombstone that no newer record of its key supersedes. */
export type Verdict = "keep" | "remove" | "purge";

/** Which records to remove. */
export interface Choice {
  /** The settings that the choice depends on. */
  readonly settings: Partial<RemovalSettings>;
  /** It may be called for a record several times, and for records below the start of the log. */
  readonly judge: (offset: number, records: Buffer, position: number) => Verdict;
  /** True to merge small segments even if nothing is removed from them. */
  readonly merges?: boolean;
}

interface Plan {
  readonly change: RewriteChange;
  /** False if another rewrite is needed to remove the remaining records. */
  readonly isWhole: boolean;
  /** The frames of the new segment, only if the old ones are evicted. */
  readonly kept: Buffer[] | undefined;
}

export interface RewriterParts {
  readonly replica: Replica;
  readonly clock: Clock;
  readonly bytesPerSecond: number;
  /** Uploads the new segment, if the old ones are evicted. */
  readonly withObject: Offloading["withObject"];
  /** Aborts when the term ends. */
  readonly signal: AbortSignal;
}

/** These keep an entry quick to send and to apply. Further records take another rewrite. */
const runsMax = 400_000;
const jobChangesMax = 100_000;
const inputsMax = 64;
/** Records are read this many at a time, and each costs this much in the units of `WorkBudget`. */
const [sliceCount, recordWork] = [4096, 1 / 32];
/** The rate limit and the work budget are charged after this many bytes, or this much work. */
const [throttleBytes, throttleWork] = [256 * 1024, 100];
/** Appends may take only half of the rate, because they also add to the work of compaction. */
const shareMin = 1 / 2;

export class Rewriter {
  readonly #parts: RewriterParts;
  readonly #rateLimit: SpareRateLimit;
  /** The plans that are under way, by log. They never reject. */
  readonly #planning = new Map<number, Promise<unknown>>();
  readonly #busyLogs = new Set<number>();
  /** Serializes rewrites, because a node stops applying entries while it has two to write. */
  readonly #writing = new Semaphore({ placesMax: 1, waitingMax: Infinity });
  #owed = { bytes: 0, work: 0 };

  constructor(parts: RewriterParts) {
    this.#parts = parts;
    const { logs } = parts.replica;
    this.#rateLimit = new SpareRateLimit({ ...parts, logs, creditMsMax: 50, shareMin });
  }

  /** Proposes a change in this term. @returns False if it has no effect. @throws ProglogError */
  async change(change: CleaningChange): Promise<boolean> {
    const { replica, signal } = this.#parts;
    signal.throwIfAborted();
    return replica.change("cleaning", change, Infinity);
  }

  /**
   * Feeds a batch to `use` in slices, with throttling.
   *
   * @returns A promise if the caller must wait.
   */
  paced(batch: RecordBatch, use: (part: RecordBatch) => void): Promise<void> | undefined {
    if (batch.count > sliceCount && !isHole(batch)) return this.#inSlices(batch, use);
    use(batch);
    const owed = this.#owed;
    owed.bytes += batch.records.length;
    owed.work += (isHole(batch) ? 1 : 4 + batch.count) * recordWork + batch.records.length / 8192;
    return owed.bytes < throttleBytes && owed.work < throttleWork ? undefined : this.#pause();
  }

  async #inSlices(batch: RecordBatch, use: (part: RecordBatch) => void): Promise<void> {
    for (const slice of slicesOf(batch, sliceCount)) await this.paced(slice, use);
  }

  async #pause(): Promise<void> {
    const { replica, signal } = this.#parts;
    const { bytes, work } = this.#owed;
    this.#owed = { bytes: 0, work: 0 };
    await this.#rateLimit.spend(bytes, signal);
    await replica.budget.lane("background").take(work);
    signal.throwIfAborted();
  }

  /**
   * Removes the chosen records from the segment that has an offset. Small segments before it may be
   * merged with it.
   *
   * @returns The offset at which to go on. It is the same one if the segment needs another call.
   * @throws ProglogError, DamageError, DiskError
   */
  async rewriteAt(log: number, offset: number, choice: Choice): Promise<number> {
    const rewriting = Promise.resolve(this.#planning.get(log)).then(async () => {
      assert(!this.#busyLogs.has(log), "a log has one plan under way at a time");
      this.#busyLogs.add(log);
      return this.#rewriteAt(log, offset, choice).finally(() => this.#busyLogs.delete(log));
    });
    const ending = rewriting.catch(() => undefined);
    this.#planning.set(log, ending);
    await ending;
    if (this.#planning.get(log) === ending) this.#planning.delete(log);
    return rewriting;
  }

  /**
   * Like `rewriteAt`, but if the disk is too full for the new segment, it first rewrites the later
   * segments of the range. Those may be entirely superseded, and so need no space. Their tombstones
   * stay, because older records of their keys still exist.
   */
  async rewriteOrMakeRoom(
    log: number,
    { from, to }: Readonly<Record<"from" | "to", number>>,
    choice: Choice,
  ): Promise<number> {
    const tryAt = async (offset: number, chosen: Choice): Promise<number | undefined> =>
      this.rewriteAt(log, offset, chosen).catch((error: unknown) => {
        if (error instanceof ProglogError && error.code === "disk-full") return undefined;
        throw error;
      });
    const reached = await tryAt(from, choice);
    if (reached !== undefined) return reached;
    const { logs } = this.#parts.replica;
    const after = (offset: number): number =>
      (logs.has(log) ? logs.sealedFrom(log, offset + 1, 1)[0]?.baseOffset : undefined) ?? to;
    const judge: Choice["judge"] = (...record) =>
      choice.judge(...record) === "remove" ? "remove" : "keep";
    for (let next = after(from); next < to;) {
      next = (await tryAt(next, { settings: choice.settings, judge })) ?? after(next);
    }
    return this.rewriteAt(log, from, choice);
  }

  async #rewriteAt(log: number, offset: number, choice: Choice): Promise<number> {
    const { replica } = this.#parts;
    const { logs } = replica;
    const { cleaning } = replica.state;
    if (!logs.has(log)) throw unknownLog("The log was deleted.");
    if (!cleaning.hasSettings(log, choice.settings)) throw new SettingsChanged();
    const { segments, endOffset } = logs.stateOf(log);
    const last = segmentWith(segments, offset);
    if (last === undefined) return segments[0]?.baseOffset ?? endOffset;
    if (last === segments.at(-1)) {
      await this.change({ type: "seal", log });
      return offset;
    }
    let inputs = withSmallBefore(segments, last, replica.state.segmentBytes);
    const planned = await this.#plan(inputs, choice)
      .catch(async (error: unknown) => {
        // The damage may be in a segment that would only have been merged.
        if (!isDamage(error) || inputs.length === 1) throw error;
        inputs = [last];
        return this.#plan(inputs, choice);
      })
      .catch((error: unknown) => {
        if (inputs.every((ref) => logs.holds(ref))) throw error;
        return undefined;
      });
    if (planned === undefined) return offset;
    const { change, isWhole, kept } = planned;
    const isWorthIt = change.runs.length > 0 || (choice.merges === true && inputs.length > 1);
    if (!isWorthIt) return last.endOffset;
    const isApplied = await (kept
      ? this.#proposeEvicted(change, last, kept)
      : this.#propose(change));
    return isApplied && isWhole ? last.endOffset : offset;
  }

  /** No node has the old segments, so the leader uploads the new one, and the entry names it. */
  async #proposeEvicted(
    change: RewriteChange,
    { endOffset }: SegmentRef,
    kept: Buffer[],
  ): Promise<boolean> {
    const { log, inputs, result } = change;
    const plain = Buffer.allocUnsafeSlow(result.bytes);
    let position = 0;
    for (const frame of kept.splice(0)) {
      position += frame.copy(plain, position);
      await this.#parts.replica.budget.lane("background").take(frame.length / 8192);
    }
    const [baseOffset] = present(inputs[0], "a rewrite has an input");
    const ref = { log, baseOffset, endOffset, ...result, isEvicted: true } as const;
    return this.#parts.withObject(ref, plain, async (stored) => this.change({ ...change, stored }));
  }

  /** Reads the segments, and works out the new one without writing it. */
  async #plan(inputs: readonly SegmentRef[], { settings, judge }: Choice): Promise<Plan> {
    const { replica } = this.#parts;
    const { log, baseOffset, isEvicted } = present(inputs[0], "a rewrite has an input");
    // Above every generation that was proposed before, even if its entry isn't applied yet.
    const generation = replica.status().lastIndex + 1;
    const firstJob = replica.state.queues.firstKept(log);
    const queueCount = replica.state.queues.countOf(log);
    const runs: number[] = [];
    let [runEnd, jobChanges, isWhole] = [baseOffset, 0, true];
    let purgedOffset: number | undefined;
    const frames = new CompactedFrames(
      segmentId(log, baseOffset, generation),
      (offset, records, at) => {
        const verdict = judge(offset, records, at);
        if (verdict === "keep") return false;
        isWhole &&= runs.length < runsMax && jobChanges < jobChangesMax;
        if (!isWhole) return false;
        assert(offset >= runEnd, "records are removed in the order of their offsets");
        if (offset === runEnd && runs.length > 0)
          runs.push(present(runs.pop(), "a run has a length") + 1);
        else runs.push(offset - runEnd, 1);
        runEnd = offset + 1;
        if (offset >= firstJob) jobChanges += queueCount;
        if (verdict === "purge") purgedOffset = runEnd;
        return true;
      },
    );
    const kept: Buffer[] | undefined = isEvicted && [];
    const measure = (part: RecordBatch): void => {
      frames.add(part);
      const taken = frames.take();
      kept?.push(...taken);
    };
    await replica.logs.write(log);
    for (const input of inputs) {
      await replica.logs.at(log).readSegment(input, (batch) => this.paced(batch, measure));
    }
    frames.finish();
    kept?.push(...frames.take());
    const result = { generation, bytes: frames.bytes, checksum: frames.checksum };
    const ids = inputs.map((ref) => [ref.baseOffset, ref.generation ?? 0] as const);
    const change = {
      type: "rewrite",
      log,
      settings,
      inputs: ids,
      runs,
      result,
      purgedOffset,
    } as const;
    return { change, isWhole, kept };
  }

  async #propose(change: RewriteChange): Promise<boolean> {
    const { replica, signal } = this.#parts;
    return this.#writing.run(signal, async () => {
      if (!(await replica.disk.makeRoomFor(change.result.bytes))) {
        const detail =
          "There isn't enough disk space for a new segment on the leader, or on a majority " +
          "of the voters.";
        throw new ProglogError("disk-full", detail);
      }
      const isApplied = await this.change(change);
      if (replica.logs.has(change.log)) await replica.logs.at(change.log).sync();
      return isApplied;
    });
  }
}

/** Thrown if a log's settings change during a pass. */
export class SettingsChanged extends Error {}

/**
 * A segment, and those before it that should be merged with it. A segment joins only if it isn't
 * much larger than the rest, so that a few new records don't cause many old ones to be copied.
 */
function withSmallBefore(
  segments: readonly SegmentRef[],
  last: SegmentRef,
  segmentBytes: number,
): SegmentRef[] {
  const inputs = [last];
  for (let { bytes, baseOffset } = last; inputs.length < inputsMax;) {
    const before = segmentWith(segments, baseOffset - 1);
    if (before === undefined || last.endOffset - before.baseOffset > spanMax) break;
    if (before.isEvicted !== last.isEvicted) break;
    if (bytes + before.bytes > segmentBytes || before.bytes > 2 * bytes + segmentBytes / 64) break;
    inputs.unshift(before);
    [bytes, baseOffset] = [bytes + before.bytes, before.baseOffset];
  }
  return inputs;
}
