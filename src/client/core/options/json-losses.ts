/**
 * Finds the parts of a value that JSON changes without an error: `NaN`, `Infinity` and an invalid
 * `Date` become `null`, and a `Map` or a `Set` becomes `{}`.
 */

/** The search ends after this many parts, so a large value costs no more than a small one. */
const partsMax = 1000;

/** Names a value that JSON stores as `null` although it isn't null. */
export function nullLike(value: unknown): string | undefined {
  if (typeof value === "number") return Number.isFinite(value) ? undefined : `${value}`;
  return value instanceof Date && Number.isNaN(value.getTime()) ? "an invalid Date" : undefined;
}

/** @returns The first loss, such as `NaN at items.0.cents, which JSON stores as null`. */
export function lossIn(value: unknown): string | undefined {
  const loss = search(value, { partsLeft: partsMax });
  if (loss === undefined) return undefined;
  const place = loss.path.length === 0 ? "" : ` at ${loss.path.join(".")}`;
  return `${loss.what}${place}, which JSON stores as ${loss.stored}`;
}

interface Loss {
  readonly what: string;
  readonly stored: string;
  readonly path: (string | number)[];
}

function search(part: unknown, budget: { partsLeft: number }): Loss | undefined {
  if (typeof part !== "object" || part === null || "toJSON" in part) {
    const what = nullLike(part);
    return what === undefined ? undefined : { what, stored: "null", path: [] };
  }
  const isList = Array.isArray(part);
  const parts: readonly unknown[] = isList ? part : Object.values(part);
  if (parts.length === 0 && (part instanceof Map || part instanceof Set))
    return { what: part instanceof Map ? "a Map" : "a Set", stored: "{}", path: [] };
  for (let nth = 0; nth < parts.length && budget.partsLeft > 0; nth += 1) {
    budget.partsLeft -= 1;
    const inner = parts[nth];
    if (typeof inner === "string" || Number.isFinite(inner)) continue;
    const loss = search(inner, budget);
    if (loss === undefined) continue;
    loss.path.unshift(isList ? nth : (Object.keys(part)[nth] ?? ""));
    return loss;
  }
  return undefined;
}
