/**
 * `proglog keys`: prints the keys of a log in order, or the newest record of each.
 *
 * It holds one page at a time, and a slow reader of standard output slows it down. `--timeout`
 * limits each page, so a listing may take longer.
 */
import type { Argv } from "yargs";

import type { ListKeysOptions } from "../../../client/core/keys/key-pages.ts";
import { pageLimit } from "../../../common/api/keys/pages.ts";
import { escapeLine } from "../../terminal-text.ts";
import type { ProglogCommand, Session } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { filterOf, integerOf, isOn, logFlag, textFlag, textOf } from "../flags.ts";
import { logRecordOf } from "../records/consume.ts";
import { lineOf } from "../records/record-line.ts";

interface KeysPlan extends Pick<ListKeysOptions, "keyPrefix" | "after" | "reverse"> {
  /** Of the whole listing. */
  readonly limit: number;
  readonly isJson: boolean;
}

export const keysCommand: ProglogCommand = {
  usage: "keys",
  takesLog: true,
  summary: "List the keys of a log",
  examples: [
    ["proglog keys --log users", "all keys that aren't deleted"],
    ["proglog keys --log users --key-prefix a", "only keys with this prefix"],
    ["proglog keys --log users --after ada", "continue after this key"],
    ["proglog keys --log users --json", "the newest record of each key"],
  ],
  addFlags: (yargs: Argv) =>
    yargs
      .option("log", logFlag)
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
    return async (session) => printKeys(plan, session);
  },
};

async function printKeys({ limit, isJson, ...range }: KeysPlan, session: Session): Promise<number> {
  const { client, logName, timeoutMs, stopping: signal, output } = session;
  const log = client.log(logName);
  let { after } = range;
  for (let left = limit; left > 0 && after !== null && !output.gone.aborted;) {
    const options = { ...range, after, limit: Math.min(left, pageLimit.maximum) };
    const { records, next } = await log.listKeys({ ...options, timeoutMs, signal });
    for (const record of records) {
      // A key may have a line break, which would look like two keys.
      await output.line(isJson ? lineOf(logRecordOf(record), undefined) : escapeLine(record.key));
    }
    [left, after] = [left - records.length, next];
  }
  return exitCodes.done;
}
