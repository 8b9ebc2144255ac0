/**
 * The invariants of named logs and cursors. Nodes that have applied the same entries have the same
 * logs, with the same settings, bounds and segments, and the same cursors and queues.
 */
import type { NodeLife, SimulatedNode } from "../../src/testing/simulated/node.js";
import type { World } from "./world.js";

export class LogInvariants {
  readonly #world: World;
  /** The logs and cursors as text, by applied index. */
  readonly #states = new Map<number, string>();
  readonly #seen = new WeakMap<NodeLife, number>();

  constructor(world: World) {
    this.#world = world;
  }

  /** Checks the node that has just done a step. */
  check({ name, life }: SimulatedNode): void {
    const { namedLogs, hasNamedLogs } = this.#world;
    if (life === undefined || !hasNamedLogs) return;
    const { appliedIndex, logs, logTable, cursors, queues } = life.core.replica;
    for (const log of namedLogs.values()) {
      if (!logs.has(log.id)) continue;
      const { startOffset, endOffset } = logs.stateOf(log.id);
      log.startOffsetSeen = Math.max(log.startOffsetSeen, startOffset);
      log.endOffsetHeld = Math.max(log.endOffsetHeld, endOffset);
    }
    if (this.#seen.get(life) === appliedIndex) return;
    this.#seen.set(life, appliedIndex);
    const hasRemoval = this.#world.plan.model?.removal !== undefined;
    const rows = [{ log: 0 }, ...logTable.rows()].map((row) => {
      const { startOffset, endOffset, segments } = logs.stateOf(row.log);
      const files = hasRemoval ? segments.map((ref) => [ref.generation, ref.checksum]) : [];
      return { ...row, startOffset, endOffset, files };
    });
    const jobs = queues.all().map(({ queue, settings, done, skipped, jobs: pages, workers }) => {
      const parked = [...pages.parkedFrom(0)]
        .flat()
        .map((job) => [job.offset, job.state, job.atMs]);
      return [
        queue,
        Object.values(settings),
        done,
        skipped,
        pages,
        parked,
        [...workers.keys()].sort(),
      ];
    });
    const state = JSON.stringify([rows, cursors.rows(), jobs]);
    const known = this.#states.get(appliedIndex) ?? state;
    this.#states.set(appliedIndex, known);
    if (known === state) return;
    const what = `with entry ${appliedIndex} applied, its logs, cursors and queues are ${state}`;
    this.#world.violate("R-L1", `${name}: ${what}, but elsewhere ${known}`);
  }
}
