import { describe, expect, onTestFinished, test, vi } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import type { LeaderHint } from "../../../../src/common/errors.ts";
import { systemClock } from "../../../../src/common/system.ts";
import type { ProduceResponse } from "../../../../src/gen/log/v1/log.ts";
import { GrpcPeerCalls } from "../../../../src/rpc/peer/peer-calls.ts";
import type { PeerCallOptions } from "../../../../src/rpc/peer/peer-calls.ts";
import { Access } from "../../../../src/security/access.ts";
import type { CursorsService } from "../../../../src/service/api.ts";
import { accessContent } from "../../../support/security/tokens.ts";
import { ManualClock } from "../../client/manual-clock.ts";
import {
  ask,
  detailsOf,
  failureOf,
  produceRequest,
  recordsOf,
  startLoopback,
  until,
} from "../loopback.ts";
import type { Loopback } from "../loopback.ts";
import { startProxy } from "../peer/peer-net.ts";

const relayed = { isForwarded: true };

function peerCalls(options: Partial<PeerCallOptions> = {}): GrpcPeerCalls {
  const calls = new GrpcPeerCalls({ clock: systemClock, options });
  onTestFinished(() => calls.close());
  return calls;
}

function hint(rpcAddr: string) {
  return { id: "leader", name: "leader", rpcAddr, httpAddr: "" };
}

/** Starts a follower that relays writes to the leader. */
async function startFollower(leader: Loopback): Promise<Loopback> {
  const follower = await startLoopback();
  follower.log.leader = hint(leader.address);
  follower.log.peers = peerCalls();
  return follower;
}

test("a follower relays a Produce to the leader", async () => {
  const leader = await startLoopback();
  const follower = await startFollower(leader);
  await leader.log.produce({ records: recordsOf("first") });
  const receipt = await ask<ProduceResponse>((answer) =>
    follower.logClient.produce(produceRequest("second"), answer),
  );
  expect(receipt.offset).toBe(1n);
  expect(leader.log.at(1).value.toString()).toBe("second");
  expect(leader.log.requests[1]).toMatchObject({ forwarded: true, relay: false });
});

test("the leader's error reaches the follower's client with all its details", async () => {
  const leader = await startLoopback();
  const follower = await startFollower(leader);
  const error = await failureOf(
    ask((answer) => follower.logClient.produce(produceRequest("a", 5), answer)),
  );
  expect(detailsOf(error).info).toMatchObject({
    reason: "expected-offset-mismatch",
    metadata: { actualOffset: "0", outcome: "not_applied", retryable: "false" },
  });
});

test("if the leader refuses the follower's token, the client gets unavailable", async () => {
  const leader = await startLoopback({ access: new Access(accessContent) });
  const follower = await startFollower(leader);
  const error = await failureOf(
    ask((answer) => follower.logClient.produce(produceRequest("a"), answer)),
  );
  expect(detailsOf(error).info).toMatchObject({
    reason: "unavailable",
    metadata: { outcome: "not_applied", retryable: "true" },
  });
  expect(error.details).toContain("access file");
});

test("a former leader doesn't relay an append that was relayed to it", async () => {
  const last = await startLoopback();
  const former = await startFollower(last);
  const produce = peerCalls().produce(hint(former.address), { records: recordsOf("a") });
  await expect(produce).rejects.toMatchObject({
    code: "not-leader",
    outcome: "not_applied",
    fields: { leader: { rpcAddr: last.address } },
  });
  expect(last.log.requests).toEqual([]);
});

test("appends from one turn of the event loop share a few messages, and each gets its own offsets", async () => {
  const leader = await startLoopback();
  const calls = peerCalls();
  const receipts = await Promise.all(
    Array.from({ length: 1000 }, async (_, ordinal) =>
      calls.produce(hint(leader.address), { records: recordsOf(`${ordinal}`, "and one more") }),
    ),
  );
  for (const [ordinal, receipt] of receipts.entries()) {
    expect(receipt.count).toBe(2);
    expect(leader.log.at(receipt.offset).value.toString()).toBe(`${ordinal}`);
  }
  expect(new Set(receipts.map(({ offset }) => offset)).size).toBe(1000);
  expect(leader.log.requests.length).toBeLessThan(10);
  expect(leader.server.streams).toBe(1);
});

test("an append with an expected offset is relayed alone", async () => {
  const leader = await startLoopback();
  const calls = peerCalls();
  const at = hint(leader.address);
  const results = await Promise.allSettled([
    calls.produce(at, { records: recordsOf("a") }),
    calls.produce(at, { records: recordsOf("b"), expectedOffset: 1 }),
    calls.produce(at, { records: recordsOf("c"), expectedOffset: 9 }),
    calls.produce(at, { records: recordsOf("d") }),
  ]);
  expect(results.map(({ status }) => status)).toEqual([
    ...["fulfilled", "fulfilled", "rejected", "fulfilled"],
  ]);
  expect(leader.log.endOffset).toBe(3);
});

test("an append that's too large for the leader doesn't fail others in the same message", async () => {
  const leader = await startLoopback({ options: { recordBytesMax: 100 } });
  const calls = peerCalls();
  const at = hint(leader.address);
  const results = await Promise.allSettled([
    calls.produce(at, { records: recordsOf("a") }),
    calls.produce(at, { records: recordsOf("x".repeat(200)) }),
    calls.produce(at, { records: recordsOf("b") }),
  ]);
  expect(results[0]?.status).toBe("fulfilled");
  expect(results[1]).toMatchObject({ reason: { code: "record-too-large" } });
  expect(results[2]?.status).toBe("fulfilled");
  expect(leader.log.endOffset).toBe(2);
});

test("malformed records are refused before they are relayed, and others aren't affected", async () => {
  const leader = await startLoopback();
  const calls = peerCalls();
  const at = hint(leader.address);
  const bad = calls.produce(at, { records: Buffer.from("nonsense") });
  const good = calls.produce(at, { records: recordsOf("a") });
  await expect(bad).rejects.toMatchObject({ code: "invalid-request" });
  expect(await good).toMatchObject({ offset: 0 });
});

test("if the leader dies, appends that were sent to it have an unknown outcome", async () => {
  const leader = await startLoopback();
  leader.log.hold();
  const proxy = await startProxy(leader.port);
  const calls = peerCalls();
  const at = hint(`127.0.0.1:${proxy.port}`);
  const pending = calls.produce(at, { records: recordsOf("a") });
  pending.catch(() => undefined);
  await until("the append is under way", () => leader.log.requests.length === 1);
  await proxy.close();
  await expect(pending).rejects.toMatchObject({ code: "outcome-unknown", outcome: "unknown" });
  const next = calls.produce(at, { records: recordsOf("b") });
  await expect(next).rejects.toMatchObject({ code: "unavailable", outcome: "not_applied" });
  leader.log.release();
});

test("if the leader dies, appends that filled the connection's buffer have an unknown outcome", async () => {
  const leader = await startLoopback();
  leader.log.hold();
  const proxy = await startProxy(leader.port);
  const calls = peerCalls();
  const at = hint(`127.0.0.1:${proxy.port}`);
  // An append with a producer has a message of its own, so these fill the buffer several times.
  const appends = Array.from({ length: 100 }, async (_, sequence) =>
    calls
      .produce(at, { records: recordsOf("a"), producer: { id: "p/a", sequence } })
      .catch((error: unknown) => ProglogError.from(error).outcome),
  );
  await until("all appends are under way", () => leader.log.requests.length === 100);
  await proxy.close();
  expect(await Promise.all(appends)).toEqual(appends.map(() => "unknown"));
  leader.log.release();
});

test("a stopping leader answers the appends that it accepted, and the others aren't applied", async () => {
  const leader = await startLoopback();
  leader.log.hold();
  const calls = peerCalls();
  const at = hint(leader.address);
  const taken = calls.produce(at, { records: recordsOf("a") });
  await until("the append is under way", () => leader.log.requests.length === 1);
  const closed = leader.server.close();
  const late = calls.produce(at, { records: recordsOf("b") });
  late.catch(() => undefined);
  await new Promise((resolve) => {
    setTimeout(resolve, 50);
  });
  leader.log.release();
  expect(await taken).toMatchObject({ offset: 0 });
  await expect(late).rejects.toMatchObject({ code: "unavailable", outcome: "not_applied" });
  await closed;
  expect(leader.log.endOffset).toBe(1);
});

test("the relay reconnects to a restarted leader", async () => {
  const leader = await startLoopback();
  const calls = peerCalls();
  const at = hint(leader.address);
  await calls.produce(at, { records: recordsOf("a") });
  await leader.server.close();
  const again = await startLoopback({ port: leader.port });
  await until("the stream is known to be gone", () => leader.server.streams === 0);
  const receipt = await retried(async () => calls.produce(at, { records: recordsOf("b") }));
  expect(receipt).toMatchObject({ offset: 0 });
  expect(again.log.endOffset).toBe(1);
});

/** Tries again for up to 10 s if the attempt fails as not applied. */
async function retried<Result>(attempt: () => Promise<Result>): Promise<Result> {
  const endMs = Date.now() + 10_000;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      const mayRetry = error instanceof ProglogError && error.outcome === "not_applied";
      if (!mayRetry || Date.now() > endMs) throw error;
    }
  }
}

test("nothing is sent to a leader that doesn't accept the stream in time", async () => {
  const leader = await startLoopback();
  const proxy = await startProxy(leader.port);
  proxy.setStalled(true);
  const calls = peerCalls({ relayConnectMsMax: 200 });
  const produce = calls.produce(hint(`127.0.0.1:${proxy.port}`), { records: recordsOf("a") });
  await expect(produce).rejects.toMatchObject({ code: "unavailable", outcome: "not_applied" });
  expect(leader.log.requests).toEqual([]);
  await proxy.close();
});

test("an append that ran out of time before it was sent isn't sent later", async () => {
  const leader = await startLoopback();
  const proxy = await startProxy(leader.port);
  proxy.setStalled(true);
  const calls = peerCalls({ relayConnectMsMax: 20_000 });
  const at = hint(`127.0.0.1:${proxy.port}`);
  const late = calls.produce(at, { records: recordsOf("late"), timeoutMs: 1 });
  await expect(late).rejects.toMatchObject({ code: "unavailable", outcome: "not_applied" });
  proxy.setStalled(false);
  expect(await calls.produce(at, { records: recordsOf("next") })).toMatchObject({ offset: 0 });
  expect(leader.log.endOffset).toBe(1);
  await proxy.close();
});

test("an append without an answer in time has an unknown outcome", async () => {
  const leader = await startLoopback();
  leader.log.hold();
  const calls = peerCalls();
  const produce = calls.produce(hint(leader.address), { records: recordsOf("a"), timeoutMs: 10 });
  await expect(produce).rejects.toMatchObject({ code: "outcome-unknown" });
  leader.log.release();
});

test("an append over the limit of bytes in flight is refused as overloaded", async () => {
  const leader = await startLoopback();
  leader.log.hold();
  const calls = peerCalls({ relayBytesMax: 2500 });
  const at = hint(leader.address);
  const records = recordsOf(Buffer.alloc(1000));
  const waiting = [calls.produce(at, { records }), calls.produce(at, { records })];
  await expect(calls.produce(at, { records })).rejects.toMatchObject({
    code: "overloaded",
    outcome: "not_applied",
  });
  leader.log.release();
  await Promise.all(waiting);
});

test("after close, sent appends have an unknown outcome and unsent ones aren't applied", async () => {
  const leader = await startLoopback();
  leader.log.hold();
  const calls = peerCalls();
  const sent = calls.produce(hint(leader.address), { records: recordsOf("a") });
  sent.catch(() => undefined);
  await until("the append is under way", () => leader.log.requests.length === 1);
  const unsent = calls.produce(hint(leader.address), { records: recordsOf("b") });
  unsent.catch(() => undefined);
  await calls.close();
  await expect(sent).rejects.toMatchObject({ code: "outcome-unknown" });
  await expect(unsent).rejects.toMatchObject({ code: "unavailable", outcome: "not_applied" });
  leader.log.release();
});

test("appends that wait for all copies don't delay other appends", async () => {
  const leader = await startLoopback({ options: { streamRecordsInFlightMax: 2 } });
  const produce = leader.log.produce.bind(leader.log);
  vi.spyOn(leader.log, "produce").mockImplementation(async (request, options) =>
    request.writeConcern === undefined ? produce(request, options) : new Promise(() => undefined),
  );
  const calls = peerCalls();
  const patient = [1, 2, 3].map(async () =>
    calls.produce(hint(leader.address), { records: recordsOf("a"), writeConcern: "all" }),
  );
  const failures = patient.map(async (append) => expect(append).rejects.toThrow());
  await new Promise((resolve) => setTimeout(resolve, 100));
  const quick = calls.produce(hint(leader.address), { records: recordsOf("b"), timeoutMs: 1000 });
  expect(await quick).toMatchObject({ offset: 0 });
  await calls.close();
  await Promise.all(failures);
});

test("appends that wait for all copies can't use up the limit of bytes", async () => {
  const options = { recordBytesMax: 1000, messageBytesMax: 1000, appendBytesInFlightMax: 1000 };
  const leader = await startLoopback({ options });
  const produce = leader.log.produce.bind(leader.log);
  vi.spyOn(leader.log, "produce").mockImplementation(async (request, terms) =>
    request.writeConcern === undefined ? produce(request, terms) : new Promise(() => undefined),
  );
  const calls = peerCalls();
  const records = recordsOf("x".repeat(300));
  const request = { records, writeConcern: "all" } as const;
  const first = expect(calls.produce(hint(leader.address), request)).rejects.toThrow();
  const second = calls.produce(hint(leader.address), request);
  await expect(second).rejects.toMatchObject({ code: "overloaded" });
  expect(await calls.produce(hint(leader.address), { records })).toMatchObject({ offset: 0 });
  await calls.close();
  await first;
});

describe("the connection to the leader", () => {
  const idleMs = 60_000;
  const timeoutMs = 50 * idleMs;
  const claim = { type: "claim", log: "default", name: "a", holder: "one" } as const;
  const cursor = { log: "default", name: "a", id: 1, offset: 0, lag: 0, epoch: 1, movedAt: "" };
  const waiting = {
    "an append": async (calls: GrpcPeerCalls, to: LeaderHint) =>
      calls.produce(to, { records: recordsOf("a"), timeoutMs }),
    "an append that waits for all copies": async (calls: GrpcPeerCalls, to: LeaderHint) =>
      calls.produce(to, { records: recordsOf("a"), timeoutMs, writeConcern: "all" }),
    "a claim": async (calls: GrpcPeerCalls, to: LeaderHint) =>
      calls.call(to.rpcAddr, "changeCursor", { ...claim, waitMs: timeoutMs }, relayed),
  };

  /** Connections that are closed after a while, by a clock that the test moves. */
  function patientCalls(addressesMax: number) {
    const clock = new ManualClock();
    // The deadlines of calls over the network are real times.
    clock.wallNow = () => systemClock.wallNow();
    const calls = new GrpcPeerCalls({ clock, options: { idleMsMax: idleMs, addressesMax } });
    onTestFinished(() => calls.close());
    return { calls, clock };
  }

  /** A leader that answers appends and claims only once the test says so. */
  async function slowLeader() {
    let free = (): void => undefined;
    const isFree = new Promise<void>((resolve) => (free = resolve));
    const calls: unknown[] = [];
    const change: CursorsService["change"] = async (request) => {
      calls.push(request);
      return isFree.then(() => ({ ...cursor, holder: "one" }));
    };
    const leader = await startLoopback({ cursors: { change } });
    const produce = leader.log.produce.bind(leader.log);
    vi.spyOn(leader.log, "produce").mockImplementation(async (request, options) => {
      calls.push(request);
      return isFree.then(async () => produce(request, options));
    });
    return { at: hint(leader.address), server: leader.server, calls, free };
  }

  test.each(Object.entries(waiting))("stays open while %s waits, however long", async (_, call) => {
    const leader = await slowLeader();
    const { calls, clock } = patientCalls(1);
    const answer = call(calls, leader.at);
    answer.catch(() => undefined);
    await until("the call arrives", () => leader.calls.length === 1);
    await clock.advance(10 * idleMs);
    // There is no room for another address either.
    const other = calls.call("127.0.0.1:1", "status", { isLocal: true });
    await expect(other).rejects.toMatchObject({ code: "overloaded" });
    leader.free();
    expect(await answer).toMatchObject({ offset: 0 });
    await clock.advance(2 * idleMs);
    expect([calls.addresses, clock.timerCount]).toEqual([0, 0]);
    await until("no stream is left", () => leader.server.streams === 0);
    expect(await call(calls, leader.at)).toBeDefined();
  });

  test("is used again by calls that follow each other", async () => {
    const leader = await startLoopback();
    const { calls, clock } = patientCalls(2);
    for (let count = 0; count < 5; count += 1) {
      await calls.produce(hint(leader.address), { records: recordsOf("a") });
      await clock.advance(idleMs - 1);
      expect([calls.addresses, leader.server.streams]).toEqual([1, 1]);
    }
    await clock.advance(idleMs);
    expect(calls.addresses).toBe(0);
    await until("the stream ends", () => leader.server.streams === 0);
  });
});

test("a claim that a follower passes on may wait longer than other changes", async () => {
  const cursor = { log: "default", name: "a", id: 1, offset: 0, lag: 0, epoch: 1, movedAt: "" };
  let free = (): void => undefined;
  const isFree = new Promise<void>((resolve) => (free = resolve));
  const change = async () => isFree.then(() => ({ ...cursor, holder: "one" }));
  const leader = await startLoopback({ cursors: { change } });
  const calls = peerCalls({ changeMsMax: 200 });
  const claim = { type: "claim", log: "default", name: "a", holder: "one" } as const;
  const to = hint(leader.address);
  const patient = calls.call(to.rpcAddr, "changeCursor", { ...claim, waitMs: 60_000 }, relayed);
  patient.catch(() => undefined);
  await expect(calls.call(to.rpcAddr, "changeCursor", claim, relayed)).rejects.toMatchObject({
    outcome: "unknown",
  });
  free();
  expect(await patient).toMatchObject(cursor);
});

test("the leader learns that the caller of a claim has gone", async () => {
  let isOver = false;
  const change: CursorsService["change"] = async (_, signal) =>
    new Promise((_resolve, reject) => {
      signal?.addEventListener("abort", () => {
        isOver = true;
        reject(signal.reason as Error);
      });
      leaving.abort(new ProglogError("unavailable", "The client has disconnected."));
    });
  const leader = await startLoopback({ cursors: { change } });
  const leaving = new AbortController();
  const claim = {
    type: "claim",
    log: "default",
    name: "a",
    holder: "one",
    waitMs: 60_000,
  } as const;
  const claimed = peerCalls().call(leader.address, "changeCursor", claim, {
    signal: leaving.signal,
  });
  await expect(claimed).rejects.toThrow();
  // Otherwise the leader would give the cursor to a worker that isn't there.
  await until("the claim is over", () => isOver);
});

test("a former leader doesn't relay a change that was relayed to it", async () => {
  const former = await startLoopback();
  const next = { ...hint("127.0.0.1:1"), httpAddr: "127.0.0.1:2" };
  former.world.voters = [...former.world.voters, next];
  former.world.leaderId = next.id;
  const refusal = { code: "not-leader", outcome: "not_applied", fields: { leader: next } };
  const deleted = peerCalls().call(former.address, "deleteLog", { log: "orders" }, relayed);
  await expect(deleted).rejects.toMatchObject(refusal);
});

test("calls that wait have their own limit, leave room for others, and end when the node stops", async () => {
  let waitingCount = 0;
  const change: CursorsService["change"] = async (_, signal) =>
    new Promise((_resolve, reject) => {
      waitingCount += 1;
      signal?.addEventListener("abort", () => reject(signal.reason as Error));
    });
  // More calls wait than one connection takes.
  const options = { callsInFlightMax: 1000, waitingCallsMax: 1100 };
  const { address, server } = await startLoopback({ cursors: { change }, options });
  const calls = peerCalls({ callMsMax: 60_000 });
  const claim = {
    type: "claim",
    log: "default",
    name: "a",
    holder: "one",
    waitMs: 60_000,
  } as const;
  const wait = async () =>
    calls.call(address, "changeCursor", claim, relayed).catch((error: unknown) => error);
  const waiting = Array.from({ length: options.waitingCallsMax }, wait);
  await until("all calls wait", () => waitingCount === waiting.length);
  expect(await wait()).toMatchObject({ code: "overloaded", outcome: "not_applied" });
  expect(await calls.call(address, "status", {})).toMatchObject({ quorum: true });
  await server.close();
  expect(await Promise.all(waiting)).toMatchObject(waiting.map(() => ({ code: "unavailable" })));
});
