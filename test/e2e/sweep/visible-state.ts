/** Reads everything that a client can see of the node that sample-node.ts builds. */
import { createHash } from "node:crypto";

import type { Client, ClientLog, KeysPage } from "../../../src/index.ts";
import { until } from "../../support/cluster/poll.ts";

/** Each part as text, or the error that reading it gave. */
export type VisibleState = Record<string, string | { readonly error: string }>;

export const roundCount = 14;
export const range = (count: number): number[] => Array.from({ length: count }, (_, nth) => nth);

interface Item {
  readonly offset: number;
  readonly key?: unknown;
  readonly value?: Uint8Array | null;
  readonly attempt?: unknown;
  readonly error?: unknown;
}

async function digestOf(items: AsyncIterable<Item> | Iterable<Item>): Promise<string> {
  const hash = createHash("sha256");
  let count = 0;
  for await (const { offset, key, value, attempt, error } of items) {
    hash.update(JSON.stringify([offset, key, attempt, error])).update(value ?? "");
    count += 1;
  }
  return `${count} items, ${hash.digest("hex").slice(0, 12)}`;
}

/** Up to 1000 keys. On a busy machine, a page ends early. */
async function* firstKeysOf(log: ClientLog, signal: AbortSignal): AsyncGenerator<Item> {
  let [limit, after]: [number, string | null] = [1000, ""];
  while (limit > 0 && after !== null) {
    const page: KeysPage<Item> = await log.listKeys({ limit, after, signal });
    yield* page.records;
    [limit, after] = [limit - page.records.length, page.next];
  }
}

/** How to read each part. */
function partsOf(client: Client, signal: AbortSignal): Record<string, () => Promise<unknown>> {
  const options = { signal };
  const jobs = client.log("jobs");
  const people = client.log("people");
  const queue = jobs.queue("workers");
  const quietLogs = range(roundCount).map((nth) => `quiet-${nth}`);
  const each = (what: string, names: string[], read: (name: string) => Promise<unknown>) =>
    Object.fromEntries(names.map((name) => [`${what} ${name}`, async () => read(name)]));
  const fields = <Row>(rows: readonly Row[], ...names: (keyof Row)[]): unknown[] =>
    rows.map((row) => names.map((name) => row[name]));
  const counted = async () => queue.status(options).then((one) => (one.counting ? undefined : one));
  return {
    logs: async () =>
      fields(await client.logs(options), "name", "startOffset", "endOffset", "keys", "compact"),
    cursors: async () => fields(await client.allCursors(options), "log", "name", "offset"),
    queue: async () => {
      const status = await until("the jobs to be counted", counted, { timeoutMs: 5000 });
      return fields([status], "waiting", "delayed", "dead", "done", "skipped");
    },
    "dead jobs": async () => digestOf(queue.dead(options)),
    "delayed jobs": async () => digestOf(queue.delayed(options)),
    "waiting jobs": async () => digestOf(queue.waiting(options)),
    schedules: async () => fields(await jobs.schedules(options), "name", "cron", "lastOffset"),
    erasures: async () => fields(await people.erasures(options), "offset"),
    ...each(
      "records of",
      ["default", "bulk", "clicks", "people", "prices", "jobs", ...quietLogs],
      async (name) => digestOf(client.log(name).consume(options)),
    ),
    ...each("keys of", ["people", "prices", "visits"], async (name) =>
      digestOf(firstKeysOf(client.log(name), signal)),
    ),
    ...each("history of", ["erased", "person-7"], async (key) =>
      digestOf((await people.stream(key).read(options)).records),
    ),
  };
}

export async function visibleState(client: Client, signal: AbortSignal): Promise<VisibleState> {
  const textOf = async (reading: Promise<unknown>): Promise<VisibleState[string]> =>
    reading.then(JSON.stringify, (error: unknown) => ({ error: String(error) }));
  const state: VisibleState = {};
  const reads = Object.entries(partsOf(client, signal)).map(async ([name, read]) => {
    state[name] = await textOf(read());
  });
  await Promise.all(reads);
  // This comes last, because it appends if a key has been forgotten.
  const repeats = range(roundCount).map(async (nth) => {
    const options = { idempotencyKey: `once-${nth}`, signal };
    const { offset, duplicate } = await client.log(`quiet-${nth}`).produce("second", options);
    return [offset, duplicate];
  });
  return { ...state, "idempotency keys": await textOf(Promise.all(repeats)) };
}
