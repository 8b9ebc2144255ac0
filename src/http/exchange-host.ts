/**
 * What all exchanges (exchange.ts) of one HTTP server share: the services that they use, and the
 * limits for all clients together.
 */
import type { Call } from "../common/api/operations.ts";
import { BusySignal } from "../common/busy-signal.ts";
import type { Clock } from "../common/clock.ts";
import { Semaphore } from "../common/semaphore.ts";
import type { WorkBudget } from "../common/work-budget.ts";
import type { Logger } from "../observability/logger.ts";
import type { Tracer } from "../observability/tracing.ts";
import type { AuthServices } from "../security/auth-context.ts";
import type { ClusterService, LogsService } from "../service/api.ts";
import type { Context } from "../service/handlers.ts";
import { ReaderMemory } from "../service/readers/reader-memory.ts";
import { ColdReadPermits } from "../service/records/read-permits.ts";
import { StreamPermits, StreamRefusals } from "../service/records/stream-permits.ts";
import { Tails } from "../service/records/tails.ts";
import type { HttpOptions } from "./options.ts";
import { AppendSlots } from "./request/append-slots.ts";
import { Budget } from "./request/budget.ts";
import { LentAppends } from "./routes/lent-appends.ts";

/** The node's metrics, as text. */
export type MetricsSource = () => Promise<{
  readonly contentType: string;
  readonly body: string;
}>;

/**
 * The services that the HTTP server gets from the process that it's part of: a node, or a gateway
 * without data.
 */
export interface HttpServices extends AuthServices {
  readonly logs: LogsService;
  /** Runs an operation of common/api/operations.ts by its name. */
  readonly call: Call<Context>;
  readonly cluster: ClusterService;
  readonly clock: Clock;
  readonly budget: WorkBudget;
  /** Without it, only the server's own event loop counts. */
  readonly busy?: BusySignal;
  /** Never log a record's bytes, a key or a query string. */
  readonly logger: Logger;
  /** Without it, requests aren't traced. */
  readonly tracer?: Tracer | undefined;
  /** Tracks streams that were refused at the limit. Without it, refusals are only logged. */
  readonly streamRefusals?: StreamRefusals;
  /** Without it, /metrics answers with `not-found`. */
  readonly metrics?: MetricsSource;
}

/** Maximum number of appends from dashboards at once. People type them, so there are few. */
const dashboardAppendsMax = 64;

export type ExchangeHost = ReturnType<typeof createHost>;

export function createHost(services: HttpServices, options: HttpOptions, isClosing: () => boolean) {
  const { appendsInFlightMax, bodyBytesInFlightMax: bytesMax } = options;
  const reads = {
    placesMax: options.largeReadsInFlightMax,
    waitingMax: options.largeReadsWaitingMax,
    favorsNewest: true,
  };
  const { clock, logs } = services;
  const log = logs.records(0);
  return {
    ...services,
    /** The default log. */
    log,
    options,
    /** True once the HTTP server is stopping. Answers then close their connection. */
    isClosing,
    busy: services.busy ?? new BusySignal(clock),
    /** Divides the event loop's time between exchanges that write many records, or large ones. */
    lane: services.budget.lane("http-reads"),
    /** Like `lane`, for appends with large bodies. It's separate so that reads don't delay them. */
    appendLane: services.budget.lane("http-appends"),
    /** Like `lane`, for dispatching and answering requests. Thousands may arrive at once. */
    callLane: services.budget.lane("http-calls"),
    /** Bytes of large responses that clients haven't read yet. */
    answerBytes: new Budget(options.answerBytesInFlightMax),
    /** Bytes of request bodies in memory. */
    bodyBytes: new Budget(bytesMax),
    /**
     * Limits how many bodies are inflated at once, because the disk's syncs need the same threads.
     * `bodyBytes` and the connections limit the number that wait, as they do for `splits`.
     */
    inflations: new Semaphore({ placesMax: 2, waitingMax: Infinity }),
    /** Splits one batch at a time, because a list of short lines is 50 times its body's size. */
    splits: new Semaphore({ placesMax: 1, waitingMax: Infinity }),
    appends: new AppendSlots({ appendsMax: appendsInFlightMax, bytesMax }),
    lentAppends: new LentAppends({ clock, logs, position: () => log.position().position }),
    dashboardAppends: new AppendSlots({ appendsMax: dashboardAppendsMax, bytesMax }),
    /**
     * Limits reads of large records and pages. Such a read uses memory before `answerBytes` counts
     * the answer.
     */
    largeReads: new Semaphore(reads),
    /**
     * Limits reads of pages that may wait for the leader. These reads have a queue of their own, so
     * that they don't delay the other reads.
     */
    confirmedPages: new Semaphore(reads),
    /** Limits searches separately, because they are slow and must not delay other reads. */
    searches: new Semaphore(reads),
    /**
     * Limits reads from the bucket. Before a read waits for the bucket, it moves here from one of
     * the three semaphores above.
     */
    coldReads: new ColdReadPermits(services.clock, reads),
    /** Limits long polls to half of the connections, so that other requests still get through. */
    waitingCalls: new Budget(Math.ceil(options.connectionsMax / 2)),
    readerMemory: new ReaderMemory(services.clock, options.readerMemoryBytes),
    tails: new Tails(services.clock, services.budget.lane("reads")),
    /**
     * Limits streams. Those that follow a log leave an eighth of the connections to other requests.
     */
    streamPlaces: new StreamPermits(
      services.streamRefusals ?? new StreamRefusals(services.clock, services.logger),
      Math.ceil((options.connectionsMax * 7) / 8),
    ),
    /** Open streams; aborting one ends it. */
    streams: new Set<AbortController>(),
  };
}
