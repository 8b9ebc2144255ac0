/**
 * The plots of a queue's last hour or day, and the buttons that turn its events on and off.
 * The events can take seconds to read, so the plots belong at the end of their page.
 */
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";

import type { QueueStatus } from "../../common/api/queues/queues.ts";
import { Action } from "../components/actions.tsx";
import { LoadStatus } from "../components/basics.tsx";
import { Plot } from "../components/plot.tsx";
import { nameIn } from "../components/setting-fields.tsx";
import { address, linkWith, pathOf } from "../data/address.ts";
import { count, duration, short, zonedTime } from "../data/format.ts";
import { usePoll } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import {
  problemOf,
  request,
  requestChange,
  requestCreation,
  serverNow,
  unsent,
} from "../data/requests.ts";
import { cachedEventsMax, readEvents, trendsOf } from "../data/trends.ts";
import type { Events } from "../data/trends.ts";
import type { InQueue } from "./jobs.tsx";

const periods = {
  hour: { spanMs: 3_600_000, stepMs: 60_000, step: "minute" },
  day: { spanMs: 86_400_000, stepMs: 1_800_000, step: "half hour" },
};
const newLog = { keys: true, retentionMs: 7 * periods.day.spanMs };
const endLines = [
  ["Done", "green"],
  ["Failed", "red"],
] as const;
const timeLines = [
  ["Median", "blue"],
  ["p95", "amber"],
] as const;

/** The plots of a queue whose events are in this log. */
export function Trends({
  queue,
  log,
}: {
  readonly queue: QueueStatus;
  readonly log: string;
}): VNode {
  const name = address.value.query.period === "day" ? "day" : "hour";
  const { spanMs, step } = periods[name];
  const polled = usePoll<Events>(
    `${log} ${name}`,
    async (round, before) => {
      const read = async (range: object): Promise<string> =>
        round.text(pathOf(["logs", log, "data"], { ...range, consistency: "local" }));
      const toMs = serverNow();
      return readEvents(read, { queueId: queue.id, fromMs: toMs - spanMs, toMs }, before);
    },
    { everyMs: 5000, everyMsMax: 120_000 },
  );
  const events = polled.value;
  const trends = useMemo(() => events && trendsOf(events, periods[name]), [events]);
  const period = `the last ${name}`;
  const times = { period, lines: timeLines, format: duration };
  if (events === undefined && polled.problem) return <LoadStatus of={polled} what="the events" />;
  return (
    <div id="trends">
      <div class="row">
        <nav class="switch" aria-label="Period of the plots">
          {Object.keys(periods).map((one) => (
            <a href={linkWith({ period: one })} aria-current={one === name ? "true" : undefined}>
              Last {one}
            </a>
          ))}
        </nav>
        <span class="note">
          {events === undefined && "Loading…"}
          {events && !trends && events.gap !== "limit" && `No events in ${period}.`}
          {trends &&
            events?.gap === "start" &&
            `The oldest event is from ${zonedTime(events.fromMs)}. `}
          {trends && `Each point is one ${step}. Waiting includes delays and backoff.`}
        </span>
      </div>
      <LoadStatus of={polled} what="the events" />
      {events?.gap === "limit" && (
        <p class="notice warn">
          <strong>This doesn't cover the whole {name}.</strong> The page reads at most{" "}
          {count(cachedEventsMax)} events of the log {visible(log)}. It shows those from{" "}
          {zonedTime(events.fromMs)} to {zonedTime(events.toMs)}.
        </p>
      )}
      {trends && (
        <div class="trio">
          <Plot title="Attempts" period={period} lines={endLines} format={short} {...trends.ends} />
          <Plot title="Waiting" {...times} {...trends.waiting} />
          <Plot title="Running" {...times} {...trends.running} />
        </div>
      )}
    </div>
  );
}

/** For a queue without events. */
export function EventsOffer(props: InQueue): VNode {
  return (
    <div id="events-offer" class="row">
      <span class="note">
        With events, you see each job's attempts, and plots of the last hour and day.
      </span>
      <TurnOn {...props} />
    </div>
  );
}

async function setEvents({ log, name, id }: QueueStatus, events: string | null): Promise<void> {
  const body = JSON.stringify({ id, events });
  await requestChange(pathOf(["logs", log, "queues", name]), { method: "PUT", body });
}

function TurnOn({ queue, refusal }: InQueue): VNode {
  const submit = async (form: HTMLFormElement): Promise<string> => {
    const log = nameIn(form, "events");
    const path = pathOf(["logs", log]);
    // Only a log that is missing needs permission to create it.
    await request(path).catch(async (error: unknown) =>
      problemOf(error).code === "unknown-log"
        ? requestCreation(path, newLog, `The log ${log}`)
        : unsent(error),
    );
    await setEvents(queue, log);
    return `From now on, each attempt has an event in the log ${log}.`;
  };
  const body = (
    <>
      <p>The end of each attempt appends a record to another log. Earlier attempts get none.</p>
      <label>
        Log for the events
        <input
          name="events"
          type="text"
          required
          spellcheck={false}
          autocapitalize="off"
          defaultValue={`${queue.log.replace(/[^\w.-]/g, "-")}-events`}
        />
      </label>
      <p class="note">
        It needs an index by key. If the log is missing, it's created and keeps its records for{" "}
        {duration(newLog.retentionMs)}. That needs the admin permission.
      </p>
    </>
  );
  return (
    <Action form={{ title: "Turn on events", body, verb: "Turn on", submit }} refusal={refusal}>
      Turn on events
    </Action>
  );
}

/** For a queue with events. */
export function TurnOffEvents({ queue, refusal }: InQueue): VNode {
  const body = <p>Later attempts get no event. The log keeps the events that it has.</p>;
  return (
    <Action
      change={async () => setEvents(queue, null).then(() => "Turned off the events.")}
      question={{ title: "Turn off events?", body, verb: "Turn off" }}
      refusal={refusal}
    >
      Turn off events
    </Action>
  );
}
