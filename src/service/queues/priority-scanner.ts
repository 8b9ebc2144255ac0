/**
 * Moves the positions of all levels past the jobs of other levels, even while no worker asks. So
 * an urgent job is found at once behind a long backlog. Now and then, it stores each level's floor
 * in the table, so that the next leader doesn't read the backlog again (ADR-0081).
 */
import type { PriorityClass, PriorityClassParts } from "./priority-class.js";
import { Tasks } from "./tasks.js";

/** Shares of `aheadMax`: after how many jobs it looks again, and stores the floors again. */
const shares = { look: 1 / 1000, store: 1 / 100 };

export class PriorityScanner {
  readonly #parts: PriorityClassParts;
  readonly #levels: readonly PriorityClass[];
  /** Apart from the queue's other tasks, which workers' calls wait for. */
  readonly #tasks: Tasks;
  /** How many jobs had been added or closed when the last look began. */
  #lookedAt = -Infinity;

  constructor(parts: PriorityClassParts, levels: readonly PriorityClass[]) {
    this.#parts = parts;
    this.#levels = levels;
    this.#tasks = new Tasks(parts.clock, parts.onChange);
  }

  close(): void {
    this.#tasks.close();
  }

  /** Call this when jobs were added or changed. */
  follow(): void {
    const { replica, queue, limits } = this.#parts;
    const { endOffset } = replica.logs.boundsOf(queue.log);
    const count = endOffset + queue.jobs.floor + queue.jobs.closedCount;
    if (count <= this.#lookedAt + limits.aheadMax * shares.look) return;
    this.#tasks.start("survey", async () => {
      await this.#look(endOffset);
      await this.#store();
      this.#lookedAt = count;
    });
  }

  /** The lowest position moves first, so that all share their reads. */
  async #look(to: number): Promise<void> {
    const { replica, queue, index } = this.#parts;
    while (!this.#tasks.isClosed) {
      for (const { floor, next } of this.#levels) next.skipClosed(floor.skipClosed());
      const [lowest] = this.#levels
        .flatMap(({ floor, next }) => [floor, next])
        .filter(({ offset, isAtJob }) => offset < to && !isAtJob)
        .sort((one, other) => one.offset - other.offset);
      if (lowest === undefined) return;
      if (lowest.seek()) await replica.budget.lane("queues").take(1);
      else await index.load(queue.log, lowest.offset);
    }
  }

  async #store(): Promise<void> {
    const { queue, limits, change } = this.#parts;
    const floors = this.#levels.map(({ floor }) => floor.offset);
    const gains = floors.map(
      (floor, nth) => floor - Math.max(queue.jobs.floor, queue.levelFloors?.[nth] ?? 0),
    );
    if (Math.max(...gains) > limits.aheadMax * shares.store)
      await change({ type: "levels", queue: queue.queue, floors }, 1);
  }
}
