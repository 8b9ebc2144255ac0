/**
 * `proglog erase` removes the records of a key, or of every key with a prefix, from every member.
 *
 * Invariants: the erased key or prefix is exactly the one that was typed. The output never
 * repeats it, because scripts keep their output in logs.
 */
import type { Argv } from "yargs";

import { formatDuration } from "../../../common/text/duration.ts";
import { UsageError } from "../../../common/usage-error.ts";
import type { Calls } from "../../../client/core/calls/calls.ts";
import { partitionOf, topicOf } from "../../../common/api/log-description.ts";
import type { LogDescription } from "../../../common/api/log-description.ts";
import { removalDefaults } from "../../../common/api/cleaning/removal.ts";
import type { Erasure, ErasuresPage, PrefixErasure } from "../../../common/api/cleaning/removal.ts";
import { sleep } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import type { ProglogCommand, Session } from "../command.ts";
import { errorLineOf } from "../error-line.ts";
import { exitCodes } from "../exit-codes.ts";
import { isOn, logFlag, textFlag, textOf } from "../flags.ts";
import { escapeLine } from "../queues/lines.ts";

/** Only a new state ends the leader's wait early, so this is how fresh `waitsFor` is. */
const waitMs = 2000;
const noRecordsText =
  "The key has no records. It's matched exactly, even if it has a *. To erase every key that " +
  "starts with some text, use --key-prefix.";
const noKeysText = "Nothing was erased. A prefix is matched exactly, so it needs no * at its end.";
/** With `nargs`, yargs doesn't take the key `true` or `false` for the value of such a flag. */
const switchFlag = { boolean: true, nargs: 0 } as const;

export const eraseCommand: ProglogCommand = {
  usage: "erase [key]",
  takesLog: true,
  summary: "Remove all records of a key or a prefix, permanently",
  examples: [
    ["proglog erase ann --log users", "start the erasure"],
    ["proglog erase ann --log users --wait", "wait until the last copy is gone"],
    ["proglog erase --key-prefix acme/ --log runs", "every key that starts with acme/"],
    ["proglog erase --log users -- -7", "a key that starts with a dash"],
  ],
  addFlags: (yargs: Argv) =>
    yargs
      .positional("key", { type: "string", describe: "The key, exactly as in the records" })
      .option("log", logFlag)
      .option("key-prefix", { ...textFlag, describe: "Erase every key that starts with this" })
      .option("base64", { ...switchFlag, describe: "The key is bytes, written in base64" })
      .option("wait", { ...switchFlag, describe: "Show progress until the erasure is done" })
      .option("json", { ...switchFlag, describe: "Print the erasure as JSON" }),
  plan: (split) => {
    const keys = "key-prefix" in split ? prefixOf(split) : keyOf(split);
    const plan = { keys, waits: isOn(split, "wait"), isJson: isOn(split, "json") };
    return async (session) => erase(plan, session);
  },
};

/** A wrong key would succeed too, and leave the right one's records. @throws UsageError */
function keyOf(split: SplitArguments): string | Buffer {
  const key = textOf(split, "key");
  if (key === undefined)
    throw new UsageError("erase needs a key or --key-prefix. Put -- before a key like -x.");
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

/** @throws UsageError */
function prefixOf(split: SplitArguments): { readonly keyPrefix: string } {
  const keyPrefix = textOf(split, "key-prefix") ?? "";
  if (textOf(split, "key") !== undefined || isOn(split, "base64"))
    throw new UsageError("--key-prefix can't be combined with a key or with --base64.");
  if (keyPrefix === "")
    throw new UsageError("--key-prefix can't be empty, because that would erase every key.");
  if (keyPrefix.includes("\ufffd")) throw new UsageError("--key-prefix must be UTF-8.");
  return { keyPrefix };
}

interface ErasePlan {
  readonly keys: string | Buffer | { readonly keyPrefix: string };
  readonly waits: boolean;
  readonly isJson: boolean;
}

async function erase({ keys, waits, isJson }: ErasePlan, session: Session): Promise<number> {
  const { client, logName, timeoutMs, stopping: signal, output, context } = session;
  // Loading the client's code at the start would slow down the help.
  const { calls } = (await import("../../../client/core/logs/log-base.ts")).partsOf(client);
  const options = { timeoutMs, signal };
  const log = await calls.run(options, [], async (limits) =>
    calls.ask("findLog", { log: logName }, limits),
  );
  const follow = async (started: Erasure, wait: typeof untilDone): Promise<Erasure> => {
    for (const note of notesOn(log)) context.complain(note);
    const later = `To see its state, run proglog erasures --log ${logName}`;
    if (!waits) context.complain(later);
    try {
      return waits ? await wait(started, { calls, log }, session) : started;
    } catch (error) {
      if (signal.aborted) context.complain(`The erasure ${started.offset} continues. ${later}`);
      throw error;
    }
  };
  const lineOf = ({ offset, state }: Erasure): string =>
    `erasure ${offset} in ${logName}: ${state}`;
  const print = async (answer: Erasure | PrefixErasure, line: string): Promise<number> => {
    for (const copies of answer.remains ?? [])
      context.complain(escapeLine(`Not erased: ${copies}.`));
    await output.line(isJson ? JSON.stringify(answer) : line);
    return exitCodes.done;
  };
  if (typeof keys === "string" || Buffer.isBuffer(keys)) {
    const started = await client.log(logName).erase(keys, options);
    if (started.keys === 0) context.complain(noRecordsText);
    const { remains } = started;
    const erasure = {
      ...started,
      ...(await follow(started, untilDone)),
      ...(remains && { remains }),
    };
    return print(erasure, lineOf(erasure) + (started.keys === 0 ? " (no records)" : ""));
  }
  const answer = await client.log(logName).erase(keys, options);
  if (answer.erasure === undefined) {
    context.complain(noKeysText);
    return print(answer, `no keys in ${logName} have this prefix`);
  }
  const erasure = await follow(answer.erasure, untilAllDone);
  const count = `${answer.keys} ${answer.keys === 1 ? "key" : "keys"}`;
  return print({ ...answer, erasure }, `${count}, up to the ${lineOf(erasure)}`);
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

/** Like `untilDone`, but also for the earlier erasures, which a damaged segment can hold up. */
async function untilAllDone(last: Erasure, watched: Watched, session: Session): Promise<Erasure> {
  const { calls, log } = watched;
  const { timeoutMs, stopping: signal } = session;
  const done = await untilDone(last, watched, session);
  for (let from: number | null = 0; from !== null && from < last.offset;) {
    const request = { log: log.name, logId: log.id, from };
    const page: ErasuresPage = await calls.run({ timeoutMs, signal }, [], async (limits) =>
      calls.ask("listErasures", request, limits),
    );
    const open = page.erasures.find((one) => one.state !== "done" && one.offset < last.offset);
    from = open === undefined ? page.next : (await untilDone(open, watched, session)).offset + 1;
  }
  return done;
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
