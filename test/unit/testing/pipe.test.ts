/**
 * A pipe from one log to another is killed again and again, while leaders crash. The output has
 * each record once and in order.
 *
 * PROGLOG_PIPE_KILLS sets the number of kills for each seed (default 12).
 */
import { expect, test } from "vitest";

import { TestCluster } from "../../../src/testing/index.ts";
import type { TestClient } from "../../../src/testing/index.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";

const killCount = Number(process.env["PROGLOG_PIPE_KILLS"] ?? 12);

/** Copies records until it fails. With `isHasty`, it doesn't wait for each append. */
async function pipe(client: TestClient, isHasty: boolean): Promise<void> {
  const output = client.log("output");
  const failed = new AbortController();
  const options = { cursor: "pipe", follow: true, signal: failed.signal } as const;
  for await (const after of client.log("input").consume(options)) {
    const append = output.produce(after.value, { after });
    if (isHasty) append.catch((error: unknown) => failed.abort(error));
    else await append;
  }
}

test.each([1, 2, 3])("leaves each output once and in order with seed %i", async (seed) => {
  await using cluster = await TestCluster.start({ nodes: 3, seed });
  const random = new SeededRandom(seed);
  const client = cluster.client();
  for (const name of ["input", "output"]) await client.createLog(name);
  const inputs = Array.from({ length: killCount * 40 }, (_, nth) => `record ${String(nth)}`);
  await client.log("input").produceBatch(inputs);

  for (let kill = 0; kill < killCount; kill += 1) {
    const pipes = Array.from({ length: random.integer(1, 2) }, () => cluster.client());
    const ends = pipes.map(async (each) => pipe(each, random.chance(0.5)));
    const ended = Promise.allSettled(ends);
    await cluster.advance(random.integer(0, 100));
    const leader = random.chance(0.3) ? cluster.leader() : undefined;
    leader?.crash();
    await cluster.advance(random.integer(0, leader === undefined ? 100 : 2000));
    for (const each of pipes) await each.close();
    await ended;
    await leader?.restart();
  }

  const last = cluster.client();
  const rest = pipe(last, true).catch(() => undefined);
  const output = client.log("output");
  await cluster.until(async () => (await output.endOffset()) >= inputs.length);
  await last.close();
  await rest;
  const outputs: string[] = [];
  for await (const record of output.consume()) outputs.push(record.text());
  expect(outputs).toEqual(inputs);
});
