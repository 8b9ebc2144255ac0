/**
 * The arithmetic of Kafka's sequences. In the table of producers, one number holds a producer's
 * epoch and its sequence. Within an epoch, the sequence after 2^31 - 1 is 0.
 */

/** Each epoch of a producer starts at a multiple of this. */
export const epochSequences = 2 ** 32;
/** Within an epoch, sequences wrap around to 0 at this value. */
export const wrapSequence = 2 ** 31;

export function epochOf(sequence: number): number {
  return Math.floor(sequence / epochSequences);
}

/** The sequence that comes `count` records later. */
export function sequenceAfter(sequence: number, count: number): number {
  return epochOf(sequence) * epochSequences + ((sequence + count) % wrapSequence);
}

/**
 * Counts the records between two sequences, allowing for wraparound by taking the shorter distance.
 * The result is negative if `to` is earlier.
 */
export function distance({ from, to }: { readonly from: number; readonly to: number }): number {
  if (epochOf(from) !== epochOf(to)) return (to - from) * Infinity;
  const ahead = (to - from + epochSequences) % wrapSequence;
  return ahead < wrapSequence / 2 ? ahead : ahead - wrapSequence;
}
