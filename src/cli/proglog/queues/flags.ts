/**
 * A queue's settings on the command line: the flags of `queues set`, and the lines of
 * `queues show`. Both follow the table of settings.
 */
import { queueSettingRows } from "../../../common/api/queues/settings.ts";
import type { QueueSettingRow } from "../../../common/api/queues/settings.ts";
import type { QueueSettings } from "../../../common/api/queues/queues.ts";
import { formatDuration } from "../../../common/text/duration.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import { choiceOf, durationOf, integerOf, isOn, textFlag, textOf } from "../flags.ts";

const leading = ["attempts", "backoffMs", "backoffMsMax", "leaseMs", "deadMs", "order"] as const;

function flagged(rows: ReturnType<typeof queueSettingRows>) {
  return rows.flatMap(({ flag, ...row }) => (flag === undefined ? [] : [{ ...row, flag }]));
}

const rows = flagged(queueSettingRows(...leading, "only", "priorities"));

export const queueSettingFlags = Object.fromEntries(
  rows.map(({ kind, flag }) => [
    flag.name,
    { ...(kind === "switch" ? { boolean: true } : textFlag), describe: `set: ${flag.help}` },
  ]),
);

/** Only the settings that are given. @throws UsageError */
export function settingsOf(split: SplitArguments): Partial<QueueSettings> {
  const all = rows.map((row) => [row.name, valueOf(split, row.flag.name, row)] as const);
  return Object.fromEntries(all.filter(([, value]) => value !== undefined));
}

function valueOf(split: SplitArguments, flag: string, row: QueueSettingRow): unknown {
  if (row.kind === "duration") return durationOf(split, flag, row.range);
  if ("range" in row)
    return integerOf(split, flag, { min: row.range.minimum, max: row.range.maximum });
  if (row.kind === "choice") return choiceOf(split, flag, Object.keys(row.choices));
  if (row.kind === "switch") return flag in split ? isOn(split, flag) : undefined;
  return split[flag] === false ? null : textOf(split, flag);
}

/** Each setting as the name of its flag, and its value. */
export function settingLines(queue: QueueSettings): string[][] {
  return flagged(queueSettingRows(...leading, "only")).map(({ name, kind, flag, isLimit }) => {
    const value = queue[name];
    if (isLimit && value === 0) return [flag.name, "no limit"];
    if (kind === "duration") return [flag.name, formatDuration(Number(value))];
    if (kind === "switch") return [flag.name, value === true ? "yes" : "no"];
    return [flag.name, String(value ?? "off")];
  });
}
