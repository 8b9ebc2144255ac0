/** Checks what a program is told about single jobs: their states, and that they are cancelled. */
import type { JobStatus } from "../../../../src/common/api/queues/queues.ts";
import type { Call } from "../call.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { TrueLog } from "../ledger.ts";
import { selects } from "./job-history.ts";
import type { Order } from "./job-history.ts";
import type { JobEvent, TrueQueue } from "./queue-ledger.ts";
import type { Runs } from "./runs.ts";

/** A call that has just ended, and the queue that it names. */
interface Asked<T> {
  readonly handle: Handle;
  readonly name: string;
  readonly call: Call<T>;
}

export class Answers {
  readonly #scene: Scene;
  readonly #runs: Runs;

  constructor(scene: Scene, runs: Runs) {
    this.#scene = scene;
    this.#runs = runs;
  }

  /** Undefined unless the same queue had the name during the whole call. */
  #queueOf({ handle, name, call }: Asked<unknown>): TrueQueue | undefined {
    return this.#scene.ledger.queues
      .live()
      .find(
        (queue) =>
          queue.name === name && handle.mayUse(queue.log) && queue.createdAt < call.beganAt,
      );
  }

  /** The job must have been in this state at some moment of the call. */
  checkState(asked: Asked<Pick<JobStatus, "state" | "outcome">>, offset: number): void {
    const { ledger, world } = this.#scene;
    const { answer, beganAt } = asked.call;
    const queue = this.#queueOf(asked);
    if (answer === undefined || queue === undefined) return;
    // Such a job keeps its outcome from before the rewind.
    if (offset < (queue.row.rewound?.from ?? 0)) return;
    const { state, outcome } = answer.value;
    const events = queue.eventsOf(offset);
    // job-history.ts checks the outcome that the table had. A trim may have passed the job since.
    const stored = offset < queue.from ? "skipped" : events.at(-1)?.outcome;
    const isKnown = offset >= (queue.row.knownFrom ?? Infinity);
    const isWrong = isKnown ? outcome !== stored : outcome === "done" && stored !== "done";
    if (state === "finished" && isWrong)
      world.violate(
        "job-outcome",
        `job ${offset} of ${String(queue)} shows ${outcome}, not ${stored}`,
      );
    const truths = [
      events.findLast(({ at }) => at < beganAt),
      ...events.filter(({ at }) => at >= beganAt),
    ].map((event) => this.#stateAfter(queue, offset, event));
    const isPossible =
      state !== "active" ||
      [...ledger.grants.all.values()].some(
        (grant) => grant.queue === queue.id && grant.offset === offset,
      );
    const hasEnded = state === "finished" || state === "dead";
    if (isPossible && truths.includes(hasEnded ? state : "unfinished")) return;
    const truth = `since step ${beganAt}, it was ${truths.join(", then ")}`;
    world.violate("job-status", `job ${offset} of ${String(queue)} shows ${state}, but ${truth}`);
  }

  #stateAfter(queue: TrueQueue, offset: number, event: JobEvent | undefined): string {
    const record = queue.log.records[offset];
    if (record === undefined) return "missing";
    if (offset < queue.from) return "finished";
    if (event === undefined) return this.#runs.dueMs(record) < Infinity ? "unfinished" : "dead";
    if (event.parked === undefined) return "finished";
    return event.parked.state === "dead" ? "dead" : "unfinished";
  }

  /**
   * Once a cancellation in any state is acknowledged, each selected job that was there before the
   * call is finished. grants.ts checks that such a job gets no lease.
   */
  checkCancelled(order: Order): void {
    const { call, state } = order;
    const queue = this.#queueOf(order);
    if (state !== "any" || call.answer === undefined || queue === undefined) return;
    const left = queue.log.records
      .slice(queue.from, this.#acknowledgedEnd(queue.log, call.beganAt))
      .filter((record) => selects(order, record))
      .find(({ offset }) => queue.eventsOf(offset).every(({ parked }) => parked !== undefined));
    if (left === undefined) return;
    const what = `outlasts the cancellation of step ${call.beganAt}, which was acknowledged`;
    this.#scene.world.violate("job-cancelled", `job ${left.offset} of ${String(queue)} ${what}`);
  }

  /** The end of the last append to a log that was acknowledged before a step. */
  #acknowledgedEnd(log: TrueLog, at: number): number {
    const { writes } = this.#scene;
    const ends = writes.all
      .filter(({ calls }) => calls.some(({ answer, endedAt }) => answer && endedAt < at))
      .flatMap((write) => {
        const [first] = writes.copiesOf(write);
        return first?.log === log ? first.offset + write.records.length : [];
      });
    return Math.max(0, ...ends);
  }
}
