/**
 * The cursors of a log, with their lag and holder, and the dialogs that reset and delete one.
 * A change names the ids of the log and the cursor, so it never hits a newer one with that name.
 */
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";

import { noFilter } from "../../common/api/cursors/filters.ts";
import type { CursorDescription, LogDescription } from "../../common/api/log-description.ts";
import { Action } from "../components/actions.tsx";
import { Chip, Concerns, fieldOf, Lag, LoadStatus, Time } from "../components/basics.tsx";
import { PartitionNotice } from "../kafka/partition.tsx";
import { List } from "../components/table.tsx";
import type { Column } from "../components/table.tsx";
import { linkTo, pathOf } from "../data/address.ts";
import { cursorConcerns } from "../data/concerns.ts";
import type { RatedLog } from "../data/concerns.ts";
import { count, counted, zoneName } from "../data/format.ts";
import type { Polled } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { requestChange } from "../data/requests.ts";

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
      cell: (one) => <Concerns of={cursorConcerns(one, log.rate)} />,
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
    { title: "Holder", kind: "long", cell: (one) => <Holders {...one} /> },
    { title: "Last moved", kind: "long", cell: ({ movedAt }) => <Time at={movedAt} /> },
    {
      title: "Actions",
      kind: "actions",
      cell: (cursor) => (
        <>
          <Reset {...props} cursor={cursor} />
          <Delete {...props} cursor={cursor} />
        </>
      ),
    },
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

/** The names of a cursor's consumers, for a filter. */
export function holdersOf({ holder, consumers = [] }: CursorDescription): string {
  return holder ?? consumers.map((one) => one.holder).join(" ");
}

/** Who reads with a cursor. */
export function Holders(cursor: CursorDescription): VNode {
  const { holder, consumers } = cursor;
  if (consumers === undefined) return <>{visible(holder ?? "–")}</>;
  return (
    <details open={consumers.length <= openConsumersMax || cursor.stuckMs !== undefined}>
      <summary>{counted(consumers.length, "consumer")}</summary>
      {consumers.map((one) => (
        <div>
          {visible(one.holder)} {one.stuckMs !== undefined && <Chip tone="warn">stuck</Chip>}
          <span class="sub">
            {counted(one.shardCount, "shard")}, lag {count(one.lag)}
          </span>
        </div>
      ))}
    </details>
  );
}

function Name({ name, group, filter }: CursorDescription): VNode {
  if (group === undefined) {
    const isFiltered = (filter ?? noFilter) !== noFilter;
    return (
      <>
        {visible(name)}
        {isFiltered && <span class="sub">Filter {filter}</span>}
      </>
    );
  }
  return (
    <>
      <a href={linkTo(["groups", group])}>{visible(group)}</a> <span class="sub">Kafka group</span>
    </>
  );
}

function Reset({ log, refusal, cursor }: InLog & { readonly cursor: CursorDescription }): VNode {
  const name = visible(cursor.group ?? cursor.name);
  const submit = async (form: HTMLFormElement): Promise<string> => {
    const time = fieldOf(form, "time");
    const typed = Number(fieldOf(form, "offset"));
    // Offset 0 stands for the oldest record, even after retention has deleted more.
    const offset = typed <= log.startOffset && cursor.group === undefined ? 0 : typed;
    const to = time === "" ? offset : new Date(time).toISOString();
    const body = JSON.stringify({ offset: to, reset: true, id: cursor.id, logId: log.id });
    const path = pathOf(["logs", log.name, "cursors", cursor.name]);
    const answer = await requestChange(path, { method: "PUT", body });
    const moved = JSON.parse(await answer.text()) as CursorDescription;
    const was = `It was at ${count(moved.before ?? cursor.offset)}.`;
    return `The cursor ${name} is at offset ${count(moved.offset)} now. ${was}`;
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

function Delete({ log, refusal, cursor }: InLog & { readonly cursor: CursorDescription }): VNode {
  const name = visible(cursor.group ?? cursor.name);
  const change = async (): Promise<string> => {
    const path = pathOf(["logs", log.name, "cursors", cursor.name], {
      id: cursor.id,
      logId: log.id,
    });
    await requestChange(path, { method: "DELETE" });
    return `Deleted the cursor ${name}.`;
  };
  const isUsed = (cursor.holder ?? cursor.consumers) !== undefined;
  const body = (
    <>
      <p>
        The records stay, but the cursor's place is lost. A consumer that uses its name again starts
        like a new one.
      </p>
      <PartitionNotice log={log}>The other partitions stay as they are.</PartitionNotice>
    </>
  );
  return (
    <Action
      change={change}
      refusal={refusal ?? (isUsed ? "This cursor is in use. Stop its consumers first." : undefined)}
      label={`Delete ${name}`}
      question={{ title: `Delete the cursor ${name}?`, body, verb: "Delete" }}
      isDangerous
    >
      Delete
    </Action>
  );
}

function consumersAdvice({ consumers, group }: CursorDescription): string {
  if (consumers !== undefined) return "All of its consumers continue from the new offset.";
  if (group === undefined) return "Its next consumer starts at the new offset.";
  return "Stop its consumers first. A running Kafka consumer would overwrite the new offset.";
}

function Target(props: {
  readonly log: LogDescription;
  readonly cursor: CursorDescription;
}): VNode {
  const { startOffset } = props.log;
  const { offset, lag, deleted = 0 } = props.cursor;
  const endOffset = Math.max(props.log.endOffset, offset + deleted + lag);
  const [typed, type] = useState(String(offset));
  const [time, setTime] = useState("");
  const timeField = useRef<HTMLInputElement>(null);
  const choose = (place: number): void => {
    type(String(place));
    setTime("");
    if (timeField.current) timeField.current.value = "";
  };
  return (
    <>
      <p>
        It is at offset {count(offset)}. If you move it back, its reader gets records again. If you
        move it forward, its reader skips records.
      </p>
      <p>{consumersAdvice(props.cursor)}</p>
      <PartitionNotice log={props.log}>The other partitions stay as they are.</PartitionNotice>
      <label>
        New offset
        <input
          name="offset"
          type="number"
          required
          disabled={time !== ""}
          min={startOffset}
          max={endOffset}
          value={typed}
          onInput={(event) => type(event.currentTarget.value)}
        />
      </label>
      <div class="row">
        <button type="button" onClick={() => choose(startOffset)}>
          Start: {count(startOffset)}
        </button>
        <button type="button" onClick={() => choose(endOffset)}>
          End: {count(endOffset)}
        </button>
      </div>
      <label>
        Or the first record at or after a time ({zoneName})
        <input
          name="time"
          type="datetime-local"
          step={1}
          max="9999-12-31T23:59"
          ref={timeField}
          onInput={(event) => setTime(event.currentTarget.value)}
        />
      </label>
    </>
  );
}
