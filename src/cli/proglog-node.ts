/**
 * The program behind `bin/proglog-node.js`. It runs the command line with the real process as its
 * context, and ends the process with the exit code of the command.
 *
 * This module runs on import. It loads the agent only to start a node or a gateway, so that
 * `--help` and usage errors are fast.
 */
import { readFileSync } from "node:fs";
import { hostname } from "node:os";
import { createInterface } from "node:readline/promises";
import { isatty } from "node:tty";
import { fileURLToPath } from "node:url";

import { containerMemoryBytes } from "../agent/options/memory.ts";
import { systemClock } from "../common/system.ts";
import { decodeText } from "../common/text/decode.ts";
import { version } from "../gen/version.ts";
import { runCommandLine } from "./command-line.ts";
import type { ProcessContext } from "./process-context.ts";
import { standardOutput, stopBlocking } from "./proglog-node/log-output.ts";
import { hasTerminal, listenForStop } from "./proglog-node/stop-request.ts";
import { closeLostTerminals } from "./terminal-hangup.ts";
import { writeText } from "./terminal-text.ts";

const root = new URL("../../", import.meta.url);
const lastOutputMs = 1000;

/** Reads a line from the terminal. Empty if the terminal closes. */
async function ask(question: string): Promise<string> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  try {
    return await new Promise<string>((resolve) => {
      terminal.once("close", () => {
        resolve("");
      });
      void terminal.question(question).then(resolve, () => {
        resolve("");
      });
    });
  } finally {
    terminal.close();
  }
}

function tellStarter(): void {
  // Errors are ignored. If the parent has ended, the message can't be sent, but the closed channel
  // stops this process anyway.
  process.send?.("serving", undefined, undefined, () => undefined);
}

/**
 * Ends the process when its last output is written. If nobody reads the output, the process ends
 * after a second anyway.
 */
function exit(code: number): void {
  process.exitCode = code;
  const end = (): void => {
    process.exit();
  };
  process.stdout.write("", end);
  systemClock.setTimer(lastOutputMs, end);
}

const context: ProcessContext = {
  env: process.env,
  hostname: hostname(),
  memoryBytes: containerMemoryBytes(),
  version,
  clock: systemClock,
  get logTarget() {
    // A node that fails also says why on standard error, and must not wait for a reader there.
    stopBlocking(process.stderr);
    return standardOutput(process.stdout);
  },
  isTerminal: isatty(1),
  readFile: (path) => decodeText(readFileSync(path), `The file ${path}`),
  print: (line) => {
    writeText(process.stdout, `${line}\n`);
  },
  complain: (line) => {
    writeText(process.stderr, `proglog-node: ${line}\n`);
  },
  ...(isatty(0) && isatty(1) ? { ask } : {}),
  listenForStop: () => listenForStop(process, hasTerminal()),
  ...(process.connected ? { tellStarter } : {}),
  keepFilesPrivate: () => void process.umask(0o077),
  onUncaught: (handle) => {
    process.on("uncaughtException", handle);
  },
  exit,
  nodeProgram: [process.execPath, fileURLToPath(new URL("bin/proglog-node.js", root))],
  startNode: async (options, logger, signal) => {
    const { startNode } = await import("../agent/node.ts");
    return startNode(options, logger, signal);
  },
  startGateway: async (options, logger) => {
    const { startGateway } = await import("../agent/gateway.ts");
    return startGateway(options, logger);
  },
};

// A reader such as `head` can close the pipe early. That isn't an error.
process.stdout.on("error", () => undefined);
process.stderr.on("error", () => undefined);

process.on("exit", closeLostTerminals);

// The clock's timers don't keep a process alive. This open port does, until the command has ended.
const { port1: hold } = new MessageChannel();
hold.start();
hold.ref();

// The exit code if the process ends before the command does.
process.exitCode = 1;
void runCommandLine(process.argv.slice(2), context).then(exit);
