/**
 * Consumers that claim a cursor, while answers are late or lost. At most one worker at a time may
 * get records.
 */
import { describe, expect, test } from "vitest";

import { claimMs, clientKinds, CursorWorld } from "./world.ts";
import type { Trouble } from "./world.ts";

/** How often a worker renews its claim. */
const renewMs = 5000;
const late: Trouble = { lateMs: 900 };

describe.each(clientKinds)("over %s, a worker that is cut off from the leader", (kind) => {
  test.each([
    ["before its first renewal", [], 1000, claimMs],
    ["after a late answer to its claim", [late], 1000, claimMs],
    ["after a renewal", [], renewMs + 1000, renewMs + claimMs],
    ["after a late answer to a renewal", [undefined, late], renewMs + 1000, renewMs + claimMs],
  ] as const)("%s gets records only while it has its claim", async (_, troubles, cutMs, endMs) => {
    for (const next of ["nobody", "another worker", "a new leader"] as const) {
      const world = new CursorWorld();
      world.troubles.push(...troubles);
      const { clock } = world;
      // Renewals are due at multiples of their interval.
      await clock.advance(renewMs - (clock.now() % renewMs));
      const startMs = clock.now();
      const until = async (ms: number): Promise<void> => clock.advance(startMs + ms - clock.now());
      const worker = world.worker(kind);
      await until(cutMs);
      worker.way.isCut = true;
      const other = next === "another worker" ? world.worker(kind) : undefined;
      await until(endMs - 100);
      world.append("a");
      await until(endMs - 50);
      expect([worker.offsets, other?.offsets ?? []]).toEqual([[0], []]);
      await until(endMs + 50);
      world.append("b");
      await until(endMs + 800);
      expect([worker.offsets, other?.offsets ?? [0, 1]]).toEqual([[0], [0, 1]]);
      if (next === "a new leader") world.changeLeader();
      worker.way.isCut = false;
      await until(endMs + 10_000);
      const isHeld = next === "a new leader";
      expect(worker.offsets).toEqual(isHeld ? [0, 1] : [0]);
      expect(worker.error?.code).toBe(isHeld ? undefined : "cursor-taken");
    }
  });
});

describe.each(clientKinds)("over %s, a worker", (kind) => {
  test.each(["lost answer", "lost request"] as const)(
    "gets its records at once after a claim with a %s",
    async (trouble) => {
      const world = new CursorWorld();
      world.append("a");
      world.troubles.push(trouble);
      const worker = world.worker(kind);
      await world.clock.advance(1000);
      expect(worker.offsets).toEqual([0]);
      expect(worker.records[0]?.epoch).toBe(world.cursor?.epoch);
    },
  );

  test("keeps its claim for as long as it wants, even if some renewals fail", async () => {
    const world = new CursorWorld();
    const { clock } = world;
    const worker = world.worker(kind);
    await clock.advance(1000);
    const other = world.worker(kind);
    for (let minute = 0; minute < 10; minute += 1) {
      world.troubles.push("lost request", "lost answer", undefined, late);
      await clock.advance(60_000);
      world.append("a");
      await clock.advance(0);
      expect(worker.offsets).toHaveLength(minute + 1);
    }
    expect([other.offsets, other.error]).toEqual([[], undefined]);
    await worker.records[6]?.commit();
    await worker.leave();
    await clock.advance(1000);
    expect(other.offsets).toEqual([7, 8, 9]);
    expect(other.records[0]?.epoch).toBe(world.cursor?.epoch);
  });

  test("releases its claim when it leaves, and then is silent", async () => {
    const world = new CursorWorld();
    const { clock } = world;
    const worker = world.worker(kind);
    await clock.advance(12_000);
    expect(world.cursor?.holder).not.toBeNull();
    await worker.leave();
    expect(world.cursor?.holder).toBeNull();
    const { length } = world.requests;
    await clock.advance(120_000);
    expect([world.requests.length, clock.timerCount]).toEqual([length, 0]);
  });

  test("leaves within seconds while it is cut off", async () => {
    const world = new CursorWorld();
    const worker = world.worker(kind);
    await world.clock.advance(1000);
    worker.way.isCut = true;
    let hasLeft = false;
    void worker.leave().then(() => (hasLeft = true));
    await world.clock.advance(3000);
    expect(hasLeft).toBe(true);
  });

  test("gives up its place in the line if its signal aborts", async () => {
    const world = new CursorWorld();
    const { clock } = world;
    const stop = new AbortController();
    const first = world.worker(kind);
    await clock.advance(1000);
    const second = world.worker(kind, stop.signal);
    await clock.advance(1000);
    stop.abort(new Error("enough"));
    await clock.advance(0);
    expect(second.error).toEqual(new Error("enough"));
    await first.leave();
    await clock.advance(1000);
    expect(world.cursor?.holder).toBeNull();
  });

  test("starts at the start of the log if somebody deletes the cursor while it waits", async () => {
    const world = new CursorWorld();
    const { clock } = world;
    world.append("a", "b", "c");
    const first = world.worker(kind);
    await clock.advance(1000);
    const second = world.worker(kind);
    await first.records[1]?.commit();
    expect(world.cursor).toMatchObject({ offset: 2 });
    world.startOffset = 1;
    world.deleteCursor();
    await clock.advance(1000);
    expect(second.offsets).toEqual([1, 2]);
    await clock.advance(renewMs);
    expect(first.error).toMatchObject({ code: "unknown-cursor" });
  });

  test("waits if another reader creates and claims the cursor just before it", async () => {
    const world = new CursorWorld();
    world.append("a");
    world.deleteCursor();
    world.onChange = () => {
      if (world.cursor === undefined) world.createAndClaim();
    };
    const worker = world.worker(kind);
    await world.clock.advance(1000);
    expect([worker.offsets, worker.error]).toEqual([[], undefined]);
    await world.clock.advance(claimMs + 1000);
    expect(worker.offsets).toEqual([0]);
  });

  test("starts at the first record left if retention passes the cursor that it creates", async () => {
    const world = new CursorWorld();
    world.append("a", "b", "c");
    world.deleteCursor();
    world.onChange = () => (world.startOffset = 2);
    const worker = world.worker(kind);
    await world.clock.advance(1000);
    expect([worker.offsets, worker.error, world.cursor?.offset]).toEqual([[2], undefined, 2]);
  });

  test("starts at the oldest record if another reader had the new cursor, but never committed", async () => {
    const world = new CursorWorld();
    world.append("a", "b", "c");
    world.deleteCursor();
    world.onChange = ({ type }) => {
      if (type === "claim" && world.cursor?.epoch === 0) world.createAndClaim();
    };
    const worker = world.worker(kind);
    await world.clock.advance(1000);
    world.startOffset = 2;
    await world.clock.advance(claimMs + 1000);
    expect([worker.offsets, worker.error?.code]).toEqual([[2], undefined]);
  });

  test("doesn't skip trimmed records if somebody moves its new cursor before the claim", async () => {
    const world = new CursorWorld();
    world.append("a", "b", "c");
    world.deleteCursor();
    world.onChange = ({ type }) => {
      if (type !== "claim" || world.cursor?.offset !== 0) return;
      world.moveCursor(1);
      world.startOffset = 2;
    };
    const worker = world.worker(kind);
    await world.clock.advance(1000);
    expect([worker.offsets, worker.error?.code]).toEqual([[], "offset-trimmed"]);
    expect(world.cursor?.offset).toBe(1);
  });

  test("without a claim doesn't skip trimmed records if somebody moves its new cursor", async () => {
    const world = new CursorWorld();
    world.append("a", "b", "c");
    world.deleteCursor();
    world.troubles.push({ lateMs: 100 });
    const worker = world.worker(kind, undefined, false);
    await world.clock.advance(50);
    world.moveCursor(1);
    world.startOffset = 2;
    await world.clock.advance(1000);
    expect([worker.offsets, worker.error?.code]).toEqual([[], "offset-trimmed"]);
    expect(world.cursor?.offset).toBe(1);
  });

  test("doesn't skip trimmed records if somebody creates the cursor just before it", async () => {
    const world = new CursorWorld();
    world.append("a", "b", "c");
    world.deleteCursor();
    world.startOffset = 2;
    world.onChange = () => {
      if (world.cursor === undefined) world.createCursor(1);
    };
    const worker = world.worker(kind);
    await world.clock.advance(1000);
    expect([worker.offsets, worker.error?.code]).toEqual([[], "offset-trimmed"]);
    expect(world.cursor?.offset).toBe(1);
  });

  test("may commit its records in any order, and the cursor stays after the last one", async () => {
    const world = new CursorWorld();
    world.append("a", "b", "c");
    const worker = world.worker(kind);
    await world.clock.advance(1000);
    const [first, second, third] = worker.records;
    const together = Promise.all([second?.commit(), first?.commit()]);
    await world.clock.advance(1000);
    await together;
    expect(world.cursor).toMatchObject({ offset: 2 });
    const apart = third?.commit();
    await world.clock.advance(0);
    const late = first?.commit();
    await world.clock.advance(1000);
    await Promise.all([apart, late]);
    expect(world.cursor).toMatchObject({ offset: 3 });
  });

  test("repeats a commit whose answer is lost", async () => {
    const world = new CursorWorld();
    world.append("a", "b");
    const worker = world.worker(kind);
    await world.clock.advance(1000);
    world.troubles.push("lost answer", "lost request");
    const committed = worker.records[0]?.commit();
    await world.clock.advance(2000);
    await committed;
    expect(world.cursor).toMatchObject({ offset: 1 });
  });
});

describe.each(clientKinds)("over %s, a worker that ends during an outage", (kind) => {
  test("releases its claim afterwards", async () => {
    const world = new CursorWorld();
    const { clock } = world;
    const stop = new AbortController();
    const worker = world.worker(kind, stop.signal);
    await clock.advance(1000);
    worker.way.isCut = true;
    stop.abort();
    await clock.advance(10_000);
    const next = world.worker(kind);
    worker.way.isCut = false;
    world.append("a");
    await clock.advance(10_000);
    expect(next.offsets).toEqual([0]);
  });
});
