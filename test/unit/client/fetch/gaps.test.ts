/** A consumer over HTTP never passes a record that a server has left out, unless it is removed. */
import { expect, test } from "vitest";

import { linesOf, manualHttp, shown, timestamp, watch, watchLoop } from "./manual-http.ts";

test.each([true, false])("a loop asks another server for a gap (follow: %s)", async (follow) => {
  const { client, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 0, follow }));
  await (await (await next()).stream()).write(linesOf(0, 2, 3));
  await (await next()).answer(shown(1));
  expect(loop.offsets).toEqual([0]);
  const again = await next(100);
  expect(again).toMatchObject({ line: "b GET /Data", query: { from: "1" } });
  await (await again.stream()).write(linesOf(0, 1, 2));
  await (await next()).answer(shown(0));
  expect(loop).toMatchObject({ offsets: [0, 1, 2], isDone: false });
});

test("a loop throws if every server has the gap", async () => {
  const { client, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 0, follow: true }));
  for (let nth = 0; nth < 10; nth += 1) {
    await (await (await next(1000)).stream()).write(linesOf(2));
    await (await next()).answer(shown(0));
  }
  expect(loop).toMatchObject({
    offsets: [],
    error: {
      code: "internal",
      message: 'The server left out the records from 0 to 1. Context: log "default".',
    },
  });
});

test("a repeated record before each gap doesn't keep a consumer trying", async () => {
  const { client, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 1, timeoutMs: 60_000 }));
  for (let nth = 0; nth < 10; nth += 1) {
    await (await (await next(1000)).stream()).write(linesOf(0, 5));
    await (await next()).answer(shown(1));
  }
  expect(loop).toMatchObject({ offsets: [], error: { code: "internal" } });
});

const billion = 1_000_000_000;
const stubAt = (offset: number): object => {
  return { offset, timestamp, message: "", isNull: true, headers: { "proglog-removed": "true" } };
};

test("one question is enough for all holes, even for a billion offsets", async () => {
  const { client, next, requests } = manualHttp();
  const passed: number[] = [];
  const loop = watchLoop(client.consume({ from: 0, onProgress: (to) => void passed.push(to) }));
  const stream = await (await next()).stream();
  await stream.write(linesOf(0, billion, billion + 2));
  const question = await next();
  expect(question.query).toMatchObject({ offset: "1" });
  await question.answer(stubAt(1));
  await stream.write(`${linesOf(2 * billion)}${JSON.stringify(stubAt(3 * billion))}\n`);
  await stream.end();
  expect(loop).toEqual({ isDone: true, offsets: [0, billion, billion + 2, 2 * billion] });
  expect(passed).toEqual([billion, billion + 2, 2 * billion, 3 * billion, 3 * billion + 1]);
  expect(requests).toHaveLength(2);
});

test("a match that a reader has passed shows no restore if it is removed", async () => {
  const { client, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 0, key: "k", follow: true }));
  const first = await (await next()).stream();
  await first.write('{"next":5}\n');
  await first.breakOff();
  // This server hasn't heard of the removal until it catches up.
  await (await (await next(1000)).stream()).write(linesOf(3));
  await (await next()).refuse("offset-out-of-range", { endOffset: 8 });
  await (await next()).answer(stubAt(3));
  await (await (await next(1000)).stream()).write(linesOf(7));
  expect(loop).toEqual({ isDone: false, offsets: [7] });
});

test("a new cursor ignores the start of a deleted log that a lagging node still has", async () => {
  const { client, next } = manualHttp();
  watchLoop(client.log("a").consume({ cursor: "c" }));
  await (await next()).findLog(2);
  await (await next()).refuse("unknown-cursor");
  await (await next()).answer({ name: "a", id: 1, startOffset: 7, endOffset: 9 });
  expect((await next()).body).toMatchObject({ offset: 0 });
});

test("a cursor that follows the log's start isn't taken for moved, even if a node lags", async () => {
  const { client, clock, requests } = manualHttp();
  const records = client.consume({ cursor: "c", follow: true });
  const first = watch(records.next());
  let answeredCount = 0;
  for (let nth = 0; nth < 20; nth += 1) {
    await clock.advance(250);
    const start = first.isDone ? 5 : 0;
    const log = { id: 0, name: "default", endOffset: 10 };
    for (const asked of requests.slice(answeredCount, (answeredCount = requests.length))) {
      const { pathname } = asked.url;
      if (pathname.includes("cursors"))
        await asked.answer({ name: "c", id: 1, epoch: 1, offset: start, lag: 10 - start });
      else if (pathname === "/logs") await asked.answer({ logs: [{ ...log, startOffset: start }] });
      else if ("from" in asked.query) await (await asked.stream()).write(linesOf(0, 1));
      else await asked.answer({ ...log, startOffset: 0 });
    }
  }
  expect(requests.map(({ url }) => url.pathname)).toContain("/logs");
  expect((await records.next()).value).toMatchObject({ offset: 1 });
});
