/** Reads avoid slow servers, and come back to them. */
import { expect, onTestFinished, test } from "vitest";

import { TestCluster } from "../../../../src/testing/index.ts";
import { serversOf } from "../answers.ts";
import { manualHttp, shown, watch, watchLoop } from "../fetch/manual-http.ts";
import { ManualClock } from "../manual-clock.ts";

test("update() hardly notices a follower with a slow disk", async () => {
  const cluster = await TestCluster.start({ nodes: 3, seed: 2 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  await client.createLog("accounts", { keys: true });
  const msOf = async (): Promise<number> => {
    const startMs = cluster.nowMs;
    for (let nth = 0; nth < 20; nth += 1)
      await client
        .log("accounts")
        .stream(`a-${cluster.nowMs}`)
        .update(() => "paid");
    return cluster.nowMs - startMs;
  };
  const healthyMs = await msOf();
  cluster.followers()[0]?.slowDisk({ ms: 150 });
  await msOf();
  expect(await msOf()).toBeLessThan(2 * healthyMs);
});

test.each(["read", "loop"])("HTTP: after slow %ss, only reads move, for a while", async (kind) => {
  const { client, clock, next } = manualHttp();
  for (let nth = 0; nth < 3; nth += 1) {
    if (kind === "read") watch(client.read(0));
    else watchLoop(client.consume({ from: 0 }));
    const slow = await next();
    expect(slow.line).toBe("a GET /Data");
    await clock.advance(100);
    await (kind === "read" ? slow.answer(shown(0)) : (await slow.stream()).end());
  }
  const lineOf = async (call: Promise<unknown>): Promise<string> => {
    watch(call);
    const asked = await next();
    await asked.answer(shown(0));
    return asked.line;
  };
  expect(await lineOf(client.read(0))).toBe("b GET /Data");
  expect(await lineOf(client.produce("a"))).toBe("a POST /Data");
  await clock.advance(5000);
  expect(await lineOf(client.read(0))).toBe("a GET /Data");
  expect(await lineOf(client.read(0))).toBe("a GET /Data");
});

test("servers that are equally far aren't slow, even if another one fails at once", () => {
  const servers = serversOf(new ManualClock(), { seeds: ["a", "c", "b"] });
  const times = servers.health;
  const note = (server: string, ms: number): void => {
    for (let nth = 0; nth < 3; nth += 1) times.of(server).noteRead(ms, servers.clock.now());
  };
  note("a", 80);
  note("b", 100);
  note("c", 1);
  expect(times.withoutSlow(["a", "b", "c"])).toEqual(["c"]);
  times.of("c").noteFailure(servers.clock.now());
  expect(times.withoutSlow(["a", "b", "c"])).toEqual(["a", "b", "c"]);
  note("a", 2000);
  expect(servers.readTarget()).toBe("b");
});
