/** Calls over HTTP that need several requests still end at their deadline. */
import { expect, test } from "vitest";

import type { HttpClient } from "../../../../src/client/http.js";
import { linesOf, openDesk, watch } from "./http-desk.js";

const timeoutMs = 1000;
type Call = (client: HttpClient) => Promise<unknown>;

const calls: readonly (readonly [string, Call])[] = [
  ["produce", async (client) => client.log("orders").produce("x", { timeoutMs })],
  ["read", async (client) => client.log("orders").read(0, { timeoutMs })],
  ["deleteLog", async (client) => client.deleteLog("orders", { timeoutMs })],
  ["setCursor", async (client) => client.log("orders").setCursor("mails", 1, { timeoutMs })],
  ["deleteCursor", async (client) => client.log("orders").deleteCursor("mails", { timeoutMs })],
];

test.each(calls)("the time for a slow lookup counts towards the timeout of %s", async (_, call) => {
  const { client, clock, next } = openDesk();
  const watched = watch(call(client));
  const lookup = await next();
  await clock.advance(900);
  await lookup.findLog(1);
  await next(99);
  expect(watched.isDone).toBe(false);
  await clock.advance(1);
  expect(watched.error).toBeInstanceOf(Error);
});

test.each(calls)("a pause between tries of %s ends at the deadline", async (_, call) => {
  const { client, clock, next, requests } = openDesk();
  const watched = watch(call(client));
  await (await next()).findLog(1);
  await (await next(990)).refuse("no-quorum");
  await clock.advance(10);
  expect(watched.error).toMatchObject({ code: "no-quorum" });
  await clock.advance(10_000);
  expect(requests).toHaveLength(2);
});

test("a pause after a try with an unknown outcome ends at the deadline", async () => {
  const { client, clock, next } = openDesk();
  const watched = watch(client.produce("x", { timeoutMs }));
  const asked = await next();
  await clock.advance(990);
  await asked.breakOff();
  await clock.advance(10);
  expect(watched.error).toMatchObject({ outcome: "unknown" });
});

test("an append that waits for a commit of its cursor is never sent after its deadline", async () => {
  const { client, clock, next, requests } = openDesk();
  const loop = client.consume({ cursor: "till" });
  const taken = Promise.all([loop.next(), loop.next()]);
  await (await next()).answer({ id: 3, offset: 0, epoch: 0, holder: null });
  await (await (await next()).stream()).write(linesOf(0, 1));
  const [first, second] = (await taken).map(({ value }) => value ?? undefined);
  watch(Promise.resolve(first?.commit()));
  const append = watch(client.produce("late", { after: second, timeoutMs }));
  await clock.advance(timeoutMs);
  expect(append.error).toMatchObject({ outcome: "not_applied" });
  await clock.advance(20_000);
  expect(requests.filter(({ body }) => "message" in body)).toEqual([]);
});
