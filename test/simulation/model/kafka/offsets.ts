/**
 * The true offsets of groups, and the checks of commits. No commit of an old generation is
 * applied. An acknowledged commit is applied, and a group gets it back until it's replaced or
 * expires.
 */
import { cursorNameOf } from "../../../../src/service/kafka/group-names.ts";
import type { CursorAnswer, CursorChange } from "../../../../src/state-machine/cursors/table.ts";
import { Violation } from "../../world.ts";
import type { Scene } from "../feature.ts";
import type { TrueLog } from "../ledger.ts";
import type { KafkaPlan } from "./plan.ts";

export interface SentCommit {
  readonly group: string;
  /** Unique in the run. */
  readonly note: string;
  readonly generation: number;
  /** The logs that the member has read. Others may have their names by now. */
  readonly logs: readonly TrueLog[];
  /** True if it arrived after a later generation was formed, or after its member was gone. */
  isLate?: boolean;
}

interface State {
  readonly at: number;
  /** -1 if there is no cursor. */
  readonly offset: number;
  readonly note: string;
  readonly usedMs: number;
}

/** A group in one partition. */
interface PartitionOffsets {
  readonly states: State[];
  /** The offsets that members have read. */
  readonly read: Set<number>;
  /** A commit for a deleted log of the same name has skipped the records below. */
  skippedBelow: number;
}

export class Offsets {
  readonly #scene: Scene;
  readonly #plan: KafkaPlan;
  readonly #places = new Map<string, PartitionOffsets>();
  readonly #sent = new Map<string, SentCommit>();
  /** The generation of the last commit that was applied, by group. */
  readonly #applied = new Map<string, number>();

  constructor(scene: Scene, plan: KafkaPlan) {
    this.#scene = scene;
    this.#plan = plan;
    scene.ledger.cursorWatchers.push((...terms) => this.#note(...terms));
  }

  placeOf(log: TrueLog, group: string): PartitionOffsets {
    return this.#place(log.id, cursorNameOf(group));
  }

  #place(log: number, name: string): PartitionOffsets {
    const key = `${log}/${name}`;
    const none = { at: 0, offset: -1, note: "", usedMs: 0 };
    const place = this.#places.get(key) ?? { states: [none], read: new Set(), skippedBelow: 0 };
    this.#places.set(key, place);
    return place;
  }

  make(commit: Omit<SentCommit, "note">): SentCommit {
    const sent = { ...commit, note: `c${this.#sent.size}` };
    this.#sent.set(sent.note, sent);
    return sent;
  }

  /** The states that a group's cursor in a log with this name has had since a step. */
  statesSince(name: string, group: string, since: number): Omit<State, "at" | "usedMs">[] {
    const logs = [...this.#scene.ledger.logs.values()].filter(
      (log) => log.name === name && log.deletedAt >= since,
    );
    const wasMissing = logs.every((log) => log.createdAt >= since || log.deletedAt < Infinity);
    const held = logs.flatMap((log) =>
      this.placeOf(log, group).states.filter((_, nth, all) => (all[nth + 1]?.at ?? since) >= since),
    );
    return wasMissing ? [...held, { offset: -1, note: "" }] : held;
  }

  #note(change: CursorChange, answer: CursorAnswer & { isGone: boolean }, nowMs: number): void {
    const { now: at } = this.#scene.ledger;
    const { row, fault, faults = [], isGone } = answer;
    if (change.type === "commit") {
      for (const [nth, [log, offset, note]] of change.offsets.entries()) {
        if (faults[nth] !== undefined) continue;
        const place = this.#place(log, change.name);
        place.states.push({ at, offset, note, usedMs: nowMs });
        const commit = this.#check(note);
        if (commit?.logs.some(({ id }) => id === log) === true) continue;
        place.skippedBelow = Math.max(place.skippedBelow, offset);
      }
    }
    if (row === undefined || fault !== undefined) return;
    const { states } = this.#place(row.log, row.name);
    const { offset = -1, usedMs = 0 } = states.at(-1) ?? {};
    // If most clocks are wrong, the cluster's time can fall, and two stamps don't give an age.
    const { plan, wallClocks } = this.#scene.world;
    const hasRightClocks = !plan.faults.has("clocks") && wallClocks.areTrusted;
    if (change.type === "expire" && isGone && hasRightClocks) {
      const ageMs = nowMs - usedMs;
      if (ageMs < this.#plan.limits.unusedMs) this.#fail("lost", `${row.name} expired at ${ageMs}`);
    }
    if (isGone) states.push({ at, offset: -1, note: "", usedMs });
    else if (change.type === "set" || (change.type === "create" && offset < 0)) {
      states.push({ at, offset: change.offset, note: "", usedMs: nowMs });
    }
  }

  #check(note: string): SentCommit | undefined {
    const commit = this.#sent.get(note);
    if (commit === undefined) return undefined;
    const { group, generation, isLate } = commit;
    if (isLate === true || generation < (this.#applied.get(group) ?? 0)) {
      this.#fail("old-generation", `the commit ${note} of generation ${generation} came too late`);
    }
    this.#applied.set(group, generation);
    return commit;
  }

  /** Throwing would interrupt the state machine. The run ends after this step. */
  #fail(promise: string, message: string): void {
    this.#scene.world.violation ??= new Violation(promise, message);
  }
}
