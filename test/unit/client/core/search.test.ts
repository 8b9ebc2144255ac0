/** Searches with both clients, on a simulated cluster. */
import { expect, onTestFinished, test } from "vitest";

import { Client } from "../../../../src/client/client.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { failureOf } from "../grpc/fake-cluster.ts";

async function offsets(loop: AsyncIterable<{ readonly offset: number }>): Promise<number[]> {
  const found: number[] = [];
  for await (const { offset } of loop) found.push(offset);
  return found;
}

test.each([false, true])("a search finds texts and keys (index: %s)", async (keys) => {
  await TestCluster.run({}, async (cluster) => {
    const client = cluster.client();
    await client.createLog("default", { keys });
    await client.produceBatch([
      { key: "ada", value: "paid" },
      { key: "bob", value: "ada paid" },
      { key: "ada", value: "sent" },
      { value: "other", headers: { paid: "paid" } },
    ]);
    const passed: number[] = [];
    const onProgress = (offset: number): void => void passed.push(offset);
    expect(await offsets(client.consume({ contains: "paid", onProgress }))).toEqual([0, 1]);
    expect(passed.at(-1)).toBe(4);
    expect(await offsets(client.consume({ key: "ada", scan: true }))).toEqual([0, 2]);
    expect(await offsets(client.consume({ keyPrefix: "a", contains: "ai" }))).toEqual([0]);
    expect(await offsets(client.consume({ contains: "paid", from: 1, to: 3 }))).toEqual([1]);
    const plain = offsets(client.consume({ key: "ada" })).catch((error: unknown) => error);
    expect(await plain).toMatchObject(keys ? [0, 2] : { code: "keys-not-kept" });
    const following = client.consume({ contains: "late", follow: true });
    const next = following.next();
    await client.produceBatch(["early", "late"]);
    expect((await next).value).toMatchObject({ offset: 5 });
    await following.return();
  });
});

test.each([{ contains: 7 }, { contains: "ü".repeat(126) }, { scan: "yes" }, { onProgress: 1 }])(
  "the options %j are refused",
  async (options) => {
    const client = new Client({ servers: ["127.0.0.1:1"] });
    onTestFinished(async () => client.close());
    const failure = await failureOf(client.consume(options as object).next());
    expect(failure.code).toBe("invalid-request");
  },
);
