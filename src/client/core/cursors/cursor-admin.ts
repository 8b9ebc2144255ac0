/**
 * Shows and changes the cursors of one log, for both clients.
 *
 * Invariant: each request names the log, or the cursor, by its id. So even a request that arrives
 * late never reaches a later log with the same name, and never deletes a later cursor.
 *
 * This file must not use Node's modules, because the client for browsers uses it too.
 */
import type { Clock } from "../../../common/clock.js";
import { ProglogError } from "../../../common/errors.js";
import type { CursorDescription, CursorRequest } from "../../../common/api/log-description.js";
import type { CallDeadline, CursorCalls } from "../../grpc/cursor-calls.js";
import { refuseUnknownOptions } from "../known-options.js";
import { beforeChange } from "../not-applied.js";
import type { Attend, Operations } from "../open-calls.js";
import { checkCursorName, checkOffset, checkTimeout } from "../read-options.js";

interface CallOptions {
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMs?: number | undefined;
}

export interface CursorAdminParts {
  /** The log's name. */
  readonly log: string;
  /** Finds the log's id, which is undefined for the default log. */
  readonly findId: (limits: CallDeadline) => Promise<number | undefined>;
  /** Is told about each error, which may say that the log was deleted. */
  readonly onError: (error: unknown) => void;
  readonly calls: CursorCalls;
  readonly operations: Pick<Operations, "begin">;
  readonly attend: Attend;
  readonly clock: Clock;
  /** How long a call may take, unless it has its own `timeoutMs`. */
  readonly timeoutMs: number;
}

const callNames = ["signal", "timeoutMs"];

/**
 * Asks where a log starts.
 *
 * @throws ProglogError `unknown-log` if a later log has the name now.
 */
export async function startOfLog(
  parts: { readonly log: string; readonly logId?: number | undefined; readonly calls: CursorCalls },
  limits: CallDeadline,
): Promise<number> {
  const { log, logId = Infinity, calls } = parts;
  const { id, startOffset } = await calls.ask("read", limits, async (node, tryLimits) =>
    node.findLog(log, tryLimits),
  );
  // A lower id only means that the node is behind.
  if (id <= logId) return startOffset;
  const detail = `The log ${JSON.stringify(log)} was deleted, and another one has its name.`;
  throw new ProglogError("unknown-log", detail);
}

export class CursorAdmin {
  readonly #parts: CursorAdminParts;

  constructor(parts: CursorAdminParts) {
    this.#parts = parts;
  }

  async list(options: CallOptions): Promise<readonly CursorDescription[]> {
    refuseUnknownOptions(options, callNames);
    const { log, calls, findId } = this.#parts;
    return this.#run(options, async (limits) => {
      const logId = await findId(limits);
      return calls.ask("read", limits, async (node, tryLimits) =>
        node.listCursors(log, { ...tryLimits, logId }),
      );
    });
  }

  async find(name: string, options: CallOptions): Promise<CursorDescription> {
    refuseUnknownOptions(options, callNames);
    checkCursorName(name);
    return this.#run(options, async (limits) => this.#find(name, limits));
  }

  async set(
    name: string,
    offset: number,
    options: CallOptions & { readonly reset?: boolean | undefined },
  ): Promise<CursorDescription> {
    refuseUnknownOptions(options, ["reset", ...callNames]);
    checkCursorName(name);
    checkOffset(offset);
    const { log, findId } = this.#parts;
    const { reset = false } = options;
    return this.#run(options, async (limits) => {
      const logId = await beforeChange(findId(limits));
      // This finds a node that answers, because a change without an answer can't be repeated. It
      // also checks the id for nodes of release 0.2.0, which don't.
      await beforeChange(startOfLog({ ...this.#parts, logId }, limits));
      return this.#change({ type: "put", log, logId, name, offset, reset }, limits);
    });
  }

  async delete(name: string, options: CallOptions): Promise<void> {
    refuseUnknownOptions(options, callNames);
    checkCursorName(name);
    const { log } = this.#parts;
    await this.#run(options, async (limits) => {
      const { id } = await beforeChange(this.#find(name, limits));
      await this.#change({ type: "delete", log, name, id }, limits);
    });
  }

  async #find(name: string, limits: CallDeadline): Promise<CursorDescription> {
    const { log, calls, findId } = this.#parts;
    const logId = await findId(limits);
    return calls.ask("read", limits, async (node, tryLimits) =>
      node.findCursor(log, name, { ...tryLimits, logId }),
    );
  }

  async #change(request: CursorRequest, limits: CallDeadline): Promise<CursorDescription> {
    return this.#parts.calls.ask("write", limits, async (node, tryLimits) =>
      node.changeCursor(request, tryLimits),
    );
  }

  async #run<T>(options: CallOptions, call: (limits: CallDeadline) => Promise<T>): Promise<T> {
    checkTimeout(options);
    const { operations, attend, clock, onError } = this.#parts;
    const { timeoutMs = this.#parts.timeoutMs } = options;
    const operation = operations.begin(options.signal);
    try {
      return await attend(call({ signal: operation.signal, deadlineMs: clock.now() + timeoutMs }));
    } catch (error) {
      onError(error);
      throw error;
    } finally {
      operation.end();
    }
  }
}
