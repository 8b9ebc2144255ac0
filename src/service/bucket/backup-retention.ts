/**
 * Decides the backup's retention period from the `--backup-keep-ms` of all voters (ADR-0060).
 *
 * The highest value wins, and an increase applies immediately. A decrease applies a day after all
 * voters have it, or when an operator confirms it.
 */
import { ProglogError } from "../../common/errors.ts";
import { basePeriodMs } from "./bases.ts";
import type { RetentionFacts } from "./facts.ts";
import { stateOf } from "./term.ts";
import type { TermParts } from "./term.ts";

/** A shorter time, except for 0, is probably a number that lacks its unit. */
const plausibleMsMin = 60 * 60_000;

export class BackupRetention {
  readonly #parts: TermParts;
  #voters: RetentionFacts["voters"] = [];

  constructor(parts: TermParts) {
    this.#parts = parts;
  }

  get facts(): RetentionFacts | undefined {
    const { notes, replica, limits } = this.#parts;
    const { keepMs, lowering } = notes.now;
    if (keepMs === undefined) return undefined;
    const facts = { keepMs, voters: this.#voters };
    if (!lowering) return facts;
    const isImplausible = lowering.keepMs > 0 && lowering.keepMs < plausibleMsMin;
    const leftMs = Math.max(0, lowering.sinceMs + limits.loweringMs - replica.nowMs());
    return {
      ...facts,
      lowering: { keepMs: lowering.keepMs, leftMs: isImplausible ? Infinity : leftMs },
    };
  }

  /** True once the voters were asked in this term. Until then, nothing expires. */
  get hasAsked(): boolean {
    return this.#voters.length > 0;
  }

  /** Records an initial retention period, if the cluster has none yet. */
  async start(): Promise<void> {
    await this.#parts.notes.update(({ keepMs = this.#formerMs() }) => ({ keepMs }));
  }

  /** A stored state may have bases but no retention. The bases show if it exceeded this node's. */
  #formerMs(): number {
    const { ownKeepMs: keepMs, limits } = this.#parts;
    const times = stateOf(this.#parts).bases.map(({ atMs }) => atMs);
    if (times.length === 0) return keepMs;
    const spanMs = Math.max(...times) - Math.min(...times);
    const fits = spanMs <= keepMs + 2 * basePeriodMs({ limits, keepMs });
    return fits && (keepMs >= plausibleMsMin || times.length > 1) ? keepMs : spanMs + limits.baseMs;
  }

  /** Updates the retention period from the values that the voters have just reported. */
  async hear(voters: RetentionFacts["voters"]): Promise<void> {
    const { notes, replica } = this.#parts;
    const wantedMs = Math.max(...voters.map(({ keepMs }) => keepMs ?? 0));
    const hasAll = voters.every(({ keepMs }) => keepMs !== undefined);
    await notes.update(({ keepMs = 0, lowering }) => {
      const applied = { keepMs: wantedMs, ...(lowering && { lowering: null }) };
      if (wantedMs >= keepMs) return applied;
      if (!hasAll) return {};
      const nowMs = replica.nowMs();
      if (lowering?.keepMs !== wantedMs || lowering.sinceMs > nowMs + plausibleMsMin) {
        return { lowering: { keepMs: wantedMs, sinceMs: nowMs } };
      }
      return this.facts?.lowering?.leftMs === 0 ? applied : {};
    });
    this.#voters = voters;
  }

  /** Applies the voters' value now. @throws ProglogError `unsafe-change` unless they agree. */
  async apply(voters: RetentionFacts["voters"]): Promise<void> {
    const { notes, ownKeepMs } = this.#parts;
    const other = voters.find(({ keepMs }) => keepMs !== ownKeepMs);
    if (other !== undefined) {
      const detail =
        other.keepMs === undefined
          ? `${other.name} is down, or lacks --bucket.`
          : `${other.name} and the leader have different values of --backup-keep-ms. Use the ` +
            "same value on every voter.";
      throw new ProglogError("unsafe-change", detail, { retryable: false });
    }
    await notes.update(() => ({ keepMs: ownKeepMs, lowering: null }));
    this.#voters = voters;
  }
}
