/**
 * Writes the audit trail. It decides which calls are audited, and rate-limits the refusals.
 *
 * The trail must never contain a token, a value or a key. The subject of an operation may contain a
 * key.
 */
import type { CursorRequest } from "../common/api/log-description.ts";
import { operations, subjectOf } from "../common/api/operations.ts";
import type { In, Name } from "../common/api/operations.ts";
import type { Clock, Timer } from "../common/clock.ts";

/** What a call does, and to what. */
export interface AuditEvent {
  readonly operation: string;
  readonly log?: string | undefined;
  /** The name of a cursor, queue, schedule or group, or the id or address of a member. */
  readonly name?: string | undefined;
}

export interface Principal {
  readonly caller: string | null;
  readonly address: string;
  readonly protocol: "http" | "grpc" | "kafka";
}

interface AuditLogger {
  info(fields: object, event: string): void;
}

/** The prefix of the result of a call that was allowed only because of `enforce: false`. */
export const unenforcedPrefix = "would-be-";
const repeatMs = 60_000;
const recentMax = 10_000;
const refusalsPerSecondMax = 10;
/** Names are truncated, because anonymous callers can send any. No valid name is longer. */
const nameLengthMax = 256;

export class Audit {
  readonly #logger: AuditLogger;
  readonly #clock: Clock;
  /** The number of refusals in the current one-second window. */
  #refusalCount = 0;
  #windowTimer: Timer | undefined;
  /** Recently written lines, whose duplicates are suppressed until `#forgetAtMs`. */
  readonly #recent = new Set<string>();
  #forgetAtMs = -Infinity;

  constructor(logger: AuditLogger, clock: Clock) {
    this.#logger = logger;
    this.#clock = clock;
  }

  /**
   * @param result `ok`, `unknown`, `revoked` or an error's code.
   * @param series Equal lines of one series are written once a minute.
   */
  note(principal: Principal, event: AuditEvent, result: string, series?: string): void {
    const [log, name] = [event.log, event.name].map(
      (text) => text?.slice(0, nameLengthMax) ?? null,
    );
    const line = { ...principal, operation: event.operation, log, name, result };
    const id = series === undefined ? undefined : JSON.stringify([series, line]);
    if (id !== undefined && this.#isRecent(id)) return;
    if (isRefusal(result) || result.startsWith(unenforcedPrefix)) {
      this.#windowTimer ??= this.#clock.setTimer(1000, () => this.flush());
      if (++this.#refusalCount > refusalsPerSecondMax) return;
    }
    if (id !== undefined) this.#recent.add(id);
    this.#logger.info(line, "audit");
  }

  #isRecent(id: string): boolean {
    const nowMs = this.#clock.now();
    if (nowMs >= this.#forgetAtMs || this.#recent.size >= recentMax) {
      this.#recent.clear();
      this.#forgetAtMs = nowMs + repeatMs;
    }
    return this.#recent.has(id);
  }

  /** Reports how many refusals were left out. */
  flush(): void {
    const count = this.#refusalCount - refusalsPerSecondMax;
    this.#windowTimer?.cancel();
    [this.#windowTimer, this.#refusalCount] = [undefined, 0];
    if (count > 0) this.#logger.info({ count }, "audit-skipped");
  }
}

export function isRefusal(code: string): boolean {
  return code === "unauthenticated" || code === "permission-denied";
}

/** True if the call belongs in the trail even if it's allowed. */
export function isAudited<N extends Name>(name: N, request: In<N>): boolean {
  const { kind, right } = operations[name];
  if (kind !== "write" || Reflect.get(request, "dryRun") === true) return false;
  // With an index, the call only waits for a task that has begun.
  if (name === "bucketTask" && Reflect.get(request, "index") !== 0) return false;
  if (name === "changeCursor" && isCommit(request as CursorRequest)) return false;
  return right === "admin" || name === "runSchedule" || subjectOf(name, request) !== undefined;
}

/** True for a consumer's commit. Only a consumer sends its last seen offset or a claim's epoch. */
function isCommit(request: CursorRequest): boolean {
  if (request.type !== "put" || request.reset === true) return false;
  return request.from !== undefined || (request.epoch ?? 0) > 0;
}

export function auditEventOf(operation: Name, request: object): AuditEvent {
  const text = (field: string): string | undefined => {
    const value: unknown = Reflect.get(request, field);
    return typeof value === "string" ? value : undefined;
  };
  // Some operations both change and delete.
  const action = text("action") ?? text("type");
  return {
    operation:
      action !== undefined && /^[a-z]{1,16}$/.test(action) ? `${operation}.${action}` : operation,
    log: text("log"),
    name: text("name") ?? text("id") ?? text("rpcAddr"),
  };
}
