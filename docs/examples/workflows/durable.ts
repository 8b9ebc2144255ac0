/**
 * Durable functions on proglog's public API. Copy this file (see docs/guide/workflows.md).
 * A run is one key of a log, the journal. Each record there is also a job that replays the function
 * from its start. A step is a job in its task's queue, and a timer is a delayed job. Both append
 * their result to the journal, in the commit that finishes them.
 */
import { setImmediate } from "node:timers/promises";

import { GiveUp, ProglogError, RetryAfter } from "proglog";
import type { AnyJob, Client, Milliseconds, QueueOptions, Transaction, WorkOptions } from "proglog";

/** The function gets this error if a step has thrown `GiveUp`, or has used up its attempts. */
export class StepFailed extends Error {}

export type Step = Readonly<{ run: string; id: string; signal: AbortSignal }>;

/** A task does the work of steps. Its input and its result must be JSON. */
export interface Task {
  run(input: never, step: Step): unknown;
  readonly queue?: Omit<QueueOptions, "order" | "only">;
}
type Tasks = Readonly<Record<string, Task>>;

/** All that a workflow's function may wait for. Each `id` must be unique in its run. */
export interface Steps<T extends Tasks> {
  call<Name extends keyof T & string>(
    task: Name,
    id: string,
    input: Parameters<T[Name]["run"]>[0],
  ): Promise<Awaited<ReturnType<T[Name]["run"]>>>;
  sleep(id: string, duration: Milliseconds): Promise<undefined>;
  /** Resolves with the first value that `send()` has sent under this name, even an earlier one. */
  receive<Value>(name: string): Promise<Value>;
}
type Flow<T extends Tasks, Input> = (steps: Steps<T>, input: Input) => Promise<unknown>;

type Entry =
  | { type: "start"; input: unknown }
  // A replay has added these steps, after it had read the journal up to the offset `seen`.
  | { type: "asked"; steps: { task: string; id: string }[]; seen: number }
  | { type: "result"; id: string; value?: unknown }
  | { type: "failure"; id: string; error: string }
  | { type: "signal"; name: string; value?: unknown }
  // The failures at these offsets no longer count, so their steps run again.
  | { type: "resume"; failures: number[] }
  | { type: "end"; state: "done" | "cancelled"; value?: unknown };
type Journal = readonly { offset: number; data: Entry }[];

const endOf = (journal: Journal) => journal.map(({ data }) => data).find((e) => e.type === "end");
const isRunning = (journal: Journal) => journal[0]?.data.type === "start" && !endOf(journal);
/** Stops the run if a value can't be stored, because a retry would only repeat the work. */
const giveUpIfInvalid = (error: unknown) => {
  const code = error instanceof ProglogError && error.code;
  throw code === "invalid-value" || code === "record-too-large" ? new GiveUp(String(error)) : error;
};

/** Runs the function against a journal. Returns its result, or the steps that it needs next. */
async function replay<T extends Tasks>(flow: Flow<T, never>, journal: Journal) {
  const wanted = new Map<string, { task: string; input: unknown; delayMs: Milliseconds }>();
  const asked = new Set<string>();
  const answers = new Map<string, PromiseWithResolvers<unknown>>();
  let answered = 0;
  const answer = (name: string) => {
    const one = answers.get(name) ?? Promise.withResolvers();
    // This also handles the failure of a step that the function awaits later, or never.
    if (!answers.has(name)) void Promise.allSettled([one.promise]).then(() => (answered += 1));
    answers.set(name, one);
    return one;
  };
  const call = (task: string, id: string, input: unknown, delayMs?: Milliseconds) => {
    if (delayMs === undefined) throw new Error("sleep() needs an id and a duration.");
    if (wanted.has(id)) throw new Error(`Two steps have the id "${id}". Give each its own.`);
    wanted.set(id, { task, input: structuredClone(input), delayMs });
    return answer(`step ${id}`).promise as Promise<never>;
  };
  const steps: Steps<T> = {
    call: (task, id, input) => call(task, id, input, 0),
    sleep: (id, duration) => call("_timer", id, null, duration),
    receive: (name) => answer(`signal ${name}`).promise as Promise<never>,
  };
  const retried = journal.flatMap(({ data }) => (data.type === "resume" ? data.failures : []));
  let end = undefined as PromiseSettledResult<unknown> | undefined;
  for (const { offset, data } of journal) {
    if (data.type === "start") {
      void Promise.allSettled([flow(steps, data.input as never)]).then(([one]) => (end = one));
    } else if (data.type === "asked") {
      const odd = data.steps.find(({ task, id }) => wanted.get(id)?.task !== task);
      if (odd && end?.status !== "rejected") {
        const [id, step] = [...wanted].find(([one]) => !asked.has(one)) ?? [];
        const has = `Offset ${offset} of the journal has the step "${odd.id}" (${odd.task})`;
        const wants = step ? `asks for "${id ?? ""}" (${step.task})` : "doesn't ask for it";
        throw new GiveUp(`${has}, but the function ${wants}.`);
      }
      for (const { id } of data.steps) asked.add(id);
    } else if (data.type === "failure") {
      if (retried.includes(offset)) asked.delete(data.id);
      else answer(`step ${data.id}`).reject(new StepFailed(`"${data.id}" failed: ${data.error}`));
    } else if (data.type === "result") answer(`step ${data.id}`).resolve(data.value);
    else if (data.type === "signal") answer(`signal ${data.name}`).resolve(data.value);
    // The function reacts to each record before it gets the next, so a race has only one winner.
    await setImmediate();
  }
  if (end?.status === "rejected") throw new GiveUp(String(end.reason), { cause: end.reason });
  if (!end && answered === answers.size)
    throw new GiveUp("The function awaits something other than steps.");
  return { end, next: [...wanted].filter(([id]) => !asked.has(id)) };
}

export class Workflow<T extends Tasks, Input> {
  readonly #client;
  readonly #flow;
  readonly #tasks;
  readonly journal;
  readonly replays;

  constructor(client: Client, name: string, tasks: T, flow: Flow<T, Input>) {
    const open = <Value>(log: string) =>
      client.log<Value>(log, { json: true, create: { keys: true } });
    const all: Tasks = { ...tasks, _timer: { run: () => undefined, queue: { attempts: 20 } } };
    this.#client = client;
    this.#flow = flow;
    this.journal = open<Entry>(name);
    // A burst of results costs only one replay.
    this.replays = this.journal.queue("replays", { only: "newest", attempts: 20 });
    this.#tasks = Object.entries(all).map(([taskName, task]) => {
      const log = open<{ id: string; input?: unknown }>(`${name}.${taskName}`);
      const attempts = task.queue?.attempts ?? 5;
      const queue = log.queue("steps", { ...task.queue, attempts, order: "none" });
      return { name: taskName, task, log, attempts, queue };
    });
  }

  queue(task: keyof T & string) {
    const found = this.#tasks.find(({ name }) => name === task);
    if (!found) throw new GiveUp(`The workflow has no task "${task}".`);
    return found.queue;
  }

  /** Starts a run. Returns false if it exists already, so it's safe to repeat. */
  async start(run: string, input: Input): Promise<boolean> {
    return this.#client.transaction(async (tx) => {
      if (await tx.last(this.journal, run)) return false;
      tx.produce(this.journal, { type: "start", input }, { key: run });
      return true;
    });
  }

  /** Sends a signal. Returns false if the run doesn't exist, or has ended. */
  async send(run: string, name: string, value: unknown): Promise<boolean> {
    return this.#append(run, { type: "signal", name, value });
  }

  /** Ends a run. A worker then cancels its steps and timers. Returns what `send` does. */
  async cancel(run: string): Promise<boolean> {
    return this.#append(run, { type: "end", state: "cancelled" });
  }

  /** Continues a stopped run with today's code, and retries the steps that have stopped it. */
  async resume(run: string): Promise<void> {
    await this.#client.transaction(async (tx) => {
      const { records } = await tx.read(this.journal, run);
      if (!isRunning(records) || (await this.replays.job({ key: run }))?.state !== "dead") return;
      // An earlier failure has to stay, because later steps may depend on it.
      const seen = records.reduce((at, { data }) => (data.type === "asked" ? data.seen : at), -1);
      const failed = records.filter(({ offset, data }) => offset > seen && data.type === "failure");
      const failures = failed.map(({ offset }) => offset);
      tx.produce(this.journal, { type: "resume", failures }, { key: run });
    });
    for (const { queue } of this.#tasks) await queue.retryDead({ key: run });
  }

  /** A run's state, and its unfinished and dead jobs. Undefined if the run doesn't exist. */
  async status(run: string) {
    const jobs: { task: string; id?: string; state: string; error?: string | null }[] = [];
    for (const { name, queue } of [{ name: "_replay", queue: this.replays }, ...this.#tasks]) {
      for await (const { data, state, error } of queue.jobs({ key: run }))
        jobs.push({ task: name, ...(data && "id" in data && { id: data.id }), state, error });
    }
    const { records } = await this.journal.stream(run).read();
    if (records[0]?.data.type !== "start") return undefined;
    const end = endOf(records);
    const isStopped = jobs.some(({ state }) => state === "dead");
    return { state: end?.state ?? (isStopped ? "stopped" : "running"), value: end?.value, jobs };
  }

  /** Stops and erases all runs whose keys start with the prefix. Repeat it after a failure. */
  async erase(runs: { keyPrefix: string }): Promise<void> {
    // First the journal, so that no replay adds steps. Steps may append to it until they're erased.
    await this.journal.erase(runs);
    for (const { log } of this.#tasks) await log.erase(runs);
    await this.journal.erase(runs);
  }

  /** Runs functions, steps and timers in this process. The options apply to each queue. */
  work(options: WorkOptions<unknown> = {}) {
    const workers = this.#tasks.map(({ task, attempts, queue }) =>
      queue.work(async (job) => {
        const { key: run = "", data, attempt, signal } = job;
        let entry: Entry;
        try {
          const value = await task.run(data.input as never, { run, id: data.id, signal });
          entry = { type: "result", id: data.id, value };
        } catch (error) {
          const isLast = error instanceof GiveUp || attempt >= attempts;
          if (!isLast || error instanceof RetryAfter || signal.aborted) throw error;
          entry = { type: "failure", id: data.id, error: String(error) };
        }
        await this.journal.produce(entry, { key: run, after: job }).catch(giveUpIfInvalid);
      }, options),
    );
    workers.push(this.replays.work(async (job) => this.#advance(job.key ?? "", job), options));
    const close = async (how?: { graceMs: Milliseconds }) => {
      await Promise.all(workers.map(async (worker) => worker.close(how)));
    };
    return { close, [Symbol.asyncDispose]: async () => close() };
  }

  async #advance(key: string, job: AnyJob): Promise<void> {
    await this.replays.dropDead({ key }); // Only the newest replay decides if the run is stopped.
    const { records } = await this.journal.stream(key).read();
    if (!isRunning(records)) {
      for (const { queue } of this.#tasks) await queue.cancel({ key, state: "any" });
      return;
    }
    const { end, next } = await replay(this.#flow, records);
    if (end) {
      const entry = { type: "end", state: "done", value: end.value } as const;
      await this.journal.produce(entry, { key, after: job });
    } else if (next.length > 0) {
      // A commit's size is limited. Its record causes another replay, which adds further steps.
      let room = 500_000;
      const fits = next.filter(([, step]) => (room -= JSON.stringify([step.input]).length) > 0);
      const batch = next.slice(0, Math.min(100, fits.length || 1));
      const steps = batch.map(([id, { task }]) => ({ task, id }));
      const seen = records.at(-1)?.offset ?? -1;
      const write = (tx: Transaction) => {
        for (const [id, { task, input, delayMs }] of batch)
          tx.add(this.queue(task), { id, input }, { key, delayMs });
        tx.produce(this.journal, { type: "asked", steps, seen }, { key });
      };
      await this.#client.transaction(write, { after: job }).catch(giveUpIfInvalid);
    }
  }

  async #append(run: string, entry: Entry): Promise<boolean> {
    if (!isRunning((await this.journal.stream(run).read()).records)) return false;
    await this.journal.produce(entry, { key: run });
    return true;
  }
}
