/** Well-formed requests with random contents, for every API and version that a listener offers. */
import { WorkBudget } from "../../../src/common/work-budget.ts";
import { supportedApis } from "../../../src/kafka/api-versions.ts";
import { Brokers } from "../../../src/kafka/brokers.ts";
import type { Tables } from "../../../src/kafka/wire/messages.ts";
import { Reader } from "../../../src/kafka/wire/reader.ts";
import type { Layout } from "../../../src/kafka/wire/reader.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { ManualClock } from "../client/manual-clock.ts";

/** Stands for the services of a node. No handler runs, so nothing depends on what they answer. */
const anything: never = new Proxy(() => undefined, {
  get: () => anything,
  apply: () => anything,
}) as never;

/** The tables of all APIs, by their keys. */
export const tables = tablesWith(new Brokers(anything));

export function tablesWith(brokers: Brokers): ReadonlyMap<number, Tables> {
  return supportedApis({
    services: anything,
    brokers,
    newTopics: { partitions: 1, isOnDemand: true },
    protocol: "PLAINTEXT",
    limits: { recordBytesMax: 1024, appendBytesMax: 4096 },
    clock: new ManualClock(),
    budget: new WorkBudget(new ManualClock()),
    random: new SeededRandom(1),
    logger: silentLogger,
    stopping: new AbortController().signal,
  });
}

const texts = [
  ...["", "a", "a", "b", "default", "a~1", "..", "__proto__", "grüße", "x".repeat(300)],
  ...["retention.ms", "cleanup.policy", "compact", "-1", "60000", "consumer"],
];
const small = [-2, -1, 0, 0, 0, 1, 1, 2, 2, 3, 4, 127];

/** A reader that makes up each value that a table asks for. */
class Inventor extends Reader {
  readonly #random: SeededRandom;
  #text: Buffer | undefined;

  constructor(random: SeededRandom, layout: Layout) {
    super(Buffer.alloc(0), layout);
    this.#random = random;
  }

  override int8(): number {
    return this.#random.pick(small);
  }

  override int16(): number {
    return this.#random.pick([...small, 2 ** 15 - 1, -(2 ** 15)]);
  }

  override int32(): number {
    return this.#random.pick([...small, 2 ** 31 - 1, -(2 ** 31)]);
  }

  override int64(): number {
    return this.#random.pick([...small, 2 ** 32, 2 ** 53 - 1, 2 ** 62, -(2 ** 63)]);
  }

  override length(plainBytes: 2 | 4): number {
    this.#text = undefined;
    if (this.#random.chance(0.1)) return -1;
    if (plainBytes === 4) return this.#random.integer(0, 3);
    this.#text = Buffer.from(this.#random.pick(texts));
    return this.#text.length;
  }

  override take(length: number): Buffer {
    const bytes = this.#text ?? Buffer.alloc(length, this.#random.integer(0, 255));
    this.#text = undefined;
    return bytes;
  }

  override skipTags(): void {}
}

export interface RandomRequest {
  readonly api: Tables;
  readonly version: number;
  readonly request: unknown;
  readonly response: unknown;
}

export function randomRequest(random: SeededRandom, apis = [...tables.values()]): RandomRequest {
  const api = random.pick(apis);
  const version = random.integer(...api.versions);
  const isFlexible = version >= (api.flexibleFrom ?? Infinity);
  const inventor = new Inventor(random, { version, isFlexible });
  return {
    api,
    version,
    request: api.request.read(inventor),
    response: api.response.read(inventor),
  };
}
