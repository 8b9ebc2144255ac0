/**
 * Counts the jobs that a filter selects, for the question before they are all changed. The node
 * only lists them, so the count has a limit. It doesn't touch the page.
 */
import { counted } from "../data/format.ts";
import type { OffsetPage } from "../data/last-page.ts";

const pageJobs = 1000;
const pagesMax = 10;

/** A sentence that says how many jobs a list has. */
export async function matchCountText(
  read: (range: { from: number; limit: number }) => Promise<OffsetPage>,
): Promise<string> {
  let total = 0;
  let from: number | null = 0;
  for (let page = 0; page < pagesMax && from !== null; page += 1) {
    const { jobs, next }: OffsetPage = await read({ from, limit: pageJobs });
    total += jobs.length;
    from = next;
  }
  return `This selects ${from === null ? "" : "at least "}${counted(total, "job")}.`;
}
