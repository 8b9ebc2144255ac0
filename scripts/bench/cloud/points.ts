/** The calls that `--cloud` measures, and the minimum latency of each. */
import { randomBytes } from "node:crypto";

import type { Client } from "../../../src/index.ts";
import { measureEtcd } from "../etcd/point.ts";
import type { Timing } from "../points/measure.ts";
import { increment, startConsumer, startWorker } from "./calls.mjs";
import { floors } from "./floors.ts";
import type { Floor } from "./floors.ts";
import { arrivals, inFlight } from "./paces.ts";
import type { Result } from "./paces.ts";
import { pipelines } from "./pipelines.ts";
import type { Etcd } from "./systems.ts";

export interface CloudPoint {
  readonly name: string;
  readonly floor: Floor;
  /** The size of a record, if the point is about bytes. */
  readonly bytes?: number;
  readonly proglog: (client: Client, timing: Timing, connect: () => Client) => Promise<Result>;
  readonly etcd?: (etcd: Etcd, timing: Timing) => Promise<Result>;
}

export const small = randomBytes(128);
const large = randomBytes(250_000);
/** Stays within etcd's quota of 2 GiB. A warm-up could use up all of them, so there is none. */
const largeCountMax = 4000;

/** The rate is low, because the next append would tell the followers of a commit. */
function betweenClients(start: typeof startConsumer): CloudPoint["proglog"] {
  return async (client, timing, connect) => {
    const { call, close } = await start([client, connect()], small);
    const result = await arrivals(20, timing, call);
    await close();
    return result;
  };
}

export const cloudPoints: readonly CloudPoint[] = [
  ...[50, 1000].map((rate): CloudPoint => ({
    name: `appends, ${rate} a second`,
    floor: floors.append,
    proglog: async (client, timing) => arrivals(rate, timing, async () => client.produce(small)),
    etcd: async ({ ask }, timing) => arrivals(rate, timing, async (nth) => ask(`${nth}`, small)),
  })),
  {
    name: "reads of a key, 200 a second",
    floor: floors.read,
    async proglog(client, timing) {
      const key = client.log("read", { create: { keys: true } }).stream("0");
      await key.append(small);
      return arrivals(200, timing, async () => key.read());
    },
    etcd: async ({ ask }, timing) => arrivals(200, timing, async () => ask("0")),
  },
  {
    name: "update(), 50 a second",
    floor: floors.update,
    async proglog(client, timing) {
      const log = client.log("updated", { create: { keys: true } });
      await log.produce(small);
      return arrivals(50, timing, async (nth) => log.stream(`${nth}`).update(() => small));
    },
  },
  {
    name: "transactions, 50 a second",
    floor: floors.update,
    async proglog(client, timing) {
      await increment(client, "first");
      return arrivals(50, timing, async (nth) => increment(client, `${nth}`));
    },
  },
  {
    name: "produce() to a consumer, 20 a second",
    floor: floors.consumer,
    proglog: betweenClients(startConsumer),
  },
  {
    name: "add() to result(), 20 a second",
    floor: floors.result,
    proglog: betweenClients(startWorker),
  },
  {
    name: "256 appends in flight",
    floor: floors.append,
    proglog: async (client, timing) => inFlight(256, timing, async () => client.produce(small)),
    etcd: async ({ cluster }, timing) =>
      measureEtcd(cluster, { inFlight: 256, connections: 8 }, timing),
  },
  {
    name: "256 with idempotencyKey",
    floor: floors.append,
    proglog: async (client, timing) =>
      inFlight(256, timing, async (nth) => client.produce(small, { idempotencyKey: `${nth}` })),
  },
  {
    name: "256, every second with idempotencyKey",
    floor: floors.append,
    proglog: async (client, timing) =>
      inFlight(256, timing, async (nth) =>
        client.produce(small, nth % 2 === 0 ? { idempotencyKey: `mixed-${nth}` } : {}),
      ),
  },
  {
    name: '256 with w: "all"',
    floor: floors.append,
    proglog: async (client, timing) =>
      inFlight(256, timing, async () => client.produce(small, { w: "all" })),
  },
  {
    name: "256 with ifUnchanged",
    floor: floors.append,
    async proglog(client, timing) {
      const log = client.log("guarded", { create: { keys: true } });
      await log.produce(small);
      return inFlight(256, timing, async (nth) =>
        log.stream(`${nth}`).append(small, { lastOffset: null }),
      );
    },
  },
  {
    name: "256 transactions, one key each",
    floor: floors.update,
    proglog: async (client, timing) =>
      inFlight(256, timing, async (_, caller) => increment(client, `own-${caller}`)),
  },
  ...(
    [
      [10, 1],
      [3, 30],
    ] as const
  ).map(([count, callers]): CloudPoint => ({
    name: `transactions of ${count} clients on a hot key, ${callers} at once in each`,
    floor: floors.update,
    async proglog(_client, timing, connect) {
      const clients: Client[] = [];
      return inFlight(count * callers, timing, async (_, caller) =>
        increment((clients[caller % count] ??= connect()), "hot"),
      );
    },
  })),
  ...Object.entries(pipelines).map(([name, proglog]) => ({ name, floor: floors.append, proglog })),
  {
    name: "64 appends of 250 kB in flight",
    floor: floors.append,
    bytes: large.length,
    async proglog(_, timing, connect) {
      // One client has only a few appends in flight.
      const clients = Array.from({ length: 32 }, connect);
      for (const client of clients) await client.produce(small);
      const append = async (nth: number) => clients[nth % clients.length]?.produce(large);
      return inFlight(64, { ...timing, warmUpMs: 0 }, append, largeCountMax);
    },
    etcd: async ({ ask }, timing) =>
      inFlight(64, { ...timing, warmUpMs: 0 }, async (nth) => ask(`${nth}`, large), largeCountMax),
  },
];
