/**
 * Offers a priced cluster more calls than it can serve, and measures how many succeed. Calls start
 * at random times, whether or not earlier ones have ended, as the requests of a service's users do.
 */
import type { Client } from "../../../../../src/client/client.ts";
import { present } from "../../../../../src/common/assert.ts";
import { sleep } from "../../../../../src/common/clock.ts";
import type { Clock } from "../../../../../src/common/clock.ts";
import { ProglogError } from "../../../../../src/common/errors.ts";
import { SeededRandom } from "../../../../../src/testing/seeded-random.ts";
import { startPricedCluster } from "./priced-cluster.ts";
import { prices } from "./priced-node.ts";

/** A time in which calls start at a constant rate, which is a multiple of the capacity. */
export interface Phase {
  readonly load: number;
  readonly seconds: number;
}

export interface Scenario {
  readonly kind: keyof typeof calls;
  readonly clientCount: number;
  readonly nodeCount: number;
  /** The milliseconds for a price of 1. */
  readonly unitMs: number;
  /** True for records that cost as much as a read, so that batches don't make them free. */
  readonly isLarge?: boolean;
  readonly phases: readonly Phase[];
  readonly seed: number;
}

export interface Outcome {
  /** For each overload: the successes in its second half, as a share of the capacity. */
  readonly goodputs: readonly number[];
  /** From the start of the last phase to that of a second in which 95 % of the calls succeed. */
  readonly recoveryMs: number;
}

interface Call {
  readonly startMs: number;
  /** When it has succeeded, if it has done so within its timeout. */
  succeededMs?: number;
}

const timeoutMs = 1000;
const keyCount = 20;
/** Each value starts with this, so that records can be counted in the bytes of any request. */
const marker = "<value>";

const calls = {
  produce: async (client: Client, _nth: number, value: string) =>
    client.log("a").produce(value, { timeoutMs }),
  last: async (client: Client, nth: number) =>
    client
      .log("a")
      .stream(`read-${nth % keyCount}`)
      .last({ timeoutMs }),
  update: async (client: Client, nth: number, value: string) =>
    client
      .log("a")
      .stream(`key-${nth}`)
      .update(() => value, { timeoutMs }),
  transaction: async (client: Client, nth: number, value: string) =>
    client.transaction(
      async (tx) => {
        await tx.last(client.log("a"), `key-${nth}`);
        tx.produce(client.log("a"), value, { key: `key-${nth}` });
      },
      { timeoutMs },
    ),
};

function recordPriceOf({ isLarge }: Scenario): number {
  return isLarge === true ? 1 : 0.1;
}

/** A producer's records share an append. Each update and each transaction has its own. */
function writePriceOf(scenario: Scenario, wire: Buffer): number {
  let count = 0;
  for (let at = wire.indexOf(marker); at >= 0; at = wire.indexOf(marker, at + 1)) count += 1;
  const appendCount = scenario.kind === "produce" ? Math.min(1, count) : count;
  return appendCount * prices.append + count * recordPriceOf(scenario);
}

/** The calls a second that the cluster can serve. Only a single client can fill its messages. */
function capacityOf(scenario: Scenario): number {
  const { kind, clientCount, nodeCount, unitMs } = scenario;
  const isAlone = clientCount === 1;
  const messages = isAlone ? 0 : 2 * prices.message;
  const read = messages + prices.read;
  const write = messages + prices.append + recordPriceOf(scenario);
  const price = {
    produce: isAlone ? recordPriceOf(scenario) : write,
    // Two followers share the reads, but have to ask the leader.
    last: nodeCount === 1 ? read : read / 1.5,
    update: read + write,
    transaction: read + write,
  }[kind];
  return 1000 / (price * unitMs);
}

export async function measure(scenario: Scenario): Promise<Outcome> {
  const { kind, unitMs, phases, seed } = scenario;
  await using cluster = await startPricedCluster({
    ...scenario,
    writePriceOf: (wire) => writePriceOf(scenario, wire),
  });
  const { time, clients, nodes } = cluster;
  const value = marker.padEnd(scenario.isLarge === true ? 1000 : 100, "x");
  const random = new SeededRandom(seed, "load");
  let count = 0;
  const call = async (client = clients[Math.floor(random.next() * clients.length)]) =>
    calls[kind](present(client, "there are clients"), (count += 1), value);
  const first = present(clients[0], "there are clients");
  await time.wait(first.createLog("a", { keys: kind !== "produce" }));
  const records = Array.from({ length: keyCount }, (_, nth) => ({ key: `read-${nth}`, value }));
  await time.wait(first.log("a").produceBatch(records));
  // Each client finds the cluster and the log while that is free.
  await time.wait(Promise.all(clients.map(call)));
  for (const node of nodes) node.unitMs = unitMs;
  const capacity = capacityOf(scenario);
  const made = await time.wait(offer({ clock: time.clock, random, capacity, phases }, call));
  return outcomeOf(made, phases, capacity);
}

interface Offer {
  readonly clock: Clock;
  readonly random: SeededRandom;
  readonly capacity: number;
  readonly phases: readonly Phase[];
}

/** Makes the calls of all phases. Their times count from the start of the first phase. */
async function offer(parts: Offer, call: () => Promise<unknown>): Promise<Call[]> {
  const { clock, random, capacity, phases } = parts;
  const zeroMs = clock.now();
  const nowMs = () => clock.now() - zeroMs;
  const timed = async (): Promise<Call> => {
    const startMs = nowMs();
    try {
      await call();
    } catch (error) {
      if (error instanceof ProglogError) return { startMs };
      throw error;
    }
    return nowMs() - startMs <= timeoutMs ? { startMs, succeededMs: nowMs() } : { startMs };
  };
  const made: Promise<Call>[] = [];
  let endMs = 0;
  for (const { load, seconds } of phases) {
    endMs += 1000 * seconds;
    while (nowMs() < endMs) {
      made.push(timed());
      await sleep(clock, random.exponential(1000 / (load * capacity)));
    }
  }
  return Promise.all(made);
}

function outcomeOf(made: readonly Call[], phases: readonly Phase[], capacity: number): Outcome {
  const goodputs: number[] = [];
  let startMs = 0;
  let endMs = 0;
  for (const { load, seconds } of phases) {
    startMs = endMs;
    endMs += 1000 * seconds;
    const halfMs = (startMs + endMs) / 2;
    const good = made.filter(
      ({ succeededMs = -1 }) => succeededMs >= halfMs && succeededMs < endMs,
    );
    if (load > 1) goodputs.push(good.length / (seconds / 2) / capacity);
  }
  for (let fromMs = startMs; fromMs + 1000 <= endMs; fromMs += 500) {
    const second = made.filter((one) => one.startMs >= fromMs && one.startMs < fromMs + 1000);
    const good = second.filter(({ succeededMs }) => succeededMs !== undefined);
    if (good.length >= 0.95 * second.length) return { goodputs, recoveryMs: fromMs - startMs };
  }
  return { goodputs, recoveryMs: Infinity };
}
