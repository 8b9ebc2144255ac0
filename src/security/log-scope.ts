/**
 * Which logs a caller may use. Entries of the access file can limit their owners to some logs.
 *
 * A caller with such a limit may not change the cluster, because whoever adds a node gets all
 * records.
 */
import { topicOf } from "../common/api/log-description.ts";
import { ProglogError } from "../common/errors.ts";

/** The owner of a token or a certificate, and the logs that the owner may use. */
export interface LogUser {
  /** The start of an error about the owner's permissions, such as "The token of orders". */
  readonly shown: string;
  /** Names of logs, or prefixes followed by `*`. Undefined: all logs. */
  readonly logs?: readonly string[] | undefined;
}

/** The name of a log, or a prefix followed by `*`. */
const logPattern = /^(?:[A-Za-z0-9._-]{1,249}|[A-Za-z0-9._-]{0,249}\*)$/;
const logCountMax = 1024;

export class LogScope {
  readonly #users: readonly LogUser[];
  #onCheck: ((log: string) => void) | undefined;
  /** True if the caller may use all logs, even those that will be created later. */
  readonly isWhole: boolean;

  /**
   * @param users The owners of the caller's token and certificate, at least one. The caller may use
   *   a log if any of these owners may.
   */
  constructor(users: readonly LogUser[]) {
    this.#users = users;
    this.isWhole = users.some(({ logs }) => logs === undefined);
  }

  /** The names and prefixes of the caller's logs; undefined for all logs. */
  get patterns(): readonly string[] | undefined {
    return this.isWhole ? undefined : this.#users.flatMap(({ logs = [] }) => logs);
  }

  /** Returns a copy of this scope that calls `onCheck` for each log that passes `check`. */
  observed(onCheck: (log: string) => void): LogScope {
    const scope = new LogScope(this.#users);
    scope.#onCheck = onCheck;
    return scope;
  }

  has(log: string): boolean {
    return (
      this.isWhole || this.#users.some(({ logs = [] }) => logs.some((one) => matchesLog(log, one)))
    );
  }

  /** True if this scope has every log of the other one. */
  covers({ patterns: others }: LogScope): boolean {
    const { patterns } = this;
    return patterns === undefined || others?.every((one) => isWithin(one, patterns)) === true;
  }

  /** @throws ProglogError `permission-denied` if the caller may not use the log. */
  check(log: string): void {
    if (!this.has(log)) throw this.denied(`may not use the log ${JSON.stringify(log)}`);
    this.#onCheck?.(log);
  }

  /** @throws ProglogError `permission-denied` if the caller may only use some logs. */
  checkWhole(): void {
    if (this.isWhole) return;
    throw this.denied("may only use some logs, and may not change the cluster");
  }

  /** The error for something that the caller may not do. */
  denied(what: string): ProglogError {
    return new ProglogError(
      "permission-denied",
      `${this.#users[0]?.shown ?? "The caller"} ${what}.`,
    );
  }
}

/** The scope of callers without limits. */
export const everyLog = new LogScope([{ shown: "The caller" }]);

/** True if the log or its topic has this name, or starts with this prefix followed by `*`. */
export function matchesLog(log: string, pattern: string): boolean {
  return pattern.endsWith("*") ? log.startsWith(pattern.slice(0, -1)) : topicOf(log) === pattern;
}

/** True for a list of names of logs, or of prefixes followed by `*`. */
export function isLogList(logs: unknown): logs is readonly string[] {
  const isList = Array.isArray(logs) && logs.length <= logCountMax;
  return isList && logs.every((log) => typeof log === "string" && logPattern.test(log));
}

/** The logs that are in both lists. Undefined stands for all logs. */
export function commonLogs(some: LogUser["logs"], others: LogUser["logs"]): LogUser["logs"] {
  if (some === undefined || others === undefined) return some ?? others;
  return [
    ...new Set([
      ...some.filter((one) => isWithin(one, others)),
      ...others.filter((one) => isWithin(one, some)),
    ]),
  ];
}

function isWithin(pattern: string, patterns: readonly string[]): boolean {
  return patterns.some((wider) => matchesLog(pattern, wider));
}
