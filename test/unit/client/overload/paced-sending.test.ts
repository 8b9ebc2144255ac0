/** The bytes that a producer has in flight on a thin link. */
import { expect, test } from "vitest";

import type { AppendCall, Batch } from "../../../../src/client/core/appends/append-call.ts";
import { PacedSending } from "../../../../src/client/core/appends/paced-sending.ts";

const limits = { batchBytesMax: 256 * 1024, batchRecordsMax: 4096 };
const size = 10_000;

interface Link {
  readonly bytesPerMs?: number;
  /** The time to the leader, and from its timestamp to the answer, by the time of the run. */
  readonly outMs?: (nowMs: number) => number;
  readonly backMs?: number;
  /** How far the leader's clock is ahead. */
  readonly aheadMs?: (nowMs: number) => number;
}

/** Offers 5 MB a second for 12 s by default, and counts what happens after the first 4 s. */
function offer(
  { bytesPerMs = Infinity, outMs = () => 0, backMs = 0, aheadMs = () => 0 }: Link,
  forMs = 12_000,
) {
  const clock = { nowMs: 0, now: () => clock.nowMs };
  const pace = new PacedSending<AppendCall>(clock);
  const waiting: AppendCall[] = [];
  const open: (Batch<AppendCall> & { arrivalMs: number })[] = [];
  const counts = { good: 0, late: 0, heldBack: 0 };
  for (let freeMs = 0; clock.nowMs < forMs; clock.nowMs += 2) {
    const { nowMs } = clock;
    const delivery = { mayBeApplied: false };
    waiting.push({ size, startMs: nowMs, deadlineMs: nowMs + 1000, delivery } as AppendCall);
    const [oldest] = open;
    if (oldest !== undefined && oldest.arrivalMs + backMs <= nowMs) {
      const timestampMs = oldest.arrivalMs + aheadMs(nowMs);
      pace.noteAnswer(oldest, { offset: 0, count: 1, timestampMs, duplicate: false });
      open.shift();
      for (const { deadlineMs } of nowMs > 4000 ? oldest.calls : [])
        counts[nowMs <= deadlineMs ? "good" : "late"] += 1;
    }
    while (waiting[0] !== undefined && pace.isTooLate(waiting[0])) waiting.shift();
    const paced = open.length < 5 && waiting[0] && pace.limitsFor(waiting[0], open, limits);
    if (nowMs > 4000 && pace.isLinkFull) counts.heldBack += 1;
    if (!paced) continue;
    const calls = waiting.splice(0, Math.max(1, Math.floor(paced.batchBytesMax / size)));
    const bytes = calls.length * size;
    freeMs = Math.max(nowMs, freeMs) + bytes / bytesPerMs;
    const arrivalMs = freeMs + outMs(nowMs);
    const batch = { calls, size: bytes, options: {}, arrivalMs } as unknown as (typeof open)[0];
    open.push(batch);
    pace.noteSent([batch], open);
  }
  return counts;
}

test.each([1250, 100])("a link of %i kB/s is full of appends that succeed", (bytesPerMs) => {
  const counts = offer({ bytesPerMs });
  expect(counts.good).toBeGreaterThan((0.9 * 8000 * bytesPerMs) / size);
  expect(counts.late).toBe(0);
  expect(counts.heldBack).toBeGreaterThan(0);
});

test("appends that only wait for their commit don't make a link seem quicker", () => {
  let nowMs = 0;
  const pace = new PacedSending<AppendCall>({ now: () => nowMs });
  const open: Batch<AppendCall>[] = [];
  const send = (atMs: number, bytes: number) => {
    nowMs = atMs;
    const batch = { calls: [{}, {}], size: bytes, options: {} } as unknown as Batch<AppendCall>;
    open.push(batch);
    pace.noteSent([batch], open);
  };
  const answer = (atMs: number, timestampMs: number) => {
    nowMs = atMs;
    const receipt = { offset: 0, count: 1, timestampMs, duplicate: false };
    for (const batch of open.splice(0, 1)) pace.noteAnswer(batch, receipt);
  };
  send(0, 100);
  answer(1, 0);
  // The link carries 200 bytes in a millisecond, and is idle when the last append is sent.
  send(100, 50_000);
  send(400, 10_000);
  answer(500, 350);
  answer(600, 450);
  const first = { size, startMs: 0, deadlineMs: 1000 } as AppendCall;
  expect(pace.limitsFor(first, [], limits)?.batchBytesMax).toBeLessThan(51_000);
});

test("slow commits limit nothing, so a leader with thin links gets the backlog to hand over", () => {
  expect(offer({ backMs: 400 }).heldBack).toBe(0);
});

test("a link that has become longer limits nothing", () => {
  expect(offer({ outMs: (nowMs) => (nowMs < 500 ? 1 : 300) }).heldBack).toBe(0);
});

test("a leader whose clock jumps limits nothing", () => {
  const aheadMs = (nowMs: number) => (nowMs < 500 ? 0 : 3_600_000);
  expect(offer({ backMs: 300, aheadMs }).heldBack).toBe(0);
});

test("a leader whose clock runs slightly fast limits nothing", () => {
  const aheadMs = (nowMs: number) => nowMs / 2000;
  expect(offer({ backMs: 400, aheadMs }, 600_000).heldBack).toBe(0);
});
