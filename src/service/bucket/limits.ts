/**
 * Size limits, intervals and timeouts for the work with the bucket. They aren't configurable, but
 * the simulator uses smaller values.
 */
const mebibyte = 2 ** 20;
const hourMs = 60 * 60_000;

export const bucketLimits = {
  /** How often a node checks for segments to upload, evict or drop. The check makes no request. */
  lookMs: 1000,
  /** With this many bytes of entries, an upload doesn't wait for the interval. */
  journalBytes: 8 * mebibyte,
  /** A `shipped` entry records the journal's progress after this many bytes or objects. */
  markBytes: 32 * mebibyte,
  markCount: 1000,
  /** A node keeps this much of its Raft log for the journal. */
  heldBytesMax: 1024 * mebibyte,
  /** A base is taken after this time, or after this many bytes of journal. */
  baseMs: 24 * hourMs,
  baseBytes: 4096 * mebibyte,
  partBytes: 32 * mebibyte,
  /** Active segments above this size are sealed before a base, so that it needn't contain them. */
  sealBytes: mebibyte,
  /**
   * How long a retired object is kept for readers on lagging members. It's also the interval for
   * scans while there is a problem, and for saving the read-back's progress.
   */
  retiredMs: hourMs,
  /** The shortest time between two markers. A copy must see one before `retiredMs` is over. */
  markerMs: hourMs / 6,
  /** The longest time between two listings of all objects. */
  sweepMs: 24 * hourMs,
  /** A lowered `--backup-keep-ms` applies after all voters have had it for this long. */
  loweringMs: 24 * hourMs,
  /** An object is verified in reads of this size. */
  checkBytes: 8 * mebibyte,
  /** Throttles the read-back, which pauses this long before each read of a segment or a base. */
  readBackPauseMs: 150_000,
  /** The request timeout. One second is added for each 256 KiB to transfer. */
  requestMs: 20_000,
  /** The longest pause after a failure. */
  retryMsMax: 10_000,
};

export type BucketLimits = Readonly<typeof bucketLimits>;
