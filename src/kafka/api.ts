/**
 * Defines an API of Kafka's protocol: the schemas of its messages, and a handler. A handler
 * knows nothing about sockets, and a connection knows nothing about single APIs.
 */
import type { Clock } from "../common/clock.ts";
import type { Random } from "../common/random.ts";
import type { WorkBudget } from "../common/work-budget.ts";
import type { Logger } from "../observability/logger.ts";
import type { Tracer } from "../observability/tracing.ts";
import type { Right } from "../security/access.ts";
import type { Tables } from "./wire/messages.ts";

/** A member of the cluster, as Kafka's clients know it. */
export interface Broker {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  /** The member's tag `zone`. */
  readonly rack: string | null;
}

/** Who leads, as far as this node knows. The leader leads every partition and every group. */
export interface Leadership {
  isLeader(): boolean;
  /** The leader epoch of every partition. It rises with the Raft term, and over a restore. */
  term(): number;
  /** Undefined if there is no leader, or if its Kafka address isn't known. */
  leader(): Broker | undefined;
}

/** The limits of the node that handlers must keep to. */
export interface KafkaLimits {
  readonly recordBytesMax: number;
  /** The most bytes of encoded records in one append. */
  readonly appendBytesMax: number;
}

/** What a list of APIs is made from, once for each listener. */
export interface ApiParts<Services> {
  readonly services: Services;
  readonly brokers: Leadership;
  readonly limits: KafkaLimits;
  readonly clock: Clock;
  readonly budget: WorkBudget;
  readonly random: Random;
  readonly logger: Logger;
  /** Undefined if traces are off. */
  readonly tracer?: Tracer | undefined;
  /** Aborts when the listener closes. Timers and other background work must end then. */
  readonly stopping: AbortSignal;
}

/** One request on its way. Its caller is known, and has at least the `read` permission. */
export interface KafkaCall {
  readonly version: number;
  readonly clientId: string;
  readonly clientHost: string;
  /**
   * Aborts when the connection ends or the node stops. A handler that waits must answer then. All
   * calls of a connection share the signal, so remove listeners after use.
   */
  readonly signal: AbortSignal;
  /** True if the caller has this right for the topic, or without a topic, for all topics. */
  may(right: Right, topic?: string): boolean;
  /**
   * Puts a change of a topic or a group into the audit trail, if there is one.
   *
   * @param mayBeRoutine True: a connection's repeats are noted only once a minute.
   */
  noteChange?(
    what: { readonly log?: string; readonly name?: string },
    errorCode: number,
    mayBeRoutine?: boolean,
  ): void;
  /**
   * Lets the connection start its next request. Otherwise that request waits until this handler
   * has returned. Answers always go out in the order of their requests.
   */
  proceed(): void;
  /**
   * Waits until the node has memory for a large answer or for decompressed records. The memory
   * counts as used until the answer has been sent. A second call replaces the first, so 0 gives
   * the memory back. Never ask for more after `proceed`.
   *
   * @throws The signal's reason.
   */
  reserve(bytes: number): Promise<void>;
  /** The most bytes that an answer should have now, if the rest can come with a later one. */
  shareBytes(): number;
  /**
   * Waits until the event loop has time for this much work, as `Lane.take` does. One confirmation
   * of the leader wakes many handlers at once, so call this after it.
   */
  turn(work: number): Promise<void> | undefined;
}

/** The work of looking at all topics or all cursors of a large cluster, for `KafkaCall.turn`. */
export const fullScanWork = 200;

/** `silence` sends no answer. `close` ends the connection after the earlier answers. */
export type Answer<Response> = Response | "silence" | "close";

export interface Api<Request = unknown, Response = unknown> extends Tables<Request, Response> {
  /** Errors belong into the answer. If the handler throws, the connection is closed. */
  handle(
    request: NoInfer<Request>,
    call: KafkaCall,
  ): Answer<NoInfer<Response>> | Promise<Answer<NoInfer<Response>>>;
}

/** Checks a handler against its tables. */
export function api<Request, Response>(declared: Api<Request, Response>): Api {
  return declared;
}
