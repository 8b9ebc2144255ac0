/** Runs client-program.mjs in a process of its own, gives it tasks, and receives its figures. */
import { fork } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { on, once } from "node:events";
import { join } from "node:path";

/** What the program does with the client. Other systems than proglog have only the first three. */
export type ClientUse =
  | "await produce"
  | "produce"
  | "consume"
  | "produce to one log"
  | "produce to many logs"
  | "produce twice"
  | "produce two parts";

/** Whom the program talks to. */
export interface ClientTarget {
  readonly system: "proglog" | "nats" | "redis";
  /** `host:port` of the servers. */
  readonly servers: readonly string[];
}

export interface ClientTask {
  readonly use: ClientUse;
  readonly warmUpMs: number;
  readonly measureMs: number;
}

/** All figures are from after the warm-up, except for the memory. */
export interface ClientFigures {
  /** Number of records that were acknowledged or read. */
  readonly count: number;
  readonly seconds: number;
  /** How long each awaited append took, in milliseconds. */
  readonly waits: readonly number[];
  readonly cpuMicroseconds: number;
  /** The most memory that the process has used. */
  readonly residentBytesMax: number;
}

/** A program, by its path from here. It gets its settings as JSON, and talks through messages. */
export class Program {
  readonly #child: ChildProcess;
  readonly #messages: AsyncIterator<unknown[]>;
  readonly #exit: Promise<unknown>;

  constructor(file: string, settings: object, variables: Readonly<Record<string, string>> = {}) {
    // The options of this process would load the TypeScript compiler into the program.
    this.#child = fork(join(import.meta.dirname, file), [JSON.stringify(settings)], {
      execArgv: [],
      env: { ...process.env, ...variables },
    });
    const ended = new AbortController();
    this.#messages = on(this.#child, "message", { signal: ended.signal });
    this.#exit = once(this.#child, "exit").then(([code]) => {
      ended.abort(new Error(`${file} ended with ${String(code)}`));
    });
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  send(message: object): void {
    // If the program has ended, `nextMessage` says so.
    this.#child.send(message, () => undefined);
  }

  /** @throws Error if the program ends instead. */
  async nextMessage(): Promise<unknown> {
    return (await this.#messages.next()).value[0];
  }

  async close(): Promise<void> {
    if (this.#child.connected) this.#child.disconnect();
    await this.#exit;
  }
}

/** The process starts with the first task, and stays for the next, so that its code is compiled. */
export class ClientProcess {
  readonly #target: ClientTarget;
  #program: Program | undefined;

  constructor(target: ClientTarget) {
    this.#target = target;
  }

  /** @param begun Called when the warm-up is over. */
  async run(task: ClientTask, begun: () => void): Promise<ClientFigures> {
    const program = (this.#program ??= new Program("client-program.mjs", this.#target));
    program.send(task);
    await program.nextMessage();
    begun();
    return (await program.nextMessage()) as ClientFigures;
  }

  /** Ends the process. The next task starts a new one. */
  async close(): Promise<void> {
    await this.#program?.close();
    this.#program = undefined;
  }
}
