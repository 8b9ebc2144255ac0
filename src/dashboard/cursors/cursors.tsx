/**
 * The cursors of a log, with their lag and holder, and the dialog that confirms a reset.
 * A reset names the ids of the log and the cursor, so it never moves a newer one with that name.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";

import type { CursorDescription, LogDescription } from "../../common/api/log-description.js";
import { Action } from "../components/actions.js";
import { Chip, Concerns, fieldOf, Lag, LoadStatus, Time } from "../components/basics.js";
import { PartitionNotice } from "../kafka/partition.js";
import { List } from "../components/table.js";
import type { Column } from "../components/table.js";
import { linkTo, pathOf } from "../data/address.js";
import { readerConcerns, stuckConsumers } from "../data/concerns.js";
import type { RatedLog } from "../data/concerns.js";
import { count, counted } from "../data/format.js";
import { usePoll } from "../data/poll.js";
import type { Polled } from "../data/poll.js";
import { visible } from "../data/record-text.js";
import { requestChange } from "../data/requests.js";

const openConsumersMax = 5;

interface InLog {
  readonly log: RatedLog;
  readonly refusal: string | undefined;
}

/** The table of cursors. */
export function CursorList(
  props: InLog & { readonly cursors: Polled<CursorDescription[]> },
): VNode {
  const { log, cursors } = props;
  const columns: Column<CursorDescription>[] = [
    { title: "Name", cell: (one) => <Name {...one} />, rank: ({ name, group }) => group ?? name },
    {
      title: "Status",
      kind: "wide",
      cell: (one) => <Concerns of={readerConcerns(one, log.rate)} />,
    },
    {
      title: "Offset",
      kind: "number",
      cell: ({ offset }) => (
        <a href={linkTo(["logs", log.name], { from: offset })}>{count(offset)}</a>
      ),
      rank: ({ offset }) => offset,
    },
    { title: "Lag", kind: "number", cell: (one) => <Lag {...one} />, rank: ({ lag }) => lag },
    { title: "Holder", cell: (one) => <Holders {...one} /> },
    { title: "Last moved", kind: "tight", cell: ({ movedAt }) => <Time at={movedAt} /> },
    { title: "Actions", kind: "actions", cell: (cursor) => <Reset {...props} cursor={cursor} /> },
  ];
  return (
    <>
      <LoadStatus of={cursors} what="the cursors" />
      <List
        title="Cursors"
        columns={columns}
        rows={cursors.value}
        hasFailed={cursors.problem !== undefined}
        idOf={({ id }) => id}
        textOf={(one) => `${one.group ?? one.name} ${holdersOf(one)}`}
        order="Lag"
        empty="This log has no cursors. A cursor appears when a consumer first commits."
      />
    </>
  );
}

/** Polls the cursors of all logs. */
export function useAllCursors(): Polled<CursorDescription[]> {
  return usePoll("cursors", async (round) =>
    round.list<CursorDescription>(["cursors"], { withLagMs: "true" }),
  );
}

/** The cursors of all logs, beside Kafka's groups. They are the consumer groups of our clients. */
export function AllCursors({ logs }: { readonly logs: readonly RatedLog[] }): VNode {
  const cursors = useAllCursors();
  const rates = new Map(logs.map(({ name, rate }) => [name, rate]));
  const columns: Column<CursorDescription>[] = [
    {
      title: "Name",
      cell: ({ log, name }) => (
        <a href={linkTo(["logs", log], { tab: "cursors" })}>{visible(name)}</a>
      ),
      rank: ({ name }) => name,
    },
    { title: "Log", cell: ({ log }) => log, rank: ({ log }) => log },
    {
      title: "Status",
      kind: "wide",
      cell: (one) => <Concerns of={readerConcerns(one, rates.get(one.log) ?? null)} />,
    },
    { title: "Lag", kind: "number", cell: (one) => <Lag {...one} />, rank: ({ lag }) => lag },
    { title: "Holder", cell: (one) => <Holders {...one} /> },
  ];
  return (
    <>
      <LoadStatus of={cursors} what="the cursors" />
      <List
        title="Cursors"
        columns={columns}
        rows={cursors.value?.filter(({ group, consumers }) => consumers ?? group === undefined)}
        hasFailed={cursors.problem !== undefined}
        idOf={({ id }) => id}
        textOf={(one) => `${one.name} ${one.log} ${holdersOf(one)}`}
        order="Lag"
        empty="There are no cursors. With shared: true, a cursor's consumers form a group."
      />
    </>
  );
}

function holdersOf({ holder, consumers = [] }: CursorDescription): string {
  return holder ?? consumers.map((one) => one.holder).join(" ");
}

function Holders(cursor: CursorDescription): VNode {
  const { holder, consumers } = cursor;
  if (consumers === undefined) return <>{visible(holder ?? "–")}</>;
  const stuck = stuckConsumers(cursor);
  return (
    <details open={consumers.length <= openConsumersMax || stuck.length > 0}>
      <summary>{counted(consumers.length, "consumer")}</summary>
      {consumers.map((one) => (
        <div>
          {visible(one.holder)} {stuck.includes(one) && <Chip tone="warn">stuck</Chip>}
          <span class="sub">
            {counted(one.shardCount, "shard")}, lag {count(one.lag)}
          </span>
        </div>
      ))}
    </details>
  );
}

function Name({ name, group }: CursorDescription): VNode {
  if (group === undefined) return <>{visible(name)}</>;
  return (
    <>
      <a href={linkTo(["groups", group])}>{visible(group)}</a> <span class="sub">Kafka group</span>
    </>
  );
}

function Reset({ log, refusal, cursor }: InLog & { readonly cursor: CursorDescription }): VNode {
  const name = visible(cursor.group ?? cursor.name);
  const submit = async (form: HTMLFormElement): Promise<string> => {
    const offset = Number(fieldOf(form, "offset"));
    // Offset 0 stands for the oldest record, even after retention has deleted more.
    const to = offset <= log.startOffset && cursor.group === undefined ? 0 : offset;
    const body = JSON.stringify({ offset: to, reset: true, id: cursor.id, logId: log.id });
    await requestChange(pathOf(["logs", log.name, "cursors", cursor.name]), {
      method: "PUT",
      body,
    });
    return `The cursor ${name} is at offset ${count(offset)} now.`;
  };
  const held = cursor.holder === null ? undefined : "A consumer holds this cursor. Stop it first.";
  const body = <Target log={log} cursor={cursor} />;
  return (
    <Action
      refusal={refusal ?? held}
      label={`Reset ${name}`}
      form={{ title: `Reset the cursor ${name}?`, body, verb: "Reset", submit }}
    >
      Reset
    </Action>
  );
}

function Target(props: {
  readonly log: LogDescription;
  readonly cursor: CursorDescription;
}): VNode {
  const { startOffset } = props.log;
  const { offset, lag, deleted = 0 } = props.cursor;
  const endOffset = Math.max(props.log.endOffset, offset + deleted + lag);
  const [typed, type] = useState(String(offset));
  return (
    <>
      <p>
        It is at offset {count(offset)}. If you move it back, its reader gets records again. If you
        move it forward, its reader skips records.
      </p>
      <p>
        {props.cursor.consumers === undefined
          ? "Stop its consumers first. A running Kafka consumer would overwrite the new offset."
          : "All of its consumers continue from the new offset."}
      </p>
      <PartitionNotice log={props.log}>The other partitions stay as they are.</PartitionNotice>
      <label>
        New offset
        <input
          name="offset"
          type="number"
          required
          min={startOffset}
          max={endOffset}
          value={typed}
          onInput={(event) => type(event.currentTarget.value)}
        />
      </label>
      <div class="row">
        <button type="button" onClick={() => type(String(startOffset))}>
          Start: {count(startOffset)}
        </button>
        <button type="button" onClick={() => type(String(endOffset))}>
          End: {count(endOffset)}
        </button>
      </div>
    </>
  );
}
