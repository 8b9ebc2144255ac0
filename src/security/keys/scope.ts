/**
 * Works out which record keys a caller may read, from the `keys` in its entries of the access file
 * and in its token's `proglog` claim.
 *
 * Invariant: a claim is only ever plain text. It can't become a wildcard or another placeholder,
 * and can't reach past the separator that follows it.
 */

/** One key, or all keys that start with the text. */
export interface KeyRange {
  readonly text: string;
  readonly isPrefix: boolean;
}

/** A claim's name in braces, and the character after it. */
const placeholders = /\{([^{}]+)\}(?=(.?))/gsu;

/** Reads a key, or a prefix followed by `*`. */
export function rangeOf(pattern: string): KeyRange {
  const isPrefix = pattern.endsWith("*");
  return { text: isPrefix ? pattern.slice(0, -1) : pattern, isPrefix };
}

/** Why an entry can't have this pattern, if it can't. */
export function patternProblem(pattern: string): string | undefined {
  if (/[{}]/.test(pattern.replaceAll(placeholders, ""))) {
    return "a brace that isn't part of a placeholder such as {sub}";
  }
  return /\}[*{]/.test(pattern)
    ? "a placeholder that needs a separator after it, as in {sub}/*"
    : undefined;
}

/**
 * Substitutes claims into an entry's patterns. Drops a pattern if a claim is missing or unusable.
 */
export function rangesFor(
  patterns: readonly string[],
  claims: Readonly<Record<string, unknown>>,
): KeyRange[] {
  const fits = ([, name = "", next = ""]: readonly string[]): boolean => {
    const value = claims[name];
    return typeof value === "string" && value !== "" && (next === "" || !value.includes(next));
  };
  return patterns
    .map(rangeOf)
    .filter(({ text }) => [...text.matchAll(placeholders)].every(fits))
    .map(({ text, isPrefix }) => ({
      text: text.replaceAll(placeholders, (_, name: string) => String(claims[name])),
      isPrefix,
    }));
}

/** True if one of the ranges has every key of `wanted`. */
export function hasRange(ranges: readonly KeyRange[], wanted: KeyRange): boolean {
  return ranges.some(({ text, isPrefix }) =>
    isPrefix ? wanted.text.startsWith(text) : !wanted.isPrefix && wanted.text === text,
  );
}

/** Undefined stands for all records, even those without a key. */
export type KeyScope = readonly KeyRange[] | undefined;

/** The keys that are in both scopes. */
export function commonKeys(some: KeyScope, others: KeyScope): KeyScope {
  if (some === undefined || others === undefined) return some ?? others;
  return [
    ...some.filter((one) => hasRange(others, one)),
    ...others.filter((one) => hasRange(some, one)),
  ];
}

/** True if `next` has every key of `former`. */
export function keepsKeys({ former, next }: Record<"former" | "next", KeyScope>): boolean {
  return next === undefined || former?.every((one) => hasRange(next, one)) === true;
}
