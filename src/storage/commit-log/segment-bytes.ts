/**
 * The interface for reading a segment's bytes. Readers get the plain bytes by range, however they
 * are stored.
 *
 * Positions, checksums, repair and snapshots always refer to the plain (uncompressed) bytes. So
 * each node decides alone how it stores a sealed segment: as a plain file, or compressed
 * (compressed-file.ts).
 */
export interface SegmentBytes {
  /**
   * Reads up to `bytes`. The result is shorter only at the end, and must not be changed.
   *
   * @param isFresh True to read the storage itself, and nothing that is cached, to find damage.
   * @throws DiskError; DamageError if the storage itself shows that these bytes are damaged.
   */
  read(position: number, bytes: number, isFresh?: boolean): Promise<Buffer>;
  /** The number of plain bytes. @throws DiskError, DamageError */
  size(): Promise<number>;
}

/** A segment as it's stored, which may be compressed: in a file, or in an object. */
export interface StoredBytes {
  /** The name of the file or the object, for errors. */
  readonly path: string;
  read(position: number, bytes: number): Promise<Buffer>;
  size(): Promise<number>;
}
