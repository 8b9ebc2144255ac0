/**
 * Limits the memory for the large requests of unary calls.
 *
 * A request can wait for the end of its stream and for a turn of the event loop before its handler
 * counts it. So it's counted here, from its last byte to the end of its call. At the limit, further
 * requests are refused before they are assembled.
 */
import { constants } from "node:http2";
import type { ServerHttp2Stream } from "node:http2";

import type { ServerInterceptingCallInterface as Call } from "@grpc/grpc-js";

import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { statusFrom } from "./grpc-errors.ts";
import { discardMessages, partsOf } from "./grpc-internals.ts";

/** The limit on calls is enough for smaller requests. */
const largeBytesMin = 16 * 1024;
const countedMs = 5000;

export class LargeRequests {
  readonly #clock: Pick<Clock, "now" | "defer">;
  readonly #held = new Map<
    ServerHttp2Stream,
    { readonly bytes: number; readonly sinceMs: number }
  >();
  #freeBytes: number;

  constructor(bytesMax: number, clock: Pick<Clock, "now" | "defer">) {
    this.#clock = clock;
    this.#freeBytes = bytesMax;
  }

  watch(call: Call): void {
    const { stream, decoder } = partsOf(call);
    if (stream === undefined || decoder === undefined) return;
    const write = decoder.write.bind(decoder);
    let bytes = 0;
    decoder.write = (part) => {
      bytes += part.length;
      if (bytes >= largeBytesMin && !this.#makeRoom()) {
        discardMessages(call);
        const detail = "The node has too many bytes of requests in flight. Retry later.";
        call.sendStatus(statusFrom(new ProglogError("overloaded", detail)));
        return [];
      }
      const whole = write(part);
      if (whole.length > 0 && bytes >= largeBytesMin) {
        decoder.write = write;
        this.#freeBytes -= bytes;
        this.#held.set(stream, { bytes, sinceMs: this.#clock.now() });
        // Node.js keeps a closed stream, and so its request, until the end of the turn.
        stream.once("close", () => this.#clock.defer(() => this.#drop(stream)));
      }
      return whole;
    };
  }

  /** Old requests stop counting: their handlers have them, or their callers have stalled. */
  #makeRoom(): boolean {
    for (const [stream, { sinceMs }] of this.#held) {
      if (this.#freeBytes > 0 || this.#clock.now() - sinceMs < countedMs) break;
      this.#drop(stream);
      if (!stream.readableEnded) stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
    }
    return this.#freeBytes > 0;
  }

  #drop(stream: ServerHttp2Stream): void {
    this.#freeBytes += this.#held.get(stream)?.bytes ?? 0;
    this.#held.delete(stream);
  }
}
