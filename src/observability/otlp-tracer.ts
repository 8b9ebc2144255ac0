/**
 * Sends traces to an OpenTelemetry collector (OTLP over HTTP).
 *
 * Only this file uses OpenTelemetry. The file is loaded only if traces are turned on, and the build
 * bundles OpenTelemetry's packages into it (ADR-0026). They get all their settings from
 * trace-settings.ts, so that they don't read the environment themselves.
 *
 * A collector that is slow or unreachable must never delay a request or a node's shutdown. So
 * finished spans wait in a queue of limited length, and spans that don't fit are dropped.
 */
import type { Context, Span as ApiSpan, Tracer as ApiTracer } from "@opentelemetry/api";
import { ROOT_CONTEXT, SpanKind, SpanStatusCode, trace, TraceFlags } from "@opentelemetry/api";
import { TraceState } from "@opentelemetry/core";
import { OTLPExporterBase } from "@opentelemetry/otlp-exporter-base";
import {
  createOtlpHttpExportDelegate,
  httpAgentFactoryFromOptions,
} from "@opentelemetry/otlp-exporter-base/node-http";
import {
  JsonTraceSerializer,
  ProtobufTraceSerializer,
  TraceExporterMetricsHelper,
} from "@opentelemetry/otlp-transformer";
import { defaultResource, resourceFromAttributes } from "@opentelemetry/resources";
import type { IdGenerator, Sampler, SpanExporter } from "@opentelemetry/sdk-trace";
import {
  AlwaysOnSampler,
  BatchSpanProcessor,
  ParentBasedSampler,
  RandomIdGenerator,
  SamplingDecision,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from "@opentelemetry/sdk-trace";

import type { Clock } from "../common/clock.ts";
import { formatTraceparent, parseTraceparent, tracesMax } from "../common/traceparent.ts";
import type { TraceContext } from "../common/traceparent.ts";
import type { Logger } from "./logger.ts";
import type { ExportSettings, TraceSettings } from "./trace-settings.ts";
import { combineSpans } from "./tracing.ts";
import type { Span, SpanAttributes, TracedRequest, Tracer } from "./tracing.ts";

export interface OtlpTracerParts {
  readonly settings: TraceSettings;
  /** Tells this node or gateway apart from others of the same service. */
  readonly instance: string;
  readonly clock: Clock;
  readonly logger: Pick<Logger, "warn">;
}

// In the bundle, each use of an import calls a chain of getters, which is too slow to do for every
// request.
const rootContext = ROOT_CONTEXT;
const serverKind = SpanKind.SERVER;
const notRecorded = SamplingDecision.NOT_RECORD;

/** Maximum number of sampling decisions that are made in one batch. */
const drawsMax = 256;
/** Maximum number of requests to the collector that are in flight. */
const exportsMax = 30;
/** Maximum length of a collector's reason in a log event. */
const reasonLengthMax = 500;
/** How far the wall clock may fall behind the monotonic one before `#wallMs` is corrected. */
const driftMsMax = 2;

export class OtlpTracer implements Tracer {
  readonly #provider: TracerProvider;
  readonly #tracer: ApiTracer;
  readonly #ids = new DrawnIds();
  readonly #sampler: Sampler;
  readonly #continuesTraces: boolean;
  /** The next `#skipCount` requests aren't traced. */
  #skipCount = 0;
  /** True if the first request after the skipped ones is traced. */
  #isNextChosen = false;
  readonly #clock: Clock;
  /** Difference between the wall clock and the monotonic clock. */
  #wallMs = -Infinity;

  constructor({ settings, instance, clock, logger }: OtlpTracerParts) {
    const { queue, attributes, resource } = settings;
    this.#clock = clock;
    this.#sampler = samplerOf(settings);
    this.#continuesTraces = settings.continuesTraces;
    const own = { "service.name": "proglog", "service.instance.id": instance, ...resource };
    const processor = new BatchSpanProcessor({
      exporter: reportingExporter(settings.export, logger),
      maxQueueSize: queue.spansMax,
      maxExportBatchSize: queue.batchSpansMax,
      scheduledDelayMillis: queue.delayMs,
      exportTimeoutMillis: queue.timeoutMs,
    });
    this.#provider = new TracerProvider({
      resource: defaultResource().merge(resourceFromAttributes(own)),
      sampler: this.#sampler,
      idGenerator: this.#ids,
      spanLimits: {
        attributeCountLimit: attributes.countMax,
        attributeValueLengthLimit: attributes.lengthMax,
      },
      spanProcessors: [processor],
    });
    this.#tracer = this.#provider.getTracer("proglog");
  }

  begin({ name, attributes = {}, traceparents, mayStart }: TracedRequest): Span | undefined {
    const contexts: Context[] = [];
    for (const traceparent of this.#continuesTraces ? traceparents : []) {
      const caller = parseTraceparent(traceparent);
      if (caller !== undefined && contexts.length < tracesMax) contexts.push(contextOf(caller));
    }
    if (contexts.length === 0) {
      if (!mayStart || !this.#isChosen()) return undefined;
      contexts.push(rootContext);
    }
    const startMs = this.#clock.now();
    const clocks = { now: () => this.#clock.now(), wallMs: this.#measureWall(startMs) };
    const options = { kind: serverKind, attributes, startTime: clocks.wallMs + startMs };
    return combineSpans(
      contexts
        .map((context) => this.#tracer.startSpan(name, options, context))
        .filter((span) => span.isRecording())
        .map((span) => new OtlpSpan(this.#tracer, span, clocks)),
    );
  }

  /**
   * Says whether to start a trace, as the sampler decides. The decisions for many requests are made
   * in advance, in one batch, because asking the sampler as each request arrives takes several
   * times as long.
   */
  #isChosen(): boolean {
    if (this.#skipCount === 0 && !this.#isNextChosen) this.#drawNext();
    if (this.#skipCount > 0) {
      this.#skipCount -= 1;
      return false;
    }
    const isChosen = this.#isNextChosen;
    this.#isNextChosen = false;
    return isChosen;
  }

  /** Finds out how many requests come before the next one that is traced. */
  #drawNext(): void {
    while (!this.#isNextChosen && this.#skipCount < drawsMax) {
      const id = this.#ids.draw();
      const { decision } = this.#sampler.shouldSample(rootContext, id, "", serverKind, {}, []);
      if (decision === notRecorded) this.#skipCount += 1;
      else this.#isNextChosen = true;
    }
  }

  /**
   * Returns the difference between the clocks. The wall clock only counts whole milliseconds, so it
   * is up to a millisecond behind. The largest difference measured so far is therefore the most
   * accurate.
   */
  #measureWall(nowMs: number): number {
    const wallMs = this.#clock.wallNow() - nowMs;
    if (wallMs > this.#wallMs || wallMs < this.#wallMs - driftMsMax) this.#wallMs = wallMs;
    return this.#wallMs;
  }

  async close(withinMs: number): Promise<void> {
    const sent = this.#provider.shutdown().catch(() => undefined);
    await new Promise<void>((resolve) => {
      const timer = this.#clock.setTimer(withinMs, resolve);
      void sent.then(() => {
        timer.cancel();
        resolve();
      });
    });
  }
}

/**
 * Makes random ids. The sampler may decide by the id, so a new trace gets the id that the sampler
 * has accepted.
 */
class DrawnIds implements IdGenerator {
  readonly #random = new RandomIdGenerator();
  #drawn: string | undefined;

  draw(): string {
    this.#drawn = this.#random.generateTraceId();
    return this.#drawn;
  }

  generateTraceId(): string {
    const id = this.#drawn ?? this.#random.generateTraceId();
    this.#drawn = undefined;
    return id;
  }

  generateSpanId(): string {
    return this.#random.generateSpanId();
  }
}

/**
 * The clocks of one trace on this node. The trace's spans keep their order even if the wall clock
 * is changed.
 */
interface TraceClocks {
  readonly now: () => number;
  /** What to add to a monotonic time to get the wall time. */
  readonly wallMs: number;
}

class OtlpSpan implements Span {
  readonly #tracer: ApiTracer;
  readonly #span: ApiSpan;
  readonly #clocks: TraceClocks;
  readonly #children: OtlpSpan[] = [];
  #isOver = false;

  constructor(tracer: ApiTracer, span: ApiSpan, clocks: TraceClocks) {
    this.#tracer = tracer;
    this.#span = span;
    this.#clocks = clocks;
  }

  get traceId(): string {
    return this.#span.spanContext().traceId;
  }

  get traceparents(): readonly string[] {
    const { traceId, spanId, traceFlags, traceState } = this.#span.spanContext();
    const isSampled = (traceFlags & TraceFlags.SAMPLED) !== 0;
    return [formatTraceparent({ traceId, spanId, isSampled, state: traceState?.serialize() })];
  }

  set(attributes: SpanAttributes): void {
    this.#span.setAttributes(attributes);
  }

  start(name: string): Span {
    return this.#child(name, SpanKind.INTERNAL, {});
  }

  call(name: string, attributes: SpanAttributes): Span {
    return this.#child(name, SpanKind.CLIENT, attributes);
  }

  #child(name: string, kind: SpanKind, attributes: SpanAttributes): Span {
    const startTime = this.#wall(this.#clocks.now());
    const span = this.#startSpan(name, { kind, attributes, startTime });
    const child = new OtlpSpan(this.#tracer, span, this.#clocks);
    this.#children.push(child);
    return child;
  }

  add(name: string, startMs: number, endMs: number): void {
    this.#startSpan(name, { startTime: this.#wall(startMs) }).end(this.#wall(endMs));
  }

  end(error?: string): void {
    if (this.#isOver) return;
    this.#isOver = true;
    for (const child of this.#children) child.end();
    if (error !== undefined) {
      this.#span.setAttribute("error.type", error);
      this.#span.setStatus({ code: SpanStatusCode.ERROR });
    }
    this.#span.end(this.#wall(this.#clocks.now()));
  }

  #startSpan(name: string, options: Parameters<ApiTracer["startSpan"]>[1]): ApiSpan {
    return this.#tracer.startSpan(name, options, trace.setSpan(ROOT_CONTEXT, this.#span));
  }

  #wall(ms: number): number {
    return ms + this.#clocks.wallMs;
  }
}

/** The caller's span, as the parent of a span on this node. */
function contextOf({ traceId, spanId, isSampled, state }: TraceContext): Context {
  const traceFlags = isSampled ? TraceFlags.SAMPLED : TraceFlags.NONE;
  const more = state === undefined ? {} : { traceState: new TraceState(state) };
  const caller = { traceId, spanId, traceFlags, isRemote: true, ...more };
  return trace.setSpanContext(ROOT_CONTEXT, caller);
}

function samplerOf({ share, followsCallers }: TraceSettings): Sampler {
  const root = share === 1 ? new AlwaysOnSampler() : new TraceIdRatioBasedSampler(share);
  return followsCallers ? new ParentBasedSampler({ root }) : root;
}

/**
 * OpenTelemetry's ready-made exporters are made of the same parts, but read the environment.
 *
 * @param onRejected Called right before an export succeeds, if the collector has rejected spans.
 */
function exporterOf(settings: ExportSettings, onRejected: (why: string) => void): SpanExporter {
  const { url, protocol, headers, compression, timeoutMs, tls } = settings;
  const [type, format] =
    protocol === "http/json"
      ? ["application/json", JsonTraceSerializer]
      : ["application/x-protobuf", ProtobufTraceSerializer];
  const serializer: typeof format = {
    ...format,
    deserializeResponse: (bytes) => {
      const response = format.deserializeResponse(bytes);
      const { rejectedSpans, errorMessage = "" } = response.partialSuccess ?? {};
      // In JSON, the number is a string.
      const count = Number.parseInt(String(rejectedSpans), 10);
      if (count > 0) {
        const reason = errorMessage.slice(0, reasonLengthMax);
        onRejected(`The collector rejected ${count} of the spans. ${reason}`.trimEnd());
      }
      return response;
    },
  };
  // The variable may name only an intermediate authority.
  const trust = { ...tls, allowPartialTrustChain: tls.ca !== undefined };
  const options = {
    url,
    headers: async () => ({ ...headers, "content-type": type }),
    compression,
    timeoutMillis: timeoutMs,
    concurrencyLimit: exportsMax,
    agentFactory: httpAgentFactoryFromOptions({ keepAlive: true, ...trust }),
  };
  const metrics = ["otlp_http_span_exporter", TraceExporterMetricsHelper, undefined] as const;
  return new OTLPExporterBase(createOtlpHttpExportDelegate(options, serializer, ...metrics));
}

/** Logs that spans are lost, but only once until sending works again. */
function reportingExporter(
  settings: ExportSettings,
  logger: OtlpTracerParts["logger"],
): SpanExporter {
  let isFailing = false;
  let rejection: string | undefined;
  const exporter = exporterOf(settings, (why) => (rejection = why));
  return {
    export: (spans, done) => {
      exporter.export(spans, (result) => {
        const error = result.error?.message ?? rejection;
        rejection = undefined;
        if (error !== undefined && !isFailing) logger.warn({ error }, "traces-not-sent");
        isFailing = error !== undefined;
        done(result);
      });
    },
    shutdown: async () => exporter.shutdown(),
  };
}
