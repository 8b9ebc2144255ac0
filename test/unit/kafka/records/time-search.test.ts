/** What a search by time reads from the disk, and that it answers as a look at each record does. */
import { expect, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { codes } from "../../../../src/kafka/wire/codes.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { recordWith } from "../../../support/kafka-batches.ts";
import { quickDisk } from "../../storage/simulated.ts";
import { RecordNode } from "./record-node.ts";

const segmentBytes = 2 ** 20;
/** Three batches fill a segment. */
const [batchCount, valueBytes] = [2, 170_000];
const segmentCount = 3 * batchCount;
const highest = -3;

class TimedLog {
  readonly times: number[] = [];
  /** The bytes that the last search has read from each segment. */
  readonly read = new Map<string, number>();
  hangs = false;
  unreadable: string | undefined;
  readonly disk = quickDisk(1, {
    onCall: ({ operation, path, bytes = 0 }) => {
      if (operation !== "read" || !/^logs\/.*\.log$/.test(path)) return {};
      this.read.set(path, (this.read.get(path) ?? 0) + bytes);
      return path === this.unreadable ? { fault: "io" } : { hangs: this.hangs };
    },
  });
  #node: RecordNode | undefined;

  static async with(times: readonly number[], options: object = {}): Promise<TimedLog> {
    const log = new TimedLog();
    const usual = { segmentBytes, tailCacheBytes: 0, kafkaAddr: "n1:9092" };
    log.#node = await RecordNode.start({}, log.disk, { ...usual, ...options });
    await log.append(times);
    await log.node.restart();
    return log;
  }

  get node(): RecordNode {
    return present(this.#node, "the node has started");
  }

  async append(times: readonly number[]): Promise<void> {
    for (let at = 0; at < times.length; at += batchCount) {
      const part = times.slice(at, at + batchCount);
      const records = part.map((timeMs) => recordWith(Buffer.alloc(valueBytes), { timeMs }));
      expect(await this.node.send(this.times.length, records)).toBe(this.times.length);
      this.times.push(...part);
    }
  }

  async trim(offset: number): Promise<void> {
    await this.node.run(this.node.core.topics.trim(this.node.log, offset));
  }

  async search(timeMs: number): Promise<Record<string, unknown>> {
    this.read.clear();
    const topics = [{ name: "t", partitions: [{ index: 0, timeMs }] }];
    return this.node.run(this.node.ask("ListOffsets", { topics }));
  }

  /** Searches, and compares the answer with the list of times. */
  async check(wanted: number): Promise<void> {
    const { startOffset } = this.node.core.logs.records(this.node.log).bounds();
    const fromMs = wanted === highest ? Math.max(...this.times.slice(startOffset)) : wanted;
    const offset = this.times.findIndex((timeMs, at) => at >= startOffset && timeMs >= fromMs);
    const timeMs = this.times[offset] ?? -1;
    expect(await this.search(wanted)).toMatchObject({ errorCode: 0, offset, timeMs });
  }
}

/** Times that rise on the whole, but not from one record to the next. */
function unevenTimes(count: number, random = new SeededRandom(1)): number[] {
  return Array.from({ length: count }, (_, at) => at + random.integer(0, 20));
}

test("the first search after a start reads at most two segments", async () => {
  const times = unevenTimes(12 * segmentCount - 1).with(40, 500);
  const log = await TimedLog.with(times.with(0, 400));
  await log.trim(1);
  for (const wanted of [0, 45, 400, 501, highest]) {
    await log.node.restart();
    await log.check(wanted);
    expect(log.read.size).toBeGreaterThan(0);
    expect(log.read.size).toBeLessThanOrEqual(2);
    expect(Math.max(...log.read.values())).toBeLessThan(1.05 * segmentBytes);
  }
  await log.check(highest);
  await log.check(501);
  expect(log.read.size).toBe(0);
});

test("answers stay right while the log grows and is trimmed", async () => {
  const random = new SeededRandom(2);
  const someTimes = (count: number) => Array.from({ length: count }, () => random.integer(0, 30));
  const log = await TimedLog.with(someTimes(2 * segmentCount));
  for (let round = 0; round < 12; round += 1) {
    await log.append(someTimes(random.integer(2, 5)));
    for (const wanted of [random.integer(15, 31), highest]) await log.check(wanted);
    await log.trim(2 * round + 1);
    for (const wanted of [highest, random.integer(15, 31)]) await log.check(wanted);
  }
});

test("a log without stored times gets the same answers, until a search meets damage", async () => {
  const times = [...Array(3 * segmentCount).keys()];
  const log = await TimedLog.with(times, { kafkaAddr: undefined });
  await log.check(segmentCount + 1);
  const [, second] = [...log.read.keys()].sort();
  const damaged = await TimedLog.with(times, { kafkaAddr: undefined });
  damaged.unreadable = second;
  await damaged.check(1);
  expect(await damaged.search(segmentCount)).toMatchObject({ errorCode: codes.kafkaStorageError });
});

test("a search that waits for the disk ends with a code that clients retry", async () => {
  const log = await TimedLog.with(unevenTimes(segmentCount + 1));
  log.hangs = true;
  // The second one waits for the first.
  for (const wanted of [5, highest]) {
    expect(await log.search(wanted)).toMatchObject({ errorCode: codes.leaderNotAvailable });
  }
  expect(await log.search(-1)).toMatchObject({ errorCode: 0, offset: log.times.length });
});
