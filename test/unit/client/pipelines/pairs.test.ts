/**
 * Which kinds of calls share commits if a program makes them in turn, without awaiting them.
 * "Calls that take a commit each" in docs/reference/appends.md says the same in words.
 */
import { expect, test } from "vitest";

import type { Client, ClientLog, CursorRecord } from "../../../../src/index.ts";
import { all } from "../queues/cluster.ts";
import { endsOf, range, simulated, withHttp } from "./fixture.ts";

interface Call {
  readonly client: Client;
  readonly log: ClientLog;
  readonly other: ClientLog;
  readonly after: CursorRecord;
  readonly key: string;
}

const kinds = Object.entries<(call: Call) => Promise<unknown>>({
  plain: async ({ log }) => log.produce("x"),
  batch: async ({ log, key }) => log.produceBatch([{ key, value: "x" }, Uint8Array.of(1)]),
  idempotencyKey: async ({ log, key }) => log.produce("x", { idempotencyKey: key }),
  w: async ({ log }) => log.produce("x", { w: "all" }),
  ifUnchanged: async ({ log, key }) => log.produce("x", { key, ifUnchanged: { [key]: null } }),
  atomic: async ({ client, log }) => client.produceAtomic([{ log, records: ["x"] }]),
  commit: async ({ after }) => after.commit(),
  after: async ({ log, after }) => log.produce("x", { after }),
  afterElsewhere: async ({ other, after }) => other.produce("x", { after }),
  atomicAfter: async ({ client, log, after }) =>
    client.produceAtomic([{ log, records: ["x"] }], { after }),
  ifUnchangedAfter: async ({ log, key, after }) =>
    log.produce("x", { after, ifUnchanged: { [key]: null } }),
  // A mismatch takes a commit too.
  expectedOffset: async ({ log }) => endsOf([log.produce("x", { expectedOffset: 0 })]),
});

const callCount = 24;

/**
 * The columns are in the order of the rows. `.`: the calls share a few commits. `X`: at least every
 * second call takes one. `h`: only over HTTP, every third call does.
 */
const table = `
plain            .
batch            . .
idempotencyKey   . . .
w                . . . .
ifUnchanged      . . . h .
atomic           . . . . . .
commit           . . . . . . .
after            X X X . . . . .
afterElsewhere   . . . . . . . . .
atomicAfter      . . . . . . . . . .
ifUnchangedAfter X X X X X X X X X X X
expectedOffset   X X X X X X X X X X X X`;

/** @param commits Rises by 1 in the time of one commit. */
async function measure(client: Client, commits: () => number): Promise<string> {
  const open = (name: string): ClientLog => client.log(name, { create: { keys: true } });
  const [source, log, other] = [open("source"), open("results"), open("other")];
  for (const each of [source, log, other]) await each.produceBatch(range(callCount));
  let found = "";
  for (const [row, [name, first]] of kinds.entries()) {
    found += `\n${name.padEnd(16)}`;
    for (const [column, second] of kinds.slice(0, row + 1)) {
      const cursor = `${name}-${column}`.toLowerCase();
      const records = await all(source.consume({ cursor }));
      const before = commits();
      await Promise.all(
        records.map(async (after, nth) =>
          (nth % 2 === 0 ? first : second)({ client, log, other, after, key: `${cursor}-${nth}` }),
        ),
      );
      found += commits() - before <= callCount / 4 ? " ." : " X";
    }
  }
  return found;
}

test("the table holds for gRPC", async () => {
  const { cluster, client } = await simulated();
  await client.produce("first");
  const startMs = cluster.nowMs;
  await client.produce("second");
  const commitMs = cluster.nowMs - startMs;
  expect(await measure(client, () => cluster.nowMs / commitMs)).toBe(table.replaceAll(" h", " ."));
}, 120_000);

const http = withHttp();

test("the table holds for HTTP", async () => {
  // The longest row of changes, each of which was sent after the answer to the one before it.
  let depth = 0;
  const { client } = await http(async (input, init) => {
    const own = depth + ((init?.method ?? "GET") === "GET" ? 0 : 1);
    const answer = await fetch(input, init);
    depth = Math.max(depth, own);
    return answer;
  });
  expect(await measure(client, () => depth)).toBe(table.replaceAll(" h", " X"));
}, 120_000);
