/**
 * Trims a log, for both clients.
 *
 * Invariant: `"latest"` becomes an offset once, before the first try. A retry under a new leader
 * gets a new ticket, and would otherwise delete the records that were appended meanwhile.
 */
import type { Trim, TrimPoint } from "../../../common/api/cleaning/trim.ts";
import { ProglogError } from "../../../common/errors.ts";
import { timeForms, timeMsOf } from "../../../common/time-values.ts";
import type { Time } from "../../../common/time-values.ts";
import type { CallOptions } from "../calls/calls.ts";
import { beforeChange, hasCode, invalid } from "../support/errors.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import type { Deadline } from "../servers/retries.ts";

/** Options of `trim`. */
export interface TrimOptions extends CallOptions {
  /**
   * True: trim even if a queue has unfinished or dead jobs among the records, or a cursor or Kafka
   * group hasn't passed them. Those jobs count as skipped. Default false.
   */
  readonly force?: boolean | undefined;
}

interface TrimTarget {
  readonly before: number | "latest" | Time;
  /** Finds the end of the log, as the leader confirms it. */
  readonly findEnd: (limits: Deadline) => Promise<number>;
}

/** @throws ProglogError */
export async function trimLog(
  log: LogLookup,
  { before: given, findEnd }: TrimTarget,
  options: TrimOptions,
): Promise<Trim> {
  const point = pointOf(given);
  const trim = async (limits: Deadline): Promise<Trim> => {
    const { force } = options;
    // Over gRPC, the text "false" would count as true.
    if (force !== undefined && typeof force !== "boolean")
      throw invalid("Option force must be true or false.");
    const place = await beforeChange(log.place(limits));
    const before = point === "latest" ? await beforeChange(findEnd(limits)) : point;
    return log.calls.ask("trimLog", { ...place, before, force }, limits).catch(explainUnknownCall);
  };
  return log.change(options, ["force"], trim);
}

/** A node or a gateway of 0.13.0 only says that it has no such call. */
function explainUnknownCall(cause: unknown): never {
  if (!hasCode(cause, "not-found")) throw cause;
  const detail =
    "A node or a gateway runs a release that is too old for trim(), or a proxy blocks the call. " +
    "Upgrade all of them first.";
  throw new ProglogError("unsafe-change", detail, {
    retryable: false,
    outcome: cause.outcome ?? "not_applied",
    cause,
  });
}

function pointOf(given: unknown): TrimPoint {
  if (given === "latest") return given;
  if (Number.isSafeInteger(given) && Number(given) >= 0) return Math.abs(Number(given));
  const timeMs = timeMsOf(given);
  if (timeMs !== undefined) return new Date(Math.max(0, timeMs)).toISOString();
  throw invalid(`trim() needs an offset, "latest" or a past time: ${timeForms}.`);
}
