import { describe, expect, it } from "vitest";

import { listAll } from "../../../../src/storage/bucket/bucket.ts";
import type { ListRequest } from "../../../../src/storage/bucket/bucket.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { SimulatedStore } from "../../../../src/testing/bucket/simulated-bucket.ts";
import { startBucketCluster } from "../../../support/bucket-cluster.ts";

const { signal } = new AbortController();
const bytes = [Buffer.from("ab"), Buffer.from("cd")];

describe("the simulated bucket", () => {
  it("reads ranges, lists in pages, and never gives a key other bytes", async () => {
    const store = new SimulatedStore({ random: new SeededRandom(1), pageKeysMax: 1 });
    const bucket = store.view({ caller: "test" });
    const listed = async (request: ListRequest): Promise<string[]> => {
      const keys: string[] = [];
      for await (const { key } of listAll(bucket, request, signal)) keys.push(key);
      return keys;
    };
    for (const key of ["b/1", "a/2", "a/1", "c"]) await bucket.put(key, bytes, signal);

    expect(String(await bucket.get("c", { position: 3, bytes: 9 }, signal))).toBe("d");
    await expect(bucket.get("c", { position: 4, bytes: 1 }, signal)).rejects.toMatchObject({
      fault: "not-found",
    });
    expect(await listed({ prefix: "", after: "a/1" })).toEqual(["a/2", "b/1", "c"]);
    expect(await listed({ prefix: "", isShallow: true })).toEqual(["a/", "b/", "c"]);
    await bucket.remove(["c"], signal);
    await expect(bucket.put("c", bytes.slice(1), signal)).rejects.toThrow("other bytes");
  });

  it("lets a request that has failed take effect later", async () => {
    const { cluster, store, time, bucket } = await startBucketCluster({ nodes: 1 });
    store.faults.set("test", { lateMs: 1000 });

    await expect(time.wait(bucket.put("late", bytes, signal))).rejects.toThrow("lost");
    expect(store.keys("late")).toEqual([]);
    await cluster.advance(1100);
    expect(store.keys("late")).toEqual(["late"]);
  });

  it("isn't offered to the users of TestCluster", async () => {
    const options: object = { bucket: "s3://name/prefix" };

    await expect(TestCluster.start({ options })).rejects.toThrow("can't use a bucket");
  });
});
