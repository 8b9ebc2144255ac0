/** Makes random calls with the gRPC client, including its consumers and workers. */
import { setTimeout } from "node:timers/promises";

import { GiveUp, RetryAfter } from "../../../src/index.ts";
import type { Client } from "../../../src/index.ts";
import type { UserParts } from "./rest-user.ts";
import { usualLogs } from "./values.ts";

type Log = ReturnType<Client["log"]>;

const delayMsMax = 366 * 86_400_000;

async function work({ values, tally }: UserParts, client: Client, log: Log): Promise<void> {
  const queue = log.queue(values.name(), { attempts: 2, backoffMs: 30, leaseMs: 1000 });
  const worker = queue.work(
    async (job) => {
      if (values.chance(0.1)) await setTimeout(values.integer(0, 300));
      if (values.chance(0.1)) await client.log(values.log()).produce("result", { after: job });
      if (values.chance(0.7)) return;
      const later = new RetryAfter(values.integer(0, 400));
      throw values.pick([new Error(values.text()), new GiveUp(values.text()), later]);
    },
    {
      concurrency: values.integer(1, 8),
      onError: (error) => tally.judge("client worker", undefined, error),
    },
  );
  try {
    await Promise.race([worker.closed, setTimeout(400)]);
  } finally {
    await worker.close({ graceMs: values.integer(0, 100) });
  }
}

export async function clientStep(parts: UserParts, client: Client): Promise<void> {
  const { values, tally } = parts;
  const name = values.log();
  const settings = usualLogs.get(name) ?? { keys: values.chance(0.7) };
  const signal = AbortSignal.timeout(values.pick([3, 500, 1500]));
  const offset = values.offset(name);
  const key = values.key();
  const content = values.some(0.5, { key, headers: values.headers() });
  const terms = values.some(0.07, {
    expectedOffset: offset,
    ifUnchanged: { [key]: offset },
    idempotencyKey: values.key(),
    delayMs: values.number(0, delayMsMax),
    w: "all",
  });
  const record = () => ({
    value: "b".repeat(values.integer(0, 2000)),
    key: `k${values.integer(1, 200)}`,
  });
  const calls: Readonly<Record<string, (log: Log) => Promise<unknown>>> = {
    create: async (log) => {
      const rivals = values.chance(0.15) ? [client.deleteLog(name), log.produce("x")] : [];
      return allEnded([...rivals, client.createLog(name, settings)]);
    },
    produce: async (log) =>
      allEnded(values.several(8, async () => log.produce(values.text(), { ...content, ...terms }))),
    batch: async (log) => {
      const records = [...values.several(300, record), { value: values.text(), ...content }];
      await log.produceBatch(records, terms);
      values.noteEnd(name, await log.endOffset());
    },
    read: async (log) => log.read(offset),
    last: async (log) => log.stream(key).last(),
    search: async (log) => {
      const from = values.pick([offset, -4, new Date(values.time())]);
      const range = values.some(0.3, { from, to: values.offset(name), follow: true });
      const match = values.some(0.25, { key, keyPrefix: "k1", contains: "v1", scan: true });
      let last = -1;
      for await (const one of log.consume({ ...range, ...match, limit: 300, signal })) {
        if (one.offset <= last) tally.fault("offsets don't rise", `${name} at ${one.offset}`);
        last = one.offset;
      }
    },
    cursor: async (log) => {
      const options = { cursor: values.name(), exclusive: values.chance(0.4), limit: 6, signal };
      for await (const one of log.consume(options)) {
        if (values.chance(0.5)) await one.commit();
        else await client.log(values.log()).produce("copy", { after: one });
      }
    },
    erase: async (log) => allEnded([log.erase(key), log.erasures()]),
    compact: async (log) => log.compact({ signal }),
    schedule: async (log) => {
      const rule = values.pick([
        { cron: values.cron() },
        { everyMs: values.number(100, delayMsMax) },
      ]);
      return log.schedule(values.name(), rule, values.text(), content);
    },
    work: async (log) => work(parts, client, log),
    jobs: async (log) => {
      const action = values.pick(["retryDead", "dropDead", "runNow", "cancel"] as const);
      return log.queue(values.name())[action](values.some(0.4, { key, offsets: [offset] }));
    },
  };
  const [kind, call] = values.pick(Object.entries(calls));
  const create = values.chance(0.7) && settings;
  await tally.attempt(`client ${kind}`, { name, offset, key, content, terms }, async () =>
    call(client.log(name, { create })),
  );
}

/** Like `Promise.all`, but leaves no call running, and reports every error. */
export async function allEnded(calls: readonly Promise<unknown>[]): Promise<void> {
  const failed = (await Promise.allSettled(calls)).filter((end) => end.status === "rejected");
  if (failed.length > 0) throw new AggregateError(failed.map(({ reason }): unknown => reason));
}
