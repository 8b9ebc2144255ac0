/**
 * Reads query parameters.
 *
 * This code must never ignore a parameter or guess its value. If a parameter is unknown, repeated,
 * malformed or out of range, the request is refused, and the error names the parameter.
 */
import { lastMax, searchOf, withShards } from "../../common/api/keys/keys.ts";
import type { KeyMatch, RecordMatch } from "../../common/api/keys/keys.ts";
import { parseTimestamp } from "../../common/api/time-text.ts";
import type { Consistency, RangeStart } from "../../service/api.ts";
import { parseShards } from "../keys/shards.ts";
import { integer } from "../openapi/description.ts";
import type { IntegerRange } from "../openapi/description.ts";
import { invalid } from "./json-body.ts";

/** The parameters of one request. */
export class Query {
  readonly #values = new Map<string, string>();

  /** @param isKnown Returns true if the route has a parameter with this name. */
  constructor(text: string, isKnown: (name: string) => boolean) {
    if (text === "") return;
    let isText: boolean | undefined;
    for (const [name, value] of new URLSearchParams(text)) {
      if (!isKnown(name)) {
        const shown = JSON.stringify(name.slice(0, 100));
        const advice = adviceFor(name, text);
        throw invalid(`The query parameter ${shown} doesn't apply to this request${advice}.`, name);
      }
      if (this.#values.has(name)) throw invalid(`The parameter ${name} is given twice.`, name);
      // URLSearchParams decodes escaped bytes that aren't UTF-8 to U+FFFD. Such bytes are refused,
      // because different names could otherwise become equal.
      if (`${name}${value}`.includes("\ufffd") && !(isText ??= isEscapedUtf8(text))) {
        throw invalid(`The parameter ${name} isn't UTF-8.`, name);
      }
      this.#values.set(name, value);
    }
  }

  entries(): IterableIterator<[string, string]> {
    return this.#values.entries();
  }

  integer(name: string, range: IntegerRange): number | undefined {
    const text = this.#values.get(name);
    return text === undefined ? undefined : parseInteger(text, name, range);
  }

  text(name: string): string | undefined {
    return this.#values.get(name);
  }

  boolean(name: string): boolean | undefined {
    const text = this.#values.get(name);
    if (text === undefined) return undefined;
    if (text === "true" || text === "") return true;
    if (text === "false") return false;
    throw invalid(`The parameter ${name} must be true or false.`, name);
  }

  /** A duration such as `30s` or `500ms`, in milliseconds. */
  durationMs(name: string, maxMs: number): number | undefined {
    const text = this.#values.get(name);
    if (text === undefined) return undefined;
    const parts = /^(\d{1,9})(ms|s)$/.exec(text);
    const durationMs = Number(parts?.[1]) * (parts?.[2] === "s" ? 1000 : 1);
    if (parts === null || durationMs > maxMs) {
      const most = String(maxMs);
      throw invalid(`The parameter ${name} must be like 30s or 500ms, at most ${most}ms.`, name);
    }
    return durationMs;
  }

  consistency(): Consistency {
    const text = this.#values.get("consistency") ?? "linearizable";
    if (text === "linearizable" || text === "local") return text;
    throw invalid("The parameter consistency must be linearizable or local.", "consistency");
  }

  /** Which records to return; undefined for all. */
  match(): RecordMatch | undefined {
    const isScan = this.boolean("scan") === true;
    const contains = this.#values.get("contains") ?? (isScan ? "" : undefined);
    const match = contains === undefined ? this.#keys() : searchOf(this.#keys(), contains);
    const shards = this.#values.get("shards");
    return withShards(match, shards === undefined ? undefined : parseShards(shards));
  }

  #keys(): KeyMatch | undefined {
    const [key, keyPrefix] = [this.#values.get("key"), this.#values.get("keyPrefix")];
    const last = this.integer("last", { minimum: 1, maximum: lastMax });
    if (key === undefined && last !== undefined)
      throw invalid('The parameter "last" needs a key.', "last");
    if (key === undefined) return keyPrefix === undefined ? undefined : { keyPrefix };
    if (keyPrefix === undefined) return last === undefined ? { key } : { key, last };
    throw invalid("Give either key or keyPrefix, not both.", "keyPrefix");
  }

  from(): RangeStart {
    const text = this.#values.get("from");
    return text === undefined ? { kind: "earliest" } : parseBound(text, "from");
  }

  /** The exclusive end of a range. */
  to(): RangeStart | undefined {
    const text = this.#values.get("to");
    if (text === undefined) return undefined;
    if (this.#values.has("last")) throw invalid('Give either "to" or "last", not both.', "last");
    return parseBound(text, "to");
  }
}

/** Says how to fix a parameter that belongs to a similar request. */
function adviceFor(name: string, query: string): string {
  if (["keepHeaders", "idempotencyHeader", "status"].includes(name))
    return "; it needs an append with body=raw, body=lines or body=array";
  const isRange = ["limit", "to", "follow"].includes(name) && /(?:^|&)offset=/.test(query);
  return isRange ? '; to read several records, use "from" instead of "offset"' : "";
}

/** Refuses the query if it has any parameter. */
export function refuseQuery(text: string): void {
  if (text !== "") new Query(text, () => false);
}

/** False if a query's escaped bytes aren't UTF-8. A `%` without digits stands for itself. */
function isEscapedUtf8(text: string): boolean {
  try {
    decodeURIComponent(text.replace(/%(?![0-9a-f]{2})/gi, "%25"));
    return true;
  } catch {
    return false;
  }
}

/** Parses digits, without a sign, fraction, exponent or space. */
export function parseInteger(text: string, name: string, range: IntegerRange): number {
  const value = /^\d{1,16}$/.test(text) ? Number(text) : NaN;
  if (!(value >= range.minimum && value <= range.maximum)) {
    const bounds = `${String(range.minimum)} to ${String(range.maximum)}`;
    throw invalid(`The parameter ${name} must be an integer from ${bounds}.`, name);
  }
  return value;
}

function parseBound(text: string, name: string): RangeStart {
  if (text === "earliest" || text === "latest") return { kind: text };
  if (/^\d+$/.test(text)) {
    return { kind: "offset", offset: parseInteger(text, name, integer) };
  }
  if (/^-\d+$/.test(text)) {
    return { kind: "before-end", count: parseInteger(text.slice(1), name, integer) };
  }
  const timestampMs = text.startsWith("timestamp:") ? parseTimestamp(text.slice(10)) : undefined;
  if (timestampMs !== undefined) return { kind: "timestamp", timestampMs };
  throw invalid(
    `The parameter ${name} must be an offset, earliest, latest, -N or timestamp:<RFC 3339>.`,
    name,
  );
}
