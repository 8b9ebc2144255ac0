/** Finding a position in a log by time, with a node in memory. */
import { expect, test } from "vitest";

import { LogReads } from "../../../../src/client/grpc/consume/log-reads.js";
import type { RecordCalls } from "../../../../src/client/grpc/node-calls.js";
import { Servers } from "../../../../src/client/grpc/servers.js";
import { ProglogError } from "../../../../src/common/errors.js";
import { systemClock, systemRandom } from "../../../../src/common/system.js";
import { statusOf } from "./fake-cluster.js";

const address = "a:1";
const member = { id: "1", name: "n1", rpcAddr: address, httpAddr: "a:2", voter: true };

/** Reads a log in which each record has its offset as its timestamp. */
function readsOfLongLog(end: number): LogReads {
  const [clock, random] = [systemClock, systemRandom];
  const servers = new Servers({
    ...{ seeds: [address], discovery: true, refreshMs: 60_000, clock, random },
    ask: async () => statusOf([{ ...member, isLeader: true }]),
    onMembers: () => undefined,
  });
  let readCount = 0;
  const node: Pick<RecordCalls, "read"> = {
    read: async ({ offset }) => {
      readCount += 1;
      if (readCount > 300) throw new Error("the search doesn't end");
      // An older node, which doesn't know `sinceMs`.
      if (offset === Number.MAX_SAFE_INTEGER) throw new ProglogError("offset-out-of-range", "");
      if (!(offset >= 0 && offset < end)) throw new Error(`no record at ${String(offset)}`);
      return { offset, timestampMs: offset, value: Buffer.alloc(0) };
    },
  };
  const channels = { to: () => node as RecordCalls };
  return new LogReads({ servers, channels, clock, random });
}

test("a place is found by time in a log of more than 2^32 records", async () => {
  const end = 2 ** 40;
  const reads = readsOfLongLog(end);
  const limits = { signal: new AbortController().signal, deadlineMs: systemClock.now() + 20_000 };
  for (const wanted of [0, 2 ** 31 + 5, 2 ** 32 + 7, end - 1, end]) {
    expect(await reads.firstSince(wanted, end, limits)).toBe(wanted);
  }
});
