/**
 * Runs the node's own handler of ConsumeBatches for a simulated client, without gRPC. Each batch
 * goes through its message, and the handler waits until the client asks for the next one.
 */
import { EventEmitter } from "node:events";

import type { NodeCore } from "../../agent/node-core.ts";
import type { Clock } from "../../common/clock.ts";
import type { RecordBatch } from "../../common/record.ts";
import { LogService as methods } from "../../gen/log/v1/log.ts";
import { consumeBatches } from "../../rpc/log/consume-streams.ts";
import { everyLog } from "../../security/log-scope.ts";
import { recordsOf } from "../../service/log-sources.ts";
import { ReaderMemory } from "../../service/readers/reader-memory.ts";
import { Tails } from "../../service/records/tails.ts";
import { decodeConsumedBatch, encodeConsumedBatch } from "../../wire/log-codec.ts";

type Handler = ReturnType<typeof consumeBatches>;

/** A node's streams share one handler, because they share the tails of its logs. */
const handlers = new WeakMap<NodeCore, Handler>();

function handlerOf(core: NodeCore, clock: Clock): Handler {
  const { budget } = core.replica;
  const handler =
    handlers.get(core) ??
    consumeBatches({
      recordsIn: (log, scope) => recordsOf(core, log, scope),
      clock,
      lane: budget.lane("grpc-reads"),
      tails: new Tails(clock, budget.lane("reads")),
      memory: new ReaderMemory(clock),
      readerBytesMax: Infinity,
    });
  handlers.set(core, handler);
  return handler;
}

type Next = IteratorResult<RecordBatch, void>;

/** The handler's side of a call. */
export class ServedBatches extends EventEmitter {
  readonly request: ReturnType<typeof methods.consumeBatches.requestDeserialize>;
  readonly #run: () => Promise<void>;
  #hasStarted = false;
  /** Set when the handler has ended. */
  #end: Promise<Next> | undefined;
  /** The client's open request for a batch. The handler runs only while there is one. */
  #asked: ((next: Next | Promise<Next>) => void) | undefined;

  /** @param clock The node's clock. */
  constructor(core: NodeCore, clock: Clock, wire: Buffer, signal: AbortSignal) {
    super();
    this.request = methods.consumeBatches.requestDeserialize(wire);
    const context = { signal, scope: everyLog, span: undefined, cut: () => undefined };
    this.#run = async () => handlerOf(core, clock)(this as never, context);
  }

  /** Lets the handler run until its next batch. @throws what the handler throws. */
  async next(): Promise<Next> {
    if (this.#end !== undefined) return this.#end;
    return new Promise((resolve) => {
      this.#asked = resolve;
      if (this.#hasStarted) this.emit("drain");
      else this.#start();
    });
  }

  #start(): void {
    this.#hasStarted = true;
    const end = this.#run().then((): Next => ({ done: true, value: undefined }));
    const settle = (): void => {
      this.#end = end;
      this.#asked?.(end);
    };
    end.then(settle, settle);
  }

  /** Called by the handler. @returns False, so that it waits for the event `drain`. */
  write(batch: RecordBatch, onTaken?: () => void): boolean {
    if (onTaken !== undefined) this.once("drain", onTaken);
    this.#asked?.({ value: decodeConsumedBatch(encodeConsumedBatch(batch)) });
    return false;
  }
}
