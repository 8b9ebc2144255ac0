/**
 * The button that trims a log, or one partition of a topic. The node resolves the time, and checks
 * who still needs the records.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";

import { openingName, partitionOf } from "../../common/api/log-description.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import { Action } from "../components/actions.tsx";
import { fieldOf } from "../components/basics.tsx";
import { OptIn, optInOf } from "../components/setting-fields.tsx";
import { pathOf } from "../data/address.ts";
import { counted, zoneName } from "../data/format.ts";
import { visible } from "../data/record-text.ts";
import { requestChange } from "../data/requests.ts";

interface TrimProps {
  readonly log: LogDescription;
  readonly partitions: readonly LogDescription[];
  readonly refusal: string | undefined;
}

/** The button, with its form. */
export function TrimLog({ log, partitions, refusal }: TrimProps): VNode {
  const submit = async (form: HTMLFormElement): Promise<string> => {
    const chosen = partitions.find(({ id }) => `${id}` === fieldOf(form, "partition")) ?? log;
    const name = openingName(chosen);
    const force = optInOf(form, "force");
    const body = JSON.stringify({ logId: chosen.id, before: pointIn(form), force });
    const path = pathOf(["logs", name, "trim"]);
    const answer = await requestChange(path, { method: "POST", body }, name);
    const trim = JSON.parse(await answer.text()) as Record<"startOffset" | "skipped", number>;
    const jobs = trim.skipped > 0 ? ` This has skipped ${counted(trim.skipped, "job")}.` : "";
    return `The log ${name} now starts at offset ${trim.startOffset}.${jobs}`;
  };
  const body = (
    <>
      <p>
        This deletes the oldest records permanently. New records continue the offsets, and the
        settings, cursors and queues stay.
      </p>
      <Point partitions={partitions} />
      <OptIn name="force" title="Trim even if jobs or consumers still need the records" />
    </>
  );
  const { name } = log;
  return (
    <Action
      form={{ title: `Trim ${visible(name)}?`, body, verb: "Trim", name, submit }}
      refusal={refusal}
      isDangerous
    >
      Trim
    </Action>
  );
}

function pointIn(form: HTMLFormElement): number | string {
  const kind = fieldOf(form, "before");
  if (kind === "time") return new Date(fieldOf(form, "time")).toISOString();
  return kind === "offset" ? Number(fieldOf(form, "offset")) : kind;
}

function Point({ partitions }: Pick<TrimProps, "partitions">): VNode {
  const [kind, setKind] = useState("offset");
  return (
    <div class="settings">
      {partitions.length > 1 && (
        <label>
          Partition
          <select name="partition">
            {partitions.map(({ id, name }) => (
              <option value={id}>{partitionOf(name)}</option>
            ))}
          </select>
        </label>
      )}
      <label>
        Records to delete
        <select name="before" onChange={(event) => setKind(event.currentTarget.value)}>
          <option value="offset">before an offset</option>
          <option value="time">before a time</option>
          <option value="latest">all</option>
        </select>
      </label>
      {kind === "time" && (
        <label>
          Time ({zoneName})
          <input name="time" type="datetime-local" step={1} max="9999-12-31T23:59" required />
        </label>
      )}
      {kind === "offset" && (
        <label>
          Offset
          <input name="offset" type="number" min={0} required />
        </label>
      )}
    </div>
  );
}
