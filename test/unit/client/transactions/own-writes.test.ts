/** A transaction reads its own writes, and they tell their offsets after the commit. */
import { inspect } from "node:util";

import { describe, expect, expectTypeOf, test } from "vitest";
import { z } from "zod";

import { json } from "../../../../src/index.ts";
import { refusedWith } from "../../../support/refused.ts";
import { simulated, textsOf, withHttp } from "../pipelines/fixture.ts";
import { fail } from "../queues/cluster.ts";

const overHttp = withHttp();
const key = "k";
const notYet = refusedWith("invalid-request", "until the transaction");
let count = 0;

describe.each(["Client", "HttpClient"])("%s", (kind) => {
  async function start() {
    const { client } = await (kind === "Client" ? simulated() : overHttp());
    const name = `a-${(count += 1)}`;
    const open = (one: string) => client.log(one, { create: { keys: true } });
    const a = open(name);
    return {
      client,
      a,
      b: open(`b-${count}`),
      numbers: client.log(name, { schema: z.number() }),
      name,
    };
  }

  test("a transfer from an account to itself changes no balance", async () => {
    const { client, numbers } = await start();
    await numbers.produce(100, { key });
    const transfer = async () =>
      client.transaction(async (tx) => {
        for (const change of [-30, 30])
          tx.produce(numbers, ((await tx.last(numbers, key))?.data ?? 0) + change, { key });
      });
    await Promise.all([transfer(), transfer()]);
    expect(await textsOf(numbers)).toEqual(["100", "70", "100", "70", "100"]);
  });

  test("after the commit, its records equal those of a later read", async () => {
    const { client, a, b } = await start();
    await a.produceBatch([{ key, value: "stored" }, "other"]);
    const texts = ["text", "", "42", "😀", "\ud800"];
    const bytes = [Buffer.from("\ufeffé"), Uint8Array.of(255, 0), new Uint8Array()];
    const values = [...texts, ...bytes, ...["42", null, { at: new Date(0) }].map(json)];
    const own = await client.transaction(async (tx) => {
      await tx.last(client.log(`only-read`, { create: { keys: true } }), key);
      tx.produce(b, "b", { key });
      for (const value of values) {
        tx.produce(a, "between");
        tx.produce(a, value, { key });
      }
      tx.produce(a, "late", { key, headers: { é: "1" }, delayMs: 5, attempts: 2 });
      tx.add(a.queue("q"), { id: 1 }, { key, runAt: 0 });
      return [await tx.read(a, key), await tx.last(a, key), await tx.last(b, key)] as const;
    });
    const stored = await a.stream(key).read();
    expect(own).toStrictEqual([stored, stored.records.at(-1), await b.stream(key).last()]);
    const shown = ({ records }: typeof stored) => records.map((one) => [one.isJson, one.text()]);
    expect(shown(own[0])).toEqual(shown(stored));
    expect(JSON.stringify(own[0])).toBe(JSON.stringify(stored));
  });

  test("each read decodes a copy, with the schema of its own handle", async () => {
    const { client, a, name, numbers } = await start();
    const schema = z.object({ tags: z.array(z.string()).default([]), at: z.coerce.date() });
    const typed = client.log(name, { schema });
    await client.transaction(async (tx) => {
      tx.produce(typed, { at: new Date(5) }, { key });
      (await tx.last(typed, key))?.data.tags.push("changed");
      expect((await tx.last(typed, key))?.data).toEqual({ tags: [], at: new Date(5) });
      const plain = await tx.last(a, key);
      expect(plain).not.toHaveProperty("data");
      if (kind === "Client") plain?.value.fill(0);
      const unfit = refusedWith("invalid-value", "The value doesn't fit");
      await expect(tx.last(numbers, key)).rejects.toEqual(unfit);
      await expect(tx.read(numbers, key)).rejects.toEqual(unfit);
    });
    expect(await textsOf(a)).toEqual(['{"tags":[],"at":"1970-01-01T00:00:00.005Z"}']);
  });

  test("a typed read skips its copy of an erasure's tombstone", async () => {
    const { client, a, numbers } = await start();
    await numbers.produce(1, { key });
    const own = await client.transaction(async (tx) => {
      tx.produce(a, "", { key, headers: { "proglog-erased": "true" } });
      return [await tx.last(numbers, key), await tx.read(numbers, key)];
    });
    expect(own).toEqual([await numbers.stream(key).last(), await numbers.stream(key).read()]);
  });

  test("a read leaves out the writes after its call", async () => {
    const { client, a } = await start();
    const [before, { records, lastOffset }] = await client.transaction(async (tx) => {
      const first = tx.last(a, key);
      tx.produce(a, "1", { key });
      const second = tx.read(a, key);
      tx.produce(a, "2", { key });
      return Promise.all([first, second]);
    });
    expect([before, records.map((one) => one.text()), lastOffset]).toEqual([undefined, ["1"], 0]);
  });

  test("last() of a written key needs no index", async () => {
    const { client, name } = await start();
    const log = client.log(`${name}-plain`, { create: true });
    const record = await client.transaction(async (tx) => {
      tx.produce(log, "x", { key });
      return tx.last(log, key);
    });
    expect(record).toMatchObject({ offset: 0, key });
  });

  test.each([
    ["last", 1],
    ["read", 2],
  ] as const)("with %s() of a written key, a rival's append means %i runs", async (how, runs) => {
    const { client, a } = await start();
    const seen: object[] = [];
    await client.transaction(async (tx) => {
      tx.produce(a, "own", { key });
      const record =
        how === "last" ? await tx.last(a, key) : (await tx.read(a, key)).records.at(-1);
      if (seen.push(record ?? {}) === 1) await a.produce("rival", { key });
    });
    expect(seen).toHaveLength(runs);
    expect(seen.pop()).toMatchObject({ offset: 1 });
    for (const discarded of seen)
      expect(() => Reflect.get(discarded, "offset") as unknown).toThrow(notYet);
  });

  test("offsets throw until the commit, but logging a record doesn't", async () => {
    const { client, numbers } = await start();
    const frozen = await client.transaction(async (tx) => {
      tx.produce(numbers, 7, { key });
      const [record, state] = [await tx.last(numbers, key), await tx.read(numbers, key)];
      expect(() => record?.offset).toThrow(notYet);
      expect(() => record?.timestampMs).toThrow(notYet);
      expect(() => state.lastOffset).toThrow(notYet);
      const both = [record, state];
      for (const text of [inspect(both), JSON.stringify(both), inspect(structuredClone(both))])
        expect(text).toMatch(/data"?: ?7/);
      return Object.freeze(record);
    });
    expect(frozen?.offset).toBe(0);
  });

  test("the record of a function that throws never gets an offset", async () => {
    const { client, a } = await start();
    let record: { offset: number } | undefined;
    const call = client.transaction(async (tx) => {
      tx.produce(a, "x", { key });
      record = await tx.last(a, key);
      fail("no");
    });
    await expect(call).rejects.toThrow("no");
    expect(() => record?.offset).toThrow(notYet);
  });

  test("a function that returns its write still has no result", async () => {
    const { client, a, b } = await start();
    const calls = [
      client.transaction(async (tx) => tx.produce(a, "x")),
      client.transaction(async (tx) => tx.add(b.queue("q"), "x")),
    ];
    expectTypeOf(calls).toEqualTypeOf<Promise<void>[]>();
    expect(await Promise.all(calls)).toEqual([undefined, undefined]);
    expect([await textsOf(a), await textsOf(b)]).toEqual([["x"], ["x"]]);
  });
});

test("last() of a written key asks no server, and a resent commit tells the offset", async () => {
  const paths: string[] = [];
  const { client, log } = await overHttp(async (url, init) => {
    const { pathname } = new URL(new Request(url).url);
    const response = await fetch(url, init);
    if (pathname === "/appends" && !paths.includes(pathname)) {
      paths.push(pathname);
      await response.text();
      throw new TypeError("fetch failed");
    }
    paths.push(pathname);
    return response;
  });
  await log.produce("first");
  const record = await client.transaction(async (tx) => {
    const before = paths.length;
    tx.produce(log, "x", { key });
    const own = await tx.last(log, key);
    expect(paths).toHaveLength(before);
    return own;
  });
  expect(paths.filter((path) => path === "/appends")).toHaveLength(2);
  expect(record).toEqual(await log.read(1));
});

test("options of a read are refused", async () => {
  const client = (await simulated()).cluster.client();
  const log = client.log("a", { create: { keys: true } });
  await log.stream(key).append(["1", "2"]);
  // @ts-expect-error A transaction reads no pages.
  const paged = client.transaction(async (tx) => tx.read(log, key, { limit: 1 }));
  await expect(paged).rejects.toThrow("tx.read() takes no options");
});
