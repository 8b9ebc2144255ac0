/** Which cluster a client uses behind a tunnel, and after a recovery. */
import { expect, test } from "vitest";

import { ClusterChoice } from "../../../../src/client/core/servers/cluster-choice.ts";
import { verdictOf } from "../../../../src/client/core/servers/cluster-rules.ts";
import type { CastBallot } from "../../../../src/client/core/servers/cluster-rules.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { sleep } from "../../../../src/common/clock.ts";
import { ManualClock } from "../manual-clock.ts";

/** `A1` is a node of cluster A. With `-` it has no leader, and with `?` its address was told. */
function ballotOf(node: string): CastBallot {
  const clusterId = node.charAt(0);
  const recoveredFrom = { R: ["A"], S: ["R", "A"] }[clusterId];
  const [hasLeader, isNamed] = [!node.includes("-"), !node.includes("?")];
  return { clusterId, node, server: node, recoveredFrom, hasLeader, isNamed };
}

test.each([
  ["A", "A1 B1? B2? B3?", "A"],
  ["A", "B1? B2?", "nobody"],
  ["A", "B1 A2? A3?", "A"],
  ["A", "R1? A2-", "A"],
  ["A", "A1 B1 B2", "B"],
  [null, "R1 A2- A3-", "R"],
  [null, "S1 A2- A3-", "S"],
  [null, "R1- A2 A3", "refused"],
  [null, "R1- A2- A3-", "R"],
  ["A", "R1- A2 A3", "A"],
  [null, "R1 A2 A3-", "refused"],
  [null, "R1 R2 A3", "refused"],
  ["A", "R1 R2 A3", "A"],
  ["A", "R1 R2 A3?", "A"],
  ["R", "R1- A2 A3", "R"],
  ["B", "B1 B2 R1 A1", "B"],
])("a client of %s that hears %s gets %s", (id, answers, result) => {
  const { winner, refusal } = verdictOf(answers.split(" ").map(ballotOf), { id, formerIds: [] });
  expect(refusal === undefined ? (winner ?? "nobody") : "refused").toBe(result);
});

/** Servers 0, 1 and 2. `A1@300` answers after 300 ms. */
function begin() {
  const clock = new ManualClock();
  const asked: string[] = [];
  let answers: string[] = [];
  const choice = new ClusterChoice({
    clock,
    servers: () => ["0", "1", "2"],
    ask: async (server, signal) => {
      asked.push(server);
      const [node = "", ms] = answers[Number(server)]?.split("@") ?? [];
      if (ms !== undefined) await sleep(clock, Number(ms), signal);
      return node === "down" ? undefined : ballotOf(node);
    },
  });
  /** Keeps calling for some time, and returns where calls go then. */
  const run = async (now: string, ms = 100): Promise<string | null> => {
    answers = now.split(" ");
    for (let passed = 0; passed < ms; passed += 100) {
      void choice.settle();
      await clock.advance(0);
      await clock.advance(100);
    }
    return choice.refusal === undefined ? choice.id : "refused";
  };
  return { choice, clock, run, asked };
}

test("a running client leaves a replaced cluster after ten seconds without a leader", async () => {
  const { choice, clock, run } = begin();
  await run("A1 A2 A3");
  choice.hear("0", "R");
  expect(await run("R1 R2 A3-@300", 8000)).toBe("A");
  expect(await run("R1 R2 A3", 2000)).toBe("A");
  choice.noteFailure();
  expect(await run("R1 R2 A3-", 9000)).toBe("A");
  await clock.advance(6000);
  expect([choice.id, clock.timerCount]).toEqual(["R", 0]);
});

test("a closed client stops waiting to leave", async () => {
  const { choice, clock, run } = begin();
  await run("A1 A2 A3");
  choice.hear("0", "R");
  await run("R1 A2- A3-");
  choice.close();
  expect(clock.timerCount).toBe(0);
});

test("a client never returns from a recovered cluster, even while that is down", async () => {
  const { choice, run } = begin();
  expect(await run("R1 down down")).toBe("R");
  choice.hear("1", "A");
  expect(await run("down A2 A3", 20_000)).toBe("R");
});

test("a call's answer from a told address doesn't change the cluster", async () => {
  const { choice, run } = begin();
  await run("A1 A2 A3");
  choice.hear("told", "B");
  expect(await run("down down down")).toBe("A");
});

test.each([
  ["R1@500 A2- A3-", "A", "R"],
  ["R1@500 A2 A3", "A", "refused"],
  ["B1@500 A2- A3-", "A", "A"],
])("the late answer in %s turns a first vote from %s into %s", async (answers, early, late) => {
  const { run } = begin();
  expect([await run(answers), await run(answers, 500)]).toEqual([early, late]);
  for (let nth = 0; nth < 30; nth += 1) expect(await run(answers)).toBe(late);
});

test("a first vote waits for a recovered node that is only a little slower", async () => {
  const { run, choice } = begin();
  expect([await run("R1@30 A2@10 A3@10"), choice.id]).toEqual(["refused", null]);
});

test.each([
  ["A1 B1 down", 25],
  ["A1 A2@9000 A3@9000", 5],
])("the pauses between votes grow while the answers are %s", async (answers, votesMax) => {
  const { run, asked } = begin();
  await run(answers, 30_000);
  expect(asked.length / 3).toBeLessThan(votesMax);
});

test.each([
  [false, "r.test"],
  [true, "both have a leader"],
])("HTTP servers tell of a recovery (former leader: %s)", async (hasLeader, result) => {
  const writes: string[] = [];
  const client = new HttpClient({
    servers: ["http://r.test", "http://a.test", "http://b.test"],
    fetch: async (input, init) => {
      const { url, method } = new Request(input, init);
      if (method === "POST") writes.push(url);
      const isRecovered = url.includes("r.test");
      const checks = [{ name: "leader", ok: isRecovered || hasLeader }];
      const body = { checks, offset: 0, ...(isRecovered && { recoveredFrom: ["A"] }) };
      return Response.json(body, { headers: { "x-proglog-cluster-id": isRecovered ? "R" : "A" } });
    },
  });
  const timeoutMs = hasLeader ? 1000 : 10_000;
  expect(await client.produce("x", { timeoutMs }).then(() => writes.join(), String)).toContain(
    result,
  );
  void client.close();
});
