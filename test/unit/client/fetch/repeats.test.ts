/** What an HTTP client sends so that a repeated or late request does no harm, also to old nodes. */
import { expect, test } from "vitest";

import { json } from "../../../../src/client/http.js";
import { turns } from "../hand-clock.js";
import { linesOf, openDesk, shown, watch, watchLoop } from "./http-desk.js";

const forgotten = { outcome: "unknown", position: 900 };

test("an append that can't have been applied starts over from the cluster's position", async () => {
  const { client, next } = openDesk();
  const call = watch(client.produce("a"));
  const first = await next();
  expect(first.body).toMatchObject({ since: 0, sequence: 0 });
  expect(first.body["producerId"]).toMatch(/^~/);
  await first.refuse("sequence-too-old", forgotten);
  const second = await next();
  expect(second.body).toEqual({ ...first.body, since: 900, sequence: 1 });
  await second.accept(7);
  expect(call.value).toMatchObject({ offset: 7 });
  watch(client.produce(Uint8Array.of(1), { w: "all" }));
  expect((await next()).query).toMatchObject({ since: "900" });
});

test("an append that may have been applied and forgotten is never sent again", async () => {
  const { client, clock, next, requests } = openDesk();
  const call = watch(client.produce("a"));
  await (await next()).breakOff();
  // Another call learns the position in the meantime.
  watch(client.produce("b", { w: "all" }));
  await (await next()).refuse("sequence-too-old", forgotten);
  await (await next()).accept();
  const repeat = await next(50);
  expect(repeat.body).toMatchObject({ message: "a", since: 0, sequence: 0 });
  await repeat.refuse("sequence-too-old", forgotten);
  await clock.advance(60_000);
  expect(call.error).toMatchObject({ code: "outcome-unknown", outcome: "unknown" });
  expect(requests).toHaveLength(4);
});

test("a server of release 0.2.0 gets requests without the newer fields, for some seconds", async () => {
  const { client, clock, next } = openDesk();
  const call = watch(client.produce(json("42")));
  const first = await next();
  await first.refuse("invalid-request", { field: "since" });
  const second = await next();
  const { since: _since, json: _json, ...older } = first.body;
  expect(second.body).toEqual(older);
  await second.accept();
  expect(call.value).toMatchObject({ offset: 0 });
  watch(client.log("orders").cursors());
  await (await next()).findLog(4);
  const listing = await next();
  expect(listing.query).toEqual({});
  await listing.answer({ cursors: [] });
  await clock.advance(10_000);
  const cursors = watch(client.log("orders").cursors());
  const newer = await next();
  expect(newer.query).toEqual({ logId: "4" });
  await newer.refuse("invalid-request", { field: "logId" });
  await (await next()).answer({ cursors: [] });
  expect(cursors.value).toEqual([]);
});

test("a deletion names the log or the cursor that it has found", async () => {
  const { client, next } = openDesk();
  watch(client.deleteLog("orders"));
  await (await next()).findLog(4);
  const log = await next();
  expect([log.line, log.query]).toEqual(["a DELETE /logs/orders", { id: "4" }]);
  watch(client.deleteCursor("till"));
  await (await next()).answer({ id: 3 });
  const cursor = await next();
  expect([cursor.line, cursor.query]).toEqual(["a DELETE /logs/default/cursors/till", { id: "3" }]);
});

test("a change that is under way when the client closes has an unknown outcome", async () => {
  const { client, next } = openDesk();
  const paused = watch(client.createLog("a"));
  await (await next()).breakOff();
  const sent = watch(client.createLog("b"));
  await next();
  client.close();
  const never = watch(client.createLog("c"));
  await turns();
  expect([paused.error, sent.error, never.error]).toMatchObject([
    { outcome: "unknown" },
    { outcome: "unknown" },
    { outcome: "not_applied" },
  ]);
});

test("an append whose log can't be looked up isn't applied", async () => {
  const { client, clock, next } = openDesk();
  const call = watch(client.log("orders").produce("a", { timeoutMs: 20 }));
  await (await next()).refuse("cannot-confirm");
  await clock.advance(20);
  expect(call.error).toMatchObject({ code: "cannot-confirm", outcome: "not_applied" });
});

test.each([
  ["a value that no node accepts", "x".repeat(17 << 20), {}, "record-too-large"],
  [
    "bytes whose key doesn't fit in a URL",
    Uint8Array.of(1),
    { key: "k".repeat(20_000) },
    "invalid-request",
  ],
  ["a number that JSON can't represent", "x", { expectedOffset: 1n }, "invalid-request"],
])("an append with %s fails at once, and delays no other", async (_, value, options, code) => {
  const { client, next } = openDesk();
  const bad = watch(client.produce(value, Object(options) as object));
  watch(client.produce("good"));
  expect((await next()).body).toMatchObject({ message: "good" });
  expect(bad.error).toMatchObject({ code, outcome: "not_applied" });
});

test("if a proxy refuses a request for its size, only the large append fails", async () => {
  const { client, next } = openDesk();
  const calls = [watch(client.produce("large")), watch(client.produce("small"))];
  for (const _ of ["both", "alone"])
    await (await next()).respond(new Response("", { status: 413 }));
  await (await next()).accept();
  expect(calls).toMatchObject([
    { error: { code: "record-too-large", outcome: "not_applied" } },
    { value: { offset: 0 } },
  ]);
});

test.each([
  [false, 9, true],
  [true, 5, true],
  [true, 9, false],
])(
  "a loop (follow: %s) over 5 records whose start is trimmed to %i goes on: %s",
  async (follow, startOffset, goesOn) => {
    const { client, next } = openDesk();
    const loop = watchLoop(client.consume({ follow }));
    await (await next()).answer({ messages: [shown(0)], next: 1, endOffset: 5 });
    await (await next()).refuse("offset-trimmed", { startOffset });
    if (goesOn) await (await (await next()).stream()).write(linesOf(startOffset));
    expect(loop).toMatchObject(
      goesOn ? { offsets: [startOffset] } : { error: { code: "offset-trimmed" } },
    );
  },
);

test("the read of a key starts again if retention overtakes it", async () => {
  const { client, next } = openDesk();
  const read = watch(client.stream("k").read());
  await (await next()).answer({ messages: [shown(0)], next: 1, endOffset: 9 });
  const broken = await (await next()).stream();
  await broken.write(linesOf(0));
  await broken.breakOff();
  await (await next(100)).refuse("offset-trimmed", { startOffset: 5 });
  await (await next()).answer({ messages: [shown(5)], next: 6, endOffset: 9 });
  const whole = await (await next()).stream();
  await whole.write(linesOf(7));
  await whole.end();
  expect(read.value).toMatchObject({ records: [{ offset: 7 }], lastOffset: 7 });
});
