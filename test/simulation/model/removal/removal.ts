/**
 * Compaction and erasure, on the logs that all other features use. rules.ts checks each removal,
 * and segments.ts what it leaves on the disks. After the faults, a quorum must end each compaction,
 * and the whole cluster each erasure.
 */
import { eraseFromFillerLog } from "../../disk-space/filler-log.ts";
import type { Feature, Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { Program } from "../program.ts";
import { backUp } from "./backups.ts";
import { DiskResidue } from "./disk-residue.ts";
import { Erasures } from "./erasures.ts";
import { readLocally, readTombstonesLocally } from "./local-reads.ts";
import { pageActions, readErased } from "./pages.ts";
import { People } from "./people.ts";
import { checkRemovals } from "./rules.ts";
import { Segments } from "./segments.ts";
import { Tables } from "./tables.ts";

export function removal(scene: Scene): Feature {
  const { ledger, world } = scene;
  const plan = world.plan.model?.removal;
  if (plan === undefined) return { actions: {} };
  const traces = new DiskResidue();
  const erasures = new Erasures(scene, traces);
  scene.erasures.erase = async (...asked) => erasures.erase(...asked);
  const tables = new Tables(scene);
  const segments = new Segments(scene);
  const people = new People(scene, plan);
  ledger.removals.onRemoved = (records) => {
    world.count("records removed", records.length);
    checkRemovals(world, records);
  };
  ledger.removals.onWiped = (state) => erasures.noteWipe(state);
  world.onInstall = (node) => readTombstonesLocally(scene, node);
  const operator = new Operator(scene, { erasures, people, segments });
  const compact = async (program: Program): Promise<void> => operator.compactAny(program);
  const save = async (program: Program): Promise<void> => backUp(scene, program);
  const away = async (program: Program): Promise<void> =>
    tables.keepAway(program, async (handle, key) => operator.remove(program, handle, key));
  return {
    actions: {
      put: { weight: 80, isEssential: true, run: async (program) => people.put(program) },
      erase: { weight: 12, run: async (program) => operator.eraseAny(program) },
      list: { weight: 4, isEssential: true, run: async (program) => operator.list(program) },
      compact: { weight: 40, isLong: true, isEssential: true, run: compact },
      open: { weight: 20, isEssential: true, run: async (program) => tables.open(program) },
      away: { weight: 30, run: away },
      compare: { weight: 4, run: async (program) => tables.checkAny(program) },
      peek: { weight: 15, run: async (program) => readLocally(scene, program) },
      ...pageActions(scene, people),
      ...(plan.hasBackups && {
        backUp: { weight: 20, isLong: true, isEssential: true, run: save },
      }),
    },
    accompany: async (program) => {
      if (world.plan.diskBytes !== undefined) await eraseFromFillerLog(scene, program, erasures);
    },
    watch: () => traces.watch(),
    probe: async (program) => {
      const logs = ledger.liveLogs().filter(({ isCompacted }) => isCompacted);
      const passes = logs.map(async ({ name }) => operator.compact(program, program.handle(name)));
      return (await Promise.all(passes)).every(Boolean);
    },
    finish: async (program) => (await erasures.finish(program)) ?? tables.finish(),
    judge: () => {
      erasures.judge();
      segments.check();
    },
  };
}

interface OperatorParts {
  readonly erasures: Erasures;
  readonly people: People;
  readonly segments: Segments;
}

class Operator {
  readonly #scene: Scene;
  readonly #parts: OperatorParts;

  constructor(scene: Scene, parts: OperatorParts) {
    this.#scene = scene;
    this.#parts = parts;
  }

  async eraseAny(program: Program): Promise<void> {
    const { erasures, people } = this.#parts;
    const handle = program.anyHandle();
    const key = people.toRemove(program, handle);
    await Promise.all([
      erasures.erase(program, handle, key),
      readErased(this.#scene, program, handle, key),
    ]);
  }

  async list(program: Program): Promise<void> {
    await this.#parts.erasures.list(program, program.anyHandle());
    this.#parts.segments.check();
  }

  /** Deletes a key in such a way that its tombstone soon expires. */
  async remove(program: Program, handle: Handle, key: string): Promise<void> {
    const { erasures, people } = this.#parts;
    people.retire(handle, key);
    if (handle.likelyLog?.isCompacted !== true || program.random.chance(0.2)) {
      await erasures.erase(program, handle, key);
      return;
    }
    await people.delete(program, handle, key);
    await this.compact(program, handle, program.signalFor(3000));
  }

  async compactAny(program: Program): Promise<void> {
    const handle = program.anyHandle();
    if (handle.likelyLog?.isCompacted !== true && program.random.chance(0.97)) return;
    await this.compact(program, handle, program.signalFor(3000));
  }

  /** After a pass, no key has two of the records that were there before the call. */
  async compact(program: Program, handle: Handle, signal?: AbortSignal): Promise<boolean> {
    const { world } = this.#scene;
    const log = handle.likelyLog;
    const end = log?.records.length ?? 0;
    const what = `compaction through ${String(handle)}`;
    const call = await program.call(what, handle.api.compact({ signal }));
    handle.checkError(call);
    if (call.answer === undefined || log?.deletedAt !== Infinity) return false;
    world.count("compactions");
    this.#parts.segments.check();
    // It leaves new records alone.
    if (log.settings.some(({ compactAfterMs }) => compactAfterMs > 0)) return true;
    const left = log.records
      .slice(log.startOffset, end)
      .filter(({ key, kind, removed }) => key !== undefined && kind !== "erasure" && !removed)
      .find((record) => log.last(record.key ?? "", end) !== record);
    if (left === undefined) return true;
    return world.violate("compaction", `the ${what} has left ${left.offset} of ${String(log)}`);
  }
}
