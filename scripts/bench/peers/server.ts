/** A server of another system. It is ended here, even if this process exits. */
import { spawn, spawnSync } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";

/** The first version number that a program prints, or undefined if it isn't installed. */
export function versionOf(program: string): string | undefined {
  const { error, stdout } = spawnSync(program, ["--version"], { encoding: "utf8" });
  return error === undefined ? /\d+\.\d+\.\d+/.exec(stdout)?.[0] : undefined;
}

export class Server {
  /** Only the server's own word shows that it, and no other program, has the port. */
  readonly ready: Promise<void>;
  readonly #child: ChildProcess;
  readonly #exit: Promise<unknown>;

  /** @param readyText What the server prints once it listens. */
  constructor(program: string, args: readonly string[], readyText: string) {
    const child = spawn(program, args, { stdio: ["ignore", "pipe", "pipe"] });
    this.#child = child;
    this.#exit = once(child, "exit");
    process.once("exit", this.#kill);
    this.ready = new Promise((resolve, reject) => {
      let output = "";
      const read = (chunk: Buffer): void => {
        output = output.slice(-3000) + String(chunk);
        if (output.includes(readyText)) resolve();
      };
      child.stdout.on("data", read);
      child.stderr.on("data", read);
      this.#exit.then(() => reject(new Error(`${program} has ended:\n${output}`)), reject);
    });
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  async close(): Promise<void> {
    process.off("exit", this.#kill);
    this.#kill();
    await this.#exit;
  }

  readonly #kill = (): void => void this.#child.kill("SIGKILL");
}
