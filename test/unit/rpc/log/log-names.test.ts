/** A request names its log by number and by name, and never reaches a log of another name. */
import { expect, onTestFinished, test } from "vitest";

import { Client } from "../../../../src/client/client.ts";
import type { LogDescription } from "../../../../src/common/api/log-description.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { GrpcPeerCalls } from "../../../../src/rpc/peer/peer-calls.ts";
import type { LogsService } from "../../../../src/service/api.ts";
import { fromServiceError } from "../../../../src/wire/call-errors.ts";
import { MemoryLog } from "../../../support/memory-log.ts";
import { ask, produceRequest, recordsOf, startLoopback } from "../loopback.ts";

/** A node with two named logs. Changing `names` is like founding the cluster again. */
async function start() {
  const names = ["default", "payments", "audit"];
  const records = { payments: new MemoryLog(), audit: new MemoryLog() };
  const logs: Pick<LogsService, "records" | "find"> = {
    records: (id) => (names[id] === "payments" ? records.payments : records.audit),
    find: async (name) => {
      const places = { startOffset: 0, endOffset: 0, bytes: 0, retentionBytes: 0, retentionMs: 0 };
      return Promise.resolve<LogDescription>({ name, id: names.indexOf(name), ...places });
    },
  };
  const node = await startLoopback({ logs, logNameOf: (id) => names[id] });
  return { node, names, ...records };
}

test.each(["produce", "read", "consume"] as const)(
  "a client's %s fails once another log has the number, and a new handle works",
  async (call) => {
    const { node, names, payments, audit } = await start();
    await using client = new Client({ servers: [node.address], discovery: false });
    await audit.produce({ records: recordsOf("audited") });
    const old = client.log("payments");
    await old.produce("old");
    names.splice(1, 2, "audit", "payments");
    const calls = {
      produce: async () => old.produce("lost"),
      read: async () => old.read(0),
      consume: async () => old.consume().next(),
    };
    await expect(calls[call]()).rejects.toMatchObject({ code: "unknown-log" });
    await client.log("payments").produce("new");
    expect([payments.endOffset, audit.endOffset]).toEqual([2, 1]);
  },
);

test("a relay passes on the name and the position, and joins no appends with different names", async () => {
  const { node, payments } = await start();
  const peers = new GrpcPeerCalls({ clock: systemClock });
  onTestFinished(() => peers.close());
  const leader = { id: "leader", name: "leader", rpcAddr: node.address, httpAddr: "" };
  const append = { records: recordsOf("a"), log: 1 };
  const producer = { id: "p/~a", sequence: 1, since: 7 };
  const answers = await Promise.allSettled([
    peers.produce(leader, { ...append, logName: "payments" }),
    peers.produce(leader, { ...append, logName: "audit" }),
    peers.produce(leader, { ...append, logName: "payments", producer }),
    peers.call(
      node.address,
      "outcome",
      { log: 1, logName: "audit", producer },
      { isForwarded: true },
    ),
  ]);
  const refused = { reason: { code: "unknown-log" } };
  expect(answers).toMatchObject([
    { value: { offset: 0 } },
    refused,
    { value: { offset: 1 } },
    refused,
  ]);
  expect(payments.requests.at(-1)?.producer).toEqual(producer);
});

test.each([
  [{ log: 1, logName: "audit" }, "unknown-log"],
  [{ logName: "audit" }, "invalid-request"],
])("a Produce with %o fails with %s", async (fields, code) => {
  const { node } = await start();
  const request = { ...produceRequest("a"), ...fields };
  const answer = ask((done) => node.logClient.produce(request, done));
  expect(await answer.catch(fromServiceError)).toMatchObject({ code, outcome: "not_applied" });
});
