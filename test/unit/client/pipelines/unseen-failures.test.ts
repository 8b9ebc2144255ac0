/** A commit passes a failed record only if the program could have seen the failure. */
import { describe, expect, test } from "vitest";

import type { Client, ClientLog, CursorRecord } from "../../../../src/index.ts";
import { range, simulated, withHttp } from "./fixture.ts";

const overHttp = withHttp();
async function overGrpc() {
  const { client } = await simulated();
  const open = (name: string) => client.log(name, { create: { keys: true } });
  return { client, log: open("log"), source: open("source") };
}

type Fail = (client: Client, log: ClientLog, after: CursorRecord) => Promise<unknown>;
const bad = Symbol() as never;
const failures: Record<string, Fail> = {
  produce: async (_, log, after) => log.produce(bad, { after }),
  produceAtomic: async (client, log, after) =>
    client.produceAtomic([{ log, records: [bad] }], { after }),
};

describe.each([
  ["Client", overGrpc],
  ["HttpClient", async () => overHttp()],
])("%s", (_, start) => {
  test.each(Object.entries(failures))("after a failed %s", async (_kind, fail) => {
    const { client, log, source } = await start();
    await source.produceBatch(range(40));
    for await (const records of source.batches({ cursor: "c" })) {
      const errors: unknown[] = [];
      const calls = [];
      for (const record of records) {
        if (errors.length > 0) break;
        const call = record.offset === 0 ? fail(client, log, record) : record.commit();
        calls.push(call.catch((error: unknown) => errors.push(error)));
        await Promise.resolve();
      }
      await Promise.all(calls);
      expect(await source.cursor("c")).toMatchObject({ offset: 0 });
      for (const record of records.slice(0, 1))
        await fail(client, log, record).catch(async () => record.commit());
      break;
    }
    expect(await source.cursor("c")).toMatchObject({ offset: 1 });
  });
});
