/**
 * Compares the settings in the option `create` with those of a log that exists. If a stored value
 * is less safe, the log's calls are refused until that changes. Other differences are reported.
 */
import { listedName } from "../../../common/api/log-description.ts";
import type { LogSettings } from "../../../common/api/log-description.ts";
import { logSettings, settingNames } from "../../../common/api/log-settings.ts";
import type { SettingName } from "../../../common/api/log-settings.ts";
import { lessSafeSettings, settingsText } from "../../../common/api/safer-settings.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Calls } from "./calls.ts";
import { invalid } from "../support/errors.ts";
import type { Deadline } from "../servers/retries.ts";

interface Declared {
  readonly name: SettingName;
  readonly value: number | boolean;
}

interface Log {
  readonly name: string;
  readonly calls: Calls;
  warn(message: string): void;
}

/** A program may open its log for each request, with a setting that it computes. */
const declaredMax = 16;

export class DeclaredSettings {
  readonly #log: Log;
  readonly #all: Declared[] = [];
  #checkedCount = 0;
  /** True if a call of the log must wait for `check`, because it may be refused. */
  mustCheck = false;
  /** The log's last reported settings. If they match, no request is needed. */
  seen: LogSettings | undefined;

  constructor(log: Log) {
    this.#log = log;
  }

  add(settings: LogSettings): void {
    for (const name of settingNames) {
      const value = settings[name];
      if (value === undefined || this.#all.length >= declaredMax) continue;
      if (this.#all.some((one) => one.name === name && one.value === value)) continue;
      this.#all.push({ name, value });
      this.mustCheck ||= "safer" in logSettings[name];
    }
  }

  /** Reports the differences in the background, unless `check` must. The log must exist. */
  report(): void {
    if (this.mustCheck) return;
    const declared = this.#all.slice(this.#checkedCount);
    this.#checkedCount = this.#all.length;
    if (this.#matches(declared)) return;
    // The program's own calls report an outage.
    this.#log.calls
      .within({}, async (limits) => this.#compare(declared, limits))
      .catch(() => undefined);
  }

  /**
   * Compares all settings that haven't passed yet. The log must exist.
   *
   * @throws ProglogError `invalid-request` if a stored value is less safe; the errors of a listing.
   */
  async check(limits: Deadline): Promise<void> {
    while (this.mustCheck) {
      const count = this.#all.length;
      const declared = this.#all.slice(this.#checkedCount);
      if (!this.#matches(declared)) await this.#compare(declared, limits);
      this.#checkedCount = Math.max(this.#checkedCount, count);
      this.mustCheck = this.#checkedCount < this.#all.length;
    }
  }

  #matches(declared: readonly Declared[]): boolean {
    return (this.seen === undefined ? declared : differencesOf(declared, this.seen)).length === 0;
  }

  async #compare(declared: readonly Declared[], limits: Deadline): Promise<void> {
    const { calls } = this.#log;
    const name = listedName(this.#log.name);
    // A node catches up before it lists logs, so a recent change causes no false alarm.
    const page = await calls
      .ask("listLogs", { prefix: name, limit: 1 }, limits, { isOptional: true })
      .catch(unlessDenied);
    const stored = page?.logs[0];
    if (stored?.name !== name) return;
    refuseLessSafe(name, declared, { compact: false, ...stored });
    const differences = differencesOf(declared, stored);
    if (differences.length === 0) return;
    this.#log.warn(
      `The settings of the log ${name} differ from its create option: ` +
        `${differences.join("; ")}. That option only applies to a new log. To change them, call ` +
        `createLog("${name}", settings), or describe the log in client.apply().`,
    );
  }
}

/** A token needn't have permission to list logs, and a proxy may block that call. */
function unlessDenied(error: unknown): undefined {
  const codes = ["permission-denied", "not-found"];
  if (!(error instanceof ProglogError) || !codes.includes(error.code)) throw error;
}

function refuseLessSafe(log: string, all: readonly Declared[], stored: LogSettings): void {
  for (const { name, value } of all) {
    const declared = { [name]: value };
    if (lessSafeSettings(logSettings, { stored, declared }).length === 0) continue;
    const option = settingsText([name], declared);
    throw invalid(
      `The option create has ${option}, but the log ${log} has ${settingsText([name], stored)}, ` +
        `so it deletes records sooner. Call createLog("${log}", { ${option} }) or client.apply() ` +
        "first, or remove the option.",
    );
  }
}

/** A description leaves out a switch that is off, and a number that was never set. */
function differencesOf(declared: readonly Declared[], stored: LogSettings): string[] {
  return declared
    .filter(({ name, value }) => Number(stored[name] ?? 0) !== Number(value))
    .map(({ name, value }) => `${name} is ${stored[name] ?? "unset"}, not ${value}`);
}
