/** The HTTP client with servers that hang and callers that give up. */
import { describe, expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.js";
import type {
  HttpClientOptions,
  HttpConsumeOptions,
  HttpProduceOptions,
} from "../../../../src/client/http.js";
import type { ProglogError } from "../../../../src/common/errors.js";
import { FakeWeb } from "./fake-web.js";
import type { FakeServer } from "./fake-web.js";
import { HandClock, turns } from "../hand-clock.js";

interface Scene {
  readonly web: FakeWeb;
  readonly clock: HandClock;
  readonly client: HttpClient;
  readonly servers: readonly [FakeServer, FakeServer, FakeServer];
}

function sceneOf(count = 3, options: Partial<HttpClientOptions> = {}): Scene {
  const web = new FakeWeb(count);
  const clock = new HandClock();
  const client = new HttpClient({
    servers: web.servers.map(({ url }) => url),
    fetch: web.fetch,
    clock,
    ...options,
  });
  onTestFinished(() => client.close());
  return { web, clock, client, servers: web.servers as unknown as Scene["servers"] };
}

/** The answer of a node that knows no leader. */
function refusal(): Response {
  const problem = { code: "no-leader", detail: "", outcome: "not_applied", retryable: true };
  return Response.json(problem, { status: 503 });
}

/** A loop over the log, with what it has read so far. */
class Reading {
  readonly values: string[] = [];
  readonly ended: Promise<unknown>;

  constructor(client: HttpClient, options: HttpConsumeOptions) {
    this.ended = this.#run(client, options).catch((error: unknown) => error);
  }

  async #run(client: HttpClient, options: HttpConsumeOptions): Promise<void> {
    for await (const { offset, message } of client.consume(options)) {
      this.values.push(`${String(offset)} ${String(message)}`);
    }
  }
}

/** An append, and how it ended. */
class Writing {
  receipt: unknown;
  error: ProglogError | undefined;

  constructor(client: HttpClient, value: string, options?: HttpProduceOptions) {
    client.produce(value, options).then(
      (receipt) => {
        this.receipt = receipt;
      },
      (error: unknown) => {
        this.error = error as ProglogError;
      },
    );
  }
}

describe("a loop that follows", () => {
  test("moves from a server that hangs to one that has the next record, and misses none", async () => {
    const { web, clock, client, servers } = sceneOf();
    const [first] = servers;
    web.append("one", "two");
    const reading = new Reading(client, { follow: true });
    await turns();
    expect(reading.values).toEqual(["0 one", "1 two"]);
    first.life = "hung";
    web.append("three", "four");
    await clock.advance(2900);
    expect(reading.values).toHaveLength(2);
    await clock.advance(200);
    web.append("five");
    await turns();
    expect(reading.values).toEqual(["0 one", "1 two", "2 three", "3 four", "4 five"]);
    expect(first.openStreams).toBe(0);
    expect(web.servers.map(({ openStreams }) => openStreams)).toEqual([0, 1, 0]);
  });

  test("fails if the log was replaced by a shorter one", async () => {
    const { web, clock, client, servers } = sceneOf(1);
    web.append("one", "two", "three");
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].write("broken\n");
    await clock.advance(5000);
    web.append("four");
    await turns();
    expect(reading.values).toHaveLength(4);
    web.log.length = 0;
    web.append("other");
    servers[0].write("broken\n");
    await clock.advance(5000);
    expect(await reading.ended).toMatchObject({
      code: "offset-out-of-range",
      fields: { endOffset: 1 },
      message: expect.stringContaining("another log") as string,
    });
  });

  test("finds the third server if the second one hangs too", async () => {
    const { web, clock, client, servers } = sceneOf();
    web.append("one");
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].life = "hung";
    servers[1].life = "hung";
    web.append("two");
    await clock.advance(4100);
    expect(reading.values).toEqual(["0 one", "1 two"]);
    expect(servers[2].openStreams).toBe(1);
    expect(web.pending).toBe(0);
  });

  test("finds the third server if the second one lacks the record", async () => {
    const { web, clock, client, servers } = sceneOf();
    web.append("one");
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].endOffset = 1;
    servers[1].endOffset = 1;
    web.append("two");
    await clock.advance(6100);
    expect(reading.values).toEqual(["0 one", "1 two"]);
  });

  test("leaves a server that hangs before its stream has started", async () => {
    const { web, clock, client, servers } = sceneOf();
    servers[0].life = "hung";
    web.append("one");
    const reading = new Reading(client, { from: 0, follow: true });
    await clock.advance(3100);
    expect(reading.values).toEqual(["0 one"]);
    expect(web.pending).toBe(0);
  });

  test("stays at its server while no other has more records, and asks the others one at a time", async () => {
    const { web, clock, client, servers } = sceneOf();
    web.append("one");
    const reading = new Reading(client, { follow: true });
    await clock.advance(61_000);
    expect(web.servers.map((server) => server.asked("follow="))).toEqual([1, 0, 0]);
    expect(web.servers.map((server) => server.asked("offset=1"))).toEqual([0, 10, 10]);
    web.append("two");
    await turns();
    expect(reading.values).toEqual(["0 one", "1 two"]);
    expect(servers[0].openStreams).toBe(1);
  });

  test("stays at its server if a record arrives while another server is asked", async () => {
    const { web, clock, client, servers } = sceneOf();
    web.append("one");
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[1].life = "hung";
    await clock.advance(3500);
    expect(web.pending).toBe(1);
    web.append("two");
    await turns();
    expect(reading.values).toEqual(["0 one", "1 two"]);
    expect(web.pending).toBe(0);
    expect(web.servers.map((server) => server.asked("follow="))).toEqual([1, 0, 0]);
  });

  test("ignores empty lines, but counts a part of a record as a sign of life", async () => {
    const { web, clock, client, servers } = sceneOf();
    web.append("one");
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].endOffset = 1;
    for (let nth = 0; nth < 6; nth += 1) {
      const shown = servers[0].record(0);
      servers[0].write(nth % 2 === 0 ? shown.slice(0, 9) : `${shown.slice(9)}\n`);
      await clock.advance(2000);
    }
    expect(servers[1].asked("offset=1") + servers[2].asked("offset=1")).toBe(0);
    web.append("two");
    for (let nth = 0; nth < 4; nth += 1) {
      servers[0].write("\n");
      await clock.advance(1000);
    }
    expect(reading.values).toEqual(["0 one", "1 two"]);
  });

  test("stays at the only server", async () => {
    const { web, clock, client, servers } = sceneOf(1);
    const reading = new Reading(client, { from: 0, follow: true });
    await clock.advance(60_000);
    expect(servers[0].asked("follow=")).toBe(1);
    servers[0].life = "hung";
    web.append("one");
    await clock.advance(60_000);
    servers[0].life = "well";
    servers[0].pump();
    await turns();
    expect(reading.values).toEqual(["0 one"]);
    expect(servers[0].asked("follow=")).toBe(1);
  });

  test("opens a new connection if the only server has a record that its stream doesn't deliver", async () => {
    const { web, clock, client, servers } = sceneOf(1);
    const reading = new Reading(client, { from: 0, follow: true });
    await turns();
    servers[0].forgetStreams();
    web.append("one");
    await clock.advance(4000);
    expect(reading.values).toEqual(["0 one"]);
    expect(servers[0].asked("follow=")).toBe(2);
  });

  test("leaves no stream, request or timer when it ends", async () => {
    const { web, clock, client, servers } = sceneOf();
    const stop = new AbortController();
    const reading = new Reading(client, { follow: true, signal: stop.signal });
    servers[1].life = "hung";
    servers[2].life = "hung";
    await clock.advance(3500);
    expect([web.pending, servers[0].openStreams]).toEqual([1, 1]);
    stop.abort(new Error("enough"));
    expect(await reading.ended).toEqual(new Error("enough"));
    await turns();
    expect([web.pending, servers[0].openStreams, clock.timerCount]).toEqual([0, 0, 0]);
  });
});

describe("a loop that does not follow", () => {
  test("continues at another server if one falls silent in the middle of its answer", async () => {
    const { web, clock, client, servers } = sceneOf(3, { readTimeoutMs: 5000 });
    web.append("one", "two");
    servers[0].endOffset = 1;
    const { fetch } = web;
    const silent = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      clock,
      readTimeoutMs: 5000,
      // The first server's stream never ends.
      fetch: async (input, init) => {
        const url = input as string;
        const isFirst = url.startsWith(servers[0].url);
        return fetch(isFirst ? url.replace("follow=false", "follow=true") : url, init);
      },
    });
    onTestFinished(() => silent.close());
    client.close();
    const reading = new Reading(silent, {});
    await clock.advance(1200);
    expect(reading.values).toEqual(["0 one"]);
    await clock.advance(1200);
    expect(await reading.ended).toBeUndefined();
    expect(reading.values).toEqual(["0 one", "1 two"]);
    expect(servers[0].openStreams).toBe(0);
    expect(clock.timerCount).toBe(0);
  });

  test("fails if the log was replaced after the stream broke", async () => {
    const web = new FakeWeb(1);
    web.append("one", "two", "three");
    let isCut = false;
    const client = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      fetch: async (input, init) => {
        const answer = await web.fetch(input, init);
        if (isCut || !(input as string).includes("from=0")) return answer;
        isCut = true;
        const lines = (await answer.text()).split("\n").slice(0, 2);
        web.log.splice(0, 3, "other");
        const chunks = [new TextEncoder().encode(`${lines.join("\n")}\n`)];
        const pull = (body: ReadableStreamDefaultController<Uint8Array>): void => {
          const chunk = chunks.pop();
          if (chunk === undefined) body.error(new TypeError("terminated"));
          else body.enqueue(chunk);
        };
        const stream = new ReadableStream({ pull }, { highWaterMark: 0 });
        return new Response(stream, { headers: answer.headers });
      },
    });
    onTestFinished(() => client.close());
    const reading = new Reading(client, {});
    expect(await reading.ended).toMatchObject({ code: "offset-out-of-range" });
    expect(reading.values).toEqual(["0 one", "1 two"]);
  });
});

test.each([false, true])(
  "a loop may start after the end of the log (follow: %j)",
  async (follow) => {
    const { web, clock, client } = sceneOf();
    web.append("one");
    const reading = new Reading(client, { from: 2, follow });
    await clock.advance(10_000);
    web.append("two", "three");
    await clock.advance(0);
    expect(reading.values).toEqual(follow ? ["2 three"] : []);
    client.close();
    expect(await reading.ended).toEqual(follow ? expect.any(Error) : undefined);
  },
);

test("a loop gives no more records of an answer once its signal aborts", async () => {
  const { web, client, servers } = sceneOf();
  const leaving = new AbortController();
  const records = client.consume({ from: 0, follow: true, signal: leaving.signal });
  const first = records.next();
  await turns();
  web.log.push("one", "two");
  servers[0].write(`${servers[0].record(0)}\n${servers[0].record(1)}\n`);
  expect((await first).value).toMatchObject({ offset: 0 });
  leaving.abort(new Error("enough"));
  await expect(records.next()).rejects.toThrow("enough");
});

test("a server may be named twice, with or without a slash at its end", async () => {
  const { web, clock, servers } = sceneOf(2);
  const [first, second] = servers.map(({ url }) => url);
  const urls = [first ?? "", `${first ?? ""}/`, `${second ?? ""}/`];
  const client = new HttpClient({ servers: urls, fetch: web.fetch, clock });
  onTestFinished(() => client.close());
  web.append("one");
  servers[0].life = "gone";
  const reading = client.read(0);
  await clock.advance(1000);
  expect(await reading).toMatchObject({ message: "one" });
  expect(servers[1].requests).toEqual([expect.stringMatching(/^GET \/Data\?/)]);
});

test("a list of logs has those of all pages", async () => {
  const pages = [
    { logs: [{ name: "a" }, { name: "b" }], next: "b" },
    { logs: [{ name: "c" }], next: "c" },
    { logs: [], next: null },
  ];
  const asked: string[] = [];
  const client = new HttpClient({
    servers: ["http://a.test"],
    fetch: async (input) => {
      asked.push(input as string);
      return Promise.resolve(Response.json(pages[asked.length - 1]));
    },
  });
  onTestFinished(() => client.close());
  expect((await client.logs({ prefix: "x" })).map(({ name }) => name)).toEqual(["a", "b", "c"]);
  expect(asked.map((url) => new URL(url).search)).toEqual([
    "?prefix=x&after=",
    "?prefix=x&after=b",
    "?prefix=x&after=c",
  ]);
});

/** Reads records that arrive in parts of 1 KiB. @returns The processor time that this took. */
async function timeToRead(count: number, message: string): Promise<number> {
  const records = Array.from({ length: count }, (_, offset) => ({
    offset,
    timestamp: "",
    message,
  }));
  const line = Buffer.from(records.map((record) => `${JSON.stringify(record)}\n`).join(""));
  let at = 0;
  const pull = (body: ReadableStreamDefaultController<Uint8Array>): void => {
    if (at >= line.length) body.close();
    else body.enqueue(line.subarray(at, at + 1024));
    at += 1024;
  };
  const headers = { "content-type": "application/x-ndjson" };
  const client = new HttpClient({
    servers: ["http://a.test"],
    fetch: async () => Promise.resolve(new Response(new ReadableStream({ pull }), { headers })),
  });
  onTestFinished(() => client.close());
  const before = process.cpuUsage();
  const loop = client.consume({ from: 0 });
  for (let left = count; left > 0; left -= 1) {
    const { value } = await loop.next();
    // Comparing with `toBe` would print both texts.
    expect(value?.message === message).toBe(true);
  }
  const { user, system } = process.cpuUsage(before);
  return user + system;
}

test("a large record in thousands of parts, which split characters, costs as much as small ones", async () => {
  const small = await timeToRead(1024, "xé€😀".repeat(1024));
  const large = await timeToRead(1, "xé€😀".repeat(1024 * 1024));
  // If each part were joined to all earlier ones, the large record would cost a hundred times more.
  expect(large / small).toBeLessThan(10);
});

test("a loop reads only a little ahead of a slow caller", async () => {
  let lines = 0;
  const pull = (body: ReadableStreamDefaultController<Uint8Array>): void => {
    const line = JSON.stringify({ offset: lines, timestamp: "", message: "x" });
    body.enqueue(new TextEncoder().encode(`${line}\n`));
    lines += 1;
    if (lines === 10_000) body.close();
  };
  const headers = { "content-type": "application/x-ndjson" };
  const client = new HttpClient({
    servers: ["http://a.test"],
    fetch: async () => Promise.resolve(new Response(new ReadableStream({ pull }), { headers })),
  });
  onTestFinished(() => client.close());
  const records = client.consume({ from: 0 });
  for (let nth = 0; nth < 3; nth += 1) expect((await records.next()).value?.offset).toBe(nth);
  await turns();
  expect(lines).toBeLessThan(100);
  await records.return();
});

describe("a loop without a quorum", () => {
  test("gives every record that is there, and then says that the end can't be confirmed", async () => {
    const { web, clock, client } = sceneOf(2);
    web.append("one", "two");
    web.canConfirm = false;
    const reading = new Reading(client, {});
    await clock.advance(9000);
    expect(reading.values).toEqual(["0 one", "1 two"]);
    await clock.advance(3000);
    expect(await reading.ended).toMatchObject({ code: "cannot-confirm", retryable: true });
    expect(clock.timerCount).toBe(0);
  });

  test("ends once there is a quorum again, with the records that came meanwhile", async () => {
    const { web, clock, client } = sceneOf(2);
    web.append("one");
    web.canConfirm = false;
    const reading = new Reading(client, { timeoutMs: 60_000 });
    await clock.advance(30_000);
    web.append("two");
    web.canConfirm = true;
    await clock.advance(3000);
    expect(await reading.ended).toBeUndefined();
    expect(reading.values).toEqual(["0 one", "1 two"]);
  });
});

test("a loop without follow fails at its timeout if no server answers", async () => {
  const { web, clock, client, servers } = sceneOf();
  web.append("one");
  for (const server of servers) server.life = "hung";
  const reading = new Reading(client, { timeoutMs: 5000 });
  await clock.advance(5000);
  expect(await reading.ended).toMatchObject({ code: "unavailable" });
  expect(web.pending).toBe(0);
  expect(clock.timerCount).toBe(0);
});

describe("a read", () => {
  test("asks the next server before its time is up if one doesn't answer", async () => {
    const { web, clock, client, servers } = sceneOf();
    web.append("one");
    servers[0].life = "hung";
    const reading = client.read(0);
    const following = new Reading(client, { from: "latest", follow: true });
    await clock.advance(2500);
    expect(await reading).toMatchObject({ offset: 0, message: "one" });
    web.append("two");
    await turns();
    expect(following.values).toEqual(["1 two"]);
    expect(web.pending).toBe(0);
  });
});

test("a read fails at its timeout if no server answers", async () => {
  const { web, clock, client, servers } = sceneOf();
  for (const server of servers) server.life = "hung";
  const reading = client.read(0, { timeoutMs: 5000 }).catch((error: unknown) => error);
  await clock.advance(6000);
  expect([web.pending, clock.timerCount]).toEqual([0, 0]);
  expect(await reading).toMatchObject({ code: "unavailable" });
});

describe("the current server, which all calls share,", () => {
  test("changes only once when several calls fail at the same one", async () => {
    const { web, clock, client, servers } = sceneOf();
    web.append("one");
    servers[0].life = "gone";
    const reading = new Reading(client, { from: 0 });
    const writing = new Writing(client, "two");
    await clock.advance(2000);
    expect(await reading.ended).toBeUndefined();
    expect(reading.values[0]).toBe("0 one");
    expect(writing.receipt).toMatchObject({ offset: 1 });
    expect(servers[2].requests).toEqual([]);
  });

  test("changes for appends too when a loop leaves a server that hangs", async () => {
    const { web, clock, client, servers } = sceneOf();
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].life = "hung";
    web.append("one");
    await clock.advance(3100);
    const writing = new Writing(client, "two");
    await turns();
    expect(writing.receipt).toMatchObject({ offset: 1 });
    expect(reading.values).toEqual(["0 one", "1 two"]);
  });

  test("doesn't change again when a loop leaves a server that appends have already left", async () => {
    const { clock, client, servers } = sceneOf();
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].life = "hung";
    servers[1].life = "gone";
    new Writing(client, "one");
    await clock.advance(2000);
    servers[1].life = "well";
    await clock.advance(20_000);
    const before = servers.map((server) => server.asked("POST"));
    await client.produce("two");
    const after = servers.map((server) => server.asked("POST"));
    expect(reading.values).toEqual(["0 one", "1 two"]);
    expect(after.map((count, nth) => count - (before[nth] ?? 0)).filter(Boolean)).toEqual([1]);
    expect(after[0]).toBe(1);
  });
});

describe("an append that waits for copies", () => {
  test("doesn't delay others, and fails before its deadline if there are too few copies", async () => {
    const web = new FakeWeb(1);
    const clock = new HandClock();
    const client = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      clock,
      deliveryTimeoutMs: 3000,
      fetch: async (input, init) => {
        const answer = await web.fetch(input, init);
        const { w, timeoutMs } = JSON.parse(init?.body as string) as Record<string, unknown>;
        if (w === undefined) return answer;
        await new Promise<void>((resolve) => clock.setTimer(Number(timeoutMs), resolve));
        init?.signal?.throwIfAborted();
        const problem = { code: "write-concern-timeout", outcome: "applied", offset: 0 };
        return Response.json(problem, { status: 504 });
      },
    });
    onTestFinished(() => client.close());
    const copied = [new Writing(client, "a", { w: "all" }), new Writing(client, "b", { w: 3 })];
    await turns();
    const plain = new Writing(client, "plain");
    await turns();
    expect(plain.receipt).toMatchObject({ offset: 2 });
    expect(copied.map(({ error }) => error)).toEqual([undefined, undefined]);
    await clock.advance(2900);
    const late = { code: "write-concern-timeout", outcome: "applied" };
    expect(copied.map(({ error }) => error)).toMatchObject([late, late]);
  });
});

describe("an append", () => {
  test("ends at its own deadline, even if later ones share its request", async () => {
    const { web, clock, client, servers } = sceneOf(1);
    servers[0].life = "hung";
    const first = new Writing(client, "first");
    await clock.advance(1000);
    const early = new Writing(client, "early");
    await clock.advance(28_000);
    const late = new Writing(client, "late");
    await clock.advance(2500);
    expect([first.error?.code, early.error?.code]).toEqual(["outcome-unknown", "outcome-unknown"]);
    expect(late.error).toBeUndefined();
    servers[0].life = "well";
    await clock.advance(13_000);
    expect(late.receipt).toMatchObject({ offset: 1 });
    expect([web.log, clock.timerCount]).toEqual([["early", "late"], 0]);
  });

  test("is sent again after an answer without an offset, which can't be from a node", async () => {
    const web = new FakeWeb(1);
    const clock = new HandClock();
    let calls = 0;
    const client = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      clock,
      fetch: async (input, init) => {
        calls += 1;
        return calls === 1 ? Response.json({ status: "ok" }) : web.fetch(input, init);
      },
    });
    onTestFinished(() => client.close());
    const writing = new Writing(client, "x");
    await clock.advance(2000);
    expect(writing.receipt).toMatchObject({ offset: 0 });
    expect(web.log).toEqual(["x"]);
  });

  test.each([
    ["the connection broke", () => Promise.reject(new TypeError("terminated"))],
    ["a proxy failed", async () => Promise.resolve(new Response("<html>", { status: 502 }))],
  ])(
    "ends with an unknown outcome if %s in one try, whatever later tries return",
    async (_what, answer) => {
      const web = new FakeWeb(1);
      const clock = new HandClock();
      const bodies: string[] = [];
      const client = new HttpClient({
        servers: web.servers.map(({ url }) => url),
        clock,
        deliveryTimeoutMs: 5000,
        fetch: async (input, init) => {
          bodies.push(init?.body as string);
          if (bodies.length > 1) return refusal();
          await web.fetch(input, init);
          return answer();
        },
      });
      onTestFinished(() => client.close());
      const stop = new AbortController();
      const given = new Writing(client, "given up", { signal: stop.signal });
      const late = new Writing(client, "late");
      await clock.advance(1000);
      expect(bodies.length).toBeGreaterThan(1);
      stop.abort();
      await clock.advance(5000);
      expect([given.error?.outcome, late.error?.outcome]).toEqual(["unknown", "unknown"]);
      expect(new Set(bodies).size).toBe(1);
      expect(web.log).toEqual(["given up", "late"]);
    },
  );

  test("keeps its place in the order if another append in its request is refused", async () => {
    const web = new FakeWeb(1);
    const client = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      fetch: async (input, init) => {
        await turns();
        if (!(init?.body as string).includes("large")) return web.fetch(input, init);
        const problem = { code: "record-too-large", outcome: "not_applied", retryable: false };
        return Response.json(problem, { status: 413 });
      },
    });
    onTestFinished(() => client.close());
    const early = ["a", "large", "b"].map((value) => new Writing(client, value));
    await turns();
    await client.produce("c");
    expect(web.log).toEqual(["a", "b", "c"]);
    expect(early.map(({ error }) => error?.code)).toEqual([
      undefined,
      "record-too-large",
      undefined,
    ]);
  });

  test("ends with an unknown outcome if the client is closed before its answer", async () => {
    const { client, servers } = sceneOf(1);
    servers[0].life = "hung";
    const sent = new Writing(client, "sent");
    await turns();
    const waiting = new Writing(client, "waiting");
    client.close();
    await turns();
    expect([sent.error?.outcome, waiting.error?.outcome]).toEqual(["unknown", "not_applied"]);
  });

  test("is refused if too many others wait", async () => {
    const { web, clock, client, servers } = sceneOf(1, { appendsWaitingMax: 2 });
    servers[0].life = "hung";
    const all = [new Writing(client, "under way")];
    await turns();
    for (const value of ["a", "b", "c"]) all.push(new Writing(client, value));
    await turns();
    expect(all.map(({ error }) => error?.code)).toEqual([
      ...[undefined, undefined, undefined],
      "overloaded",
    ]);
    servers[0].life = "well";
    await clock.advance(15_000);
    expect(web.log).toEqual(["under way", "a", "b"]);
  });

  test("is sent again if a node answers that it doesn't know the outcome", async () => {
    const web = new FakeWeb(1);
    const clock = new HandClock();
    let tries = 0;
    const client = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      clock,
      fetch: async (input, init) => {
        const answer = await web.fetch(input, init);
        tries += 1;
        if (tries > 1) return answer;
        const problem = { code: "outcome-unknown", outcome: "unknown", retryable: false };
        return Response.json(problem, { status: 504 });
      },
    });
    onTestFinished(() => client.close());
    const writing = new Writing(client, "x");
    await clock.advance(2000);
    expect(writing.receipt).toMatchObject({ offset: 0 });
    expect([web.log, tries]).toEqual([["x"], 2]);
  });

  test("keeps its headers if the caller changes their object later", async () => {
    const web = new FakeWeb(1);
    const bodies: string[] = [];
    const client = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      fetch: async (input, init) => {
        bodies.push(init?.body as string);
        return web.fetch(input, init);
      },
    });
    onTestFinished(() => client.close());
    const headers = { nth: "1" };
    const first = client.produce("a", { headers });
    headers.nth = "2";
    await Promise.all([first, client.produce("b", { headers })]);
    const sent = bodies.map((body) => (JSON.parse(body) as { headers: unknown }).headers);
    expect(sent).toEqual([{ nth: "1" }, { nth: "2" }]);
  });

  test("shares a request with others if `w` is majority, the default", async () => {
    const { web, client, servers } = sceneOf(1);
    const all = ["a", "b", "c"].map((value) => new Writing(client, value, { w: "majority" }));
    await turns();
    const receipts = all.map(({ receipt }) => receipt);
    expect(receipts).toMatchObject([{ offset: 0 }, { offset: 1 }, { offset: 2 }]);
    expect([web.log, servers[0].requests.length]).toEqual([["a", "b", "c"], 1]);
  });
});

describe("an append that its caller gives up", () => {
  test("before it is sent ends with not_applied, and is never sent", async () => {
    const { web, client, servers } = sceneOf();
    const aborted = AbortSignal.abort(new Error("too late"));
    await expect(client.produce("x", { signal: aborted })).rejects.toMatchObject({
      code: "unavailable",
      outcome: "not_applied",
      cause: new Error("too late"),
    });
    servers[0].life = "hung";
    const first = new Writing(client, "first");
    await turns();
    const stop = new AbortController();
    const waiting = new Writing(client, "waiting", { signal: stop.signal });
    const next = new Writing(client, "next");
    stop.abort();
    await turns();
    expect(waiting.error).toMatchObject({ code: "unavailable", outcome: "not_applied" });
    expect(first.error).toBeUndefined();
    client.close();
    await turns();
    expect(next.error).toMatchObject({ outcome: "not_applied" });
    expect(web.log).toEqual([]);
  });

  test("while it is under way ends with an unknown outcome, and its request is aborted", async () => {
    const { web, clock, client, servers } = sceneOf(1);
    servers[0].life = "hung";
    const stop = new AbortController();
    const writing = new Writing(client, "x", { signal: stop.signal });
    await turns();
    expect(web.pending).toBe(1);
    const next = new Writing(client, "next");
    servers[0].life = "well";
    stop.abort(new Error("enough"));
    await turns();
    const { error } = writing;
    expect(error).toMatchObject({ code: "outcome-unknown", outcome: "unknown", retryable: false });
    expect(error?.cause).toEqual(new Error("enough"));
    expect(web.pending).toBe(0);
    expect(next.receipt).toMatchObject({ offset: 0 });
    expect([web.log, clock.timerCount]).toEqual([["next"], 0]);
  });

  test("doesn't abort a request that others share", async () => {
    const { web, clock, client, servers } = sceneOf();
    servers[0].life = "hung";
    const stops = [new AbortController(), new AbortController()];
    const given = stops.map(({ signal }, nth) => new Writing(client, `given ${nth}`, { signal }));
    const kept = new Writing(client, "kept");
    await turns();
    for (const stop of stops) stop.abort();
    await turns();
    expect(given.map(({ error }) => error?.code)).toEqual(["outcome-unknown", "outcome-unknown"]);
    expect(web.pending).toBe(1);
    await clock.advance(13_000);
    expect(kept.receipt).toMatchObject({ offset: 2 });
    expect(web.log).toEqual(["given 0", "given 1", "kept"]);
  });

  test("between refused tries ends with not_applied, and is left out of the next try", async () => {
    const { web, clock, client: _, servers } = sceneOf();
    let refusals = 0;
    const client = new HttpClient({
      servers: [servers[0].url],
      clock,
      fetch: async (input, init) => {
        if (refusals > 0) return web.fetch(input, init);
        refusals += 1;
        const problem = { code: "no-leader", detail: "", outcome: "not_applied", retryable: true };
        return Response.json(problem, { status: 503 });
      },
    });
    onTestFinished(() => client.close());
    const stop = new AbortController();
    const given = new Writing(client, "given", { signal: stop.signal });
    const kept = new Writing(client, "kept");
    await turns();
    stop.abort();
    await turns();
    expect([refusals, given.error?.outcome]).toEqual([1, "not_applied"]);
    await clock.advance(2000);
    expect(kept.receipt).toMatchObject({ offset: 0 });
    expect(web.log).toEqual(["kept"]);
  });

  test("is never appended after it ended with not_applied, even if others of its request are retried", async () => {
    const web = new FakeWeb(1);
    const clock = new HandClock();
    const bodies: string[] = [];
    const client = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      clock,
      fetch: async (input, init) => {
        bodies.push(init?.body as string);
        if (bodies.length === 1) return refusal();
        const answer = await web.fetch(input, init);
        // The client doesn't know whether the second try was applied.
        if (bodies.length === 2) throw new TypeError("the connection broke");
        return answer;
      },
    });
    onTestFinished(() => client.close());
    const stop = new AbortController();
    const before = new Writing(client, "before");
    const given = new Writing(client, "given up", { signal: stop.signal });
    const after = new Writing(client, "after");
    await turns();
    stop.abort();
    await clock.advance(10_000);
    expect(given.error).toMatchObject({ outcome: "not_applied" });
    expect(web.log).toEqual(["before", "after"]);
    expect(bodies[2]).toBe(bodies[1]);
    expect([before.receipt, after.receipt]).toMatchObject([{ offset: 0 }, { offset: 1 }]);
  });

  test("leaves no listener on its signal", async () => {
    const { client, servers } = sceneOf();
    const { signal } = new AbortController();
    let listeners = 0;
    const { addEventListener, removeEventListener } = signal;
    signal.addEventListener = (...given: Parameters<typeof addEventListener>) => {
      listeners += 1;
      addEventListener.apply(signal, given);
    };
    signal.removeEventListener = (...given: Parameters<typeof removeEventListener>) => {
      listeners -= 1;
      removeEventListener.apply(signal, given);
    };
    await Promise.all([client.produce("a", { signal }), client.produce("b", { signal })]);
    for await (const _ of client.consume({ signal })) expect(listeners).toBeGreaterThan(0);
    await client.read(0, { signal });
    expect([listeners, servers[0].openStreams]).toEqual([0, 0]);
  });
});
