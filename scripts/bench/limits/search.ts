/**
 * Searches in a large log. Each must find the one match at no less than half the rate at which
 * `consume()` reads the whole log. `--records` sets the size of the log.
 */
import { Client } from "../../../src/client/client.js";
import type { ConsumeOptions } from "../../../src/client/grpc/client-log.js";
import { encodeRecords } from "../../../src/common/record.js";
import { fullBatch } from "./batches.js";
import { get, source } from "./reads.js";
import { expectCount, mebibyte, patienceMs, throughGateway, times } from "./stage.js";
import type { Limit, LimitGroup, Stage, Step } from "./stage.js";

const valueBytes = 200;
const batchCount = 2000;
/** Its first letter is frequent in the other values, which slows down the search. */
const wanted = "element-4711";
const shareMin = 0.5;

function recordAt(offset: number, isWanted: boolean): { key: string; value: Buffer } {
  const text = `{"order":${offset},"item":"${isWanted ? wanted : "none"}","note":"`;
  const value = Buffer.from(`${text.padEnd(valueBytes - 2, "please leave the element here ")}"}`);
  return { key: isWanted ? wanted : `customer-${offset % 1000}`, value };
}

async function countOf(stage: Stage, options: ConsumeOptions): Promise<number> {
  const servers = [stage.leader.rpcAddr];
  const client = new Client({ servers, discovery: false, readTimeoutMs: patienceMs });
  let count = 0;
  try {
    for await (const { value } of client.log("large").consume(options)) {
      count += value.length / valueBytes;
    }
  } finally {
    await client.close();
  }
  return count;
}

async function countInPages(stage: Stage): Promise<number> {
  let [count, page] = [0, { messages: [], next: 0, done: false }];
  while (!page.done) {
    page = await stage.json("GET", `/logs/large/data?contains=${wanted}&from=${page.next}`);
    count += page.messages.length;
  }
  return count;
}

/** Values in which every byte starts the text, and none ends it. */
const slow = source("slow", () => fullBatch(() => ({ value: Buffer.alloc(mebibyte - 16, "a") })));

export function searchLimits(count: number, say: (line: string) => void): LimitGroup {
  const fill: Step = async (stage) => {
    const log = await stage.log("large");
    for (let from = 0; from < count; from += batchCount) {
      const offsets = times(Math.min(batchCount, count - from), (at) => from + at);
      const records = encodeRecords(offsets.map((at) => recordAt(at, at === count - 1)));
      await stage.produce([{ log, records }]);
    }
  };
  const rateOf = async (found: () => Promise<number>, expected: number): Promise<number> => {
    const startMs = performance.now();
    expectCount("records", { found: await found(), wanted: expected });
    return Math.round((1000 * count) / (performance.now() - startMs));
  };
  let readRate = 0;
  const read: Step = async (stage) => {
    readRate = await rateOf(async () => countOf(stage, {}), count);
  };
  const search = (name: string, found: (stage: Stage) => Promise<number>): Limit => ({
    name: `search: ${name}`,
    needs: [fill, read],
    run: async (stage) => {
      const rate = await rateOf(async () => found(stage), 1);
      say(`${count} records: ${rate} searched each second, and ${readRate} read by consume()`);
      if (rate < shareMin * readRate) throw new Error("The search is too slow.");
    },
  });
  const limits = [
    search("a text", async (stage) => countOf(stage, { contains: wanted })),
    search("a key without an index", async (stage) => countOf(stage, { key: wanted, scan: true })),
    search("a text, in pages", countInPages),
    get("search: the slowest text", slow, "contains=aaaaaab"),
  ];
  return { flags: [], limits: [...limits, ...throughGateway(limits, /pages/)] };
}
