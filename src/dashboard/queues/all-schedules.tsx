/**
 * The page with the schedules of all logs that the user may read.
 * It says so while some are missing.
 */
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";

import type { LogDescription } from "../../common/api/log-description.ts";
import type { Schedule, SchedulesPage } from "../../common/api/queues/schedules.ts";
import { useRefusal } from "../components/actions.tsx";
import { Heading, LoadStatus } from "../components/basics.tsx";
import { List } from "../components/table.tsx";
import type { Column } from "../components/table.tsx";
import { linkTo, pathOf } from "../data/address.ts";
import { count } from "../data/format.ts";
import { usePoll } from "../data/poll.ts";
import type { Load } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { problemOf } from "../data/requests.ts";
import { scanSchedules } from "./schedule-scan.ts";
import type { ScheduleScan } from "./schedule-scan.ts";
import { planColumns, RunNow } from "./schedules.tsx";

const schedulesPerLogMax = 1000;

type Row = Schedule & { readonly owner: LogDescription };

const tabOf = (log: string): string => linkTo(["logs", log], { tab: "schedules" });

const columns: readonly Column<Row>[] = [
  {
    title: "Name",
    cell: ({ log, name }) => (
      <>
        <a href={tabOf(log)}>{visible(name)}</a>
        <span class="sub">{visible(log)}</span>
      </>
    ),
    rank: ({ name }) => name,
  },
  ...planColumns,
  { title: "Actions", kind: "actions", cell: (row) => <Run row={row} /> },
];

const load: Load<{ logs: LogDescription[]; scan: ScheduleScan }> = async (round, before) => {
  const logs = await round.list<LogDescription>(["logs"]);
  const read = async ({ name, id }: LogDescription): Promise<SchedulesPage> => {
    const path = pathOf(["logs", name, "schedules"], { logId: id, limit: schedulesPerLogMax });
    return round.json<SchedulesPage>(path).catch((error: unknown) => {
      if (!["unknown-log", "permission-denied"].includes(problemOf(error).code)) throw error;
      return { schedules: [], next: null };
    });
  };
  return { logs, scan: await scanSchedules(logs, read, before?.scan) };
};

/** The table of all schedules. */
export function AllSchedules(): VNode {
  const polled = usePoll("schedules", load, { everyMs: 5000 });
  const { logs = [], scan } = polled.value ?? {};
  const rows = useMemo(
    () =>
      scan &&
      logs.flatMap(
        (owner) => scan.get(owner.id)?.schedules.map((one) => ({ ...one, owner })) ?? [],
      ),
    [scan],
  );
  return (
    <>
      <Heading title="Schedules" />
      <LoadStatus of={polled} what="the schedules" />
      {scan && scan.size < logs.length && (
        <p class="notice plain">
          <strong>Still looking.</strong> So far, the list covers {count(scan.size)} of{" "}
          {count(logs.length)} logs.
        </p>
      )}
      {logs
        .filter(({ id }) => scan?.get(id)?.next != null)
        .map(({ name }) => (
          <p class="notice plain">
            The log <a href={tabOf(name)}>{visible(name)}</a> has more than the{" "}
            {count(schedulesPerLogMax)} schedules in this list.
          </p>
        ))}
      <List
        title="All schedules"
        columns={columns}
        rows={rows}
        hasFailed={polled.problem !== undefined}
        idOf={({ owner, name }) => `${owner.id}/${name}`}
        textOf={({ log, name }) => `${log}/${name}`}
        order="Name"
        empty="There are no schedules. You can create one on the page of a log."
      />
    </>
  );
}

function Run({ row: { owner, name } }: { readonly row: Row }): VNode {
  return <RunNow log={owner} name={name} refusal={useRefusal(owner.name)} />;
}
