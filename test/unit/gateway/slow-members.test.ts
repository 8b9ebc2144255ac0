/** A gateway's reads from members that wait for the bucket, hang, or are behind a slow link. */
import { describe, expect, onTestFinished, test, vi } from "vitest";

import type { CallLimits } from "../../../src/client/grpc/node-calls.ts";
import { sleep } from "../../../src/common/clock.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { systemBudget } from "../../../src/common/system.ts";
import { gatewayCall } from "../../../src/gateway/call.ts";
import { GatewayLogs } from "../../../src/gateway/logs.ts";
import { GatewayMembers } from "../../../src/gateway/members.ts";
import type { ReadOptions } from "../../../src/service/api.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { PulledBatches } from "../../../src/testing/simulated/pulled-batches.ts";
import { ManualClock } from "../client/manual-clock.ts";
import { anybody } from "../service/calls.ts";
import { GatewayWorld } from "./gateway-world.ts";

const value = Buffer.from("x");
const page = { from: { kind: "earliest" }, limit: 2, bytesMax: 1000 } as const;

/** @param delayMs How long the nth read takes. A stream's first batch is always quick. */
async function start(memberCount: number, delayMs: (nth: number) => number) {
  const [world, clock] = [new GatewayWorld(memberCount), new ManualClock()];
  const tries: CallLimits[] = [];
  const link = { isThin: false, statusMs: 0 };
  const wait = async (limits: CallLimits): Promise<void> => {
    const ms = delayMs(tries.push(limits) - 1);
    limits.onSent?.(() => () => link.isThin);
    await sleep(clock, Math.min(ms, limits.timeoutMs), limits.signal);
    if (ms > limits.timeoutMs) throw new ProglogError("unavailable", "No answer.");
  };
  const to = world.to.bind(world);
  world.answers.listKeys = async () => ({ records: [], next: null });
  world.to = (address) => ({
    ...to(address),
    read: async (request, limits) =>
      wait(limits).then(async () => to(address).read(request, limits)),
    call: async (name, request, limits) => {
      if (name === "listKeys") await wait(limits);
      if (name === "status" && link.statusMs > 0) await sleep(clock, link.statusMs);
      return to(address).call(name, request, limits);
    },
    consumeBatches: ({ offset: from }) => {
      let next = from;
      return new PulledBatches(async () => {
        const offset = next++;
        if (offset > 0) await wait({ timeoutMs: Infinity });
        const records = encodeRecords([{ value: Buffer.from(`${offset}`) }]);
        return { value: { offset, count: 1, timestampMs: offset, records } };
      }, vi.fn());
    },
  });
  const common = { channels: world, peers: world, clock, random: new SeededRandom(1) };
  const logger = { info: vi.fn(), warn: vi.fn() };
  const members = new GatewayMembers({ ...common, join: ["cluster:1"], logger });
  members.start();
  onTestFinished(() => members.close());
  await clock.advance(1000);
  const own = { members, budget: systemBudget, nodeName: "gw", requestTimeoutMs: 10_000 };
  const logs = new GatewayLogs({ ...common, ...own });
  const call = gatewayCall({ logs, members, peers: world, cluster: undefined as never });
  const reads = {
    "a record": async (options: ReadOptions = {}) => logs.default.read(0, options),
    "a page of keys": async (options: ReadOptions = {}) =>
      call("listKeys", { log: "shop" }, { ...anybody, beforeCold: options.beforeCold }),
    "a page of records": async (options: ReadOptions = {}) =>
      logs.default.list({ ...page, ...options }),
  };
  /** How a read stands after some time. */
  const after = async (ms: number, read: Promise<unknown>): Promise<string> => {
    let state = "open";
    read.then(
      () => (state = "served"),
      (error: unknown) => (state = ProglogError.from(error).code),
    );
    await clock.advance(ms);
    return state;
  };
  return { world, log: logs.default, reads, tries, link, after };
}

describe.each(["a record", "a page of keys", "a page of records"] as const)("%s", (kind) => {
  test.each([1, 3, 5])("is served if each of %i members takes nine seconds", async (count) => {
    const { reads, after } = await start(count, () => 9000);
    expect(await after(9100, reads[kind]())).toBe("served");
  });

  test("comes from another member if the first one's disk hangs", async () => {
    const { reads, after } = await start(3, (nth) => (nth === 0 ? Infinity : 1));
    expect(await after(1100, reads[kind]())).toBe("served");
  });

  test("stops counting as a local read once it's late, and fails at the request timeout", async () => {
    const { reads, after } = await start(3, () => Infinity);
    const beforeCold = vi.fn(async () => undefined);
    const read = reads[kind]({ beforeCold });
    await after(100, read);
    expect(beforeCold).toHaveBeenCalledOnce();
    expect(await after(10_000, read)).toBe("unavailable");
  });
});

test("a late read still counts as a local one while all members are busy", async () => {
  const { reads, after, link } = await start(3, () => 300);
  link.statusMs = 200;
  await after(1000, Promise.resolve());
  const beforeCold = vi.fn(async () => undefined);
  expect(await after(400, reads["a record"]({ beforeCold }))).toBe("served");
  expect(beforeCold).not.toHaveBeenCalled();
});

test.each([
  [true, 7, 10],
  [true, 12, 13],
  [false, 7, 2],
])(
  "a key's newest record needs a stream unless it's whole: %s, at %i",
  async (isWhole, at, next) => {
    const { log, after, world } = await start(1, () => 1);
    const batch = { offset: at, count: 1, timestampMs: 1, records: encodeRecords([{ value }]) };
    world.answers.readKey = async () => ({ batches: [batch], isWhole });
    const read = log.list({ ...page, match: { key: "k", last: 1 } });
    await after(50, read);
    expect(await read).toMatchObject(
      isWhole ? { records: [{ offset: at }], next, endOffset: next } : { next },
    );
  },
);

test("the first answer cancels the other tries, and no further one starts", async () => {
  const { reads, after, tries } = await start(3, () => 1500);
  await after(5000, reads["a record"]());
  expect(tries.map(({ signal }) => signal?.aborted)).toEqual([true, true]);
});

test("an answer that is arriving over a thin link isn't asked for again", async () => {
  const { reads, after, tries, link } = await start(3, () => 8000);
  link.isThin = true;
  expect([await after(8000, reads["a record"]()), tries.length]).toEqual(["served", 1]);
});

test("a read doesn't wait for a member that has stopped answering altogether", async () => {
  const { reads, after, world } = await start(1, () => Infinity);
  const read = reads["a record"]();
  expect(await after(2000, read)).toBe("open");
  world.kill(world.member(0));
  expect(await after(700, read)).toBe("unavailable");
});

test.each([
  [3, "offset-trimmed"],
  [1, "data-damaged"],
] as const)("with %i members, a late %s is the read's error", async (count, code) => {
  const { reads, after, world } = await start(count, (nth) => (nth === 0 ? 1500 : Infinity));
  for (const { readErrors } of world.members) readErrors.push(new ProglogError(code, "No."));
  expect(await after(1700, reads["a record"]())).toBe(code);
});

test("a full page doesn't look like the last one if the log has just grown", async () => {
  const { log, after, world } = await start(1, () => 1);
  world.grow(5);
  const read = log.list({ ...page, limit: 12 });
  await after(50, read);
  expect(await read).toMatchObject({ next: 12, endOffset: 15 });
});
