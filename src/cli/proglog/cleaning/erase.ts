/**
 * `proglog erase` removes the records of a key from every member, and `proglog erasures` lists how
 * far the erasures of a log are.
 *
 * Invariants: the erased key is exactly the one that was typed. The output never repeats it,
 * because scripts keep their output in logs.
 */
import type { Argv } from "yargs";

import { formatDuration } from "../../../common/text/duration.ts";
import { UsageError } from "../../../common/usage-error.ts";
import type { Calls } from "../../../client/core/calls.ts";
import { partitionOf, topicOf } from "../../../common/api/log-description.ts";
import type { LogDescription } from "../../../common/api/log-description.ts";
import { removalDefaults } from "../../../common/api/cleaning/removal.ts";
import type { Erasure } from "../../../common/api/cleaning/removal.ts";
import { sleep } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import type { ProglogCommand, Session } from "../command.ts";
import { errorLineOf } from "../error-line.ts";
import { exitCodes } from "../exit-codes.ts";
import { isOn, logFlag, textOf } from "../flags.ts";
import { escapeLine } from "../queues/lines.ts";
import { tableLines } from "../table.ts";

/** Only a new state ends the leader's wait early, so this is how fresh `waitsFor` is. */
const waitMs = 2000;
/** With `nargs`, yargs doesn't take the key `true` or `false` for the value of such a flag. */
const switchFlag = { boolean: true, nargs: 0 } as const;

export const eraseCommand: ProglogCommand = {
  usage: "erase [key]",
  takesLog: true,
  summary: "Remove all records of a key, permanently",
  examples: [
    ["proglog erase ann --log users", "start the erasure"],
    ["proglog erase ann --log users --wait", "wait until the last copy is gone"],
    ["proglog erase --log users -- -7", "a key that starts with a dash"],
  ],
  addFlags: (yargs: Argv) =>
    yargs
      .positional("key", { type: "string", describe: "The key, exactly as in the records" })
      .option("log", logFlag)
      .option("base64", { ...switchFlag, describe: "The key is bytes, written in base64" })
      .option("wait", { ...switchFlag, describe: "Show progress until the erasure is done" })
      .option("json", { ...switchFlag, describe: "Print the erasure as JSON" }),
  plan: (split) => {
    const plan = { key: keyOf(split), waits: isOn(split, "wait"), isJson: isOn(split, "json") };
    return async (session) => erase(plan, session);
  },
};

export const erasuresCommand: ProglogCommand = {
  usage: "erasures",
  takesLog: true,
  summary: "List erasures, and what they wait for",
  examples: [["proglog erasures --log users", "each erasure with its state, oldest first"]],
  addFlags: (yargs: Argv) =>
    yargs.option("log", logFlag).option("json", { boolean: true, describe: "Print JSON" }),
  plan:
    (split) =>
    async ({ client, logName, timeoutMs, stopping: signal, output }) => {
      const erasures = await client.log(logName).erasures({ timeoutMs, signal });
      const lines = isOn(split, "json") ? [JSON.stringify(erasures)] : erasureLines(erasures);
      for (const line of lines) await output.line(escapeLine(line));
      return exitCodes.done;
    },
};

function erasureLines(erasures: readonly Erasure[]): string[] {
  const rows = erasures.map(({ offset, state, startedAt, waitsFor, unseenBy = ["-"] }) => {
    return [String(offset), state, startedAt, waitsFor.join("; ") || "-", unseenBy.join(", ")];
  });
  const table = [["OFFSET", "STATE", "STARTED", "WAITS FOR", "UNSEEN BY"], ...rows];
  const hasCursors = erasures.some(({ unseenBy }) => unseenBy !== undefined);
  return tableLines(hasCursors ? table : table.map((row) => row.slice(0, -1)));
}

/** A wrong key would succeed too, and leave the right one's records. @throws UsageError */
function keyOf(split: SplitArguments): string | Buffer {
  const key = textOf(split, "key");
  if (key === undefined) throw new UsageError("erase needs a key. Put -- before one like -x.");
  if (isOn(split, "base64")) {
    const bytes = Buffer.from(key, "base64");
    if (bytes.toString("base64") === key) return bytes;
    throw new UsageError("With --base64, the key must be in base64, with padding.");
  }
  if (key === "") throw new UsageError("The key is empty. If you mean that key, add --base64.");
  // Node.js puts this character in place of bytes that aren't UTF-8.
  if (key.includes("\ufffd")) throw new UsageError("The key isn't UTF-8. Give it with --base64.");
  return key;
}

interface ErasePlan {
  readonly key: string | Buffer;
  readonly waits: boolean;
  readonly isJson: boolean;
}

async function erase({ key, waits, isJson }: ErasePlan, session: Session): Promise<number> {
  const { client, logName, timeoutMs, stopping: signal, output, context } = session;
  // Loading the client's code at the start would slow down the help.
  const { calls } = (await import("../../../client/core/log-base.ts")).partsOf(client);
  const options = { timeoutMs, signal };
  const log = await calls.run(options, [], async (limits) =>
    calls.ask("findLog", { log: logName }, limits),
  );
  let erasure = await client.log(logName).erase(key, options);
  for (const note of notesOn(log)) context.complain(note);
  const later = `To see its state, run proglog erasures --log ${logName}`;
  try {
    if (waits) erasure = await untilDone(erasure, { calls, log }, session);
    else context.complain(later);
  } catch (error) {
    if (signal.aborted) context.complain(`The erasure ${erasure.offset} continues. ${later}`);
    throw error;
  }
  const { offset, state } = erasure;
  await output.line(isJson ? JSON.stringify(erasure) : `erasure ${offset} in ${logName}: ${state}`);
  return exitCodes.done;
}

/** Says which partitions an erasure covers, and why it takes long. */
function notesOn(log: LogDescription): string[] {
  const { name, partitions, tombstoneMs = removalDefaults.tombstoneMs } = log;
  const stays = `The tombstone contains the key, and stays for ${formatDuration(tombstoneMs)}`;
  const notes =
    tombstoneMs === 0 ? [] : [`${stays} (--tombstone-ms). The erasure isn't done before then.`];
  if (partitions === undefined) return notes;
  const covers =
    topicOf(name) === name
      ? `This covers all ${partitions} partitions of the topic ${name}.`
      : `This covers only partition ${partitionOf(name)}. Name the topic to cover all.`;
  return [covers, ...notes];
}

interface Watched {
  readonly calls: Calls;
  readonly log: LogDescription;
}

/** Tells each change. The wait can take days, so it outlasts a cluster that is down for a while. */
async function untilDone(started: Erasure, watched: Watched, session: Session): Promise<Erasure> {
  const { clock, stopping, context } = session;
  let told = "";
  const tell = (text: string): void => {
    if (text !== told) context.complain(escapeLine(text));
    told = text;
  };
  let erasure = started;
  let trouble: string | undefined;
  while (erasure.state !== "done") {
    const { offset, state, waitsFor } = erasure;
    const reasons = waitsFor.length === 0 ? "" : ` It waits for ${waitsFor.join("; ")}.`;
    tell(trouble ?? `The erasure ${offset} is in the state ${state}.${reasons}`);
    try {
      erasure = await lookAgain(erasure, watched, session);
      trouble = undefined;
    } catch (error) {
      if (!(error instanceof ProglogError && error.retryable)) throw error;
      trouble ??= `Still waiting, but the state isn't known: ${errorLineOf(error)}`;
      await sleep(clock, waitMs, stopping);
    }
  }
  return erasure;
}

/** @throws ProglogError `not-found` if the cluster has forgotten the erasure. */
async function lookAgain(
  erasure: Erasure,
  { calls, log }: Watched,
  { timeoutMs, stopping: signal }: Session,
): Promise<Erasure> {
  const request = { log: log.name, logId: log.id, from: erasure.offset, limit: 1, waitMs };
  const { erasures } = await calls.run({ timeoutMs, signal }, [], async (limits) =>
    calls.ask("listErasures", request, limits),
  );
  const [found] = erasures;
  // After a restore, another erasure may have the offset.
  if (found?.offset === erasure.offset && found.startedAt === erasure.startedAt) return found;
  const detail =
    `The erasure ${erasure.offset} isn't listed any more. Either newer erasures displaced it, ` +
    "or the cluster was restored. To be sure, erase the key again.";
  throw new ProglogError("not-found", detail, { outcome: null });
}
