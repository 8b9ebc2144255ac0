/**
 * Events of queues. The end of each attempt has exactly one, in its own entry, and nothing else has
 * any. `history()` returns them, and an erasure of their job's key takes them along.
 */
import type { JobEvent as Stored } from "../../../../src/common/api/queues/job-events.ts";
import { decodeRecord } from "../../../../src/common/record.ts";
import { ReplicaDisk } from "../../../../src/replica/replica-disk.ts";
import { crashError } from "../../../../src/service/queues/crashes.ts";
import type { Scene } from "../feature.ts";
import type { TrueRecord } from "../ledger.ts";
import type { Program } from "../program.ts";
import { eventLogOf, isEventLog } from "./plan.ts";
import { isInterruption } from "./queue-ledger.ts";
import type { JobEvent, TrueQueue } from "./queue-ledger.ts";
import type { Runs } from "./runs.ts";
import type { WorkerParts } from "./workers.ts";

export class Events {
  readonly #scene: Scene;
  readonly #runs: Runs;
  /** True once a leader has left out events because of full disks. */
  #mayLackSome = false;

  constructor(scene: Scene, runs: Runs) {
    this.#scene = scene;
    this.#runs = runs;
  }

  /** @returns A function that ends the watch. */
  watch(): () => void {
    const disks = ReplicaDisk.prototype;
    const borrow = Reflect.get(disks, "borrow");
    const excuse = (): void => void (this.#mayLackSome = true);
    disks.borrow = function (bytes) {
      const hasRoom = borrow.call(this, bytes);
      if (!hasRoom && this.refusal() !== undefined) excuse();
      return hasRoom;
    };
    return () => void (disks.borrow = borrow);
  }

  async createLog(program: Program, jobsLog: string): Promise<void> {
    const name = eventLogOf(jobsLog);
    if (this.#scene.ledger.liveLog(name) !== undefined) return;
    const creating = program.client.createLog(name, { keys: true, tombstoneMs: 100 });
    const call = program.begin(`creation of ${name}`, creating);
    this.#scene.creations.push({ name, call });
    await call.ended;
  }

  async history(program: Program, place: Pick<WorkerParts, "handle" | "queue">, offset: number) {
    const { ledger, world } = this.#scene;
    const { handle, queue } = place;
    const what = `history of job ${offset} of ${queue.name} through ${String(handle)}`;
    const { answer, beganAt } = await program.call(what, queue.history(offset));
    if (answer === undefined) return;
    const texts = answer.value.map((event) => JSON.stringify(event));
    const stored = this.#stored();
    const isRight = (one: TrueQueue): boolean => {
      const { id, name, log } = one;
      const since = one.homeOf(offset).createdAt;
      const all = stored.get(`${id}/${offset}`) ?? [];
      const isErased = log.records[offset] !== undefined && erasureOf(log.records[offset]);
      const wanted = all.filter(
        ({ at, value, removed }) =>
          texts.includes(value) || (since < at && at < beganAt && !removed && !isErased),
      );
      return name === queue.name && wanted.map(({ value }) => value).join() === texts.join();
    };
    if (texts.length > 0) world.count("histories");
    if (![...ledger.queues.all.values()].some((one) => handle.mayUse(one.log) && isRight(one)))
      world.violate("job-events", `the ${what} is ${texts.join()}`);
  }

  /** By the header that names their job. */
  #stored(): Map<string, TrueRecord[]> {
    const stored = new Map<string, TrueRecord[]>();
    for (const { records } of [...this.#scene.ledger.logs.values()].filter(isEventLog)) {
      for (const record of records.filter(({ kind }) => kind !== "erasure")) {
        const { headers } = decodeRecord(Buffer.from(record.bytes, "latin1"), 0);
        const job = headers?.["proglog-job"] ?? "";
        stored.set(job, [...(stored.get(job) ?? []), record]);
      }
    }
    return stored;
  }

  judge(): void {
    const { ledger, world } = this.#scene;
    const stored = this.#stored();
    for (const queue of ledger.queues.all.values()) {
      for (const job of queue.log.records.slice(queue.from)) {
        const fault = this.#faultOf(queue, job, stored.get(`${queue.id}/${job.offset}`) ?? []);
        if (fault !== undefined)
          world.violate("job-events", `job ${job.offset} of ${String(queue)} ${fault}`);
      }
    }
    const [extra] = [...stored.values()].flat();
    if (extra !== undefined)
      world.violate("job-events", `no attempt's end explains ${extra.value}`);
  }

  /** Takes the events that belong to the ends of the job's attempts out of the list. */
  #faultOf(queue: TrueQueue, job: TrueRecord, records: TrueRecord[]): string | undefined {
    const changes = queue.eventsOf(job.offset);
    // The table can't tell these from their repeats by the attempt's number, but the handlers can.
    const postponed = records.filter(({ value }) => value.includes('"outcome":"postponed"'));
    const asked = this.#runs.all.filter(
      (run) =>
        run.queue.id === queue.id &&
        run.record === job &&
        (run.ending?.type === "retry" || run.wasInterrupted === true),
    );
    if (postponed.length > asked.length)
      return "has more postponements than its handlers asked for";
    for (const [nth, end] of changes.entries()) {
      if (end.rewinds !== queue.rewinds) continue;
      const isDeadAtOnce = end.cause === "park" && end.parked?.state === "dead";
      if (!isDeadAtOnce && !["done", "result", "fail"].includes(end.cause)) continue;
      const record = records[0]?.index === end.index ? records.shift() : undefined;
      if (record === undefined) {
        if (this.#isOwed(queue, job, end)) return `has no event for ${JSON.stringify(end)}`;
        continue;
      }
      const before = changes[nth - 1]?.parked;
      if (!this.#fits(record, { queue, job, end, before }))
        return `has the event ${record.key}=${record.value} for ${JSON.stringify(end)}`;
      const erasure = record.key === job.key ? erasureOf(job) : undefined;
      if (erasure !== undefined && erasureOf(record)?.index !== erasure.index)
        return `is erased, but its event at ${record.offset} isn't`;
      this.#scene.world.count(`events after ${end.cause}`);
    }
    return undefined;
  }

  /** An end that was on its way while events were turned on may lack one. */
  #isOwed(queue: TrueQueue, job: TrueRecord, end: JobEvent): boolean {
    const { logs } = this.#scene.ledger;
    const grants = this.#runs
      .of(queue, job)
      .map(({ grant }) => grant.at)
      .filter((at) => at < end.at);
    const since = Math.max(job.at, ...grants);
    const wasOn = queue.settings.every(
      ({ at, events }, nth) =>
        events || at > end.at || (queue.settings[nth + 1]?.at ?? Infinity) < since,
    );
    const hasLog = [...logs.values()].some(
      ({ name, createdAt, deletedAt }) =>
        name === eventLogOf(queue.log.name) && createdAt < end.at && end.at < deletedAt,
    );
    const isErased = (erasureOf(job)?.index ?? Infinity) <= end.index;
    return wasOn && hasLog && !isErased && !this.#mayLackSome;
  }

  #fits(
    { key, value }: TrueRecord,
    {
      queue,
      job,
      end,
      before,
    }: { queue: TrueQueue; job: TrueRecord; end: JobEvent; before: JobEvent["parked"] },
  ): boolean {
    const { ledger, world } = this.#scene;
    const event = JSON.parse(value) as Stored;
    const { parked, cause, index } = end;
    const attempt = (before?.attempts ?? 0) + 1;
    const isPostponed =
      cause === "fail" &&
      parked?.attempts === attempt - 1 &&
      (parked.error !== crashError || isInterruption(before, parked));
    const outcome = isPostponed ? "postponed" : (parked?.state ?? "done");
    const hasErasure = queue.log.records.some(({ kind }) => kind === "erasure");
    const mayLackKey = job.key === undefined || hasErasure || world.plan.flipsBits;
    const hasResult = [...ledger.logs.values()].some(
      ({ name, records }) =>
        name === event.result?.log && records[event.result.offset]?.index === index,
    );
    const { addedAtMs, startedAtMs = addedAtMs, endedAtMs } = event;
    return (
      [event.queue, event.offset, event.attempt, event.outcome].join() ===
        [queue.name, job.offset, attempt, outcome].join() &&
      (key === job.key || (mayLackKey && key === `${queue.id}/${job.offset}`)) &&
      (event.error === undefined) === (outcome === "done") &&
      hasResult === (cause === "result") &&
      addedAtMs <= startedAtMs &&
      startedAtMs <= endedAtMs
    );
  }
}

/** The tombstone of the first erasure that covers a record. */
function erasureOf({ log, offset, key }: TrueRecord): TrueRecord | undefined {
  return log.records.slice(offset + 1).find((one) => one.kind === "erasure" && one.key === key);
}
