/**
 * Everything that the commands of `proglog` need from their process. src/cli/proglog.ts passes the
 * real process, and tests pass their own objects. No command uses the process directly.
 */
import type { Readable } from "node:stream";

import type { Client } from "../../client/client.ts";
import type { ClientOptions } from "../../client/grpc/options.ts";
import type { Clock } from "../../common/clock.ts";
import type { Random } from "../../common/random.ts";
import type { StopRequest } from "../proglog-node/stop-request.ts";
import type { StandardOutput } from "../standard-output.ts";

export interface ProglogContext extends StandardOutput {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly version: string;
  readonly hostname: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly stdin: Readable;
  /** True if standard input comes from another program, and not from a file or a terminal. */
  readonly isInputPiped?: () => boolean;
  /** Whether standard input and standard error are terminals. */
  readonly terminals: { readonly stdin: boolean; readonly stderr: boolean };
  /** Prints a line on standard error, with the prefix `proglog: `. */
  readonly complain: (line: string) => void;
  /** Writes text to standard error without a prefix. Progress starts with `clearLine`. */
  readonly writeError: (text: string, done?: (error?: Error | null) => void) => void;
  /** Makes signals ask the command to stop, instead of ending the process. */
  readonly listenForStop: () => StopRequest;
  readonly exit: (code: number) => void;
  /** Loads the client module and makes a client. Lazy loading keeps help and usage errors fast. */
  readonly connect: (options: ClientOptions) => Promise<Client>;
}
