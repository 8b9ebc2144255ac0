/**
 * Scans a queue's log in the background for the next job of each priority class, even while no
 * worker asks. So an urgent job is found at once behind a long backlog. It periodically stores each
 * class's floor in the table, so that the next leader doesn't read the backlog again (ADR-0119).
 */
import type { PriorityClass, PriorityClassParts } from "./priority-class.ts";
import { Tasks } from "./tasks.ts";

/**
 * The number of jobs between scans, and between stores of the floors, as fractions of `aheadMax`.
 */
const shares = { look: 1 / 1000, store: 1 / 100 };

export class PriorityScanner {
  readonly #parts: PriorityClassParts;
  readonly #classes: readonly PriorityClass[];
  /** Separate from the queue's other tasks, because workers' calls wait for those. */
  readonly #tasks: Tasks;
  /** How many jobs had been added or closed when the last scan began. */
  #scannedAt = -Infinity;

  constructor(parts: PriorityClassParts, classes: readonly PriorityClass[]) {
    this.#parts = parts;
    this.#classes = classes;
    this.#tasks = new Tasks(parts.clock, parts.onChange);
  }

  close(): void {
    this.#tasks.close();
  }

  /** Call this when jobs were added or changed. */
  jobsChanged(): void {
    const { replica, queue, limits } = this.#parts;
    const { endOffset } = replica.logs.boundsOf(queue.log);
    const count = endOffset + queue.jobs.floor + queue.jobs.closedCount;
    if (count <= this.#scannedAt + limits.aheadMax * shares.look) return;
    this.#tasks.start("priority-scan", async () => {
      await this.#scan(endOffset);
      await this.#store();
      this.#scannedAt = count;
    });
  }

  /** Always advances the lowest position, so that the classes share their reads. */
  async #scan(to: number): Promise<void> {
    const { replica, queue, index } = this.#parts;
    while (!this.#tasks.isClosed) {
      for (const { floor, next } of this.#classes) next.skipClosed(floor.skipClosed());
      const [lowest] = this.#classes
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
    const floors = this.#classes.map(({ floor }) => floor.offset);
    const gains = floors.map(
      (floor, nth) => floor - Math.max(queue.jobs.floor, queue.levelFloors?.[nth] ?? 0),
    );
    if (Math.max(...gains) > limits.aheadMax * shares.store)
      await change({ type: "levels", queue: queue.queue, floors }, 1);
  }
}
