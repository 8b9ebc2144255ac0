/**
 * A wrapper for `JSON.parse` that avoids a V8 bug with property names, many of which users choose.
 *
 * V8 in Node.js 26.10 compares a name as it's written with the names that it has seen
 * before. So after `{"x\\":1}`, it reads `{"x\"":1}` as the same object. Only names with escapes
 * go wrong, and this file keeps those away from it.
 */

/** Finds each name with an escape, and seldom something else. */
const escapeInName = /\\.[^"\\]*"\s*:/;
const colonNext = /\s*:/y;

/**
 * Returns what a correct `JSON.parse` would.
 *
 * @param hasOnlyOurNames Saves the search for escapes, if the value has no names that users choose.
 * @throws SyntaxError
 */
export function parseJson(text: string, hasOnlyOurNames?: (value: unknown) => boolean): unknown {
  const value: unknown = JSON.parse(text);
  if (!text.includes("\\") || hasOnlyOurNames?.(value) === true || !escapeInName.test(text))
    return value;
  const { numbered, names } = numberNames(text);
  return restoreNames(JSON.parse(numbered), names);
}

/** Replaces each name of a valid text by its place in `names`. */
function numberNames(text: string): { numbered: string; names: string[] } {
  const names: string[] = [];
  let [numbered, copied] = ["", 0];
  for (let start = text.indexOf('"'); start >= 0;) {
    let end = start + 1;
    while (text[end] !== '"') end += text[end] === "\\" ? 2 : 1;
    end += 1;
    colonNext.lastIndex = end;
    if (colonNext.test(text)) {
      numbered += `${text.slice(copied, start)}"${names.length}"`;
      names.push(JSON.parse(text.slice(start, end)) as string);
      copied = end;
    }
    start = text.indexOf('"', end);
  }
  return { numbered: numbered + text.slice(copied), names };
}

/** A reviver would overflow the stack with a deep value. */
function restoreNames(root: unknown, names: readonly string[]): unknown {
  const top = { root };
  const holders: Record<string, unknown>[] = [top];
  for (let holder = holders.pop(); holder !== undefined; holder = holders.pop()) {
    for (const [key, value] of Object.entries(holder)) {
      if (typeof value !== "object" || value === null) continue;
      const named = Array.isArray(value) ? value : withNames(value, names);
      holder[key] = named;
      holders.push(named as Record<string, unknown>);
    }
  }
  return top.root;
}

function withNames(numbered: object, names: readonly string[]): object {
  const members = Object.entries(numbered as Record<string, unknown>);
  return Object.fromEntries(members.map(([at, value]) => [names[Number(at)] ?? "", value]));
}
