/**
 * Frees the space of trimmed records in a log's first segment, for one term of a leader. A trim
 * itself removes only whole segments.
 *
 * The segment is rewritten once at least half of it is trimmed, so frequent small trims never copy
 * more bytes than they free. The rule needs no stored state, and a new leader checks every log.
 * Retention's own trims don't start a check, because they soon delete the whole segment anyway.
 */
import { formatVersionNext } from "../../common/formats.ts";
import type { Replica } from "../../replica/replica.ts";
import { LogScheduler } from "./log-scheduler.ts";
import type { LogSchedulerParts } from "./log-scheduler.ts";
import type { Choice, Rewriter } from "./rewriter.ts";

export interface TrimmedSpaceParts extends Pick<LogSchedulerParts, "clock" | "signal" | "task"> {
  readonly replica: Replica;
  readonly rewriter: Pick<Rewriter, "rewriteAt">;
}

/** Less than this share of a full segment isn't worth a rewrite and a checkpoint. */
const worthShare = 1 / 64;

export class TrimmedSpace {
  readonly #parts: TrimmedSpaceParts;
  readonly #scheduler: LogScheduler;

  constructor(parts: TrimmedSpaceParts) {
    this.#parts = parts;
    const run = async (log: number): Promise<number> => {
      await this.#free(log).catch((error: unknown) => {
        if (parts.replica.logs.has(log)) throw error;
      });
      return Infinity;
    };
    this.#scheduler = new LogScheduler({ ...parts, concurrency: 2, run });
  }

  /** Call this for each log at the start, and after a trim on request. */
  logChanged(log: number): void {
    const { logs, state } = this.#parts.replica;
    if (state.format >= formatVersionNext && logs.has(log) && logs.boundsOf(log).startOffset > 0)
      this.#scheduler.plan(log, 0);
  }

  async #free(log: number): Promise<void> {
    const { replica, rewriter } = this.#parts;
    const { segments, startOffset } = replica.logs.stateOf(log);
    const [first] = segments;
    // An evicted segment takes no space on any node, and a rewrite would have to download it.
    if (first === undefined || first.baseOffset === startOffset || first.isEvicted) return;
    const worthBytes = Math.max(first.bytes / 2, worthShare * replica.state.segmentBytes);
    if (first.bytes < worthBytes) return;
    if ((await replica.logs.at(log).trimmedBytes()) < worthBytes) return;
    const judge: Choice["judge"] = (offset) => (offset < startOffset ? "remove" : "keep");
    for (let next = first.baseOffset; next < startOffset;)
      next = await rewriter.rewriteAt(log, next, { settings: {}, judge });
  }
}
