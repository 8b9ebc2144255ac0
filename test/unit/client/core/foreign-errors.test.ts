/** Only a log's own requests can show that it was deleted, which gives it new producers. */
import { expect, test } from "vitest";

import { ProglogError } from "../../../../src/index.ts";
import { simulated } from "../pipelines/fixture.ts";
import { all } from "../queues/cluster.ts";

const foreign = new ProglogError("unknown-log", "There is no such log.");
const onInvalid = (): never => {
  throw foreign;
};

test("a callback's error or a signal's reason doesn't make a log seem deleted", async () => {
  const { client } = await simulated();
  const log = client.log("orders", { create: { keys: true } });
  const typed = client.log("orders", { json: true });
  await log.produce("not JSON", { key: "k" });
  const calls: ((signal: AbortSignal) => Promise<unknown>)[] = [
    async () => all(typed.consume({ onInvalid })),
    async () => all(typed.batches({ cursor: "c", onInvalid })),
    async (signal) => all(log.consume({ signal })),
    async (signal) => all(log.consume({ cursor: "c", signal })),
    async (signal) => log.read(0, { signal }),
    async (signal) => log.stream("k").last({ signal }),
    async (signal) => log.setCursor("c", 0, { signal }),
    async (signal) => log.schedules({ signal }),
    async (signal) => log.erasures({ signal }),
    async (signal) => log.queue("q").status({ signal }),
  ];
  for (const call of calls) {
    const stop = new AbortController();
    const end = call(stop.signal);
    stop.abort(foreign);
    await expect(end).rejects.toMatchObject({ code: "unknown-log" });
    expect(client.log("orders") === log, String(call)).toBe(true);
  }
});
