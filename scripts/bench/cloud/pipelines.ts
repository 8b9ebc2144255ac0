/** The pipelines of `--cloud`. Each works through a backlog, and counts its records. */
import type { Client, ClientLog, CursorRecord } from "../../../src/index.ts";
import type { Timing } from "../points/measure.ts";
import { Stopwatch } from "./paces.ts";
import type { Result } from "./paces.ts";

type Pipeline = (client: Client, timing: Timing) => Promise<Result>;
interface Targets {
  readonly client: Client;
  readonly a: ClientLog;
  readonly b: ClientLog;
}

const value = Buffer.alloc(128);
const keyCount = 50;

/** Enough for 40 000 records a second. */
async function sourceOf(client: Client, { warmUpMs, measureMs }: Timing): Promise<ClientLog> {
  const source = client.log("source", { create: true });
  const batch = Array.from({ length: 10_000 }, () => value);
  while ((await source.produceBatch(batch)).offset < 40 * (warmUpMs + measureMs));
  return source;
}

function piped(
  cursor: string,
  step: (after: CursorRecord, to: Targets) => Promise<unknown>,
): Pipeline {
  return async (client, timing) => {
    const source = await sourceOf(client, timing);
    const [a, b] = [client.log("a", { create: true }), client.log("b", { create: true })];
    const watch = new Stopwatch(timing);
    for await (const after of source.consume({ cursor })) {
      await a.ready();
      await b.ready();
      void watch.time(async () => step(after, { client, a, b }));
      if (!watch.isRunning) break;
    }
    return watch.result();
  };
}

const projection: Pipeline = async (client, timing) => {
  const source = await sourceOf(client, timing);
  const log = client.log("states", { create: { keys: true } });
  const project = async (list: readonly CursorRecord[]): Promise<unknown> => {
    const keys = [...new Set(list.map(({ offset }) => `${offset % keyCount}`))];
    const read = async (key: string) =>
      [key, (await log.stream(key).last())?.offset ?? null] as const;
    const ifUnchanged = Object.fromEntries(await Promise.all(keys.map(read)));
    const records = keys.map((key) => ({ key, value }));
    return client.produceAtomic([{ log, records, ifUnchanged }], { after: list.at(-1) });
  };
  const watch = new Stopwatch(timing);
  for await (const list of source.batches({ cursor: "projection", max: 500 })) {
    await watch.time(async () => project(list), list.length);
    if (!watch.isRunning) break;
  }
  return watch.result();
};

export const pipelines: Readonly<Record<string, Pipeline>> = {
  "a pipeline that copies": piped("copy", async (after, { a }) => a.produce(value, { after })),
  "a pipeline that routes to two logs": piped("route", async (after, { a, b }) =>
    (after.offset % 2 === 0 ? a : b).produce(value, { after }),
  ),
  "a pipeline that skips with commit()": piped("skip", async (after, { a }) =>
    after.offset % 2 === 0 ? a.produce(value, { after }) : after.commit(),
  ),
  "a pipeline that fans out": piped("fan", async (after, { client, a, b }) => {
    const parts = [a, b].map((log) => ({ log, records: [value] }));
    return client.produceAtomic(parts, { after });
  }),
  "a pipeline with a state for each key": projection,
};
