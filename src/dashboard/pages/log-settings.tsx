/**
 * Creates a log, and shows, changes or deletes one. A change of a topic covers all its partitions,
 * and each confirmation dialog says so.
 */
import type { VNode } from "preact";

import { topicOf } from "../../common/api/log-description.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import { numberSettings, pickSettings, switchSettings } from "../../common/api/log-settings.ts";
import { unfinishedJobsText } from "../../common/api/unfinished-jobs.ts";
import type { UnfinishedJobs } from "../../common/api/unfinished-jobs.ts";
import { atMost } from "../../common/api/record-count.ts";
import { removalDefaults } from "../../common/api/cleaning/removal.ts";
import { Action, useRefusal } from "../components/actions.tsx";
import { Card, Facts, LoadStatus } from "../components/basics.tsx";
import { localFacts } from "../bucket/bucket.tsx";
import {
  changesIn,
  NameField,
  nameIn,
  OptIn,
  optInOf,
  SettingFields,
} from "../components/setting-fields.tsx";
import { go, linkTo, pathOf } from "../data/address.ts";
import { count, counted, size } from "../data/format.ts";
import { usePoll } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { request, requestChange, requestCreation, unsent } from "../data/requests.ts";
import { sumOf } from "../data/samples.ts";
import { exactDuration, logFields } from "../data/settings.ts";
import { useTopic } from "../kafka/topics.ts";
import type { OfTopic } from "../kafka/topics.ts";
import { removalFacts } from "../cleaning/compaction.tsx";
import { TrimLog } from "./log-trim.tsx";

const switchesOff = Object.fromEntries(switchSettings.map((name) => [name, false]));
const zeros = Object.fromEntries(numberSettings.map((name) => [name, 0]));

/** The button that creates a log. */
export function CreateLog(): VNode {
  const settings = { fields: logFields, values: switchesOff };
  const create = async (form: HTMLFormElement): Promise<string> => {
    const name = nameIn(form, "name");
    await requestCreation(pathOf(["logs", name]), changesIn(form, settings), `The log ${name}`);
    go(linkTo(["logs", name]));
    return `Created the log ${name}.`;
  };
  const body = (
    <>
      <NameField title="Name" name="name" />
      <SettingFields {...settings} />
    </>
  );
  return (
    <Action
      form={{ title: "Create a log", body, verb: "Create", submit: create }}
      refusal={useRefusal(undefined, "admin")}
      isPrimary
    >
      Create a log
    </Action>
  );
}

/** The settings of a log, or of a topic with all its partitions. */
export function LogSettings({ topic }: { readonly topic: string }): VNode {
  const polled = useTopic(topic);
  const refusal = useRefusal(topic, "admin");
  const partitions = polled.value?.logs ?? [];
  const [log] = partitions;
  if (log === undefined) return <LoadStatus of={polled} what="the settings" />;
  const { id, retentionMs, retentionBytes, keys } = log;
  const tools = (
    <>
      <Change log={log} partitions={partitions} refusal={refusal} />
      <TrimLog log={log} partitions={partitions} refusal={refusal} />
      <Delete log={log} partitions={partitions} refusal={refusal} />
    </>
  );
  return (
    <Card id="settings" title="Settings" tools={tools}>
      <div class="card-body">
        <Covers log={log} partitions={partitions} />
        <Facts
          as="list"
          facts={[
            ["Retention by age", retentionMs === 0 ? "no limit" : exactDuration(retentionMs)],
            ["Retention by size", retentionBytes === 0 ? "no limit" : size(retentionBytes)],
            ["Index by key", keys === true ? indexState(partitions) : "off"],
            ...removalFacts(log),
            ...localFacts(log, partitions),
            ["Id", id],
          ]}
        />
      </div>
    </Card>
  );
}

function indexState(partitions: readonly LogDescription[]): string {
  const left = sumOf(partitions, (log) => log.endOffset - (log.indexedOffset ?? log.endOffset));
  const bytes = sumOf(partitions, ({ indexBytes = 0 }) => indexBytes);
  const on = bytes > 0 ? `on, ${size(bytes)} on disk` : "on";
  return left > 0 ? `${on}; this node still has to index ${counted(left, "record")}` : on;
}

function Covers({ log, partitions }: Omit<OfTopic, "refusal">): VNode | null {
  if (partitions.length === 1) return null;
  return (
    <p>
      These settings apply to each of the {count(partitions.length)} partitions of the topic{" "}
      {visible(log.name)}.
    </p>
  );
}

function Change({ log, partitions, refusal }: OfTopic): VNode {
  const { name, id } = log;
  const values = { ...switchesOff, ...zeros, ...removalDefaults, ...pickSettings(log) };
  const settings = { fields: logFields, values };
  const submit = async (form: HTMLFormElement): Promise<string> => {
    const changes = changesIn(form, settings);
    if (Object.keys(changes).length === 0) return "Nothing was changed.";
    const force = optInOf(form, "force");
    const body = JSON.stringify({ ...changes, force });
    // A PUT can't name the log's id, and would create a deleted log again. This read fails instead.
    await request(pathOf(["logs", name, "cursors"], { logId: id })).catch(unsent);
    await requestChange(pathOf(["logs", name]), { method: "PUT", body });
    const all = partitions.length === 1 ? "" : `all ${count(partitions.length)} partitions of `;
    return `Changed the settings of ${all}${name}.`;
  };
  const body = (
    <>
      <Covers log={log} partitions={partitions} />
      <SettingFields {...settings} />
      <p class="note">
        A lower retention deletes the older records permanently. Compaction permanently deletes all
        but the newest record of each key. Records beyond the local retention stay only in the
        bucket, if there is one.
      </p>
      <OptIn name="force" title="Force the change, even if it deletes records now" />
    </>
  );
  return (
    <Action
      form={{ title: `Change the settings of ${visible(name)}`, body, verb: "Save", submit }}
      refusal={refusal}
      label="Change the settings"
    >
      Change
    </Action>
  );
}

function Delete({ log: { name, id }, partitions, refusal }: OfTopic): VNode {
  const noun = partitions.length === 1 ? "log" : "topic";
  const all = partitions.length === 1 ? "" : `all ${count(partitions.length)} partitions with `;
  const records = sumOf(partitions, (log) => log.endOffset - log.startOffset);
  const change = async (): Promise<string> => {
    await requestChange(pathOf(["logs", name], { id }), { method: "DELETE" });
    go(linkTo([]), "replace");
    return `Deleted the ${noun} ${name}.`;
  };
  const body = (
    <>
      <p>
        This deletes {all}
        {atMost(partitions)}
        {counted(records, "record")}, and the {noun}'s cursors, queues and schedules. You can't undo
        it.
      </p>
      <DroppedJobs topic={name} />
    </>
  );
  return (
    <Action
      change={change}
      refusal={refusal ?? (id === 0 ? "The default log can't be deleted." : undefined)}
      question={{ title: `Delete the ${noun} ${visible(name)}?`, body, verb: "Delete", name }}
      isDangerous
    >
      Delete the {noun}
    </Action>
  );
}

function DroppedJobs({ topic }: { readonly topic: string }): VNode | null {
  const polled = usePoll(topic, async (round) => round.list<UnfinishedJobs>(["queues"]));
  if (polled.value === undefined) return <LoadStatus of={polled} what="the queues" />;
  const jobs = unfinishedJobsText(polled.value.filter(({ log }) => topicOf(log) === topic));
  if (jobs === undefined) return null;
  return <p class="notice warn">This drops the unfinished jobs of its queues: {jobs}.</p>;
}
