/** `apply()` with `prune`, and its warning without, for both clients on a real node. */
import { describe, expect, test } from "vitest";

import { ProglogError } from "../../../../src/index.ts";
import { intercept, useNode } from "./apply-world.ts";
import { clientKinds } from "../cursors/world.ts";

const connect = useNode();
const yearly = { cron: "0 7 1 6 *", value: "a" };
const prune = { prune: true };
const dry = { prune: true, dryRun: true };
const both = { queues: { q: {} }, schedules: { s: yearly } };

describe.each(clientKinds)("a client (%s)", (kind) => {
  const open = (topic: string, right?: string) => connect(kind, topic, right);

  test("deletes what a described log doesn't list, as its dry run says", async () => {
    const [{ client, log, apply, warnings }, other] = [open("rename"), open("bystander")];
    await other.apply(both);
    await apply({ keys: true, retentionMs: "1d" });
    await client.log(log).produce("old");
    await client.log(log).setCursor("c", 1);
    await apply({ ...both, queues: { q: { from: "latest", attempts: 2 } } });
    const next = { queues: { r: { from: "latest" } }, schedules: { t: yearly } } as const;
    const planned = await open("rename", "read").apply(next, dry);
    expect(planned).toMatchObject([
      { queue: "r", action: "create" },
      { schedule: "t", action: "create" },
      { queue: "q", action: "delete", fields: { attempts: { from: 2, to: null } } },
      { schedule: "s", action: "delete", fields: { cron: { from: yearly.cron, to: null } } },
    ]);
    const denial = { code: "permission-denied", outcome: "not_applied" };
    await expect(open("rename", "read").apply({}, prune)).rejects.toMatchObject(denial);
    expect(await apply(next, dry)).toEqual(planned);
    expect(await open("rename", "write").apply(next, prune)).toEqual(planned);
    expect(await client.log(log).queues()).toMatchObject([{ name: "r" }]);
    expect(await client.log(log).schedules()).toMatchObject([{ name: "t" }]);
    expect(await apply({}, prune)).toHaveLength(2);
    expect(await client.logs({ prefix: log })).toMatchObject([
      { keys: true, retentionMs: 864e5, startOffset: 0, endOffset: 1 },
    ]);
    expect(await client.log(log).cursors()).toHaveLength(1);
    expect([await other.apply(both), warnings]).toEqual([[], []]);
  });

  test("resets omitted settings, but keeps a pause and a schedule's value", async () => {
    const { client, log, apply } = open("reset");
    const s = { ...yearly, timeZone: "Asia/Tokyo", key: "k", headers: { a: "1" }, attempts: 2 };
    const q = { attempts: 2, leaseMs: 500, startsMax: 5, paused: true };
    await apply({ queues: { q }, schedules: { s, t: { ...yearly, timeZone: s.timeZone } } });
    const next = { queues: { q: { attempts: 2 } }, schedules: { s: { cron: s.cron }, t: {} } };
    expect(await apply(next)).toEqual([]);
    expect((await apply(next, prune)).map(({ fields }) => Object.keys(fields))).toEqual([
      ["leaseMs", "startsMax"],
      ["timeZone", "key", "headers", "attempts"],
    ]);
    expect(await client.log(log).queues()).toMatchObject([{ ...q, leaseMs: 10_000, startsMax: 0 }]);
    expect(await apply(next, prune)).toEqual([]);
  });

  test.each(["waiting", "delayed", "active", "dead"])(
    "needs force for a job that is %s",
    async (state) => {
      const { client, log, apply } = open(state);
      await apply({ ...both, queues: { q: { attempts: 1 } } });
      const queue = client.log(log).queue("q");
      await queue.add("x", state === "delayed" ? { delayMs: 36e5 } : {});
      const handle = async ({ signal }: { signal: AbortSignal }): Promise<unknown> => {
        if (state === "dead") throw new Error("broken");
        return new Promise((resolve) => signal.addEventListener("abort", resolve));
      };
      const isWorked = state === "active" || state === "dead";
      const worker = isWorked ? queue.work(handle, { onError: () => undefined }) : undefined;
      await expect
        .poll(async () => queue.status(), { timeout: 30_000 })
        .toMatchObject({ [state]: 1 });
      const refusal = { code: "unsafe-change", outcome: "not_applied" };
      await expect(apply({}, prune)).rejects.toMatchObject(refusal);
      expect(await apply({}, dry)).toMatchObject([
        { danger: expect.stringContaining(`1 ${state}`) },
        {},
      ]);
      await worker?.close({ graceMs: 0 });
      await apply({}, { ...prune, force: true });
      expect(await client.log(log).queues()).toEqual([]);
    },
  );

  test("keeps a queue that gets a job before its successor exists", async () => {
    const { client, log, apply } = open("late");
    await apply(both);
    intercept(client, async (name, send) => {
      if (name === "putQueue") await client.log(log).produce("job");
      return send();
    });
    await expect(apply({ queues: { r: { from: "latest" } } }, prune)).rejects.toThrow("1 waiting");
    expect(await client.log(log).queues()).toMatchObject([{ waiting: 1 }, { waiting: 0 }]);
  });

  test("keeps a schedule if its successor can't be created", async () => {
    const { client, log, apply } = open("successor");
    await apply({ schedules: { s: yearly } });
    let count = 0;
    intercept(client, async (name, send) => {
      if (name === "putSchedule" && ++count > 1)
        throw new ProglogError("overloaded", "Full.", { retryable: false });
      return send();
    });
    await expect(apply({ schedules: { t: yearly } }, prune)).rejects.toThrow("Full");
    expect(await client.log(log).schedules()).toMatchObject([{ name: "s" }]);
  });

  test("accepts that another program has pruned first, and spares its new queue", async () => {
    const [{ client, log, apply }, rival] = [open("rival"), open("rival")];
    await apply(both);
    let race: Promise<unknown> | undefined;
    intercept(client, async (name, send) => {
      if (name === "deleteQueue")
        await (race ??= rival
          .apply({}, prune)
          .then(async () => rival.apply({ queues: { q: {} } })));
      return send();
    });
    expect(await apply({}, prune)).toHaveLength(2);
    expect(await client.log(log).queues()).toHaveLength(1);
  });

  test.each([
    ["queues", "deleteQueue", {}],
    ["schedules", "deleteSchedule", yearly],
  ])("fails if two descriptions delete each other's %s", async (field, deletion, item) => {
    const [{ client, apply }, rival] = [open(`mutual-${field}`), open(`mutual-${field}`)];
    const [older, newer] = [{ [field]: { a: item } }, { [field]: { b: item } }];
    await apply(older);
    intercept(client, async (name, send) => {
      if (name === deletion) await rival.apply(older, prune);
      return send();
    });
    await expect(apply(newer, prune)).rejects.toThrow(`has just deleted ${field}.b`);
    expect(await apply(newer, prune)).toMatchObject([{ action: "create" }]);
  });

  test("needs force if the default of deadMs can drop dead jobs", async () => {
    const { client, log, apply } = open("expiry");
    await apply({ queues: { q: { attempts: 1, deadMs: "90d" } } });
    expect((await apply({ queues: { q: {} } }, dry))[0]).not.toHaveProperty("danger");
    const queue = client.log(log).queue("q");
    await queue.add("x");
    const fail = async (): Promise<never> => Promise.reject(new Error("broken"));
    const worker = queue.work(fail, { onError: () => undefined });
    await expect.poll(async () => queue.status(), { timeout: 30_000 }).toMatchObject({ dead: 1 });
    await worker.close();
    await expect(apply({ queues: { q: {} } }, prune)).rejects.toThrow("delete dead jobs sooner");
    for (const q of [{ deadMs: "1d" }, {}])
      expect(await apply({ queues: { q } }, prune)).toHaveLength(1);
  });

  test("warns of an unlisted queue that still has workers", async () => {
    const { client, log, apply, warnings } = open("workers");
    await apply(both);
    const queue = client.log(log).queue("q");
    const worker = queue.work(() => undefined);
    await expect
      .poll(async () => (await queue.status()).workers, { timeout: 30_000 })
      .toHaveLength(1);
    await apply({}, dry);
    await worker.close();
    expect(warnings).toEqual([expect.stringContaining("queues.q still has workers")]);
  });

  test("repeats a deletion whose answer is lost", async () => {
    const { client, apply } = open("lost");
    await apply(both);
    const losing = new Set(["deleteQueue", "deleteSchedule"]);
    intercept(client, async (name, send) => {
      const answer = await send();
      if (losing.delete(name)) throw new ProglogError("outcome-unknown", "No answer.");
      return answer;
    });
    expect([(await apply({}, prune)).length, losing.size]).toEqual([2, 0]);
  });

  test("deletes the queues that are in the way of other changes", async () => {
    const { client, log } = open("way");
    const [events, heir] = [`${log}-events`, `${log}-heir`];
    const queues = { q: { only: "newest", events } } as const;
    await client.apply({ logs: { [events]: { keys: true }, [log]: { keys: true, queues } } });
    const logs = { [heir]: { keys: true, queues }, [log]: { keys: false, compact: true } };
    expect(await client.apply({ logs }, { ...prune, force: true })).toHaveLength(4);
    expect(await client.apply({ logs }, prune)).toEqual([]);
  });

  test("finds the queues of many logs", async () => {
    const { client, log, apply } = open("many");
    await apply(both);
    const logs = Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`${log}-${at}`, {}]));
    expect((await client.apply({ logs: { ...logs, [log]: {} } }, dry)).slice(40)).toMatchObject([
      { log, queue: "q" },
      { log, schedule: "s" },
    ]);
  });

  test("doesn't take undefined for a wish to delete", async () => {
    const { apply } = open("undefined");
    await apply(both);
    for (const spec of [{ schedules: undefined }, { queues: { q: undefined as never } }]) {
      await expect(apply(spec, prune)).rejects.toThrow("is undefined");
      expect(await apply(spec, { prune: undefined })).toEqual([]);
    }
    await expect(apply({}, { prune: "false" })).rejects.toThrow("true or false");
    await expect(apply(both, { ...prune, dryRun: undefined })).rejects.toThrow(
      "dryRun is undefined",
    );
  });

  test("needs the permission to list schedules only with prune", async () => {
    const { client, apply } = open("denied");
    await apply({ queues: { q: {} } });
    const code = "permission-denied";
    intercept(client, async (name, send) => {
      if (name === "listSchedules") throw new ProglogError(code, "No.", { retryable: false });
      return send();
    });
    expect(await apply({ schedules: {} })).toEqual([]);
    await expect(apply({}, prune)).rejects.toMatchObject({ code });
  });

  test("warns once for each log without prune", async () => {
    const { log, apply, warnings } = open("warning");
    const schedules = Object.fromEntries(Array.from("abcdefs", (name) => [name, yearly]));
    await apply({ queues: { q: {}, r: {} }, schedules });
    for (const spec of [{}, both, { ...both, queues: {} }]) expect(await apply(spec)).toEqual([]);
    expect(warnings).toEqual([
      expect.stringContaining(`${log} has 1 queue (r) and 6 schedules (a, b, c, d, e, ...)`),
    ]);
  });
});
