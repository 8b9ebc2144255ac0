/** Mistakes that both clients and the REST API refuse, and the text that both clients return. */
import { describe, expect, test } from "vitest";

import { json } from "../../../../src/index.ts";
import { all, clientKinds, realNode } from "./world.ts";

const node = realNode();

describe.for(clientKinds)("%s", (kind) => {
  const open = (name: string) =>
    node.clientOf(kind).log(`${kind}-${name}`, { create: { keys: true } });

  test("refuses a filter or a condition that is undefined", async () => {
    const client = node.clientOf(kind);
    const log = client.log(`${kind}-undefined`, { create: { keys: true } });
    const queue = log.queue("senders");
    await queue.add("private", { key: "ada" });
    const calls: [string[], (options: object) => Promise<unknown>][] = [
      [["key", "keyPrefix", "contains", "to", "cursor"], (one) => all(log.consume(one))],
      [["key", "cursor"], (one) => all(log.batches(one))],
      [["keyPrefix"], (one) => log.listKeys(one)],
      [["keyPrefix"], (one) => log.table(one)],
      [["key", "keyPrefix", "offsets", "error"], (one) => all(queue.dead(one))],
      [
        ["expectedOffset", "ifUnchanged", "idempotencyKey", "after"],
        (one) => log.produce("x", one),
      ],
      [["lastOffset", "after"], (one) => log.stream("ada").append("x", one)],
      [["idempotencyKey", "after"], (one) => queue.add("x", one)],
      [["expectedOffset"], (one) => client.produceAtomic([{ log, records: ["x"], ...one }])],
      [["after"], (one) => client.transaction((tx) => tx.produce(log, "x"), one)],
      [["prefix"], (one) => client.logs(one)],
    ];
    for (const [names, call] of calls) {
      for (const name of names)
        await expect(call({ [name]: undefined })).rejects.toThrow(`Option ${name} is undefined`);
    }
    await log.produce("x", { key: undefined });
    await log.listKeys({ after: undefined, limit: undefined });
    expect(await all(log.consume({ from: undefined, limit: undefined }))).toHaveLength(2);
  });

  test("refuses a Unix time as an offset, but no other offset beyond the end", async () => {
    const log = open("times");
    await log.produce("x");
    for (const bound of ["from", "to"]) {
      for (const time of [1_799_100_000, 1_799_100_000_000])
        await expect(all(log.consume({ [bound]: time }))).rejects.toThrow('new Date("2027-01-04T');
    }
    expect(await all(log.consume({ from: 1000 }))).toEqual([]);
    expect(await all(log.consume({ to: Number.MAX_SAFE_INTEGER }))).toHaveLength(1);
  });

  test("returns the stored text, wherever a record comes from", async () => {
    const log = open("texts");
    await log.endOffset();
    const texts = ['{"id":1234567890123456789,"message":[1.0,"\\u00e9\\\\\\"},"]}', "1e3", '"\\/"'];
    for (const [nth, text] of texts.entries()) {
      const body = `{"message":${text},"json":true,"key":"k${nth}","headers":{"message":"h"}}`;
      await node.call("POST", `/logs/${kind}-texts/data`, body);
    }
    const table = await log.table();
    const found = [
      await Promise.all(texts.map((_, nth) => log.read(nth))),
      await all(log.consume()),
      await all(log.consume({ cursor: "texts" })),
      await Promise.all(texts.map((_, nth) => log.stream(`k${nth}`).last())),
      (await log.listKeys()).records,
      await all(log.queue("readers", { create: true }).waiting()),
      texts.map((_, nth) => table.get(`k${nth}`)),
    ];
    await table.close();
    for (const records of found) expect(records.map((one) => one?.text())).toEqual(texts);
    await log.produce(json({ a: 1 }));
    expect((await log.read(3)).text()).toBe('{"a":1}');
  });
});

test.for([
  ["GET", "/Data?from=1799100000000", undefined, "from=timestamp:2027-01-04T"],
  ["GET", "/Data?to=1799100000", undefined, "to=timestamp:2027-01-04T"],
  ["POST", "/Data", { message: "x", runAt: "1970-01-21T19:45:00Z" }, "Unix seconds"],
  ["PUT", "/logs/default/schedules/a", { cron: "0 12 * * ? *", message: "x" }, "as in AWS"],
  [
    "PUT",
    "/logs/default/schedules/a",
    { cron: "0 9 * * *", timeZone: "BST", message: "x" },
    "Dhaka",
  ],
] as const)("%s %s is refused, with the remedy", async ([method, path, body, remedy]) => {
  const { status, text } = await node.call(method, path, body);
  expect([status, text]).toEqual([400, expect.stringContaining(remedy)]);
});
