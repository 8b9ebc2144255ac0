/**
 * Treats a deadline of more than 24.9 days as no deadline.
 *
 * grpc-js computes a call's timeout in 32 bits, so a longer one wraps around and may expire at
 * once. The caller still enforces its own deadline, and cancels the call then.
 */
import type { IncomingHttpHeaders } from "node:http2";
import type { Server } from "node:net";

const timeoutMsMax = 2 ** 31 - 1;
/** The header has at most 8 digits, so smaller units never exceed the maximum. */
const unitMs: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1000 };

/** Removes such a timeout from each call of an HTTP/2 server, before grpc-js reads it. */
export function dropLongDeadlines(listener: Server): void {
  listener.prependListener("stream", (_: unknown, headers: IncomingHttpHeaders) => {
    const timeout = headers["grpc-timeout"];
    if (typeof timeout !== "string") return;
    const timeoutMs = Number.parseInt(timeout, 10) * (unitMs[timeout.slice(-1)] ?? 0);
    if (timeoutMs > timeoutMsMax) delete headers["grpc-timeout"];
  });
}
