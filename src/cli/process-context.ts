/**
 * Everything that the commands of `proglog-node` need from their process. src/cli/proglog-node.ts
 * passes the real process, and tests pass their own objects. No command uses the process directly.
 */
import type { GatewayOptions } from "../agent/options/gateway-options.ts";
import type { NodeOptions } from "../agent/options/options.ts";
import type { RunningGateway } from "../agent/running-gateway.ts";
import type { RunningNode } from "../agent/running-node.ts";
import type { Clock } from "../common/clock.ts";
import type { Logger } from "../observability/logger.ts";
import type { LogTarget } from "./proglog-node/log-output.ts";
import type { StopRequest } from "./proglog-node/stop-request.ts";

export interface ProcessContext {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly hostname: string;
  /** The limit of the process's container, if it has one. */
  readonly memoryBytes?: number;
  readonly version: string;
  readonly clock: Clock;
  /** Where the log of a node or a gateway goes. */
  readonly logTarget: LogTarget;
  /** True if standard output is a terminal. */
  readonly isTerminal: boolean;
  /** Returns the text of a file, or throws. */
  readonly readFile: (path: string) => string;
  /** Prints a line on standard output. */
  readonly print: (line: string) => void;
  /** Prints a line on standard error. */
  readonly complain: (line: string) => void;
  /** Asks the user. Absent without a terminal. */
  readonly ask?: (question: string) => Promise<string>;
  /** After the first call, signals ask the command to stop instead of ending the process. */
  readonly listenForStop: () => StopRequest;
  /** Reports that the node is serving. Absent unless another command started this process. */
  readonly tellStarter?: () => void;
  /** Makes the files that the process creates from now on private, even those of libraries. */
  readonly keepFilesPrivate?: () => void;
  /** Registers a handler for uncaught errors. Such errors then no longer end the process. */
  readonly onUncaught: (handle: (error: unknown) => void) => void;
  readonly exit: (code: number) => void;
  /** How to run `proglog-node` in a new process: the executable and its first arguments. */
  readonly nodeProgram: readonly [string, ...string[]];
  readonly startNode: (
    options: NodeOptions,
    logger: Logger,
    signal: AbortSignal,
  ) => Promise<RunningNode>;
  readonly startGateway: (options: GatewayOptions, logger: Logger) => Promise<RunningGateway>;
}

/** Runs a command, and resolves with the exit code for the process. */
export type Run = () => Promise<number>;

/** The exit codes of `proglog-node`. */
export const exitCodes = { asAsked: 0, couldNotRun: 1, usage: 2 } as const;
