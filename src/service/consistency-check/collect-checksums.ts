/**
 * Collects the members' state checksums at one Raft index, without writing or blocking anything.
 *
 * It picks an index that no member has passed, and each member retains its state on reaching it.
 * The first try uses this node's last index. Under load, the others have already passed that, so
 * the next try aims further ahead. If writes stop before that index, the round starts again.
 */
import type { StateAnswer, StateRequest } from "../../common/api/comparison.ts";
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import type { Member } from "../../raft/index.ts";

export interface MemberAnswer extends StateAnswer {
  readonly member: Member;
}

export interface ChecksumRoundParts {
  /** Leaves out the members that don't answer. */
  readonly ask: (
    members: readonly Member[],
    request: Partial<StateRequest>,
  ) => Promise<MemberAnswer[]>;
  readonly lastIndex: () => number;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

export interface ChecksumRound {
  readonly index: number;
  /** Each has the checksums of its tables. */
  readonly answers: readonly MemberAnswer[];
}

const triesMax = 8;
const pauseMs = 200;
/** The load has ended if nobody applies an entry for this long. */
const quietMs = 1000;
/** A member that needs longer to reach the entry is left out. */
const reachMs = 30_000;
/**
 * The timeout for computing checksums. Full tables take seconds of CPU, which a busy node lacks.
 */
const workMs = 5 * 60_000;

/** @returns undefined if fewer than two members have given their checksums. */
export async function collectChecksums(
  parts: ChecksumRoundParts,
  all: readonly Member[],
): Promise<ChecksumRound | undefined> {
  let members = all;
  let lead = 0;
  for (let tries = 0; tries < triesMax; tries += 1) {
    const lastIndex = parts.lastIndex();
    const index = lastIndex + lead;
    const first = await parts.ask(members, { index });
    members = membersOf(first);
    if (members.length < 2) return undefined;
    if (first.some(({ hasPassed }) => hasPassed)) {
      lead = 2 * (furthestOf(first) - lastIndex);
      continue;
    }
    const answers = await collect(parts, members, index);
    if (answers.length > 1) return { index, answers };
    lead = 0;
  }
  return undefined;
}

async function collect(
  { ask, clock, signal }: ChecksumRoundParts,
  all: readonly Member[],
  index: number,
): Promise<MemberAnswer[]> {
  const startMs = clock.now();
  let progress = { index: 0, atMs: startMs };
  for (let members = all; ;) {
    const answers = await ask(members, { index, wantsTables: true });
    const ready = answers.filter(({ tables }) => "logs" in tables);
    members = membersOf(answers.filter(({ hasPassed }) => !hasPassed));
    const nowMs = clock.now();
    if (furthestOf(answers) > progress.index)
      progress = { index: furthestOf(answers), atMs: nowMs };
    const isOutOfReach = progress.index < index && nowMs - progress.atMs > quietMs;
    const reached = answers.filter((one) => !one.hasPassed && one.appliedIndex >= index);
    const timeoutMs = reached.length > ready.length ? workMs : reachMs;
    if (ready.length === members.length || isOutOfReach || nowMs - startMs > timeoutMs)
      return ready;
    await sleep(clock, pauseMs, signal);
  }
}

export function membersOf(answers: readonly MemberAnswer[]): Member[] {
  return answers.map(({ member }) => member);
}

function furthestOf(answers: readonly MemberAnswer[]): number {
  return Math.max(0, ...answers.map(({ appliedIndex }) => appliedIndex));
}
