/** Calls are spread over connections, so that no connection breaks from too many reset calls. */
import { EventEmitter } from "node:events";

import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";

import { ConnectionPool } from "../../../src/wire/connection-pool.ts";
import { ManualClock } from "../client/manual-clock.ts";

/** What a server with nghttp2's defaults allows. */
const resetsAllowed = 1000;

/** The statuses of the calls whose stream grpc-js resets. */
const resetting: readonly status[] = [
  status.CANCELLED,
  status.DEADLINE_EXCEEDED,
  status.RESOURCE_EXHAUSTED,
  status.INTERNAL,
];

class FakeConnection {
  callsMax = 0;
  calls = 0;
  resets = 0;
  isDropped = false;

  /** The number of calls that ended because the connection was closed. */
  broken = 0;
  closed = Promise.resolve();

  async drop(): Promise<void> {
    this.isDropped = true;
    this.broken = this.calls;
    return this.closed;
  }
}

class FakeCall extends EventEmitter {
  readonly connection: FakeConnection;

  constructor(connection: FakeConnection) {
    super();
    this.connection = connection;
    connection.calls += 1;
    connection.callsMax = Math.max(connection.callsMax, connection.calls);
  }

  end(code: status): void {
    this.connection.calls -= 1;
    if (resetting.includes(code)) this.connection.resets += 1;
    this.emit("status", { code });
  }
}

function spread(clock = new ManualClock()): {
  readonly calls: ConnectionPool<FakeConnection>;
  readonly made: FakeConnection[];
  readonly start: () => FakeCall;
} {
  const made: FakeConnection[] = [];
  const calls = new ConnectionPool(() => {
    const connection = new FakeConnection();
    made.push(connection);
    return connection;
  }, clock);
  return { calls, made, start: () => calls.start((connection) => new FakeCall(connection)) };
}

test("a connection on which the caller was refused is replaced after a second", async () => {
  const clock = new ManualClock();
  const { made, start } = spread(clock);
  const running = start();
  for (let nth = 0; nth < 3; nth += 1) start().end(status.UNAUTHENTICATED);
  expect(made).toHaveLength(1);
  await clock.advance(1000);
  start().end(status.UNAUTHENTICATED);
  expect(made.map(({ isDropped }) => isDropped)).toEqual([false, false]);
  running.end(status.OK);
  await clock.advance(1000);
  start().end(status.OK);
  await clock.advance(1000);
  start().end(status.OK);
  expect(made.map(({ isDropped }) => isDropped)).toEqual([true, true, false]);
  expect(made.map(({ broken }) => broken)).toEqual([0, 0, 0]);
});

test("calls that end by themselves share one connection", () => {
  const { made, start } = spread();
  for (let nth = 0; nth < 5000; nth += 1) {
    const call = start();
    call.end(nth % 2 === 0 ? status.OK : status.OUT_OF_RANGE);
  }
  expect(made).toHaveLength(1);
});

test("no connection gets too many resets, whether calls are cancelled together or in turn", () => {
  const { calls, made, start } = spread();
  const append = start();
  for (let nth = 0; nth < 3000; nth += 1) start().end(status.CANCELLED);
  const together = Array.from({ length: 3000 }, start);
  for (const call of together) call.end(status.CANCELLED);
  for (const { resets } of made) expect(resets).toBeLessThan(resetsAllowed);
  expect(append.connection.isDropped).toBe(false);
  expect(made.length).toBeLessThan(12);
  append.end(status.OK);
  expect(calls.connections).toBeLessThanOrEqual(1);
});

test.each(resetting)("calls that end with status %i count as resets", (code) => {
  const { made, start } = spread();
  for (let nth = 0; nth < 3000; nth += 1) start().end(code);
  for (const { resets } of made) expect(resets).toBeLessThan(resetsAllowed);
});

test("a connection that isn't needed is closed after its last call, not before", () => {
  const { calls, made, start } = spread();
  const together = Array.from({ length: 2000 }, start);
  expect(made.length).toBeGreaterThan(1);
  for (const call of together) call.end(status.OK);
  expect(made.map(({ broken }) => broken)).toEqual(made.map(() => 0));
  expect(calls.connections).toBe(1);
});

test("drop() waits for connections that were already closing", async () => {
  const { calls, made, start } = spread();
  start();
  let close = (): void => undefined;
  for (const connection of made) {
    connection.closed = new Promise((resolve) => {
      close = resolve;
    });
  }
  void calls.drop();
  let isClosed = false;
  const again = calls.drop().then(() => {
    isClosed = true;
  });
  await new Promise((resolve) => setImmediate(resolve));
  expect(isClosed).toBe(false);
  close();
  await again;
});

test("an idle connection stays open if no other one has room", () => {
  const { made, start } = spread();
  const append = start();
  for (let nth = 0; nth < resetsAllowed; nth += 1) start().end(status.CANCELLED);
  for (let nth = 0; nth < 100; nth += 1) start().end(status.OK);
  expect(made).toHaveLength(2);
  append.end(status.OK);
});

test("after drop(), a call gets a connection that is closed at once", async () => {
  const { calls, made, start } = spread();
  start();
  await calls.drop();
  start();
  expect(made.map(({ isDropped }) => isDropped)).toEqual([true, true]);
  expect(calls.connections).toBe(0);
});
