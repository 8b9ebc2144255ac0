/** Lets a log in memory have holes, and read them as src/service/api.ts describes. */
import { present } from "../../src/common/assert.ts";
import { ProglogError } from "../../src/common/errors.ts";
import { holeOf, stubAt } from "../../src/common/holes.ts";
import { cutOut, decodeFrom, isHole } from "../../src/common/record.ts";
import type { RecordBatch } from "../../src/common/record.ts";
import { finish } from "../../src/common/work-budget.ts";
import type { ListRequest, StreamRequest } from "../../src/service/api.ts";
import { PageFill } from "../../src/service/records/page-fill.ts";
import type { MemoryLog } from "./memory-log.ts";

export class HolesInLog {
  /** A reader with another `purgeCount` fails when it meets a hole. */
  purgeCount = 0;
  readonly #log: MemoryLog;

  /** Replaces the reads of the log. They then start only at an offset, or at 0. */
  constructor(log: MemoryLog) {
    this.#log = log;
    log.stream = (request) => this.#stream(request);
    log.list = async (request) => this.#list(request);
    log.at = (offset) => {
      const batch = this.#from(offset);
      return decodeFrom(isHole(batch) ? stubAt(offset, batch) : batch, 0, 0);
    };
  }

  /** Appends a record for each text, and a hole of that many offsets for each number. */
  add(...parts: readonly (string | number)[]): this {
    const log = this.#log;
    for (const part of parts) {
      if (typeof part === "string") {
        log.add({ value: Buffer.from(part) });
      } else {
        log.batches.push(holeOf(log.endOffset, part, log.batches.at(-1)?.timestampMs ?? 1));
        log.endOffset += part;
      }
    }
    log.changed();
    return this;
  }

  #from(at: number): RecordBatch {
    const { batches, endOffset } = this.#log;
    const found = present(
      batches.findLast(({ offset }) => offset <= at),
      "the log has it",
    );
    if (isHole(found) && at === endOffset - 1) return stubAt(at, found);
    return present(cutOut(found, at, endOffset - Number(isHole(found))), "the batch has it");
  }

  async *#stream(request: StreamRequest): AsyncGenerator<RecordBatch, void, undefined> {
    const log = this.#log;
    const { from, follow, signal, purgeCount } = request;
    log.streamSignals.push(signal);
    for (let at = from.kind === "offset" ? from.offset : 0; follow || at < log.endOffset;) {
      await log.until(() => at < log.endOffset, undefined, signal).catch(() => false);
      if (signal?.aborted === true) return;
      const batch = this.#from(at);
      const isStale = purgeCount !== undefined && purgeCount !== this.purgeCount;
      if (isStale && log.at(at).isNull === true) {
        throw new ProglogError("tombstones-purged", "A deletion may have been missed.");
      }
      yield batch;
      at += batch.count;
    }
  }

  async #list(request: ListRequest): ReturnType<MemoryLog["list"]> {
    const page = new PageFill(request);
    for await (const batch of this.#stream({ ...request, follow: false })) {
      finish(page.add([batch]));
      if (page.isFull) break;
    }
    return { records: page.records, next: page.next ?? 0, ...this.#log.bounds() };
  }
}
