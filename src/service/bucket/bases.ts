/**
 * Writes bases, from which a restore replays the journal, and decides how long they are kept.
 *
 * Invariant: each try to write a base starts with an entry. So it has an index of its own, and a
 * late part of an earlier try can't get into it.
 * Asserted in `takeBase`.
 */
import { assert } from "../../common/assert.ts";
import { ProglogError } from "../../common/errors.ts";
import type { RateLimit } from "../../replica/rate-limit.ts";
import { BackupWriter } from "../../storage/backup-file.ts";
import { baseName, withChecksumInSteps } from "../../storage/bucket/objects.ts";
import type { BaseEnd } from "../../storage/bucket/objects.ts";
import { allSegments } from "../../storage/checkpoint/checkpoint.ts";
import type { BaseRow, Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import type { BucketLimits } from "./limits.ts";
import { readChecked } from "./offloading.ts";
import { change, keepMsOf, pause } from "./term.ts";
import type { TermParts } from "./term.ts";

export interface BasesParts extends TermParts {
  readonly rateLimit: RateLimit;
}

interface RetentionPolicy {
  readonly limits: BucketLimits;
  readonly keepMs: number;
  /** True if an operator requested the expiry. It then doesn't guard against clock jumps. */
  readonly trustsClock?: boolean;
}

/** The time between two bases. */
export function basePeriodMs({ limits, keepMs }: RetentionPolicy): number {
  return Math.min(limits.baseMs, Math.max(keepMs, limits.lookMs));
}

/** True if a backup is kept, but the newest entries can't be restored from any base. */
export function lacksBase(parts: TermParts): boolean {
  const { journal, bases = [] } = parts.replica.state.bucket.state ?? {};
  const { gapIndex = 0, replacedIndex = 0 } = parts.notes.now;
  const indexMin = Math.max(journal?.startIndex ?? Infinity, gapIndex, replacedIndex);
  return keepMsOf(parts) > 0 && (bases.at(-1)?.index ?? -1) < indexMin;
}

/**
 * The oldest base that is needed to restore to `keepMs` ago.
 *
 * A gap of more than two base periods means long downtime or a clock jump. Such a gap adds to a
 * base's age only as much as the time that has passed since the gap, and at most two periods.
 */
export function oldestNeeded(
  policy: RetentionPolicy,
  bases: readonly BaseRow[],
  nowMs: number,
): BaseRow | undefined {
  // Ignore bases dated in the future, and make the remaining timestamps monotonic.
  let latestMs = -Infinity;
  const dated = bases
    .filter(({ atMs }) => atMs <= nowMs)
    .map((base) => ({ base, atMs: (latestMs = Math.max(latestMs, base.atMs)) }));
  const stepMsMax = policy.trustsClock === true ? Infinity : 2 * basePeriodMs(policy);
  let [ageMs, laterMs] = [0, nowMs];
  for (const { base, atMs } of dated.toReversed()) {
    ageMs += laterMs - atMs <= stepMsMax ? laterMs - atMs : Math.min(ageMs, stepMsMax);
    if (ageMs >= policy.keepMs) return base;
    laterMs = atMs;
  }
  return bases[0];
}

/** The oldest needed base, if only the guard against clock jumps keeps it from expiring. */
export function keptAfterClockJump(
  policy: RetentionPolicy,
  bases: readonly BaseRow[],
  nowMs: number,
): BaseRow | undefined {
  const oldest = oldestNeeded(policy, bases, nowMs);
  return oldest === oldestNeeded({ ...policy, trustsClock: true }, bases, nowMs)
    ? undefined
    : oldest;
}

/** Seals large active segments, so that they are uploaded separately and bases stay small. */
export async function sealLarge({ replica, limits, signal }: TermParts): Promise<void> {
  const { logs } = replica;
  signal.throwIfAborted();
  const isLarge = (log: number): boolean =>
    (logs.stateOf(log).segments.at(-1)?.bytes ?? 0) > limits.sealBytes;
  const large = logs.all().filter(isLarge);
  await Promise.all(
    large.map(async (log) => replica.change("cleaning", { type: "seal", log }, 50)),
  );
}

/** Writes a base of the state as it is now. @throws BucketError, DiskError, ProglogError */
export async function takeBase(parts: BasesParts): Promise<void> {
  const { replica, term, logger } = parts;
  const indexBefore = replica.appliedIndex;
  await change(parts, { type: "barrier" });
  const indexMin = replica.appliedIndex;
  const release = replica.logs.removal.hold("backup");
  try {
    const checkpoint = await replica.checkpoint(true);
    if (checkpoint === undefined || checkpoint.appliedIndex < indexMin) {
      throw new Error("no checkpoint can be saved now");
    }
    const base = { index: checkpoint.appliedIndex, term, atMs: replica.nowMs() };
    assert(base.index > indexBefore, "each try to write a base has an index of its own");
    // A copy of this cluster may have got to the same index in the same term.
    if (await parts.access.hasAny(baseName(base, 0), parts.signal)) {
      throw new Error(`a copy of this cluster has written ${baseName(base, 0)}`);
    }
    parts.notes.startBase(base);
    const bytes = await writeBase(parts, base, checkpoint);
    await change(parts, { type: "based", base });
    logger.info({ index: base.index, bytes }, "backup-base-taken");
  } finally {
    release();
  }
}

/** @returns The size of the base in bytes. */
async function writeBase(parts: BasesParts, base: BaseRow, state: Checkpoint): Promise<number> {
  const { replica, access, random, limits, signal } = parts;
  const put = async (part: number | "end", contents: readonly Buffer[]): Promise<void> => {
    const name = baseName(base, part);
    const object = await replica.budget.lane("bucket").run(withChecksumInSteps(name, contents));
    await access.put(name, object, signal);
  };
  const waiting: Buffer[] = [];
  let [partCount, waitingBytes] = [0, 0];
  const flush = async (): Promise<void> => {
    if (replica.disk.isLow && replica.logs.hasTrimmed) {
      throw new ProglogError(
        "disk-full",
        "The disk is too full to keep deleted records while a base backup is taken.",
      );
    }
    await put(partCount, waiting.splice(0));
    [partCount, waitingBytes] = [partCount + 1, 0];
  };
  const sink = async (bytes: Buffer): Promise<void> => {
    for (let at = 0; at < bytes.length;) {
      if (waitingBytes === limits.partBytes) await flush();
      const piece = bytes.subarray(at, at + limits.partBytes - waitingBytes);
      waiting.push(piece);
      [at, waitingBytes] = [at + piece.length, waitingBytes + piece.length];
    }
  };
  const { raftFile: _, ...saved } = state;
  const origin = { clusterId: state.clusterId, startOffset: 0, takenMs: base.atMs };
  const writer = new BackupWriter(sink, random, origin);
  await writer.addCheckpoint(saved, async (work) => pause(parts, work));
  for (const ref of allSegments(state).filter(({ stored }) => stored === undefined)) {
    for await (const chunk of readChecked(parts, ref)) await writer.addSegmentBytes(chunk);
  }
  const { bytes } = await writer.finish();
  await flush();
  await put("end", [Buffer.from(JSON.stringify({ partCount, atMs: base.atMs } satisfies BaseEnd))]);
  return bytes;
}
