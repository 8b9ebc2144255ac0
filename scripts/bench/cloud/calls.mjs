/** Calls that both paired and unpaired runs make. They work with the client of any build. */

const create = { keys: true };

export function increment(client, key) {
  const log = client.log("counters", { create });
  return client.transaction(async (tx) => {
    const last = await tx.last(log, key);
    tx.produce(log, `${Number(last?.text() ?? 0) + 1}`, { key });
  });
}

export async function startConsumer([producer, consumer], value) {
  const log = producer.log("followed", { create: true });
  const { offset } = await log.produce(value);
  const stop = new AbortController();
  const terms = { from: offset, follow: true, signal: stop.signal };
  const records = consumer.log("followed").consume(terms);
  await records.next();
  // The records arrive in the order of the calls.
  const waiting = [];
  const follow = async () => {
    for await (const _record of records) waiting.shift()();
  };
  const ended = follow().catch((error) => {
    if (!stop.signal.aborted) throw error;
  });
  return {
    call: () =>
      new Promise((resolve, reject) => {
        waiting.push(resolve);
        log.produce(value).catch(reject);
      }),
    async close() {
      stop.abort();
      await ended;
    },
  };
}

export async function startWorker(clients, value) {
  const [queue, served] = clients.map((client) =>
    client
      .log("requests", { create })
      .queue("workers", { results: client.log("answers", { create }) }),
  );
  const worker = served.work(() => value, { concurrency: 100 });
  const call = async () => {
    const { offset } = await queue.add(value);
    const { record } = await queue.result(offset, { waitMs: 60_000 });
    if (record === undefined) throw new Error(`Job ${offset} has no result.`);
  };
  await call();
  return { call, close: () => worker.close() };
}
