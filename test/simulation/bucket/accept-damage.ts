/**
 * After a bucket has decayed, an operator runs `logs accept-damage --force` on every log, while
 * leaders die. A dry run gives up nothing, and a real one only records of decayed evicted segments.
 */
import { allSegments } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { SegmentRef } from "../../../src/storage/commit-log/segment.ts";
import type { Ledger } from "../model/ledger.ts";
import type { World } from "../world.ts";
import type { BackgroundWriter } from "./background-writer.ts";
import type { BucketRun } from "./bucket-run.ts";
import type { Source } from "./restores.ts";

interface GivingUpParts {
  readonly world: World;
  readonly run: BucketRun;
  readonly ledger: Ledger;
  readonly scribe: BackgroundWriter;
  /** May kill the leader. */
  readonly disturb: () => Promise<void>;
}

/** The segments whose only copy is spoiled. */
export function lostSegments({ site, state }: Source): SegmentRef[] {
  return allSegments(state).filter(
    ({ isEvicted, stored }) =>
      isEvicted === true && site.spoiled.has(`${state.clusterId}/${stored?.name ?? ""}`),
  );
}

export async function giveUp({
  world,
  run,
  ledger,
  scribe,
  disturb,
}: GivingUpParts): Promise<void> {
  const { givenUp } = ledger.removals;
  const lost = lostSegments({ site: run.site, state: run.objects.state });
  for (const log of ledger.liveLogs()) {
    run.awaited = `accept-damage doesn't end in ${log.name}`;
    // The listed name of a first partition stands for its whole topic.
    const name = log.name.includes("~") ? log.name : `${log.name}~0`;
    await scribe.acceptDamage(name, { dryRun: true, force: true });
    if (givenUp.some((record) => record.log === log)) {
      world.violate("backup", `records of ${log.name} were given up unasked`);
    }
    const disturbing = disturb();
    while (!(await scribe.acceptDamage(name, { force: true }))) await scribe.pause(100);
    await disturbing;
  }
  for (const { log, offset } of givenUp) {
    const has = (ref: SegmentRef): boolean =>
      ref.log === log.id && ref.baseOffset <= offset && offset < ref.endOffset;
    if (!lost.some(has)) world.violate("backup", `offset ${offset} of ${log.name} wasn't lost`);
  }
  world.count("records given up", givenUp.length);
}
