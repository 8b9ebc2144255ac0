/**
 * The node's processor time for a page of 100 records in a large log, divided by that in a small
 * one. A client asks for pages of both logs in turn, each at another place.
 */
import type { ClientLog } from "../../../../src/client/grpc/client-log.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { times } from "../../loads/bulk.ts";
import { processorClock } from "../../paired/processor-clock.ts";
import { batchesOf, fill, startNodes, untilIdle, untilZero } from "./nodes.ts";
import type { Nodes } from "./nodes.ts";
import type { Figure, Row, Trial } from "./trial.ts";

const [few, many] = [1000, 1_000_000];
const limit = 100;
const rounds = { warming: 200, measured: 400 };
const value = Buffer.alloc(60, "x");
/** Multiplying by this prime shuffles the numbers below a power of ten. */
const shuffler = 618_041;

const keyOf = (nth: number): string => `user-${String(nth).padStart(7, "0")}`;

/** A log, and how to read a page of it. */
interface Side {
  readonly total: number;
  readonly keyAt: (offset: number) => string;
  /** @param share Where the page starts, from 0 to 1. */
  readonly page: (
    log: ClientLog,
    share: number,
  ) => Promise<{ readonly records: readonly unknown[] }>;
}

function listing(keyCount: number, total: number, numberAt: (offset: number) => number): Side {
  return {
    total,
    keyAt: (offset) => keyOf(numberAt(offset)),
    page: async (log, share) =>
      log.listKeys({ after: keyOf(Math.floor(share * (keyCount - limit - 1))), limit }),
  };
}

function history(total: number): Side {
  return {
    total,
    keyAt: () => "busy",
    page: async (log, share) =>
      log.stream("busy").history({ before: limit + Math.floor(share * (total - limit)), limit }),
  };
}

const inOrder = (count: number): Side => listing(count, count, (offset) => offset);
const shuffled = (count: number, total = count): Side =>
  listing(count, total, (offset) => (Math.floor((offset * count) / total) * shuffler) % count);

const aim = { most: 2 };
const comparisons: readonly (Row & { readonly sides: readonly [small: Side, large: Side] })[] = [
  { name: "page of keys, a million against a thousand", aim, sides: [inOrder(few), inOrder(many)] },
  {
    name: "page of scattered keys, in logs of equal size",
    aim,
    sides: [shuffled(few, many), shuffled(many)],
  },
  { name: "page of scattered keys, against a tiny log", sides: [shuffled(few), shuffled(many)] },
  {
    name: "page of a history, a million records against a thousand",
    aim,
    sides: [history(few), history(many)],
  },
];

async function makeLog({ node, client }: Nodes, name: string, side: Side): Promise<ClientLog> {
  const { id } = await client.createLog(name, { keys: true });
  const encode = (first: number, count: number): Buffer =>
    encodeRecords(times(count, (at) => ({ value, key: side.keyAt(first + at) })));
  await fill(node, batchesOf({ log: id, total: side.total, countMax: 1000 }, encode));
  return client.log(name);
}

/** The node's mean processor time, and the median time that the client waits, in milliseconds. */
type Cost = Readonly<Record<"processorMs" | "waitMs", number>>;

async function costsOf(sides: readonly Side[], within: string): Promise<Cost[]> {
  await using nodes = await startNodes({ within });
  const timed: { side: Side; log: ClientLog; waits: number[]; micros: number }[] = [];
  // The small log is written last, so that its records are still in memory.
  for (const [at, side] of [...sides.entries()].reverse())
    timed.unshift({ side, log: await makeLog(nodes, `side-${at}`, side), waits: [], micros: 0 });
  await untilZero(nodes.node, "proglog_key_index_lag_records");
  await untilIdle(nodes.node);
  const lap = processorClock([nodes.node.pid]);
  for (let round = 0; round < rounds.warming + rounds.measured; round += 1) {
    for (const one of timed) {
      const startMs = performance.now();
      const { records } = await one.side.page(one.log, ((round * shuffler) % many) / many);
      const [waitMs, micros] = [performance.now() - startMs, lap()];
      if (records.length !== limit) throw new Error(`A page has ${records.length} records.`);
      if (round < rounds.warming) continue;
      one.waits.push(waitMs);
      one.micros += micros;
    }
  }
  return timed.map(({ waits, micros }) => ({
    processorMs: micros / 1000 / rounds.measured,
    waitMs: waits.sort((one, other) => one - other)[waits.length >> 1] ?? NaN,
  }));
}

export const pageTrial: Trial = {
  rows: comparisons,
  async *measure({ within }): AsyncGenerator<Figure> {
    for (const row of comparisons) {
      const [small, large] = await costsOf(row.sides, within);
      if (small === undefined || large === undefined) throw new Error("A side has no cost.");
      const both = (name: keyof Cost): string =>
        `${large[name].toFixed(1)} against ${small[name].toFixed(1)} ms`;
      const detail = `processor: ${both("processorMs")}, wait: ${both("waitMs")}`;
      yield { row, value: large.processorMs / small.processorMs, detail };
    }
  },
};
