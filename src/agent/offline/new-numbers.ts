/**
 * Prepares the state of a lost cluster for a new one, which a restore or a recovery founds.
 *
 * Programs may keep running meanwhile. They hold numbers of logs and cursors, epochs and
 * generations that the lost cluster gave out after this state was saved. The new cluster must not
 * give them out again.
 */
import { assert } from "../../common/assert.js";
import { randomInteger } from "../../common/random.js";
import type { Random } from "../../common/random.js";
import type { Checkpoint, NamedLogs } from "../../storage/checkpoint/checkpoint.js";
import type { CursorRow } from "../../storage/checkpoint/rows.js";

/** More logs and cursors than the lost cluster is expected to have created since. */
const skipMin = 2 ** 16;
/** The random part keeps apart several clusters that start from the same state. */
const skipRandomMax = 2 ** 22;
/** Entries store the numbers of logs and cursors in 32 bits. */
const numberMax = 2 ** 32 - skipMin;
const epochSkip = 2 ** 20;
/**
 * Epochs and generations are at least the seconds since then, so they also rise if a state is
 * restored twice.
 */
const epochZeroMs = Date.UTC(2020, 0, 1);

const nothingNamed = { nextLog: 1, defaultRetention: {}, logs: [], nextCursor: 1 };

/**
 * The state in format 3 or later, with no claims, workers or members of groups, and with numbers,
 * epochs and generations that skip ahead. Existing logs and cursors keep their numbers.
 */
export function withNewNumbers(checkpoint: Checkpoint, random: Random, wallMs: number): Checkpoint {
  const named: NamedLogs = checkpoint.named ?? { ...nothingNamed, position: checkpoint.endOffset };
  const skipped = (next: number): number => {
    const number = next + skipMin + randomInteger(random, skipRandomMax);
    assert(number < numberMax, "a new cluster has numbers left for logs and cursors");
    return number;
  };
  const above = (used: readonly number[], floor = 0): number => {
    const highest = used.reduce((one, other) => Math.max(one, other), floor);
    return Math.max(highest + epochSkip, Math.floor((wallMs - epochZeroMs) / 1000));
  };
  const epochs = checkpoint.cursors.map(({ epoch }) => epoch);
  const generations = checkpoint.groups.map(({ generation }) => generation);
  return {
    ...checkpoint,
    named: {
      ...named,
      nextLog: skipped(named.nextLog),
      nextCursor: skipped(named.nextCursor),
    },
    restored: { position: named.position, leaderEpoch: nextLeaderEpoch(checkpoint, wallMs) },
    cursors: checkpoint.cursors.map(released),
    workers: [],
    groups: [],
    groupMembers: [],
    // Without `lookedMs`, the time until the offsets of groups expire starts again.
    floors: {
      epoch: above(epochs, checkpoint.floors?.epoch),
      generation: above(generations, checkpoint.floors?.generation),
      // Older formats don't say which producers they have forgotten.
      position: checkpoint.floors?.position ?? named.position,
      queue: skipped(checkpoint.floors?.queue ?? 0),
    },
  };
}

/** Kafka's clients ignore a leader whose epoch is below one that they have seen. */
function nextLeaderEpoch({ restored }: Checkpoint, wallMs: number): number {
  const seconds = Math.floor((wallMs - epochZeroMs) / 1000);
  // The epoch has 31 bits, which a wrong clock mustn't use up.
  return Math.max((restored?.leaderEpoch ?? 0) + epochSkip, Math.min(seconds, 2 ** 31 - 2 ** 28));
}

function released(row: CursorRow): CursorRow {
  return row.holder === "" ? row : { ...row, holder: "", epoch: row.epoch + 1 };
}
