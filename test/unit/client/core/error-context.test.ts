/** The errors and warnings of both clients say what they are about. */
import { describe, expect, onTestFinished, test, vi } from "vitest";

import { errorIn } from "../../../../src/client/core/support/error-context.ts";
import { ProglogError } from "../../../../src/index.ts";
import { simulated, withHttp } from "../pipelines/fixture.ts";
import { all } from "../queues/cluster.ts";

async function expectContext(call: Promise<unknown>, fields: object): Promise<void> {
  const error = ProglogError.from(await call.catch((thrown: unknown) => thrown));
  expect(error.fields, error.message).toMatchObject(fields);
  for (const value of Object.values(fields)) expect(error.message).toContain(JSON.stringify(value));
  expect(error.message).not.toMatch(/Context.*Context/);
}

test("each call gets its own copy of a shared error, with all that the error had", () => {
  const rest = { outcome: "unknown", retryable: false, retryAfterMs: 5, cause: "why" } as const;
  const shared = new ProglogError("overloaded", "Busy.", {
    ...rest,
    fields: { job: 1, offset: 2 },
  });
  const copy = errorIn(errorIn(shared, { log: "a" }), { log: "a", queue: "$&", jobOffset: 7 });
  expect(copy).toMatchObject({ ...rest, message: 'Busy. Context: log "a", queue "$&", job 7.' });
  expect(copy.fields).toEqual({ log: "a", queue: "$&", jobOffset: 7, job: 1, offset: 2 });
  expect(copy.stack).toContain(copy.message);
  expect(errorIn(copy, { log: "b", cursor: "c" })).toBe(copy);
  expect([shared.message, shared.fields]).toEqual(["Busy.", { job: 1, offset: 2 }]);
});

describe.each([
  ["gRPC", simulated],
  ["HTTP", withHttp()],
])("over %s", (_, start) => {
  async function open(name: string) {
    const { client } = await start();
    const log = client.log(name, { create: { keys: true } });
    await log.produce("not JSON");
    return { client, log };
  }

  test("a failed call names its log, record, cursor, schedule, queue or job", async () => {
    const { client, log } = await open("a");
    const missing = log.queue("gone", { create: false });
    await expectContext(log.read(9), { log: "a", recordOffset: 9 });
    await expectContext(all(client.batches({ key: "k" })), { log: "default" });
    await expectContext(log.setCursor("c", 9), { log: "a", cursor: "c" });
    await expectContext(log.runSchedule("s"), { log: "a", schedule: "s" });
    await expectContext(missing.add("x"), { log: "a", queue: "gone" });
    await expectContext(missing.job(3), { log: "a", queue: "gone", jobOffset: 3 });
    await expectContext(missing.work(vi.fn(), { onError: vi.fn() }).closed, {
      log: "a",
      queue: "gone",
    });
    await expectContext(all(client.log("a", { json: true }).consume()), { log: "a", offset: 0 });
  });

  test("a failed append names its log, and a refusal of after names the cursor", async () => {
    const { client, log } = await open("input");
    const output = client.log("output", { create: true });
    await expectContext(output.produce("x", { expectedOffset: 5 }), { log: "output" });
    await expectContext(output.produceBatch([]), { log: "output" });
    await expectContext(client.deleteLog("none"), { log: "none" });
    const [after] = await all(log.consume({ cursor: "c" }));
    await log.deleteCursor("c");
    await expectContext(output.produce("x", { after }), { log: "input", cursor: "c" });
    await expectContext(output.queue("q").add("x", { after }), { log: "input", cursor: "c" });
  });

  test("a failed attempt is printed with its queue, and the program's errors stay the same", async () => {
    const { log } = await open("b");
    const print = vi.spyOn(console, "error").mockImplementation(() => undefined);
    onTestFinished(() => print.mockRestore());
    const own = Object.freeze(new ProglogError("cursor-moved", "Mine."));
    const fail = async (): Promise<never> => Promise.reject(own);
    const queue = log.queue("q", { attempts: 1 });
    queue.work(fail);
    await queue.job(0, { waitMs: 30_000 });
    expect(print.mock.calls).toEqual([
      ['proglog: an error in attempt 1 of job 0 (log "b", queue "q"):', own],
    ]);
    const [after] = await all(log.consume({ cursor: "c" }));
    await expect(log.stream("k").update(fail, { after })).rejects.toBe(own);
    await expect(queue.status({ signal: AbortSignal.abort(own) })).rejects.toBe(own);
    const ending = new AbortController();
    const next = log.consume({ from: 1, follow: true, signal: ending.signal }).next();
    ending.abort(own);
    await expect(next).rejects.toBe(own);
  });
});

test("no call creates a queue as a side effect, and add() refuses a third argument", async () => {
  const warnings: string[] = [];
  const client = (await simulated()).cluster.client({ onWarning: (text) => warnings.push(text) });
  const added = client.queue("added");
  await Promise.all([added.status(), added.add("x")]);
  await client.queue("added").status();
  await client.queue("meant", { create: true }).pause();
  await client.queue("set").set({ attempts: 2 });
  await expect(client.queue("seen").status()).rejects.toThrow(/no such queue.*queue "seen"/);
  await expect(client.queue("paused").pause()).rejects.toThrow(/no such queue.*queue "paused"/);
  await expect(Reflect.apply(added.add, added, ["name", {}, { delay: 5 }])).rejects.toThrow(
    "call add(data, options)",
  );
  expect(warnings).toEqual([]);
});
