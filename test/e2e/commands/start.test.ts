/**
 * How the process of a node ends. The node is a fake that does what the test needs.
 */
import { EventEmitter } from "node:events";

import { describe, expect, test } from "vitest";

import type { RunningNode } from "../../../src/agent/running-node.ts";
import { StartError } from "../../../src/agent/start-error.ts";
import { runCommandLine } from "../../../src/cli/command-line.ts";
import type { ProcessContext } from "../../../src/cli/process-context.ts";
import type { LogTarget } from "../../../src/cli/proglog-node/log-output.ts";
import { listenForStop } from "../../../src/cli/proglog-node/stop-request.ts";
import type { Clock } from "../../../src/common/clock.ts";

/** A clock whose timers only run when the test fires them. */
class HandClock implements Clock {
  readonly timers: { readonly delayMs: number; readonly fire: () => void }[] = [];

  now(): number {
    return 0;
  }

  wallNow(): number {
    return 0;
  }

  setTimer(delayMs: number, fire: () => void): { cancel: () => void } {
    this.timers.push({ delayMs, fire });
    return { cancel: () => undefined };
  }

  defer(): void {}
}

interface Scene {
  readonly signals: EventEmitter & { connected?: boolean };
  readonly clock: HandClock;
  readonly complaints: string[];
  readonly exit: Promise<number>;
}

interface Settings {
  readonly isChild?: boolean;
  readonly hasTerminal?: boolean;
  /** Receives the warnings and errors of the log. Without it, the log is silent. */
  readonly writeLog?: LogTarget["write"];
}

function begin(
  startNode: ProcessContext["startNode"],
  { isChild = false, hasTerminal = false, writeLog }: Settings = {},
): Scene {
  const signals: Scene["signals"] = new EventEmitter();
  signals.connected = isChild;
  const clock = new HandClock();
  const complaints: string[] = [];
  const level = writeLog === undefined ? "silent" : "warn";
  const exit = runCommandLine(["--log-level", level, "--shutdown-timeout-ms", "2000"], {
    env: {},
    hostname: "h",
    version: "0",
    clock,
    logTarget: {
      write: writeLog ?? (() => undefined),
      writeLast: () => undefined,
      canRecover: true,
    },
    isTerminal: false,
    readFile: () => "",
    print: () => undefined,
    complain: (line) => void complaints.push(line),
    listenForStop: () => listenForStop(signals, hasTerminal),
    onUncaught: () => undefined,
    exit: () => undefined,
    nodeProgram: ["unused"],
    startNode,
    startGateway: async () => never,
  });
  return { signals, clock, complaints, exit };
}

function runningNode(parts: Partial<RunningNode>): RunningNode {
  return {
    id: "1",
    name: "h",
    clusterId: null,
    httpAddr: "127.0.0.1:1",
    rpcAddr: "127.0.0.1:2",
    status: async () => never,
    onMembership: () => () => undefined,
    dataDirectory: "d",
    close: async () => undefined,
    failed: new Promise(() => undefined),
    ...parts,
  };
}

const never = new Promise<never>(() => undefined);

async function untilListening(signals: EventEmitter): Promise<void> {
  await expect.poll(() => signals.listenerCount("SIGTERM")).toBe(1);
}

describe("a node's process", () => {
  test.each(["SIGTERM", "SIGINT"])("closes the node and exits with 0 at %s", async (signal) => {
    let closed = 0;
    const close = async (): Promise<void> => void (closed += 1);
    const { signals, exit, complaints } = begin(async () => runningNode({ close }));
    await untilListening(signals);
    signals.emit(signal);
    expect(await exit).toBe(0);
    expect(closed).toBe(1);
    expect(complaints).toEqual([]);
  });

  test("stops the node at SIGHUP only if it was started on a terminal", async () => {
    const onTerminal = begin(async () => runningNode({}), { hasTerminal: true });
    await untilListening(onTerminal.signals);
    onTerminal.signals.emit("SIGHUP");
    expect(await onTerminal.exit).toBe(0);
    let closed = 0;
    const close = async (): Promise<void> => void (closed += 1);
    const detached = begin(async () => runningNode({ close }));
    await untilListening(detached.signals);
    detached.signals.emit("SIGHUP");
    await new Promise((resolve) => setImmediate(resolve));
    expect(closed).toBe(0);
    detached.signals.emit("SIGTERM");
    expect(await detached.exit).toBe(0);
  });

  test("stops in order if a closing terminal and its shell both send SIGHUP", async () => {
    let closed = 0;
    const close = async (): Promise<void> => {
      await new Promise((resolve) => setImmediate(resolve));
      closed += 1;
    };
    const { signals, exit } = begin(async () => runningNode({ close }), { hasTerminal: true });
    await untilListening(signals);
    signals.emit("SIGHUP");
    signals.emit("SIGHUP");
    expect([await exit, closed]).toEqual([0, 1]);
  });

  test("closes a node that was still starting at the signal", async () => {
    let started: (node: RunningNode) => void = () => undefined;
    let closed = 0;
    const starting = new Promise<RunningNode>((resolve) => (started = resolve));
    const { signals, exit } = begin(async () => starting);
    await untilListening(signals);
    signals.emit("SIGTERM");
    started(runningNode({ close: async () => void (closed += 1) }));
    expect(await exit).toBe(0);
    expect(closed).toBe(1);
  });

  test("exits with 1 at a second signal while the node is closing", async () => {
    const { signals, exit } = begin(async () => runningNode({ close: async () => never }));
    await untilListening(signals);
    signals.emit("SIGINT");
    signals.emit("SIGTERM");
    expect(await exit).toBe(1);
  });

  test.each([
    ["a signal", "SIGTERM", never, []],
    ["a failure", "none", Promise.resolve(new Error("EIO")), ["The node had to stop: EIO"]],
  ])(
    "exits with 1 and says so if the node doesn't close in time after %s",
    async (_reason, signal, failed, complaints) => {
      const scene = begin(async () => runningNode({ close: async () => never, failed }));
      await untilListening(scene.signals);
      scene.signals.emit(signal);
      await expect.poll(() => scene.clock.timers.length).toBe(1);
      expect(scene.clock.timers[0]?.delayMs).toBe(2000);
      scene.clock.timers[0]?.fire();
      expect(await scene.exit).toBe(1);
      const late = expect.stringContaining("didn't stop within 2000 ms") as string;
      expect(scene.complaints).toEqual([...complaints, late]);
    },
  );

  test("closes the node and exits with 1 if the node fails", async () => {
    let closed = 0;
    const failed = Promise.resolve(new Error("fdatasync failed"));
    const close = async (): Promise<void> => void (closed += 1);
    const { exit, complaints } = begin(async () => runningNode({ close, failed }));
    expect(await exit).toBe(1);
    expect(closed).toBe(1);
    expect(complaints).toEqual(["The node had to stop: fdatasync failed"]);
  });

  test("exits with 1 and prints one line if the node can't start", async () => {
    const { exit, complaints } = begin(async () => {
      throw new StartError("127.0.0.1:5000 is in use;\nchoose another --http-addr.");
    });
    expect(await exit).toBe(1);
    expect(complaints).toEqual(["127.0.0.1:5000 is in use; choose another --http-addr."]);
  });

  test("logs how many lines it dropped, once its output has room again", async () => {
    const written: string[] = [];
    const unfinished: (() => void)[] = [];
    const writeLog: LogTarget["write"] = (bytes, done) => {
      unfinished.push(() => {
        written.push(bytes.toString());
        done(undefined, bytes.length);
      });
    };
    const startNode: ProcessContext["startNode"] = async (_options, logger) => {
      // Four of these lines fit into memory.
      const filler = "x".repeat(1_000_000);
      for (let count = 0; count < 7; count += 1) logger.warn({ filler }, "long-line");
      return runningNode({});
    };
    const { signals, exit } = begin(startNode, { writeLog });
    await expect.poll(() => unfinished.length).toBe(1);
    while (unfinished.length > 0) unfinished.shift()?.();
    const lines = written.join("").trimEnd().split("\n");
    expect(lines.length).toBe(5);
    expect(lines[4]).toMatch(/"level":"warn".*"lines":3,"msg":"log-lines-dropped"/);
    signals.emit("SIGTERM");
    expect(await exit).toBe(0);
  });

  test("stops if the command that started it has gone", async () => {
    const { signals, exit } = begin(async () => runningNode({}), { isChild: true });
    await untilListening(signals);
    signals.emit("disconnect");
    expect(await exit).toBe(0);
  });
});
