/**
 * Retention: the leader regularly checks which of the oldest records may be deleted (log-trims.ts),
 * and proposes entries that trim the logs. So every node deletes the same records at the same
 * entry (ADR-0017).
 */
import type { Logger } from "../../observability/logger.ts";
import type { LogTrim } from "../../state-machine/log-table.ts";
import type { Background } from "../background.ts";
import type { Replica } from "../replica.ts";
import type { Kept, LogTrims, RetentionLimits } from "./log-trims.ts";
import { retentionOf } from "./retention-of.ts";

/** Maximum logs per trim entry. An entry is applied in one step, and may have to open each log. */
const entryLogsMax = 500;

export interface RetentionParts {
  readonly replica: Pick<Replica, "isLeader" | "isSettled"> & {
    readonly trim: (trim: readonly LogTrim[]) => Promise<unknown>;
    readonly disk: Pick<Replica["disk"], "retryRemoval">;
    readonly state: { readonly logTable: Pick<Replica["state"]["logTable"], "all" | "settingsOf"> };
  };
  readonly trims: Pick<LogTrims, "wanted">;
  /** Runs before a trim by age is proposed. */
  readonly beforeTrim?: (trim: LogTrim) => Promise<void>;
  readonly background: Background;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  /** The default retention, for logs that have no setting in the cluster. */
  readonly options: () => RetentionLimits;
  /** Time between two checks. */
  readonly intervalMs: number;
}

export class Retention {
  readonly #parts: RetentionParts;

  constructor(parts: RetentionParts) {
    this.#parts = parts;
  }

  start(): void {
    const { background, intervalMs, logger, signal } = this.#parts;
    // Failures are common: the leader has changed, or a damaged segment is being repaired.
    const task = background.task({
      name: "deleting old records",
      signal,
      onFailure: ({ message }) => logger.debug({ error: message }, "retention-postponed"),
    });
    void task.periodic({ intervalMs, isPunctual: () => this.#mayTrim }, async () => this.#check());
  }

  /** False if nothing can be trimmed, so that an idle test cluster may delay the check. */
  get #mayTrim(): boolean {
    const { replica } = this.#parts;
    if (!replica.isLeader) return false;
    return replica.state.logTable.all().some((log) => {
      const { retentionBytes, retentionMs } = this.#keptBy(log);
      return retentionBytes !== 0 || retentionMs !== 0;
    });
  }

  /** Returns a log's two retention limits. Copying whole rows would be slow with 10 000 logs. */
  #keptBy(log: number): Kept {
    const { replica, options } = this.#parts;
    return { log, ...retentionOf(replica.state.logTable.settingsOf(log), options) };
  }

  async #check(): Promise<void> {
    const { replica, trims, beforeTrim } = this.#parts;
    replica.disk.retryRemoval();
    if (!replica.isLeader) return;
    const settings = new Map(
      replica.state.logTable.all().map((log) => [log, replica.state.logTable.settingsOf(log)]),
    );
    const wanted = await trims.wanted(Array.from(settings.keys(), (log) => this.#keptBy(log)));
    // Skip logs whose settings have changed or may change, since they may now keep the records.
    const isCurrent = ([log]: LogTrim): boolean =>
      replica.state.logTable.settingsOf(log) === settings.get(log) && replica.isSettled(log);
    for (const trim of wanted) if (isCurrent(trim)) await beforeTrim?.(trim);
    for (let at = 0; at < wanted.length; at += entryLogsMax)
      await this.#trim(wanted.slice(at, at + entryLogsMax).filter(isCurrent));
  }

  async #trim(trim: readonly LogTrim[]): Promise<void> {
    const { replica, logger } = this.#parts;
    if (trim.length === 0 || !replica.isLeader) return;
    await replica.trim(trim);
    const [[log, startOffset] = []] = trim;
    if (log === 0) logger.info({ startOffset }, "log-trimmed");
    logger.debug({ logs: trim.length }, "logs-trimmed");
  }
}
