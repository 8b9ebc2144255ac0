/**
 * The records of a log. Without `from` in the address, the table follows the log, newest first.
 * With it, the table is one page, oldest first. `key` narrows both.
 */
import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

import type { LogDescription } from "../../common/api/log-description.ts";
import { atMost } from "../../common/api/record-count.ts";
import { Card, Chip, fieldOf, LiveRegion, LoadStatus, Step, Time } from "../components/basics.tsx";
import { Key, Preview, WithRecord } from "../components/record.tsx";
import { Table } from "../components/table.tsx";
import type { Column } from "../components/table.tsx";
import { address, go, linkTo, linkWith } from "../data/address.ts";
import { count, counted, offsetOf, zoneName } from "../data/format.ts";
import { newestRecords, pageFrom, rereadIn } from "../data/logs.ts";
import { usePoll } from "../data/poll.ts";
import type { RecordPage, ShownRecord } from "../data/record-text.ts";
import { visible } from "../data/record-text.ts";

/** The columns of a table of records. An offset opens its record's card. */
export const recordColumns: readonly Column<ShownRecord>[] = [
  {
    title: "Offset",
    kind: "tight",
    cell: ({ offset }) => (
      <a href={linkWith({ record: offset })} aria-label={`Read offset ${offset}`}>
        {count(offset)}
      </a>
    ),
  },
  { title: "Time", kind: "tight", cell: ({ timestamp }) => <Time at={timestamp} /> },
  { title: "Key", cell: (record) => <Key record={record} /> },
  { title: "Value", kind: "wide", cell: (record) => <Preview record={record} /> },
];

/** The table of records, and the card of the chosen one. */
export function Records({ log }: { readonly log: LogDescription }): VNode {
  const { from = "", key = "", record = "" } = address.value.query;
  const isFollowing = from === "";
  const view = `${from} ${key}`;
  const [pausedView, pause] = useState<string | undefined>(undefined);
  // A view that the user comes back to has no records yet, so it must not be paused.
  // An erasure ends a pause too, because the table may have its records.
  useLayoutEffect(() => pause(undefined), [view, log.erasing, log.purgeCount]);
  const isPaused = pausedView === view;
  const polled = usePoll<RecordPage>(
    view,
    isFollowing ? newestRecords(log, key) : pageFrom(log, from, key),
    isFollowing ? { everyMs: 500, everyMsMax: 3000, isPaused } : rereadIn(log),
  );
  const { value: page, problem } = polled;
  const state = isPaused ? "Paused" : page && !problem ? "Live" : "Connecting";
  const chosen = offsetOf(record);
  const tools = isFollowing && (
    <>
      <Chip tone={state === "Live" ? "good" : "plain"}>{state}</Chip>
      <button type="button" onClick={() => pause(isPaused ? undefined : view)}>
        {isPaused ? "Resume" : "Pause"}
      </button>
    </>
  );
  const newest = isFollowing ? page?.records.at(-1)?.offset : undefined;
  return (
    <WithRecord log={log} chosen={chosen}>
      <Card id="records" title={isFollowing ? "Newest records" : "Records"} tools={tools}>
        <div class="toolbar">
          <Jump />
          <Paging log={log} page={page} />
        </div>
        <LoadStatus of={polled} what="the records" />
        {problem?.code === "keys-not-kept" && (
          <p class="card-body">
            <a href={linkTo(["logs", log.name], { tab: "search", key })}>Search without an index</a>
          </p>
        )}
        <Table
          title={isFollowing ? "Records, newest first" : "Records, oldest first"}
          columns={recordColumns}
          rows={isFollowing ? page?.records.toReversed() : page?.records}
          idOf={({ offset }) => offset}
          chosenId={chosen}
          empty={isFollowing ? noRecords(log, key) : "There are no records on this page."}
          hasFailed={problem !== undefined}
        />
      </Card>
      <LiveRegion text={newest === undefined ? "" : `Newest offset: ${newest}.`} everyMs={20_000} />
    </WithRecord>
  );
}

function noRecords(log: LogDescription, key: string): string {
  const { startOffset, endOffset } = log;
  if (key === "" || startOffset === endOffset) return "There are no records yet.";
  return `None of ${atMost([log])}${counted(endOffset - startOffset, "record")} has this key.`;
}

function Paging(props: {
  readonly log: LogDescription;
  readonly page: RecordPage | undefined;
}): VNode {
  const { from = "", key = "" } = address.value.query;
  const { log, page } = props;
  const first = page?.records[0]?.offset ?? Math.min(page?.next ?? 0, log.endOffset);
  const older = `before:${first}`;
  const next = page?.next ?? Infinity;
  const hasOlder = from !== "earliest" && first > Math.max(log.startOffset, page?.startOffset ?? 0);
  return (
    <nav class="row" aria-label="Pages of records">
      {key !== "" && <Step to={linkWith({ key: "", from: "" })}>Clear key {visible(key, 30)}</Step>}
      <Step to={from !== "earliest" && linkWith({ from: "earliest" })}>Oldest</Step>
      <Step to={key === "" && hasOlder && linkWith({ from: older })}>Older</Step>
      <Step to={from !== "" && next < log.endOffset && linkWith({ from: next })}>Newer</Step>
      <Step to={from !== "" && linkWith({ from: "" })}>Follow</Step>
    </nav>
  );
}

/** Where a typed offset, time or key leads; undefined if the text isn't one. */
function linkOf(kind: string, typed: string): string | undefined {
  if (kind === "Key") return linkWith({ key: typed, from: "", record: "" });
  if (kind === "Offset") {
    const offset = offsetOf(typed);
    return offset === undefined ? undefined : linkWith({ key: "", from: offset, record: offset });
  }
  const time = new Date(typed);
  if (Number.isNaN(time.getTime())) return undefined;
  return linkWith({ from: `timestamp:${time.toISOString()}`, record: "" });
}

function Jump(): VNode {
  const [kind, setKind] = useState(address.value.query.key ? "Key" : "Offset");
  const [isWrong, setWrong] = useState(false);
  const jump = (form: HTMLFormElement): void => {
    const link = linkOf(kind, fieldOf(form, "place"));
    setWrong(link === undefined);
    if (link !== undefined) go(link);
  };
  const field = { name: "place", "aria-label": kind, "aria-invalid": isWrong } as const;
  return (
    <form
      class="row"
      autocomplete="off"
      onSubmit={(event) => {
        event.preventDefault();
        jump(event.currentTarget);
      }}
    >
      <select
        aria-label="Jump to"
        value={kind}
        onChange={(event) => {
          setKind(event.currentTarget.value);
          setWrong(false);
        }}
      >
        {["Offset", "Time", "Key"].map((name) => (
          <option value={name}>{name}</option>
        ))}
      </select>
      {kind === "Time" ? (
        <input key={kind} {...field} type="datetime-local" step={1} />
      ) : (
        <input key={kind} {...field} type="text" placeholder={kind === "Key" ? "order-7" : "0"} />
      )}
      {kind === "Time" && <span class="note">{zoneName}</span>}
      <button type="submit">Go</button>
      {isWrong && (
        <p class="fault" role="alert">
          {kind === "Time"
            ? "Enter a day and a time."
            : "An offset must be a whole number, 0 or more."}
        </p>
      )}
    </form>
  );
}
