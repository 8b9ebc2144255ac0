/** GET /Data as NDJSON and as server-sent events. */
import { getEventListeners } from "node:events";

import { describe, expect, onTestFinished, test, vi } from "vitest";

import { systemBudget, systemClock } from "../../../src/common/system.ts";
import { eventBatches } from "../../../src/http/response/event-source.ts";
import { outvoted } from "../../../src/replica/refusals.ts";
import { ManualClock, turns } from "../client/manual-clock.ts";
import { manualClock } from "../storage/simulated.ts";
import {
  call,
  eventually,
  expectProblem,
  post,
  RawClient,
  readerOf,
  readUntil,
  startGateway,
} from "./harness.ts";
import type { Gateway } from "./harness.ts";
import { MemoryNode } from "./memory-services.ts";

const ndjson = { headers: { accept: "application/x-ndjson" } };
const events = { headers: { accept: "text/event-stream" } };
const never = new AbortController().signal;

function add(gateway: Gateway, count: number, value = Buffer.from("x")): void {
  gateway.node.add(...Array.from({ length: count }, () => ({ value })));
}

async function offsetsOf(response: Response): Promise<number[]> {
  const lines = (await response.text()).split("\n").filter((line) => line !== "");
  return lines.map((line) => (JSON.parse(line) as { offset: number }).offset);
}

describe("NDJSON", () => {
  test("has one line for each record of the range, and ends", async () => {
    const gateway = await startGateway();
    add(gateway, 2500);
    const response = await call(gateway, "/Data?from=10", ndjson);
    expect(response.headers.get("content-type")).toBe("application/x-ndjson");
    expect(response.headers.get("x-accel-buffering")).toBe("no");
    const offsets = await offsetsOf(response);
    expect(offsets).toEqual(Array.from({ length: 2490 }, (_, ordinal) => ordinal + 10));
    expect(gateway.node.openStreams).toBe(0);
  });

  test("counts large records as more work, so that they don't hold up the event loop", async () => {
    const gateway = await startGateway();
    add(gateway, 3, Buffer.alloc(1_000_000, "x"));
    const take = vi.spyOn(systemBudget.lane("http-reads"), "take");
    onTestFinished(() => {
      take.mockRestore();
    });
    expect(await offsetsOf(await call(gateway, "/Data?from=0", ndjson))).toEqual([0, 1, 2]);
    const work = take.mock.calls.reduce((sum, [units]) => sum + units, 0);
    expect(work).toBeGreaterThan(2900);
  });

  test("is empty for an empty log, and ends after limit records", async () => {
    const gateway = await startGateway();
    expect(await offsetsOf(await call(gateway, "/Data", ndjson))).toEqual([]);
    add(gateway, 30_000);
    const all = await offsetsOf(await call(gateway, "/Data?limit=20000", ndjson));
    expect(all).toHaveLength(20_000);
    const response = await call(gateway, "/Data?limit=2&follow=true&from=-5", ndjson);
    expect(await offsetsOf(response)).toEqual([29_995, 29_996]);
    await eventually(() => gateway.node.openStreams === 0, "the stream is released");
  });

  test("sends new records with follow=true until the client disconnects", async () => {
    const gateway = await startGateway();
    add(gateway, 1);
    const stop = new AbortController();
    const response = await call(gateway, "/Data?follow=true", { ...ndjson, signal: stop.signal });
    const reader = readerOf(response);
    await readUntil(reader, '"offset":0');
    add(gateway, 1);
    await readUntil(reader, '"offset":1');
    stop.abort();
    await eventually(() => gateway.node.openStreams === 0, "the stream is released");
    expect(gateway.errors).toEqual([]);
  });

  test("sends its headers at once, even if it starts at the end of the log and no record follows yet", async () => {
    const gateway = await startGateway();
    const response = await call(gateway, "/data?from=latest&follow=true", ndjson);
    expect(response.status).toBe(200);
    add(gateway, 1);
    await readUntil(readerOf(response), '"offset":0');
  });

  test("returns an error status if the range can't be read", async () => {
    const gateway = await startGateway();
    add(gateway, 5);
    gateway.node.trim(3);
    for (const query of ["from=1", "from=1&follow=true"]) {
      await expectProblem(await call(gateway, `/Data?${query}`, ndjson), 410, "offset-trimmed");
    }
    // A range that starts after the end of the log is empty, like one that starts at the end.
    expect((await call(gateway, "/Data?from=6", ndjson)).status).toBe(200);
    for (const query of ["follow=maybe", "limit=0", "offset2=1", "wait=1s"]) {
      await expectProblem(await call(gateway, `/Data?${query}`, ndjson), 400, "invalid-request");
    }
    gateway.node.state = "no-leader";
    await expectProblem(await call(gateway, "/Data", ndjson), 503, "cannot-confirm");
    expect(gateway.node.openStreams).toBe(0);
  });

  test("keeps a quiet stream open with spaces, which JSON allows before the next record", async () => {
    const gateway = await startGateway({ heartbeatMs: 20 });
    const response = await call(gateway, "/Data?follow=true", ndjson);
    const reader = readerOf(response);
    expect(await readUntil(reader, "  ")).toMatch(/^ +$/);
    add(gateway, 1);
    const line = await readUntil(reader, "\n");
    expect(line.startsWith("\n")).toBe(false);
    expect(JSON.parse(line)).toMatchObject({ offset: 0 });
    // The reader has received spaces, but no record after them. A normal end would make the spaces
    // look like a last line, so the gateway must break the connection.
    await readUntil(reader, " ");
    void gateway.gateway.close();
    await expect(readUntil(reader, "\n")).rejects.toThrow();
  });

  test("ends normally when the node stops, if its last line is complete", async () => {
    const clock = new ManualClock();
    const gateway = await startGateway({}, undefined, undefined, clock);
    const response = call(gateway, "/Data?follow=true", ndjson);
    await eventually(() => gateway.node.openStreams === 1, "the stream waits for a record");
    await clock.advance(100);
    const reader = readerOf(await response);
    await clock.advance(15_000);
    await readUntil(reader, " ");
    add(gateway, 1);
    await readUntil(reader, "\n");
    void gateway.gateway.close();
    expect((await reader.read()).done).toBe(true);
  });

  test("returns only the headers for HEAD, and keeps no stream open", async () => {
    const gateway = await startGateway();
    const response = await call(gateway, "/Data?follow=true", { ...ndjson, method: "HEAD" });
    expect(response.status).toBe(200);
    expect(response.headers.get("content-type")).toBe("application/x-ndjson");
    await eventually(() => gateway.node.openStreams === 0, "the stream is released");
  });

  test("doesn't read ahead of a client that stops reading, and cuts it off", async () => {
    const gateway = await startGateway({ stallTimeoutMs: 300 });
    add(gateway, 200, Buffer.alloc(500_000, "x"));
    const client = new RawClient(gateway.port).send(
      "GET /Data HTTP/1.1\r\nHost: a\r\nAccept: application/x-ndjson\r\n\r\n",
    );
    await eventually(() => client.received.length > 0, "the stream has started");
    client.socket.pause();
    const heldBytes = client.received.length;
    await eventually(() => gateway.node.openStreams === 0, "the reader is cut off");
    client.socket.resume();
    const received = await client.closed();
    expect(heldBytes).toBeLessThan(100_000_000);
    expect(received.length).toBeLessThan(100_000_000);
    expect(received.endsWith("0\r\n\r\n")).toBe(false);
  });

  test("sends everything to a slow client, and leaves no time limit that would cut it off later", async () => {
    const clock = new ManualClock();
    const gateway = await startGateway({}, undefined, undefined, clock);
    add(gateway, 60, Buffer.alloc(500_000, "x"));
    const reader = readerOf(await call(gateway, "/Data", ndjson));
    let bytes = 0;
    let listeners = 0;
    let ended = false;
    while (!ended) {
      // A turn of the event loop between reads lets the socket's buffers fill.
      await new Promise((resolve) => setImmediate(resolve));
      const { done, value } = await reader.read();
      const [signal = never] = gateway.node.streamSignals;
      listeners = Math.max(listeners, getEventListeners(signal, "abort").length);
      ended = done;
      bytes += value?.length ?? 0;
    }
    expect(bytes).toBeGreaterThan(30_000_000);
    expect(clock.timerCount).toBe(0);
    expect(listeners, "each pause leaves nothing behind").toBeLessThan(5);
  });
});

describe("server-sent events", () => {
  test("have the offset as id and the record as one line of data, and follow the log", async () => {
    const gateway = await startGateway();
    gateway.node.add({ value: Buffer.from('{\n"a":1.0}'), json: true });
    const response = await call(gateway, "/Data", events);
    expect(response.headers.get("content-type")).toBe("text/event-stream; charset=utf-8");
    const reader = readerOf(response);
    const first = await readUntil(reader, "\n\n");
    expect(first).toMatch(/^id: 0\ndata: \{"offset":0,"message":\{"a":1\.0\},.*\}\n\n$/);
    add(gateway, 1, Buffer.from("two\nlines"));
    expect(await readUntil(reader, "id: 1")).toContain('"message":"two\\nlines"');
    await reader.cancel();
    await eventually(() => gateway.node.openStreams === 0, "the stream is released");
  });

  test("continue after the offset in Last-Event-ID, and ignore the from parameter", async () => {
    const gateway = await startGateway();
    add(gateway, 5);
    const resumed = { headers: { ...events.headers, "last-event-id": "2" } };
    const response = await call(gateway, "/Data?from=0&follow=false", resumed);
    expect((await response.text()).match(/^id: \d+$/gm)).toEqual(["id: 3", "id: 4"]);
    const plain = { headers: { ...resumed.headers, ...ndjson.headers } };
    expect(await offsetsOf(await call(gateway, "/Data?from=1", plain))).toEqual([1, 2, 3, 4]);
    const odd = { headers: { ...events.headers, "last-event-id": "two" } };
    await expectProblem(await call(gateway, "/Data", odd), 400, "invalid-request");
  });

  test("keep a quiet stream open with comments", async () => {
    const gateway = await startGateway({ heartbeatMs: 20 });
    const reader = readerOf(await call(gateway, "/Data", events));
    await readUntil(reader, ": heartbeat\n\n: heartbeat\n\n");
    await reader.cancel();
  });

  test("say why a stream fails", async () => {
    const gateway = await startGateway();
    add(gateway, 1);
    gateway.node.failStreamsAt = 2;
    const reader = readerOf(await call(gateway, "/Data", events));
    await readUntil(reader, "id: 0");
    add(gateway, 1);
    await readUntil(reader, "id: 1");
    add(gateway, 1);
    const text = await readUntil(reader, "event: problem");
    expect(text).toContain('"code":"data-damaged"');
    expect((await reader.read()).done).toBe(true);
    const whole = await call(gateway, "/Data?limit=9", ndjson);
    await expect(whole.text()).rejects.toThrow();
  });
});

describe("an event source", () => {
  /** What an event source sends when it comes back: the last id that it got. */
  function resumed(text: string): RequestInit {
    const id = [...text.matchAll(/^id: (.*)$/gm)].at(-1)?.[1] ?? "none";
    return { headers: { ...events.headers, "last-event-id": id } };
  }

  test.each([
    [0, "latest"],
    [0, "-5"],
    [3, "latest"],
  ])("misses no record if it reconnects before it got one (%i records, from=%s)", async (...of) => {
    const [count, from] = of;
    const gateway = await startGateway();
    add(gateway, count);
    const first = readerOf(await call(gateway, `/Data?from=${from}`, events));
    const text = await readUntil(first, "\n\n");
    expect(text).toBe(`id: ${String(count - 1)}\n\n`);
    await first.cancel();
    add(gateway, 2);
    const second = readerOf(await call(gateway, `/Data?from=${from}`, resumed(text)));
    expect(await readUntil(second, `id: ${String(count + 1)}\n`)).toContain(
      `id: ${String(count)}\n`,
    );
    await second.cancel();
  });

  test("in a browser gets the id with an event, because some browsers ignore an id without one", async () => {
    const gateway = await startGateway();
    const headers = { ...events.headers, "user-agent": "Mozilla/5.0 (X11; Linux x86_64)" };
    const reader = readerOf(await call(gateway, "/Data?from=latest", { headers }));
    expect(await readUntil(reader, "\n\n")).toBe("event: start\ndata:\nid: -1\n\n");
    await reader.cancel();
  });

  test("waits until there is a leader", async () => {
    const gateway = await startGateway();
    add(gateway, 1);
    for (const from of ["earliest", "latest"]) {
      gateway.node.state = "no-leader";
      const response = await call(gateway, `/Data?from=${from}`, events);
      expect(response.status).toBe(200);
      gateway.node.lead();
      const reader = readerOf(response);
      await readUntil(reader, "id: 0");
      await reader.cancel();
    }
    await eventually(() => gateway.node.openStreams === 0, "the streams are released");
  });

  test.each([
    "/logs/orders/data?from=latest",
    "/Data?cursor=till",
    "/logs/orders/data?cursor=till",
  ])("waits until its log and cursor can be found (%s)", async (target) => {
    const gateway = await startGateway({ heartbeatMs: 20 });
    gateway.node.state = "no-leader";
    const response = await call(gateway, target, events);
    expect(response.status).toBe(200);
    const reader = readerOf(response);
    await readUntil(reader, ": heartbeat");
    gateway.node.lead();
    await eventually(() => gateway.node.openStreams === 1, "the log is read");
    add(gateway, 1);
    await readUntil(reader, "id: 0");
    await reader.cancel();
    await eventually(() => gateway.node.openStreams === 0, "the stream is released");
  });

  test("gets an error status if its log or cursor doesn't exist", async () => {
    const gateway = await startGateway();
    await expectProblem(await call(gateway, "/logs/none/data", events), 404, "unknown-log");
    await expectProblem(await call(gateway, "/Data?cursor=none", events), 404, "unknown-cursor");
    const both = await call(gateway, "/Data?cursor=till&from=1", events);
    await expectProblem(both, 400, "invalid-request");
  });

  test("misses no record that is appended between the start of its stream and the first read", async () => {
    const node = new MemoryNode();
    const request = { isResumed: false, follow: true, signal: never };
    for (const from of [{ kind: "latest" }, { kind: "before-end", count: 0 }] as const) {
      const find = async () => Promise.resolve({ log: node, from, stream: node.stream.bind(node) });
      const batches = eventBatches(find, systemClock, request);
      const offset = node.endOffset;
      expect((await batches.next()).value).toMatchObject({ offset, count: 0 });
      node.add({ value: Buffer.from("x") });
      expect((await batches.next()).value).toMatchObject({ offset, count: 1 });
      await batches.return();
    }
  });

  test("is released by a node that keeps failing, so that it can reach another", async () => {
    const clock = manualClock();
    const request = { isResumed: false, follow: true, signal: never };
    const onEnd = vi.fn();
    const batches = eventBatches(async () => Promise.reject(outvoted()), clock, request);
    void batches.next().catch(onEnd);
    while (clock.now() < 60_000) {
      await new Promise(setImmediate);
      clock.advance(500);
    }
    expect(onEnd.mock.calls).toMatchObject([[{ code: "unavailable" }]]);
  });

  test("gets no record twice if reading fails for a moment", async () => {
    const gateway = await startGateway();
    add(gateway, 3);
    gateway.node.failStreamsAt = 2;
    gateway.node.streamFailure = "unavailable";
    const text = await (await call(gateway, "/Data", events)).text();
    expect(text.match(/^(?:id|event): .*$/gm)).toEqual(["id: 0", "id: 1", "event: problem"]);
  });

  test("waits if its new node is behind its previous one", async () => {
    const gateway = await startGateway();
    add(gateway, 1);
    const ahead = { headers: { ...events.headers, "last-event-id": "1" } };
    const response = await call(gateway, "/Data?consistency=local", ahead);
    expect(response.status).toBe(200);
    add(gateway, 2);
    const reader = readerOf(response);
    await readUntil(reader, "id: 2");
    await reader.cancel();
  });

  test("gets an error status if its last record is no longer in the log", async () => {
    const gateway = await startGateway();
    add(gateway, 2);
    const lost = await call(gateway, "/Data", resumed("id: 2"));
    await expectProblem(lost, 404, "offset-out-of-range");
  });

  test("is told to come back, not to give up, if too many streams are open", async () => {
    const gateway = await startGateway({ streamsMax: 1 });
    const first = await call(gateway, "/Data", events);
    const second = await call(gateway, "/Data", events);
    expect(second.status).toBe(200);
    expect(await second.text()).toMatch(/^event: problem\ndata: .*"code":"overloaded".*\n\n$/);
    await readerOf(first).cancel();
  });

  test("is told to come back if it connects while the node stops", async () => {
    const gateway = await startGateway();
    gateway.node.pausePages();
    const response = call(gateway, "/Data?from=latest", events);
    await eventually(() => gateway.node.pagesAsked === 1, "the log is asked where it ends");
    void gateway.gateway.close();
    expect((await response).status).toBe(200);
  });

  test("gets an error status if waiting wouldn't help", async () => {
    const gateway = await startGateway();
    add(gateway, 5);
    gateway.node.trim(3);
    await expectProblem(await call(gateway, "/Data?from=1", events), 410, "offset-trimmed");
    // A record that isn't there yet is worth waiting for.
    expect((await call(gateway, "/Data?from=9", events)).status).toBe(200);
    await expectProblem(await call(gateway, "/Data?from=x", events), 400, "invalid-request");
    // A client that asks for follow=false isn't an event source that comes back by itself.
    gateway.node.state = "no-leader";
    const whole = await call(gateway, "/Data?follow=false", events);
    await expectProblem(whole, 503, "cannot-confirm");
  });
});

describe("the number of streams", () => {
  test("has a limit, beyond which the next stream gets 429 until another ends", async () => {
    const gateway = await startGateway({ streamsMax: 2 });
    const first = await call(gateway, "/Data", events);
    const second = await call(gateway, "/Data?follow=true", ndjson);
    expect((await call(gateway, "/Data", ndjson)).status).toBe(200);
    const follow = async (): Promise<Response> => call(gateway, "/Data?follow=true", ndjson);
    const refused = await follow();
    expect(refused.headers.get("retry-after")).toBe("1");
    await expectProblem(refused, 429, "overloaded");
    await readerOf(first).cancel();
    await expect.poll(async () => (await follow()).status).toBe(200);
    await readerOf(second).cancel();
  });

  test("leaves some connections to requests that don't follow", async () => {
    const gateway = await startGateway({ connectionsMax: 16 });
    const follow = async (): Promise<Response> => call(gateway, "/Data?follow=true", ndjson);
    const open = await Promise.all(Array.from({ length: 14 }, follow));
    await expectProblem(await follow(), 429, "overloaded");
    expect((await call(gateway, "/Data", ndjson)).status).toBe(200);
    for (const response of open) await readerOf(response).cancel();
  });

  test("stays within its limit if many streams wait for their log at the same time", async () => {
    const gateway = await startGateway({ streamsMax: 2 });
    gateway.node.pauseLookups();
    const target = "/logs/orders/data?follow=true";
    const streams = Array.from({ length: 5 }, async () => call(gateway, target, ndjson));
    await eventually(() => gateway.node.logsAsked === 5, "all logs are looked up");
    gateway.node.resumeLookups();
    const answers = await Promise.all(streams);
    expect(answers.map(({ status }) => status).sort()).toEqual([200, 200, 429, 429, 429]);
    await Promise.all(answers.map(async (answer) => readerOf(answer).cancel()));
  });
});

test("no stream is opened if its log is found only after the node began to stop", async () => {
  const gateway = await startGateway();
  gateway.node.pauseLookups();
  const answer = call(gateway, "/logs/orders/data?follow=true", ndjson);
  await eventually(() => gateway.node.logsAsked === 1, "the log is looked up");
  const closed = gateway.gateway.close();
  gateway.node.resumeLookups();
  await expectProblem(await answer, 503, "unavailable");
  expect(gateway.node.streamSignals).toEqual([]);
  await closed;
});

test("readers that share the end of the log get the same bytes as a reader of old records", async () => {
  const gateway = await startGateway();
  const kinds = [ndjson, events].flatMap((init) => [3, 6].map((limit) => ({ init, limit })));
  const open = async ({ init, limit }: (typeof kinds)[number]): Promise<Response> =>
    call(gateway, `/Data?from=0&follow=true&limit=${String(limit)}`, init);
  const following = await Promise.all(kinds.map(open));
  add(gateway, 1);
  await eventually(() => gateway.node.openStreams === 1, "the readers share one stream");
  for (const values of [["é\n"], ["a", "b".repeat(100_000)], ["c", "d", "e"]]) {
    gateway.node.add(...values.map((value) => ({ value: Buffer.from(value), key: "k" })));
    await turns();
  }
  const texts = await Promise.all(following.map(async (response) => response.text()));
  await eventually(() => gateway.node.openStreams === 0, "the tail is closed");
  for (const [at, kind] of kinds.entries()) expect(texts[at]).toBe(await (await open(kind)).text());
  expect(texts.map((text) => text.split('{"offset"').length - 1)).toEqual([3, 6, 3, 6]);
});

test.each([
  ["to=2", "0", 200],
  ["to=2", "1", 204],
  ["to=3", "2", 204],
  ["to=9", "2", 200],
  ["to=timestamp:2099-01-01T00:00:00Z", "2", 200],
  ["follow=false", "2", 200],
])("an event stream with %s answers a reconnect after %s with %i", async (query, id, status) => {
  const gateway = await startGateway();
  await post(gateway, { messages: ["a", "b", "c"] });
  const headers = { accept: "text/event-stream", "last-event-id": id };
  const answer = await call(gateway, `/Data?from=0&${query}`, { headers });
  await answer.text();
  expect(answer.status).toBe(status);
});
