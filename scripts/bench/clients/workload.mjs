/** The data of clients-program.mjs, which is the same for every system. */
import { randomUUID } from "node:crypto";

/** `Settings` in sides.ts, and the number of this process as `part`. */
export const settings = JSON.parse(process.argv[2]);
export const recordsPerKey = 4;
const keyCount = Math.floor(settings.records / recordsPerKey);
/** The backlog never gets shorter than this, so no worker has to wait for a job. */
export const spareJobsPerCaller = 10;
let nameCount = 0;

export const newName = () => `new-${settings.part}-${nameCount++}`;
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
