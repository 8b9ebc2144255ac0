/** A schema's exception is an invalid value, and an asynchronous schema never skips a record. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";

import { refusedWith } from "../../../support/refused.ts";
import { all, simulated } from "../defaults/world.ts";
import { schemaWith } from "./schemas.ts";
import type { AnySchema } from "./schemas.ts";

const boom = new Error("boom");

function check(value: unknown): true {
  if (value === "bad") throw boom;
  return true;
}

async function checkLater(value: unknown): Promise<true> {
  await Promise.resolve();
  return check(value);
}

const throwing: [string, AnySchema][] = [
  ["throws", schemaWith((value) => (check(value), { value }))],
  ["rejects", schemaWith((value) => (value === "bad" ? Promise.reject(boom) : { value }))],
  ["is zod's", z.string().refine(check)],
];

const asynchronous: [string, AnySchema][] = [
  ["resolves at once", schemaWith((value) => Promise.resolve({ value }))],
  ["rejects later", schemaWith((value) => checkLater("bad").then(() => ({ value })))],
  ["is an async function", schemaWith(async (value) => (check("bad"), Promise.resolve({ value })))],
  ["returns a promise as its output", schemaWith((value) => ({ value: checkLater(value) }))],
  ["has an async check", z.string().refine(checkLater)],
  ["has an async check that throws at once", z.string().refine(async () => Promise.reject(boom))],
  ["has an async transformation", z.string().transform(checkLater)],
];

async function start(schema: AnySchema) {
  const { client } = await simulated();
  const plain = client.log("words", { create: { keys: true }, json: true });
  await plain.produceBatch(["bad", "good"].map((data) => ({ data, key: data })));
  const skipped: unknown[] = [];
  const onInvalid = (error: Error) => void skipped.push(error.cause);
  return { client, log: client.log("words", { schema }), skipped, onInvalid };
}

describe.each([true, false])("on a platform that shows a promise's state: %s", (isShown) => {
  async function startOnPlatform(schema: AnySchema) {
    const started = await start(schema);
    if (isShown) return started;
    const spy = vi.spyOn(process, "getBuiltinModule").mockReturnValue(undefined);
    onTestFinished(() => spy.mockRestore());
    return started;
  }

  test.for(throwing)("the value is invalid if a schema %s", async ([, schema]) => {
    const { client, log, skipped, onInvalid } = await startOnPlatform(schema);
    const refusal = refusedWith("invalid-value", "made the schema throw");
    await expect(log.produce("bad")).rejects.toEqual(refusal);
    await expect(client.transaction((tx) => tx.produce(log, "bad"))).rejects.toEqual(refusal);
    await expect(log.read(0)).rejects.toMatchObject({ code: "invalid-value", cause: boom });
    const table = await log.table();
    expect(() => table.get("bad")).toThrow(expect.objectContaining({ code: "invalid-value" }));
    expect(await all(log.consume({ onInvalid }))).toMatchObject([{ data: "good" }]);
    expect((await log.stream("bad").read({ onInvalid })).records).toEqual([]);
    expect(skipped).toEqual([boom, boom]);
  });

  test.for(asynchronous)("a schema is refused if it %s", async ([, schema]) => {
    const { log, skipped, onInvalid } = await startOnPlatform(schema);
    const refusal = { code: "invalid-request", message: expect.stringContaining("synchronously") };
    await expect(log.produce("good")).rejects.toThrow("must validate synchronously");
    if (isShown) await expect(log.produce("bad")).rejects.toMatchObject(refusal);
    await expect(all(log.consume({ onInvalid }))).rejects.toMatchObject(refusal);
    await expect(log.stream("good").read({ onInvalid })).rejects.toMatchObject(refusal);
    await expect(log.table({ onInvalid })).rejects.toMatchObject(refusal);
    expect(skipped).toEqual([]);
  });
});

test.for(throwing)("a job dies at once if its schema %s", async ([, schema]) => {
  const { log } = await start(schema);
  const queue = log.queue("q", { attempts: 5 });
  queue.work(() => undefined, { onError: () => undefined });
  expect(await queue.job(0, { waitMs: 60_000 })).toMatchObject({ state: "dead", attempt: 1 });
});
