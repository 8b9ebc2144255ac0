/** How a loop over HTTP reads answers that are slow, split or broken. */
import { expect, test } from "vitest";

import { linesOf, openDesk, shown, timestamp, timestampMs, watch, watchLoop } from "./http-desk.js";

test("a loop gives the same records whatever size the parts of an answer have", async () => {
  const bytes = new TextEncoder().encode(`\n${linesOf(0)}\r\n${linesOf(1, 2)} `);
  for (const size of [1, 2, 7, 50, 100, bytes.length]) {
    const { client, next } = openDesk();
    const read = watch(client.stream("k").read());
    await (await next()).answer({ messages: [], next: 0 });
    const stream = await (await next()).stream();
    for (let at = 0; at < bytes.length; at += size)
      void stream.write(bytes.subarray(at, at + size));
    await stream.end();
    expect(read.value?.records.map(({ message }) => message)).toEqual(["é0", "é1", "é2"]);
  }
});

test.each([
  ["ends in the middle of a line", linesOf(1).slice(0, 9)],
  ["has a line without a record, although the loop has no key", '{"next":9}\n'],
])("an answer that %s isn't the end of the log", async (_, text) => {
  const { client, next } = openDesk();
  const loop = watchLoop(client.consume({ from: 0 }));
  const stream = await (await next()).stream();
  await stream.write(linesOf(0));
  await stream.write(text);
  await stream.end();
  expect(await next(100)).toMatchObject({ line: "b GET /Data", query: { from: "1" } });
  expect(loop).toMatchObject({ offsets: [0], isDone: false });
});

test("a record may take longer than the loop's time limit while parts of it arrive", async () => {
  const { client, clock, next } = openDesk();
  const loop = watchLoop(client.consume({ from: 0, timeoutMs: 4000 }));
  const stream = await (await next()).stream();
  for (const part of linesOf(0).split("")) {
    await clock.advance(500);
    await stream.write(part);
  }
  await stream.end();
  expect(loop).toEqual({ offsets: [0], isDone: true, value: undefined });
});

test("a loop without follow gives each silent server twice the time of the one before", async () => {
  const { client, clock, next } = openDesk();
  watchLoop(client.consume({ from: 0, timeoutMs: 60_000 }));
  for (const [pauseMs, patienceMs] of [
    [0, 3000],
    [100, 6000],
    [200, 12_000],
  ] as const) {
    const { init } = await next(pauseMs);
    await clock.advance(patienceMs - 1);
    expect(init.signal?.aborted).toBe(false);
    await clock.advance(1);
    expect(init.signal?.aborted).toBe(true);
  }
});

test("a loop that follows gives each silent server twice the time of the one before", async () => {
  const { client, clock, next, requests } = openDesk();
  watchLoop(client.consume({ from: 0, follow: true }));
  for (const patienceMs of [3000, 6000, 12_000]) {
    await (await next()).stream();
    const { length } = requests;
    await clock.advance(patienceMs - 1);
    expect(requests).toHaveLength(length);
    const question = await next(1);
    expect(question.query).toEqual({ offset: "0", consistency: "local" });
    await question.answer(shown(0));
  }
});

test("a loop that follows leaves a server that never starts its answer, even if no record is missing", async () => {
  const { client, next } = openDesk({ readTimeoutMs: 1000 });
  watchLoop(client.consume({ from: 0, follow: true }));
  await next();
  expect(await next(1100)).toMatchObject({
    line: "b GET /Data",
    query: { from: "0", follow: "true", consistency: "linearizable" },
  });
});

test("after a reconnect, a quiet loop asks where the log ends until the leader has said it", async () => {
  const { client, next } = openDesk({ servers: ["http://a.test"] });
  const loop = watchLoop(client.consume({ from: 0, follow: true }));
  const first = await (await next()).stream();
  await first.write(linesOf(0));
  await first.end();
  await (await next(100)).stream();
  const atEnd = ["offset-out-of-range", { endOffset: 1 }] as const;
  for (const check of ["unconfirmed", "confirmed", "none", "none"]) {
    const question = await next(3000);
    expect(question.query).toEqual({ offset: "1", consistency: "local" });
    await question.refuse(...atEnd);
    if (check === "none") continue;
    const asked = await next();
    expect(asked.query).toEqual({ offset: "1", consistency: "linearizable" });
    await (check === "confirmed" ? asked.refuse(...atEnd) : asked.refuse("cannot-confirm"));
  }
  expect(loop.isDone).toBe(false);
});

test("after a failure, a loop reads on if the leader has more records than the server gave", async () => {
  const { client, next } = openDesk();
  const loop = watchLoop(client.consume({ from: 0 }));
  await (await next()).breakOff();
  const behind = await (await next(100)).stream();
  await behind.write(linesOf(0));
  await behind.end();
  const question = await next();
  expect(question.query).toEqual({ offset: "1", consistency: "linearizable" });
  await question.answer(shown(1));
  const rest = await (await next()).stream();
  await rest.write(linesOf(1));
  await rest.end();
  expect(loop).toEqual({ offsets: [0, 1], isDone: true, value: undefined });
});

test("after a failure, a local loop ends without asking the leader", async () => {
  const { client, next } = openDesk();
  const loop = watchLoop(client.consume({ from: 0, consistency: "local" }));
  await (await next()).breakOff();
  await (await (await next(100)).stream()).end();
  expect(loop).toEqual({ offsets: [], isDone: true, value: undefined });
});

test.each([
  ["progress after a record", `${linesOf(2)}{"next":5}\n`, [2], "5"],
  ["a record after progress", `{"next":5}\n${linesOf(7)}`, [7], "8"],
  ["progress around a record", `{"next":2}\n${linesOf(3)}{"next":9}\n`, [3], "9"],
])("a loop by key that gets %s at once continues after both", async (_, text, offsets, from) => {
  const { client, next } = openDesk();
  const loop = watchLoop(client.consume({ from: 0, key: "k", follow: true }));
  const stream = await (await next()).stream();
  await stream.write(text);
  const question = await next(3000);
  expect(question.query).toEqual({ from, key: "k", limit: "1", consistency: "local" });
  await stream.breakOff();
  expect((await next(100)).query).toMatchObject({ from, key: "k", follow: "true" });
  expect(loop.offsets).toEqual(offsets);
});

test.each([
  [new Date(timestampMs), `timestamp:${timestamp}`, { messages: [shown(4)], next: 9 }, "4"],
  [-3, "-3", { messages: [shown(4)], next: 5 }, "4"],
  [undefined, "earliest", { messages: [], next: 6 }, "6"],
])("a loop from %j asks a server where that is", async (from, asked, page, start) => {
  const { client, next } = openDesk();
  watchLoop(client.consume({ from }));
  const question = await next();
  expect(question.query).toMatchObject({ from: asked, limit: "1" });
  await question.answer(page);
  expect((await next()).query).toMatchObject({ from: start, follow: "false" });
});

test("only a value that is marked as base64 is decoded", async () => {
  const { client, next } = openDesk();
  for (const [encoding, message] of [
    ["base64", new Uint8Array([0xff, 0, 0x80])],
    [undefined, "/wCA"],
  ] as const) {
    const read = watch(client.read(0));
    await (await next()).answer({ offset: 0, timestamp, message: "/wCA", encoding });
    expect(read.value).toEqual({ offset: 0, timestampMs, message, key: undefined, headers: {} });
  }
});
