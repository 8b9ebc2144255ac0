import { EventEmitter } from "node:events";

import { expect, test } from "vitest";

import { listenForStop } from "../../../src/cli/proglog-node/stop-request.ts";
import { ManualClock } from "../client/manual-clock.ts";

test.each([
  ["SIGINT", 20, false],
  ["SIGINT", 400, true],
  ["SIGTERM", 0, true],
])("after SIGINT, %s %i ms later forces the stop: %s", async (second, ms, expected) => {
  const [signals, clock] = [new EventEmitter(), new ManualClock()];
  const { asked, forced } = listenForStop(signals, false, clock);
  let isForced = false;
  void forced.then(() => (isForced = true));
  signals.emit("SIGINT");
  await clock.advance(ms);
  signals.emit(second);
  expect([await asked, isForced]).toEqual(["SIGINT", expected]);
});
