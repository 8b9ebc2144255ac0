/**
 * The main promise, on three real processes: every node returns what was posted to any node,
 * identical and in one order. Also tests both ways in which a follower handles a write.
 */
import { performance } from "node:perf_hooks";

import { afterAll, beforeAll, describe, expect, test } from "vitest";

import { TestCluster } from "../../support/cluster/harness.ts";
import { ask, post, problemOf, produce, readAll } from "../../support/cluster/http-client.ts";
import { calmFlags } from "../../support/cluster/members.ts";
import { deadlineMs, report } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { anyOf } from "../../support/cluster/workload.ts";

const recordCount = 10_000;
const clientCount = 32;

let cluster: TestCluster | undefined;
showLogsOnFailure(() => cluster);

describe("three nodes started one by one", () => {
  let nodes: TestCluster;

  beforeAll(async () => {
    const start = performance.now();
    cluster = nodes = await TestCluster.start({ flags: calmFlags });
    report(`three voters and a leader ${Math.round(performance.now() - start)} ms after start`);
  });

  afterAll(async () => {
    await nodes?.close();
  });

  test("every node holds 10 000 records posted through random nodes, identical and in one order", async () => {
    const posted = new Map<number, string>();
    const start = performance.now();
    let next = 0;
    const client = async (): Promise<void> => {
      while (next < recordCount) {
        const value = `record ${next} ${"é".repeat(next % 50)}`;
        next += 1;
        const result = await produce(anyOf(nodes.nodes).httpUrl, value);
        if (result.kind !== "acknowledged") throw new Error(`${value}: ${result.why}`);
        posted.set(result.offset, value);
      }
    };
    await Promise.all(Array.from({ length: clientCount }, client));
    const seconds = (performance.now() - start) / 1000;
    report(`${Math.round(recordCount / seconds)} posts/s through random nodes, redirects followed`);

    expect(posted.size).toBe(recordCount);
    for (const node of nodes.nodes) {
      const records = await readAll(node.httpUrl);
      expect(records.length).toBe(recordCount);
      const wrong = records.findIndex(
        ({ offset, message }, at) => offset !== at || message !== posted.get(at),
      );
      expect(wrong, `${node.name} has a different record`).toBe(-1);
    }
  });

  test("a message is read as it was posted", async () => {
    const messages = [
      "text",
      "",
      0,
      -1.5,
      true,
      null,
      [],
      { deep: { list: [1, "two", null] } },
      'snow ☃ and \u0000 and "quotes"',
    ];
    for (const message of messages) {
      const written = await post(anyOf(nodes.nodes).httpUrl, { message });
      expect(written.status).toBe(201);
      const { offset } = written.body as { offset: number };
      for (const node of nodes.nodes) {
        const read = await ask(`${node.httpUrl}/Data?offset=${offset}`);
        expect(read.status).toBe(200);
        expect((read.body as { message: unknown }).message).toEqual(message);
      }
    }
  });

  test("a batch gets consecutive offsets", async () => {
    const messages = ["first", "second", "third"];
    const written = await post(anyOf(nodes.nodes).httpUrl, { messages });
    expect(written.status).toBe(201);
    const { offset, count } = written.body as { offset: number; count: number };
    expect(count).toBe(3);
    for (const node of nodes.nodes) {
      const records = await readAll(node.httpUrl, offset);
      expect(records.slice(0, 3)).toMatchObject(
        messages.map((message, at) => ({ message, offset: offset + at })),
      );
    }
  });

  test("an acknowledged write can be read from every node immediately", async () => {
    for (let round = 0; round < 50; round += 1) {
      const result = await produce(anyOf(nodes.nodes).httpUrl, `round ${round}`);
      if (result.kind !== "acknowledged") throw new Error(result.why);
      for (const node of nodes.nodes) {
        const read = await ask(`${node.httpUrl}/Data?offset=${result.offset}`);
        expect(read.status, `${node.name} at ${result.offset}: ${read.text}`).toBe(200);
      }
    }
  });

  test("a follower redirects a write to the leader", async () => {
    const leader = await nodes.leader();
    for (const follower of await nodes.followers()) {
      const refused = await post(follower.httpUrl, { message: "moved" }, { follow: false });
      expect(refused.status).toBe(307);
      const problem = problemOf(refused);
      expect(problem).toMatchObject({
        code: "not-leader",
        retryable: true,
        outcome: "not_applied",
        leader: { name: leader.name, httpAddr: leader.httpAddr },
      });
      const location = refused.headers.get("location") ?? "";
      expect(location).toBe(`${leader.httpUrl}/Data`);
      const taken = await ask(location, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ message: "moved" }),
        follow: false,
      });
      expect(taken.status).toBe(201);
    }
  });

  test("a redirect keeps the path and the query", async () => {
    const leader = await nodes.leader();
    const [follower] = await nodes.followers();
    const refused = await ask(`${follower?.httpUrl ?? ""}/data?key=a%20b`, {
      method: "POST",
      headers: { "content-type": "text/plain" },
      body: "raw",
      follow: false,
    });
    expect(refused.status).toBe(307);
    expect(refused.headers.get("location")).toBe(`${leader.httpUrl}/data?key=a%20b`);
  });
});

describe("with --follower-writes forward", () => {
  let nodes: TestCluster;

  beforeAll(async () => {
    cluster = nodes = await TestCluster.start({
      flags: ["--follower-writes", "forward", ...calmFlags],
    });
  });

  afterAll(async () => {
    await nodes?.close();
  });

  test("a follower answers 201 on the leader's behalf", async () => {
    for (const follower of await nodes.followers()) {
      const answer = await post(follower.httpUrl, { message: follower.name }, { follow: false });
      expect(answer.status, answer.text).toBe(201);
      const { offset } = answer.body as { offset: number };
      for (const node of nodes.nodes) {
        const read = await ask(`${node.httpUrl}/Data?offset=${offset}`);
        expect(read.body).toMatchObject({ message: follower.name, offset });
      }
    }
  });

  test("a follower relays many writes at once and loses none", async () => {
    const [follower] = await nodes.followers();
    if (follower === undefined) throw new Error("there is no follower");
    const before = await nodes.untilLevel();
    // A node allows ten seconds for a TLS handshake, and 500 at once can take longer on a busy
    // machine. So the connections are opened first, 50 more in each round.
    for (let length = 50; length <= 500; length += 50) {
      await Promise.all(Array.from({ length }, async () => ask(`${follower.httpUrl}/livez`)));
    }
    const results = await Promise.all(
      Array.from({ length: 500 }, async (_, at) =>
        produce(follower.httpUrl, `relayed ${at}`, deadlineMs),
      ),
    );
    const whys = results.flatMap((result) => (result.kind === "acknowledged" ? [] : [result.why]));
    expect(whys, [...new Set(whys)].join()).toEqual([]);
    const offsets = results.map((result) => (result.kind === "acknowledged" ? result.offset : -1));
    expect([...offsets].sort((a, b) => a - b)).toEqual(offsets.map((_, at) => before + at));
  });
});
