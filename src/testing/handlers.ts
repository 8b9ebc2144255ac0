/**
 * Tells whether one of the program's handlers is waiting for real I/O (ADR-0091). A handler is the
 * function that runs a job, or the body of a loop that follows the log.
 *
 * Nothing shows what a promise waits for. So a handler counts as waiting for real I/O if it has no
 * call to the cluster in flight, and has started something real, such as a read or a timer. A query
 * on an open connection starts nothing, so it also counts if the process has sent bytes since the
 * handler started. An idle connection never counts. A message to a thread counts like a query.
 *
 * Invariant: this file only watches. It never changes the order of promise callbacks.
 */
import { AsyncLocalStorage, createHook } from "node:async_hooks";
import { isPromise } from "node:util/types";

import { outsideTransactions } from "../client/core/calls/stray-writes.ts";
import { watchMessages } from "./thread-messages.ts";

interface Handler {
  /** Its calls to the cluster that are in flight. */
  callCount: number;
  hasRealWork: boolean;
  /** The bytes that each connection had sent when it started. */
  readonly sent: ReadonlyMap<object, number>;
  /** How many more times it may hold up virtual time. */
  holdsLeft: number;
}

/** These run before the simulation's next event anyway. */
const instantTypes = new Set(["PROMISE", "TickObject", "Microtask"]);
/** A handler that polls the cluster with a real timer would otherwise make time crawl. */
const holdsMax = 200;

/** The bytes sent on each open connection. No documented call lists the connections. */
function sentBytes(): Map<object, number> {
  const { _getActiveHandles: list } = process as { _getActiveHandles?: () => object[] };
  const sent = new Map<object, number>();
  for (const handle of list?.() ?? []) {
    // The standard streams and the channel to a test runner have an `fd`.
    if ("bytesWritten" in handle && !("fd" in handle))
      sent.set(handle, Number(handle.bytesWritten));
  }
  return sent;
}

export class Handlers {
  readonly #onEnd: () => void;
  readonly #running = new Set<Handler>();
  /** The running handlers without a call to the cluster. */
  readonly #away = new Set<Handler>();
  /** Those of them that have run since the last event, and so may have sent something. */
  readonly #unchecked = new Set<Handler>();
  /** Null for the simulation's own work. */
  readonly #context = new AsyncLocalStorage<Handler | null>();
  /** The handler that the last event has woken. The body of a loop can't be given a context. */
  #woken: Handler | undefined;
  /** Shared by the handlers that one event starts, because one may wait behind another's query. */
  #sent: Handler["sent"] | undefined;
  #isWatching = false;
  #unwatchMessages: (() => void) | undefined;
  /** True if a handler has sent a message to a thread since the last event. */
  #hasPosted = false;
  readonly #hook = createHook({
    init: (_id, type) => {
      const handler = instantTypes.has(type) ? undefined : this.#current;
      if (handler) handler.hasRealWork = true;
    },
  });
  #isOwnWork = false;

  /** @param onEnd Called when a handler has ended. */
  constructor(onEnd: () => void) {
    this.#onEnd = onEnd;
  }

  get #current(): Handler | undefined {
    return this.#isOwnWork ? undefined : (this.#context.getStore() ?? this.#woken);
  }

  /** True if a handler waits for anything but the cluster. */
  get isAnyAway(): boolean {
    return this.#away.size > 0;
  }

  /** True if a handler may be about to use a connection. A pool sends some ticks later. */
  get canStillSend(): boolean {
    for (const handler of this.#unchecked) if (handler.sent.size > 0) return true;
    return false;
  }

  /** True if virtual time should stand still for a handler. */
  isHolding(): boolean {
    if (!this.isAnyAway) return false;
    const sent = this.#unchecked.size > 0 ? [...sentBytes()] : [];
    for (const handler of this.#unchecked) {
      handler.hasRealWork ||= this.#hasPosted;
      // A pool may hide its idle connections. They appear when they're used.
      handler.hasRealWork ||= sent.some(([one, bytes]) => bytes > (handler.sent.get(one) ?? 0));
      if (handler.hasRealWork) this.#unchecked.delete(handler);
    }
    for (const handler of this.#away) if (handler.hasRealWork && handler.holdsLeft > 0) return true;
    return false;
  }

  /** Calls the handler of a job. */
  run(handle: () => unknown): unknown {
    const handler = this.#start();
    const end = (): void => this.#end(handler);
    let result: unknown;
    try {
      return (result = this.#context.run(handler, handle));
    } finally {
      if (isPromise(result)) result.then(end, end);
      else end();
    }
  }

  /** A loop is about to yield a record. @returns A function to call when its body has ended. */
  enterBody(): (() => void) | undefined {
    const outer = this.#context.getStore();
    if (outer && this.#running.has(outer)) return undefined;
    const handler = (this.#woken = this.#start());
    return () => this.#end(handler);
  }

  /** The running code starts a call to the cluster. @returns A function to call at its end. */
  enterCall(): (() => void) | undefined {
    const handler = this.#current;
    if (handler === undefined) return undefined;
    const isBody = handler === this.#woken;
    handler.callCount += 1;
    this.#away.delete(handler);
    this.#unchecked.delete(handler);
    return () => {
      handler.callCount -= 1;
      if (!this.#running.has(handler)) return;
      if (isBody) this.#woken = handler;
      if (handler.callCount > 0) return;
      if (handler.hasRealWork) handler.holdsLeft -= 1;
      this.#away.add(handler);
      this.#unchecked.add(handler);
    };
  }

  /** Schedules work of the simulation, which must not count as a handler's or a transaction's. */
  apart(schedule: () => void): void {
    if (!this.#isWatching) {
      outsideTransactions(schedule);
      return;
    }
    this.#isOwnWork = true;
    this.#context.run(null, () => outsideTransactions(schedule));
    this.#isOwnWork = false;
  }

  /** Stops holding up time for the handlers that do so now. */
  giveUp(): void {
    for (const handler of this.#away) if (handler.hasRealWork) handler.holdsLeft = 0;
  }

  /** The simulation is about to run an event. */
  beforeEvent(): void {
    this.#woken = undefined;
    this.#sent = undefined;
    this.#hasPosted = false;
    this.#unchecked.clear();
    if (this.#isWatching && this.#running.size === 0) this.clear();
  }

  /** Forgets all handlers and stops watching, which slows down every promise of the process. */
  clear(): void {
    this.#running.clear();
    this.#away.clear();
    this.#unchecked.clear();
    this.#isWatching = false;
    this.#unwatchMessages?.();
    this.#hook.disable();
    this.#context.disable();
  }

  #watch(): void {
    this.#isWatching = true;
    this.#hook.enable();
    this.#unwatchMessages = watchMessages(() => {
      const handler = this.#current;
      if (handler) handler.hasRealWork = this.#hasPosted = true;
    });
  }

  #start(): Handler {
    if (!this.#isWatching) this.#watch();
    const sent = (this.#sent ??= sentBytes());
    const handler = { callCount: 0, hasRealWork: false, sent, holdsLeft: holdsMax };
    this.#running.add(handler);
    this.#away.add(handler);
    this.#unchecked.add(handler);
    return handler;
  }

  #end(handler: Handler): void {
    this.#away.delete(handler);
    this.#unchecked.delete(handler);
    if (this.#running.delete(handler)) this.#onEnd();
  }
}
