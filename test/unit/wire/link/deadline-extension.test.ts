/** How far a call's deadline is extended while its connection keeps transferring data. */
import { expect, test } from "vitest";

import { watchLateCall } from "../../../../src/wire/link/deadline-extension.ts";

test.each([
  ["a quick ping", { clearMs: 100 }, 100],
  ["a ping that waits behind data", { clearMs: 5000 }, 6900],
  ["an answer that is arriving", { arrivedMs: 5000 }, 7000],
  ["a request that is leaving", { sentMs: 5000 }, 6900],
  ["a link that dies", { clearMs: 5000, deadMs: 700 }, 700],
])("overtime fits %s", (_, given, endMs) => {
  const times = { clearMs: 0, arrivedMs: 0, sentMs: 0, deadMs: Infinity, ...given };
  let nowMs = 0;
  const goesOn = watchLateCall(
    { now: () => nowMs },
    {
      link: {
        get isMoving() {
          return nowMs < times.deadMs;
        },
        isClearSince: () => nowMs >= times.clearMs,
      },
      missingBytes: () => Math.max(0, times.arrivedMs - nowMs),
      isSending: () => nowMs < times.sentMs,
    },
  );
  while (nowMs < 60_000 && goesOn()) nowMs += 100;
  expect(nowMs).toBe(endMs);
});
