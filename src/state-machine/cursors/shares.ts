/**
 * The rules of a shared cursor, as functions from its row to the next one (ADR-0123).
 *
 * The row has an offset for each shard, and a share for each consumer. The shards should be divided
 * evenly. A consumer with too many or too few is outdated, and trades its share for a new one when
 * it has finished its batch. So shards pass from one consumer to another by being free in between.
 *
 * Invariants:
 * - A shard belongs to at most one share, and leaves it only if its consumer trades it or leaves.
 * - A share's shards never change. A new share has a higher epoch than all earlier ones.
 * - The row's `offset` is the lowest offset of a shard.
 */
import { shardCount } from "../../common/api/cursors/shares.ts";
import { assert } from "../../common/assert.ts";
import type { CursorRow, ShareRow } from "../../storage/checkpoint/rows.ts";

const allShards: readonly number[] = Array.from({ length: shardCount }, (_, shard) => shard);

/** The fields that a new share gets from its consumer, and from the table. */
type NewShare = Pick<ShareRow, "consumer" | "holder" | "leaseMs" | "epoch" | "movedMs">;

export function shareWith(row: CursorRow, epoch: number): ShareRow | undefined {
  return row.shares?.find((share) => share.epoch === epoch);
}

export function shareOf(row: CursorRow, consumer: string): ShareRow | undefined {
  return row.shares?.find((share) => share.consumer === consumer);
}

/** The next offset of each of these shards. */
export function offsetsOf(row: CursorRow, shards: readonly number[] = allShards): number[] {
  return shards.map((shard) => row.shardOffsets?.[shard] ?? row.offset);
}

/**
 * How many shards each share should have, in the order of the shares. A late share keeps what it
 * has, and the others divide the rest.
 */
function quotasOf(shares: readonly Pick<ShareRow, "shards" | "isLate">[]): number[] {
  const late = shares.filter(({ isLate }) => isLate);
  const restCount = shardCount - countIn(late);
  let nth = 0;
  return shares.map(({ shards, isLate }) =>
    isLate ? shards.length : Math.ceil((restCount - nth++) / (shares.length - late.length)),
  );
}

function countIn(shares: readonly Pick<ShareRow, "shards">[]): number {
  return shares.reduce((sum, { shards }) => sum + shards.length, 0);
}

/** The shares whose consumers should take free shards. */
export function shortShares({ shares = [] }: CursorRow): ShareRow[] {
  if (countIn(shares) === shardCount) return [];
  const quotas = quotasOf(shares);
  return shares.filter(({ shards }, nth) => shards.length < (quotas[nth] ?? 0));
}

/** True if the consumer should trade this share. */
export function isOutdated(row: CursorRow, share: ShareRow): boolean {
  const { shares = [] } = row;
  if (share.isMoved ?? share.isLate) return true;
  const quota = quotasOf(shares)[shares.indexOf(share)] ?? 0;
  return share.shards.length > quota || shortShares(row).includes(share);
}

/** Gives a consumer a new share: its own shards first, and then free ones, up to its quota. */
export function withShareTaken(row: CursorRow, taken: NewShare): CursorRow {
  const { shares: before = [] } = row;
  const old = shareOf(row, taken.consumer);
  const nth = old === undefined ? before.length : before.indexOf(old);
  const others = before.filter((share) => share !== old);
  const inPlace = <Share>(share: Share): (Share | ShareRow)[] => [
    ...others.slice(0, nth),
    share,
    ...others.slice(nth),
  ];
  const held = new Set(before.flatMap(({ shards }) => shards));
  const shards = [...(old?.shards ?? []), ...allShards.filter((shard) => !held.has(shard))]
    .slice(0, quotasOf(inPlace({ shards: [] }))[nth])
    .sort((one, other) => one - other);
  const offset = shards.length === 0 ? row.offset : Math.min(...offsetsOf(row, shards));
  const shares = inPlace({ ...taken, shards, offset });
  assert(countIn(shares) <= shardCount, "a shard has at most one consumer");
  return { ...row, epoch: taken.epoch, shares };
}

/** Replaces or removes a share. The epoch rises, which tells waiting consumers to look again. */
export function withShareChanged(row: CursorRow, old: ShareRow, next?: ShareRow): CursorRow {
  const { shares: before = [], ...rest } = row;
  const shares = before.flatMap((share) => (share === old ? (next ?? []) : share));
  return { ...rest, epoch: row.epoch + 1, ...(shares.length > 0 && { shares }) };
}

/** True if the cursor stays at the oldest record, because nobody has committed yet. */
export function isAtOldest({ offset, shardOffsets, usedMs }: CursorRow): boolean {
  // Kafka's groups have their own rule for an offset that is gone.
  return offset === 0 && shardOffsets === undefined && usedMs === undefined;
}

/**
 * Moves the shards of one share forward. The group's first commit fixes all other shards at the
 * start of the log, so that their consumers notice if retention overtakes them.
 */
export function withShareMoved(
  row: CursorRow,
  share: ShareRow,
  { offset, movedMs, startOffset }: Pick<ShareRow, "offset" | "movedMs"> & { startOffset: number },
): CursorRow {
  const offsets = offsetsOf(row);
  if (isAtOldest(row)) offsets.fill(startOffset);
  for (const shard of share.shards) offsets[shard] = Math.max(offsets[shard] ?? 0, offset);
  const shares = row.shares?.map((one) => (one === share ? { ...one, offset, movedMs } : one));
  return withOffsets({ ...row, shares }, offsets);
}

/** Moves all shards to an offset. Without `canGoBack`, those beyond it stay where they are. */
export function withAllMoved(row: CursorRow, offset: number, canGoBack: boolean): CursorRow {
  if ((row.shares ?? row.shardOffsets) === undefined) return { ...row, offset };
  const before = offsetsOf(row);
  const offsets = before.map((old) => (canGoBack ? offset : Math.max(old, offset)));
  const isMoved = ({ shards }: ShareRow): boolean =>
    shards.some((shard) => offsets[shard] !== before[shard]);
  let next = withOffsets(row, offsets);
  // The consumers keep their shards, because they may still be working on those keys.
  for (const share of row.shares?.filter(isMoved) ?? [])
    next = withShareChanged(next, share, { ...share, isMoved: true });
  return next;
}

function withOffsets(row: CursorRow, shardOffsets: readonly number[]): CursorRow {
  const { shardOffsets: _, ...rest } = row;
  const offset = Math.min(...shardOffsets);
  return { ...rest, offset, ...(shardOffsets.some((one) => one > offset) && { shardOffsets }) };
}
