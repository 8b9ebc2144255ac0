/**
 * Merges the records of several partitions into one sequence.
 *
 * Invariants: each partition keeps its order. A consumer is asked for a record only after its
 * previous one has been taken, so a slow reader slows down all of them. Every consumer is closed at
 * the end.
 */
import type { RecordLoop } from "../../../client/grpc/client-log.ts";
import type { ConsumedRecord } from "../../../client/grpc/record.ts";
import { mapConcurrent } from "../../../common/map-concurrent.ts";

/** A record, and the position of its consumer in the list. */
export interface Found {
  readonly record: ConsumedRecord;
  readonly at: number;
}

/**
 * Yields the records by the time of their append, and those of the same time by partition.
 *
 * @param onAnswer Is called when a partition has its first record, or has ended without one.
 */
export async function* byTime(
  loops: readonly RecordLoop[],
  onAnswer: () => void,
): AsyncGenerator<Found, void> {
  /** The next record of each consumer that has one. The earliest is last. */
  const heads: Found[] = [];
  const pull = async (at: number): Promise<void> => {
    const result = await loops[at]?.next();
    if (result === undefined || result.done === true) return;
    const found = { record: result.value, at };
    heads.splice(heads.findLastIndex((head) => isLater(head, found)) + 1, 0, found);
  };
  try {
    await mapConcurrent(loops, async (_, at) => pull(at).then(onAnswer));
    for (let head = heads.pop(); head !== undefined; head = heads.pop()) {
      yield head;
      await pull(head.at);
    }
  } finally {
    await closeAll(loops);
  }
}

function isLater(one: Found, other: Found): boolean {
  return (one.record.timestampMs - other.record.timestampMs || one.at - other.at) > 0;
}

/** Yields the records as they arrive. A merge by time would wait for partitions that are quiet. */
export async function* byArrival(loops: readonly RecordLoop[]): AsyncGenerator<Found, void> {
  const arrived: { readonly at: number; readonly result: ReturnType<RecordLoop["next"]> }[] = [];
  let wake = (): void => undefined;
  const pull = (at: number): void => {
    const result = loops[at]?.next();
    const arrive = (): void => {
      if (result !== undefined) arrived.push({ at, result });
      wake();
    };
    result?.then(arrive, arrive);
  };
  try {
    for (const at of loops.keys()) pull(at);
    for (let open = loops.length; open > 0;) {
      const first = arrived.shift();
      if (first === undefined) {
        await new Promise<void>((resolve) => (wake = resolve));
        continue;
      }
      const result = await first.result;
      if (result.done === true) open -= 1;
      else {
        yield { record: result.value, at: first.at };
        pull(first.at);
      }
    }
  } finally {
    await closeAll(loops);
  }
}

async function closeAll(loops: readonly RecordLoop[]): Promise<void> {
  await Promise.all(loops.map(async (loop) => loop.return()));
}
