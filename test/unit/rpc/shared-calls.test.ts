/** Both ends of the stream that frequent calls share, over gRPC, with scripted operations. */
import { credentials } from "@grpc/grpc-js";
import { expect, onTestFinished, test, vi } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { systemClock } from "../../../src/common/system.ts";
import { AnswerKind, LogClient, ReadKeyRequest } from "../../../src/gen/log/v1/log.ts";
import type { CallsResponse, SharedCall } from "../../../src/gen/log/v1/log.ts";
import type { RpcServerSettings } from "../../../src/rpc/server/server.ts";
import { Access } from "../../../src/security/access.ts";
import { Audit } from "../../../src/security/audit.ts";
import { SignedTokens } from "../../../src/security/signed-tokens.ts";
import { checkScope } from "../../../src/service/handlers.ts";
import type { Context } from "../../../src/service/handlers.ts";
import { CallStream } from "../../../src/wire/call-stream.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { NodeConnection } from "../../../src/wire/node-connection.ts";
import { shopContent, shopToken } from "../../support/security/provider.ts";
import { accessContent, tokenOf } from "../../support/security/tokens.ts";
import { ManualClock } from "../client/manual-clock.ts";
import { Collected, startLoopback, testClusterId, until } from "./loopback.ts";
import type { LoopbackSettings } from "./loopback.ts";

const token = "token-of-the-orders-service";
const terms = { timeoutMs: 60_000 };
const worker = { log: "orders", name: "q", worker: "w" };

function rulesWith(right: string) {
  return { tokens: [...accessContent.tokens, { name: "orders", right, token, logs: ["orders"] }] };
}

/** `readKey` answers at once, with as many bytes as `last` says. Other calls wait for the test. */
async function start(settings: LoopbackSettings = {}, caller = { token }) {
  const held: (Context & { readonly answer: () => void })[] = [];
  const call = (async (name: string, request: { last?: number }, context: Context) => {
    checkScope(request, context.scope);
    const records = Buffer.alloc(request.last ?? 0, "abc");
    if (name === "readKey")
      return { batches: [{ offset: 0, count: 1, timestampMs: 0, records }], isWhole: true };
    return new Promise<unknown>((resolve, reject) => {
      const answer = () => resolve({ lost: [], jobs: [], leaseMs: 1, waitedMs: 0, turn: "" });
      held.push({ ...context, answer });
      context.signal?.addEventListener("abort", () => reject(context.signal?.reason as Error));
    });
  }) as RpcServerSettings["call"];
  const node = await startLoopback({ call, ...settings });
  const cluster = { id: testClusterId };
  const connection = new NodeConnection(node.address, {
    clock: systemClock,
    credentials: () =>
      credentialsWith({ token: { token: async () => Promise.resolve(caller.token) } }),
    clusterId: () => cluster.id,
  });
  const shared = vi.spyOn(CallStream.prototype, "ask");
  onTestFinished(async () => {
    shared.mockRestore();
    await connection.drop();
  });
  const read = async (last?: number) => connection.call("readKey", { key: "k", last }, terms);
  while (shared.mock.calls.length === 0) await read();
  const unary = vi.spyOn(connection, "ask");
  const take = async (more = {}) =>
    connection.call("takeJobs", { ...worker, max: 1, waitMs: 1 }, { ...terms, ...more });
  const settle = async (more = {}) => connection.call("settleJobs", worker, { ...terms, ...more });
  const untilHeld = async (count: number) => until("the calls", () => held.length === count);
  return { ...node, connection, cluster, held, unary, read, take, settle, untilHeld };
}

const errorOf = async (call: Promise<unknown>) =>
  call.then(
    () => undefined,
    (error: unknown) => error,
  );

test("a call that waits holds up no other, and neither does a large answer", async () => {
  const { read, take, held, unary } = await start();
  const [waiting, large, small] = [take(), read(3_000_000), read(3)];
  expect(await Promise.race([waiting, large, small])).toBe(await small);
  const records = (await large).batches[0]?.records ?? new Uint8Array();
  expect(Buffer.alloc(3_000_000, "abc").equals(records)).toBe(true);
  held[0]?.answer();
  expect((await waiting).jobs).toEqual([]);
  expect(unary).not.toHaveBeenCalled();
});

test("a signal and a time limit each end one call, at the node too", async () => {
  const { take, settle, held, untilHeld, server } = await start();
  const stop = new AbortController();
  const calls = [take({ signal: stop.signal }), settle({ timeoutMs: 300 }), settle()].map(errorOf);
  await untilHeld(3);
  stop.abort("enough");
  expect(await calls[0]).toBe("enough");
  expect(await calls[1]).toMatchObject({ code: "outcome-unknown" });
  await until("two aborts", () => held.filter(({ signal }) => signal?.aborted).length === 2);
  held[2]?.answer();
  expect(await calls[2]).toBeUndefined();
  await until("the stream's end", () => server.streams === 0);
});

test("if the connection breaks, a change has an unknown outcome and isn't sent again", async () => {
  const { settle, held, untilHeld, connection, unary } = await start();
  const call = errorOf(settle());
  await untilHeld(1);
  await connection.drop();
  expect(await call).toMatchObject({ code: "outcome-unknown" });
  await until("the abort", () => held[0]?.signal?.aborted === true);
  expect(unary).not.toHaveBeenCalled();
});

test("a node that stops ends waits, answers started calls, and starts no more", async () => {
  const { take, settle, held, untilHeld, server } = await start();
  const [waiting, started] = [errorOf(take()), settle()];
  await untilHeld(2);
  const late = errorOf(settle());
  const closed = server.close();
  expect(await waiting).toMatchObject({ code: "unavailable", outcome: "not_applied" });
  expect(await late).toBeInstanceOf(ProglogError);
  held[1]?.answer();
  await Promise.all([started, closed]);
  expect(held).toHaveLength(2);
});

test.each([
  ["read", "orders", null],
  ["write", "payroll", "payroll"],
])("the right %s is refused a change of %s, with an audit line", async (right, log, shown) => {
  const info = vi.fn();
  const guard = { access: new Access(rulesWith(right)), audit: new Audit({ info }, systemClock) };
  const { connection, unary, held } = await start(guard);
  const error = await errorOf(connection.call("settleJobs", { ...worker, log }, terms));
  expect(error).toMatchObject({ code: "permission-denied" });
  const line = {
    caller: "orders",
    operation: "settleJobs",
    log: shown,
    result: "permission-denied",
  };
  expect(info.mock.calls).toMatchObject([[line, "audit"]]);
  expect([unary.mock.calls, held]).toEqual([[], []]);
});

test.each([
  ["permission-denied", rulesWith("read")],
  ["unauthenticated", accessContent],
])("lost rights end a wait and later calls with %s, but no started call", async (code, rules) => {
  const access = new Access(rulesWith("write"));
  const { take, settle, held, untilHeld } = await start({ access });
  const [waiting, started] = [errorOf(take()), settle()];
  await untilHeld(2);
  access.replace(access.nextRules(rules));
  expect(await Promise.all([waiting, errorOf(settle())])).toMatchObject([{ code }, { code }]);
  held[1]?.answer();
  await started;
  await until("the end of all visits", () => access.contexts.size === 0);
});

test("a wait outlives the stream's token, if the caller has a newer one", async () => {
  const [access, caller] = [new Access(rulesWith("write")), { token }];
  const { take, held, untilHeld } = await start({ access }, caller);
  caller.token = tokenOf("write");
  const waiting = take();
  await untilHeld(1);
  access.replace(access.nextRules(accessContent));
  await Promise.race([waiting, untilHeld(2)]);
  held[1]?.answer();
  expect((await waiting).jobs).toEqual([]);
});

test("no call starts after the stream's token has expired", async () => {
  const [access, clock] = [new Access(accessContent), new ManualClock()];
  const signed = new SignedTokens({ clock, readKeys: vi.fn(), logger: console });
  const rules = access.nextRules(shopContent);
  signed.trust(rules.issuers);
  access.replace(rules, signed);
  const caller = { token: await shopToken({ exp: clock.wallNow() / 1000 }) };
  const { read } = await start({ access }, caller);
  await clock.advance(60_000);
  expect(await errorOf(read())).toMatchObject({ code: "unauthenticated" });
});

test("calls count towards the node's limits, and an overload keeps the stream", async () => {
  const options = { callsInFlightMax: 1, waitingCallsMax: 1 };
  const { take, settle, unary } = await start({ options });
  for (const call of [take, settle]) {
    void errorOf(call());
    expect(await errorOf(call())).toMatchObject({ code: "overloaded", outcome: "not_applied" });
  }
  expect(unary).not.toHaveBeenCalled();
});

test("a caller with more calls than a stream takes gets all answers", async () => {
  const { read } = await start();
  const answers = await Promise.all(Array.from({ length: 1040 }, async (_, at) => read(at)));
  expect(answers.filter(({ batches }, at) => batches[0]?.records.length !== at)).toEqual([]);
});

test("each call has its own trace and mark of a relay", async () => {
  const begin = vi.fn();
  const { settle, held, untilHeld } = await start({ tracer: { begin } as never });
  const traceparent = `a=b,00-${"a".repeat(32)}-${"b".repeat(16)}-01`;
  for (const more of [{ traceparent, isForwarded: true }, {}]) void errorOf(settle(more));
  await untilHeld(2);
  expect(held.map(({ isForwarded }) => isForwarded)).toEqual([true, false]);
  expect(begin.mock.calls.slice(-2)).toMatchObject(
    [traceparent, undefined].map((one) => [{ name: "log.v1.Log/SettleJobs", traceparents: [one] }]),
  );
});

test("a caller that has chosen another cluster no longer uses its stream", async () => {
  const { cluster, read } = await start();
  cluster.id = testClusterId.replace("c0", "d0");
  expect(await errorOf(read())).toMatchObject({ fields: { callerClusterId: cluster.id } });
});

async function rawStream(calls: readonly Partial<SharedCall>[]) {
  const client = new LogClient((await start()).address, credentials.createInsecure());
  onTestFinished(() => client.close());
  const stream = client.calls();
  const answers = new Collected<CallsResponse>(stream);
  const failure = new Promise((resolve) => stream.on("status", ({ details }) => resolve(details)));
  const request = Buffer.from(ReadKeyRequest.encode({ key: "k" }).finish());
  const plain = { method: "ReadKey", request, timeoutMs: 0, traceparent: "", isForwarded: false };
  stream.end({ calls: calls.map((call, id) => ({ id, ...plain, ...call })) });
  await answers.end();
  const all = answers.messages.flatMap((message) => message.answers).sort((a, b) => a.id - b.id);
  return { kinds: all.map(({ kind }) => kind), failure: await failure };
}

test("a generated client can use the stream, and a bad call harms no other", async () => {
  const bad = [
    { method: "DeleteLog" },
    { request: Buffer.alloc(17_000) },
    { request: Buffer.from([255]) },
  ];
  const { DECLINED, ERROR, RESPONSE } = AnswerKind;
  expect((await rawStream([...bad, {}])).kinds).toEqual([DECLINED, DECLINED, ERROR, RESPONSE]);
});

test.each([
  ["is in use", 1, [{}, { id: 0 }]],
  ["at most 64 KiB", 0, [{ request: Buffer.alloc(66_000) }]],
  ["at most 1024 calls", 1024, Array.from({ length: 1025 }, () => ({}))],
])('a stream ends with "%s" after %i answers', async (text, count, calls) => {
  const { kinds, failure } = await rawStream(calls);
  expect([kinds.length, failure]).toEqual([count, expect.stringContaining(text)]);
});
