/**
 * One node of `proglog-node cluster`, in its own process.
 *
 * The process has its own process group, so Ctrl-C reaches only the command, which then stops the
 * nodes properly. An IPC channel connects the node to the command. When the node has started, it
 * says so over the channel. If the command is killed, the channel closes, and the node stops.
 */
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { closeSync, fstatSync, mkdirSync, openSync, readSync } from "node:fs";
import { join, resolve } from "node:path";

import { printableValue } from "../../agent/options/option-kinds.ts";
import { optionTable } from "../../agent/options/option-table.ts";
import { environmentNameOf } from "../../agent/options/options.ts";
import type { OptionKey } from "../../agent/options/options.ts";
import { quoted, withVariable } from "../shell-quoting.ts";

export interface ChildNodeOptions {
  readonly name: string;
  /** Contains the node's log file, and its data in a subdirectory. */
  readonly directory: string;
  readonly httpAddr: string;
  readonly rpcAddr: string;
  /** Flags in addition to those for the node's name, directory and addresses. */
  readonly flags: readonly string[];
  /** The flags that replace `flags` when a person starts the node again while the others run. */
  readonly flagsAgain: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly program: readonly [string, ...string[]];
}

/** Options that the command decides, so the nodes must not get them from the environment. */
const ownKeys: readonly OptionKey[] = [
  "nodeName",
  "dataDir",
  "slotsDir",
  "httpAddr",
  "rpcAddr",
  "probeAddr",
  "advertiseHttpAddr",
  "advertiseRpcAddr",
  "kafkaAddr",
  "advertiseKafkaAddr",
  "join",
  "bootstrap",
  // The `proglog` command reads its TLS files from the same variables, so they may name a client's
  // certificate rather than a node's.
  "tls",
  "tlsCert",
  "tlsKey",
  "tlsCa",
];

const lastWordsBytesMax = 4096;

export class ChildNode {
  readonly name: string;
  readonly httpAddr: string;
  readonly rpcAddr: string;
  readonly logPath: string;
  /** The shell command with which a person can start the node again, from any directory. */
  readonly commandAgain: string;
  /** Resolves when the process has ended, with its exit code or signal: "code 1", "SIGKILL". */
  readonly ended: Promise<string>;
  readonly #child: ChildProcess;
  /** Size of the log file before this run. Earlier runs have written to the same file. */
  readonly #logStart: number;
  #isRunning = true;
  #hasServed = false;

  /** Starts the process. */
  constructor(options: ChildNodeOptions) {
    const { name, directory, httpAddr, rpcAddr } = options;
    this.name = name;
    this.httpAddr = httpAddr;
    this.rpcAddr = rpcAddr;
    this.logPath = join(directory, "node.log");
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    const [program, ...first] = options.program;
    const own = ["--node-name", name, "--data-dir", resolve(dataDirectoryIn(directory))];
    const addresses = ["--http-addr", httpAddr, "--rpc-addr", rpcAddr];
    const words = [...options.program, "start", ...own, ...addresses, ...options.flagsAgain];
    const settings = settingsIn(options.env).map(withVariable);
    this.commandAgain = [...settings, ...words.map(quoted)].join(" ");
    const log = openSync(this.logPath, "a", 0o600);
    this.#logStart = fstatSync(log).size;
    this.#child = spawn(program, [...first, "start", ...own, ...addresses, ...options.flags], {
      detached: true,
      stdio: ["ignore", log, log, "ipc"],
      env: childEnvironment(options.env),
    });
    closeSync(log);
    this.#child.once("message", () => {
      this.#hasServed = true;
    });
    this.ended = new Promise((end) => {
      this.#child.once("exit", (code, signal) => {
        this.#isRunning = false;
        end(signal ?? `code ${String(code)}`);
      });
      this.#child.once("error", (error) => {
        this.#isRunning = false;
        end(error.message);
      });
    });
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /**
   * True once the node has started to serve requests at its addresses, even if it has ended since.
   * Until then, another process may answer at these addresses.
   */
  get hasServed(): boolean {
    return this.#hasServed;
  }

  get isServing(): boolean {
    return this.#hasServed && this.#isRunning;
  }

  /** Asks the node to stop. */
  stop(): void {
    // On Windows, each signal ends a process at once. A node that serves obeys the closed channel.
    const canAsk = this.#hasServed && this.#child.connected;
    if (process.platform === "win32" && canAsk) this.#child.disconnect();
    else if (this.#isRunning) this.#child.kill("SIGTERM");
  }

  kill(): void {
    if (this.#isRunning) this.#child.kill("SIGKILL");
  }

  /**
   * The error that the node printed before it ended. If it didn't print one, the last line of its
   * log.
   */
  lastWords(): string {
    const log = openSync(this.logPath, "r");
    try {
      const position = Math.max(this.#logStart, fstatSync(log).size - lastWordsBytesMax);
      const buffer = Buffer.alloc(lastWordsBytesMax);
      const text = buffer.toString("utf8", 0, readSync(log, buffer, 0, buffer.length, position));
      const lines = text.trimEnd().split("\n");
      // Log events of the shutdown can follow the error.
      const complaint = lines.findLast((line) => line.startsWith("proglog-node: "));
      return complaint ?? lines.at(-1) ?? "";
    } finally {
      closeSync(log);
    }
  }
}

/** The data directory of a node, given the directory that contains its log file. */
export function dataDirectoryIn(directory: string): string {
  return join(directory, "data");
}

/**
 * The command's environment without the variables of `ownKeys`, and with a larger thread pool for
 * disk and DNS calls.
 */
function childEnvironment(env: ChildNodeOptions["env"]): Record<string, string | undefined> {
  const own = new Set(ownKeys.map(environmentNameOf));
  const kept = Object.entries(env).filter(([name]) => !own.has(name));
  // A process can't resize its own thread pool.
  return { UV_THREADPOOL_SIZE: "16", ...Object.fromEntries(kept) };
}

/**
 * The options that the node gets from the command's environment, as `NAME=value` for a shell.
 * Options that contain a secret are left out, because the result is printed.
 */
function settingsIn(env: ChildNodeOptions["env"]): string[] {
  const rows = new Map(
    Object.entries(optionTable).map(([key, row]) => [environmentNameOf(key), row]),
  );
  return Object.entries(childEnvironment(env)).flatMap(([name, value]) => {
    const row = rows.get(name);
    const isShown = row !== undefined && value !== undefined;
    return isShown && printableValue(row, value) === value ? [`${name}=${value}`] : [];
  });
}
