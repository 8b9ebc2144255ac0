/**
 * The calls that both clients have. Lists and ranges have ten items. Changes of the members and
 * `acceptDamage()` are left out, because a single healthy node has no use for them.
 */
export const value = "x".repeat(195);
const dayMs = 86_400_000;
const keyCount = 10;
const ten = Array.from({ length: 10 }, () => value);
let nameCount = 0;

export const newName = () => `new-${nameCount++}`;
const all = (items) => Array.fromAsync(items);

/** Creates what the reads need. */
export async function fill(client) {
  await client.produceBatch(ten);
  await client.createLog("keyed", { keys: true });
  const log = client.log("keyed");
  const keyed = (_, at) => ({ key: `key-${at % keyCount}`, value });
  await log.produceBatch(Array.from({ length: 4 * keyCount }, keyed));
  await log.setCursor("reader", 0);
  await log.schedule("daily", { everyMs: dayMs }, value);
  await client.createLog("events", { keys: true });
  await client.createLog("results", { keys: true });
  const done = await newQueue(client, "done", { events: "events", results: client.log("results") });
  await done.addBatch(ten.map((data, at) => ({ data, key: `key-${at}` })));
  await drain(done, () => value);
  const parked = await newQueue(client, "parked");
  await parked.addBatch(ten.map((data) => ({ data })));
  await parked.addBatch(ten.map((data) => ({ data, delayMs: dayMs })));
}

async function newQueue(client, name, options = {}) {
  await client.createLog(name, { keys: true });
  const queue = client.log(name).queue("q", { create: true, ...options });
  await queue.status();
  return queue;
}

async function drain(queue, handler = () => {}) {
  const worker = queue.work(handler, { onError() {} });
  await worker.drained();
  await worker.close();
}

function logReads(client, connect) {
  const log = client.log("keyed");
  const stream = log.stream("key-1");
  const spec = { logs: { keyed: { keys: true } } };
  return {
    "last()": () => stream.last(),
    "last() of a missing key": () => log.stream("missing").last(),
    "last() with a new log()": () => client.log("keyed").stream("key-1").last(),
    "last() of a typed log": () => client.log("keyed", { json: true }).stream("missing").last(),
    "stream.read()": () => stream.read(),
    "stream.history()": () => stream.history(),
    "read()": () => log.read(5),
    "endOffset()": () => log.endOffset(),
    "consume()": () => all(log.consume({ limit: 10 })),
    "consume() from -10": () => all(log.consume({ from: -10 })),
    "consume() of a key": () => all(log.consume({ key: "key-1" })),
    "consume() with contains": () => all(log.consume({ contains: "x", limit: 10 })),
    "batches()": () => all(log.batches({ limit: 10 })),
    "listKeys()": () => log.listKeys(),
    "table() and close()": async () => (await log.table()).close(),
    "transaction() that only reads": () => client.transaction((tx) => tx.last(log, "key-1")),
    "cursor()": () => log.cursor("reader"),
    "cursors()": () => log.cursors(),
    "allCursors()": () => client.allCursors(),
    "schedules()": () => log.schedules(),
    "erasures()": () => log.erasures(),
    "logs()": () => client.logs({ prefix: "keyed" }),
    "apply() without changes": () => client.apply(spec),
    "ready() and flush()": () => Promise.all([client.ready(), client.flush()]),
    "status()": () => client.status(),
    "cluster.status()": () => client.cluster.status(),
    "cluster.explain()": () => client.cluster.explain(),
    async "connect, read() and close()"() {
      await using fresh = await connect();
      await fresh.read(5);
    },
  };
}

function queueReads(client) {
  const done = client.log("done").queue("q", { results: client.log("results") });
  const parked = client.log("parked").queue("q");
  const lists = ["waiting", "delayed", "active", "blocked", "dead", "jobs"];
  return {
    "queues()": () => client.log("parked").queues(),
    "allQueues()": () => client.allQueues(),
    "queue.status()": () => parked.status(),
    "queue.job()": () => parked.job(5),
    "queue.job() by key": () => done.job({ key: "key-1" }),
    "queue.result()": () => done.result(5),
    "queue.history()": () => done.history(5),
    "queue.finished()": () => all(done.finished()),
    ...Object.fromEntries(lists.map((list) => [`queue.${list}()`, () => all(parked[list]())])),
  };
}

function logWrites(client, log) {
  const newKey = async () => {
    const key = newName();
    await log.produce(value, { key });
    return key;
  };
  const named = (create) => async () => {
    const name = newName();
    await create(name);
    return name;
  };
  const setCursor = (name) => log.setCursor(name, 0);
  const schedule = (name) => log.schedule(name, { everyMs: dayMs }, value);
  const producer = client.producer?.();
  const append = () => log.produce(value);
  const rewind = () => log.setCursor("loop", 0, { reset: true });
  const consume = (options) => async () => {
    for await (const record of log.consume({ cursor: "loop", limit: 1, ...options })) {
      await record.commit();
    }
  };
  return {
    "produce()": append,
    "produce() with a key": newKey,
    "produce() with idempotencyKey": () => log.produce(value, { idempotencyKey: newName() }),
    "produceBatch()": () => log.produceBatch(ten),
    "produceAtomic()": () => client.produceAtomic([{ log, records: [value] }]),
    ...(producer && { "producer.produce()": () => producer.produce(value) }),
    "stream.append()": () => log.stream(newName()).append(value, { lastOffset: null }),
    "stream.update()": [newKey, (key) => log.stream(key).update(() => value)],
    "transaction()": () =>
      client.transaction(async (tx) => {
        await tx.last(log, "counter");
        tx.produce(log, value, { key: "counter" });
      }),
    "consume() and commit() of one record": [rewind, consume()],
    "consume() and commit() without a claim": [rewind, consume({ exclusive: false })],
    "setCursor()": named(setCursor),
    "deleteCursor()": [named(setCursor), (name) => log.deleteCursor(name)],
    "schedule()": named(schedule),
    "runSchedule()": [named(schedule), (name) => log.runSchedule(name)],
    "unschedule()": [named(schedule), (name) => log.unschedule(name)],
  };
}

function queueWrites(queue, busy, failing) {
  const delayed = async () => ({ offsets: [(await queue.add(value, { delayMs: dayMs })).offset] });
  const dead = async () => {
    const { offset } = await failing.add(value);
    await drain(failing, () => Promise.reject(new Error("This job always fails.")));
    return { offsets: [offset] };
  };
  return {
    "queue.add()": () => queue.add(value),
    "queue.add() with delayMs": delayed,
    "queue.add() with unique": () => queue.add(value, { key: newName(), unique: true }),
    "queue.addBatch()": () => queue.addBatch(ten.map((data) => ({ data }))),
    "queue.add() until result()": async () =>
      busy.result((await busy.add(value)).offset, { waitMs: 10_000 }),
    "queue.cancel()": [delayed, (filter) => queue.cancel(filter)],
    "queue.runNow()": [delayed, (filter) => queue.runNow(filter)],
    "queue.work(), drained() and close()": [() => failing.add(value), () => drain(failing)],
    "queue.retryDead()": [dead, (filter) => failing.retryDead(filter)],
    "queue.dropDead()": [dead, (filter) => failing.dropDead(filter)],
    "queue.set()": () => queue.set({ leaseMs: 30_000 + nameCount++ }),
    "queue.pause()": [() => queue.resume(), () => queue.pause()],
    "queue.resume()": [() => queue.pause(), () => queue.resume()],
    "queue.rewind()": () => failing.rewind("earliest"),
  };
}

/** These calls leave work in the background, so they come last. */
function removals(client) {
  const newLog = (settings) => async () => {
    const { name } = await client.createLog(newName(), settings);
    await client.log(name).produce(value, { key: "key" });
    return name;
  };
  return {
    "queue.delete()": [() => newQueue(client, newName()), (queue) => queue.delete()],
    "createLog()": () => client.createLog(newName()),
    "deleteLog()": [newLog(), (name) => client.deleteLog(name)],
    "trim()": [newLog(), (name) => client.log(name).trim("latest")],
    "erase()": [newLog({ keys: true }), (name) => client.log(name).erase("key")],
    "compact()": [newLog({ compact: true }), (name) => client.log(name).compact()],
  };
}

/** @param prefix Names the logs that this client writes to. */
export async function clientCalls(prefix, connect) {
  const client = await connect();
  await client.createLog(prefix, { keys: true });
  await client.log(prefix).produce(value);
  const queue = await newQueue(client, `${prefix}-idle`);
  const busy = await newQueue(client, `${prefix}-busy`, { results: client.log("results") });
  const failing = await newQueue(client, `${prefix}-failing`, { attempts: 1 });
  const worker = busy.work(() => value);
  return {
    reads: { ...logReads(client, connect), ...queueReads(client) },
    writes: {
      ...logWrites(client, client.log(prefix)),
      ...queueWrites(queue, busy, failing),
      ...removals(client),
    },
    close: () => worker.close().then(() => client.close()),
  };
}
