/**
 * Moves a cursor to an offset, a time, the start or the end, for `setCursor`. The leader resolves
 * a time, and refuses a future one. The client turns the other positions into an offset.
 */
import type { CursorDescription } from "../../../common/api/log-description.ts";
import { beforeChange, invalid } from "../support/errors.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import type { Start } from "../options/read-options.ts";
import type { Deadline } from "../servers/retries.ts";

interface CursorTarget {
  readonly name: string;
  readonly to: Start;
  readonly reset: unknown;
  /** Finds the offset at which a consumer with this `from` would start. */
  readonly offsetOf: (from: Start) => Promise<number>;
}

/** @throws ProglogError */
export async function setCursor(
  log: LogLookup,
  { name, to, reset = false, offsetOf }: CursorTarget,
  limits: Deadline,
): Promise<CursorDescription> {
  // Over gRPC, the text "false" would count as true.
  if (typeof reset !== "boolean") throw invalid("Option reset must be true or false.");
  const place = await beforeChange(log.place(limits));
  // This also finds a node that answers, because a change without an answer can't be repeated.
  const startOffset = await beforeChange(log.startOffset(limits));
  const isOffset = typeof to === "number" && to >= 0;
  const targetOf = async (): Promise<number | string> => {
    if (typeof to === "object") return new Date(Math.max(0, to.getTime())).toISOString();
    const found = isOffset ? to : to === "earliest" ? 0 : await beforeChange(offsetOf(to));
    // Offset 0 stands for the oldest record, and stays there while retention deletes records.
    return isOffset || to === "latest" || found > startOffset ? found : 0;
  };
  const offset = await targetOf();
  const put = { type: "put", ...place, name, offset, reset } as const;
  const cursor = await log.calls.ask("changeCursor", put, limits);
  // For a cursor that retention has overtaken, the oldest record lies ahead.
  if (isOffset || reset || cursor.deleted === undefined) return cursor;
  return log.calls.ask("changeCursor", { ...put, offset: cursor.offset + cursor.deleted }, limits);
}
