/**
 * The page of one log: records, keys, search, cursors, queues, schedules, removals and settings.
 * If another log gets its name, everything that belonged to the old one is dropped, except for
 * what the user has typed.
 */
import type { VNode } from "preact";

import { topicOf } from "../../common/api/log-description.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import { mayHaveHoles } from "../../common/api/record-count.ts";
import { Refusal, useRefusal } from "../components/actions.tsx";
import { Facts, Heading, LoadStatus, Tabs } from "../components/basics.tsx";
import { PartitionNotice } from "../kafka/partition.tsx";
import { Floating } from "../components/stable-layout.tsx";
import { address, linkTo, linkWith, pathOf } from "../data/address.ts";
import type { RatedLog } from "../data/concerns.ts";
import { count, known, recordsTitle, short, size } from "../data/format.ts";
import { rated, useCursors } from "../data/logs.ts";
import type { RatedLogs } from "../data/logs.ts";
import { usePoll } from "../data/poll.ts";
import { AppendForm } from "./append.tsx";
import { CursorList } from "../cursors/cursors.tsx";
import { Keys } from "../keys/keys.tsx";
import { LogSettings } from "./log-settings.tsx";
import { CreateQueue } from "../queues/settings.tsx";
import { QueueList, useQueues } from "../queues/queues.tsx";
import { Records } from "./records.tsx";
import { Removal } from "../cleaning/removal.tsx";
import { Schedules } from "../queues/schedules.tsx";
import { Search } from "./search.tsx";

/** The page of the log with this name. */
export function LogPage({ name }: { readonly name: string }): VNode {
  const path = pathOf(["logs", name]);
  const polled = usePoll<RatedLogs>(path, async (round, before) =>
    rated([await round.json<LogDescription>(path)], before),
  );
  const refusal = useRefusal(name);
  const isGone = polled.problem?.code === "unknown-log";
  const lastSeen = polled.value?.logs[0];
  const log = isGone ? undefined : lastSeen;
  const isAppending = address.value.query.append !== undefined;
  return (
    <>
      <Heading title={name} above={[["Logs", linkTo([])]]}>
        {log && (
          <a
            class="button primary"
            href={linkWith({ append: isAppending ? "" : 1 })}
            aria-expanded={isAppending}
          >
            Append a record
          </a>
        )}
      </Heading>
      <LoadStatus of={isGone ? { problem: polled.problem } : polled} what="this log" />
      {log && <PartitionNotice log={log}>{coverageOf(name)}</PartitionNotice>}
      {log && <Indexing log={log} />}
      <Refusal reason={refusal} />
      {isAppending && lastSeen && <AppendForm log={lastSeen} refusal={refusal} />}
      {log && <Parts key={log.id} log={log} refusal={refusal} />}
    </>
  );
}

function coverageOf(name: string): string {
  const { tab } = address.value.query;
  if (tab === "settings") return "The settings belong to the whole topic.";
  if (tab === "removal" && topicOf(name) === name) return "This tab covers the whole topic.";
  return "This page covers only this partition.";
}

function Indexing({ log }: { readonly log: LogDescription }): VNode | null {
  const { indexedOffset, endOffset } = log;
  if (indexedOffset === undefined) return null;
  return (
    <Floating>
      <p id="indexing" class="notice plain">
        <strong>This node is still building the index by key.</strong> It has reached offset{" "}
        {count(indexedOffset)} of {count(endOffset)}.
      </p>
    </Floating>
  );
}

function Parts(props: { readonly log: RatedLog; readonly refusal: string | undefined }): VNode {
  const { log } = props;
  const { name, startOffset, endOffset } = log;
  const cursors = useCursors(name);
  const queues = useQueues(name);
  const named = address.value.query.tab;
  const tab =
    ["keys", "search", "cursors", "queues", "schedules", "removal", "settings"].find(
      (one) => one === named,
    ) ?? "records";
  const lag = cursors.value?.length ? Math.max(...cursors.value.map((one) => one.lag)) : undefined;
  return (
    <>
      <Facts
        as="tiles"
        facts={[
          ["Records/s", known(log.rate, short)],
          [recordsTitle(mayHaveHoles(log)), count(endOffset - startOffset)],
          ["Size", size(log.bytes)],
          ["Start offset", count(startOffset)],
          ["End offset", count(endOffset)],
          ["Largest lag", known(lag, count)],
        ]}
      />
      <Tabs
        current={tab}
        tabs={[
          ["records", "Records"],
          ...(log.keys === true || tab === "keys" ? [["keys", "Keys"] as const] : []),
          ["search", "Search"],
          ["cursors", "Cursors", known(cursors.value?.length, count)],
          ["queues", "Queues", known(queues.value?.length, count)],
          ["schedules", "Schedules"],
          ["removal", "Compact and erase"],
          ["settings", "Settings"],
        ]}
      />
      {tab === "records" && <Records log={log} />}
      {tab === "keys" && <Keys log={log} />}
      {tab === "search" && <Search logs={[log]} />}
      {tab === "cursors" && <CursorList {...props} cursors={cursors} />}
      {tab === "queues" && (
        <QueueList queues={queues} tools={<CreateQueue log={log} logs={[]} />} />
      )}
      {tab === "schedules" && <Schedules {...props} />}
      {tab === "removal" && <Removal name={name} />}
      {tab === "settings" && <LogSettings topic={topicOf(name)} />}
    </>
  );
}
