/**
 * A burst of calls at nodes that spend time on each message (rule R-Q7). Calls arrive on a
 * schedule, whatever the answers. The cluster must keep half of its capacity during the burst, and
 * serve nearly all calls 5 seconds after it. No write that failed as `not_applied` may be stored.
 *
 * Some runs first have a load that is only slow, at idle nodes. The client must hold none of it
 * back (rule R-Q8).
 */
import type { Client } from "../../../src/client/client.ts";
import { sleep } from "../../../src/common/clock.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { goodLink } from "../../../src/testing/simulated/network.ts";
import type { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { Plan } from "../plan.ts";
import type { World } from "../world.ts";
import { steadyClient } from "./steady-work.ts";

const logName = "burst";
const burstMs = 8000;
const recoveryMs = 5000;

export function withBurst(plan: Plan, random: SeededRandom, nodeCount?: number): Plan {
  return {
    ...plan,
    checksLiveness: true,
    load: "burst",
    nodeCount: nodeCount ?? random.pick([1, 1, 3]),
    faults: new Set(),
    flipsBits: false,
    healsQuorumFirst: false,
    limits: {},
    options: {
      ...plan.options,
      electionTimeoutMs: 1000,
      heartbeatMs: 250,
      requestTimeoutMs: 10_000,
      pendingBytesMax: 1024 * 1024,
      retentionBytes: 0,
      retentionMs: 0,
      scrubBytesPerSecond: 0,
      segmentBytes: 1024 * 1024,
      checkpointBytes: 1024 * 1024,
    },
  };
}

interface Terms {
  readonly timeoutMs: number;
  /** What the call's function waits for. */
  readonly wait?: () => Promise<void>;
}

type Call = (client: Client, key: string, terms: Terms) => Promise<unknown>;

const calls = {
  last: (client, key, { timeoutMs }) => client.log(logName).stream(key).last({ timeoutMs }),
  update: (client, key, { timeoutMs, wait }) =>
    client
      .log(logName)
      .stream(key)
      .update(() => wait?.().then(() => "x") ?? "x", { timeoutMs }),
  transaction: (client, key, { timeoutMs, wait }) =>
    client.transaction(
      async (tx) => {
        const log = client.log(logName);
        await tx.last(log, key);
        await wait?.();
        tx.produce(log, "x", { key });
      },
      { timeoutMs },
    ),
} satisfies Record<string, Call>;

class Load {
  /** The keys of the writes that have failed as `not_applied`. */
  readonly refused = new Set<string>();
  readonly #clock: SimulatedProcess;
  readonly #call: (nth: number) => Promise<unknown>;
  readonly #timeoutMs: number;
  readonly #open: Promise<void>[] = [];
  /** When each call that has succeeded in time started. */
  readonly #goodMs: number[] = [];
  #count = 0;

  constructor(clock: SimulatedProcess, call: (nth: number) => Promise<unknown>, timeoutMs: number) {
    this.#clock = clock;
    this.#call = call;
    this.#timeoutMs = timeoutMs;
  }

  async #start(): Promise<void> {
    const nth = (this.#count += 1);
    const startMs = this.#clock.now();
    try {
      await this.#call(nth);
      if (this.#clock.now() - startMs <= this.#timeoutMs) this.#goodMs.push(startMs);
    } catch (error) {
      if (!(error instanceof ProglogError) || error.code === "internal") throw error;
      if (error.outcome === "not_applied") this.refused.add(`k${nth}`);
    }
  }

  /** Measures the calls per second of a few callers that wait for their answers. */
  async capacity(): Promise<number> {
    const startMs = this.#clock.now();
    const loop = async (): Promise<void> => {
      while (this.#clock.now() < startMs + 1500) await this.#start();
    };
    await Promise.all(Array.from({ length: 8 }, loop));
    return (1000 * this.#goodMs.length) / (this.#clock.now() - startMs);
  }

  /** @returns A function that says how many of these calls per second have succeeded. */
  async offer(perSecond: number, forMs: number): Promise<() => number> {
    const fromMs = this.#clock.now();
    while (this.#clock.now() < fromMs + forMs) {
      this.#open.push(this.#start());
      await sleep(this.#clock, 1000 / perSecond);
    }
    const toMs = this.#clock.now();
    const isWithin = (ms: number): boolean => ms >= fromMs && ms < toMs;
    return () => (1000 * this.#goodMs.filter(isWithin).length) / (toMs - fromMs);
  }

  async end(): Promise<void> {
    await Promise.all(this.#open);
  }
}

/** Makes calls that are slow for another reason than the nodes' load. */
async function slowLoad(world: World, clock: SimulatedProcess, client: Client): Promise<void> {
  const random = world.randomOfCluster("slow load");
  if (!random.chance(0.25)) return;
  const cause = random.pick(["functions", "link", "outage"] as const);
  const kind = random.pick(["last", "update", "transaction"] as const);
  const timeoutMs = random.pick([1000, 2000, 5000]);
  let waitMsMax = 0;
  const terms = { timeoutMs, wait: async () => sleep(clock, random.between(0, waitMsMax)) };
  const call = async (nth: number): Promise<unknown> =>
    calls[kind](client, `slow ${nth}`, terms).catch((error: unknown) => {
      if (error instanceof ProglogError) world.checkRefusal(error);
      throw error;
    });
  const load = new Load(clock, call, timeoutMs);
  await load.offer(10, 1000);
  world.inject("slow-load", "", `${kind}, because of the ${cause}`);
  const { network, nodes } = world;
  if (cause === "functions") waitMsMax = timeoutMs;
  if (cause === "link") network.faults = { ...goodLink, delayMsMin: 100, delayMsMax: 150 };
  if (cause === "outage") for (const { process } of nodes) process?.pause();
  await load.offer(10, 0.8 * timeoutMs);
  for (const { process } of nodes) process?.resume();
  await load.offer(60, 1500);
  await load.end();
  network.faults = goodLink;
  // An outage may have caused an election.
  await client.log(logName).produce("x");
  await sleep(clock, recoveryMs);
}

/** Runs on a cluster that is whole and at rest. */
export async function burst(world: World, clock: SimulatedProcess): Promise<void> {
  const random = world.randomOfCluster("burst");
  const kind = random.pick(["last", "update", "transaction"] as const);
  const timeoutMs = random.pick([1000, 2000]);
  const factor = random.pick([3, 5]);
  const first = steadyClient(world, clock);
  const others = Array.from({ length: random.pick([0, 3]) }, (_, nth) =>
    steadyClient(world, clock, `burst ${nth}`),
  );
  const clients = [first, ...others];
  await first.createLog(logName, { keys: true });
  for (const client of clients) await client.log(logName).endOffset();
  await slowLoad(world, clock, first);
  for (const { process } of world.nodes) if (process !== undefined) process.messageMs = 10;
  const call = (nth: number): Promise<unknown> =>
    calls[kind](clients[nth % clients.length] ?? first, `k${nth}`, { timeoutMs });
  const load = new Load(clock, call, timeoutMs);
  const capacity = await load.capacity();
  world.inject("burst", "", `${factor} times ${Math.round(capacity)} calls of ${kind} a second`);
  await load.offer(factor * capacity, burstMs / 2);
  const during = await load.offer(factor * capacity, burstMs / 2);
  await load.offer(capacity / 2, recoveryMs);
  const after = await load.offer(capacity / 2, 2000);
  await load.end();
  const share = (rate: number): string => `${Math.round((100 * rate) / capacity)} %`;
  if (during() < capacity / 2)
    world.violate("R-Q7", `Under overload, ${share(during())} of the capacity was left.`);
  if (after() < (0.95 * capacity) / 2)
    world.violate("R-Q7", `After a burst, ${share(2 * after())} of the calls succeeded.`);
  for (const { process } of world.nodes) if (process !== undefined) process.messageMs = 0;
  for await (const { key = "" } of first.log(logName).consume()) {
    if (load.refused.has(key)) world.violate("R-Q7", `${key} was stored, but called not_applied.`);
  }
  world.count("bursts that ended");
}
