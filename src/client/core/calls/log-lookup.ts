/**
 * Looks up and caches a log's id, which requests carry in addition to its name. The default log has
 * id 0.
 *
 * Invariant: the id is looked up on first use and never changes. If the log is deleted and a new
 * log gets its name, nothing that was meant for the old log reaches the new one. Requests carry the
 * name too, because a new cluster at the same addresses may give the id to another log.
 */
import { withTimeout } from "../../../common/abort.ts";
import { isWholeTopic, topicNameError } from "../../../common/api/log-description.ts";
import type { LogDescription, LogSettings } from "../../../common/api/log-description.ts";
import { present } from "../../../common/assert.ts";
import { ProglogError } from "../../../common/errors.ts";
import { Semaphore } from "../../../common/semaphore.ts";
import { AppendOrder } from "../writes/append-order.ts";
import { Readiness } from "../writes/workload.ts";
import type { CallOptions, Calls } from "./calls.ts";
import { errorIn } from "../support/error-context.ts";
import type { Context } from "../support/error-context.ts";
import { hasCode } from "../support/errors.ts";
import type { Consistency } from "../options/read-options.ts";
import { DeclaredSettings } from "./declared-settings.ts";
import type { Deadline } from "../servers/retries.ts";
import { askAny } from "../servers/route.ts";
import { SharedLookups } from "./shared-lookups.ts";

/** The name of the log that every cluster has. */
export const defaultLogName = "default";

const warningsMax = 32;
const lookupGraceMs = 50;

/** The part of a description that a table needs. */
export type Removals = Pick<LogDescription, "compact" | "purgeCount" | "tombstoneMs">;

/** An append that needs the id of its log. */
interface Finder extends Omit<Deadline, "deadlineMs"> {
  /** Default: `readTimeoutMs` after the start of its turn. */
  readonly deadlineMs?: number;
  /** False if its calls have ended meanwhile. They must not create the log then. */
  readonly isWanted?: () => boolean;
  /** The error from another append's lookup, which applies to this append too. */
  refusal?: ProglogError;
}

interface LogChange {
  readonly id: number;
  readonly isDeleted: boolean;
  /** When the call began. */
  readonly askedMs: number;
}

type Run = <T>(
  options: CallOptions,
  names: readonly string[],
  steps: (limits: Deadline) => Promise<T>,
  context?: Context,
) => Promise<T>;

export class LogLookup {
  readonly name: string;
  readonly context: Context;
  readonly calls: Calls;
  readonly order: AppendOrder;
  /** What the log's `ready()` waits for. */
  readonly readiness = new Readiness();
  /** Shares the lookups of reads, and the other ones of appends, such as that of a queue. */
  readonly lookups = new SharedLookups();
  /** If defined, the first call creates a missing log with these settings. */
  #newSettings: LogSettings | undefined;
  readonly #declared = new DeclaredSettings(this);
  /** Called when this log is evicted from the recently opened logs. */
  onUnused: (() => void) | undefined;
  #retainCount = 0;
  #isMissing = false;
  #partitions = 1;
  /** From the last error `tombstones-purged`. */
  #purgeCount = 0;
  #id: number | undefined;
  #foundMs: number | undefined;
  /** How often this client has deleted a log of this name. */
  #deletionCount = 0;
  /** True once the leader has confirmed that the log exists. */
  #isConfirmed = false;
  readonly #listeners: (() => void)[] = [];
  readonly #warnings = new Set<string>();
  readonly #holds = new Set<Promise<void>>();
  /** The appends that wait for the log's id. The buffers of the client limit their number. */
  readonly #finders = new Set<Finder>();
  readonly #findLock = new Semaphore({ placesMax: 1, waitingMax: Infinity });

  constructor(name: string, calls: Calls) {
    this.name = name;
    this.context = { log: name };
    this.calls = calls;
    this.order = new AppendOrder(calls.openAppends);
    if (name === defaultLogName) this.#id = 0;
  }

  /** Lets the first call create the log. If it exists, the settings are compared. */
  allowCreation(settings: LogSettings): void {
    this.#newSettings = { ...this.#newSettings, ...settings };
    this.#declared.add(settings);
    if (this.#id !== undefined) this.#declared.report();
  }

  /** The settings for a log that hasn't been found or created yet. */
  get creation(): LogSettings | undefined {
    return this.#id === undefined ? this.#newSettings : undefined;
  }

  /**
   * Keeps the log open even if nothing refers to it, because a new object would lack something that
   * later appends need. @param change 1 to begin, and -1 to end.
   */
  retain(change: 1 | -1): void {
    this.#retainCount += change;
    if (!this.#isMissing && this.#retainCount > 0) this.calls.retained.add(this);
    else this.calls.retained.delete(this);
  }

  /** Read the id only after it was found. */
  get id(): number {
    return present(this.#id, "a log is found before it is used");
  }

  /** True if `find` needn't ask anyone. */
  get isSure(): boolean {
    return (this.#id === 0 || this.#isConfirmed) && !this.mayBeRefused;
  }

  /** True until `find` has seen that the log keeps records for as long as `create` says. */
  get mayBeRefused(): boolean {
    return this.#declared.mustCheck;
  }

  #isFound(consistency: Consistency): boolean {
    return this.isSure || (consistency === "local" && this.#id !== undefined && !this.mayBeRefused);
  }

  /** Set while appends are on hold. Await it, and then check again. It never rejects. */
  get hold(): Promise<void> | undefined {
    return this.#holds.size === 0 ? undefined : this.#holds.values().next().value;
  }

  /** Makes this client's appends to the log wait. @returns A function that ends the wait. */
  holdAppends(): () => void {
    let release: () => void;
    const hold = new Promise<void>((resolve) => (release = resolve));
    this.#holds.add(hold);
    return () => {
      this.#holds.delete(hold);
      release();
    };
  }

  /** Handles the leader's answer to a change of the log with this name. */
  changed({ id, isDeleted, askedMs }: LogChange): void {
    if (isDeleted) this.#deletionCount += 1;
    if (this.#id === undefined || (id === this.#id && !isDeleted)) return;
    // A lower id is from a new cluster, unless the answer is late and means an earlier log.
    const isLate = id < this.#id && askedMs < (this.#foundMs ?? askedMs);
    if (!isLate) this.#miss();
  }

  /** Calls a function each time it turns out that the log was deleted. */
  onMissing(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /**
   * Marks the log as deleted. Call this only if that is certain, because later calls get new
   * producers, which aren't ordered with the old ones.
   */
  #miss(): void {
    if (this.#id === 0) return;
    this.#isMissing = true;
    this.calls.retained.delete(this);
    for (const listener of this.#listeners) listener();
  }

  /**
   * Handles an error from a request for this log. A log that was never found may yet be created.
   */
  note(error: unknown): void {
    if (this.#id !== undefined && hasCode(error, "unknown-log")) {
      const { log = this.name, logId = this.#id } = error.fields;
      if (log === this.name && logId === this.#id) this.#miss();
    }
    if (hasCode(error, "tombstones-purged")) this.#purgeCount = Number(error.fields["purgeCount"]);
  }

  /** Names this log in an `unknown-log` error, so that another log isn't mistaken for deleted. */
  owned(cause: ProglogError): ProglogError {
    const { code, message, outcome } = cause;
    if (code !== "unknown-log") return cause;
    const fields = { ...cause.fields, log: this.name, logId: this.id };
    return new ProglogError(code, message, { outcome, fields, cause });
  }

  /** Notes the error of this log's own requests, and adds its context. */
  watch<T>(requests: Promise<T>, options: CallOptions, context = this.context): Promise<T> {
    return requests.catch((error: unknown) => {
      throw this.noted(error, options, context);
    });
  }

  /** Returns the error that `watch` would throw. */
  noted(error: unknown, options: CallOptions, context = this.context): unknown {
    // A signal's reason may be about another log.
    if ((Object(options) as CallOptions).signal?.aborted !== true) this.note(error);
    return errorIn(error, context, options);
  }

  /** `Calls.run`, for steps that only ask about this log, and run none of the program's code. */
  readonly run: Run = (options, names, steps, context) =>
    this.watch(this.calls.run(options, names, steps), options, context);

  /** The same for `Calls.change`. */
  readonly change: Run = (options, names, steps, context) =>
    this.watch(this.calls.change(options, names, steps), options, context);

  /** Called if a node doesn't know the log. Makes the next call look up the log again. */
  doubt(): void {
    this.#isConfirmed = false;
  }

  /**
   * Finds the id, unless it is known. Creates the log if that is allowed.
   *
   * @param consistency With `local`, a node may answer without the leader.
   * @param use Only a call for a whole `topic` accepts the name of one with several partitions.
   * @throws ProglogError `unknown-log` if the log doesn't exist; `invalid-request` for a topic, or
   *   if the log is less safe than the option `create` says; the signal's reason.
   */
  async find(
    limits: Deadline,
    consistency: Consistency = "linearizable",
    use?: "topic",
  ): Promise<number> {
    const isLocal = consistency === "local";
    if (this.#isFound(consistency)) return this.#idFor(use);
    const { name, calls } = this;
    const wasFound = this.#id !== undefined;
    const deletionCount = this.#deletionCount;
    try {
      const { servers, transport } = calls.parts;
      const found = await askAny(servers, limits, (server, one) =>
        transport.findLog(server, name, consistency, one),
      )
        .then(({ id, partitions, settings }) => {
          this.#partitions = partitions;
          this.#declared.seen = settings;
          return id;
        })
        .catch(async (error: unknown) => {
          if (this.#id !== undefined || !hasCode(error, "unknown-log")) throw error;
          const settings = this.#newSettings;
          if (settings === undefined) throw error;
          // Somebody else may create the log meanwhile, with other settings.
          const ifNew = Object.keys(settings).length > 0 ? { ifNew: true } : {};
          const { log } = await calls.ask("putLog", { log: name, settings, ...ifNew }, limits);
          this.#declared.seen = log;
          return log.id;
        })
        .catch((error: unknown) => {
          if (wasFound || this.#id === undefined || !hasCode(error, "unknown-log")) throw error;
          // Another call has found the log since this one asked.
          return this.#id;
        });
      // The answer may name a log that the program already knows to be deleted.
      if (this.#id === undefined && deletionCount < this.#deletionCount)
        return await this.find(limits, consistency, use);
      // Another call may have found the log first.
      this.#id ??= found;
      this.#foundMs ??= calls.parts.clock.now();
      // Ids only rise, so a lower one is a late answer about an earlier log of this name.
      if (!wasFound && found < this.#id) return this.#idFor(use);
      if (found !== this.#id) throw this.#replaced();
      // Calls skip the lookup of a confirmed log, so they would miss the refusal of a topic.
      if (!isLocal && !this.#isWholeTopic) this.#isConfirmed = true;
      if (this.mayBeRefused) await this.#declared.check(limits);
      else this.#declared.report();
      return this.#idFor(use);
    } catch (error) {
      if (!limits.signal.aborted) this.note(error);
      throw error;
    }
  }

  /** Like `find`, but reads that start together share one lookup. @throws the errors of `find`. */
  findForRead(limits: Deadline, consistency: Consistency): Promise<number> {
    if (this.#isFound(consistency)) return this.find(limits, consistency);
    const { clock } = this.calls.parts;
    // The lookup's own error says more, so it gets a moment to arrive.
    const timeoutMs = Math.max(0, Math.ceil(limits.deadlineMs - clock.now())) + lookupGraceMs;
    const timeoutError = (): Error => {
      const detail = this.calls.withLastError("The lookup of the log timed out.");
      return new ProglogError("unavailable", detail, { outcome: null });
    };
    return withTimeout({ clock, timeoutMs, timeoutError, signal: limits.signal }, async (signal) =>
      this.lookups.share(consistency, { ...limits, signal }, async (one) =>
        this.find(one, consistency),
      ),
    );
  }

  /** Runs a read of a key once the log is found. If it already is, that costs no promise. */
  whenFound<T>(limits: Deadline, read: () => Promise<T>): Promise<T> {
    return this.isSure ? read() : this.findForRead(limits, "linearizable").then(read);
  }

  /**
   * Like `find`, but only one append asks at a time, and the others share its answer.
   *
   * @throws the errors of `find`.
   */
  async findForAppend(limits: Omit<Finder, "refusal">): Promise<void> {
    if (this.isSure) return;
    const finder: Finder = { ...limits };
    const ask = async (): Promise<void> => {
      if (finder.refusal !== undefined) throw finder.refusal;
      if (!this.isSure) await this.calls.lookups.run(limits.signal, async () => this.#ask(finder));
    };
    this.#finders.add(finder);
    await this.#findLock.run(limits.signal, ask).finally(() => this.#finders.delete(finder));
  }

  async #ask(finder: Finder): Promise<void> {
    if (finder.isWanted?.() === false) return;
    const { clock, readTimeoutMs } = this.calls.parts;
    const { signal, traceparent, deadlineMs = clock.now() + readTimeoutMs } = finder;
    // For a later append, the log may have been created after the answer.
    const earlier = [...this.#finders];
    const onFailure = (error: ProglogError): void => {
      for (const one of this.#finders) one.onFailure?.(error);
    };
    try {
      await this.find({ signal, traceparent, deadlineMs, onFailure });
    } catch (error) {
      const isRefusal = error instanceof ProglogError && !error.retryable && !signal.aborted;
      if (isRefusal && error.outcome !== "unknown") for (const one of earlier) one.refusal = error;
      throw error;
    }
  }

  get #isWholeTopic(): boolean {
    return isWholeTopic({ name: this.name, partitions: this.#partitions });
  }

  #idFor(use: "topic" | undefined): number {
    if (use !== "topic" && this.#isWholeTopic) throw topicNameError(this.name, this.#partitions);
    return this.id;
  }

  /** Warns the program of a likely mistake, at most once per `topic`. */
  warn(message: string, topic = message): void {
    if (this.#warnings.has(topic) || this.#warnings.size >= warningsMax) return;
    this.#warnings.add(topic);
    this.calls.warn(message);
  }

  /** Finds the log, and returns the fields that name it in a request. */
  async place(
    limits: Deadline,
    use?: "topic",
  ): Promise<{ readonly log: string; readonly logId: number }> {
    return { log: this.name, logId: await this.find(limits, "linearizable", use) };
  }

  /** Asks where the log starts. @throws ProglogError `unknown-log` if a later log has its name. */
  async startOffset(limits: Deadline): Promise<number> {
    const { id, startOffset } = await this.calls.ask("findLog", { log: this.name }, limits);
    if (id > this.id) throw this.#replaced();
    // A node that is behind may describe an earlier log of this name. Too low a start is safe.
    return id === this.id ? startOffset : 0;
  }

  /** Fetches the compaction settings. A lagging node's `purgeCount` may be low, which is safe. */
  async removals(limits: Deadline): Promise<Removals> {
    try {
      const log = await this.calls.ask("findLog", { log: this.name }, limits);
      return log.id === this.id ? log : {};
    } catch (error) {
      // A key-scoped token is denied this call. Its table assumes the worst, and learns from
      // errors.
      if (hasCode(error, "permission-denied"))
        return { compact: true, purgeCount: this.#purgeCount };
      throw error;
    }
  }

  #replaced(): ProglogError {
    const name = JSON.stringify(this.name);
    const detail = `The log ${name} was deleted, and a new log now has its name.`;
    return new ProglogError("unknown-log", detail);
  }
}
