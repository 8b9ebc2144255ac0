/**
 * `proglog erasures` lists how far the erasures are, in one log or in all.
 * The output never has a key, because scripts keep their output in logs.
 */
import type { Argv } from "yargs";

import type { Erasure } from "../../../common/api/cleaning/removal.ts";
import { ProglogError } from "../../../common/errors.ts";
import { mapConcurrent } from "../../../common/map-concurrent.ts";
import type { ProglogCommand, Session } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { coversAllLogs, isOn, listLogFlag } from "../flags.ts";
import { escapeLine } from "../queues/lines.ts";
import { tableLines } from "../table.ts";

/** `log` is set in a list of all logs. */
type Listed = Erasure & { readonly log?: string };

export const erasuresCommand: ProglogCommand = {
  usage: "erasures",
  takesLog: true,
  summary: "List erasures, and what they wait for",
  examples: [
    ["proglog erasures", "the erasures of all logs"],
    ["proglog erasures --log users", "each erasure with its state, oldest first"],
  ],
  addFlags: (yargs: Argv) =>
    yargs
      .option("log", { ...listLogFlag, defaultDescription: "$PROGLOG_LOG, or all logs" })
      .option("json", { boolean: true, describe: "Print JSON" }),
  plan: (split) => async (session) => {
    const { client, logName, timeoutMs, stopping: signal, output, context } = session;
    const isAll = coversAllLogs(split, context.env);
    const erasures = await (isAll
      ? erasuresOfAll(session)
      : client.log(logName).erasures({ timeoutMs, signal }));
    const lines = isOn(split, "json") ? [JSON.stringify(erasures)] : erasureLines(erasures, isAll);
    for (const line of lines) await output.line(escapeLine(line));
    for (const copies of new Set(erasures.flatMap(({ remains = [] }) => remains)))
      context.complain(escapeLine(`Not erased: ${copies}.`));
    return exitCodes.done;
  },
};

async function erasuresOfAll({ client, timeoutMs, stopping: signal }: Session): Promise<Listed[]> {
  const logs = (await client.logs({ timeoutMs, signal })).filter(
    ({ keys, erasing, purgeCount }) => keys === true || (erasing ?? purgeCount) !== undefined,
  );
  const listOf = async ({ name }: { readonly name: string }): Promise<Listed[]> => {
    try {
      const erasures = await client.log(name).erasures({ timeoutMs, signal });
      return erasures.map((erasure) => ({ log: name, ...erasure }));
    } catch (error) {
      // The log was deleted meanwhile, together with its erasures.
      if (error instanceof ProglogError && error.code === "unknown-log") return [];
      throw error;
    }
  };
  return (await mapConcurrent(logs, listOf)).flat();
}

function erasureLines(erasures: readonly Listed[], hasLogs: boolean): string[] {
  const rows = erasures.map(
    ({ log = "", offset, state, startedAt, waitsFor, unseenBy = ["-"] }) => {
      return [
        log,
        String(offset),
        state,
        startedAt,
        waitsFor.join("; ") || "-",
        unseenBy.join(", "),
      ];
    },
  );
  const table = [["LOG", "OFFSET", "STATE", "STARTED", "WAITS FOR", "UNSEEN BY"], ...rows];
  const hasCursors = erasures.some(({ unseenBy }) => unseenBy !== undefined);
  return tableLines(table.map((row) => row.slice(hasLogs ? 0 : 1, hasCursors ? undefined : -1)));
}
