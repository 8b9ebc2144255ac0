/**
 * Reads a description of logs, queues and schedules from a file, applies it, and prints the
 * difference. A mistake in the file is a usage error, because nothing was done.
 */
import { createReadStream } from "node:fs";
import { addAbortSignal } from "node:stream";

import { parseSettings, unreadable } from "../../../agent/options/settings-file.ts";
import type { SettingsFile } from "../../../agent/options/settings-file.ts";
import type { Dialect } from "../../../agent/options/yaml-pitfalls.ts";
import { applySpec } from "../../../client/core/apply/apply.ts";
import type { ApplyOptions, ClusterSpec, SpecChange } from "../../../client/core/apply/spec.ts";
import type { Supervisor } from "../../../client/core/apply/writes.ts";
import { hasCode } from "../../../client/core/support/errors.ts";
import { partsOf } from "../../../client/core/logs/log-base.ts";
import { onAbort } from "../../../common/abort.ts";
import type { Timer } from "../../../common/clock.ts";
import { decodeText } from "../../../common/text/decode.ts";
import { UsageError } from "../../../common/usage-error.ts";
import { counted } from "../../../service/explain/types.ts";
import type { Session } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { withUnit } from "./with-unit.ts";

/** The largest file that `apply` reads. */
export const mebibytesMax = 64;
/** How long the requests in flight may take after a signal, so that their outcomes are known. */
const graceMs = 2000;
const dialect: Dialect = {
  isDescription: true,
  isData: ([, , kind, , field]) => kind === "schedules" && field === "value",
};

interface Plan {
  readonly path: string;
  readonly options: ApplyOptions;
  readonly isJson: boolean;
}

export async function applyFile(plan: Plan, session: Session): Promise<number> {
  const { path, options, isJson } = plan;
  const { output, context } = session;
  const file = parseSettings(`file ${path}`, await textIn(path, session), dialect);
  const print = async (changes: readonly SpecChange[]): Promise<void> => {
    for (const line of isJson ? [JSON.stringify(changes)] : changes.flatMap(linesOf))
      await output.line(line);
    await output.flush();
  };
  const changes = await applyUntilStopped(file, plan, session, async ({ made, unsure, all }) => {
    await print(made);
    for (const change of unsure)
      context.complain(`Started, but not confirmed: ${titleOf(change)}.`);
    context.complain(`Stopped after ${made.length} of ${counted(all.length, "change")}.`);
  });
  await print(changes);
  const count = counted(changes.length, "change");
  if (changes.length === 0) context.complain("Nothing changed: the cluster matches the file.");
  else if (options.dryRun === true) context.complain(`This dry run would make ${count}.`);
  return exitCodes.done;
}

async function applyUntilStopped(
  { content, withLine }: SettingsFile,
  { path, options }: Plan,
  { client, clock, timeoutMs, stopping, context }: Session,
  onCutShort: Supervisor["onCutShort"],
): Promise<SpecChange[]> {
  stopping.throwIfAborted();
  const spec = content as ClusterSpec;
  const late = new AbortController();
  let timer: Timer | undefined;
  const forget = onAbort(stopping, () => {
    timer = clock.setTimer(graceMs, () => late.abort(stopping.reason));
  });
  const warn = (message: string): void => context.complain(withFlags(message));
  const limited = { ...options, timeoutMs, signal: late.signal };
  const supervisor = { stopping, warn, onCutShort };
  try {
    return await applySpec(partsOf(client).calls, spec, limited, () => undefined, supervisor);
  } catch (error) {
    const isMistake = hasCode(error, "invalid-request") && error.outcome !== "unknown";
    if (isMistake)
      throw new UsageError(`${path}: ${withLine(error.message, placeIn(error.message))}`);
    if (hasCode(error, "unsafe-change")) error.message = withFlags(error.message);
    throw error;
  } finally {
    forget();
    timer?.cancel();
  }
}

function withFlags(message: string): string {
  return message.replace(/apply with (force|prune)/, "apply with --$1");
}

/** The path that a message names. A field may follow it, as in `logs.a.queues.q: attempts`. */
function placeIn(message: string): string {
  const [place = ""] = /^[\w.~-]+(?:: \w+)?/.exec(message.replace("There is no field ", "")) ?? [];
  return place.replace(": ", ".");
}

/** @throws UsageError */
async function textIn(path: string, { context, stopping }: Session): Promise<string> {
  const source = path === "-" ? context.stdin : createReadStream(path);
  const chunks: Buffer[] = [];
  let bytesLeft = mebibytesMax * 2 ** 20;
  try {
    for await (const chunk of addAbortSignal(stopping, source) as AsyncIterable<Buffer>) {
      bytesLeft -= chunk.length;
      if (bytesLeft < 0) break;
      chunks.push(chunk);
    }
  } catch (error) {
    stopping.throwIfAborted();
    throw unreadable("file", path, error);
  }
  if (bytesLeft < 0) throw new UsageError(`The file ${path} is larger than ${mebibytesMax} MiB.`);
  return decodeText(Buffer.concat(chunks), `The file ${path}`);
}

function titleOf({ log, queue, schedule, action }: SpecChange): string {
  const name = queue ?? schedule;
  const part =
    name === undefined ? "" : `${queue === undefined ? "schedule" : "queue"} ${name} of `;
  return `${action} ${part}log ${log}`;
}

function linesOf(change: SpecChange): string[] {
  const { action, fields, danger } = change;
  const lines = Object.entries(fields).map(([field, { from, to }]) => {
    const values = { create: [to], change: [from, to], delete: [from] }[action];
    return `  ${field}: ${values.map((value) => shown(field, value)).join(" -> ")}`;
  });
  if (danger !== undefined) lines.push(`  danger, needs --force: ${danger}`);
  return [titleOf(change), ...lines];
}

function shown(field: string, value: unknown): string {
  if (value === null && field !== "value") return "unset";
  if (value === 0 && field.startsWith("retention")) return "no limit";
  return typeof value === "number" ? String(withUnit(field, value)) : JSON.stringify(value);
}
