/** `apply()` of both clients, on a real node. */
import { describe, expect, test } from "vitest";

import { applySpec } from "../../../../src/client/core/apply/apply.ts";
import { partsOf } from "../../../../src/client/core/logs/log-base.ts";
import { json } from "../../../../src/index.ts";
import type { ClusterSpec } from "../../../../src/index.ts";
import { intercept, useNode } from "./apply-world.ts";
import { clientKinds } from "../cursors/world.ts";

const connect = useNode();
const daily = { cron: "0  7 1 6 *", value: { kind: "digest" } };
const sendingTo = (events: string | null) => ({ keys: true, queues: { q: { events, from: 0 } } });

describe.each(clientKinds)("a client (%s)", (kind) => {
  const open = (topic: string, right?: string) => connect(kind, topic, right);

  test("creates what is missing, and changes only the fields that are given", async () => {
    const { client, log, apply } = open("mails");
    const s = { ...daily, timeZone: "Europe/Berlin", key: "k", headers: { a: "1" }, attempts: 2 };
    const spec = { retentionMs: "1d", queues: { q: { attempts: 3 } }, schedules: { s } };
    const planned = await apply(spec, { dryRun: true });
    expect(planned).toMatchObject([
      { log, action: "create", fields: { retentionMs: { from: null, to: 864e5 } } },
      { log, queue: "q", action: "create" },
      { log, schedule: "s", action: "create" },
    ]);
    expect(await apply(spec)).toEqual(planned);
    await client.log(log).queue("q").set({ paused: true });
    expect(await open("mails", "read").apply(spec)).toEqual([]);
    expect(
      await apply({ keys: false, queues: { q: { startsMax: 5 } }, schedules: { s: { value: 1 } } }),
    ).toEqual([
      { log, queue: "q", action: "change", fields: { startsMax: { from: 0, to: 5 } } },
      { log, schedule: "s", action: "change", fields: { value: { from: daily.value, to: 1 } } },
    ]);
    expect(await client.log(log).queues()).toMatchObject([{ attempts: 3, paused: true }]);
    await apply({ schedules: { s: { everyMs: "1h" } } });
    expect(await client.log(log).schedules()).toMatchObject([{ everyMs: 36e5, key: "k" }]);
  });

  test("takes the values of schedule(), and any name", async () => {
    const { client, log, apply } = open("values");
    await apply({});
    for (const value of ["", "\ufeffa", Uint8Array.of(255), json("a"), json(null), [1]]) {
      const headers = { z: "1", constructor: "2", ["__proto__"]: "3" };
      const options = { headers, priority: "low" } as const;
      await client.log(log).schedule("__proto__", { everyMs: 36e5 }, value, options);
      expect(await apply({ schedules: { ["__proto__"]: { value, ...options } } })).toEqual([]);
    }
  });

  test.each<[unknown, string]>([
    [{ retention: 1 }, "no field logs.x.retention;"],
    [{ retentionMs: "1M" }, "logs.x.retentionMs can't be"],
    [{ keys: "yes" }, "logs.x.keys must be"],
    [{ queues: ["q"] }, "logs.x.queues must be"],
    [{ queues: { "a b": {} } }, "logs.x.queues can't have the name"],
    [{ queues: { q: { attempts: 0 } } }, "logs.x.queues.q: attempts"],
    [{ queues: { q: { from: 7 } } }, "logs.x.queues.q: from"],
    [{ queues: { q: { only: "newest" } } }, "needs keys"],
    [{ queues: { q: { events: true } } }, "logs.x.queues.q.events must be"],
    [{ queues: { q: { events: "nowhere" } } }, "doesn't exist and isn't"],
    [{ queues: { q: { events: "default" } } }, "needs keys"],
    [{ keys: true, queues: { q: { events: "x" } } }, "can't have queues with the events"],
    [{ compact: true, queues: { q: {} } }, "can't have compact"],
    [{ schedules: { s: { cron: "@daily" } } }, "needs a value"],
    [{ schedules: { s: { ...daily, cron: "61 * * * *" } } }, "logs.x.schedules.s: cron"],
    [{ schedules: { s: { ...daily, timeZone: "Mars" } } }, "timeZone"],
    [{ schedules: { s: { ...daily, value: "x".repeat(5000) } } }, "limit is 4096"],
    [{ schedules: { s: { ...daily, encoding: "base64" } } }, "base64"],
  ])("changes nothing if the description has mistake %#", async (x, message) => {
    const { client, log } = open("first");
    await expect(client.apply({ logs: { [log]: {}, x } } as ClusterSpec)).rejects.toThrow(message);
    expect(await client.logs({ prefix: log })).toEqual([]);
  });

  test("finds a bad schedule among similar good ones", async () => {
    const { apply } = open("similar");
    const [good, long] = [{ cron: "@daily", value: 1, key: "k" }, "x".repeat(5000)];
    const notJson = { value: btoa("x"), encoding: "base64", json: true } as const;
    for (const flaw of [
      { cron: "@never" },
      { value: long },
      { key: long },
      { headers: { long } },
      notJson,
    ]) {
      const schedules = { good, bad: { ...good, ...flaw } };
      await expect(apply({ schedules }, { dryRun: true })).rejects.toThrow("schedules.bad");
    }
  });

  test("needs force to delete records or to run old jobs", async () => {
    const { client, log, apply } = open("danger");
    await apply({ retentionMs: "2d" });
    await client.log(log).produce("old");
    for (const spec of [
      { retentionMs: "1d" },
      { retentionBytes: "1GiB" },
      { compact: true },
      { queues: { q: {} } },
    ]) {
      await expect(apply({ keys: true, ...spec })).rejects.toMatchObject({ code: "unsafe-change" });
      expect(await apply(spec, { dryRun: true })).toMatchObject([{ danger: expect.any(String) }]);
    }
    await expect(apply({}, { force: "false" })).rejects.toThrow("true or false");
    expect(await apply({ keys: false })).toEqual([]);
    await apply({ retentionMs: 0, queues: { late: { from: "latest" } } });
    await apply({ queues: { q: {} } }, { force: true });
    expect(await client.log(log).queues()).toMatchObject([{ waiting: 0 }, { waiting: 1 }]);
    await client.log(log).queue("seen", { create: true }).status();
    await expect(apply({ queues: { seen: { attempts: 2 } } })).rejects.toThrow("force");
  });

  test("needs force to compact sooner, or to limit a default log that has records", async () => {
    const { client, apply } = open("sooner");
    await apply({ compact: true, compactAfterMs: "1d" });
    for (const spec of [{ compactAfterMs: "1h" }, { tombstoneMs: "1h" }]) {
      await apply(spec, { dryRun: true, force: true });
      await expect(apply(spec)).rejects.toThrow("sooner");
    }
    await client.produce("old");
    await expect(client.apply({ logs: { default: { retentionMs: 1 } } })).rejects.toThrow("force");
  });

  test("needs force to limit a log that somebody else has just created", async () => {
    const { client, log } = open("race");
    const { calls } = partsOf(client);
    const ask: typeof calls.ask = async (name, ...rest) => {
      if (name === "putLog") await client.createLog(log);
      return calls.ask(name, ...rest);
    };
    const overtaken = { run: calls.run.bind(calls), ask } as typeof calls;
    const spec = { logs: { [log]: { retentionMs: 1 } } };
    await expect(applySpec(overtaken, spec, {}, () => undefined)).rejects.toThrow("force");
  });

  test("ignores from once the queue exists, and keeps a schedule's rules", async () => {
    const { apply } = open("again");
    const queues = { q: { from: "latest" } } as const;
    await apply({ queues, schedules: { s: { ...daily, attempts: 2 } } });
    expect(await apply({ queues, schedules: { s: { headers: {} } } })).toEqual([]);
  });

  test("starts no schedule before the queues of its log exist", async () => {
    const { client, log, apply } = open("halfway");
    const { calls } = partsOf(client);
    const ask: typeof calls.ask = async (name, ...rest) => {
      if (name === "putQueue") throw new Error("outage");
      return calls.ask(name, ...rest);
    };
    const failing = { run: calls.run.bind(calls), ask } as typeof calls;
    const spec = { queues: { q: {} }, schedules: { s: daily } };
    await expect(
      applySpec(failing, { logs: { [log]: spec } }, {}, () => undefined),
    ).rejects.toThrow("outage");
    expect(await apply(spec)).toMatchObject([{ queue: "q" }, { schedule: "s" }]);
  });

  test("makes the log of events first, and lets it serve only one log", async () => {
    const { client, log, apply } = open("jobs");
    const events = `${log}-events`;
    const queues = { q: { events } };
    await client.apply({ logs: { [log]: { queues }, [events]: { keys: true } } });
    for (const handle of [client.log(events), client.log(events, { json: true })])
      expect(await apply({ queues: { q: { events: handle } } })).toEqual([]);
    await expect(open("rival").apply({ queues })).rejects.toThrow("already stores");
    expect(await apply({ queues: { q: { events: null } } })).toHaveLength(1);
    expect(await apply({ queues: { q: { events: null } } })).toEqual([]);
  });

  test("knows before its first change that a used log of events stays bound", async () => {
    const { client, log, apply } = open("bound");
    const [events, next] = [`${log}-events`, `${log}-next`];
    await client.apply({ logs: { [events]: { keys: true }, [log]: sendingTo(events) } });
    const queue = client.log(log).queue("q");
    queue.work(() => undefined);
    await queue.job((await queue.add("x")).offset, { waitMs: 60_000 });
    const move = { [log]: sendingTo(null), [next]: sendingTo(events) };
    await expect(client.apply({ logs: move }, { dryRun: true })).rejects.toThrow("already stores");
    await apply(sendingTo(null));
    for (const logs of [
      move,
      { [next]: sendingTo(log) },
      { [next]: { keys: true }, [events]: sendingTo(next) },
    ])
      await expect(client.apply({ logs }, { dryRun: true })).rejects.toThrow("turned off");
    expect(await apply(sendingTo(events))).toHaveLength(1);
  });

  test("lets two logs swap their unused logs of events", async () => {
    const { client, log } = open("swap");
    const [other, a, b] = [`${log}-other`, `${log}-a`, `${log}-b`];
    const targets = { [a]: { keys: true }, [b]: { keys: true } };
    await client.apply({ logs: { ...targets, [log]: sendingTo(a), [other]: sendingTo(b) } });
    const logs = { [log]: sendingTo(b), [other]: sendingTo(a) };
    expect(await client.apply({ logs })).toHaveLength(2);
    expect(await client.apply({ logs })).toEqual([]);
  });

  test("closes a provisional queue to options, even if no setting differs", async () => {
    const { client, log, apply } = open("provisional");
    await client.log(log, { create: true }).queue("q").add("x");
    const spec = { queues: { q: { attempts: 5 } } };
    expect(await open("provisional", "read").apply(spec)).toEqual([]);
    await apply(spec, { dryRun: true });
    expect(await client.log(log).queues()).toMatchObject([{ provisional: true }]);
    expect(await apply(spec)).toEqual([]);
    expect(await client.log(log).queue("q", { attempts: 1 }).status()).toMatchObject({
      attempts: 5,
      waiting: 1,
    });
  });

  test("overlaps its requests up to a limit, and lists the changes in order", async () => {
    const { client, apply } = open("overlap");
    let [count, peak] = [0, 0];
    intercept(client, async (_, send) => {
      peak = Math.max(peak, ++count);
      return send().finally(() => (count -= 1));
    });
    const names = Array.from({ length: 40 }, (_, at) => `s${at}`);
    const changes = await apply({
      schedules: Object.fromEntries(names.map((name) => [name, daily])),
    });
    expect([peak, changes.flatMap(({ schedule }) => schedule ?? [])]).toEqual([32, names]);
    peak = 0;
    await apply({}, { prune: true });
    expect(peak).toBe(32);
  });

  test("takes keys away only after the queue has stopped needing them", async () => {
    const { apply } = open("order");
    await apply({ keys: true, queues: { q: { only: "newest" } } });
    await expect(apply({ keys: false })).rejects.toThrow("needs keys");
    expect(await apply({ keys: false, queues: { q: { only: "all" } } })).toHaveLength(2);
  });

  test("needs only the rights for what differs, and finishes after a failure", async () => {
    const { apply } = open("rights");
    await apply({ keys: true });
    const spec = { keys: false, queues: { q: {} }, schedules: { s: daily } };
    expect(await open("rights", "read").apply(spec, { dryRun: true })).toHaveLength(3);
    const refusal = { code: "permission-denied", outcome: "unknown" };
    await expect(open("rights", "write").apply(spec)).rejects.toMatchObject(refusal);
    expect(await apply(spec)).toHaveLength(1);
  });

  test("lets twenty programs apply at once, and append right afterwards", async () => {
    const spec = { retentionMs: "1d", queues: { q: { attempts: 2 } }, schedules: { s: daily } };
    const start = async (): Promise<void> => {
      const { client, log, apply } = open("twenty");
      await apply(spec);
      await client.log(log).produce("job");
    };
    await Promise.all(Array.from({ length: 20 }, start));
    expect(await open("twenty").apply(spec)).toEqual([]);
  });
});
