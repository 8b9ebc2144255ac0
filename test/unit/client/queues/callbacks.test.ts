/** The functions of a program may fail or start over, and neither end nor freeze the process. */
import { once } from "node:events";

import { expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { fail, printed, start } from "./cluster.ts";

const failing = { throws: () => fail("wrong"), rejects: async () => fail("wrong") };
const kinds = Object.entries(failing) as [string, () => never][];

test.each(kinds)("a worker goes on if its onError %s", async (_, onError) => {
  const { log, queue, until } = await start({ attempts: 1 });
  const lines = printed();
  await log.produceBatch(["a", "b"]);
  queue.work(() => fail("the job fails"), { onError });
  await until("dead", 2);
  const line = [
    expect.stringMatching(/^proglog: an error in a worker's onError \(log ".+", queue ".+"\):$/),
    new Error("wrong"),
  ];
  expect(lines).toEqual([line, line]);
});

test.each(["fails", "is closed"])(
  "the event loop turns if a program replaces each worker that %s at once",
  async (how) => {
    const fetch = async (): Promise<Response> => fail("a wrong name is never sent");
    const client = new HttpClient({ servers: ["http://a.test"], fetch });
    onTestFinished(async () => client.close());
    const signal = how === "fails" ? undefined : AbortSignal.abort();
    const queue = client.queue(how === "fails" ? ".." : "q");
    const turned = { yet: false };
    setTimeout(() => (turned.yet = true), 0);
    for (let count = 0; count < 1000 && !turned.yet; count += 1) {
      await queue.work(fail as never, { signal, onError() {} }).closed.catch(() => undefined);
    }
    expect(turned.yet).toBe(true);
  },
);

test.each(kinds)("calls go on if the function in traceparent %s", async (_, traceparent) => {
  const { cluster } = await start();
  const lines = printed();
  const client = cluster.client({ traceparent });
  for (const value of ["a", "b"]) await client.produce(value);
  expect(await client.endOffset()).toBe(2);
  expect(lines).toEqual([[expect.stringContaining("traceparent"), new Error("wrong")]]);
});

test.each(kinds)("a test fails with the error of a timer that %s", async (_, fire) => {
  const { cluster } = await start();
  cluster.clock.setTimer(10, fire);
  await expect(cluster.advance(1000)).rejects.toThrow("wrong");
});

test("a test's time moves although a timer always sets itself again", async () => {
  const { cluster, log } = await start();
  let count = 0;
  const again = (): void => {
    if ((count += 1) < 20_000) cluster.clock.setTimer(0, again);
  };
  again();
  await log.produce("a");
  expect(count).toBeLessThan(20_000);
});

test("an outage prints one line for all running jobs, and no stack for them", async () => {
  const { cluster, log, queue } = await start({ leaseMs: 2000 });
  const lines = printed();
  await log.produceBatch(Array.from({ length: 50 }, String));
  const aborted = async (signal: AbortSignal) => once(signal, "abort");
  queue.work(async ({ signal }) => aborted(signal), { concurrency: 50 });
  await cluster.until(async () => (await queue.status()).active === 50);
  cluster.nodes[0]?.crash();
  await cluster.advance(13_000);
  const ofJobs = lines.filter(([where]) => String(where).includes("of job"));
  expect(ofJobs).toEqual([[expect.any(String), expect.stringContaining("More lease-lost errors")]]);
});
