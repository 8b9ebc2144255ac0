/**
 * Reads sizes as people type them: `4096`, `64MiB`, `10 GiB`.
 * `1GB` is refused, because people disagree on how much that is.
 */
export const byteUnits = { GiB: 2 ** 30, MiB: 2 ** 20, KiB: 2 ** 10 } as const;

/** @returns The bytes. Undefined if the text isn't a size. */
export function parseSize(text: string): number | undefined {
  const [, digits, unit] = /^(\d{1,15}) ?([KMG]iB)?$/.exec(text) ?? [];
  if (digits === undefined) return undefined;
  return Number(digits) * (unit === undefined ? 1 : byteUnits[unit as keyof typeof byteUnits]);
}
