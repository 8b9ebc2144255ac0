/**
 * Finds code and comments that know a release or a disk format before the last one (ADR-0029). Only
 * the code that reads, writes or replays stored bytes may know them.
 */

const storedData =
  /^src\/(state-machine|storage|restore)\/|^src\/(common\/formats\.ts|agent\/slots\/import\.ts|gen\/)/;

const signs = [
  /\bformatFor\b/,
  /\bformat (?:[<>]=?|===) (?:[1-9]|1[01])\b/,
  /(?<![\d.])0\.(?:[1-9]|1[0-2])\.\d(?![\d.]\d)/,
  /\bformats?[\s*/]+(?:[1-9]|1[01])\b/i,
  /\b(?:older|earlier)[\s*/]+(?:release|server|node|gateway|client)s?\b/i,
];

/** @returns One line for each file that has a sign of them. */
export function findOldReleases(
  files: readonly { readonly path: string; readonly text: string }[],
): string[] {
  return files
    .filter(({ path }) => !storedData.test(path))
    .flatMap(({ path, text }) => {
      const found = signs.flatMap((sign) => sign.exec(text) ?? []);
      return found.length === 0 ? [] : `${path}: ${found.join(", ")}`;
    });
}
