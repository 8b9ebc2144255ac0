/**
 * Fills a page with records until a limit is reached. The first record is always added, whatever
 * its size.
 */
import { recordBytes } from "../../common/record.js";
import type { LogRecord } from "../../common/record.js";
import type { ListRequest } from "../api.js";

export class PageFill {
  readonly records: LogRecord[] = [];
  readonly #limits: Pick<ListRequest, "limit" | "bytesMax">;
  #bytesLeft: number;

  constructor(limits: Pick<ListRequest, "limit" | "bytesMax">) {
    this.#limits = limits;
    this.#bytesLeft = limits.bytesMax;
  }

  get bytesLeft(): number {
    return this.#bytesLeft;
  }

  get isFull(): boolean {
    return this.records.length >= this.#limits.limit || this.#bytesLeft <= 0;
  }

  /** Adds the record if it fits. If it doesn't, the page is full. */
  add(record: LogRecord): boolean {
    if (this.isFull) return false;
    this.#bytesLeft -= recordBytes(record);
    if (this.records.length > 0 && this.#bytesLeft < 0) return false;
    this.records.push(record);
    return true;
  }
}
