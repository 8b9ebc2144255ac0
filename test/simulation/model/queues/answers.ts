/** Checks what a program is told about jobs: their states, and how many are in each. */
import type { JobStatus, QueueStatus } from "../../../../src/common/api/queues/queues.ts";
import type { Call } from "../call.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { Selection } from "./chains.ts";
import { isNoJob, skips } from "./queue-ledger.ts";
import type { Cause, JobEvent, TrueQueue } from "./queue-ledger.ts";
import type { Runs } from "./runs.ts";

/** A call that has just ended, and the queue that it names. */
interface Asked<T> {
  readonly handle: Handle;
  readonly name: string;
  readonly call: Pick<Call<T>, "beganAt"> & { readonly answer?: { readonly value: T } | undefined };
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

  /** `jobs()` has each selected job that existed throughout the call, and has it only once. */
  checkList(
    asked: Asked<readonly Pick<JobStatus, "offset" | "state">[]>,
    { key, keyPrefix }: Pick<Selection, "key" | "keyPrefix">,
  ): void {
    const { answer, beganAt } = asked.call;
    const queue = this.#queueOf(asked);
    if (answer === undefined || queue === undefined) return;
    const offsets = answer.value.map(({ offset }) => offset);
    const selected = queue.log.records.filter(
      (record) =>
        !isNoJob(record, beganAt) &&
        record.key === (key ?? record.key) &&
        (record.key ?? "").startsWith(keyPrefix ?? ""),
    );
    const expected = selected.filter((record) => {
      if (offsets.includes(record.offset)) return true;
      const now = this.#stateAfter(queue, record.offset, queue.eventsOf(record.offset).at(-1));
      return record.at < beganAt && now !== "finished" && !isNoJob(record, Infinity);
    });
    const truth = expected.map(({ offset }) => offset).join();
    if (offsets.join() !== truth)
      this.#scene.world.violate(
        "job-list",
        `${String(queue)} lists ${offsets.join()}, not ${truth}`,
      );
    for (const { offset, state } of answer.value)
      this.checkState({ ...asked, call: { beganAt, answer: { value: { state } } } }, offset);
  }

  #stateAfter(queue: TrueQueue, offset: number, event: JobEvent | undefined): string {
    const record = queue.log.records[offset];
    if (record === undefined) return "missing";
    if (offset < queue.from) return "finished";
    if (event === undefined) return this.#runs.dueMs(record) < Infinity ? "unfinished" : "dead";
    if (event.parked === undefined) return "finished";
    return event.parked.state === "dead" ? "dead" : "unfinished";
  }

  /** Each count lies between those at a step before the status was made and now. */
  checkCounts(handle: Handle, status: QueueStatus, beganAt: number): void {
    const { ledger, world } = this.#scene;
    const queue = ledger.queues.all.get(status.id);
    if (queue === undefined) return world.violate("stranger", `there is no queue ${status.id}`);
    handle.used(queue.log, "a status");
    if (!queue.isLive || (queue.rewinds !== undefined && queue.createdAt >= beganAt)) return;
    const { waiting, active, delayed, blocked = 0, dead, done, skipped, erased = 0 } = status;
    const records = queue.log.records.slice(queue.from);
    const oldCount = records.filter(({ at }) => at < beganAt).length;
    const rangeOf = (causes: readonly Cause[]): [number, number] => [
      queue.count(causes, beganAt),
      queue.count(causes),
    ];
    const [goneMin, goneMax] = rangeOf(["drop", "cancel", "pass"]);
    const { from = -1 } = queue.rewound ?? {};
    const ranges = [
      [done, ...rangeOf(["done", "result"])],
      [skipped, ...rangeOf(skips)],
      [erased, ...rangeOf(["erase"])],
      [
        waiting + active + delayed + blocked + dead + done + skipped + queue.goneCount,
        oldCount - goneMax,
        records.length - goneMin,
      ],
      [Math.min(waiting, active, delayed, dead), 0, Infinity],
      [status.rewoundTo ?? -1, from, from],
    ] as const;
    const wrong = ranges.find(([count, least, most]) => count < least || count > most);
    if (wrong === undefined) return;
    const truth = `${wrong[0]} should be from ${wrong[1]} to ${wrong[2]}`;
    world.violate("job-count", `${String(queue)} shows ${JSON.stringify(status)}, but ${truth}`);
  }
}
