/**
 * Computes the initial values of the form that copies a job. It doesn't touch the page.
 * A copy must never differ from its job in a way that the user can't see.
 */
import { delayHeaders } from "../../common/api/queues/queues.ts";
import { scheduledAtHeader } from "../../common/api/queues/schedules.ts";
import type { ShownRecord } from "../data/record-text.ts";

/** A copy runs now, and doesn't belong to the first job's trace. */
const leftOut: readonly string[] = [
  ...Object.values(delayHeaders),
  scheduledAtHeader,
  "traceparent",
  "tracestate",
];

/** The texts in the fields of a record's form. */
export type Draft = Readonly<Record<"message" | "form" | "key" | "headers", string>>;

/** Undefined if the fields would change the record, for example because it has bytes. */
export function copyOf(record: ShownRecord): Draft | undefined {
  const { message, form, key, isRemoved, keyBytes, headerList } = record;
  const headers = Object.entries(record.headers ?? {}).filter(([name]) => !leftOut.includes(name));
  const fits =
    (isRemoved ?? keyBytes ?? headerList) === undefined &&
    (form === "JSON" || (form === "text" && !message.includes("\r"))) &&
    (key === undefined || /^.+$/.test(key)) &&
    headers.every(([name, value]) => /^[^\s:]+$/.test(name) && /^(\S.*)?$/.test(value));
  if (!fits) return undefined;
  const lines = headers.map((pair) => pair.join(": ")).join("\n");
  return { message, form: form === "JSON" ? form : "Text", key: key ?? "", headers: lines };
}
