/** `apply()` with `prune` through pages, failures and races, on a simulated node. */
import { afterAll, beforeAll, expect, test } from "vitest";

import { partsOf } from "../../../../src/client/core/logs/log-base.ts";
import { ProglogError } from "../../../../src/index.ts";
import type { Client, LogSpec } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { intercept } from "./apply-world.ts";

const daily = { everyMs: "1d", value: "a" };
let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  await cluster.client().createLog("events", { keys: true });
});
afterAll(async () => cluster.close());

function open(name: string) {
  const client = cluster.client();
  const prune = async (spec: LogSpec) => client.apply({ logs: { [name]: spec } }, { prune: true });
  return { client, log: client.log(name), prune };
}

function refuse(client: Client, operation: string): void {
  intercept(client, async (name, send) => {
    if (name === operation) throw new ProglogError("overloaded", "Full.", { retryable: false });
    return send();
  });
}

test("deletes the queues and schedules of every page", async () => {
  const { client, prune } = open("pages");
  await prune({ queues: { q: {}, r: {} }, schedules: { s: daily, t: daily } });
  const { transport } = partsOf(client).calls.parts;
  const call = transport.call.bind(transport);
  transport.call = async (server, name, request, ...rest) =>
    call(server, name, name.startsWith("list") ? { ...request, limit: 1 } : request, ...rest);
  expect(await prune({})).toHaveLength(4);
});

test("lists no defaults for a new queue", async () => {
  const [, change] = await open("new").prune({ queues: { q: { attempts: 2 } } });
  expect(change?.fields).toEqual({ attempts: { from: null, to: 2 } });
});

test("resets every omitted setting of a queue", async () => {
  const { log, prune } = open("reset");
  const times = { backoffMs: 5, backoffMsMax: 9, leaseMs: 900, deadMs: 5000, startsPerMs: 7 };
  const limits = { attempts: 2, activeMax: 1, startsMax: 1 };
  const modes = { order: "none", only: "newest", priorities: true, events: "events" } as const;
  await prune({ keys: true, queues: { q: { ...times, ...limits, ...modes } } });
  await prune({ queues: { q: {}, r: {} } });
  const [reset, fresh] = await log.queues();
  expect(reset).toEqual({ ...fresh, name: "q", id: reset?.id });
});

test("keeps a queue if its successor with events can't be created", async () => {
  const { client, log, prune } = open("successor");
  await client.createLog("successor-events", { keys: true });
  const settings = { events: "successor-events" };
  await prune({ queues: { q: settings } });
  refuse(client, "putQueue");
  await expect(prune({ queues: { r: settings } })).rejects.toThrow("Full");
  expect(await log.queues()).toMatchObject([{ name: "q", ...settings }]);
});

test("fails if a schedule can't be deleted", async () => {
  const { client, prune } = open("refused");
  await prune({ schedules: { s: daily } });
  refuse(client, "deleteSchedule");
  await expect(prune({})).rejects.toThrow("logs.refused.schedules.s: Full");
});

test("spares the schedules of a newer log with the same name", async () => {
  const [{ client, prune }, rival] = [open("replaced"), open("replaced")];
  const spec = { schedules: { s: daily } };
  await prune(spec);
  let race: Promise<unknown> | undefined;
  intercept(client, async (name, send) => {
    if (name === "takeTicket")
      await (race ??= rival.client.deleteLog("replaced").then(async () => rival.prune(spec)));
    return send();
  });
  await expect(prune({})).rejects.toMatchObject({ code: "unknown-log" });
  expect(await rival.log.schedules()).toHaveLength(1);
});
