/**
 * The search in a log or a topic: its form, how far it has come, and what it has found.
 * The criteria are in the address. The search stops when the user leaves the page.
 */
import type { VNode } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";

import { webClock } from "../../client/core/support/web-system.ts";
import { partitionOf } from "../../common/api/log-description.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import { withRound } from "../components/actions.tsx";
import { Card, fieldOf, LiveRegion, Time } from "../components/basics.tsx";
import { Key, Preview, WithRecord } from "../components/record.tsx";
import { paged, Table } from "../components/table.tsx";
import type { Column } from "../components/table.tsx";
import { address, go, linkTo, linkWith, pathOf } from "../data/address.ts";
import { count, counted, fullTime, offsetOf, zoneName } from "../data/format.ts";
import { erasureFilter, recordsPath, requestBytes, rereadMs } from "../data/logs.ts";
import { usePoll } from "../data/poll.ts";
import type { Round } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { problemOf, request } from "../data/requests.ts";
import type { Problem } from "../data/requests.ts";
import { RecordSearch } from "../data/search.ts";
import type { Criteria, Match } from "../data/search.ts";

interface InLogs {
  /** One log, or all partitions of a topic. */
  readonly logs: readonly LogDescription[];
}

/** The form, and the search that the address asks for. */
export function Search({ logs }: InLogs): VNode {
  const { contains = "", key = "", since = "", until = "", all = "" } = address.value.query;
  const criteria = { contains, key, since, until };
  const asked = JSON.stringify(criteria);
  // The same search may be started again, to cover newer records.
  const [starts, setStarts] = useState(0);
  const start = (form: HTMLFormElement): void => {
    const typed = criteriaIn(form);
    const isEmpty = Object.values(typed).join("") === "";
    go(linkTo(address.value.path, { tab: "search", ...typed, all: isEmpty ? 1 : "" }));
    setStarts(starts + 1);
  };
  return (
    <>
      <Card id="search" title="Search">
        <Form criteria={criteria} onStart={start} />
      </Card>
      {contains + key + since + until + all !== "" && (
        <Results key={`${starts} ${asked}`} logs={logs} criteria={criteria} />
      )}
    </>
  );
}

function criteriaIn(form: HTMLFormElement): Criteria {
  const timeIn = (name: string): string =>
    fieldOf(form, name) && new Date(fieldOf(form, name)).toISOString();
  const [contains, key] = [fieldOf(form, "contains"), fieldOf(form, "key")];
  return { contains, key, since: timeIn("since"), until: timeIn("until") };
}

function Form(props: {
  readonly criteria: Criteria;
  readonly onStart: (form: HTMLFormElement) => void;
}): VNode {
  const { contains, key, since, until } = props.criteria;
  const text = { type: "text", spellcheck: false, autocapitalize: "off" } as const;
  const time = { type: "datetime-local", step: 1, max: "9999-12-31T23:59" } as const;
  const local = (at: string): string =>
    at && fullTime(Date.parse(at)).replace(" ", "T").slice(0, 19);
  // Each field starts again when the address changes its value.
  return (
    <form
      class="card-body"
      autocomplete="off"
      onSubmit={(event) => {
        event.preventDefault();
        props.onStart(event.currentTarget);
      }}
    >
      <div class="criteria">
        <label>
          Text in the value
          <input key={contains} name="contains" {...text} defaultValue={contains} />
        </label>
        <label>
          Key
          <input key={key} name="key" {...text} defaultValue={key} />
        </label>
        <label>
          Appended from ({zoneName})
          <input key={since} name="since" {...time} defaultValue={local(since)} />
        </label>
        <label>
          Appended before ({zoneName})
          <input key={until} name="until" {...time} defaultValue={local(until)} />
        </label>
      </div>
      <div class="row">
        <button type="submit" class="primary">
          Search
        </button>
        <span class="note">Every field is optional. The search is case-sensitive.</span>
      </div>
    </form>
  );
}

/** Starts a search, which `toggle` stops or continues. */
function useSearch({ logs, criteria }: InLogs & { readonly criteria: Criteria }) {
  const search = useMemo(
    () =>
      new RecordSearch(logs, criteria, async (log, parameters, signal) =>
        (await request(recordsPath(log, parameters), signal && { signal })).text(),
      ),
    [],
  );
  const [isRunning, setRunning] = useState(true);
  const [problem, setProblem] = useState<Problem | undefined>(undefined);
  const [, draw] = useState({});
  useEffect(() => {
    if (!isRunning) return undefined;
    const stop = new AbortController();
    const end = (failure?: Problem): void => {
      if (stop.signal.aborted) return;
      setProblem(failure);
      setRunning(false);
    };
    setProblem(undefined);
    search
      .run(stop.signal, () => draw({}))
      .then(
        () => end(),
        (error: unknown) => end(problemOf(error)),
      );
    return () => stop.abort();
  }, [isRunning]);
  const toggle = (): void => {
    if (!isRunning && search.isFull) search.dropMatches();
    setRunning(!isRunning);
  };
  return { search, isRunning: isRunning && !search.isDone, problem, toggle };
}

function Results(props: InLogs & { readonly criteria: Criteria }): VNode {
  const { logs } = props;
  const { search, isRunning, problem, toggle } = useSearch(props);
  const erasures = logs.map(({ erasing, purgeCount }) => [erasing, purgeCount].join()).join();
  usePoll(erasures, async (round) => dropErased(search, round), {
    everyMs: logs.some(({ erasing }) => erasing !== undefined) ? rereadMs : Infinity,
    everyMsMax: 60_000,
  });
  const { record = "", partition = "" } = address.value.query;
  const chosen = offsetOf(record);
  const log = logs.find(({ name }) => partitionOf(name) === Number(partition)) ?? logs[0];
  const { rows, foot } = paged(search.matches);
  const said = sentenceOf(search, isRunning, logs[0]);
  const goOn = search.isFull ? "Drop these and continue" : "Continue";
  const tools = (
    <>
      {!search.isDone && (
        <button type="button" onClick={toggle}>
          {isRunning ? "Stop" : goOn}
        </button>
      )}
      {rows.length > 0 && (
        <button
          type="button"
          onClick={() =>
            void withRound(async (round) => download(search, logs[0]?.name ?? "", round))
          }
        >
          Download {counted(search.matches.length, "record")}
        </button>
      )}
    </>
  );
  return (
    <WithRecord log={log} chosen={chosen}>
      <Card id="matches" title="Matches" tools={tools}>
        <div class="card-body">
          <p id="progress">{said}</p>
          {!search.isDone && (
            <progress aria-label="Searched records" value={search.searched} max={search.total} />
          )}
          {search.mayLackKeys && (
            <p class="notice warn">
              The log is compacted, so keys with a later record may be missing.
            </p>
          )}
          {problem && (
            <p class="notice warn" role="alert">
              <strong>The search has failed.</strong> {visible(problem.message, 500)}
            </p>
          )}
        </div>
        {rows.length > 0 && (
          <Table
            title="Matches, oldest first"
            columns={columnsOf(search.logCount > 1)}
            rows={rows}
            idOf={(match) => `${match.log.name} ${match.record.offset}`}
            chosenId={`${log?.name ?? ""} ${record}`}
            empty=""
          />
        )}
        {foot}
      </Card>
      <LiveRegion text={said} everyMs={5000} />
    </WithRecord>
  );
}

/** Says how far a search has come. Only a search that is done says that nothing matches. */
function sentenceOf(search: RecordSearch, isRunning: boolean, first?: LogDescription): string {
  const { searched, total, matchCount, matches, logCount } = search;
  const part = first?.partitions === undefined ? "" : ` in partition ${partitionOf(first.name)}`;
  const where = logCount > 1 ? ` in all ${count(logCount)} partitions` : part;
  const records = `${counted(total, search.hasHoles ? "offset" : "record")}${where}`;
  const verb = matchCount > 1 ? "match" : "matches";
  const dropped = matchCount - matches.length;
  const shown = dropped > 0 ? ` The page has dropped ${count(dropped)} of the matches.` : "";
  if (search.isDone && total === 0) return `There are no records to search${where}.`;
  if (search.isDone) {
    return `${matchCount === 0 ? "None" : count(matchCount)} of ${records} ${verb}.${shown}`;
  }
  const start = isRunning ? "Searched" : "Stopped after";
  const full = search.isFull ? " The page can't hold more." : "";
  const found = `${count(matchCount)} found so far.`;
  return `${start} ${count(searched)} of ${records}. ${found}${shown}${full}`;
}

function columnsOf(isTopic: boolean): Column<Match>[] {
  const partition: Column<Match> = {
    title: "Partition",
    kind: "number",
    cell: ({ log }) => partitionOf(log.name),
  };
  return [
    {
      title: "Offset",
      kind: "tight",
      cell: ({ log, record: { offset } }) => {
        const number = isTopic ? partitionOf(log.name) : undefined;
        const where = number === undefined ? "" : ` of partition ${number}`;
        return (
          <a
            href={linkWith({ record: offset, partition: number })}
            aria-label={`Read offset ${offset}${where}`}
          >
            {count(offset)}
          </a>
        );
      },
    },
    { title: "Time", kind: "tight", cell: ({ record }) => <Time at={record.timestamp} /> },
    ...(isTopic ? [partition] : []),
    { title: "Key", cell: ({ record }) => <Key record={record} /> },
    { title: "Value", kind: "wide", cell: ({ record }) => <Preview record={record} /> },
  ];
}

async function dropErased(search: RecordSearch, round: Round): Promise<void> {
  await search.dropErased(
    async ({ name }) => round.json(pathOf(["logs", name])),
    async (log, parameters) => {
      round.bytes += requestBytes;
      return round.text(recordsPath(log, parameters));
    },
    async (log, offset) => erasureFilter(round, log, offset),
  );
}

async function download(search: RecordSearch, log: string, round: Round): Promise<void> {
  await dropErased(search, round);
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob(search.lines(), { type: "application/x-ndjson" }));
  // Most file systems allow 255 bytes for a name.
  link.download = `${log.slice(0, 200)}.jsonl`;
  link.click();
  // The browser reads the file after this function has returned.
  webClock.setTimer(60_000, () => URL.revokeObjectURL(link.href));
}
