/** A program that awaits `ready()` never gets so far ahead that its calls run out of time. */
import { describe, expect, test } from "vitest";

import type { Client } from "../../../../src/client/client.ts";
import type { CursorRecord } from "../../../../src/client/grpc/cursors/cursor-record.ts";
import { partsOf } from "../../../../src/client/core/logs/log-base.ts";
import type { ClientLog } from "../../../../src/client/grpc/client-log.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { watch } from "../grpc/manual-nodes.ts";
import { endsOf, range, simulated } from "../pipelines/fixture.ts";
import { scripted } from "./scripted.ts";

type Step = (log: ClientLog, after: CursorRecord, client: Client) => Promise<unknown>;

test.each<[string, Step]>([
  ["plain appends", async (log, after) => log.produce("x", { after })],
  ["conditions", async (log, after) => log.produce("x", { after, ifUnchanged: { k: null } })],
  ["updates", async (log, after) => log.stream(after.text()).update(() => "x", { after })],
  [
    "atomic appends",
    async (log, after, client) => client.produceAtomic([{ log, records: ["x"] }], { after }),
  ],
])("a pipeline of %s into five logs outlasts the timeout", async (_, step) => {
  const { cluster, client: admin } = await simulated();
  for (const name of range(5)) await admin.createLog(name, { keys: true });
  await admin.produceBatch(range(100));
  const client = cluster.client({ deliveryTimeoutMs: 450 });
  // As behind a proxy that blocks atomic appends, each call takes a commit.
  partsOf(client).calls.sendShared = async () => Promise.reject(refusal("not-found"));
  const calls = [];
  const startMs = cluster.nowMs;
  for await (const after of client.consume({ cursor: "c" })) {
    const log = client.log(`${after.offset % 5}`);
    await log.ready();
    calls.push(endsOf([step(log, after, client)]));
  }
  expect(new Set((await Promise.all(calls)).flat())).toEqual(new Set(["ok"]));
  expect(cluster.nowMs - startMs).toBeGreaterThan(450);
});

describe.each(Object.entries(scripted))("%s", (_, start) => {
  test.each<[string, number, (log: Client) => Promise<unknown>]>([
    ["small", 4096, async (log) => log.produce("x")],
    ["large", 16, async (log) => log.produce("x".repeat(256 * 1024))],
    ["single", 16, async (log) => log.produce("x", { expectedOffset: 0 })],
    ["atomic", 512, async (log) => log.produceAtomic([{ log, records: ["x"] }])],
  ])("ready() waits for %s appends at %i, but not in another log", async (_name, count, send) => {
    const { client, clock } = start(["silence"]);
    for (let nth = 1; nth < count; nth += 1) watch(send(client));
    await client.ready();
    watch(send(client));
    const ready = watch(client.log("default", { json: true }).ready());
    await client.log("other").ready();
    await clock.advance(0);
    expect(ready.end).toBe("open");
    await client.close();
    await clock.advance(0);
    expect(ready.end).toBeUndefined();
  });
});
