/**
 * A client's listeners after many calls. The test watches all signals of its process, so it can't
 * share that with other files, whose nodes may still be running.
 */
import { getEventListeners } from "node:events";

import { expect, onTestFinished, test, vi } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { HttpClient } from "../../../src/client/http.ts";
import { unlessAborted } from "../../../src/common/abort.ts";
import { sleep } from "../../../src/common/clock.ts";
import { Semaphore } from "../../../src/common/semaphore.ts";
import { systemClock } from "../../../src/common/system.ts";
import { FakeWeb } from "./fetch/fake-web.ts";
import { FakeCluster } from "./grpc/fake-cluster.ts";

/** Returns a function that counts the listeners of each signal that hasn't aborted. */
function watchSignals(): () => number[] {
  const spy = vi.spyOn(EventTarget.prototype, "addEventListener");
  onTestFinished(() => spy.mockRestore());
  return () => {
    const signals = spy.mock.contexts.filter((target) => target instanceof AbortSignal);
    const open = [...new Set(signals)].filter(({ aborted }) => !aborted);
    const counts = open.map((signal) => getEventListeners(signal, "abort").length);
    return counts.filter((left) => left > 0);
  };
}

const count = 10;

const clients: readonly (readonly [string, () => Promise<Client | HttpClient>])[] = [
  ["the gRPC client", async () => new Client({ servers: (await FakeCluster.start(2)).addresses })],
  [
    "the HTTP client",
    async () => {
      const web = new FakeWeb(2);
      const servers = web.servers.map(({ url }) => url);
      return Promise.resolve(new HttpClient({ servers, fetch: web.fetch }));
    },
  ],
];

test.each(clients)(
  "%s leaves no listeners on signals that live as long as it does",
  async (_, start) => {
    const client = await start();
    onTestFinished(async () => client.close());
    const listenersLeft = watchSignals();
    const following = client.consume({ follow: true });
    for (let nth = 0; nth < count; nth += 1) {
      await client.produce("x");
      await following.next();
      await client.read(nth);
      const loop = client.consume({ from: nth });
      await loop.next();
      await loop.return();
    }
    // The loop that follows is still running, so its signal has listeners.
    expect(Math.max(0, ...listenersLeft())).toBeLessThan(count / 2);
    await following.return();
    expect(listenersLeft()).toEqual([]);
  },
);

test("waits of all kinds share one listener on their signal", async () => {
  const ending = new AbortController();
  const { signal } = ending;
  const places = new Semaphore({ placesMax: 1, waitingMax: Infinity });
  await places.take(1);
  const waits = Array.from({ length: count }).flatMap(() => [
    sleep(systemClock, 60_000, signal),
    places.take(1, signal),
    unlessAborted(new Promise(() => undefined), signal),
  ]);
  expect(getEventListeners(signal, "abort")).toHaveLength(1);
  ending.abort("over");
  expect(await Promise.allSettled(waits)).toEqual(
    waits.map(() => ({ status: "rejected", reason: "over" })),
  );
});
