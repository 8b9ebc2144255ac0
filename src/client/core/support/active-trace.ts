/**
 * Finds the trace that a call of a client belongs to.
 *
 * Clients don't depend on OpenTelemetry. If the program uses OpenTelemetry, `@opentelemetry/api`
 * has registered itself under a global symbol.
 */
import { callSafely, printFirstError } from "../../../common/callbacks.ts";
import { ProglogError } from "../../../common/errors.ts";
import { formatTraceparent, parseTraceparent, tracesMax } from "../../../common/traceparent.ts";

/** The trace of all calls, or a function that returns the trace of the current call. */
export type TraceOption = string | (() => string | undefined);

/** Returns the `traceparent` of the code that calls it. */
export type TraceSource = () => string | undefined;

/** The part of `@opentelemetry/api` that leads to the active span. */
interface Registered {
  readonly context?: {
    active(): { getValue(key: symbol): ActiveSpan | undefined };
  };
}

interface ActiveSpan {
  spanContext(): {
    readonly traceId: string;
    readonly spanId: string;
    readonly traceFlags: number;
    readonly traceState?: { serialize(): string };
  };
}

const registryKey = Symbol.for("opentelemetry.js.api.1");
/** Every call reads this. `Reflect.get` would take 5 % of the call's time. */
const globals: Readonly<Record<symbol, Registered | undefined>> = globalThis;
const spanKey = Symbol.for("OpenTelemetry Context Key SPAN");

function activeTrace(): string | undefined {
  const span = globals[registryKey]?.context?.active().getValue(spanKey);
  if (span === undefined) return undefined;
  const { traceId, spanId, traceFlags, traceState } = span.spanContext();
  const isSampled = (traceFlags & 1) === 1;
  return valid(formatTraceparent({ traceId, spanId, isSampled, state: traceState?.serialize() }));
}

/** A `traceparent` in the form that nodes write, or undefined if it's malformed. */
function valid(text: string | undefined): string | undefined {
  const context = parseTraceparent(text);
  return context === undefined ? undefined : formatTraceparent(context);
}

/** Reads a client's option `traceparent`. @throws ProglogError `invalid-request` */
export function traceSourceOf(option: TraceOption | undefined): TraceSource {
  if (option === undefined) return activeTrace;
  if (typeof option === "function") return guarded(option);
  const isText: boolean = typeof option === "string";
  if (!isText) {
    throw new ProglogError("invalid-request", "Option traceparent must be a string or a function.");
  }
  const trace = valid(option);
  return () => trace;
}

/**
 * A call continues without a trace if the program's function fails. The function also runs for
 * calls in the background, so only its first error is printed.
 */
function guarded(option: TraceSource): TraceSource {
  const onFailure = printFirstError("the function in option traceparent");
  return () => {
    let given: unknown;
    callSafely(() => (given = option()), onFailure);
    return typeof given === "string" ? valid(given) : undefined;
  };
}

/** The traces of the calls that share one message; undefined if no call has a trace. */
export function tracesOfCalls(
  calls: readonly { readonly traceparent: string | undefined }[],
): readonly string[] | undefined {
  let traces: Set<string> | undefined;
  for (const { traceparent } of calls) {
    if (traceparent !== undefined) (traces ??= new Set()).add(traceparent);
  }
  if (traces === undefined) return undefined;
  const sampled = [...traces].filter((trace) => trace.endsWith("1"));
  // If no trace is sampled, send one anyway. Otherwise, the node would decide for itself whether to
  // trace the message.
  return sampled.length > 0 ? sampled.slice(0, tracesMax) : [...traces].slice(0, 1);
}
