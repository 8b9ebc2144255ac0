/** Write concern on real processes: which writes wait, for what, and which don't. */
import { afterAll, beforeAll, expect, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask, post, problemOf, produce, readAll } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { ownProto, StubClient } from "../../support/cluster/rpc-client.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

let cluster: TestCluster;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await TestCluster.start();
});

afterAll(async () => {
  await cluster?.close();
});

async function followers(): Promise<NodeProcess[]> {
  const leader = await cluster.leader();
  return cluster.nodes.filter((node) => node !== leader);
}

test("w=3 with one of three nodes down blocks only its own client, and completes when the node returns", async () => {
  const [down, up] = await followers();
  if (down === undefined || up === undefined) throw new Error("there must be two followers");
  await down.kill9();
  let isAnswered = false;
  const body = { message: "patient", w: 3, timeoutMs: 60_000 };
  const patient = post(up.httpUrl, body, { timeoutMs: 60_000 }).then((answer) => {
    isAnswered = true;
    return answer;
  });
  const seen = await until("the record of the waiting client", async () => {
    const records = await readAll(up.httpUrl);
    return records.find(({ message }) => message === "patient");
  });
  for (let nth = 0; nth < 20; nth += 1) {
    const result = await produce(up.httpUrl, `meanwhile ${nth}`);
    expect(result.kind).toBe("acknowledged");
  }
  expect(isAnswered).toBe(false);
  const late = await post(up.httpUrl, { message: "in vain", w: "all", timeoutMs: 300 });
  expect(late.status).toBe(504);
  expect(problemOf(late)).toMatchObject({
    code: "write-concern-timeout",
    outcome: "applied",
    retryable: false,
    offset: seen.offset + 21,
    acks: 2,
  });
  down.restart();
  const answer = await patient;
  expect(answer.status).toBe(201);
  expect(answer.body).toMatchObject({ offset: seen.offset });
  // The node received the missing records in order, so it never has a later record without the
  // earlier ones.
  await cluster.untilLevel();
  const logs = await Promise.all(cluster.nodes.map(async (node) => readAll(node.httpUrl)));
  for (const log of logs) expect(log).toEqual(logs[0]);
  expect(logs[0]?.map(({ offset }) => offset)).toEqual(logs[0]?.map((_, at) => at));
});

test("a node that missed records never shows a later one before an earlier one", async () => {
  const [down, up] = await followers();
  if (down === undefined || up === undefined) throw new Error("there must be two followers");
  await down.kill9();
  for (let nth = 0; nth < 200; nth += 1) await produce(up.httpUrl, `missed ${nth}`);
  const whole = await readAll(up.httpUrl);
  down.restart();
  await until("the node to catch up", async () => {
    const answer = await ask(`${down.httpUrl}/Data?consistency=local&limit=10000`);
    if (answer.status !== 200) throw new Error(answer.text);
    const { messages } = answer.body as { messages: unknown[] };
    // While it catches up, the node shows the start of the log without a gap.
    expect(messages).toEqual(whole.slice(0, messages.length));
    return messages.length === whole.length ? true : undefined;
  });
});

test("w=1 answers at once with committed false, even if no other node answers", async () => {
  const leader = await cluster.leader();
  const others = await followers();
  for (const other of others) other.stop();
  try {
    const answer = await post(leader.httpUrl, { message: "hasty", w: 1 });
    expect(answer.status).toBe(202);
    expect(answer.body).toEqual({ committed: false });
    const local = await ask(`${leader.httpUrl}/Data?from=-1&consistency=local`);
    expect(JSON.stringify(local.body)).not.toContain("hasty");
  } finally {
    for (const other of others) other.cont();
  }
  await cluster.untilVoters(3);
});

test("a write that wants more copies than there are members is refused, and appends nothing", async () => {
  const leader = await cluster.leader();
  const before = (await readAll(leader.httpUrl)).length;
  for (const w of [4, 0]) {
    const answer = await post(leader.httpUrl, { message: "never", w });
    expect(answer.status).toBe(422);
    expect(problemOf(answer)).toMatchObject({
      code: "write-concern-unsatisfiable",
      outcome: "not_applied",
    });
  }
  const after = await readAll(leader.httpUrl);
  expect(after.some(({ message }) => message === "never")).toBe(false);
  expect(after.length).toBeGreaterThanOrEqual(before);
});

test("the leader stops waiting for copies when a call is cancelled, whichever way it came", async () => {
  const leader = await cluster.leader();
  const [down, up] = await followers();
  if (down === undefined || up === undefined) throw new Error("there must be two followers");
  await down.kill9();
  const stubs = [leader, up].map(({ rpcAddr }) => new StubClient(ownProto, "log.v1.Log", rpcAddr));
  const client = new Client({ servers: [up.rpcAddr] });
  const waits = async (): Promise<number> => {
    const { text } = await ask(`${leader.httpUrl}/metrics`);
    return Number(/^proglog_copy_waits (\d+)$/m.exec(text)?.[1]);
  };
  const record = { record: { value: Buffer.from("nobody waits") } };
  const terms = { all_copies: true, timeout_ms: 300_000 };
  /**
   * Each function starts an append that waits for the stopped node, and returns a function that
   * cancels it.
   */
  const ways: Record<string, () => () => void> = {};
  for (const [where, { httpUrl }] of Object.entries({ leader, up })) {
    ways[`HTTP, ${where}`] = () => {
      const gone = new AbortController();
      const body = JSON.stringify({ message: "nobody waits", w: 3, timeoutMs: 300_000 });
      const headers = { "content-type": "application/json" };
      const init = { method: "POST", headers, body, signal: gone.signal };
      fetch(`${httpUrl}/Data`, init).catch(() => undefined);
      return () => gone.abort();
    };
  }
  for (const [at, stub] of stubs.entries()) {
    const where = at === 0 ? "leader" : "follower";
    for (const method of ["ProduceStream", "ProduceBatch"]) {
      ways[`${method}, ${where}`] = () => {
        const call = stub.duplex(method);
        call.on("error", () => undefined);
        const records = encodeRecords([{ value: Buffer.from("nobody waits") }]);
        const batch = { id: "1", records, count: 1 };
        call.write({ ...(method === "ProduceBatch" ? batch : record), ...terms });
        return () => call.cancel();
      };
    }
    ways[`Produce, ${where}`] = () => {
      const call = stub.start("Produce", { ...record, ...terms });
      return () => call.cancel();
    };
  }
  ways["the client"] = () => {
    const gone = new AbortController();
    const options = { w: "all", timeoutMs: 300_000, signal: gone.signal } as const;
    client.produce("nobody waits", options).catch(() => undefined);
    return () => gone.abort();
  };
  try {
    for (const [way, start] of Object.entries(ways)) {
      const giveUp = start();
      const untilCount = async (count: number): Promise<unknown> =>
        until(
          `${count} appends that wait (${way})`,
          async () => (await waits()) === count || undefined,
        );
      await untilCount(1);
      giveUp();
      await untilCount(0);
    }
  } finally {
    await client.close();
    for (const stub of stubs) stub.close();
    down.restart();
  }
  await cluster.untilVoters(3);
});
