/**
 * The settings of logs and queues as the fields of a form, and how typed values become settings.
 * It doesn't touch the page.
 */
import { queueSettingRows } from "../../common/api/queues/settings.ts";
import type { QueueSettingRow } from "../../common/api/queues/settings.ts";
import { everyMsRange } from "../../common/api/queues/schedules.ts";
import { count } from "./format.ts";

/** The units of a quantity with their sizes, largest first. */
type Units = readonly (readonly [name: string, size: number])[];

const timeUnits: Units = Object.entries({
  days: 86_400_000,
  h: 3_600_000,
  min: 60_000,
  s: 1000,
  ms: 1,
});
const sizeUnits: Units = Object.entries({ GiB: 2 ** 30, MiB: 2 ** 20, KiB: 2 ** 10, B: 1 });

/** The value of a setting. */
export type Value = number | string | boolean | null;

interface Named {
  /** As in the body of a request. */
  readonly name: string;
  readonly title: string;
}

/** A setting that is a number, perhaps with a unit. */
export interface NumberField extends Named {
  readonly range: { readonly minimum: number; readonly maximum: number };
  readonly units?: Units;
  /** True if 0 is allowed, and means that there is no limit. */
  readonly hasNoLimit?: boolean;
}

interface ChoiceField extends Named {
  readonly choices: readonly (readonly [value: string | boolean, text: string])[];
}

/** A setting that is a string, or null if its control is empty. */
interface TextField extends Named {
  readonly note: string;
}

/** A setting in a form. */
export type Field = NumberField | ChoiceField | TextField;

const offOrOn = [
  [false, "off"],
  [true, "on"],
] as const;
const removalTime = { range: { minimum: 0, maximum: 315_360_000_000 }, units: timeUnits };

const ageLimit = { range: { minimum: 1000, maximum: 315_360_000_000 }, units: timeUnits };
const sizeLimit = { range: { minimum: 2 ** 20, maximum: 2 ** 50 }, units: sizeUnits };

/** The ranges are those of `proglog logs set`. */
export const logFields: readonly Field[] = [
  { name: "retentionMs", title: "Retention by age", ...ageLimit, hasNoLimit: true },
  { name: "retentionBytes", title: "Retention by size", ...sizeLimit, hasNoLimit: true },
  { name: "keys", title: "Index by key", choices: offOrOn },
  { name: "compact", title: "Compaction", choices: offOrOn },
  { name: "compactAfterMs", title: "Compact after", ...removalTime },
  { name: "tombstoneMs", title: "Tombstone retention", ...removalTime },
  { name: "localMs", title: "Local retention by age", ...ageLimit, hasNoLimit: true },
  { name: "localBytes", title: "Local retention by size", ...sizeLimit, hasNoLimit: true },
];

function queueField(row: QueueSettingRow & Named): Field {
  const { name, title, kind } = row;
  if (kind === "separator") return { name, title, note: "such as /; empty is off" };
  if (!("range" in row))
    return { name, title, choices: row.kind === "choice" ? Object.entries(row.choices) : offOrOn };
  const { range } = row;
  const units = kind === "duration" && { units: timeUnits };
  return { name, title, range, hasNoLimit: kind === "count" && row.isLimit === true, ...units };
}

/** The settings of a queue that its form has, the numbers first. */
export const queueFields: readonly Field[] = queueSettingRows("attempts", "leaseMs")
  .flatMap(({ title, ...row }) => (title === undefined ? [] : [queueField({ ...row, title })]))
  .sort((one, other) => Number("choices" in one) - Number("choices" in other));

/** The interval of a schedule. */
export const intervalFields: readonly Field[] = [
  { name: "everyMs", title: "Every", range: everyMsRange, units: timeUnits },
];

/** The largest unit that leaves no fraction. */
export function unitOf(value: number, units: Units = []): Units[number] {
  return units.find(([, size]) => value % size === 0) ?? ["", 1];
}

/** A time span in the largest unit that needs no rounding. */
export function exactDuration(milliseconds: number): string {
  return exact(milliseconds, timeUnits);
}

function exact(value: number, units: Units | undefined): string {
  const [unit, size] = unitOf(value, value === 0 ? [] : units);
  return `${count(value / size)} ${value === size ? unit.replace("days", "day") : unit}`.trim();
}

/**
 * The settings that differ from those that the form started with. The others aren't sent, so they
 * can't undo what somebody else has changed meanwhile. An empty number changes nothing.
 *
 * @param typed Returns the text of a control. That of a unit is the unit's size.
 * @returns The settings, or a sentence that says which one is wrong.
 */
export function changedSettings(
  fields: readonly Field[],
  before: Readonly<Partial<Record<string, Value>>>,
  typed: (control: string) => string,
): Record<string, Value> | string {
  const changed: Record<string, Value> = {};
  for (const field of fields) {
    const { name } = field;
    if ("note" in field) {
      // A space can be a separator, so the text isn't trimmed.
      if (typed(name) !== (before[name] ?? "")) changed[name] = typed(name) || null;
      continue;
    }
    const text = typed(name).trim();
    const value =
      "choices" in field
        ? field.choices.find(([choice]) => String(choice) === text)?.[0]
        : Number(text) * Number(typed(`${name}-unit`) || 1);
    if (text === "" || value === undefined || value === before[name]) continue;
    const fault = "range" in field ? faultOf(field, Number(value)) : undefined;
    if (fault !== undefined) return fault;
    changed[name] = typeof value === "number" ? Math.round(value) : value;
  }
  return changed;
}

function faultOf(field: NumberField, value: number): string | undefined {
  const { title, range, units, hasNoLimit = false } = field;
  // A tiny fraction must not be rounded to 0, which would remove the limit.
  const isWhole = units !== undefined || Number.isInteger(value);
  if (isWhole && value >= range.minimum && value <= range.maximum) return undefined;
  if (value === 0 && hasNoLimit) return undefined;
  const limits = `from ${exact(range.minimum, units)} to ${exact(range.maximum, units)}`;
  return `${title} must be ${hasNoLimit && range.minimum > 0 ? "0, or " : ""}${limits}.`;
}
