/**
 * The program behind `bin/proglog.js`. It runs the command line with the real process as its
 * context, and ends the process with the exit code of the command.
 *
 * This module runs on import. It loads the client only to talk to a cluster, so that `--help`,
 * usage errors and completions are fast.
 */
import { fstatSync } from "node:fs";
import { hostname } from "node:os";
import { isatty } from "node:tty";

import { systemClock, systemRandom } from "../common/system.ts";
import { version } from "../gen/version.ts";
import { hasTerminal, listenForStop } from "./proglog-node/stop-request.ts";
import { runProglog } from "./proglog/command-line.ts";
import { errorLineOf } from "./proglog/error-line.ts";
import { exitCodes } from "./proglog/exit-codes.ts";
import type { ProglogContext } from "./proglog/process-context.ts";
import { standardOutput } from "./standard-output.ts";
import { closeLostTerminals } from "./terminal-hangup.ts";
import { clearLine, writeText } from "./terminal-text.ts";

function complain(line: string): void {
  writeText(process.stderr, `proglog: ${line}\n`);
}

/**
 * True once a command runs. Printing the help doesn't count. When a command ends, all its output
 * has been written or abandoned, so the process can end at once.
 */
let isCommand = false;

const context: ProglogContext = {
  env: process.env,
  version,
  hostname: hostname(),
  clock: systemClock,
  random: systemRandom,
  // A getter, because merely reading `process.stdin` can open it.
  get stdin() {
    return process.stdin;
  },
  isInputPiped: () => {
    const input = fstatSync(0);
    return !input.isFile() && !input.isCharacterDevice();
  },
  ...standardOutput(),
  terminals: { stdin: isatty(0), stderr: isatty(2) },
  complain,
  writeError: (text, done) => {
    const own = text.startsWith(clearLine) ? clearLine : "";
    if (own !== "") process.stderr.write(own);
    writeText(process.stderr, text.slice(own.length), done);
  },
  listenForStop: () => {
    isCommand = true;
    return listenForStop(process, hasTerminal());
  },
  exit: (code) => {
    process.exit(code);
  },
  connect: async (options) => {
    const { Client } = await import("../client/client.ts");
    return new Client(options);
  },
};

// A reader such as `head` can close the pipe early. `Output` handles this.
process.stdout.on("error", () => undefined);
process.stderr.on("error", () => undefined);
process.on("exit", closeLostTerminals);
process.on("uncaughtException", (error) => {
  complain(`This is a bug in proglog: ${errorLineOf(error)}`);
  process.exit(exitCodes.couldNot);
});

// The clock's timers don't keep the process alive. This open port does, until the command has
// ended.
const { port1: hold } = new MessageChannel();
hold.start();
hold.ref();

// The exit code if the process ends before the command does.
process.exitCode = exitCodes.couldNot;
void runProglog(process.argv.slice(2), context).then((code) => {
  process.exitCode = code;
  if (isCommand) process.exit();
  process.stdout.write("", () => {
    process.exit();
  });
});
