/** Readers that wait for the next record of the same log don't depend on each other. */
import { expect, test } from "vitest";

import { TestCluster } from "../../../src/testing/index.ts";

test("a reader of a named log is told of new records after another one has left", async () => {
  await using cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  const client = cluster.client();
  await client.createLog("orders");
  const log = client.log("orders");
  await log.produce("first");
  const leaving = new AbortController();
  const follow = (signal?: AbortSignal) =>
    log
      .consume({ follow: true, ...(signal === undefined ? {} : { signal }) })
      [Symbol.asyncIterator]();
  const [staying, other] = [follow(), follow(leaving.signal)];
  await Promise.all([staying.next(), other.next()]);
  const next = staying.next();
  const last = other.next().catch(() => undefined);
  await client.produce("time passes");
  leaving.abort();
  await last;
  await client.produce("time passes");
  await log.produce("second");
  const { value } = await next;
  expect(value?.text()).toBe("second");
});
