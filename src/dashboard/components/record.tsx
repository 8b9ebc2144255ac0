/**
 * Shows records: in short for a row of a table, and whole in a card beside the table.
 * The card's record and its view are in the address.
 */
import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";

import { erasesKey } from "../../common/api/cleaning/removal.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import { mayHaveHoles } from "../../common/api/record-count.ts";
import { address, linkWith } from "../data/address.ts";
import { count, counted, fullTime, size } from "../data/format.ts";
import { neighboursOf, recordAt, recordsPath, rereadIn } from "../data/logs.ts";
import { usePoll } from "../data/poll.ts";
import { cut, formatted, hexDump, hexOfBase64, visible } from "../data/record-text.ts";
import type { Header, ShownRecord } from "../data/record-text.ts";
import { followWithToken } from "../data/requests.ts";
import { Card, Chip, Facts, LoadStatus, Step, Time } from "./basics.tsx";
import type { Fact, Parent } from "./basics.tsx";
import { RecordJobs } from "../queues/record-jobs.tsx";

/** Characters of a value in a row, and in the card. A link leads to the whole record. */
const lengthMax = { row: 300, card: 20_000 };
/** Each coloured piece of JSON is an element, which costs far more than its text. */
const colouredMax = 4000;
const bytesMax = 4096;
const headersMax = 200;

interface OfRecord {
  readonly record: ShownRecord;
}

/** A record's key, which may be bytes. */
export function Key(props: {
  readonly record: Pick<ShownRecord, "key" | "keyBytes">;
  readonly max?: number;
}): VNode {
  const { record, max = 80 } = props;
  const { key, keyBytes } = record;
  if (keyBytes !== undefined) return <Bytes base64={keyBytes} max={max / 4} />;
  if (key === undefined || key === "")
    return <span class="note">{key === "" ? "empty" : "–"}</span>;
  return <code>{startOf(key, max)}</code>;
}

function startOf(text: string, max: number): string {
  return visible(text, max) + (text.length > max ? "…" : "");
}

function Bytes({ base64, max }: { readonly base64: string; readonly max: number }): VNode {
  return (
    <>
      <Chip>bytes</Chip> <code>{hexOfBase64(base64, max)}</code>
    </>
  );
}

const rightToLeft = /[\p{sc=Arab}\p{sc=Hebr}\p{sc=Syrc}\p{sc=Thaa}\p{sc=Nkoo}\p{sc=Adlm}]/u;

/** JSON runs from left to right, but each of its strings has its own direction. */
function isolated(json: string): (VNode | string)[] {
  if (!rightToLeft.test(json)) return [json];
  const pieces = json.split(/("[^"\\]*(?:\\.[^"\\]*)*"?)/);
  return pieces.map((piece) => (rightToLeft.test(piece) ? <bdi>{piece}</bdi> : piece));
}

/** The start of a record's value. */
export function Preview({ record }: OfRecord): VNode {
  const { message, form } = record;
  if (record.isRemoved) return <Chip tone="warn">removed</Chip>;
  if (erasesKey(record)) return <Chip tone="warn">key erased</Chip>;
  if (form === "null") return <Chip>no value</Chip>;
  if (form === "bytes") return <Bytes base64={message} max={16} />;
  if (message === "") return <span class="note">empty</span>;
  const start = visible(message, lengthMax.row);
  const rest = message.length - cut(message, lengthMax.row).length;
  return (
    <>
      <code class={form === "JSON" ? "preview json" : "preview"}>
        {form === "JSON" ? isolated(start) : start}
      </code>
      {rest > 0 && <span class="note">{counted(rest, "more character")}</span>}
    </>
  );
}

/** A table, and the card of its chosen record. Closing the card leads back to its row. */
export function WithRecord(
  props: Parent & {
    readonly log: LogDescription | undefined;
    readonly chosen: number | undefined;
  },
): VNode {
  const { log, chosen } = props;
  const own = useRef<HTMLDivElement>(null);
  const opener = useRef<Element | null | undefined>(undefined);
  useLayoutEffect(() => {
    const { activeElement } = document;
    if (chosen !== undefined) {
      // Safari doesn't focus a link that is tapped.
      const isInside = own.current?.contains(activeElement) === true;
      opener.current = isInside ? activeElement : own.current?.querySelector(".chosen a");
    } else if (opener.current instanceof HTMLElement) {
      opener.current.focus({ preventScroll: true });
      // In a narrow window, the card was above the table, so the page has scrolled to it.
      if (matchMedia("(max-width: 1099px)").matches)
        opener.current.scrollIntoView({ block: "center" });
    }
  }, [chosen === undefined]);
  return (
    <div ref={own} class={chosen === undefined ? "split" : "split open"}>
      {chosen !== undefined && log && <RecordCard log={log} offset={chosen} />}
      {props.children}
    </div>
  );
}

/** One record with everything that it has. */
function RecordCard(props: { readonly log: LogDescription; readonly offset: number }): VNode {
  const { log, offset } = props;
  const path = recordsPath(log, { offset });
  const read = usePoll(path, recordAt(log, path), rereadIn(log));
  const around = usePoll(path, neighboursOf(log, offset), {
    everyMs: Infinity,
    isPaused: !mayHaveHoles(log),
  });
  const [previous, next] = around.value ?? [offset - 1, offset + 1];
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!place.current?.contains(document.activeElement)) place.current?.focus();
  }, [offset]);
  const close = <Step to={linkWith({ record: "", as: "" })}>Close</Step>;
  return (
    <div class="beside" ref={place} tabIndex={-1}>
      <Card id="record" title={`Record ${count(offset)}`} tools={close}>
        <div class="toolbar steps">
          <Step to={previous >= log.startOffset && linkWith({ record: previous })}>Previous</Step>
          <Step to={next < log.endOffset && linkWith({ record: next })}>Next</Step>
          <Step to={log.endOffset > 0 && linkWith({ record: log.endOffset - 1 })}>Newest</Step>
        </div>
        <LoadStatus of={read} what="this record" />
        {read.value && <Whole record={read.value} path={path} />}
        {read.value && <RecordJobs log={log} offset={offset} />}
      </Card>
    </div>
  );
}

/** The body of a card with the record at this path. */
export function Whole({ record, path }: OfRecord & { readonly path: string }): VNode {
  if (record.isRemoved) {
    return (
      <div class="card-body">
        <p>
          <Preview record={record} /> Compaction or an erasure has removed this record. No other
          record ever gets its offset.
        </p>
      </div>
    );
  }
  const { timestamp, producedAtMs, form, message, headers = {} } = record;
  const plain = Object.entries(headers).map(([name, value]) => ({ name, value }));
  const list = record.headerList ?? plain;
  const facts: Fact[] = [["Time", <Time at={timestamp} />]];
  if (producedAtMs !== undefined) facts.push(["Producer's time", fullTime(producedAtMs)]);
  facts.push(["Key", <Key record={record} max={lengthMax.card} />]);
  const length =
    form === "bytes" ? size(atob(message).length) : counted(message.length, "character");
  facts.push(["Value", form === "null" ? <Preview record={record} /> : `${form}, ${length}`]);
  return (
    <div class="card-body">
      <Facts as="list" facts={facts} />
      {erasesKey(record) && (
        <p class="note">
          This is the tombstone of an erasure, which removes the key's earlier records. Later, it is
          removed too.
        </p>
      )}
      {list.length > 0 && <h3>Headers</h3>}
      {list.length > 0 && (
        <Facts
          as="list"
          facts={list.slice(0, headersMax).map((one) => headerFact(one, list.length))}
        />
      )}
      {form !== "null" && <Value record={record} path={path} />}
      <p class="note">
        {message.length > lengthMax.card || list.length > headersMax ? "This is only a part. " : ""}
        <a href={path} onClick={followWithToken}>
          Show all as JSON
        </a>
      </p>
    </div>
  );
}

/** The headers share the room that one value has. */
function headerFact({ name, value, encoding }: Header, headerCount: number): Fact {
  const max = Math.max(lengthMax.row, Math.floor(lengthMax.card / headerCount));
  const shown = startOf(name, 1000);
  if (value === null) return [shown, <Chip>no value</Chip>];
  if (encoding === "base64") return [shown, <Bytes base64={value} max={Math.min(max, bytesMax)} />];
  return [shown, <code>{startOf(value, max)}</code>];
}

/** The start of a JSON text, indented; undefined if the text isn't JSON. */
function coloured(message: string): VNode | undefined {
  const pieces = formatted(message, lengthMax.card);
  if (pieces === undefined) return undefined;
  const plain = pieces.slice(colouredMax).map(({ text }) => text);
  return (
    <>
      {pieces.slice(0, colouredMax).map(({ kind, text }) => (
        <span class={kind}>{visible(text)}</span>
      ))}
      {visible(plain.join(""))}
    </>
  );
}

/** The value as formatted JSON, as text or as bytes, whichever it can be. */
function Value({ record, path }: OfRecord & { readonly path: string }): VNode {
  const { message, form } = record;
  // Preact skips an element that it has seen, so a poll doesn't compare thousands of pieces.
  const json = useMemo(() => (form === "bytes" ? undefined : coloured(message)), [message, form]);
  const views = [...(json ? ["JSON"] : []), ...(form === "bytes" ? [] : ["Text"]), "Bytes"];
  const view = views.find((name) => name === address.value.query.as) ?? views[0];
  const text = view === "Text" ? visible(message, lengthMax.card) : "";
  // The stored bytes may differ from the text, which has lost the spaces in JSON.
  const headers = { Accept: "application/octet-stream" };
  const bytes = usePoll(
    path,
    async (round) => {
      const body = await round.blob(path, { headers });
      const dump = hexDump(new Uint8Array(await body.slice(0, bytesMax).arrayBuffer()));
      return body.size > bytesMax ? `${dump}\n${counted(body.size - bytesMax, "more byte")}` : dump;
    },
    { everyMs: Infinity, isPaused: view !== "Bytes" },
  );
  return (
    <>
      <nav class="switch" aria-label="Show the value as">
        {views.map((name) => (
          <a href={linkWith({ as: name })} aria-current={name === view ? "true" : undefined}>
            {name}
          </a>
        ))}
      </nav>
      <LoadStatus of={bytes} what="the bytes" />
      <pre
        tabIndex={0}
        role="group"
        aria-label="Value"
        class={view === "Bytes" ? "dump" : json && "json"}
      >
        {view === "JSON" && json}
        {view === "Text" && (json ? isolated(text) : text)}
        {view === "Bytes" && bytes.value}
      </pre>
    </>
  );
}
