/**
 * `proglog consume`: prints records in the order of the log.
 *
 * A slow reader of standard output slows down the reading of the log. If that reader goes away, the
 * command ends with exit code 0. After a signal, the exit code is 0 with `--follow`, and 130
 * without it.
 *
 * The command fails if no node answers within `--timeout` at the start. After the first answer, a
 * command with `--follow` waits indefinitely. Without `--follow`, the command fails if nothing
 * arrives for the length of `--timeout`.
 *
 * With `--exclusive`, the command holds the cursor while it runs. It waits for the cursor without a
 * time limit, and fails if it loses the cursor to another reader. It releases the cursor when it
 * ends, even after an error.
 */
import type { Argv } from "yargs";

import { UsageError } from "../../../agent/options/usage-error.js";
import { CursorRecord } from "../../../client/core/cursors/cursor-record.js";
import type { KeyOptions } from "../../../client/core/options/key-options.js";
import type { Consistency, From } from "../../../client/core/options/read-options.js";
import type { ConsumedRecord } from "../../../client/grpc/record.js";
import { parseTimestamp } from "../../../common/api/time-text.js";
import { withDetails } from "../../../common/api/record-details.js";
import type { Clock, Timer } from "../../../common/clock.js";
import { ProglogError } from "../../../common/errors.js";
import type { LogRecord } from "../../../common/record.js";
import { recordJson } from "../../../http/response/representation.js";
import type { SplitArguments } from "../../proglog-node/node-flags.js";
import type { Session, ProglogCommand } from "../command.js";
import { exitCodes } from "../exit-codes.js";
import { integerOf, isOn, logFlag, textFlag, textOf } from "../flags.js";

const lineBreak = Buffer.from("\n");

interface ConsumePlan {
  readonly from: From;
  /** The name of a cursor, to use instead of `from`. */
  readonly cursor: string | undefined;
  /** True: wait until no other reader has the cursor, and claim it. */
  readonly exclusive: boolean;
  /** Which records to print. */
  readonly match: KeyOptions;
  readonly limit: number;
  readonly follow: boolean;
  readonly consistency: Consistency;
  /** `line`: the bytes and a line break. `raw`: only the bytes. */
  readonly form: "line" | "raw" | "json";
}

export const consumeCommand: ProglogCommand = {
  usage: "consume",
  summary: "Print records",
  examples: [
    ["proglog consume", "the whole log, a record per line"],
    ["proglog consume --from -10 --follow", "the last ten, then new ones"],
    ["proglog consume --from 42 --limit 1 --json", "record 42 with its key and headers"],
    ["proglog consume --from 42 --limit 1 --raw", "only the bytes of record 42"],
    ["proglog consume --key order-7", "only the records with this key"],
    ["proglog consume --cursor mails --exclusive -f", "one of several readers at a time"],
  ],
  addFlags: (yargs: Argv) =>
    yargs
      .option("log", logFlag)
      .option("from", {
        ...textFlag,
        describe:
          "Where to start: an offset, earliest, latest, -N for the last N records, or a time " +
          "such as 2026-01-31T12:00:00Z",
        defaultDescription: "earliest",
      })
      .option("cursor", {
        ...textFlag,
        describe: "Start at this cursor, and move it past the printed records",
      })
      .option("exclusive", {
        boolean: true,
        describe: "Wait until no other reader has the cursor, and claim it",
      })
      .option("key", { ...textFlag, describe: "Only records with this key" })
      .option("key-prefix", {
        ...textFlag,
        describe: "Only records whose keys start with this",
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
    return async (session) => consume(plan, session);
  },
};

/** @throws UsageError */
function planOf(split: SplitArguments): ConsumePlan {
  const isRaw = isOn(split, "raw");
  if (isRaw && isOn(split, "json")) throw new UsageError("Use --raw or --json, not both.");
  const cursor = textOf(split, "cursor");
  if (cursor !== undefined && textOf(split, "from") !== undefined) {
    throw new UsageError("Use --from or --cursor, not both.");
  }
  const exclusive = isOn(split, "exclusive");
  if (exclusive && cursor === undefined) throw new UsageError("--exclusive needs --cursor.");
  const match = { key: textOf(split, "key"), keyPrefix: textOf(split, "key-prefix") };
  if (match.key !== undefined && match.keyPrefix !== undefined) {
    throw new UsageError("Use --key or --key-prefix, not both.");
  }
  const max = Number.MAX_SAFE_INTEGER;
  return {
    from: fromOf(textOf(split, "from") ?? "earliest"),
    cursor,
    exclusive,
    match,
    limit: integerOf(split, "limit", { min: 1, max }) ?? Infinity,
    follow: isOn(split, "follow"),
    consistency: isOn(split, "local") ? "local" : "linearizable",
    form: isRaw ? "raw" : isOn(split, "json") ? "json" : "line",
  };
}

function fromOf(text: string): From {
  if (text === "earliest" || text === "latest") return text;
  const value = /^-?\d{1,16}$/.test(text) ? Number(text) : NaN;
  // `-0` stands for the last 0 records, so start at the end.
  if (Object.is(value, -0)) return "latest";
  if (Number.isSafeInteger(value)) return value;
  const timestampMs = parseTimestamp(text);
  if (timestampMs !== undefined) return new Date(timestampMs);
  const range = "an offset, earliest, latest, -N for the last N records, or an RFC 3339 time";
  throw new UsageError(`--from can't be ${JSON.stringify(text)}; it takes ${range}.`);
}

async function consume(plan: ConsumePlan, session: Session): Promise<number> {
  const { client, logName, output, stopping, clock, timeoutMs } = session;
  const { from, cursor, exclusive, match, follow, consistency, form } = plan;
  const log = client.log(logName);
  const patience = new Patience(clock, timeoutMs);
  const signal = AbortSignal.any([stopping, output.gone, patience.over]);
  const place = { ...match, ...(cursor === undefined ? { from } : { cursor, exclusive }) };
  let count = 0;
  let committed: Promise<void> | undefined;
  try {
    await begin(plan, session, signal);
    // With `exclusive`, the wait for the cursor must not count towards the timeout. So only the
    // client's own timeout applies, which starts after that wait.
    if (!follow && !exclusive) patience.start();
    const tellIfNew = await lookAtCursor(plan, session, signal);
    for await (const record of log.consume({ ...place, follow, consistency, signal })) {
      patience.pause();
      tellIfNew();
      await output.put(bytesOf(record, form));
      if (record instanceof CursorRecord) {
        await output.flush();
        if (output.gone.aborted) break;
        committed = record.commit();
        // The last commit includes all earlier ones, so only an error of the last commit counts.
        committed.catch(() => undefined);
      }
      count += 1;
      if (count >= plan.limit) break;
      patience.resume();
    }
    tellIfNew();
  } catch (error) {
    if (stopping.aborted) return follow ? exitCodes.done : exitCodes.interrupted;
    if (output.gone.aborted) return exitCodes.done;
    throw patience.over.aborted ? await reasonOf(plan, session) : error;
  } finally {
    patience.stop();
    await output.flush();
    await committed;
  }
  return exitCodes.done;
}

/** Resolves when the cluster has answered. @throws ProglogError if no answer comes in time. */
async function begin(plan: ConsumePlan, session: Session, signal: AbortSignal): Promise<void> {
  const { client, logName, clock, timeoutMs } = session;
  const { from, follow, consistency } = plan;
  const deadlineMs = clock.now() + timeoutMs;
  await client.status({ timeoutMs, signal });
  const isFromEnd = from !== "earliest" && !(typeof from === "number" && from >= 0);
  if (follow && !isFromEnd) return;
  const leftMs = Math.max(1, deadlineMs - clock.now());
  try {
    await client.log(logName).endOffset({ consistency, timeoutMs: leftMs, signal });
  } catch (error) {
    throw unconfirmed(error, consistency);
  }
}

/**
 * If the command has to wait for another reader of the cursor, prints the name of that reader.
 *
 * @returns A function to call when the cursor exists. If it's new, the function says so once,
 *   because a mistyped name would otherwise read the log from its start without a word.
 */
async function lookAtCursor(
  { cursor, exclusive }: ConsumePlan,
  { client, logName, timeoutMs, surroundings }: Session,
  signal: AbortSignal,
): Promise<() => void> {
  if (cursor === undefined) return () => undefined;
  const listing = client.log(logName).cursors({ timeoutMs, signal });
  // The loop has its own patience, and reports the error if it lasts.
  const cursors = await (exclusive ? listing : listing.catch(() => undefined));
  const known = cursors?.find(({ name }) => name === cursor);
  if (exclusive && typeof known?.holder === "string") {
    surroundings.complain(`Waiting until ${known.holder} releases the cursor ${cursor}.`);
  }
  let isNew = cursors !== undefined && known === undefined;
  return () => {
    if (isNew) surroundings.complain(`The cursor ${cursor} was created at the start of the log.`);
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
    const detail = "No node said in time where its log ends. Try a longer --timeout";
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

function bytesOf(record: ConsumedRecord, form: ConsumePlan["form"]): Buffer {
  if (form === "json") return Buffer.from(`${recordJson(logRecordOf(record))}\n`);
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

/** Aborts a signal when nothing has arrived for too long. Time during a pause doesn't count. */
class Patience {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #over = new AbortController();
  #sinceMs = Infinity;
  #timer: Timer | undefined;

  constructor(clock: Clock, timeoutMs: number) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  get over(): AbortSignal {
    return this.#over.signal;
  }

  start(): void {
    this.#sinceMs = this.#clock.now();
    this.#arm(this.#timeoutMs);
  }

  pause(): void {
    this.#sinceMs = Infinity;
  }

  resume(): void {
    this.#sinceMs = this.#clock.now();
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /**
   * Sets the timer for the next check. The timer isn't reset for each record, because there are far
   * more records than checks.
   */
  #arm(delayMs: number): void {
    this.#timer = this.#clock.setTimer(delayMs, () => {
      const leftMs = this.#sinceMs + this.#timeoutMs - this.#clock.now();
      if (leftMs <= 0) this.#over.abort(new Error("nothing arrived in time"));
      else this.#arm(Math.min(this.#timeoutMs, Math.ceil(leftMs)));
    });
  }
}
