/**
 * Compares settings by the direction that their table calls safer, for logs and queues alike.
 * A program that declares a safer value than the stored one relies on it, and is refused.
 */

/** The part of a table's row that says which values are safer. */
export interface SaferRow {
  /** The safer direction, or all values with the safest one last. Missing if none is safer. */
  readonly safer?: "lower" | "higher" | readonly (string | boolean)[];
  /** True if the value 0 is no limit, which is higher than any other value. */
  readonly isLimit?: true;
}

type Values<Name extends string> = Readonly<Partial<Record<Name, unknown>>>;

interface Compared<Name extends string> {
  readonly stored: Values<Name>;
  readonly declared: Values<Name>;
}

function safetyOf({ safer, isLimit }: SaferRow, value: unknown): number {
  if (safer === undefined || value === undefined) return NaN;
  if (typeof safer !== "string") return safer.indexOf(value as string | boolean);
  const amount = isLimit && value === 0 ? Infinity : Number(value);
  return safer === "higher" ? amount : -amount;
}

/** The settings whose stored value is less safe than the declared one. Both must have a value. */
export function lessSafeSettings<Name extends string>(
  table: Readonly<Record<Name, SaferRow & { readonly kind: string }>>,
  { stored, declared }: Compared<NoInfer<Name>>,
): Name[] {
  return (Object.keys(table) as Name[]).filter(
    (name) => safetyOf(table[name], stored[name]) < safetyOf(table[name], declared[name]),
  );
}

/** Writes some settings as a program does, such as `attempts: 1, order: "strict"`. */
export function settingsText<Name extends string>(
  names: readonly Name[],
  values: Values<Name>,
): string {
  return names.map((name) => `${name}: ${JSON.stringify(values[name])}`).join(", ");
}
