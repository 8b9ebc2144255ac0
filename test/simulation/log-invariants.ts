/**
 * The invariants of the state machine. Nodes that have applied the same entries have the same logs,
 * with the same settings, bounds and segments, and the same rows in every table.
 */
import { isDeepStrictEqual } from "node:util";

import { tableKinds } from "../../src/state-machine/table.ts";
import type { Table, TableName } from "../../src/state-machine/table.ts";
import type { NodeLife, SimulatedNode } from "../../src/testing/simulated/node.ts";
import type { World } from "./world.ts";

const tableNames = Object.keys(tableKinds) as readonly TableName[];

export class LogInvariants {
  readonly #world: World;
  /** The logs and each table as text, by name and applied index. */
  readonly #states = new Map<string, string>();
  readonly #seen = new WeakMap<NodeLife, number>();

  constructor(world: World) {
    this.#world = world;
  }

  /** Checks the node that has just done a step. */
  check({ name, life }: SimulatedNode): void {
    const { namedLogs, hasNamedLogs } = this.#world;
    if (life === undefined) return;
    const { replica } = life.core;
    const { appliedIndex, logs } = replica;
    const { logTable } = replica.state;
    for (const log of namedLogs.values()) {
      if (!logs.has(log.id)) continue;
      const { startOffset, endOffset } = logs.stateOf(log.id);
      log.startOffsetSeen = Math.max(log.startOffsetSeen, startOffset);
      log.endOffsetHeld = Math.max(log.endOffsetHeld, endOffset);
    }
    // While a snapshot is being installed, the logs are ahead of the index. So a state counts only
    // in the step that reaches its index, even if the first named log appears later.
    if (this.#seen.get(life) === appliedIndex) return;
    this.#seen.set(life, appliedIndex);
    if (!hasNamedLogs) return;
    const hasRemoval = this.#world.plan.model?.removal !== undefined;
    const rows = [{ log: 0 }, ...logTable.rows()].map((row) => {
      const { startOffset, endOffset, segments } = logs.stateOf(row.log);
      const files = hasRemoval ? segments.map((ref) => [ref.generation, ref.checksum]) : [];
      return { ...row, startOffset, endOffset, files };
    });
    const compare = (part: string, state: unknown): void =>
      this.#compare(name, `${part} after entry ${appliedIndex}`, JSON.stringify(state));
    compare("logs", rows);
    for (const tableName of tableNames) {
      // The replica's types hide these methods from the services.
      const table = replica.state[tableName] as unknown as Table<never, unknown>;
      compare(tableName, [table.capture(), table.floors?.()]);
    }
    // These come from indexes, which a node that loads a checkpoint builds again.
    const names = rows.map(({ log }) => replica.state.schedules.namesOf(log));
    compare("names of schedules", names);
    const jobs = replica.state.queues.all().map(({ jobs: pages }) => [
      pages,
      pages
        .pageNumbers()
        .flatMap((page) => pages.parkedIn(page))
        .map((job) => [job.offset, job.state, job.atMs]),
    ]);
    compare("jobs", jobs);
  }

  #compare(name: string, part: string, state: string): void {
    const known = this.#states.get(part) ?? state;
    this.#states.set(part, known);
    // The fields of a loaded row may have another order.
    if (known === state || isDeepStrictEqual(JSON.parse(known), JSON.parse(state))) return;
    this.#world.violate("R-L1", `${name} has the ${part} ${state}, but others have ${known}`);
  }
}
