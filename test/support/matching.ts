/**
 * Picks records out of a stream of batches, for fakes of the log. A node also uses
 * its index.
 */
import type { RecordMatch } from "../../src/common/api/keys/keys.ts";
import { spansIn } from "../../src/common/api/keys/record-match.ts";
import type { Clock } from "../../src/common/clock.ts";
import type { RecordBatch } from "../../src/common/record.ts";
import { finish } from "../../src/common/work-budget.ts";
import { matchesIn, progressTo } from "../../src/service/keys/match-reader.ts";

/** How often to report progress if nothing matches. */
const reportMs = 1000;

/** The matching records of all batches, and progress as `LogService.stream` promises. */
export async function* onlyMatching(
  batches: AsyncIterable<RecordBatch>,
  match: RecordMatch,
  clock: Pick<Clock, "now">,
): AsyncGenerator<RecordBatch, void, undefined> {
  let next: number | undefined;
  let reported: number | undefined;
  let reportedMs = clock.now();
  for await (const batch of batches) {
    for (const found of matchesIn(batch, finish(spansIn(batch.records, match)))) {
      yield found;
      reported = found.offset + found.count;
      reportedMs = clock.now();
    }
    next = batch.offset + batch.count;
    if (reported === next || clock.now() - reportedMs < reportMs) continue;
    yield progressTo(next);
    reported = next;
    reportedMs = clock.now();
  }
  if (next !== undefined && next !== reported) yield progressTo(next);
}
