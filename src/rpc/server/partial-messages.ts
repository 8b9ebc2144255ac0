/**
 * Limits the memory for messages that have arrived only in part.
 *
 * grpc-js buffers the parts of a message until the message is complete, however long that takes,
 * and does so for any number of calls. It only limits the size of each message. So this module
 * counts the bytes itself, through private fields of grpc-js's calls. If a later version doesn't
 * have these fields, incomplete messages aren't counted, and the first call reports that.
 *
 * Invariant: if the limit is exceeded, the call with the oldest incomplete message is ended. This
 * rarely affects honest clients, because their messages are soon complete.
 */
import { constants } from "node:http2";

import type {
  ServerInterceptingCall,
  ServerInterceptingCallInterface as Call,
  ServerInterceptor,
} from "@grpc/grpc-js";

import type { Clock } from "../../common/clock.ts";
import { RaftService } from "../../gen/raft/v1/raft.ts";
import {
  discardMessages,
  dropParts,
  liftDeadlineAtAnswer,
  missingFieldsOf,
  partsOf,
} from "./grpc-internals.ts";
import { LargeRequests } from "./large-requests.ts";

/** The memory that a part uses in addition to its bytes. A client may send single bytes. */
const partOverheadBytes = 256;

/** The incomplete messages of a server's calls, in the order in which they started. */
class PartialMessages {
  readonly #bytesMax: number;
  readonly #held = new Map<Call, number>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  add(call: Call, bytes: number): void {
    this.#held.set(call, (this.#held.get(call) ?? 0) + bytes);
    this.#bytes += bytes;
    for (const first of this.#held.keys()) {
      if (this.#bytes <= this.#bytesMax) return;
      this.drop(first);
      discardMessages(first);
      partsOf(first).stream?.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
    }
  }

  drop(call: Call): void {
    this.#bytes -= this.#held.get(call) ?? 0;
    this.#held.delete(call);
  }
}

/**
 * Must be the first interceptor, because only that one gets the original call of grpc-js.
 *
 * @param report Called once with their names if this version of grpc-js lacks private fields.
 */
export function partialMessageInterceptor(
  bytesMax: number,
  clock: Clock,
  report?: (fields: string) => void,
): ServerInterceptor {
  const partials = new PartialMessages(bytesMax);
  const requests = new LargeRequests(bytesMax, clock);
  let isChecked = false;
  return (method, call) => {
    if (!isChecked) {
      isChecked = true;
      const missing = missingFieldsOf(call);
      if (missing.length > 0) report?.(missing.join(", "));
    }
    if (!method.responseStream) liftDeadlineAtAnswer(call);
    const { stream, decoder } = partsOf(call);
    // Clients must not crowd out a leader's entries. The transport limits the number of its
    // streams.
    if (
      method.path !== RaftService.exchange.path &&
      stream !== undefined &&
      decoder !== undefined
    ) {
      const write = decoder.write.bind(decoder);
      let bytes = 0;
      decoder.write = (part) => {
        const whole = write(part);
        bytes += part.length;
        const hasParts = bytes > part.length;
        for (const message of whole) bytes -= message.length;
        if (hasParts && bytes === 0) dropParts(decoder);
        if (whole.length > 0) partials.drop(call);
        // The rest of this part may be the start of the next message.
        if (bytes > 0) partials.add(call, Math.min(bytes, part.length) + partOverheadBytes);
        return whole;
      };
      stream.once("close", () => partials.drop(call));
    }
    if (!method.responseStream) requests.watch(call);
    // This returns the call itself, because a wrapper would make every message slower. The call has
    // all methods of `ServerInterceptingCall`, although grpc-js gives it a type of its own.
    // eslint-disable-next-line @typescript-eslint/no-unsafe-class-instance-assignment -- see above
    return call as ServerInterceptingCall;
  };
}
