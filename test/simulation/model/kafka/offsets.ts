/**
 * The true offsets of groups, and the checks of commits. No commit of an old generation is
 * applied. An acknowledged commit is applied, and a group gets it back until it's replaced or
 * expires.
 */
import type { CursorAnswer, CursorChange } from "../../../../src/machine/cursor-table.js";
import { cursorNameOf } from "../../../../src/service/cursors/group-names.js";
import { Violation } from "../../world.js";
import type { Scene } from "../feature.js";
import type { TrueLog } from "../ledger.js";
import type { KafkaPlan } from "./plan.js";

export interface Generation {
  /** Of the coordinator that formed it. */
  readonly term: number;
  readonly formedAt: number;
}

export interface SentCommit {
  readonly group: string;
  /** Unique in the run. */
  readonly note: string;
  readonly generation: Generation;
  /** The logs that the member has read. Others may have their names by now. */
  readonly logs: readonly TrueLog[];
  /** True if the coordinator had formed a later generation when the commit arrived. */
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
interface Place {
  readonly states: State[];
  /** The offsets that members have read. */
  readonly read: Set<number>;
  /** A commit for a deleted log of the same name has skipped the records below. */
  skippedBelow: number;
}

export class Offsets {
  readonly #scene: Scene;
  readonly #plan: KafkaPlan;
  readonly #places = new Map<string, Place>();
  readonly #sent = new Map<string, SentCommit>();
  /** By member and number. */
  readonly #generations = new Map<string, Generation>();
  /** When the newest generation was formed, by term and group. */
  readonly #newest = new Map<string, number>();
  /** The generation of the last commit that was applied, by group. */
  readonly #applied = new Map<string, Generation>();

  constructor(scene: Scene, plan: KafkaPlan) {
    this.#scene = scene;
    this.#plan = plan;
    scene.ledger.cursorWatchers.push((...terms) => this.#note(...terms));
  }

  placeOf(log: TrueLog, group: string): Place {
    return this.#place(log.id, cursorNameOf(group));
  }

  #place(log: number, name: string): Place {
    const key = `${log}/${name}`;
    const none = { at: 0, offset: -1, note: "", usedMs: 0 };
    const place = this.#places.get(key) ?? { states: [none], read: new Set(), skippedBelow: 0 };
    this.#places.set(key, place);
    return place;
  }

  /** Call this at the coordinator, in the step in which it answers a join. */
  joined(group: string, term: number, membership: string): Generation {
    const generation = this.#generations.get(membership) ?? {
      term,
      formedAt: this.#scene.ledger.now,
    };
    this.#generations.set(membership, generation);
    const key = `${term}/${group}`;
    this.#newest.set(key, Math.max(generation.formedAt, this.#newest.get(key) ?? 0));
    return generation;
  }

  make(commit: Omit<SentCommit, "note">): SentCommit {
    const sent = { ...commit, note: `c${this.#sent.size}` };
    this.#sent.set(sent.note, sent);
    return sent;
  }

  /** Call this at the coordinator, when a commit arrives. */
  arrived(commit: SentCommit): void {
    const { term, formedAt } = commit.generation;
    commit.isLate = formedAt < (this.#newest.get(`${term}/${commit.group}`) ?? 0);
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
    const hasRightClocks = !this.#scene.world.plan.faults.has("clocks");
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
    const before = this.#applied.get(group) ?? generation;
    this.#applied.set(group, generation);
    const isBehind = before.term === generation.term && before.formedAt > generation.formedAt;
    if (isLate === true || isBehind || generation.term !== this.#scene.ledger.term) {
      const formed = `at step ${generation.formedAt}, in term ${generation.term}`;
      this.#fail("old-generation", `the commit ${note} is from a generation formed ${formed}`);
    }
    return commit;
  }

  /** Throwing would interrupt the state machine. The run ends after this step. */
  #fail(promise: string, message: string): void {
    this.#scene.world.violation ??= new Violation(promise, message);
  }
}
