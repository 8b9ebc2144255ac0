/** If standard output can't take the lines of a node's log, they wait in memory or are dropped. */
import { describe, expect, test } from "vitest";

import { LogOutput } from "../../../src/cli/proglog-node/log-output.ts";
import type { LogTarget } from "../../../src/cli/proglog-node/log-output.ts";
import type { Clock } from "../../../src/common/clock.ts";

interface Scene {
  readonly output: LogOutput;
  readonly written: string[];
  readonly dropped: number[];
  /** Whether writes fail. */
  isFull: boolean;
  /** Runs the timers that are set. */
  tick: () => void;
}

function scene(canRecover: boolean): Scene {
  const timers: (() => void)[] = [];
  const clock: Clock = {
    now: () => 0,
    wallNow: () => 0,
    setTimer: (_delayMs, fire) => {
      timers.push(fire);
      return { cancel: () => undefined };
    },
    defer: () => undefined,
  };
  const written: string[] = [];
  const dropped: number[] = [];
  const target: LogTarget = {
    write: (bytes, done) => {
      if (made.isFull) done(new Error("ENOSPC"), 0);
      else {
        // A part at a time, as on a disk that is almost full.
        const count = Math.ceil(bytes.length / 2);
        written.push(bytes.toString("utf8", 0, count));
        done(undefined, count);
      }
    },
    writeLast: (bytes) => void written.push(bytes.toString()),
    canRecover,
  };
  const output = new LogOutput(target, clock);
  output.onRoom = (count) => void dropped.push(count);
  const made: Scene = {
    output,
    written,
    dropped,
    isFull: true,
    tick: () => {
      for (const fire of timers.splice(0)) fire();
    },
  };
  return made;
}

describe("a full disk", () => {
  test("delays lines until it has room", () => {
    const full = scene(true);
    full.output.write("first line\n");
    full.output.write("second line\n");
    full.tick();
    expect(full.written).toEqual([]);
    full.isFull = false;
    full.tick();
    expect(full.written.join("")).toBe("first line\nsecond line\n");
    expect(full.dropped).toEqual([]);
  });

  test("drops lines that don't fit into memory, and reports their number later", () => {
    const full = scene(true);
    const line = `${"x".repeat(1024 * 1024 - 1)}\n`;
    for (let count = 0; count < 10; count += 1) full.output.write(line);
    full.isFull = false;
    full.tick();
    expect(full.written.join("")).toBe(line.repeat(4));
    expect(full.dropped).toEqual([6]);
    full.output.write("goes on\n");
    expect(full.written.join("").endsWith("goes on\n")).toBe(true);
    expect(full.dropped).toEqual([6]);
  });
});

test("a reader that is gone for good costs neither time nor memory", async () => {
  const gone = scene(false);
  gone.output.write("lost\n");
  gone.isFull = false;
  gone.output.write("lost too\n");
  gone.tick();
  await gone.output.idle();
  gone.output.flush();
  expect(gone.written).toEqual([]);
});
