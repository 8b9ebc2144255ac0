/**
 * What members tell each other about their sealed segments: which ones they have, and their bytes.
 *
 * Sealed segments have the same bytes on every node, so any member can answer. The node that asks
 * checks every answer by its checksums, and trusts no member.
 */
import { ProglogError } from "../../common/errors.ts";
import type { Member } from "../../raft/index.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import { segmentId } from "../../storage/commit-log/segment.ts";
import type { SegmentId, SegmentRef } from "../../storage/commit-log/segment.ts";
import { isRepairable } from "../../storage/damage.ts";

/** Maximum bytes of one answer, small enough to arrive in time over a slow connection. */
export const segmentReadBytesMax = 256 * 1024;

export interface SegmentRequest extends SegmentId {
  readonly position: number;
  /** At most `segmentReadBytesMax`; 0 only asks which version of the segment the member has. */
  readonly bytes: number;
  /**
   * True to ask for a segment even if it's still being written to, or is evicted. The answer for
   * such a segment has no `ref`.
   */
  readonly isActive?: boolean;
}

export interface SegmentAnswer {
  /** undefined if there is no such segment, or it is still being written. */
  readonly ref: SegmentRef | undefined;
  /** Bytes from the position on, as they are in the store. They haven't been checked. */
  readonly data: Buffer;
}

/** Asks a member. @throws ProglogError */
export type SegmentSource = (
  peer: Member,
  request: SegmentRequest,
  signal: AbortSignal,
) => Promise<SegmentAnswer>;

/**
 * Answers another member's request for a segment.
 *
 * @throws ProglogError `data-damaged` only if the bytes are certainly gone here; other errors.
 */
export async function answerSegment(
  logs: CommitLogs,
  request: SegmentRequest,
): Promise<SegmentAnswer> {
  try {
    return await answer(logs, request);
  } catch (cause) {
    throw isRepairable(cause) ? new ProglogError("data-damaged", cause.message, { cause }) : cause;
  }
}

async function answer(logs: CommitLogs, request: SegmentRequest): Promise<SegmentAnswer> {
  const { log, baseOffset, position, bytes, isActive = false } = request;
  // A member that lags or is ahead may have another generation at this offset.
  if (!logs.holds(request)) return { ref: undefined, data: Buffer.alloc(0) };
  const commitLog = logs.at(log);
  const evicted = isActive ? commitLog.evicted.at(baseOffset) : undefined;
  if (evicted !== undefined) {
    const range = { position, bytes: Math.min(bytes, segmentReadBytesMax) };
    return { ref: undefined, data: await commitLog.evicted.readFile(evicted, range) };
  }
  // Flush first: only bytes in files are served, and a named log may buffer its records for long.
  if (bytes > 0 && commitLog.sealedSegment(baseOffset) === undefined) await logs.write(log);
  const ref = commitLog.holds(request) ? commitLog.sealedSegment(baseOffset) : undefined;
  const active = commitLog.activeSegment();
  if (ref === undefined && isActive && active?.baseOffset === baseOffset) {
    const held = Math.min(bytes, segmentReadBytesMax, active.writtenBytes - position);
    const data = held <= 0 ? Buffer.alloc(0) : await commitLog.readRaw(baseOffset, position, held);
    return { ref, data };
  }
  const wanted = Math.min(bytes, segmentReadBytesMax, (ref?.bytes ?? 0) - position);
  if (ref === undefined || wanted <= 0) return { ref, data: Buffer.alloc(0) };
  return { ref, data: await commitLog.readRaw(baseOffset, position, wanted, ref.generation) };
}

/** A segment, as one member describes it. */
export interface SegmentVote {
  readonly member: Member;
  readonly ref: SegmentRef;
}

/**
 * Asks all members at once which version of a segment they have. Those that don't answer don't
 * count.
 */
export async function askMembers(
  { source, signal }: { readonly source: SegmentSource; readonly signal: AbortSignal },
  members: readonly Member[],
  { log, baseOffset, generation }: SegmentId,
): Promise<SegmentVote[]> {
  const votes = await Promise.all(
    members.map(async (member) => {
      const request = { ...segmentId(log, baseOffset, generation), position: 0, bytes: 0 };
      const answer = await source(member, request, signal).catch(() => undefined);
      return answer?.ref === undefined ? [] : [{ member, ref: answer.ref }];
    }),
  );
  return votes.flat();
}

export function isSameSegment(one: SegmentRef, other: SegmentRef): boolean {
  return (
    one.log === other.log &&
    one.baseOffset === other.baseOffset &&
    one.endOffset === other.endOffset &&
    one.bytes === other.bytes &&
    one.checksum === other.checksum
  );
}

/**
 * Returns the members that agree on a version of the segment that differs from this node's.
 *
 * @param own What this node has.
 * @param votes What the other members have.
 * @param memberCount All members, including this node and those that didn't answer.
 * @returns Empty unless the agreeing members are more than half of all members.
 */
export function majorityAgainst(
  own: SegmentRef,
  votes: readonly SegmentVote[],
  memberCount: number,
): readonly SegmentVote[] {
  for (const { ref } of votes) {
    const agreeing = votes.filter((vote) => isSameSegment(vote.ref, ref));
    if (2 * agreeing.length > memberCount && !isSameSegment(ref, own)) return agreeing;
  }
  return [];
}

/** A segment's checksum as 8 hexadecimal digits, for log events. */
export function checksumText(ref: SegmentRef): string {
  return ref.checksum.toString(16).padStart(8, "0");
}
