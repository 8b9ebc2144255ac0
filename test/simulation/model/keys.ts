/**
 * Appends with conditions about keys. Such an append directly follows the record that it names, and
 * is refused only if the key has changed. `update` decides on all records of the key, and appends
 * at most one of its decisions.
 */
import type { IfUnchanged } from "../../../src/client/core/options/key-options.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { Call } from "./call.ts";
import type { Feature, Scene } from "./feature.ts";
import type { Handle } from "./handle.ts";
import type { Filter, TrueLog, TrueRecord } from "./ledger.ts";
import type { Program } from "./program.ts";
import { Reading } from "./reading.ts";
import type { Starts } from "./reading.ts";
import { nameOf } from "./writes.ts";
import type { Write } from "./writes.ts";

const usedKeys = ["a1", "a2", "b"];

/** Returns the keys for an append of one or more records. */
export function anyKeys({ random }: Program): (string | undefined)[] {
  const length = random.pick([1, 1, 1, 3, 10]);
  // The index is used only for keys that few records have, so batches have few keys.
  const keyRate = length === 1 ? 0.7 : 0.15;
  return Array.from({ length }, () => (random.chance(keyRate) ? random.pick(usedKeys) : undefined));
}

export function anyFilter({ random }: Program): Filter {
  return random.pick([{}, {}, { keyPrefix: "a" }, ...usedKeys.map((key) => ({ key }))]);
}

/** Returns a condition that is met now, as if another program had just passed on its receipt. */
export function conditionOn(
  { random }: Program,
  { likelyLog: log }: Handle,
): { readonly key: string; readonly ifUnchanged: IfUnchanged } {
  const key = random.pick(usedKeys);
  const named = random.chance(0.2) ? [key, random.pick(usedKeys)] : [key];
  const entries = named.map((each) => {
    const last = log?.last(each);
    return [each, last === undefined || isGone(last) ? null : last.offset] as const;
  });
  return { key, ifUnchanged: Object.fromEntries(entries) };
}

/** True if a key whose newest record this is has counted as one without records since an entry. */
function isGone({ kind, removed }: TrueRecord, index = Infinity): boolean {
  return kind === "erasure" || (removed !== undefined && removed.index < index);
}

export function keys(scene: Scene): Feature {
  const { writes } = scene;
  const appendIf = async (program: Program): Promise<void> => {
    const handle = program.anyHandle();
    const { key, ifUnchanged } = conditionOn(program, handle);
    const write = writes.make(handle, [key], { ifUnchanged });
    const { log } = handle;
    const call = await writes.send(program, write);
    if (log !== undefined) checkRefusal(scene, log, write, call);
  };
  return {
    actions: {
      appendIf: { weight: 12, run: appendIf },
      update: { weight: 6, run: async (program) => update(scene, program) },
      last: { weight: 2, run: async (program) => readLast(scene, program) },
    },
    judge: () => {
      for (const write of writes.all) checkConditions(scene, write);
    },
  };
}

/** No newer record of the key was there when the call began. */
async function readLast(scene: Scene, program: Program): Promise<void> {
  const handle = program.anyHandle();
  const key = program.random.pick(usedKeys);
  let offset: number | undefined;
  const starts: Starts = (...where) =>
    offset === undefined ? afterErasure(key)(...where) : [offset];
  const read = new Reading(scene, handle, { key }, starts);
  const work = handle.api
    .stream(key)
    .last()
    .then((record) => {
      offset = record?.offset;
      if (record !== undefined) read.got(record);
      read.reachedEnd();
    });
  const call = program.begin(`last of ${key} through ${String(handle)}`, work);
  await call.ended;
  handle.checkError(call);
}

/** What `update` was told, if it decides again. */
const conflict = new ProglogError("key-changed", "The call has started again.");

async function update(scene: Scene, program: Program): Promise<void> {
  const { ledger, writes } = scene;
  const handle = program.anyHandle();
  const key = program.random.pick(usedKeys);
  const reading = (): Reading => new Reading(scene, handle, { key }, afterErasure(key));
  let read = reading();
  let last: Write | undefined;
  const waitMs = program.slowCallMs();
  const work = handle.api.stream(key).update(({ records, lastOffset }) => {
    for (const record of records) read.got(record);
    read.reachedEnd();
    read = reading();
    last?.calls.splice(0, 1, { ...call, endedAt: ledger.now, error: conflict });
    last = writes.make(handle, [key], { ifUnchanged: { [key]: lastOffset } });
    last.calls.push(call);
    const { records: decided } = last;
    return waitMs === 0 ? decided : program.pause(waitMs).then(() => decided);
  });
  const call: Write["calls"][number] = program.begin(
    `update of ${key} through ${String(handle)}`,
    work,
  );
  await call.ended;
  handle.checkError(call);
  if (last !== undefined) writes.check(last);
}

/**
 * The stream of a key starts after the last erasure, which may have come during the read. A read
 * can miss an erasure whose tombstone expires meanwhile.
 */
function afterErasure(key: string): Starts {
  return (log, beganAt, earliest) => {
    const erasures = log.records.filter((each) => each.key === key && each.kind === "erasure");
    const isSeen = ({ at, removed }: TrueRecord): boolean => (removed?.at ?? at) < beganAt;
    const before = erasures.findLast(isSeen)?.offset ?? -1;
    const later = erasures.map(({ offset }) => offset).filter((offset) => offset > before);
    return [before, ...later].map((offset) => Math.max(earliest, offset + 1));
  };
}

/** The conditions were met when the call began, so only a later change can be a reason. */
function checkRefusal(
  { world }: Scene,
  log: TrueLog,
  write: Write,
  { error, beganAt }: Call,
): void {
  if (error?.code !== "key-changed") return;
  const isChanged = Object.entries(write.ifUnchanged ?? {}).some(([key, expected]) => {
    const last = log.last(key);
    if (last === undefined) return expected !== null;
    if (expected === null) return !isGone(last) || last.at >= beganAt;
    return last.offset !== expected || last.offset < log.startOffset || last.removed !== undefined;
  });
  if (isChanged) return;
  world.violate("stale-refusal", `${nameOf(write)} is refused for no reason: ${error.message}`);
}

/** Checks that an append with `ifUnchanged` follows the records that it names. */
export function checkConditions({ world, writes }: Scene, write: Write): void {
  for (const { log, offset, startOffset, index } of writes.copiesOf(write)) {
    for (const [key, expected] of Object.entries(write.ifUnchanged ?? {})) {
      const last = log.last(key, offset);
      const before = last?.offset ?? -1;
      if (expected === null && last !== undefined && isGone(last, index)) continue;
      // Trimmed records count as never written.
      if (expected === null ? before < startOffset : before === expected) continue;
      world.violate("condition", `${nameOf(write)} is at ${offset}, after ${key} at ${before}`);
    }
  }
}
