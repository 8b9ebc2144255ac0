/** If the leader hangs, callers over HTTP go on soon after the election, at any server. */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { ask, post, problemOf, readAll } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

/** Servers would wait this long for the hung leader, so a test that ends hasn't waited for that. */
const patient = ["--request-timeout-ms", "300000"];
/** One try of an append takes 12 s if nothing ends it. */
const afterElectionMsMax = 8000;

let cluster: TestCluster;
let gateway: GatewayProcess;
beforeAll(async () => {
  cluster = await TestCluster.start({ flags: [...patient, "--follower-writes", "forward"] });
  gateway = await GatewayProcess.start(cluster.directory, [cluster.node(0).rpcAddr], patient);
  await gateway.untilReady();
});
showLogsOnFailure(() => cluster);

afterAll(async () => {
  await gateway?.close();
  await cluster?.close();
});

test("appends, reads and workers go on, and nothing is appended twice", async () => {
  const leader = await cluster.leader();
  const others = cluster.nodes.filter((node) => node !== leader).map(({ httpUrl }) => httpUrl);
  const relays = { follower: others[0] ?? "", gateway: gateway.httpUrl };
  const ways = {
    leader: [leader.httpUrl, ...others],
    follower: [relays.follower],
    gateway: [relays.gateway],
  };
  const done = new Set<string>();
  const clients = Object.entries(ways).map(([name, servers]) => {
    const open = (): HttpClient => {
      const client = new HttpClient({ servers, readTimeoutMs: 30_000 });
      onTestFinished(() => client.close());
      return client;
    };
    // Each has a client of its own, so that none learns from the others which server hangs.
    return { name, writer: open(), reader: open(), worker: open() };
  });
  for (const { name, writer, worker } of clients) {
    await writer.produce(`before ${name}`);
    await writer.log(name, { create: true }).produce("first");
    const queue = worker.log(name).queue("q");
    queue.work((job) => void done.add(`${job.text()} ${name}`), { onError: () => undefined });
  }
  await until("the first jobs", async () => done.size === 3 || undefined);

  leader.stop();
  const calls = clients.flatMap(({ name, writer, reader }) => [
    writer.produce(`after ${name}`),
    writer.log(name).produce("second"),
    reader.endOffset(),
  ]);
  const plain = Object.values(relays).map(async (url) => post(url, { message: "plain" }));
  const changes = Object.values(relays).map(async (url) =>
    ask(`${url}/logs/gateway/cursors/none`, { method: "DELETE" }),
  );
  await until("an election", async () => (await cluster.leader()) !== leader || undefined);
  const electedMs = performance.now();
  await Promise.all(calls);
  for (const answer of await Promise.all(plain)) expect(problemOf(answer).outcome).toBe("unknown");
  // A relay sends a change only after the leader has answered another call.
  const outcomes = (await Promise.all(changes)).map((answer) => problemOf(answer).outcome);
  expect(outcomes).toEqual(["not_applied", "not_applied"]);
  await until("the second jobs", async () => done.size >= 6 || undefined);
  expect(performance.now() - electedMs).toBeLessThan(afterElectionMsMax);

  leader.cont();
  await cluster.untilVoters(3);
  await cluster.untilLevel();
  const messages = (await readAll(gateway.httpUrl)).map(({ message }) => String(message));
  expect(messages.filter((message) => message.startsWith("after")).sort()).toEqual([
    "after follower",
    "after gateway",
    "after leader",
  ]);
});
