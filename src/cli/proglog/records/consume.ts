/**
 * `proglog consume`: prints the records of a log or a topic, or those that a search finds.
 *
 * A slow reader of standard output slows down the reading of the log. If that reader goes away, the
 * command ends with exit code 0. After a signal, the exit code is 0 with `--follow`, and 130
 * without it.
 *
 * The command fails if no node answers within `--timeout` at the start. After the first answer, a
 * command with `--follow` waits indefinitely. Without `--follow`, the command fails if nothing
 * arrives for the length of `--timeout`.
 *
 * With `--cursor`, the command holds the cursor while it runs. It waits for the cursor without a
 * time limit, and fails if it loses the cursor to another reader. It releases the cursor when it
 * ends, even after an error. With `--shared`, it prints its part of the keys.
 */
import type { Argv } from "yargs";

import { UsageError } from "../../../common/usage-error.ts";
import type { KeyOptions, SearchOptions } from "../../../client/core/options/key-options.ts";
import type { Consistency, ConsumeOptions } from "../../../client/core/options/read-options.ts";
import type { RecordLoop } from "../../../client/grpc/client-log.ts";
import type { ConsumedRecord } from "../../../client/grpc/record.ts";
import { containsBytesMax } from "../../../common/api/keys/keys.ts";
import { topicOf } from "../../../common/api/log-description.ts";
import { withDetails } from "../../../common/api/record-details.ts";
import { isStub } from "../../../common/api/cleaning/removal.ts";
import { refuseUnixTime } from "../../../common/api/unix-time.ts";
import { present } from "../../../common/assert.ts";
import { ProglogError } from "../../../common/errors.ts";
import { mapConcurrent } from "../../../common/map-concurrent.ts";
import type { LogRecord } from "../../../common/record.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import type { Session, ProglogCommand } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { filterOf, integerOf, isOn, logFlag, textFlag, textOf } from "../flags.ts";
import { Progress } from "../progress.ts";
import { cursorBatchMax, CursorOutput } from "../cursors/output.ts";
import { byArrival, byTime } from "./merge.ts";
import type { Found } from "./merge.ts";
import { logsWithHoles, partitionsOf } from "./partitions.ts";
import {
  bounded,
  boundForms,
  boundsOf,
  checkOrder,
  countsOf,
  flagsToContinue,
  isCountFromEnd,
  pastHoles,
} from "./ranges.ts";
import type { Range, RangeBounds } from "./ranges.ts";
import { lineOf } from "./record-line.ts";
import { StallTimeout } from "./stall-timeout.ts";

const lineBreak = Buffer.from("\n");
/** How long a command that works without a leader waits for the list of logs, which needs one. */
const leaderlessMs = 1000;
/** Flags that can't be combined. */
const conflicts = [
  ["raw", "json"],
  ["from", "cursor"],
  ["key", "key-prefix"],
  ["topic", "log"],
  ["topic", "cursor"],
  ["to", "follow"],
  ["shared", "exclusive"],
  ["shared", "limit"],
] as const;

interface ConsumePlan {
  /** The name of a topic, to read instead of one log. */
  readonly topic: string | undefined;
  readonly from: RangeBounds | undefined;
  readonly to: RangeBounds | undefined;
  /** The name of a cursor, to use instead of `from`. */
  readonly cursor: string | undefined;
  /** True: wait until no other reader has the cursor, and claim it. */
  readonly exclusive: boolean;
  /** True: divide the keys with the cursor's other consumers. */
  readonly shared: boolean;
  /** Which records to print; undefined for all. */
  readonly search: (KeyOptions & SearchOptions) | undefined;
  readonly limit: number;
  readonly follow: boolean;
  readonly consistency: Consistency;
  /** `line`: the bytes and a line break. `raw`: only the bytes. */
  readonly form: "line" | "raw" | "json";
}

export const consumeCommand: ProglogCommand = {
  usage: "consume",
  takesLog: true,
  summary: "Print records",
  examples: [
    ["proglog consume", "the log, a record per line"],
    ["proglog consume --from -10 --follow", "the last ten, then new ones"],
    ["proglog consume --from 42 --limit 1 --json", "record 42 with key and headers"],
    ["proglog consume --from 42 --limit 1 --raw", "only the bytes of record 42"],
    ["proglog consume --key order-7", "only the records with this key"],
    ["proglog consume --contains ada --from -1h", "search the last hour"],
    ["proglog consume --topic orders --json", "all partitions of a topic"],
    ["proglog consume --cursor audit -f", "one consumer at a time"],
    ["proglog consume --cursor trips --shared -f", "one of a consumer group"],
  ],
  addFlags: (yargs: Argv) =>
    yargs
      .option("log", logFlag)
      .option("topic", { ...textFlag, describe: "Read all partitions of this topic, by time" })
      .option("from", {
        ...textFlag,
        describe: `Where to start: ${boundForms}`,
        defaultDescription: "earliest",
      })
      .option("to", { ...textFlag, describe: "End before this offset or time, as for --from" })
      .option("cursor", {
        ...textFlag,
        describe: "Start at this cursor, and move it past the printed records",
      })
      .option("exclusive", {
        boolean: true,
        describe: "Wait until the cursor is free, and claim it; --no-exclusive: don't",
        defaultDescription: "true with --cursor",
      })
      .option("shared", {
        boolean: true,
        describe: "Divide the keys with the cursor's other consumers, as a consumer group",
      })
      .option("key", { ...textFlag, describe: "Only records with this key" })
      .option("key-prefix", {
        ...textFlag,
        describe: "Only records whose keys start with this",
      })
      .option("contains", {
        ...textFlag,
        describe: "Only records whose values contain this string",
      })
      .option("limit", { ...textFlag, describe: "Stop after this many records" })
      .option("follow", {
        boolean: true,
        alias: "f",
        describe: "Wait for new records at the end, until Ctrl-C",
      })
      .option("local", {
        boolean: true,
        describe: "Take the end of the log from one node. Works without a leader",
      })
      .option("json", {
        boolean: true,
        describe: "Print a line of JSON for each record",
      })
      .option("raw", { boolean: true, describe: "Print only the bytes, without line breaks" }),
  plan: (split) => {
    const plan = planOf(split);
    return async (session) => new Consumption(plan, session).run();
  },
};

/** @throws UsageError */
function planOf(split: SplitArguments): ConsumePlan {
  const isGiven = (flag: string): boolean => typeof split[flag] === "string" || isOn(split, flag);
  const [one, other] = conflicts.find((flags) => flags.every(isGiven)) ?? [];
  if (one !== undefined) throw new UsageError(`Use --${one} or --${other}, not both.`);
  const [topic, cursor] = [textOf(split, "topic"), textOf(split, "cursor")];
  if (topic !== undefined && topicOf(topic) !== topic) {
    throw new UsageError(`${topic} is a partition. Read it with --log.`);
  }
  if (isOn(split, "exclusive") && cursor === undefined)
    throw new UsageError("--exclusive needs --cursor.");
  const shared = isOn(split, "shared");
  const exclusive = cursor !== undefined && !shared && split["exclusive"] !== false;
  if (shared && (cursor === undefined || !isOn(split, "follow")))
    throw new UsageError("--shared needs --cursor and --follow.");
  const max = Number.MAX_SAFE_INTEGER;
  return {
    topic,
    from: boundsOf(split, "from"),
    to: boundsOf(split, "to"),
    cursor,
    exclusive,
    shared,
    search: searchOf(split),
    limit: integerOf(split, "limit", { min: 1, max }) ?? Infinity,
    follow: isOn(split, "follow"),
    consistency: isOn(split, "local") ? "local" : "linearizable",
    form: isOn(split, "raw") ? "raw" : isOn(split, "json") ? "json" : "line",
  };
}

/** @throws UsageError */
function searchOf(split: SplitArguments): ConsumePlan["search"] {
  const [key, keyPrefix] = [textOf(split, "key"), filterOf(split, "key-prefix")];
  const contains = filterOf(split, "contains");
  if (Buffer.byteLength(contains ?? "") > containsBytesMax) {
    throw new UsageError(`--contains takes at most ${containsBytesMax} bytes.`);
  }
  const given = Object.entries({ key, keyPrefix, contains }).filter(
    ([, text]) => text !== undefined,
  );
  return given.length > 0 ? { ...Object.fromEntries(given), scan: true } : undefined;
}

class Consumption {
  readonly #plan: ConsumePlan;
  readonly #session: Session;
  readonly #stallTimeout: StallTimeout;
  readonly #progress: Progress;
  readonly #cursorOutput: CursorOutput;
  readonly #signal: AbortSignal;
  #ranges: readonly Range[] = [];
  /** The number of printed records. */
  #count = 0;

  constructor(plan: ConsumePlan, session: Session) {
    const { clock, timeoutMs, stopping, output, context } = session;
    this.#plan = plan;
    this.#session = session;
    this.#stallTimeout = new StallTimeout(clock, timeoutMs);
    this.#progress = new Progress(context, () => this.#progressText());
    this.#cursorOutput = new CursorOutput(
      output,
      (record) => bytesOf(record, plan.form),
      plan.follow ? clock : undefined,
    );
    this.#signal = AbortSignal.any([stopping, output.gone, this.#stallTimeout.over]);
  }

  async run(): Promise<number> {
    const { output, stopping } = this.#session;
    let failure: { readonly error: unknown } | undefined;
    try {
      this.#ranges = await rangesOf(this.#plan, this.#session, this.#signal);
      const { cursor } = this.#plan;
      await (cursor === undefined ? this.#print() : this.#printFromCursor(cursor));
    } catch (error) {
      failure = { error };
    }
    this.#stallTimeout.stop();
    this.#progress.stop();
    await output.flush();
    await this.#cursorOutput.committed;
    if (failure === undefined) {
      this.#tellIfNone();
      return exitCodes.done;
    }
    this.#tellHowToContinue();
    if (stopping.aborted) return this.#plan.follow ? exitCodes.done : exitCodes.interrupted;
    if (output.gone.aborted) return exitCodes.done;
    const logName = this.#plan.topic ?? this.#session.logName;
    const isLate = this.#stallTimeout.over.aborted;
    throw isLate ? await reasonOf(this.#plan, { ...this.#session, logName }) : failure.error;
  }

  async #print(): Promise<void> {
    const { output, context } = this.#session;
    const { follow, search, form, limit } = this.#plan;
    if (!follow) this.#stallTimeout.start();
    // Output that doesn't go to a file may reach the same terminal as the progress.
    const isToFile = context.syncStdout !== undefined;
    const showsProgress = isToFile || search !== undefined;
    if (showsProgress && !follow) this.#progress.start();
    for await (const { record, at } of this.#records()) {
      this.#stallTimeout.pause();
      if (!isToFile) this.#progress.hide();
      const range = present(this.#ranges[at], "each loop has a range");
      if (!isStub(record)) {
        this.#tellIfOther(record);
        await output.put(bytesOf(record, form, range.partition));
        this.#count += 1;
      }
      range.next = record.offset + 1;
      if (this.#count >= limit) break;
      this.#stallTimeout.resume();
    }
  }

  async #printFromCursor(cursor: string): Promise<void> {
    const { follow, exclusive, shared, limit } = this.#plan;
    // With `exclusive`, the client's own timeout applies, whose error names the cursor's holder.
    if (!follow && !exclusive) this.#stallTimeout.start();
    const tellIfNew = await lookAtCursor(this.#plan, this.#session, this.#signal);
    const range = present(this.#ranges[0], "a cursor belongs to one log");
    const options = {
      ...this.#filterFor(range),
      cursor,
      exclusive,
      shared,
      follow,
      ...this.#endOf(range),
    };
    const sizes = { max: cursorBatchMax, waitMs: 0, ...(limit < Infinity && { limit }) };
    for await (const batch of range.log.batches({ ...options, ...sizes })) {
      this.#stallTimeout.pause();
      tellIfNew();
      await this.#cursorOutput.print(batch, this.#signal);
      this.#count += batch.length;
      if (this.#count >= limit) break;
      this.#stallTimeout.resume();
    }
    tellIfNew();
  }

  /** Somebody who asks for one record by its offset mustn't take a later one for it. */
  #tellIfOther({ offset }: ConsumedRecord): void {
    const { limit, search, topic, from: places } = this.#plan;
    if (limit !== 1 || (search ?? topic) !== undefined) return;
    const [from] = places?.(1, 0) ?? [];
    if (typeof from !== "number" || from < 0 || offset <= from) return;
    const { complain } = this.#session.context;
    complain(`The record at offset ${from} was removed. This is the next one, at ${offset}.`);
  }

  /** What the distances between offsets count. */
  get #unit(): string {
    return this.#ranges.some(({ hasHoles }) => hasHoles === true) ? "offsets" : "records";
  }

  #records(): AsyncGenerator<Found, void> {
    const { topic, follow } = this.#plan;
    const loops = this.#ranges.map((range) => {
      const bounds = { from: range.from, ...this.#endOf(range) };
      return this.#loop(range, { ...bounds, follow: follow && topic === undefined });
    });
    const old = byTime(loops, () => this.#stallTimeout.resume());
    return follow && topic !== undefined ? this.#thenNew(old) : old;
  }

  /** Follows the partitions of a topic, after the records that they had at the start. */
  async *#thenNew(old: AsyncGenerator<Found, void>): AsyncGenerator<Found, void> {
    yield* old;
    yield* byArrival(
      this.#ranges.map((range) => this.#loop(range, { from: range.bounds?.end, follow: true })),
    );
  }

  /** Compaction may replace a record with one beyond the end. Without an end, the node reads on. */
  #endOf({ bounds, hasOwnEnd = false }: Range): Pick<ConsumeOptions, "to"> {
    return bounds !== undefined && (this.#plan.follow || hasOwnEnd) ? { to: bounds.end } : {};
  }

  #loop(range: Range, options: ConsumeOptions): RecordLoop {
    return range.log.consume({ ...options, ...this.#filterFor(range) });
  }

  #filterFor(range: Range): ConsumeOptions {
    const { search, consistency } = this.#plan;
    const onProgress = (offset: number): void => {
      range.next = Math.max(range.next ?? 0, offset);
      this.#stallTimeout.resume();
    };
    const filter = search && { ...search, onProgress };
    return { ...filter, consistency, signal: this.#signal };
  }

  #progressText(): string {
    if (this.#plan.search === undefined) return `${this.#count} records written`;
    const { passed, all } = countsOf(this.#ranges);
    return `${passed} of ${all} ${this.#unit} searched, ${this.#count} found`;
  }

  /** Without a word, a search that finds nothing would look like one that hasn't run. */
  #tellIfNone(): void {
    const { search, cursor, follow } = this.#plan;
    if (search === undefined || cursor !== undefined || follow || this.#count > 0) return;
    const { all } = countsOf(this.#ranges);
    const few = all === 0 ? "There are no records to search." : "The only record doesn't match.";
    const { complain } = this.#session.context;
    const many =
      this.#unit === "records" ? `None of ${all} records` : `No record in ${all} offsets`;
    complain(all < 2 ? few : `${many} matches.`);
    if (all === 0 || !/\P{ASCII}/u.test(search.contains ?? "")) return;
    // Python's json.dumps and PHP's json_encode write such characters as escapes.
    const escaped = search.contains?.replace(/[^ -~]/g, (unit) => {
      return `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
    });
    complain(`JSON may store this string escaped. Search for that too: ${escaped ?? ""}`);
  }

  #tellHowToContinue(): void {
    const { search, cursor, follow, to, topic } = this.#plan;
    const { context, output, stopping } = this.#session;
    // If the reader has gone, it isn't known which records it has got.
    if (cursor !== undefined || follow || output.gone.aborted) return;
    const { passed, all } = countsOf(this.#ranges);
    const hasWorked = (search ?? topic) !== undefined && passed > 0;
    const flags = flagsToContinue(this.#ranges, to !== undefined);
    if (flags === undefined || !(stopping.aborted || hasWorked)) return;
    const done =
      search === undefined
        ? `${this.#count} records`
        : `searching ${passed} of ${all} ${this.#unit}`;
    context.complain(`Stopped after ${done}. To continue, use ${flags}`);
  }
}

/**
 * Finds what to read, and says which partitions that covers.
 *
 * @throws ProglogError if no answer comes in time; UsageError.
 */
async function rangesOf(
  plan: ConsumePlan,
  session: Session,
  signal: AbortSignal,
): Promise<readonly Range[]> {
  const { client, logName, clock, timeoutMs, context } = session;
  const { topic, search, cursor, follow, consistency } = plan;
  const [deadlineMs, nowMs] = [clock.now() + timeoutMs, clock.wallNow()];
  await client.status({ timeoutMs, signal });
  const names = topic === undefined ? [logName] : await partitionsOf(topic, session);
  const [froms, tos] = [plan.from?.(names.length, nowMs), plan.to?.(names.length, nowMs)];
  checkOrder(froms?.[0], tos?.[0]);
  const ranges = names.map((name, at): Range => {
    const partition = topic === undefined ? undefined : at;
    return { log: client.log(name), partition, from: froms?.[at] ?? "earliest", next: undefined };
  });
  const { log, from } = present(ranges[0], "a topic has a partition");
  const isFromEnd = from !== "earliest" && !(typeof from === "number" && from >= 0);
  const needsEnd = !follow || isFromEnd;
  if (needsEnd) {
    const leftMs = Math.max(1, deadlineMs - clock.now());
    await log.endOffset({ consistency, timeoutMs: leftMs, signal }).catch((error: unknown) => {
      throw unconfirmed(error, consistency);
    });
  }
  const waitMs = needsEnd && consistency !== "local" ? timeoutMs : leaderlessMs;
  if (topic !== undefined && names.length > 1) {
    context.complain(`Reading all ${names.length} partitions of the topic ${topic}.`);
  }
  const isCounted = search !== undefined && cursor === undefined && !follow;
  const isBounded = isCounted || (topic ?? tos) !== undefined;
  const holed =
    isCounted || [from, tos?.[0]].some(isCountFromEnd)
      ? await logsWithHoles(topic ?? logName, { ...session, timeoutMs: waitMs })
      : undefined;
  const limits = { consistency, timeoutMs, signal };
  return mapConcurrent(ranges, async (given, at) => {
    const findEnd = async (): Promise<number> => given.log.endOffset(limits);
    for (const [name, bound] of [
      ["--from", given.from],
      ["--to", tos?.[at]],
    ] as const)
      await refuseUnixTime(bound, { name, findEnd, spell: (time) => `${name} ${time}` });
    const known = { ...given, hasHoles: holed?.has(names[at] ?? "") === true };
    const range = { ...known, from: await pastHoles(known, known.from, limits) };
    const to = tos?.[at] ?? "latest";
    const hasOwnEnd = to !== "latest" || isCountFromEnd(given.from);
    return isBounded ? bounded({ ...range, hasOwnEnd }, to, limits) : range;
  });
}

/**
 * Returns a function to call when the cursor exists. If it's new, the function says so once,
 * because a mistyped name would otherwise read the log from its start without a word.
 */
async function lookAtCursor(
  { cursor }: ConsumePlan,
  { client, logName, timeoutMs, context }: Session,
  signal: AbortSignal,
): Promise<() => void> {
  if (cursor === undefined) return () => undefined;
  const listing = client.log(logName).cursors({ timeoutMs, signal });
  // The consumer has its own timeout, and reports the error if it lasts.
  const cursors = await listing.catch(() => undefined);
  let isNew = cursors?.every(({ name }) => name !== cursor) === true;
  return () => {
    if (isNew) context.complain(`The cursor ${cursor} was created at the start of the log.`);
    isNew = false;
  };
}

/**
 * If a request for the end of the log failed with `unavailable`, returns a more accurate error.
 * Call this only if a node has answered an earlier request. `unavailable` only describes the node
 * that was tried last. Even if that node is down, the request failed for another reason.
 */
export function unconfirmed(error: unknown, consistency: Consistency): unknown {
  if (!(error instanceof ProglogError) || error.code !== "unavailable") return error;
  if (consistency === "local") {
    const detail = "No node reported the end of its log in time. Try a longer --timeout";
    return new ProglogError("unavailable", detail, { outcome: null, cause: error });
  }
  const detail = "A node answered, but none could confirm in time where the log ends";
  return new ProglogError("cannot-confirm", detail, { cause: error });
}

/** Asks a node why nothing arrived for as long as `timeoutMs`, and returns the error to throw. */
async function reasonOf(
  { consistency }: ConsumePlan,
  { client, logName, timeoutMs }: Session,
): Promise<unknown> {
  const waited = `Nothing arrived for ${String(timeoutMs)} ms`;
  try {
    await client.status({ timeoutMs: 1000 });
    await client
      .log(logName)
      .endOffset({ consistency, timeoutMs: 1000 })
      .catch((error: unknown) => {
        throw unconfirmed(error, consistency);
      });
  } catch (error) {
    const { message, code } = ProglogError.from(error);
    return new ProglogError(code, `${waited}: ${message}`, { outcome: null, cause: error });
  }
  return new ProglogError("unavailable", `${waited}.`, { outcome: null });
}

function bytesOf(record: ConsumedRecord, form: ConsumePlan["form"], partition?: number): Buffer {
  if (form === "json") return Buffer.from(`${lineOf(logRecordOf(record), partition)}\n`);
  return form === "raw" ? record.value : Buffer.concat([record.value, lineBreak]);
}

/** The record in the form that `recordJson` takes. */
export function logRecordOf(record: Omit<ConsumedRecord, "text" | "json">): LogRecord {
  const { offset, timestampMs, value, key, headers, isJson } = record;
  return {
    ...withDetails({}, record),
    offset,
    timestampMs,
    value,
    ...(key === undefined ? {} : { key }),
    ...(Object.keys(headers).length === 0 ? {} : { headers }),
    ...(isJson ? { json: true } : {}),
  };
}
