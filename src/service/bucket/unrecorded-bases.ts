/**
 * Finds out who wrote a base that no entry records: a deposed leader, or a copy of the cluster. The
 * object names don't show this, so the leader reads the base's checkpoint, once per term.
 */
import type { Steps } from "../../common/work-budget.ts";
import { BackupReader } from "../../storage/backup-file.ts";
import { baseName, basePartOf, checksumBytes } from "../../storage/bucket/objects.ts";
import type { BaseId } from "../../storage/bucket/objects.ts";
import { partNamesOf } from "../../storage/bucket/restore-plan.ts";
import type { Inventory } from "../../storage/bucket/restore-plan.ts";
import { markOfBase, originOfMark } from "../../storage/bucket/writers.ts";
import type { Origin, WriterMark } from "../../storage/bucket/writers.ts";
import { CheckpointReader } from "../../storage/checkpoint/checkpoint-text.ts";
import { DamageError, NewerFormatError } from "../../storage/damage.ts";
import type { TermParts } from "./term.ts";
import { readRange } from "./verify-object.ts";

/** Returns those of `names` that belong to a foreign base. @throws BucketError */
export async function inForeignBases(
  parts: TermParts,
  names: readonly string[],
  inventory: Inventory,
): Promise<string[]> {
  const { notes } = parts;
  const origins = new Map<string, Origin>();
  const foreign: string[] = [];
  for (const base of names.flatMap((name) => basePartOf(name) ?? [])) {
    // The cache key includes the part count, because the base may still be being written.
    const key = baseName(base, inventory.partCountOf(base));
    const origin =
      origins.get(key) ?? notes.baseOrigins.get(key) ?? (await readOrigin(parts, base, inventory));
    origins.set(key, origin);
    if (origin === "foreign") foreign.push(baseName(base, base.part));
  }
  notes.baseOrigins = origins;
  return foreign;
}

/** @returns `unknown` if the state can't be read. No restore uses such a base. */
async function readOrigin(parts: TermParts, base: BaseId, inventory: Inventory): Promise<Origin> {
  const { replica, notes, limits } = parts;
  async function* chunks(): AsyncGenerator<Buffer, void, undefined> {
    for (const name of partNamesOf(base, inventory.partCountOf(base))) {
      const end = (inventory.bytesOf(name) ?? 0) - checksumBytes;
      for (let position = 0; position < end; position += limits.checkBytes) {
        const bytes = Math.min(limits.checkBytes, end - position);
        const read = await readRange(parts, name, { position, bytes });
        if (typeof read === "string") return;
        yield read;
      }
    }
  }
  try {
    const { contents } = await BackupReader.open(baseName(base, 0), chunks());
    if (contents.kind !== "cluster") return "unknown";
    const mark = await replica.budget.lane("bucket").run(markIn(contents.checkpoint));
    const { writers = [] } = notes.now;
    return originOfMark(mark, { clusterId: replica.state.clusterId, writers });
  } catch (error) {
    // Only a copy of the cluster can have written a format that this leader doesn't know.
    if (error instanceof NewerFormatError) return "foreign";
    if (error instanceof DamageError) return "unknown";
    throw error;
  }
}

function* markIn(text: Buffer): Steps<WriterMark | undefined> {
  const reader = new CheckpointReader();
  try {
    for (const _ of reader.add(text)) yield 128;
    for (const steps = reader.finish(); ; yield 128) {
      const step = steps.next();
      if (step.done === true) return markOfBase(step.value);
    }
  } catch {
    return undefined;
  }
}
