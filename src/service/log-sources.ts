/**
 * Finds the log that a message names by its number, and checks that the caller may use it. A
 * message without a number is about the default log.
 */
import { listedName } from "../common/api/log-description.ts";
import { ProglogError } from "../common/errors.ts";
import { unknownLog } from "../replica/refusals.ts";
import type { LogScope } from "../security/log-scope.ts";
import { defaultLogName } from "../state-machine/log-table.ts";
import type { LogService, LogsService } from "./api.ts";

export interface LogSources {
  readonly logs: Pick<LogsService, "records">;
  /** The name of the log with this number, if this node knows the log. */
  readonly logNameOf: (log: number) => string | undefined;
}

/** The fields with which a request names a log. */
export interface LogFields {
  readonly log?: number | undefined;
  readonly logName?: string | undefined;
}

/**
 * The records of a log.
 *
 * @throws ProglogError `unknown-log`, `permission-denied`, `invalid-request`.
 */
export function recordsOf(
  sources: LogSources,
  { log = 0, logName = "" }: LogFields,
  scope: LogScope,
): LogService {
  if (log === 0) {
    if (logName !== "" && listedName(logName) !== defaultLogName) {
      throw new ProglogError(
        "invalid-request",
        `A request with "log_name" must also have the log's id in "log".`,
      );
    }
    scope.check(defaultLogName);
    return sources.logs.records(0);
  }
  const known = sources.logNameOf(log);
  if (logName !== "") {
    scope.check(logName);
    if (known !== undefined && known !== listedName(logName))
      throw unknownLog("This id belongs to a log with a different name.");
  }
  if (!scope.isWhole) {
    // The name in the request doesn't prove that the id belongs to that log.
    if (known === undefined) throw unknownLog("This node doesn't know the log.");
    // The error has only the number, because the caller must not learn the names of other logs.
    if (!scope.has(known)) throw scope.denied(`may not use the log with the id ${String(log)}`);
  }
  return sources.logs.records(log, logName === "" ? undefined : logName);
}
