/**
 * The table of a log's settings. Code that only copies, converts or checks settings follows this
 * table, so it can't lose one. `LogSettings` says what each one means.
 */
import type { LogSettings } from "./log-description.ts";
import type { SaferRow } from "./safer-settings.ts";

export type SettingName = keyof LogSettings;

/** Settings that have a value. */
export type GivenSettings = { readonly [Name in SettingName]?: NonNullable<LogSettings[Name]> };

interface SettingRow extends SaferRow {
  /** A limit of 0 is no limit, whereas a duration of 0 is a value like any other. */
  readonly kind: "switch" | "sizeLimit" | "ageLimit" | "duration";
}

/** Add rows at the end: nodes of different releases compare texts in this order (`stampOf`). */
export const logSettings = {
  retentionBytes: { kind: "sizeLimit", isLimit: true, safer: "higher" },
  retentionMs: { kind: "ageLimit", isLimit: true, safer: "higher" },
  keys: { kind: "switch" },
  compact: { kind: "switch", safer: [true, false] },
  compactAfterMs: { kind: "duration", safer: "higher" },
  tombstoneMs: { kind: "duration", safer: "higher" },
  localBytes: { kind: "sizeLimit", isLimit: true },
  localMs: { kind: "ageLimit", isLimit: true },
} as const satisfies Record<SettingName, SettingRow>;

type NamesWith<Row> = {
  [Name in SettingName]: (typeof logSettings)[Name] extends Row ? Name : never;
}[SettingName];
type SwitchName = NamesWith<{ kind: "switch" }>;
export type NumberName = Exclude<SettingName, SwitchName>;

export const settingNames = Object.keys(logSettings) as readonly SettingName[];
export const switchSettings = settingNames.filter(
  (name): name is SwitchName => logSettings[name].kind === "switch",
);
export const numberSettings = settingNames.filter(
  (name): name is NumberName => logSettings[name].kind !== "switch",
);

/** Copies those of these settings that have a value, and nothing else. */
export function pickSettings(from: LogSettings, names = settingNames): GivenSettings {
  const given = names.filter((name) => from[name] !== undefined);
  return Object.fromEntries(given.map((name) => [name, from[name]]));
}

/** The switches that are on. A description leaves out the others. */
export function switchesOn(from: Pick<LogSettings, SwitchName>): Partial<Record<SwitchName, true>> {
  const on = switchSettings.filter((name) => from[name] === true);
  return Object.fromEntries(on.map((name) => [name, true]));
}

/** Copies the settings, but no switch that is off and no limit of 0. */
export function settingsInForce(from: LogSettings): GivenSettings {
  const isInForce = (name: SettingName): boolean =>
    logSettings[name].kind === "duration" || Boolean(from[name]);
  return pickSettings(from, settingNames.filter(isInForce));
}

/** The first setting with a wrong value. A number must be an integer from 0 to 2^53-1. */
export function wrongSetting(
  settings: LogSettings,
): { readonly name: SettingName; readonly isSwitch: boolean } | undefined {
  for (const name of [...switchSettings, ...numberSettings]) {
    const value: unknown = settings[name];
    const isSwitch = logSettings[name].kind === "switch";
    const isRight = isSwitch
      ? typeof value === "boolean"
      : Number.isSafeInteger(value) && Number(value) >= 0;
    if (value !== undefined && !isRight) return { name, isSwitch };
  }
  return undefined;
}

/** A setting's name in lower case, as flags (`-`) and messages (`_`) spell it. */
export function spelled(name: SettingName, separator: "-" | "_"): string {
  return name.replace(/[A-Z]/g, (letter) => separator + letter.toLowerCase());
}
