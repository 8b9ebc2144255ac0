/**
 * The cursor calls that both clients make: the gRPC client (leader-calls.ts) and the HTTP client
 * (http-cursors.ts).
 */
import type {
  CursorDescription,
  CursorRequest,
  LogDescription,
} from "../../common/api/log-description.js";

interface TryLimits {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** With `logId`, the call fails with `unknown-log` if another log has the name now. */
type LogLimits = TryLimits & { readonly logId?: number | undefined };

/** The calls to one node. */
export interface CursorNode {
  findLog(name: string, limits: TryLimits): Promise<LogDescription>;
  findCursor(log: string, name: string, limits: LogLimits): Promise<CursorDescription>;
  listCursors(log: string, limits: LogLimits): Promise<readonly CursorDescription[]>;
  changeCursor(request: CursorRequest, limits: TryLimits): Promise<CursorDescription>;
}

/** How long a call may take, with all its tries. */
export interface CallDeadline {
  readonly signal: AbortSignal;
  readonly deadlineMs: number;
}

type Ask<T> = (node: CursorNode, limits: TryLimits) => Promise<T>;

/**
 * A `write` is sent again only if it certainly wasn't applied. `read` and `repeatable` calls may be
 * made twice.
 */
export type CursorPace = "read" | "write" | "repeatable";

/** Asks one node after another. */
export interface CursorCalls {
  /** @throws ProglogError; the signal's reason. */
  ask<T>(pace: CursorPace, limits: CallDeadline, ask: Ask<T>): Promise<T>;
}
