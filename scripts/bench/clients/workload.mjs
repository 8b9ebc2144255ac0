/** The data and the loops of clients-program.mjs, which are the same for every system. */
import { randomUUID } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";

/** `Settings` in sides.ts. */
export const settings = JSON.parse(process.argv[2]);
export const recordsPerKey = 4;
const keyCount = Math.floor(settings.records / recordsPerKey);
const jobMs = 10;
/** More jobs than the workers can do, even if the queue takes no time. */
export const backlog = settings.warmCalls + Math.ceil((settings.clients * settings.runMs) / jobMs);

export const below = (count) => Math.floor(Math.random() * count);
export const times = (count, make) => Array.from({ length: count }, (_, at) => make(at));
export const anyKey = () => `key-${below(keyCount)}`;
export const keyed = (at) => ({ key: `key-${at % keyCount}`, value: order(at) });
export const value = order(0);

/** About 195 bytes, which compress as well as a real event does. */
function order(at) {
  return JSON.stringify({
    id: randomUUID(),
    type: "order-placed",
    customer: `customer-${at % 9973}`,
    cents: below(100_000),
    currency: "EUR",
    items: [{ sku: `sku-${below(500)}`, count: 1 }],
    source: "web-shop",
    country: "DE",
  });
}

/** Makes `count` items, and sends them in batches of `size`. */
export async function inBatches({ count, size, atOnce = 1 }, make, send) {
  let next = 0;
  const sendSome = async () => {
    while (next < count) await send(times(Math.min(size, count - next), () => make(next++)));
  };
  await Promise.all(times(atOnce, sendSome));
}

/** The load of one row. A call that fails ends the program, so no figure counts failures. */
export class Load {
  /** The calls or jobs that have ended. */
  count = 0;
  #isOver = false;
  #loops = [];
  #opened = [];
  /** Holds the clients while the other system has its turn. */
  #rest;
  resume = () => {};

  rest() {
    this.#rest = new Promise((resolve) => (this.resume = resolve));
  }

  /** Opens things one after the other. `end` closes them. */
  async open(make, count = settings.clients, atOnce = 1) {
    const made = [];
    while (made.length < count) {
      const length = Math.min(atOnce, count - made.length);
      made.push(...(await Promise.all(Array.from({ length }, (_, at) => make(made.length + at)))));
    }
    this.#opened.unshift(made);
    return made;
  }

  /** Keeps one call of each client in flight. */
  repeat(clients, call) {
    this.#loops = clients.map(async (client, at) => {
      while (!this.#isOver) {
        await call(client, at);
        this.count += 1;
        await this.#rest;
      }
    });
  }

  /** The handler of every job. With `addNext`, each job is replaced as it ends. */
  async job(addNext) {
    await this.#rest;
    await pause(jobMs);
    this.count += 1;
    if (!this.#isOver) void addNext?.();
  }

  async end() {
    this.#isOver = true;
    this.resume();
    await Promise.all(this.#loops);
    for (const made of this.#opened) await Promise.all(made.map((one) => one.close()));
  }
}
