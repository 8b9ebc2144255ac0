/**
 * Opens, lists, creates and deletes the logs of a client.
 *
 * Invariant: once a log is known to be deleted, its name gives a new object, because a new log may
 * get the name. Until then it gives the same object, which keeps the appends in order.
 *
 * Only recently opened logs are kept alive here. Any other lives while its lookup is reachable:
 * from the program's objects, from a pending call, or through `LogLookup.retain`.
 */
import type {
  CursorDescription,
  LogDescription,
  LogSettings,
} from "../../../common/api/log-description.ts";
import { pickSettings, settingNames, wrongSetting } from "../../../common/api/log-settings.ts";
import type { CursorsPage } from "../../../common/api/operations.ts";
import { millisecondsHint } from "../../../common/text/duration.ts";
import { withNumbers } from "../../../common/time-values.ts";
import type { WithDurations } from "../../../common/time-values.ts";
import type { CallOptions, Calls } from "../calls/calls.ts";
import { beforeChange, invalid } from "../support/errors.ts";
import type { ListCursorsOptions } from "./log-base.ts";
import { LogLookup } from "../calls/log-lookup.ts";
import { refuseUnknownOptions } from "../options/known-options.ts";
import { TypedView } from "./typed-log.ts";
import type { Kinds, PlainLog } from "./typed-log.ts";
import type { StandardSchema } from "../typed/validate.ts";
import { Values } from "../typed/values.ts";
import { refuseUndefined } from "../options/undefined-options.ts";
import { WeakValues } from "../support/weak-values.ts";

/** Options of `client.log()`. */
export interface LogOptions {
  /**
   * Creates the log on first use if it doesn't exist, which needs `admin` permission. Pass true, or
   * the settings for the new log. An existing log keeps its settings. If those delete records
   * sooner, its calls are refused. For other differences, `onWarning` is called.
   */
  readonly create?: boolean | WithDurations<LogSettings> | undefined;
}

/** Options of `client.log()` for values that a schema checks. */
export interface SchemaOptions<Input, Output> extends LogOptions {
  /** Any Standard Schema that validates synchronously. */
  readonly schema: StandardSchema<Input, Output>;
  /**
   * What an append stores. By default, that is the schema's output, which must be plain data or
   * dates, and must read back unchanged. `"output"` also allows instances of classes, and stores
   * their `toJSON`. `"input"` stores the value as it's given, even the fields that the schema
   * drops. Reads don't need this option.
   */
  readonly store?: "input" | "output" | undefined;
}

/** Options of `client.log()` for JSON values without validation. */
export interface JsonOptions extends LogOptions {
  readonly json: true;
}

/** The options of all forms of `client.log()`. */
export type OpenOptions = Partial<SchemaOptions<unknown, unknown> & JsonOptions>;

/**
 * Options of `client.createLog()`. If `retentionBytes` or `retentionMs` is left out, a new log
 * takes that setting from the leader's options. Without `keys`, a new log has no key index.
 */
export interface CreateLogOptions extends WithDurations<LogSettings>, CallOptions {
  /** True: an existing log gets the settings even if they delete records that it has now. */
  readonly force?: boolean | undefined;
}

/** Options of `client.logs()`. */
export interface ListLogsOptions extends CallOptions {
  /** Only logs whose names start with this. */
  readonly prefix?: string | undefined;
}

/** This many logs stay open even if nothing refers to them, so that they need no new lookup. */
export const recentLogsMax = 2048;
/** The most logs that a cluster can have. */
const logsMax = 10_001;

interface OpenLog<Log> {
  readonly log: Log;
  readonly lookup: LogLookup;
}

export class Logs<K extends Kinds, Log extends PlainLog<K>> {
  readonly #calls: Calls;
  readonly #make: (lookup: LogLookup) => Log;
  /** The logs that the program uses, by name. */
  readonly #open = new WeakValues<string, OpenLog<Log>>();
  /** The least recently opened comes first. */
  readonly #recent = new Set<LogLookup>();
  #recentMax = recentLogsMax;
  /** The names that have left `#recent`, oldest first, with the option `create` if it's unused. */
  readonly #evicted = new Map<string, LogSettings | undefined>();

  /** @param log The default log, whose lookup is `lookup`. */
  constructor(log: Log, lookup: LogLookup, make: (lookup: LogLookup) => Log) {
    this.#calls = lookup.calls;
    this.#make = make;
    this.#add({ log, lookup });
  }

  #add(known: OpenLog<Log>): OpenLog<Log> {
    const { lookup } = known;
    this.#open.set(lookup.name, known);
    // Through this listener, the lookup keeps `known` alive.
    lookup.onMissing(() => {
      if (this.#open.get(lookup.name) === known) this.#open.delete(lookup.name);
      this.#recent.delete(lookup);
      this.#evicted.delete(lookup.name);
    });
    return known;
  }

  #noteUse(lookup: LogLookup): void {
    this.#recent.delete(lookup);
    if (this.#recent.add(lookup).size <= this.#recentMax) return;
    const [oldest = lookup] = this.#recent;
    this.#recent.delete(oldest);
    oldest.onUnused?.();
    if (this.#evicted.set(oldest.name, oldest.creation).size <= logsMax) return;
    const [first = ""] = this.#evicted.keys();
    this.#evicted.delete(first);
  }

  /**
   * Grows the cache when the program reopens an evicted log. Each new object would otherwise take a
   * producer id, and make the cluster forget one of another client.
   */
  #noteReturn(lookup: LogLookup, isNew: boolean): void {
    const creation = this.#evicted.get(lookup.name);
    if (!this.#evicted.delete(lookup.name)) return;
    this.#recentMax = Math.min(this.#recentMax + 1, logsMax);
    // The program may give `create` once, and then open the log by its name alone.
    if (isNew && creation !== undefined) lookup.allowCreation(creation);
  }

  open(name: string, options: OpenOptions): Log | TypedView<unknown, unknown, K> {
    refuseUnknownOptions(options, ["create", "schema", "store", "json"]);
    checkName(name);
    const { schema, store, json = false } = options as OpenOptions & { readonly json?: unknown };
    if (typeof json !== "boolean") throw invalid("Option json must be true or false.");
    refuseUndefined("log", options);
    const settings = newSettingsOf(options.create);
    const isTyped = schema !== undefined || store !== undefined || json;
    const values = isTyped ? new Values(schema, store) : undefined;
    let known = this.#open.get(name);
    const isNew = known === undefined;
    if (known === undefined) {
      const lookup = new LogLookup(name, this.#calls);
      known = this.#add({ lookup, log: this.#make(lookup) });
    }
    this.#noteReturn(known.lookup, isNew);
    this.#noteUse(known.lookup);
    if (settings !== undefined) known.lookup.allowCreation(settings);
    return values === undefined ? known.log : new TypedView(known.log, values);
  }

  async list(options: ListLogsOptions): Promise<LogDescription[]> {
    return this.#calls.run(options, ["prefix"], async (limits) => {
      refuseUndefined("logs", options);
      const { prefix = "" } = options;
      checkName(prefix);
      const logs: LogDescription[] = [];
      for (;;) {
        const after = logs.at(-1)?.name ?? "";
        const page = await this.#calls.ask("listLogs", { prefix, after }, limits);
        logs.push(...page.logs);
        if (!page.hasMore) return logs;
      }
    });
  }

  async allCursors(options: ListCursorsOptions): Promise<CursorDescription[]> {
    return this.#calls.run(options, ["withLagMs"], async (limits) => {
      const cursors: CursorDescription[] = [];
      for (let after: string | null | undefined; after !== null;) {
        const page: CursorsPage = await this.#calls.ask(
          "listAllCursors",
          { after, withLagMs: options.withLagMs },
          limits,
        );
        cursors.push(...page.cursors);
        after = page.next;
      }
      return cursors;
    });
  }

  async create(name: string, options: CreateLogOptions): Promise<LogDescription> {
    const names = [...settingNames, "force"];
    return new LogLookup(name, this.#calls).change(options, names, async (limits) => {
      checkName(name);
      const { force } = options;
      if (force !== undefined && typeof force !== "boolean")
        throw invalid("Option force must be true or false.");
      const settings = settingsOf(options);
      const note = this.beginChange();
      const { log } = await this.#calls.ask("putLog", { log: name, settings, force }, limits);
      note({ name, id: log.id });
      return log;
    });
  }

  /**
   * Returns a callback for each log in the leader's answer. It marks earlier logs with the same
   * name as deleted.
   */
  beginChange({ isDeleted = false } = {}): (log: Pick<LogDescription, "name" | "id">) => void {
    const askedMs = this.#calls.parts.clock.now();
    return ({ name, id }) => this.#open.get(name)?.lookup.changed({ id, isDeleted, askedMs });
  }

  async delete(name: string, options: CallOptions): Promise<void> {
    const lookup = new LogLookup(name, this.#calls);
    await lookup.change(options, [], async (limits) => {
      checkName(name);
      const note = this.beginChange({ isDeleted: true });
      // With the log's id, a request that arrives late can't delete a later log. The lookup also
      // finds a server that answers, because an unanswered deletion can't be repeated.
      const logId = await beforeChange(lookup.find(limits, "linearizable", "topic"));
      await this.#calls.ask("deleteLog", { log: name, logId }, limits);
      note({ name, id: logId });
    });
  }
}

/** @throws ProglogError `invalid-request` */
function checkName(name: unknown): void {
  if (typeof name !== "string") throw invalid("The name of a log must be a string.");
}

/** Copies the settings that are given. @throws ProglogError `invalid-request` */
function settingsOf(given: WithDurations<LogSettings>): LogSettings {
  const settings = withNumbers(given);
  const wrong = wrongSetting(settings);
  if (wrong === undefined) return pickSettings(settings);
  const expected = wrong.isSwitch ? "true or false" : "a non-negative integer";
  const hint = wrong.name.endsWith("Ms") ? ` ${millisecondsHint(settings[wrong.name])}` : "";
  throw invalid(`Option ${wrong.name} must be ${expected}.${hint}`);
}

/** What the option `create` asks for; undefined if the log must exist. @throws ProglogError */
function newSettingsOf(create: LogOptions["create"] | null): LogSettings | undefined {
  if (typeof create !== "object" || create === null) return create === true ? {} : undefined;
  refuseUnknownOptions(create, settingNames);
  return settingsOf(create);
}
