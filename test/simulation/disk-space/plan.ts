/**
 * Disks that are as small as docs/operate/machines.md allows: the records, two more segments, and a
 * fixed amount for everything else. One log fills most of them (filler-log.ts).
 */
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { spoilingClasses } from "../plan.ts";
import type { FaultClass, Plan } from "../plan.ts";

const kibibyte = 1024;
const segmentBytes = 128 * kibibyte;
/** For the Raft log, checkpoints, indexes, the small logs, and `--disk-free-bytes-min`. */
const otherBytes = 400 * kibibyte;

/** The room that compaction and erasure may take, in segments. */
export const extraSegmentsMax = 2;
export const fillerLogSize = { segmentCount: 8, segmentBytes, recordBytes: 30 * kibibyte };

/** Gives the disks of a plan with compaction and erasure a size. */
export function withSmallDisks(plan: Plan): Plan {
  const { model } = plan;
  if (model?.removal === undefined) return plan;
  const random = new SeededRandom(plan.seed, "small disks");
  // A node keeps damaged files for the operator, and the bound doesn't cover them.
  const spoiling = new Set<FaultClass>(spoilingClasses);
  const absences = (["kills", "pauses", "membership"] as const).filter(() => random.chance(0.4));
  return {
    ...plan,
    diskBytes: (fillerLogSize.segmentCount + extraSegmentsMax) * segmentBytes + otherBytes,
    faults: new Set([...plan.faults, ...absences].filter((kind) => !spoiling.has(kind))),
    faultMeanMs: 2 * plan.faultMeanMs,
    flipsBits: false,
    // The operator needs the third node to replace a member whose snapshot doesn't fit.
    healsQuorumFirst: false,
    model: {
      ...model,
      waveMs: 300,
      waveActionsMax: 2,
      removal: { ...model.removal, strikeRate: model.removal.strikeRate / 4 },
    },
    options: {
      ...plan.options,
      segmentBytes,
      maxRecordBytes: 32 * kibibyte,
      raftLogFileBytes: 32 * kibibyte,
      pendingBytesMax: 128 * kibibyte,
      logsMax: 1000,
      compactionBytesPerSecond: 1 << 25,
      compressBytesPerSecond: 1024 * kibibyte,
      snapshotBytesPerSecond: random.pick([512 * kibibyte, Infinity]),
    },
  };
}
