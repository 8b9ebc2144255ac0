/** How the servers of a client vote on its cluster. */
import { expect, test } from "vitest";

import { ClusterChoice } from "../../../../src/client/core/servers/cluster-choice.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { unlessAborted } from "../../../../src/common/abort.ts";
import { ManualClock } from "../manual-clock.ts";

/** The clusters O and R have three voters with a leader each, and R was recovered from O. */
const known: Record<string, object> = {
  O: { hasLeader: true, voterCount: 3 },
  R: { hasLeader: true, voterCount: 3, recoveredFrom: ["O"] },
};

/** @param answers For each server: its cluster and node, such as `A1`, or how it abstains. */
function begin(answers: string[], servers = answers.map((_, nth) => `s${nth}`)) {
  const clock = new ManualClock();
  const asked: string[] = [];
  const warnings: string[] = [];
  const choice = new ClusterChoice({
    warn: (message) => warnings.push(message),
    clock,
    servers: () => servers,
    ask: async (server) => {
      const node = answers[(asked.push(server) - 1) % answers.length] ?? "";
      if (node === "down") throw new Error("refused");
      if (node === "hung") return new Promise<never>(() => undefined);
      return node === "none"
        ? undefined
        : { clusterId: node.charAt(0), node, ...known[node.charAt(0)] };
    },
  });
  const call = async (ms = 0): Promise<string | null> => {
    void choice.settle();
    await clock.advance(0);
    await clock.advance(ms);
    return choice.mayCall() ? choice.id : (choice.refusal?.message ?? "waits");
  };
  return { choice, asked, call, warnings };
}

test.each([
  ["the majority wins", ["B1", "A1", "A2"]],
  ["servers that are down or have no id abstain", ["down", "none", "A1"]],
  ["a node with several addresses counts once", ["B1", "B1", "B1", "A1", "A2"]],
  ["a server that can't change the result isn't awaited", ["hung", "A1", "A2"]],
])("%s", async (_, answers) => {
  expect(await begin(answers).call()).toBe("A");
});

test("every change of cluster warns with both ids, and the first choice doesn't", async () => {
  const answers = ["A1"];
  const { call, choice, warnings } = begin(answers);
  for (const id of ["A", "B", "A"]) {
    answers[0] = `${id}1`;
    choice.hear("s0", id);
    await call();
  }
  expect(warnings).toEqual([
    expect.stringContaining("from A to B"),
    expect.stringContaining("from B to A"),
  ]);
});

test("a single address is asked several times, because it may be a load balancer", async () => {
  expect(await begin(["B1", "A1", "A2"], ["balancer"]).call()).toBe("A");
});

test("a server that hangs abstains after a second, or after two if the id would change", async () => {
  const answers = ["hung", "A1"];
  const { call, choice } = begin(answers);
  expect([await call(900), await call(200)]).toEqual(["waits", "A"]);
  answers[1] = "B1";
  choice.hear("s1", "B");
  expect([await call(1900), await call(200)]).toEqual(["waits", "B"]);
});

test("a new client waits a second for servers that can't be voters, but not for a voter", async () => {
  expect(await begin(["O1", "O2", "hung"]).call()).toBe("O");
  const { call } = begin(["O1", "O2", "O3", "hung", "hung"]);
  expect([await call(900), await call(200)]).toEqual(["waits", "O"]);
});

test.each(["hung", "down"])(
  "a refused cluster stays refused if its successor is %s",
  async (how) => {
    const answers = ["O1", "O2", "O3", "R1"];
    const { call } = begin(answers);
    expect(await call()).toContain("both have a leader");
    answers[3] = how;
    for (const _ of [1, 2, 3]) expect(await call(3000)).toContain("restart this program");
    answers.splice(0, 4, "down", "down", "down", "R1");
    await call(3000);
    expect(await call(3000)).toBe("R");
  },
);

test("a tie refuses calls until it ends", async () => {
  const answers = ["B1", "A1", "down"];
  const { call } = begin(answers);
  expect(await call()).toContain("B at s0; A at s1");
  answers[2] = "A2";
  expect(await call()).toBe("A");
});

test("a vote is repeated until it is clear, and not after that", async () => {
  const answers = ["B1", "down", "down"];
  const { call, asked } = begin(answers);
  expect(await call()).toBe("B");
  answers.splice(0, 3, "down", "A1", "A2");
  await call(4000);
  expect(await call(60_000)).toBe("A");
  await call(60_000);
  expect(asked).toHaveLength(6);
});

test.each([
  { type: "basic", named: "real" },
  { type: "cors", named: null },
])(
  "servers whose proxy hides the id's header vote, and the loser gets no write ($type)",
  async ({ type, named }) => {
    const writes: unknown[] = [];
    const client = new HttpClient({
      servers: ["http://a.test", "http://b.test", "http://c.test"],
      fetch: async (input, init) => {
        const { url, method, headers } = new Request(input, init);
        const { host } = new URL(url);
        if (method === "POST") writes.push([host, headers.get("x-proglog-cluster-id")]);
        // The loser answers after the vote is decided.
        if (host === "a.test") await new Promise(setImmediate);
        const checks = [
          { name: "cluster", ok: true, detail: host === "a.test" ? "empty" : "real" },
        ];
        return Object.defineProperty(Response.json({ checks, offset: 0 }), "type", { value: type });
      },
    });
    await client.produce("x");
    void client.close();
    expect(writes).toEqual([["b.test", named]]);
  },
);

/** An HTTP client of three servers, of which the first ones hang. */
function withHung(count: number) {
  const clock = new ManualClock();
  const servers = ["http://a.test", "http://b.test", "http://c.test"];
  const hanging: Request[] = [];
  const client = new HttpClient({
    servers,
    clock,
    fetch: async (input, init) => {
      const request = new Request(input, init);
      if (servers.indexOf(new URL(request.url).origin) >= count) {
        return Response.json({ offset: 7 }, { headers: { "x-proglog-cluster-id": "A" } });
      }
      hanging.push(request);
      return unlessAborted(new Promise<never>(() => undefined), request.signal);
    },
  });
  return { client, clock, hanging };
}

test.each([1, 2])("the first append skips %i HTTP servers that hang in the vote", async (count) => {
  const { client, clock, hanging } = withHung(count);
  const appended = client.produce("x");
  await clock.advance(5000);
  expect(await appended).toMatchObject({ offset: 7 });
  expect(hanging).toHaveLength(count);
});

test("a vote without answers ends with the call, which was never sent", async () => {
  const { client, clock, hanging } = withHung(3);
  const failure = client.produce("x", { timeoutMs: 5000 }).catch((error: unknown) => error);
  await clock.advance(5100);
  expect(await failure).toMatchObject({ code: "unavailable", outcome: "not_applied" });
  expect([clock.timerCount, hanging.filter(({ signal }) => !signal.aborted)]).toEqual([0, []]);
});
