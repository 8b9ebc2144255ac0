/** Runs client-program.mjs in a process of its own, and receives its figures. */
import { fork } from "node:child_process";
import { join } from "node:path";

const program = join(import.meta.dirname, "client-program.mjs");

/** What the program does with the client. */
export type ClientUse = "await produce" | "produce" | "consume";

export interface ClientTask {
  readonly use: ClientUse;
  /** The built checkout whose client is used, if it isn't this one. */
  readonly checkout: string | undefined;
  /** RPC addresses of the nodes. */
  readonly servers: readonly string[];
  /** Size of each appended record's value. */
  readonly valueBytes: number;
  /** How many records `consume` reads before it starts again from the first. */
  readonly recordsMax: number;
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

type Message = { readonly kind: "begun" } | ({ readonly kind: "figures" } & ClientFigures);

/** Called when the warm-up is over, and when the measurement is. */
export interface ClientWatch {
  begun(): void;
  ended(): void;
}

/** @returns The figures, once the process has ended. */
export async function runClient(task: ClientTask, watch: ClientWatch): Promise<ClientFigures> {
  // The options of this process would load the TypeScript compiler into the program.
  const child = fork(program, [JSON.stringify(task)], { execArgv: [] });
  return new Promise((resolve, reject) => {
    let figures: ClientFigures | undefined;
    child.on("message", (message: Message) => {
      if (message.kind === "begun") {
        watch.begun();
        return;
      }
      watch.ended();
      figures = message;
    });
    child.once("error", reject);
    child.once("exit", (code) => {
      if (code === 0 && figures !== undefined) resolve(figures);
      else reject(new Error(`the client's program ended with ${String(code)}`));
    });
  });
}
