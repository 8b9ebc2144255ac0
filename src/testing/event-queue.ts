/**
 * The events of a simulation, ordered by time, and then by the order in which they were scheduled.
 * The queue is a binary heap.
 */

/** The owner of an event. */
export interface EventOwner {
  /** If true, the owner's events are dropped. */
  readonly isGone: boolean;
  /** If true, the owner's events are passed to `withhold` instead of being run. */
  readonly isPaused: boolean;
  withhold(event: SimulatedEvent): void;
}

export interface SimulatedEvent {
  atMs: number;
  readonly sequence: number;
  readonly run: () => void;
  readonly owner: EventOwner | undefined;
  isCancelled: boolean;
}

export class EventQueue {
  readonly #heap: SimulatedEvent[] = [];

  /** Returns the first event that can still run, and drops the others before it. */
  peek(): SimulatedEvent | undefined {
    for (;;) {
      const first = this.#heap[0];
      if (first === undefined || !(first.isCancelled || first.owner?.isGone === true)) return first;
      this.pop();
    }
  }

  push(event: SimulatedEvent): void {
    const heap = this.#heap;
    let at = heap.length;
    heap.push(event);
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const above = heap[parent];
      if (above === undefined || !isBefore(event, above)) break;
      heap[at] = above;
      at = parent;
    }
    heap[at] = event;
  }

  pop(): SimulatedEvent | undefined {
    const heap = this.#heap;
    const first = heap[0];
    const last = heap.pop();
    if (first === undefined || last === undefined || heap.length === 0) return first;
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      const left = heap[child];
      const right = heap[child + 1];
      if (left === undefined) break;
      let least = left;
      if (right !== undefined && isBefore(right, left)) {
        child += 1;
        least = right;
      }
      if (!isBefore(least, last)) break;
      heap[at] = least;
      at = child;
    }
    heap[at] = last;
    return first;
  }
}

function isBefore(one: SimulatedEvent, other: SimulatedEvent): boolean {
  return one.atMs < other.atMs || (one.atMs === other.atMs && one.sequence < other.sequence);
}
