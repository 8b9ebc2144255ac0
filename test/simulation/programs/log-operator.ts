/**
 * An operator who creates a log, changes what it keeps, deletes it while clients use it, and
 * creates another one with the same name.
 */
import type { LogSettings } from "../../../src/common/api/log-description.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { NodeCore } from "../../../src/agent/node-core.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedCaller } from "./caller.ts";
import { SimulatedClient } from "./clients.ts";
import { ObservedLog } from "../observed-log.ts";
import type { World } from "../world.ts";

const pauseMs = 100;
/** Mean time for which a log is used before the next thing happens to it. */
const useMs = 2000;

export class LogOperator {
  readonly name: string;
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #caller: SimulatedCaller;
  /** Clients of logs that aren't deleted. */
  readonly #staying: { readonly client: SimulatedClient; readonly work: Promise<void> }[] = [];
  #nameCount = 0;
  #isStopped = false;

  constructor(world: World, name: string) {
    this.name = name;
    this.#world = world;
    this.#random = new SeededRandom(world.plan.seed, `keeper ${name}`);
    this.#caller = new SimulatedCaller(world, name);
  }

  stop(): void {
    this.#isStopped = true;
    for (const { client } of this.#staying) client.stop();
  }

  async work(): Promise<void> {
    while (!this.#isStopped) await this.#keep(`${this.name}-${String((this.#nameCount += 1))}`);
    await Promise.all(this.#staying.map(async ({ work }) => work));
  }

  /** Creates and deletes logs with one name, as long as every change has a clear outcome. */
  async #keep(logName: string): Promise<void> {
    while (!this.#isStopped) {
      const created = await this.#change(async ({ logs }) => logs.put(logName, this.#settings()));
      if (created.answer === undefined) return;
      const { log, isNew } = created.answer;
      if (!created.isDoubtful && !isNew) {
        this.#violate(
          `${logName} was deleted, but there is log ${log.id} when it is created again`,
        );
      }
      const observed = this.#observe(log.id);
      const clients = await this.#use(observed, logName);
      if (this.#random.chance(0.3) || this.#isStopped) {
        this.#staying.push(...clients);
        if (this.#isStopped) this.stop();
        return;
      }
      const isClear = await this.#delete(observed, logName);
      if (this.#random.chance(0.5)) await this.#caller.sleep(this.#random.exponential(pauseMs));
      for (const { client } of clients) client.stop();
      await Promise.all(clients.map(async ({ work }) => work));
      // A late copy of a change could hit the next log with this name.
      if (!isClear || created.isDoubtful) return;
    }
  }

  #observe(id: number): ObservedLog {
    const { namedLogs } = this.#world;
    if (namedLogs.has(id)) this.#violate(`the number ${id} is used for a second log`);
    const observed = new ObservedLog(id);
    namedLogs.set(id, observed);
    return observed;
  }

  #settings(): LogSettings {
    const { segmentBytes } = this.#world.plan.options;
    return this.#random.pick([
      {},
      { retentionBytes: 0, retentionMs: 0 },
      { retentionBytes: segmentBytes * this.#random.pick([0.5, 2]), retentionMs: 0 },
      { retentionBytes: 0, retentionMs: 1500 },
    ]);
  }

  /** Starts clients of a log, and lets them work for a while. */
  async #use(
    log: ObservedLog,
    logName: string,
  ): Promise<{ readonly client: SimulatedClient; readonly work: Promise<void> }[]> {
    const newClient = (kind: string): SimulatedClient =>
      new SimulatedClient(this.#world, log, `${kind}${log.id}`);
    const writers = this.#random.chance(0.5) ? [newClient("u"), newClient("v")] : [newClient("u")];
    const reader = newClient("s");
    const clients = [
      ...writers.map((client) => ({ client, work: client.write() })),
      { client: reader, work: reader.read() },
    ];
    await this.#caller.sleep(this.#random.exponential(useMs));
    if (this.#random.chance(0.4)) {
      await this.#change(async ({ logs }) => logs.put(logName, this.#settings()));
      await this.#caller.sleep(this.#random.exponential(useMs));
    }
    return clients;
  }

  /** @returns True if only one attempt was needed. */
  async #delete(log: ObservedLog, logName: string): Promise<boolean> {
    log.mayBeDeleted = true;
    const deleted = await this.#change(async ({ logs }) => {
      await logs.delete(logName);
      return true;
    });
    if (deleted.answer === true) log.deletedAtMs = this.#world.simulation.nowMs;
    return !deleted.isDoubtful && deleted.answer === true;
  }

  /**
   * Repeats a change until it is acknowledged. It is doubtful if an earlier attempt may have been
   * applied, or may still be on its way.
   */
  async #change<T>(
    work: (core: NodeCore) => Promise<T>,
  ): Promise<{ readonly answer?: T; readonly isDoubtful: boolean }> {
    let isDoubtful = false;
    while (!this.#isStopped) {
      const { host } = this.#random.pick(this.#world.nodes);
      try {
        const answer = await this.#caller.call(host, this.#world.plan.clients.timeoutMs, work);
        this.#world.note(this.name, "logs", `${host} answers ${JSON.stringify(answer)}`);
        return { answer, isDoubtful };
      } catch (error) {
        if (!(error instanceof ProglogError)) throw error;
        this.#world.note(this.name, "logs", `${host} fails: ${error.message}`);
        if (error.code === "unknown-log" && isDoubtful) return { isDoubtful };
        if (error.outcome !== "not_applied") isDoubtful = true;
        else if (error.code === "unknown-log") this.#violate(`nobody deleted it: ${error.message}`);
      }
      await this.#caller.sleep(this.#random.exponential(pauseMs));
    }
    return { isDoubtful: true };
  }

  #violate(what: string): never {
    return this.#world.violate("R-L2", `${this.name}: ${what}`);
  }
}
