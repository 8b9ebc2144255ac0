/** Runs a command line of `proglog` in this process, with a fake client. */
import { PassThrough, Readable } from "node:stream";

import { expect } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import type { ProglogContext } from "../../../../src/cli/proglog/process-context.ts";
import type { Client } from "../../../../src/client/client.ts";
import { systemClock, systemRandom } from "../../../../src/common/system.ts";
import { drained } from "../../../support/drained.ts";

export interface Ended {
  readonly code: number;
  readonly complaints: readonly string[];
  /** What the command wrote to standard output, unless `parts` replace it. */
  readonly printed: string;
}

/** @param client What the command calls; `log` returns the same object for every log. */
export async function runWith(
  client: object,
  args: readonly string[],
  parts: Partial<ProglogContext> = {},
): Promise<Ended> {
  const complaints: string[] = [];
  const whole = {
    status: async () => ({}),
    cursors: async () => [{ name: "x", holder: null }],
    logs: async () => [],
    close: async () => undefined,
    log: (): object => whole,
    ...client,
  };
  const stdout = new PassThrough();
  const usual = surroundingsOf(whole as unknown as Client, complaints, stdout);
  const code = await runProglog(args, { ...usual, ...parts });
  return { code, complaints, printed: drained(stdout) };
}

/** The context of a command that is never stopped, reads nothing and uses this client. */
export function surroundingsOf(
  client: Client,
  complaints: string[],
  stdout: PassThrough,
): ProglogContext {
  const never = new Promise<never>(() => undefined);
  return {
    env: {},
    version: "0",
    hostname: "here",
    clock: systemClock,
    random: systemRandom,
    stdin: Readable.from([]),
    stdout,
    terminals: { stdin: false, stderr: false },
    complain: (line) => void complaints.push(line),
    writeError: () => expect.unreachable(),
    listenForStop: () => ({ asked: never, forced: never }),
    exit: () => expect.unreachable(),
    connect: async () => client,
  };
}
