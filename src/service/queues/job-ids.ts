/**
 * Deduplicates and finds jobs by id, where the id is the record's key (ADR-0031). Nothing extra is
 * stored: the key index has the key's newest record, and the queue knows that job's state.
 */
import { rawKeyOf } from "../../common/record.ts";
import type { ParkedJob } from "../../storage/checkpoint/rows.ts";
import type { JobIds } from "../keys/guard.ts";
import { requireKeys } from "../keys/guard.ts";
import { stillIndexing } from "../keys/newest-of-key.ts";
import { waitFor } from "../waiting.ts";
import type { Dispatcher } from "./dispatcher.ts";
import { isJob, jobOf } from "./job-records.ts";
import { hasEnded } from "./job-states.ts";
import { lastOffsetOf } from "./newest-only.ts";

const indexWaitMs = 2000;

export function idsIn(dispatcher: Dispatcher): JobIds {
  const { queue, holders, parts } = dispatcher;
  return {
    isTaken(offset, unique, own) {
      if (own?.queue === queue.queue && own.offset === offset) return false;
      if (hasEnded(dispatcher, offset)) return false;
      return unique.while !== "waiting" || (holders.areKnown && !holders.leases.has(offset));
    },
    async voidsAmong(offsets) {
      const open = offsets.filter((offset) => queue.jobs.isOpen(offset));
      const voids = new Set(open.sort((one, other) => one - other));
      for await (const records of parts.reader.records(queue.log, open)) {
        const nowMs = parts.replica.nowMs();
        for (const record of records)
          if (isJob(record) && jobOf(record, nowMs).state !== "dead") voids.delete(record.offset);
      }
      return [...voids];
    },
  };
}

/** The initial state of the job in the key's newest record. @throws ProglogError */
export async function newestJobOf(
  { queue, parts }: Dispatcher,
  key: string,
): Promise<ParkedJob | undefined> {
  const { replica, reader, clock } = parts;
  requireKeys(replica, queue.log);
  const { endOffset } = replica.logs.boundsOf(queue.log);
  const index = await replica.keys.open(queue.log);
  if (index.to < endOffset)
    await waitFor(clock, index.reach(endOffset), { timeoutMs: indexWaitMs });
  if (index.to < endOffset) throw stillIndexing(index.to, endOffset);
  const offset = await lastOffsetOf(index, rawKeyOf(key));
  for await (const [record] of reader.records(queue.log, [offset]))
    if (record !== undefined && isJob(record)) return jobOf(record, replica.nowMs());
  return undefined;
}
