/**
 * Keeps the kernel's queue of new connections short while the server is busy (ADR-0122).
 *
 * Node.js accepts one connection in each turn of the event loop, and the turns of a busy server are
 * long. Callers that time out connect again, so a health check would wait behind thousands of dead
 * connections. So once the queue has lasted, connections that their callers have closed are dropped
 * before they cost a socket and a parser. Requests rest meanwhile, which keeps the turns short.
 *
 * A server that is behind still accepts open connections slowly, unless their callers wait for
 * long. Otherwise, it would take on so many requests that none got its answer in time.
 *
 * That uses private fields of Node.js. Without them, dead connections only cost more.
 */
import { readSync } from "node:fs";
import type { Server, Socket } from "node:net";

import type { Clock } from "../common/clock.js";
import type { Lane } from "../common/work-budget.js";

/** Requests get a turn at least this often. */
const restMsMax = 150;
/** A server whose turns are shorter than this has time for more connections. */
const shortTurnMs = 25;
/** Before the queue has lasted this long, a closed connection may be one that needs no answer. */
const lastingMs = 500;
/** If no caller has given up for this long, a health check may soon time out in the queue. */
const patientMs = 2000;

interface ConnectionHandle {
  /** -1 on Windows. */
  readonly fd: number;
  close(): void;
}

interface ListenerHandle {
  onconnection?: (this: ListenerHandle, error: number, handle?: ConnectionHandle) => void;
}

export class AcceptQueue {
  readonly #clock: Pick<Clock, "now" | "defer">;
  readonly #requests: Lane;
  readonly #buffer = Buffer.allocUnsafeSlow(64 * 1024);
  /** The number of turns in a row that have had a connection, and when the first one began. */
  #count = 0;
  #sinceMs = 0;
  #droppedMs = -Infinity;
  #acceptedMs = -Infinity;
  /** Undefined after a turn that requests have had. */
  #rest: { readonly sinceMs: number; readonly hasTime: boolean } | undefined;
  /** What was read from the connection that is being passed to the server. */
  #start: Buffer | undefined;

  /** @param requests The lane in which requests are dispatched and answered. */
  constructor(clock: Pick<Clock, "now" | "defer">, requests: Lane) {
    this.#clock = clock;
    this.#requests = requests;
  }

  /** Call this once the server listens. */
  attach(server: Server): void {
    const listener = Reflect.get(server, "_handle") as ListenerHandle | null | undefined;
    const accept = listener?.onconnection;
    if (listener === null || listener === undefined || accept === undefined) return;
    listener.onconnection = (error, handle) => {
      if (handle !== undefined && this.#shouldDrop(handle)) handle.close();
      else accept.call(listener, error, handle);
      this.#start = undefined;
    };
    server.prependListener("connection", (socket: Socket) => {
      if (this.#start !== undefined) socket.unshift(this.#start);
      this.#start = undefined;
    });
  }

  #shouldDrop(handle: ConnectionHandle): boolean {
    const nowMs = this.#clock.now();
    if ((this.#count += 1) === 1) {
      this.#sinceMs = nowMs;
      this.#rest = undefined;
      this.#watch(0);
    }
    const isClosed = nowMs - this.#sinceMs >= lastingMs && this.#isClosed(handle);
    if (isClosed) this.#droppedMs = nowMs;
    this.#rest ??= { sinceMs: nowMs, hasTime: this.#hasTime(nowMs) };
    const isPatient = nowMs - Math.max(this.#sinceMs, this.#droppedMs) >= patientMs;
    const limitMs = isClosed || isPatient ? restMsMax : this.#rest.hasTime ? shortTurnMs : 0;
    if (nowMs - this.#rest.sinceMs < limitMs) this.#requests.rest();
    else this.#rest = undefined;
    this.#acceptedMs = nowMs;
    return isClosed;
  }

  /** True if the queue has lasted, although the server isn't behind with its requests. */
  #hasTime(nowMs: number): boolean {
    const isShort = nowMs - this.#acceptedMs < shortTurnMs;
    return nowMs - this.#sinceMs >= lastingMs && isShort && this.#requests.takeNow(0);
  }

  /** Waits for a turn without a connection, which shows that the queue is empty. */
  #watch(seenCount: number): void {
    this.#clock.defer(() => {
      if (this.#count === seenCount) this.#count = 0;
      else this.#watch(this.#count);
    });
  }

  /** Reads what has arrived, up to a limit. True if the caller has closed the connection. */
  #isClosed({ fd }: ConnectionHandle): boolean {
    const buffer = this.#buffer;
    let bytes = 0;
    try {
      while (fd >= 0 && bytes < buffer.length) {
        const more = readSync(fd, buffer, bytes, buffer.length - bytes, null);
        if (more === 0) return true;
        bytes += more;
      }
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ECONNRESET") return true;
    }
    if (bytes > 0) this.#start = Buffer.from(buffer.subarray(0, bytes));
    return false;
  }
}
