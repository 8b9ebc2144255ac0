/**
 * Decides whether to extend a call's deadline, because its answer may still be in transit over a
 * slow link (ADR-0086).
 *
 * A connection to a load balancer can have traffic even if the call's node hangs. So the call's own
 * bytes must make progress, or pings must show that data is queued in front of them.
 */
import type { Clock } from "../../common/clock.ts";
import type { LinkWatch } from "./link-watch.ts";

/** What can be seen of a call that was sent. */
export interface CallTraffic {
  readonly link: Pick<LinkWatch, "isMoving" | "isClearSince">;
  /** How many bytes are missing of the message that is arriving. */
  readonly missingBytes: () => number;
  /** True while a part of the request hasn't left. */
  readonly isSending: () => boolean;
}

/** Streams take turns on a link, so a call that has moved may pause for this long. */
const pauseMsMax = 2000;
/** If the link isn't clear after this time, the request may have reached its node late. */
const queuedMs = 500;

/** Call this when the call is late. @returns A function that is true while waiting may help. */
export function watchLateCall(clock: Pick<Clock, "now">, call: CallTraffic): () => boolean {
  const lateMs = clock.now();
  let missingBytes = 0;
  let movedMs = -Infinity;
  return () => {
    const nowMs = clock.now();
    const isClear = call.link.isClearSince(lateMs);
    const isQueued = !isClear && nowMs - lateMs >= queuedMs;
    if (call.missingBytes() !== missingBytes || call.isSending() || isQueued) movedMs = nowMs;
    missingBytes = call.missingBytes();
    return call.link.isMoving && (!isClear || nowMs - movedMs < pauseMsMax);
  };
}
