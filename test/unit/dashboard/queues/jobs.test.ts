/** What the dashboard computes about jobs: plots, kinds of errors, copies, and all schedules. */
import { expect, test } from "vitest";

import { errorKinds } from "../../../../src/dashboard/queues/error-kinds.ts";
import { copyOf } from "../../../../src/dashboard/queues/job-copy.ts";
import type { ShownRecord } from "../../../../src/dashboard/data/record-text.ts";
import { scanSchedules } from "../../../../src/dashboard/queues/schedule-scan.ts";
import { cachedEventsMax, readEvents, trendsOf } from "../../../../src/dashboard/data/trends.ts";

const period = { spanMs: 3000, stepMs: 1000 };
const range = { queueId: 1, fromMs: 1000, toMs: 4000 };

/** A log of events, which counts the records that are read. */
function logOf(events: { endedAtMs: number; [field: string]: unknown }[]) {
  const log = {
    count: 0,
    async read({ from, limit }: { from: number | string; limit: number }): Promise<string> {
      const start =
        typeof from === "number"
          ? from
          : events.filter(({ endedAtMs }) => endedAtMs < Date.parse(from.slice(10))).length;
      const messages = events.slice(start, start + limit).map(({ queueId = 1, ...event }, at) => {
        const message = { offset: start + at, attempt: 1, outcome: "done", addedAtMs: 0, ...event };
        const headers = { "proglog-job": [queueId, message.offset].join("/") };
        return { offset: start + at, timestamp: new Date(event.endedAtMs), headers, message };
      });
      log.count += messages.length;
      const next = start + messages.length;
      return JSON.stringify({ messages, startOffset: 0, endOffset: events.length, next });
    },
  };
  return log;
}

test("plots count the queue's own attempts, and a retry waits from the attempt before", async () => {
  const { read } = logOf([
    { endedAtMs: 10 },
    { offset: 7, outcome: "retry", startedAtMs: 2000, endedAtMs: 2010 },
    { queueId: 11, endedAtMs: 2020 },
    { outcome: "postponed", endedAtMs: 2030 },
    { offset: 7, attempt: 2, startedAtMs: 3010, endedAtMs: 3040 },
  ]);
  const events = await readEvents(read, range);
  const trends = trendsOf(events, period);
  expect(events.gap).toBeUndefined();
  expect(trends?.ends.points.map(({ values }) => values.join())).toEqual([
    "0,0",
    "0,1",
    "1,0",
    "0,0",
  ]);
  expect(trends).toMatchObject({ waiting: { total: [1000, 2000] }, running: { total: [10, 30] } });
  expect(trendsOf(await readEvents(logOf([]).read, range), period)).toBeUndefined();
});

test("only the newest events are read, each once, and the time before them has no value", async () => {
  const all = Array.from({ length: cachedEventsMax + 500 }, (_, at) => ({
    endedAtMs: at < 500 ? 1000 : 3000,
  }));
  const log = logOf(all);
  const first = await readEvents(log.read, range);
  all.push({ endedAtMs: 4000 });
  const events = await readEvents(log.read, range, first);
  expect([log.count, events.gap, events.fromMs]).toEqual([cachedEventsMax + 3, "limit", 3000]);
  const done = trendsOf(events, period)?.ends.points.map(({ values }) => values[0]);
  expect(done).toEqual([null, null, cachedEventsMax - 1, 1]);
});

test("very large events end a round early, and the next one goes on", async () => {
  const log = logOf(Array.from({ length: 2001 }, () => ({ endedAtMs: 2000 })));
  const read: typeof log.read = async (asked) => (await log.read(asked)).padEnd(asked.limit * 7000);
  const first = await readEvents(read, range);
  expect([first.gap, first.toMs]).toEqual(["limit", 2000]);
  expect(await readEvents(read, range, first)).toMatchObject({ gap: "start", next: 2001 });
});

test("errors that differ only in an id are one kind, but a few status codes aren't", () => {
  const users = [1, 2, 3, 4].map((id) => `550 no such user ${id}@example.org here\n--\nError`);
  expect(errorKinds(["HTTP 404", "HTTP 500", "HTTP 500", "", ...users])).toEqual([
    { text: "550 no such user", count: 4 },
    { text: "HTTP 500", count: 2 },
    { text: "HTTP 404", count: 1 },
  ]);
});

test("a copy keeps a job's options but not its delay, and is exact or refused", () => {
  const headers = { "proglog-priority": "high", "proglog-delay-ms": "5" };
  const job: ShownRecord = {
    offset: 0,
    timestamp: "",
    message: "1.0",
    form: "JSON",
    key: "k",
    headers,
  };
  expect(copyOf(job)).toEqual({
    message: "1.0",
    form: "JSON",
    key: "k",
    headers: "proglog-priority: high",
  });
  const unfit: Partial<ShownRecord>[] = [
    { form: "bytes" },
    { form: "text", message: "a\r\n" },
    { isRemoved: true },
    { key: "a\n" },
    { key: "" },
    { headers: { "a:b": "c" } },
    { headers: { a: "b\nc: d" } },
  ];
  for (const change of unfit) expect(copyOf({ ...job, ...change })).toBeUndefined();
});

test("the scan of schedules reaches every log in bounded rounds, and takes turns", async () => {
  const logs = Array.from({ length: 600 }, (_, id) => ({ id }));
  const asked: number[] = [];
  const read = async ({ id }: { id: number }) => {
    asked.push(id);
    return { schedules: [], next: null };
  };
  const first = await scanSchedules(logs, read);
  const second = await scanSchedules(logs, read, first);
  asked.length = 0;
  const third = await scanSchedules(logs.slice(1), read, second);
  expect([first.size, second.size, third.size]).toEqual([500, 600, 599]);
  expect(asked).toEqual(logs.slice(25, 50).map(({ id }) => id));
});

test("errors with the same message and different causes are different kinds", () => {
  const causes = ["no such host", "timed out", "timed out"];
  const errors = causes.map((cause) => `fetch failed\n--\nTypeError\ncaused by Error: ${cause}`);
  expect(errorKinds(errors)).toEqual([
    { text: "fetch failed, caused by Error: timed out", count: 2 },
    { text: "fetch failed, caused by Error: no such host", count: 1 },
  ]);
});
