/** The time limit of a loop over HTTP applies to each wait, and not to the whole loop. */
import { expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.js";
import { FakeWeb } from "./fake-web.js";
import { HandClock } from "../hand-clock.js";

const readTimeoutMs = 10_000;

test("a program may take longer for each record than the time limit for a server's answer", async () => {
  const web = new FakeWeb(1);
  const clock = new HandClock();
  const servers = web.servers.map(({ url }) => url);
  const client = new HttpClient({ servers, fetch: web.fetch, clock, readTimeoutMs });
  onTestFinished(() => client.close());
  web.append("one", "two", "three");
  const values: unknown[] = [];
  for await (const { message } of client.consume()) {
    values.push(message);
    await clock.advance(2 * readTimeoutMs);
  }
  expect(values).toEqual(["one", "two", "three"]);
});

test("a loop may last for hours while records arrive", async () => {
  const clock = new HandClock();
  let sent = 0;
  const pull = async (body: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
    await new Promise<void>((resolve) => clock.setTimer(readTimeoutMs / 5, resolve));
    const record = { offset: sent, timestamp: "", message: "x" };
    body.enqueue(new TextEncoder().encode(`${JSON.stringify(record)}\n`));
    sent += 1;
  };
  const headers = { "content-type": "application/x-ndjson" };
  const client = new HttpClient({
    servers: ["http://a.test"],
    fetch: async () => Promise.resolve(new Response(new ReadableStream({ pull }), { headers })),
    clock,
    readTimeoutMs,
  });
  onTestFinished(() => client.close());
  const reading = (async () => {
    for await (const { offset } of client.consume({ from: 0 })) if (offset === 99) return offset;
    return undefined;
  })();
  await clock.advance(25 * readTimeoutMs);
  expect(await reading).toBe(99);
});

test("a loop recovers from the last of many breaks as quickly as from the first", async () => {
  const web = new FakeWeb(2);
  const clock = new HandClock();
  const servers = web.servers.map(({ url }) => url);
  const client = new HttpClient({ servers, fetch: web.fetch, clock });
  const records = client.consume({ from: 0, follow: true });
  onTestFinished(() => client.close());
  /** Appends a record, and expects the loop to have it in time. */
  const expectSoon = async (withinMs: number): Promise<void> => {
    const next = records.next();
    await clock.advance(0);
    web.append(String(web.log.length));
    let offset: number | undefined;
    void next.then(({ value }) => (offset = value?.offset));
    await clock.advance(withinMs);
    expect(offset).toBe(web.log.length - 1);
  };
  await expectSoon(0);
  for (let time = 0; time < 15; time += 1) {
    const reading = web.servers.find(({ openStreams }) => openStreams > 0);
    if (reading === undefined) throw new Error("the loop reads from a server");
    // If a server breaks its stream, the loop leaves it after a moment. If a server hangs, the loop
    // leaves it after some seconds.
    if (time % 2 === 0) reading.write("broken\n");
    else reading.life = "hung";
    await expectSoon(time % 2 === 0 ? 200 : 3500);
    reading.life = "well";
  }
});
