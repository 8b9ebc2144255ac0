/** Workers whose handlers end in every possible way. Each call of a handler is noted in `Runs`. */
import { partsOf } from "../../../../src/client/core/logs/log-base.ts";
import { GiveUp, heldJobOf, RetryAfter } from "../../../../src/client/core/queues/job.ts";
import type { AnyJob } from "../../../../src/client/core/options/append-options.ts";
import type { ConsumedRecord } from "../../../../src/client/grpc/record.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { parseLease } from "../../../../src/service/queues/leases.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import { anyKeys } from "../keys.ts";
import type { Program } from "../program.ts";
import { valueOf } from "../removal/names.ts";
import type { Write } from "../writes.ts";
import type { Chains } from "./chains.ts";
import type { QueuePlan } from "./plan.ts";
import type { Ending, Run, Runs } from "./runs.ts";

type Job = ConsumedRecord & AnyJob;

export interface WorkerParts {
  readonly scene: Scene;
  readonly runs: Runs;
  readonly chains: Chains;
  readonly plan: QueuePlan;
  readonly program: Program;
  readonly handle: Handle;
  readonly queue: ReturnType<Handle["api"]["queue"]>;
  /** The log for what handlers return. */
  readonly results?: Handle | undefined;
  /** True: every job is done at once. */
  readonly isDiligent: boolean;
  /** The worker holds on to a job with this key, until `goOn` is called. */
  readonly slowKey?: string | undefined;
}

export class Worker {
  readonly name: string;
  readonly beganAt: number;
  isDead = false;
  hasFailed = false;
  /** The key whose jobs don't end now. */
  slowKey: string | undefined;
  readonly #waiting: (() => void)[] = [];
  readonly #parts: WorkerParts;
  readonly #concurrency: number;
  readonly #running = new Set<Run>();
  readonly #runs = new WeakMap<Job, Run>();
  readonly #api: ReturnType<WorkerParts["queue"]["work"]>;

  constructor(parts: WorkerParts) {
    const { scene, program, queue, isDiligent } = parts;
    const { random } = program;
    this.#parts = parts;
    this.slowKey = parts.slowKey;
    this.beganAt = scene.ledger.now;
    this.name = `${program.name}'s worker of step ${this.beganAt}`;
    this.#concurrency = isDiligent ? 100 : random.pick([1, 2, 4, 20]);
    const timeoutMs = isDiligent || random.chance(0.5) ? undefined : random.pick([50, 500]);
    const options = { name: this.name, concurrency: this.#concurrency, timeoutMs };
    this.#note(`starts on ${queue.name} of ${String(parts.handle)}: ${JSON.stringify(options)}`);
    const onError = (error: unknown, job?: Job): void => {
      this.#note(`is told: ${String(error)}`);
      const run = job && this.#runs.get(job);
      if (run !== undefined && isLeaseLost(error)) run.wasInterrupted = true;
      if (error instanceof ProglogError ? error.code !== "internal" : isPlanned(error)) return;
      // A throw would only reach the worker, but an unhandled rejection ends the run.
      void Promise.reject(error);
    };
    if (parts.results !== undefined) hideStacks(parts.results);
    this.#api = queue.work(async (job) => this.#handle(job), { ...options, onError });
    this.#api.closed.catch(() => (this.hasFailed = true));
  }

  async close(graceMs: number): Promise<void> {
    await this.#parts.program.call(`close of ${this.name}`, this.#api.close({ graceMs }));
  }

  /** Closes the worker's client, as a deploy does, and ends its process. */
  async closeClient(): Promise<void> {
    const { program } = this.#parts;
    await program.call(`close of the client of ${this.name}`, program.client.close());
    this.die();
  }

  goOn(): void {
    this.slowKey = undefined;
    for (const end of this.#waiting.splice(0)) end();
  }

  /** Ends the worker's process. */
  die(): void {
    this.#note("dies");
    this.isDead = true;
    this.#parts.program.die();
    for (const run of this.#running) this.#letGo(Object.assign(run, { hasCrashed: true }));
  }

  #note(text: string): void {
    this.#parts.scene.world.note(this.#parts.program.name, "call", `${this.name} ${text}`);
  }

  #letGo(run: Run): void {
    run.heldUntil = Math.min(run.heldUntil, this.#parts.scene.ledger.now);
    this.#running.delete(run);
  }

  async #handle(job: Job): Promise<string | undefined> {
    const run = this.#begin(job);
    const abort = (): void => {
      this.#noteAbort(job, run);
      this.#letGo(run);
      if (job.signal.reason instanceof DOMException) withoutStack(job.signal.reason);
    };
    job.signal.addEventListener("abort", abort);
    if (job.signal.aborted) abort();
    if (job.key !== undefined && job.key === this.slowKey)
      await new Promise<void>((resolve) => void this.#waiting.push(resolve));
    const ending = this.#parts.isDiligent
      ? { type: "return" as const }
      : await this.#work(job, run);
    run.ending = ending;
    this.#letGo(run);
    this.#note(`ends job ${job.offset}: ${ending.type}`);
    if (ending.type === "throw") throw withoutStack(new Failure());
    if (ending.type === "give-up") throw withoutStack(new GiveUp("The job can't be done."));
    if (ending.type === "retry") throw withoutStack(new RetryAfter(ending.delayMs));
    return run.hasReturnedResult === true ? run.result?.records[0]?.value : undefined;
  }

  #noteAbort(job: Job, run: Run): void {
    const { runs, handle } = this.#parts;
    const reason: unknown = job.signal.reason;
    const { isCancelled = false, untilMs = 0 } = heldJobOf(job) ?? {};
    const isTimeout = reason instanceof DOMException && reason.name === "TimeoutError";
    if (!isCancelled && !isTimeout) run.wasInterrupted = true;
    if (!this.#running.has(run)) return;
    this.#note(`must give up job ${job.offset}: ${String(reason)}`);
    const isEarly =
      isLeaseLost(reason) && untilMs >= partsOf(handle.api).calls.parts.clock.now() + 1;
    // A listener's error would end the process, but an unhandled rejection only ends the run.
    if (isCancelled || isEarly) void Promise.resolve().then(() => runs.checkRevoked(run));
  }

  #begin(job: Job): Run {
    const { scene, runs, handle } = this.#parts;
    const { ledger, world } = scene;
    const { offset, key, attempt } = job;
    const lease = heldJobOf(job)?.lease ?? "";
    this.#note(`starts attempt ${attempt} of job ${offset}, key ${key ?? "none"}, lease ${lease}`);
    const queue = ledger.queues.of(parseLease(lease));
    const record = queue?.log.records[offset];
    if (
      queue?.name !== this.#parts.queue.name ||
      record?.value !== valueOf(job, job.text()) ||
      record.key !== key
    ) {
      return world.violate("wrong-read", `${this.name} gets ${job.text()} as job ${offset}`);
    }
    handle.used(queue.log, this.name);
    const grant = ledger.grants.all.get(lease);
    if (grant === undefined) return world.violate("stranger", `no leader has granted ${lease}`);
    const times = { beganAt: ledger.now, heldUntil: Infinity };
    const run = { worker: this, queue, record, attempt, grant, ...times };
    runs.begin(run);
    this.#running.add(run);
    this.#runs.set(job, run);
    scene.tally.reads += 1;
    if (this.#running.size <= this.#concurrency) return run;
    return world.violate("limit", `${this.name} runs more than ${this.#concurrency} jobs`);
  }

  /** A handler ignores its signal, so its result may come after its lease has ended. */
  async #work(job: Job, run: Run): Promise<Ending> {
    const { scene, program, plan, runs, results } = this.#parts;
    const { random } = program;
    const isLong = random.chance(plan.slowRate);
    if (isLong) await program.pause(random.between(0, 3 * plan.settings.leaseMs));
    else if (random.chance(0.5)) await program.pause(random.exponential(20));
    if (random.chance(plan.failureRate)) {
      const type = random.pick(["throw", "throw", "throw", "retry", "retry", "give-up"] as const);
      const delayMs = random.pick([0, 50, 400]);
      return type === "retry" ? { type, delayMs, dueMs: scene.ledger.wallMs + delayMs } : { type };
    }
    const { chainRate } = plan;
    if (chainRate !== undefined && job.key !== undefined && random.chance(chainRate)) {
      this.#parts.chains.announce(run);
      await program.pause(random.between(0, 4 * scene.world.plan.link.delayMsMax));
      return this.#append(job, run, scene.writes.make(this.#parts.handle, [job.key]));
    }
    if (results !== undefined && random.chance(0.5)) {
      const value = `result${runs.all.indexOf(run)}`;
      scene.writes.expect([value]);
      scene.world.count("results-returned");
      run.result = {
        handle: results,
        records: [{ value }],
        madeMs: scene.ledger.wallMs,
        calls: [],
      };
      run.hasReturnedResult = true;
      return { type: "return" };
    }
    if (!random.chance(plan.resultRate)) return { type: "return" };
    return this.#append(
      job,
      run,
      scene.writes.make(program.anyHandle(), anyKeys(program).slice(0, 1)),
    );
  }

  async #append(job: Job, run: Run, result: Write): Promise<Ending> {
    const { scene, program } = this.#parts;
    run.result = result;
    const { answer } = await scene.writes.send(program, result, { after: job });
    return { type: answer === undefined ? "throw" : "return" };
  }
}

class Failure extends Error {}

function isLeaseLost(error: unknown): boolean {
  return error instanceof ProglogError && error.code === "lease-lost";
}

function isPlanned(error: unknown): boolean {
  return [Failure, GiveUp, DOMException].some((kind) => error instanceof kind);
}

/** A stack would get into an entry, and make the run depend on paths and on the stack's limit. */
function withoutStack(error: Error): Error {
  return Object.assign(error, { stack: "" });
}

/** The same for the errors of the appends that a worker makes by itself. */
function hideStacks({ api }: Handle): void {
  const { transport } = partsOf(api);
  const append = transport.append.bind(transport);
  transport.append = async (...asked) =>
    append(...asked).catch((error: unknown) => {
      throw error instanceof Error ? withoutStack(error) : error;
    });
}
