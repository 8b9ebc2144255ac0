/**
 * Reads at single nodes, even at those that are cut off. A node never serves a record once it has
 * applied the entry that removes it, and it serves all others with their values and times.
 */
import type { SimulatedNode } from "../../../../src/testing/simulated/node.ts";
import type { Scene } from "../feature.ts";
import type { TrueLog, TrueRecord } from "../ledger.ts";
import type { Program } from "../program.ts";
import { valueOf } from "./names.ts";

export async function readLocally({ world }: Scene, program: Program): Promise<void> {
  const { random } = program;
  const log = program.anyHandle().likelyLog;
  const { host } = random.pick(world.nodes);
  const first = log && anyRecord(program, log);
  if (log === undefined || first === undefined) return;
  const { offset } = first;
  const key = random.chance(0.5) ? first.key : undefined;
  const reading = program.reach(host, 0, async (at) => {
    const { logs, replica } = at.core();
    const { appliedIndex } = replica;
    const { records, next } = await logs.records(log.id, log.name).list({
      from: { kind: "offset", offset },
      limit: 20,
      bytesMax: 1 << 20,
      consistency: "local",
      match: key === undefined ? undefined : { key },
    });
    const shown = records
      .filter(({ headers }) => headers?.["proglog-removed"] === undefined)
      .map((each) => [each.offset, each.timestampMs, valueOf(each, each.value.toString())].join());
    return { appliedIndex, next, shown };
  });
  const what = `read of ${key ?? "all keys"} from ${offset} of ${String(log)} at ${host}`;
  const { answer } = await program.call(what, reading);
  if (answer === undefined) return;
  const { appliedIndex, next, shown } = answer.value;
  const left = new Set(shown);
  for (const record of log.records.slice(offset, next)) {
    if (key !== undefined && record.key !== key) continue;
    const isShown = left.delete([record.offset, record.timestampMs, record.value].join());
    const removedBy = record.removed?.index ?? Infinity;
    if (isShown ? removedBy > appliedIndex : removedBy < Infinity) continue;
    const fault = `${isShown ? "has" : "lacks"} ${record.offset} at entry ${appliedIndex}`;
    world.violate("wrong-read", `a ${what} ${fault}, but entry ${removedBy} removes it`);
  }
  if (left.size > 0) world.violate("wrong-read", `a ${what} has ${[...left].join(" and ")}`);
}

/** Reads as a table does that has followed this node. It must never pass a purged tombstone. */
export function readTombstonesLocally(
  { world, ledger }: Scene,
  { name, life }: SimulatedNode,
): void {
  if (life === undefined) return;
  const { logs, replica } = life.core;
  for (const log of ledger.liveLogs()) {
    const { purgeCount } = replica.state.cleaning.compactionOf(log.id);
    const purged = log.records.find(
      (record) =>
        (record.removed?.index ?? 0) > replica.appliedIndex &&
        record.offset >= log.startOffset &&
        log.last(record.key ?? "") === record &&
        record.kind !== "value",
    );
    if (purged === undefined) continue;
    const { offset } = purged;
    const page = { from: { kind: "offset", offset }, limit: 1, bytesMax: 1 } as const;
    world.count("tombstones read during a snapshot");
    logs
      .records(log.id, log.name)
      .list({ ...page, purgeCount, consistency: "local" })
      .then(({ records: [first], next }) => {
        if (next <= offset || (first?.offset === offset && first.key !== undefined)) return;
        world.fail("table", `${name} hides the tombstone at ${offset} of ${String(log)}`);
      })
      // After any error, a table asks again or loads the log again.
      .catch(() => undefined);
  }
}

/** Often one that has just been removed. */
function anyRecord({ random }: Program, { records }: TrueLog): TrueRecord | undefined {
  const newest = Math.max(...records.map(({ removed }) => removed?.index ?? 0));
  const fresh = records.filter(({ removed }) => removed?.index === newest);
  const some = fresh.length > 0 && random.chance(0.7) ? fresh : records;
  return some.length === 0 ? undefined : random.pick(some);
}
