/**
 * Warns if the option `create` has settings that its log lacks, because only a new log gets them.
 *
 * Invariants: each value of a setting is compared once. No call waits or fails because of that.
 */
import type { LogSettings } from "../../../common/api/log-description.js";
import { settingNames } from "../../../common/api/log-settings.js";
import type { SettingName } from "../../../common/api/log-settings.js";
import type { Calls } from "../calls.js";
import type { Deadline } from "../retries.js";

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
const wishesMax = 16;

export class UnusedSettings {
  readonly #log: Log;
  readonly #wishes: RequestedSetting[] = [];
  #comparedCount = 0;
  /** The settings in the last answer about the log. If they fit, nobody has to be asked. */
  seen: LogSettings | undefined;

  constructor(log: Log) {
    this.#log = log;
  }

  add(settings: LogSettings): void {
    for (const name of settingNames) {
      const value = settings[name];
      if (value === undefined || this.#wishes.length >= wishesMax) continue;
      const isKnown = this.#wishes.some((wish) => wish.name === name && wish.value === value);
      if (!isKnown) this.#wishes.push({ name, value });
    }
  }

  /** Compares what was added since the last call. The log must exist. */
  compare(): void {
    const wishes = this.#wishes.slice(this.#comparedCount);
    this.#comparedCount = this.#wishes.length;
    if ((this.seen === undefined ? wishes : differencesOf(wishes, this.seen)).length === 0) return;
    // The program's own calls report an outage, and a token needn't have the right to list logs.
    this.#log.calls.within({}, async (limits) => this.#tell(wishes, limits)).catch(() => undefined);
  }

  async #tell(wishes: readonly RequestedSetting[], limits: Deadline): Promise<void> {
    const { name, calls } = this.#log;
    // A node catches up before it lists logs, so a setting that has just changed is no difference.
    const [stored] = (await calls.ask("listLogs", { prefix: name, limit: 1 }, limits)).logs;
    const differences = stored?.name === name ? differencesOf(wishes, stored) : [];
    if (differences.length === 0) return;
    this.#log.warn(
      `The settings of the log ${name} differ from its create option: ` +
        `${differences.join("; ")}. That option only applies to a new log. To change them, call ` +
        `createLog("${name}", settings), or describe the log in client.apply().`,
    );
  }
}

/** A description leaves out a switch that is off, and a number that was never set. */
function differencesOf(wishes: readonly RequestedSetting[], stored: LogSettings): string[] {
  return wishes
    .filter(({ name, value }) => Number(stored[name] ?? 0) !== Number(value))
    .map(({ name, value }) => `${name} is ${stored[name] ?? "unset"}, not ${value}`);
}
