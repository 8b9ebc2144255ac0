/**
 * `proglog keys`: prints the keys of a log in order, or the newest record of each. Without `--log`,
 * it covers all logs that have an index by key, one after the other.
 *
 * It holds one page at a time, and a slow reader of standard output slows it down. `--timeout`
 * limits each page, so a listing may take longer.
 */
import type { Argv } from "yargs";

import type { ListKeysOptions } from "../../../client/core/keys/key-pages.ts";
import { hasCode } from "../../../client/core/support/errors.ts";
import { openingName } from "../../../common/api/log-description.ts";
import { UsageError } from "../../../common/usage-error.ts";
import { pageLimit } from "../../../common/api/keys/pages.ts";
import { escapeLine } from "../../terminal-text.ts";
import type { ProglogCommand, Session } from "../command.ts";
import { noneIfForbidden } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { coversAllLogs, filterOf, integerOf, isOn, logFlag, textFlag, textOf } from "../flags.ts";
import { logRecordOf } from "../records/consume.ts";
import { lineOf } from "../records/record-line.ts";

interface KeysPlan extends Pick<ListKeysOptions, "keyPrefix" | "after" | "reverse"> {
  /** Of the whole listing. */
  readonly limit: number;
  readonly isJson: boolean;
  /** True if each line starts with the name of its log. */
  readonly showsLog?: boolean;
}

export const keysCommand: ProglogCommand = {
  usage: "keys",
  takesLog: true,
  summary: "List the keys of logs",
  examples: [
    ["proglog keys", "the keys of all logs"],
    ["proglog keys --log users", "all keys that aren't deleted"],
    ["proglog keys --log users --key-prefix a", "only keys with this prefix"],
    ["proglog keys --log users --after ada", "continue after this key"],
    ["proglog keys --log users --json", "the newest record of each key"],
  ],
  addFlags: (yargs: Argv) =>
    yargs
      .option("log", { ...logFlag, defaultDescription: "$PROGLOG_LOG, or all logs" })
      .option("key-prefix", { ...textFlag, describe: "Only keys that start with this" })
      .option("after", { ...textFlag, describe: "Start beyond this key, which needn't exist" })
      .option("reverse", { boolean: true, describe: "List the keys in descending order" })
      .option("limit", { ...textFlag, describe: "Stop after this many keys" })
      .option("json", { boolean: true, describe: "Print each key's newest record as JSON" }),
  plan: (split) => {
    const plan = {
      keyPrefix: filterOf(split, "key-prefix") ?? "",
      after: textOf(split, "after") ?? "",
      reverse: isOn(split, "reverse"),
      limit: integerOf(split, "limit", { min: 1, max: Number.MAX_SAFE_INTEGER }) ?? Infinity,
      isJson: isOn(split, "json"),
    };
    return async (session) => {
      const names = coversAllLogs(split, session.context.env) ? await logsWithKeys(session) : [];
      const hasOthers = names.some((name) => name !== session.logName);
      await (hasOthers ? printAll(names, plan, session) : printKeys(plan, session));
      return exitCodes.done;
    };
  },
};

async function logsWithKeys({ client, timeoutMs, stopping: signal }: Session): Promise<string[]> {
  const logs = await client.logs({ timeoutMs, signal }).catch(noneIfForbidden);
  return (logs ?? []).filter(({ keys }) => keys === true).map(openingName);
}

/** Names the logs that the token may not read, or that are deleted meanwhile, and continues. */
async function printAll(names: readonly string[], plan: KeysPlan, session: Session): Promise<void> {
  if (plan.after !== "")
    throw new UsageError("--after continues the list of one log. Name it with --log.");
  let { limit } = plan;
  for (const logName of names) {
    try {
      limit -= await printKeys({ ...plan, limit, showsLog: true }, { ...session, logName });
    } catch (error) {
      if (!hasCode(error, "unknown-log") && !hasCode(error, "permission-denied")) throw error;
      session.context.complain(`The list leaves out the log ${logName} (${error.code}).`);
    }
  }
}

/** @returns The number of printed keys. */
async function printKeys(plan: KeysPlan, session: Session): Promise<number> {
  const { limit, isJson, showsLog = false, ...range } = plan;
  const { client, logName, timeoutMs, stopping: signal, output } = session;
  const log = client.log(logName);
  const start = isJson ? `{"log":${JSON.stringify(logName)},` : `${logName}\t`;
  let { after } = range;
  let count = 0;
  while (count < limit && after !== null && !output.gone.aborted) {
    const options = { ...range, after, limit: Math.min(limit - count, pageLimit.maximum) };
    const { records, next } = await log.listKeys({ ...options, timeoutMs, signal });
    for (const record of records) {
      // A key may have a line break, which would look like two keys.
      const line = isJson ? lineOf(logRecordOf(record), undefined) : escapeLine(record.key);
      await output.line(showsLog ? start + line.slice(isJson ? 1 : 0) : line);
    }
    count += records.length;
    after = next;
  }
  return count;
}
