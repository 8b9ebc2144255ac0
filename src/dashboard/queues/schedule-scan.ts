/**
 * Collects the schedules of all logs. It doesn't touch the page.
 *
 * Each log takes a request, and there can be thousands. So a round asks a bounded number of new
 * logs, and those few others that have waited longest.
 */
import type { SchedulesPage } from "../../common/api/queues/schedules.ts";

const asked = { newMax: 500, againMax: 25, atOnce: 4 };

/** The first page of each log that was asked, by the log's id. The oldest answer comes first. */
export type ScheduleScan = ReadonlyMap<number, SchedulesPage>;

/** Makes one round, and forgets the logs that are gone. */
export async function scanSchedules<Log extends { readonly id: number }>(
  logs: readonly Log[],
  read: (log: Log) => Promise<SchedulesPage>,
  before: ScheduleScan = new Map(),
): Promise<ScheduleScan> {
  const byId = new Map(logs.map((log) => [log.id, log]));
  const scan = new Map([...before].filter(([id]) => byId.has(id)));
  const due = [
    ...logs.filter(({ id }) => !scan.has(id)).slice(0, asked.newMax),
    ...[...scan.keys()].slice(0, asked.againMax).flatMap((id) => byId.get(id) ?? []),
  ];
  const ask = async (log: Log): Promise<void> => {
    const page = await read(log);
    scan.delete(log.id);
    scan.set(log.id, page);
  };
  while (due.length > 0) await Promise.all(due.splice(0, asked.atOnce).map(ask));
  return scan;
}
