/**
 * Calls between nodes: every field reaches the other node's service, and every answer comes back.
 */
import { expect, onTestFinished, test, vi } from "vitest";

import type { ClusterChange } from "../../../../src/common/api/cluster-change.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { Consistency } from "../../../../src/gen/log/v1/log.ts";
import {
  memberFromWire,
  proposalFromWire,
  viewFromWire,
} from "../../../../src/rpc/cluster-service.ts";
import { GrpcPeerCalls } from "../../../../src/rpc/peer/peer-calls.ts";
import type { PeerCallOptions } from "../../../../src/rpc/peer/peer-calls.ts";
import type {
  AppendOutcome,
  LogChanges,
  LogService,
  LogsService,
} from "../../../../src/service/api.ts";
import { MemoryLog } from "../../../support/memory-log.ts";
import { refusedWith } from "../../../support/refused.ts";
import { ManualClock } from "../../client/manual-clock.ts";
import { ask, produceRequest, recordsOf, startLoopback, until } from "../loopback.ts";

const relayed = { isForwarded: true };

const one = { id: "one", name: "one", rpcAddr: "127.0.0.1:8401", httpAddr: "127.0.0.1:5001" };
const two = { id: "two", name: "two", rpcAddr: "127.0.0.1:8402", httpAddr: "" };

function peerCalls(options: Partial<PeerCallOptions> = {}) {
  const clock = new ManualClock();
  // The deadlines of calls over the network are real times.
  clock.wallNow = () => systemClock.wallNow();
  const deadlines = { callMsMax: 60_000, formMsMax: 60_000, changeMsMax: 60_000 };
  const calls = new GrpcPeerCalls({ clock, options: { ...deadlines, ...options } });
  onTestFinished(async () => calls.close());
  return { calls, clock };
}

/** A leader with named logs. All their numbers stand for the same log. */
async function startLeader() {
  const named = new MemoryLog();
  const logs = {
    records: vi.fn<LogsService["records"]>(() => named),
    find: vi.fn<LogsService["find"]>(),
    list: vi.fn<LogsService["list"]>(),
    put: vi.fn<LogChanges["put"]>(),
    delete: vi.fn<LogChanges["delete"]>(),
  };
  const node = await startLoopback({ logs });
  return { ...node, named, logs, at: { ...one, rpcAddr: node.address } };
}

test("new nodes tell each other their views, proposals and pledges", async () => {
  const { address, world } = await startLoopback();
  const { calls } = peerCalls();
  const form = vi.spyOn(world.cluster, "form");
  const proposal = { founderId: "one", clusterId: "proposed", nth: 3 };
  for (const [pledge, clusterId] of [
    [proposal, null],
    [null, "found"],
  ] as const) {
    const request = { member: one, view: [one, two], proposal: pledge, nth: 4 };
    const answer = { clusterId, isForming: pledge !== null, member: two, view: [two, one], pledge };
    form.mockResolvedValueOnce(answer);
    expect(await calls.form(address, request)).toEqual(answer);
    expect(form.mock.lastCall).toEqual([request]);
  }
});

test("a node's cluster, disk format and former membership reach the other node", async () => {
  const { address, world } = await startLoopback();
  const { calls } = peerCalls();
  const member = { ...one, format: 3 };
  vi.spyOn(world.cluster, "identify").mockReturnValue({ clusterId: null, member });
  expect(await calls.identify(address)).toEqual({ clusterId: null, member });
  const join = vi.spyOn(world.cluster, "join").mockResolvedValue({ clusterId: "c", members: [] });
  const request = { clusterId: "c", member, wasMember: true };
  await calls.join(address, request);
  expect(join.mock.calls).toEqual([[request]]);
});

test("each kind of change of the cluster arrives as it was sent", async () => {
  const { address, world } = await startLoopback();
  const { calls } = peerCalls();
  const change = vi.spyOn(world.cluster, "change").mockResolvedValue(two);
  const changes: readonly ClusterChange[] = [
    { type: "add", rpcAddr: two.rpcAddr },
    { type: "transfer", id: undefined },
    ...(["remove", "promote", "demote", "leave", "transfer"] as const).map((type) => ({
      type,
      id: "two",
    })),
  ];
  const names = {
    add: "addMember",
    remove: "removeMember",
    promote: "promoteMember",
    demote: "demoteMember",
    leave: "leave",
    transfer: "transferLeader",
  } as const;
  for (const sent of changes) await calls.call(address, names[sent.type], sent);
  expect(change.mock.calls.flat()).toEqual(changes);
});

test("members, views and proposals are accepted up to their limits, and refused beyond", () => {
  const wire = { ...one, tags: {} };
  const [longest, tooLong] = ["x".repeat(512), "x".repeat(513)];
  for (const field of ["id", "name", "httpAddr"]) {
    expect(memberFromWire({ ...wire, [field]: longest })).toHaveProperty(field, longest);
    expect(() => memberFromWire({ ...wire, [field]: tooLong })).toThrow(
      refusedWith("invalid-request", `member.${field}`),
    );
  }
  expect(() => memberFromWire({ ...wire, rpcAddr: "nonsense" })).toThrow(
    refusedWith("invalid-request", "rpc_addr"),
  );
  expect(viewFromWire(Array.from({ length: 64 }, () => wire))).toHaveLength(64);
  expect(() => viewFromWire(Array.from({ length: 65 }, () => wire))).toThrow(
    refusedWith("invalid-request", "view"),
  );
  const proposal = { founderId: longest, clusterId: longest, nth: 1 };
  expect(proposalFromWire(proposal)).toEqual(proposal);
  for (const field of ["founderId", "clusterId"]) {
    for (const text of ["", tooLong]) {
      expect(() => proposalFromWire({ ...proposal, [field]: text })).toThrow(
        refusedWith("invalid-request", "proposal"),
      );
    }
  }
});

test.each<AppendOutcome>([
  { type: "applied", offset: 2 ** 40, count: 3, timestampMs: 1_700_000_000_000 },
  { type: "never" },
  { type: "unknown" },
])("the outcome $type of an append to a named log comes back unchanged", async (outcome) => {
  const { at, logs, named } = await startLeader();
  const asked = vi.spyOn(named, "outcome").mockResolvedValue(outcome);
  const producer = { id: "p/a", sequence: 5 };
  expect(
    await peerCalls().calls.call(at.rpcAddr, "outcome", { log: 7, producer }, relayed),
  ).toEqual(outcome);
  expect(logs.records.mock.calls).toEqual([[7, undefined]]);
  expect(asked.mock.calls).toEqual([[producer, { forwarded: true }]]);
});

test("a relayed append keeps its log, its conditions and its write concern", async () => {
  const { at, logs, named } = await startLeader();
  const request = {
    records: recordsOf("a"),
    cursor: { log: "orders", name: "till", id: 4, from: 1, to: 2, epoch: 3 },
    ifUnchanged: [{ key: "k", lastOffset: 0 }],
    ...{ expectedOffset: 0, timeoutMs: 5000, writeConcern: 3 },
  };
  await expect(peerCalls().calls.produce(at, { ...request, log: 7 })).rejects.toMatchObject({
    code: "key-changed",
    fields: { key: "k" },
  });
  expect(logs.records.mock.calls).toEqual([[7, undefined]]);
  expect(named.requests).toEqual([{ ...request, forwarded: true, relay: false }]);
});

test("changes of logs keep their settings, ids, answers and errors", async () => {
  const { at, logs } = await startLeader();
  const { calls } = peerCalls();
  const settings = { retentionBytes: 1, retentionMs: 2, keys: true } as const;
  const log = { name: "orders", id: 7, startOffset: 3, endOffset: 4, bytes: 5, ...settings };
  for (const isNew of [true, false]) {
    logs.put.mockResolvedValueOnce({ log, isNew });
    expect(await calls.call(at.rpcAddr, "putLog", { log: "orders", settings }, relayed)).toEqual({
      log,
      isNew,
    });
    expect(logs.put.mock.lastCall).toMatchObject(["orders", settings, { ifNew: undefined }]);
  }
  logs.put.mockResolvedValueOnce({ log, isNew: false });
  const options = { ifNew: true, force: true };
  await calls.call(at.rpcAddr, "putLog", { log: "orders", settings, ...options }, relayed);
  expect(logs.put.mock.lastCall).toMatchObject(["orders", settings, options]);
  logs.delete.mockRejectedValueOnce(new ProglogError("unknown-log", "It has another id."));
  await expect(
    calls.call(at.rpcAddr, "deleteLog", { log: "orders", logId: 7 }, relayed),
  ).rejects.toMatchObject({ code: "unknown-log" });
  expect(logs.delete.mock.calls).toEqual([["orders", 7]]);
});

test("ListLogs returns at most 1000 logs, and says that there are more", async () => {
  const { logClient, logs } = await startLeader();
  logs.list.mockResolvedValue({ logs: [], hasMore: true });
  for (const [limit, used] of [
    [0, 1000],
    [5, 5],
    [1001, 1000],
  ] as const) {
    const request = { prefix: "or", after: "orders", limit };
    expect(await ask((answer) => logClient.listLogs(request, answer))).toMatchObject({
      hasMore: true,
    });
    expect(logs.list.mock.lastCall).toEqual([{ ...request, limit: used }]);
  }
});

test("Produce says that an append isn't committed, and Consume reads as consistently as asked", async () => {
  const { logClient, log } = await startLoopback();
  await log.produce({ records: recordsOf("a") });
  const read = vi.spyOn(log, "read");
  for (const consistency of [Consistency.LOCAL, Consistency.UNSPECIFIED]) {
    await ask((answer) => logClient.consume({ offset: 0n, consistency }, answer));
  }
  expect(read.mock.calls.map(([, terms]) => terms?.consistency)).toEqual(["local", "linearizable"]);
  const service: LogService = log;
  vi.spyOn(service, "produce").mockResolvedValue({ isCommitted: false });
  const request = { ...produceRequest("a"), copies: 1 };
  expect(await ask((answer) => logClient.produce(request, answer))).toMatchObject({
    uncommitted: true,
  });
});

test("at the limit of addresses, the one that was used least recently is closed", async () => {
  const nodes = [await startLeader(), await startLeader(), await startLeader()] as const;
  const { calls, clock } = peerCalls({ addressesMax: 2 });
  const [first, second, third] = nodes;
  for (const { at } of [first, second, first, third]) {
    await calls.produce(at, { records: recordsOf("a"), writeConcern: "all" });
    await clock.advance(10);
  }
  const streams = (): number[] => nodes.map(({ server }) => server.streams);
  await until("a stream ends", () => streams().includes(0));
  expect(streams()).toEqual([1, 0, 1]);
});

test("a connection whose call has failed is closed once it has been unused for long enough", async () => {
  const { at, logs } = await startLeader();
  const { calls, clock } = peerCalls({ idleMsMax: 1000 });
  for (let round = 0; round < 2; round += 1) {
    logs.delete.mockImplementationOnce(async () => {
      await clock.advance(5000);
      throw new ProglogError("no-quorum", "Too few answer.");
    });
    await expect(
      calls.call(at.rpcAddr, "deleteLog", { log: "orders" }, relayed),
    ).rejects.toMatchObject({ code: "no-quorum" });
    await clock.advance(999);
    expect(calls.addresses).toBe(1);
    await clock.advance(501);
    expect([calls.addresses, clock.timerCount]).toEqual([0, 0]);
  }
});

test("close ends a node's own request to join, leaves no timer, and refuses further calls", async () => {
  const { address, world } = await startLoopback();
  const { calls, clock } = peerCalls();
  await calls.call(address, "status", { isLocal: true });
  const join = vi.spyOn(world.cluster, "join").mockReturnValue(new Promise(() => undefined));
  let hasFailed = false;
  const request = { clusterId: null, member: one, wasMember: false };
  calls.join(address, request, { isOwn: true }).catch(() => (hasFailed = true));
  await until("the request arrives", () => join.mock.calls.length === 1);
  await calls.close();
  await until("the request fails", () => hasFailed);
  expect(clock.timerCount).toBe(0);
  await expect(calls.call(address, "status", { isLocal: true })).rejects.toMatchObject({
    code: "unavailable",
  });
});
