/** Finds the parts of a value that JSON changes without an error. */

/** The search ends after this many parts, so a large value costs no more than a small one. */
const partsMax = 1000;

/** Names a value that JSON stores as `null` although it isn't null. */
export function nullLike(value: unknown): string | undefined {
  if (typeof value === "number") return Number.isFinite(value) ? undefined : `${value}`;
  return value instanceof Date && Number.isNaN(value.getTime()) ? "an invalid Date" : undefined;
}

/**
 * @param text The value as JSON. Only a text with `null` or `{}` can have lost something.
 * @returns The first loss, such as `NaN at items.0.cents, which JSON stores as null`.
 */
export function lossIn(value: unknown, text: string): string | undefined {
  if (!/null|\{\}/.test(text)) return undefined;
  let partsLeft = partsMax;
  const path: (string | number)[] = [];
  const search = (part: unknown): readonly [what: string, stored: string] | undefined => {
    partsLeft -= 1;
    const what = nullLike(part);
    if (what !== undefined) return [what, "null"];
    if (typeof part !== "object" || part === null || "toJSON" in part) return undefined;
    if (part instanceof Map) return ["a Map", "{}"];
    if (part instanceof Set) return ["a Set", "{}"];
    for (const name of Array.isArray(part) ? part.keys() : Object.keys(part)) {
      if (partsLeft <= 0) break;
      const loss = search((part as Record<string | number, unknown>)[name]);
      if (loss === undefined) continue;
      path.unshift(name);
      return loss;
    }
    return undefined;
  };
  const loss = search(value);
  const place = path.length === 0 ? "" : ` at ${path.join(".")}`;
  return loss && `${loss[0]}${place}, which JSON stores as ${loss[1]}`;
}
