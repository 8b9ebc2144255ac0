/**
 * How a gateway serves readers that wait, and how long it waits for its members. The test moves the
 * clock. In most tests, a gateway asks its members for their state only once, so it learns of new
 * records only by following the log.
 */
import { describe, expect, onTestFinished, test } from "vitest";

import type { NodeCalls } from "../../../src/client/grpc/node-calls.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { WorkBudget } from "../../../src/common/work-budget.ts";
import type { LogRecord } from "../../../src/common/record.ts";
import { KnownBounds } from "../../../src/gateway/known-bounds.ts";
import { GatewayLog } from "../../../src/gateway/log.ts";
import { GatewayMembers } from "../../../src/gateway/members.ts";
import { PulledBatches } from "../../../src/testing/simulated/pulled-batches.ts";
import { ManualClock } from "../client/manual-clock.ts";
import { randomFrom } from "../storage/simulated.ts";
import { GatewayWorld } from "./gateway-world.ts";

const once = 60_000;
const waitMs = 5_000;
const requestTimeoutMs = 500;

interface Scene {
  readonly world: GatewayWorld;
  readonly clock: ManualClock;
  readonly members: GatewayMembers;
  readonly log: GatewayLog;
  /** Calls of all members that the test has replaced. */
  readonly replaced: Partial<NodeCalls>;
}

/** A gateway that knows the members of the world. */
async function begin(memberCount = 1, named?: KnownBounds): Promise<Scene> {
  const world = new GatewayWorld(memberCount);
  const clock = new ManualClock();
  const replaced: Partial<NodeCalls> = {};
  const channels = {
    to: (address: string) => ({ ...world.to(address), ...replaced }),
    keepOnly: () => undefined,
    close: async () => Promise.resolve(),
  };
  const common = { channels, clock, random: randomFrom(1) };
  const members = new GatewayMembers({
    ...common,
    join: ["cluster:1"],
    logger: { info: () => undefined, warn: () => undefined },
    options: { askMs: once, urgentAskMs: 5, joinMs: once },
  });
  members.start();
  onTestFinished(() => members.close());
  await clock.advance(100);
  expect(members.answeringCount).toBe(memberCount);
  const log = new GatewayLog({
    ...common,
    members,
    peers: world,
    nodeName: "gw",
    lane: new WorkBudget(clock).lane("reads"),
    requestTimeoutMs,
    named: named && { id: 7, bounds: named, check: async () => Promise.resolve() },
  });
  return { world, clock, members, log, replaced };
}

/** A read, and how it has ended so far: with the record's offset or the code of an error. */
class Reading {
  result: unknown;

  constructor(read: Promise<LogRecord>) {
    read.then(
      ({ offset }) => (this.result = offset),
      (error: unknown) => (this.result = ProglogError.from(error).code),
    );
  }
}

describe("a reader that waits", () => {
  test("hears of its record at once, however many have waited before", async () => {
    const { world, clock, log } = await begin();
    for (let offset = 10; offset < 14; offset += 1) {
      const reading = new Reading(log.read(offset, { waitMs }));
      await clock.advance(0);
      expect(world.openStreams).toBe(1);
      world.grow(1);
      await clock.advance(0);
      expect(reading.result).toBe(offset);
      expect(world.openStreams).toBe(0);
    }
  });

  test("hears of its record although others, who wait for earlier or later ones, have left", async () => {
    const { world, clock, log } = await begin();
    const distant = new Reading(log.read(9_000, { waitMs: 50 }));
    await clock.advance(50);
    expect(distant.result).toBe("offset-out-of-range");
    const short = new Reading(log.read(12, { waitMs: 20 }));
    const [next, later] = [10, 12].map((offset) => new Reading(log.read(offset, { waitMs })));
    await clock.advance(20);
    expect(short.result).toBe("offset-out-of-range");
    world.grow(1);
    await clock.advance(0);
    expect([next?.result, later?.result]).toEqual([10, undefined]);
    world.grow(2);
    await clock.advance(0);
    expect(later?.result).toBe(12);
    expect(world.openStreams).toBe(0);
  });

  test("doesn't wait for a record that is there", async () => {
    const { clock, log } = await begin();
    const reading = new Reading(log.read(3, { waitMs }));
    await clock.advance(0);
    expect(reading.result).toBe(3);
  });

  test("gets an error in time if its record can't be read any more", async () => {
    const { world, clock, log } = await begin();
    const reading = new Reading(log.read(10, { waitMs }));
    await clock.advance(0);
    world.grow(1);
    world.kill(world.member(0));
    await clock.advance(waitMs + 2 * requestTimeoutMs);
    expect(reading.result).toBe("unavailable");
  });

  test("isn't given a record that the members have deleted since another reader got it", async () => {
    const { world, clock, log } = await begin();
    const waiting = [0, 1].map(() => new Reading(log.read(10, { waitMs })));
    await clock.advance(0);
    world.grow(1);
    await clock.advance(0);
    expect(waiting.map(({ result }) => result)).toEqual([10, 10]);
    world.startOffset = 11;
    const late = new Reading(log.read(10, { waitMs }));
    await clock.advance(0);
    expect(late.result).toBe("offset-trimmed");
  });

  test("ends when its log is deleted", async () => {
    const bounds = new KnownBounds();
    bounds.noteEnd(10);
    const { clock, log } = await begin(1, bounds);
    const reading = new Reading(log.read(10, { waitMs }));
    await clock.advance(0);
    expect(reading.result).toBeUndefined();
    bounds.noteGone();
    await clock.advance(0);
    expect(reading.result).toBe("offset-out-of-range");
  });
});

test("a gateway stops following the log when the last waiting reader has left", async () => {
  const { world, clock, log } = await begin();
  const leaving = new AbortController();
  const { signal } = leaving;
  const waiting = [10, 11].map((offset) => new Reading(log.read(offset, { waitMs, signal })));
  await clock.advance(0);
  expect(world.openStreams).toBe(1);
  leaving.abort(new ProglogError("unavailable", "The reader has left."));
  await clock.advance(0);
  expect(waiting.map(({ result }) => result)).toEqual(["unavailable", "unavailable"]);
  expect(world.openStreams).toBe(0);
});

test("a stream survives any number of short breaks, as long as records come between them", async () => {
  const { world, clock, log } = await begin();
  const offsets: number[] = [];
  let error: unknown;
  const stop = new AbortController();
  const request = { from: { kind: "latest" }, follow: true, signal: stop.signal } as const;
  const reading = (async () => {
    for await (const { offset } of log.stream(request)) offsets.push(offset);
  })().catch((thrown: unknown) => (error = thrown));
  await clock.advance(0);
  for (let count = 1; count < 8; count += 1) {
    world.kill(world.member(0));
    await clock.advance(requestTimeoutMs / 5);
    world.member(0).isUp = true;
    world.grow(1);
    await clock.advance((requestTimeoutMs * 3) / 5);
    expect([offsets.length, error]).toEqual([count, undefined]);
  }
  world.kill(world.member(0));
  await clock.advance(3 * requestTimeoutMs);
  expect(error).toMatchObject({ code: "unavailable" });
  await reading;
});

test("a page or a range fails in time if the members take the request and don't answer", async () => {
  const { clock, log, replaced } = await begin(3);
  replaced.consumeBatches = () =>
    new PulledBatches(
      async () => new Promise(() => undefined),
      () => undefined,
    );
  const from = { kind: "earliest" } as const;
  const { signal } = new AbortController();
  const failures: unknown[] = [];
  const fail = (error: unknown): number => failures.push(ProglogError.from(error).code);
  for (const terms of [{}, { signal }]) {
    log.list({ from, limit: 1, bytesMax: 100, ...terms }).catch(fail);
    log
      .stream({ from, follow: false, ...terms })
      .next()
      .catch(fail);
  }
  await clock.advance(requestTimeoutMs + 50);
  expect(failures).toEqual(Array(4).fill("unavailable"));
});
