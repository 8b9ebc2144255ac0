/**
 * Workers that copy one log to another, and move a cursor with each append. They fail, give up and
 * take over from each other. The target must still have one output for each record, in order.
 */
import type { NodeCore } from "../../../src/agent/node-core.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import type { FinalLog } from "../history/history.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedCaller } from "./caller.ts";
import { SimulatedClient } from "./clients.ts";
import { ObservedLog } from "../observed-log.ts";
import type { World } from "../world.ts";

const sourceName = "source";
const targetName = "target";
const cursorName = "copied";
const pauseMs = 100;
/** How long a worker waits in line for the cursor. */
const lineMs = 1000;

export class SimulatedPipe {
  readonly #world: World;
  readonly #workerCount: number;
  readonly #isExclusive: boolean;
  /** Who was given each epoch of the cursor. */
  readonly #holders = new Map<number, string>();
  #target: ObservedLog | undefined;
  #feeder: SimulatedClient | undefined;
  #isStopped = false;

  constructor(world: World, workerCount: number, isExclusive: boolean) {
    this.#world = world;
    this.#workerCount = workerCount;
    this.#isExclusive = isExclusive;
  }

  stop(): void {
    this.#isStopped = true;
    this.#feeder?.stop();
  }

  async work(): Promise<void> {
    const setter = this.#newWorker("p0");
    const source = await setter.insist(async ({ logs }) => logs.put(sourceName, keepsAll));
    const target = await setter.insist(async ({ logs }) => logs.put(targetName, keepsAll));
    const place = { log: sourceName, name: cursorName, offset: 0 };
    const cursor = await setter.insist(async ({ cursors }) =>
      cursors.change({ type: "put", ...place }),
    );
    if (source === undefined || target === undefined || cursor === undefined) return;
    if (this.#isStopped) return;
    const observed = new ObservedLog(source.log.id);
    this.#target = new ObservedLog(target.log.id);
    for (const log of [observed, this.#target]) this.#world.namedLogs.set(log.id, log);
    this.#feeder = new SimulatedClient(this.#world, observed, "feeder");
    const { id } = this.#target;
    await Promise.all([
      this.#feeder.write(),
      ...Array.from({ length: this.#workerCount }, async (_, at) =>
        this.#newWorker(`p${at + 1}`).copy(source.log.id, id),
      ),
    ]);
  }

  #newWorker(name: string): PipeWorker {
    return new PipeWorker({
      name,
      world: this.#world,
      isExclusive: this.#isExclusive,
      isStopped: () => this.#isStopped,
      target: () => this.#target,
      onClaimed: (epoch) => {
        const holder = this.#holders.get(epoch) ?? name;
        this.#holders.set(epoch, holder);
        if (holder !== name) {
          this.#world.violate("R-L3", `${holder} and ${name} both hold the cursor, epoch ${epoch}`);
        }
      },
    });
  }

  /** Checks the target as a node holds it in the end. */
  judge({ node, records }: FinalLog, log: ObservedLog): void {
    if (log !== this.#target) return;
    const { cursors, logTable } = this.#world.leader()?.life?.core.replica.state ?? {};
    const offset = cursors?.find(logTable?.find(sourceName) ?? 0, cursorName)?.offset ?? 0;
    if (offset !== records.length) {
      this.#violate(node, `has ${records.length} outputs, but the cursor stands at ${offset}`);
    }
    let newest = 0;
    for (const [at, { value }] of records.entries()) {
      const [input, epoch] = value.split(" ").map(Number);
      if (input !== at) this.#violate(node, `has output ${input} at offset ${at}`);
      if (epoch === undefined || epoch < newest) {
        this.#violate(node, `has an output of epoch ${epoch} after one of epoch ${newest}`);
      }
      newest = epoch;
    }
  }

  #violate(node: string, what: string): never {
    return this.#world.violate("R-L3", `The target of the pipe on ${node} ${what}`);
  }
}

const keepsAll = { retentionBytes: 0, retentionMs: 0 };

interface WorkerParts {
  readonly name: string;
  readonly world: World;
  readonly isExclusive: boolean;
  readonly isStopped: () => boolean;
  readonly target: () => ObservedLog | undefined;
  readonly onClaimed: (epoch: number) => void;
}

class PipeWorker {
  readonly #parts: WorkerParts;
  readonly #random: SeededRandom;
  readonly #caller: SimulatedCaller;
  /** Where the cursor stands, as far as the worker knows. */
  #offset: number | undefined;
  /** The epoch of its claim. */
  #epoch: number | undefined;
  #outputCount = 0;

  constructor(parts: WorkerParts) {
    this.#parts = parts;
    this.#random = new SeededRandom(parts.world.plan.seed, `pipe ${parts.name}`);
    this.#caller = new SimulatedCaller(parts.world, parts.name);
  }

  async #call<T>(work: (core: NodeCore) => Promise<T>, extraMs = 0): Promise<T> {
    const { nodes, plan } = this.#parts.world;
    const { host } = this.#random.pick(nodes);
    return this.#caller.call(host, plan.clients.timeoutMs + extraMs, work);
  }

  /** Repeats a call until it succeeds. @returns undefined if the pipe is stopped before. */
  async insist<T>(work: (core: NodeCore) => Promise<T>): Promise<T | undefined> {
    while (!this.#parts.isStopped()) {
      try {
        return await this.#call(work);
      } catch (error) {
        if (!(error instanceof ProglogError)) throw error;
      }
      await this.#caller.sleep(this.#random.exponential(pauseMs));
    }
    return undefined;
  }

  async copy(source: number, target: number): Promise<void> {
    while (!this.#parts.isStopped()) {
      await this.#caller.sleep(this.#random.exponential(this.#parts.world.plan.clients.thinkMs));
      try {
        if (this.#parts.isExclusive) await this.#hold();
        await this.#copySome(source, target);
      } catch (error) {
        if (!(error instanceof ProglogError)) throw error;
        this.#offset = undefined;
        if (error.code === "cursor-taken") this.#epoch = undefined;
        await this.#caller.sleep(this.#random.exponential(pauseMs));
      }
    }
  }

  /** Claims the cursor, renews the claim, gives it back, or forgets about it as a crash would. */
  async #hold(): Promise<void> {
    const place = { log: sourceName, name: cursorName };
    const holder = this.#parts.name;
    const epoch = this.#epoch;
    if (epoch === undefined) {
      const waitMs = this.#random.chance(0.8) ? lineMs : 0;
      const claimed = await this.#call(
        async ({ cursors }) => cursors.change({ type: "claim", ...place, holder, waitMs }),
        waitMs,
      );
      this.#parts.onClaimed(claimed.epoch);
      this.#epoch = claimed.epoch;
      this.#offset = claimed.offset;
    } else if (this.#random.chance(0.3)) {
      await this.#call(async ({ cursors }) =>
        cursors.change({ type: "claim", ...place, holder, epoch }),
      );
    } else if (this.#random.chance(0.05)) {
      this.#epoch = undefined;
      await this.#call(async ({ cursors }) => cursors.change({ type: "release", ...place, epoch }));
      await this.#hold();
    } else if (this.#random.chance(0.03)) this.#epoch = undefined;
  }

  async #copySome(source: number, targetId: number): Promise<void> {
    if (this.#parts.isExclusive && this.#epoch === undefined) return;
    this.#offset ??= await this.#call(async ({ cursors }) => {
      const { offset } = await cursors.find(sourceName, cursorName);
      return offset;
    });
    const from = this.#offset;
    const { records } = await this.#call(async ({ logs }) => {
      const limit = this.#random.pick([1, 3, 100]);
      const start = { kind: "offset", offset: from } as const;
      return logs.records(source).list({ from: start, limit, bytesMax: 64 * 1024 });
    });
    if (records.length === 0) return;
    const epoch = this.#epoch;
    const to = from + records.length;
    const values = records.map(({ offset }) => {
      this.#outputCount += 1;
      return `${offset} ${epoch ?? 0} ${this.#parts.name}-${this.#outputCount}`;
    });
    const cursor = { log: sourceName, name: cursorName, from, to, epoch };
    await this.#append(targetId, values, cursor);
    this.#offset = to;
  }

  async #append(
    targetId: number,
    values: readonly string[],
    cursor: { readonly from: number; readonly to: number; readonly epoch: number | undefined } & {
      readonly log: string;
      readonly name: string;
    },
  ): Promise<void> {
    const { world, name: client } = this.#parts;
    const history = this.#parts.target()?.history;
    const now = (): number => world.simulation.nowMs;
    const attempt = history?.beginAppend({ client, values, invokedAt: now() }) ?? 0;
    const records = encodeRecords(values.map((value) => ({ value: Buffer.from(value) })));
    const { timeoutMs } = world.plan.clients;
    const request = { records, timeoutMs, cursor };
    try {
      const { offset } = await this.#call(async ({ logs }) =>
        logs.records(targetId).produce(request, { relay: true }),
      );
      history?.endAppend(attempt, { returnedAt: now(), outcome: { type: "ok", offset } });
    } catch (error) {
      const isClear = error instanceof ProglogError && error.outcome === "not_applied";
      const type = isClear ? "rejected" : "unknown";
      history?.endAppend(attempt, { returnedAt: now(), outcome: { type } });
      throw error;
    }
  }
}
