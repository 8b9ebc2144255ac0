/**
 * The keys of a log with their newest records, and the history of the key that the address names.
 * Both show one page, and fetch it again and again, so that an erased record doesn't stay in view.
 */
import type { VNode } from "preact";

import type { LogDescription } from "../../common/api/log-description.ts";
import { Card, LoadStatus, Step } from "../components/basics.tsx";
import { Key, WithRecord } from "../components/record.tsx";
import { Table } from "../components/table.tsx";
import type { Column } from "../components/table.tsx";
import { address, go, linkWith, pathOf } from "../data/address.ts";
import type { Parameters } from "../data/address.ts";
import { offsetOf } from "../data/format.ts";
import { usePoll } from "../data/poll.ts";
import type { Polled } from "../data/poll.ts";
import { pageOf } from "../data/record-text.ts";
import type { RecordPage, ShownRecord } from "../data/record-text.ts";
import { recordColumns } from "../pages/records.tsx";

interface OfLog {
  readonly log: LogDescription;
}

const pageRecords = 50;

const historyColumns = recordColumns.filter(({ title }) => title !== "Key");
const keyColumns: readonly Column<ShownRecord>[] = [
  {
    title: "Key",
    cell: (record) => (
      <a href={linkWith({ key: record.key, before: "", record: "" })}>
        <Key record={record} />
      </a>
    ),
  },
  ...historyColumns,
];

/** The list of keys or one key's history, and the card of the chosen record. */
export function Keys({ log }: OfLog): VNode {
  const { key = "", record = "" } = address.value.query;
  const chosen = offsetOf(record);
  return (
    <WithRecord log={log} chosen={chosen}>
      {key === "" ? <KeyList log={log} chosen={chosen} /> : <History log={log} chosen={chosen} />}
    </WithRecord>
  );
}

function usePage<Next>(
  { name, id }: LogDescription,
  route: "keys" | "history",
  parameters: Parameters,
): Polled<RecordPage<Next>> {
  const path = pathOf(["logs", name, route], { logId: id, ...parameters, limit: pageRecords });
  return usePoll(path, async (round) => pageOf<Next>(await round.text(path)), { everyMs: 3000 });
}

function KeyList({ log, chosen }: OfLog & { readonly chosen: number | undefined }): VNode {
  const { prefix = "", after = "" } = address.value.query;
  const polled = usePage<string>(log, "keys", { keyPrefix: prefix, after });
  const { records, next = null } = polled.value ?? {};
  const filter = (
    <input
      type="search"
      placeholder="Key prefix"
      aria-label="Key prefix"
      {...{ spellcheck: false, autocapitalize: "off", autocomplete: "off" }}
      value={prefix}
      onInput={(event) => go(linkWith({ prefix: event.currentTarget.value, after: "" }), "replace")}
    />
  );
  const none = prefix === "" ? "There are no keys." : "No key starts with this prefix.";
  const empty = after === "" ? none : "There are no further keys.";
  return (
    <Card id="keys" title="Keys" tools={filter}>
      <nav class="toolbar steps" aria-label="Pages of keys">
        <Step to={after !== "" && linkWith({ after: "" })}>First</Step>
        <Step to={next !== null && linkWith({ after: next })}>Next</Step>
      </nav>
      <LoadStatus of={polled} what="the keys" />
      <Table
        title="Keys, with their newest records"
        columns={keyColumns}
        rows={records}
        idOf={({ key = "" }) => key}
        chosenId={records?.find(({ offset }) => offset === chosen)?.key}
        empty={next === null ? empty : "All keys on this page are deleted. More may follow."}
        hasFailed={polled.problem !== undefined}
      />
    </Card>
  );
}

function History({ log, chosen }: OfLog & { readonly chosen: number | undefined }): VNode {
  const { key = "", before = "" } = address.value.query;
  const polled = usePage<number>(log, "history", { key, before });
  const { records, next = null } = polled.value ?? {};
  const back = <Step to={linkWith({ key: "", before: "", record: "" })}>All keys</Step>;
  const empty = `This key has no ${before === "" ? "" : "older "}records.`;
  return (
    <Card id="history" title="History" tools={back}>
      <div class="toolbar">
        <span>
          Key <Key record={{ key }} max={300} />
        </span>
        <nav class="row" aria-label="Pages of the history">
          <Step to={before !== "" && linkWith({ before: "" })}>Newest</Step>
          <Step to={next !== null && linkWith({ before: next })}>Older</Step>
        </nav>
      </div>
      <LoadStatus of={polled} what="the history" />
      <Table
        title="Records of the key, newest first"
        columns={historyColumns}
        rows={records}
        idOf={({ offset }) => offset}
        chosenId={chosen}
        empty={next === null ? empty : "All records on this page were removed. More may follow."}
        hasFailed={polled.problem !== undefined}
      />
    </Card>
  );
}
