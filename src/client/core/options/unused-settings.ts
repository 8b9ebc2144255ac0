/**
 * Warns if the option `create` has settings that its log lacks, because only a new log gets them.
 *
 * Invariants: each value of a setting is compared once. No call waits or fails because of that.
 */
import type { LogSettings } from "../../../common/api/log-description.ts";
import { settingNames } from "../../../common/api/log-settings.ts";
import type { SettingName } from "../../../common/api/log-settings.ts";
import type { Calls } from "../calls.ts";
import type { Deadline } from "../retries.ts";

interface RequestedSetting {
  readonly name: SettingName;
  readonly value: number | boolean;
}

interface Log {
  readonly name: string;
  readonly calls: Calls;
  warn(message: string): void;
}

/** A program may open its log for each request, with a setting that it computes. */
const requestedMax = 16;

export class UnusedSettings {
  readonly #log: Log;
  readonly #requested: RequestedSetting[] = [];
  #comparedCount = 0;
  /** The log's last reported settings. If they match, no request is needed. */
  seen: LogSettings | undefined;

  constructor(log: Log) {
    this.#log = log;
  }

  add(settings: LogSettings): void {
    for (const name of settingNames) {
      const value = settings[name];
      if (value === undefined || this.#requested.length >= requestedMax) continue;
      const isKnown = this.#requested.some((one) => one.name === name && one.value === value);
      if (!isKnown) this.#requested.push({ name, value });
    }
  }

  /** Compares what was added since the last call. The log must exist. */
  compare(): void {
    const requested = this.#requested.slice(this.#comparedCount);
    this.#comparedCount = this.#requested.length;
    if ((this.seen === undefined ? requested : differencesOf(requested, this.seen)).length === 0)
      return;
    // The program's own calls report an outage, and a token needn't have permission to list logs.
    this.#log.calls
      .within({}, async (limits) => this.#warnIfDifferent(requested, limits))
      .catch(() => undefined);
  }

  async #warnIfDifferent(requested: readonly RequestedSetting[], limits: Deadline): Promise<void> {
    const { name, calls } = this.#log;
    // A node catches up before it lists logs, so a recent change causes no false warning.
    const [stored] = (await calls.ask("listLogs", { prefix: name, limit: 1 }, limits)).logs;
    const differences = stored?.name === name ? differencesOf(requested, stored) : [];
    if (differences.length === 0) return;
    this.#log.warn(
      `The settings of the log ${name} differ from its create option: ` +
        `${differences.join("; ")}. That option only applies to a new log. To change them, call ` +
        `createLog("${name}", settings), or describe the log in client.apply().`,
    );
  }
}

/** A description leaves out a switch that is off, and a number that was never set. */
function differencesOf(requested: readonly RequestedSetting[], stored: LogSettings): string[] {
  return requested
    .filter(({ name, value }) => Number(stored[name] ?? 0) !== Number(value))
    .map(({ name, value }) => `${name} is ${stored[name] ?? "unset"}, not ${value}`);
}
