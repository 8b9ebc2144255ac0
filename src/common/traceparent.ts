/**
 * The `traceparent` of W3C Trace Context: the trace that a request belongs to, and the span that
 * sent the request.
 *
 * Inside proglog, and in `ProduceBatch`, the trace's `tracestate` travels in the same text: first
 * its members, each followed by a comma, and then the `traceparent`. Headers and metadata have the
 * two parts separately.
 *
 * This file must not use Node's modules, because the client for browsers uses it too. A malformed
 * `traceparent` is ignored. It must never make a request fail.
 */

/** A span of a trace, as other programs refer to it. */
export interface TraceContext {
  /** 32 hexadecimal digits. */
  readonly traceId: string;
  /** 16 hexadecimal digits. */
  readonly spanId: string;
  /** True if the trace is recorded. */
  readonly isSampled: boolean;
  /** The `tracestate`, in which tracing systems keep their own facts about the trace. */
  readonly state?: string | undefined;
}

/** Maximum number of traces that one message, from a node or a client, can belong to. */
export const tracesMax = 64;

const pattern = /^([0-9a-f]{2})-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})(-.*)?$/;
const zeros = /^0+$/;
const memberPattern = /^[a-z0-9][a-z0-9_*/@-]{0,255}=[\x20-\x3c\x3e-\x7e]{1,256}$/;
/** The limits of a `tracestate` that must be passed on whole (W3C Trace Context §3.3.1.5). */
const stateLimits = { membersMax: 32, lengthMax: 512, longMemberLength: 128 };

/** Returns undefined if the text isn't a valid `traceparent`. */
export function parseTraceparent(text: string | undefined): TraceContext | undefined {
  if (text === undefined) return undefined;
  // Instrumentation of `fetch` adds a header of its own after the client's. Node.js joins the two
  // headers with a comma.
  const commaAt = text.lastIndexOf(",");
  const last = text.slice(commaAt + 1).trim();
  const [, version, traceId = "", spanId = "", flags = "", more] = pattern.exec(last) ?? [];
  // Later versions may have more fields, which can be ignored.
  const isKnown = version === "00" ? more === undefined : version !== undefined && version !== "ff";
  if (!isKnown || zeros.test(traceId) || zeros.test(spanId)) return undefined;
  const context = { traceId, spanId, isSampled: (Number.parseInt(flags, 16) & 1) === 1 };
  const state = commaAt < 0 ? "" : validState(text.slice(0, commaAt));
  return state === "" ? context : { ...context, state };
}

/** Keeps the valid members of a `tracestate`, each key once, as far as they fit the limits. */
function validState(text: string): string {
  const { membersMax, lengthMax, longMemberLength } = stateLimits;
  const byKey = new Map<string, string>();
  for (const member of text.split(",", 2 * membersMax).map((one) => one.trim())) {
    const key = member.slice(0, member.indexOf("="));
    if (memberPattern.test(member) && !byKey.has(key)) byKey.set(key, member);
  }
  const members = [...byKey.values()].slice(0, membersMax);
  while (members.join().length > lengthMax) {
    // Without a long member, the index is -1, which removes the last one.
    const at = members.findLastIndex(({ length }) => length > longMemberLength);
    members.splice(at, 1);
  }
  return members.join();
}

export function formatTraceparent({ traceId, spanId, isSampled, state }: TraceContext): string {
  return withState(`00-${traceId}-${spanId}-${isSampled ? "01" : "00"}`, state);
}

/** Joins the two headers of a trace into one text. */
export function withState(traceparent: string, tracestate: string | undefined): string {
  return tracestate === undefined || tracestate === ""
    ? traceparent
    : `${tracestate},${traceparent}`;
}

/** The headers, or the metadata, for a text of `formatTraceparent`. */
export function traceHeaders(text: string | undefined): Readonly<Record<string, string>> {
  if (text === undefined) return {};
  const commaAt = text.lastIndexOf(",");
  if (commaAt < 0) return { traceparent: text };
  return { traceparent: text.slice(commaAt + 1), tracestate: text.slice(0, commaAt) };
}
