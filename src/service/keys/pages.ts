/**
 * Fills a page of a log's keys (listing.ts), or of one key's history (history.ts).
 *
 * A page shows the log at one moment: it ignores the records that are appended meanwhile. A trim or
 * a rewrite may remove records of that moment, so the page then starts again (ADR-0028).
 *
 * Invariant: a page has every wanted record from its start up to `next`, and `next` is beyond that
 * start.
 */
import { pageLimit } from "../../common/api/keys/pages.ts";
import type { KeysRequest, RecordPage } from "../../common/api/keys/pages.ts";
import { present } from "../../common/assert.ts";
import { ProglogError } from "../../common/errors.ts";
import type { LogRecord } from "../../common/record.ts";
import type { ErasureRow } from "../../storage/checkpoint/rows.ts";
import type { KeyIndex } from "../../storage/keys/key-index.ts";
import type { LogHandle } from "../records/log-handle.ts";
import type { IndexWait } from "./newest-of-key.ts";
import type { RecordSource, SizedRecord } from "../records/records-at.ts";

/** A page ends early at `bytesMax`, or `ms` milliseconds after visiting its first key or offset. */
export const pageEnd = { bytesMax: 4 * 1024 * 1024, ms: 500 };

/** The parts of a log that a page uses. The leader has confirmed the log's end. */
export interface PageSource extends RecordSource {
  readonly log: Pick<LogHandle, "requireTables"> & {
    readonly records: Readonly<Record<"startOffset" | "endOffset" | "generation", number>>;
  };
  readonly index: KeyIndex;
  readonly wait: IndexWait;
  /** The erasures whose tombstones are at or after an offset, ascending. */
  readonly erasuresFrom: (offset: number) => readonly ErasureRow[];
}

/** The point-in-time view of the log that a page is built from. */
export interface ReadView {
  readonly from: number;
  readonly to: number;
  /** Throws if the log has been trimmed or rewritten since, or if the caller has left. */
  readonly check: () => void;
}

/** One key or offset that is visited while a page is filled. */
export interface Step<Next> {
  /** The page's `next` value if it ends after this step. Undefined if it can't end here. */
  readonly place: Next | undefined;
  /** Undefined if the page leaves this key or offset out. */
  readonly found: SizedRecord | undefined;
  /** True if more follows, but must go into the next page. */
  readonly endsPage?: boolean | undefined;
}

/** Yields the steps from the start of a page on, and ends if nothing follows. */
type Walk<Next> = (view: ReadView, limit: number) => AsyncIterable<Step<Next>>;

/** The preferred maximum length of `next`. A longer one may exceed HTTP's header size limit. */
const shortLengthMax = 1024;

class LogChanged extends Error {}

/** @throws ProglogError `invalid-request`, `unavailable`; what the walk throws. */
export async function fillPage<Next extends string | number>(
  source: PageSource,
  { limit = pageLimit.default }: Pick<KeysRequest, "limit">,
  walk: Walk<Next>,
): Promise<RecordPage<Next, LogRecord>> {
  if (!Number.isInteger(limit) || limit < 1 || limit > pageLimit.maximum) {
    const detail = `limit must be an integer from 1 to ${pageLimit.maximum}.`;
    throw new ProglogError("invalid-request", detail, { fields: { field: "limit" } });
  }
  const { clock, timeoutMs, signal } = source.wait;
  const giveUpMs = clock.now() + timeoutMs;
  // Start timing at the first key. Otherwise a slow sort of long keys would give one-key pages.
  let endMs: number | undefined;
  const isLate = (): boolean => clock.now() >= (endMs ??= clock.now() + pageEnd.ms);
  for (;;) {
    const view = readViewOf(source);
    const page = new Page<Next>(limit);
    try {
      for await (const step of walk(view, limit)) {
        view.check();
        if (!page.add(step) || (page.canEnd && (step.endsPage === true || isLate())))
          return page.end();
      }
      view.check();
      return { records: page.records, next: null };
    } catch (error) {
      signal?.throwIfAborted();
      // If the page is full, the error came from looking ahead. Leave it to the next page.
      if (!(error instanceof LogChanged)) {
        if (page.isFull) return page.end();
        throw error;
      }
      if (page.canEnd && isLate()) return page.end();
      if (clock.now() < giveUpMs) continue;
      const detail =
        "Records were removed from the log during every attempt to read the page. Retry.";
      throw new ProglogError("unavailable", detail);
    }
  }
}

function readViewOf({ log, wait }: PageSource): ReadView {
  log.requireTables();
  const { startOffset: from, endOffset: to, generation } = log.records;
  const check = (): void => {
    wait.signal?.throwIfAborted();
    const now = log.records;
    if (now.generation !== generation || now.startOffset !== from) throw new LogChanged();
  };
  return { from, to, check };
}

class Page<Next extends string | number> {
  readonly records: LogRecord[] = [];
  readonly #limit: number;
  #bytes = 0;
  #next: Next | undefined;
  #lastRecordPosition: Next | undefined;

  constructor(limit: number) {
    this.#limit = limit;
  }

  get isFull(): boolean {
    return this.records.length >= this.#limit;
  }

  get canEnd(): boolean {
    return this.#next !== undefined;
  }

  /** @returns False if the step's record belongs to the next page. The first always fits. */
  add({ place, found }: Step<Next>): boolean {
    if (found === undefined) {
      if (place !== undefined && (isShort(place) || !isShort(this.#next))) this.#next = place;
      return true;
    }
    this.#bytes += found.bytes;
    if (this.isFull || (this.records.length > 0 && this.#bytes > pageEnd.bytesMax)) {
      this.#next = this.#lastRecordPosition;
      return false;
    }
    this.records.push(found.record);
    [this.#next, this.#lastRecordPosition] = [place, place];
    return true;
  }

  /** Ends the page although more may follow. */
  end(): RecordPage<Next, LogRecord> {
    return { records: this.records, next: present(this.#next, "the page has made progress") };
  }
}

function isShort(place: string | number | undefined): boolean {
  return typeof place === "string" ? place.length <= shortLengthMax : place !== undefined;
}
