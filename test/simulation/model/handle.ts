/**
 * An object that `client.log(name)` returned. It promises to use only one log, even after that log
 * is deleted and another one gets its name. The first effect of its calls shows which log that is.
 */
import type { ClientLog } from "../../../src/client/grpc/client-log.ts";
import type { Call } from "./call.ts";
import type { Scene } from "./feature.ts";
import type { TrueLog } from "./ledger.ts";

export class Handle {
  readonly name: string;
  readonly api: ClientLog;
  readonly #scene: Scene;
  readonly #label: string;
  readonly #madeAt: number;
  #log: TrueLog | undefined;

  constructor(scene: Scene, api: ClientLog, { name, label }: { name: string; label: string }) {
    this.name = name;
    this.api = api;
    this.#scene = scene;
    this.#label = label;
    this.#madeAt = scene.ledger.now;
    this.#log = name === "default" ? scene.ledger.liveLog(name) : undefined;
  }

  /** Undefined until a call has shown which log it uses. */
  get log(): TrueLog | undefined {
    return this.#log;
  }

  /** The log that it most likely uses. Only for choosing what to do, not for checks. */
  get likelyLog(): TrueLog | undefined {
    return this.#log ?? this.#scene.ledger.liveLog(this.name);
  }

  mayUse(log: TrueLog): boolean {
    return log.name === this.name && (this.#log ?? log) === log;
  }

  /** Notes that a call has read or changed this log. */
  used(log: TrueLog, what: string): void {
    if (!this.mayUse(log)) {
      const meant = `${String(this)} stands for ${String(this.#log ?? this.name)}`;
      this.#scene.world.violate("wrong-log", `${meant}, but ${what} used ${String(log)}`);
    }
    this.#log = log;
  }

  /** Checks that a call fails with `unknown-log` only if the log is missing. */
  checkError({ error }: Call): void {
    if (error?.code !== "unknown-log") return;
    const log = this.likelyLog;
    if (log?.deletedAt !== Infinity) return;
    if (this.#log === undefined && log.createdAt >= this.#madeAt) return;
    this.#scene.world.violate("wrong-log", `${String(this)} is told that ${String(log)} is gone`);
  }

  toString(): string {
    return this.#label;
  }
}
