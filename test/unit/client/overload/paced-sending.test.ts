/** The bytes that a producer has in flight on a thin link. */
import { expect, test } from "vitest";

import type { AppendCall, Batch } from "../../../../src/client/core/appends/append-call.js";
import type { Backlog } from "../../../../src/client/core/appends/backlog.js";
import { PacedSending } from "../../../../src/client/core/appends/paced-sending.js";

const limits = { batchBytesMax: 256 * 1024, batchRecordsMax: 4096 };
const size = 10_000;

function offer({ bytesPerMs = 1250, everyMs = 2, timeoutMs = 1000, forMs = 12_000 }) {
  const clock = { nowMs: 0, now: () => clock.nowMs };
  const pace = new PacedSending<AppendCall>(clock);
  const waiting: AppendCall[] = [];
  const backlog = { exceeds: (bytes: number) => waiting.length * size > bytes };
  const open: (Batch<AppendCall> & { answerMs: number })[] = [];
  const counts = { good: 0, late: 0, backlogMs: 0 };
  for (; clock.nowMs < forMs; clock.nowMs += everyMs) {
    const { nowMs } = clock;
    const delivery = { mayBeApplied: false };
    const call = { size, startMs: nowMs, deadlineMs: nowMs + timeoutMs, delivery } as AppendCall;
    waiting.push(call);
    pace.noteOffered(call);
    const [oldest] = open;
    if (oldest !== undefined && oldest.answerMs <= nowMs) {
      pace.noteAnswer(oldest);
      open.shift();
      for (const { deadlineMs } of nowMs > 2000 ? oldest.calls : [])
        counts[nowMs <= deadlineMs ? "good" : "late"] += 1;
    }
    while (waiting[0] !== undefined && pace.isTooLate(waiting[0])) waiting.shift();
    const state = { backlog: backlog as Backlog<AppendCall>, open };
    const paced = open.length < 5 && waiting[0] && pace.limitsFor(waiting[0], state, limits);
    if (!paced) continue;
    const calls = waiting.splice(0, Math.max(1, Math.floor(paced.batchBytesMax / size)));
    const bytes = calls.length * size;
    const answerMs = Math.max(nowMs, open.at(-1)?.answerMs ?? 0) + bytes / bytesPerMs;
    const batch = { calls, size: bytes, options: {}, answerMs } as unknown as (typeof open)[0];
    counts.backlogMs = Math.max(counts.backlogMs, answerMs - nowMs);
    open.push(batch);
    pace.noteSent([batch], open);
  }
  return counts;
}

test("on a link with a quarter of the needed rate, appends are answered in time", () => {
  const counts = offer({});
  expect(counts.good).toBeGreaterThan(0.9 * 1250);
  expect(counts.late).toBe(0);
});

test("on a very thin link, a backlog forms that would make a leader hand over", () => {
  const { backlogMs } = offer({ bytesPerMs: 20, everyMs: 100, timeoutMs: 10_000, forMs: 20_000 });
  expect(backlogMs).toBeGreaterThan(10_000);
});
