/**
 * How the decoders divide their work into steps, in the units of `WorkBudget`. Between steps, the
 * event loop can do other work.
 */

/** A step ends once it has written this many bytes. */
export const stepBytes = 64 * 1024;

/** The work of a step that decodes this many bytes. */
export function decodeWork(bytes: number): number {
  return 1 + Math.min(bytes, stepBytes) / 512;
}
