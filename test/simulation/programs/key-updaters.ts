/**
 * Clients that keep orders in one log, with a key for each order. Each reads an order's records,
 * decides, and appends only if nobody else has changed the order. In the end, every accepted record
 * must have seen the one before it, and every read must have found all records of its order.
 */
import type { NodeCore } from "../../../src/agent/node-core.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { KeyMatch } from "../../../src/common/api/keys/keys.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import type { FinalLog } from "../history/history.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedCaller } from "./caller.ts";
import { ObservedLog } from "../observed-log.ts";
import type { World } from "../world.ts";

const logName = "orders";
const orders = ["1", "10", "11", "2", "order/".repeat(15)];
const pauseMs = 100;
/** How often a clerk sends the same append, until the outcome is known. */
const attemptsMax = 4;
/** Used instead of an offset for an append without a condition. */
const unseen = "-";

interface Reading {
  readonly clerk: string;
  readonly match: KeyMatch;
  /** The records that were found before `next`. */
  readonly offsets: readonly number[];
  readonly next: number;
}

export class KeyUpdaters {
  readonly #world: World;
  readonly #clerkCount: number;
  readonly #readings: Reading[] = [];
  #log: ObservedLog | undefined;
  #isStopped = false;

  constructor(world: World, clerkCount: number) {
    this.#world = world;
    this.#clerkCount = clerkCount;
  }

  stop(): void {
    this.#isStopped = true;
  }

  async work(): Promise<void> {
    const clerks = Array.from({ length: this.#clerkCount }, (_, at) => {
      return new Clerk(this.#world, `c${at + 1}`, () => this.#isStopped);
    });
    const settings = { retentionBytes: 0, retentionMs: 0, keys: true };
    const put = await clerks[0]?.insist(async ({ logs }) => logs.put(logName, settings));
    if (put === undefined || this.#isStopped) return;
    const log = new ObservedLog(put.log.id);
    this.#log = log;
    this.#world.namedLogs.set(log.id, log);
    const note = (reading: Reading): unknown => this.#readings.push(reading);
    await Promise.all(clerks.map(async (clerk) => clerk.work(log, note)));
  }

  /** Checks the log as a node holds it in the end. */
  judge({ node, records }: FinalLog, log: ObservedLog): void {
    if (log !== this.#log) return;
    const keys = records.map(({ value }) => value.split(" ")[0] ?? "");
    const newest = new Map<string, number>();
    for (const [offset, { value }] of records.entries()) {
      const [order = "", seen] = value.split(" ");
      const last = newest.get(order);
      if (seen !== unseen && seen !== String(last)) {
        this.#violate(`${node} has ${value} at ${offset}, but the record before is at ${last}`);
      }
      newest.set(order, offset);
    }
    for (const { clerk, match, offsets, next } of this.#readings) {
      const isWanted = (key: string): boolean =>
        "key" in match ? key === match.key : key.startsWith(match.keyPrefix);
      const all = keys.flatMap((key, offset) => (offset < next && isWanted(key) ? [offset] : []));
      if (all.join() === offsets.join()) continue;
      const found = `${clerk} found ${offsets.join()} for ${JSON.stringify(match)} before ${next}`;
      this.#violate(`${found}, and not ${all.join()}`);
    }
  }

  #violate(what: string): never {
    return this.#world.violate("R-L4", what);
  }
}

class Clerk {
  readonly #name: string;
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #caller: SimulatedCaller;
  readonly #isStopped: () => boolean;
  #count = 0;

  constructor(world: World, name: string, isStopped: () => boolean) {
    this.#name = name;
    this.#world = world;
    this.#random = new SeededRandom(world.plan.seed, `clerk ${name}`);
    this.#caller = new SimulatedCaller(world, name);
    this.#isStopped = isStopped;
  }

  async #call<T>(work: (core: NodeCore) => Promise<T>): Promise<T> {
    const { host } = this.#random.pick(this.#world.nodes);
    return this.#caller.call(host, this.#world.plan.clients.timeoutMs, work);
  }

  /** Repeats a call until it succeeds. @returns undefined if the shop closes before. */
  async insist<T>(work: (core: NodeCore) => Promise<T>): Promise<T | undefined> {
    while (!this.#isStopped()) {
      try {
        return await this.#call(work);
      } catch (error) {
        if (!(error instanceof ProglogError)) throw error;
      }
      await this.#caller.sleep(this.#random.exponential(pauseMs));
    }
    return undefined;
  }

  async work(log: ObservedLog, note: (reading: Reading) => void): Promise<void> {
    let last: number | undefined;
    let order = "";
    while (!this.#isStopped()) {
      await this.#caller.sleep(this.#random.exponential(this.#world.plan.clients.thinkMs));
      try {
        // Sometimes, the clerk doesn't read the order again, but uses the last offset that it
        // knows.
        if (last === undefined || this.#random.chance(0.7)) {
          order = this.#random.pick(orders);
          last = (await this.#read(log.id, { key: order }, note)).at(-1);
        }
        if (this.#random.chance(0.1)) await this.#read(log.id, { keyPrefix: "1" }, note);
        last = await this.#append(log, order, this.#random.chance(0.8) ? (last ?? null) : unseen);
      } catch (error) {
        if (!(error instanceof ProglogError)) throw error;
        last = undefined;
      }
    }
  }

  /** Finds all records that match, page by page at any node. */
  async #read(
    id: number,
    match: KeyMatch,
    note: (reading: Reading) => void,
  ): Promise<readonly number[]> {
    const offsets: number[] = [];
    const limit = this.#random.pick([2, 100]);
    for (let next = 0; ;) {
      const from = { kind: "offset", offset: next } as const;
      const page = await this.#call(async ({ logs }) =>
        logs.records(id).list({ from, match, limit, bytesMax: 64 * 1024 }),
      );
      offsets.push(...page.records.map(({ offset }) => offset));
      next = page.next;
      if (page.records.length === limit) continue;
      note({ clerk: this.#name, match, offsets, next });
      return offsets;
    }
  }

  /** @returns The offset of the new record. */
  async #append(log: ObservedLog, order: string, seen: number | string | null): Promise<number> {
    const { simulation, plan } = this.#world;
    this.#count += 1;
    const value = `${order} ${seen === null ? "undefined" : seen} ${this.#name}-${this.#count}`;
    const client = this.#name;
    const attempt = log.history.beginAppend({
      client,
      values: [value],
      invokedAt: simulation.nowMs,
    });
    const lastOffset = typeof seen === "string" ? null : seen;
    const request = {
      records: encodeRecords([{ key: order, value: Buffer.from(value) }]),
      timeoutMs: plan.clients.timeoutMs,
      producer: { id: `p/${this.#name}`, sequence: this.#count },
      ...(seen === unseen ? {} : { ifUnchanged: [{ key: order, lastOffset }] }),
    };
    const end = (
      outcome:
        | { readonly type: "ok"; readonly offset: number }
        | { readonly type: "rejected" | "unknown" },
    ): void => {
      log.history.endAppend(attempt, { returnedAt: simulation.nowMs, outcome });
    };
    let isDoubtful = false;
    for (let attempts = 1; ; attempts += 1) {
      try {
        const { offset } = await this.#call(async ({ logs }) =>
          logs.records(log.id).produce(request, { relay: true }),
        );
        end({ type: "ok", offset });
        this.#world.note(this.#name, "shop", `${value} is at ${offset}`);
        return offset;
      } catch (error) {
        this.#world.note(this.#name, "shop", `${value}: ${(error as Error).message}`);
        isDoubtful ||= !(error instanceof ProglogError && error.outcome === "not_applied");
        const isOver = !isDoubtful || attempts === attemptsMax || this.#isStopped();
        if (isOver) {
          end({ type: isDoubtful ? "unknown" : "rejected" });
          throw error;
        }
      }
      await this.#caller.sleep(this.#random.exponential(pauseMs));
    }
  }
}
