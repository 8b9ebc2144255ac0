/**
 * A sparse bitmap of offsets with a memory limit. It allocates pages on demand, because a log's
 * holes can span billions of offsets.
 */
const pageBytes = 4096;
const pageOffsets = 8 * pageBytes;

export class OffsetBitmap {
  /** True once an offset has been left out for lack of memory. */
  isFull = false;
  readonly #pages = new Map<number, Uint8Array>();
  readonly #bytesMax: number;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  add(offset: number): void {
    const nth = Math.floor(offset / pageOffsets);
    let page = this.#pages.get(nth);
    if (page === undefined) {
      this.isFull = (this.#pages.size + 1) * pageBytes > this.#bytesMax;
      if (this.isFull) return;
      page = new Uint8Array(pageBytes);
      this.#pages.set(nth, page);
    }
    const bit = offset % pageOffsets;
    page[bit >> 3] = (page[bit >> 3] ?? 0) | (1 << (bit & 7));
  }

  has(offset: number): boolean {
    const page = this.#pages.get(Math.floor(offset / pageOffsets));
    const bit = offset % pageOffsets;
    return ((page?.[bit >> 3] ?? 0) & (1 << (bit & 7))) !== 0;
  }
}
