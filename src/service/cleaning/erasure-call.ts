/**
 * The steps that the erasure of a key (key-erasure.ts) and that of a prefix (prefix-erasure.ts)
 * share. Both only append tombstones and end jobs. The eraser does the rest.
 */
import { lossAdvice } from "../../common/api/damage.ts";
import type { KeyCondition, KeyMatch } from "../../common/api/keys/keys.ts";
import { ProglogError } from "../../common/errors.ts";
import { erasureTombstone } from "../../common/holes.ts";
import type { Replica } from "../../replica/replica.ts";
import type { ErasureRow } from "../../storage/checkpoint/rows.ts";
import { DamageError } from "../../storage/damage.ts";
import { keepsKeys } from "../keys/guard.ts";
import { noLeaderError } from "../leader.ts";
import type { ReplicatedLogs } from "../logs/replicated-logs.ts";
import { ResultLog, resultLogsOf, resultsLeftIn } from "./erased-results.ts";
import { has, KeyScan } from "./key-scan.ts";
import type { KeyScanParts } from "./key-scan.ts";

/** One key, as its bytes, or all keys with a prefix. */
export type ErasedKeys = Buffer | { readonly keyPrefix: string };

export interface ErasureCallParts {
  readonly replica: Replica;
  readonly logs: ReplicatedLogs;
  /** As in `Queues`. */
  readonly queues: {
    endErasedJobs(log: number, keys: ErasedKeys, to: number): Promise<boolean>;
  };
  /** Aborts when the term ends. */
  readonly signal: AbortSignal;
}

export class ErasureCall {
  readonly parts: ErasureCallParts;
  /** The copies that the call has left alone, in words. */
  readonly remains = new Set<string>();
  /** True once a tombstone is in a log. */
  #hasStarted = false;
  #appendingCount = 0;

  constructor(parts: ErasureCallParts) {
    this.parts = parts;
  }

  /** Runs the call's steps. @throws ProglogError, whose outcome says if some have taken effect. */
  async run<T>(steps: () => Promise<T>): Promise<T> {
    const { replica, signal } = this.parts;
    try {
      return await steps();
    } catch (thrown) {
      const cause = thrown === signal.reason ? noLeaderError(replica) : errorOf(thrown);
      const { code, message, retryable } = cause;
      if (!this.#hasStarted && this.#appendingCount === 0) {
        if (cause.outcome === "unknown" || cause.outcome === "not_applied") throw cause;
        throw new ProglogError(code, message, { outcome: "not_applied", retryable, cause });
      }
      if (code === "overloaded" && !retryable) throw cause;
      const detail =
        "The erasure may have started, but has missed keys, partitions or jobs. Repeat the call.";
      throw new ProglogError("outcome-unknown", `${message} ${detail}`, { cause });
    }
  }

  /** Appends a key's tombstone, which starts an erasure. */
  async start(log: number, key: Buffer, ifUnchanged?: KeyCondition[]): Promise<ErasureRow> {
    const { replica, logs, signal } = this.parts;
    // A later term must not continue the call, because its ticket has lapsed (tickets.ts).
    signal.throwIfAborted();
    const records = erasureTombstone(key);
    this.#appendingCount += 1;
    const { offset, timestampMs: atMs } = await logs
      .records(log)
      .produce({ records, hasDetails: true, erases: true, forwarded: true, ifUnchanged })
      .finally(() => (this.#appendingCount -= 1));
    this.#hasStarted = true;
    return replica.state.cleaning.erasuresOf(log).get(offset) ?? { log, offset, index: 0, atMs };
  }

  /**
   * Like `start`, in a log of results. The tombstone must not cover a record that the scan hasn't
   * seen, because that may be somebody else's.
   *
   * @returns Undefined if the key has such a record.
   */
  async startIfOwn(log: number, key: Buffer, scan: KeyScan): Promise<ErasureRow | undefined> {
    const rawKey = key.toString("latin1");
    // A log of events takes no conditions.
    if (this.parts.replica.state.logTable.sourceOf(log) !== undefined) return this.start(log, key);
    const newestOf = (): number | null => {
      const { own = -1, tombstone = -1 } = scan.found.get(rawKey) ?? {};
      return Math.max(own, tombstone) < 0 ? null : Math.max(own, tombstone);
    };
    for (let lastOffset = newestOf(); !has(scan.found.get(rawKey), "other");) {
      try {
        return await this.start(log, key, [{ key: key.toString(), lastOffset }]);
      } catch (error) {
        if (!(error instanceof ProglogError) || error.code !== "key-changed") throw error;
        const actual = error.fields["lastOffset"];
        lastOffset = typeof actual === "number" ? actual : null;
        await scan.readOn();
      }
    }
    return undefined;
  }

  scan(log: number, match: KeyMatch, more: Pick<KeyScanParts, "isOwn"> = {}): KeyScan {
    const { replica, signal } = this.parts;
    return new KeyScan({ replica, signal, log, match, ...more });
  }

  /**
   * The logs of results in which an erasure in this log continues.
   *
   * @param path The logs that the erasure has come through, because queues can form a circle.
   */
  resultLogsOf(jobs: number, path: readonly number[]): ResultLog[] {
    const { replica } = this.parts;
    const { state } = replica;
    return resultLogsOf(state, jobs).flatMap((results) => {
      if (path.includes(results)) return [];
      if (keepsKeys(replica, results)) return new ResultLog(state, { jobs, results });
      const name = state.logTable.nameOf(results) ?? "";
      this.remains.add(`any results in the log ${name}, which lacks the setting keys`);
      return [];
    });
  }

  leaveResultsIn({ log }: ResultLog): void {
    this.remains.add(resultsLeftIn(this.parts.replica.state, log));
  }
}

function errorOf(cause: unknown): ProglogError {
  if (!(cause instanceof DamageError)) return ProglogError.from(cause);
  const detail = `A record that the erasure must read is damaged. Retry. ${lossAdvice}`;
  return new ProglogError("data-damaged", detail, { cause });
}
